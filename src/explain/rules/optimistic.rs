//! The sentences of the rule `optimistic`.

use super::{Article, Describe, Opening};
use folkmoot_base::rules::optimistic::{Bites, GroupTier, Objections, Optimistic};
use folkmoot_base::text::{Prose, at_least, count, counted, exact_part, part};
use folkmoot_base::units::Money;

const COUNTED_AT_END: &str = "objections are counted only when the time is up";

impl Describe for Optimistic {
    fn blocked_if(&self, article: &Article) -> Option<String> {
        let enough = match &self.objections {
            Objections::Seats(1) => "one does".to_owned(),
            Objections::Seats(seats) => format!("{} do", count(*seats)),
            Objections::Weight(share) => format!("{} of the votes do", part(*share)),
            Objections::WeightAbove(share) => format!("more than {} of the votes do", part(*share)),
            Objections::Votes(weight) => format!("members with {} do", (article.votes)(*weight)),
            Objections::Groups(tiers) => {
                let tier = |tier: &GroupTier| {
                    let each = if tier.count == 1 { "" } else { "each of " };
                    format!("{} in {each}{}", part(tier.each), counted(tier.count, "group"))
                };
                tiers.iter().map(tier).collect::<Vec<_>>().join(" or ") + " do"
            }
        };
        Some(format!(
            "if {enough}{}",
            if self.grounds.is_some() { " on agreed grounds" } else { "" }
        ))
    }

    fn announced(&self, opening: &Opening) -> String {
        format!("{} may object{}", opening.body, opening.until)
    }

    fn article(&self, article: &Article) -> String {
        let bond = if self.bond > Money(0) {
            format!(", against a deposit of {}", (article.money)(self.bond))
        } else {
            String::new()
        };
        format!("{} have {} to object{bond}", article.who, (article.time)(self.window))
    }

    fn sentence(&self, article: &Article) -> String {
        let Article { who, meeting, time, votes, weights, .. } = article;
        let enough = match &self.objections {
            Objections::Seats(1) if article.seats == 1 => "an objection".to_owned(),
            Objections::Seats(seats) => counted(*seats, "objection"),
            Objections::Weight(share) => {
                format!("objectors with {} of all votes", at_least(*share, exact_part))
            }
            Objections::WeightAbove(share) => {
                format!("objectors with more than {} of all votes", exact_part(*share))
            }
            Objections::Votes(weight) => format!("objectors with {}", votes(*weight)),
            Objections::Groups(_) => "objections from enough groups".to_owned(),
        };

        let has = article.verb("have", "has");
        let window = time(self.window);
        let weights = if weights.is_empty() { String::new() } else { format!("{weights},") };
        format!(
            "{who} {has} {window} to object{meeting}, and {enough}{weights} can stop the request"
        )
    }

    fn details(&self, article: &Article) -> Prose {
        if matches!(self.objections, Objections::Groups(_)) {
            return self.provisions(article);
        }
        Prose::default().and_if(self.bites == Bites::AtEnd, COUNTED_AT_END)
    }

    fn provisions(&self, article: &Article) -> Prose {
        let Article { what, who, meeting, time, votes, .. } = article;
        let tier = |tier: &GroupTier| {
            let each = if tier.count == 1 { "objects with" } else { "object, each with" };
            format!(
                "{} {each} {} of its own votes",
                counted(tier.count, "group"),
                at_least(tier.each, exact_part)
            )
        };

        let enough = match &self.objections {
            Objections::Seats(1) if article.seats == 1 => "there is an objection".to_owned(),
            Objections::Seats(1) => "one of them objects".to_owned(),
            Objections::Seats(seats) => format!("{} of them object", count(*seats)),
            Objections::Weight(share) => {
                format!("members with {} of all votes object", at_least(*share, exact_part))
            }
            Objections::WeightAbove(share) => {
                format!("members with more than {} of all votes object", exact_part(*share))
            }
            Objections::Votes(weight) => {
                format!("members with at least {} between them object", votes(*weight))
            }
            Objections::Groups(tiers) => tiers.iter().map(tier).collect::<Vec<_>>().join(", or "),
        };

        Prose::of(format!("{what} goes to {who} for {}", time(self.window)))
            .and(format!("it passes unless {enough}"))
            .and_if(!meeting.is_empty(), format!("objections can be raised only{meeting}"))
            .and_if(self.bites == Bites::AtEnd, COUNTED_AT_END)
    }

    fn outcomes(&self) -> [&'static str; 3] {
        ["it passes", "it is blocked", "it lapses"]
    }

    fn remarks(&self) -> Vec<&'static str> {
        let tiers = matches!(self.objections, Objections::Groups(_))
            .then_some("any tier of groups is enough");
        ["every objection stands, whatever its ground"].into_iter().chain(tiers).collect()
    }
}
