//! The headings that tables of members and voting records have in common, in lower case and without
//! blanks.

/// Headings of the members' names, the likeliest first.
#[doc(hidden)]
pub const NAME_HEADINGS: [&str; 12] = [
    "voter",
    "member",
    "holder",
    "shareholder",
    "votername",
    "membername",
    "name",
    "fullname",
    "funder",
    "donor",
    "delegate",
    "owner",
];

/// Headings of the members' voting weight, the likeliest first.
#[doc(hidden)]
pub const WEIGHT_HEADINGS: [&str; 5] =
    ["weight", "shares", "votingpower", "votingweight", "voteweight"];
