//! `folkmoot stress`: what dishonest members and a stranger can take, and which change helps most.
//!
//! The searches are in `folkmoot_analysis::stress`; this folder drives them and lays out their
//! results. Start with `run` below, which picks one of three modes:
//!
//! - By default, `steps` searches for attacks and then for *remedies*: changes of the rules that
//!   lower the damage. `screen` makes the screen, the page and the plot from one `Summary`. `text`
//!   and `changes` add the details of `--all`.
//! - With `--gate`, a file of limits on damage is checked. `gate` renders the verdicts and sets the
//!   exit code.
//! - With `--goal tactics`, there is no adversary. `tactics` reports what voting blocs can gain.
//!
//! Every mode runs in a `session`, which owns the result folder and a *journal*: the checkpoint
//! from which an interrupted search resumes. It resumes only with the same scenario, options and
//! model version, and is removed once the results are written.
//!
//! `tables` writes the CSV files, and each attack as a scenario that `run` and `trace` can replay.
//! `steps` saves the report after each answer, so an interruption leaves the report so far.

mod changes;
mod gate;

mod screen;
mod session;
mod steps;
mod tables;
pub(crate) mod tactics;
mod text;

use super::command_line::Line;

use super::scenario::{self, EditOptions};
use super::{Failure, habits_text};
use crate::report::stress::check_limits;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_scenario_file::attack::MOVES;
use indicatif::ProgressBar;
use session::Session;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use folkmoot_analysis::stress::{Gate, Goal, PlanEvaluator, SearchOptions};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{MOST_MONEY, Scenario, has_two_meanings, unambiguous_form};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use steps::Steps;
use text::Renderer;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot stress partnership.toml --replicates 40   who can pay, and the controls
  folkmoot stress partnership.toml --search-runs 1500 --no-mitigations \\
      --goal standstill --out standstill
  folkmoot stress partnership.toml --search-runs 1500 --no-mitigations --out capped \\
      --budget 50000 --set 'prices.insider={ sum = 20_000 }'
  folkmoot new scarce_money
  folkmoot stress scarce_money.toml --goal tactics --replicates 40   what blocs can gain
  folkmoot new limits
  folkmoot stress partnership.toml --search-runs 1500 --gate limits.toml   exit code 4: not met

For money, it reads from the rules who can pay with nobody else's approval, counts what each missing
control would change, and recommends one. Run it on remedy.toml to get the next. Deception and a
stranger who buys votes or joins are simulated. Thieves try every kind of decision that pays for
work or purchases, has `moves_money = true`, or is named by `adversary.kind`. A theft that does not
follow from the rules can be left out if as few people already take about as much in another way.

A control is too costly if it loses over a tenth of the useful work, or if the shares of good
requests stopped, of requests undecided and of requests unpaid together rise by over ten points. Its
wait is that of the requests on the weak ways, and \"Good work stopped\" is
good_blocked_by_money_share. With --budget or another goal, the remedy is chosen by simulation
instead, and can also be a limit for a kind of decision, an audit, instalments or an appeal. An
audit is assumed to cost 2 % of the spending.

--search-runs adds a wider search, whose requests need not be believable, so it can report larger
thefts. That is the default with --budget, --gate and the goals harm, control and standstill.
Each answer is saved when it is known, so an interruption leaves the report so far.

Goals, and what counts as a successful attack:
  money       more than `captured.drained_above` of all money is stolen (10 % if that is not set)
  harm        one dishonest proposal is paid
  control     the insiders are decisive in most decisions on other members' proposals
  standstill  most of the good work that is normally done is prevented

`--goal tactics` has no adversary. It tries groups as blocs that trade votes, oppose others or stay
away, and reports what each can gain, at whose cost, which rule stops it, and what its refusal would
cost. It writes tactics.csv, a plot, and each row as a scenario.
A gain is a percentage of the groups' benefit (benefit_GROUP) when everybody votes sincerely. Under
a remedy another bloc may gain, so run it on remedy-1.toml too. The report has these parts:
  tactics that pay  The bloc gains, and another group loses.
  advice            The bloc gains, and nobody loses.
  reply             The other groups' best tactic against the tactic that pays most.
  remedy            A change of one rule that at least halves what the other groups lose to a
                    tactic, even after the bloc adapts. Under sincere voting, it may cost the bloc
                    and the useful work no more than half of that loss, as a percentage.
  threats           What a bloc and the other groups would each lose if the bloc opposed every
                    request but its own.

The scenario needs no adversary. `[prices]` matters only for a stranger, --budget and --gate.
Reported figures come from held-out runs, which the search did not use. The result folder contains:
  stress.html, plots/loss   the page to hand over, and its plot
  remedy.toml               the scenario with the recommended remedy
  line-N.toml               a scenario with the plan of each theft, for `run` and `trace`; `run`
                            reproduces the theft's figures
  remedy-line-N.toml        the same with the remedy
  attack-N.toml             a scenario with each plan of `attacks.holes`
  remedy-attack-N.toml      the best plans against the remedy
  cheapest.toml             the plan that costs the attacker least per successful run
  best-try.toml             if `attacks.holes` is empty, a stranger's attempt that does not pay
  own.toml                  the scenario's own `[adversary]`
  failed-plan.toml          the first plan whose simulation failed
  invalid-plan.toml         with --all, the first plan that was invalid under the rules
  lines.csv                 the thefts
  attacks.csv, changes.csv  the attacks, and the remedies

The file for --gate contains one or more limits:
  [[limit]]                 # an adversary with 50 000 steals over 5 % in fewer than 1 run in 20
  budget        = 50_000
  damage_above  = \"5%\"
  in_fewer_than = \"1/20\"    # optional: goal = \"harm\"
For each `[[limit]]`, `stress` searches for the plan that most often exceeds `damage_above`. The
limit holds only if the whole 95 % interval of that frequency is below `in_fewer_than`. Because a
slightly better plan may exist, that must still be true if `damage_above` is multiplied by 0.98. A
limit against which no attack could be tried, as when no decision pays anybody, is `untested` and
does not hold. In the repository, scenarios/gate has an example, and scenarios/gate/workflow.yml
runs it on GitHub.

With --json: {scenario, seed, model_version, terms, runs} and {attacks, bounds, remedies},
or {limits}, or {tactics, advice, best_try, reply, threats, n_blocs};
on failure {error: {place, found, expected, hint}}.
  attacks.lines     The thefts that the report lists. One of the basis `rules` or `silence` has
                    `rings`, with an entry for each kind of decision and range of costs that it
                    uses: {kind, cost_above, cost_at_most, is_referred, asking_body, seats}. The
                    costs are in whole units of the currency, and null for no bound. `is_referred`
                    says whether the requests exceed a body's limit, and so go to a further step.
                    `asking_body` is the body through which the ring asks, and null if the rules are
                    the same whichever body asks. `seats` says how many of the ring sit in each
                    body.
  attacks.holes     Up to four plans: the best of one member, of two, of three or more, and of a
                    stranger. A larger ring's plan is omitted unless it does a tenth more damage
                    than a smaller ring's, and a stranger's unless it is worth its price.
  attacks.worst     The most damaging of these plans, so it can take less than the largest theft in
                    `attacks.lines`. If there is none, a stranger's attempt that is not worth its
                    price, or null.
  remedies.changes  The controls, in the order of the screen. Each has `is_recommended`, and an
                    `effect` with `people_needed`, `can_take`, `wait_days`, `is_enough` and
                    `is_too_costly`. A control is enough if neither two people nor as many as are
                    needed today can then take over a tenth of the money.

Exit codes: 0 success, whether or not attacks were found; 1 failure; 2 invalid input;
4 a limit is broken, or not shown to hold; 130 interrupted (continue with `--resume`).";

/// This command's help for `--honest`. The shared help says that nobody is dishonest, but the
/// search adds attacks of its own.
const HONEST_HELP: &str =
    "Remove the scenario's own attack plan; the search still tries its attacks";

/// Find what dishonest members, a stranger or voting blocs can take, and the rule change that helps
/// most
#[derive(clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("honest", |arg| arg.help(HONEST_HELP)))]
pub(crate) struct Args {
    /// The scenario file
    scenario: PathBuf,
    /// The adversary's goal; or `tactics`, for what groups can gain without breaking a rule
    #[arg(long, default_value = "money", value_parser = goal_parser())]
    goal: Aim,
    /// The most that the adversary may spend [default: no limit]
    #[arg(long, value_name = "SUM", value_parser = parse_amount)]
    budget: Option<Money>,
    /// The moves that the adversary may use [default: all]
    #[arg(long, value_name = "MOVE,...", value_delimiter = ',', value_parser = PossibleValuesParser::new(MOVES))]
    moves: Vec<String>,
    /// Runs of the search for further attacks, and half as many for a remedy [default: 0; with another
    /// goal or --budget 4 000, with --gate about 40 000; fewer where a run is slow]
    #[arg(long, value_name = "N", value_parser = parse_search_runs)]
    search_runs: Option<u64>,
    /// Number of runs for each reported figure [default: 200; down to 50 where a run is slow]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(10..=100_000))]
    replicates: Option<u64>,
    /// Search for attacks only; do not try remedies
    #[arg(long)]
    no_mitigations: bool,
    /// Check the limits in this file instead of reporting attacks and rule changes
    #[arg(long, value_name = "FILE", conflicts_with_all = ["goal", "budget", "no_mitigations"])]
    gate: Option<PathBuf>,
    #[command(flatten)]
    sets: EditOptions,
    /// Random seed [default: the scenario's seed]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Number of threads; does not affect results [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<std::num::NonZeroUsize>,
    /// Result folder [default: output/NAME-stress, with --gate output/NAME-gate]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Continue an interrupted search
    #[arg(long, conflicts_with = "force")]
    resume: bool,
    /// Overwrite existing results
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    plots: super::plot_option::PlotsArgs,
    #[command(flatten)]
    supervisor: super::supervisor::SupervisorArgs,
    /// Print every attack and change, with intervals
    #[arg(long)]
    all: bool,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

/// The value of `--goal`: an adversary's goal, or the search for tactics.
#[derive(Clone, Copy)]
enum Aim {
    Attack(Goal),
    Tactics,
}

const CHECKPOINT_FILE: &str = "stress.partial";

/// Runs `folkmoot stress`: searches for attacks and remedies or for tactics, or checks the limits
/// of `--gate`.
///
/// # Errors
/// If the arguments or the scenario are invalid, the folder cannot be written, or the search is
/// interrupted.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    args.supervisor.start();
    let scenario = &scenario::load(&args.scenario, &scenario::with_seed(&args.sets, args.seed))?;
    let Aim::Attack(goal) = args.goal else { return tactics::run(args, scenario) };
    let terms = &search_options(args, scenario, goal)?;
    let gate = args.gate.as_deref().map(Gate::read).transpose()?;
    match &gate {
        Some(gate) => {
            gate.limits.iter().try_for_each(|limit| limit.terms(terms).check(scenario))?
        }
        None => terms.check(scenario)?,
    }
    let habits = &mut habits_text::count(&[scenario], terms.replicates, args.threads)?;
    let n_runs = args.replicates.unwrap_or(terms.replicates.min(scenario.replicates.into()));
    habits.align_with_runs(scenario, n_runs, habits_text::counter(args.threads))?;

    let suffix = if gate.is_some() { "gate" } else { "stress" };
    let mut session =
        Session::open(args, scenario, suffix, tables::ATTACKS, [json!(terms), json!(gate)])?;
    let folder = &session.folder.clone();
    let files = [args.scenario.file_name().unwrap_or_default().as_ref(), args.scenario.as_path()];
    let [plot_command, command] =
        &files.map(|file| reproducing_command(args, file, scenario, terms).0);
    let renderer = Renderer {
        scenario,
        terms,
        folder,
        plot_command,
        command,
        habits,
        json: args.json,
        all: args.all,
    };
    let steps = Steps::new(&renderer, session.is_resumed);
    let search = |lab: &mut PlanEvaluator, bar: &ProgressBar| match &gate {
        Some(gate) => {
            check_limits(lab, scenario, terms, gate).map(|report| renderer.gate_output(&report))
        }
        None => steps
            .search(lab, bar, !args.no_mitigations)
            .map(|report| (renderer.search_output(&report), ExitCode::SUCCESS)),
    };
    let n_runs = gate.as_ref().map_or_else(
        || steps.expected_runs(!args.no_mitigations),
        |gate| terms.runs * gate.limits.len() as u64,
    );
    let (output, code) = session.run(n_runs, search, || steps.print_best_so_far())?;
    tables::remove_stale_files(output, folder).deliver(folder, folder)?;
    session.close()?;
    Ok(code)
}

fn search_options(args: &Args, scenario: &Scenario, goal: Goal) -> Result<SearchOptions, Error> {
    if args.gate.is_some() && args.search_runs == Some(0) {
        let expected = "at least 100 runs, because --gate checks limits by a search";
        return Err(refusal("--search-runs".as_ref(), "0", expected, "leave the option out"));
    }

    let defaults = if args.gate.is_some() { SearchOptions::usual } else { SearchOptions::short };
    let mut terms = SearchOptions {
        goal,
        budget: args.budget,
        moves: args.moves.clone(),
        ..defaults(scenario)
    };
    if args.gate.is_none() {
        terms = terms.for_readers();
    }

    Ok(SearchOptions {
        runs: args.search_runs.unwrap_or(terms.runs),
        replicates: args.replicates.unwrap_or(terms.replicates),
        ..terms
    })
}

/// Returns whether `folder` holds a checkpoint from which a search can resume. `words` are the
/// arguments of that search, without `--gate`.
#[cfg(feature = "serve")]
pub(super) fn can_resume(words: &[String], folder: &Path) -> bool {
    use clap::{Args as _, FromArgMatches};
    use serde_json::Value;

    let command = Args::augment_args(clap::Command::new("stress").no_binary_name(true));
    let Ok(matches) = command.try_get_matches_from(words) else { return false };
    let Ok(args) = Args::from_arg_matches(&matches) else { return false };
    let Ok(scenario) = Scenario::load(&args.scenario) else { return false };

    let terms = match args.goal {
        Aim::Attack(goal) => json!(search_options(&args, &scenario, goal).ok()),
        Aim::Tactics => tactics::terms(&args, &scenario),
    };
    session::has_checkpoint(folder, &scenario, &[terms, Value::Null])
}

fn reproducing_command(
    args: &Args,
    file: &Path,
    scenario: &Scenario,
    terms: &SearchOptions,
) -> Line {
    let goal = Goal::ALL
        .iter()
        .filter(|(_, goal)| *goal == terms.goal && *goal != Goal::Money)
        .map(|(word, _)| word);
    let line = Line::new("stress")
        .words([file.display()])
        .sets(&args.sets)
        .option("--gate", args.gate.as_deref().map(Path::display));
    let line = line
        .option("--goal", goal)
        .option("--budget", terms.budget.map(Money::major))
        .list("--moves", &terms.moves);
    let line = line
        .flag("--no-mitigations", args.no_mitigations)
        .option("--seed", [scenario.seed])
        .option("--search-runs", [terms.runs]);
    line.option("--replicates", args.replicates)
}

fn goal_parser() -> impl TypedValueParser<Value = Aim> {
    let aim = |typed: String| {
        Goal::ALL
            .iter()
            .find(|(word, _)| *word == typed)
            .map_or(Aim::Tactics, |(_, goal)| Aim::Attack(*goal))
    };
    PossibleValuesParser::new(Goal::ALL.map(|(word, _)| word).into_iter().chain(["tactics"]))
        .map(aim)
}

/// Parses `--search-runs`, which is 0 or at least 100. A shorter search would not tell a better
/// plan from a lucky one.
fn parse_search_runs(text: &str) -> Result<u64, &'static str> {
    match text.parse() {
        Ok(runs @ (0 | 100..=10_000_000)) => Ok(runs),
        _ => Err("expected 0, or a number from 100 to 10000000, such as `4000`"),
    }
}

fn parse_amount(text: &str) -> Result<Money, String> {
    if let Some(hint) = unambiguous_form(text).filter(|_| has_two_meanings(text)) {
        return Err(format!("expected an unambiguous amount: {hint}"));
    }
    let major = text
        .replace(['_', ' '], "")
        .parse::<f64>()
        .ok()
        .filter(|sum| (0.0..=MOST_MONEY).contains(sum));
    let major = major.ok_or("expected an amount of at least 0, such as `50000`")?;
    Ok(Money((major * Money::MAJOR as f64).round() as u64))
}
