//! Plots of `stress`: loss against the adversary's budget, and both error rates.

use super::changes::{days, lettered, name};
use super::text::{Renderer, verb};
use crate::export::{Chart, Picture, Plane, Track};
use crate::stress::{Goal, Mean, Remedies, Remedy};
use folkmoot_base::format::percent;

impl<'a> Renderer<'a> {
    pub(super) fn loss_plot(&self, remedies: &Remedies) -> Picture<'a> {
        let after =
            remedies.best_package().or(remedies.changes.first()).unwrap_or(&remedies.baseline);
        let letter = lettered(remedies)
            .find(|(_, remedy)| remedy.change == after.change)
            .map(|(letter, _)| letter)
            .unwrap_or_default();
        let within = |remedy: &Remedy| {
            remedy
                .curve
                .iter()
                .rfind(|(budget, _)| *budget <= remedies.means)
                .map(|(_, damage)| damage.mean)
        };
        let title = match within(&remedies.baseline).zip(within(after)).filter(|_| after.helps()) {
            Some((now, then)) => {
                let (budget, verb) = (self.approx(remedies.means), verb(self.terms.goal));
                let rich = after.new_plans[1]
                    .as_ref()
                    .filter(|rich| rich.outlay > remedies.means && rich.damage.mean > then + 0.1);
                let but = rich.map_or_else(String::new, |rich| {
                    format!(
                        "; with {} still {}",
                        self.approx(rich.outlay),
                        percent(rich.damage.mean)
                    )
                });
                format!(
                    "After change {letter}, an adversary with {budget} {verb} {} instead of {}{but}",
                    percent(then),
                    percent(now)
                )
            }
            None => {
                "No single change clearly lowers what an adversary gets for its money".to_owned()
            }
        };
        let curve = |remedy: &Remedy| {
            remedy
                .curve
                .iter()
                .map(|(budget, damage)| [[*budget; 3], in_percent(*damage)])
                .collect()
        };
        let currency = crate::cli::number_format::prefixed(", ", &self.scenario.currency);
        let across = (format!("what the adversary lays out{currency}"), "");
        let note =
            "by the most harmful plan found for each budget, whether it pays or not".to_owned();
        let tracks = mitigation_series(remedies, curve);
        self.build_plot(
            title,
            vec![Plane { heading: self.damage_axis_label(), note, across, tracks }],
        )
    }

    pub(super) fn error_rates_plot(&self, remedies: &Remedies) -> Picture<'a> {
        let plane = |heading, note, up: fn(&Remedy) -> Option<Mean>| {
            let dot = |remedy: &Remedy| {
                remedy
                    .burden
                    .good_blocked_share
                    .zip(up(remedy))
                    .map(|(good, harm)| [good, harm].map(in_percent))
            };
            let across = ("good proposals stopped where nobody attacks".to_owned(), " %");
            Plane {
                heading,
                note,
                across,
                tracks: mitigation_series(remedies, |remedy| dot(remedy).into_iter().collect()),
            }
        };
        let attacked = plane(
            self.damage_axis_label(),
            format!("by a new plan within {}", self.approx(remedies.means)),
            |remedy| Some(remedy.new_plans[0].as_ref()?.damage),
        );
        let unattacked = plane(
            "Harmful proposals passed",
            "honest mistakes, where nobody attacks".to_owned(),
            |remedy| remedy.burden.harm_passed_share,
        );
        let stopped =
            |remedy: &Remedy| remedy.burden.good_blocked_share.map(|share| percent(share.mean));
        let title =
            match stopped(&remedies.baseline).zip(remedies.changes.first().and_then(stopped)) {
                Some(_) if !remedies.changes.iter().any(Remedy::helps) => {
                    "No single change clearly buys safety".to_owned()
                }
                Some((now, then)) if now == then => {
                    format!("Change A stops no more good work than today: {now}")
                }
                Some((now, then)) => format!(
                    "What safety costs: change A stops {then} of good work, instead of {now}"
                ),
                None if remedies.changes.is_empty() => {
                    "Both errors of the rules as they are".to_owned()
                }
                None => "What safety costs: no good work is proposed here".to_owned(),
            };
        self.build_plot(title, vec![attacked, unattacked])
    }

    fn damage_axis_label(&self) -> &'static str {
        match self.terms.goal {
            Goal::Money => "Share of all money taken",
            Goal::Harm => "Runs with a dishonest request paid",
            Goal::Control => "Decisions that hang on insiders",
            Goal::Standstill => "Good work prevented",
        }
    }

    fn build_plot(&self, title: String, planes: Vec<Plane>) -> Picture<'a> {
        let (runs, days, seed) = (
            self.terms.replicates,
            self.scenario.clock.days(self.scenario.horizon),
            self.scenario.seed,
        );
        let note = format!(
            "Up to {runs} runs of {days} days for each dot, seed {seed}. Prices are assumed, and a better attack may exist."
        );
        let question =
            if self.scenario.title.is_empty() { &self.scenario.name } else { &self.scenario.title };
        Picture {
            title,
            question: question.clone(),
            note,
            command: self.plot_command,
            drawn: Chart::Planes(planes),
        }
    }
}

fn mitigation_series(
    remedies: &Remedies,
    points: impl Fn(&Remedy) -> Vec<[[f64; 3]; 2]>,
) -> Vec<Track> {
    let track = |(mark, remedy): (String, &Remedy)| {
        let wait = format!("(usual wait: {})", days(remedy.burden.delay_median_censored_days))
            .replace(' ', "\u{a0}");
        Track { mark, name: format!("{} {wait}", name(remedy)), points: points(remedy) }
    };
    lettered(remedies).map(track).collect()
}

fn in_percent(Mean { mean, low, high }: Mean) -> [f64; 3] {
    [low, mean, high].map(|share| 100.0 * share)
}
