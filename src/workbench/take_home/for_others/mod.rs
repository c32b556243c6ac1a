//! The copy of a meeting that is handed on, as a page or a link. It holds only the names that its
//! pages show, and no outcome of a single request.
//!
//! `requests` removes those outcomes, `numbers` numbers the listed members, and `ids` gives each
//! renamed part an id that follows from its display name. Random numbers are addressed by a part's
//! id and a member's place, so such a copy has other runs of the same rules. A meeting that hides
//! nothing stays as it is.

mod ids;
mod numbers;
mod requests;

use super::Setup;
use crate::edit::{part_names, replace_words, without_comments};
use crate::rejection::Rejection;
use crate::session::what_ifs::ATTACK;
use crate::session::{Settings, Side};
use folkmoot_engine::scenario::split_path;
use ids::NewIds;
use std::collections::BTreeSet;
use toml_edit::{DocumentMut, Item};

/// Takes the place of a question that names somebody whom the pages do not show.
const PLAIN_QUESTION: &str = "Who decides what, and how much gets done?";

/// One rule set of a meeting while its names are replaced.
struct RuleSet<'s> {
    /// The rule set as it was.
    side: &'s Side,
    document: DocumentMut,
}

impl Setup {
    /// Returns the meeting without comments, and without any name that its pages do not show. Fails
    /// if the meeting cannot be opened.
    pub(crate) fn for_others(&self) -> Result<Setup, Rejection> {
        let session = self.session("rules.toml", 0)?;
        let mut setup = Setup::of(&session)?.with_all_events();

        let mut sides = Vec::new();
        for text in setup.texts.iter().chain(setup.named.iter().map(|it| &it.texts[1])) {
            sides.push(session.load_side(text, None)?);
        }
        let mut sets = Vec::new();
        for side in &sides {
            sets.push(RuleSet { side, document: side.text.parse().expect("a rule set is TOML") });
        }

        let new_ids = NewIds::of(&sets);
        let mut hidden = numbers::words_of_names(&sets);
        hidden.extend(new_ids.hidden_words().map(str::to_owned));
        let parts: BTreeSet<_> = sides.iter().flat_map(|it| part_names(&it.authored)).collect();

        requests::hide_outcomes(&mut sets);
        numbers::number_members(&mut sets);
        let mut texts = Vec::new();
        for RuleSet { side, mut document } in sets {
            if ids::words(&side.scenario.question).iter().any(|word| hidden.contains(word)) {
                document["question"] = toml_edit::value(PLAIN_QUESTION);
            }
            drop_paths_of_removed_parts(&mut document, &parts);
            replace_words(&mut document, &mut |_, word| new_ids.get(word));
            texts.push(without_comments(&document.to_string()));
        }

        for (proposal, text) in setup.named.iter_mut().zip(texts.split_off(2)) {
            proposal.texts = [texts[0].clone(), text];
        }
        setup.texts.clone_from_slice(&texts);
        rename_in_events(&mut setup.events, &new_ids);

        let new_key = |key: &str| {
            let is_known = parts.contains(key) || key == "own_cell";
            is_known.then(|| new_ids.get(key).unwrap_or_else(|| key.to_owned()))
        };
        setup.unwritten = setup.unwritten.map(|side| side.with_keys(&new_key));
        Ok(setup)
    }
}

/// Removes the entries of `ranges` and of each `fitted` whose path leads to none of the `parts`.
fn drop_paths_of_removed_parts(document: &mut DocumentMut, parts: &BTreeSet<String>) {
    let is_removed = |path: &String| {
        let words: Vec<&str> = split_path(path).map(|(_, word)| word).collect();
        matches!(words[..], [section, id, ..]
            if ids::SECTIONS.contains(&section) && id != "*" && !parts.contains(id))
    };
    let prune = |item: &mut Item| {
        let Some(table) = item.as_table_like_mut() else { return };
        let paths: Vec<String> = table.iter().map(|(path, _)| path.to_owned()).collect();
        for path in paths.into_iter().filter(is_removed) {
            table.remove(&path);
        }
    };

    document.get_mut("ranges").into_iter().for_each(prune);
    if let Some(facts) = document.get_mut("facts").and_then(Item::as_table_like_mut) {
        let kinds = facts.iter_mut().filter_map(|(_, kind)| kind.as_table_like_mut());
        kinds.filter_map(|kind| kind.get_mut("fitted")).for_each(prune);
    }
}

/// Gives the new ids to the events, whose first value is a group or the plan of an attack.
fn rename_in_events(events: &mut Settings, new_ids: &NewIds) {
    for (event, values) in events {
        let Some(first) = values.first_mut() else { continue };
        if let Some(new) = new_ids.get(first) {
            *first = new;
        } else if event == ATTACK
            && let Ok(mut document) = format!("adversary = {first}").parse::<DocumentMut>()
        {
            replace_words(&mut document, &mut |_, word| new_ids.get(word));
            *first = document["adversary"].to_string().trim().to_owned();
        }
    }
}
