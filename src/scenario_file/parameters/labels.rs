//! How a form presents each key of the catalogue: its label, the stops of its slider, and whether
//! people often change it.
//!
//! A key without a row is labelled with its name, gets the stops of its type, and is common if it
//! is a required quantity.

/// Values for a slider, in ascending order, as `--set` takes them.
pub(crate) type Stops = &'static [&'static str];

const DAYS: Stops = &["1 day", "2 days", "3 days", "5 days", "7 days", "10 days", "14 days"];
const WEEKS: Stops = &["1 day", "3 days", "7 days", "14 days", "30 days", "60 days", "90 days"];
const MONTHS: Stops =
    &["7 days", "14 days", "30 days", "60 days", "90 days", "180 days", "365 days"];
const PERIODS: Stops =
    &["7 days", "14 days", "1 month", "2 months", "3 months", "6 months", "1 year"];
const YEARS: Stops = &["180 days", "365 days", "730 days", "1095 days", "1825 days"];
const SHARES: Stops = &["10%", "20%", "40%", "50%", "60%", "80%", "100%"];
const SMALL_SHARES: Stops = &["1%", "2%", "5%", "10%", "20%", "50%"];
const QUORUMS: Stops = &["4%", "10%", "20%", "33%", "50%", "67%", "80%"];
const MAJORITIES: Stops = &["50%", "55%", "60%", "2/3", "75%", "90%"];
const FRACTIONS: Stops = &["0", "0.2", "0.4", "0.6", "0.8", "1"];
const RATES: Stops =
    &["1 per 90 days", "1 per 30 days", "2 per 30 days", "4 per 30 days", "8 per 30 days"];
const COUNTS: Stops = &["1", "2", "3", "4", "5", "6"];
const NO_STOPS: Stops = &[];

/// The end of a path, its label, its stops, and whether it is common. The first match counts.
#[rustfmt::skip]
const ROWS: &[(&str, &str, Stops, bool)] = &[
    ("when.cost_above", "Applies above", NO_STOPS, true),
    ("when.cost_at_most", "Applies up to", NO_STOPS, true),
    ("route.*.at", "When members act", NO_STOPS, false),
    ("route.*.only", "Entered only if", NO_STOPS, false),
    ("route.*.optional", "Share of requests that take this step", SHARES, false),
    ("recuse", "Left out of the decision", NO_STOPS, false),
    ("at_a_time", "Requests at a time", COUNTS, false),
    ("one_per", "Admits one request every", WEEKS, false),
    ("judging", "Time to judge", DAYS, false),
    ("on_pass", "If it passes", NO_STOPS, false),
    ("on_block", "If it is blocked", NO_STOPS, false),
    ("on_lapse", "If it lapses", NO_STOPS, false),
    ("escalate", "Goes to", NO_STOPS, false),
    ("optimistic.window", "Time to object", DAYS, true),
    ("optimistic.objections", "Objections counted by", NO_STOPS, false),
    ("objections.seats", "Objections needed", COUNTS, true),
    ("objections.weight", "Votes needed to block", SMALL_SHARES, true),
    ("objections.weight_above", "Blocked by votes above", SMALL_SHARES, true),
    ("optimistic.bites", "Objections take effect", NO_STOPS, false),
    ("judged_by", "Objections judged by", NO_STOPS, false),
    ("grounds", "Accepted grounds", NO_STOPS, false),
    ("consent.blocked_by", "Objections needed", COUNTS, true),
    ("optimistic.body", "Who can object", NO_STOPS, true),
    ("consent.body", "Who decides", NO_STOPS, true),
    ("council.body", "Who decides", NO_STOPS, true),
    ("executive.body", "Who decides", NO_STOPS, true),
    ("hat.body", "Who votes", NO_STOPS, true),
    ("vote.body", "Who votes", NO_STOPS, true),
    ("route.*.optimistic", "Optimistic review", NO_STOPS, false),
    ("route.*.hat", "Continuous approval", NO_STOPS, false),
    ("route.*.round", "Funding round", NO_STOPS, false),
    ("route.*.choice", "Choice among requests", NO_STOPS, false),
    ("vote.period", "Time to vote", DAYS, true),
    ("vote.weight", "Votes weighted by", NO_STOPS, true),
    ("vote.quorum", "Kind of quorum", NO_STOPS, true),
    ("quorum.participation", "Must take part", QUORUMS, true),
    ("quorum.for", "Must vote in favour", QUORUMS, true),
    ("quorum.for_and_abstain", "Must vote in favour or abstain", QUORUMS, true),
    ("quorum.for_and_against", "Must vote for or against", QUORUMS, true),
    ("vote.majority", "Kind of majority", NO_STOPS, false),
    ("majority.above", "Majority above", MAJORITIES, true),
    ("majority.at_least", "Majority of at least", MAJORITIES, true),
    ("majority.above_of_cast", "Majority of all ballots above", MAJORITIES, true),
    ("majority.at_least_of_cast", "Majority of all ballots of at least", MAJORITIES, true),
    ("majority.above_of_all", "Majority of all members above", MAJORITIES, true),
    ("majority.at_least_of_all", "Majority of all members of at least", MAJORITIES, true),
    ("majority.margin", "Lead of more than", NO_STOPS, true),
    ("cap", "Cap on one vote", SMALL_SHARES, false),
    ("council.approvals", "Approvals needed", COUNTS, true),
    ("timelock.delay", "Delay of payments", DAYS, true),
    ("dispute.window", "Time to dispute", DAYS, true),
    ("jury.period", "Time to vote", DAYS, true),
    ("jury.jurors", "Jurors", COUNTS, true),
    ("conviction.half_life", "Half-life of support", WEEKS, true),
    ("conviction.reach", "Largest share of the pool", SMALL_SHARES, true),
    ("choice.every", "Time between ballots", MONTHS, true),
    ("round.every", "Time between rounds", MONTHS, true),
    ("body", "Body", NO_STOPS, false),
    ("brought_by", "Who may ask", NO_STOPS, true),
    ("open_at_most", "Open requests per member", COUNTS, true),
    ("again_after", "Wait after a rejection", WEEKS, false),
    ("revise.at_most", "Revisions allowed", COUNTS, true),
    ("revise.takes", "Time to revise", WEEKS, true),
    ("limit.request", "Largest request", NO_STOPS, true),
    ("limit.amount", "Most committed in a period", NO_STOPS, false),
    ("limit.every", "Length of that period", PERIODS, false),
    ("limit.per", "Calendar period", NO_STOPS, false),
    ("limit.year_starts", "Start of the financial year", NO_STOPS, false),
    ("limit.within", "Length of a rolling period", PERIODS, false),
    ("limit.per_member", "Most for one member in a period", NO_STOPS, false),
    ("meets.every", "Time between meetings", WEEKS, true),
    ("meets.attendance", "Attendance at meetings", SHARES, true),
    ("meets.slots", "Requests per meeting", COUNTS, true),
    ("meets.quorum", "Quorum of a meeting", QUORUMS, true),
    ("meets.proxies", "Proxies for the quorum", NO_STOPS, false),
    ("quorum.members", "Members who must be present", COUNTS, true),
    ("quorum.share", "Share that must be present", QUORUMS, true),
    ("quorum.at_least", "But at least so many members", COUNTS, true),
    ("quorum.at_most", "But never more members than", COUNTS, true),
    ("special.called", "Requests for which somebody tries to call one", SHARES, true),
    ("same_meeting", "Held at the same meeting", NO_STOPS, false),
    ("elected.seats", "Elected seats", COUNTS, true),
    ("elected.term", "Term of office", YEARS, true),
    ("elected.per_group_at_most", "Most seats for one group", COUNTS, false),
    ("drawn.seats", "Seats drawn by lot", COUNTS, true),
    ("forum", "Discusses between meetings", NO_STOPS, true),
    ("facilitator", "Facilitator from", NO_STOPS, true),
    ("liaison", "Liaison from", NO_STOPS, true),
    ("identity.cost", "Cost of a further name", NO_STOPS, false),
    ("identity.catches", "False names caught", SHARES, true),
    ("identity.excludes", "Honest members shut out", SMALL_SHARES, true),
    ("pays_into", "Pays into the wallet of", NO_STOPS, false),
    ("paid_from", "Paid from the wallet of", NO_STOPS, false),
    ("leverage.accommodation", "How far proposers adapt", SHARES, false),
    ("vigilance.listening", "Weight given to speakers", SHARES, false),
    ("vigilance.signs_within", "Time to look at a request to sign", DAYS, false),
    ("vigilance.second_look", "Gain from asking before refusing", SHARES, false),
    ("feelings.misfit", "Dislike of work for other aims", FRACTIONS, false),
    ("vigilance.voices", "Speakers on a request", COUNTS, false),
    ("vigilance.diffusion", "Reliance on others to check", FRACTIONS, false),
    ("value.repair", "Gain from a revision", FRACTIONS, false),
    ("cells.*.returns", "Returns to team size", NO_STOPS, false),
    ("people.*.count", "Members", COUNTS, true),
    ("people.*.seats", "Sits in", NO_STOPS, true),
    ("people.*.pledge", "Money from each member", NO_STOPS, true),
    ("dues.amount", "Dues", NO_STOPS, true),
    ("dues.every", "Time between dues", PERIODS, true),
    ("dues.arrears", "Members stop paying", NO_STOPS, false),
    ("dues.paid_up_after", "Time until arrears are paid", MONTHS, false),
    ("inactive.in_arrears", "Arrears that suspend the vote", MONTHS, true),
    ("cells.*.members", "Members", COUNTS, true),
    ("attention", "Requests read", NO_STOPS, true),
    ("turnout", "Turnout", SHARES, false),
    ("diligence", "Least turnout in written votes", SHARES, false),
    ("context", "Knowledge of the work", FRACTIONS, true),
    ("theta", "Harm accepted before objecting", NO_STOPS, false),
    ("people.*.alpha", "Aversion to uncertainty", FRACTIONS, false),
    ("people.alpha", "Aversion to uncertainty", FRACTIONS, false),
    ("rho", "Aversion to risk", FRACTIONS, false),
    ("omega", "Speed of mood changes", SMALL_SHARES, false),
    ("leaves_over", "What members leave over", NO_STOPS, false),
    ("exit_threshold", "Satisfaction below which members leave", NO_STOPS, false),
    ("arrivals", "Requests", RATES, true),
    ("size", "Cost of a request", NO_STOPS, true),
    ("size.lognormal.median", "Typical cost of a request", NO_STOPS, true),
    ("sigma", "Spread", NO_STOPS, false),
    ("sd", "Standard deviation", NO_STOPS, false),
    ("exit.takes", "Money taken along", NO_STOPS, true),
    ("exit.notice.length", "Notice before leaving", WEEKS, true),
    ("exit.tranches_stay_due", "Tranches stay due during the notice", NO_STOPS, false),
    ("treasury.balance", "Money in the bank at the start", NO_STOPS, true),
    ("treasury.costs", "Fixed costs", NO_STOPS, true),
    ("costs.every", "Time between bills", PERIODS, true),
    ("income.amount", "Income, first paid on the first day", NO_STOPS, true),
    ("income.every", "Time between payments", PERIODS, true),
    ("treasury.reserve", "Reserve", NO_STOPS, true),
    ("participation.salience", "Variation of interest", FRACTIONS, true),
    ("participation.rally", "Rally to the quorum", NO_STOPS, true),
    ("participation.rally_holding", "Smallest holding that rallies", NO_STOPS, false),
    ("audit.every", "Time between audits", MONTHS, true),
    ("audit.cost", "Cost of an audit", NO_STOPS, true),
    ("sanctions.suspend", "Suspension", MONTHS, true),
    ("suspend.for", "Suspension", MONTHS, true),
    ("suspend.proposed", "Suspension needs a motion", NO_STOPS, true),
    ("suspend.at_most", "Most suspensions in a period", NO_STOPS, false),
    ("suspend.reinstate", "Appeal against a suspension", NO_STOPS, false),
    ("sanctions.dismiss", "Dismissal", NO_STOPS, true),
    ("changes.*.at", "Begins after", YEARS, true),
    ("changes.*.never", "Switched off", NO_STOPS, true),
    ("insiders.group", "Dishonest members belong to", NO_STOPS, true),
    ("insiders.office", "Dishonest members hold office in", NO_STOPS, false),
    ("insiders.successors", "Their successors are dishonest too", NO_STOPS, false),
    ("insiders.seats", "Dishonest members", COUNTS, true),
    ("self_deal.share_of_pool", "Share taken at a time", SMALL_SHARES, true),
    ("self_deal.diverted", "Share of a request that is stolen", SHARES, true),
    ("self_deal.every", "Time between thefts", WEEKS, true),
    ("adversary.discovery", "Time until a theft is noticed", MONTHS, false),
    ("buy_weight.tokens", "Tokens bought", NO_STOPS, true),
    ("leverage.horizon", "How far members look ahead", MONTHS, false),
    ("horizon", "Time simulated", YEARS, true),
];

/// Returns the label, the stops and the `common` flag of a key, given its first form; `None` for
/// the flag if it has no row.
pub(crate) fn presentation(path: &str, form: &str) -> (String, Stops, Option<bool>) {
    let has_end = |end: &str| {
        path.strip_suffix(end).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    if let Some((_, label, stops, is_common)) = ROWS.iter().find(|(end, ..)| has_end(end)) {
        return ((*label).to_owned(), stops, Some(*is_common));
    }

    let stops = match form {
        "TIME" => WEEKS,
        "SHARE" => SHARES,
        "COUNT" => COUNTS,
        _ => NO_STOPS,
    };
    (
        folkmoot_base::text::capital(&path.rsplit('.').next().unwrap_or(path).replace('_', " ")),
        stops,
        None,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parameters::catalogue::CATALOGUE;
    use crate::quantity::quantity;

    #[test]
    fn every_row_labels_a_key_and_its_stops_ascend() {
        let terms = CATALOGUE.descendants();
        for (end, label, stops, _) in ROWS {
            assert!(
                terms.iter().any(|term| term.path.ends_with(end) && term.label == *label),
                "{end}"
            );
            let numbers: Vec<f64> =
                stops.iter().map(|stop| quantity(stop).expect("a quantity").1).collect();
            assert!(numbers.is_sorted_by(|one, other| one < other), "{end}");
        }
    }
}
