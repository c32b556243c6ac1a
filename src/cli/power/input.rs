//! Seats and votes from the command line or from a table.

use super::quota;
use super::sheet::{Sheet, Unit};
use crate::cli::{Failure, talk};
use crate::dice::Key;
use crate::power::{Acts, BigUint, Body, Form, Game};
use crate::scenario::{Problem, Problems, Register, Severity, TokenAmount, repeated, rounded_down};
use crate::units::common_measure;
use std::path::Path;

/// A seat: its name and its votes.
pub type Seat = (String, u64);

const WHOLE: &str = "a whole number of votes";
const UNIT: &str = "the unit is yours: count in thousandths, and 2.5 votes are 2500";

const APART: &str = "put commas between the seats: `--weights Acme=5,Beta=4`";

/// `5,4,3` or `Acme=5,Beta=4`, and names apart if given.
///
/// # Errors
/// What is no number of votes, a name given twice, names that do not match.
pub fn listed(weights: &str, names: Option<&str>) -> Result<Vec<Seat>, Failure> {
    let parts: Vec<&str> = weights.split(',').map(str::trim).collect();
    if parts == [""] {
        return Err(Failure::wrong("--weights", "nothing", "at least one seat", "write the votes as `--weights 5,4,3`"));
    }
    let mut seats = Vec::new();
    for (idx, part) in parts.iter().enumerate() {
        let (name, votes) = part.rsplit_once('=').map_or((None, *part), |(name, votes)| (Some(name.trim()), votes.trim()));
        let place = format!("--weights, seat {}", idx + 1);
        if name.is_some_and(|name| name.contains('=')) {
            return Err(Failure::wrong(&place, &format!("`{part}`"), "one seat between two commas", APART));
        }
        let name = name.map_or_else(|| format!("seat {}", idx + 1), str::to_owned);
        seats.push((name, number(votes, &place)?));
    }
    if let Some(names) = names {
        rename(&mut seats, names, weights.contains('='))?;
    }
    let names: Vec<&str> = seats.iter().map(|(name, _)| name.as_str()).collect();
    if let Some((_, again)) = repeated(&names).first() {
        let hint = "give each seat a name of its own; whoever acts as one has one seat with the votes of both";
        return Err(Failure::wrong("--weights", &format!("`{}` twice", names[*again]), "every name once", hint));
    }
    Ok(seats)
}

fn rename(seats: &mut [Seat], names: &str, named: bool) -> Result<(), Failure> {
    let names: Vec<&str> = names.split(',').map(str::trim).collect();
    if named {
        let found = "names in `--weights` too";
        return Err(Failure::wrong("--names", found, "names in one place", "leave out `--names`, or the `NAME=`"));
    }
    if names.len() != seats.len() || names.contains(&"") {
        let (found, expected) = (format!("{} names", names.len()), format!("a name for each of {} seats", seats.len()));
        return Err(Failure::wrong("--names", &found, &expected, "names are in the order of `--weights`, none of them empty"));
    }
    seats.iter_mut().zip(names).for_each(|(seat, name)| seat.0 = name.to_owned());
    Ok(())
}

/// Seats of a register, and how many votes their unit of weight is: one, unless the numbers are too long for that.
pub type Roll = (Vec<Seat>, BigUint);

/// A table with a column `weight` or `tokens`, and perhaps one `name`: the same that a scenario takes.
///
/// # Errors
/// A file that cannot be read, no such column, and what [`listed`] refuses, with the line.
pub fn tabled(file: &Path) -> Result<Roll, Failure> {
    let place = file.display().to_string();
    let mut register = Register::read(file, &place, &["name", "weight", "tokens"])?;
    let columns = register.columns();
    let column = |name: &str| columns.iter().position(|(column, _)| column == name);
    let Some(weight) = column("weight").or_else(|| column("tokens")) else {
        let names: Vec<&str> = columns.iter().map(|(name, _)| name.as_str()).collect();
        let found = format!("the columns `{}`", names.join(","));
        let hint = match register.meant_as("tokens") {
            Some(column) => format!("call the column `{column}` `weight`"),
            None => "the first line names the columns: `name,weight`".to_owned(),
        };
        return Err(Failure::wrong(&place, &found, "a column `weight`", &hint));
    };
    column("name").into_iter().for_each(|name| register.check_names(name));
    register.check_members(column("name"), &[weight]);
    register.check_currencies();
    let mut seats: Vec<(String, BigUint)> = Vec::new();
    for row in 0..register.n_rows() {
        let name = column("name").map(|name| register.name(row, name)).filter(|name| !name.is_empty());
        let name = name.unwrap_or_else(|| format!("seat {}", row + 1));
        let hint = way_out(register.text(row, weight));
        let votes = register.number((row, weight), WHOLE, hint);
        match votes.map(|votes| TokenAmount::parse(&votes).filter(TokenAmount::is_whole)) {
            Some(Some(votes)) => seats.push((name, votes.in_parts(0))),
            Some(None) => register.fault((row, weight), WHOLE, hint),
            None => {}
        }
    }
    let problems = register.problems();
    if problems.iter().any(|problem| problem.severity == Severity::Error) {
        return Err(Problems(problems.into_iter().filter(|problem| problem.severity == Severity::Error).collect()).into());
    }
    problems.iter().for_each(|warning| talk::say_rendered(warning.render(talk::colour()).trim_end()));
    if seats.is_empty() {
        return Err(Failure::wrong(&place, "no seats below the first line", "at least one seat", "one seat a line: `Acme,5`"));
    }
    Ok(in_lots(seats, &place))
}

/// Votes as numbers that fit: whole lots of what all seats have in common where single votes do not, rounded if need be.
fn in_lots(seats: Vec<(String, BigUint)>, place: &str) -> Roll {
    let votes = || seats.iter().map(|(_, votes)| votes);
    let most = votes().max().cloned().unwrap_or_default();
    let fits = |lot: &BigUint| *lot != BigUint::ZERO && u64::try_from(&most / lot).is_ok();
    let exact = || Some(common_measure(votes())).filter(fits);
    let lot = Some(BigUint::from(1_u8)).filter(fits).or_else(exact).unwrap_or_else(|| {
        let zeros = u32::try_from((&most / u64::MAX).to_string().len()).unwrap_or(u32::MAX);
        let message = format!("so many digits cannot be counted exactly together: votes are {}", rounded_down(zeros, 0, votes()));
        let warning = Problem::of_file(place, message).hint("leave it so, or round the votes in the table yourself").warning();
        talk::say_rendered(warning.render(talk::colour()).trim_end());
        BigUint::from(10_u8).pow(zeros)
    });
    let lots = |votes: BigUint| u64::try_from(votes / &lot).expect("the lot is so large that the most votes fit");
    (seats.into_iter().map(|(name, votes)| (name, lots(votes))).collect(), lot)
}

fn number(text: &str, place: &str) -> Result<u64, Failure> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let number = digits.then(|| text.parse().ok()).flatten();
    let several = text.contains([';', ' ', '\t', '|', '/']);
    let hint = if several { APART } else { way_out(text) };
    number.ok_or_else(|| Failure::wrong(place, &format!("`{text}`"), &format!("{WHOLE} from 0 to {}", u64::MAX), hint))
}

/// What to write instead of something that is no whole number of votes.
fn way_out(text: &str) -> &'static str {
    match text {
        "" => "write `0` for a seat without votes, or leave the seat out",
        _ if text.starts_with(['-', '−']) => "nobody has less than no votes: write `0`, or leave the seat out",
        _ if text.contains(['.', ',']) && !text.contains(char::is_alphabetic) => UNIT,
        _ if text.bytes().all(|byte| byte.is_ascii_digit()) => "a table takes longer numbers: `--file shares.csv`",
        _ => "write it in digits alone: `5`",
    }
}

/// The power of seats under a quota. A unit of weight is a lot of so many votes.
///
/// # Errors
/// A quota that is missing or makes no game.
pub fn sheet((seats, lot): Roll, quota: Option<&str>, seed: u64) -> Result<Sheet, Failure> {
    let (names, weights): (Vec<String>, Vec<u64>) = seats.into_iter().unzip();
    let total = weights.iter().copied().map(u128::from).sum();
    if total == 0 {
        let hint = "a seat without votes has no power, and without any votes nobody can win";
        return Err(Failure::wrong("--weights", "no votes at all", "a seat with at least one vote", hint));
    }
    let Some(quota) = quota else {
        let hint = "add `--quota '> 50%'` for a simple majority";
        return Err(Failure::wrong("the command line", "no `--quota`", "what a coalition needs to win", hint));
    };
    let (least, votes) = quota::least(quota, total, &lot)?;
    let game = Game::weighted(&weights, least).expect("a quota from 1 to the total makes a game");
    let body = Body { form: Form::Weights(game), acts: Acts::Carry, drawn_from: None };
    Ok(Sheet::of(names, weights, Unit::Lots { votes: lot, quota: votes }, body, (seed, Key::NONE)))
}
