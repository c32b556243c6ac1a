//! Decides which leads earn credit. An organisation that does little looks good on many criteria:
//! it funds few bad ideas, keeps its money, and needs no funder. `brief`, `compare` and the
//! workbench all ask here before they call a rule set better.
//!
//! In the main cases, a rule set gets no credit:
//!
//! - For any advantage, if it has a body that misses its quorum at more than three meetings in
//!   four.
//! - For shorter waits, or fewer harmful requests passed, if it runs out of money
//!   (`ended_without_money`) more often, or leaves more requests undecided.
//! - For depending less on its largest funder, if it has the same funding and exit terms as the
//!   other. That can then only come from spending less.
//! - For money that lasts longer, if it has the same funding and requests as the other, and does
//!   less useful work.

use folkmoot_base::random::Distribution;
use folkmoot_base::rules::Exit;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Dues, Group, Income, Pays, RequestCosts, Scenario, Tranches};
use folkmoot_runs::quantity::catalogue::Entry;
use folkmoot_runs::quantity::criterion::Criterion;
use folkmoot_runs::quantity::failures::hardly_ever_has_quorum;

/// Why a rule set that leads on a criterion is not called better for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NoCredit {
    /// The leader's meetings hardly ever reach their quorum.
    MissesQuorum,
    /// The leader runs out of money clearly more often than its rival.
    RunsOutOfMoney,
    /// The leader leaves clearly more requests undecided.
    LeavesUndecided,
    /// The leader delivers clearly less value.
    DeliversLess,
    /// The leader has the same funders, pledges and exit terms as its rival, so it only leaves more
    /// of the money unused.
    SpendsLess,
    /// The leader's calendar merely has more of the same requests decided by the day on which the
    /// run ends.
    EndOfRun,
}

impl NoCredit {
    /// Returns what the leading rule set does, to follow its name or "it".
    pub fn reason(self) -> &'static str {
        match self {
            NoCredit::MissesQuorum => "hardly ever has a quorum",
            NoCredit::RunsOutOfMoney => "runs out of money",
            NoCredit::LeavesUndecided => "leaves requests undecided",
            NoCredit::DeliversLess => "gets less done",
            NoCredit::SpendsLess => "only spends less",
            NoCredit::EndOfRun => "is only ahead on the day the run ends",
        }
    }
}

/// A scenario's funding, for testing whether two rule sets are funded alike: who gives how much, on
/// what terms it can be taken back, and how much is asked for. Names play no part.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Funding {
    pledges: Vec<Pledges>,
    /// The exit terms, income and dues of each version of the rules, without consecutive repeats.
    terms: Vec<(Exit, Option<Income>, Vec<Dues>)>,
    /// The requests a day and their cost, of each stream that pays for work or purchases.
    requests: Vec<(f64, RequestCosts)>,
}

#[derive(Clone, Debug, PartialEq)]
struct Pledges {
    count: u32,
    each: Distribution,
    listed: Vec<Option<f64>>,
    tranches: Option<Tranches>,
}

impl Funding {
    pub(crate) fn of(scenario: &Scenario) -> Funding {
        let gives = |group: &&Group| {
            group.pledge.median() > 0.0
                || group.members.iter().any(|member| member.pledge > Some(0.0))
        };
        let pledges = |group: &Group| {
            let listed = group.members.iter().map(|member| member.pledge).collect();
            Pledges { count: group.count, each: group.pledge, listed, tranches: group.tranches }
        };
        let mut pledges: Vec<_> = scenario.groups.iter().filter(gives).map(pledges).collect();
        pledges.stable_sort_by(|one, other| {
            one.each.median().total_cmp(&other.each.median()).then(one.count.cmp(&other.count))
        });

        let mut terms: Vec<_> = scenario
            .all_versions()
            .map(|(.., rules)| {
                let dues = rules.groups.iter().filter_map(|group| group.dues).collect();
                (rules.organisation.exit, rules.organisation.treasury.income, dues)
            })
            .collect();
        terms.dedup();

        let paying = scenario
            .sources
            .iter()
            .filter(|it| it.per_day > 0.0 && matches!(it.pays, Pays::Work(_) | Pays::AtOnce));
        let mut requests: Vec<_> =
            paying.map(|source| (source.per_day, source.cost.clone())).collect();
        requests.stable_sort_by(|one, other| {
            one.0.total_cmp(&other.0).then(one.1.median().total_cmp(&other.1.median()))
        });

        Funding { pledges, terms, requests }
    }
}

/// The results and funding from which credit for a lead is decided. Rule sets are identified by
/// index.
pub(crate) struct Evidence<'a> {
    /// Whether the first of two rule sets is worse on a criterion by enough to count, for whatever
    /// reason.
    pub is_behind: &'a dyn Fn(Criterion, [usize; 2]) -> bool,
    /// A rule set's mean of a criterion.
    pub mean: &'a dyn Fn(usize, Criterion) -> Option<f64>,
    pub fundings: &'a [Funding],
}

impl Evidence<'_> {
    /// The criteria that `no_credit` consults, besides the criterion of the lead itself.
    pub(crate) const ROWS: [Criterion; 5] = [
        Criterion::Quorum,
        Criterion::RunsOut,
        Criterion::Open,
        Criterion::Work,
        Criterion::StoppedByMoney,
    ];

    /// Returns why a lead over a rival would earn no credit; `None` if it would. Without a `row`,
    /// the lead is in a metric that no criterion resembles.
    pub(crate) fn no_credit(
        &self,
        row: Option<Criterion>,
        [leader, rival]: [usize; 2],
    ) -> Option<NoCredit> {
        use Criterion::*;

        if hardly_ever_has_quorum((self.mean)(leader, Quorum)) {
            return Some(NoCredit::MissesQuorum);
        }

        let lags = |row: Criterion| (self.is_behind)(row, [leader, rival]);
        let leads = |row: Criterion| (self.is_behind)(row, [rival, leader]);
        let is_starved = || lags(RunsOut) && lags(Work);
        let is_helped_by_lack_of_money = match row {
            Some(Harmful | Paid | Open | Wait | WaitByMoney | Long | Dependence | Shortfall) => {
                lags(RunsOut)
            }
            // The rules set these; lack of money moves them only a little.
            Some(row @ (Power | Autonomy)) => is_starved() && !leads(row),
            Some(Quorum | Failed) => false,
            _ => is_starved(),
        };
        if is_helped_by_lack_of_money {
            return Some(NoCredit::RunsOutOfMoney);
        }

        let row = row?;
        if matches!(
            row,
            Harmful
                | Paid
                | Stopped
                | StoppedByMoney
                | Wait
                | WaitByMoney
                | Long
                | Dependence
                | Shortfall
        ) && lags(Open)
        {
            return Some(NoCredit::LeavesUndecided);
        }

        let [own, other] = [leader, rival].map(|set| self.fundings.get(set));
        let has_same_funders =
            || own.map(|it| (&it.pledges, &it.terms)) == other.map(|it| (&it.pledges, &it.terms));
        let mostly_runs_out = |set: usize| (self.mean)(set, RunsOut) > Some(0.5);
        let is_helped_by_doing_less = match row {
            Dependence | Shortfall => return has_same_funders().then_some(NoCredit::SpendsLess),
            // The same money runs out under both, and buys no more for being spent later.
            Failed
                if own == other
                    && mostly_runs_out(leader)
                    && mostly_runs_out(rival)
                    && !leads(Work) =>
            {
                return Some(NoCredit::SpendsLess);
            }
            // It rejects more of everything. One that tells good from bad better keeps its credit.
            Harmful => lags(StoppedByMoney),
            // With the same money and the same requests, its money lasts because its rules hold
            // work back.
            RunsOut | Unpaid => own == other,
            Failed => own == other && leads(RunsOut),
            _ => false,
        };
        (is_helped_by_doing_less && lags(Work)).then_some(NoCredit::DeliversLess)
    }
}

/// Returns the criterion whose rules of credit apply to a metric: its own, or one that doing less
/// improves in the same way.
pub(crate) fn criterion_like(metric: &str) -> Option<Criterion> {
    Entry::of(metric).credit_like
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lead_earns_no_credit_where_doing_less_or_lack_of_money_explains_it() {
        use Criterion::{
            Failed, Harmful, Open, Power, RunsOut, Shortfall, StoppedByMoney, Taken, Wait, Work,
        };
        use NoCredit::{DeliversLess, LeavesUndecided, RunsOutOfMoney, SpendsLess};
        let funding = |notice: u32| Funding {
            pledges: Vec::new(),
            terms: vec![(Exit::resigning(folkmoot_base::units::Ticks(notice)), None, Vec::new())],
            requests: Vec::new(),
        };

        // The criterion, where the leader lags, where its rival lags, and whether their funding is
        // the same.
        for (row, lags, rival_lags, is_same, expected) in [
            (Shortfall, &[][..], &[][..], true, Some(SpendsLess)),
            (Shortfall, &[Work], &[], false, None),
            (Shortfall, &[RunsOut], &[], false, Some(RunsOutOfMoney)),
            (Harmful, &[RunsOut], &[], true, Some(RunsOutOfMoney)),
            (Harmful, &[Work, StoppedByMoney], &[], true, Some(DeliversLess)),
            (Harmful, &[Work], &[], true, None),
            (Harmful, &[StoppedByMoney], &[], true, None),
            (Wait, &[RunsOut], &[], true, Some(RunsOutOfMoney)),
            (Wait, &[Open], &[], true, Some(LeavesUndecided)),
            (Wait, &[Work], &[], true, None),
            (Taken, &[RunsOut], &[], true, None),
            (Taken, &[RunsOut, Work], &[], true, Some(RunsOutOfMoney)),
            (RunsOut, &[Work], &[], true, Some(DeliversLess)),
            (RunsOut, &[Work], &[], false, None),
            (RunsOut, &[], &[], true, None),
            (Failed, &[Work], &[RunsOut], true, Some(DeliversLess)),
            (Failed, &[Work], &[], true, None),
            (Power, &[Work, RunsOut, Open], &[Power], true, None),
            (Power, &[Work, RunsOut], &[], true, Some(RunsOutOfMoney)),
        ] {
            let evidence = Evidence {
                is_behind: &|row, [of, _]| [lags, rival_lags][of].contains(&row),
                mean: &|_, _| None,
                fundings: &[funding(0), funding(u32::from(!is_same))],
            };
            assert_eq!(
                evidence.no_credit(Some(row), [0, 1]),
                expected,
                "{row:?}, behind on {lags:?}"
            );
        }
    }

    #[test]
    fn spending_the_same_money_later_is_no_fewer_standstills_unless_it_buys_more() {
        for (runs_out, delivers_more, expected) in
            [(0.9, false, Some(NoCredit::SpendsLess)), (0.9, true, None), (0.5, false, None)]
        {
            let evidence = Evidence {
                is_behind: &|row, [of, _]| delivers_more && row == Criterion::Work && of == 1,
                mean: &|_, row| (row == Criterion::RunsOut).then_some(runs_out),
                fundings: &[],
            };
            assert_eq!(evidence.no_credit(Some(Criterion::Failed), [0, 1]), expected);
        }
    }

    #[test]
    fn nothing_earns_credit_once_more_than_three_meetings_in_four_miss_their_quorum() {
        let evidence = Evidence {
            is_behind: &|_, _| false,
            mean: &|set, _| Some([0.75, 0.76][set]),
            fundings: &[],
        };
        for row in [Some(Criterion::Power), Some(Criterion::Work), None] {
            assert_eq!(
                [[0, 1], [1, 0]].map(|pair| evidence.no_credit(row, pair)),
                [None, Some(NoCredit::MissesQuorum)]
            );
        }
    }
}
