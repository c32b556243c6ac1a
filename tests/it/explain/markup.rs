//! Users' text never becomes markup in the Markdown that `explain` writes.

use crate::support::Place;

#[test]
fn no_text_of_a_scenario_becomes_markup() {
    let place = Place::new();
    // Every piece of markup touches the word `live`, so that one unescaped piece is found wherever
    // it appears.
    let text = "`live` <live> [l](live.html) **live** https://live.example %%{live}%%";
    let mut scenario = place.read("small.toml");
    for old in ["Funders can object", "€", "core team", "budget", "cell"] {
        assert!(
            scenario.contains(&format!("\"{old}\"")),
            "the shipped scenario has other values now"
        );
        scenario = scenario.replace(&format!("\"{old}\""), &format!("\"{text}\""));
    }
    scenario = scenario.replace("Do 72 hours", text).replace("lead_funder", "_live_");
    place.write("`live`.toml", scenario);
    for option in ["--odd", "--markdown"] {
        let all = place.printed(&["explain", "`live`.toml", option]);
        let (markdown, diagram) = all.split_once("```mermaid").unwrap_or((&all, ""));
        assert!(markdown.contains(r"\<live\> \[l\](live.html)"), "{option}: the text is shown");
        for markup in ["`live`", "<live>", "[l](", "**live", "https://live", "{live}", " _live_ "] {
            assert_eq!(
                markdown.lines().find(|line| line.contains(markup)),
                None,
                "{option}: {markup}"
            );
        }
        assert!(!diagram.contains("%%") && !diagram.contains("<live"), "{diagram}");
    }
}
