//! The table that a board decides on.

use super::Case;
use super::words::{digits, how, percent, verb, with_interval};
use crate::cli::figures::{aligned, header};
use crate::cli::line::Line;
use crate::cli::telling::{wrapped, wrapped_after};
use crate::story::words::joined;
use crate::stress::{Holes, Mean, Remedies, Remedy};
use crate::text::capital;

/// A change helps if it surely takes this much from the adversary, share of all money: two searches of the same rules differ by less.
const HELPS: f64 = 0.03;

pub fn helps(remedy: &Remedy) -> bool {
    remedy.relief.low > 0.0 && (remedy.relief.mean > HELPS || remedy.new_plan.as_ref().is_none_or(|plan| plan.gain.mean <= 0.0))
}

/// The rules as they are, then every change behind its letter.
pub fn lettered(remedies: &Remedies) -> impl Iterator<Item = (String, &Remedy)> + Clone {
    let changes = ('A'..).map(String::from).zip(remedies.changes.iter().chain(&remedies.pair));
    std::iter::once(("now".to_owned(), &remedies.baseline)).chain(changes)
}

pub fn name(remedy: &Remedy) -> String {
    if remedy.change.edits.is_empty() { "The rules as they are".to_owned() } else { capital(&remedy.change.words) }
}

impl Case<'_> {
    pub(super) fn changes(&self, holes: &Holes, remedies: &Remedies) -> String {
        let mut text = format!("\n{}\n", self.advice(holes, remedies));
        let share = |share: Option<Mean>| share.map_or_else(|| "-".to_owned(), |share| percent(share.mean));
        let row = |(letter, remedy): (String, &Remedy)| {
            let (burden, new) = (remedy.burden, remedy.new_plan.as_ref());
            let (damage, price) =
                new.map_or_else(Default::default, |new| (with_interval(new.damage, ""), self.about(new.price.mean)));
            let [half, most] = [burden.delay_median_censored_days, burden.delay_p90_censored_days].map(days);
            vec![letter, share(remedy.old_plans[0]), damage, price, half, most, share(burden.good_blocked_share)]
        };
        let verb = verb(self.terms.goal);
        let heads = [
            ",plan 1,a new plan,,in peace:,slowest,good work".to_owned(),
            format!(",{verb},{verb},for,usual wait,tenth,stopped"),
        ];
        text += &aligned(heads.iter().map(|head| header(head)).chain(lettered(remedies).map(row)));
        text += "\n";
        for (letter, remedy) in lettered(remedies).skip(1) {
            let doubt = if helps(remedy) { "" } else { " No clear help against a new plan." };
            text += &wrapped_after(&format!("{letter}  "), &format!("{}.{doubt}", name(remedy)), "   ");
        }
        let is_halved = |remedy: &Remedy, hole: usize| {
            remedy.old_plans[hole].is_none_or(|left| 2.0 * left.mean < holes.holes[hole].damage.mean)
        };
        let open = (0..holes.holes.len()).filter(|hole| !lettered(remedies).any(|(_, remedy)| is_halved(remedy, *hole)));
        let open: Vec<String> = open.map(|hole| (hole + 1).to_string()).collect();
        let mut basis = format!("These leave the adversary least, of {} changes of one rule", remedies.n_tried);
        if remedies.n_too_costly > 0 {
            basis += &format!("; {} were set aside as they hold up too much honest work", remedies.n_too_costly);
        }
        if !open.is_empty() {
            basis += &format!(". None of them halves hole {}", joined(&open, "or"));
        }
        text + &wrapped(&format!("{basis}."), "")
    }

    /// The change that helps most, what it costs, and what the adversary does then.
    fn advice(&self, holes: &Holes, remedies: &Remedies) -> String {
        let Some((letter, best)) = lettered(remedies).find(|(_, remedy)| helps(remedy)) else {
            return wrapped("No change that was tried clearly helps against an adversary who plans anew.", "");
        };
        let opening = if remedies.changes.iter().any(helps) {
            "One change helps most"
        } else {
            "No single change clearly helps, but two do"
        };
        let mut text = format!("{opening} ({letter}). {}. ", name(best));
        let (verb, worst) = (verb(self.terms.goal), &holes.holes[0]);
        text += &match best.new_plan.as_ref().filter(|new| new.is_hole(self.terms.goal)) {
            None => "Then no attack was found that is worth making.".to_owned(),
            Some(new) => {
                let [now, then] =
                    [worst, new].map(|plan| format!("{} for {}", percent(plan.damage.mean), self.about(plan.price.mean)));
                let only =
                    if new.damage.mean > worst.damage.mean - HELPS { "It makes an attack dearer, not smaller. " } else { "" };
                format!("{only}Who plans anew then {verb} {then}, not {now}.")
            }
        };
        let [now, then] = [&remedies.baseline, best].map(|remedy| {
            let stopped = remedy.burden.good_blocked_share.map_or_else(|| "none".to_owned(), |share| percent(share.mean));
            [days(remedy.burden.delay_median_censored_days), days(remedy.burden.delay_p90_censored_days), stopped]
        });
        let costs = ["the usual wait is", "the slowest tenth waits", "good work stopped is"].iter().zip(then.iter().zip(&now));
        let costs: Vec<String> =
            costs.filter(|(_, (then, now))| then != now).map(|(what, (then, now))| format!("{what} {then}, not {now}")).collect();
        let costs = if costs.is_empty() { "it costs neither time nor good work".to_owned() } else { costs.join("; ") };
        text += &format!(" Where nobody attacks, {costs}.");
        if let Some(new) = best.new_plan.as_ref().filter(|new| new.is_hole(self.terms.goal)) {
            text += &format!(" The new plan is that of {}: {}", new.who, how(new));
        }
        format!("{}  Try it: {}\n", wrapped(&text, ""), Line(String::new()).sets(&best.change.edits).0)
    }
}

fn days(wait: Option<Mean>) -> String {
    match wait.map(|wait| digits(wait.mean)) {
        None => "unknown".to_owned(),
        Some(days) => format!("{days} day{}", if days == "1" { "" } else { "s" }),
    }
}
