//! Describes, for a proposal of a given size, how long it takes and who can carry or block it.

use super::TextRenderer;
use crate::control::sentences;
use crate::words::{joined, length};
use folkmoot_base::rules::route::{Step, begin};
use folkmoot_base::text::Prose;
use folkmoot_base::units::{KindId, Money, Ticks};
use folkmoot_engine::control::{CostBand, Procedure, bands, procedures};
use folkmoot_engine::scenario::{Scenario, Timing};
use serde::Serialize;

/// How long proposals of one kind and band of cost take, and who can pass or stop them.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Prospect {
    /// The kind of decision, by its name in the file.
    pub kind: String,
    /// The range of costs of the proposals.
    pub band: CostBand,
    /// The range of costs in words: `above €2 000`, `for any amount`.
    pub costs: String,
    /// How long such a proposal takes to be decided.
    pub time: LeadTime,
    /// Who can pass and who can stop such a proposal, in sentences; empty if nobody brings any.
    pub control: String,
}

/// The shortest and longest time to a decision over all proposers: a [`Timing`] in days and in
/// words.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LeadTime {
    /// The fewest days in which a proposal can be accepted; `None` if none can be.
    pub best_days: Option<f64>,
    /// The days within which every proposal is decided; `None` if a stage has no deadline.
    pub worst_days: Option<f64>,
    /// The circumstances in which a decision takes longer than `worst_days`.
    pub unless: Vec<String>,
    /// The times and their exceptions, in sentences.
    pub sentences: Prose,
}

/// Returns a prospect for each kind of decision and each range of costs that takes the same stages,
/// the cheapest first.
pub fn prospects(scenario: &Scenario) -> Vec<Prospect> {
    let renderer = TextRenderer { scenario };
    let procedures = procedures(scenario);
    let mut prospects = Vec::new();
    for (id, kind) in scenario.kinds.iter().enumerate().map(|(at, kind)| (KindId::at(at), kind)) {
        for band in bands(&kind.route) {
            let mut ways =
                procedures.iter().filter(|way| way.kind == id && way.band.contains(band.cost()));
            let control = ways
                .next()
                .map(|way| renderer.describe_control(way, ways.next().is_some()))
                .unwrap_or_default();

            let mut time = renderer.lead_time(id, band.cost());
            let differs = |rules: &Scenario| {
                rules.kinds[id.idx()].route != kind.route
                    || TextRenderer { scenario: rules }.lead_time(id, band.cost()) != time
            };
            if scenario.all_versions().skip(1).any(|(.., rules)| differs(rules)) {
                time.unless.push("the rules change".to_owned());
                time.sentences = time.sentences.and("this holds unless the rules change");
            }

            prospects.push(Prospect {
                kind: kind.name.clone(),
                band,
                costs: renderer.cost_band_text(id, band),
                time,
                control,
            });
        }
    }
    prospects
}

impl TextRenderer<'_> {
    pub(super) fn cost_band_text(&self, kind: KindId, band: CostBand) -> String {
        let any = if self.scenario.kinds[kind.idx()].moves_money {
            "for any amount"
        } else {
            "for any request"
        };
        self.describe_cost_range(band.above, band.at_most).unwrap_or_else(|| any.to_owned())
    }

    /// Says who can pass or stop a request. If several teams decide for themselves (`has_peers`),
    /// one is taken as the example.
    fn describe_control(&self, procedure: &Procedure, has_peers: bool) -> String {
        let team = procedure.own.filter(|_| has_peers && procedure.proposer.is_none());
        let example = team.map(|own| format!("Take a request from {}. ", self.the_body(own)));
        example.unwrap_or_default() + &sentences(self.scenario, procedure)
    }

    pub(super) fn lead_time(&self, id: KindId, cost: Money) -> LeadTime {
        let clock = self.scenario.clock;
        let kind = &self.scenario.kinds[id.idx()];
        let Timing { best, worst, unless, recesses } =
            self.scenario.timing(kind, cost, &self.proposers(id));
        let unless: Vec<String> = unless.into_iter().map(str::to_owned).collect();
        let but = if unless.is_empty() {
            String::new()
        } else {
            format!(", unless {}", joined(&unless, "or"))
        };

        let when = |word: &str, time: Ticks| match clock.days(time) {
            _ if time == Ticks(0) => "at once".to_owned(),
            ..2.0 => format!("{word} {}", self.fmt_time(time)),
            _ => format!("{word} {}", length(clock, time)),
        };

        let soonest = Prose::of(match best {
            None => "the time limits do not allow any request to be accepted".to_owned(),
            Some(Ticks(0)) => "at best a request is accepted on the day it is made".to_owned(),
            Some(best) => format!("at best a request is accepted {}", when("after", best)),
        });
        let recesses: Vec<String> =
            recesses.into_iter().map(|recess| self.fmt_time(recess)).collect();

        let sentences = match worst {
            _ if begin(&kind.route, cost) == Step::Passed && kind.windows.is_none() => {
                Prose::of(format!("no step applies, so a request is accepted at once{but}"))
            }
            Ok(worst) if !unless.is_empty() => {
                let others: Vec<String> = unless
                    .iter()
                    .filter(|delay| delay.as_str() != Timing::ADJOURNMENT)
                    .cloned()
                    .collect();
                let cost = if recesses.is_empty() {
                    String::new()
                } else {
                    format!(" {}", joined(&recesses, "or"))
                };
                let missed = format!(
                    "each meeting that misses its quorum or runs out of time adds{cost} to the wait"
                );
                soonest
                    .and(format!("if nothing holds it up, it is decided {}", when("within", worst)))
                    .and_if(others.len() < unless.len(), missed)
                    .and_any(
                        (!others.is_empty())
                            .then(|| format!("the wait has no limit if {}", joined(&others, "or"))),
                    )
            }
            Ok(worst) if best == Some(worst) => Prose::of(format!(
                "a request that succeeds is accepted {}",
                when("after exactly", worst)
            )),
            Ok(worst) => soonest.and(format!("at worst it is decided {}", when("after", worst))),
            Err(stage) => Prose::of(format!(
                "the wait has no limit, because step {} has no deadline",
                stage.idx() + 1
            ))
            .then(soonest),
        };

        let days = |time| clock.days(time);
        LeadTime { best_days: best.map(days), worst_days: worst.ok().map(days), unless, sentences }
    }
}
