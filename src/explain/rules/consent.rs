//! The sentences of the rule `consent`.

use super::{Article, Describe, Opening};
use folkmoot_base::format::verb_ending;
use folkmoot_base::rules::consent::Consent;
use folkmoot_base::text::{Prose, count, counted};

impl Describe for Consent {
    fn blocked_if(&self, article: &Article) -> Option<String> {
        let objections = self.blocked_by.max(1);
        let s = verb_ending(objections);
        let agreed = if self.has_grounds() { " on agreed grounds" } else { "" };
        (!article.is_final && !article.is_own_cell)
            .then(|| format!("if {} object{s}{agreed}", count(objections)))
    }

    fn announced(&self, opening: &Opening) -> String {
        format!("{} must consent{}", opening.body, opening.place)
    }

    fn article(&self, article: &Article) -> String {
        let Article { who, meeting, .. } = article;
        let silent = self.missing.filter(|_| meeting.is_empty());
        let silent = silent.map_or_else(String::new, |missing| {
            format!(", but {} may stay silent", count(missing))
        });

        match self.blocked_by {
            _ if article.is_own_cell => "each team decides for itself".to_owned(),
            _ if !article.is_final => format!("{who} must agree{meeting}{silent}"),
            // Whoever is away from a meeting has no objection there.
            0 | 1 if !meeting.is_empty() => {
                format!("a request passes unless anybody among {who} objects{meeting}")
            }
            many if !meeting.is_empty() => {
                format!("{who} can stop it{meeting}; it takes {}", counted(many, "objection"))
            }
            0 | 1 if self.has_grounds() => {
                format!("{who} can stop it on agreed grounds; one objection is enough")
            }
            0 | 1 => format!("{who} must all agree{silent}"),
            many => format!(
                "{who} must agree{silent}; it takes {} to stop it",
                counted(many, "objection")
            ),
        }
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, .. } = article;
        if self.blocked_by > 1 {
            let objections = counted(self.blocked_by, "objection");
            return format!("{who} must consent{meeting}, and it takes {objections} to refuse");
        }
        if article.seats == 1 || !meeting.is_empty() || self.missing.is_some() {
            return format!("{who} must consent{meeting}");
        }
        format!("{} {who} must consent", article.verb("all of", "everybody in"))
    }

    fn details(&self, _article: &Article) -> Prose {
        let Some(missing) = self.missing else { return Prose::default() };
        Prose::of(format!("all but {} must answer, and more than half in any case", count(missing)))
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, .. } = article;
        let among = if meeting.is_empty() { "them" } else { "those present" };
        let s = verb_ending(self.blocked_by);
        let answers = match self.missing {
            None => "all must answer first: silence is not consent".to_owned(),
            Some(missing) => format!(
                "all but {} must answer first, and more than half in any case",
                count(missing)
            ),
        };
        let goes = Prose::of(format!("{what} goes to {who} for consent{meeting}"));
        if meeting.is_empty() && self.blocked_by == 1 && self.missing.is_none() {
            return goes
                .and("it passes once every member has consented; silence is not consent")
                .and("one objection blocks it");
        }
        goes.and(format!("it passes unless {} of {among} object{s}", count(self.blocked_by)))
            .and_if(meeting.is_empty(), answers)
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it has consent", "it has no consent", "it lapses"]
    }
}
