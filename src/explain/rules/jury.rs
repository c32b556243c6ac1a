//! The sentences of the rule `jury`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::dispute::jury::Jury;
use folkmoot_base::text::{Prose, count, counted};

impl Describe for Jury {
    fn announced(&self, opening: &Opening) -> String {
        format!(
            "{} are drawn from {} to rule on it{}",
            count(self.jurors),
            opening.body,
            opening.until
        )
    }

    fn article(&self, article: &Article) -> String {
        let appeals =
            if self.appeals > 0 { "; whoever loses may appeal to a larger one" } else { "" };
        format!("a jury of {} drawn from {} decides{appeals}", count(self.jurors), article.who)
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, weights, .. } = article;
        let jurors = count(self.jurors);
        let appeal = if self.appeals > 0 { "; the losing side may appeal" } else { "" };
        format!(
            "a jury of {jurors}, drawn by lot from {who}{weights}, must approve{meeting}{appeal}"
        )
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, money, .. } = article;
        let appeals =
            Prose::of("the losing side may appeal to a new jury of twice the size plus one")
                .and(format!("there may be at most {}", counted(self.appeals.into(), "appeal")))
                .and_if(
                    self.appeal_takes.0 > 0,
                    format!("an appeal is heard after {}", time(self.appeal_takes)),
                );
        let payer =
            if self.appeals > 0 { "the proposer, or whoever appeals," } else { "the proposer" };

        Prose::of(format!(
            "{what} goes to a jury of {}, drawn by lot from {who}",
            count(self.jurors)
        ))
        .and(format!("the jury has {} to rule{meeting}", time(self.period)))
        .and("the request passes if more jurors are for it than against; on a tie it lapses")
        .then((self.appeals > 0).then_some(appeals))
        .and_if(self.fee.0 > 0, format!("{payer} pays {} for each juror", money(self.fee)))
        .and_if(self.stake.0 > 0, format!("each juror stakes {}", money(self.stake)))
        .and_if(
            self.fee.max(self.stake).0 > 0,
            "that money goes to the jurors who voted for the final ruling",
        )
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["the jury accepts it", "the jury rejects it", "the jury is divided"]
    }

    fn remarks(&self) -> Vec<&'static str> {
        if self.appeals > 0 { vec!["an appeal calls a larger jury"] } else { Vec::new() }
    }
}
