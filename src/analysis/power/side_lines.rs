//! Words what the sides can stop and withdraw under one rule set.

use super::authority::Authority;
use super::staging::days_to_decide;
use super::{Rights, SidePower, SideRole};
use folkmoot_base::format::{count_of, whole_percent};
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::duration_words;

const MAX_SIDES_IN_SENTENCE: usize = 2;

const REFUND_CAVEAT: &str = "Whether more would leave for a larger refund is not simulated.";
const HORIZON_CAVEAT: &str = "Leaving after the simulated years does not count.";
const RETRACTION_CAVEAT: &str =
    "Some who give notice are assumed to take it back, and a longer notice gives them more time.";
const DUES_CAVEAT: &str = "The sum includes dues that are no longer paid.";

/// Returns what a reader must know about the terms of exit of a rule set, beside the present ones.
pub fn exit_caveats(present: &Scenario, other: &Scenario) -> Vec<&'static str> {
    let [old, new] = [present, other].map(|set| &set.organisation.exit);
    let has_dues = other.groups.iter().any(|group| group.dues.is_some());

    let mut caveats = Vec::new();
    if (old.takes, old.penalty) != (new.takes, new.penalty) {
        caveats.push(REFUND_CAVEAT);
    }
    if outlasts_the_run(other) {
        caveats.push(HORIZON_CAVEAT);
    }
    if has_refund(other) && has_dues {
        caveats.push(DUES_CAVEAT);
    }

    if differ_in_time_to_retract([present, other]) {
        caveats.push(RETRACTION_CAVEAT);
    }
    caveats
}

/// Returns whether both rule sets let a member withdraw a notice to leave, but not for equally
/// long.
pub fn differ_in_time_to_retract(sets: [&Scenario; 2]) -> bool {
    let [one, other] = sets.map(|set| &set.organisation.exit.notice);
    one.length != other.length && one.retractable && other.retractable
}

impl SidePower {
    /// Says what the side can stop if requests are split: `0 % if requests are split`. Returns
    /// `None` if that changes little under this rule set.
    pub fn describe_splitting(&self, set: usize) -> Option<String> {
        let share = self.by_rule_set[set].notable_share_if_split()?;
        Some(format!("{} if requests are split", whole_percent(share)))
    }

    /// Says in a sentence what the side can stop under a single rule set if its members always take
    /// part; `None` if that adds little.
    pub fn describe_full_turnout(&self) -> Option<String> {
        let share = whole_percent(self.by_rule_set[0].stop_share_full_turnout?);
        let who = if self.side.members > 1 { "they always take" } else { "it always takes" };
        Some(format!("{} can stop {share} if {who} part.", capital(&self.side.who())))
    }

    /// Says what the side can stop or withdraw under a single rule set, in words that follow its
    /// name.
    fn describe_options(&self, scenario: &Scenario, is_first: bool) -> Option<String> {
        let figures = &self.by_rule_set[0];
        let of_what = if is_first { " of the spending" } else { "" };
        let mut text = format!("can stop {}{of_what}", whole_percent(figures.stop_share?));
        text.extend(self.describe_splitting(0).map(|more| format!(" ({more})")));

        text.extend(self.describe_leaving(scenario).map(|more| format!(", or {more}")));
        Some(text)
    }

    /// Says what leaving does under a single rule set, to follow "can".
    pub fn describe_leaving(&self, scenario: &Scenario) -> Option<String> {
        let share = whole_percent(self.by_rule_set[0].withdraw_share?);
        let mut text = format!("{} {share} of the money", leaving_verb(&[scenario]));

        // Dues weigh more in a longer run.
        if !has_refund(scenario) {
            text += &format!(" due over {}", duration_words(scenario.clock.days(scenario.horizon)));
        }
        Some(format!("{text} by deciding to leave {}", describe_time_to_decide(scenario)))
    }
}

/// Says when funders decide to leave in a staged dispute: `during the first year`.
pub fn describe_time_to_decide(scenario: &Scenario) -> String {
    match days_to_decide(scenario) {
        365.0.. => "during the first year".to_owned(),
        days => format!("within {}", duration_words(days)),
    }
}

fn has_refund(scenario: &Scenario) -> bool {
    scenario.organisation.exit.takes != Takes::Nothing
}

/// Returns "withdraw" if any of the rule sets gives a refund on leaving, and otherwise "withhold".
pub fn leaving_verb(sets: &[&Scenario]) -> &'static str {
    if sets.iter().any(|set| has_refund(set)) { "withdraw" } else { "withhold" }
}

fn outlasts_the_run(scenario: &Scenario) -> bool {
    let exit = &scenario.organisation.exit;
    let last_decision = (days_to_decide(scenario) / scenario.clock.days_per_tick()) as u32;
    exit.lock_up.0.max(last_decision.saturating_sub(1)).saturating_add(exit.notice.length.0)
        >= scenario.horizon.0
}

impl Rights {
    /// Says what the sides of a single rule set can do, or else who has most voting power.
    pub fn describe(&self, scenario: &Scenario, table: &Authority) -> Option<String> {
        self.describe_dispute(scenario)
            .or_else(|| self.voting_power.describe_strongest(table.scope_in_words()))
    }

    /// Says what the two main sides of a single rule set can do, without a last full stop; `None`
    /// if it has no sides.
    pub fn describe_dispute(&self, scenario: &Scenario) -> Option<String> {
        let mut sentences = Vec::new();
        for power in self.disputing().take(MAX_SIDES_IN_SENTENCE) {
            let is_first = sentences.is_empty();
            let who = power.side.who();
            let start = if is_first { format!("In a dispute, {who}") } else { capital(&who) };
            let alone = if power.side.role == SideRole::Lead { " alone" } else { "" };
            if let Some(options) = power.describe_options(scenario, is_first) {
                sentences.push(format!("{start}{alone} {options}"));
            }
        }
        (!sentences.is_empty()).then(|| sentences.join(". "))
    }
}

impl Rights {
    /// Says what the shown figures of a dispute rest on: `20 runs, ±3 points`, with the widest
    /// of their 95 % intervals. Returns `None` without such figures.
    pub fn describe_sample(&self) -> Option<String> {
        let mut n_runs = Vec::new();
        let mut margins = Vec::new();
        for SidePower { side, by_rule_set } in &self.sides {
            for figures in by_rule_set.iter().filter(|_| side.shows_stopping || side.shows_leaving)
            {
                n_runs.push(figures.n_runs);
                // The table of a single rule set shows the withdrawal of every side in it.
                let shows_leaving = side.shows_leaving || by_rule_set.len() == 1;
                if shows_leaving && figures.n_withdraw_runs > 0 {
                    n_runs.push(figures.n_withdraw_runs);
                }
                margins.extend(figures.stop_share_margin.filter(|_| side.shows_stopping));
                margins.extend(figures.withdraw_share_margin.filter(|_| side.shows_leaving));
            }
        }

        let fewest = n_runs.into_iter().min().filter(|n| *n > 0)?;
        let runs = count_of(fewest, "run");
        Some(match margins.into_iter().reduce(f64::max).map(|it| (100.0 * it).ceil() as u64) {
            Some(points @ 1..) => format!("{runs}, \u{b1}{}", count_of(points, "point")),
            Some(0) | None => runs,
        })
    }
}
