//! Gives a meeting of a model before 0.15.0 the number of requests that its tables showed.
//!
//! `arrivals` then counted ideas, of which selective proposers withheld some. The tables showed a
//! fixed share of that rate.

use crate::edit::{Tree, join, quoted, rewrite};
use folkmoot_base::format::plain;
use folkmoot_engine::scenario::former_defaults::is_before;

/// The first model version in which `arrivals` counts requests.
const FIRST_TO_COUNT_REQUESTS: [u32; 3] = [0, 15, 0];

/// The share of a selective stream's rate that the tables showed as its requests.
const SHOWN_SHARE: f64 = 0.7;

/// Returns whether `arrivals` counted ideas in a model version. What was stored without one is
/// older than all versions.
pub(super) fn applied_in(model_version: Option<&str>) -> bool {
    is_before(model_version, FIRST_TO_COUNT_REQUESTS)
}

/// Returns a scenario's text with the rate of every selective stream rescaled, also where a change
/// sets it. A text that is not TOML is returned unchanged.
pub(super) fn in_scenario(text: String) -> String {
    let Ok(old) = Tree::parse("", &text) else { return text };
    let names = |section| old.entries_at(section).iter().map(|it| &it.0);
    let work = names("cells").map(|name| join("cells", name) + ".work");
    let streams = work.chain(names("proposals").map(|name| join("proposals", name)));

    let mut new = old.clone();
    for stream in streams {
        if old.text_at(&format!("{stream}.selective")) == Some("false") {
            continue;
        }

        let rate = format!("{stream}.arrivals");
        let mut places = vec![rate.clone()];
        for change in names("changes") {
            let edits = join("changes", change) + ".set";
            places.extend([join(&edits, &rate), format!("{edits}.{rate}")]);
        }
        for place in places {
            if let Some(rate) = old.at(&place).and_then(|rate| rescaled(rate.plain())) {
                new.set(&place, &rate);
            }
        }
    }
    rewrite("", &text, new).unwrap_or(text)
}

/// Rescales a rate such as `17.14 per year` or `0.5`, and returns it as TOML; `None` for 0.
fn rescaled(rate: &str) -> Option<String> {
    let (count, period) = rate.split_at(rate.find(' ').unwrap_or(rate.len()));
    let count = SHOWN_SHARE * count.replace('_', "").parse::<f64>().ok().filter(|it| *it > 0.0)?;

    // The tables wrote two decimals, so 17.14 stands for 12.
    let count = plain(count, if count < 1.0 { 6 } else { 2 });
    Some(if period.is_empty() { count } else { quoted(&format!("{count}{period}")) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_rates_of_selective_streams_are_rescaled() {
        let text = |[team, asked, later]: [&str; 3]| {
            format!(
                "cells.team.work = {{ arrivals = {team} }} # ours\n\
                 proposals.asked.arrivals = {asked}\n\
                 proposals.open = {{ arrivals = \"3 per year\", selective = false }}\n\
                 proposals.plan.months = [\"May\"]\n\
                 changes.boom.set = {{ \"proposals.asked.arrivals\" = {later} }}\n"
            )
        };
        let old = text(["\"17.14 per year\"", "0.5", "\"2 per month\""]);
        assert_eq!(in_scenario(old), text(["\"12 per year\"", "0.35", "\"1.4 per month\""]));
    }
}
