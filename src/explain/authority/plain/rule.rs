//! The rule of one stage as one sentence, and the details that this sentence leaves out.

use super::{TextRenderer, without};
use crate::rule_summary::with_article;
use crate::rules::Article;
use crate::rules::{self, Describe};
use folkmoot_base::format::verb_ending;
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::optimistic::{Bites, Objections};
use folkmoot_base::rules::quorum::{Quorum, QuorumBase};
use folkmoot_base::rules::route::{Decider, Stage};
use folkmoot_base::rules::weight::{Basis, Weighting};
use folkmoot_base::rules::{Asks, Consent, Council, Mechanism, Optimistic, Vote};
use folkmoot_base::text::{
    Prose, at_least, count, counted, exact_part, is_plural, verb_ending_after,
};
use folkmoot_base::units::Ratio;

/// A rule in words.
pub(super) struct PlainRule {
    /// Who decides and how, without a capital or a full stop.
    pub summary: String,
    pub details: Prose,
}

impl TextRenderer<'_> {
    pub(super) fn who_decides(&self, stage: &Stage) -> String {
        match stage.decider {
            Decider::Body(body) => self.the_body(body),
            Decider::OwnCell | Decider::Nobody => "the proposer's own team".to_owned(),
        }
    }

    pub(super) fn plain_rule(&self, stage: &Stage) -> PlainRule {
        let who = self.who_decides(stage);
        let mut rule = with_article(self.scenario, stage, [&who, ""], &|article| {
            let article = Article {
                meeting: if stage.at_meeting { " at a meeting" } else { "" },
                time: &|length| self.fmt_time(length),
                money: &|amount| self.fmt_money(amount),
                ..*article
            };
            describe(stage, &article)
        });

        if stage.mechanism.counts_weight() && stage.mechanism.asks() != Asks::Nothing {
            let weighting = stage.mechanism.weighting();
            rule.summary += match weighting.basis {
                Basis::PerSeat => "",
                Basis::Contribution => "; votes are weighted by money pledged",
                Basis::Reputation => "; votes are weighted by reputation",
                Basis::Tokens | Basis::Mixed(_) => "; votes are weighted",
            };
            let is_mixed = matches!(weighting.basis, Basis::Mixed(_));
            let basis = if is_mixed { weighting.basis } else { Basis::PerSeat };
            rule.details = rule.details.then(Weighting { basis, ..weighting }.provisions());
        }
        rule
    }
}

fn describe(stage: &Stage, article: &Article) -> PlainRule {
    let Article { who, meeting, .. } = article;
    let s = verb_ending_after(who);
    let rule = &stage.mechanism;

    match rule {
        Mechanism::Vote(vote) => describe_vote(vote, article),
        Mechanism::Council(council) => describe_council(council, article),
        Mechanism::Consent(consent) => describe_consent(consent, article),
        Mechanism::Optimistic(review) => describe_review(review, article),
        Mechanism::Executive(_) => {
            let first = if article.seats == 1 { "" } else { "the first member of " };
            PlainRule {
                summary: format!("{first}{who} must approve{meeting}"),
                details: Prose::default(),
            }
        }
        Mechanism::Timelock(lock) => {
            let mut bare = lock.clone();
            bare.held_by_protest = false;
            bare.retains = None;
            let summary = if lock.delay.0 == 0 {
                "it goes ahead at once".to_owned()
            } else {
                format!("it waits {}", (article.time)(lock.delay))
            };
            PlainRule {
                summary,
                details: without(lock.provisions(article), &bare.provisions(article)),
            }
        }
        // Any other rule has all its provisions as details, so that none is lost.
        _ => PlainRule {
            summary: format!(
                "{who} decide{s}{meeting}: {}",
                rules::describe(rule).in_few_words(article)
            ),
            details: rules::describe(rule).provisions(article),
        },
    }
}

fn describe_vote(vote: &Vote, article: &Article) -> PlainRule {
    let Article { who, meeting, time, votes, .. } = article;
    let above = |share| {
        if share == Ratio::HALF {
            "a majority".to_owned()
        } else {
            format!("more than {}", exact_part(share))
        }
    };
    let majority = match vote.majority {
        Majority::Half => above(Ratio::HALF),
        Majority::Above(share) => above(share),
        Majority::AtLeast(share) if share.num == share.den => "a unanimous vote".to_owned(),
        Majority::AtLeast(share) => exact_part(share) + " of the votes cast",
        Majority::AboveOfCast(share) => above(share) + " of the ballots, abstentions included",
        Majority::AtLeastOfCast(share) => {
            exact_part(share) + " of the ballots, abstentions included"
        }
        Majority::AboveOfAll(share) => above(share) + " of all votes, cast or not",
        Majority::AtLeastOfAll(share) => exact_part(share) + " of all votes, cast or not",
        Majority::Margin(margin) => format!("a lead of more than {}", votes(margin)),
    };
    let period = vote.period.map_or_else(String::new, |it| format!(" within {}", time(it)));
    let s = verb_ending_after(who);
    let mut summary = format!("{who} decide{s}{meeting}{period} by {majority}");

    let must = match vote.quorum.counted() {
        QuorumBase::Cast => "must be cast",
        QuorumBase::Yes => "must be in favour",
        QuorumBase::YesAndAbstain => "must be in favour or abstain",
        QuorumBase::YesAndNo => "must be cast for or against",
        QuorumBase::No => "must be against",
    };
    let is_of_all = vote.approval.is_some()
        || matches!(vote.majority, Majority::AboveOfAll(_) | Majority::AtLeastOfAll(_));
    let mut described = Vote::plain(vote.period, vote.quorum, vote.majority);
    summary += &match vote.quorum {
        Quorum::None if meeting.is_empty() && !is_of_all => ", with no minimum turnout".to_owned(),
        Quorum::None => String::new(),
        Quorum::ForWeight(least) | Quorum::ParticipationWeight(least) => {
            format!("; at least {} {must}", votes(least))
        }
        Quorum::Participation(share)
        | Quorum::For(share)
        | Quorum::ForAndAbstain(share)
        | Quorum::ForAndAgainst(share)
        | Quorum::Against(share) => {
            format!("; {} of all votes {must}", at_least(share, exact_part))
        }
        Quorum::SquareRoot(factor) => {
            format!("; {factor} times the square root of their number must vote")
        }
        Quorum::FollowsTurnout { min, .. } | Quorum::GrowsWithOpposition { min, .. } => {
            // How the share rises is left to the details.
            described.quorum = match vote.quorum.counted() {
                QuorumBase::Yes => Quorum::For(min),
                QuorumBase::YesAndNo => Quorum::ForAndAgainst(min),
                _ => Quorum::Participation(min),
            };
            format!("; a varying share of all votes, {}, {must}", at_least(min, exact_part))
        }
    };
    PlainRule {
        summary,
        details: without(vote.provisions(article), &described.provisions(article)),
    }
}

/// Words a number of members: `two of the partners`, `two members of the board`.
fn some_of(n: u32, who: &str) -> String {
    let some = if is_plural(who) { count(n) } else { counted(n, "member") };
    format!("{some} of {who}")
}

fn describe_council(council: &Council, article: &Article) -> PlainRule {
    let Article { who, meeting, .. } = article;
    let n = count(council.approvals);
    let summary = match (council.committees, council.approvals) {
        (Some(groups), _) => {
            format!("{n} in each of {} groups of {who} must approve{meeting}", count(groups))
        }
        (None, 0) => format!("it goes to {who}{meeting}, but needs no approval"),
        (None, 1) if article.seats == 1 => format!("{who} must approve{meeting}"),
        (None, _) => format!("{} must approve{meeting}", some_of(council.approvals, who)),
    };

    let vetoes =
        council.vetoes.map_or_else(String::new, |n| format!("; {} can block it", count(n.max(1))));

    let described = Council {
        or_share: None,
        not_before: None,
        veto_for: None,
        keeps_approvals: false,
        ..council.clone()
    };
    PlainRule {
        summary: summary + &vetoes,
        details: without(council.provisions(article), &described.provisions(article)),
    }
}

fn describe_consent(consent: &Consent, article: &Article) -> PlainRule {
    let Article { who, meeting, .. } = article;
    let blocks = match consent.blocked_by {
        0 | 1 if article.seats == 1 => String::new(),
        0 | 1 => "; any one member can block".to_owned(),
        n => format!("; any {} members can block", count(n)),
    };
    let missing = consent
        .missing
        .map(|n| format!("all but {} must answer, and more than half in any case", count(n)));
    PlainRule {
        summary: format!("{who} must agree{meeting}{blocks}"),
        details: Prose::default().and_any(missing),
    }
}

fn describe_review(review: &Optimistic, article: &Article) -> PlainRule {
    let Article { who, meeting, time, votes, .. } = article;
    let holders = |amount: String| format!("members of {who} with {amount} object");
    let enough = match &review.objections {
        Objections::Seats(1) if article.seats == 1 => {
            format!("{who} object{}", verb_ending_after(who))
        }
        Objections::Seats(n) => format!("{} object{}", some_of(*n, who), verb_ending(*n)),
        Objections::Weight(share) => holders(at_least(*share, exact_part) + " of all votes"),
        Objections::WeightAbove(share) => {
            holders(format!("more than {} of all votes", exact_part(*share)))
        }
        Objections::Votes(weight) => holders(votes(*weight)),
        Objections::Groups(_) => format!("enough groups of {who} object"),
    };

    let details = if matches!(review.objections, Objections::Groups(_)) {
        review.provisions(article)
    } else {
        Prose::default()
            .and_if(review.bites == Bites::AtEnd, "objections are counted only when the time is up")
    };

    PlainRule {
        summary: format!("it passes unless {enough}{meeting} within {}", time(review.window)),
        details,
    }
}
