//! Tracks a proposal's events in its current stage, to explain the outcome.

use super::words::people;
use crate::event::Event;
use crate::world::Closing;
use folkmoot_base::format;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::{Count, Side};
use folkmoot_base::units::{GroupId, PartyId, ProposalId, Ratio, StageId, Tick};

/// One proposal in one stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tally {
    /// The stage; `None` before the first.
    pub stage: Option<StageId>,
    /// When it opened.
    pub opened: Tick,
    /// Ballots as they were counted when it ended, delegated ones among them.
    pub count: Count,
    /// Objections that stood when it ended.
    pub standing: Side,
    /// Everybody entitled when it ended.
    pub electorate: Side,
    /// Turnout that was usual until it ended.
    pub usual_turnout: Option<Ratio>,
    /// Whether the stage was locked when it ended.
    pub locked: bool,
    /// Ballots that put it first, where they put what waits in order.
    pub first: u32,
    /// Objections.
    pub objections: u32,
    /// Objections that stand.
    pub upheld: u32,
    /// Objections that were struck.
    pub struck: u32,
    /// Seats that took part when it ended; where silence is an answer, that had read it.
    pub took_part: u32,
    /// Parties without whom it would have led elsewhere.
    pub decisive: Vec<PartyId>,
    /// Groups without which it would have led elsewhere.
    pub groups: Vec<GroupId>,
    /// Whether it would have led elsewhere without the adversary's insiders.
    pub adversary: bool,
}

/// The tallies of a run, by proposal.
#[derive(Clone, Debug, Default)]
pub struct Tallies(Vec<Tally>);

impl Tallies {
    /// The tally of a proposal's present stage, or of its last.
    pub fn of(&self, proposal: ProposalId) -> &Tally {
        &self.0[proposal.idx()]
    }

    /// Takes in an event. Events come in their order, from the first of the run.
    ///
    /// * `closings`: [`World::closings`](crate::world::World::closings) of the tick.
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

/// Seats of a body whose ballots are still counted in words.
const MAX_SEATS_IN_WORDS: u32 = 12;

/// Formats a number of members, in words if the body is small.
pub(super) fn head_count(tally: &Tally, n: u32) -> String {
    if tally.electorate.seats > MAX_SEATS_IN_WORDS { format::count(n) } else { people(n) }
}
