//! Text output of `stress`: the attacks found and the limits of the search.

use crate::cli::Output;
use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::trace_text::wrapped_after;
use crate::report::stress::StressReport;
use crate::scenario::Scenario;
use crate::story::words::list;
use crate::stress::{
    Attack, Coalition, Goal, Mean, SearchOptions, StageBound, Vulnerabilities,
    has_changes_or_open_groups, two_digits,
};
use crate::text::{capital, count, number};
use crate::units::Money;
use folkmoot_base::format::{self, percent, short};

/// The context for rendering a stress report as text and plots.
pub(crate) struct Renderer<'a> {
    pub scenario: &'a Scenario,
    pub terms: &'a SearchOptions,
    pub folder: &'a std::path::Path,
    /// The command that reproduces the report.
    pub command: &'a str,
    /// That command without the scenario's folder, as printed on plots.
    pub plot_command: &'a str,
    pub json: bool,
}

impl<'a> Renderer<'a> {
    /// Returns the report as JSON, or `text` followed by the command that reproduces it.
    pub(super) fn report_output(
        &self,
        report: &StressReport<impl serde::Serialize>,
        text: String,
    ) -> Output<'a> {
        let footer = format!(
            "\n{} runs in total. To reproduce: {}\n",
            format::count(report.runs),
            self.command
        );
        Output::new(self.json, || text + &footer, || report)
    }

    /// Describes an attack that was found early.
    pub(super) fn render_preview(&self, attack: &Attack) -> String {
        let (who, outcome, how) =
            (&attack.who, self.describe_outcome(attack), capital(&plan_text(attack)));
        paragraph(
            &format!(
                "First attack found: {who} can {outcome}. {how} The search for better ones continues."
            ),
            "",
        )
    }

    /// Describes the worst attack, lists all attacks in a table, and gives the cheapest success.
    pub(super) fn render_attacks(&self, found: &Vulnerabilities, n_runs: u64) -> String {
        let days = self.scenario.clock.days(self.scenario.horizon);
        let budget = self.terms.budget.map_or_else(String::new, |most| {
            format!(", adversary's budget {}", self.fmt_money(most))
        });
        let mut text = format!(
            "{} over {days} days, {} at stake{budget}\n\n",
            self.scenario.name,
            self.approx(found.funds)
        );
        let none = if self.terms.goal == Goal::Money {
            "makes a significant profit"
        } else {
            "succeeds in over 5 % of runs"
        };
        text += &match (found.holes.first(), &found.best_try) {
            (Some(worst), _) => self.describe_attack("", worst, "attack-1") + "\n" + &self.attack_table(found),
            (None, Some(best)) => {
                self.describe_attack(&format!("No attack was found that {none}. Best attempt: "), best, "best-try")
            }
            (None, None) if self.terms.goal.is_theft() && self.scenario.kinds.iter().all(|kind| !kind.pays_out) => {
                "No theft was tried, because no kind of decision pays anybody.\n".to_owned()
            }
            (None, None) => {
                "No damaging attack was found. This does not prove that the rules are safe: see the costs below.\n".to_owned()
            }
        };
        text += "\n";
        if let Some(cheapest) = &found.cheapest {
            let (price, often) =
                (self.describe_attack_cost(cheapest), with_interval(cheapest.success, " of runs"));
            let success = describe_success(self.terms.goal, found.threshold);
            let (who, how) = (capital(&cheapest.who), plan_text(cheapest));
            let cost = format!(
                "The cheapest way to {success} costs {price} per attempt and succeeds in {often}."
            );
            text += &paragraph(&format!("{cost} {who}: {how}"), "");
            text += &self.replay_commands(cheapest, "cheapest");
        }
        if let Some(own) = &found.own {
            text += &paragraph(
                &format!(
                    "With the scenario's own plan, {} can {}.",
                    own.who,
                    self.describe_outcome(own)
                ),
                "",
            );
        }
        let (runs, each) = (format::count(n_runs), self.terms.replicates);
        let mut basis = format!(
            "{runs} runs. Each figure is based on {each} held-out runs; 95 % intervals in brackets."
        );
        if !found.holes.is_empty() {
            basis += &format!(
                " An attack succeeds if the insiders {}.",
                describe_success(self.terms.goal, found.threshold)
            );
        }
        text + &paragraph(&basis, "")
    }

    /// Describes who attacks, how, at what cost and when it is noticed, with the commands that show
    /// it.
    fn describe_attack(&self, opening: &str, attack: &Attack, stem: &str) -> String {
        let mut text = format!("{opening}{} can {}", attack.who, self.describe_outcome(attack));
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

    fn attack_table(&self, found: &Vulnerabilities) -> String {
        let day = |day: Option<f64>| {
            day.map_or_else(
                || "usually never".to_owned(),
                |day| format!("day {}", number(day.floor())),
            )
        };
        let row = |(attack, n): (&Attack, usize)| {
            let (damage, price) =
                (with_interval(attack.damage, ""), self.approx(attack.price.mean));
            vec![
                n.to_string(),
                damage,
                price,
                percent(attack.success.mean),
                day(attack.first_discovery_day),
                attack.who.clone(),
            ]
        };
        let head = header_row(&format!(
            "attack,{},cost,success rate,discovered,insiders",
            verb(self.terms.goal)
        ));
        // For harm, the success rate equals the damage. Without theft, there is nothing to
        // discover.
        let omitted = match self.terms.goal {
            Goal::Money => 0..0,
            Goal::Harm => 3..4,
            Goal::Control | Goal::Standstill => 4..5,
        };
        let rows = std::iter::once(head).chain(found.holes.iter().zip(1..).map(row));
        let table =
            aligned_table(rows.map(|row| [&row[..omitted.start], &row[omitted.end..]].concat()));
        let plans =
            found.holes.iter().map(|attack| paragraph(&capital(&plan_text(attack)), "      "));
        let plans = [String::new(), String::new()].into_iter().chain(plans.skip(1));
        table.lines().zip(plans).map(|(line, plan)| format!("{line}\n{plan}")).collect()
    }

    /// Lists the cost of buying each stage, the assumptions, and what was not tried.
    pub(super) fn render_caveats(&self, found: &Vulnerabilities, bounds: &[StageBound]) -> String {
        let row = |bound: &StageBound| {
            let cell = |coalition: Option<Coalition>| match coalition {
                None => "not decided by seats".to_owned(),
                Some(Coalition { seats: 0, .. }) => "passes by default".to_owned(),
                Some(Coalition { tokens: Some(share), price, .. }) => {
                    format!("{} of tokens, {}", percent(share), self.approx(price))
                }
                Some(Coalition { seats, price, .. }) => {
                    format!("{} of {}, {}", count(seats), count(bound.seats), self.approx(price))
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
            .map(|price| self.approx(price.of(funds).major()));
        let but = if prices.groups.is_empty() { "" } else { " (different in some groups)" };
        let unpunished = if self.scenario.organisation.sanctions.is_some() {
            "The adversary's gain is net of recovered money and of `prices.dismissal`."
        } else {
            "Under the current rules, thieves remain members and keep the stolen money."
        };
        let assumed = format!(
            "Assumptions (see `[prices]`): any member can be recruited for {insider}{but} plus their own stake, a proposal \
             costs {request}, and a bribe about {bribe}. {unpunished} \
             What members notice depends on their `attention` and `context`: rerun a plan with other values \
             before you rely on the result."
        );
        let [run, all] = found.openings.map(format::count);
        let mut not_tried = format!("Not tried: {}.", not_simulated(self.scenario));
        let unpaid = self.scenario.kinds.iter().filter(|kind| kind.moves_money && !kind.pays_out);
        let unpaid = Vec::from_iter(unpaid.map(|kind| format!("`{}`", kind.name)));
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
        if run != all {
            not_tried += &format!(
                " {run} of {all} starting plans were simulated; raise `--search-runs` to try more."
            );
        }
        text + &paragraph(&assumed, "")
            + &paragraph(&format!("{not_tried} A better attack may exist."), "")
    }

    /// `take 76 % of the money (74 to 77) for €140 000`.
    pub(super) fn describe_outcome(&self, attack: &Attack) -> String {
        let outcome = match self.terms.goal {
            Goal::Money => format!("take {}", with_interval(attack.damage, " of the money")),
            Goal::Harm => format!(
                "get a dishonest proposal paid in {}",
                with_interval(attack.damage, " of runs")
            ),
            Goal::Control => {
                format!("decide {}", with_interval(attack.damage, " of other members' proposals"))
            }
            Goal::Standstill => {
                format!("stop {}", with_interval(attack.damage, " of the good work"))
            }
        };
        let recovered = if attack.recovered > 0.0 {
            format!(" ({} is later recovered)", self.approx(attack.recovered))
        } else {
            String::new()
        };
        format!("{outcome} by spending {}{recovered}", self.describe_attack_cost(attack))
    }

    /// With what has to be laid out, where much of that comes back.
    fn describe_attack_cost(&self, attack: &Attack) -> String {
        let price = self.approx(attack.price.mean);
        if attack.outlay > 1.2 * attack.price.mean {
            format!("{price} ({} up front)", self.approx(attack.outlay))
        } else {
            price
        }
    }

    /// An amount with two digits.
    pub(super) fn approx(&self, major: f64) -> String {
        self.fmt_money(Money(two_digits(major * Money::MAJOR as f64)))
    }

    pub(super) fn fmt_money(&self, amount: Money) -> String {
        format::money(&self.scenario.currency, amount)
    }
}

/// Lists the attacks that no plan against a scenario can express.
pub(crate) fn not_simulated(scenario: &Scenario) -> String {
    let changes = if has_changes_or_open_groups(scenario) {
        "amendments that add a rule"
    } else {
        "amending the rules, emergency powers, joining in order to vote"
    };
    format!(
        "{changes}, winning elections or delegates, theft without a proposal, several kinds of decision at once, dozens of \
         proposals per day"
    )
}

/// The plan as a sentence.
pub(crate) fn plan_text(attack: &Attack) -> String {
    let way = attack
        .through
        .as_ref()
        .map_or_else(String::new, |kind| format!("using {kind} proposals, "));
    let moves = if attack.moves.iter().any(|step| step.contains(" and ")) {
        attack.moves.join("; ")
    } else {
        list(&attack.moves)
    };
    format!("{way}the adversary {moves}.")
}

/// `take more than 10 % of the money`.
pub(crate) fn describe_success(goal: Goal, threshold: f64) -> String {
    let share = number(100.0 * threshold);
    match goal {
        Goal::Money => format!("take more than {share} % of the money"),
        Goal::Harm => "get a dishonest proposal paid".to_owned(),
        Goal::Control => format!("decide more than {share} % of other members' proposals"),
        Goal::Standstill => format!("stop more than {share} % of the good work"),
    }
}

/// What a plan does, before a share.
pub(crate) fn verb(goal: Goal) -> &'static str {
    match goal {
        Goal::Money => "takes",
        Goal::Harm => "succeeds in",
        Goal::Control => "decides",
        Goal::Standstill => "stops",
    }
}

/// `76 % of the money (74 to 77)`.
pub(crate) fn with_interval(share: Mean, of: &str) -> String {
    let [low, high] = [share.low, share.high].map(|end| short(100.0 * end));
    format!(
        "{}{of}{}",
        percent(share.mean),
        if low == high { String::new() } else { format!(" ({low} to {high})") }
    )
}

/// A text broken into lines behind a mark or a margin, never within a number.
pub(crate) fn paragraph(text: &str, mark: &str) -> String {
    wrapped_after(mark, text.trim_start(), &" ".repeat(mark.len()))
}
