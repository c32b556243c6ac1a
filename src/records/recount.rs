//! Counts a record again, under the rule in force and under another, as if everybody had voted as
//! they did.

use crate::amount::Amount;
use crate::ballot::Choice;
use crate::count::{Counter, Terms};
use crate::outcomes::{Checked, describe_one_sided};
use crate::polls::{PollResult, Tie, describe_rule, describe_rule_briefly, n_cut_ballots};
use crate::record::{LeftOut, Outcome, PollTerms, Proposal, Record};
use crate::rule::Rules;
use folkmoot_base::rules::turnout::next_usual;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Ratio;
use folkmoot_engine::scenario::Problems;
use serde::Serialize;

/// The result of `folkmoot recount`. Each pair holds the rule in force, then the other rule.
#[derive(Clone, Debug, Serialize)]
pub struct Recount {
    /// Both rules in words.
    pub rules: [String; 2],
    /// A one-line description of each rule.
    #[serde(skip)]
    pub brief_rules: [String; 2],
    /// The proposals that were not counted.
    pub left_out: LeftOut,
    /// How the rule in force agrees with the outcomes of the decisions that were counted.
    pub reproduction: Reproduction,
    /// How the rule in force agrees with the outcomes of the decisions that were left out as
    /// incomplete.
    pub reproduction_of_incomplete: Reproduction,
    /// The number of decisions that pass under each rule.
    pub passed: [usize; 2],
    /// The decisions between yes and no, in the order of their opening.
    pub decisions: Vec<Decision>,
    /// The choices among options.
    pub polls: Vec<Poll>,
    /// The voters who were decisive at least once, the most often first.
    pub decisive: Vec<DecisiveVoter>,
    /// A caution that agreement with the recorded outcomes does not confirm the rule in force;
    /// given if those outcomes are all alike.
    pub caution: Option<String>,
}

/// How a rule agrees with the recorded outcomes.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Reproduction {
    /// The number of decisions with a recorded outcome, plus polls with recorded winners.
    pub stated: usize,
    /// The ids of the proposals for which the rule gives another result than the record.
    pub differing: Vec<String>,
}

impl Reproduction {
    /// Counts a proposal, if the record states a result for the rule to agree with.
    fn add(&mut self, proposal: &Proposal, agrees: Option<bool>) {
        self.stated += usize::from(agrees.is_some());
        self.differing.extend((agrees == Some(false)).then(|| proposal.id.clone()));
    }
}

/// One decision between yes and no.
#[derive(Clone, Debug, Serialize)]
pub struct Decision {
    /// The proposal's id.
    pub proposal: String,
    /// When the vote opened, if that is known.
    pub opens: Option<String>,
    /// The outcome that the record states, if any.
    pub recorded: Option<Outcome>,
    /// Whether its ballots add up to the stated totals.
    pub is_complete: bool,
    /// The numbers of ballots for yes, no and abstain.
    pub ballots: [u32; 3],
    /// The count under the rule in force, and under the other rule.
    pub counts: [Counted; 2],
    /// Why the outcomes differ; `None` if they do not.
    pub changed_by: Option<Cause>,
}

/// The count and the outcome of one yes-or-no decision under one rule.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Counted {
    /// The weight in favour, as the rule's majority counts it.
    pub yes: Amount,
    /// The weight against.
    pub no: Amount,
    /// The weight that abstained.
    pub abstain: Amount,
    /// The votes that count towards the quorum, as a multiple of it; of several, the one furthest
    /// from being met. `None` without any.
    pub quorum_reached: Option<f64>,
    /// Whether the proposal meets `quorum`, `threshold` and `approval`, and is not rejected.
    pub meets_quorum: bool,
    /// Whether the proposal has the `majority` that the rule requires.
    pub has_majority: bool,
    /// Whether the proposal both meets its quorum and has its majority.
    pub passes: bool,
    /// Whether the outcome depends on digits beyond the eighteenth significant one.
    pub depends_on_rounding: bool,
    /// The votes against, as a multiple of the rejection quorum. `None` without one, or if it is
    /// zero.
    pub rejection_reached: Option<f64>,
    /// Whether the votes against exceed the rejection quorum.
    pub is_rejected: bool,
}

/// Why a decision changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// The proposal has its majority under both rules, but its quorum under only one.
    Quorum,
    /// The proposal has its majority under only one rule, whatever its quorum.
    Majority,
}

/// A poll, counted under both rules. Its options are numbered from 1.
#[derive(Clone, Debug, Serialize)]
pub struct Poll {
    /// The proposal's id.
    pub proposal: String,
    /// The labels of its options.
    pub options: Vec<String>,
    /// The number of ballots cast.
    pub ballots: usize,
    /// Under each rule, each option with its score, the highest first.
    pub scores: [Vec<(u32, Amount)>; 2],
    /// Under each rule, the options that are elected or funded, or else those with the highest
    /// score.
    pub leaders: [Vec<u32>; 2],
    /// Whether the other rule changes the result: no option leads under both rules or, with several
    /// winners, any of them differs. A lead that becomes a tie shows in `ties`.
    pub is_changed: bool,
    /// Under each rule, whether the poll fills several seats or shares out a budget. If not,
    /// several leaders are a tie.
    pub has_several_winners: [bool; 2],
    /// The winners in the record, if that states them.
    pub recorded: Vec<u32>,
    /// Under each rule, the ties that the count met.
    pub ties: [Vec<Tie>; 2],
    /// Under each rule, the seats that nobody fills.
    pub empty_seats: [u32; 2],
    /// Under each rule, the ballots that counted only up to a rank that they give to several
    /// options.
    pub cut_ballots: [usize; 2],
}

/// A voter without whose ballot some decisions would have had the other outcome.
#[derive(Clone, Debug, Serialize)]
pub struct DecisiveVoter {
    /// The name or address.
    pub voter: String,
    /// The number of decisions that the voter took part in.
    pub ballots: usize,
    /// The number of decisions in which the voter was decisive, under each rule.
    pub decisive: [usize; 2],
}

/// Counts the decided proposals under the rule in force and under `other`, or under the first twice
/// if there is no other. `with_incomplete` includes those whose ballots do not add up to the stated
/// totals.
///
/// # Errors
/// When a rule needs something that the record does not have, and when no proposal can be counted.
pub fn recount(
    record: &Record,
    other: Option<&Rules>,
    with_incomplete: bool,
) -> Result<Recount, Problems> {
    let rules = [&record.rules, other.unwrap_or(&record.rules)];
    let counters = [Counter::new(rules[0], record)?, Counter::new(rules[1], record)?];

    let mut decisions = Vec::new();
    let mut polls = Vec::new();
    let mut usual_turnout = [Ratio::HALF; 2];
    let mut reproduction = Reproduction::default();
    let mut reproduction_of_incomplete = Reproduction::default();
    let mut voters = vec![(0, [0; 2]); record.voters.len()];
    for proposal in record.decided(true).0 {
        let is_counted = with_incomplete || proposal.is_complete();
        let terms = |at: usize| {
            counters[at]
                .terms(proposal)
                .map(|terms| Terms { usual_turnout: usual_turnout[at], ..terms })
        };

        if proposal.is_poll {
            if is_counted {
                let in_force = counters[0].count_poll(proposal, &terms(0)?)?;
                let new = if other.is_some() {
                    counters[1].count_poll(proposal, &terms(1)?)?
                } else {
                    in_force.clone()
                };
                let stated = Some(&proposal.stated_winners).filter(|winners| !winners.is_empty());
                reproduction.add(
                    proposal,
                    stated.map(|winners| in_force.1.agrees_with(winners, &in_force.0)),
                );
                polls.push(compare_poll(proposal, [in_force, new]));
            }
            continue;
        }

        let terms = [terms(0)?, terms(usize::from(is_counted))?];
        let decision = count_decision(proposal, &terms);
        let agrees = proposal
            .outcome
            .map(|outcome| (outcome == Outcome::Passed) == decision.counts[0].passes);
        let reproduction =
            if is_counted { &mut reproduction } else { &mut reproduction_of_incomplete };
        reproduction.add(proposal, agrees);

        if is_counted {
            count_decisive(proposal, &terms, &mut voters);
            usual_turnout = terms.map(|terms| {
                next_usual(terms.usual_turnout, terms.turnout(&terms.tally(&proposal.ballots)))
            });
            decisions.push(decision);
        }
    }

    let left_out = record.decided(with_incomplete).1;
    if decisions.is_empty() && polls.is_empty() {
        let LeftOut { open, cancelled, incomplete, unsupported, .. } = left_out;
        let found = format!(
            "none: {open} are open, {cancelled} cancelled, {incomplete} incomplete and {unsupported} of a kind that cannot be counted"
        );
        let hint = "`--incomplete` counts proposals whose ballots do not add up to the stated totals; problems.csv lists all";
        return Err(crate::invalid(&record.name, "a decided proposal", &found, hint));
    }

    let decisive =
        record.voters.iter().zip(voters).filter(|(_, (_, decisive))| *decisive != [0; 2]);
    let mut decisive: Vec<_> = decisive
        .map(|(voter, (ballots, decisive))| DecisiveVoter {
            voter: voter.clone(),
            ballots,
            decisive,
        })
        .collect();
    let rank = |voter: &DecisiveVoter| std::cmp::Reverse(voter.decisive[0].max(voter.decisive[1]));
    decisive.stable_sort_by(|one, other| (rank(one), &one.voter).cmp(&(rank(other), &other.voter)));

    let checked = decisions.iter().map(|it| Checked {
        recorded: it.recorded,
        passes: it.counts[0].passes,
        yes: it.counts[0].yes,
    });
    let caution = describe_one_sided(&checked.collect::<Vec<_>>());
    let passed =
        [0, 1].map(|rule| decisions.iter().filter(|decision| decision.counts[rule].passes).count());

    Ok(Recount {
        rules: rules.map(|rules| describe_rule(rules, record)),
        brief_rules: rules.map(|rules| describe_rule_briefly(rules, record)),
        left_out,
        reproduction,
        reproduction_of_incomplete,
        passed,
        decisions,
        polls,
        decisive,
        caution,
    })
}

fn count_decision(proposal: &Proposal, terms: &[Terms; 2]) -> Decision {
    let tallies = terms.map(|terms| terms.tally(&proposal.ballots));
    let counts = [0, 1].map(|rule| {
        let terms = &terms[rule];
        let tally = &tallies[rule];
        let verdict = terms.verdict(tally);
        let [yes, no, abstain] = tally.adjusted();
        Counted {
            yes,
            no,
            abstain,
            quorum_reached: terms.quorum_reached(tally),
            meets_quorum: verdict.meets_quorum,
            has_majority: verdict.has_majority,
            passes: verdict.passes(),
            depends_on_rounding: terms.depends_on_rounding(tally),
            rejection_reached: terms.rejection_reached(tally),
            is_rejected: terms.is_rejected(tally),
        }
    });

    let cause = if counts[0].has_majority == counts[1].has_majority {
        Cause::Quorum
    } else {
        Cause::Majority
    };

    Decision {
        proposal: proposal.id.clone(),
        opens: proposal.opens.map(|opens| opens.to_string()),
        recorded: proposal.outcome,
        is_complete: proposal.is_complete(),
        ballots: tallies[0].heads,
        counts,
        changed_by: (counts[0].passes != counts[1].passes).then_some(cause),
    }
}

/// Adds to each voter's number of ballots, and of decisions that would have had the other outcome
/// without the ballot.
fn count_decisive(proposal: &Proposal, terms: &[Terms; 2], voters: &mut [(usize, [usize; 2])]) {
    let cast = || proposal.ballots.iter().filter(|ballot| ballot.choice != Choice::Unknown);
    cast().for_each(|ballot| voters[ballot.voter as usize].0 += 1);
    for (rule, terms) in terms.iter().enumerate() {
        let tally = terms.tally(&proposal.ballots);
        let passes = terms.verdict(&tally).passes();
        for ballot in cast() {
            let without = tally.change_by(&ballot.choice, terms.weights(ballot), false);
            voters[ballot.voter as usize].1[rule] +=
                usize::from(terms.verdict(&without).passes() != passes);
        }
    }
}

fn compare_poll(proposal: &Proposal, counts: [(PollTerms, PollResult); 2]) -> Poll {
    let has_several_winners = counts.each_ref().map(|(terms, _)| terms.has_several_winners());
    let empty_seats = counts.each_ref().map(|(terms, result)| {
        let seats = terms.seats.filter(|_| terms.budget.is_none());
        seats.unwrap_or(0).saturating_sub(result.winners.len() as u32)
    });
    let cut_ballots = counts.each_ref().map(|(terms, _)| n_cut_ballots(proposal, terms));
    let [(_, in_force), (_, new)] = counts;
    let n_shared = in_force.winners.iter().filter(|option| new.winners.contains(option)).count();
    let is_same = n_shared == in_force.winners.len() && n_shared == new.winners.len();
    Poll {
        proposal: proposal.id.clone(),
        options: proposal.options.clone(),
        ballots: proposal.ballots.len(),
        is_changed: !is_same && (n_shared == 0 || has_several_winners != [false; 2]),
        scores: [in_force.scores, new.scores],
        leaders: [in_force.winners, new.winners],
        has_several_winners,
        recorded: proposal.stated_winners.clone(),
        ties: [in_force.ties, new.ties],
        empty_seats,
        cut_ballots,
    }
}
