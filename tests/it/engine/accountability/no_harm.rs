//! On random scenarios a control raises the loss only through a known mechanism.

use super::*;
use crate::engine::random::scenario_without_controls;

const SCENARIOS: u64 = 170;
const RUNS: u64 = 24;

/// The edit for each control; `GROUP` stands for the insiders' cell.
const CONTROLS: [Edit; 10] = [
    ("decisions.operational.limit", "{ request = 2_000 }"),
    ("decisions.operational.limit", "{ amount = 10_000, every = '30 days' }"),
    ("cells.GROUP.wallet", "{ amount = 10_000, every = '30 days' }"),
    ("treasury.reserve", "20_000"),
    ("decisions.operational.instalments", "{ count = 3, every = '15 days' }"),
    ("audit", "{ every = '20 days' }"),
    ("sanctions", "{ suspend = '30 days' }"),
    ("sanctions", "{ dismiss = 'at_once' }"),
    ("sanctions", "{ recover = { takes = '10 days' } }"),
    ("decisions.operational.bars_thieves", "true"),
];

/// What the runs of a scenario came to; all but the losses are totals.
#[derive(Debug, Default)]
struct Totals {
    net_losses: Vec<f64>,
    n_attempts: f64,
    n_rejected: f64,
    asked: f64,
    /// Money that was freed or recovered after a discovery.
    saved: f64,
    /// Money paid or committed for honest proposals.
    honest_cost: f64,
}

impl Totals {
    fn of(scenario: &Scenario) -> Totals {
        let mut sim = Simulation::new(scenario, 0).without_pivots();
        let mut totals = Totals::default();
        for replicate in 0..RUNS {
            sim.reset(replicate);
            while sim.step() {
                sim.events().iter().for_each(|event| totals.take_in(sim.world(), *event));
            }
            totals.net_losses.push(
                (sim.world().treasury().diverted() - sim.world().treasury().recovered()).major(),
            );
        }
        totals
    }

    fn take_in(&mut self, world: &World, event: Event) {
        let table = world.proposals();
        match event {
            Event::Decided(theft, outcome) if table.diverted()[theft.idx()] > Money(0) => {
                self.n_attempts += 1.0;
                self.n_rejected += f64::from(u8::from(outcome != Outcome::Executed));
                self.asked += table.cost()[theft.idx()].major();
            }
            Event::Decided(proposal, Outcome::Executed) => {
                self.honest_cost += table.cost()[proposal.idx()].major()
            }
            Event::Cancelled(_, sum) | Event::Recovered(_, sum) => self.saved += sum.major(),
            _ => {}
        }
    }

    /// The mechanism by which the loss has risen since `before`, if there is evidence of one.
    fn mechanism(&self, before: &Totals, path: &str) -> Option<&'static str> {
        let share_fell = |of: fn(&Totals) -> f64| {
            of(self) * before.n_attempts < 0.95 * of(before) * self.n_attempts
        };
        let rise = self.net_losses.iter().sum::<f64>() - before.net_losses.iter().sum::<f64>();
        let caps = ["limit", "wallet", "reserve"].iter().any(|control| path.ends_with(control));
        let asks_more_each_time = self.asked * before.n_attempts > before.asked * self.n_attempts;
        let evidence = [
            (
                caps && share_fell(|all| all.asked) && share_fell(|all| all.n_rejected),
                "smaller proposals pass more easily",
            ),
            (
                self.saved >= rise && self.asked > before.asked,
                "money that was freed or recovered is stolen later",
            ),
            (
                caps && before.honest_cost - self.honest_cost > rise / 2.0
                    && (self.asked > before.asked || asks_more_each_time),
                "money kept from honest work is stolen",
            ),
        ];
        evidence.into_iter().find_map(|(applies, mechanism)| applies.then_some(mechanism))
    }
}

#[test]
#[ignore = "slow"]
fn no_control_raises_the_loss_but_through_a_known_mechanism() {
    let mut n_lowered = 0;
    let mut unexplained = Vec::new();
    for number in 0..SCENARIOS {
        let text = scenario_without_controls(number);
        let Some(adversary) = edited(&text, &[]).organisation.adversary else { continue };
        // The runs are short, and sanctions need discoveries.
        let found_soon = ("adversary.discovery", "'20 days'");
        let plain = edited(&text, &[found_soon]);
        let before = Totals::of(&plain);
        if before.n_attempts < 1.0 || !Run::of(&plain, 0).world().treasury().is_limited() {
            continue;
        }
        for (path, value) in CONTROLS {
            let path = path.replace("GROUP", &plain.groups[adversary.insiders.0.idx()].name);
            // A wallet needs a cell without a budget.
            let controlled = match try_edited(&text, &[found_soon, (&path, value)]) {
                Err(_) if path.ends_with("wallet") || path.ends_with("reserve") => continue,
                controlled => controlled.unwrap(),
            };
            let after = Totals::of(&controlled);
            let change = Estimate::of_change(&before.net_losses, &after.net_losses);
            n_lowered += u32::from(change.is_negative());
            if change.is_positive() {
                let case = format!("scenario {number}, {path} = {value}: {change:?}");
                let needs_trust = || {
                    let edits = [found_soon, ("value.trust_rate", "0"), (&path, value)];
                    let [before, after] = [&edits[..2], &edits]
                        .map(|edits| Totals::of(&edited(&text, edits)).net_losses);
                    path.ends_with("instalments")
                        && Estimate::of_change(&before, &after).mean <= 0.0
                };
                let delayed = || {
                    needs_trust().then_some(
                        "bad work is delivered later, so members go on trusting proposals",
                    )
                };
                match after.mechanism(&before, &path).or_else(delayed) {
                    Some(mechanism) => println!("{case}: {mechanism}"),
                    None => unexplained.push(format!("{case}\n{before:?}\n{after:?}")),
                }
            }
        }
    }
    assert!(unexplained.is_empty(), "{}", unexplained.join("\n"));
    assert!(n_lowered > 20, "controls lower the loss in only {n_lowered} cases");
}
