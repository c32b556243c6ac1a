//! Counting polls.

use crate::{import, rows};

#[test]
fn points_are_kept_as_they_were_given() {
    let imported = import(&[("votes.csv", "proposal,voter,choice\nHall,Ash,1:9 2:5\nHall,Elm,2:2\n")]);
    assert_eq!(rows(&imported, "ballots.csv"), ["Hall,Ash,1:9 2:5,,", "Hall,Elm,2:2,,"]);
}
