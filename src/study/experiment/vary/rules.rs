//! The four named rules of `--vary`: where each is found in a scenario, and the values that it
//! gets.

use super::draft::{Draft, shown, toml_string};
use super::steps::{MoneyStep, funders, largest_group, money_kinds, money_steps, paying_streams};
use crate::command_line::Edit;
use crate::plan::path_of;
use crate::quantity::quoted;
use folkmoot_base::format::{trimmed, with_noun};
use folkmoot_base::rules::Mechanism;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_model::metrics::id;
use folkmoot_model::scenario::{Body, Kind, NONE, Problems, Scenario, UNCHANGED, number};
use toml::{Table, Value};

/// The times to object that a sweep tries.
pub const WINDOW_DAYS: [u32; 4] = [1, 3, 7, 14];
/// The quorums that a sweep tries.
pub const QUORUM_PERCENTAGES: [u32; 4] = [0, 50, 75, 100];
/// The notice periods that a sweep tries.
pub const NOTICE_DAYS: [u32; 4] = [30, 90, 180, 365];
const OBJECTIONS: [u32; 3] = [1, 2, 4];

/// The percentage points by which the stated attendance is moved either way.
const ATTENDANCE_STEP: f64 = 20.0;

/// The keys of a vote's quorum that take one share.
const QUORUM_SHARES: [&str; 4] = ["participation", "for", "for_and_abstain", "for_and_against"];

/// The attack on a scenario that states none: every month, work that costs twice what it should.
const OVERCHARGING: &str =
    r#"[{ self_deal = { share_of_pool = "5%", diverted = "50%", every = "30 days" } }]"#;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum NamedRule {
    Veto,
    Quorum,
    Exit,
    Capture,
}

/// A right to object, which the scenario has or the experiment adds.
struct VetoStep {
    path: String,
    n_seats: u32,
    /// The largest request that bypasses the veto, in currency units.
    threshold: Option<f64>,
    /// The words for the veto in the experiment's question.
    description: String,
}

impl NamedRule {
    pub(super) const ALL: [NamedRule; 4] =
        [NamedRule::Veto, NamedRule::Quorum, NamedRule::Exit, NamedRule::Capture];

    pub(super) fn word(self) -> &'static str {
        match self {
            NamedRule::Veto => "veto",
            NamedRule::Quorum => "quorum",
            NamedRule::Exit => "exit",
            NamedRule::Capture => "capture",
        }
    }

    /// Gives a draft the question and the levers of this rule.
    ///
    /// # Errors
    /// When the scenario has nothing that the rule could apply to.
    pub(super) fn add_to(self, draft: &mut Draft) -> Result<(), Problems> {
        let scenario = &draft.scenario.clone();
        match self {
            NamedRule::Exit => vary_exit(draft, scenario),
            NamedRule::Capture if scenario.organisation.adversary.is_some() => vary_capture(draft),
            _ if money_kinds(scenario).is_empty() => Err(draft.refusal(
                &format!("expected requests for money for `--vary {}`, found none", self.word()),
                "give a stream under `[proposals]` `pays = \"at_once\"`, or use `--vary PATH=AXIS`",
            )),
            NamedRule::Veto => vary_veto(draft, scenario),
            NamedRule::Quorum => vary_quorum(draft, scenario),
            NamedRule::Capture => {
                add_attack(draft, scenario)?;
                vary_capture(draft)
            }
        }
    }
}

fn vary_veto(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    let veto = match first_veto(scenario, &money_steps(scenario)) {
        Some(veto) => veto,
        None => add_veto(draft, scenario, money_kinds(scenario)[0])?,
    };
    draft.question = format!("What can be stopped with {}, and at what cost?", veto.description);

    draft.try_lever(&veto.path, &[NONE.into(), UNCHANGED.into()]);
    draft.try_lever(&format!("{}.optimistic.window", veto.path), &WINDOW_DAYS.map(length_of));

    let objections = format!("{}.optimistic.objections", veto.path);
    let by_seats = format!("{objections}.seats");
    let counts = OBJECTIONS.into_iter().filter(|n| *n <= veto.n_seats).map(Value::from);
    if draft.present_value(&by_seats).is_some() {
        draft.try_lever(&by_seats, &counts.collect::<Vec<_>>());
    } else {
        draft.try_lever(&objections, &counts.map(|n| table_of("seats", n)).collect::<Vec<_>>());
    }
    Ok(())
}

fn first_veto(scenario: &Scenario, steps: &[MoneyStep]) -> Option<VetoStep> {
    let step = steps.iter().find(|it| matches!(it.stage.mechanism, Mechanism::Optimistic(_)))?;
    Some(VetoStep {
        path: step.path(),
        n_seats: step.body.seats(&scenario.groups),
        threshold: step.stage.guard.cost_above.map(Money::major),
        description: format!("the veto at {}", step.describe(scenario)),
    })
}

/// Lets all funders object at the end of a route.
fn add_veto(draft: &mut Draft, scenario: &Scenario, kind: &Kind) -> Result<VetoStep, Problems> {
    let n_seats: u32 = funders(scenario).iter().map(|id| scenario.groups[id.idx()].count).sum();
    if n_seats == 0 {
        return Err(draft.refusal(
            "expected a right to object for `--vary veto`, or funders to give one, found neither",
            "add a step with `optimistic` to a route, or give the funders a `pledge` or `dues`",
        ));
    }

    let (body, mut edits) = body_of_funders(draft, scenario, n_seats);
    let name = unused_name("veto", &|name| kind.route.iter().any(|it| it.name == name));
    let terms = format!(
        "body = {}, window = \"7 days\", objections = {{ seats = {} }}",
        toml_string(&body),
        n_seats.min(2)
    );
    let route = path_of(&["decisions", &kind.name, "route"]);
    let stage = format!("{{ name = \"{name}\", optimistic = {{ {terms} }} }}");
    edits.push((format!("{route}.+"), stage));

    if let Err(problems) = draft.set(&edits) {
        let reason = &problems.0[0].message;
        return Err(draft.refusal(
            &format!("`--vary veto` cannot add a right to object to `{route}`: {reason}"),
            "add a step with `optimistic` where it fits",
        ));
    }

    let kind = quoted(&scenario.called(&kind.name));
    let description = format!("a funders\u{2019} veto added as the last step of {kind}");
    Ok(VetoStep { path: format!("{route}.{name}"), n_seats, threshold: None, description })
}

/// Returns the name of a body that seats all funders and nobody else, and any edits that create it.
fn body_of_funders(draft: &Draft, scenario: &Scenario, n_funders: u32) -> (String, Vec<Edit>) {
    let funders = funders(scenario);
    let fits = |body: &&Body| body.groups == funders && body.seats(&scenario.groups) == n_funders;
    if let Some(body) = scenario.bodies.iter().find(fits) {
        return (body.name.clone(), Vec::new());
    }

    let name = unused_name("all_funders", &|name| scenario.bodies.iter().any(|it| it.name == name));
    let mut edits = vec![(format!("bodies.{name}"), "{ kind = \"stakeholder_group\" }".to_owned())];
    for id in funders {
        let group = &scenario.groups[id.idx()].name;
        let path = if scenario.cells.iter().any(|cell| cell.group == id) {
            path_of(&["cells", group, "people", "seats"])
        } else {
            path_of(&["people", group, "seats"])
        };

        let present = draft.present_value(&path);
        let mut seats = present.and_then(|it| it.as_array().cloned()).unwrap_or_default();
        seats.push(name.as_str().into());
        edits.push((path, Value::Array(seats).to_string()));
    }
    (name, edits)
}

fn unused_name(wanted: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let mut name = wanted.to_owned();
    while is_taken(&name) {
        name.insert_str(0, "new_");
    }
    name
}

fn vary_quorum(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    let funders = funders(scenario);
    let mut steps = money_steps(scenario);
    steps.retain(|step| step.body.seats(&scenario.groups) > 1);
    steps.stable_sort_by_key(|step| !step.body.groups.iter().any(|id| funders.contains(id)));

    for step in &steps {
        if try_quorums(draft, step) {
            vary_attendance(draft, scenario, step);
            let step = step.describe(scenario);
            draft.question = format!("Who gains power from a quorum at {step}, and at what cost?");
            return Ok(());
        }
    }
    Err(draft.refusal(
        "expected a meeting or a vote on money for `--vary quorum`, found none: \
         no quorum binds one person's decision or a right to object, so none changes power here",
        "give a route a step with `vote` by a body of several members; \
         `--vary PATH=AXIS` reaches a step that only follows an escalation",
    ))
}

/// Varies the quorum that binds a step. Returns false if the step can have none.
fn try_quorums(draft: &mut Draft, step: &MoneyStep) -> bool {
    let mut shares = QUORUM_PERCENTAGES.map(|it| Value::from(format!("{it}%")));
    if step.stage.meeting_quorum.is_some() {
        return draft.try_lever(&format!("{}.meeting_quorum", step.path()), &shares);
    }

    let of_meeting = path_of(&["bodies", &step.body.name, "meets", "quorum"]);
    let of_vote = format!("{}.vote.quorum", step.path());
    let mut stated = Vec::from(QUORUM_SHARES.map(|key| format!("{of_vote}.{key}")));
    if step.stage.at_meeting {
        stated.splice(..0, [format!("{of_meeting}.share"), of_meeting.clone()]);
    }
    if let Some(path) = stated.iter().find(|path| draft.present_value(path).is_some()) {
        return draft.try_lever(path, &shares);
    }

    // A quorum of 0 % would repeat the runs without any.
    if step.stage.at_meeting {
        shares[0] = NONE.into();
        return draft.try_lever(&of_meeting, &shares);
    }
    let mut quorums = shares.map(|share| table_of("participation", share));
    quorums[0] = NONE.into();
    matches!(step.stage.mechanism, Mechanism::Vote(_)) && draft.try_lever(&of_vote, &quorums)
}

/// Varies the attendance or the turnout by which most members take part in a stage, if the scenario
/// states it.
fn vary_attendance(draft: &mut Draft, scenario: &Scenario, step: &MoneyStep) {
    let Some(group) = largest_group(scenario, step.body) else { return };
    let path = if step.stage.at_meeting && (group.turnout.is_none() || step.body.elected.is_some())
    {
        path_of(&["bodies", &step.body.name, "meets", "attendance"])
    } else {
        path_of(&["people", &group.name, "turnout"])
    };
    let Some(stated) = draft.present_value(&path).and_then(|it| number(&shown(&it))) else {
        return;
    };

    let mut values = Vec::new();
    for change in [-ATTENDANCE_STEP, ATTENDANCE_STEP] {
        let percent = (100.0 * stated + change).min(100.0);
        if percent >= 1.0 {
            values.push(Value::from(format!("{}%", trimmed(percent, 1))));
        }
    }
    draft.try_lever(&path, &values);
}

fn vary_exit(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    if funders(scenario).is_empty() {
        return Err(draft.refusal(
            "expected funders who could leave for `--vary exit`, found nobody who pays",
            "give the funders a `pledge` or `dues`",
        ));
    }
    "What can the largest funder withdraw by leaving, and how much work is lost?"
        .clone_into(&mut draft.question);
    draft.metrics =
        vec![id::WITHDRAW_SHARE_LEAD, id::WORK_AFTER_EXIT_SHARE, id::WITHDRAW_SHARE_FUNDERS];

    let has_refund = scenario.organisation.exit.takes != Takes::Nothing;
    let other_refund = if has_refund { "nothing" } else { "pro_rata" };
    draft.try_lever("exit.notice.length", &NOTICE_DAYS.map(length_of));
    draft.try_lever("exit.takes", &[other_refund.into()]);
    Ok(())
}

/// Adds an attack in which a member of the first stage's largest group overcharges. If that group
/// may not ask for money, a later stage's group takes its place, or else the usual applicants.
fn add_attack(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    let steps = money_steps(scenario);

    for kind in money_kinds(scenario).into_iter().filter(|kind| kind.pays_out) {
        let deciders = steps.iter().filter(|it| it.kind.name == kind.name).map(|it| it.body);
        let applicants = &scenario.bodies[paying_streams(scenario, kind)[0].body.idx()];

        for attack in deciders.chain([applicants]).filter_map(|it| overcharging(scenario, kind, it))
        {
            let mut edits = vec![("adversary".to_owned(), attack)];
            if draft.present_value("captured.drained_above").is_none() {
                edits.push(("captured.drained_above".to_owned(), toml_string("10%")));
            }

            if draft.load_with(&edits).is_ok_and(|attacked| may_insiders_ask(&attacked)) {
                return draft.set(&edits);
            }
        }
    }
    Ok(())
}

/// Writes an attack by one member of a body; `None` if nobody sits there.
fn overcharging(scenario: &Scenario, kind: &Kind, body: &Body) -> Option<String> {
    let insiders = if body.elected.is_some() {
        format!("office = {}", toml_string(&body.name))
    } else {
        format!("group = {}", toml_string(&largest_group(scenario, body)?.name))
    };

    let kind = toml_string(&kind.name);
    Some(format!(
        "{{ kind = {kind}, insiders = {{ {insiders}, seats = 1 }}, plan = {OVERCHARGING} }}"
    ))
}

fn may_insiders_ask(scenario: &Scenario) -> bool {
    let mut attacks = scenario.sources.iter().filter(|source| source.is_attack());
    attacks.any(|source| scenario.kinds[source.kind.idx()].admission.is_open_to(source.body))
}

fn vary_capture(draft: &mut Draft) -> Result<(), Problems> {
    let scenario = &draft.scenario.clone();
    let attack = scenario.organisation.adversary.as_ref().zip(scenario.insider_pool());
    let Some((adversary, (who, n_members))) = attack else {
        return Err(draft.refusal(
            "expected an attack for `--vary capture`, or members who could overcharge, found neither",
            "state one under `[adversary]`; `folkmoot rules adversary` lists its keys",
        ));
    };

    let counts = [0, 1, 2, n_members / 2 + 1, n_members].map(|n| Value::from(n.min(n_members)));
    draft.try_lever("adversary.insiders.seats", &counts);
    draft.question = if n_members == 1 {
        format!("How much does a dishonest {who} take")
    } else {
        format!("How much do thieves among the {who} take")
    };

    // Only a veto on the attacked kind can stop the attack.
    let kind = &scenario.kinds[scenario.sources[adversary.source.idx()].kind.idx()];
    let mut steps = money_steps(scenario);
    steps.retain(|step| step.kind.name == kind.name);
    if let Some(veto) =
        first_veto(scenario, &steps).or_else(|| add_veto(draft, scenario, kind).ok())
        && draft.try_lever(&veto.path, &[UNCHANGED.into(), NONE.into()])
    {
        draft.question += &format!(", with and without {}", veto.description);
        if let Some(threshold) = veto.threshold {
            try_requests_below(draft, threshold);
        }
    }

    draft.question.push('?');
    Ok(())
}

/// Lets the thieves also keep their requests small enough to avoid a veto, as real ones would.
fn try_requests_below(draft: &mut Draft, threshold: f64) {
    let Some(Value::Array(plan)) = draft.present_value("adversary.plan") else { return };
    if let Some(at) = plan.iter().position(|tactic| tactic.get("self_deal").is_some()) {
        let sum = Value::from(threshold.floor() as i64);
        draft.try_lever(&format!("adversary.plan.{at}.self_deal.sum"), &[sum]);
    }
}

fn length_of(days: u32) -> Value {
    with_noun(days, "day").into()
}

fn table_of(key: &str, value: Value) -> Value {
    Value::Table(Table::from_iter([(key.to_owned(), value)]))
}
