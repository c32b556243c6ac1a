//! The sentences of the rule `executive`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::executive::Executive;
use folkmoot_base::text::Prose;

impl Describe for Executive {
    fn announced(&self, opening: &Opening) -> String {
        format!("one member of {} decides{}", opening.body, opening.place)
    }

    fn article(&self, article: &Article) -> String {
        let one = if article.seats == 1 { "" } else { "one of " };
        format!("{one}{} decides alone", article.who)
    }

    fn sentence(&self, article: &Article) -> String {
        let first = if article.seats == 1 { "" } else { "the first member of " };
        format!("{first}{} must approve{}", article.who, article.meeting)
    }

    fn details(&self, _article: &Article) -> Prose {
        Prose::default()
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, .. } = article;
        let first = if article.seats == 1 { "" } else { "whoever holds the first seat among " };
        Prose::of(format!("{what} goes to {first}{who}, to be approved or refused{meeting}"))
            .and("it lapses if that member abstains")
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it is approved", "it is refused", "it lapses"]
    }
}
