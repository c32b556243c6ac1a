//! Each check speaks when a lawful history is doctored.

use super::audit;
use super::report::{PROMISES, Promise};
use super::run::{Day, Facts, Run};
use folkmoot_base::rules::Ending::Pass;
use folkmoot_base::rules::{Count, Side};
use folkmoot_base::units::{
    BodyId, Money, PartyId, ProposalId, Ratio, SourceId, StageId, VersionId, Weight,
};
use folkmoot_engine::event::Ballot::Yes;
use folkmoot_engine::event::Event::*;
use folkmoot_engine::event::Outcome::Executed;
use folkmoot_engine::event::{Event, Reason};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::Closing;

const RULES: &str = r#"
schema = 1
question = "?"
horizon = "40 days"
exit = { takes = "pro_rata", lock_up = "10 days", notice = { length = "5 days" } }
people.members = { archetype = "domain_expert", count = 6, seats = ["assembly", "board", "chair"], pledge = 9_000, dues = { amount = 1, every = "10 days", arrears = 0.01 } }
bodies.assembly = { kind = "stakeholder_group", inactive = { in_arrears = "5 days" } }
proposals.bills = { body = "board", kind = "bills", pays = "at_once", arrivals = 0.1, size = 10 }
proposals.polls = { body = "board", kind = "polls", arrivals = 0.1, size = 0 }
proposals.items = { body = "board", kind = "items", arrivals = 0.1, size = 0 }
decisions.polls.route = [{ vote = { body = "assembly", period = "5 days", delegation = {} } }]
decisions.items.route = [{ vote = { body = "board" } }]
[decisions.bills]
limit = { request = 30, amount = 40, per_member = 40, every = "20 days" }
route = [{ council = { body = "board", approvals = 2 }, at = "any_day", recuse = "proposer" }]
[bodies.board]
kind = "council"
meets = { every = "2 days" }
wallet = { amount = 70 }
elected = { by = "assembly", seats = 3, term = "20 days", terms = 1, by_election = "3 days" }
[bodies.chair]
kind = "council"
elected = { by = "assembly", seats = 1, term = "30 days", confirmed = { body = "assembly", kind = "polls" } }
"#;

const BOARD: BodyId = BodyId(1);
const CHAIR: BodyId = BodyId(2);
const STAGE: StageId = StageId(0);
const M: [PartyId; 6] = [PartyId(0), PartyId(1), PartyId(2), PartyId(3), PartyId(4), PartyId(5)];
/// Three bills, a poll and an item for a meeting.
const P: [ProposalId; 5] =
    [ProposalId(0), ProposalId(1), ProposalId(2), ProposalId(3), ProposalId(4)];

struct History {
    events: Vec<(usize, Event)>,
    /// By proposal.
    costs: [u64; 5],
    /// By proposal: ballots in favour, and seats entitled.
    tallies: [(u32, u32); 5],
    n_exits: f64,
}

fn lawful() -> History {
    let signed = |day, bill, signers: [PartyId; 2]| {
        let ballots = signers.map(|party| Voted(party, bill, Yes));
        [
            StageOpened(bill, STAGE),
            ballots[0],
            ballots[1],
            StageEnded(bill, STAGE, Pass),
            Decided(bill, Executed),
        ]
        .map(|it| (day, it))
    };
    let elected = |day, winners: [usize; 3]| {
        [ElectionHeld(BOARD, 3, 6, 6)]
            .into_iter()
            .chain(winners.map(|at| Elected(M[at], BOARD)))
            .map(move |it| (day, it))
    };
    let mut events: Vec<_> = elected(0, [0, 1, 2]).collect();
    events.extend([signed(1, P[0], [M[1], M[2]]), signed(19, P[1], [M[1], M[2]])].concat());
    events.extend(elected(20, [3, 4, 5]));
    events.extend(signed(20, P[2], [M[3], M[4]]));
    events.extend([
        (2, Released(P[0], Money(3_000))),
        (3, StageOpened(P[4], STAGE)),
        (9, Met(BOARD, 3, true)),
        (9, Tabled(BOARD, P[4], 3)),
        (9, Voted(M[0], P[4], Yes)),
        (9, StageEnded(P[4], STAGE, Pass)),
        (22, GaveNotice(M[5], Reason::Disappointed)),
        (25, StageOpened(P[3], STAGE)),
        (26, Voted(M[0], P[3], Yes)),
        (27, Left(M[5], Reason::Disappointed, Money(5))),
        (30, StageEnded(P[3], STAGE, Pass)),
    ]);
    History {
        events,
        costs: [30, 10, 30, 0, 0],
        tallies: [(2, 2), (2, 2), (2, 3), (5, 5), (1, 3)],
        n_exits: 1.0,
    }
}

impl History {
    fn replace(&mut self, old: Event, day: usize, new: Event) {
        *self.events.iter_mut().find(|(_, event)| *event == old).expect("it happened") = (day, new);
    }

    fn insert_before(&mut self, later: Event, new: Event) {
        let at = self.events.iter().position(|(_, event)| *event == later).expect("it happened");
        self.events.insert(at, (self.events[at].0, new));
    }

    fn tally(&self, proposal: ProposalId) -> Closing {
        let side = |seats: u32| Side { seats, weight: Weight(seats.into()) };
        let (yes, entitled) = self.tallies[proposal.idx()];
        Closing {
            proposal,
            stage: STAGE,
            count: Count { yes: side(yes), ..Count::default() },
            objections: side(0),
            electorate: side(entitled),
            usual_turnout: Ratio::HALF,
            expired: false,
            locked: false,
            is_lost: false,
        }
    }

    fn broken_promises(&self) -> Vec<Promise> {
        let mut days = vec![Day::default(); 40];
        for (id, source) in P.into_iter().zip([0, 0, 0, 1, 2]) {
            let cost = self.costs[id.idx()] * Money::MAJOR;
            days[0].facts.push((
                id,
                Facts {
                    source: SourceId(source),
                    version: VersionId(0),
                    proposer: M[0],
                    cost,
                    subject: None,
                },
            ));
        }
        for (day, event) in &self.events {
            days[*day].events.push(*event);
            if let StageEnded(proposal, ..) = event {
                days[*day].tallies.push(self.tally(*proposal));
            }
        }
        let scenario = Scenario::parse("doctored", RULES)
            .unwrap_or_else(|problems| panic!("{}", problems.render(false)));
        let report =
            audit(&scenario, &Run { days, metrics: vec![("exits".to_owned(), self.n_exits)] });
        report.findings.iter().map(|finding| finding.promise).collect()
    }
}

const NOTICE: Event = GaveNotice(M[5], Reason::Disappointed);
const DEPARTURE: Event = Left(M[5], Reason::Disappointed, Money(5));

const DOCTORINGS: &[(Promise, fn(&mut History))] = &[
    (Promise::ActsWithSeat, |it| it.replace(Voted(M[3], P[2], Yes), 20, Voted(M[1], P[2], Yes))),
    (Promise::ActsByRecordDate, |it| it.events.push((28, Voted(M[5], P[3], Yes)))),
    (Promise::StandsAside, |it| it.replace(Voted(M[1], P[0], Yes), 1, Voted(M[0], P[0], Yes))),
    (Promise::CountsWithSeat, |it| it.tallies[4].0 = 2),
    (Promise::DelegatesWithSeat, |it| it.tallies[3].0 = 6),
    (Promise::EnoughApprovals, |it| {
        it.insert_before(StageEnded(P[1], STAGE, Pass), Removed(M[1], BOARD))
    }),
    (Promise::ElectorateInOffice, |it| it.tallies[2].1 = 2),
    (Promise::MeetingInOffice, |it| it.replace(Tabled(BOARD, P[4], 3), 9, Tabled(BOARD, P[4], 2))),
    (Promise::MeetingInOffice, |it| it.events.push((29, Met(BOARD, 3, true)))),
    (Promise::ElectedEligible, |it| it.events.push((10, Elected(M[3], BOARD)))),
    (Promise::ElectedEligible, |it| it.events.push((19, Suspended(M[5])))),
    (Promise::Confirmed, |it| {
        it.events.extend(
            [0, 30].iter().flat_map(|day| {
                [(*day, ElectionHeld(CHAIR, 1, 5, 5)), (*day, Elected(M[1], CHAIR))]
            }),
        )
    }),
    (Promise::TermLimit, |it| it.replace(Elected(M[5], BOARD), 20, Elected(M[2], BOARD))),
    (Promise::BarredForTerm, |it| {
        it.events.extend([(30, ElectionHeld(BOARD, 1, 1, 5)), (30, Elected(M[2], BOARD))])
    }),
    (Promise::TermsEnd, |it| it.events.retain(|(day, _)| *day < 20)),
    (Promise::TermsEnd, |it| it.events.push((10, ElectionHeld(BOARD, 1, 1, 6)))),
    (Promise::ExclusionTerms, |it| it.events.push((35, Suspended(M[1])))),
    (Promise::Arrears, |it| it.events.push((30, DuesMissed(M[1], Money(100))))),
    (Promise::MemberLimit, |it| it.costs = [30, 11, 29, 0, 0]),
    (Promise::RequestLimit, |it| it.costs[2] = 31),
    (Promise::PeriodLimit, |it| it.costs = [30, 11, 29, 0, 0]),
    (Promise::WalletLimit, |it| it.costs = [30, 10, 31, 0, 0]),
    (Promise::Instalments, |it| it.events.push((5, Released(P[0], Money(1))))),
    (Promise::Referral, |it| it.events.push((5, BeyondLimit(P[0], BOARD)))),
    (Promise::Review, |it| it.events.push((5, Reviewed(P[0], BOARD, 0, 2)))),
    (Promise::NoticeAllowed, |it| it.events.push((9, GaveNotice(M[4], Reason::Disappointed)))),
    (Promise::ExitTerms, |it| it.replace(DEPARTURE, 26, DEPARTURE)),
    (Promise::ExitTerms, |it| it.replace(NOTICE, 21, NOTICE)),
    (Promise::BusinessTakenUp, |it| {
        it.events.extend([3, 5, 7].map(|day| (day, Met(BOARD, 3, true))))
    }),
    (Promise::CouncilConcludes, |it| {
        it.events
            .retain(|(day, event)| *day != 20 || !matches!(event, StageEnded(..) | Decided(..)))
    }),
    (Promise::MeetingQuorum, |it| it.events.push((13, Met(BOARD, 3, false)))),
    (Promise::MeetingQuorum, |it| {
        it.insert_before(Met(BOARD, 3, true), Event::Represented(BOARD, 1))
    }),
    (Promise::SameMeeting, |it| it.events.push((9, StageOpened(P[4], STAGE)))),
    (Promise::SpecialCalls, |it| {
        it.events.push((4, Event::MeetingCalled(BOARD, P[4], BOARD, 3, 5)))
    }),
    (Promise::FixedCosts, |it| it.events.push((5, Event::CostsPaid(Money(1), Money(0))))),
    (Promise::BlocLine, |it| it.events.push((5, Boycotted(M[0], P[0])))),
    (Promise::MetricCounts, |it| it.n_exits = 0.0),
];

#[test]
fn a_lawful_history_has_no_finding() {
    assert_eq!(lawful().broken_promises(), []);
}

#[test]
fn every_check_speaks_on_a_doctored_history() {
    for (row, (promise, doctor)) in DOCTORINGS.iter().enumerate() {
        let mut history = lawful();
        doctor(&mut history);
        let broken = history.broken_promises();
        assert!(broken.contains(promise), "row {row}: expected {promise:?}, found {broken:?}");
    }
    assert!(PROMISES.iter().all(|promise| DOCTORINGS.iter().any(|(shown, _)| shown == promise)));
}
