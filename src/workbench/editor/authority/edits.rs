//! What each edit does to the tables, before any of it is written into a scenario.

use super::aims::SAME_AIMS;
use super::columns::SITS_AS;
use super::payments::Payments;
use super::tables::{Band, Field, Kind, OWN_TEAM, Row, Tables, is_same_name, refusal};
use super::values::{Manner, allowed, read_money, spelled, tidy, without_guess};
use super::word::{ALLOWED_WORDS, Word};
use crate::editor::parts::checked_name;
use crate::rejection::Rejection;
use folkmoot_base::format::{joined, list};
use folkmoot_base::units::Money;

/// The prefix of the name of a decision that removes a member from a body.
pub(super) const REMOVE_FROM: &str = "Remove from ";

/// The name of the decision that dismisses a member.
pub(super) const EXPEL: &str = "Expel a member";

/// The name of the decision that can change all rules.
pub(super) const AMEND: &str = "Change the rules";

const MAX_CURRENCY_LENGTH: usize = 8;

/// Returns whether a new decision of this name would be a motion, against a thief or to amend.
fn is_name_of_motion(name: &str) -> bool {
    is_same_name(name, EXPEL)
        || is_same_name(name, AMEND)
        || name.to_lowercase().starts_with(&REMOVE_FROM.to_lowercase())
}

fn no_such_row() -> Rejection {
    Rejection::invalid("There is no such row.")
}

impl Tables {
    fn kind_mut(&mut self, path: &str) -> Result<&mut Kind, Rejection> {
        self.kinds.iter_mut().find(|kind| kind.row.path == path).ok_or_else(no_such_row)
    }

    pub(super) fn set_row(
        &mut self,
        path: &str,
        field: Field,
        typed: &str,
    ) -> Result<(), Rejection> {
        let old = self.row(path).ok_or_else(no_such_row)?.clone();
        let fields = match path.split('.').next() {
            Some("") => &Field::ABOVE_TABLES[..],
            Some("decisions") => &Field::OF_DECISIONS,
            _ => &Field::OF_PEOPLE,
        };
        if !fields.contains(&field) || field == Field::Above {
            return Err(Rejection::invalid("This row has no such column."));
        }

        let mut new = old.clone();
        new.set(field, read_value(self, &old, field, typed)?);
        if new == old {
            return Ok(());
        }
        let votes = self.votes(old.name());
        if field == Field::Decides && votes && Manner::read(new.get(field)) == Some(Manner::AnyDay)
        {
            return Err(new.refusal(field, "meetings or a ballot, since it votes in some cell"));
        }
        clear_dependants(&mut new, &old, field);

        // Where everybody has a seat, the seats follow the rows that they come from.
        let has_new_sources = field == Field::From
            && !new.has(Field::By)
            && (self.sources_of(&new).len() > 1 || self.seats_all(&old));
        let follows =
            |row: &Row| if row.path == path { has_new_sources } else { self.seats_all(row) };
        let following: Vec<usize> =
            (0..self.people.len()).filter(|at| follows(&self.people[*at])).collect();

        if field == Field::Name {
            self.rename(old.name(), new.name());
            return Ok(());
        }
        let currencies = [old.get(Field::Currency), new.get(Field::Currency)].map(str::to_owned);
        *self.rows_mut().find(|row| row.path == path).ok_or_else(no_such_row)? = new;
        following.into_iter().for_each(|at| self.seat_all(at));
        if matches!(field, Field::From | Field::By) {
            self.forget_seats();
        }
        if field == Field::Currency {
            self.respell_sums(&currencies);
        }
        Ok(())
    }

    /// Returns whether two cells "each pays" pledge different sums. The sum is a circumstance,
    /// whereas dues and the parts in which it is paid are rules.
    pub(super) fn is_other_pledge(&self, cells: [&str; 2]) -> bool {
        let [old, new] = cells.map(|cell| Payments::read(cell, self.currency()));
        old.zip(new).is_some_and(|(old, new)| !old.pledges_as_much_as(&new))
    }

    fn respell_sums(&mut self, [old, new]: &[String; 2]) {
        for row in self.rows_mut() {
            for field in Field::SUMS {
                let bare = row.get(field).replace(old, "");
                if let Some(value) = spelled(field, &bare, new) {
                    row.set(field, value);
                }
            }
        }
    }

    pub(super) fn set_cell(
        &mut self,
        path: &str,
        above: Option<Money>,
        column: &str,
        typed: &str,
    ) -> Result<(), Rejection> {
        if !self.columns.iter().any(|own| own == column) {
            // Those who only fill seats have no column, and get one with their first cell.
            let is_it = |row: &&mut Row| row.name() == column && row.has_body();
            let Some(body) = self.people.iter_mut().find(is_it) else {
                return Err(Rejection::invalid("There is no such column."));
            };
            body.set(Field::Decides, Manner::AnyDay.to_string());
        }

        let Kind { row, bands, .. } = self.kind_mut(path)?;
        let band = bands.iter_mut().find(|band| band.above == above).ok_or_else(no_such_row)?;
        match read_cell([row.name(), column], typed, band.cells.get(column))? {
            Some(word) => band.cells.insert(column.to_owned(), word),
            None => band.cells.remove(column),
        };
        Ok(())
    }

    fn read_limit(&self, path: &str, typed: &str) -> Result<Money, Rejection> {
        let name = self.row(path).ok_or_else(no_such_row)?.name();
        let refused = || refusal(name, "above", &allowed(Field::Above, self.currency()), typed);
        read_money(typed, self.currency()).filter(|above| above.0 > 0).ok_or_else(refused)
    }

    pub(super) fn split_band(&mut self, path: &str, typed: &str) -> Result<(), Rejection> {
        let above = self.read_limit(path, typed)?;
        self.kind_mut(path)?.split(above);
        Ok(())
    }

    /// Moves the boundary between two cost bands from `old` to the typed sum. The growing band
    /// absorbs any band that the boundary passes. Neighbouring bands with equal cells are merged,
    /// except at the new boundary.
    pub(super) fn set_limit(
        &mut self,
        path: &str,
        old: Money,
        typed: &str,
    ) -> Result<(), Rejection> {
        let new = self.read_limit(path, typed)?;
        let kind = self.kind_mut(path)?;
        let at =
            kind.bands.iter().position(|band| band.above == Some(old)).ok_or_else(no_such_row)?;

        let cells = kind.bands[if new > old { at - 1 } else { at }].cells.clone();
        let passed = Some(old.min(new))..Some(old.max(new));
        kind.split(new);
        for band in kind.bands.iter_mut().filter(|band| passed.contains(&band.above)) {
            band.cells = cells.clone();
        }
        kind.bands.dedup_by(|band, before| band.cells == before.cells && band.above != Some(new));
        Ok(())
    }

    pub(super) fn add_people(&mut self, name: &str) -> Result<(), Rejection> {
        let mut row = Row::default();
        row.set(Field::Name, read_value(self, &row, Field::Name, name)?);
        row.set(Field::People, "5");
        row.set(Field::Decides, Manner::AnyDay.to_string());
        self.people.push(row);
        Ok(())
    }

    pub(super) fn add_decision(&mut self, name: &str) -> Result<(), Rejection> {
        let mut row = Row::default();
        row.set(Field::Decision, read_value(self, &row, Field::Decision, name)?);
        let asker = self.columns.iter().find(|column| *column != OWN_TEAM);
        row.set(Field::AskedBy, asker.cloned().unwrap_or_default());

        // The table lists requests before motions, and so does a text that is written from it.
        let is_motion = |row: &Row| is_name_of_motion(row.name());
        let first_motion = self.kinds.iter().position(|kind| is_motion(&kind.row));
        let at = first_motion.filter(|_| !is_motion(&row)).unwrap_or(self.kinds.len());
        self.kinds.insert(at, Kind { row, bands: vec![Band::default()], streams: Vec::new() });
        Ok(())
    }

    pub(super) fn remove_band(
        &mut self,
        path: &str,
        above: Option<Money>,
    ) -> Result<(), Rejection> {
        let bands = &mut self.kind_mut(path)?.bands;
        if bands.len() == 1 {
            return Err(Rejection::invalid("This decision has no other range of costs."));
        }
        bands.retain(|band| band.above != above);
        bands[0].above = None;
        Ok(())
    }

    pub(super) fn remove_row(&mut self, path: &str) -> Result<(), Rejection> {
        let name = self.row(path).ok_or_else(no_such_row)?.name().to_owned();
        if self.people.iter().any(|row| row.path == path) {
            let bands = self.kinds.iter_mut().flat_map(|kind| &mut kind.bands);
            bands.for_each(|band| drop(band.cells.remove(&name)));
            if self.person(&name).is_some_and(|row| row.has_body()) {
                self.forget_seats();
            }
        }
        self.people.retain(|row| row.path != path);
        self.kinds.retain(|kind| kind.row.path != path);
        Ok(())
    }

    pub(super) fn move_column(&mut self, column: &str, is_earlier: bool) -> Result<(), Rejection> {
        let at = self.columns.iter().position(|own| own == column);
        let to = at.and_then(|at| if is_earlier { at.checked_sub(1) } else { Some(at + 1) });
        let Some((at, to)) = at.zip(to).filter(|(_, to)| *to < self.columns.len()) else {
            return Err(Rejection::invalid("There is no column to change places with."));
        };
        self.columns.swap(at, to);
        Ok(())
    }
}

/// Clears the cells of the row `new` that no longer apply after `field` has changed, such as the
/// quorum of a body that no longer meets.
fn clear_dependants(new: &mut Row, old: &Row, field: Field) {
    if matches!(field, Field::From | Field::By) && !new.has(field) {
        [Field::From, Field::By, Field::Term].into_iter().for_each(|it| new.set(it, ""));
    }

    let manners = [&*new, old].map(|row| row.manner());
    let [Some(manner), Some(earlier)] = manners else { return };
    if manner.is_like(&earlier) {
        return;
    }
    if matches!(manner, Manner::NoVote | Manner::AnyDay) {
        [Field::Quorum, Field::Proxies, Field::TakePart].into_iter().for_each(|it| new.set(it, ""));
    }
    if without_guess(new.get(Field::TakePart)).0 {
        new.set(Field::TakePart, "");
    }
}

/// Returns the standard spelling of what was typed into a field of a row, or an error that says
/// what the field accepts. A text that repeats the present value is accepted unchecked.
pub(super) fn read_value(
    tables: &Tables,
    row: &Row,
    field: Field,
    typed: &str,
) -> Result<String, Rejection> {
    let typed = tidy(typed);
    let old = row.get(field);
    let is_name = matches!(field, Field::Organisation | Field::Name | Field::Decision);
    let is_unchanged = if is_name { typed == tidy(old) } else { is_same_name(&typed, &tidy(old)) };
    if is_unchanged && !typed.is_empty() {
        return Ok(old.to_owned());
    }

    let name = if row.name().is_empty() && is_name { &typed } else { row.name() };
    let refused = |expected: &str| refusal(name, field.heading(), expected, &typed);
    let expected = allowed(field, tables.currency());
    match field {
        Field::Organisation | Field::Currency if typed.is_empty() => Ok(typed),
        Field::Aims if typed.is_empty() && row.group.is_some() => Ok(SAME_AIMS.to_owned()),
        Field::Currency => {
            let has_digit = typed.contains(|letter: char| letter.is_ascii_digit());
            if has_digit || typed.chars().count() > MAX_CURRENCY_LENGTH {
                return Err(refused(&expected));
            }
            let is_code = typed.len() > 1 && typed.ends_with(char::is_alphabetic);
            Ok(if is_code { format!("{typed} ") } else { typed })
        }
        _ if is_name => {
            let is_taken = match field {
                Field::Name => tables.person(&typed).is_some() || is_same_name(&typed, OWN_TEAM),
                Field::Decision => tables.kind(&typed).is_some(),
                _ => false,
            };
            if is_taken && !is_same_name(&typed, old) {
                return Err(refused("a name that no other row has"));
            }
            checked_name(&typed, "").map(str::to_owned).map_err(|_| refused(&expected))
        }
        _ if field.is_reference() && !typed.is_empty() => {
            let names: Vec<String> = tables.people.iter().map(|it| it.name().to_owned()).collect();
            let found =
                tables.people_in(&typed).filter(|rows| rows.len() == 1 || field != Field::By);
            let found = found.ok_or_else(|| refused(&joined(&names, "or")))?;
            Ok(list(&found.iter().map(|row| row.name().to_owned()).collect::<Vec<_>>()))
        }
        Field::Decides if let Some(bodies) = typed.strip_prefix(SITS_AS) => {
            let names = read_value(tables, &Row::default(), Field::From, bodies);
            Ok(format!("{SITS_AS}{}", names.map_err(|_| refused(&expected))?))
        }
        _ => spelled(field, &typed, tables.currency()).ok_or_else(|| refused(&expected)),
    }
}

/// Parses a cell in a body's column of "Who decides what?"; `None` if it is empty. `known` is the
/// cell's present rule, which is kept for "see Details" and supplies an omitted objection window.
pub(super) fn read_cell(
    [row, column]: [&str; 2],
    typed: &str,
    known: Option<&Word>,
) -> Result<Option<Word>, Rejection> {
    let typed = tidy(typed);
    if typed.is_empty() {
        return Ok(None);
    }

    let word = match Word::read(&typed) {
        Some(word) if word.is_fixed() => known.filter(|known| known.is_fixed()).cloned(),
        word => word.map(|word| word.with_window_of(known)),
    };
    word.map(Some).ok_or_else(|| refusal(row, column, ALLOWED_WORDS, &typed))
}
