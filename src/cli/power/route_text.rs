//! Formats voting power over whole routes as text and a table.

use super::route_power::{Franchise, Player, WayPower, WholeWay};
use super::sheet::INDICES;
use super::text::{index, label};
use crate::cli::number_format::{aligned, header};
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::power::{Estimate, Method};
use crate::scenario::Scenario;
use crate::story::words::{decisions, list};
use crate::text::message_line;
use crate::units::Money;
use folkmoot_base::format::{exact_money, whole_percent};

const PREMISE: &str = "A coalition can carry a proposal if the proposal passes even when all other members vote against it and \
    their objections are upheld. A coalition can stop a proposal if all other members together cannot carry it. A member with \
    several seats uses them all in the same way. Not considered: staying away to break a quorum, who may submit proposals, who \
    speaks first, and whether the money is available.";

/// In place of a sampled Banzhaf share whose margin is larger than itself.
const VAGUE: &str = "too uncertain";

/// Most members of a group that have a row each.
const ROWS: usize = 10;

/// One sentence on the largest requests of the kind that decides on most money; `None` where they make no game.
pub fn finding(scenario: &Scenario, ways: &[WholeWay]) -> Option<String> {
    let kind = &scenario.kinds[scenario.sources[scenario.dearest_source()?.idx()].kind.idx()].name;
    let way = ways.iter().find(|way| way.kind == *kind && way.cost.at_most.is_none())?;
    let WayPower { groups, parties, carry, stop, method, .. } = way.power.as_ref()?;
    // That one group has all of it is no news.
    let major = groups.iter().map(|it| (it, it.indices.shapley_shubik)).find(|(_, share)| share.low > 0.5 && share.value < 0.995);
    let about = if *method == Method::Exact { "" } else { "about " };
    let major = major.map_or_else(String::new, |(it, share)| {
        format!("; {about}{} of the power (Shapley) is held by the {}", whole_percent(share.value), scenario.called(&it.group))
    });
    let (what, n) = (decisions(&scenario.called(kind)) + &cases(scenario, way), parties.len());
    let [carry, stop] = [carry, stop].map(|can| can.smallest.len());
    let sentence = format!(
        "In {what}, {carry} of the {n} members with a say can carry a proposal against all others and {stop} can stop it{major}."
    );
    Some(wrapped(&message_line(&sentence), "") + "\n")
}

/// A paragraph and a table for each.
pub fn words(scenario: &Scenario, ways: &[WholeWay]) -> String {
    let mut text = format!("\nPOWER ACROSS ALL STAGES\n{}", wrapped(PREMISE, ""));
    for way in ways {
        text += &format!("\n{}{}", wrapped_after("", &message_line(&heading(scenario, way)), "  "), wrapped(&way.in_words, ""));
        text.extend(way.power.iter().map(|power| rows(scenario, power, &way.notes)));
        text.extend(way.election.iter().map(|election| franchise(scenario, election)));
    }
    text
}

/// `, above €2,000, of research`.
fn cases(scenario: &Scenario, way: &WholeWay) -> String {
    let limit = |word: &str, cost: Money| format!(", {word} {}", exact_money(&scenario.currency, cost));
    let limits = [
        way.cost.above.filter(|cost| cost.0 > 0).map(|cost| limit("above", cost)),
        way.cost.at_most.map(|cost| limit("up to", cost)),
    ];
    limits.into_iter().chain([way.team.as_ref().map(|team| format!(", from {}", scenario.called(team)))]).flatten().collect()
}

fn heading(scenario: &Scenario, way: &WholeWay) -> String {
    let what = scenario.called(&way.kind) + &cases(scenario, way);
    match &way.stages.iter().map(|stage| scenario.called(stage)).collect::<Vec<_>>()[..] {
        [] => format!("{what}: no stage"),
        [only] => format!("{what}: stage {only}"),
        stages => format!("{what}: stages {}", list(stages)),
    }
}

fn franchise(scenario: &Scenario, election: &Franchise) -> String {
    let about = if election.power.as_ref().is_some_and(|power| power.method == Method::Exact) { "" } else { "about " };
    let worth = election.electors_shapley_shubik.map_or_else(String::new, |shares| {
        let [without, with] = shares.map(whole_percent);
        format!("Members who only vote in elections then hold {about}{with} of the power (Shapley), instead of {without}. ")
    });
    let told =
        format!("Power through elections: assume that those elected vote as their voters wish. {worth}{}", election.in_words);
    let notes = ["both sides find candidates", "a tied election goes against the proposal"];
    format!("\n{}{}", wrapped(&told, ""), election.power.as_ref().map_or_else(String::new, |power| rows(scenario, power, &notes)))
}

/// Group by group, each followed by its strongest members.
fn rows(scenario: &Scenario, power: &WayPower, notes: &[&str]) -> String {
    let row = |name: String, player: &Player| {
        let [absolute, banzhaf, shapley, prevent, initiate] = player.estimates().map(figure);
        let is_vague = player.indices.banzhaf.is_some_and(|share| share.high > 2.0 * share.value);
        vec![name, absolute, if is_vague { VAGUE.to_owned() } else { banzhaf }, shapley, prevent, initiate]
    };
    let mut rows = vec![header("who,absolute,Banzhaf,Shapley,prevent,initiate")];
    for (group, members) in power.groups.iter().zip(power.parties.chunk_by(|one, other| one.group == other.group)) {
        let (n, is_summed) = (members.len(), members.len() > 1 && power.groups.len() > 1);
        let margin = if is_summed { "  " } else { "" };
        rows.extend(is_summed.then(|| row(format!("{}, together", scenario.called(&group.group)), group)));
        if n > 1 && members.iter().all(|member| member.indices == members[0].indices) {
            rows.push(row(
                if is_summed { format!("  each of {n}") } else { format!("{}, each of {n}", scenario.called(&group.group)) },
                &members[0],
            ));
            continue;
        }
        let mut members: Vec<&Player> = members.iter().collect();
        members.sort_by(|one, other| other.indices.shapley_shubik.value.total_cmp(&one.indices.shapley_shubik.value));
        rows.extend(
            members
                .iter()
                .take(ROWS)
                .map(|it| row(format!("{margin}{}", label(scenario, it.party.as_deref().unwrap_or_default())), it)),
        );
        rows.extend((n > ROWS).then(|| vec![format!("{margin}and {} more", n - ROWS)]));
    }
    let method = match power.method {
        Method::Exact => "exact".to_owned(),
        Method::Sampled { draws } => format!("{draws} coalitions and orders drawn, ± covers the 95 % interval"),
    };
    let notes: String = notes.iter().map(|note| format!("; {note}")).collect();
    format!("\n{}{}", aligned(rows), wrapped(&format!("power to act {}; {method}{notes}", figure(Some(power.act))), ""))
}

/// What is sampled has the digits that its interval leaves, and the longer side of that, rounded up.
fn figure(estimate: Option<Estimate>) -> String {
    match estimate {
        None => "-".to_owned(),
        Some(Estimate { value, low, high }) if low < high => {
            let margin = (high - value).max(value - low);
            let digits = (3..8).find(|digits| margin.max(value) * f64::from(10_u32.pow(*digits)) >= 1.0).unwrap_or(8);
            let (scale, digits) = (f64::from(10_u32.pow(digits)), digits as usize);
            format!("{value:.digits$}±{:.digits$}", (margin * scale).ceil() / scale)
        }
        Some(exact) => index(exact.value),
    }
}

const COLUMNS: &str = "kind,cost_above,cost_at_most,team,proposer,players,method,fewest_carry,fewest_stop,group,party,\
    carries_alone,stops_alone";

/// A row for each group and each party of each game; an empty cell is what does not apply or is not known.
pub fn table(ways: &[WholeWay]) -> Vec<u8> {
    let indices = INDICES[..5].iter().flat_map(|name| ["", "_low", "_high"].map(|end| format!("{name}{end}")));
    let mut rows = vec![header(COLUMNS).into_iter().chain(indices).collect::<Vec<String>>()];
    for way in ways {
        let [above, at_most] = [way.cost.above, way.cost.at_most].map(|limit| limit.map(|cost| cost.major().to_string()));
        let case = [Some(way.kind.clone()), above, at_most, way.team.clone(), way.proposer.clone()];
        let electing = way.election.iter().flat_map(|election| &election.power).map(|power| ("electors", power));
        for (players, power) in way.power.iter().map(|power| ("holders", power)).chain(electing) {
            let method =
                if let Method::Sampled { draws } = power.method { format!("sampled {draws}") } else { "exact".to_owned() };
            let [carry, stop] = [&power.carry, &power.stop].map(|can| can.is_proven.then(|| can.smallest.len().to_string()));
            let game = [Some(players.to_owned()), Some(method), carry, stop];
            for player in power.groups.iter().chain(&power.parties) {
                let [carries, stops] = [player.carries_alone, player.stops_alone].map(|can| Some(can.to_string()));
                let ends = |index: Estimate| [index.value, index.low, index.high].map(|number| Some(number.to_string()));
                let numbers = player.estimates().into_iter().flat_map(|index| index.map(ends).unwrap_or_default());
                let who = [Some(player.group.clone()), player.party.clone(), carries, stops];
                rows.push(case.iter().chain(&game).cloned().chain(who).chain(numbers).map(Option::unwrap_or_default).collect());
            }
        }
    }
    crate::folder::csv_table(rows)
}
