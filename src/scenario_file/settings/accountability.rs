//! Sanctions, audits and instalments. A run reads the tables of the file, with names replaced by
//! ids.

use super::default_percent;
use super::sanctions_file::SanctionsFile;
use folkmoot_base::units::{BodyId, Money, Ratio, SourceId};
use folkmoot_base::written::{Length, Rate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What happens to a member who is found to have stolen, or is accused of it.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(from = "SanctionsFile<P>", bound(deserialize = "P: Deserialize<'de>"))]
pub struct Sanctions<P = SourceId> {
    /// What opens a case against a proposer.
    pub on: Vec<Trigger>,
    /// Longest suspension; `None` if nobody is suspended.
    pub suspend: Option<Length>,
    /// How the accused is dismissed; `None` if nobody is.
    pub dismiss: Option<Dismissal<P>>,
    /// Probability that a discovery also opens a case against each other insider.
    pub inquiry: Ratio,
    /// Recovery of stolen money after a discovery.
    pub recover: Option<Recovery>,
    /// Complaints of misconduct other than theft, each of which opens a case against a member.
    pub complaints: Option<Complaints>,
    /// How a suspension begins and is lifted.
    pub suspension: SuspensionProcedure<P>,
}

/// How a suspension begins and is lifted. By default it begins when the case opens, and nobody
/// lifts it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SuspensionProcedure<P = SourceId> {
    /// The motion that must pass before a suspension begins.
    pub proposed: Option<P>,
    /// The most suspensions that may begin within any period of the rate's length.
    pub at_most: Option<Rate>,
    /// The motion that ends a suspension early.
    pub reinstate: Option<P>,
}

impl<P> Default for SuspensionProcedure<P> {
    fn default() -> Self {
        SuspensionProcedure { proposed: None, at_most: None, reinstate: None }
    }
}

/// What a motion in a case would do to the accused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaseMotion {
    /// The accused is dismissed.
    Dismissal,
    /// The accused is suspended.
    Suspension,
    /// The suspension of the accused ends.
    Reinstatement,
}

impl CaseMotion {
    /// Returns the path of the key that says who brings and decides the motion.
    pub fn path(self) -> &'static str {
        match self {
            CaseMotion::Dismissal => "sanctions.dismiss.proposed",
            CaseMotion::Suspension => "sanctions.suspend.proposed",
            CaseMotion::Reinstatement => "sanctions.suspend.reinstate",
        }
    }

    /// Returns the name of the motion, which is also the name of its proposal stream.
    pub fn noun(self) -> &'static str {
        match self {
            CaseMotion::Dismissal => "dismissal",
            CaseMotion::Suspension => "suspension",
            CaseMotion::Reinstatement => "reinstatement",
        }
    }
}

impl<P> Sanctions<P> {
    /// Returns the motions that a case can bring.
    pub fn motions(&self) -> impl Iterator<Item = (CaseMotion, &P)> {
        let dismissal = match &self.dismiss {
            Some(Dismissal::Proposed(motion)) => Some(motion),
            Some(Dismissal::AtOnce) | None => None,
        };
        let all = [
            (CaseMotion::Dismissal, dismissal),
            (CaseMotion::Suspension, self.suspension.proposed.as_ref()),
            (CaseMotion::Reinstatement, self.suspension.reinstate.as_ref()),
        ];
        all.into_iter().filter_map(|(aim, motion)| Some((aim, motion?)))
    }
}

/// Complaints against a member on any ground but theft, such as neglect of duty. The misconduct
/// itself has no cost in the model.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Complaints {
    /// Rate at which each member is complained of, as in `"1 per 10 years"`.
    pub rate: Rate,
    /// Share of the complaints that are true, 0 to 1; members judge each with their usual error.
    /// Default: 50%, assumed.
    #[serde(default = "default_percent::<50>")]
    pub founded: Ratio,
}

/// What opens a case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Trigger {
    /// A theft is discovered.
    Discovery,
    /// A request is stopped, and at least one member has named self-dealing.
    Accusation,
}

/// How the accused is dismissed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schemars(rename = "DismissalFile")]
pub enum Dismissal<P = SourceId> {
    /// On the day on which the case opens, without a hearing.
    AtOnce,
    /// By a motion, in which nobody with an open case has a say. If the motion fails or lapses, the
    /// accused is cleared.
    Proposed(P),
}

/// Who brings a motion, and how it is decided.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ProposedFile {
    /// Body whose members bring the motion.
    pub body: String,
    /// Kind of decision whose route decides it. A motion costs nothing, so steps with a
    /// `when.cost_above` are skipped.
    pub kind: String,
    /// How long the member stays out of the body; only a `removal` has this key.
    #[serde(skip)]
    pub bars_for: Option<Length>,
}

/// Stolen money that comes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Recovery {
    /// Share of a discovered theft that is recovered, 0 to 1. Default: 25%; 59 % of victims recover
    /// less than a quarter (ACFE 2017).
    pub share: Ratio,
    /// Time from the discovery to the recovery. Default: 180 days, assumed.
    pub takes: Length,
}

impl Default for Recovery {
    fn default() -> Recovery {
        Recovery { share: Ratio::percent(25), takes: Length::days(180) }
    }
}

/// Regular audits, which can discover the thefts that were first paid since the last one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Audit {
    /// Time between audits, above 0; the first is held after one such interval.
    pub every: Length,
    /// Share of the payments that an audit examines, 0 to 1. Default: 100%. Financial audits are
    /// the first to detect only 3 % of frauds (ACFE 2024), so use a small share for those.
    #[serde(default = "default_percent::<100>")]
    pub share: Ratio,
    /// Probability of finding a theft in an examined payment if all of it was diverted, 0 to 1; it
    /// falls with the diverted share. Default: 80%, assumed.
    #[serde(default = "default_percent::<80>")]
    pub finds: Ratio,
    /// Cost of one audit, in currency units. An audit that the uncommitted money does not cover is
    /// not held. Default: 0.
    #[serde(default)]
    pub cost: Money,
}

/// Payment by milestones: the whole cost is committed on acceptance and released in equal parts. A
/// discovery cancels the rest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Instalments")]
#[serde(bound(deserialize = "B: Deserialize<'de>"))]
pub struct Instalments<B = BodyId> {
    /// Number of parts, from 1; the first is paid at once.
    pub count: u32,
    /// Time between two parts, above 0. A team cannot work ahead of the parts that have been
    /// released.
    pub every: Length,
    /// Applies to costs strictly above this amount, in currency units. Absent: to all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cost_above: Option<Money>,
    /// Probability that the check before each later part finds a theft if all of the money is
    /// diverted, 0 to 1; it falls with the diverted share. A check takes `hours.reading`. Default:
    /// 50%, assumed.
    #[serde(default = "default_percent::<50>")]
    pub checked: Ratio,
    /// Body whose members judge the request again before each later part, helped by
    /// `vigilance.hindsight`. A group's `turnout` applies, unless the body is elected. If most of
    /// those who take part oppose it, the rest is cancelled, and the work counts by the share that
    /// was paid. Absent: only a theft stops the payments.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reviewed_by: Option<B>,
}
