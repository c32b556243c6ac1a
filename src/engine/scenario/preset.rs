//! Scenarios that come with the program, comments and all.
//!
//! A packaged crate cannot read files outside itself, so `presets/` holds copies of the files in
//! `scenarios/`. Edit the originals, then run `UPDATE_EXPECT=1 cargo test --test it packaging`.

/// A scenario to start from.
pub struct Preset {
    /// Name, as `folkmoot new` takes it.
    pub name: &'static str,
    /// The file, word for word.
    pub text: &'static str,
}

/// The built-in scenarios, each with its name and TOML text.
/// [`Scenario::parse`](super::Scenario::parse) reads one.
pub const PRESETS: [Preset; 6] = [
    Preset { name: "partnership", text: include_str!("presets/partnership.toml") },
    Preset { name: "board_approval", text: include_str!("presets/board_approval.toml") },
    Preset { name: "token_vote", text: include_str!("presets/token_vote.toml") },
    Preset { name: "open_network", text: include_str!("presets/open_network.toml") },
    Preset { name: "all_honest", text: include_str!("presets/all_honest.toml") },
    Preset { name: "attacker_alone", text: include_str!("presets/attacker_alone.toml") },
];

impl Preset {
    /// Returns the text after `word` in the preset's first line, which has the form `# Shows WHAT |
    /// rule MODULE | key KEY | after WHOM`.
    pub fn tag(&self, word: &str) -> Option<&'static str> {
        self.text
            .lines()
            .next()?
            .split(" | ")
            .find_map(|part| part.strip_prefix(word)?.strip_prefix(' '))
    }

    /// Returns the question that the preset asks: the value of its key `question`.
    pub fn question(&self) -> &'static str {
        let line = self.text.lines().find(|line| line.starts_with("question"));
        line.and_then(|line| line.split('"').nth(1)).unwrap_or_default()
    }
}
