//! Words what the sides can stop and withdraw: for one rule set, and as the lines of a comparison.

use super::lines::{
    LARGE_SHIFT, MIN_SHIFT, Measure, PowerLevel, PowerLine, PowerSubject, Rank, distance,
};
use super::staging::days_to_decide;
use super::{Rights, SideFigures, SidePower, SideRole, describe_blocked_budgets};
use crate::authority::Authority;
use crate::quantity::{Quantity, duration_words};
use folkmoot_base::format::whole_percent;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::stats::mean;
use folkmoot_base::text::counted;
use folkmoot_model::metrics::id;
use folkmoot_model::scenario::Scenario;

const MAX_SIDES_IN_SENTENCE: usize = 2;

const REFUND_CAVEAT: &str = "Whether more would leave for a larger refund is not simulated.";
const HORIZON_CAVEAT: &str = "Leaving after the simulated years does not count.";
const RETRACTION_CAVEAT: &str =
    "Some who give notice are assumed to withdraw it, and a longer notice gives them more time.";
const DUES_CAVEAT: &str = "The sum includes dues that are no longer paid.";

impl SideFigures {
    fn most_stopped(&self) -> Option<f64> {
        self.stop_share_full_turnout.or(self.stop_share)
    }

    /// Returns whether the shares of spending differ by twice their paired standard error.
    fn stops_clearly_unlike(&self, other: &SideFigures) -> bool {
        let pairs = self.stop_by_replicate.iter().zip(&other.stop_by_replicate);
        let gaps: Vec<f64> = pairs.filter_map(|(own, other)| Some((*own)? - (*other)?)).collect();
        let Some(mean) = mean(&gaps) else { return false };

        let n = gaps.len() as f64;
        let squares: f64 = gaps.iter().map(|gap| (gap - mean) * (gap - mean)).sum();
        gaps.len() > 1 && mean.abs() >= 2.0 * (squares / (n * (n - 1.0))).sqrt()
    }
}

/// Returns what a reader must know about the terms of exit of a rule set, beside the present ones.
pub(crate) fn exit_caveats(present: &Scenario, other: &Scenario) -> Vec<&'static str> {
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

/// Returns whether both rule sets let a member withdraw a notice to leave, but not for equally long.
pub(crate) fn differ_in_time_to_retract(sets: [&Scenario; 2]) -> bool {
    let [one, other] = sets.map(|set| &set.organisation.exit.notice);
    one.length != other.length && one.retractable && other.retractable
}

impl SidePower {
    /// Returns `54 % if they always take part`; `None` if that adds little under a rule set.
    pub fn describe_full_turnout(&self, set: usize) -> Option<String> {
        let share = whole_percent(self.by_rule_set[set].stop_share_full_turnout?);
        let who = if self.side.members > 1 { "they always take" } else { "it always takes" };
        Some(format!("{share} if {who} part"))
    }

    fn rank_of_stop(&self, set: usize) -> Rank {
        let [now, then] = [0, set].map(|set| &self.by_rule_set[set]);
        let shift = distance(now.stop_share, then.stop_share);
        if shift >= LARGE_SHIFT {
            return Rank::LargeStop;
        }

        // A side that hardly reads can still lose a right.
        let is_latent = distance(now.most_stopped(), then.most_stopped()) >= LARGE_SHIFT;
        if is_latent || shift >= MIN_SHIFT && now.stops_clearly_unlike(then) {
            Rank::SmallStop
        } else {
            Rank::Unchanged
        }
    }

    fn stop_line(&self) -> PowerLine {
        let level = |(set, figures): (usize, &SideFigures)| PowerLevel {
            full_turnout: figures.stop_share_full_turnout,
            note: self.describe_full_turnout(set).unwrap_or_default(),
            rank: self.rank_of_stop(set),
            ..PowerLevel::of_share(figures.stop_share)
        };
        PowerLine {
            measure: Measure::StopShare,
            label: format!("spending the {} can stop", self.side.name),
            by_rule_set: self.by_rule_set.iter().enumerate().map(level).collect(),
            rows: Vec::new(),
            subject: PowerSubject::Side(self.side.role),
        }
    }

    /// Returns the released line on what notice on day 1 withdraws.
    fn leave_line(&self, sets: &[&Scenario]) -> Option<PowerLine> {
        let mut by_rule_set = Vec::new();
        for (set, figures) in sets.iter().zip(&self.by_rule_set) {
            let sum = Quantity::of(id::MONEY_PAID_IN, set).level(figures.leave_money?, None);
            let text = format!("{sum} ({})", whole_percent(figures.leave_share?));
            by_rule_set.push(PowerLevel::new(figures.leave_share, text));
        }

        Some(PowerLine {
            measure: Measure::LeaveShare,
            label: format!("money the {} can {} on day 1", self.side.name, leaving_verb(sets)),
            by_rule_set,
            rows: Vec::new(),
            subject: PowerSubject::Side(self.side.role),
        })
    }

    /// Returns the line on what it withdraws if it decides to leave on an ordinary day.
    pub(super) fn withdraw_line(&self, sets: &[&Scenario]) -> Option<PowerLine> {
        let name = &self.side.name;
        let verb = leaving_verb(sets);
        let sum = |set: usize| {
            let money = self.by_rule_set[set].withdraw_money?;
            Some(Quantity::of(id::MONEY_PAID_IN, sets[set]).level(money, None))
        };

        let mut by_rule_set = Vec::new();
        for (set, figures) in self.by_rule_set.iter().enumerate() {
            let [now, then] = [sum(0)?, sum(set)?];
            let text = format!("{then} ({})", whole_percent(figures.withdraw_share?));
            let mut level = PowerLevel::new(figures.withdraw_share, text);
            level.sentence = format!(
                "By deciding to leave {}, the {name} could {verb} {then} (now {now})",
                describe_time_to_decide(sets[0])
            );

            let [old, new] = [0, set].map(|set| &sets[set].organisation.exit);
            let shift = distance(self.by_rule_set[0].withdraw_share, figures.withdraw_share);
            if old != new || shift >= LARGE_SHIFT {
                level.rank = if now == then { Rank::Equal } else { Rank::Leaving };
            }
            // Leaving can cost the same, although it binds for longer.
            if now == then && old.notice.length != new.notice.length {
                level.rank = Rank::Leaving;
                level.sentence = format!(
                    "After giving notice, the {name} would stay bound for {} (now {})",
                    describe_notice(sets[set]),
                    describe_notice(sets[0])
                );
            }
            level.caveats.extend(exit_caveats(sets[0], sets[set]).into_iter().map(str::to_owned));
            by_rule_set.push(level);
        }

        let label = format!("money the {name} can {verb}");
        Some(PowerLine {
            measure: Measure::WithdrawShare,
            label,
            by_rule_set,
            rows: Vec::new(),
            subject: PowerSubject::Side(self.side.role),
        })
    }

    /// Says what it can do under a single rule set, to follow its name.
    fn describe_options(&self, scenario: &Scenario, is_first: bool) -> Option<String> {
        let figures = &self.by_rule_set[0];
        let of_what = if is_first { " of the spending" } else { "" };
        let mut text = format!("can stop {}{of_what}", whole_percent(figures.stop_share?));
        text.extend(self.describe_full_turnout(0).map(|more| format!(" ({more})")));

        text.extend(self.describe_leaving(scenario).map(|more| format!(", or {more}")));
        Some(text)
    }

    /// Says what leaving does under a single rule set, to follow "can".
    pub fn describe_leaving(&self, scenario: &Scenario) -> Option<String> {
        let share = whole_percent(self.by_rule_set[0].withdraw_share?);
        let mut text = format!("{} {share} of the money", leaving_verb(&[scenario]));

        // Dues weigh more in a longer run.
        if !has_refund(scenario) {
            text += &format!(" of {}", duration_words(scenario.clock.days(scenario.horizon)));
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

/// Returns the notice to leave in whole days, as bylaws state it.
fn describe_notice(scenario: &Scenario) -> String {
    let days = scenario.clock.days(scenario.organisation.exit.notice.length);
    counted(days.round() as u32, "day")
}

fn has_refund(scenario: &Scenario) -> bool {
    scenario.organisation.exit.takes != Takes::Nothing
}

/// Returns what leaving does with the money under these rule sets.
pub fn leaving_verb(sets: &[&Scenario]) -> &'static str {
    if sets.iter().any(|set| has_refund(set)) { "withdraw" } else { "withhold" }
}

fn outlasts_the_run(scenario: &Scenario) -> bool {
    let exit = &scenario.organisation.exit;
    let last_decision = (days_to_decide(scenario) / scenario.clock.days_per_tick()) as u32;
    exit.lock_up.0.max(last_decision.saturating_sub(1)).saturating_add(exit.notice.length.0)
        >= scenario.horizon.0
}

pub(super) fn lines(sets: &[&Scenario], sides: &[SidePower]) -> Vec<PowerLine> {
    let is_measured = |it: &&SidePower| it.by_rule_set.iter().any(|it| it.stop_share.is_some());
    let mut lines = Vec::new();
    for power in sides.iter().filter(is_measured) {
        let mut line = power.stop_line();
        let offices = power.side.describe_offices(sets);
        for level in &mut line.by_rule_set {
            level.caveats.extend(offices.clone());
            level.caveats.extend(describe_blocked_budgets(sets).map(str::to_owned));
        }
        lines.push(line);
    }

    let funders = sides.iter().find(|it| it.side.role == SideRole::Funders);
    lines.extend(funders.and_then(|it| it.leave_line(sets)));
    lines
}

/// Says what the first sides of a rank could stop under a rule set, without a full stop.
pub(super) fn describe_stops(sides: &[SidePower], set: usize, rank: Rank) -> String {
    let moved = sides.iter().filter(|side| side.rank_of_stop(set) == rank);

    let mut text = "In a dispute".to_owned();
    for (at, side) in moved.take(MAX_SIDES_IN_SENTENCE).enumerate() {
        let name = &side.side.name;
        let levels = side.stop_line().by_rule_set;
        let [now, then] = [0, set].map(|set| levels[set].describe_range());
        text += &if at == 0 {
            format!(", the {name} could stop {then} of all spending (now {now})")
        } else {
            format!(", and the {name} {then} (now {now})")
        };
    }
    text
}

impl Rights {
    /// Says what the sides of a single rule set can do, or else who has most voting power.
    pub fn describe(&self, scenario: &Scenario, table: &Authority) -> Option<String> {
        self.describe_dispute(scenario)
            .or_else(|| self.voting_power.describe_strongest(table.scope_in_words()))
    }

    /// Says what the two main sides of a single rule set can do, without a last full stop; `None` if it
    /// has no sides.
    pub fn describe_dispute(&self, scenario: &Scenario) -> Option<String> {
        let mut sentences = Vec::new();
        for power in self.sides.iter().filter(|it| it.side.refuses).take(MAX_SIDES_IN_SENTENCE) {
            let is_first = sentences.is_empty();
            let start = if is_first { "In a dispute, the" } else { "The" };
            let alone = if power.side.role == SideRole::Lead { " alone" } else { "" };
            if let Some(options) = power.describe_options(scenario, is_first) {
                sentences.push(format!("{start} {}{alone} {options}", power.side.name));
            }
        }
        (!sentences.is_empty()).then(|| sentences.join(". "))
    }
}
