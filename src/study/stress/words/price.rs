//! What a remedy costs an honest organisation, in words.

use super::{NO_PRICE, Wording};
use crate::quantity::Quantity;
use crate::stress::{Burden, Mean, Remedy};
use folkmoot_base::format::{list, short, whole_percent, with_noun};

/// The least rises that are told: of a time, as a share of it, and of a share.
const MIN_TIME_RISE: f64 = 0.1;
const MIN_SHARE_RISE: f64 = 0.005;
/// The least move of a group's say that is told.
const MIN_SAY_MOVED: f64 = 0.03;

/// A metric, and its value in a burden.
type Cost = (&'static str, fn(&Burden) -> Option<Mean>);

const TIMES: [(&str, Cost); 2] = [
    ("the wait for a decision", ("wait_by_money_days", |it| it.wait_by_money_days)),
    (
        "the time until work is done",
        ("delivery_delay_median_days", |it| it.delivery_delay_median_days),
    ),
];
const SHARES: [(&str, Cost); 3] = [
    (
        "good requests rejected",
        ("good_blocked_by_money_share", |it| it.good_blocked_by_money_share),
    ),
    ("approved requests left unpaid", ("unfunded_share", |it| it.unfunded_share)),
    ("bad requests passed", ("harm_passed_share", |it| it.harm_passed_share)),
];

impl Wording<'_> {
    /// Says what a remedy does to the wait, to work and to power.
    pub fn describe_price(&self, remedy: &Remedy, baseline: &Remedy) -> String {
        let rise = |(id, of): Cost, is_told: fn(f64, f64) -> bool| {
            let now = of(&baseline.burden)?.mean;
            let then = of(&remedy.burden)?.mean;
            let quantity = Quantity::of(id, self.scenario);
            let [from, to] = [now, then].map(|value| quantity.level(value, None));
            (is_told(now, then) && from != to).then(|| format!("from {from} to {to}"))
        };
        let times = TIMES.into_iter().filter_map(|(label, cost)| {
            Some(format!(
                "{label} rises {}",
                rise(cost, |now, then| then > (1.0 + MIN_TIME_RISE) * now)?
            ))
        });
        let shares = SHARES.into_iter().filter_map(|(label, cost)| {
            Some(format!("{label} rise {}", rise(cost, |now, then| then > now + MIN_SHARE_RISE)?))
        });
        let lost = remedy.value_kept.map(|kept| 1.0 - kept).filter(|lost| *lost >= MIN_SHARE_RISE);
        let work = lost.map(|lost| format!("useful work falls by {}", whole_percent(lost)));
        let audits = remedy.burden.control_cost.zip(baseline.burden.control_cost);
        let audits = audits.map(|(then, now)| then.mean - now.mean).filter(|cost| *cost > 0.0);
        let audits = audits.map(|cost| format!("controls cost {}", self.approx(cost)));

        let costs: Vec<_> = times.chain(shares).chain(work).chain(audits).collect();
        let costs = if costs.is_empty() { NO_PRICE.to_owned() } else { costs.join("; ") };
        let obstruction = remedy.obstruction.as_ref().map_or_else(String::new, |it| {
            let [before, after] = [it.before, it.after].map(whole_percent);
            format!(
                " By opposing everything, {} could stop {after} of the work, instead of {before}.",
                it.who
            )
        });
        let say = self.describe_say(remedy, baseline);
        let innocent = describe_innocent(remedy, baseline);
        format!("The price, if everybody is honest: {costs}. {say}{obstruction}{innocent}")
    }

    /// Names the groups whose say falls and rises most.
    fn describe_say(&self, remedy: &Remedy, baseline: &Remedy) -> String {
        let pairs = baseline.say.iter().zip(&remedy.say).enumerate();
        let moves = pairs.filter_map(|(group, (now, then))| Some((group, (*now)?, (*then)?)));
        let most = |sign: f64| {
            let moved = |(_, now, then): &(usize, f64, f64)| sign * (then - now);
            let (group, now, then) = moves
                .clone()
                .filter(|it| moved(it) >= MIN_SAY_MOVED)
                .max_by(|a, b| moved(a).total_cmp(&moved(b)))?;
            Some(format!(
                "the {} from {} to {}",
                self.scenario.people(group),
                whole_percent(now),
                whole_percent(then)
            ))
        };
        match [-1.0, 1.0].into_iter().filter_map(most).collect::<Vec<_>>() {
            moved if moved.is_empty() => "No group's say changes much.".to_owned(),
            moved => format!("The say moves: {}.", list(&moved)),
        }
    }
}

/// Tells of innocent members whom a remedy's sanctions hit, in peace or else under attack.
fn describe_innocent(remedy: &Remedy, baseline: &Remedy) -> String {
    let hits = |then: Option<&Burden>, now: Option<&Burden>| {
        let rise = |of: fn(&Burden) -> Option<Mean>, least: f64| {
            let before = now.and_then(of).map_or(0.0, |it| it.high);
            Some(of(then?)?.mean).filter(|mean| *mean >= before + least).map(short)
        };
        let suspended = rise(|it| it.suspended_days_innocent, 1.0)
            .map(|days| format!("are suspended for {} in all", with_noun(days, "day")));
        let dismissed = rise(|it| it.dismissed_innocent, 0.05)
            .map(|n| format!("are dismissed {n} times a run"));
        let both: Vec<_> = suspended.into_iter().chain(dismissed).collect();
        (!both.is_empty()).then(|| list(&both))
    };
    let in_peace = hits(Some(&remedy.burden), Some(&baseline.burden))
        .map(|it| format!(" Innocent members {it}."));
    let attacked = hits(remedy.burden_under_attack.as_ref(), baseline.burden_under_attack.as_ref());
    in_peace
        .or(attacked.map(|it| format!(" Under attack, innocent members {it}.")))
        .unwrap_or_default()
}
