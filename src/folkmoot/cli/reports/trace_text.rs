//! The narrative of one run, as `trace` and `replay --trace` print it.

use super::lines::lines_of;
use crate::cli::Failure;
use crate::cli::run_options::catch_panic;
use folkmoot_base::text::quoted;
use folkmoot_base::units::Tick;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Problem, Problems, Scenario};
use folkmoot_explain::names::Names;
use folkmoot_explain::story::{Focus, Narrator};
use folkmoot_explain::words;
use textwrap::Options;

/// What of a run is told.
#[derive(clap::Args)]
pub(crate) struct TraceFilter {
    /// Show only this proposal, in full detail
    #[arg(long, value_name = "P", conflicts_with = "party")]
    pub proposal: Option<String>,
    /// Show only this member, in full detail
    #[arg(long = "member", value_name = "NAME")]
    pub party: Option<String>,
    /// First day to show [default: 0]
    #[arg(long, value_name = "DAY")]
    pub from: Option<f64>,
    /// Last day to show [default: the end of the run]
    #[arg(long, value_name = "DAY")]
    pub to: Option<f64>,
}

/// The column at which text is wrapped.
const LINE_WIDTH: usize = 100;

/// Simulates one replicate and returns its narrative or, with `json`, one JSON object for each
/// event and line. A run that fails is narrated up to the failure.
///
/// # Errors
/// Names and days that the run does not have.
pub(crate) fn render_trace(
    scenario: &Scenario,
    replicate: u64,
    narrow: &TraceFilter,
    json: bool,
) -> Result<String, Failure> {
    if let Some(problem) = &scenario.too_large {
        return Err(Problems::from(Problem::clone(problem)).into());
    }

    let names = Names::of(scenario);
    let span = day_range(narrow, scenario)?;
    let focus = parse_focus(narrow, &names)?;
    let mut teller = Narrator::new(scenario, focus);
    let mut sim = Simulation::new(scenario, replicate);

    let mut text = String::new();
    let broken = loop {
        match catch_panic(|| sim.step()) {
            Ok(true) => {}
            Ok(false) => break None,
            Err(note) => break Some(note),
        }

        let now = Tick(sim.world().now().0 - 1);
        let day = scenario.clock.days(now.since(Tick(0)));
        let is_reported = span.0 <= day && day <= span.1;
        if json {
            let facts = teller.facts(sim.world(), sim.events());
            facts.iter().filter(|_| is_reported).for_each(|fact| text += &format!("{fact}\n"));
            continue;
        }
        let lines = teller.hear(sim.world(), sim.events());
        if is_reported && !lines.is_empty() {
            append_day(&mut text, &words::number(day), &lines);
        }
    };

    if let (Some(name), None, None) = (&narrow.proposal, teller.chosen, &broken) {
        return Err(unknown_proposal_error(name, &names, &sim));
    }
    if json {
        return Ok(text);
    }

    if text.is_empty() {
        text += "No events in this period.\n";
    }
    text = trace_header(scenario, replicate, narrow, span) + &text;
    match broken {
        None => {
            text += "\nIn the whole run\n";
            teller.in_all(sim.world()).iter().for_each(|line| text += &wrapped(line, "  "));
        }
        Some(note) => text += &format!("\nThe run failed here: {note}\n"),
    }
    Ok(text)
}

/// Appends a day's lines to `text`, with the day's number in the margin.
fn append_day(text: &mut String, day: &str, lines: &[String]) {
    let head = format!("Day {day}.");
    for (idx, line) in lines.iter().enumerate() {
        let margin = if idx == 0 { format!("{head:<9} ") } else { " ".repeat(10) };
        *text += &wrapped_after(&margin, line, &" ".repeat(12));
    }
}

/// Wraps a text between words, and begins each line with `margin`.
pub(crate) fn wrapped(line: &str, margin: &str) -> String {
    wrapped_after(margin, line, margin)
}

/// Wraps a line between words, never inside a number. `first` begins the first line and `next`
/// every other.
pub(crate) fn wrapped_after(first: &str, line: &str, next: &str) -> String {
    let layout = Options::new(LINE_WIDTH).initial_indent(first).subsequent_indent(next);
    lines_of(line, layout.break_words(false)).join("\n") + "\n"
}

fn trace_header(
    scenario: &Scenario,
    replicate: u64,
    narrow: &TraceFilter,
    span: (f64, f64),
) -> String {
    let days = format!("days {} to {}", words::number(span.0), words::number(span.1));
    let last = words::number(scenario.clock.days(scenario.horizon));
    let mut text = format!(
        "{}, replicate {replicate}, seed {}, {days} of {last}.\n",
        scenario.name, scenario.seed
    );
    if scenario.warm_up.0 > 0 {
        let days = words::length(scenario.clock, scenario.warm_up);
        text += &format!("Metrics exclude the first {days} (warm-up).\n");
    }
    let hint = match (&narrow.proposal, &narrow.party) {
        (None, None) => {
            "Days without events are omitted. Filter with --proposal, --member, --from and --to, or use --json."
        }
        _ => "Days without matching events are omitted.",
    };
    text + hint + "\n\n"
}

/// Returns the first and last day to narrate, both included, after checking that they lie within
/// the run.
fn day_range(narrow: &TraceFilter, scenario: &Scenario) -> Result<(f64, f64), Failure> {
    let last = scenario.clock.days(scenario.horizon) - scenario.clock.days_per_tick();
    let from = narrow.from.unwrap_or(0.0);
    let to = narrow.to.unwrap_or(last);
    let expected = format!("days from 0 to {}", words::number(last));
    let hint = format!("`--from 0 --to {}` covers the whole run", words::number(last));
    for (flag, day) in [("--from", from), ("--to", to)] {
        if !(0.0..=last).contains(&day) {
            return Err(Failure::wrong(flag, &format!("day {day}"), &expected, &hint));
        }
    }
    if from > to {
        let found = format!("day {from} after day {to}");
        return Err(Failure::wrong(
            "--from",
            &found,
            "a first day that is not after the last",
            "swap `--from` and `--to`",
        ));
    }
    Ok((from, to))
}

fn parse_focus(narrow: &TraceFilter, names: &Names) -> Result<Focus, Failure> {
    if let Some(name) = &narrow.proposal {
        return Ok(Focus::Proposal(name.clone()));
    }
    let Some(name) = &narrow.party else { return Ok(Focus::Everything) };
    if let Some(party) = names.find_party(name) {
        return Ok(Focus::Party(party));
    }
    let scenario = names.scenario;
    let wrong = |hint: &str| {
        Failure::wrong("--member", &format!("`{name}`"), "a member of the scenario", hint)
    };
    let Some(group) = scenario.groups.iter().find(|group| group.name == *name) else {
        return Err(wrong(&suggest_name(
            name,
            &scenario.groups.iter().map(|group| group.name_of(0)).collect::<Vec<_>>(),
        )));
    };
    let [first, last] =
        [0, group.count.saturating_sub(1)].map(|member| quoted(&group.name_of(member)));
    Err(wrong(&format!("`{name}` is a group: name one of {first} to {last}")))
}

/// Returns the error for a `--proposal` that was never submitted: its source is unknown, or the
/// request was kept back or never arose.
fn unknown_proposal_error(name: &str, names: &Names, sim: &Simulation) -> Failure {
    let world = sim.world();
    let sources = &names.scenario.sources;
    let known = name
        .rsplit_once('-')
        .and_then(|(source, _)| sources.iter().find(|known| known.name == source));
    let expected = format!("a proposal that is submitted in replicate {}", world.replicate());

    let hint = match known {
        Some(source) => {
            let rows =
                0..u32::try_from(world.proposals().count()).expect("proposals are counted in u32");
            let of_source = rows
                .map(folkmoot_base::units::ProposalId)
                .filter(|p| names.source(world, *p).key == source.key);
            let submitted: Vec<String> = of_source.map(|p| names.proposal(world, p)).collect();
            let source = &source.name;
            let n = submitted.len();
            match submitted.as_slice() {
                [] => format!("`{source}` submits nothing in this run"),
                [only] => format!("`{source}` submits only {only} in this run"),
                [first, .., last] => format!("`{source}` submits {n} from {first} to {last}"),
            }
        }
        None => {
            let number = name
                .rsplit_once('-')
                .and_then(|(_, number)| number.parse::<u32>().ok())
                .unwrap_or(1);
            let same: Vec<String> =
                sources.iter().map(|source| format!("{}-{number}", source.name)).collect();
            suggest_name(name, &same)
        }
    };

    Failure::wrong("--proposal", &format!("`{name}`"), &expected, &hint)
}

/// Returns a hint for an unknown name: the nearest known name, or else some valid ones.
fn suggest_name(name: &str, known: &[String]) -> String {
    let near = known.iter().min_by_key(|known| strsim::damerau_levenshtein(name, known));
    let near = near
        .filter(|near| 3 * strsim::damerau_levenshtein(name, near) <= near.len().max(name.len()));
    let listed = || known.iter().take(8).map(|name| format!("`{name}`")).collect::<Vec<String>>();
    near.map_or_else(
        || format!("valid names include {}", words::list(&listed())),
        |near| format!("did you mean `{near}`?"),
    )
}
