//! What a scenario's formal power does not cover, in sentences.

use crate::words::list;
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::{capital, counted, is_plural, name};
use folkmoot_base::units::KindId;
use folkmoot_engine::control::flows::asks_for_money;
use folkmoot_engine::control::scope::{Holder, Scope};
use folkmoot_engine::scenario::Scenario;

/// The most holders of power over other kinds of decision that a note names. The remaining kinds
/// are only counted.
const MAX_HOLDERS: usize = 3;

/// Returns the sentences that belong beside a scenario's formal power: who holds other kinds of
/// decision and who can change the rules, where that differs, and whether the figures are
/// approximate. They describe the first day of run 0.
pub fn power_notes(scenario: &Scenario) -> Vec<String> {
    let scope = Scope::of(scenario);
    let pays = asks_for_money(scenario);
    let mut notes = Vec::new();

    if !scope.other_kinds.is_empty() || scope.amendments_differ {
        let subject = if pays {
            "Voting power is about spending."
        } else {
            "Nothing is paid, so voting power counts requests."
        };
        notes.push(subject.to_owned());
        notes.extend(describe_kinds(&scope));
        notes.push(describe_amendments(scenario, &scope));
    }

    if let Some([to_amend, to_spend]) = scope.shortcut.filter(|_| pays) {
        let [to_amend, to_spend] = [to_amend, to_spend].map(|n| counted(n as u32, "member"));
        notes.push(format!(
            "It takes {to_spend} to pass most spending, but only {to_amend} to change the rules."
        ));
    }

    if scope.is_approximate {
        notes.push(
            "Voting power is approximate here: a part of the rules is no plain vote.".to_owned(),
        );
    }
    notes
}

fn describe_kinds(scope: &Scope) -> Option<String> {
    let mut by_holder: Vec<(String, Vec<String>)> = Vec::new();
    for (kind, holder) in &scope.other_kinds {
        let who = holds(holder);
        let kind = kind.clone();
        match by_holder.iter_mut().find(|(known, _)| *known == who) {
            Some((_, kinds)) => kinds.push(kind),
            None => by_holder.push((who, vec![kind])),
        }
    }
    let n_more: usize = by_holder.iter().skip(MAX_HOLDERS).map(|(_, kinds)| kinds.len()).sum();
    let named = by_holder
        .iter()
        .take(MAX_HOLDERS)
        .map(|(who, kinds)| format!("in {} decisions, {who}", list(kinds)));
    let more =
        (n_more > 0).then(|| format!("it differs in {} too", counted(n_more as u32, "other kind")));
    let clauses: Vec<_> = named.chain(more).collect();
    (!clauses.is_empty()).then(|| capital(&clauses.join("; ")) + ".")
}

fn describe_amendments(scenario: &Scenario, scope: &Scope) -> String {
    let clause = |(kind, holder): &(KindId, Option<Holder>)| {
        let who = holder.as_ref().map_or_else(|| "nobody can decide yet".to_owned(), holds);
        let kind = name(&scenario.called(&scenario.kinds[kind.idx()].name));
        if scope.amendments.len() > 1 { format!("{who} ({kind})") } else { who }
    };
    match scope.amendments[..] {
        [] => "No decision in these runs changes the rules.".to_owned(),
        _ => format!(
            "In changing the rules, {}.",
            list(&scope.amendments.iter().map(clause).collect::<Vec<_>>())
        ),
    }
}

fn holds(holder: &Holder) -> String {
    let has = if is_plural(&holder.name) { "have" } else { "has" };
    let most = if holder.share > 0.5 { "" } else { " most, with" };
    format!("the {} {has}{most} {}", name(&holder.name), whole_percent(holder.share))
}
