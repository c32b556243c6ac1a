//! Reports the effect of one rule: what differs without it, qualified by the uncertainty of the
//! runs.

use crate::cli::trace_text::wrapped;
use crate::experiment::compare::LEVEL;
use crate::metrics::{NET_LOSS, WAIT_OF_KIND};
use crate::stats::Paired;
use crate::story::words::joined;
use folkmoot_base::format;

const GROSS_LOSS: &str = "drained_share";
const DISHONEST_PAID: &str = "harm_passed_share_adversary";

/// A smaller shift of formal power is not mentioned.
const MIN_POWER_SHIFT: f64 = 0.03;
const POWER_WORDING: [&str; 2] = ["the most powerful member holds # % of the formal power", "# %"];

/// How the wait for one kind of decision is called, before the kind.
const WAIT_CALLED: &str = "the time to a decision on ";

/// The metrics of harm and their wording, with `#` for the percentage. The first that applies is
/// stated with and without the rule.
const HARM_METRICS: [(&str, &str, &str); 4] = [
    (NET_LOSS, "# % of all money is stolen and not recovered", "# %"),
    (GROSS_LOSS, "# % of all money is stolen", "# %"),
    (DISHONEST_PAID, "# of 100 dishonest proposals are paid", "#"),
    ("harm_passed_share_honest", "# of 100 harmful honest proposals are carried out", "#"),
];

/// A gain or cost of the rule: metric, its name if the difference is not significant, factor, and
/// the sentence where the metric is less and more with the rule.
type SideEffect = (&'static str, &'static str, f64, [&'static str; 2]);

/// The costs of sanctions, audits and instalments, which are stated where those are in use.
const CONTROL_COSTS: [SideEffect; 4] = [
    (
        "dismissed_innocent",
        "the innocent members dismissed",
        1.0,
        [
            "Dismissals of innocent members fall by # a run.",
            "Dismissals of innocent members rise by # a run.",
        ],
    ),
    (
        "suspended_days_innocent",
        "the suspension of innocent members",
        1.0,
        [
            "Innocent members are suspended for # days less in all.",
            "Innocent members are suspended for # days more in all.",
        ],
    ),
    ("control_cost", "the cost of audits", 1.0, ["Audits cost # less.", "Audits cost # more."]),
    (
        "delivery_delay_median_days",
        "the time to delivery",
        1.0,
        ["Work is delivered # days sooner.", "Work is delivered # days later."],
    ),
];

/// The gains and costs of any rule.
const SIDE_EFFECT_METRICS: [SideEffect; 3] = [
    (
        "delay_median_days",
        "the time to a decision",
        1.0,
        ["A decision takes # days less.", "A decision takes # days longer."],
    ),
    (
        "good_blocked_share",
        "the good proposals stopped",
        100.0,
        [
            "Per 100 good proposals, # fewer are stopped.",
            "Per 100 good proposals, # more are stopped.",
        ],
    ),
    (
        "harm_passed_share_honest",
        "the harmful honest proposals carried out",
        100.0,
        [
            "Per 100 harmful honest proposals, # fewer are carried out.",
            "Per 100 harmful honest proposals, # more are carried out.",
        ],
    ),
];

/// What the paired runs show about a difference.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Significance {
    /// No pair differs.
    Identical,
    /// The difference may be zero.
    NotSignificant,
    /// There is a difference; with a single pair, in that pair.
    Significant,
}

fn significance(paired: &Paired) -> Significance {
    match paired.interval {
        Some(interval) if interval.low <= 0.0 && interval.high >= 0.0 => {
            Significance::NotSignificant
        }
        None if paired.difference.abs() <= 0.0 => Significance::Identical,
        // Runs that all differ by the same have no interval, and a few of them prove nothing.
        None if paired.p.is_some_and(|p| p > 1.0 - LEVEL) => Significance::NotSignificant,
        Some(_) | None => Significance::Significant,
    }
}

/// The whole answer, in sentences; `rules` are paths, `differences` are of the runs with the rule
/// less those without it. `controls` are the ids from [`crate::metrics::control_metrics`].
pub(crate) fn describe_rule_effect(
    rules: &[String],
    differences: &[(String, Paired)],
    controls: &[&str],
    currency: &str,
) -> String {
    let ((rule, it), harm) = (name_rules(rules), main_harm(differences, controls));
    let of = |id: &str| difference_in(differences, id);
    let others =
        SIDE_EFFECT_METRICS.iter().filter(|besides| harm.is_none_or(|(id, ..)| id != besides.0));
    let others = CONTROL_COSTS.iter().filter(|cost| controls.contains(&cost.0)).chain(others);
    let besides: Vec<_> = others
        .flat_map(|besides| side_effect_differences(besides, differences, currency))
        .collect();
    let (power, value) = (of("formal_power_top"), of("delivered_value_per_month"));
    let all =
        besides.iter().map(|(_, paired)| paired).chain(harm.iter().map(|(.., paired)| paired));
    let mut all = all.chain(&power).chain(&value).peekable();
    let Some(runs) = all.peek().map(|paired| paired.n) else {
        return format!("No run measures the effect of {rule}.");
    };
    if all.all(|paired| significance(paired) == Significance::Identical) {
        let runs =
            if runs == 1 { "in this one run".to_owned() } else { format!("in any of {runs} runs") };
        return format!(
            "Removing {rule} changes neither the outcomes nor the time to a decision {runs}."
        );
    }
    let mut sentences =
        Vec::from_iter((runs == 1).then(|| "One run is too few for a conclusion.".to_owned()));
    let is_significant = |paired: &Paired| significance(paired) == Significance::Significant;
    let shift =
        power.filter(|power| is_significant(power) && power.difference.abs() >= MIN_POWER_SHIFT);
    sentences.extend(shift.map(|power| describe_shares((&rule, it), POWER_WORDING, &power)));
    sentences.extend(value.filter(is_significant).map(|value| describe_value(&rule, &value)));
    sentences.extend(harm.map(|(_, what, paired)| describe_shares((&rule, it), what, &paired)));
    let mut insignificant = Vec::from_iter(
        value.filter(|value| !is_significant(value)).map(|_| "the value delivered".to_owned()),
    );
    let mut is_first = true;
    for ((called, factor, [less, more]), paired) in &besides {
        match significance(paired) {
            Significance::Significant => {
                let sentence = if paired.difference < 0.0 { less } else { more };
                let size = format_effect_size(factor * paired.difference.abs());
                let told = sentence.replace('#', &size);
                let told = if size == "1" { told.replace("1 days", "1 day") } else { told };
                // Otherwise it could be read as what happens without the rule.
                sentences.push(if std::mem::take(&mut is_first) {
                    continued(&format!("With {rule},"), &told)
                } else {
                    told
                });
            }
            // Of what never happens there is nothing to say.
            Significance::Identical if paired.a.abs() <= 0.0 => {}
            Significance::Identical | Significance::NotSignificant => {
                insignificant.push(called.clone())
            }
        }
    }
    // The waits of several kinds are named together.
    let waits: Vec<String> =
        insignificant.extract_if(.., |called| called.starts_with(WAIT_CALLED)).collect();
    let kinds: Vec<String> =
        waits.iter().map(|called| called[WAIT_CALLED.len()..].to_owned()).collect();
    insignificant
        .extend((!kinds.is_empty()).then(|| format!("{WAIT_CALLED}{}", joined(&kinds, "or"))));
    if !insignificant.is_empty() {
        sentences.push(format!(
            "There is no significant difference in {}.",
            joined(&insignificant, "or")
        ));
    }
    sentences.join(" ")
}

/// States what the rule does to the loss from an attack; `None` if no run measures that.
pub(crate) fn describe_loss(
    rules: &[String],
    differences: &[(String, Paired)],
    controls: &[&str],
) -> Option<String> {
    let ((rule, it), (id, wording, paired)) =
        (name_rules(rules), main_harm(differences, controls)?);
    [NET_LOSS, GROSS_LOSS, DISHONEST_PAID]
        .contains(&id)
        .then(|| describe_shares((&rule, it), wording, &paired))
}

/// Renders sentences as a paragraph that begins with the condition under which they hold.
pub(crate) fn labelled(condition: &str, sentences: &str) -> String {
    wrapped(&continued(&format!("{condition}:"), sentences), "")
}

/// Puts words before a sentence, which loses its capital.
fn continued(start: &str, sentence: &str) -> String {
    let (first, rest) = sentence.split_at_checked(1).unwrap_or_default();
    format!("{start} {}{rest}", first.to_lowercase())
}

/// Returns the names of the rules, and their pronoun.
fn name_rules(rules: &[String]) -> (String, &'static str) {
    let name = |path: &String| format!("`{}`", path.rsplit('.').next().unwrap_or_default());
    (
        rules.iter().map(name).collect::<Vec<String>>().join(" and "),
        if rules.len() > 1 { "them" } else { "it" },
    )
}

fn difference_in(differences: &[(String, Paired)], id: &str) -> Option<Paired> {
    differences.iter().find(|(metric, _)| metric == id).map(|(_, paired)| *paired)
}

/// Returns the first of [`HARM_METRICS`] that applies, with its wording and its difference.
fn main_harm(
    differences: &[(String, Paired)],
    controls: &[&str],
) -> Option<(&'static str, [&'static str; 2], Paired)> {
    let of = |id: &str| difference_in(differences, id);
    let is_attacked =
        of(DISHONEST_PAID).is_some() || of(GROSS_LOSS).is_some_and(|loss| loss.a.max(loss.b) > 0.0);
    let applies = |id: &str| {
        if id == NET_LOSS {
            is_attacked && controls.contains(&id)
        } else {
            is_attacked || id != GROSS_LOSS
        }
    };
    HARM_METRICS
        .iter()
        .filter(|(id, ..)| applies(id))
        .find_map(|&(id, without, with)| Some((id, [without, with], of(id)?)))
}

/// What a metric is called, its factor, and the sentences for less and for more.
type Wording = (String, f64, [String; 2]);

/// Returns the differences in one of [`SIDE_EFFECT_METRICS`] with their wording. Waits by kind of
/// decision replace the wait over all kinds.
fn side_effect_differences(
    &(id, called, factor, sentences): &SideEffect,
    differences: &[(String, Paired)],
    currency: &str,
) -> Vec<(Wording, Paired)> {
    let of_kind = |(metric, paired): &(String, Paired)| {
        let kind = metric.strip_prefix(WAIT_OF_KIND).filter(|_| WAIT_OF_KIND.starts_with(id))?;
        let named = |text: &str| text.replace("decision", &format!("decision on `{kind}`"));
        Some(((named(called), factor, sentences.map(named)), *paired))
    };
    let by_kind: Vec<_> = differences.iter().filter_map(of_kind).collect();
    let overall = differences.iter().filter(|(metric, _)| metric == id);
    let sign = if id == "control_cost" { currency } else { "" };
    let sentences = sentences.map(|text| text.replace('#', &format::with_currency(sign, "#")));
    let overall =
        overall.map(|(_, paired)| ((called.to_owned(), factor, sentences.clone()), *paired));
    if by_kind.is_empty() { overall.collect() } else { by_kind }
}

/// States the change in the value delivered: in percent, unless that would mislead.
fn describe_value(rule: &str, value: &Paired) -> String {
    let size = value
        .relative_change()
        .map(|change| format!("{} % ", format_effect_size(100.0 * change.abs())));
    format!(
        "With {rule}, {}{} value is delivered.",
        size.unwrap_or_default(),
        if value.difference < 0.0 { "less" } else { "more" }
    )
}

/// States a share without the rule and with it, each in its wording.
fn describe_shares((rule, it): (&str, &str), wording: [&str; 2], paired: &Paired) -> String {
    let [without, with] = [100.0 * paired.a, 100.0 * paired.b];
    let real = significance(paired) == Significance::Significant;
    // As many digits as tell the two apart; what happens now and then is not 0.
    let places = (0..3)
        .find(|&places| !real || format!("{without:.places$}") != format!("{with:.places$}"))
        .unwrap_or(3);
    let shown = |number: f64| match format!("{number:.places$}") {
        zero if zero == "0" && number > 0.0 => "less than 1".to_owned(),
        shown => shown,
    };
    let end = if real { "" } else { " (no significant difference)" };
    format!(
        "Without {rule}, {}; with {it}, {}{end}.",
        wording[0].replace('#', &shown(without)),
        wording[1].replace('#', &shown(with))
    )
}

/// Formats the size of an effect with one or two significant digits.
fn format_effect_size(size: f64) -> String {
    let places = format::places(size, &[9.95, 0.095]);
    if size < 0.0095 { "less than 0.01".to_owned() } else { format::trimmed(size, places) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stats::paired;

    /// Metrics with their values without the rule and with it, run by run.
    type Runs<'r> = [(&'r str, &'r [f64], &'r [f64])];

    fn describe_runs(runs: &Runs) -> String {
        let of = |(id, without, with): &(&str, &[f64], &[f64])| {
            Some(((*id).to_owned(), paired(without, with, 0.95)?))
        };
        let controls: Vec<&str> = runs.iter().map(|run| run.0).collect();
        let differences: Vec<_> = runs.iter().filter_map(of).collect();
        describe_rule_effect(
            &["decisions.operational.route.review".to_owned()],
            &differences,
            &controls,
            "€",
        )
    }

    #[test]
    fn every_sentence_is_as_sure_as_its_numbers() {
        let (theft, honest) = ("harm_passed_share_adversary", "harm_passed_share_honest");
        let (money, days, good) = ("drained_share", "delay_median_days", "good_blocked_share");
        let cases: [(&Runs, &str); 12] = [
            (
                &[
                    (theft, &[0.2, 0.21, 0.22], &[0.01, 0.0, 0.02]),
                    (money, &[0.08, 0.07, 0.085], &[0.01, 0.004, 0.008]),
                    (days, &[3.0, 3.1, 3.2], &[3.4, 3.5, 3.61]),
                    (good, &[0.01, 0.02, 0.03], &[0.04, 0.051, 0.06]),
                ],
                "Without `review`, 8 % of all money is stolen; with it, 1 %. With `review`, a decision \
                 takes 0.4 days longer. Per 100 good proposals, 3 more are stopped.",
            ),
            (
                &[
                    (theft, &[0.5, 0.6, 0.4], &[0.6, 0.4, 0.5]),
                    (money, &[0.1, 0.2, 0.1], &[0.2, 0.1, 0.1]),
                    (days, &[3.0; 3], &[3.0; 3]),
                ],
                "Without `review`, 13 % of all money is stolen; with it, 13 % (no significant difference). There is no \
                 significant difference in the time to a decision.",
            ),
            // What is less with the rule, and more.
            (
                &[
                    (theft, &[0.1, 0.11, 0.12], &[0.2, 0.22, 0.24]),
                    (money, &[0.1, 0.11, 0.12], &[0.2, 0.22, 0.24]),
                    (days, &[5.0, 6.0, 7.0], &[3.0, 4.1, 5.0]),
                    (good, &[0.2, 0.21, 0.22], &[0.1, 0.12, 0.11]),
                ],
                "Without `review`, 11 % of all money is stolen; with it, 22 %. With `review`, a decision takes 2 days less. \
                 Per 100 good proposals, 10 fewer are stopped.",
            ),
            // With controls, the loss is net of recovery and their costs follow.
            (
                &[
                    (money, &[0.2; 6], &[0.2; 6]),
                    (NET_LOSS, &[0.2; 6], &[0.1; 6]),
                    ("control_cost", &[0.0; 6], &[6000.0; 6]),
                ],
                "Without `review`, 20 % of all money is stolen and not recovered; with it, 10 %. With `review`, audits cost €6 000 more.",
            ),
            // A difference that whole numbers hide.
            (
                &[(theft, &[0.541, 0.542, 0.543], &[0.537, 0.538, 0.538])],
                "Without `review`, 54.2 of 100 dishonest proposals are paid; with it, 53.8.",
            ),
            // Now and then is not never.
            (
                &[(theft, &[0.9, 0.91, 0.92], &[0.0, 0.0, 0.01])],
                "Without `review`, 91 of 100 dishonest proposals are paid; with it, less than 1.",
            ),
            // The same difference in every run has no interval: of six runs it is one, of two it
            // may be chance.
            (
                &[(theft, &[0.5; 6], &[0.25; 6])],
                "Without `review`, 50 of 100 dishonest proposals are paid; with it, 25.",
            ),
            (
                &[(theft, &[0.5; 2], &[0.25; 2])],
                "Without `review`, 50 of 100 dishonest proposals are paid; with it, 25 (no significant difference).",
            ),
            // Nobody attacks: the harm is honest, and there is no word of money that nobody takes.
            (
                &[(honest, &[0.5, 0.51, 0.52], &[0.3, 0.31, 0.33]), (money, &[0.0; 3], &[0.0; 3])],
                "Without `review`, 51 of 100 harmful honest proposals are carried out; with it, 31.",
            ),
            (
                &[(theft, &[0.5, 0.6], &[0.5, 0.6]), (days, &[3.0, 4.0], &[3.0, 4.0])],
                "Removing `review` changes neither the outcomes nor the time to a decision in any of 2 runs.",
            ),
            (
                &[(theft, &[0.5], &[0.25]), (days, &[3.0], &[4.0])],
                "One run is too few for a conclusion. Without `review`, 50 of 100 dishonest proposals are paid; with it, 25. \
                 With `review`, a decision takes 1 day longer.",
            ),
            (&[], "No run measures the effect of `review`."),
        ];
        for (runs, words) in cases {
            assert_eq!(describe_runs(runs), words);
        }
    }
}
