//! The sentences of the rule `vote`.

use super::{Article, Describe, Opening};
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

    /// Words the majority, the period and the quorum: `two thirds within 7 days, quorum 20 %`.
    fn in_few_words(&self, article: &Article) -> String {
        let above = |share: Ratio| {
            if share == Ratio::HALF {
                "majority".to_owned()
            } else {
                format!("more than {}", part(share))
            }
        };
        let mut words = match self.majority {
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

        words.extend(self.period.map(|period| format!(" within {}", (article.time)(period))));
        words.extend(match self.quorum {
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
