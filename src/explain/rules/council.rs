//! The sentences of the rule `council`.

use super::{Article, Describe, Opening, without};
use folkmoot_base::format::verb_ending;
use folkmoot_base::rules::Rule;
use folkmoot_base::rules::council::Council;
use folkmoot_base::text::{Prose, at_least, count, counted, exact_part};

impl Describe for Council {
    fn announced(&self, opening: &Opening) -> String {
        let Opening { body, place, .. } = opening;
        let approvals = count(self.approvals);
        match self.committees {
            None if self.or_share.is_some() => {
                format!("{approvals} of {body}, or fewer during a vacancy, must approve{place}")
            }
            None => format!("{approvals} of {body} must approve{place}"),
            Some(committees) => {
                format!(
                    "{} of {body} must approve{place}, each by {approvals}",
                    counted(committees, "committee")
                )
            }
        }
    }

    fn article(&self, article: &Article) -> String {
        let Article { who, time, .. } = article;
        let approvals = count(self.approvals);
        let approve = match (self.committees, self.approvals) {
            (Some(committees), _) => format!(
                "{} of {who} must approve, each by {approvals}",
                counted(committees, "group")
            ),
            (None, 0) => format!("{who} need not approve"),
            (None, n) if n > 1 && n == article.seats => format!("{who} must all approve"),
            (None, _) => format!("{approvals} of {who} must approve"),
        };

        let vetoes = match self.vetoes {
            None => String::new(),
            Some(0 | 1) => " and none may object".to_owned(),
            Some(vetoes) => format!(" and fewer than {} may object", count(vetoes)),
        };
        let least = self
            .wakes()
            .map_or_else(String::new, |least| format!(", for {} at least", time(least)));
        let or_share = self.or_share.map_or_else(String::new, |share| {
            format!(" (or {} of those in office)", at_least(share, exact_part))
        });

        format!("{approve}{or_share}{vetoes}{least}{}", article.meeting)
    }

    fn blocked_if(&self, article: &Article) -> Option<String> {
        let vetoes = self.vetoes.filter(|_| !article.is_final)?;
        Some(format!("if {} object{}", count(vetoes), verb_ending(vetoes)))
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, some, time, .. } = article;
        let sign = if meeting.is_empty() { "sign".to_owned() } else { format!("approve{meeting}") };
        let approvals = match (self.committees, self.approvals) {
            (Some(n), each) => {
                format!("{} in each of {} of {who} must {sign}", count(each), counted(n, "group"))
            }
            (None, 0) => format!("the request goes to {who}{meeting}, but needs no signature"),
            (None, n) => format!("{} must {sign}", some(n)),
        };

        let Some(n_vetoes) = self.vetoes else { return approvals };
        let objections = counted(n_vetoes.max(1), "objection");
        match self.veto_for.map(time) {
            Some(least) => {
                format!("{approvals}, and for at least {least}, {objections} can stop it")
            }
            None => format!("{approvals}, and {objections} can stop it"),
        }
    }

    fn details(&self, article: &Article) -> Prose {
        let described =
            Council { or_share: None, not_before: None, keeps_approvals: false, ..self.clone() };
        without(self.provisions(article), &described.provisions(article))
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, .. } = article;

        let passes = match (self.committees, self.approvals) {
            (None, 0) => "it needs no approval".to_owned(),
            (None, n) => format!("it passes when {} of them approve{}", count(n), verb_ending(n)),
            (Some(groups), n) => {
                let each = if groups == 1 { "" } else { "each of " };
                format!(
                    "it passes when it has {} within {each}{} of their groups",
                    counted(n, "approval"),
                    count(groups)
                )
            }
        };
        Prose::of(format!("{what} goes to {who}{meeting}"))
            .and(passes)
            .and_any(self.or_share.map(|share| {
                format!(
                    "the approval of {} of those in office is enough too",
                    at_least(share, exact_part)
                )
            }))
            .and_if(self.approvals > 0, "it is refused once too few are left who could approve")
            .and_any(self.vetoes.map(|vetoes| {
                format!("it is refused as soon as it has {} against it", counted(vetoes, "vote"))
            }))
            .and_any(
                self.wakes()
                    .map(|least| format!("it must be open for {} before it can pass", time(least))),
            )
            .and_if(
                self.keeps_approvals,
                "an approval still counts after its member has lost the seat",
            )
            .and_if(
                self.approvals > 0 && !meeting.is_empty(),
                "if the meeting neither approves nor refuses it, it lapses",
            )
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it is approved", "it is refused", "it lapses"]
    }
}
