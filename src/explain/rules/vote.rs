//! The sentences of the rule `vote`.

use super::{Article, Describe, Opening, without};
use folkmoot_base::rules::Rule;
use folkmoot_base::rules::confirmation::Confirmation;
use folkmoot_base::rules::deadline::{Early, Late};
use folkmoot_base::rules::majority::{Majority, margin_provisions};
use folkmoot_base::rules::quorum::{Quorum, QuorumBase};
use folkmoot_base::rules::veto::Veto;
use folkmoot_base::rules::vote::{Ballots, Vote};
use folkmoot_base::text::{Prose, at_least, exact_part, part};
use folkmoot_base::units::Ratio;

impl Describe for Vote {
    fn announced(&self, opening: &Opening) -> String {
        format!("a vote of {}{}{}", opening.body, opening.place, opening.until)
    }

    /// Describes the vote in one sentence.
    fn article(&self, article: &Article) -> String {
        let period = self.period.map_or_else(
            || article.meeting.to_owned(),
            |period| format!(" for {}", (article.time)(period)),
        );
        format!(
            "{} vote{}{period}{}",
            article.who,
            article.on,
            describe_requirements(self, article)
        )
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, time, weights, .. } = article;

        // A vote is taken at a meeting, unless it has a period.
        let when = match self.period {
            Some(period) => format!("{meeting} within {}", time(period)),
            None if meeting.is_empty() => " in writing".to_owned(),
            None => String::new(),
        };
        let majority = describe_majority(self.majority, article);
        let quorum = describe_quorum(self, article);
        let veto = if self.veto.is_some() { "; enough vetoes defeat any majority" } else { "" };
        format!("{who} must approve {majority}{when}{weights}{quorum}{veto}")
    }

    fn details(&self, article: &Article) -> Prose {
        let quorum = match self.quorum {
            // The sentence has the least share of a quorum that varies, and not how it rises.
            Quorum::FollowsTurnout { min, .. } | Quorum::GrowsWithOpposition { min, .. } => {
                match self.quorum.counted() {
                    QuorumBase::Yes => Quorum::For(min),
                    QuorumBase::YesAndNo => Quorum::ForAndAgainst(min),
                    _ => Quorum::Participation(min),
                }
            }
            fixed => fixed,
        };
        let described = Vote::plain(self.period, quorum, self.majority);
        without(self.provisions(article), &described.provisions(article))
    }

    /// Describes every setting of the vote.
    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, .. } = article;
        let within = if meeting.is_empty() { "for" } else { "within" };
        let period =
            self.period.map_or_else(String::new, |period| format!(" {within} {}", time(period)));
        Prose::of(format!("{what} goes to a vote of {who}{meeting}{period}"))
        .then(match (&self.casting_vote, self.majority) {
            (Some(_), _) => Prose::of("it passes with more votes for than against; a tie goes the way that the chair voted"),
            (None, Majority::Margin(margin)) => margin_provisions(&(article.votes)(margin)),
            (None, majority) => majority.provisions(),
        })
        .and_any(self.approval.map(|share| format!("besides, {} of all votes must be in favour", at_least(share, exact_part))))
        // How many must come to a meeting is its body's to say.
        .then((meeting.is_empty() || self.quorum != Quorum::None).then(|| self.quorum.provisions(self.rounding, article.votes)))
        .and_any(self.veto.map(Veto::describe_rule))
        .then(Confirmation::of(self).map(|confirmation| confirmation.provisions(time)))
        .and_any(self.effective_early().provision())
        .and_any(self.late.provision(time))
        .and_if(self.asks_again(), "a ballot may be changed until the vote ends")
        .then(self.delegation.map(|passing| passing.provisions()))
        .and_if(self.delegation.is_some() && self.effective_early() != Early::Never, "delegated votes end no vote early")
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it passes", "it is voted down", "it lapses for want of votes"]
    }

    fn lapses_as(&self) -> &'static str {
        match self.quorum.counted() {
            _ if self.quorum == Quorum::None => "nobody votes",
            QuorumBase::Yes | QuorumBase::YesAndAbstain => "too few vote in favour",
            QuorumBase::Cast | QuorumBase::YesAndNo | QuorumBase::No => "too few vote",
        }
    }

    fn remarks(&self) -> Vec<&'static str> {
        let quorum = match (self.quorum, self.quorum.counted()) {
            (Quorum::None, _) => None,
            (Quorum::FollowsTurnout { .. }, _) => {
                Some("its quorum stands as after a usual turnout of one half")
            }
            (_, QuorumBase::Cast | QuorumBase::YesAndNo) => {
                Some("everybody votes, so that its quorum is no hurdle")
            }
            (_, QuorumBase::Yes | QuorumBase::YesAndAbstain | QuorumBase::No) => {
                Some("its quorum is part of what carries")
            }
        };
        let veto = self.veto.map(|_| "every vote against is a veto");
        [quorum, veto, self.falling.map(|_| "its thresholds are at their final level")]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// Words a majority, to follow "must approve".
fn describe_majority(majority: Majority, article: &Article) -> String {
    let above = |share| format!("with more than {}", exact_part(share));
    let at_least = |share| format!("with {}", at_least(share, exact_part));
    match majority {
        Majority::Half | Majority::Above(Ratio::HALF) => "by majority vote".to_owned(),
        Majority::Above(share) => above(share) + " of the votes cast",
        Majority::AtLeast(share) if share.num == share.den => "with no vote against".to_owned(),
        Majority::AtLeast(share) => at_least(share) + " of the votes cast",
        Majority::AboveOfCast(share) => {
            above(share) + " of the ballots (an abstention counts against)"
        }
        Majority::AtLeastOfCast(share) => {
            at_least(share) + " of the ballots (an abstention counts against)"
        }
        Majority::AboveOfAll(share) => {
            above(share) + " of all votes (a missing vote counts against)"
        }
        Majority::AtLeastOfAll(share) => {
            at_least(share) + " of all votes (a missing vote counts against)"
        }
        Majority::Margin(margin) => format!("with a lead of more than {}", (article.votes)(margin)),
    }
}

/// Words the quorum of a vote, with the mark that joins it to the sentence; empty at a meeting,
/// whose quorum is that of its body.
fn describe_quorum(vote: &Vote, article: &Article) -> String {
    let must = match vote.quorum.counted() {
        QuorumBase::Cast => "must be cast",
        QuorumBase::Yes => "must be in favour",
        QuorumBase::YesAndAbstain => "must be in favour or abstain",
        QuorumBase::YesAndNo => "must be cast for or against",
        QuorumBase::No => "must be against",
    };
    let is_of_all = vote.approval.is_some()
        || matches!(vote.majority, Majority::AboveOfAll(_) | Majority::AtLeastOfAll(_));

    match vote.quorum {
        Quorum::None if article.meeting.is_empty() && !is_of_all => ", however few vote".to_owned(),
        Quorum::None => String::new(),
        Quorum::ForWeight(least) | Quorum::ParticipationWeight(least) => {
            format!("; at least {} {must}", (article.votes)(least))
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
            format!("; a varying share of all votes, {}, {must}", at_least(min, exact_part))
        }
    }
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
