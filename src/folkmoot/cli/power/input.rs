//! Reads seats and votes for `power` from the command line or a table.

use super::quota::{self, VoteUnit};
use super::sheet::{Sheet, Unit};
use crate::cli::{Failure, scenario::warn};
use folkmoot_base::power::{Acts, BigUint, Body, Form, Game};
use folkmoot_base::random::Key;
use folkmoot_base::units::common_measure;
use folkmoot_engine::scenario::{
    Problem, Problems, Register, Repeats, Severity, TokenAmount, has_two_meanings, is_thousands,
    repeated, rounded_down,
};
use folkmoot_scenario_file::file::requests::{RowFilter, WantedValues};
use std::path::Path;

/// A seat: its name and its votes.
pub(crate) type Seat = (String, u64);

const SCALE_HINT: &str = "scale all weights to whole numbers: in thousandths, 2.5 votes are 2500";

const DIGITS_HINT: &str = "use digits only, such as `5`";
const COMMAS_HINT: &str = "put commas between the seats: `--weights Acme=5,Beta=4`";

/// Parses `--weights`, such as `5,4,3` or `Acme=5,Beta=4`, into seats. `names` is the value of
/// `--names`.
///
/// # Errors
/// What is no number of votes, a name given twice, names that do not match.
pub(crate) fn parse_weights(weights: &str, names: Option<&str>) -> Result<Vec<Seat>, Failure> {
    let parts: Vec<&str> = weights.split(',').map(str::trim).collect();
    if parts == [""] {
        return Err(Failure::wrong(
            "--weights",
            "nothing",
            "at least one seat",
            "write the votes as `--weights 5,4,3`",
        ));
    }
    check_commas(weights)?;

    let mut seats = Vec::new();
    for (idx, part) in parts.iter().enumerate() {
        let (name, votes) = part
            .rsplit_once('=')
            .map_or((None, *part), |(name, votes)| (Some(name.trim()), votes.trim()));
        let place = format!("--weights, seat {}", idx + 1);
        if name.is_some_and(|name| name.contains('=')) {
            return Err(Failure::wrong(
                &place,
                &format!("`{part}`"),
                "one seat between two commas",
                COMMAS_HINT,
            ));
        }
        let name = name.map_or_else(|| format!("seat {}", idx + 1), str::to_owned);
        seats.push((name, parse_votes(votes, &place)?));
    }

    if let Some(names) = names {
        apply_seat_names(&mut seats, names, weights.contains('='))?;
    }

    let names: Vec<&str> = seats.iter().map(|(name, _)| name.as_str()).collect();
    if let Some((_, again)) = repeated(&names).first() {
        let hint = "give each seat a unique name; if two seats vote as a bloc, merge them and add their votes";
        return Err(Failure::wrong(
            "--weights",
            &format!("`{}` twice", names[*again]),
            "unique names",
            hint,
        ));
    }
    Ok(seats)
}

/// Rejects a comma that may separate thousands instead of seats: `A=1,500,B=2,750`, `1,500, 2,750`
/// and `1,000`.
fn check_commas(weights: &str) -> Result<(), Failure> {
    let parts: Vec<&str> = weights.split(',').collect();
    let is_mixed = weights.contains('=') || weights.contains(", ");
    let is_split = |[head, tail]: &&[&str; 2]| {
        is_thousands(head.rsplit('=').next().unwrap_or_default().trim_start(), tail.trim_end())
    };
    let is_certain = |[_, tail]: &&[&str; 2]| is_mixed || tail.starts_with('0');

    let Some([head, tail]) = parts.array_windows().filter(is_split).find(is_certain) else {
        // Lists such as `50,100,200` and `300,200,100` are common, and mean what they say.
        let rises = parts.len() > 2 && parts.is_sorted_by_key(|part| part.parse::<u64>().ok());
        let Some([head, tail]) =
            parts.array_windows().filter(is_split).find(|[head, _]| head.len() < 3 && !rises)
        else {
            return Ok(());
        };
        let warning =
            Problem::of_file("--weights", format!("`{head},{tail}` is read as two seats"));
        warn(&[warning
            .hint(format!("write `{head}{tail}` for one seat, or put a space after every comma"))
            .warning()]);
        return Ok(());
    };

    let head = head.trim();
    let tail = tail.trim();
    let hint = format!("write `{head}{tail}` for one seat; for two, put a space after every comma");
    Err(Failure::wrong(
        "--weights",
        &format!("`{head},{tail}`"),
        "votes without a thousands separator",
        &hint,
    ))
}

fn apply_seat_names(seats: &mut [Seat], names: &str, named: bool) -> Result<(), Failure> {
    let names: Vec<&str> = names.split(',').map(str::trim).collect();
    if named {
        let found = "names in `--weights` too";
        return Err(Failure::wrong(
            "--names",
            found,
            "names in one place",
            "remove either `--names` or the `NAME=` prefixes",
        ));
    }
    if names.len() != seats.len() || names.contains(&"") {
        let found = format!("{} names", names.len());
        let expected = format!("a name for each of {} seats", seats.len());
        let hint = "list the names in the order of `--weights`; none may be empty";
        return Err(Failure::wrong("--names", &found, &expected, hint));
    }
    seats.iter_mut().zip(names).for_each(|(seat, name)| seat.0 = name.to_owned());
    Ok(())
}

/// Seats, and the size of their unit of weight.
pub(crate) type Electorate = (Vec<Seat>, VoteUnit);

/// Columns of a table that can hold the votes, in order of preference.
const VOTE_COLUMNS: [&str; 3] = ["weight", "tokens", "pledge"];

/// In `--columns`, the heading that stands for no column.
const NO_COLUMN: &str = "none";

/// Parses one value of `--columns`. A chosen column holds the votes, whichever key names it.
pub(crate) fn parse_column(text: &str) -> Result<(String, String), String> {
    match text.split_once('=').map(|(known, heading)| (known.trim(), heading.trim().to_owned())) {
        Some(("name", heading)) => Ok(("name".to_owned(), heading)),
        Some((known, heading)) if VOTE_COLUMNS.contains(&known) => {
            let key = if heading == NO_COLUMN { known } else { "weight" };
            Ok((key.to_owned(), heading))
        }
        _ => Err("expected `name=COLUMN` or `tokens=COLUMN`".to_owned()),
    }
}

/// Parses a value of `--only`.
pub(crate) fn parse_wanted(text: &str) -> Result<(String, String), String> {
    let (heading, value) = text.split_once('=').ok_or("expected a pair such as `Status=Active`")?;
    Ok((heading.to_owned(), value.to_owned()))
}

/// Parses the value of `--repeats`.
pub(crate) fn parse_repeats(text: &str) -> Result<Repeats, String> {
    match text {
        "add" => Ok(Repeats::Add),
        "last" => Ok(Repeats::Last),
        _ => Err("expected `add` or `last`".to_owned()),
    }
}

/// Reads seats from the same table of members that a scenario takes. `columns` are those of
/// `--columns`, and `wanted` the values of `--only`.
///
/// # Errors
/// When the file cannot be read, has no column of votes, or has a faulty row.
pub(crate) fn read_table(
    file: &Path,
    columns: &[(String, String)],
    wanted: &[(String, String)],
    repeats: Option<Repeats>,
) -> Result<Electorate, Failure> {
    let mut only = RowFilter::new();
    for (heading, value) in wanted {
        only.entry(heading.clone()).or_insert(WantedValues(Vec::new())).0.push(value.clone());
    }

    let place = file.display().to_string();
    let columns: Vec<(&str, &str)> =
        columns.iter().map(|(known, heading)| (known.as_str(), heading.as_str())).collect();
    let mut register = Register::read_for_command(
        file,
        &["name", "weight", "tokens", "pledge"],
        &columns,
        repeats,
        only,
    )?;
    let candidates: Vec<usize> =
        VOTE_COLUMNS.into_iter().filter_map(|name| register.column(name)).collect();
    let Some(&weight) = candidates.first() else {
        report_problems(register.problems())?;
        let headings: Vec<&str> =
            (0..register.columns().len()).map(|at| register.heading(at)).collect();
        if headings.is_empty() {
            let hint = "write `name,weight` in the first line, and one seat per line below it";
            return Err(Failure::wrong(&place, "an empty file", "a table of seats", hint));
        }

        let hint = format!("choose one with `{}`", register.votes_choice());
        let found = format!("the columns `{}`", headings.join(","));
        return Err(Failure::wrong(&place, &found, "a column `tokens` or `weight`", &hint));
    };
    register.check_holders(&[weight]);
    let mut seats: Vec<(String, TokenAmount)> = Vec::new();
    for row in 0..register.n_rows() {
        let name = Some(register.member_name(row))
            .filter(|name| !name.is_empty())
            .unwrap_or_else(|| format!("seat {}", row + 1));
        let hint = Some(votes_hint(register.text(row, weight)))
            .filter(|hint| *hint != SCALE_HINT)
            .unwrap_or(DIGITS_HINT);
        match register
            .number((row, weight), TokenAmount::EXPECTED, hint)
            .map(|votes| TokenAmount::parse(&votes))
        {
            Some(Some(votes)) => seats.push((name, votes)),
            Some(None) => register.fault((row, weight), TokenAmount::EXPECTED, hint),
            None => {}
        }
    }
    let seats = register.merge_repeats(seats, |(name, votes), (_, more)| {
        Some((name.clone(), votes.checked_add(more)?))
    });

    let mut problems = register.problems();
    if columns.iter().all(|(known, heading)| *known != "weight" || *heading == NO_COLUMN)
        && (candidates.len() > 1 || register.column("pledge") == Some(weight))
    {
        let other = candidates.get(1).map_or("COLUMN", |at| register.heading(*at));
        let hint = format!("to count another column, write `--columns tokens={other}`");
        problems.push(
            Problem::of_file(&place, format!("counting `{}` as votes", register.heading(weight)))
                .hint(hint)
                .note(),
        );
    }
    report_problems(problems)?;
    if seats.is_empty() {
        return Err(Failure::wrong(
            &place,
            "no rows below the header",
            "at least one seat",
            "write one seat per line: `Acme,5`",
        ));
    }
    let places = seats.iter().map(|(_, votes)| votes.places()).max().unwrap_or(0);
    Ok(scale_to_fit(
        seats.into_iter().map(|(name, votes)| (name, votes.in_parts(places))).collect(),
        places,
        &place,
    ))
}

/// Fails with the errors if there are any, and otherwise prints the warnings and notes.
fn report_problems(problems: Vec<Problem>) -> Result<(), Failure> {
    let (errors, others): (Vec<Problem>, Vec<Problem>) =
        problems.into_iter().partition(|problem| problem.severity == Severity::Error);
    if !errors.is_empty() {
        return Err(Problems(errors).into());
    }
    warn(&others);
    Ok(())
}

/// Makes the votes fit in 64 bits: divides them by their greatest common divisor if necessary, and
/// rounds if that is not enough.
fn scale_to_fit(seats: Vec<(String, BigUint)>, places: u32, place: &str) -> Electorate {
    let votes = || seats.iter().map(|(_, votes)| votes);
    let most = votes().max().cloned().unwrap_or_default();
    let fits = |unit: &BigUint| *unit != BigUint::ZERO && u64::try_from(&most / unit).is_ok();
    let exact = || Some(common_measure(votes())).filter(fits);
    let unit = Some(BigUint::from(1_u8)).filter(fits).or_else(exact).unwrap_or_else(|| {
        let zeros = u32::try_from((&most / u64::MAX).to_string().len()).unwrap_or(u32::MAX);
        let message = format!(
            "the weights have too many digits for exact arithmetic: votes are {}",
            rounded_down(zeros, places, votes())
        );
        warn(&[Problem::of_file(place, message)
            .hint("accept this, or round the votes in the table yourself")
            .warning()]);
        BigUint::from(10_u8).pow(zeros)
    });
    let in_units = |votes: BigUint| {
        u64::try_from(votes / &unit).expect("the unit is large enough for the heaviest seat")
    };
    (
        seats.into_iter().map(|(name, votes)| (name, in_units(votes))).collect(),
        VoteUnit { parts: unit, places },
    )
}

fn parse_votes(text: &str, place: &str) -> Result<u64, Failure> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let number = digits.then(|| text.parse().ok()).flatten();
    let several = text.contains([';', ' ', '\t', '|', '/']);
    let hint = if several { COMMAS_HINT } else { votes_hint(text) };
    let expected = format!("a whole number of votes from 0 to {}", u64::MAX);
    number.ok_or_else(|| Failure::wrong(place, &format!("`{text}`"), &expected, hint))
}

/// Suggests a fix for text that is not a whole number of votes.
fn votes_hint(text: &str) -> &'static str {
    match text {
        "" => "write `0` for a seat without votes, or leave the seat out",
        _ if has_two_meanings(text) => {
            "leave out the thousands separator; for fractions, count in thousandths"
        }
        _ if text.starts_with(['-', '−']) && text.contains(|c: char| c.is_ascii_digit()) => {
            "votes cannot be negative: write `0`, or leave the seat out"
        }
        _ if text.contains(['.', ',']) && !text.contains(char::is_alphabetic) => SCALE_HINT,
        _ if text.bytes().all(|byte| byte.is_ascii_digit()) => {
            "put larger numbers in a table: `--table shares.csv`"
        }
        _ => DIGITS_HINT,
    }
}

/// Computes the power of the seats under a quota.
///
/// # Errors
/// A quota that is missing or makes no game.
pub(crate) fn compute_sheet(
    (seats, unit): Electorate,
    quota: Option<&str>,
    seed: u64,
) -> Result<Sheet, Failure> {
    let (names, weights): (Vec<String>, Vec<u64>) = seats.into_iter().unzip();
    let total = weights.iter().copied().map(u128::from).sum();
    if total == 0 {
        let hint = "give at least one seat a weight above 0; otherwise no coalition can win";
        return Err(Failure::wrong(
            "--weights",
            "no votes at all",
            "a seat with at least one vote",
            hint,
        ));
    }

    let Some(quota) = quota else {
        let hint = "add `--quota '> 50%'` for a simple majority";
        return Err(Failure::wrong(
            "the command line",
            "no `--quota`",
            "the number of votes needed to win",
            hint,
        ));
    };

    let (least, votes) = quota::parse(quota, total, &unit)?;
    let game = Game::weighted(&weights, least).expect("a quota from 1 to the total makes a game");
    let body = Body { form: Form::Weights(game), acts: Acts::Carry, drawn_from: None };
    Ok(Sheet::of(
        names,
        weights,
        Unit::Lots { votes: unit.parts, quota: votes, places: unit.places },
        body,
        (seed, Key::NONE),
    ))
}
