//! Renders a rule set as terminal text.

use super::layout::hanging;
use crate::cli::reports::form_text::render_grids;
use crate::report::explain::ExplainReport;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::blocs::describe_blocs;

use folkmoot_base::text::capital;

const POWER_CAVEAT: &str = "\"Power\" assumes that everybody takes part. If some are absent, fewer may be able to pass or block a request.";

/// Renders the rules for the terminal: the table of who decides what, every chapter, and the time
/// and power that follow for each kind of decision.
pub(crate) fn render_plain(scenario: &Scenario, report: &ExplainReport) -> String {
    let mut text = hanging("", &scenario.display_name()) + &hanging("", &scenario.summary);
    let steps = report.authority.grid_of_steps();
    if !steps.lines.is_empty() {
        text += &render_grids(&[steps]);
    }

    for chapter in &report.chapters {
        text += &format!("\n{}", hanging("", &chapter.title));
        text += &hanging("  ", &chapter.preamble.text());
        for (number, clause) in (1..).zip(&chapter.clauses) {
            let mark =
                if chapter.kind.is_some() { format!("  {number}. ") } else { "  - ".to_owned() };
            text += &hanging(&mark, &clause.sentences.text());
        }
        for prospect in
            report.prospects.iter().filter(|prospect| chapter.kind.as_ref() == Some(&prospect.kind))
        {
            text += &format!("\n{}", hanging("  ", &capital(&prospect.costs)));
            text += &hanging("    Time:  ", &prospect.time.sentences.text());
            text += &hanging("    Power: ", &prospect.control);
        }
        let consequences =
            report.consequences.iter().filter(|found| found.chapter == chapter.title);
        text.extend(
            consequences.flat_map(|found| &found.shifts).map(super::changes::describe_consequences),
        );
    }
    let insiders = folkmoot_explain::attack_plan::describe_insiders(scenario)
        .map(|who| format!("The scenario tests these rules against {who}."));
    let blocs = describe_blocs(scenario)
        .into_iter()
        .map(|it| hanging("", &format!("The scenario supposes that {it}.")));
    text + "\n"
        + &hanging("", POWER_CAVEAT)
        + &blocs.collect::<String>()
        + &hanging("", &insiders.unwrap_or_default())
}
