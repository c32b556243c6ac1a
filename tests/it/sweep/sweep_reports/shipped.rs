//! The five experiments of the guide: veto, quorum, exit, capture and aims.

use crate::support::Place;
use expect_test::expect_file;

#[test]
#[ignore = "slow"]
fn each_fits_100_columns_opens_with_power_and_draws_the_plot_of_the_guide() {
    let place = Place::new();
    for (name, opening) in [
        ("veto", "Spending that the funders can stop"),
        ("quorum", "Spending that the lead funder can stop"),
        ("exit", "Money that the lead funder can withdraw"),
        ("capture", "Money stolen"),
        ("aims", "Useful work"),
    ] {
        place.exits(&format!("new {name}"), 0);
        let text = place.printed(&["sweep", &format!("{name}.toml")]);
        assert!(text.lines().all(|line| line.chars().count() <= 100), "{text}");
        assert!(text.lines().nth(2).unwrap().starts_with(opening), "{text}");

        let shown = expect_file![format!("../../../../docs/images/{name}.svg")];
        shown.assert_eq(&place.read(&format!("output/{name}/plots/levers.svg")));
    }
}
