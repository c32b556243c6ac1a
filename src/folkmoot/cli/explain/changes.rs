//! `explain A B`: how two rule sets differ, and who gains and loses.

use super::layout::hanging;
use crate::cli::Output;
use crate::cli::reports::form_text::render_grids;
use crate::report::explain::RuleDiffReport;
use folkmoot_base::format;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::constitution::{PowerShift, Redline, Shift};
use folkmoot_explain::words::{decisions, list};

const POWER_NOTE: &str = "Power is a group's share of the voting power across all steps (the Shapley-Shubik index), if everybody takes part.";
const SCOPE_NOTE: &str = "Only the rules are compared here, not how people behave or what an adversary does; `folkmoot compare` runs both.";

/// Describes the changes from the first rule set to the second.
pub(crate) fn output(scenarios: [&Scenario; 2], json: bool) -> Output<'static> {
    let report = RuleDiffReport::new(scenarios);
    let [old, new] = scenarios.map(Scenario::display_name);
    let heading = if old == new {
        format!("Changes to \"{old}\"")
    } else {
        format!("From \"{old}\" to \"{new}\"")
    };
    let form = render_grids(&report.form.grids(true));
    let text = format!("{}{form}\n{}", hanging("", &heading), render_rule_diff(&report));
    Output::new(json, || text.clone(), || &report).file("changes.txt", text.into_bytes())
}

fn render_rule_diff(RuleDiffReport { changes, shifts, .. }: &RuleDiffReport) -> String {
    let mut text = hanging("", SCOPE_NOTE);
    text.extend(shifts.iter().map(describe_consequences));
    if shifts.iter().any(|shift| shift.power.is_some()) {
        text += &format!("\n{}", hanging("", POWER_NOTE));
    }
    if changes.is_empty() {
        return text + "\nThe text of the rules is identical.\n";
    }
    if shifts.is_empty() {
        text += "\nThe best and worst decision times are unchanged, and so is who can pass or block a request if all vote.\n";
    }
    text += "\nWhat changes in the text\n";
    for redline @ Redline { removed, added, .. } in changes {
        let place = redline.place();
        text += "\n";
        text.extend([
            hanging("", &place),
            hanging("  Out:    ", &removed.text()),
            hanging("  In:     ", &added.text()),
        ]);
    }
    text
}

/// Renders the time and power before and after, for one kind and size of proposal.
pub(crate) fn describe_consequences(shift: &Shift) -> String {
    let [old, new] = shift.kind.each_ref().map(|kind| decisions(kind));
    let kind = if old == new { old } else { format!("{old} (now {new})") };
    let mut text = format!("\n{}", hanging("", &format!("Consequences: {kind}, {}", shift.costs)));
    let pairs = [shift.time.each_ref().map(|time| time.sentences.text()), shift.control.clone()];
    for (side, mark) in ["  Before: ", "  After:  "].into_iter().enumerate() {
        let changed: Vec<&str> =
            pairs.iter().filter(|[old, new]| old != new).map(|pair| pair[side].as_str()).collect();
        text += &hanging(mark, changed.join(" ").trim());
    }

    let Some(groups) = &shift.power else { return text };
    let change = |group: &PowerShift| {
        let [old, new] =
            group.share.map(|share| format::trimmed((1000.0 * share).round() / 10.0, 1));
        let mark = if group.share[1] > group.share[0] { "  Gains:  " } else { "  Loses:  " };
        let [from, to] = group.is_exact.map(|is_exact| if is_exact { "" } else { "about " });
        (
            mark,
            if old == new {
                "by less than 0.1 %".to_owned()
            } else {
                format!("from {from}{old} % to {to}{new} %")
            },
        )
    };

    for tied in groups.chunk_by(|one, other| change(one) == change(other)) {
        let names: Vec<String> = tied.iter().map(|group| group.group.clone()).collect();
        let (mark, change) = change(&tied[0]);
        let each = if tied.len() > 1 { "each " } else { "" };
        text += &hanging(mark, &format!("{}, {each}{change} of the power", list(&names)));
    }
    text + if groups.is_empty() {
        "  No group's share of the power changes measurably.\n"
    } else {
        ""
    }
}
