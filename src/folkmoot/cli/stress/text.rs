//! The wording that all output of `stress` shares, and the details on attacks and on the search
//! that `--all` adds.

use super::tables::{INVALID_PLAN, named_attacks};
use crate::cli::Output;
use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::trace_text::wrapped_after;
use crate::report::stress::{Attacks, StressReport};
use folkmoot_analysis::stress::words::{Wording, plan_text};
use folkmoot_analysis::stress::{
    Attack, Coalition, Goal, Row, SearchOptions, StageBound, Vulnerabilities,
};
use folkmoot_base::format::{self, percent, short};
use folkmoot_base::text::{capital, count, number};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::list;

/// The context for rendering a stress report as text and plots.
pub(crate) struct Renderer<'a> {
    pub scenario: &'a Scenario,
    pub terms: &'a SearchOptions,
    pub folder: &'a std::path::Path,
    /// The command that reproduces the report.
    pub command: &'a str,
    /// The reproducing command without the scenario's folder, as printed on plots.
    pub plot_command: &'a str,
    /// The simulated habits, which are printed after "Check against your minutes.".
    pub habits: &'a folkmoot_analysis::fit::Habits,
    pub json: bool,
    /// Whether everything is printed, not one screen.
    pub all: bool,
}

impl<'a> Renderer<'a> {
    pub(super) fn words(&self) -> Wording<'a> {
        Wording { scenario: self.scenario, terms: self.terms }
    }

    /// Returns the report as JSON, or `text` followed by the command that reproduces it.
    pub(super) fn report_output(
        &self,
        report: &StressReport<impl serde::Serialize>,
        text: String,
    ) -> Output<'a> {
        let footer = format!("To reproduce: {}\n", self.command);
        Output::new(self.json, || text + &footer, || report)
    }

    /// Describes every attack in full, with the cheapest success and the scenario's own plan.
    pub(super) fn render_attack_details(&self, found: &Vulnerabilities) -> String {
        let mut text = String::new();
        for (stem, attack) in named_attacks(found) {
            let opening = match stem.as_str() {
                "best-try" => "best attempt".to_owned(),
                "own" => "the scenario's own plan".to_owned(),
                "cheapest" => format!(
                    "the cheapest way for an outsider to {}",
                    describe_success(self.terms.goal, found.threshold)
                ),
                numbered => numbered.replace('-', " "),
            };
            text += &format!("\n{}", self.describe_attack(&format!("{opening}: "), attack, &stem));
        }
        text
    }

    /// Describes who attacks, how, at what cost and when it is noticed, with the commands that show
    /// it.
    fn describe_attack(&self, opening: &str, attack: &Attack, stem: &str) -> String {
        // Members who pay themselves buy nobody, and an outsider's prices would make their theft
        // look unprofitable.
        let is_priced = self.terms.goal != Goal::Money
            || self.terms.budget.is_some()
            || attack.row == Row::Stranger
            || stem == "cheapest";
        let outcome = if is_priced {
            self.words().describe_outcome(attack)
        } else {
            self.words().describe_damage_with_interval(attack)
        };

        let mut text = format!(
            "{opening}{} {outcome}, with success in {} of runs",
            attack.ring,
            percent(attack.success.mean)
        );
        let doubters = attack
            .first_to_doubt
            .as_ref()
            .map_or_else(String::new, |who| format!(" (mostly from the {who})"));
        let firsts = [
            (attack.first_doubt_day, "concerns are raised", doubters.as_str()),
            (attack.first_theft_day, "the first money is stolen", ""),
            (attack.first_discovery_day, "a theft is discovered", ""),
        ];
        let mut firsts: Vec<_> = firsts
            .into_iter()
            .filter_map(|(day, what, who)| Some((day? as u64, what, who)))
            .collect();
        firsts.sort_by_key(|(day, ..)| *day);
        if !firsts.is_empty() {
            let firsts: Vec<String> = firsts
                .into_iter()
                .map(|(day, what, who)| format!("{what} by day {day}{who}"))
                .collect();
            text += &format!("; in half of the runs {}", list(&firsts));
        }
        let [paid, made] = attack.requests;
        if made > 0.0 && attack.first_doubt_day.is_none() {
            text += "; in most runs nobody raises concerns";
        }
        text += &format!(". {}", capital(&plan_text(attack)));
        if made > 0.0 {
            text += &format!(
                " Dishonest proposals per run: {} submitted, {} paid.",
                short(made),
                short(paid)
            );
        }
        let [struck, raised] = attack.objections;
        if raised >= 1.0 && 3.0 * struck > raised {
            text += &format!(
                " Objections have little effect: {} of them are dismissed.",
                percent(struck / raised)
            );
        }
        if attack.bribes.is_some_and(|taken| taken < 0.1) {
            text += " Almost nobody accepts the bribe; offering it only exposes the theft.";
        }
        paragraph(&capital(&text), "") + &self.replay_commands(attack, stem)
    }

    pub(super) fn replay_commands(&self, attack: &Attack, stem: &str) -> String {
        let on = |verb: &str| {
            Line::new(verb).words([self.folder.join(format!("{stem}.toml")).display()])
        };
        let days = self.scenario.clock.days(self.scenario.horizon);
        let end = attack.first_theft_day.map(|day| day.floor() + 30.0).filter(|day| *day < days);
        let trace =
            on("trace").option("--replicate", [attack.typical_replicate]).option("--to", end);
        let run = on("run").option("--replicates", [attack.runs[0].len()]);
        format!("  Trace:    {}\n  Replay:   {}\n", trace.0, run.0)
    }

    /// Lists the cost of buying each stage, the assumptions, and what was not tried.
    pub(super) fn render_caveats(&self, report: &StressReport<Attacks>) -> String {
        let Attacks { attacks: found, bounds, .. } = &report.findings;
        let row = |bound: &StageBound| {
            let cell = |coalition: Option<Coalition>| match coalition {
                None => "not decided by seats".to_owned(),
                Some(Coalition { seats: 0, .. }) => "passes by default".to_owned(),
                Some(Coalition { tokens: Some(share), price, is_elected, .. }) => {
                    format!(
                        "{} of tokens{}, {}",
                        percent(share),
                        if is_elected { " to elect" } else { "" },
                        self.words().approx(price)
                    )
                }
                Some(Coalition { seats, price, .. }) => {
                    format!(
                        "{} of {}, {}",
                        count(seats),
                        count(bound.seats),
                        self.words().approx(price)
                    )
                }
            };
            let [kind, stage] = [&bound.kind, &bound.stage].map(|name| self.scenario.called(name));
            vec![format!("  {kind}: {stage}"), cell(bound.against_all), cell(bound.unopposed)]
        };

        let head =
            header_row("Cost of buying a stage,if all others oppose,if nobody else takes part");
        let text =
            format!("\n{}\n", aligned_table(std::iter::once(head).chain(bounds.iter().map(row))));

        let prices = &self.scenario.organisation.prices;
        let funds = prices.base(Money((found.funds * Money::MAJOR as f64) as u64));
        let [insider, request, bribe] = [prices.insider, prices.request, prices.bribe]
            .map(|price| self.words().approx(price.of(funds).major()));
        let unpunished = if self.scenario.organisation.sanctions.is_some() {
            "The adversary's gain is net of recovered money and of `prices.dismissal`."
        } else {
            "Under the current rules, thieves remain members and keep the stolen money."
        };
        let assumed = format!(
            "Assumed costs (see `[prices]`): a member costs {insider}, a proposal {request}, and a bribe about {bribe}. {unpunished} \
             What members notice depends on their `attention` and `context`: rerun a plan with other values \
             before you rely on the result."
        );

        let mut not_tried = format!(
            "{} runs in all. Each figure rests on {} runs that the search did not use; 95 % intervals are in brackets.",
            format::count(report.runs),
            self.terms.replicates
        );
        if report.invalid_plans.count > 0 {
            not_tried += &format!(
                " The rules refused {}; `{INVALID_PLAN}` is the first.",
                format::count_of(report.invalid_plans.count, "plan")
            );
        }
        let unpaid = self.scenario.kinds.iter().filter(|kind| kind.moves_money && !kind.pays_out);
        let unpaid: Vec<_> = unpaid.map(|kind| format!("`{}`", kind.name)).collect();
        if !unpaid.is_empty() && self.terms.goal.is_theft() {
            not_tried += &format!(
                " Nobody is paid by {}, so no theft was tried there; `moves_money = true` allows it.",
                list(&unpaid)
            );
        }
        if !found.moves_not_tried.is_empty() {
            not_tried += &format!(
                " Moves excluded or not applicable: {}.",
                found.moves_not_tried.join(", ")
            );
        }

        not_tried += &format!(" Not tried: {}.", not_simulated(self.scenario, self.terms));
        text + &paragraph(&assumed, "") + &paragraph(&not_tried, "")
    }
}

/// Lists the attacks on a scenario that a search leaves out.
pub(crate) fn not_simulated(scenario: &Scenario, terms: &SearchOptions) -> String {
    let moves = (!terms.moves.is_empty()).then_some("the moves that `--moves` leaves out");
    let other_goal = if terms.goal.is_theft() {
        "halting the work (`--goal standstill`)"
    } else {
        "theft (`--goal money`)"
    };
    let amends =
        scenario.changes.iter().any(|change| change.proposed.is_some() && !change.is_attack);
    let amendments = if amends { "amendments of more than one rule" } else { "amending the rules" };
    let is_closed = scenario.groups.iter().all(|group| group.membership.joins.is_none());
    let terms_of_office = scenario.bodies.iter().filter_map(|body| Some(body.elected?.term));
    let is_late = terms_of_office.max().is_some_and(|term| term >= scenario.horizon);
    let all = [
        moves,
        Some(other_goal),
        Some("blocs (`--goal tactics`)"),
        Some(amendments),
        is_closed.then_some("joining in order to vote"),
        is_late.then_some("winning an election after the end of the run"),
        Some("theft without a proposal"),
    ];
    all.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

/// Says what an attack must do to succeed: `take more than 10 % of the money`.
pub(crate) fn describe_success(goal: Goal, threshold: f64) -> String {
    let share = number(100.0 * threshold);
    match goal {
        Goal::Money => format!("take more than {share} % of the money"),
        Goal::Harm => "get a dishonest proposal paid".to_owned(),
        Goal::Control => format!("decide more than {share} % of other members' proposals"),
        Goal::Standstill => format!("stop more than {share} % of the good work"),
    }
}

/// Wraps a text after a mark or a margin, with later lines indented to match.
pub(crate) fn paragraph(text: &str, mark: &str) -> String {
    wrapped_after(mark, text.trim_start(), &" ".repeat(mark.chars().count()))
}
