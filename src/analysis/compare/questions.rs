//! The questions behind a brief's assumptions, and the scenario parameters that answer them.

use folkmoot_engine::scenario::{Change, Meetings, Scenario};

/// Who would ask a question about an assumption, and could answer it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
pub enum Respondent {
    /// Any board, which asks such a question before all others.
    Board,
    /// Whoever knows the organisation.
    Member,
    /// Only somebody who knows how the organisation is simulated.
    Modeller,
}

impl Respondent {
    /// Returns whether the question can be answered without knowing how the organisation is
    /// simulated.
    pub fn is_no_modeller(self) -> bool {
        self != Respondent::Modeller
    }
}

/// A plain question about an assumption, with the scenario parameters that answer it. Each of
/// `paths` is a key path in which `*` stands for any name, or a suffix that begins with a dot.
pub(crate) struct Question {
    pub ask: &'static str,
    /// A supposition, with `{}` for the answer.
    pub when: &'static str,
    pub paths: &'static [&'static str],
    /// The answers in words when the parameters are halved and when they are doubled.
    pub words: [&'static str; 2],
    pub asker: Respondent,
}

pub(crate) const fn member(
    ask: &'static str,
    when: &'static str,
    words: [&'static str; 2],
    paths: &'static [&'static str],
) -> Question {
    Question { ask, when, paths, words, asker: Respondent::Member }
}

const fn modeller(
    ask: &'static str,
    when: &'static str,
    words: [&'static str; 2],
    paths: &'static [&'static str],
) -> Question {
    Question { asker: Respondent::Modeller, ..member(ask, when, words, paths) }
}

const fn for_board(
    ask: &'static str,
    when: &'static str,
    words: [&'static str; 2],
    paths: &'static [&'static str],
) -> Question {
    Question { asker: Respondent::Board, ..member(ask, when, words, paths) }
}

pub(crate) const MUCH: [&str; 2] = ["half as much", "twice as much"];
/// Placeholders for an answer that is given as a percentage, where all rule sets assume the same
/// value.
pub(crate) const SHARE: [&str; 2] = ["#", "#"];
pub(crate) const MANY: [&str; 2] = ["half as many", "twice as many"];
pub(crate) const RATES: [&str; 2] = ["half as often", "twice as often"];
const DURATIONS: [&str; 2] = ["half as long", "twice as long"];
const SPEED_ANSWERS: [&str; 2] = ["half as fast", "twice as fast"];
const DISTANCE_ANSWERS: [&str; 2] = ["half as far", "twice as far"];

/// All questions about assumptions. A parameter belongs to the first question that matches its
/// path. Spreads come first, or they would be varied together with the rest of their distribution.
#[rustfmt::skip]
pub(crate) const QUESTIONS: &[Question] = &[
    modeller("How much do people differ, and ideas?", "people and ideas differ {}", MUCH,
        &[".sd", ".sigma"]),
    member("How much do the dishonest try to take at a time?", "the dishonest try to take {} at a time", MUCH,
        &["adversary.plan.*.self_deal.share_of_pool"]),
    member("How much of what they ask for do thieves keep?", "thieves keep {} of what they ask for, where more is easier to spot", SHARE,
        &["adversary.plan.*.self_deal.diverted"]),
    member("How often do the dishonest try?", "the dishonest try {}", ["twice as often", "half as often"],
        &["adversary.plan.*.self_deal.every"]),
    member("How often do people find time to read a request?", "people find time to read a request {}", RATES,
        &["people.*.attention*", "cells.*.people.attention*"]),
    member("How well does everybody understand requests?", "everybody understands requests {}", ["half as well", "fully"],
        &["people.*.context*", "cells.*.people.context*"]),
    modeller("How much has to be wrong before somebody objects?", "{} has to be wrong before somebody objects", MUCH,
        &["people.*.theta*", "cells.*.people.theta*"]),
    for_board("How many come to a meeting?", "{} come to a meeting", ["half as many", "nearly all"],
        &["bodies.*.meets.attendance", "cells.*.meets.attendance"]),
    member("How often does somebody try to call a special meeting?", "somebody tries to call a special meeting {}", ["rarely", "for every request"], &[".special.called"]),
    member("How much work is proposed?", "{} work is proposed", MUCH,
        &["cells.*.work.arrivals", "proposals.*.arrivals"]),
    member("How much money does a request ask for?", "a request asks for {} money", MUCH,
        &["cells.*.work.size*", "proposals.*.size*"]),
    member("How good are the ideas?", "ideas are {}", ["half as good", "twice as good"],
        &["cells.*.work.merit*", "proposals.*.merit*", "adversary.merit*"]),
    member("How risky are the ideas?", "ideas are {}", ["half as risky", "twice as risky"],
        &["cells.*.work.risk*", "proposals.*.risk*", "adversary.risk*"]),
    for_board("How much money is there?", "there is {} money", MUCH,
        &["people.*.pledge*", "cells.*.people.pledge*", "treasury.balance", "treasury.income.amount", "people.*.dues.amount"]),
    member("In how many instalments do people pay?", "people pay in {} instalments", MANY,
        &["people.*.tranches.count", "cells.*.people.tranches.count"]),
    member("How much time lies between instalments?", "instalments lie {} apart", ["half as far", "twice as far"],
        &["people.*.tranches.every", "cells.*.people.tranches.every"]),
    member("How much do people put up with before they leave?", "people put up with {} before they leave", MUCH,
        &["people.*.exit_threshold*", "cells.*.people.exit_threshold*", "people.*.renewal", "cells.*.people.renewal"]),
    member("How much do people gain from their own projects?", "people gain {} from their own projects", MUCH,
        &["people.*.own_benefit", "cells.*.people.own_benefit"]),
    modeller("How far apart is what people want?", "what people want lies {} apart", ["half as far", "twice as far"],
        &["people.*.ideal*", "cells.*.people.ideal*", "people.*.ideal_spread", "cells.*.people.ideal_spread"]),
    modeller("How large is a request that everybody looks at?", "everybody looks at requests that are {}", ["half as large", "twice as large"],
        &["vigilance.materiality"]),
    member("How much do people mind a request that leaves little money?", "people mind {} that a request leaves little money", MUCH,
        &["vigilance.prudence"]),
    modeller("How many requests do people expect to be dishonest?", "people expect {} requests to be dishonest", MANY,
        &["vigilance.suspicion"]),
    member("How often does somebody who sees a theft tell others?", "somebody who sees a theft tells others {}", RATES,
        &["vigilance.candour"]),
    modeller("How often is everybody wrong about the same thing?", "everybody is wrong about the same thing {}", RATES,
        &["vigilance.shared_error"]),
    modeller("How much do losses move people?", "losses move people {}", MUCH,
        &["vigilance.reaction"]),
    modeller("How much does stolen money harm the work?", "stolen money harms the work {}", MUCH,
        &["value.diversion_loss"]),
    member("How far do proposers adapt their work to those who can stop it?", "proposers adapt their work {} to those who can stop it", ["a little", "greatly"],
        &["leverage.accommodation"]),
    member("How much do people heed what others say?", "people heed what others say {}", ["a little", "as much as their own view"],
        &["vigilance.listening"]),
    member("How many speak on a request?", "{} speak on a request", ["only two", "up to six"],
        &["vigilance.voices"]),
    member("How much does criticism improve a revised request?", "criticism improves a revised request {}", ["not at all", "greatly"],
        &["value.repair"]),
    member("How often do people leave the checking to others?", "people {} leave the checking to others", ["never", "often"],
        &["vigilance.diffusion"]),
    modeller("How much do people give way to funders?", "people give way to funders {}", MUCH,
        &["leverage.deference"]),
    member("How much does waiting annoy people?", "waiting annoys people {}", MUCH,
        &["feelings.delay_per_day"]),
    modeller("How much does it count that others have left?", "it counts {} that others have left", MUCH,
        &["feelings.contagion", "feelings.waiting"]),
    modeller("How long do people remember that others have left?", "people remember {} that others have left", DURATIONS,
        &["feelings.memory"]),
    member("How much does it hurt to be overruled?", "being overruled hurts {}", MUCH,
        &["feelings.overruled"]),
    modeller("How fast do people change their minds?", "people change their minds {}", SPEED_ANSWERS,
        &["people.*.omega", "cells.*.people.omega", "value.trust_rate"]),
    modeller("How cautious are people?", "people are {}", ["half as cautious", "twice as cautious"],
        &["people.*.alpha", "people.*.rho", "people.*.tolerance", "cells.*.people.alpha", "cells.*.people.rho", "cells.*.people.tolerance"]),
    member("How much do people care where the organisation is heading?", "people care {} where the organisation is heading", MUCH,
        &["people.*.stake", "cells.*.people.stake", "feelings.distance"]),
    modeller("How far ahead do leaders plan?", "leaders plan {} ahead", DISTANCE_ANSWERS,
        &["leverage.horizon"]),
    modeller("How much attention does an objection draw?", "an objection draws {} attention", MUCH,
        &["value.alarm"]),
    modeller("How clear must a reason be before a judge accepts it?", "judges want reasons that are {}", ["half as clear", "twice as clear"],
        &["value.proof"]),
    modeller("How different from each other do people expect ideas to be?", "people expect ideas to differ {}", MUCH,
        &["value.prior_variance"]),
    member("How fast do teams work?", "teams work {}", SPEED_ANSWERS,
        &["cells.*.skill", "cells.*.motivation.base"]),
    member("How much does it discourage a team when others decide?", "it discourages a team {} when others decide", MUCH,
        &["cells.*.motivation*"]),
    modeller("How much does a team gain from more members?", "a team gains {} from more members", ["less", "more"],
        &["cells.*.returns"]),
    member("How much do people learn in a course?", "people learn {} in a course", MUCH,
        &["changes.*.does.*.trains.gain"]),
    member("How long do people remember a course?", "people remember a course {}", DURATIONS,
        &["changes.*.does.*.trains.half_life"]),
    member("Over how many names does the attacker spread its holding?", "the attacker uses {} names", MANY,
        &["adversary.plan.*.sybil.names"]),
    member("How much does a day of work cost?", "a day of work costs {}", MUCH,
        &["cells.*.day_rate"]),
    modeller("How large is an ordinary piece of work?", "an ordinary piece of work is {}", ["half as large", "twice as large"],
        &["value.reference_cost"]),
    modeller("How fast do teams and their purpose drift apart?", "teams and their purpose drift apart {}", SPEED_ANSWERS,
        &["cells.*.drift", "space.purpose_drift", "space.step_noise"]),
    modeller("How well do others keep a team on course?", "others keep a team on course {}", ["half as well", "twice as well"],
        &["cells.*.pull_back"]),
    modeller("How much does a piece of work change the course?", "a piece of work changes the course {}", MUCH,
        &["space.step_share"]),
    modeller("How far from its purpose does the organisation begin?", "the organisation begins {} from its purpose", DISTANCE_ANSWERS,
        &["space.course*", "space.purpose*"]),
    modeller("About how many things can people disagree?", "people can disagree about {} things", MANY,
        &["space.axes"]),
    member("How long does a theft stay hidden?", "a theft stays hidden {}", DURATIONS,
        &["adversary.discovery"]),
    member("How often does an audit or a check find a theft?", "an audit or a check finds a theft {}", RATES,
        &["audit.finds", "decisions.*.instalments.checked"]),
    member("How often does an inquiry find an accomplice?", "an inquiry finds an accomplice {}", RATES,
        &["sanctions.inquiry"]),
    for_board("How much stolen money is recovered?", "{} stolen money is recovered", MUCH,
        &["sanctions.recover.share"]),
    member("How long does it take to recover stolen money?", "recovering stolen money takes {}", DURATIONS,
        &["sanctions.recover.takes"]),
    member("When do the dishonest begin?", "the dishonest begin {}", ["in half the time", "in twice the time"],
        &["adversary.plan.*.*.from", "adversary.plan.*.*.at"]),
    member("How many votes can the attacker buy?", "the attacker can buy {} votes", MANY,
        &["adversary.plan.*.buy_weight.tokens"]),
    member("How much does a vote cost?", "a vote costs {}", MUCH,
        &["adversary.plan.*.buy_weight.price"]),
    member("How much do people mind losing their say?", "people mind losing their say {}", MUCH,
        &["feelings.say"]),
    member("How much do those who pay mind that a known thief stays?", "those who pay mind {} that a known thief stays", MUCH,
        &["feelings.impunity"]),
    member("How much better do people judge work that has begun?", "people misjudge work that has begun by {} less", SHARE,
        &["vigilance.hindsight"]),
    member("How soon do people answer when they must sign or vote?", "people who must sign or vote take {} to answer", ["half as long", "twice as long"],
        &["vigilance.signs_within"]),
    member("How much better do people judge a request once they have asked about it?", "people who ask about a request misjudge it by {} less", SHARE,
        &["vigilance.second_look"]),
    member("How many answer a written vote, however busy they are?", "{} answer a written vote, however busy they are", SHARE,
        &["people.*.diligence", "cells.*.people.diligence", "bodies.*.elected.diligence"]),
    member("How much do people mind that money serves other aims?", "people mind {} that money serves other aims", MUCH,
        &["feelings.misfit"]),
    member("How closely do teams follow a plan?", "teams follow a plan {}", ["half as closely", "twice as closely"],
        &["proposals.*.aligns_cells"]),
    member("How often do chance events happen?", "chance events happen {}", RATES,
        &["changes.*.chance"]),
    member("How large is a shock?", "a shock is {}", ["half as large", "twice as large"],
        &["changes.*.does.*.loses", "changes.*.does.*.purpose*"]),
    member("How many answer a survey?", "{} answer a survey", SHARE,
        &["changes.*.when.*.unhappy.response"]),
    member("How often do members ask to be inactive?", "members ask to be inactive {}", RATES,
        &["bodies.*.inactive.asks"]),
    member("How soon do inactive members ask to return?", "inactive members ask to return {}", SPEED_ANSWERS,
        &["bodies.*.inactive.returns"]),
    member("How often do members stop paying their dues?", "members stop paying their dues {}", RATES,
        &["people.*.dues.arrears"]),
    member("How long does it take until arrears are paid?", "paying up arrears takes {}", DURATIONS,
        &["people.*.dues.paid_up_after"]),
    member("How many requests are emergencies?", "{} requests are emergencies", MANY,
        &["decisions.*.urgent.share"]),
    member("How often is an optional step taken?", "an optional step is taken {}", RATES,
        &["decisions.*.route.*.optional"]),
    member("How often do newcomers join?", "newcomers join {}", RATES,
        &["people.*.joins", "cells.*.joins"]),
    member("How often do people leave for reasons of their own?", "people leave for reasons of their own {}", RATES,
        &["people.*.turnover", "cells.*.turnover"]),
    member("How long does it take to replace somebody?", "replacing somebody takes {}", DURATIONS,
        &["people.*.replaced_after", "cells.*.replaced_after"]),
    member("How much labour do partners lend?", "partners lend {} labour", MUCH,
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
pub(crate) fn amendments(scenario: &Scenario) -> impl Iterator<Item = &Change> {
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
