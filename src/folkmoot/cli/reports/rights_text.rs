//! The block on the power balance that `folkmoot power` prints.

use super::form_text::render_grid;
use super::lines::lines_of;
use crate::cli::number_format::aligned_table;
use crate::cli::trace_text::wrapped;
use folkmoot_analysis::power::{
    Backstop, Rights, SidePower, SideRole, VotingPower, describe_blocked_budgets, leaving_verb,
};
use folkmoot_base::format::{count, distinct, whole_percent};
use folkmoot_base::text::{capital, message_line, name, shortened, verb_ending_after, visible};
use folkmoot_engine::scenario::Scenario;

const HEADING: &str = "Power balance";

/// The width that a line leaves for the name of a side, beside its size and its shares.
const MAX_SIDE_WIDTH: usize = 26;

/// The width of a row's label. A table would cut a longer label, counting its indentation.
const MAX_LABEL_WIDTH: usize = folkmoot_base::text::NAME - 4;

/// Cells or an officer with this share of the voting power get a row beside the sides.
const MIN_NOTABLE_POWER: f64 = 0.2;

fn label(who: &str, n_members: u32, room: usize) -> String {
    let members = if n_members > 1 { format!(" ({})", count(n_members)) } else { String::new() };
    format!("  {}{members}", shortened(&name(who), room))
}

fn share(value: Option<f64>) -> String {
    value.map_or("-".to_owned(), whole_percent)
}

/// Words a share from staged disputes, which may be missing because a warning says so.
fn simulated_share(value: Option<f64>, has_gap: bool) -> String {
    if value.is_none() && has_gap { "not computed".to_owned() } else { share(value) }
}

/// Renders the power balance of one rule set: its sides and the rows behind what each can stop or,
/// without a dispute, up to `max_rows` groups and bodies.
pub(crate) fn render(rights: &Rights, scenario: &Scenario, max_rows: usize) -> String {
    let mut text = render_block(rights, scenario, max_rows);
    text.extend(rights.disputing().filter_map(|power| render_working(power, scenario)));
    if rights.has_dispute() {
        text.extend(describe_blocked_budgets(&[scenario]).map(|note| wrapped(note, "  ")));
    }
    text
}

/// Renders the rows behind what a side can stop; `None` if that was not measured.
fn render_working(power: &SidePower, scenario: &Scenario) -> Option<String> {
    const STEPS_WIDTH: usize = 34;

    let figures = &power.by_rule_set[0];
    let total = figures.stop_share?;
    let heading = message_line(&format!("What {} can stop", power.side.who()));

    let mut rows = vec![["", "money requested", "stopped", "where"].map(str::to_owned).to_vec()];
    for row in &figures.rows {
        let mut cells = vec![
            label(&row.label, 1, MAX_LABEL_WIDTH),
            whole_percent(row.weight),
            whole_percent(row.stopped),
        ];
        for line in lines_of(&visible(&row.steps), STEPS_WIDTH) {
            cells.push(line);
            rows.push(std::mem::replace(&mut cells, vec![String::new(); 3]));
        }
    }
    if figures.rows.len() > 1 {
        rows.push(vec!["  all requests".to_owned(), String::new(), whole_percent(total)]);
    }

    let assumed = power.side.describe_taking_part(scenario).map(|it| wrapped(&it, "  "));
    Some(format!(
        "\n{}{}{}",
        wrapped(&heading, ""),
        aligned_table(rows),
        assumed.unwrap_or_default()
    ))
}

fn render_block(rights: &Rights, scenario: &Scenario, max_rows: usize) -> String {
    let table = if rights.has_dispute() {
        render_sides(rights, scenario)
    } else {
        render_grid(&rights.voting_power.grid(max_rows))
    };

    let mut notes = Vec::new();
    for power in rights.disputing() {
        if let Some(more) = power.describe_splitting(0) {
            notes.push(message_line(&format!("{} can stop {more}.", capital(&power.side.who()))));
        }
        if power.by_rule_set[0].stop_share.is_some() {
            let offices = power.side.describe_offices(&[scenario]);
            notes.extend(offices.iter().map(|sentence| message_line(sentence)));
        }
    }
    if !rights.has_dispute()
        && let Some(funders) = rights.side(SideRole::Funders)
        && funders.side.can_withdraw(scenario)
    {
        let who = name(&funders.side.name);
        notes.extend(funders.describe_leaving(scenario).map(|it| format!("The {who} can {it}.")));
    }
    if !rights.has_dispute() && !rights.gaps().is_empty() {
        notes.push("What the sides can do in a dispute is not computed.".to_owned());
    }
    notes.extend(rights.describe_sample().map(|sample| format!("From {sample}.")));
    notes.extend(describe_election(scenario));
    if rights.has_dispute() && rights.voting_power.counts_right_to_ask {
        notes.push(VotingPower::RIGHT_TO_ASK.to_owned());
    }

    let notes =
        if notes.is_empty() { String::new() } else { wrapped(&distinct(notes).join(" "), "  ") };
    table + &notes + &rights.backstop.as_ref().map(render_backstop).unwrap_or_default()
}

/// Renders the backstop of a single rule set.
fn render_backstop(backstop: &Backstop) -> String {
    let title = format!("{} (from the rules)", backstop.title());
    wrapped(&visible(&title), "") + &wrapped(&visible(&backstop.describe(0)), "  ")
}

/// Renders what each side can stop if its members always take part, where that adds much.
pub(crate) fn render_full_turnout(rights: &Rights) -> String {
    let sentences = rights.disputing().filter_map(SidePower::describe_full_turnout);
    sentences.map(|sentence| wrapped(&message_line(&sentence), "  ")).collect()
}

/// Names the electors of the largest elected body. No figure of the block counts their votes.
fn describe_election(scenario: &Scenario) -> Option<String> {
    let elected = scenario.bodies.iter().filter_map(|body| Some((body, body.elected.as_ref()?)));
    let (body, election) = elected.max_by_key(|(_, election)| election.seats)?;

    let [electors, body] =
        [&scenario.bodies[election.by.idx()], body].map(|it| name(&scenario.called(&it.name)));
    Some(format!("The {electors} elect{} the {body}.", verb_ending_after(&electors)))
}

fn render_sides(rights: &Rights, scenario: &Scenario) -> String {
    let leaving = format!("money it can {}", leaving_verb(&[scenario]));
    let headings = [HEADING, "pays", "voting power", "spending it can stop", &leaving];
    let mut rows = vec![headings.map(str::to_owned).to_vec()];

    // The lead funder is indented below the funders.
    let mut sides: Vec<_> = rights.disputing().collect();
    let place_of = |role| sides.iter().position(|it| it.side.role == role);
    if let (Some(funders), Some(lead)) = (place_of(SideRole::Funders), place_of(SideRole::Lead))
        && funders < lead
    {
        sides[funders + 1..=lead].rotate_right(1);
    }

    for power in sides {
        let side = &power.side;
        let figures = &power.by_rule_set[0];
        let has_gap = !figures.gaps.is_empty();
        let n_named = if side.is_named_after_bodies { 1 } else { side.members };
        let who = label(&side.name, n_named, MAX_SIDE_WIDTH);
        rows.push(vec![
            if side.role == SideRole::Lead { format!("  {who} alone") } else { who },
            whole_percent(side.money_share(scenario)),
            share(rights.voting_power.of_side(side)),
            simulated_share(figures.stop_share, has_gap),
            simulated_share(figures.withdraw_share, has_gap && side.leaves),
        ]);
    }

    for holder in &rights.voting_power.holders {
        let is_side = rights.disputing().any(|it| it.side.name == holder.name);
        if !is_side && holder.is_teams_or_officer() && holder.share(0) >= MIN_NOTABLE_POWER {
            rows.push(vec![
                label(&holder.name, holder.members, MAX_SIDE_WIDTH),
                String::new(),
                whole_percent(holder.share(0)),
            ]);
        }
    }
    aligned_table(rows)
}
