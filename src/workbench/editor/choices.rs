//! The what-ifs as the page lists them, and how one is chosen or taken back.

use crate::edit::{Tree, apply, differences, rewrite, route_path, transfer};
use crate::rejection::Rejection;
use crate::session::events::{describe_exit_terms, leaves_alone};
use folkmoot_base::text::capital;

use crate::session::levers::LeverRule;
use crate::session::offers::{offers, proposed_values, proposed_what_ifs};
use crate::session::what_ifs::{
    ATTACK, EXIT_TERMS, FUNDERS_OBJECT, Field, LIMIT, NOTICE, Offer, WHAT_IFS, WhatIf,
    limit_option, recalling_side,
};
use crate::session::{Pair, Session, Settings, Side};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Problems, split_path};
use serde::Serialize;

/// A what-if (a ready-made amendment or event) as the page lists it, with its current values.
#[derive(Serialize)]
pub struct Choice {
    /// The name by which pages and saved meetings refer to the what-if.
    pub id: &'static str,
    /// The fixed pieces of the what-if's sentence: before, between and after its input fields.
    pub texts: Vec<String>,
    /// The what-if's whole sentence: `texts` with the labels of the current values filled in.
    pub label: String,
    /// Whether the what-if is an event, and not an amendment.
    pub is_event: bool,
    /// Whether the page replaces this what-if with the lever table, which compares several values
    /// of one rule.
    pub is_lever: bool,
    /// Whether the what-if is ticked.
    pub is_chosen: bool,
    /// The input fields in the sentence.
    pub fields: Vec<Field>,
    /// The current value of each field.
    pub values: Vec<String>,
    /// A remark on the chosen what-if, if it needs one.
    pub note: Option<String>,
}

pub(crate) fn settings(session: &Session, pair: &Pair) -> Settings {
    let mut settings = proposed_what_ifs(pair);
    settings.extend(session.events.clone());
    settings
}

/// Returns whether the draft differs from the baseline at a path that the what-ifs in `settings` do
/// not edit, or departs from the values that a chosen `FUNDERS_OBJECT` writes.
pub(crate) fn has_other_changes(pair: &Pair, settings: &Settings) -> bool {
    let [baseline, draft] = &pair.sides;
    let chosen = offers(pair).iter().filter(|offer| offer.what_if.clause.is_none());
    let edits = chosen.filter_map(|it| (it.what_if.edits)(baseline, settings.get(it.what_if.id)?));
    let paths: Vec<_> = edits.flatten().map(|(path, _)| path).collect();
    let is_covered =
        |path: String| paths.iter().any(|own| path.starts_with(own) || own.starts_with(&path));

    if let Some(offer) = offers(pair)
        .iter()
        .find(|it| it.what_if.id == FUNDERS_OBJECT && settings.contains_key(FUNDERS_OBJECT))
        && differences(&baseline.authored, &offer.edited)
            .iter()
            .any(|it| draft.authored.at(&it.path()) != it.new)
    {
        // A lever has moved the time to object, which no setting records.
        return true;
    }

    let mut before = baseline.authored.clone();
    for offer in offers(pair).iter().filter(|it| settings.contains_key(it.what_if.id)) {
        offer
            .removed_steps
            .iter()
            .for_each(|path| before.put(path, draft.authored.at(path).cloned()));
    }
    !pair.is_unchanged()
        && !differences(&before, &draft.authored).iter().all(|it| is_covered(it.path()))
}

/// Lists the what-ifs that the page offers for these rules, marking those chosen in `settings`.
pub(crate) fn choices(pair: &Pair, settings: &Settings) -> Vec<Choice> {
    let scenario = &pair.sides[1].scenario;
    let choice = |what_if: &'static WhatIf, mut fields: Vec<Field>| {
        let chosen = settings.get(what_if.id);
        let usual = || fields.iter().map(|field| field.usual.clone()).collect();
        let values: Vec<String> = chosen.cloned().unwrap_or_else(usual);
        if let (LIMIT, Some(Ok(amount))) = (what_if.id, values.first().map(|it| it.parse())) {
            let stops = &mut fields[0].options;
            let size = |it: &str| it.parse().unwrap_or(0.0_f64);
            stops.push(limit_option(scenario, amount));
            stops.stable_sort_by(|[one, _], [other, _]| size(one).total_cmp(&size(other)));
            stops.dedup();
        }

        let mut labels = fields.iter().zip(&values).flat_map(|(field, value)| {
            field
                .options
                .iter()
                .filter(move |[own, _]| own == value)
                .map(|[_, label]| label.as_str())
        });

        let is_many =
            scenario.groups.iter().any(|it| it.count > 1 && values.first() == Some(&it.name))
                && !(what_if.id == NOTICE && leaves_alone(scenario, &values[0]));
        let body = (what_if.body)(&pair.sides[0]).map(|it| scenario.called(&it.name));
        let template = match what_if.plural_label {
            Some(plural) if is_many => plural,
            _ => what_if.label,
        };

        let mut template = template.replace("BODY", &body.unwrap_or_default());
        if template.contains("ELECTORS") {
            let electors = recalling_side(&pair.sides[0]).map(|(name, _)| name);
            template = template.replace("ELECTORS", &electors.unwrap_or_default());
        }
        let texts: Vec<_> = capital(&template).split("{}").map(str::to_owned).collect();
        let gap = if what_if.id == LIMIT { " " } else { "" };
        let label =
            texts.iter().flat_map(|text| [text.as_str(), gap, labels.next().unwrap_or_default()]);

        Choice {
            id: what_if.id,
            label: label.collect(),
            texts,
            is_event: what_if.clause.is_some(),
            is_lever: LeverRule::of_what_if(what_if.id).is_some(),
            is_chosen: chosen.is_some(),
            note: chosen
                .filter(|_| what_if.id == NOTICE)
                .and_then(|it| describe_exit_terms(scenario, it)),
            fields,
            values,
        }
    };

    // An attack that only the draft or the stress test has is listed while it is chosen.
    let is_unlisted = |it: &&WhatIf| {
        settings.contains_key(it.id) && offers(pair).iter().all(|offer| offer.what_if.id != it.id)
    };
    let is_listed = |it: &&Offer| {
        (it.what_if.has_effect)(&pair.sides[0]) || settings.contains_key(it.what_if.id)
    };
    let offered = offers(pair)
        .iter()
        .filter(is_listed)
        .map(|offer| choice(offer.what_if, offer.fields.clone()));
    offered.chain(WHAT_IFS.iter().filter(is_unlisted).map(|it| choice(it, Vec::new()))).collect()
}

/// Turns the what-if `id` on with `values` in its fields, or off if `values` is `None`.
pub(crate) fn choose(
    session: &mut Session,
    id: &str,
    values: Option<Vec<String>>,
) -> Result<(), Rejection> {
    let pair = session.valid_pair()?.clone();
    let offer = offers(&pair).iter().find(|offer| offer.what_if.id == id);
    let is_known = |values: &Vec<String>| match offer {
        Some(offer) => offer.accepts(values),
        None => id == ATTACK && values.len() == 1,
    };
    if !values.iter().all(is_known) {
        let found = format!("{id} {}", values.unwrap_or_default().join(" "));
        return Err(Rejection::invalid(format!(
            "These rules offer no what-if \u{2018}{}\u{2019}. Choose one of those on the page.",
            found.trim()
        )));
    }

    match offer.filter(|offer| offer.what_if.clause.is_none()) {
        Some(offer) => {
            let draft = propose(session, &pair, offer, values.as_deref())?;
            if id == FUNDERS_OBJECT {
                // The next question is how long they may object, which is the first lever.
                session.show_lever(None);
            }
            session.change([session.texts[0].clone(), draft], Some(id.to_owned()));
            Ok(())
        }
        None => session.set_event(id, values),
    }
}

/// Turns off the what-ifs that are not in `wanted` and turns on those that are, as one undo step.
/// An amendment can displace another that conflicts with it. Changes nothing if any step fails.
pub fn choose_all(session: &mut Session, wanted: &Settings) -> Result<(), Rejection> {
    let before = settings(session, session.valid_pair()?);
    let dropped = before.keys().filter(|id| !wanted.contains_key(*id)).map(|id| (id, None));
    let new = wanted.iter().filter(|(id, values)| before.get(*id) != Some(values));
    let steps: Vec<_> = dropped.chain(new.map(|(id, values)| (id, Some(values.clone())))).collect();
    session.as_one_step(|session| {
        steps.into_iter().try_for_each(|(id, values)| choose(session, id, values))
    })
}

/// Returns the draft's text with the amendment `offer` applied, or taken back if `values` is
/// `None`. If applying it fails, tries again with each offered amendment taken back in turn, unless
/// `offer` is one of the `EXIT_TERMS`.
fn propose(
    session: &Session,
    pair: &Pair,
    offer: &Offer,
    values: Option<&[String]>,
) -> Result<String, Rejection> {
    let [baseline, draft] = &pair.sides;
    let usual = offer.usual_values();
    let checked = |text: String| {
        let is_baseline = session.load_side(&text, None)?.authored == baseline.authored;
        Ok::<_, Problems>(if is_baseline { baseline.text.clone() } else { text })
    };
    if EXIT_TERMS.contains(&offer.what_if.id) {
        return Ok(checked(with_exit_term(pair, offer, values)?)?);
    }
    let Some(values) = values.or((offer.what_if.id == LIMIT).then_some(&usual)) else {
        return Ok(checked(taken_back(&draft.text, offer, baseline)?)?);
    };
    let mut edits = (offer.what_if.edits)(baseline, values).ok_or_else(|| {
        Rejection::invalid(format!("Expected a sum, found \u{2018}{}\u{2019}.", values.concat()))
    })?;
    edits.retain(|(path, _)| {
        !offer.removed_steps.contains(path) || draft.authored.at(path).is_some()
    });

    let with_it = |text: &str| checked(apply(&session.name(), text, &edits)?);
    let rivals = offers(pair).iter().filter(|other| other.what_if.clause.is_none());
    let mut instead = rivals.map(|other| with_it(&taken_back(&draft.text, other, baseline)?));
    Ok(with_it(&draft.text).or_else(|error| instead.find_map(Result::ok).ok_or(error))?)
}

/// Returns the draft's text with a what-if on the terms of exit turned on, or off if `values` is
/// `None`. These what-ifs share a table, which the baseline may lack, so all chosen ones are
/// written anew.
fn with_exit_term(
    pair: &Pair,
    offer: &Offer,
    values: Option<&[String]>,
) -> Result<String, Problems> {
    let [baseline, draft] = &pair.sides;
    let mut text = draft.text.clone();
    let mut edits = Vec::new();

    for term in offers(pair).iter().filter(|it| EXIT_TERMS.contains(&it.what_if.id)) {
        let earlier = proposed_values(term, [baseline, draft]);
        if earlier.is_some() {
            text = taken_back(&text, term, baseline)?;
        }

        let chosen = if term.what_if.id == offer.what_if.id { values } else { earlier.as_deref() };
        edits.extend(chosen.and_then(|it| (term.what_if.edits)(baseline, it)).unwrap_or_default());
    }
    apply("", &text, &edits)
}

/// Undoes the what-if `offer` in a scenario text: restores the baseline's values, and the removed
/// stages that `restore_step` can put back.
fn taken_back(text: &str, offer: &Offer, baseline: &Side) -> Result<String, Problems> {
    let text = transfer(text, &offer.edited, &baseline.authored)?;
    let mut tree = Tree::parse("", &text)?;
    for path in &offer.removed_steps {
        if tree.at(path).is_none() {
            restore_step(&mut tree, path, &baseline.authored);
        }
    }
    rewrite("", &text, tree)
}

/// Puts the baseline's step at `path` back into its route in `tree`: behind the step that it
/// followed, or last if that step is gone. Returns `None` and changes nothing if the step was the
/// first of its route, or the route is missing.
fn restore_step(tree: &mut Tree, path: &str, baseline: &Tree) -> Option<()> {
    let route_path = route_path(split_path(path).nth(1)?.1);
    let step = baseline.at(path)?;
    let before =
        baseline.at(&route_path)?.elements()?.iter().take_while(|it| *it != step).last()?;

    let mut route = tree.at(&route_path)?.elements()?.to_vec();
    let place = route.iter().position(|it| it.name() == before.name());
    route.insert(place.map_or(route.len(), |at| at + 1), step.clone());
    tree.put(&route_path, Some(Tree::List(route)));
    Some(())
}
