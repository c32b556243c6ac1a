//! The sentences of the rule `conviction`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::conviction::Conviction;
use folkmoot_base::text::{Prose, exact_part};

impl Describe for Conviction {
    fn announced(&self, opening: &Opening) -> String {
        format!("{} may support it for as long as it takes", opening.body)
    }

    fn article(&self, article: &Article) -> String {
        format!("support among {} must last, the longer the more is asked for", article.who)
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, weights, .. } = article;
        format!("support must build up among {who}{meeting}{weights}, and a larger sum needs more")
    }

    fn provisions(&self, article: &Article) -> Prose {
        let reach = exact_part(self.reach);
        let scale = exact_part(self.scale);
        Prose::of(format!("{} goes to {} to gather support{}", article.what, article.who, article.meeting))
.and(format!("support builds up: in {} it moves halfway to the share of all votes behind the request", self.half_life))
.and("the request passes once its support is above a bar, which rises with the share of the uncommitted money that it asks for")
.and(format!("it must ask for less than {reach}"))
.and(format!("the bar is {scale} divided by the square of the gap between its share and that limit"))
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it has support enough", "it is stopped", "it lapses"]
    }
}
