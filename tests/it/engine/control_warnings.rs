//! `check` on spending controls, sanctions and offices: each warning beside its quiet counterpart,
//! and each bad value's error.

use crate::support::Place;
use folkmoot_base::rules::Flaw;
use folkmoot_base::rules::Flaw::*;
use folkmoot_engine::scenario::{Problem, Problems, Scenario};
use folkmoot_explain::drafting;

/// A board of six decides on a team's work, which costs 10 000 about 18 times in a run.
pub const CHARITY: &str = r#"schema = 1
question = "Do the controls work?"
horizon = "180 days"
people.chair = { archetype = "domain_expert", count = 1, seats = ["board"], attention = 1, pledge = 1_000_000 }
people.trustees = { archetype = "domain_expert", count = 5, seats = ["board"], attention = 1 }
bodies.board.kind = "council"
cells.team = { members = 3, day_rate = 1_000, work = { arrivals = "1 per 10 days", size = 10_000, merit = 3, selective = false } }
[decisions.operational]
route = [{ vote = { body = "board", period = "7 days" } }]
"#;

/// Abbreviations in cases, which are edits with ` & ` between them.
const WORDS: [(&str, &str); 12] = [
    (
        "DISMISS",
        "sanctions.dismiss={ proposed = { body = 'board', kind = 'conduct' } } & decisions.conduct={ route = [{ VOTE }] }",
    ),
    ("ELECT", "bodies.board.elected={ by = 'team', seats = 3, term = '1 year', ballot = 'block' }"),
    (
        "BUY",
        "proposals.buy={ body = 'board', kind = 'operational', arrivals = '1 per month', size = 100, pays = 'at_once' }",
    ),
    (
        "REFILL",
        "proposals.refill={ body = 'team', kind = 'operational', arrivals = '1 per 9 days', size = 20000, merit = 3, refills = 'team' }",
    ),
    ("GAIN", "benefits_from=everything"),
    ("VOTE", "vote = { body = 'board', period = '7 days' }"),
    ("VETO", "optimistic = { body = 'board', window = '7 days', objections = { seats = 2 } }"),
    ("SIGN", "council = { body = 'own_cell', approvals = 2 }"),
    ("ROUTE", "decisions.operational.route"),
    ("KIND", "decisions.operational"),
    ("STAGE", "decisions.operational.route.0"),
    ("MONTHLY", "every = '30 days'"),
];

/// The kind of warning, words of its message, a case, and the edits that make the case sound.
#[rustfmt::skip]
const WARNINGS: &[(Flaw, &str, &str, &str)] = &[
    (IdleControl, "budget limits nothing", "ROUTE=[{ SIGN }] & cells.team.budget={ amount = 9000, MONTHLY }",
        "cells.team.limit={ amount = 90000, MONTHLY }"),
    (IdleControl, "nobody in `board` may propose", "STAGE.recuse=proposer & KIND.brought_by=['team']", "KIND.brought_by=[]"),
    (UnsafeSanction, "no successor", "sanctions.dismiss=at_once & cells.team.members=1 & cells.team.day_rate=3000 & ROUTE=[{ council = { body = 'own_cell', approvals = 1 } }]",
        "cells.team.replaced_after=42 days"),
    (IdleControl, "nobody in `board` may propose", "STAGE.recuse=proposer & KIND.brought_by=['team']", "KIND.brought_by=['team', 'board']"),
    (IdleControl, "or benefits from it", "STAGE.recuse=beneficiaries & KIND.brought_by=['team']",
        "people.chair.own_benefit=1 & people.chair.GAIN"),
    (IdleControl, "only motions take this route", "DISMISS & decisions.conduct.route.0.recuse=proposer", "DISMISS"),
    (UnmetQuorum, "nobody is left to decide", "ROUTE=[{ SIGN, recuse = 'beneficiaries' }] & cells.team.people.own_benefit=1",
        "STAGE.recuse=proposer"),
    (FutileObjections, "nobody is left to object",
        "ROUTE=[{ VETO, recuse = 'beneficiaries' }] & people.chair.own_benefit=1 & people.chair.GAIN \
         & people.trustees.own_benefit=1 & people.trustees.GAIN",
        "people.trustees.own_benefit=0"),
    (UnmetQuorum, "without the beneficiaries of `team`",
        "ROUTE=[{ council = { body = 'board', approvals = 6 }, recuse = 'beneficiaries' }] & people.chair.own_benefit=1 & people.chair.GAIN",
        "STAGE.council.approvals=3"),
    (IdleControl, "no request of kind `conduct` pays", "DISMISS & decisions.conduct.limit.request=100",
        "BUY & proposals.buy.kind=conduct & proposals.buy.body=team"),
    (IdleControl, "`idle` proposes no paid work", "cells.idle={ members = 2, limit.request = 100 }",
        "cells.idle.work={ arrivals = '1 per month', size = 100 }"),
    (IdleControl, "never the last body to approve", "ROUTE=[{ VOTE }, { SIGN }] & bodies.board.limit.request=10000",
        "ROUTE=[{ SIGN }, { VOTE }]"),
    (TightControl, "this limit stops", "KIND.limit.request=9999", "KIND.limit.request=10000"),
    (TightControl, "the limit of `board` stops", "bodies.board.limit={ amount = 10000, MONTHLY }", "bodies.board.limit.amount=60000"),
    (UnreachableStage, "decides on no payment",
        "ROUTE=[{ SIGN }, { VOTE, when.cost_above = 20000 }] & cells.team.work.size={ lognormal = { median = 8000, sigma = 0.6 } } \
         & cells.team.limit.request=20000",
        "cells.team.limit.request=20001"),
    (IdleControl, "wallet is never spent", "bodies.board.wallet.amount=5000", "BUY"),
    (TightControl, "nothing refills it", "cells.team.wallet.amount=50000", "REFILL"),
    (TightControl, "this wallet cannot pay", "cells.team.wallet={ amount = 10000, MONTHLY }", "cells.team.wallet.amount=60000"),
    (TightControl, "takes all the money", "treasury.reserve=1000000", "KIND.uses_reserve=true"),
    (ShortRunway, "the money would last", "treasury.reserve=950000", "treasury.reserve=500000"),
    (ShortRunway, "the money would last", "people.chair.pledge=0 & treasury.income={ amount = 10000, MONTHLY }",
        "treasury.income.amount=100000"),
    (IdleControl, "there is no reserve", "KIND.uses_reserve=true", "treasury.reserve=1"),
    (IdleControl, "pays for work or a purchase", "DISMISS & decisions.conduct.instalments={ count = 2, MONTHLY }",
        "BUY & proposals.buy.kind=conduct & proposals.buy.body=team"),
    (IdleControl, "payment in full", "KIND.instalments={ count = 1, MONTHLY }", "KIND.instalments.count=2"),
    (IdleControl, "no payment above 20 000", "KIND.instalments={ count = 2, MONTHLY, cost_above = 20000 } & KIND.limit.request=20000",
        "KIND.limit.request=20001"),
    (TightControl, "ever paid in full", "KIND.instalments={ count = 7, MONTHLY }", "KIND.instalments.count=6"),
    (IdleControl, "no rule acts on what an audit finds", "audit={ MONTHLY }", "sanctions.suspend=60 days"),
    (IdleControl, "no rule acts on what an audit finds", "audit={ MONTHLY } & sanctions={ on = ['accusation'], suspend = '9 days' }",
        "KIND.bars_thieves=true"),
    (IdleControl, "can never find", "audit={ MONTHLY, finds = 0 } & sanctions.dismiss=at_once", "audit.finds=1%"),
    (IdleControl, "no audit is ever held", "audit.every=180 days & sanctions.dismiss=at_once", "audit.every=179 days"),
    (IdleControl, "sanctions do nothing", "sanctions.inquiry=10%", "sanctions.recover.takes=30 days"),
    (IdleControl, "no money is ever recovered", "sanctions.recover.takes=180 days", "sanctions.recover.takes=179 days"),
    (IdleControl, "nobody is ever suspended", "sanctions={ suspend = '60 days', dismiss = 'at_once' }", "DISMISS"),
    (UnsafeSanction, "can end before the verdict", "DISMISS & sanctions.suspend=7 days", "sanctions.suspend=8 days"),
    (UnsafeSanction, "`trustees` judges its own members", "DISMISS & BUY", "proposals.buy.pays=nothing"),
    (IdleControl, "same route as the dismissal", "DISMISS & sanctions.suspend={ for = '60 days', proposed = { body = 'board', kind = 'conduct' } }",
        "sanctions.suspend.proposed=none"),
    (IdleControl, "ever reinstated early", "DISMISS & sanctions.dismiss=none & sanctions.suspend={ for = '1 day', reinstate = { body = 'board', kind = 'conduct' } }",
        "sanctions.suspend.for=60 days"),
    (UnsafeSanction, "one accuser is enough", "sanctions={ on = ['accusation'], dismiss = 'at_once' }", "DISMISS"),
    (UnsafeSanction, "`trustees` holds every seat", "ROUTE=[{ VETO }] & BUY & people.chair.seats=[] & sanctions.suspend=60 days",
        "people.chair.seats=['board']"),
    (GapOrOverlap, "nobody decides on these motions", "DISMISS & decisions.conduct.route=[{ timelock.delay = '1 day' }]", "DISMISS"),
    (GapOrOverlap, "nobody decides on these motions",
        "STAGE.when.cost_above=0 & bodies.board.removal={ body = 'board', kind = 'operational' }", "STAGE.when={}"),
    (UnreachableStage, "they cost nothing", "DISMISS & decisions.conduct.route=[{ VOTE }, { VETO, when.cost_above = 5 }]",
        "decisions.conduct.route.1.when={}"),
    (UnmetQuorum, "enough members take part", "DISMISS & decisions.conduct.route.0.vote.quorum.participation=100% & people.trustees.turnout=30%",
        "decisions.conduct.route.0.vote.quorum.participation=30%"),
    (UnheldWeight, "nobody is elected", "ELECT & bodies.board.elected.weight=tokens", "cells.team.people.tokens=1"),
    (IdleControl, "nobody can stand for election", "ELECT & bodies.board.ex_officio=['chair', 'trustees']",
        "bodies.board.ex_officio=['chair']"),
    (IdleControl, "has one seat", "STAGE.vote.casting_vote=chair & people.trustees.seats=[]", "people.trustees.seats=['board']"),
    (DecisiveSeat, "the chair decides alone", "STAGE.vote.casting_vote=chair & people.trustees.count=1", "people.trustees.count=3"),
];

/// A bad value, and words of its error or of the hint.
#[rustfmt::skip]
const ERRORS: &[(&str, &str)] = &[
    ("KIND.limit={}", "expected `request` or `amount`"),
    ("KIND.limit.request=0", "expected an amount above 0"),
    ("KIND.limit.amount=5", "expected `every` beside `amount`"),
    ("cells.team.limit={ MONTHLY }", "expected `amount` beside `every`"),
    ("bodies.board.limit={ amount = 5, every = '0 days' }", "above 0"),
    ("bodies.board.limit=5", "limit = { request = 30_000 }"),
    ("cells.team.wallet={ MONTHLY }", "amount = 1_000"),
    ("cells.team.wallet={ amount = 5, every = '0 days' }", "above 0"),
    ("cells.team.wallet.amount=5 & cells.team.budget={ amount = 5, MONTHLY }", "found both"),
    ("cells.team.wallet.amount=5 & people.chair.pledge=0", "no pledges and no income"),
    ("REFILL", "which has none"),
    ("REFILL & cells.team.wallet.amount=5 & proposals.refill.pays=at_once", "cannot both refill"),
    ("treasury.reserve=-1", "-1"),
    ("treasury.income={ amount = 0, MONTHLY }", "expected an amount above 0"),
    ("treasury.income.amount=5", "every = \"1 month\""),
    ("KIND.instalments={ count = 0, MONTHLY }", "at least 1 instalment"),
    ("KIND.instalments={ count = 2, every = '0 days' }", "above 0"),
    ("KIND.instalments={ count = 2, MONTHLY, checked = 50 }", "between 0 and 1"),
    ("audit.every=0 days", "above 0"),
    ("audit.share=25%", "every = \"90 days\""),
    ("audit={ MONTHLY, finds = 80 }", "between 0 and 1"),
    ("sanctions.on=[]", "found an empty list"),
    ("sanctions.on=['discovry']", "`discovery`"),
    ("sanctions.suspend=0 days", "above 0"),
    ("sanctions.dismiss=true", "dismiss = { proposed ="),
    ("sanctions.inquiry=50", "between 0 and 1"),
    ("sanctions.recover.share=25", "between 0 and 1"),
    ("DISMISS & sanctions.dismiss.proposed.body=bord", "`board`"),
    ("bodies.board.removal={ body = 'board', kind = 'operationl' }", "`operational`"),
    ("bodies.board.ex_officio=['chair']", "expected `elected` beside `ex_officio`"),
    ("ELECT & bodies.board.ex_officio=['team']", "a group with seats in `board`"),
    ("ELECT & bodies.board.elected.staggered=4", "from 2 classes"),
    ("ELECT & bodies.board.elected.by_election=0 days", "above 0"),
    ("ELECT & bodies.board.elected.weight=reputation", "nobody earns any reputation"),
    ("STAGE.vote.casting_vote=team", "a group with seats in `board`"),
    ("STAGE.vote.casting_vote=chair & STAGE.vote.weight=contribution", "a simple majority of heads"),
    ("STAGE.recuse=beneficiary", "beneficiaries"),
    ("vigilance.prudence=-1", "-1"),
];

/// The edits of a case.
pub fn edits(case: &str) -> Vec<(String, String)> {
    let case = WORDS.iter().fold(case.to_owned(), |case, (word, text)| case.replace(word, text));
    let edit = |edit: &str| {
        edit.split_once('=').map(|(path, value)| (path.trim().to_owned(), value.to_owned()))
    };
    case.split(" & ").map(|text| edit(text).expect("an edit has a value")).collect()
}

#[test]
fn each_flawed_control_gets_one_warning_and_its_sound_counterpart_none() {
    let place = Place::new();
    place.write("charity.toml", CHARITY);
    let review = |case: &str| match drafting::review(&place.path("charity.toml"), &edits(case)) {
        Ok((_, warnings, _)) => warnings,
        Err(Problems(errors)) => errors,
    };
    let mut failed = String::new();
    for (flaw, words, case, mend) in WARNINGS {
        let found = review(case);
        let left = review(&format!("{case} & {mend}"));
        let is_found = matches!(&found[..], [Problem { flaw: Some(kind), message, hint: Some(_), .. }] if kind == flaw && message.contains(words));
        if !is_found || !left.is_empty() {
            failed += &format!("{case}\n{}\nafter {mend}\n{}\n\n", Problems(found), Problems(left));
        }
    }
    assert!(failed.is_empty(), "{failed}");
}

#[test]
fn each_bad_value_gets_one_error_with_a_hint() {
    let mut failed = String::new();
    for (case, words) in ERRORS {
        let errors = Scenario::parse_with("charity", CHARITY, &edits(case))
            .err()
            .map_or_else(Vec::new, |problems| problems.0);
        if !matches!(&errors[..], [Problem { message, hint: Some(hint), .. }] if message.contains(words) || hint.contains(words))
        {
            failed += &format!("{case}\n{}\n\n", Problems(errors));
        }
    }
    assert!(failed.is_empty(), "{failed}");
}
