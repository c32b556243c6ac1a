//! Tracks a proposal's events in its current stage, to explain the outcome.

use crate::words::people;
use folkmoot_base::format;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::{Count, Side};
use folkmoot_base::units::{GroupId, PartyId, ProposalId, Ratio, StageId, Tick};
use folkmoot_engine::event::Event;
use folkmoot_engine::world::Closing;

/// The ballots, objections and decisive members of one proposal in one stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tally {
    /// The stage that is tallied; `None` before the proposal enters its first stage.
    pub stage: Option<StageId>,
    /// The tick at which the stage opened.
    pub opened: Tick,
    /// The ballots as counted when the stage ended, delegated votes included.
    pub count: Count,
    /// The seats and weight behind the objections that stood when the stage ended.
    pub standing: Side,
    /// The seats and weight of all who were entitled to take part when the stage ended.
    pub electorate: Side,
    /// The usual turnout up to the end of the stage; `None` while the stage is open.
    pub usual_turnout: Option<Ratio>,
    /// Whether the stage was locked when it ended.
    pub locked: bool,
    /// Whether the stage lapsed, but would also have failed with everybody taking part.
    pub is_lost: bool,
    /// The number of ranked ballots that put the proposal first.
    pub first: u32,
    /// The number of objections raised.
    pub objections: u32,
    /// The number of objections upheld.
    pub upheld: u32,
    /// The number of objections dismissed.
    pub struck: u32,
    /// The number of seats that had taken part when the stage ended. Where silence is an answer,
    /// reading the proposal counts as taking part.
    pub took_part: u32,
    /// The members without any one of whom the stage would have ended differently.
    pub decisive: Vec<PartyId>,
    /// The groups without any one of which the stage would have ended differently.
    pub groups: Vec<GroupId>,
    /// Whether the stage would have ended differently without the adversary's insiders.
    pub adversary: bool,
}

/// The tallies of a run, by proposal.
#[derive(Clone, Debug, Default)]
pub struct Tallies(Vec<Tally>);

impl Tallies {
    /// Returns the tally of a proposal's present stage, or of its last stage.
    pub fn of(&self, proposal: ProposalId) -> &Tally {
        &self.0[proposal.idx()]
    }

    /// Updates the tallies with an event. All events of the run must be given, in order.
    ///
    /// * `closings`: [`World::closings`](folkmoot_engine::world::World::closings) of the tick.
    pub fn see(&mut self, now: Tick, event: &Event, closings: &[Closing]) {
        match *event {
            Event::Submitted(_) => self.0.push(Tally::default()),
            Event::Restarted(p) => self.0[p.idx()] = Tally::default(),
            Event::StageOpened(p, stage) => {
                self.0[p.idx()] = Tally { stage: Some(stage), opened: now, ..Tally::default() }
            }
            Event::StageEnded(p, stage, _) => {
                if let Some(closing) =
                    closings.iter().find(|closing| (closing.proposal, closing.stage) == (p, stage))
                {
                    let tally = &mut self.0[p.idx()];
                    (tally.count, tally.standing, tally.electorate) =
                        (closing.count, closing.objections, closing.electorate);
                    (tally.usual_turnout, tally.locked) =
                        (Some(closing.usual_turnout), closing.locked);
                    tally.is_lost = closing.is_lost;
                }
            }
            Event::Objected(_, p, _) => self.0[p.idx()].objections += 1,
            Event::Judged(_, p, upheld, _) => {
                let tally = &mut self.0[p.idx()];
                tally.upheld += u32::from(upheld);
                tally.struck += u32::from(!upheld);
            }
            Event::Marked(_, p, mark) => self.0[p.idx()].first += u32::from(mark == Mark::Place(1)),
            Event::Decisive(party, p) => self.0[p.idx()].decisive.push(party),
            Event::GroupDecisive(group, p) => self.0[p.idx()].groups.push(group),
            Event::AdversaryDecisive(p) => self.0[p.idx()].adversary = true,
            Event::TookPart(p, part, _) => self.0[p.idx()].took_part = part,
            _ => {}
        }
    }
}

/// The largest electorate whose head counts are written in words rather than digits.
const MAX_SEATS_IN_WORDS: u32 = 12;

/// Formats a number of members, in words if the body is small.
pub(super) fn head_count(tally: &Tally, n: u32) -> String {
    if tally.electorate.seats > MAX_SEATS_IN_WORDS { format::count(n) } else { people(n) }
}
