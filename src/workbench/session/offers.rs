//! Which what-ifs a rule set offers, which of them an amendment is, and what it then means under
//! corrected rules.
//!
//! A what-if is shown as chosen if the draft has its edits, so it follows edits made elsewhere.
//! Only one that the user has picked follows corrections: "every 7 days" need not mean "twice as
//! often".

use super::what_ifs::{
    Field, LIMIT, Offer, ROW_LIMIT, UPPER_LIMIT, WHAT_IFS, WhatIf, limit_option, moves_other_steps,
    own_limit,
};
use super::{NamedProposal, Pair, Session, Settings, Side};
use crate::edit::{Tree, apply, differences, rebase};
use crate::rejection::Rejection;
use folkmoot_engine::scenario::{NONE, Problems, Scenario};
use folkmoot_runs::command_line::Edit;
use std::path::Path;

impl Offer {
    pub(crate) fn usual_values(&self) -> Vec<String> {
        self.fields.iter().map(|field| field.usual.clone()).collect()
    }

    /// Returns whether `values` has one valid option for each field of the what-if. The what-if
    /// `LIMIT` accepts any value.
    pub(crate) fn accepts(&self, values: &[String]) -> bool {
        let is_option = |(field, value): (&Field, &String)| {
            self.what_if.id == LIMIT || field.options.iter().any(|[own, _]| own == value)
        };
        values.len() == self.fields.len() && self.fields.iter().zip(values).all(is_option)
    }
}

pub(crate) fn offers(Pair { path, sides: [baseline, _], .. }: &Pair) -> &[Offer] {
    let offer = |what_if| offer_of(what_if, path, baseline);
    baseline.offers.get_or_init(|| WHAT_IFS.iter().filter_map(offer).collect())
}

/// Returns a what-if with its fields; `None` unless its usual values give valid rules.
fn offer_of(what_if: &'static WhatIf, path: &Path, baseline: &Side) -> Option<Offer> {
    let mut offer = Offer {
        what_if,
        fields: (what_if.fields)(baseline),
        edited: Tree::List(Vec::new()),
        removed_steps: Vec::new(),
    };
    let values = Some(offer.usual_values()).filter(|values| offer.accepts(values))?;
    let mut edits = what_if.sample_edits(baseline, &values)?;
    let removals =
        edits.extract_if(.., |(path, value)| path.starts_with("decisions.") && value == NONE);
    offer.removed_steps = removals.map(|(path, _)| path).collect();

    let text = apply("", &baseline.text, &edits).ok()?;
    offer.edited = Tree::parse("", &text).ok()?;
    Scenario::load_text(path, &text, &[]).is_ok().then_some(offer)
}

/// Returns the field values with which the draft appears to contain the amendment `offer`, or
/// `None` if there are none. Most amendments with one field are recognised by their first edit
/// alone.
pub(crate) fn proposed_values(offer: &Offer, [baseline, draft]: [&Side; 2]) -> Option<Vec<String>> {
    if offer.what_if.id == LIMIT {
        let [value, _] = limit_option(&draft.scenario, own_limit(&draft.scenario)?.1);
        return (value != offer.fields[0].usual).then(|| vec![value]);
    }

    if let [field] = &offer.fields[..] {
        let mut options = field.options.iter().map(|[value, _]| vec![value.clone()]);
        return options.find(|values| has_option(offer.what_if, values, [baseline, draft]));
    }

    let edits = differences(&baseline.authored, &offer.edited);
    let is_made = |path: String, new: Option<&Tree>| {
        path.starts_with("names")
            || draft.authored.at(&path).map(without_window) == new.map(without_window)
    };
    edits.iter().all(|edit| is_made(edit.path(), edit.new)).then(Vec::new)
}

/// Returns whether the draft appears to contain a what-if of one field with these values.
fn has_option(what_if: &WhatIf, values: &[String], [baseline, draft]: [&Side; 2]) -> bool {
    let Some(edits) = (what_if.edits)(baseline, values) else { return false };
    let telling = if what_if.id == ROW_LIMIT { &edits[..] } else { &edits[..1] };
    telling.iter().all(|edit| has_edit(draft, edit))
}

fn has_edit(side: &Side, (path, value): &Edit) -> bool {
    let wanted = Tree::parse("", &format!("it = {value}"));
    wanted.is_ok_and(|wanted| side.authored.at(path) == wanted.child("it"))
}

/// Returns a rule without its `window`, so that a right to object is still recognised after a lever
/// has changed the time to object.
fn without_window(rule: &Tree) -> Tree {
    let mut rule = rule.clone();
    rule.put("window", None);
    rule
}

/// Returns the changes of the rules that the draft appears to contain.
pub(crate) fn proposed_what_ifs(pair: &Pair) -> Settings {
    let proposals = offers(pair).iter().filter(|offer| offer.what_if.clause.is_none());
    let sides = pair.sides.each_ref().map(|side| &**side);
    let chosen = |it: &Offer| Some((it.what_if.id.to_owned(), proposed_values(it, sides)?));
    let mut settings: Settings = proposals.filter_map(chosen).collect();

    // Moving a row also moves its last step. If only that step moves, keep the older id.
    if settings.contains_key(ROW_LIMIT) {
        settings.remove(if moves_other_steps(sides[0]) { UPPER_LIMIT } else { ROW_LIMIT });
    }
    settings
}

/// Returns the text of some rules with some what-ifs; `None` if one does not apply.
fn with_what_ifs(side: &Side, settings: &Settings) -> Option<String> {
    let edits = WHAT_IFS.iter().filter_map(|it| Some((it.edits)(side, settings.get(it.id)?)));
    apply("", &side.text, &edits.collect::<Option<Vec<_>>>()?.concat()).ok()
}

impl Session {
    /// Runs `choose`, and notes the what-ifs that it adds to the draft as picked.
    pub(crate) fn pick(
        &mut self,
        choose: impl FnOnce(&mut Session) -> Result<(), Rejection>,
    ) -> Result<(), Rejection> {
        let before = proposed_what_ifs(self.valid_pair()?);
        choose(self)?;

        let mut added = proposed_what_ifs(self.valid_pair()?);
        added.retain(|id, values| before.get(id) != Some(values));
        self.what_ifs.append(&mut added);
        Ok(())
    }

    /// Forgets the picked what-ifs that the draft no longer has.
    pub(super) fn forget_lost_what_ifs(&mut self) {
        if let Some(pair) = self.pair.as_ref().filter(|_| !self.what_ifs.is_empty()) {
            let proposed = proposed_what_ifs(pair);
            self.what_ifs.retain(|id, _| proposed.contains_key(id));
        }
    }

    /// Returns the draft as an amendment of this name.
    pub(crate) fn draft_as(&self, name: String, summary: String) -> NamedProposal {
        NamedProposal { name, summary, texts: self.texts.clone(), what_ifs: self.what_ifs.clone() }
    }

    /// Returns the text `baseline` with a kept amendment, which may be older than its corrections.
    pub fn amended(&self, baseline: &str, kept: &NamedProposal) -> Result<String, Problems> {
        let [original, amended] = &kept.texts;
        if baseline != original
            && let Some(text) = self.with_what_ifs_of(kept, baseline)
        {
            return Ok(text);
        }
        rebase(original, amended, baseline)
    }

    /// Returns the `corrected` texts of the baseline and the draft. A draft that consists of
    /// what-ifs gets those anew.
    pub(crate) fn with_same_what_ifs(&self, corrected: [String; 2]) -> [String; 2] {
        let [baseline, draft] = corrected;
        if baseline == self.texts[0] {
            return [baseline, draft];
        }
        let earlier = self.draft_as(String::new(), String::new());
        let draft = self.with_what_ifs_of(&earlier, &baseline).unwrap_or(draft);
        [baseline, draft]
    }

    /// Chooses the what-ifs of an amendment for `corrected` rules. Returns `None` if the amendment
    /// has any other change, or if a what-if would now be about another body.
    pub(crate) fn with_what_ifs_of(&self, kept: &NamedProposal, corrected: &str) -> Option<String> {
        let settings = Some(&kept.what_ifs).filter(|it| !it.is_empty())?;
        let load = |text: &str| self.load_side(text, None).ok();
        let [original, amended] = &[load(&kept.texts[0])?, load(&kept.texts[1])?];

        let chosen = Tree::parse("", &with_what_ifs(original, settings)?).ok()?;
        if !differences(&chosen, &amended.authored).is_empty() {
            return None;
        }

        let corrected = load(corrected)?;
        let has_other_body = |what_if: &WhatIf| {
            let [old, new] = [original, &corrected].map(|side| Some(&(what_if.body)(side)?.name));
            settings.contains_key(what_if.id) && what_if.label.contains("BODY") && old != new
        };
        if WHAT_IFS.iter().any(has_other_body) {
            return None;
        }
        with_what_ifs(&corrected, settings).filter(|text| load(text).is_some())
    }
}
