//! Finds scenario keys from an everyday word: through a table of synonyms, a table of what cannot
//! be modelled, and the descriptions of the keys.

use crate::cli::number_format::distinct;
use folkmoot_engine::scenario::{CATALOGUE, Term};

/// Everyday words, separated by commas, and the paths of the keys that model them. `STAGE` is short
/// for any stage of a route.
const SYNONYMS: &[(&str, &[&str])] = &[
    (
        "veto, block",
        &[
            "STAGE.optimistic",
            "STAGE.council.vetoes",
            "STAGE.vote.veto",
            "STAGE.consent",
            "protest",
        ],
    ),
    (
        "chair, chairman, chairperson, president, ceo, director, manager",
        &["STAGE.executive", "STAGE.vote.casting_vote"],
    ),
    (
        "majority, threshold",
        &["STAGE.vote.majority", "STAGE.vote.approval", "STAGE.council.approvals"],
    ),
    ("margin, lead, vote differential", &["STAGE.vote.majority.margin"]),
    (
        "supermajority, qualified majority, two thirds",
        &["STAGE.vote.majority.at_least", "STAGE.vote.majority.at_least_of_all"],
    ),
    (
        "petition, initiative, written consent, written resolution, absolute majority",
        &[
            "STAGE.vote.majority.above_of_all",
            "STAGE.vote.majority.at_least_of_all",
            "bodies.*.meets.special",
        ],
    ),
    ("unanimity, unanimous, consensus", &["STAGE.consent", "STAGE.vote.majority.at_least_of_all"]),
    ("lazy consensus, objection", &["STAGE.optimistic", "STAGE.consent"]),
    (
        "multisig, signature, signatory, signer, four eyes",
        &["STAGE.council", "STAGE.council.approvals"],
    ),
    ("treasurer, sign off", &["STAGE.executive", "STAGE.council", "STAGE.when"]),
    ("referendum, poll, general assembly, general meeting, agm", &["STAGE.vote", "bodies.*.meets"]),
    ("board, committee, trustee", &["bodies", "STAGE.council", "STAGE.vote", "bodies.*.elected"]),
    (
        "proxy, delegate, delegation, liquid democracy",
        &["STAGE.vote.delegation", "people.*.trusts"],
    ),
    (
        "ragequit, rage quit, refund, resign, resignation, leave",
        &["exit", "exit.takes", "exit.fork", "protest"],
    ),
    (
        "term, term limit, term of office, tenure",
        &["bodies.*.elected.term", "bodies.*.elected.terms", "bodies.*.terms"],
    ),
    (
        "impeachment, no confidence, removal, remove, without cause",
        &["decisions.*.removes", "bodies.*.removal", "bodies.*.elected.recall"],
    ),
    (
        "by election, vacancy, casual vacancy",
        &["bodies.*.elected.by_election", "bodies.*.elected.by_election_below"],
    ),
    ("stv, single transferable vote, proportional representation", &["bodies.*.elected.ballot"]),
    ("affiliation, same employer, company cap", &["bodies.*.elected.per_group_at_most"]),
    (
        "cooling off, revolving door",
        &[
            "bodies.*.incompatible.for",
            "bodies.*.elected.returns_after",
            "bodies.*.removal.bars_for",
        ],
    ),
    ("staggered, staggered terms, rotation, classified board", &["bodies.*.elected.staggered"]),
    ("appoint, appointment", &["bodies.*.elected", "bodies.*.elected.confirmed"]),
    ("repeal, revoke, withdraw a delegation", &["decisions.*.amends"]),
    ("ex officio", &["bodies.*.ex_officio"]),
    (
        "officer, president, eligibility, qualification",
        &["bodies.*.among", "bodies.*.incompatible", "bodies.*.deputy"],
    ),
    ("misconduct, grievance, for cause", &["bodies.*.complaints", "sanctions.complaints"]),
    ("applicant, application for membership", &["proposals.*.admits"]),
    ("co option, co opt", &["bodies.*.elected.co_opted_by"]),
    ("dormant, good standing, leave of absence", &["bodies.*.inactive"]),
    ("alternative route, either body, straw poll", &["STAGE.optional", "STAGE.on_pass"]),
    ("preparation, drafting time, real wait", &["decisions.*.preparation"]),
    ("urgency, fast track", &["decisions.*.urgent", "STAGE.optional"]),
    ("casting vote, tie break, tie", &["STAGE.vote.casting_vote", "STAGE.vote.majority"]),
    (
        "dismiss, dismissal, fire, sack",
        &["sanctions.dismiss", "bodies.*.removal", "prices.dismissal"],
    ),
    ("suspend, suspension, freeze", &["sanctions.suspend"]),
    ("reinstate, reinstatement", &["sanctions.suspend.reinstate"]),
    ("sanction, punishment, discipline, ban", &["sanctions", "decisions.*.bars_thieves"]),
    ("clawback, recovery, restitution", &["sanctions.recover"]),
    ("audit, auditor, inspection", &["audit", "adversary.discovery"]),
    (
        "milestone, installment, instalment, staged payment",
        &["decisions.*.instalments", "people.*.tranches"],
    ),
    (
        "budget, allowance, petty cash, wallet",
        &["cells.*.wallet", "bodies.*.wallet", "cells.*.budget", "STAGE.round.budget"],
    ),
    ("refill, top up", &["proposals.*.refills", "cells.*.wallet.every"]),
    ("approval limit, spending authority", &["bodies.*.limit", "STAGE.when"]),
    (
        "spending limit, spending cap, annual limit, monthly limit, rate limit",
        &[
            "decisions.*.limit",
            "cells.*.limit",
            "bodies.*.limit",
            "cells.*.wallet",
            "STAGE.one_per",
        ],
    ),
    (
        "financial year, fiscal year, rolling limit",
        &["decisions.*.limit", "cells.*.limit", "bodies.*.limit", "starts_on"],
    ),
    (
        "annual budget, yearly plan",
        &["proposals.*.months", "proposals.*.refills", "bodies.*.meets.months"],
    ),
    ("reserve, endowment, rainy day fund", &["treasury.reserve", "decisions.*.uses_reserve"]),
    ("rent, bills, fixed costs, overhead, running costs, wages", &["treasury.costs"]),
    ("savings, bank, opening balance, cash", &["treasury.balance", "treasury.reserve"]),
    (
        "double majority, class vote, second ballot, same meeting",
        &["STAGE.same_meeting", "STAGE.vote.weight"],
    ),
    ("revenue, income, sales, profit", &["treasury.income", "people.*.dues", "people.*.tranches"]),
    (
        "abstain, abstention",
        &["STAGE.vote.quorum", "STAGE.vote.majority.above_of_cast", "people.*.tolerance"],
    ),
    (
        "notice, notice period",
        &["exit.notice", "bodies.*.meets.notice", "STAGE.timelock", "STAGE.council.not_before"],
    ),
    ("extraordinary meeting, special meeting, requisition, egm", &["bodies.*.meets.special"]),
    ("adjourn, adjournment, second call, inquorate", &["bodies.*.meets.reconvene"]),
    (
        "annual general meeting, agm, calendar, quarterly",
        &["bodies.*.meets.months", "decisions.*.windows", "starts_on"],
    ),
    (
        "confirmation, ratification, ratify, second reading",
        &["STAGE.vote.confirm", "decisions.*.route"],
    ),
    ("sortition, lottery, random selection, citizens assembly", &["bodies.*.drawn", "STAGE.jury"]),
    (
        "conflict of interest, conflict, recusal",
        &["STAGE.recuse", "people.*.own_benefit", "adversary.plan.*.self_deal"],
    ),
    ("appeal, arbitration, court, override", &["STAGE.on_block", "STAGE.jury", "STAGE.dispute"]),
    ("cooling off, waiting period, grace period", &["STAGE.timelock", "decisions.*.again_after"]),
    (
        "deadline, expiry, timeout",
        &["STAGE.lapses_after", "STAGE.vote.period", "STAGE.optimistic.window"],
    ),
    ("bicameral, chamber, two houses", &["decisions.*.route", "bodies.*.federation"]),
    (
        "one member one vote, shareholder, voting power",
        &["STAGE.vote.weight", "STAGE.vote.cap", "people.*.tokens"],
    ),
    (
        "dues, membership fee, subscription, donation, treasury",
        &["people.*.dues", "people.*.pledge", "people.*.tranches", "treasury.income"],
    ),
    (
        "arrears, unpaid dues, delinquent, lapsed member",
        &["people.*.dues.arrears", "bodies.*.inactive.in_arrears"],
    ),
    ("grant, participatory budgeting", &["STAGE.round", "STAGE.conviction", "proposals.*.pays"]),
    (
        "fraud, theft, embezzlement, corruption, collusion, attack",
        &["adversary", "adversary.plan", "vigilance", "captured"],
    ),
    (
        "discussion, deliberation, debate, moderator, adviser",
        &["bodies.*.forum", "bodies.*.facilitator", "bodies.*.liaison", "vigilance.listening"],
    ),
    ("sybil, sock puppet, proof of personhood", &["bodies.*.identity", "adversary.plan"]),
    ("nested, subsidiary, joint venture", &["people.*.pays_into", "decisions.*.paid_from"]),
    ("whistleblower, whistleblowing", &["vigilance.candour", "prices.confession"]),
    (
        "expel, expulsion, kick",
        &["proposals.*.expels", "sanctions.dismiss", "decisions.*.bars_thieves"],
    ),
    (
        "apathy, participation, absence",
        &[
            "people.*.turnout",
            "people.*.attention",
            "people.*.diligence",
            "bodies.*.meets.attendance",
        ],
    ),
    (
        "amendment, amend, rule change, reform",
        &[
            "decisions.*.amends",
            "changes",
            "changes.*.proposed",
            "changes.*.set",
            "adversary.plan.*.amend",
        ],
    ),
    (
        "phase, transition, lifecycle, decentralisation, decentralization",
        &["changes", "changes.*.after", "changes.*.when", "under"],
    ),
    ("pilot, trial, sunset, temporary", &["changes.*.lasts", "changes.*.confirm"]),
    (
        "crisis, emergency, emergency power",
        &["changes.*.when", "changes.*.lasts", "changes.*.pending", "changes.*.again_after"],
    ),
    ("shock, disaster", &["changes.*.does", "changes.*.chance"]),
    (
        "survey, feedback, retrospective, periodic review",
        &["changes.*.when.*.unhappy", "changes.*.every"],
    ),
    (
        "new member, newcomer, admission, join, onboarding, growth",
        &[
            "people.*.joins",
            "people.*.later",
            "changes.*.does.*.joins",
            "bodies.*.votes_after",
            "adversary.plan.*.join",
        ],
    ),
    ("probation, waiting period", &["bodies.*.votes_after"]),
    (
        "turnover, attrition, succession, replacement",
        &["people.*.turnover", "people.*.replaced_after"],
    ),
    ("split, spin off, new cell, new team", &["changes.*.does.*.splits", "cells.*.later"]),
    ("closure, dissolve, disband, layoff", &["changes.*.does.*.leaves"]),
    ("in kind, volunteer, secondment", &["people.*.in_kind", "people.*.lends"]),
    ("task, work order", &["proposals.*.done_by"]),
];

/// Everyday words for what a scenario cannot express, an explanation, and the paths of the nearest
/// keys.
const UNSUPPORTED_TOPICS: &[(&str, &str, &[&str])] = &[(
    "fine, penalty",
    "Fines cannot be modelled. A thief can be suspended or dismissed, stolen money can be recovered, and a bond can be \
         forfeited.",
    &["sanctions", "sanctions.recover", "STAGE.dispute.bond"],
)];

/// The result of a search.
pub(crate) struct Matches {
    /// Why the thing asked for cannot be modelled, if so; `related` then holds the nearest keys.
    pub limitation: Option<&'static str>,
    /// The keys that the tables of synonyms and unsupported topics list for the query.
    pub related: Vec<&'static Term>,
    /// Other keys whose name or description contains every word of the query.
    pub mentions: Vec<&'static Term>,
}

/// Searches the tables and the descriptions. Case, punctuation and a plural `s` are ignored.
pub(crate) fn search(query: &str) -> Matches {
    let query = normalised_words(query);
    let is_listed = |list: &str| list.split(", ").any(|word| normalised_words(word) == query);
    let limitation = UNSUPPORTED_TOPICS.iter().find(|entry| is_listed(entry.0));
    let synonyms = SYNONYMS.iter().filter(|entry| is_listed(entry.0)).flat_map(|entry| entry.1);
    let paths = limitation.into_iter().flat_map(|entry| entry.2).chain(synonyms);
    let related: Vec<&'static Term> = distinct(paths.filter_map(|path| term_at_path(path)));
    let mut mentions: Vec<&'static Term> = Vec::new();
    if limitation.is_none() && query.iter().any(|word| word.len() > 2) {
        for term in CATALOGUE.descendants() {
            // A key that several tables share is listed once.
            let is_repeat = related
                .iter()
                .chain(&mentions)
                .any(|seen| seen.name == term.name && seen.meaning == term.meaning);
            if !is_repeat && matches_query(&query, term) {
                mentions.push(term);
            }
        }
    }
    Matches { limitation: limitation.map(|entry| entry.1), related, mentions }
}

/// Lists every word and phrase in the tables of synonyms and unsupported topics.
pub(crate) fn everyday_words() -> Vec<&'static str> {
    let lists =
        SYNONYMS.iter().map(|entry| entry.0).chain(UNSUPPORTED_TOPICS.iter().map(|entry| entry.0));
    lists.flat_map(|list| list.split(", ")).collect()
}

fn term_at_path(path: &str) -> Option<&'static Term> {
    Term::at(&path.replace("STAGE", "decisions.*.route.*"))
}

/// Returns whether each word of the query begins a word in the key's name or description.
fn matches_query(query: &[String], term: &Term) -> bool {
    let text = normalised_words(&format!("{} {} {}", term.name, term.meaning, term.details));
    query.iter().all(|wanted| text.iter().any(|word| word.starts_with(wanted.as_str())))
}

/// Splits a text into lower-case words, each without a final `s`.
fn normalised_words(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.trim_suffix(['s', 'S']).to_lowercase()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "gate"]
    fn every_synonym_points_to_a_key_that_exists() {
        let paths = SYNONYMS
            .iter()
            .flat_map(|entry| entry.1)
            .chain(UNSUPPORTED_TOPICS.iter().flat_map(|entry| entry.2));
        let missing: Vec<_> = paths.filter(|path| term_at_path(path).is_none()).collect();
        assert!(missing.is_empty(), "{missing:?}");
        for word in everyday_words() {
            assert!(!search(word).related.is_empty(), "{word}");
        }
    }

    #[test]
    fn case_punctuation_and_plurals_are_ignored() {
        for query in ["conflict of interest", "Conflicts of Interest", "conflict-of-interest"] {
            assert_eq!(search(query).related[0].name, "recuse", "{query}");
        }
    }

    #[test]
    fn descriptions_are_searched_by_the_beginnings_of_words() {
        assert!(search("poisson").mentions.iter().any(|term| term.name == "arrivals"));
        for query in ["oisson", "", "a", "?"] {
            assert!(
                search(query).mentions.is_empty() && search(query).related.is_empty(),
                "{query}"
            );
        }
    }

    #[test]
    fn a_limitation_names_the_nearest_keys() {
        let found = search("fines");
        assert!(found.limitation.is_some_and(|text| text.contains("cannot be modelled")));
        assert_eq!(found.related[0].path, "sanctions");
    }
}
