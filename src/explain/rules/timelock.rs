//! The sentences of the rule `timelock`.

use super::{Article, Describe, Opening, without};
use folkmoot_base::rules::Rule;
use folkmoot_base::rules::timelock::{Retains, Timelock};
use folkmoot_base::text::{Prose, exact_part};

impl Describe for Timelock {
    fn announced(&self, opening: &Opening) -> String {
        format!("it waits{}", opening.until)
    }

    fn article(&self, article: &Article) -> String {
        let protest = if self.held_by_protest { ", or longer while members protest" } else { "" };
        let retains = if self.retains.is_some() { "; it lapses if too many leave" } else { "" };
        format!("it waits {}{protest}{retains}", (article.time)(self.delay))
    }

    fn sentence(&self, article: &Article) -> String {
        if self.delay.0 == 0 {
            return "the request goes ahead at once".to_owned();
        }
        format!("the request waits {}", (article.time)(self.delay))
    }

    fn details(&self, article: &Article) -> Prose {
        let described = Timelock { held_by_protest: false, retains: None, ..self.clone() };
        without(self.provisions(article), &described.provisions(article))
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, time, .. } = article;
        let retains = |retains: &Retains| {
            let share = exact_part(retains.share);
            let too_little =
                if retains.share.strictly_above().is_some() { "no" } else { "less than" };
            Prose::of(format!(
                "it lapses if departures from among {who} leave {too_little} {share} of their votes"
            ))
            .then(self.weighting().provisions())
        };
        Prose::of(format!("{what} waits {}", time(self.delay)))
            .and_if(
                self.held_by_protest,
                "it waits longer while a protest or a joint departure holds decisions back",
            )
            .then(self.retains.as_ref().map(retains))
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it goes on", "it is stopped", "it lapses"]
    }
}
