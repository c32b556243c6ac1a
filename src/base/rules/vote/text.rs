//! Describes a voting rule in text.

use super::{Ballots, Vote};
use crate::rules::confirmation::Confirmation;
use crate::rules::deadline::{Early, Late};
use crate::rules::majority::{Majority, margin_provisions};
use crate::rules::quorum::Quorum;
use crate::rules::veto::Veto;
use crate::rules::{Article, Rule};
use crate::text::{Prose, at_least, exact_part, part};
use crate::units::Ratio;

/// Describes the vote in one sentence.
pub(crate) fn article(vote: &Vote, article: &Article) -> String {
    let period = vote.period.map_or_else(
        || article.meeting.to_owned(),
        |period| format!(" for {}", (article.time)(period)),
    );
    format!("{} vote{}{period}{}", article.who, article.on, describe_requirements(vote, article))
}

/// Words the majority, the period and the quorum: `two thirds within 7 days, quorum 20 %`.
pub(crate) fn in_few_words(vote: &Vote, article: &Article) -> String {
    let above = |share: Ratio| {
        if share == Ratio::HALF {
            "majority".to_owned()
        } else {
            format!("more than {}", part(share))
        }
    };
    let mut words = match vote.majority {
        Majority::Half => "majority".to_owned(),
        Majority::Above(share) => above(share),
        Majority::AtLeast(share) if share.num == share.den => "no vote against".to_owned(),
        Majority::AtLeast(share) => part(share) + " of those voting",
        Majority::AboveOfCast(share) => above(share) + " of the ballots",
        Majority::AtLeastOfCast(share) => part(share) + " of the ballots",
        Majority::AboveOfAll(share) => above(share) + " of all",
        Majority::AtLeastOfAll(share) => part(share) + " of all",
        Majority::Margin(margin) => format!("a lead of more than {}", (article.votes)(margin)),
    };

    words.extend(vote.period.map(|period| format!(" within {}", (article.time)(period))));
    words.extend(match vote.quorum {
        Quorum::None => None,
        Quorum::ForWeight(weight) | Quorum::ParticipationWeight(weight) => {
            Some(format!(", quorum {}", (article.votes)(weight)))
        }
        quorum => match quorum.share() {
            Some(share) if share.num == 0 => None,
            Some(share) => Some(format!(", quorum {}", part(share))),
            None => Some(", a quorum that varies".to_owned()),
        },
    });
    words
}

/// Describes every setting of the vote.
pub(crate) fn provisions(vote: &Vote, article: &Article) -> Prose {
    let Article { what, who, meeting, time, .. } = article;
    let within = if meeting.is_empty() { "for" } else { "within" };
    let period =
        vote.period.map_or_else(String::new, |period| format!(" {within} {}", time(period)));
    Prose::of(format!("{what} goes to a vote of {who}{meeting}{period}"))
        .then(match (&vote.casting_vote, vote.majority) {
            (Some(_), _) => Prose::of("it passes with more votes for than against; a tie goes the way that the chair voted"),
            (None, Majority::Margin(margin)) => margin_provisions(&(article.votes)(margin)),
            (None, majority) => majority.provisions(),
        })
        .and_any(vote.approval.map(|share| format!("besides, {} of all votes must be in favour", at_least(share, exact_part))))
        // How many must come to a meeting is its body's to say.
        .then((meeting.is_empty() || vote.quorum != Quorum::None).then(|| vote.quorum.provisions(vote.rounding, article.votes)))
        .and_any(vote.veto.map(Veto::describe_rule))
        .then(Confirmation::of(vote).map(|confirmation| confirmation.provisions(time)))
        .and_any(vote.effective_early().provision())
        .and_any(vote.late.provision(time))
        .and_if(vote.asks_again(), "a ballot may be changed until the vote ends")
        .then(vote.delegation.map(|passing| passing.provisions()))
        .and_if(vote.delegation.is_some() && vote.effective_early() != Early::Never, "delegated votes end no vote early")
}

/// Describes the majority (unless it is a simple one), the quorum and any further conditions.
fn describe_requirements(vote: &Vote, article: &Article) -> String {
    let majority = match vote.majority {
        Majority::Margin(margin) => {
            Some(format!("yes must lead by more than {}", (article.votes)(margin)))
        }
        majority => majority.told(),
    };
    let quorum = vote.quorum.told(majority.is_none(), article.votes);
    let approval =
        vote.approval.map(|share| format!("{} of all must say yes", at_least(share, part)));
    let needs: Vec<String> = majority.into_iter().chain(quorum).chain(approval).collect();
    let needs = if needs.is_empty() { String::new() } else { format!("; {}", needs.join(" and ")) };

    // A vote that is over sooner, or later, changes how long people wait.
    let early = vote.effective_early().told();
    let late = if vote.late == Late::Never { "" } else { "; it may last longer" };
    let silent = if vote.delegation.is_some() { "; delegates vote for the silent" } else { "" };
    let again =
        if vote.ballots == Ballots::Replace { "; ballots may be changed until then" } else { "" };
    let veto = vote.veto.map_or_else(String::new, |veto| {
        format!("; {} of the ballots can veto it", veto.describe_threshold())
    });
    let falling = if vote.falling.is_some() { "; the thresholds start higher" } else { "" };
    let confirm = vote.confirm.map_or_else(String::new, |time| {
        format!("; it passes after leading for {}", (article.time)(time))
    });
    let tie = if vote.casting_vote.is_some() { "; the chair decides a tie" } else { "" };

    format!("{needs}{tie}{veto}{falling}{confirm}{early}{late}{again}{silent}")
}
