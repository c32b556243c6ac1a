//! The drafts for each weakness that the rules show. They edit only the rows that have it, and
//! depend neither on the seed nor on the order of the bodies.

use super::Drafter;
use super::approvals::{SMALL, approval_stage};
use crate::amendments::Amendment;
use crate::amendments::steps::{StepQuorum, money_steps, named_stage, prepended, quorum_key};
use crate::stress::attack_target::n_seats;
use crate::stress::lines::rings::Ring;
use folkmoot_base::format::{distinct, joined, list};
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::route;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::{counted, is_plural};
use folkmoot_base::units::{BodyId, Ratio};
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{BodyKind, Scenario, number};
use folkmoot_explain::authority::describe_band;
use folkmoot_runs::requests::demand::HonestDemand;

impl Drafter<'_> {
    /// Drafts the recusal of the proposer in every stage where the askers of these rings vote on
    /// their own requests; `None` if there is no such stage.
    pub(crate) fn recusal_of(&self, alone: &[&Ring]) -> Option<Amendment> {
        let seated: Vec<&Ring> =
            alone.iter().copied().filter(|it| !it.own_stages.is_empty()).collect();
        let mut edits = Vec::new();
        for ring in &seated {
            let path = |stage: &String| format!("decisions.{}.route.{stage}.recuse", ring.kind);
            edits.extend(ring.own_stages.iter().map(|it| (path(it), "\"proposer\"".to_owned())));
        }
        if edits.is_empty() {
            return None;
        }

        let words = format!("nobody may approve his or her own {}", self.describe_rows(&seated));
        Some(Amendment::with_edits(words, distinct(edits)))
    }

    /// Returns a further approval of the rows in which one member pays: by the board, or by another
    /// small body or office.
    pub(crate) fn signatures(&self, alone: &[&Ring], is_by_majority: bool) -> Vec<Amendment> {
        let mut drafts = Vec::new();
        for id in self.signers() {
            let body = self.body(id);
            let name = self.scenario.called(&body.name);
            let size = n_seats(self.scenario, body);
            let n_needed = if is_by_majority { size / 2 + 1 } else { 1 };

            let who = if size == 1 {
                format!("the signature of the {name}")
            } else {
                let plural = if n_needed == 1 { "" } else { "s" };
                format!(
                    "the signature{plural} of {} of the {name} who did not request it",
                    counted(n_needed, "member")
                )
            };
            drafts.push(self.signature(&who, &approval_stage(&body.name, n_needed), alone));
        }

        drafts
    }

    /// Returns a further approval of the rows in which one member pays, by new guardians.
    pub(crate) fn signature_of_guardians(&self, alone: &[&Ring]) -> Amendment {
        let guardians = self.guardians();
        let who = format!("the signatures of {} who did not request it", guardians.who);
        let mut draft = self.signature(&who, &guardians.stage, alone);
        draft.edits.extend(guardians.edits);
        draft
    }

    fn signature(&self, who: &str, stage: &str, alone: &[&Ring]) -> Amendment {
        let mut edits = Vec::new();
        for kind in &self.scenario.kinds {
            let open = distinct(alone.iter().filter(|it| it.kind == kind.name).map(|it| it.band));
            let names = (1..)
                .map(|n| if n == 1 { "signature".to_owned() } else { format!("signature_{n}") });
            let free_names = names.filter(|name| kind.route.iter().all(|it| it.name != *name));

            let stages = open
                .into_iter()
                .zip(free_names)
                .map(|(band, name)| named_stage(&name, &(guard(band) + stage)));
            let stages: Vec<String> = stages.collect();

            // The signature comes first, so that the body that signs today keeps the last word.
            if !stages.is_empty() {
                edits.extend(prepended(self.scenario, kind, &stages));
            }
        }
        Amendment::with_edits(format!("each {} also needs {who}", self.describe_rows(alone)), edits)
    }

    /// Names one request of some rows: `purchase request up to £50 or request for bills`.
    fn describe_rows(&self, rings: &[&Ring]) -> String {
        let mut rows = Vec::new();
        for ring in rings {
            let kind = self.scenario.called(&ring.kind);
            let request = if is_plural(&kind) {
                format!("request for {kind}")
            } else {
                format!("{kind} request")
            };

            let route =
                self.scenario.kinds.iter().find(|it| it.name == ring.kind).map(|it| &it.route);
            let is_listed = |band| rings.iter().any(|it| it.kind == ring.kind && it.band == band);
            if route.into_iter().flat_map(bands).all(is_listed) {
                rows.push((true, request));
            } else {
                rows.push((
                    false,
                    format!("{request} {}", describe_band(self.scenario, ring.band)),
                ));
            }
        }

        // A band at the end would seem to apply to every kind before it.
        rows.stable_sort_by_key(|(is_whole, _)| *is_whole);
        joined(&distinct(rows.into_iter().map(|(_, words)| words)), "or")
    }

    /// Returns the bodies that could sign, first the council through which most honest money
    /// passes.
    fn signers(&self) -> Vec<BodyId> {
        let size = |id: BodyId| n_seats(self.scenario, self.body(id));
        let is_council = |id: BodyId| self.body(id).kind == BodyKind::Council;

        let mut all = self.standing_bodies(1..=u32::MAX);
        all.retain(|id| is_council(*id) || size(*id) <= *SMALL.end());
        all.stable_sort_by_key(|id| {
            let money = (365.0 * money_through(self.scenario, *id)) as u64;
            (
                size(*id) == 1,
                !is_council(*id),
                std::cmp::Reverse((money, size(*id))),
                &self.body(*id).name,
            )
        });
        all
    }

    /// Returns approval by most of each small body or group that a stranger cannot enter.
    pub(crate) fn gatekeepers(&self) -> Vec<Amendment> {
        let size = |id: BodyId| n_seats(self.scenario, self.body(id));
        let stages = || self.kinds.iter().flat_map(|kind| &kind.route);

        // The stranger has got past every body that decides already.
        let mut bodies = self.standing_bodies(SMALL);
        bodies.retain(|id| stages().all(|it| it.decider != Decider::Body(*id)));
        bodies.stable_sort_by_key(|id| (size(*id), &self.body(*id).name));

        let approvals = bodies.iter().map(|id| self.approval_by(*id, size(*id) / 2 + 1, None));
        approvals.chain(self.new_bodies()).collect()
    }

    /// Drafts a quorum for the steps in which some rings need few others to take part; `None` if
    /// each has one that is as high, or can have none.
    pub(crate) fn quorum_against(
        &self,
        rings: &[&Ring],
        (share, words): (&str, &str),
    ) -> Option<Amendment> {
        let mut edits = Vec::new();
        let mut bodies = Vec::new();
        for step in money_steps(self.scenario) {
            let is_on_way =
                |ring: &&Ring| ring.kind == step.kind.name && ring.stages.contains(&step.id);
            if !rings.iter().any(is_on_way) || n_seats(self.scenario, step.body) < *SMALL.start() {
                continue;
            }
            let Some(key) = quorum_key(self.scenario, &step) else { continue };

            let present = match key.quorum {
                StepQuorum::OfMeeting(None) | StepQuorum::OfVote(Quorum::None) => Some(0.0),
                StepQuorum::OfMeeting(Some(quorum)) => quorum.plain_share().map(Ratio::value),
                StepQuorum::OfVote(quorum) => quorum.share().map(Ratio::value),
            };
            // A quorum of half, or one in another form, was chosen on purpose.
            if present.is_some_and(|present| present < 0.5 && Some(present) < number(share)) {
                edits.push((key.path.clone(), key.with_share(share).to_string()));
                bodies.push(
                    step.body
                        .groups
                        .first()
                        .filter(|_| step.body.kind == BodyKind::Cell)
                        .map_or_else(
                            || self.scenario.called(&step.body.name),
                            |group| self.scenario.people(group.idx()),
                        ),
                );
            }
        }

        let bodies =
            list(&distinct(bodies).iter().map(|name| format!("the {name}")).collect::<Vec<_>>());
        let words = format!("a decision on spending needs {words} of {bodies} to take part");
        (!edits.is_empty()).then(|| Amendment::with_edits(words, distinct(edits)))
    }
}

/// Returns the honest money a day on which a body decides.
fn money_through(scenario: &Scenario, body: BodyId) -> f64 {
    let mut money = 0.0;
    for (at, kind) in scenario.kinds.iter().enumerate() {
        for band in bands(&kind.route) {
            let stages = route::reachable(&kind.route, band.cost());
            if stages.iter().any(|id| kind.route[id.idx()].decider == Decider::Body(body)) {
                money += HonestDemand::of(scenario, band, &|source| source.kind.idx() == at).money;
            }
        }
    }
    money
}

/// Returns the key that confines a stage to a band, with its comma; empty for all costs.
fn guard(band: CostBand) -> String {
    let mut keys = String::new();
    keys.extend(band.above.map(|sum| format!("when.cost_above = {}, ", sum.major())));
    keys.extend(band.at_most.map(|sum| format!("when.cost_at_most = {}, ", sum.major())));
    keys
}
