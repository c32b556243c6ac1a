//! The questions behind the assumptions, and the scenario parameters that answer them.

use Answer::{Times, Value};
use folkmoot_engine::scenario::{Change, Meetings, Scenario};

/// A plain question about an assumption, with the scenario parameters that answer it. Each of
/// `paths` is a key path in which `*` stands for any name, or a suffix that begins with a dot.
pub(crate) struct Question {
    pub ask: &'static str,
    /// A supposition, with `{}` for the answer.
    pub when: &'static str,
    pub paths: &'static [&'static str],
    pub answer: Answer,
}

/// The words that take the place of `{}` in a supposition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    /// A multiple of the stated value, before these words: "1.5 times as often".
    Times(&'static str),
    /// The value itself: "40 %".
    Value,
}

const fn question(
    ask: &'static str,
    when: &'static str,
    answer: Answer,
    paths: &'static [&'static str],
) -> Question {
    Question { ask, when, paths, answer }
}

/// All questions about assumptions. A parameter belongs to the first question that matches its
/// path. Spreads come first, or they would be varied together with the rest of their distribution.
///
/// `{who}` makes each group or body an assumption of its own, because rule sets differ in who
/// decides; all cells count as one group.
#[rustfmt::skip]
pub(crate) const QUESTIONS: &[Question] = &[
    question("How much do people differ, and ideas?", "people and ideas differ {}", Times("as much"),
        &[".sd", ".sigma"]),
    question("How much of a request {does} the {who} understand?", "the {who} understand{s} {} of a request", Value,
        &["people.*.context*", "people.*.members.*.context", "cells.*.people.context*"]),
    question("How often {does} the {who} find time to read a request?", "the {who} find{s} time to read a request {}", Times("as often"),
        &["people.*.attention*", "people.*.members.*.attention", "cells.*.people.attention*"]),
    question("How many come to a meeting of the {who}?", "{} come to a meeting of the {who}", Value,
        &["bodies.*.meets.attendance", "cells.*.meets.attendance"]),
    question("For how many requests does somebody try to call a special meeting of the {who}?", "somebody tries to call a special meeting of the {who} for {} of the requests", Value,
        &[".special.called"]),
    question("How many of the {who} take part in a vote?", "{} of the {who} take part in a vote", Value,
        &["people.*.turnout", "cells.*.people.turnout"]),
    question("How many members are dishonest?", "the number of dishonest members is {}", Value,
        &["adversary.insiders.seats"]),
    question("How good are the ideas?", "the mean merit of ideas is {}", Value,
        &["cells.*.work.merit*", "proposals.*.merit*", "adversary.merit*"]),
    question("How much do people believe in the proposed changes?", "the proposed changes have a merit of {}", Value,
        &["changes.*.proposed.merit"]),
    question("How much do people put up with before they leave?", "people leave at a satisfaction of {}", Value,
        &["people.*.exit_threshold*", "cells.*.people.exit_threshold*", ".renewal"]),
    question("How much has to be wrong before somebody objects?", "{} has to be wrong before somebody objects", Times("as much"),
        &["people.*.theta*", "people.*.members.*.theta", "cells.*.people.theta*", "protest.margin"]),
    question("How far do proposers adapt their work to those who can stop it?", "proposers go {} of the way to those who can stop them", Value,
        &["leverage.accommodation"]),
    question("How much do people heed what others say?", "another\u{2019}s view counts {} as much as one\u{2019}s own", Value,
        &["vigilance.listening"]),
    question("How many speak on a request?", "{} speak on a request", Value,
        &["vigilance.voices"]),
    question("How much does criticism improve a revised request?", "criticism repairs a request with a strength of {}", Value,
        &["value.repair"]),
    question("How often do people leave the checking to others?", "people leave the checking to others with a strength of {}", Value,
        &["vigilance.diffusion"]),
    question("How much does a team gain from more members?", "a team\u{2019}s returns to scale are {}", Value,
        &["cells.*.returns"]),
    question("How much do the dishonest try to take at a time?", "the dishonest try to take {} at a time", Times("as much"),
        &[".self_deal.share_of_pool", ".self_deal.sum", ".split.asks"]),
    question("How much of what they ask for do thieves keep?", "thieves keep {} of what they ask for", Value,
        &["adversary.plan.*.*.diverted"]),
    question("How often do the dishonest try?", "the dishonest wait {} between attempts", Times("as long"),
        &["adversary.plan.*.*.every"]),
    question("When do the dishonest begin?", "the dishonest begin {}", Times("as late"),
        &["adversary.plan.*.*.from", "adversary.plan.*.*.at"]),
    question("How large are the attacker\u{2019}s means?", "the attacker\u{2019}s means are {}", Times("as large"),
        &["adversary.budget", ".flood.arrivals", ".join.count", ".bribe.each", ".borrow_weight.tokens"]),
    question("How many can be bought, lend their votes, apologise or confess?", "{} can be bought, lend their votes, apologise or confess", Value,
        &["prices.for_sale", "prices.lendable", "prices.apologies", "prices.confession"]),
    question("How much does an attack cost?", "an attack costs {}", Times("as much"),
        &["prices*"]),
    question("How much does turnout follow the subject and the quorum?", "turnout follows the subject and the quorum {}", Times("as much"),
        &["participation*"]),
    question("How many of the {who} delegate their vote?", "{} of the {who} delegate their vote", Value,
        &["people.*.trust"]),
    question("How many complaints are made?", "{} complaints are made", Times("as many"),
        &[".complaints.rate"]),
    question("How many complaints are founded?", "{} of the complaints are founded", Value,
        &[".complaints.founded"]),
    question("How many false names does a check of identity catch?", "a check of identity catches {} of the false names", Value,
        &[".identity.catches"]),
    question("How many real members does a check of identity exclude?", "a check of identity excludes {} of the real members", Value,
        &[".identity.excludes"]),
    question("How long does it take to read a request?", "reading a request takes {}", Times("as long"),
        &["hours.reading"]),
    question("How long does it take to discuss a request and to vote?", "discussing and voting take {}", Times("as long"),
        &["hours.item", "hours.ballot"]),
    question("How long does a meeting take, besides its items?", "a meeting takes {} besides its items", Times("as long"),
        &["hours.meeting"]),
    question("How much work is proposed?", "{} work is proposed", Times("as much"),
        &["cells.*.work.arrivals", "proposals.*.arrivals"]),
    question("How much money does a request ask for?", "a request asks for {} money", Times("as much"),
        &["cells.*.work.size*", "proposals.*.size*"]),
    question("How risky are the ideas?", "ideas are {}", Times("as risky"),
        &["cells.*.work.risk*", "proposals.*.risk*", "adversary.risk*"]),
    question("How much money is there?", "there is {} money", Times("as much"),
        &["people.*.pledge*", "cells.*.people.pledge*", "treasury.balance", "treasury.income.amount", "people.*.dues.amount"]),
    question("In how many instalments do people pay?", "people pay in {} instalments", Times("as many"),
        &["people.*.tranches.count", "cells.*.people.tranches.count"]),
    question("How much time lies between instalments?", "instalments lie {} apart", Times("as far"),
        &["people.*.tranches.every", "cells.*.people.tranches.every"]),
    question("How much do people gain from their own projects?", "people gain {} from their own projects", Times("as much"),
        &["people.*.own_benefit", "cells.*.people.own_benefit"]),
    question("How far apart is what people want?", "what people want lies {} apart", Times("as far"),
        &["people.*.ideal*", "cells.*.people.ideal*", "people.*.ideal_spread", "cells.*.people.ideal_spread"]),
    question("How large is a request that everybody looks at?", "everybody looks at requests that are {}", Times("as large"),
        &["vigilance.materiality"]),
    question("How much do people mind a request that leaves little money?", "people mind {} that a request leaves little money", Times("as much"),
        &["vigilance.prudence"]),
    question("How many requests do people expect to be dishonest?", "people expect {} requests to be dishonest", Times("as many"),
        &["vigilance.suspicion"]),
    question("How often does somebody who sees a theft tell others?", "somebody who sees a theft tells others {}", Times("as often"),
        &["vigilance.candour"]),
    question("How often is everybody wrong about the same thing?", "everybody is wrong about the same thing {}", Times("as often"),
        &["vigilance.shared_error"]),
    question("How much do losses move people?", "losses move people {}", Times("as much"),
        &["vigilance.reaction"]),
    question("How much does stolen money harm the work?", "stolen money harms the work {}", Times("as much"),
        &["value.diversion_loss"]),
    question("How much do people give way to funders?", "people give way to funders {}", Times("as much"),
        &["leverage.deference"]),
    question("How much does waiting annoy people?", "waiting annoys people {}", Times("as much"),
        &["feelings.delay_per_day"]),
    question("How much does it count that others have left?", "it counts {} that others have left", Times("as much"),
        &["feelings.contagion", "feelings.waiting"]),
    question("How long do people remember that others have left?", "people remember {} that others have left", Times("as long"),
        &["feelings.memory"]),
    question("How much does it hurt to be overruled?", "being overruled hurts {}", Times("as much"),
        &["feelings.overruled"]),
    question("How fast do people change their minds?", "people change their minds {}", Times("as fast"),
        &["people.*.omega", "cells.*.people.omega", "value.trust_rate"]),
    question("How cautious are people?", "people are {}", Times("as cautious"),
        &["people.*.alpha", "people.*.rho", "people.*.tolerance", "cells.*.people.alpha", "cells.*.people.rho", "cells.*.people.tolerance"]),
    question("How much do people care where the organisation is heading?", "people care {} where the organisation is heading", Times("as much"),
        &["people.*.stake", "cells.*.people.stake", "feelings.distance"]),
    question("How far ahead do leaders plan?", "leaders plan {} ahead", Times("as far"),
        &["leverage.horizon"]),
    question("How much attention does an objection draw?", "an objection draws {} attention", Times("as much"),
        &["value.alarm"]),
    question("How clear must a reason be before a judge accepts it?", "judges want reasons that are {}", Times("as clear"),
        &["value.proof"]),
    question("How different from each other do people expect ideas to be?", "people expect ideas to differ {}", Times("as much"),
        &["value.prior_variance"]),
    question("How fast do teams work?", "teams work {}", Times("as fast"),
        &["cells.*.skill", "cells.*.motivation.base"]),
    question("How much does it discourage a team when others decide?", "it discourages a team {} when others decide", Times("as much"),
        &["cells.*.motivation*"]),
    question("How much do people learn in a course?", "people learn {} in a course", Times("as much"),
        &["changes.*.does.*.trains.gain"]),
    question("How long do people remember a course?", "people remember a course {}", Times("as long"),
        &["changes.*.does.*.trains.half_life"]),
    question("Over how many names does the attacker spread its holding?", "the attacker uses {} names", Times("as many"),
        &["adversary.plan.*.sybil.names"]),
    question("How much does a day of work cost?", "a day of work costs {}", Times("as much"),
        &["cells.*.day_rate"]),
    question("How large is an ordinary piece of work?", "an ordinary piece of work is {}", Times("as large"),
        &["value.reference_cost"]),
    question("How fast do teams and their purpose drift apart?", "teams and their purpose drift apart {}", Times("as fast"),
        &["cells.*.drift", "space.purpose_drift", "space.step_noise"]),
    question("How well do others keep a team on course?", "others keep a team on course {}", Times("as well"),
        &["cells.*.pull_back"]),
    question("How much does a piece of work change the course?", "a piece of work changes the course {}", Times("as much"),
        &["space.step_share"]),
    question("How far from its purpose does the organisation begin?", "the organisation begins {} from its purpose", Times("as far"),
        &["space.course*", "space.purpose*"]),
    question("About how many things can people disagree?", "people can disagree about {} things", Times("as many"),
        &["space.axes"]),
    question("How long does a theft stay hidden?", "a theft stays hidden {}", Times("as long"),
        &["adversary.discovery"]),
    question("How often does an audit or a check find a theft?", "an audit or a check finds a theft {}", Times("as often"),
        &["audit.finds", "decisions.*.instalments.checked"]),
    question("How often does an inquiry find an accomplice?", "an inquiry finds an accomplice {}", Times("as often"),
        &["sanctions.inquiry"]),
    question("How much stolen money is recovered?", "{} stolen money is recovered", Times("as much"),
        &["sanctions.recover.share"]),
    question("How long does it take to recover stolen money?", "recovering stolen money takes {}", Times("as long"),
        &["sanctions.recover.takes"]),
    question("How many votes can the attacker buy?", "the attacker can buy {} votes", Times("as many"),
        &["adversary.plan.*.buy_weight.tokens"]),
    question("How much does a vote cost?", "a vote costs {}", Times("as much"),
        &["adversary.plan.*.buy_weight.price"]),
    question("How much do people mind losing their say?", "people mind losing their say {}", Times("as much"),
        &["feelings.say"]),
    question("How much do those who pay mind that a known thief stays?", "those who pay mind {} that a known thief stays", Times("as much"),
        &["feelings.impunity"]),
    question("How much better do people judge work that has begun?", "people misjudge work that has begun by {} less", Value,
        &["vigilance.hindsight"]),
    question("How soon do people answer when they must sign or vote?", "people who must sign or vote take {} to answer", Times("as long"),
        &["vigilance.signs_within"]),
    question("How much better do people judge a request once they have asked about it?", "people who ask about a request misjudge it by {} less", Value,
        &["vigilance.second_look"]),
    question("How many answer a written vote, however busy they are?", "{} answer a written vote, however busy they are", Value,
        &["people.*.diligence", "cells.*.people.diligence", "bodies.*.elected.diligence"]),
    question("How much do people mind that money serves other aims?", "people mind {} that money serves other aims", Times("as much"),
        &["feelings.misfit"]),
    question("How closely do teams follow a plan?", "teams follow a plan {}", Times("as closely"),
        &["proposals.*.aligns_cells"]),
    question("How often do chance events happen?", "chance events happen {}", Times("as often"),
        &["changes.*.chance"]),
    question("How large is a shock?", "a shock is {}", Times("as large"),
        &["changes.*.does.*.loses", "changes.*.does.*.purpose*"]),
    question("How many answer a survey?", "{} answer a survey", Value,
        &["changes.*.when.*.unhappy.response"]),
    question("How often do members ask to be inactive?", "members ask to be inactive {}", Times("as often"),
        &["bodies.*.inactive.asks"]),
    question("How soon do inactive members ask to return?", "inactive members ask to return {}", Times("as fast"),
        &["bodies.*.inactive.returns"]),
    question("How often do members stop paying their dues?", "members stop paying their dues {}", Times("as often"),
        &["people.*.dues.arrears"]),
    question("How long does it take until arrears are paid?", "paying up arrears takes {}", Times("as long"),
        &["people.*.dues.paid_up_after"]),
    question("How many requests are emergencies?", "{} requests are emergencies", Times("as many"),
        &["decisions.*.urgent.share"]),
    question("How often is an optional step taken?", "an optional step is taken {}", Times("as often"),
        &["decisions.*.route.*.optional"]),
    question("How often do newcomers join?", "newcomers join {}", Times("as often"),
        &["people.*.joins", "cells.*.joins"]),
    question("How often do people leave for reasons of their own?", "people leave for reasons of their own {}", Times("as often"),
        &["people.*.turnover", "cells.*.turnover"]),
    question("How long does it take to replace somebody?", "replacing somebody takes {}", Times("as long"),
        &["people.*.replaced_after", "cells.*.replaced_after"]),
    question("How much labour do partners lend?", "partners lend {} labour", Times("as much"),
        &["people.*.lends.days", "cells.*.people.lends.days"]),
];

/// The path patterns of parameters that can be looked up and are not assumed: the organisation's
/// rules, and how many people there are. Within these tables, only attendance, the checks of
/// instalments, and the chances, shocks and survey responses of changes have to be guessed.
pub(crate) const KNOWN_PATHS: [&str; 28] = [
    "changes*",
    "people.*.in_kind*",
    "cells.*.people.in_kind*",
    "treasury.reserve",
    "treasury.income.every",
    "treasury.costs*",
    "people.*.dues.every",
    "sanctions.suspend*",
    "audit.every",
    "audit.share",
    "audit.cost",
    "cells.*.limit*",
    "cells.*.wallet*",
    "bodies*",
    "decisions*",
    "exit*",
    "protest*",
    "reputation*",
    "captured*",
    "fair*",
    "blocs*",
    "judging",
    "hours*",
    "people.*.count",
    "people.*.tokens*",
    "cells.*.people.tokens*",
    "cells.*.members",
    "cells.*.meets*",
];

/// Returns the changes that members may vote on.
fn amendments(scenario: &Scenario) -> impl Iterator<Item = &Change> {
    scenario.changes.iter().filter(|change| change.proposed.is_some() && !change.never)
}

/// Returns whether the parameter at `path` can affect a run. Some parameters need an amendment, an
/// adversary or a review, and a change that is switched off has no effect.
pub(crate) fn can_matter(scenario: &Scenario, path: &str) -> bool {
    let is_of = |change: &Change| path.starts_with(&format!("changes.{}.", change.name));

    match path {
        "feelings.say" => amendments(scenario).next().is_some(),
        "feelings.impunity" => scenario.organisation.adversary.is_some(),
        // A body that meets only on demand could decide nothing without a call.
        _ if path.ends_with(".special.called") => scenario.bodies.iter().any(|body| {
            path.contains(&format!(".{}.meets.", body.name))
                && body.meets.as_ref().is_some_and(Meetings::are_regular)
        }),
        "vigilance.signs_within" => scenario.has_duties(),
        "feelings.misfit" => scenario.declares_aims(),
        _ if path.ends_with(".elected.diligence") => scenario.bodies.iter().any(|body| {
            path.replace('"', "") == format!("bodies.{}.elected.diligence", body.name)
                && scenario.uses_diligence_of_seats(&body.name)
        }),
        _ if path.ends_with(".diligence") => scenario.groups.iter().any(|group| {
            let name = &group.name;
            let own =
                [format!("people.{name}.diligence"), format!("cells.{name}.people.diligence")];
            own.contains(&path.replace('"', "")) && scenario.uses_diligence_of(name)
        }),
        "vigilance.hindsight" => {
            let mut kinds = scenario.all_versions().flat_map(|(.., rules)| &rules.kinds);
            kinds.any(|kind| kind.instalments.is_some_and(|terms| terms.reviewed_by.is_some()))
        }
        _ => !scenario.changes.iter().any(|change| change.never && is_of(change)),
    }
}

/// Returns whether a key path matches `pattern`. A segment `*` matches any name, `name*` matches
/// that key and all keys below it, and a pattern that begins with a dot matches a suffix.
pub(crate) fn matches_pattern(pattern: &str, path: &str) -> bool {
    if pattern.starts_with('.') {
        return path.ends_with(pattern);
    }
    let mut pattern = pattern.split('.');
    let mut path = path.split('.');
    loop {
        match (pattern.next(), path.next()) {
            (None, None) => return true,
            (Some("*"), Some(_)) => {}
            (Some(wanted), Some(found)) if wanted == found => {}
            (Some(wanted), Some(found)) => return wanted.strip_suffix('*') == Some(found),
            _ => return false,
        }
    }
}
