//! Trial runs: the first replicates of a scenario, watched for who takes part. Their work is counted, not timed, so that every machine
//! says the same.

use super::venue::Venue;
use crate::engine::Simulation;
use crate::event::{Event, Outcome};
use crate::scenario::{Scenario, overflows};
use crate::world::{Closing, World};
use folkmoot_base::rules::{Asks, Ending, Facts, Next, QuorumCheck, Verdict};
use folkmoot_base::units::{BodyId, KindId, PartyId, ProposalId, StageId, Tick};
use std::collections::BTreeMap;

/// Work of all trials of one review, in pairs of a party and an open proposal for a tick; each trial may use a third of what is left.
const WORK: u64 = 600_000_000;
/// Work of a tick and of an event, in the same unit.
const OF_TICK: u64 = 300;
const OF_EVENT: u64 = 20;

/// Runs of a trial: at least the first number, then on until every stage has [`PLENTY`], at most the second.
const RUNS: (u64, u64) = (10, 40);
/// Decisions that tell a share to some points, and the fewest of which anything is said.
const PLENTY: u32 = 200;
pub const FEWEST: u32 = 20;

/// So many readers are not "hardly anybody", however large their body is; nor is a quarter of it.
const A_HANDFUL: u32 = 5;

/// Makes trial runs as long as its work lasts.
pub struct Pilot {
    work: u64,
}

/// What trial runs have shown.
#[derive(Default)]
pub struct Observations {
    /// By [`Venue::key`], where anything came.
    pub stages: BTreeMap<(KindId, StageId, Option<BodyId>), StageSample>,
    /// By run that came to its horizon: when accepted work first found no money.
    pub dry: Vec<Option<Tick>>,
}

/// What they have shown of one stage.
#[derive(Default)]
pub struct StageSample {
    /// Whether its seats ever weighed anything.
    pub has_weight: bool,
    pub n_ended: u32,
    pub n_passed: u32,
    /// Decisions at which some stayed away and the others were not against it.
    pub n_deserted: u32,
    /// Decisions that too few had read: too few to object with effect, or hardly anybody.
    pub n_unread: u32,
    pub hurdles: BTreeMap<&'static str, Vec<QuorumCheck>>,
}

/// What is kept of an open proposal.
#[derive(Default)]
struct Readership {
    opened: Tick,
    readers: Vec<PartyId>,
    panel: Vec<PartyId>,
}

impl Pilot {
    pub fn new() -> Pilot {
        Pilot { work: WORK }
    }

    /// Runs without the adversary. One fault must not hide the next: what lies behind a stage that lets nothing pass is tried as if it did.
    pub fn survey(&mut self, scenario: &Scenario) -> Observations {
        let mut honest = scenario.clone();
        honest.organisation.adversary = None;
        let mut seen = self.run(&honest);
        let mut hides = false;
        for ((kind, stage, _), sample) in
            seen.stages.iter().filter(|(_, sample)| sample.n_passed < FEWEST && 2 * sample.n_passed <= sample.n_ended)
        {
            let route = &mut honest.kinds[kind.idx()].route;
            let is_seen = |later| {
                seen.stages.iter().any(|(key, sample)| (key.0, key.1.idx()) == (*kind, later) && sample.n_ended >= FEWEST)
            };
            if (stage.idx() + 1..route.len()).any(|later| !route[later].guard.only_escalated && !is_seen(later)) {
                // What is read there stays read; only a stage that does not even end is left out.
                let stuck = &mut route[stage.idx()];
                (stuck.on_block, stuck.on_lapse) = (Next::Continue, Next::Continue);
                stuck.guard.only_escalated |= sample.n_ended < FEWEST;
                hides = true;
            }
        }
        for (key, sample) in hides.then(|| self.run(&honest).stages).into_iter().flatten() {
            if seen.stages.get(&key).is_none_or(|known| known.n_ended < FEWEST) {
                seen.stages.insert(key, sample);
            }
        }
        seen
    }

    /// Runs of the scenario as it is.
    pub fn run(&mut self, scenario: &Scenario) -> Observations {
        let (mut seen, reserve, parties) = (Observations::default(), self.work - self.work / 3, scenario.demand.parties);
        let mut sim = Simulation::new(scenario, 0);
        for replicate in 1..=RUNS.1 {
            let (mut open, mut dry) = (BTreeMap::new(), None);
            while sim.step() {
                let world = sim.world();
                seen.note(world, &mut open);
                let is_dry = sim.events().iter().any(|event| matches!(event, Event::Decided(_, Outcome::Unfunded)));
                dry = dry.or(is_dry.then(|| world.now()));
                let work = OF_TICK + OF_EVENT * sim.events().len() as u64 + (parties + OF_EVENT) * (1 + world.n_open() as u64);
                self.work = self.work.saturating_sub(work);
                if self.work <= reserve || overflows(parties, world.n_open()) {
                    return seen;
                }
            }
            seen.dry.push(dry);
            if replicate >= RUNS.0 && seen.stages.values().all(|sample| sample.n_ended >= PLENTY) {
                break;
            }
            sim.reset(replicate);
        }
        seen
    }
}

impl Observations {
    /// Whether anything came to a stage, before whichever body.
    pub fn has_opened(&self, kind: KindId, stage: StageId) -> bool {
        self.stages.keys().any(|key| (key.0, key.1) == (kind, stage))
    }

    fn note(&mut self, world: &World, open: &mut BTreeMap<ProposalId, Readership>) {
        let venue = |proposal: ProposalId, id| Venue {
            scenario: world.scenario(),
            source: world.proposals().source()[proposal.idx()],
            id,
        };
        let mut closings = world.closings().iter();
        for event in world.events() {
            match *event {
                Event::Read(party, proposal) => open.entry(proposal).or_default().readers.push(party),
                Event::Drawn(party, proposal) => open.entry(proposal).or_default().panel.push(party),
                Event::Decided(proposal, _) => drop(open.remove(&proposal)),
                Event::StageOpened(proposal, id) => {
                    let (venue, seats, known) = (venue(proposal, id), world.seats(), open.entry(proposal).or_default());
                    known.opened = world.now();
                    known.panel.clear();
                    let weight = seats.row(seats.row_of(venue.source, id)).electorate.weight;
                    self.stages.entry(venue.key()).or_default().has_weight |= weight.0 > 0;
                }
                Event::StageEnded(proposal, id, ending) => {
                    let (venue, closing) = (venue(proposal, id), closings.next().expect("every stage that ends has a closing"));
                    let sample = self.stages.entry(venue.key()).or_default();
                    // Where everybody has left, no rule is to blame.
                    if closing.electorate.seats > 0 || venue.body().is_none() {
                        sample.n_unread +=
                            u32::from(open.entry(proposal).or_default().is_too_small(world, &venue, closing, ending));
                        sample.note(&venue, closing, ending);
                    }
                }
                _ => {}
            }
        }
    }
}

impl StageSample {
    fn note(&mut self, venue: &Venue, closing: &Closing, ending: Ending) {
        let (stage, Closing { count, electorate, usual_turnout, .. }) = (venue.stage(), *closing);
        self.n_ended += 1;
        self.n_passed += u32::from(ending == Ending::Pass);
        self.n_deserted += u32::from(count.cast().seats < electorate.seats && count.yes.weight >= count.no.weight);
        for hurdle in
            stage.mechanism.hurdles(&Facts { count, usual_turnout, tabled: stage.at_meeting, ..Facts::all_spoken(electorate) })
        {
            self.hurdles
                .entry(hurdle.key)
                .or_default()
                .push(QuorumCheck { is_met: hurdle.is_met || ending == Ending::Pass, ..hurdle });
        }
    }
}

impl Readership {
    fn is_too_small(&mut self, world: &World, venue: &Venue, closing: &Closing, ending: Ending) -> bool {
        let (stage, rule) = (venue.stage(), &venue.stage().mechanism);
        let (cast, all) = (closing.count.cast(), closing.electorate);
        let is_over = rule.is_joint()
            || rule.clock().into_iter().chain(stage.lapses_after).any(|limit| world.now().since(self.opened) >= limit);
        let proposer = world.proposals().proposer()[closing.proposal.idx()];
        match rule.asks() {
            Asks::Nothing => false,
            Asks::Objection | Asks::Consent if ending == Ending::Pass => {
                self.readers.sort_unstable();
                let mut seats = venue.holders(world);
                seats.retain(|(_, party, _)| self.panel.is_empty() || self.panel.binary_search(party).is_ok());
                seats.retain(|(_, party, _)| !stage.recuses_proposer || *party != proposer);
                // Nobody is expected to object to what is its own, unless there is nobody else to ask.
                let asks_proposer = rule.asks() == Asks::Consent || all.seats == 1;
                let has_read = |party| self.readers.binary_search(&party).is_ok() || asks_proposer && party == proposer;
                venue.verdict(&seats, |party| Some(!has_read(party))) != Verdict::Block
            }
            Asks::Objection => false,
            Asks::Consent => is_over && ending == Ending::Lapse && cast.seats + closing.objections.seats < all.seats,
            Asks::Ballot | Asks::Choice(_) if !is_over || cast.seats > A_HANDFUL || cast.seats == all.seats => false,
            Asks::Ballot | Asks::Choice(_) => {
                let sits = !stage.recuses_proposer && (self.panel.is_empty() || self.panel.contains(&proposer));
                let own = venue.holders(world).into_iter().find(|(_, party, _)| sits && *party == proposer);
                let seats = cast.seats.saturating_sub(own.is_some().into());
                let weight = cast.weight.0.saturating_sub(own.map_or(0, |(.., weight)| weight.0));
                seats < A_HANDFUL && 4 * seats < all.seats && weight <= all.weight.0 / 4
            }
        }
    }
}
