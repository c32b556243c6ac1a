//! The option `--plots`, which every subcommand has that writes plots beside its results.
//!
//! It applies to the whole process, because one subcommand may finish by calling another, as
//! `sweep` calls `sensitivity`.

use folkmoot_plots::Plots;
use std::sync::OnceLock;

static CHOSEN_PLOTS: OnceLock<PlotsArg> = OnceLock::new();

/// The value of `--plots`.
#[derive(Clone, Copy, Debug, Default, clap::ValueEnum)]
pub(crate) enum PlotsArg {
    /// No plots
    None,
    /// SVG only
    Svg,
    /// SVG and PNG
    #[default]
    All,
}

/// The option.
#[derive(clap::Args)]
pub(crate) struct PlotsArgs {
    /// Which plot files to write; PNG files take the most time
    #[arg(long, value_enum, default_value_t)]
    pub plots: PlotsArg,
}

/// Records the choice in the arguments of a subcommand, if it has the option.
pub(crate) fn record_choice(args: &clap::ArgMatches) {
    if let Ok(Some(plots)) = args.try_get_one::<PlotsArg>("plots") {
        CHOSEN_PLOTS.get_or_init(|| *plots);
    }
}

/// Returns which plot files to write: none in a build without the feature `plots`.
pub(crate) fn chosen_plots() -> Plots {
    match CHOSEN_PLOTS.get().copied().unwrap_or_default() {
        PlotsArg::Svg if cfg!(feature = "plots") => Plots::Svg,
        PlotsArg::All if cfg!(feature = "plots") => Plots::All,
        _ => Plots::None,
    }
}
