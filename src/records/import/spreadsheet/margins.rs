//! Tells the ballots of a wide table from what minutes have in their margins: attendance, shares,
//! numbers and results.

use super::headings::WEIGHT;
use super::ordinals::rank_in_heading;
use super::rows::is_among;
use crate::import::key::Role;
use crate::import::mapping::{BallotColumns, Mapping};

use crate::import::words::Meaning;
use crate::table::{Row, Table, plain_name};
use folkmoot_engine::scenario::{Figure, Problems};

/// Headings in minutes that describe a member or the sheet, and so are not motions. Like
/// `ABOUT_MOTIONS`, they are spelt in lower-case letters alone.
const ABOUT_MEMBERS: &str = "present|attended|attending|attendance|inattendance|absent|apologies|excused|inperson|online|remote|\
    proxy|proxies|byproxy|proxyholder|proxyheld|proxygiven|proxyto|proxyname|hasproxy|representedby|voted|hasvoted|eligible|\
    eligibletovote|entitled|entitledtovote|voting|votingmember|votingrights|active|paid|paidup|duespaid|feespaid|ingoodstanding|\
    member|membernumber|memberno|memberid|id|no|nr|number|name|firstname|lastname|surname|signed|signedin|signature|checkedin|\
    registered|email|emailaddress|phone|address|unit|flat|role|party|joined|membersince|year|age|shares|weight|votes|votingpower|\
    units|status|date|time|meeting|note|notes|comment|comments|remarks|quorum|quorate|postal|branch|department|\
    precinct|ward|starttime|endtime|lastmodifiedtime";

/// Headings in minutes that describe a motion, and so are not voters.
const ABOUT_MOTIONS: &str = "result|results|outcome|decision|verdict|status|passed|carried|approved|adopted|accepted|rejected|\
    failed|unanimous|majority|winner|yes|no|for|against|infavour|infavor|ayes|noes|nays|abstain|abstained|abstentions|absent|\
    present|votes|votesfor|votesagainst|votescast|count|tally|turnout|quorum|quorate|quorummet|threshold|recommendation|\
    boardrecommendation|title|description|subject|type|kind|proposer|proposedby|movedby|seconder|secondedby|id|number|date|time|\
    average|mean|year|meeting|amount|cost|note|notes|comment|comments|remarks";

/// Words that are ignored when a heading is matched, as in `Present at the AGM` or `Final result`.
const FILLERS: [&str; 17] = [
    "at", "by", "in", "of", "the", "is", "was", "agm", "meeting", "vote", "ballot", "motion",
    "final", "overall", "form", "y", "n",
];

/// The only words that mean the same beside a date or a number: `Member 1` and `No 2024` are names.
const ATTENDANCE: [&str; 5] = ["attendance", "attended", "attending", "present", "apologies"];

pub(crate) const RESULTS: [&str; 3] = ["result", "outcome", "decision"];

/// The highest number that a column may have and still be taken for a poll without a word from the
/// mapping.
const MAX_UNDECLARED_OPTION: u32 = 20;

/// The kinds of content seen so far in a column's cells.
#[derive(Clone, Default)]
struct Cells {
    first: Option<String>,
    is_varied: bool,
    has_words: bool,
    has_text: bool,
    has_small_numbers: bool,
    has_other_numbers: bool,
}

impl Cells {
    fn add(&mut self, text: &str, mapping: &Mapping) {
        let is_settled =
            self.has_words && self.has_text && !text.starts_with(|c: char| c.is_ascii_digit());
        if text.is_empty() || is_settled {
            return;
        }
        self.is_varied |=
            !self.first.get_or_insert_with(|| text.to_owned()).eq_ignore_ascii_case(text);
        let is_word = matches!(mapping.words.known(text), Some(Meaning::Cast(_)));
        self.has_words |= is_word;
        if text.parse::<u32>().is_ok_and(|number| (1..=MAX_UNDECLARED_OPTION).contains(&number)) {
            self.has_small_numbers = true;
        } else if Figure::read(text.trim_end_matches('%')).is_some() {
            self.has_other_numbers = true;
        } else {
            self.has_text |= is_word || mapping.words.known(text).is_none();
        }
    }

    fn is_numeric(&self) -> bool {
        !self.has_text && (self.has_small_numbers || self.has_other_numbers)
    }
}

fn survey(
    table: &Table,
    columns: &[usize],
    skips: &dyn Fn(&Row) -> bool,
    mapping: &Mapping,
) -> Result<Vec<Cells>, Problems> {
    let mut seen = vec![Cells::default(); columns.len()];
    table.for_each(|row| {
        if !skips(row) {
            seen.iter_mut()
                .zip(columns)
                .for_each(|(cells, column)| cells.add(row.text(*column), mapping));
        }
        Ok(())
    })?;
    Ok(seen)
}

/// Returns whether a table has a word for yes, no or abstain, which distinguishes ballots from a
/// register with the same column of names.
pub(crate) fn has_choices(table: &Table, mapping: &Mapping) -> bool {
    let is_listed = |heading: &str| {
        mapping.holders.iter().any(|holders| is_among(&holders.headings(), heading))
    };
    let pattern =
        mapping.ballots.as_ref().and_then(|ballots| ballots.columns.as_deref()).unwrap_or("{}");
    let is_free = |heading: &str| {
        !is_listed(heading)
            && name_in(pattern, heading).is_some()
            && !is_no(Role::Proposal, heading)
    };
    let free: Vec<_> = (0..table.columns.len()).filter(|at| is_free(&table.columns[*at])).collect();
    survey(table, &free, &|_| false, mapping)
        .is_ok_and(|seen| seen.iter().any(|cells| cells.has_words))
}

/// Returns whether a heading or label, such as `Present` or `Result`, is not the name of a `role`:
/// a proposal or a voter.
pub(crate) fn is_no(role: Role, name: &str) -> bool {
    if name.len() > 24 {
        return false;
    }
    let name = name.to_lowercase();
    let parts = || name.split(|c: char| !c.is_alphabetic());
    let letters = parts().collect::<String>();
    let core = parts().filter(|part| !FILLERS.contains(part)).collect::<String>();
    if name.contains(|c: char| c.is_ascii_digit()) {
        return role == Role::Proposal && ATTENDANCE.contains(&core.as_str());
    } else if role == Role::Voter && parts().next_back().is_some_and(|last| RESULTS.contains(&last))
    {
        return true;
    }
    let words = if role == Role::Proposal { ABOUT_MEMBERS } else { ABOUT_MOTIONS };
    // An initial is no filler: `Y No` may be a member, and `Motion N` a motion.
    name.starts_with("total ")
        || words.split('|').any(|word| word == letters || word == core && core.len() > 3)
}

/// The columns of a wide table that the mapping does not name, classified by what they hold.
#[derive(Default)]
pub(crate) struct Sorted<'t> {
    /// The columns with choices, each with the name in its heading.
    pub named: Vec<(usize, &'t str)>,
    pub left_out: Vec<usize>,
    /// The columns that have a word for yes, no or abstain.
    pub with_words: Vec<usize>,
    /// The headings of the `named` columns whose numbers are taken for options.
    pub numbered: Vec<&'t str>,
    /// The columns whose heading is empty, or does not fit the mapping's pattern.
    pub unread: Vec<usize>,
    pub weight: Option<usize>,
    pub result: Option<usize>,
}

/// Classifies the `free` columns of a wide table as choices, weights, results or other data. `role`
/// says whether the headings name proposals or voters.
pub(crate) fn sort_columns<'t>(
    table: &'t Table,
    columns: &BallotColumns,
    free: &[usize],
    role: Role,
    mapping: &Mapping,
) -> Result<Sorted<'t>, Problems> {
    let mut sorted = Sorted::default();
    if let Some(pattern) = columns.columns.as_deref().filter(|pattern| *pattern != "{}") {
        for at in free {
            match name_in(pattern, &table.columns[*at]) {
                Some(name) => sorted.named.push((*at, name)),
                None => sorted.unread.push(*at),
            }
        }
        return Ok(sorted);
    }

    let (rows, of_rows) = if role == Role::Proposal {
        (&columns.voter, Role::Voter)
    } else {
        (&columns.proposal, Role::Proposal)
    };
    let labels: Vec<_> = rows.headings().filter_map(|heading| table.column(heading)).collect();
    let is_other = |label: &str| {
        columns.ignore.contains(label)
            || super::totals::is_label(table, label)
            || is_no(of_rows, label)
    };
    let seen =
        survey(table, free, &|row| labels.iter().any(|label| is_other(row.text(*label))), mapping)?;
    let has_words = seen.iter().any(|cells| cells.has_words);
    let has_polls = mapping
        .proposals
        .as_ref()
        .is_some_and(|listed| listed.polls.is_some() || listed.options.is_some());

    for (&at, cells) in free.iter().zip(seen) {
        let heading = table.columns[at].as_str();
        sorted.with_words.extend(cells.has_words.then_some(at));
        let is_of_grid = role == Role::Proposal
            && (columns.grid_kind().is_some() || rank_in_heading(heading, false).is_some());
        let is_unexplained =
            !cells.has_words && !has_polls && !is_of_grid && !columns.polls.contains(heading);
        let is_amount =
            cells.is_numeric() && (cells.has_other_numbers || has_words && !columns.polls.is_all());
        // With `"*"` among the words, no cell of a column of places or remarks would be an error.
        let is_remark = cells.has_text
            && cells.is_varied
            && mapping.words.of_other_words().is_some()
            && !columns.polls.is_all();
        // The heading decides, unless the cells are ballots. A cell that is not a number is then an
        // error.
        let is_weight = (cells.has_small_numbers
            || cells.has_other_numbers
            || cells.has_text && !cells.has_words)
            && role == Role::Proposal
            && WEIGHT.contains(&plain_name(heading).as_str());

        if heading.is_empty() {
            sorted.unread.push(at);
        } else if columns.keep.contains(heading) {
            sorted.named.push((at, heading));
        } else if is_weight && columns.weight.is_none() && sorted.weight.is_none() {
            sorted.weight = Some(at);
        } else if role == Role::Voter && is_among(&RESULTS, heading) && sorted.result.is_none() {
            sorted.result = Some(at);
        } else if is_no(role, heading) || is_unexplained && (is_amount || is_remark) {
            sorted.left_out.push(at);
        } else {
            sorted.numbered.extend(
                (is_unexplained && cells.is_numeric() && !columns.polls.is_all())
                    .then_some(heading),
            );
            sorted.named.push((at, heading));
        }
    }
    Ok(sorted)
}

/// Returns the text that stands for `{}` in a heading that fits the pattern, in any case.
fn name_in<'h>(pattern: &str, heading: &'h str) -> Option<&'h str> {
    // Letters whose other case has another length stay as they are, so that positions hold in the
    // heading too.
    let lower = |c: char| {
        c.to_lowercase().next().filter(|lower| lower.len_utf8() == c.len_utf8()).unwrap_or(c)
    };
    let pattern = if heading.contains('\u{A0}') {
        pattern.to_owned()
    } else {
        pattern.replace('\u{A0}', " ")
    };
    let [pattern, folded] =
        [&pattern, heading].map(|text| text.chars().map(lower).collect::<String>());

    let (before, after) = pattern.split_once("{}")?;
    let rest = match before.rsplit_once('*') {
        Some((start, marker)) => {
            folded.strip_prefix(start)?.rsplit_once(marker).filter(|_| !marker.is_empty())?.1
        }
        None => folded.strip_prefix(before)?,
    };
    let name = match after.split_once('*') {
        Some((marker, end)) => rest.strip_suffix(end)?.split_once(marker)?.0,
        None => rest.strip_suffix(after)?,
    };

    Some(heading[folded.len() - rest.len()..][..name.len()].trim()).filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_picks_the_name_out_of_a_heading() {
        for (pattern, heading, name) in [
            ("{}", "Budget", Some("Budget")),
            ("{}", "", None),
            ("*$${}", "Costs in $$ for 2025$$1681", Some("1681")),
            ("*$${}", "agreeCount", None),
            ("Motion {}: *", "MOTION 4A: Roof: repair", Some("4A")),
            ("vote_{}_cast", "vote_7_cast", Some("7")),
        ] {
            assert_eq!(name_in(pattern, heading), name, "{pattern} in {heading}");
        }
    }
}
