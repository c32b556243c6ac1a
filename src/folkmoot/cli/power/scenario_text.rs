//! Text output of `power` for a scenario: power over whole routes, then by stage.

use super::text::{index, label, render_sheet};
use crate::cli::balance_text;
use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::reports::rights_text;
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::report::power::routes::{ElectionPower, GamePower, MotionSubject, Player, RoutePower};
use crate::report::power::{PowerReport, PowerUnderChange, stages::AtRest};
use folkmoot_analysis::stress::Takeover;
use folkmoot_analysis::stress::bounds;
use folkmoot_base::format::{count_of, exact_money, whole_percent};
use folkmoot_base::power::{Estimate, Method};
use folkmoot_base::text::{message_line, visible};
use folkmoot_base::units::Money;
use folkmoot_engine::control::ABOVE_LIMIT;
use folkmoot_engine::scenario::{CaseMotion, Scenario};
use folkmoot_explain::words::{decisions, list};
use std::cmp::Reverse;

const COALITION_NOTE: &str = "A coalition can carry a request if the request passes even when all other members vote against it and \
    their objections are upheld. A coalition can stop a request if all other members together cannot carry it. A member with \
    several seats uses them all in the same way. Not considered: staying away to break a quorum, who may submit requests, who \
    speaks first, and whether the money is available.";

/// The text shown in place of a sampled Banzhaf share whose margin is larger than the share.
const TOO_UNCERTAIN_LABEL: &str = "too uncertain";

/// Most members of a group that have a row each.
const MAX_MEMBER_ROWS: usize = 10;

/// Says how many members can pass or stop the largest requests of the kind that decides on most
/// money; `None` if their route is no voting game.
fn describe_finding(scenario: &Scenario, routes: &[RoutePower]) -> Option<String> {
    let kind = &scenario.kinds[scenario.sources[scenario.dearest_source()?.idx()].kind.idx()].name;
    let is_payable =
        |route: &&RoutePower| route.motion.is_none() && route.no_power_because != Some(ABOVE_LIMIT);
    let route = routes
        .iter()
        .filter(|route| route.kind == *kind)
        .filter(is_payable)
        .min_by_key(|it| Reverse(it.cost.above))?;
    let GamePower { parties, carry, stop, .. } = route.power.as_ref()?;

    let what = decisions(&scenario.called(kind)) + &route_qualifiers(scenario, route);
    let n = parties.len();
    let [carry, stop] = [carry, stop].map(|can| can.smallest.len());
    let when = if scenario.live_changes().is_empty() { "" } else { " on day 0" };

    let on_route = bounds(scenario)
        .into_iter()
        .filter(|it| it.kind == *kind && route.stages.contains(&it.stage));
    let fewest = on_route.filter_map(|it| Some((it.absentees?, it.stage))).min();
    let absence =
        fewest.filter(|(n, _)| (*n as usize) < stop).map_or_else(String::new, |(n, stage)| {
            format!(
                " By staying away, {n} can stop it: the {} step then misses its quorum.",
                scenario.called(&stage)
            )
        });

    let sentence = format!(
        "In {what}{when}, {carry} of the {n} members with a say can carry a request against all others and {stop} can stop it.{absence}"
    );
    Some(wrapped(&message_line(&sentence), "") + "\n")
}

/// Renders a scenario's report: the main finding, each route, each stage, and what each change
/// alters.
pub(crate) fn render_report(scenario: &Scenario, report: &PowerReport) -> String {
    let mut text = match report.rights.describe_dispute(scenario) {
        Some(answer) => wrapped(&format!("{}.", visible(&answer)), "") + "\n",
        None => {
            report.power_balance.as_ref().map(balance_text::render_headline).unwrap_or_default()
        }
    };
    if report.replicates > 0 && !report.rights.voting_power.holders.is_empty() {
        text += &(rights_text::render(&report.rights, scenario, balance_text::MAX_GROUPS) + "\n");
    }
    if let Some(takeover) = &report.takeover {
        text += &format!("{} (from the rules)\n", Takeover::question([takeover]));
        text += &(wrapped(&visible(&takeover.in_words), "  ") + "\n");
    }
    text += &balance_text::render_notes(&report.power_notes, "");
    text.extend(describe_finding(scenario, &report.whole_way));
    text.extend(report.whole_way.iter().filter_map(|route| describe_amendment(scenario, route)));

    text += &format!("{}\n{}\n", scenario.name, scenario.question);
    text += &match &report.power_balance {
        Some(balance) => {
            let runs = count_of(report.replicates, "run");
            let table = balance_text::render_table(balance, true, balance_text::MAX_GROUPS);
            let legend = wrapped(&balance_text::legend(balance, true), "");
            let attack = balance_text::render_attack_notice(scenario);
            format!(
                "\nPOWER BY GROUP\nMeans of {runs}, seed {}.\n{attack}{table}{legend}\n",
                scenario.seed
            )
        }
        None => "No run is simulated; `--replicates N` adds the power balance.\n".to_owned(),
    };

    text += &format!(
        "Below, members and weights are taken from the start of replicate 0, seed {}.\n",
        scenario.seed
    );
    if !scenario.live_changes().is_empty() {
        let names: Vec<_> =
            report.changes.iter().map(|change| scenario.called(&change.under)).collect();
        let later = if names.is_empty() {
            "No change alters them.".to_owned()
        } else {
            format!("What changes follows at the end, for {}.", list(&names))
        };
        text += &wrapped(
            &message_line(&format!(
                "The next tables are for day 0, and count only who is there. {later}"
            )),
            "",
        );
    }

    text += &format!("\nPOWER ACROSS ALL STEPS\n{}", wrapped(COALITION_NOTE, ""));
    text.extend(report.whole_way.iter().map(|route| route_text(scenario, route)));
    text.extend(report.dismissal.iter().map(|words| dismissal_text(words)));

    text +=
        "\nSTEP BY STEP\nEach step on its own, assuming that every member votes for or against.\n";
    text.extend(report.stages.iter().map(|stage| stage_text(scenario, stage)));
    text.extend(report.changes.iter().map(|change| change_text(scenario, report, change)));
    text
}

/// Returns one sentence on who can change the rules, if this is the route of such a motion and
/// makes a game.
fn describe_amendment(scenario: &Scenario, route: &RoutePower) -> Option<String> {
    let GamePower { parties, carry, stop, .. } =
        route.motion.as_ref().filter(|motion| motion.is_amendment).and(route.power.as_ref())?;
    let [carry, stop] = [carry, stop].map(|can| can.smallest.len());
    let n = parties.len();
    let kind = decisions(&scenario.called(&route.kind));
    let sentence = format!(
        "In {kind} on day 0, {carry} of the {n} members with a say can amend the rules and {stop} can prevent it."
    );
    Some(wrapped(&message_line(&sentence), "") + "\n")
}

/// Renders what is different under a change.
fn change_text(scenario: &Scenario, report: &PowerReport, change: &PowerUnderChange) -> String {
    let after: Vec<_> = change.after.iter().map(|name| scenario.called(name)).collect();
    let before = if after.is_empty() {
        "day 0".to_owned()
    } else {
        format!("the rules and members under {}", list(&after))
    };
    let removed = change
        .removed_stages
        .iter()
        .map(|[kind, stage]| format!("{} / {}", scenario.called(kind), scenario.called(stage)));
    let removed = Some(removed.collect::<Vec<_>>()).filter(|stages| !stages.is_empty());
    let removed =
        removed.map_or_else(String::new, |stages| format!(" No longer a step: {}.", list(&stages)));

    let mut text =
        format!("\n{}\n", message_line(&format!("UNDER {}", scenario.called(&change.under))));
    text +=
        &wrapped(&message_line(&format!("Only what differs from {before} is shown.{removed}")), "");

    let [routes, stages] = &change.altered;
    text.extend(routes.iter().map(|at| route_text(scenario, &change.whole_way[*at])));
    text.extend(
        change
            .dismissal
            .iter()
            .filter(|_| change.dismissal != report.dismissal)
            .map(|words| dismissal_text(words)),
    );
    text.extend(stages.iter().map(|at| stage_text(scenario, &change.stages[*at])));
    text
}

fn route_text(scenario: &Scenario, route: &RoutePower) -> String {
    let heading = wrapped_after("", &message_line(&route_heading(scenario, route)), "  ");
    let mut text = format!("\n{heading}{}", wrapped(&route.in_words, ""));
    let bounds: Vec<_> = route.bounds.iter().map(|sentence| message_line(sentence)).collect();
    text.extend((!bounds.is_empty()).then(|| wrapped(&bounds.join(" "), "")));
    text.extend(route.power.iter().map(|power| power_table(scenario, power, &route.notes)));
    text.extend(route.election.iter().map(|election| election_text(scenario, election)));
    text
}

fn dismissal_text(words: &str) -> String {
    format!("\ndismissal: no step\n{}", wrapped(words, ""))
}

fn stage_text(scenario: &Scenario, stage: &AtRest) -> String {
    let body = stage
        .body
        .as_ref()
        .map_or_else(String::new, |body| format!(" by {}", scenario.called(body)));
    let table = match &stage.found {
        Ok(sheet) => render_sheet(sheet, &stage.notes, &|name| label(scenario, name)),
        Err(why) => format!("no power indices: {why}\n"),
    };
    format!(
        "\n{} / {}: {}{body}\n{table}",
        scenario.called(&stage.kind),
        scenario.called(&stage.stage),
        stage.mechanism
    )
}

/// Returns a route's range of costs and team, to follow its kind: `, above €2 000, from research`.
fn route_qualifiers(scenario: &Scenario, route: &RoutePower) -> String {
    let limit =
        |word: &str, cost: Money| format!(", {word} {}", exact_money(&scenario.currency, cost));
    let above = route.cost.above.filter(|cost| cost.0 > 0).map(|cost| limit("above", cost));
    let team = route.team.as_ref().map(|team| format!(", from {}", scenario.called(team)));
    [above, route.cost.at_most.map(|cost| limit("up to", cost)), team]
        .into_iter()
        .flatten()
        .collect()
}

/// Says what the motions of the named stream would do, if they are neither removals nor amendments.
fn motion_aim(scenario: &Scenario, stream: &str) -> &'static str {
    let mut confirmations = scenario.bodies.iter().filter_map(|body| body.confirmation);
    if confirmations.any(|source| scenario.sources[source.idx()].name == stream) {
        return "confirm an appointment";
    }

    let source = scenario.sources.iter().find(|source| source.name == stream);
    match source.and_then(|source| source.case_motion) {
        Some(CaseMotion::Suspension) => "suspend a member",
        Some(CaseMotion::Reinstatement) => "reinstate a member",
        Some(CaseMotion::Dismissal) | None => "dismiss a member",
    }
}

fn route_heading(scenario: &Scenario, route: &RoutePower) -> String {
    let kind = scenario.called(&route.kind);
    let what = match &route.motion {
        None => kind + &route_qualifiers(scenario, route),
        Some(MotionSubject { removal_from: Some(body), .. }) => {
            format!("{kind}, motion to remove a member of {}", scenario.called(body))
        }
        Some(motion) if motion.is_amendment => {
            let team = route
                .team
                .as_ref()
                .map_or_else(String::new, |team| format!(", from {}", scenario.called(team)));
            format!("{kind}, motion to change the rules{team}")
        }
        Some(motion) => format!("{kind}, motion to {}", motion_aim(scenario, &motion.name)),
    };

    match &route.stages.iter().map(|stage| scenario.called(stage)).collect::<Vec<_>>()[..] {
        [] => format!("{what}: no step"),
        [only] => format!("{what}: step {only}"),
        stages => format!("{what}: steps {}", list(stages)),
    }
}

/// Renders the indices of the electors, or why there are none.
fn election_text(scenario: &Scenario, election: &ElectionPower) -> String {
    let Some(power) = &election.power else {
        let text = format!("Indices of power through elections: {}", election.in_words);
        return format!("\n{}", wrapped(&text, ""));
    };
    let about = if power.method == Method::Exact { "" } else { "about " };
    let worth = election.electors_shapley_shubik.map_or_else(String::new, |shares| {
        let [without, with] = shares.map(whole_percent);
        format!("Members who only vote in elections then hold {about}{with} of the power (Shapley), instead of {without}. ")
    });
    let text = format!(
        "Power through elections: assume that those elected vote as their voters wish. {worth}"
    );
    let notes = ["both sides find candidates", "a tied election goes against the request"];
    format!("\n{}{}", wrapped(text.trim_end(), ""), power_table(scenario, power, &notes))
}

/// Renders the power indices of a route as a table of groups, each followed by its strongest
/// members.
fn power_table(scenario: &Scenario, power: &GamePower, notes: &[&str]) -> String {
    let row = |name: String, player: &Player| {
        let [absolute, banzhaf, shapley, prevent, initiate] =
            player.estimates().map(format_estimate);
        let is_vague = player.indices.banzhaf.is_some_and(|share| share.high > 2.0 * share.value);
        vec![
            name,
            absolute,
            if is_vague { TOO_UNCERTAIN_LABEL.to_owned() } else { banzhaf },
            shapley,
            prevent,
            initiate,
        ]
    };

    let mut rows = vec![header_row("who,absolute,Banzhaf,Shapley,prevent,initiate")];
    for (group, members) in
        power.groups.iter().zip(power.parties.chunk_by(|one, other| one.group == other.group))
    {
        let n = members.len();
        let is_summed = members.len() > 1 && power.groups.len() > 1;
        let margin = if is_summed { "  " } else { "" };
        rows.extend(
            is_summed.then(|| row(format!("{}, together", scenario.called(&group.group)), group)),
        );
        if n > 1 && members.iter().all(|member| member.indices == members[0].indices) {
            let who =
                if is_summed { margin.to_owned() } else { scenario.called(&group.group) + ", " };
            rows.push(row(format!("{who}each of {n}"), &members[0]));
            continue;
        }

        let mut members: Vec<&Player> = members.iter().collect();
        members.sort_by(|one, other| {
            other.indices.shapley_shubik.value.total_cmp(&one.indices.shapley_shubik.value)
        });
        let name = |member: &Player| {
            format!("{margin}{}", label(scenario, member.party.as_deref().unwrap_or_default()))
        };
        rows.extend(members.iter().take(MAX_MEMBER_ROWS).map(|member| row(name(member), member)));
        rows.extend(
            (n > MAX_MEMBER_ROWS)
                .then(|| vec![format!("{margin}and {} more", n - MAX_MEMBER_ROWS)]),
        );
    }

    let method = match power.method {
        Method::Exact => "exact".to_owned(),
        Method::Sampled { draws } => {
            format!("{draws} coalitions and orders drawn, ± covers the 95 % interval")
        }
    };
    let notes: String = notes.iter().map(|note| format!("; {note}")).collect();
    let footer = format!(
        "power to act {} (the share of coalitions that can pass a request); {method}{notes}",
        format_estimate(Some(power.act))
    );
    format!("\n{}{}", aligned_table(rows), wrapped(&footer, ""))
}

/// Formats a power index. A sampled index is shown as `value±margin`, where the margin is the
/// longer side of its interval, rounded up.
fn format_estimate(estimate: Option<Estimate>) -> String {
    match estimate {
        None => "-".to_owned(),
        Some(Estimate { value, low, high }) if low < high => {
            let margin = (high - value).max(value - low);
            let digits = (3..8)
                .find(|digits| margin.max(value) * f64::from(10_u32.pow(*digits)) >= 1.0)
                .unwrap_or(8);
            let scale = f64::from(10_u32.pow(digits));
            let digits = digits as usize;
            format!("{value:.digits$}±{:.digits$}", (margin * scale).ceil() / scale)
        }
        Some(exact) => index(exact.value),
    }
}
