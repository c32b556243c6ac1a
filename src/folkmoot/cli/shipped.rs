//! The TOML files under `scenarios/`, embedded by the build script so that an installed program has
//! them.

use folkmoot_engine::scenario::Preset;

/// An embedded file.
pub(crate) struct Shipped {
    /// The file's folder below `scenarios/`: empty, or ending in a slash.
    folder: &'static str,
    /// The file's name within its folder.
    base_name: &'static str,
    /// The name by which `folkmoot new` knows the file, and its original text.
    pub preset: Preset,
}

/// What a file is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Input of `run`.
    Scenario,
    /// Input of `sweep`.
    Experiment,
    /// Input of `stress --gate`.
    Limits,
}

/// All embedded files.
pub(crate) static FILES: &[Shipped] = &include!(concat!(env!("OUT_DIR"), "/shipped.rs"));

/// The sections of `folkmoot new --list`: folder, kind of its files, heading.
pub(crate) const SECTIONS: [(&str, Kind, &str); 13] = [
    ("", Kind::Scenario, "Organisations to start from"),
    (
        "library/models/",
        Kind::Scenario,
        "General models of governance, with the people, work and money of `partnership`",
    ),
    ("library/settings/", Kind::Scenario, "Typical settings"),
    ("library/organisations/", Kind::Scenario, "Real organisations, after their published rules"),
    ("mechanisms/", Kind::Scenario, "Small scenarios that show one rule"),
    ("parts/", Kind::Scenario, "Small scenarios that show members, money and attacks"),
    ("history/", Kind::Scenario, "Historical attacks"),
    (
        "experiments/patterns/organisations/",
        Kind::Scenario,
        "Scenarios of the experiments on known patterns",
    ),
    ("bench/", Kind::Scenario, "Scenarios for measuring speed"),
    (
        "experiments/",
        Kind::Experiment,
        "Experiments for `folkmoot sweep`, each written with its scenarios",
    ),
    ("experiments/patterns/", Kind::Experiment, "Experiments on known patterns"),
    ("history/experiments/", Kind::Experiment, "Experiments on historical attacks"),
    ("gate/", Kind::Limits, "Limits for `folkmoot stress --gate`"),
];

/// Finds a file by its name for `folkmoot new`.
pub(crate) fn find_by_name(name: &str) -> Option<&'static Shipped> {
    FILES.iter().find(|file| file.preset.name == name)
}

/// Lists the files directly in a folder, sorted by name.
pub(crate) fn in_folder(folder: &'static str) -> impl Iterator<Item = &'static Preset> {
    FILES.iter().filter(move |file| file.folder == folder).map(|file| &file.preset)
}

impl Shipped {
    /// Returns whether the file is a scenario, an experiment or a file of limits, going by its
    /// folder.
    pub(crate) fn kind(&self) -> Kind {
        SECTIONS
            .iter()
            .find(|(folder, ..)| *folder == self.folder)
            .map_or(Kind::Scenario, |(_, kind, _)| *kind)
    }

    /// Returns the file name that `folkmoot new` uses by default.
    pub(crate) fn file_name(&self) -> String {
        format!("{}.toml", self.preset.name)
    }

    /// Returns the scenarios that an experiment sweeps, each with the path that names it; none for
    /// other files.
    pub(crate) fn scenarios(&self) -> Vec<(String, &'static Shipped)> {
        let paths = match self
            .preset
            .text
            .parse::<toml::Table>()
            .ok()
            .and_then(|mut table| table.remove("scenario"))
        {
            Some(toml::Value::Array(paths)) => paths,
            path => Vec::from_iter(path),
        };
        let find = |path: &str| {
            Some((path.to_owned(), find_by_name(path.rsplit('/').next()?.strip_suffix(".toml")?)?))
        };
        paths.iter().filter_map(|path| find(path.as_str()?)).collect()
    }

    /// Returns the text that `folkmoot new` writes. Paths to other shipped files, in the key
    /// `scenario` and in comments, become file names in one folder.
    pub(crate) fn text(&self) -> String {
        let mut text = self.preset.text.to_owned();
        for (path, scenario) in self.scenarios() {
            text = text.replace(&format!("\"{path}\""), &format!("\"{}\"", scenario.file_name()));
        }
        let repository_path =
            |file: &Shipped| format!("scenarios/{}{}", file.folder, file.base_name);
        FILES
            .iter()
            .fold(text, |text, other| text.replace(&repository_path(other), &other.file_name()))
    }
}
