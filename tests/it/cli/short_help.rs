//! `-h` fits one screen, and what it leaves out is still in the full help.

use crate::cli::shipped::subcommands;
use crate::support::{Place, code, printed, stderr, stdout};

#[test]
fn the_first_screen_has_five_commands_and_counts_all() {
    let screen = printed(&["-h"]);
    let names = screen.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names: Vec<&str> = names.filter(|name| !name.is_empty()).collect();
    assert_eq!(names, ["new", "run", "compare", "stress", "sweep"]);
    let last = format!("All {} commands:     folkmoot --help\n", subcommands().len());
    assert!(screen.ends_with(&last), "{screen}");

    let bare = Place::new().with_plots("all").folkmoot(&[]);
    assert_eq!((code(&bare), stdout(&bare), stderr(&bare)), (2, String::new(), screen));
    assert_eq!(printed(&["help"]), printed(&["--help"]));
}

#[test]
fn every_command_has_two_examples_and_a_way_to_the_rest_within_forty_lines() {
    for name in subcommands() {
        let help = printed(&[&name, "-h"]);
        assert!(help.lines().count() <= 40, "{help}");
        assert_eq!(help.matches(&format!("\n  folkmoot {name}")).count(), 2, "{help}");
        assert!(!help.contains("\\\n\n"), "an example is cut off: {help}");
        assert!(help.contains(&format!("`folkmoot {name} --help`")), "{help}");
    }
}

#[test]
fn a_rare_option_is_left_out_of_the_short_help_only() {
    let short = printed(&["sweep", "-h"]);
    assert!(short.contains("--vary <") && !short.contains("--slurm-time"), "{short}");

    let place = Place::new();
    for line in ["sweep --help", "sweep --help -h", "help sweep", "completions bash"] {
        assert!(place.exits(line, 0).contains("--slurm-time"), "{line}");
    }
    place.exits("man --out pages", 0);
    let page = std::fs::read_to_string(place.path("pages/folkmoot-sweep.1")).unwrap();
    assert!(page.contains(r"slurm\-time") && page.contains("Exit codes"), "{page}");
}
