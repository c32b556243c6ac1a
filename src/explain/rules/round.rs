//! The sentences of the rule `round`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::round::{Round, Sharing};
use folkmoot_base::text::{Prose, at_least, exact_part, part};
use folkmoot_base::units::Money;
use folkmoot_base::written::Factor;

impl Describe for Round {
    fn announced(&self, opening: &Opening) -> String {
        format!("{} may approve of it until the round ends on day {}", opening.body, opening.ends)
    }

    fn article(&self, article: &Article) -> String {
        let by = match self.by {
            Sharing::Greedy => "the most approved first".to_owned(),
            Sharing::EqualShares => "everybody has an equal part of it".to_owned(),
            Sharing::BestScores { least } => match least.strictly_above() {
                Some(_) => format!(
                    "the best scored first, and only those with {} of the points",
                    part(least)
                ),
                None => format!(
                    "the best scored first, and none with less than {} of the points",
                    part(least)
                ),
            },
            Sharing::Quadratic { .. } | Sharing::Pairwise { .. } => {
                "it is added to what they give themselves".to_owned()
            }
        };

        format!(
            "{} share out {} every {}; {by}",
            article.who,
            (article.money)(self.budget),
            (article.time)(self.every)
        )
    }

    fn lapses_as(&self) -> &'static str {
        "the money goes to others or is gone"
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, time, money, weights, .. } = article;
        let budget = money(self.budget);
        let every = time(self.every);
        let shares = article.verb("share", "shares");
        let requests = format!("the waiting requests{meeting}");
        format!("{who} {shares} out {budget} among {requests} every {every}{weights}")
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, money, .. } = article;
        Prose::of(format!("{what} goes to {who}{meeting}"))
            .and(format!(
                "every {} they share out up to {} among the requests that wait",
                time(self.every),
                money(self.budget)
            ))
            .then(describe_method(self.by, money))
            .and("a request gets all that it asks for, or it lapses")
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["the round chooses it", "it is stopped", "the round does not choose it"]
    }
}

/// Describes how a round's money is shared.
fn describe_method(method: Sharing, money: &dyn Fn(Money) -> String) -> Prose {
    let first = |best: &str| {
        format!(
            "{best} pass first, as far as the money goes; a tie goes to the one that its readers think better"
        )
    };
    let matching = |gives: Factor| {
        Prose::of(format!("on top of that, members direct gifts from the common money, {gives} for each vote that they have"))
            .and("a member's gift goes in equal parts to the requests that the member approves")
            .and("the round tops up a request's gifts to the square of the sum of their square roots")
            .and("if its money falls short, all top-ups are cut in proportion")
    };

    match method {
        Sharing::Greedy => Prose::of(first("those with the most votes in favour")),
        Sharing::EqualShares => Prose::of("the money is divided, by their votes, among the members who approve any request")
            .and("a request passes if its supporters can pay for it together out of their parts")
            .and("the one that spreads its cost most thinly comes first; a tie goes to the one that its readers think better"),
        Sharing::BestScores { least } => Prose::of("a vote in favour scores a point, and an abstention half a point")
            .and(format!("a request needs {} of the points that its ballots could give", at_least(least, exact_part)))
            .and(first("those with the best average")),
        Sharing::Quadratic { gives } => matching(gives),
        Sharing::Pairwise { gives, bound } => matching(gives).and(format!(
            "the more two members give alike, the less is added to their gifts; no pair of members draws more than {} from a round",
            money(Money(bound.0.saturating_mul(2)))
        )),
    }
}
