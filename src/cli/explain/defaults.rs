//! Lists a scenario's default values for `explain`: briefly below the rules, or each with its meaning and evidence.

use super::text::hanging;
use crate::cli::number_format::{behind, count, once};
use crate::scenario::{Stipulation, Warrant};

/// Defaults that have something to act on.
pub fn of(all: &[Stipulation]) -> impl Iterator<Item = &Stipulation> {
    all.iter().filter(|one| one.applies && one.warrant != Warrant::Author)
}

/// Those that somebody in the organisation could know, those with evidence, and how many others there are.
pub fn summary(all: &[Stipulation]) -> String {
    let keys = Stipulation::by_key(of(all).filter(|one| one.warrant != Warrant::Convention));
    let is_known = |one: &Stipulation| {
        ["attention", "context", "judging"].contains(&one.term.name.as_str()) || one.path.starts_with("exit.")
    };
    let (told, others): (Vec<_>, Vec<_>) = keys.iter().partition(|alike| is_known(alike[0]) || !alike[0].evidence.is_empty());
    let line = |alike: &&Vec<&Stipulation>| {
        let Stipulation { meaning, evidence, warrant, .. } = alike[0];
        // Later sentences say how it is written.
        let end = [". ", "? "].into_iter().filter_map(|stop| meaning.find(stop)).min();
        let gist = end.map_or(*meaning, |end| &meaning[..=end]);
        let taken = if *warrant == Warrant::Assumption { "Assumed" } else { "Default" };
        let values = Stipulation::values(alike, all).replace(['`', '"'], "").replace('_', " ").replace('%', " %");
        let option = alike[0].term.options.iter().find(|option| option.name.replace('_', " ") == values);
        let values = option.map_or(values, |option| option.meaning.trim_end_matches('.').to_owned());
        hanging("  - ", &format!("{gist} {taken}: {values}.{} [{}]", behind(" Evidence: ", evidence), Stipulation::key(alike)))
    };
    let tables = once(others.iter().filter_map(|alike| alike[0].path.split('.').next())).join(", ");
    let rest =
        format!("{} assumed without any source{}.", count(others.len(), "more is", "more are"), behind(", under ", &tables));
    let rest =
        hanging("  ", &format!("{rest} `--defaults` explains each, and `folkmoot sensitivity` shows which of them matter."));
    format!("\nDefaults that the scenario relies on\n{}{rest}", told.iter().map(line).collect::<String>())
}

/// Every one of them, by what it rests on.
pub fn in_full(all: &[Stipulation]) -> String {
    let headings = [
        (Warrant::Assumption, "Defaults that are assumptions: no source measures these"),
        (Warrant::Literature, "Defaults taken from published figures"),
        (Warrant::Convention, "Defaults set by convention"),
    ];
    let entry = |alike: &Vec<&Stipulation>| {
        let Stipulation { meaning, evidence, .. } = alike[0];
        hanging("  - ", &assignment(alike, all)) + &hanging("      ", &format!("{meaning}{}", behind(" Evidence: ", evidence)))
    };
    let part = |(warrant, heading): (Warrant, &str)| {
        let entries: String = Stipulation::by_key(of(all).filter(|one| one.warrant == warrant)).iter().map(entry).collect();
        behind(&format!("\n{heading}\n"), &entries)
    };
    headings.map(part).concat().trim_start().to_owned()
}

fn assignment(alike: &[&Stipulation], all: &[Stipulation]) -> String {
    format!("{} = {}", Stipulation::key(alike), Stipulation::values(alike, all).replace('`', ""))
}
