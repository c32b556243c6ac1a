//! Ranks findings by what is at stake, and makes an answer of the first.

use super::{AUDIT_FEES, Finding, Remark, Role, STANDSTILL, Theme};
use crate::comparison::robustness::{FirstQuestion, Verdict};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_model::metrics::{REQUEST_WAIT, id};

/// A loss of so many thresholds of useful work, which is a fifth of it, comes before any gain.
const COLLAPSE_OF_WORK: f64 = 4.0;

/// Rules can differ in a right that ordinary years never use, so no report denies a difference in general.
const SAME_IN_ORDINARY_YEARS: &str =
    "In ordinary years, waits, rejections and useful work stay about the same";

/// The findings on two rule sets, the most important first.
#[derive(Clone, Debug, Default)]
pub struct Findings(Vec<Finding>);

/// What a change of the rules does, in sentences.
#[derive(Clone, Debug, Default)]
pub struct Answer {
    /// The main findings, without a full stop.
    pub title: String,
    /// Whether they hold.
    pub assurance: String,
    /// The largest finding that goes the other way; empty if no side is the better one.
    pub counterpart: String,
    /// Whether that says more than that no gain or price was found.
    pub has_counterpart: bool,
}

impl Finding {
    /// Returns whether it may be quoted as a reason for or against a rule set.
    fn is_quotable(&self) -> bool {
        self.quantity.role == Role::Headline && self.counts() && self.no_credit.is_none()
    }

    /// Returns whether it would be wrong to say that no gain, or no drawback, shows at all.
    fn leans(&self, is_gain: bool) -> bool {
        (self.quantity.role == Role::Headline || self.quantity.id == AUDIT_FEES)
            && (self.is_nearly_counted() || self.counts())
            && self.is_gain() == Some(is_gain)
    }

    /// Returns whether the second rule set works so much worse that nothing makes up for it.
    fn is_collapse(&self) -> bool {
        let is_grave = match self.quantity.id.as_str() {
            id::DELIVERED_VALUE_PER_MONTH => self.size() > COLLAPSE_OF_WORK,
            id => [STANDSTILL, id::MISSED_QUORUM_SHARE].contains(&id),
        };
        is_grave && self.is_gain() == Some(false)
    }
}

impl FromIterator<Finding> for Findings {
    fn from_iter<I: IntoIterator<Item = Finding>>(all: I) -> Findings {
        let rank = |it: &Finding| {
            // A standstill that may vanish still matters more than a lesser change that holds.
            let is_grave = it.quantity.id == STANDSTILL
                && it.is_collapse()
                && it.verdict() != Some(Verdict::Depends);
            let doubts = [!it.counts(), it.no_credit.is_some(), !it.may_hold() && !is_grave];
            (!it.is_significant, it.quantity.role, doubts, !it.is_collapse())
        };
        let mut all = Vec::from_iter(all);
        all.stable_sort_by(|a, b| rank(a).cmp(&rank(b)).then(b.stake().total_cmp(&a.stake())));
        Findings(all)
    }
}

impl Findings {
    pub fn iter(&self) -> std::slice::Iter<'_, Finding> {
        self.0.iter()
    }

    pub fn get(&self, id: &str) -> Option<&Finding> {
        self.iter().find(|it| it.quantity.id == id)
    }

    /// Returns the finding on the money stolen, if any is.
    pub fn theft(&self) -> Option<&Finding> {
        self.iter().find(|it| {
            it.quantity.is_theft()
                && it.quantity.role == Role::Headline
                && it.paired.a.max(it.paired.b) > 0.0
        })
    }

    /// Returns those that may be quoted as a reason for or against a rule set.
    pub fn quotable(&self) -> impl Iterator<Item = &Finding> {
        self.iter().filter(|it| it.is_quotable())
    }

    /// Returns the largest gain of the second rule set, or its largest price.
    pub fn largest(&self, is_gain: bool) -> Option<&Finding> {
        self.quotable().find(|it| it.is_gain() == Some(is_gain))
    }

    /// Returns the finding that is the answer if none is quotable.
    pub fn largest_detail(&self) -> Option<&Finding> {
        let mut details = self.iter().filter(|it| it.quantity.role == Role::Detail);
        details.find(|it| it.counts() && it.no_credit.is_none() && !it.is_assumed)
    }

    /// Returns the assumption that would settle most of them, if somebody can find it out.
    pub fn first_question(&self) -> Option<FirstQuestion> {
        let shown =
            self.iter().filter(|it| it.quantity.role == Role::Headline && !it.is_end_effect());
        let named =
            shown.filter_map(|it| Some((it.quantity.label.clone(), it.robustness.as_ref()?)));
        FirstQuestion::of(&named.collect::<Vec<_>>())
    }

    /// Returns the answer, with up to two findings of different themes in its title if it `is_long`.
    pub fn answer(&self, is_long: bool) -> Answer {
        let Some(first) = self.quotable().next() else { return self.lack_of_answer() };
        let is_second = |it: &&Finding| {
            let is_opposed = it.is_gain().zip(first.is_gain()).is_some_and(|(a, b)| a != b);
            it.quantity.theme != first.quantity.theme && it.may_hold() && !is_opposed
        };
        let second = self.quotable().find(is_second).filter(|_| is_long);
        let mut leading: Vec<_> = [first].into_iter().chain(second).collect();
        leading.stable_sort_by_key(|it| it.quantity.theme != Theme::Power);

        let side = leading.iter().find_map(|it| it.is_gain());
        // A shift of the say is neither a gain nor a price, so either can follow it.
        let other = side.map_or_else(
            || self.largest(false).or(self.largest(true)),
            |is_gain| self.largest(!is_gain),
        );
        let is_price = other.map_or(side == Some(true), |it| it.is_gain() == Some(false));
        let noun = if is_price { "drawback" } else { "gain" };
        let is_small_counterpart =
            |it: &Finding| it.leans(!is_price) && !(it.counts() && it.no_credit.is_some());
        let both_hold =
            leading.iter().filter(|it| it.verdict() == Some(Verdict::Holds)).count() > 1;
        Answer {
            title: capital(
                &leading.iter().map(|it| self.clause(it)).collect::<Vec<_>>().join(", and "),
            ),
            assurance: if both_hold {
                "Both hold under other assumptions."
            } else {
                leading
                    .iter()
                    .find(|it| it.verdict() != Some(Verdict::Holds))
                    .unwrap_or(&first)
                    .assurance()
            }
            .to_owned(),
            has_counterpart: other.is_some(),
            counterpart: match other {
                Some(it) => format!("The {noun}: {}.", it.clause()),
                None if side.is_some() && self.iter().any(is_small_counterpart) => {
                    format!("There is no notable {noun}.")
                }
                None => side.map_or_else(String::new, |_| {
                    format!("No {noun} shows in {}.", self.setting())
                }),
            },
        }
    }

    /// Lists the findings that count, by theme, as `label: now → proposed`.
    pub fn list_differences(&self) -> String {
        let mut counting: Vec<&Finding> = self.iter().collect();
        counting.retain(|it| it.counts() && it.quantity.role != Role::Other);
        counting.stable_sort_by_key(|it| (it.quantity.theme, &it.quantity.id));

        let mut sentences = Vec::new();
        for finding in counting {
            let [now, then] = finding.levels();
            sentences.push(format!("{}: {now} \u{2192} {then}.", capital(&finding.quantity.label)));
        }
        if !sentences.is_empty() {
            sentences.join(" ")
        } else if self.iter().any(|it| {
            it.quantity.role != Role::Other && it.applicable_remark() == Some(Remark::EitherWay)
        }) {
            "What differs in the simulated results could go either way.".to_owned()
        } else {
            "Little or no change in the simulated results.".to_owned()
        }
    }

    /// Words a finding; that on the say of a group together with the group on the other side.
    fn clause(&self, finding: &Finding) -> String {
        let mover = |is_up: bool| {
            let mut groups = self.quotable().filter(|it| (it.paired.difference > 0.0) == is_up);
            groups.find_map(|it| Some((it.quantity.group.as_ref()?, it)))
        };
        match mover(false).zip(mover(true)).filter(|_| finding.quantity.group.is_some()) {
            Some(((from, loss), (to, gain))) => {
                let is_shared = 3.0 * gain.paired.difference < -2.0 * loss.paired.difference;
                let others = if is_shared { " and others" } else { "" };
                let verb = if finding.may_hold() { "moves" } else { "may move" };
                format!("voting power {verb} from the {from} ({}) to the {to}{others}", loss.span())
            }
            None => finding.clause(),
        }
    }

    /// Returns whether these are the usual findings of honest runs, and not a few chosen metrics.
    fn is_about_ordinary_years(&self) -> bool {
        let has = |id: &str| self.get(id).is_some();

        // Every chosen metric is a headline.
        let has_others = has(id::DELIVERED_VALUE_PER_MONTH)
            || self.iter().any(|it| it.quantity.role != Role::Headline);
        let is_usual = has(id::SCOPE_WAIT_DAYS) || has(REQUEST_WAIT) && has_others;
        is_usual && self.iter().all(|it| it.attack.is_none())
    }

    /// Returns where a gain or a drawback was looked for, to follow "in".
    fn setting(&self) -> &'static str {
        if self.is_about_ordinary_years() { "ordinary years" } else { "these results" }
    }

    fn lack_of_answer(&self) -> Answer {
        let any = |is_so: fn(&Finding) -> bool| {
            self.iter().any(|it| it.quantity.role == Role::Headline && is_so(it))
        };
        if let Some(detail) = self.largest_detail() {
            return Answer {
                title: capital(&detail.clause()),
                assurance: detail.assurance().to_owned(),
                counterpart: "Nothing larger differs.".to_owned(),
                has_counterpart: true,
            };
        }
        let (title, why) = if self.0.is_empty() {
            ("Nothing can be compared", "No run has a value under both rule sets.")
        } else if self.iter().all(Finding::is_identical) && !self.is_about_ordinary_years() {
            ("These results stay the same", "Every run gives the same numbers.")
        } else if any(Finding::counts) {
            ("Neither side is better", "What looks like a gain comes from doing less.")
        } else if any(Finding::is_end_effect) {
            (
                "No lasting difference shows",
                "Useful work differs only because of where the run ends.",
            )
        } else if any(|it| it.verdict() == Some(Verdict::Depends)) {
            (
                "No difference in how the work goes is sure",
                "Each rule set leads under some assumptions.",
            )
        } else if any(|it| it.size() > 1.0 && !it.is_significant) {
            (
                "No clear difference shows in how the work goes",
                "What differs there could be chance.",
            )
        } else if self.is_about_ordinary_years() {
            (SAME_IN_ORDINARY_YEARS, "")
        } else {
            ("These results stay about the same", "")
        };
        Answer { title: title.to_owned(), assurance: why.to_owned(), ..Answer::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::stats::paired;
    use folkmoot_model::scenario::{PRESETS, Scenario};

    const WAIT: &str = REQUEST_WAIT;
    const WORK: &str = "delivered_value_per_month";

    fn finding(&(id, before, after): &(&str, f64, f64)) -> Finding {
        let scenario = Scenario::parse("test", PRESETS[0].text).expect("it is shipped");
        let paired = paired(&[before; 30], &[after; 30], 0.95).expect("there are pairs");
        Finding::new(id, &[&scenario], paired, 1e6).for_readers(&scenario)
    }

    fn answer(levels: &[(&str, f64, f64)]) -> String {
        let Answer { title, counterpart, .. } =
            levels.iter().map(finding).collect::<Findings>().answer(false);
        format!("{title}. {counterpart}")
    }

    #[test]
    fn small_audit_fees_are_not_denied() {
        let found = answer(&[(AUDIT_FEES, 0.0, 500.0), (WAIT, 29.0, 4.0)]);
        assert!(found.ends_with("There is no notable drawback."), "{found}");
    }

    #[test]
    fn the_largest_stake_leads_unless_something_collapses() {
        let faster = "The wait for a decision falls from 29 days to 4.";
        assert_eq!(
            answer(&[(WORK, 1.0, 0.9), (WAIT, 29.0, 4.0)]),
            format!("{faster} The drawback: useful work falls by 10 %.")
        );
        assert_eq!(
            answer(&[(WORK, 1.0, 0.99), (WAIT, 29.0, 4.0)]),
            format!("{faster} No drawback shows in these results.")
        );
        assert!(
            answer(&[(WORK, 1.0, 0.7), (WAIT, 29.0, 4.0)])
                .starts_with("Useful work falls by 30 %. The gain:")
        );
        assert!(
            answer(&[("survived", 1.0, 0.0), (WAIT, 29.0, 4.0)])
                .starts_with("The chance of a standstill rises from 0 % to 100 %.")
        );
        assert_eq!(answer(&[(WAIT, 29.0, 29.5)]), "These results stay about the same. ");
        assert_eq!(answer(&[]), "Nothing can be compared. ");
        assert!(
            answer(&[("exits", 0.0, 2.0)]).starts_with("The number of members who leave rises")
        );
        assert_eq!(answer(&[(WAIT, 29.0, 29.0)]), "These results stay the same. ");
    }
}
