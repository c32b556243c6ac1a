//! Which assumption a number of a scenario belongs to, and the words for it.
//!
//! The brief's questions serve, except for those below. In these, `{who}` makes each group or body
//! an assumption of its own, because rule sets differ in who decides; all cells count as one group.

use crate::compare::questions::{
    KNOWN_PATHS, MANY, MUCH, QUESTIONS, Question, RATES, SHARE, matches_pattern, member,
};
use folkmoot_base::text::is_plural;
use folkmoot_engine::scenario::Scenario;

#[rustfmt::skip]
const REFINED: &[Question] = &[
    member("How much of a request {does} the {who} understand?", "the {who} understand{s} {} of a request", SHARE,
        &["people.*.context*", "people.*.members.*.context", "cells.*.people.context*"]),
    member("How often {does} the {who} find time to read a request?", "the {who} find{s} time to read a request {}", RATES,
        &["people.*.attention*", "people.*.members.*.attention", "cells.*.people.attention*"]),
    member("How many come to a meeting of the {who}?", "{} come to a meeting of the {who}", SHARE,
        &["bodies.*.meets.attendance", "cells.*.meets.attendance"]),
    member("For how many requests does somebody try to call a special meeting of the {who}?",
        "somebody tries to call a special meeting of the {who} for {} of the requests", SHARE, &[".special.called"]),
    member("How many of the {who} take part in a vote?", "{} of the {who} take part in a vote", SHARE,
        &["people.*.turnout", "cells.*.people.turnout"]),
    member("How many members are dishonest?", "the number of dishonest members is {}", SHARE,
        &["adversary.insiders.seats"]),
    member("How good are the ideas?", "the mean merit of ideas is {}", SHARE,
        &["cells.*.work.merit*", "proposals.*.merit*", "adversary.merit*"]),
    member("How much do people believe in the proposed changes?", "the proposed changes have a merit of {}", SHARE,
        &["changes.*.proposed.merit"]),
    member("How much do people put up with before they leave?", "people leave at a satisfaction of {}", SHARE,
        &["people.*.exit_threshold*", "cells.*.people.exit_threshold*", ".renewal"]),
    member("How much has to be wrong before somebody objects?", "{} has to be wrong before somebody objects", MUCH,
        &["people.*.theta*", "people.*.members.*.theta", "cells.*.people.theta*", "protest.margin"]),
    member("How far do proposers adapt their work to those who can stop it?", "proposers go {} of the way to those who can stop them", SHARE,
        &["leverage.accommodation"]),
    member("How much do people heed what others say?", "another\u{2019}s view counts {} as much as one\u{2019}s own", SHARE,
        &["vigilance.listening"]),
    member("How many speak on a request?", "{} speak on a request", SHARE,
        &["vigilance.voices"]),
    member("How much does criticism improve a revised request?", "criticism repairs a request with a strength of {}", SHARE,
        &["value.repair"]),
    member("How often do people leave the checking to others?", "people leave the checking to others with a strength of {}", SHARE,
        &["vigilance.diffusion"]),
    member("How much does a team gain from more members?", "a team\u{2019}s returns to scale are {}", SHARE,
        &["cells.*.returns"]),
    member("How much do the dishonest try to take at a time?", "the dishonest try to take {} at a time", MUCH,
        &[".self_deal.share_of_pool", ".self_deal.sum", ".split.asks"]),
    member("How much of what they ask for do thieves keep?", "thieves keep {} of what they ask for", SHARE,
        &["adversary.plan.*.*.diverted"]),
    member("How often do the dishonest try?", "the dishonest wait {} between attempts", ["half as long", "twice as long"],
        &["adversary.plan.*.*.every"]),
    member("When do the dishonest begin?", "the dishonest begin {}", ["half as late", "twice as late"],
        &["adversary.plan.*.*.from", "adversary.plan.*.*.at"]),
    member("How large are the attacker\u{2019}s means?", "the attacker\u{2019}s means are {}", ["half as large", "twice as large"],
        &["adversary.budget", ".flood.arrivals", ".join.count", ".bribe.each", ".borrow_weight.tokens"]),
    member("How many can be bought, lend their votes, apologise or confess?", "{} can be bought, lend their votes, apologise or confess", SHARE,
        &["prices.for_sale", "prices.lendable", "prices.apologies", "prices.confession"]),
    member("How much does an attack cost?", "an attack costs {}", MUCH,
        &["prices*"]),
    member("How much does turnout follow the subject and the quorum?", "turnout follows the subject and the quorum {}", MUCH,
        &["participation*"]),
    member("How many of the {who} delegate their vote?", "{} of the {who} delegate their vote", SHARE,
        &["people.*.trust"]),
    member("How many complaints are made?", "{} complaints are made", MANY,
        &[".complaints.rate"]),
    member("How many complaints are founded?", "{} of the complaints are founded", SHARE,
        &[".complaints.founded"]),
    member("How many false names does a check of identity catch?", "a check of identity catches {} of the false names", SHARE,
        &[".identity.catches"]),
    member("How many real members does a check of identity exclude?", "a check of identity excludes {} of the real members", SHARE,
        &[".identity.excludes"]),
    member("How long does it take to read a request?", "reading a request takes {}", ["half as long", "twice as long"],
        &["hours.reading"]),
    member("How long does it take to discuss a request and to vote?", "discussing and voting take {}", ["half as long", "twice as long"],
        &["hours.item", "hours.ballot"]),
    member("How long does a meeting take, besides its items?", "a meeting takes {} besides its items", ["half as long", "twice as long"],
        &["hours.meeting"]),
];

/// Path patterns of numbers that do not vary, in addition to `KNOWN_PATHS`: facts, rules, and the
/// tactics of an attack, which are tuned to the rules and which `stress` varies.
const FURTHER_KNOWN_PATHS: [&str; 13] = [
    "adversary.plan*",
    "cells.*.budget*",
    ".purse",
    "people.*.dues.lapses_after",
    "people.*.members*",
    "people.*.trusts*",
    "people.*.decimals",
    "people.*.up_to",
    "proposals.*.day",
    "sanctions*",
    "starts_on",
    "names*",
    "value.unit",
];

/// Returns the path by which a number is classified: a value that a change sets has the path that
/// it is set at, and a name with dots becomes one word.
pub(super) fn key_of(path: &str) -> String {
    match path.split_once(".set.").filter(|(change, _)| change.starts_with("changes.")) {
        Some((_, set)) => set.replace('"', ""),
        None => {
            let parts = path.split('"').enumerate();
            parts.map(|(at, part)| part.replace('.', if at % 2 == 1 { "_" } else { "." })).collect()
        }
    }
}

/// Returns the question that the number with this key answers; `None` for a rule or a fact.
pub(super) fn question_of(key: &str) -> Option<&'static Question> {
    let (spreads, others) = QUESTIONS.split_at(1);
    let mut all = spreads.iter().chain(REFINED).chain(others);
    all.find(|question| question.paths.iter().any(|pattern| matches_pattern(pattern, key)))
}

/// The assumptions that records, minutes or a survey can settle.
#[rustfmt::skip]
const OBSERVABLE: [&str; 22] = [
    ".attendance", ".turnout", ".arrivals", ".joins", ".turnover", ".replaced_after", ".arrears", ".paid_up_after",
    ".day_rate", ".optional", ".urgent.share", ".complaints.rate", ".insiders.seats", ".voices", "hours*",
    "cells.*.work.size*", "proposals.*.size*", "people.*.pledge*", "people.*.dues.amount", "treasury.income.amount",
    "treasury.balance", ".special.called",
];

/// Returns whether somebody can find out the number at this path.
pub(super) fn is_observable(path: &str) -> bool {
    let key = key_of(path);
    let is_spread = QUESTIONS[0].paths.iter().any(|pattern| matches_pattern(pattern, &key));
    !is_spread && OBSERVABLE.iter().any(|pattern| matches_pattern(pattern, &key))
}

/// Returns whether the number with this key is a rule or a fact, unless a question claims it.
pub(super) fn is_known(key: &str) -> bool {
    KNOWN_PATHS.iter().chain(&FURTHER_KNOWN_PATHS).any(|pattern| matches_pattern(pattern, key))
}

/// Puts the group or body of a number into the text of its question.
pub(super) fn with_owner(text: &str, scenario: &Scenario, key: &str) -> String {
    let mut parts = key.split('.');
    let section = parts.next();
    let name = parts.next().unwrap_or_default();
    let group = scenario.groups.iter().position(|group| group.name == name);
    let who = match (section, group) {
        (Some("cells"), _) => "teams".to_owned(),
        (Some("people"), Some(group)) => scenario.people(group),
        _ => scenario.called(name),
    };
    let [does, s] = if is_plural(&who) { ["do", ""] } else { ["does", "s"] };
    let text = if who.ends_with("meeting") {
        text.replace("a meeting of the", "the")
    } else {
        text.to_owned()
    };
    text.replace("{does}", does).replace("{s}", s).replace("{who}", &who)
}
