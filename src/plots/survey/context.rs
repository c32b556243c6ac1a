//! What readers of a sweep must know beyond its tables: the present rules, the attack, and the
//! alerts.

use super::alerts::leaves_many_undecided;
use super::alerts::{describe_failing_points, describe_present_money};
use super::counted::Counts;
use super::failing::Outcomes;
use super::power::Absentees;
use folkmoot_analysis::amendments::steps::{
    MoneyStep, meetings_path, money_steps, n_taking_part, veto_steps,
};
use folkmoot_analysis::amendments::two_digits;
use folkmoot_analysis::fit::do_facts_confirm_refusals;
use folkmoot_analysis::power::{
    SideMeasure, describe_sides, describe_taking_part_in, exit_caveats, leaving_verb, side_measures,
};
use folkmoot_base::format::{count, distinct, list, whole_percent, with_noun};
use folkmoot_base::stats::mean;
use folkmoot_base::text::{capital, is_plural};
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::step_seats::body_name;
use folkmoot_engine::metrics::{MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, id};
use folkmoot_engine::scenario::{Scenario, split_path};
use folkmoot_runs::plan::{Plan, counts_thieves};
use folkmoot_runs::quantity::TimeToDecide;
use folkmoot_runs::quantity::failures::{ENDED_WITHOUT_MONEY, LOCK_METRICS, MISSED_QUORUM, MeanOf};
use folkmoot_runs::quantity::{attack_clause, attack_notice, moves_money, quoted, rounded_money};
use folkmoot_scenario_file::attack::Move;
use std::collections::{BTreeMap, BTreeSet};

/// If a larger share of the good requests fails, a finding rests mainly on how readily members are
/// assumed to refuse.
const MAX_USUAL_REFUSALS: f64 = 1.0 / 3.0;

/// The spread of the money left, as a share of all, from which a sweep states it.
const MIN_NOTABLE_SPREAD: f64 = 0.05;

/// Facts and warnings about a sweep that come from its plan. The context is empty for the tables of
/// another program.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SweepContext {
    /// The path and the value of each lever in the scenario by itself; empty if no setting has
    /// them.
    present: Vec<(String, String)>,
    /// The words that mark a figure of the present setting, such as `now`.
    pub present_word: String,
    /// Whether anybody is dishonest, in a sentence.
    pub attack: String,
    /// Whether nobody is dishonest at any point.
    pub(crate) is_honest: bool,
    pub(super) lever_paths: Vec<String>,
    /// The values of the levers, for each setting with an attack in any world.
    pub(super) attacked: BTreeSet<Vec<String>>,
    pub(super) absentees: Absentees,
    pub(super) counts: Counts,
    pub(super) outcomes: Outcomes,
    /// The paths of the varied steps in which members may object.
    pub(super) veto_paths: Vec<String>,
    /// A sentence that those who decide in the varied steps are elected or drawn, and so are no
    /// side; usually empty.
    pub unmeasured: String,
    /// What the money that a side takes away by leaving is a share of, and when the side leaves.
    pub(crate) withdrawing: String,
    side_measures: Vec<SideMeasure>,
    /// A warning that many good requests fail by assumption alone; usually empty.
    pub refusals: String,
    /// What the present rules spend and leave of the money, in a sentence; may be empty.
    pub spending: String,
    /// Warnings that figures may mislead, for example because the money runs out at some points.
    pub alerts: Vec<String>,
    /// What is assumed of the members in the steps that the levers change; may be empty.
    pub assumption: String,
    /// The part of the alerts on money that runs out under the present rules; may be empty.
    pub(crate) money_alert: String,
    /// Warnings that the label of some setting is untrue.
    pub(crate) caveats: Vec<String>,
    /// Who the sides are, and what the terms of exit leave out.
    pub(super) notes: Vec<String>,
    /// The length of a run, in days.
    pub days: Option<f64>,
    pub(super) currency: String,
    pub(super) paid_in: f64,
    /// What the time to a decision covers.
    pub(super) time: TimeToDecide,
    /// Whether an alert says that many requests are left undecided.
    pub has_undecided: bool,
}

impl SweepContext {
    /// The main metrics whose means [`SweepContext::new`] asks for.
    pub const METRICS: [&str; 9] = [
        id::OVERDUE_SHARE,
        id::GOOD_BLOCKED_SHARE,
        ENDED_WITHOUT_MONEY,
        MISSED_QUORUM,
        MONEY_GAP_SHARE,
        MONEY_RUNS_OUT_MONTH,
        id::MONEY_PAID_IN,
        id::MONEY_SPENT,
        id::DELIVERED_VALUE_PER_MONTH,
    ];

    /// Returns whether [`SweepContext::new`] asks for the means of a metric.
    pub fn reads(id: &str) -> bool {
        SweepContext::METRICS.contains(&id)
            || LOCK_METRICS.contains(&id)
            || [id::FOLLOWED_UNSPENT_SHARE, id::OVERDUE_SHARE].contains(&id)
    }

    /// Returns the context of the runs of one scenario, which says only whether they are attacked.
    pub fn of_scenario(scenario: &Scenario) -> SweepContext {
        SweepContext {
            attack: attack_notice(&[scenario]),
            is_honest: scenario.organisation.adversary.is_none(),
            ..SweepContext::default()
        }
    }

    /// Builds the context of a sweep. `mean_at` gives a metric's mean by the index of a point in
    /// the plan.
    pub fn new(plan: &Plan, mean_at: MeanOf) -> SweepContext {
        let mut present = Vec::new();
        if let Some(point) = plan.points.iter().find(|it| Some(it.lever) == plan.present_setting) {
            let cell = |axis: usize| (plan.axes[axis].path.clone(), point.values[axis].clone());
            present = plan.levers().into_iter().map(cell).collect();
        }

        let present_word = if !plan.further_scenarios.is_empty() {
            format!("in {}", quoted(&plan.base.display_name()))
        } else if present.iter().any(|(path, _)| path.starts_with("adversary"))
            && plan.present_rules().organisation.adversary.is_some()
        {
            // An attack is supposed, and does not go on today.
            "as stated".to_owned()
        } else {
            "now".to_owned()
        };

        let paid_in: Vec<f64> =
            (0..plan.points.len()).filter_map(|at| mean_at(at, id::MONEY_PAID_IN)).collect();
        let alerts = [describe_failing_points(plan, mean_at), describe_unbound_tranches(plan)];

        let levers = plan.levers();
        let attacked = plan.points.iter().filter(|it| it.scenario.organisation.adversary.is_some());
        let attacked: BTreeSet<_> = attacked.map(|it| it.values[..levers.len()].to_vec()).collect();

        let sets: Vec<&Scenario> = plan.points.iter().map(|it| &it.scenario).collect();

        SweepContext {
            is_honest: attacked.is_empty(),
            lever_paths: levers.iter().map(|axis| plan.axes[*axis].path.clone()).collect(),
            attacked,
            absentees: Absentees::of(plan),
            counts: Counts::of(plan),
            outcomes: Outcomes::of(plan, mean_at),
            veto_paths: veto_steps(varied_steps(plan)).iter().map(MoneyStep::path).collect(),
            unmeasured: describe_unmeasured(plan).unwrap_or_default(),
            withdrawing: describe_withdrawing(&sets),
            side_measures: side_measures(&sets, &reported_ids(plan)),
            refusals: describe_refusals(plan, mean_at).unwrap_or_default(),
            spending: describe_spending(plan, mean_at).unwrap_or_default(),
            assumption: describe_assumption(plan).unwrap_or_default(),
            money_alert: describe_present_money(plan, mean_at).unwrap_or_default(),
            present,
            present_word,
            attack: describe_attack(plan),
            alerts: alerts.into_iter().flatten().collect(),
            caveats: plan.caveats.iter().map(|it| capital(&it.problem) + ".").collect(),
            notes: notes(plan),
            time: TimeToDecide::of(&plan.base),
            has_undecided: (0..plan.points.len()).any(|at| leaves_many_undecided(at, mean_at)),
            days: Some(plan.base.clock.days(plan.base.horizon)),
            currency: plan.base.currency.clone(),
            paid_in: mean(&paid_in).unwrap_or(0.0),
        }
    }

    pub(super) fn side_measure(&self, id: &str) -> Option<&SideMeasure> {
        self.side_measures.iter().find(|measure| measure.id == id)
    }

    /// Returns whether `paths` names all levers, and `cells` holds their present values.
    pub(super) fn is_present(&self, paths: &[&str], cells: &[String]) -> bool {
        let has = |(path, value): &(String, String)| {
            paths.iter().zip(cells).any(|it| it == (&path.as_str(), value))
        };
        !self.present.is_empty()
            && self.present.len() == paths.len()
            && self.present.iter().all(has)
    }
}

fn reported_ids(plan: &Plan) -> Vec<&String> {
    plan.reported.iter().map(|column| &plan.columns[*column].id).collect()
}

fn notes(plan: &Plan) -> Vec<String> {
    // Other files may have other groups.
    let has_one_file = plan.further_scenarios.is_empty();
    let mut notes =
        if has_one_file { describe_sides(&plan.base, &plan.dispute_metrics()) } else { Vec::new() };

    for scenario in plan.points.iter().map(|point| &point.scenario) {
        if scenario.organisation.exit != plan.base.organisation.exit {
            notes.extend(exit_caveats(&plan.base, scenario).into_iter().map(str::to_owned));
        }
    }
    notes.extend(describe_empty_seats(plan));
    if n_taking_part(&plan.base, &veto_steps(varied_steps(plan))).is_some() {
        notes.push("A stated turnout holds whatever the time to object.".to_owned());
    }
    distinct(notes)
}

fn describe_attack(plan: &Plan) -> String {
    let all: Vec<&Scenario> = plan.points.iter().map(|point| &point.scenario).collect();
    let clause = attack_clause(&all[..1]);
    let is_same = all.iter().all(|scenario| attack_clause(&[scenario]) == clause);

    let mut sentences = Vec::new();
    if is_same {
        sentences.push(attack_notice(&all[..1]));
    }
    let attacked = all.iter().filter(|it| it.organisation.adversary.is_some());
    match &distinct(attacked.map(|scenario| describe_thefts(scenario)))[..] {
        [Some(thefts)] => sentences.push(thefts.clone()),
        _ if is_same => {}
        _ => sentences.push("The runs include an attack, which differs between the points.".into()),
    }

    // A rule on another kind of request does nothing against it.
    let base = &plan.base;
    let n_paying_kinds =
        (0..base.kinds.len()).filter(|kind| moves_money(base, *kind) == Some(true)).count();
    let kinds = distinct(all.iter().flat_map(|scenario| attacked_kinds(scenario)));
    if n_paying_kinds > 1 && !kinds.is_empty() {
        sentences.push(format!("They use only requests of the kind {}.", list(&kinds)));
    }
    // A sweep of the attack could be taken for a search.
    if !is_same && !kinds.is_empty() {
        sentences.push("It is one fixed plan; others may take far more.".to_owned());
    }
    sentences.join(" ")
}

/// Says how much and how often the thieves request; `None` unless they repeat one theft.
fn describe_thefts(scenario: &Scenario) -> Option<String> {
    let plan = &scenario.organisation.adversary.as_ref()?.plan;
    let thefts: Vec<&Move> = plan.iter().filter(|it| !matches!(it, Move::Recruit(_))).collect();
    let [Move::SelfDeal(deal)] = thefts[..] else { return None };

    let requested = match deal.share_of_pool {
        Some(share) => {
            let share = whole_percent((share.value() / deal.diverted.value()).min(1.0));
            format!("{share} of the uncommitted funds")
        }
        None => rounded_money(&scenario.currency, deal.sum?.major()),
    };
    let kept = whole_percent(deal.diverted.value());
    let days = deal.every.in_days();
    let every =
        if (days - 1.0).abs() < 0.5 { "day".to_owned() } else { with_noun(count(days), "day") };
    Some(format!(
        "The thieves are assumed to request {requested} every {every}, and to keep {kept}."
    ))
}

/// Says how the members take part in the steps that the levers change; `None` if the levers change
/// no step, or how members take part as well.
fn describe_assumption(plan: &Plan) -> Option<String> {
    let paths: Vec<&str> = plan.axes.iter().map(|axis| axis.path.as_str()).collect();
    let is_habit = |key: &str| ["attendance", "turnout", "attention"].contains(&key);
    if paths.iter().flat_map(|path| split_path(path)).any(|(_, key)| is_habit(key)) {
        return None;
    }

    let rules = &plan.base;
    let mut steps = Vec::new();
    for step in varied_steps(plan) {
        let body = rules.bodies.iter().position(|it| it.name == step.body.name)?;
        steps.push((step.stage, BodyId::at(body)));
    }

    let mut clauses = Vec::new();
    for body in distinct(steps.iter().map(|(_, body)| *body)) {
        let own: Vec<_> = steps.iter().copied().filter(|(_, it)| *it == body).collect();
        let is_team = rules.cells.iter().any(|cell| cell.body == body);
        let who = match body_name(rules, body) {
            _ if is_team => "each member of a team".to_owned(),
            name if is_plural(&name) => format!("each of the {name}"),
            name => format!("each member of the {name}"),
        };
        clauses.extend(describe_taking_part_in(rules, &own).map(|habit| format!("{who} {habit}")));
    }
    (!clauses.is_empty()).then(|| format!("Assumed: {}.", distinct(clauses).join("; ")))
}

/// Returns the steps on money that an axis changes, or whose meetings it changes.
fn varied_steps(plan: &Plan) -> Vec<MoneyStep<'_>> {
    let is_varied = |part: String| {
        plan.axes.iter().any(|axis| {
            axis.path.strip_prefix(&part).is_some_and(|it| it.is_empty() || it.starts_with('.'))
        })
    };

    let mut steps = money_steps(&plan.base);
    steps.retain(|step| {
        is_varied(step.path())
            || step.stage.at_meeting && is_varied(meetings_path(&plan.base, step.body))
    });
    steps
}

/// Says that the body of a varied step is elected or drawn; `None` if no such body is.
fn describe_unmeasured(plan: &Plan) -> Option<String> {
    let mut bodies = varied_steps(plan).into_iter().map(|step| step.body);
    let body = bodies.find(|it| it.elected.is_some() || it.drawn.is_some())?;
    let how = if body.elected.is_some() { "elected" } else { "drawn by lot" };
    let name = plan.base.called(&body.name);
    Some(format!("The members of the {name} are {how}, so what they can stop is not measured."))
}

/// Says what the money that a side takes away by leaving is a share of, and when the side leaves.
fn describe_withdrawing(sets: &[&Scenario]) -> String {
    let Some(first) = sets.first() else { return String::new() };
    let days = first.clock.days(first.horizon);
    let when = if days < 730.0 { "in the first half of the run" } else { "during the first year" };

    let groups = || sets.iter().flat_map(|set| &set.groups);
    let pays_later =
        groups().any(|it| it.dues.is_some() || it.tranches.is_some_and(|it| it.count > 1));
    let what = match (leaving_verb(sets), pays_later) {
        ("withhold", _) => "Withhold: later payments that stop",
        (_, true) => "Withdraw: refunds and payments withheld",
        (_, false) => "Withdraw: refunds",
    };
    let run = with_noun(count(days), "day");
    format!("{what}, as a share of the money paid in over {run}, by deciding to leave {when}.")
}

fn attacked_kinds(scenario: &Scenario) -> impl Iterator<Item = String> {
    let attacks = scenario.sources.iter().filter(|source| source.is_attack());
    attacks.map(|source| quoted(&scenario.called(&scenario.kinds[source.kind.idx()].name)))
}

/// Returns the mean of a metric over the worlds, for each setting that has one.
fn means_by_setting(plan: &Plan, mean_at: MeanOf, id: &str) -> BTreeMap<usize, f64> {
    let mut values: BTreeMap<usize, Vec<f64>> = BTreeMap::new();
    for (at, point) in plan.points.iter().enumerate() {
        values.entry(point.lever).or_default().extend(mean_at(at, id));
    }
    values.into_iter().filter_map(|(setting, own)| Some((setting, mean(&own)?))).collect()
}

/// Says what the present rules spend, and how much of the money is left at the end; `None` if no
/// setting has those rules, or money is not limited.
fn describe_spending(plan: &Plan, mean_at: MeanOf) -> Option<String> {
    let present = plan.present_setting?;
    let [spent, left] =
        [id::MONEY_SPENT, id::FOLLOWED_UNSPENT_SHARE].map(|id| means_by_setting(plan, mean_at, id));

    let spent = rounded_money(&plan.base.currency, two_digits(*spent.get(&present)?) as f64);
    let share = whole_percent(*left.get(&present)?);
    let least = left.values().copied().fold(1.0, f64::min);
    let most = left.values().copied().fold(0.0, f64::max);
    let others = if most - least >= MIN_NOTABLE_SPREAD {
        format!(" ({} to {} over the settings)", whole_percent(least), whole_percent(most))
    } else {
        String::new()
    };
    Some(format!(
        "The present rules spend {spent}, and end with {share} of the money left{others}."
    ))
}

/// Warns if many good requests fail under the present rules, or under all settings if none is the
/// present one.
fn describe_refusals(plan: &Plan, mean_at: MeanOf) -> Option<String> {
    let shares = means_by_setting(plan, mean_at, id::GOOD_BLOCKED_SHARE);
    let (share, start) = match plan.present_setting {
        Some(present) => (*shares.get(&present)?, "Under the present rules,"),
        None => (shares.into_values().reduce(f64::min)?, "Under every setting, at least"),
    };
    if share <= MAX_USUAL_REFUSALS || do_facts_confirm_refusals(plan.present_rules()) {
        return None;
    }

    Some(format!(
        "{start} {} of the good requests fail in the simulation, and no stated fact confirms that.",
        whole_percent(share)
    ))
}

/// Names the key without which a longer notice secures no tranche, if the notice varies.
fn describe_unbound_tranches(plan: &Plan) -> Option<String> {
    let all = || plan.points.iter().map(|point| &point.scenario);
    let notices = distinct(all().map(|it| it.organisation.exit.notice.length));
    let has_tranches =
        all().flat_map(|it| &it.groups).filter_map(|it| it.tranches).any(|it| it.count > 1);
    if notices.len() < 2 || !has_tranches || all().any(|it| it.organisation.exit.tranches_stay_due)
    {
        return None;
    }

    Some(
        "A notice secures no tranche here; it would with `exit.tranches_stay_due = true`."
            .to_owned(),
    )
}

/// Names the cause of a long wait where the number of insiders varies, and nobody replaces them.
fn describe_empty_seats(plan: &Plan) -> Option<String> {
    let organisation = &plan.base.organisation;
    let adversary = organisation.adversary.as_ref()?;
    let can_dismiss = organisation.sanctions.as_ref().is_some_and(|it| it.dismiss.is_some());
    let is_replaced = adversary.office.is_some()
        || plan.base.groups[adversary.insiders.0.idx()].membership.replaced_after.is_some();
    if !can_dismiss || is_replaced || plan.axes.iter().all(|it| !counts_thieves(&it.path)) {
        return None;
    }

    Some("Without `replaced_after`, the seats of dismissed members stay empty, which can lengthen the wait.".to_owned())
}
