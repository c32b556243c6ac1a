//! Replaces the names of askers by numbers.
//!
//! One name has one number in all tables of a scenario, so a limit for each member sees all of a
//! person's requests. The number also says who proposes them: the member at that place of the
//! asking body, counting on from the first after the last. So an asker with a member's name gets
//! that member's place, and every other one a number beyond the places, if the body has names.

use crate::register::normalised_name;
use std::collections::{BTreeMap, BTreeSet};

/// The members of a body who have names, with their places.
#[derive(Default)]
pub struct NamedSeats {
    n_seats: u32,
    /// The place of each member from 1, by the name as it is compared.
    places: BTreeMap<String, u32>,
}

impl NamedSeats {
    /// Adds the next group of the body: so many members, of whom the first have these names.
    pub fn add_group<'n>(&mut self, n_members: u32, names: impl Iterator<Item = &'n str>) {
        for (name, place) in names.zip(self.n_seats.saturating_add(1)..) {
            if !name.is_empty() {
                self.places.entry(normalised_name(name)).or_insert(place);
            }
        }
        self.n_seats = self.n_seats.saturating_add(n_members);
    }
}

/// The numbers that the askers of a scenario have been given.
#[derive(Default)]
pub struct AskerNumbers {
    by_name: BTreeMap<String, u32>,
    taken: BTreeSet<u32>,
    /// The highest number that an asker has got without a member's name.
    last_counted: u32,
}

impl AskerNumbers {
    /// Begins to number askers beside those of some lists, whose names are no longer known.
    pub fn beside(numbers: impl IntoIterator<Item = u32>) -> AskerNumbers {
        AskerNumbers { taken: numbers.into_iter().collect(), ..AskerNumbers::default() }
    }

    /// Returns the number of an asker, whose name is in the form in which names are compared.
    pub(super) fn of(&mut self, name: String, members: &NamedSeats) -> u32 {
        let place = members.places.get(&name).copied();
        let fits =
            |number: &&u32| place.is_none_or(|it| (**number - 1) % members.n_seats + 1 == it);
        if let Some(number) = self.by_name.get(&name).filter(fits) {
            return *number;
        }

        let n_reserved = if members.places.is_empty() { 0 } else { members.n_seats };
        let (mut number, step) = match place {
            Some(place) => (place, members.n_seats),
            None => (self.last_counted.max(n_reserved).saturating_add(1), 1),
        };
        while !self.taken.insert(number) && number < u32::MAX {
            number = number.saturating_add(step);
        }

        if place.is_none() {
            self.last_counted = number;
        }
        self.by_name.insert(name, number);
        number
    }
}
