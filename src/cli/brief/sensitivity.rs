//! How the brief's recommendation depends on simulation noise and assumptions.

use super::Report;
use super::finding::{HALF_A_DAY, Verdict, more_of_hundred, more_taken};
use super::numbers::{money, of_hundred, span, time};
use super::page::{DRAWN, quoted};
use crate::cli::number_format::once;
use crate::experiment::brief::{Asker, Brief, Inquiry, Means, Reply, Row, Switch, Trials};
use crate::export::brief::{Alternative, Doubt};
use crate::story::words;

/// A supposition with these answers in it, beside what was assumed if that is a number.
fn suppose(when: &str, answers: &[&str], steps: &[Reply]) -> String {
    // One steals, and two steal.
    let when = if answers == ["one"] { when.replace(" steal", " steals") } else { when.to_owned() };
    let assumed = steps.iter().find(|step| step.assumed).and_then(|step| step.words.strip_suffix(" % (assumed)"));
    let assumed = assumed.map_or_else(String::new, |assumed| format!(" instead of {assumed} %"));
    when.replace("{}", &(answers.join(" or ") + &assumed))
}

/// A supposition with the answers in it that turn the choice: one, or the next on either side of what was assumed.
///
/// * `steps`: those of the switch where what was assumed is to be told, too; none where a picture shows it.
fn supposing(switch: &Switch, steps: &[Reply]) -> String {
    let assumed = switch.steps.iter().position(|step| step.assumed).unwrap_or(0);
    let turns = |step: &&Reply| step.best == nearest(switch).best;
    let (below, above) = (switch.steps[..assumed].iter().rfind(turns), switch.steps[assumed..].iter().find(turns));
    let answers: Vec<String> = below.into_iter().chain(above).map(|step| answer(switch, step)).collect();
    suppose(&switch.when, &answers.iter().map(String::as_str).collect::<Vec<&str>>(), steps)
}

/// The same with the nearest answer alone.
pub fn supposing_least(switch: &Switch) -> String {
    suppose(&switch.when, &[&answer(switch, nearest(switch))], &[])
}

/// An answer that turns the choice; where one further off turns it back, nobody shall take it for a limit.
fn answer(switch: &Switch, step: &Reply) -> String {
    let place = |is_it: &dyn Fn(&Reply) -> bool| switch.steps.iter().position(is_it).unwrap_or(0);
    let (assumed, here) = (place(&|step| step.assumed), place(&|other| std::ptr::eq(other, step)));
    let beyond = if here > assumed { &switch.steps[here..] } else { &switch.steps[..here] };
    let turns_back = beyond.iter().any(|further| further.best != step.best);
    format!("{}{}", if turns_back { "exactly " } else { "" }, step.words)
}

/// The answer next to the assumption that turns the choice.
fn nearest(switch: &Switch) -> &Reply {
    &switch.steps[switch.nearest]
}

/// Questions on which the choice hangs, and which are drawn: those that readers can answer.
pub fn drawn(brief: &Brief) -> impl Iterator<Item = &Switch> {
    brief.switches.iter().filter(|switch| switch.asker.is_no_modeller()).take(DRAWN)
}

/// The rule set that is the better choice in the first case that is drawn, and all cases in which it is.
fn otherwise(brief: &Brief) -> Option<(usize, Vec<String>)> {
    let other = nearest(drawn(brief).next()?).best;
    let is_other = |switch: &&Switch| nearest(switch).best == other;
    Some((other, brief.switches.iter().filter(is_other).map(|switch| format!("if {}", supposing(switch, &[]))).collect()))
}

/// When another rule set is the better choice.
pub fn condition(report: &Report) -> String {
    let Some((other, mut cases)) = otherwise(&report.brief) else { return String::new() };
    // One more is named, as a riddle would take as much room.
    if cases.len() > DRAWN + 1 {
        let more = cases.split_off(DRAWN).len() as u32;
        cases.push(format!("in {} more cases", words::count(more)));
    }
    format!("{} is better {}.", report.name(other), cases.join(", or "))
}

/// How sure it is: luck, then assumptions, then the sum in the title.
pub fn sure(report: &Report) -> String {
    let quick = report.quick;
    let Brief { choice, switches, asked, .. } = &report.brief;
    let [best, next] = [choice.best, choice.next].map(|set| report.name(set));
    let verdict = Verdict::of(&report.brief);
    let (turned, varied, is_open) = (switches.len(), asked.len(), !verdict.is_clear());
    let luck = match verdict {
        Verdict::Alike => "It is not luck: more trials would hardly show a difference that matters.".to_owned(),
        Verdict::Open => format!("It may be luck whether {best} or {next} came out better: more trials would tell."),
        Verdict::Hardly | Verdict::Better(..) => "It is not luck: more trials would not change the choice.".to_owned(),
    };
    let assumptions = match (quick, turned) {
        (true, _) => "What other assumptions would change was not looked at.".to_owned(),
        (false, 0) if is_open => format!("None of the {varied} assumptions that we varied makes another clearly better."),
        (false, 0) => format!("None of the {varied} assumptions that we varied changes the choice, {best}."),
        (false, n) => {
            let many = words::count(n as u32);
            let turned = if is_open {
                let better = once(switches.iter().map(|switch| report.name(nearest(switch).best)));
                format!("But with {many} of {varied} assumptions changed {} is clearly better.", words::list(&better))
            } else {
                format!("But {many} of {varied} assumptions would.")
            };
            turned + &not_drawn(report)
        }
    };
    format!("{luck} {assumptions}{} {}", if is_open || quick { String::new() } else { stays(report) }, nothing_saved(report))
        .trim_end()
        .to_owned()
}

/// Cases without a picture that are told one by one.
const TOLD: usize = 4;

/// Cases in which another is the better choice and for which the page has no room by a picture.
fn not_drawn(report: &Report) -> String {
    let is_drawn = |switch: &Switch| drawn(&report.brief).any(|drawn| std::ptr::eq(drawn, switch));
    let mut left: Vec<&Switch> = report.brief.switches.iter().filter(|switch| !is_drawn(switch)).collect();
    let more = left.split_off(left.len().min(TOLD)).len() as u32;
    left.sort_by_key(|switch| nearest(switch).best);
    let also = left.chunk_by(|one, other| nearest(one).best == nearest(other).best).map(|same| {
        let best = report.brief.choice.best;
        let gain = |switch: &Switch| beside(&report.brief.trials, nearest(switch), best, report.currency());
        let case = |switch: &&Switch| format!("if {} ({})", supposing(switch, &switch.steps), gain(switch));
        let cases: Vec<String> = same.iter().map(case).collect();
        format!(" {} is better, too, {}.", report.name(nearest(same[0]).best), cases.join(", or "))
    });
    let more = if more > 0 { format!(" So it is in {} more cases.", words::count(more)) } else { String::new() };
    also.collect::<String>() + &more
}

/// What every board asks first, and does not turn the choice.
fn stays(report: &Report) -> String {
    let Brief { choice, asked, .. } = &report.brief;
    let is_so = |asked: &&Inquiry| asked.asker == Asker::Board && asked.steps.iter().all(|step| step.best == choice.best);
    let case = |asked: &Inquiry| {
        let ends = [asked.steps.first(), asked.steps.last()].into_iter().flatten().filter(|step| !step.assumed);
        let ends: Vec<&str> = ends.map(|step| step.words.as_str()).collect();
        format!("if {}", suppose(&asked.when, &ends, &[]))
    };
    let all: Vec<String> = asked.iter().filter(is_so).map(case).collect();
    if all.is_empty() { String::new() } else { format!(" The choice stays {}.", words::list(&all)) }
}

/// A case that readers can judge in which the choice stays, and what it saves is gone, or less than nothing.
fn nothing_saved(report: &Report) -> String {
    let Brief { trials, choice, asked, .. } = &report.brief;
    if !matches!(Verdict::of(&report.brief), Verdict::Better(Row::Taken, _)) {
        return String::new();
    }
    let little = trials.matters(Row::Taken);
    let is_gone = |step: &&Reply| {
        let [own, other] = [choice.best, choice.next].map(|set| step.taken(set));
        step.best == choice.best && own.max(other) > little && (step.loses || (other - own).abs() <= little / 2.0)
    };
    let plain = asked.iter().filter(|asked| asked.asker.is_no_modeller());
    let mut cases =
        plain.flat_map(|asked| asked.steps.iter().filter(is_gone).map(|step| suppose(&asked.when, &[&step.words], &asked.steps)));
    cases.next().map_or_else(String::new, |case| format!("{} may save nothing, for example if {case}.", report.name(choice.best)))
}

/// How many assumptions turn the choice, in a line for the terminal.
pub fn turned(names: &[String], brief: &Brief) -> String {
    let [best, next] = [brief.choice.best, brief.choice.next].map(|set| quoted(&names[set]));
    let n = brief.asked.len();
    let choice = match Verdict::of(brief) {
        Verdict::Alike => "no rule set is better by what matters".to_owned(),
        Verdict::Open => format!("{best} and {next} are too close to call"),
        Verdict::Hardly | Verdict::Better(..) => format!("{best} is the best choice"),
    };
    match brief.switches.as_slice() {
        [] => format!("{choice}, whichever of {n} assumptions is halved or doubled\n\n"),
        turned => {
            let when: Vec<String> = turned.iter().map(|switch| format!("if {}", supposing(switch, &switch.steps))).collect();
            format!("{choice}; another is better {}; {} others do not matter\n\n", when.join(", or "), n - turned.len())
        }
    }
}

/// A question with its answers, and the choice at each.
pub fn question(switch: &Switch, report: &Report) -> Doubt {
    let (trials, best) = (&report.brief.trials, report.brief.choice.best);
    let other = nearest(switch).best;
    let answer = |step: &Reply| Alternative {
        words: step.words.clone(),
        is_assumed: step.assumed,
        // What luck may have chosen as everything was assumed is no choice where nothing else speaks for it.
        best: Some(step.best).filter(|set| *set != best || Verdict::of(&report.brief).is_clear()),
        means: beside(trials, step, if step.best == best { other } else { best }, report.currency()),
    };
    Doubt { ask: switch.ask.clone(), answers: switch.steps.iter().map(answer).collect() }
}

/// What the choice at a step has, and another has not.
fn beside(trials: &Trials, step: &Reply, other: usize, sign: &str) -> String {
    let pair = [step.best, other].map(|set| &step.means[set]);
    let Some(row) = trials.better_in(pair) else { return "as good as the other".to_owned() };
    let [own, other] = pair.map(|means| match (row, means[row as usize]) {
        (_, None) => "none".to_owned(),
        (Row::Taken, Some(mean)) => stolen(trials, mean, sign),
        (Row::Wait | Row::Long, Some(mean)) => time(mean),
        (_, Some(mean)) => of_hundred(mean),
    });
    let better = match row {
        Row::Taken | Row::Paid => return format!("{own} stolen, not {other}"),
        Row::Failed => return format!("{own} of 100 stand still, not {other}"),
        Row::Harmful => format!("{own} of 100 bad ideas paid, not {other}"),
        Row::Stopped => format!("{own} of 100 good requests stopped, not {other}"),
        Row::Open => format!("{own} of 100 left undecided, not {other}"),
        Row::Unpaid => format!("no money for {own} of 100, not {other}"),
        Row::Wait => format!("{own}, not {other}"),
        Row::Long => format!("one in ten waits {own}, not {other}"),
    };
    // What decides is no comfort where the money is gone.
    format!("{}; {better}", as_safe(trials, pair, sign))
}

fn stolen(trials: &Trials, mean: f64, sign: &str) -> String {
    money(sign, mean, (0.05 * mean).max(0.1 * trials.matters(Row::Taken)))
}

/// What is stolen under both, where that does not decide.
fn as_safe(trials: &Trials, pair: [&Means; 2], sign: &str) -> String {
    let taken = pair.map(|means| means[Row::Taken as usize].unwrap_or(0.0));
    let [own, other] = taken.map(|mean| stolen(trials, mean, sign));
    match taken {
        [0.0, 0.0] => "as safe".to_owned(),
        _ if own == other => format!("{own} stolen either way"),
        // Which of two that are nearly alike is more would seem to speak for it.
        [one, two] if (one - two).abs() <= 0.1 * one.max(two) => {
            format!("about {} stolen either way", if one > two { own } else { other })
        }
        _ => format!("{own} stolen, not {other}"),
    }
}

/// What nobody can compute, and what to choose by the answer.
pub fn decide(report: &Report) -> String {
    let Brief { trials, choice, .. } = &report.brief;
    let Some((other, cases)) = otherwise(&report.brief) else { return weighed(report) };
    let [best, name] = [choice.best, other].map(|set| report.name(set));
    // What the other costs if all is as assumed; waiting and good work that is stopped it costs in any case.
    let more = |row: Row| trials.surely_more(row, [other, choice.best]).filter(|more| *more > trials.matters(row));
    let slower = trials.surely_more(Row::Wait, [other, choice.best]).filter(|days| *days >= HALF_A_DAY);
    // Whoever chooses the other for its cases pays for it in time there, too.
    let is_slower = |switch: &Switch| {
        let wait = |set: usize| nearest(switch).means[set][Row::Wait as usize].unwrap_or(f64::INFINITY);
        wait(other) >= wait(choice.best) + HALF_A_DAY
    };
    let always = slower.filter(|_| report.brief.switches.iter().filter(|switch| nearest(switch).best == other).all(is_slower));
    let but = always.map_or_else(String::new, |days| format!("; decisions then take {} longer", span(days)));
    let hundred = |row: Row, more: f64| more_of_hundred(trials, row, [other, choice.best], more);
    let costs = [
        slower.filter(|_| always.is_none()).map(|days| format!("{} more of waiting", span(days))),
        more(Row::Long).filter(|_| slower.is_none()).map(|days| format!("{} more for the slowest tenth", span(days))),
        more(Row::Stopped).map(|more| format!("{} more of 100 good requests stopped", hundred(Row::Stopped, more))),
        more(Row::Open).map(|more| format!("{} more of 100 requests left undecided", hundred(Row::Open, more))),
        more(Row::Unpaid).map(|more| format!("no money for {} more of 100 that are accepted", hundred(Row::Unpaid, more))),
        more(Row::Harmful).map(|more| format!("{} more of 100 bad ideas paid", hundred(Row::Harmful, more))),
        more(Row::Failed).map(|more| format!("{} more of 100 organisations at a standstill", hundred(Row::Failed, more))),
        more(Row::Taken).map(|_| format!("{} more stolen", more_taken(report, [choice.best, other]))),
    ];
    let costs: Vec<String> = costs.into_iter().flatten().collect();
    let verdict = Verdict::of(&report.brief);
    if !verdict.is_clear() && !speaks_for(report, [choice.best, other]) {
        return format!("Choose {name}: it is better {}, and nothing that we tried speaks against it.", cases.join(", or "));
    }
    let if_not = match verdict {
        Verdict::Alike => "it makes no difference".to_owned(),
        Verdict::Open => "take the one that you prefer".to_owned(),
        Verdict::Hardly | Verdict::Better(..) => format!("we recommend {best}"),
    };
    // Where none is better, its price without its gain would mislead.
    let saves = trials.surely_more(Row::Taken, [choice.best, other]).map(|_| more_taken(report, [other, choice.best]));
    let saves = saves.map_or_else(String::new, |less| format!(", but {less} less stolen"));
    let then = if costs.is_empty() || !verdict.is_clear() {
        String::new()
    } else {
        format!(": {name} would mean {}{saves}", words::list(&costs))
    };
    match cases.as_slice() {
        [one] => {
            format!("Is it likely that {}? If so, choose {name}{but}. If not, {if_not}{then}.", one.trim_start_matches("if "))
        }
        _ => {
            let n = words::count(cases.len() as u32);
            // Where the lead names them all, nobody has to look for them.
            let place = if cases.len() > DRAWN + 1 { " under \u{2018}How sure is this?\u{2019}" } else { "" };
            format!(
                "Is one of the {n} cases{place} likely in which {name} is better? If so, choose it{but}. If not, {if_not}{then}."
            )
        }
    }
}

/// Whether the first rule set has a better answer than the second to any question that was varied.
fn speaks_for(report: &Report, [one, other]: [usize; 2]) -> bool {
    let Brief { trials, asked, .. } = &report.brief;
    let is_better = |step: &Reply| !step.assumed && trials.better_in([&step.means[one], &step.means[other]]).is_some();
    asked.iter().any(|asked| asked.steps.iter().any(is_better))
}

/// What a row is about, where two of them are weighed.
fn about(row: Row) -> &'static str {
    match row {
        Row::Failed => "organisations that stand still",
        Row::Taken | Row::Paid => "money that is stolen",
        Row::Stopped => "good requests that are stopped",
        Row::Harmful => "bad ideas that are paid",
        Row::Open => "requests that nobody decides",
        Row::Unpaid => "requests without money",
        Row::Wait | Row::Long => "waiting",
    }
}

/// Where the next best is surely better in something that matters, too, the order of the two is a judgement and no result.
fn weighed(report: &Report) -> String {
    let Brief { trials, choice, .. } = &report.brief;
    let Verdict::Better(won, _) = Verdict::of(&report.brief) else { return String::new() };
    let is_lost =
        |row: &&Row| trials.surely_more(**row, [choice.best, choice.next]).is_some_and(|more| more > trials.matters(**row));
    let lost = [Row::Taken, Row::Stopped, Row::Open, Row::Unpaid, Row::Harmful, Row::Wait].iter().find(is_lost);
    let next = report.name(choice.next);
    if lost.is_none() && trials.surely_more(Row::Taken, [choice.best, choice.next]).is_some() {
        let more = more_taken(report, [choice.next, choice.best]);
        return format!(
            "Does {more} matter more to you than {}? We count less than 1 % of the money as nothing. If it does, choose {next}.",
            about(won)
        );
    }
    lost.map_or_else(String::new, |lost| {
        format!(
            "What matters more: {}, or {}? We put the first before the second. If you do not, choose {next}.",
            about(won),
            about(*lost)
        )
    })
}
