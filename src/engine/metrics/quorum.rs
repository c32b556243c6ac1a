//! How often meetings miss their quorum while business waits for them.

use super::{Better, Metric, Recorder, Topic, Unit, Value, id};
use crate::event::Event;
use crate::world::World;
use folkmoot_base::units::{BodyId, share_of};

/// The metric of the meetings that miss their quorum.
pub(crate) const METRICS: &[Metric] = &[Metric {
    id: id::MISSED_QUORUM_SHARE,
    name: "meetings without a quorum",
    unit: Unit::Share,
    better: Better::Down,
    definition: "Share of a body's meetings with business that missed their quorum, or that of a step, for the body where it \
                 is highest; an adjourned meeting counts once, when it is reconvened. 0 if none missed it.",
    value: Value::OfRun(|r| Some(r.quorums.largest_missed_share())),
    ..Metric::with_defaults(Topic::Speed, "SuperBenefit, Multi-Stakeholder Governance: quorum")
}];

/// The numbers of a body's meetings with business that were held, and that missed their quorum.
#[derive(Clone, Copy, Debug, Default)]
struct MeetingCounts {
    n_held: u32,
    n_missed: u32,
}

/// Counts, for each body, the meetings after the warm-up that had business and reached or missed
/// their quorum.
#[derive(Clone, Debug)]
pub(super) struct QuorumRecord {
    by_body: Vec<MeetingCounts>,
    /// The body whose meeting has its quorum, and has not yet taken up anything.
    sitting: Option<BodyId>,
}

impl Recorder<'_> {
    /// Returns the share of a body's meetings with business that missed their quorum; `None`
    /// without any such meeting.
    pub fn missed_quorum_share(&self, body: BodyId) -> Option<f64> {
        self.quorums.by_body[body.idx()].missed_share()
    }
}

impl MeetingCounts {
    fn missed_share(&self) -> Option<f64> {
        share_of(f64::from(self.n_missed), f64::from(self.n_missed + self.n_held))
    }
}

impl QuorumRecord {
    pub(crate) fn new(n_bodies: usize) -> QuorumRecord {
        QuorumRecord { by_body: vec![MeetingCounts::default(); n_bodies], sitting: None }
    }

    /// Counts a meeting with business as held or inquorate from one of its events; called after the
    /// warm-up. An adjournment takes back the miss, so that a reconvened meeting counts once.
    #[inline]
    pub(crate) fn take_in(&mut self, world: &World, event: &Event) {
        match *event {
            Event::Met(body, _, is_quorate) => {
                self.sitting = is_quorate.then_some(body);
                self.by_body[body.idx()].n_missed +=
                    u32::from(!is_quorate && world.has_business(body, world.now()));
            }
            Event::StageQuorumMissed(body, _) => {
                self.sitting = None;
                self.by_body[body.idx()].n_missed += 1;
            }
            Event::Adjourned(body, _) => {
                let counts = &mut self.by_body[body.idx()];
                counts.n_missed = counts.n_missed.saturating_sub(1);
            }
            Event::Tabled(..) | Event::Judged(..) | Event::AuditOrdered(_) => {
                if let Some(body) = self.sitting.take() {
                    self.by_body[body.idx()].n_held += 1;
                }
            }
            _ => {}
        }
    }

    /// Ends a tick, so that nothing later is taken for the business of today's meeting.
    #[inline]
    pub(crate) fn end_tick(&mut self) {
        self.sitting = None;
    }

    fn largest_missed_share(&self) -> f64 {
        self.by_body.iter().filter_map(MeetingCounts::missed_share).fold(0.0, f64::max)
    }
}
