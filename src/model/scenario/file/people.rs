//! Who there is: groups of like parties, and the members of cells.

use super::held::TokenAmount;
use super::law::{Attention, Law};
use super::percent;
use crate::scenario::archetype::Archetype;
use crate::scenario::register::Place;
use crate::scenario::{Distribution, Member, Tranches};
use folkmoot_base::dice::Key;
use folkmoot_base::units::{CellId, GroupId, Money, PartyId, Point, Ratio};
use folkmoot_base::written::{NonNegative, Number};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Whose proposals a member gains from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BenefitsFrom {
    /// Those of its own cell.
    OwnCell,
    /// All.
    Everything,
}

/// Makes the two tables that say what people are like, and the group that a run reads. All three have the same keys for it: in a
/// table each is absent where the archetype decides, in a run it is what stands behind `=>`.
macro_rules! people {
    ({ $($own:tt)* } { $($of_run:tt)* } $($(#[$doc:meta])* $key:ident: $kind:ty => $meaning:ty,)*) => {
        /// A group of like parties.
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
        #[schemars(rename = "CellPeopleFile", description = "What is different about the members of a cell.")]
        pub struct Traits {
            $(
                $(#[$doc])*
                #[serde(skip_serializing_if = "Option::is_none")]
                pub $key: Option<$kind>,
            )*
        }

        impl GroupFile {
            /// What its members are like.
            pub fn traits(&self) -> Traits {
                Traits { $($key: self.$key.clone(),)* }
            }

            /// Writes out what its members are like.
            pub fn set_traits(&mut self, traits: Traits) {
                $(self.$key = traits.$key;)*
            }
        }

        /// A group of like parties, with nothing left to its archetype.
        #[derive(Clone, Debug)]
        pub struct Group {
            $($of_run)*
            $(
                $(#[$doc])*
                pub $key: $meaning,
            )*
        }

        impl Traits {
            /// The same with nothing left to the archetype.
            #[must_use]
            pub fn over(self, archetype: Traits) -> Traits {
                let filled = Traits { $($key: self.$key.or(archetype.$key),)* };
                let renewal = filled.renewal.or(filled.exit_threshold.map(renewal));
                Traits { renewal, purse: filled.purse.filter(|purse| purse.0 > 0.0), ..filled }
            }
        }
    };
}

people! {
    {
        /// Kind of party; it fills what is not said here.
        pub archetype: Archetype,
        /// Number of parties, from 1; a run has room for some millions in all. Needed unless `table` or `members` says it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub count: Option<u32>,
        /// Bodies in which each party has a seat. Default: none.
        #[serde(default)]
        pub seats: Vec<String>,
        /// Whom members trust to vote for them where a vote has a `delegation`; the first that fits counts. Default: nobody.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub trusts: Vec<Trust<String>>,
        /// A CSV, `.xlsx` or `.ods` file beside the scenario with one row per party: columns `name`, `attention`, `context`, `theta`,
        /// `pledge`, `tokens`, or the usual names of exports, such as `Balance`; an empty cell falls back to the group.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub table: Option<String>,
        /// What the `table` calls its columns, as in `columns = { tokens = "Balance" }`; `"none"` reads no such column. Absent: they are
        /// recognised by their names.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub columns: Option<ColumnsFile>,
        /// Its parties one by one, as a `table` would have them.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub members: Vec<MemberFile>,
        /// Digits behind the point of one token where the rows tell tokens in their smallest unit, as registers of tokens do
        /// (often 18): whole numbers of any length. Absent: they tell votes.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub decimals: Option<u32>,
    }
    {
        /// Name in the file; for a cell's members, the cell's name.
        pub name: String,
        /// Address of its dice.
        pub key: Key,
        /// Its first party; the others follow.
        pub first: PartyId,
        /// Number of parties.
        pub count: u32,
        /// Whom its members trust to vote for them, the first that fits a kind of decision.
        pub trusts: Vec<Trust>,
        /// What a table says of each member; empty without a table, else one per party.
        pub members: Vec<Member>,
    }
    /// How many proposals a member reads, in all bodies together; a plain number is per day. Also a rate (`"1 item per week"`), or drawn
    /// by chance. Default: the archetype's, assumed.
    attention: Attention => Distribution,
    /// Probability that a member takes part, 0 to 1: within a period or window, however long and whatever is at stake, in place
    /// of `attention`; at a meeting, in place of its `attendance`, unless the body is elected. Whoever proposes takes part before a
    /// deadline in any case. Absent: it follows from those two.
    turnout: Ratio => Option<Ratio>,
    /// Whether attention is per item instead of shared among the open items. Default: false.
    alone: bool => bool,
    /// How much a member knows of what is proposed, from 0 (nothing) to 1 (all). Default: the archetype's, assumed.
    context: Law => Distribution,
    /// How bad a proposal must look before a member objects, in standard deviations of merit. Default: the
    /// archetype's, assumed.
    theta: Law => Distribution,
    /// How far from zero a judgement must be before a member takes a side, unit of merit. Default: 0, assumed.
    tolerance: NonNegative => f64,
    /// Ambiguity aversion, no unit, from 0. Default: the archetype's, assumed.
    alpha: NonNegative => f64,
    /// Aversion to a proposal's risk, no unit, from 0. Default: the archetype's, assumed.
    rho: NonNegative => f64,
    /// How much a member cares which direction the organisation takes, no unit, from 0. Default: the archetype's, assumed.
    stake: NonNegative => f64,
    /// What a proposal is worth to the member beyond the purpose, unit of merit. Default: the archetype's, assumed.
    own_benefit: Number => f64,
    /// Whose proposals bring a member its `own_benefit`. Default: `everything` for a core team member, else `own_cell`.
    benefits_from: BenefitsFrom => BenefitsFrom,
    /// Mean of each axis of the ideal point, relative to the purpose at the start; axes left out are 0. Default: 0.
    ideal: Vec<Number> => Point,
    /// Standard deviation of each axis of the ideal point. Default: 0.25, assumed.
    ideal_spread: NonNegative => f64,
    /// Merit expected of a proposal before reading it. Absent: the mean of what is submitted.
    trust: Number => Option<f64>,
    /// Level of satisfaction, less what weighs against staying, below which a member leaves, unit of merit. Default: the
    /// archetype's, assumed.
    exit_threshold: Law => Distribution,
    /// How fast satisfaction follows what happens, 0 to 1 per completed piece of work. Default: the archetype's,
    /// assumed.
    omega: Ratio => f64,
    /// Level below which a member keeps the next tranche, unit of merit. Default: the mean exit threshold plus 0.1,
    /// assumed.
    renewal: Number => f64,
    /// Money that each party pledges, major units. Default: 0.
    pledge: Law => Distribution,
    /// When the pledge is paid in. Absent: all of it at the start.
    tranches: Tranches => Option<Tranches>,
    /// Cell that the money is for first, where exits are `charged = "earmarked"`. Absent: for all.
    earmark: String => Option<CellId>,
    /// Voting tokens, votes. Default: 0.
    tokens: Law => Distribution,
    /// Money of its own that a member may stake in disputes and on objections, major units. Default: 0.
    purse: NonNegative => Money,
}

/// Whom members of a group trust: some of them, each somebody drawn from a group.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "TrustFile")]
pub struct Trust<G = GroupId> {
    /// Group of those who are trusted; another, or the same.
    pub to: G,
    /// Share of the members that trust somebody, 0 to 1. Default: 1.
    #[serde(default = "percent::<100>")]
    pub share: Ratio,
    /// Kinds of decision. Default: all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kinds: Vec<String>,
}

/// The headings of the columns of a table of members.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ColumnsFile {
    /// The column of names or addresses.
    pub name: Option<String>,
    /// The column of attention.
    pub attention: Option<String>,
    /// The column of context.
    pub context: Option<String>,
    /// The column of thresholds for objecting.
    pub theta: Option<String>,
    /// The column of money pledged.
    pub pledge: Option<String>,
    /// The column of voting tokens.
    pub tokens: Option<String>,
}

/// One party of a group.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MemberFile {
    /// Name, for traces.
    pub name: String,
    /// Items read: a rate, or a number a day. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attention: Option<Attention>,
    /// Context, 0 to 1. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub context: Option<Ratio>,
    /// How bad a proposal must look before this member objects, unit of merit. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub theta: Option<Number>,
    /// Money pledged, major units. Absent: the group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pledge: Option<NonNegative>,
    /// Voting tokens, votes, or in the unit of the group's `decimals`; a text where it is too long for a number. Absent: the
    /// group's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tokens: Option<TokenAmount>,
    /// Where the row stands, if it comes from a table.
    #[serde(skip)]
    pub place: Option<Place>,
}

/// A funder keeps its next tranche a little before it would leave. Where the law has no mean, its median stands in.
fn renewal(exit_threshold: Law) -> Number {
    let (mean, _) = exit_threshold.0.moments();
    let middle = if mean.is_finite() { mean } else { exit_threshold.0.median() };
    // Six decimals: no more than a person would write.
    Number(((middle + 0.1) * 1e6).round() / 1e6)
}
