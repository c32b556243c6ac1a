//! The sentences of the rule `choice`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::choice::Choice;
use folkmoot_base::rules::choice::Form;
use folkmoot_base::rules::choice::TOP;
use folkmoot_base::text::{Prose, at_least, count, exact_part, part};

impl Describe for Choice {
    fn announced(&self, opening: &Opening) -> String {
        format!("{} choose from all that waits on day {}", opening.body, opening.ends)
    }

    fn article(&self, article: &Article) -> String {
        let quorum = self
            .quorum
            .map_or_else(String::new, |share| format!("; {} must take part", part(share)));
        format!(
            "{} choose {} of all that wait every {}{quorum}",
            article.who,
            count(self.winners),
            (article.time)(self.every)
        )
    }

    fn lapses_as(&self) -> &'static str {
        "others are chosen"
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, time, weights, .. } = article;
        let every = time(self.every);
        let winners = count(self.winners);
        let chooses = article.verb("choose", "chooses");
        format!("{who} {chooses} {winners} of the waiting requests{meeting} every {every}{weights}")
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, .. } = article;
        let most = match self.winners {
            1 => "the request with the most votes passes".to_owned(),
            n => format!("the {} requests with the most votes pass", count(n)),
        };
        Prose::of(format!("{what} goes to {who}{meeting}"))
            .and(format!("every {} they choose among all requests that wait", time(self.every)))
            .then(describe_method(self.ballot))
            .and(format!("{most}, and the others lapse"))
            .and("a tie for a winning place goes to the older request, and none passes without a vote")
            .and_if(self.or_none, "\"None of these\" is on the ballot, and nothing passes that comes behind it")
            .and_any(
                self.quorum
                    .map(|share| format!("all lapse unless {} of the votes in the body are cast", at_least(share, exact_part))),
            )
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it is chosen", "it is stopped", "it is not chosen"]
    }
}

/// Describes the ballot, and how it is counted.
fn describe_method(method: Form) -> Prose {
    let ranked = Prose::of("each ballot ranks them, and counts for its first choice").and(
        "until one has more than half, the last drops out and its ballots go to their next choice",
    );
    let spread = Prose::of("each ballot spreads its votes over them");
    match method {
        Form::Single => Prose::of("each ballot names one"),
        Form::Approval => {
            Prose::of("each ballot names any number of them, and counts in full for each")
        }
        Form::Ranked => ranked.and(
            "of two that are last, the one that was behind earlier drops out, or else the newer",
        ),
        Form::RankedSnapshot => ranked
            .and("of two that are last, the older drops out; counting stops when two are left"),
        Form::Score => Prose::of(format!(
            "a ballot gives each of them up to {TOP} points, which count as votes"
        )),
        Form::Weighted => spread,
        Form::Quadratic => spread.and("what it gives to a request counts by its square root"),
    }
}
