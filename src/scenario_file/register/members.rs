//! Members of a group from a table beside the scenario.

use super::usage::Usage;
use super::{ColumnChoice, Register};
use crate::diagnostics::error_messages;
use crate::file::people::ColumnsFile;
use crate::file::requests::RowFilter;
use crate::file::token_amount::TokenAmount;
use crate::file::{Attention, DistributionSpec, MemberFile, NonNegative, Number, Rate};
use crate::problem::{Problem, Severity};
use folkmoot_base::random::Distribution;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::ratio_of;

/// Columns that a table may have.
const COLUMNS: [&str; 7] =
    ["name", "attention", "keenness", "context", "theta", "pledge", "tokens"];

/// Describes a valid pledge in error messages.
pub(super) const EXPECTED_PLEDGE: &str = "a number from 0 to 10^15";

/// The hint for an invalid value in a cell that may also be left empty.
const EMPTY_CELL_HINT: &str = "an empty cell uses the group's value";

/// The members read from a table, with its warnings.
pub(crate) struct MemberList {
    pub members: Vec<MemberFile>,
    /// Warnings and notes.
    pub warnings: Vec<Problem>,
    /// A further warning for a scenario in which nobody brings money.
    pub idle_tokens: Option<Problem>,
}

/// Reads the members that a table lists, or returns all that is wrong. `shown` is the file as
/// messages call it.
pub(crate) fn decode(
    bytes: Vec<u8>,
    shown: &str,
    headings: &ColumnsFile,
    only: RowFilter,
    usage: Usage,
) -> Result<MemberList, Vec<Problem>> {
    let ColumnsFile { name, attention, keenness, context, theta, pledge, tokens } = headings;
    let names = name.iter().flat_map(|name| &name.0).map(|heading| ("name", heading.as_str()));
    let others = COLUMNS[1..].iter().zip([attention, keenness, context, theta, pledge, tokens]);
    let others = others.filter_map(|(column, heading)| Some((*column, heading.as_deref()?)));
    let columns: Vec<(&str, &str)> = names.chain(others).collect();

    let chosen = ColumnChoice { columns: &columns, ..ColumnChoice::NONE };
    let register =
        Register::decode(bytes, shown, &COLUMNS, chosen, usage).map_err(|problems| problems.0)?;
    let register = Register { only, ..register };
    let idle_tokens = if tokens.is_none() { register.idle_tokens_warning() } else { None };

    let (members, warnings) = read_members(register, shown)?;
    Ok(MemberList { members, warnings, idle_tokens })
}

/// Returns the members with warnings and notes, or else all that is wrong.
fn read_members(
    mut register: Register,
    shown: &str,
) -> Result<(Vec<MemberFile>, Vec<Problem>), Vec<Problem>> {
    register.check_unread(&COLUMNS);
    let amounts: Vec<usize> =
        ["tokens", "pledge"].into_iter().filter_map(|name| register.column(name)).collect();
    register.check_holders(&amounts);

    let columns: Vec<(usize, &str)> =
        COLUMNS[1..].iter().filter_map(|name| Some((register.column(name)?, *name))).collect();
    let members: Vec<MemberFile> =
        (0..register.n_rows()).map(|row| read_member(&mut register, &columns, row)).collect();
    let members = register.merge_repeats(members, add_rows);

    let mut problems = register.problems();
    let is_sound = problems.iter().all(|problem| problem.severity != Severity::Error);
    if is_sound && members.is_empty() {
        let problem = Problem::of_file(shown, "expected one row for each member, found none");
        problems.push(problem.hint(format!("columns are {}", error_messages::list(&COLUMNS))));
    }
    if is_sound && !members.is_empty() { Ok((members, problems)) } else { Err(problems) }
}

fn read_member(register: &mut Register, columns: &[(usize, &str)], row: usize) -> MemberFile {
    let mut member = MemberFile {
        name: register.member_name(row),
        place: Some(register.place_of_row(row)),
        ..MemberFile::default()
    };

    for &(column, name) in columns {
        let at = (row, column);
        match name {
            _ if register.is_missing(at) => {}
            "attention" => {
                member.attention =
                    read_ungrouped_number(register, at, Rate::EXPECTED, parse_attention)
            }
            "keenness" => {
                member.keenness = read_ungrouped_number(register, at, "a number from 0", |cell| {
                    NonNegative::new(cell.parse().ok()?)
                })
            }
            "context" => {
                member.context =
                    read_ungrouped_number(register, at, "a share between 0 and 1", parse_share)
            }
            "theta" => {
                member.theta = read_ungrouped_number(register, at, "a number", |cell| {
                    Number::new(cell.parse().ok()?)
                })
            }
            "pledge" => {
                member.pledge = read_cell(register, at, EXPECTED_PLEDGE, |cell| {
                    NonNegative::new(cell.parse().ok()?)
                })
            }
            "tokens" => {
                member.tokens = read_cell(register, at, TokenAmount::EXPECTED, TokenAmount::parse)
            }
            _ => {}
        }
    }
    member
}

/// Adds up two rows of one member; `None` if a sum is too large.
fn add_rows(first: &MemberFile, later: &MemberFile) -> Option<MemberFile> {
    let pledge = match (first.pledge, later.pledge) {
        (Some(one), Some(other)) => Some(add_pledges(one, other)?),
        (one, other) => one.or(other),
    };
    let tokens = match (&first.tokens, &later.tokens) {
        (Some(one), Some(other)) => Some(one.checked_add(other)?),
        (one, other) => one.as_ref().or(other.as_ref()).cloned(),
    };

    Some(MemberFile {
        name: first.name.clone(),
        attention: first.attention.or(later.attention),
        keenness: first.keenness.or(later.keenness),
        context: first.context.or(later.context),
        theta: first.theta.or(later.theta),
        pledge,
        tokens,
        place: first.place.clone(),
    })
}

/// Adds by decimal digits, so that 0.10 and 0.20 make 0.30.
fn add_pledges(one: NonNegative, other: NonNegative) -> Option<NonNegative> {
    let digits = |pledge: NonNegative| TokenAmount::parse(&pledge.0.abs().to_string());
    let sum = digits(one)?.checked_add(&digits(other)?)?;
    NonNegative::new(sum.to_string().parse().ok()?)
}

/// Reads a value that never reaches the thousands, so a comma in it is a decimal mark.
fn read_ungrouped_number<T>(
    register: &mut Register,
    at: (usize, usize),
    expected: &'static str,
    accept: fn(&str) -> Option<T>,
) -> Option<T> {
    accept(&register.text(at.0, at.1).replacen(',', ".", 1))
        .or_else(|| read_cell(register, at, expected, accept))
}

fn read_cell<T>(
    register: &mut Register,
    at: (usize, usize),
    expected: &'static str,
    accept: fn(&str) -> Option<T>,
) -> Option<T> {
    let number = register.number(at, expected, EMPTY_CELL_HINT)?;
    let read = accept(&number);
    if read.is_none() {
        let is_negative = expected == EXPECTED_PLEDGE && number.starts_with('-');
        let hint = if is_negative { register.negative_pledge_hint(at.1) } else { EMPTY_CELL_HINT };
        register.fault(at, expected, hint);
    }
    read
}

fn parse_attention(cell: &str) -> Option<Attention> {
    let number = || {
        NonNegative::new(cell.parse().ok()?)
            .map(|number| Attention::Distribution(DistributionSpec(Distribution::Fixed(number.0))))
    };
    Rate::parse(cell).map(Attention::Rate).or_else(number)
}

fn parse_share(cell: &str) -> Option<Ratio> {
    ratio_of(cell).filter(|ratio| ratio.num <= ratio.den)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the names and tokens that a table lists, or its first problem with the place.
    fn said(text: &str) -> Result<Vec<(String, String)>, String> {
        let members = Register::parse(text.to_owned(), "m.csv", &COLUMNS)
            .map_err(|problems| problems.0)
            .and_then(|register| read_members(register, "m.csv"));
        let reported =
            |problems: &[Problem]| format!("{}: {}", problems[0].place(), problems[0].message);
        match members {
            Ok((_, warnings)) if !warnings.is_empty() => Err(reported(&warnings)),
            Ok((members, _)) => {
                let tokens = |member: &MemberFile| {
                    member.tokens.as_ref().map_or(String::new(), TokenAmount::to_string)
                };
                Ok(members.iter().map(|member| (member.name.clone(), tokens(member))).collect())
            }
            Err(problems) => Err(reported(&problems)),
        }
    }

    #[test]
    fn what_a_spreadsheet_adds_does_not_count() {
        let sound = said("name,tokens\nAda,3000\nBo,20.5\n");
        assert_eq!(sound, Ok(vec![("Ada".into(), "3000".into()), ("Bo".into(), "20.5".into())]));
        for text in [
            "name,tokens\n,\nAda,3000\n\nBo,20.5\n,\n , \u{A0}\n",
            "Members of the club,\nas of 1 May,\n,\nname,tokens\nAda,3000\nBo,20.5",
            " Name ,TOKENS,,\nAda,3000,,\nBo,20.5,,\n",
            "name,tokens\n\"\u{A0}Ada\u{A0}\",\"3,000\"\nBo,20.5\n",
            "name,tokens\nAda,\"3.000,0\"\nBo,\"20,5\"\n",
            "tokens,name\n3 000,Ada\n$20.50,Bo\n",
            "sep=,\nname,tokens\nAda,3'000\nBo,20.5\n",
            "name;tokens\nAda;3.000\nBo;20,5\n",
            "name;tokens\nAda;\"3000,0\"\nBo;20.5\n",
            "Members, as of 1 May\nname\ttokens\nAda\t3 000\nBo\t20,5\n",
        ] {
            assert_eq!(said(text), sound, "{text:?}");
        }
    }

    #[test]
    fn what_has_two_meanings_or_none_is_refused_with_its_place() {
        for (text, reported) in [
            (
                "name,tokens\nAda,30\nBo,20\nAda,30\n",
                "m.csv:4:1: expected every name once, found `Ada` again, as in line 2",
            ),
            (
                "name,tokens\nAda,30\nBo,20\nada\u{200B} ,30\n",
                "m.csv:4:1: expected every name once, found `ada` again, as in line 2",
            ),
            (
                "name,tokens,tokens\nAda,30,1\n",
                "m.csv:1:13: expected every column once, found `tokens` twice",
            ),
            (
                "Who;What\nAda;30,5\nBo;20,25\n",
                "m.csv:1:1: expected columns such as `name` and `tokens`, found `Who`",
            ),
            (
                "Ada,30\nBo,20\n",
                "m.csv:1:1: expected columns such as `name` and `tokens`, found `Ada`",
            ),
            (
                "name;tokens\nAda;1.234\n",
                "m.csv:2:5: expected an unambiguous number, found `1.234`",
            ),
            (
                "name,tokens\nAda,€ 30\nBo,$20\n",
                "m.csv:3:4: expected one currency in a column, found `$20` below `€ 30`",
            ),
            (
                "name,tokens\nAda,30\nBo,20,7\nCy,10\n",
                "m.csv:3:1: expected 2 cells in this row, found 3",
            ),
            (
                "name,tokens\nAda,30,5\nBo,20,7\n",
                "m.csv:2:1: expected 2 cells in this row, found 3, and similarly in one other row",
            ),
            (
                "name,tokens\nAda,\"1,234\"\n",
                "m.csv:2:6: expected an unambiguous number, found `1,234`",
            ),
            (
                "name,tokens\nAda,1.234\n",
                "m.csv:2:5: expected an unambiguous number, found `1.234`",
            ),
            (
                "name,tokens\nAda,1.23E+11\n",
                "m.csv:2:5: `1.23E+11` may have been rounded by a spreadsheet",
            ),
            ("name,tokens\nAda,12%\n", "m.csv:2:5: expected a number of at least 0, found `12%`"),
            (
                "name,tokens\nAda,30\nBo,20\nTotal,50\n",
                "m.csv:4:1: `Total` is ignored: it is a total of other rows",
            ),
            (
                "name,tokens\nAda,30\nBo,20\n,50\n",
                "m.csv:4:2: `50` is ignored: it is a total of other rows",
            ),
            (
                "name,tokens\nAda,30\nBo,20\nCy,50\n",
                "m.csv:4:1: `Cy` equals the sum of the rows next to it, and counts as a member",
            ),
            ("name,\nAda,30\n", "m.csv:2:1: expected 1 cells in this row, found 2"),
            (
                "name,,tokens\nAda,x,30\n",
                "m.csv:2:5: expected a name above every column, found `x` in an unnamed column",
            ),
            (
                "name,tokens\n\"Ada,30\nBo,20\n",
                "m.csv:2:1: expected a quote at the end of this cell, found none",
            ),
            ("name,tokens\n", "m.csv: expected one row for each member, found none"),
            ("", "m.csv: expected one row for each member, found none"),
        ] {
            assert_eq!(said(text), Err(reported.to_owned()), "{text:?}");
        }
    }

    #[test]
    fn a_row_that_is_labelled_as_a_sum_and_is_none_is_rejected() {
        for (text, place, row) in [
            ("name,tokens\nAda,30\nBo,20\nTotal,49\n", "4:1", "Total"),
            ("name,tokens\nSumme:,51\nAda,30\nBo,20\n", "2:1", "Summe:"),
            ("name,tokens\nAda,30\nSub-total (EUR),31\nBo,20\nCy,5\n", "3:1", "Sub-total (EUR)"),
            ("name,tokens\nAda,30\nBo,20\nAverage,25\nas of 1 May,\n", "4:1", "Average"),
            ("name\nAda\nBo\nTotal: 2\n", "4:1", "Total: 2"),
            ("No.,name,tokens\n1,Ada,30\nTotal,,31\n", "3:1", "Total"),
        ] {
            let register =
                Register::parse(text.to_owned(), "m.csv", &COLUMNS).expect("the columns are known");
            let problems = read_members(register, "m.csv").expect_err("a row is no member");
            let errors: Vec<&Problem> =
                problems.iter().filter(|problem| problem.severity == Severity::Error).collect();
            let reported = (errors.len(), errors[0].place(), errors[0].message.clone());
            assert_eq!(
                reported,
                (
                    1,
                    format!("m.csv:{place}"),
                    format!("expected a member in every row, found `{row}`")
                ),
                "{text:?}"
            );
        }

        for text in ["name,tokens\nTotal Energies,30\nSummer,20\n", "name\nMax\nMedia\n"] {
            assert!(said(text).is_ok(), "{text:?}");
        }
    }

    #[test]
    fn what_may_be_left_out_is_left_out_with_a_word() {
        for (text, reported) in [
            (
                "name,tokens\nAda,30\nBo,20\n* as of 1 May,\n",
                "4:1: `* as of 1 May` is ignored: it is a footnote",
            ),
            (
                "name,tokens\nAda,30\nBo,20\n,49\n",
                "4:2: this row has no name, unlike the others, and counts as a member",
            ),
            (
                "name,tokens\nAda,30\nUnknown,20\nUnknown,5\n",
                "3:1: `Unknown` is no name, so this row is a member of its own",
            ),
            ("No.,name,tokens,email\n1,Ada,30,a@b\n", "1:1: `No.` and `email` are not read"),
            ("name,tokens,atention\nAda,30,1\n", "1:13: `atention` is not read"),
            ("nmae,tokens\n7,30\n", "1:1: `nmae` is not read"),
            ("name,token\nAda,30\n", "1:6: unknown column `token`"),
        ] {
            assert_eq!(said(text), Err(format!("m.csv:{reported}")), "{text:?}");
        }
        // A date in a column that is not read does not tell how numbers are written.
        let text = "name,tokens,since\nAda,1.234,1.5\n".to_owned();
        let register = Register::parse(text, "m.csv", &COLUMNS).expect("the columns are known");
        assert!(read_members(register, "m.csv").is_err());
    }

    #[test]
    fn an_empty_cell_is_left_to_the_group() {
        let text = "name, pledge, attention\nAda, 1000, 1 per week\nBo,,0.5\n".to_owned();
        let register = Register::parse(text, "m.csv", &COLUMNS).expect("the table is sound");
        let (members, _) = read_members(register, "m.csv").expect("the table is sound");
        assert_eq!(members.len(), 2);
        assert_eq!(
            (members[0].name.as_str(), members[0].pledge),
            ("Ada", Some(NonNegative(1000.0)))
        );
        assert_eq!((members[1].pledge, members[1].context), (None, None));
    }
}
