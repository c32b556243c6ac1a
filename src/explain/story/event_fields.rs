//! Machine-readable events: a name and named fields. Keys are only ever added.

use super::event_grouping;
use super::scene::Scene;
use crate::names::Names;
use crate::words;
use folkmoot_base::rules::choice::{Mark, WHOLE};
use folkmoot_base::units::{ChangeId, Money, ProposalId, Tick};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::world::{Closing, Subject, World};
use serde_json::{Map, Value, json};

/// Returns an event as a JSON object: `day`, `tick` and `event`; `proposal`, `party` and a motion's
/// `subject` where they apply; and the event's own fields.
pub fn facts(names: &Names, world: &World, now: Tick, event: &Event) -> Value {
    let clock = names.scenario.clock;
    let mut object = Map::new();
    let mut put = |key: &str, value: Value| object.insert(key.to_owned(), value);
    put("tick", json!(now.0));
    put("day", json!(clock.days(now.since(Tick(0)))));
    put("event", json!(name(event)));

    if let Some(proposal) = event_grouping::proposal(event) {
        put("proposal", json!(names.proposal(world, proposal)));
    }
    if let Some(party) = event_grouping::party(event) {
        put("party", json!(names.party(party)));
    }

    for (key, value) in extra_fields(names, world, event) {
        put(key, value);
    }
    if let Some(subject) =
        event_grouping::proposal(event).and_then(|p| world.proposals().subject()[p.idx()])
    {
        put("subject", subject_field(names, subject));
    }
    if let Event::Voided(proposal) = *event {
        put("because", json!(Scene { names, world, now }.void_reason(proposal)));
    }

    Value::Object(object)
}

/// Returns the name of an event's variant in snake case, like the names of metrics and columns.
pub fn name(event: &Event) -> String {
    json!(event)
        .as_object()
        .and_then(|event| event.keys().next().cloned())
        .expect("every event has parts")
}

/// Returns the JSON fields of events in which members join, move, speak or learn.
fn member_fields(names: &Names, world: &World, event: &Event) -> Vec<(&'static str, Value)> {
    let course = |group, fee: Money| {
        vec![("group", json!(names.group(group))), ("money", json!(fee.major()))]
    };

    match *event {
        Event::Spoke(_, _, speech) => vec![("speech", json!(speech))],
        Event::Persuaded(_, _, is_in_favour) => vec![("in_favour", json!(is_in_favour))],
        Event::FollowedBloc(party, _, is_in_favour) => {
            vec![("bloc", json!(names.bloc(party))), ("in_favour", json!(is_in_favour))]
        }
        Event::Boycotted(party, _) => vec![("bloc", json!(names.bloc(party)))],
        Event::StayedAway(party, body) => {
            vec![("bloc", json!(names.bloc(party))), ("body", json!(names.body(body)))]
        }
        Event::AliasCreated(_, owner) => vec![("owner", json!(names.party(owner)))],
        Event::Trained(group, n, fee) => [course(group, fee), vec![("members", json!(n))]].concat(),
        Event::TrainingUnfunded(group, fee) => course(group, fee),
        Event::Joined(party) => {
            vec![("group", json!(names.group(world.parties().group()[party.idx()])))]
        }
        Event::Transferred(_, to) => vec![("becomes", json!(names.party(to)))],
        Event::BecameInactive(party, body, asked) => {
            let in_arrears = world.is_overdue(party, body).then_some(("in_arrears", json!(true)));
            [("body", json!(names.body(body))), ("asked", json!(asked))]
                .into_iter()
                .chain(in_arrears)
                .collect()
        }
        _ => Vec::new(),
    }
}

#[expect(clippy::too_many_lines, reason = "one arm for each event")]
fn extra_fields(names: &Names, world: &World, event: &Event) -> Vec<(&'static str, Value)> {
    let scenario = names.scenario;
    let money = |amount: Money| json!(amount.major());
    let changed = |change: ChangeId| ("change", json!(scenario.changes[change.idx()].name));

    match *event {
        Event::KeptBack(source) => vec![("source", json!(scenario.sources[source.idx()].name))],
        Event::Submitted(p) => submission_fields(names, world, p),
        Event::Revised(p) => vec![("worth", json!(world.proposals().worth()[p.idx()]))],
        Event::StageOpened(p, stage) => {
            let stage = names.stage(world, p, stage);
            vec![
                ("stage", json!(stage.name)),
                ("body", json!(names.decider(world, p, stage).map(|body| &body.name))),
            ]
        }
        Event::Met(..) | Event::MeetingCalled(..) | Event::Adjourned(..) | Event::Tabled(..) => {
            meeting_fields(names, event)
        }
        Event::ElectionHeld(..) | Event::ElectionPostponed(..) => meeting_fields(names, event),
        Event::Reviewed(_, body, n_opposed, n_reviewers) => vec![
            ("body", json!(names.body(body))),
            ("against", json!(n_opposed)),
            ("reviewers", json!(n_reviewers)),
        ],
        Event::NoticeWaived(body, _)
        | Event::BeyondLimit(_, body)
        | Event::StageQuorumMissed(body, _)
        | Event::SeatForfeited(_, body) => {
            vec![("body", json!(names.body(body)))]
        }
        Event::PutOff(_, obstacle) => vec![("because", json!(obstacle))],
        Event::AwaitsWindow(_, on) => vec![("for_tick", json!(on))],
        Event::Voted(_, _, choice) => vec![("choice", json!(choice))],
        Event::Joined(_)
        | Event::Transferred(..)
        | Event::BecameInactive(..)
        | Event::Spoke(..)
        | Event::Persuaded(..)
        | Event::FollowedBloc(..)
        | Event::Boycotted(..)
        | Event::StayedAway(..)
        | Event::AliasCreated(..)
        | Event::Trained(..)
        | Event::TrainingUnfunded(..) => member_fields(names, world, event),
        Event::Marked(_, _, mark) => vec![ballot_mark_field(mark)],
        Event::Objected(_, _, ground) => vec![("ground", json!(ground))],
        Event::Judged(_, _, upheld, judges) => {
            vec![("upheld", json!(upheld)), ("judges", json!(judges))]
        }
        Event::StageEnded(p, stage, ending) => {
            let described = vec![
                ("stage", json!(names.stage(world, p, stage).name)),
                ("ending", json!(ending)),
            ];
            let closing = world
                .closings()
                .iter()
                .find(|closing| (closing.proposal, closing.stage) == (p, stage));
            let per_vote = scenario.per_vote(names.stage(world, p, stage));
            described
                .into_iter()
                .chain(closing.into_iter().flat_map(|closing| tally_fields(closing, per_vote)))
                .collect()
        }
        Event::Escalated(p, stage) | Event::Bypassed(p, stage) => {
            vec![("stage", json!(names.stage(world, p, stage).name))]
        }
        Event::Decided(_, outcome) => vec![("outcome", json!(outcome_word(outcome)))],
        Event::Completed(_, cell) | Event::CellOpened(cell) | Event::CellClosed(cell) => {
            vec![("cell", json!(scenario.cells[cell.idx()].name))]
        }
        Event::GroupDecisive(group, _) => vec![("group", json!(names.group(group)))],
        Event::GaveNotice(_, reason) => vec![("reason", json!(reason))],
        Event::Left(_, reason, amount) => vec![("reason", json!(reason)), ("money", money(amount))],
        Event::Captured(means) => {
            vec![("means", json!(means)), ("because", json!(words::means(means)))]
        }
        Event::TookPart(_, part, entitled) => {
            vec![("seats", json!(part)), ("entitled", json!(entitled))]
        }
        Event::Charged(_, _, cause) => vec![("cause", json!(cause))],
        Event::Elected(_, body) | Event::Removed(_, body) | Event::Recalled(body) => {
            vec![("body", json!(names.body(body)))]
        }
        Event::Locked(source, stage) | Event::Unlocked(source, stage) => {
            let kind = &world.rules().kinds[scenario.sources[source.idx()].kind.idx()];
            vec![("kind", json!(kind.name)), ("stage", json!(kind.route[stage.idx()].name))]
        }
        Event::OverLimit(_, control) => vec![("control", json!(names.spending_control(control)))],
        Event::Observed(change, indicator, value) => {
            vec![changed(change), ("indicator", json!(indicator)), ("value", json!(value))]
        }
        Event::Surveyed(change, unhappy, answered) => {
            vec![changed(change), ("unhappy", json!(unhappy)), ("answered", json!(answered))]
        }
        Event::ChangeBegan(change)
        | Event::ChangeExpired(change)
        | Event::ChangeConfirmed(change) => vec![changed(change)],
        Event::BecameActive(_, body)
        | Event::Disqualified(_, body)
        | Event::BarEnded(_, body)
        | Event::StoodIn(_, body)
        | Event::SteppedDown(_, body) => {
            vec![("body", json!(names.body(body)))]
        }
        Event::Complaint(_, body) => vec![("body", json!(body.map(|body| names.body(body))))],
        Event::Represented(body, n) => {
            vec![("body", json!(names.body(body))), ("by_proxy", json!(n))]
        }
        Event::CostsPaid(paid, owed) => vec![("money", money(paid)), ("owed", money(owed))],
        Event::AuditOrdered(body) => vec![("body", json!(names.body(body)))],
        Event::Protest(state) => vec![("state", json!(words::protest(state)))],
        _ => Vec::from_iter(only_amount(event).map(|amount| ("money", money(amount)))),
    }
}

fn meeting_fields(names: &Names, event: &Event) -> Vec<(&'static str, Value)> {
    match *event {
        Event::Met(body, present, quorate) => {
            vec![
                ("body", json!(names.body(body))),
                ("present", json!(present)),
                ("quorate", json!(quorate)),
            ]
        }
        Event::MeetingCalled(body, _, by, n, on) => {
            let called_by = (n > 0).then(|| names.body(by));
            vec![
                ("body", json!(names.body(body))),
                ("called_by", json!(called_by)),
                ("callers", json!(n)),
                ("for_tick", json!(on)),
            ]
        }
        Event::Adjourned(body, on) => {
            vec![("body", json!(names.body(body))), ("for_tick", json!(on))]
        }
        Event::ElectionHeld(body, seats, candidates, voters) => {
            vec![
                ("body", json!(names.body(body))),
                ("seats", json!(seats)),
                ("candidates", json!(candidates)),
                ("voters", json!(voters)),
            ]
        }
        Event::ElectionPostponed(body, present, on) => {
            vec![
                ("body", json!(names.body(body))),
                ("present", json!(present)),
                ("for_tick", json!(on)),
            ]
        }
        Event::Tabled(body, _, n) => {
            vec![("body", json!(names.body(body))), ("with_a_say", json!(n))]
        }
        _ => Vec::new(),
    }
}

/// Returns the amount of an event that has no other field of its own.
fn only_amount(event: &Event) -> Option<Money> {
    match *event {
        Event::Diverted(_, amount)
        | Event::Bought(amount)
        | Event::Borrowed(amount)
        | Event::Sold(amount)
        | Event::MoneyLost(amount)
        | Event::Audited(amount)
        | Event::Recovered(_, amount)
        | Event::Released(_, amount)
        | Event::Cancelled(_, amount)
        | Event::Recruited(_, amount)
        | Event::DuesPaid(_, amount)
        | Event::DuesMissed(_, amount)
        | Event::ArrearsPaid(_, amount)
        | Event::Bribed(_, _, amount)
        | Event::Staked(_, _, amount)
        | Event::PaidBack(_, _, amount) => Some(amount),
        _ => None,
    }
}

/// Returns what a motion is about, as a JSON object: its kind in `motion`, and the `party`, `body`
/// or `change` concerned.
fn subject_field(names: &Names, subject: Subject) -> Value {
    match subject {
        Subject::Dismissal(party) => json!({ "motion": "dismissal", "party": names.party(party) }),
        Subject::Suspension(party) => {
            json!({ "motion": "suspension", "party": names.party(party) })
        }
        Subject::Reinstatement(party) => {
            json!({ "motion": "reinstatement", "party": names.party(party) })
        }
        Subject::Appointment(party, body) => {
            json!({ "motion": "appointment", "party": names.party(party), "body": names.body(body) })
        }
        Subject::Removal(party, body) => {
            json!({ "motion": "removal", "party": names.party(party), "body": names.body(body) })
        }
        Subject::Change(change) => {
            json!({ "motion": "change", "change": names.scenario.changes[change.idx()].name })
        }
        Subject::Confirmation(change) => {
            json!({ "motion": "confirmation", "change": names.scenario.changes[change.idx()].name })
        }
    }
}

fn submission_fields(
    names: &Names,
    world: &World,
    proposal: ProposalId,
) -> Vec<(&'static str, Value)> {
    let table = world.proposals();
    let at = proposal.idx();
    let source = names.source(world, proposal);
    vec![
        ("source", json!(source.name)),
        ("kind", json!(names.scenario.kinds[source.kind.idx()].name)),
        ("proposer", json!(names.party(table.proposer()[at]))),
        ("cost", json!(table.cost()[at].major())),
        ("worth", json!(table.first_worth()[at])),
        ("risk", json!(table.first_risk()[at])),
        ("adversary", json!(table.adversary()[at])),
        ("would_divert", json!(table.diverted()[at].major())),
    ]
}

/// Returns the JSON fields for the votes on each side when a stage ended; none if the electorate
/// was empty.
fn tally_fields(closing: &Closing, per_vote: f64) -> Vec<(&'static str, Value)> {
    let Closing { count, objections, electorate, .. } = closing;
    let sides = [
        ("votes_for", count.yes),
        ("votes_against", count.no),
        ("votes_abstaining", count.abstain),
        ("votes_objecting", *objections),
        ("votes_in_all", *electorate),
    ];
    let asked = if electorate.seats > 0 { &sides[..] } else { &[] };
    asked.iter().map(|(key, side)| (*key, json!(side.weight.0 as f64 / per_vote))).collect()
}

fn ballot_mark_field(mark: Mark) -> (&'static str, Value) {
    let key = match mark {
        Mark::PassedOver | Mark::Named => "named",
        Mark::Place(_) => "place",
        Mark::Points(_) => "points",
        Mark::Part(thousandths) => {
            return ("part", json!(f64::from(thousandths) / f64::from(WHOLE)));
        }
    };
    (key, json!(mark.number()))
}

/// Returns the word for a proposal's outcome in machine-readable output.
pub fn outcome_word(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Executed => "executed",
        Outcome::Unfunded => "unfunded",
        Outcome::Rejected => "rejected",
        Outcome::Lapsed => "lapsed",
        Outcome::Withdrawn => "withdrawn",
    }
}
