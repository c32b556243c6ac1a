//! The headings that tables of members and voting records have in common, in lower case and without
//! blanks.

/// Headings of the members' names, the likeliest first.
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
pub const WEIGHT_HEADINGS: [&str; 5] =
    ["weight", "shares", "votingpower", "votingweight", "voteweight"];

/// All headings of tokens. In a table of members, an earlier line wins over a later one. Beside
/// ballots, those that are not in [`WEIGHT_HEADINGS`] may also be a tally or an option.
pub const TOKEN_HEADINGS: [&[&str]; 7] = [
    &["votingpower", "vp", "votes", "vote", "weight"],
    &["votingweight", "voteweight", "numberofvotes"],
    &["balance", "tokenbalance", "shares", "holding", "holdings"],
    &["quantity"],
    &WEIGHT_HEADINGS,
    &["amount", "value"],
    &["tokens", "numberofshares", "sharesheld", "tokenamount"],
];

/// Splits a heading into words in lower case, at blanks, punctuation and the humps of `camelCase`.
pub(crate) fn heading_words(heading: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut follows_small_letter = false;
    for letter in heading.chars().take(100) {
        if follows_small_letter && letter.is_uppercase() {
            spaced.push(' ');
        }
        follows_small_letter = letter.is_lowercase();
        spaced.push(if letter.is_ascii_punctuation() && letter != '$' { ' ' } else { letter });
    }
    spaced.split_whitespace().map(str::to_lowercase).collect()
}
