//! The default of `attendance`, which falls gradually from a board to a general meeting.

use crate::file::{BodyFile, ScenarioFile};
use folkmoot_base::units::Ratio;

/// The most seats of a body that is attended like a board.
const BOARD_SEATS: u64 = 12;

/// Writes out the attendance of every body and cell that meets and states none. The sizes of the
/// groups must be filled in.
pub(super) fn fill_attendance(file: &mut ScenarioFile) {
    // A body can only be chosen `among` those before it, whose seats are then known.
    let mut seats_so_far: Vec<(&str, u64)> = Vec::new();
    for (name, body) in &file.bodies.0 {
        let n_seats = count_seats(file, name, body, &seats_so_far);
        seats_so_far.push((name, n_seats));
    }
    let seats: Vec<u64> = seats_so_far.into_iter().map(|(_, n_seats)| n_seats).collect();

    let of_bodies = file.bodies.0.iter_mut().map(|(_, body)| &mut body.meets).zip(seats);
    let of_cells = file.cells.0.iter_mut().map(|(_, cell)| (&mut cell.meets, cell.members.into()));
    for (meets, n_seats) in of_bodies.chain(of_cells) {
        if let Some(meets) = meets {
            meets.attendance.get_or_insert(default_attendance(n_seats));
        }
    }
}

/// Counts the seats of a body, which are fewer than its members if it is drawn, elected, or chosen
/// among the `earlier` bodies.
fn count_seats(file: &ScenarioFile, name: &str, body: &BodyFile, earlier: &[(&str, u64)]) -> u64 {
    let mut n_members = 0;
    let mut n_ex_officio = 0;
    for (group, people) in &file.people.0 {
        if people.seats.iter().any(|seat| seat == name) {
            let count = u64::from(people.count.unwrap_or(1));
            n_members += count;
            n_ex_officio += if body.ex_officio.contains(group) { count } else { 0 };
        }
    }

    let drawn = body.drawn.as_ref().map(|drawn| u64::from(drawn.seats));
    let elected = body.elected.as_ref().map(|elected| u64::from(elected.seats) + n_ex_officio);
    let qualifying = earlier.iter().filter(|(other, _)| body.among.iter().any(|it| it == other));
    let among = qualifying.map(|(_, n_seats)| *n_seats).reduce(|sum, n_seats| sum + n_seats);
    [drawn, elected, among].into_iter().flatten().fold(n_members, u64::min)
}

/// Returns the attendance of a body with so many seats, in whole percent.
pub fn default_attendance(n_seats: u64) -> Ratio {
    // Whoever holds an office alone sets the date.
    if n_seats == 1 {
        return Ratio::percent(100);
    }

    let n_seats = n_seats.max(BOARD_SEATS);
    Ratio::percent(30 + (50 * BOARD_SEATS + n_seats / 2) / n_seats)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attendance_falls_from_a_board_to_a_general_meeting() {
        for (n_seats, percent) in [(1, 100), (2, 80), (12, 80), (13, 76), (24, 55), (100_000, 30)] {
            assert_eq!(default_attendance(n_seats), Ratio::percent(percent), "{n_seats} seats");
        }
    }

    #[test]
    fn one_more_seat_lowers_the_attendance_by_at_most_four_points() {
        for n_seats in 2..2_000 {
            let fall =
                default_attendance(n_seats).value() - default_attendance(n_seats + 1).value();
            assert!((0.0..0.041).contains(&fall), "{n_seats} seats: {fall}");
        }
    }
}
