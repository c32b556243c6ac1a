//! Titles for the plots of `run`, each stating only a finding that the runs support.

use super::Story;
use super::number::with_places;
use folkmoot_base::format::short;

/// The last mean of a metric that has dates.
pub fn last_mean(story: &Story, id: &str) -> Option<f64> {
    story.series(id).iter().rev().find_map(|date| date.mean)
}

/// Of a hundred.
fn format_per_hundred(share: f64) -> String {
    let number = 100.0 * share;
    if number > 0.0 && number < 0.5 { "under 1".to_owned() } else { with_places(number, 0) }
}

/// Who turns most decisions, where that is more than luck.
pub fn power(story: &Story) -> Option<String> {
    let groups = story.groups("decisive_share").into_iter();
    let mut known: Vec<_> = groups.filter_map(|(name, id)| Some((name, *story.summary(&id)?))).collect();
    known.sort_by(|one, other| other.1.mean.total_cmp(&one.1.mean));
    let [(name, first), (_, second), ..] = known.as_slice() else { return None };
    let is_sure = first.interval?.low > second.interval?.high;
    is_sure.then(|| format!("Nobody turns as many decisions as the {name}: {} of 100", format_per_hundred(first.mean)))
}

/// How much is decided, and how fast.
pub fn throughput(story: &Story) -> Option<String> {
    let (decided, delay) = (story.summary("decisions_per_month")?, story.summary("delay_median_days")?);
    let s = if short(delay.mean) == "1" { "" } else { "s" };
    Some(format!("{} decisions a month, half of them within {} day{s}", short(decided.mean), short(delay.mean)))
}

/// Both errors.
pub fn errors(story: &Story) -> Option<String> {
    let (harm, good) = (story.summary("harm_passed_share")?, story.summary("good_blocked_share")?);
    let (passed, stopped) = (format_per_hundred(harm.mean), format_per_hundred(good.mean));
    Some(format!("Of 100 harmful proposals {passed} pass, of 100 good ones {stopped} are stopped"))
}

/// What became of the money.
pub fn money(story: &Story) -> Option<String> {
    let sign = &story.scenario.currency;
    let paid_in = last_mean(story, "money_paid_in").filter(|paid_in| *paid_in > 0.0)?;
    let [spent, taken] = ["money_spent", "money_diverted"].map(|id| last_mean(story, id).map(|money| money / paid_in));
    let part = |share: f64| match format_per_hundred(share).strip_prefix("under ") {
        Some(number) => format!("under {sign}{number}"),
        None => format!("{sign}{}", format_per_hundred(share)),
    };
    let recovered = last_mean(story, "money_recovered").unwrap_or(0.0) / paid_in;
    let for_good = if recovered > 0.0 { " for good" } else { "" };
    let taken = taken.filter(|taken| *taken > 0.0).map(|taken| part((taken - recovered).max(0.0)));
    let taken = taken.map_or_else(|| "none was stolen".to_owned(), |taken| format!("{taken} were stolen{for_good}"));
    Some(format!("Of every {sign}100 paid in, {} were spent on work and {taken}", part(spent?)))
}

/// How many leave.
pub fn people(story: &Story) -> Option<String> {
    let (exits, all) = (story.summary("exits")?.mean, story.scenario.groups.iter().map(|group| group.count).sum::<u32>());
    if let Some(joined) = story.summary("joined") {
        let [joined, exits] = [joined.mean, exits].map(short);
        return Some(format!("On average {joined} people and organisations join, and {exits} leave other than by turnover"));
    }
    Some(if exits > 0.0 {
        format!("Of {all} people and organisations {} leave, on average", short(exits))
    } else {
        format!("None of {all} people and organisations leaves")
    })
}
