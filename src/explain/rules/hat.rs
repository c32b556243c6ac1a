//! The sentences of the rule `hat`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::hat::Hat;
use folkmoot_base::text::Prose;

impl Describe for Hat {
    fn announced(&self, opening: &Opening) -> String {
        format!("{} may approve of it at any time", opening.body)
    }

    fn article(&self, article: &Article) -> String {
        format!("{} must prefer it to what is in force", article.who)
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, weights, .. } = article;
        format!("{who} must prefer the request to the decision in force{meeting}{weights}")
    }

    fn provisions(&self, article: &Article) -> Prose {
        Prose::of(format!("{} goes to {}{}", article.what, article.who, article.meeting))
            .and("it passes as soon as it has more votes than the decision in force, and takes its place")
            .and("whoever backs it stops backing the decision in force")
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it takes the place of what was in force", "it is stopped", "it lapses"]
    }
}
