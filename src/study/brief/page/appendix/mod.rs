//! Presents what only released outputs need: the criteria in `brief --json` and in the fields of
//! `Handout`, `brief --for researchers`, and `compare --assumptions`. It gains no features; the
//! findings of the page are those of `compare`.

pub(super) mod criteria;
pub(super) mod figures;

pub(super) mod sensitivity;
pub(super) mod tables;
