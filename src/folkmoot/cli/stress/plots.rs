//! Plots of `stress`: loss against the adversary's budget, and both error rates.

use super::changes::name;
use super::text::Renderer;
use crate::export::{Chart, Picture, Plane, Track};
use crate::stress::{Attack, Goal, Mean, Remedies, Remedy};
use folkmoot_base::format::percent;

impl<'a> Renderer<'a> {
    pub(super) fn loss_plot(&self, remedies: &Remedies, worst: &Attack) -> Picture<'a> {
        let curve = |remedy: &Remedy| {
            remedy
                .curve
                .iter()
                .map(|(budget, damage)| [[*budget; 3], in_percent(*damage)])
                .collect()
        };
        let currency = crate::cli::number_format::prefixed(", ", &self.scenario.currency);
        let across = (format!("the adversary\u{2019}s budget{currency}"), "");
        let note = format!("by the worst plan found that {}", self.words().worthwhile());
        let plane = Plane {
            heading: self.damage_axis_label(),
            note,
            across,
            tracks: tracks(remedies, curve),
        };
        self.build_plot(self.describe_best_remedy(remedies, worst), vec![plane])
    }

    pub(super) fn error_rates_plot(&self, remedies: &Remedies) -> Picture<'a> {
        let plane = |heading, note, up: &dyn Fn(&Remedy) -> Option<Mean>| {
            let dot = |remedy: &Remedy| {
                lost_work(remedy).zip(up(remedy)).map(|(lost, up)| [lost, up].map(in_percent))
            };
            let across = ("good requests rejected or left unpaid".to_owned(), " %");
            Plane {
                heading,
                note,
                across,
                tracks: tracks(remedies, |remedy| dot(remedy).into_iter().collect()),
            }
        };
        let worst = |remedy: &Remedy| {
            let paying = remedy.new_plans[1].as_ref().filter(|it| it.is_hole(self.terms.goal));
            Some(paying.map(|it| it.damage).unwrap_or_default())
        };
        let attacked = plane(
            self.damage_axis_label(),
            format!("by the worst plan found that {}", self.words().worthwhile()),
            &worst,
        );
        let unattacked =
            plane("Bad requests passed", "if everybody is honest".to_owned(), &|remedy| {
                remedy.burden.harm_passed_share
            });

        let lost = |remedy: &Remedy| lost_work(remedy).map(|share| percent(share.mean));
        let title = match (remedies.recommended(), lost(&remedies.baseline)) {
            (Some(best), Some(now)) => {
                let then = lost(best).unwrap_or_default();
                let before =
                    if then == now { "as today".to_owned() } else { format!("instead of {now}") };
                format!(
                    "With {}, {then} of good requests are rejected or left unpaid, {before}",
                    best.change.topics()
                )
            }
            (Some(_), None) => "No good request is made here, so none is lost".to_owned(),
            (None, _) => "No change that was tried clearly helps".to_owned(),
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
        let runs = self.terms.replicates;
        let days = self.scenario.clock.days(self.scenario.horizon);
        let seed = self.scenario.seed;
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

/// The current rules, the recommended remedy, and the best single change if that is another.
fn tracks(remedies: &Remedies, points: impl Fn(&Remedy) -> Vec<[[f64; 3]; 2]>) -> Vec<Track> {
    let single =
        remedies.changes.iter().find(|it| it.helps()).filter(|_| remedies.best_package().is_some());
    let marked = [
        ("now", Some(&remedies.baseline)),
        ("best", remedies.recommended()),
        ("one change", single),
    ];
    let track = |(mark, remedy): (&str, Option<&Remedy>)| {
        Some(Track { mark: mark.to_owned(), name: name(remedy?), points: points(remedy?) })
    };
    marked.into_iter().filter_map(track).collect()
}

/// The share of good requests, by their money, that are rejected, or approved and then not paid.
fn lost_work(remedy: &Remedy) -> Option<Mean> {
    let rejected = remedy.burden.good_blocked_by_money_share?;
    let unpaid = remedy.burden.unfunded_share.unwrap_or_default();
    let both = |rejected: f64, unpaid: f64| rejected + (1.0 - rejected) * unpaid;
    Some(Mean {
        mean: both(rejected.mean, unpaid.mean),
        low: both(rejected.low, unpaid.low),
        high: both(rejected.high, unpaid.high),
    })
}

fn in_percent(Mean { mean, low, high }: Mean) -> [f64; 3] {
    [low, mean, high].map(|share| 100.0 * share)
}
