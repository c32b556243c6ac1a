//! Sentences on meetings, and on the rulings of judges.

use crate::words::{self, count, counted};

pub(super) fn describe_meeting(body: &str, present: u32, is_quorate: bool) -> String {
    format!(
        "{body} meets, {} present{}",
        words::people(present),
        if is_quorate { "" } else { ": too few for the quorum" }
    )
}

pub(super) fn describe_agenda_item(body: &str, n_with_voting_power: u32) -> String {
    let some =
        if n_with_voting_power == 0 { "none".to_owned() } else { count(n_with_voting_power) };
    format!("{body} considers it, {some} of those present may take part")
}

/// Says whether the objections of `who` are upheld or dismissed, and by how many judges or for
/// which reason.
pub(super) fn describe_ruling(
    who: &str,
    objections: usize,
    upheld: bool,
    judges: u32,
    struck: &str,
) -> String {
    let (noun, are) = if objections == 1 { ("objection", "is") } else { ("objections", "are") };
    let ruling = if upheld { "upheld" } else { "dismissed" };
    let by = match (judges, upheld) {
        (0, true) => String::new(),
        (0, false) => format!(": {struck}"),
        (n, _) => format!(" by {}", counted(n, "judge")),
    };
    format!("the {noun} of {who} {are} {ruling}{by}")
}
