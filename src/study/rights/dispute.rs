//! Stages a dispute: a side refuses every request, or leaves, and each run is compared with the calm
//! run of the same replicate.

use super::{Side, SideFigures, SideRole};
use crate::command_line::{Edit, honest_edits};
use crate::runs::variants::Halt;
use crate::runs::{Pool, Status, Worker};
use folkmoot_base::stats::mean;
use folkmoot_base::units::share_of;
use folkmoot_model::event::{Event, Outcome};
use folkmoot_model::scenario::{Pays, Scenario};
use folkmoot_model::world::World;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;

/// So many replicates give a share to a few points. Large organisations are slow, and vary less.
const N_REPLICATES: u64 = 20;
const N_REPLICATES_IF_LARGE: u64 = 5;
const MAX_MEMBERS_IF_SMALL: u32 = 1_000;

/// Full turnout is reported if it adds this share of the spending.
const MIN_GAIN_OF_TURNOUT: f64 = 0.05;

/// A level of satisfaction that no member falls to.
const NEVER_REACHED: &str = "-99";

/// Runs staged disputes.
pub struct DisputeRunner<'a> {
    /// The number of replicates that the user asked for; no more are run.
    pub max_replicates: u64,
    pub threads: usize,
    pub stop: &'a AtomicBool,
}

/// The stream of a request and its place there, which are the same under any behaviour.
type RequestId = (usize, u32);

/// What became of the money in one run, in major units.
#[derive(Default)]
struct Accounts {
    /// The cost of each piece of work and each purchase that was carried out.
    carried_out: BTreeMap<RequestId, f64>,
    /// Those that were rejected, lapsed, were withdrawn or are still open.
    refused: BTreeSet<RequestId>,
    paid_in: f64,
    /// By group.
    refunds: BTreeMap<String, f64>,
}

/// A rule set with its calm runs; `None` stands for a run that failed.
struct Dispute<'a> {
    scenario: &'a Scenario,
    calm_edits: Vec<Edit>,
    calm_runs: Vec<Option<Accounts>>,
    n_replicates: u64,
    pool: Pool<'a>,
    stop: &'a AtomicBool,
}

impl DisputeRunner<'_> {
    /// Returns the figures of each side under one rule set.
    pub(super) fn measure(
        &self,
        scenario: &Scenario,
        sides: &[Side],
    ) -> Result<Vec<SideFigures>, Halt> {
        let mut all = vec![SideFigures::default(); sides.len()];
        if sides.is_empty() || self.max_replicates == 0 {
            return Ok(all);
        }

        let n_members: u32 = scenario.groups.iter().map(|group| group.count).sum();
        let enough =
            if n_members > MAX_MEMBERS_IF_SMALL { N_REPLICATES_IF_LARGE } else { N_REPLICATES };
        let n_replicates = enough.min(self.max_replicates);
        let mut dispute = Dispute {
            scenario,
            calm_edits: calm_edits(scenario),
            calm_runs: Vec::new(),
            n_replicates,
            pool: Pool::start(self.threads, n_replicates, scenario.demand.bytes(), self.stop)?,
            stop: self.stop,
        };
        dispute.calm_runs = dispute.run(&[])?;

        for (side, figures) in sides.iter().zip(&mut all) {
            // A bloc does not protest, so its figure would leave out that right.
            if side.refuses && scenario.organisation.protest.is_none() {
                dispute.refuse(side, figures)?;
            }
            if matches!(side.role, SideRole::Funders | SideRole::Lead) {
                dispute.leave(side, figures)?;
            }
        }
        Ok(all)
    }
}

impl Dispute<'_> {
    /// Runs the calm scenario with further edits; there are no runs if they make it invalid.
    fn run(&self, edits: &[Edit]) -> Result<Vec<Option<Accounts>>, Halt> {
        let Scenario { name, resolved, .. } = self.scenario;
        let edits = [&self.calm_edits, edits].concat();
        let Ok((mut staged, _)) = Scenario::parse_with(name, resolved, &edits) else {
            return Ok(Vec::new());
        };
        for bloc in &mut staged.organisation.blocs {
            bloc.opposes_own = true;
        }

        let new_worker = || {
            let mut worker = Worker::for_metrics(&staged, &[], self.stop);
            move |replicate| {
                let mut accounts = Accounts::default();
                let mut watch = |world: &World, events: &[Event]| accounts.observe(world, events);
                let run = worker.run_watched(replicate, &mut watch)?;
                Some((run.status == Status::Ok).then_some(accounts))
            }
        };
        self.pool.answers(self.n_replicates, new_worker).ok_or(Halt::Interruption)
    }

    /// Returns a figure of each staged run beside its calm run, which comes first.
    fn compare(
        &self,
        staged: &[Option<Accounts>],
        figure: &dyn Fn(&Accounts, &Accounts) -> Option<f64>,
    ) -> Vec<Option<f64>> {
        let pairs = self.calm_runs.iter().zip(staged);
        pairs.map(|(calm, staged)| figure(calm.as_ref()?, staged.as_ref()?)).collect()
    }

    /// Returns by replicate the larger of a known share and the share that these edits stop.
    fn stop_more(&self, known: &[Option<f64>], edits: &[Edit]) -> Result<Vec<Option<f64>>, Halt> {
        if known.iter().flatten().all(|share| *share >= 1.0) {
            return Ok(known.to_vec());
        }

        let found = self.compare(&self.run(edits)?, &Accounts::share_stopped_in);
        Ok(known.iter().zip(found).map(|(known, found)| Some(found?.max((*known)?))).collect())
    }

    fn refuse(&self, side: &Side, figures: &mut SideFigures) -> Result<(), Halt> {
        let groups = side.groups_in(self.scenario);

        // A calm run stops nothing, and has no share at all if it spends nothing.
        let mut shares = self.compare(&self.calm_runs, &Accounts::share_stopped_in);
        let has_seat = side.has_deciding_seat(self.scenario);
        if has_seat {
            for boycotts in [false, true] {
                shares = self.stop_more(&shares, &[bloc_edit(&groups, boycotts)])?;
            }
        }
        figures.stop_share = mean_of(&shares);

        let notable = figures.stop_share.unwrap_or(1.0) + MIN_GAIN_OF_TURNOUT;
        if has_seat && notable <= 1.0 {
            let mut edits = vec![bloc_edit(&groups, false)];
            edits.extend(groups.iter().map(|group| group_edit(group, "turnout", "100%")));
            let share = mean_of(&self.stop_more(&shares, &edits)?);
            figures.stop_share_full_turnout = share.filter(|share| *share >= notable);
        }
        figures.stop_by_replicate = shares;
        Ok(())
    }

    fn leave(&self, side: &Side, figures: &mut SideFigures) -> Result<(), Halt> {
        let groups = side.groups_in(self.scenario);
        let runs = self.run(&[leaving_edit(self.scenario, &groups, "1 day")])?;

        let sum = |calm: &Accounts, staged: &Accounts| calm.money_withdrawn_in(staged, &groups);
        let share = |calm: &Accounts, staged: &Accounts| share_of(sum(calm, staged), calm.paid_in);
        figures.leave_money = mean_of(&self.compare(&runs, &|calm, it| Some(sum(calm, it))));
        figures.leave_share = mean_of(&self.compare(&runs, &share));
        Ok(())
    }
}

impl Accounts {
    fn observe(&mut self, world: &World, events: &[Event]) {
        let scenario = world.scenario();
        for event in events {
            if let Event::Left(party, _, refund) = event {
                let group = &scenario.groups[world.parties().group()[party.idx()].idx()];
                *self.refunds.entry(group.name.clone()).or_default() += refund.major();
            }
        }
        if world.now().0 == scenario.horizon.0 {
            self.close(world);
        }
    }

    fn close(&mut self, world: &World) {
        self.paid_in = world.treasury().paid_in().major();

        let table = world.proposals();
        for at in 0..table.count() {
            let id = (table.source()[at].idx(), table.arrival()[at]);
            let source = &world.scenario().sources[id.0];
            if !matches!(source.pays, Pays::AtOnce | Pays::Work(_)) || source.refills.is_some() {
                continue;
            }

            match table.outcome()[at] {
                Some(Outcome::Executed) => {
                    let paid = table.cost()[at].major() - table.withheld()[at].major();
                    *self.carried_out.entry(id).or_default() += paid;
                }
                Some(Outcome::Unfunded) => {}
                _ => _ = self.refused.insert(id),
            }
        }
        self.refused.retain(|id| !self.carried_out.contains_key(id));
    }

    /// Returns the share of this run's spending that another run stops; `None` without spending.
    fn share_stopped_in(&self, staged: &Accounts) -> Option<f64> {
        let spent: f64 = self.carried_out.values().sum();

        // Where money is short, other requests take the place of refused ones, and nothing falls. A
        // refused budget or a cancelled instalment shows only in the fall.
        let refused = staged.refused.iter().filter_map(|id| self.carried_out.get(id));
        let fall = spent - staged.carried_out.values().sum::<f64>();
        share_of(refused.fold(0.0, |sum, cost| sum + cost).max(fall), spent)
    }

    /// Returns the refunds of some groups in another run, and what is no longer paid in there.
    fn money_withdrawn_in(&self, staged: &Accounts, groups: &[String]) -> f64 {
        let refunds: f64 = groups.iter().filter_map(|group| staged.refunds.get(group)).sum();
        (refunds + (self.paid_in - staged.paid_in)).clamp(0.0, self.paid_in)
    }
}

fn mean_of(values: &[Option<f64>]) -> Option<f64> {
    mean(&values.iter().flatten().copied().collect::<Vec<f64>>())
}

fn group_edit(group: &str, key: &str, value: &str) -> Edit {
    let quote = if group.contains('.') { "\"" } else { "" };
    (format!("people.{quote}{group}{quote}.{key}"), value.to_owned())
}

/// Returns the edits after which nobody is dishonest, acts as a bloc, or leaves out of discontent.
fn calm_edits(scenario: &Scenario) -> Vec<Edit> {
    let mut edits = honest_edits().to_vec();
    edits.push(("blocs".to_owned(), "none".to_owned()));

    for group in &scenario.groups {
        if scenario.cells.iter().all(|cell| cell.name != group.name) {
            let keys = ["exit_threshold", "renewal"];
            edits.extend(keys.map(|key| group_edit(&group.name, key, NEVER_REACHED)));
        }
    }
    edits
}

fn bloc_edit(groups: &[String], boycotts: bool) -> Edit {
    let groups = toml::Value::from(groups.to_vec());
    let bloc = format!("{{ groups = {groups}, demands = \"all\", boycotts = {boycotts} }}");
    ("blocs.side_in_dispute".to_owned(), bloc)
}

/// Returns the edit by which some groups give notice, a length of time after the start.
pub fn leaving_edit(scenario: &Scenario, groups: &[String], after: &str) -> Edit {
    let mut name = "what_if".to_owned();
    while scenario.changes.iter().any(|change| change.name == name) {
        name += "_too";
    }

    let groups = groups.iter().map(|group| toml::Value::from(group.as_str()));
    let effects: Vec<String> = groups
        .map(|group| format!("{{ leaves = {{ group = {group}, notice = true }} }}"))
        .collect();
    (format!("changes.{name}"), format!("{{ at = \"{after}\", does = [{}] }}", effects.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn accounts(carried_out: &[(u32, f64)], refused: &[u32]) -> Accounts {
        Accounts {
            carried_out: carried_out.iter().map(|(at, cost)| ((0, *at), *cost)).collect(),
            refused: refused.iter().map(|at| (0, *at)).collect(),
            ..Accounts::default()
        }
    }

    #[test]
    fn a_side_stops_the_larger_of_what_it_refuses_and_what_is_not_spent() {
        let calm = accounts(&[(0, 75.0), (1, 25.0)], &[2]);
        for (case, staged, share) in [
            ("nothing differs", accounts(&[(0, 75.0), (1, 25.0)], &[2]), 0.0),
            ("another takes its place", accounts(&[(0, 75.0), (2, 40.0)], &[1]), 0.25),
            ("its budget is refused", accounts(&[(1, 25.0)], &[]), 0.75),
            ("an instalment is cancelled", accounts(&[(0, 25.0), (1, 25.0)], &[]), 0.5),
            ("all are refused", accounts(&[], &[0, 1, 2]), 1.0),
        ] {
            assert_eq!(calm.share_stopped_in(&staged), Some(share), "{case}");
        }
        assert_eq!(Accounts::default().share_stopped_in(&calm), None);
    }
}
