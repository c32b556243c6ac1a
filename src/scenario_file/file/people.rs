//! File format of groups and cell members.

use super::default_percent;
use super::distribution::{Attention, DistributionSpec};
use super::requests::RowFilter;
use super::token_amount::TokenAmount;
use crate::file::archetype::Archetype;
use crate::settings::{Dues, Lending, Tranches};
use crate::table::Place;
use folkmoot_base::units::{GroupId, Money, Ratio};
use folkmoot_base::written::{Length, NonNegative, Number, Rate};
use schemars::JsonSchema;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

/// Whose requests a member gains from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BenefitsFrom {
    /// Requests of the member's own team.
    OwnCell,
    /// All requests.
    Everything,
}

/// What can make a member leave, or withhold an instalment, by choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum LeavesOver {
    /// Only a theft, and the departures that follow it.
    Theft,
    /// Also disappointing work, being overruled, and where the organisation is heading.
    Anything,
}

/// Defines `GroupFile` and `Traits`, which share one list of trait keys. A key that is absent takes
/// the archetype's value.
macro_rules! people {
    ({ $($own:tt)* } $($(#[$doc:meta])* $key:ident: $kind:ty,)*) => {
        /// A group of similar members.
        #[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
        #[serde(deny_unknown_fields)]
        pub struct GroupFile {
            $($own)*
            $(
                $(#[$doc])*
                #[serde(skip_serializing_if = "Option::is_none")]
                pub $key: Option<$kind>,
            )*
        }

        /// How a party attends, judges and objects, and what it brings.
        #[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
        #[serde(deny_unknown_fields)]
        #[schemars(rename = "CellPeopleFile", description = "What is different about the members of a team.")]
        pub struct Traits {
            $(
                $(#[$doc])*
                #[serde(skip_serializing_if = "Option::is_none")]
                pub $key: Option<$kind>,
            )*
        }

        impl GroupFile {
            /// Returns the traits that are set for the group's members.
            pub fn traits(&self) -> Traits {
                Traits { $($key: self.$key.clone(),)* }
            }

            /// Replaces all traits of the group's members.
            pub fn set_traits(&mut self, traits: Traits) {
                $(self.$key = traits.$key;)*
            }
        }

        impl Traits {
            /// Fills each absent trait from the archetype, and derives the defaults of
            /// `leaves_over` and `renewal`.
            #[must_use]
            pub fn over(mut self, archetype: Traits) -> Traits {
                let has_threshold = self.exit_threshold.is_some() || self.renewal.is_some();
                self.leaves_over.get_or_insert(if has_threshold {
                    LeavesOver::Anything
                } else {
                    LeavesOver::Theft
                });

                let filled = Traits { $($key: self.$key.or(archetype.$key),)* };
                let renewal = filled.renewal.or(filled.exit_threshold.map(default_renewal_threshold));
                Traits { renewal, purse: filled.purse.filter(|purse| purse.0 > 0.0), ..filled }
            }
        }
    };
}

people! {
    {
        /// Type of member; it supplies defaults for the traits that are not set.
        pub archetype: Archetype,
        /// Number of members, from 1; a run can hold a few million in total.
        /// Required unless `table` or `members` lists them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub count: Option<u32>,
        /// Bodies in which each member of the group has a seat. Default: none.
        #[serde(default)]
        pub seats: Vec<String>,
        /// Whom members delegate to in votes that allow `delegation`; the first matching entry
        /// applies. Default: nobody.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub trusts: Vec<Trust<String>>,
        /// A CSV, `.xlsx` or `.ods` file next to the scenario, with one row per member. Columns are
        /// `name`, `attention`, `keenness`, `context`, `theta`, `pledge` and `tokens`, or common
        /// export headings such as `Balance`; an empty cell takes the group's value.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub table: Option<String>,
        /// Column headings of the `table`, as in `columns = { tokens = "Balance" }`; `"none"`
        /// ignores a column. Absent: columns are recognised by their headings.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub columns: Option<ColumnsFile>,
        /// The rows of the `table` that are members: by heading, a value or a list of values in any
        /// letter case, as in `only = { Status = "Active" }`. Absent: all rows but those of former
        /// members.
        #[serde(default, skip_serializing_if = "RowFilter::is_empty")]
        pub only: RowFilter,
        /// What becomes of several rows of one member in the `table`, as in a list of payments.
        /// Absent: they are an error, or separate members if the column of names is only guessed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub repeats: Option<Repeats>,
        /// The individual members, listed inline with the same fields as a `table`.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub members: Vec<MemberFile>,
        /// Decimal places of one token (often 18), if the rows give balances in the token's
        /// smallest unit, as whole numbers of any length. Absent: balances are in votes.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub decimals: Option<u32>,
        /// Whether the group is absent until a change brings it, with `joins` in `does`. Default:
        /// false.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        pub later: bool,
        /// Rate at which newcomers join once the group is there, as a Poisson process:
        /// `"2 per month"`. With it, `count` may be 0. Absent: nobody joins.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub joins: Option<Rate>,
        /// Rate at which each member leaves for personal reasons, as in `"1 per 5 years"`;
        /// non-profits lose about 19 % of their staff a year (SHRM 2016). Absent: no turnover.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub turnover: Option<Rate>,
        /// Time after which a newcomer replaces a member who has left, unless a change sent that
        /// member away; filling a post takes about 42 days (SHRM 2016). Absent: nobody is replaced.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub replaced_after: Option<Length>,
        /// Value of what each member contributes in kind, in currency units. It counts as
        /// `contribution` in votes, and never as money. Absent: none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub in_kind: Option<Money>,
        /// Labour that each member lends to a team. Absent: none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub lends: Option<Lending<String>>,
        /// Dues that each member pays. Absent: none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub dues: Option<Dues>,
        /// Body into whose `wallet` the members pay their pledges; a member who leaves has a claim
        /// on that wallet only. Absent: they pay into the common pool.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub pays_into: Option<String>,
    }
    /// Number of requests that a member reads, across all bodies: a number per day, a rate
    /// (`"1 item per week"`) or a distribution. Default: the archetype's, assumed.
    attention: Attention,
    /// Probability that a member takes part, 0 to 1, except in an elected body. In a voting period
    /// or objection window it replaces `attention`, whatever the length or the stakes; at a meeting
    /// it replaces `attendance`; and it applies to elections. For a signer, it is the chance of
    /// looking within `signs_within`. The proposer always takes part before a deadline. Absent:
    /// participation follows from `attention` and `attendance`, and all vote in an election that is
    /// not held at a meeting.
    turnout: Ratio,
    /// Whether `attention` applies to each open request separately instead of being shared among
    /// them. Default: false.
    alone: bool,
    /// How much a member knows about the subject of requests, from 0 (nothing) to 1 (everything).
    /// Default: the archetype's, assumed.
    context: DistributionSpec,
    /// How harmful a request must look before a member objects, in standard deviations of merit.
    /// Default: the archetype's, assumed.
    theta: DistributionSpec,
    /// How far from zero a member's judgement must be before the member takes a side, in units of
    /// merit. Default: 0, assumed.
    tolerance: NonNegative,
    /// Ambiguity aversion, no unit, from 0. Default: the archetype's, assumed.
    alpha: NonNegative,
    /// Aversion to a request's risk, no unit, from 0. Default: the archetype's, assumed.
    rho: NonNegative,
    /// How much a member cares which direction the organisation takes, no unit, from 0. Default:
    /// the archetype's, assumed.
    stake: NonNegative,
    /// Private benefit that a request brings the member, in addition to its value for the purpose,
    /// in units of merit. Default: the archetype's, assumed.
    own_benefit: Number,
    /// Whose requests bring a member its `own_benefit`. Default: `everything` for a core team
    /// member, else `own_cell`.
    benefits_from: BenefitsFrom,
    /// Mean of the members' preferred position on each axis, relative to the initial purpose;
    /// omitted axes are 0. Between groups, a distance of 0.5 is a nuance, 1 means other priorities,
    /// 2 a deep split and 3 opposed aims. Default: 0.
    ideal: Vec<Number>,
    /// Standard deviation of the members' preferred position on each axis. Default: 0.25, assumed.
    ideal_spread: NonNegative,
    /// Merit that a member expects of a request before reading it, and its satisfaction at the
    /// start. Absent: the mean merit of submitted requests, and a satisfaction of at least 0.5.
    trust: Number,
    /// What can make a member leave, or withhold an instalment, by choice. Default: `anything` if
    /// `exit_threshold` or `renewal` is stated, and otherwise `theft`.
    leaves_over: LeavesOver,
    /// A member leaves when satisfaction, minus the reasons to leave in `[feelings]`, falls below
    /// this level, in units of merit. Default: the archetype's, assumed.
    exit_threshold: DistributionSpec,
    /// How fast satisfaction adapts to outcomes, 0 to 1 per completed piece of work or purchase.
    /// Default: the archetype's, assumed.
    omega: Ratio,
    /// Level of satisfaction below which a member withholds the next instalment, in units of merit.
    /// It has no effect with `exit.tranches_stay_due`. Default: the mean exit threshold plus 0.1, assumed.
    renewal: Number,
    /// Money that each member pledges, in currency units. Default: 0.
    #[schemars(extend("x-unit" = "money"))]
    pledge: DistributionSpec,
    /// Instalments in which the pledge is paid. Absent: all of it at the start.
    tranches: Tranches,
    /// Team that has first call on the member's money, if `[exit]` has `charged = "earmarked"`.
    /// Absent: no earmark.
    earmark: String,
    /// Voting tokens that each member holds, in votes. Default: 0.
    tokens: DistributionSpec,
    /// Private money that a member can stake in disputes and on objections, in currency units.
    /// Default: 0.
    #[schemars(extend("x-unit" = "money"))]
    purse: NonNegative,
    /// Least probability that a member casts a written ballot, or reads a request that was reported
    /// as a theft, however much else there is to read, 0 to 1. It applies to a vote with a `period`,
    /// and after a report to any window, unless the group has a `turnout` or the body is elected, and
    /// falls in proportion above 30 seats. Plausible for a board: 60 to 95 %. Default: the archetype's, and less in
    /// proportion if the group has less `attention` than the archetype; assumed.
    diligence: Ratio,
}

/// A delegation: a share of the group's members each delegate to a randomly drawn member of a
/// group.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "TrustFile")]
pub struct Trust<G = GroupId> {
    /// Group from which delegates are drawn; it may be the members' own group.
    pub to: G,
    /// Share of the members who delegate, 0 to 1. Default: 1.
    #[serde(default = "default_percent::<100>")]
    pub share: Ratio,
    /// Kinds of decision that the delegation covers. Default: all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kinds: Vec<String>,
}

/// The headings of the columns of a table of members.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ColumnsFile {
    /// The column of names or addresses, or a list of columns that are joined, such as
    /// `["First name", "Last name"]`.
    pub name: Option<Headings>,
    /// The column of attention.
    pub attention: Option<String>,
    /// The column of keenness.
    pub keenness: Option<String>,
    /// The column of context.
    pub context: Option<String>,
    /// The column of thresholds for objecting.
    pub theta: Option<String>,
    /// The column of money pledged.
    pub pledge: Option<String>,
    /// The column of voting tokens.
    pub tokens: Option<String>,
}

/// One heading, or several.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(transparent)]
#[schemars(inline)]
pub struct Headings(#[schemars(schema_with = "super::paths::schema")] pub Vec<String>);

impl<'de> Deserialize<'de> for Headings {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Headings, D::Error> {
        const EXPECTED: &str = "a heading or a list of headings";
        let headings = super::paths::read_texts(deserializer, EXPECTED)?;
        if headings.is_empty() {
            return Err(D::Error::custom(format!(
                "expected {EXPECTED}, found an empty list\nwrite `\"none\"` to read no names"
            )));
        }
        Ok(Headings(headings))
    }
}

/// What becomes of several rows of one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Repeats {
    /// Their pledges and tokens are added up.
    Add,
    /// The last row counts.
    Last,
}

/// One member of a group.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MemberFile {
    /// Name of the member, shown in traces.
    pub name: String,
    /// Number of requests that this member reads: a rate, or a number per day. Absent: the
    /// group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attention: Option<Attention>,
    /// How keen this member is to vote, object or sign outside meetings, from 0. The group's
    /// `turnout` becomes `1 - (1 - turnout)^keenness`, so 0 means never, and 2 about twice as often
    /// if the turnout is low. Absent: 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keenness: Option<NonNegative>,
    /// How much this member knows about the subject of requests, 0 to 1. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub context: Option<Ratio>,
    /// How harmful a request must look before this member objects, in units of merit. Absent: the
    /// group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub theta: Option<Number>,
    /// Money pledged, in currency units. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(extend("x-unit" = "money"))]
    pub pledge: Option<NonNegative>,
    /// Voting tokens, in votes or in the unit set by the group's `decimals`; write a very long
    /// number as a string. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tokens: Option<TokenAmount>,
    /// Where the row stands, if it comes from a table.
    #[serde(skip)]
    pub place: Option<Place>,
}

/// Returns the mean exit threshold plus 0.1, so that a funder withholds its next tranche a little
/// before it would leave. If the distribution has no mean, its median is used.
fn default_renewal_threshold(exit_threshold: DistributionSpec) -> Number {
    let (mean, _) = exit_threshold.0.moments();
    let middle = if mean.is_finite() { mean } else { exit_threshold.0.median() };
    // Six decimals: no more than a person would write.
    Number(((middle + 0.1) * 1e6).round() / 1e6)
}
