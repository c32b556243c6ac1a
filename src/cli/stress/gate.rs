//! `stress --gate`: tests each limit against the plan that exceeds it most often.

use super::text::{NOT_SIMULATED, how, paragraph, success, verb, with_interval};
use super::{Case, tables};
use crate::cli::Output;
use crate::stress::{Gate, Halt, Lab, LimitState, Ruling, Terms};
use crate::text::number;
use folkmoot_base::format::{self, percent};
use serde_json::json;
use std::process::ExitCode;

/// Exit code where a limit is broken, or not shown to hold.
const BROKEN: u8 = 4;

impl<'a> Case<'a> {
    pub(super) fn check(&self, lab: &mut Lab, gate: &Gate) -> Result<(Output<'a>, ExitCode), Halt> {
        let rulings: Vec<Ruling> =
            gate.limits.iter().map(|limit| limit.check(lab, self.scenario, self.terms)).collect::<Result<_, _>>()?;
        let n_held = rulings.iter().filter(|ruling| ruling.state == LimitState::Holds).count();
        let named = rulings.iter().zip(1..).map(|(ruling, n)| (format!("limit-{n}"), ruling));
        let words = || {
            let each: String = named.clone().map(|(stem, ruling)| self.ruling(ruling, &stem)).collect();
            let mut caveat = format!("Limits are checked only against the attacks found. Not tried: {NOT_SIMULATED}.");
            if !self.terms.moves.is_empty() {
                caveat += &format!(" Only these moves were allowed: {}.", self.terms.moves.join(", "));
            }
            if self.terms.runs < Terms::usual(self.scenario).runs {
                caveat += " With fewer `--runs` than the default, a broken limit may appear to hold.";
            }
            let caveat = paragraph(&caveat, "");
            format!("{}: {n_held} of {} limits hold\n{each}\n{caveat}{}", self.scenario.name, rulings.len(), self.again(lab))
        };
        let output = Output::of(self.args.json, words, || self.object(lab, json!({ "limits": rulings })));
        let attacks: Vec<_> = named.filter_map(|(stem, ruling)| Some((stem, ruling.attack.as_ref()?))).collect();
        Ok((tables::with_attacks(output, &attacks), ExitCode::from(if n_held == rulings.len() { 0 } else { BROKEN })))
    }

    fn ruling(&self, ruling: &Ruling, stem: &str) -> String {
        let Ruling { limit, threshold, frequency, replicates, .. } = *ruling;
        let state = match ruling.state {
            LimitState::Holds => "Holds",
            LimitState::Narrow => {
                "NOT SHOWN TO HOLD (one plan is so close to the limit that a slightly better one would break it)"
            }
            LimitState::Unclear => "NOT SHOWN TO HOLD (more `--replicates` may settle it)",
            LimitState::Broken => "BROKEN",
        };
        let budget = limit.budget.map_or_else(String::new, |most| format!(" with {}", self.exactly(most)));
        let who = format!("an adversary{budget}");
        let (deed, most) = (success(limit.goal, threshold), number(100.0 * limit.in_fewer_than.value()));
        let text = format!("\n{}", paragraph(&format!("{state}: {who} may {deed} in fewer than {most} % of runs."), ""));
        let Some(attack) = &ruling.attack else { return text + "  No attack plan is possible.\n" };
        let often = with_interval(frequency, &format!(" of {} runs", format::count(replicates)));
        let (does, damage) = (verb(limit.goal), percent(attack.damage.mean));
        let plan = format!(" It {does} {damage} on average and is carried out by {}: {}", attack.who, how(attack));
        let plan = if attack.damage.mean > 0.0 { plan } else { String::new() };
        let replay = if ruling.state == LimitState::Holds { String::new() } else { self.replay(attack, stem) };
        text + &paragraph(&format!("The best plan found does so in {often}.{plan}"), "  ") + &replay
    }
}
