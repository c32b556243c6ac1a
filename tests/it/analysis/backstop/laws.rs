//! Laws that the days and the sum keep exactly, on generated scenarios.

use super::{ELECTED, Edits, FUND, MOTION, association, figures};
use crate::analysis::stress_lines::find;
use crate::engine::random;
use crate::support::{edited, parse, try_edited};
use folkmoot_analysis::power::{Backstop, BackstopFigures, Replacement};
use folkmoot_engine::scenario::Scenario;

const N_OF_EACH_KIND: u64 = 20;

/// The error of rounding that a sum may have, in major units.
const CENT: f64 = 0.01;

/// Edits that belong together.
pub(super) type Amendment = Vec<(String, String)>;

pub(super) fn generated() -> impl Iterator<Item = String> {
    (0..N_OF_EACH_KIND).flat_map(|number| {
        [
            association(number),
            random::static_scenario(number),
            random::boards::scenario(number),
            random::combined::scenario(number).0,
        ]
    })
}

/// Returns the figures before and after some edits; `None` if they do not fit, or without a side.
pub(super) fn both(text: &str, amendment: &Amendment) -> Option<[BackstopFigures; 2]> {
    let edits: Vec<_> = amendment.iter().map(|(path, to)| (path.as_str(), to.as_str())).collect();
    let amended = try_edited(text, &edits).ok()?;
    Backstop::of(&[&parse(text), &amended])?.by_rule_set.try_into().ok()
}

/// Returns amendments that each add a right or a limit, or make a right easier to use.
fn safeguards(rules: &Scenario) -> Vec<Amendment> {
    let one = |path: String, value: &str| vec![(path, value.to_owned())];
    let first = &rules.bodies[0].name;
    let motion = format!("{{ body = '{first}', kind = 'added' }}");
    let vote = format!("[{{ vote = {{ body = '{first}', period = '10 days' }} }}]");
    let route = one("decisions.added.route".to_owned(), &vote);

    let amends = one("decisions.added.amends".to_owned(), "all");
    let mut all = vec![[route.clone(), amends].concat()];

    for body in &rules.bodies {
        let path = |key: &str| format!("bodies.{}.{key}", body.name);
        if body.removal.is_none() {
            let complaints = one(path("complaints"), "{ rate = '1 per year' }");
            all.push([route.clone(), one(path("removal"), &motion), complaints].concat());
        }

        let removes = one("decisions.added.removes".to_owned(), &format!("['{}']", body.name));
        all.push([route.clone(), removes].concat());

        let Some(election) = body.elected else { continue };
        let half = (rules.clock.days(election.term) / 2.0).ceil();
        all.push(one(path("elected.term"), &format!("{half} days")));
        all.push(match election.recall {
            None => one(path("elected.recall"), "{ share = '> 50%', every = '20 days' }"),
            Some(_) => one(path("elected.recall"), "{ share = '1%', every = '1 day' }"),
        });
    }

    for kind in rules.kinds.iter().filter(|kind| kind.limit.is_none()) {
        let limit = "{ amount = 20_000, every = '90 days' }";
        all.push(one(format!("decisions.{}.limit", kind.name), limit));
    }
    for group in rules.groups.iter().filter(|it| it.is_funder() && it.tranches.is_none()) {
        let tranches = "{ count = 8, every = '90 days' }";
        all.push(one(format!("people.{}.tranches", group.name), tranches));
    }
    all
}

#[test]
fn a_safeguard_never_raises_the_sum_or_the_days() {
    let mut n_lowered = [0; 2];
    for text in generated() {
        for amendment in safeguards(&parse(&text)) {
            let Some([before, after]) = both(&text, &amendment) else { continue };
            let case = format!("{amendment:?}\n{before:?}\n{after:?}\n{text}");

            if let Some((old, new)) =
                before.unpreventable_spending.zip(after.unpreventable_spending)
            {
                assert!(new <= old + CENT, "{case}");
                n_lowered[0] += usize::from(new < old - CENT);
            }
            if let Some(old) = before.days_to_replace
                && after.replacement != Replacement::NotNeeded
            {
                assert!(after.days_to_replace.is_some_and(|new| new <= old), "{case}");
                n_lowered[1] += usize::from(after.days_to_replace < Some(old));
            }
        }
    }
    assert!(n_lowered.iter().all(|n| *n >= 20), "{n_lowered:?}");
}

#[test]
fn no_seed_date_or_assumption_on_people_changes_a_figure() {
    let general = [
        ("seed", "4711"),
        ("starts_on", "17 May"),
        ("feelings.misfit", "3"),
        ("feelings.delay_per_day", "0.1"),
        ("leverage.deference", "90%"),
        ("vigilance.suspicion", "40%"),
    ];

    let mut n_compared = 0;
    for text in generated() {
        let mut edits = crate::support::owned(&general);
        for group in parse(&text).groups.iter().take(2) {
            edits.push((format!("people.{}.attention", group.name), "1 per 90 days".to_owned()));
        }

        if let Some([before, after]) = both(&text, &edits) {
            assert_eq!(before, after, "{text}");
            n_compared += 1;
        }
    }
    assert!(n_compared >= 2 * N_OF_EACH_KIND, "{n_compared}");
}

#[test]
fn five_spellings_of_one_right_agree() {
    let complaints = "{ rate = '1 per year' }";
    let sanctions = format!("{{ complaints = {complaints}, dismiss.proposed = {MOTION} }}");
    let early = format!("{{ proposed = {MOTION}, does = [{{ election = 'board' }}] }}");
    let spellings: [Edits; 5] = [
        &[("decisions.motion.removes", "['board']")],
        &[("bodies.board.elected.recall", "{ share = '> 50%', every = '22 days' }")],
        &[("bodies.board.removal", MOTION), ("bodies.board.complaints", complaints)],
        &[("sanctions", &sanctions)],
        &[("changes.early", &early)],
    ];

    let elected = |number: &u64| !number.is_multiple_of(3);
    let texts = (0..N_OF_EACH_KIND).filter(elected).map(association);
    for text in texts.chain([edited(FUND, ELECTED).resolved]) {
        let all = spellings.map(|edits| figures(&text, edits));
        for one in &all {
            assert_eq!(one.days_to_replace, Some(22.0), "{all:?}\n{text}");
            assert_eq!(
                one.unpreventable_spending, all[0].unpreventable_spending,
                "{all:?}\n{text}"
            );
        }
    }
}

#[test]
fn a_limit_that_binds_gives_the_sum_that_stress_allows() {
    for (amount, days, sum) in [(20_000, 90, 180_000.0), (30_000, 200, 120_000.0)] {
        let limit = format!("{{ amount = {amount}, every = '{days} days' }}");
        let edits = [("decisions.grant.limit", limit.as_str())];
        let lines = find(&edited(FUND, &edits)).lines;

        assert_eq!(figures(FUND, &edits).unpreventable_spending, Some(sum));
        assert_eq!(lines.iter().filter_map(|line| line.bound).reduce(f64::max), Some(sum));
    }
}

#[test]
fn a_side_can_recall_if_it_has_the_share_of_the_electors_votes() {
    for (tokens, expected) in [("39", false), ("40", true), ("1_000", true)] {
        let users =
            "{ archetype = 'community_member', count = 10, tokens = 10, seats = ['funders'] }";
        let weighted: Edits = &[
            ("people.users", users),
            ("people.funders.tokens", tokens),
            ("bodies.board.elected.weight", "tokens"),
            ("bodies.board.elected.recall", "{ share = '2/3' }"),
        ];
        let replacement = figures(FUND, &[ELECTED, weighted].concat()).replacement;
        assert_eq!(replacement == Replacement::Recall, expected, "{tokens} tokens each");
    }
}
