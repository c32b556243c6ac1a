//! Describes the conditions on a body's seats, and who fills or stands in for a vacant one.

use super::TextRenderer;
use super::amendments::frequency;
use crate::words::{joined, list};
use folkmoot_base::rules::election::{Election, term_limit_provisions};
use folkmoot_base::text::{Prose, counted, exact_part};
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::{Body, Inactivity, Incompatibility, TermLimit};

impl TextRenderer<'_> {
    pub(crate) fn eligibility_clause(&self, body: &Body) -> Prose {
        let rules = &body.eligibility;
        let names =
            |bodies: &[BodyId]| bodies.iter().map(|id| self.the_body(*id)).collect::<Vec<_>>();
        let among = format!(
            "seat holders must come from {}, and stay only while they have a seat there",
            joined(&names(&rules.among), "or")
        );
        let limit = |limit: &Incompatibility| {
            format!(
                "nobody holds more than {} in {} together",
                counted(limit.seats_at_most, "seat"),
                list(&names(&limit.with))
            )
        };

        let co_option = |by| {
            format!(
                "in a by-election only {} can vote, and the winner serves until the next regular election",
                self.the_body(by)
            )
        };
        let depleted = body
            .elected
            .and_then(|elected| elected.co_opted_by.and(elected.by_election_below))
            .map(|share| {
                format!(
                    "while less than {} of the seats are held, the electors vote in a by-election instead",
                    exact_part(share)
                )
            });

        let across_offices = |TermLimit { terms, returns_after }| {
            Prose::of("terms in any of those bodies count together, and one that lies within another counts once")
                .and("a break is measured by the term of the office that was held last")
                .then(term_limit_provisions(terms, returns_after.map(|wait| self.fmt_time(wait))))
        };
        let cooling_off = |time| {
            format!(
                "such a seat still counts for {time} after a member leaves it, except for re-election to the same body"
            )
        };

        Prose::default()
            .then(body.elected.as_ref().map(|elected| self.election_turnout_clause(elected)))
            .and_any(body.elected.and_then(|elected| elected.co_opted_by).map(co_option))
            .and_any(depleted)
            .and_if(!rules.among.is_empty(), among)
            .then(rules.term_limit.map(across_offices))
            .and_any(rules.incompatible.as_ref().map(limit))
            .and_any(
                rules.incompatible.as_ref().and_then(|limit| limit.cooling_off).map(cooling_off),
            )
            .and_any(rules.incompatible.as_ref().and_then(|limit| limit.after_leaving).map(
                |time| {
                    format!(
                        "for a seat in this body only, one in the others still counts for {time} after a member leaves it"
                    )
                },
            ))
            .and_any(rules.deputy.map(|deputy| {
                format!(
                    "while nobody can act in it, or where all must stand aside, its powers pass to {}",
                    self.the_body(deputy)
                )
            }))
            .then(rules.inactive.map(|rule| inactivity_clause(rule, body.meets.is_some())))
    }

    fn election_turnout_clause(&self, elected: &Election) -> Prose {
        let electors = &self.scenario.bodies[elected.by.idx()];
        let name = self.the_body(elected.by);
        let Some(meets) = electors.meets.as_ref().filter(|_| elected.at.is_some()) else {
            return Prose::default().and_if(
                electors.elected.is_none(),
                "an election needs no quorum: those who turn out decide",
            );
        };

        let next = if meets.convening.reconvene.is_some() {
            "the reconvened meeting, or else the next one"
        } else {
            "the next meeting"
        };
        let by_election = if meets.convening.special.is_some() {
            "is held at a special meeting"
        } else {
            "waits for a regular meeting"
        };
        let has_by_elections = elected.by_election.is_some()
            && (elected.co_opted_by.is_none() || elected.by_election_below.is_some());
        let has_limit = self.scenario.bodies.iter().any(|body| body.term_limit().is_some());
        let beyond = if has_limit { ", even beyond a term limit" } else { "" };
        let unless = if elected.recall.is_some() { ", unless they were recalled" } else { "" };

        Prose::of(format!("elections are held at a meeting of {name}, and only those present vote"))
            .and("the first is held at the start, and needs no quorum")
            .and_if(
                meets.are_regular(),
                "a term ends at the regular meeting that is nearest to its end",
            )
            .and(format!(
                "if a meeting misses its quorum, or nobody comes, the election waits for {next}"
            ))
            .and(format!("until then those in office stay{beyond}{unless}"))
            .and_if(
                elected.recall.is_some(),
                "a recall calls a meeting for the election on the same day",
            )
            .and_if(has_by_elections, format!("a by-election by the electors {by_election}"))
    }
}

fn inactivity_clause(rule: Inactivity, has_meetings: bool) -> Prose {
    let Inactivity { after, asks, returns, in_arrears } = rule;
    let unless_overdue = if in_arrears.is_some() { ", unless such arrears remain" } else { "" };
    let overdue = |grace| {
        format!(
            "a member whose dues are {grace} overdue is inactive from the next day, until the day after paying up"
        )
    };
    Prose::default()
        .and_any(in_arrears.map(overdue))
        .and_any(after.map(|after| {
            format!("a member who has taken no part for {after} becomes inactive at the next absence")
        }))
        .and_any(asks.map(|rate| {
            format!("each member asks to become inactive {}", frequency(rate.per_day()))
        }))
        .and("an inactive member can neither vote nor propose in this body, and does not count towards its quorum")
        .and("seats in other bodies, and the right to stand for them, are lost only where they require a seat in this one")
        .and_if(
            has_meetings && rule.covers_absence(),
            format!("attending a meeting makes a member active again from the next day{unless_overdue}"),
        )
        .and_any(returns.filter(|_| rule.covers_absence()).map(|rate| {
            format!("an inactive member asks to become active again {}", frequency(rate.per_day()))
        }))
}
