//! Candidate rule changes: every number of a route halved and doubled, and missing safeguards. Each
//! is an edit of the scenario, dropped if it is invalid or if `check` would warn of it without a
//! run.

use super::amendment::{ALTERNATIVE_RULE_EDITS, Amendment, moved_limit};
use super::two_digits;
use super::{added_stages, controls, identity_checks};
use folkmoot_base::format;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::text::verb_ending_after;
use folkmoot_base::units::Money;
use folkmoot_base::units::Ticks;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{
    AdversaryFile, BodyKind, InsidersFile, Kind, Length, NONE, Pays, Scenario, knobs,
};
use folkmoot_explain::words::list;
use folkmoot_runs::variants::Variant;
use folkmoot_scenario_file::attack::amend::key_label;

/// Which changes are drafted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AmendmentScope {
    /// Changes that make deciding harder, and changes that make it easier.
    BothWays,
    /// Instead of halving and doubling numbers, cuts each duration to a [part](DEEP_CUT) of itself.
    DeepCuts,
}

/// Halving a long wait can gain too little to count, so it is also cut to this part.
const DEEP_CUT: f64 = 0.1;

/// Drafts all candidate changes, without validating them. Changes that tighten or loosen a rule
/// come first, then changes that add a rule.
///
/// * `ring`: insiders whose body is given no more power; `None` if no rule is to be added.
fn drafts(
    scenario: &Scenario,
    scope: AmendmentScope,
    ring: Option<&InsidersFile>,
) -> Vec<Amendment> {
    let by_kind = draft_for_each_kind(scenario, |kind| {
        let restrictions = ring.map_or_else(Vec::new, |_| decision_kind_changes(scenario, kind));
        [restrictions, stage_changes(scenario, kind, scope)].concat()
    });
    let added = ring.map_or_else(Vec::new, |ring| {
        [
            added_stages::draft(scenario, ring),
            controls::draft(scenario, ring),
            identity_checks::draft(scenario),
        ]
        .concat()
    });
    [by_kind, meeting_changes(scenario, scope), admission_changes(scenario), added].concat()
}

/// Returns every change of one existing rule, tighter or looser, and every safeguard against the
/// scenario's adversary, each with the resulting scenario. People and adversary stay as they are. A
/// change that only sets numbers is kept even where `check` warns of it.
pub fn single_changes(scenario: &Scenario) -> Vec<(Amendment, Scenario)> {
    let Some(baseline) = Variant::new(scenario, &[]) else { return Vec::new() };
    let before = &baseline.scenario;
    let ring = scenario
        .organisation
        .adversary
        .as_ref()
        .map(|_| AdversaryFile::of(&scenario.resolved).insiders);
    distinct_variants(before, drafts(before, AmendmentScope::BothWays, ring.as_ref()), |draft| {
        let is_number = draft
            .edits
            .iter()
            .all(|(_, value)| value.trim_matches(['"', '%']).parse::<f64>().is_ok());
        Variant::new(scenario, &draft.edits)
            .filter(|variant| is_number || variant.is_advisable(&baseline))
    })
}

/// Returns the valid changes that cut a duration in the rules to less than half.
pub(crate) fn deep_cuts(scenario: &Scenario) -> Vec<Amendment> {
    let usual = drafts(scenario, AmendmentScope::BothWays, None);
    let mut cuts = drafts(scenario, AmendmentScope::DeepCuts, None);
    cuts.retain(|cut| !usual.contains(cut) && Variant::new(scenario, &cut.edits).is_some());
    cuts
}

/// Drafts every change of one stage or of one body's meetings, tighter or looser, and the
/// restrictions on submitting proposals.
pub(crate) fn of_procedure(scenario: &Scenario) -> Vec<Amendment> {
    drafts(scenario, AmendmentScope::BothWays, None)
}

/// Returns the changes that may stop a tactic: every change of one rule, a quorum of votes in
/// favour, an appeal to another body, and an equal limit for each proposer.
pub(crate) fn against_tactics(scenario: &Scenario) -> Vec<Amendment> {
    let Some(baseline) = Variant::new(scenario, &[]) else { return Vec::new() };
    let further = draft_for_each_kind(scenario, |kind| {
        [
            support_quorums(scenario, kind),
            added_stages::appeals(scenario, kind),
            equal_limits(scenario, kind),
        ]
        .concat()
    });
    let further = distinct_variants(&baseline.scenario, further, |draft| {
        Variant::new(scenario, &draft.edits).filter(|variant| variant.is_advisable(&baseline))
    });
    further.into_iter().chain(single_changes(scenario)).map(|(change, _)| change).collect()
}

/// Drafts spending limits that give each proposer an equal part of the money of a period, or a
/// quarter more. A bloc gains nothing by shutting others out if it cannot spend their part.
fn equal_limits(scenario: &Scenario, kind: &Kind) -> Vec<Amendment> {
    let days = scenario.clock.days(scenario.horizon);
    let period = days.min(365.0).floor();

    let streams = scenario
        .sources
        .iter()
        .filter(|it| scenario.kinds[it.kind.idx()].name == kind.name && it.pays != Pays::Nothing);
    let bodies = format::distinct(streams.map(|it| it.body));
    let n_proposers: f64 =
        bodies.iter().map(|it| f64::from(scenario.bodies[it.idx()].seats(&scenario.groups))).sum();
    let funds = Simulation::new(scenario, 0).world().ledger().funds.0 as f64;

    let draft = |margin: f64| {
        let most = Money(two_digits(margin * funds * period / days / n_proposers));
        let words = format!(
            "each member may commit at most {} in each period of {period} days",
            format::money(&scenario.currency, most)
        );
        let limit = format!("{{ per_member = {}, every = \"{period} days\" }}", most.major());
        Amendment::new(words, format!("decisions.{}.limit", kind.name), limit)
    };
    [1.0, 1.25]
        .into_iter()
        .filter(|_| n_proposers > 0.0 && kind.limit.is_none())
        .map(draft)
        .collect()
}

/// Drafts, for each stage of `kind`, a quorum that counts only votes in favour. Such a quorum gives
/// opponents no reason to stay away.
fn support_quorums(scenario: &Scenario, kind: &Kind) -> Vec<Amendment> {
    let draft = |stage: &Stage| {
        let words = format!(
            "in the {} stage, the quorum becomes this: a quarter of all members must vote yes",
            scenario.called(&stage.name)
        );
        let path = format!(
            "decisions.{}.route.{}.{}.quorum",
            kind.name,
            stage.name,
            stage.mechanism.key()
        );
        Amendment::new(words, path, "{ for = \"25%\" }")
    };
    kind.route.iter().map(draft).collect()
}

/// Drafts changes for every kind of decision. If there are several kinds, each description names
/// its kind.
fn draft_for_each_kind(
    scenario: &Scenario,
    draft: impl Fn(&Kind) -> Vec<Amendment>,
) -> Vec<Amendment> {
    let labelled = |kind: &Kind| {
        let label = (scenario.kinds.len() > 1)
            .then(|| format!("for {} decisions, ", scenario.called(&kind.name)));
        draft(kind).into_iter().map(move |one| Amendment {
            words: label.clone().unwrap_or_default() + &one.words,
            ..one
        })
    };
    scenario.kinds.iter().flat_map(labelled).collect()
}

/// Keeps the drafts that `apply` accepts and whose scenario differs from the baseline and from
/// those of all earlier drafts.
pub(crate) fn distinct_variants(
    baseline: &Scenario,
    drafts: Vec<Amendment>,
    apply: impl Fn(&Amendment) -> Option<Variant>,
) -> Vec<(Amendment, Scenario)> {
    let mut known = std::collections::BTreeSet::from([baseline.resolved.clone()]);
    let variants = drafts
        .into_iter()
        .filter_map(|draft| apply(&draft).map(|variant| (draft, variant.scenario)));
    variants.filter(|(_, scenario)| known.insert(scenario.resolved.clone())).collect()
}

/// Drafts restrictions on submitting proposals. Each applies to all kinds of decision.
pub(crate) fn admission_changes(scenario: &Scenario) -> Vec<Amendment> {
    let rules = [
        ("each member may have only one open proposal of each kind", "open_at_most", "1"),
        (
            "after a rejection, the proposer must wait 30 days to propose again",
            "again_after",
            "\"30 days\"",
        ),
        (
            "after a rejection, the proposer must wait 90 days to propose again",
            "again_after",
            "\"90 days\"",
        ),
        ("members caught stealing may no longer submit proposals", "bars_thieves", "true"),
    ];

    let everywhere = |(words, key, value): (&str, &str, &str)| {
        Amendment::with_edits(
            words.to_owned(),
            scenario
                .kinds
                .iter()
                .map(|kind| (format!("decisions.{}.{key}", kind.name), value.to_owned()))
                .collect(),
        )
    };
    rules.map(everywhere).into()
}

/// Drafts changes that restrict a kind of decision to its honest use: no payments if its streams
/// make none, and proposals only from the bodies that submit them now.
fn decision_kind_changes(scenario: &Scenario, kind: &Kind) -> Vec<Amendment> {
    let path = |key: &str| format!("decisions.{}.{key}", kind.name);
    let sources = || {
        scenario.sources.iter().filter(|source| scenario.kinds[source.kind.idx()].name == kind.name)
    };

    let mut drafts = Vec::new();
    if sources().all(|source| source.pays == Pays::Nothing)
        && scenario.sources.iter().any(|source| source.pays != Pays::Nothing)
    {
        drafts.push(Amendment::new(
            "no money may be paid out".to_owned(),
            path("moves_money"),
            "false",
        ));
    }

    let mut askers: Vec<&str> =
        sources().map(|source| scenario.bodies[source.body.idx()].name.as_str()).collect();
    askers.dedup();
    let who = list(&askers.iter().map(|name| scenario.called(name)).collect::<Vec<String>>());
    drafts.push(Amendment::new(
        format!("only the {who} may submit proposals"),
        path("brought_by"),
        format!("{askers:?}"),
    ));
    drafts
}

/// Safeguards to try on the rule of each stage, as description, key and TOML value.
const SAFEGUARD_EDITS: [(&str, &str, &str); 9] = [
    ("passing requires three quarters of all votes", "approval", "\"75%\""),
    ("passing requires half of all votes", "approval", "\"50%\""),
    ("passing requires a tenth of all votes", "approval", "\"10%\""),
    (
        "passing requires two thirds of the votes for and against",
        "majority",
        "{ at_least = \"2/3\" }",
    ),
    ("each member's weight is capped at 1 % of the total", "cap", "\"1%\""),
    ("votes are weighted by contribution", "weight", "\"contribution\""),
    ("one member, one vote", "weight", "\"per_seat\""),
    ("objections are upheld without review", "judged_by", "\"nobody\""),
    ("the other members judge each objection", "judged_by", "\"other_members\""),
];

fn stage_changes(scenario: &Scenario, kind: &Kind, scope: AmendmentScope) -> Vec<Amendment> {
    let mut drafts = Vec::new();
    let path = |at: usize, key: &str| {
        format!("decisions.{}.route.{}.{key}", kind.name, kind.route[at].name)
    };

    for (at, stage) in kind.route.iter().enumerate() {
        let mut add = |words: &str, path: String, value: &str| {
            drafts.push(Amendment::new(
                format!("in the {} stage, {words}", scenario.called(&stage.name)),
                path,
                value,
            ));
        };

        let rule = path(at, &format!("{}.", stage.mechanism.key()));
        SAFEGUARD_EDITS
            .iter()
            .for_each(|(words, key, value)| add(words, format!("{rule}{key}"), value));
        if stage.mechanism.asks() != Asks::Nothing && stage.decider != Decider::Nobody {
            add("the proposer is recused", path(at, "recuse"), "\"proposer\"");
            add("at most two proposals are considered at a time", path(at, "at_a_time"), "2");
            add("blocked proposals are rejected", path(at, "on_block"), "\"reject\"");
        }

        let mut others = numbers(scenario, &rule, scope);
        // Half a majority is none.
        others.retain(|(_, own, _)| !own.starts_with(&format!("{rule}majority")));
        if scope == AmendmentScope::BothWays {
            ALTERNATIVE_RULE_EDITS
                .iter()
                .for_each(|(words, key, value)| add(words, format!("{rule}{key}"), value));
            if stage.chair.is_some() || stage.chair_office.is_some() {
                add("nobody has a casting vote", format!("{rule}casting_vote"), NONE);
            }
            let is_of_stage =
                |own: &str| !own.starts_with(&rule) && !own.starts_with(&path(at, "when."));
            others.extend(
                numbers(scenario, &path(at, ""), scope)
                    .into_iter()
                    .filter(|(_, own, _)| is_of_stage(own)),
            );
        }
        others.into_iter().for_each(|(words, path, value)| add(&words, path, &value));

        let Some(limit) = stage.guard.cost_above else { continue };
        let higher = (scope == AmendmentScope::BothWays).then(|| Money(limit.0.saturating_mul(2)));
        for new in [2, 10].map(|part| Money(limit.0 / part)).into_iter().chain(higher) {
            let [after, before] =
                [new, limit].map(|amount| format::money(&scenario.currency, amount));
            let words = format!(
                "the {} stage applies above {after} instead of {before}",
                scenario.called(&stage.name)
            );
            drafts.push(Amendment::with_edits(words, moved_limit(kind, limit, new)));
        }
    }
    drafts
}

fn meeting_changes(scenario: &Scenario, scope: AmendmentScope) -> Vec<Amendment> {
    let mut drafts = Vec::new();
    for body in scenario.bodies.iter().filter(|body| body.meets.is_some()) {
        let table = format!(
            "{}.{}.meets.",
            if body.kind == BodyKind::Cell { "cells" } else { "bodies" },
            body.name
        );

        let quorum = (
            "two thirds must be present".to_owned(),
            format!("{table}quorum"),
            "\"2/3\"".to_owned(),
        );
        let can_fail = body
            .meets
            .as_ref()
            .is_some_and(|it| it.quorum.is_some() && it.convening.reconvene.is_none());
        let reconvene = can_fail.then(|| {
            (
                "business that misses the quorum is decided 14 days later by whoever comes"
                    .to_owned(),
                format!("{table}reconvene"),
                "{ after = \"14 days\", quorum = \"0%\" }".to_owned(),
            )
        });

        let rules = numbers(scenario, &table, scope)
            .into_iter()
            .filter(|(_, path, _)| !path.ends_with(".attendance"))
            .chain([quorum])
            .chain(reconvene);
        let who = scenario.called(&body.name);
        let ending = verb_ending_after(&who);
        drafts.extend(rules.map(|(words, path, value)| {
            Amendment::new(format!("when the {who} meet{ending}, {words}"), path, value)
        }));
    }
    drafts
}

/// Returns other values for every number under the key path `below`, as description, path and TOML
/// value. `BothWays` halves and doubles each number, and also moves a count by one. `DeepCuts` only
/// shortens durations.
fn numbers(
    scenario: &Scenario,
    below: &str,
    scope: AmendmentScope,
) -> Vec<(String, String, String)> {
    let mut all = Vec::new();
    for knob in
        knobs(&scenario.resolved, false).into_iter().filter(|knob| knob.path.starts_with(below))
    {
        let found = knob.found.trim_matches('"');
        if !found.starts_with(|c: char| c.is_ascii_digit()) {
            continue;
        }

        let others = match scope {
            AmendmentScope::DeepCuts => Vec::from_iter(deep_cut(scenario, found)),
            AmendmentScope::BothWays => [knob.others, neighbours(found)].concat(),
        };
        for other in others {
            let label = key_label(&knob.path[below.len()..]);
            let words = format!("{label} {} instead of {found}", other.trim_matches('"'));
            all.push((words.replace(" 1 days", " 1 day"), knob.path.clone(), other));
        }
    }
    all
}

/// Returns the count in `found` plus one and, if that stays positive, minus one. The list is empty
/// if `found` is not a count.
fn neighbours(found: &str) -> Vec<String> {
    let Ok(count) = found.parse::<u8>() else { return Vec::new() };
    let mut others = vec![(u32::from(count) + 1).to_string()];
    if count > 1 {
        others.push((count - 1).to_string());
    }
    others
}

/// Cuts the duration in `found` to `DEEP_CUT` of itself, rounded up to whole ticks, and returns it
/// as a TOML value. Returns `None` unless the result is less than half of the original.
fn deep_cut(scenario: &Scenario, found: &str) -> Option<String> {
    let before = Length::parse(found)?;
    let tick = scenario.clock.days(Ticks(1));
    let days = (DEEP_CUT * before.in_days() / tick).ceil() * tick;
    let cut = Length((days * Length::days(1).0 as f64).round() as u64);
    (2 * cut.0 < before.0).then(|| format!("\"{cut}\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_change_is_drafted_under_which_nothing_can_pass() {
        let recuses = |approvals: u32| {
            let stage = format!(
                "[{{ council = {{ body = 'core', approvals = {approvals} }}, at = 'any_day' }}]"
            );
            let edits = [("decisions.allocation.route".to_owned(), stage)];
            let (scenario, _) =
                Scenario::load_with("../../scenarios/partnership.toml", &edits).unwrap();
            let baseline = Amendment::default().apply_to_scenario(&scenario).unwrap();
            let recuses = |draft: &Amendment| {
                let mut paths = draft.edits.iter().map(|(path, _)| path);
                paths.any(|path| path == "decisions.allocation.route.council.recuse")
            };
            let draft = of_procedure(&scenario).into_iter().find(recuses).unwrap();
            draft.apply_to_scenario(&scenario).is_some_and(|it| it.is_advisable(&baseline))
        };
        assert_eq!([3, 4].map(recuses), [true, false], "of four seats");
    }
}
