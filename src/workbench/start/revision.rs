//! Corrects the present rules by revised answers.
//!
//! The template is filled in twice: with the answers that the form showed, and with the revised
//! ones. Only what differs between the two is written, so all later edits stay.

use super::Answers;
use super::present::is_listed_work;
use super::questions::FIELDS;
use super::template::{Existing, described};
use crate::edit::{Tree, join, part_names, rebase, rewrite};
use crate::editor::{shared_anew, without};
use crate::rejection::Rejection;
use crate::roles::funders;
use crate::session::{Session, Side};
use folkmoot_engine::scenario::Problems;

/// Applies the answers that differ from the present rules to those rules, as one step. The draft
/// follows, except where it has a value of its own.
pub(crate) fn revise(session: &mut Session, mut revised: Answers) -> Result<(), Rejection> {
    let [baseline, draft] = session.valid_pair()?.sides.clone();
    let mut shown = Answers::of_rules(&baseline);
    fill_in_blanks(&mut shown, &mut revised);

    let existing = Existing {
        keys: [&baseline, &draft].map(|side| part_names(&side.resolved)).concat(),
        n_funders: Some(funders(&baseline.scenario).map(|group| group.count).sum()),
    };
    let mut new = described(&revised, &existing)?;
    let mut old = described(&shown, &existing)?;

    let is_listed = baseline.scenario.sources.iter().any(is_listed_work);
    if is_listed {
        if ["requests", "cost"].iter().any(|id| shown.text(id) != revised.text(id)) {
            return Err(Rejection::invalid(
                "The number and the cost of the requests come from your table. To change them, choose \u{2018}Remove the table\u{2019} in the two tables first.",
            ));
        }
        for text in [&mut old, &mut new] {
            *text = without_work_of(&baseline, text)?;
        }
    }

    let corrected = || {
        let mut present = rebase(&old, &new, &without_removed_rows(session, &shown, &revised)?)?;
        if is_listed {
            present = shared_anew(&baseline, &*session.load_side(&present, None)?)?;
        }
        session.load_side(&present, None)?;
        let proposed = rebase(&baseline.text, &draft.text, &present)?;
        session.load_side(&proposed, None)?;
        Ok::<_, Problems>([present, proposed])
    };
    let texts = corrected().map_err(|problems| {
        let why = Rejection::from(problems).1;
        Rejection::invalid(format!("These answers do not fit the later edits. {why}"))
    })?;
    session.change(session.with_same_what_ifs(texts), None);
    Ok(())
}

/// Returns a filled-in template without the requests of the teams that `side` has.
fn without_work_of(side: &Side, template: &str) -> Result<String, Problems> {
    let mut tree = Tree::parse("", template)?;
    for cell in &side.scenario.cells {
        tree.put(&(join("cells", &cell.name) + ".work"), None);
    }
    rewrite("", template, tree)
}

/// Gives a value to each answer that the form showed as blank, since the template needs one. If the
/// user has left it blank, both get the same. Otherwise `shown` gets one that differs in every key.
fn fill_in_blanks(shown: &mut Answers, revised: &mut Answers) {
    for (id, _, _, choices) in FIELDS {
        if !shown.has(id) || !shown.text(id).is_empty() || id == "currency" {
            continue;
        }

        // A menu's last choice has the fewest keys in common with the others.
        let [usual, other] = if choices.is_empty() { [1, 2] } else { [choices.len() - 1, 0] };
        let is_usual = revised.text(id) == usual.to_string();
        shown.set(id, if is_usual { other } else { usual });
        if revised.text(id).is_empty() {
            revised.set(id, usual);
        }
    }
}

/// Returns the present rules without the funders and teams whose rows are gone, and without all
/// that depends on them.
fn without_removed_rows(
    session: &Session,
    shown: &Answers,
    revised: &Answers,
) -> Result<String, Problems> {
    let mut text = session.texts[0].clone();
    for (noun, table) in [("funder", "people"), ("team", "cells")] {
        let remaining = keys_of_rows(revised, noun);
        for key in keys_of_rows(shown, noun).into_iter().filter(|key| !remaining.contains(key)) {
            let side = session.load_side(&text, None)?;
            text = rewrite("", &text, without(&side, [table, key]).0)?;
        }
    }
    Ok(text)
}

fn keys_of_rows<'a>(answers: &'a Answers, noun: &str) -> Vec<&'a str> {
    let rows = answers.rows(&[&format!("{noun}_name")]);
    rows.into_iter().map(|n| answers.text(&format!("{noun}_key_{n}"))).collect()
}
