//! The sentences of the rule `dispute`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::dispute::claim::{Answers, Dispute};
use folkmoot_base::text::{Prose, exact_part};
use folkmoot_base::units::Money;

impl Describe for Dispute {
    fn lapses_as(&self) -> &'static str {
        "the proposer cannot put up the bond, or time runs out"
    }

    fn announced(&self, opening: &Opening) -> String {
        format!("{} may stake money against it, from {}", opening.body, self.bond.major())
    }

    fn article(&self, article: &Article) -> String {
        let stake = match self.answers {
            Answers::Once => self.bond,
            Answers::Doubling => Money(self.bond.0.saturating_mul(2)),
        };
        let bond = (article.money)(stake);
        let window = (article.time)(self.window);
        format!("it passes unless one of {} stakes {bond} against it within {window}", article.who)
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, time, .. } = article;
        let has = article.verb("have", "has");
        let window = time(self.window);
        format!("{who} {has} {window} to challenge the request{meeting}, by staking money")
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, money, .. } = article;
        let window = time(self.window);
        let fee = exact_part(self.fee);
        let claim = Prose::of(format!("{what} goes to {who} for {window}"))
            .and(format!("its proposer must stake {} on it, or it lapses", money(self.bond)));

        let (answers, stakes) = match self.answers {
            Answers::Once => (
                claim.and(format!(
                    "it passes unless a member challenges it{meeting} by staking as much"
                )),
                "the loser's stake",
            ),
            Answers::Doubling => (
                claim
                    .and(format!(
                        "a member may challenge the request{meeting} by staking twice as much"
                    ))
                    .and("each side may answer by doubling the stake again")
                    .and(format!("the side whose stake goes unanswered for {window} prevails")),
                "every stake but the last",
            ),
        };

        answers
            .and("the stakes go to the side that wins in the end")
            .and_if(self.fee.num > 0, format!("a fee of {fee} of {stakes} is kept"))
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["the claim stands", "the claim is disputed", "nobody stakes anything on it"]
    }
}
