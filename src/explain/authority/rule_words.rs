//! The rule of a stage in the few words of a cell.

use crate::rule_summary::with_article;
use crate::rules::Article;
use crate::rules::describe;
use folkmoot_base::rules::deadline::Early;
use folkmoot_base::rules::quorum::{Quorum, QuorumBase};
use folkmoot_base::rules::route::{self, Stage};
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Asks, Mechanism};
use folkmoot_base::text::exact_part;
use folkmoot_base::units::StageId;
use folkmoot_engine::scenario::Scenario;

/// Words what a stage of the kind of this name does, without its body: `advises`, or how it
/// decides.
pub fn describe_step(scenario: &Scenario, kind: &str, stage: &Stage) -> String {
    if let Some(kind) = scenario.kinds.iter().find(|it| it.name == kind)
        && let Some(at) = kind.route.iter().position(|it| it.name == stage.name)
        && route::only_advises(&kind.route, StageId::at(at))
    {
        return describe_advice(scenario, stage);
    }
    describe_rule(scenario, stage)
}

/// Words a stage that binds nobody, without its body.
pub(super) fn describe_advice(scenario: &Scenario, stage: &Stage) -> String {
    "advises".to_owned() + &describe_weights_and_terms(scenario, stage)
}

/// Words how a stage decides, without its body: `two thirds, without the proposer`.
pub fn describe_rule(scenario: &Scenario, stage: &Stage) -> String {
    let rule = &stage.mechanism;
    let words = with_article(scenario, stage, ["", ""], &|article| in_few_words(rule, article));
    words + &describe_weights_and_terms(scenario, stage)
}

/// Words how the votes of a stage are weighted, and its conditions, each after a comma.
fn describe_weights_and_terms(scenario: &Scenario, stage: &Stage) -> String {
    let rule = &stage.mechanism;
    let mut words = String::new();
    if rule.counts_weight() && rule.asks() != Asks::Nothing {
        words += match rule.weighting().basis {
            Basis::PerSeat => "",
            Basis::Contribution => ", by money",
            Basis::Tokens => ", weighted votes",
            Basis::Reputation => ", by reputation",
            Basis::Mixed(_) => ", by mixed weights",
        };
    }

    words + &describe_terms(scenario, stage)
}

/// Words the conditions of a stage, each after a comma.
pub(super) fn describe_terms(scenario: &Scenario, stage: &Stage) -> String {
    // Votes are usually taken at meetings, and signatures are not.
    let is_signed = matches!(stage.mechanism, Mechanism::Council(_) | Mechanism::Executive(_));
    let terms = [
        (is_signed && stage.at_meeting && !stage.is_at_same_meeting, ", at a meeting"),
        (stage.recuses_proposer, ", without the proposer"),
        (stage.recuses_beneficiaries, ", without those who benefit"),
        (stage.is_at_same_meeting, ", at the same meeting"),
        (stage.optional.is_some(), ", if asked"),
        (stage.is_skipped_if_urgent, ", unless urgent"),
    ];
    let mut words: String =
        terms.into_iter().filter(|(applies, _)| *applies).map(|(_, term)| term).collect();
    for group in &stage.recused_groups {
        words += &format!(", without the {}", scenario.people(group.idx()));
    }
    words
}

/// Words a rule, with the votes that count towards its quorum, and with its super quorum.
fn in_few_words(rule: &Mechanism, article: &Article) -> String {
    let mut words = describe(rule).in_few_words(article);
    let Mechanism::Vote(vote) = rule else { return words };

    let has_share = vote.quorum.share().is_some_and(|share| share.num > 0);
    if has_share || matches!(vote.quorum, Quorum::ForWeight(_)) {
        words += match vote.quorum.counted() {
            QuorumBase::Cast => "",
            QuorumBase::Yes => " in favour",
            QuorumBase::YesAndAbstain => " in favour or abstaining",
            QuorumBase::YesAndNo => " for or against",
            QuorumBase::No => " against",
        };
    }
    if let Early::Super(share) = vote.early {
        words += &format!(", or at once with {} of all votes", exact_part(share));
    }
    words
}
