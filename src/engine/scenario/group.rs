//! The resolved form of a group of members, and of the members that a table lists individually.

use super::{BenefitsFrom, Distribution, Dues, LeavesOver, Lending, Membership, Tranches, Trust};
use folkmoot_base::random::Key;
use folkmoot_base::units::{BodyId, CellId, Money, PartyId, Point, Ratio, Weight};
use std::ops::Range;

/// A group of members of one type, with all defaults of its archetype filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    /// Name in the file; for a cell's members, the cell's name.
    pub name: String,
    /// The key that addresses the group's random numbers.
    pub key: Key,
    /// The id of the group's first member; the others follow consecutively.
    pub first: PartyId,
    /// Number of parties at the start, or when the group forms.
    pub count: u32,
    /// To whom the members delegate their votes. The first entry that fits a kind of decision
    /// applies.
    pub trusts: Vec<Trust>,
    /// The individual values from a table of members, one entry per member; empty without a table.
    pub members: Vec<Member>,
    /// How the group's members join and leave.
    pub membership: Membership,
    /// The value of what each member contributes in kind. It counts in voting weight, but is not
    /// money.
    pub in_kind: Money,
    /// Labour that each member lends to a cell.
    pub lends: Option<Lending>,
    /// Dues that each member pays.
    pub dues: Option<Dues>,
    /// Proposals that a member reads per day, across all bodies.
    pub attention: Distribution,
    /// Probability that a member takes part; `None` if that follows from `attention` and a
    /// meeting's `attendance`. See [`Group::turnout_in`].
    pub turnout: Option<Ratio>,
    /// Whether `attention` applies to each open proposal separately instead of being shared among
    /// them.
    pub alone: bool,
    /// How much a member knows about the subject of proposals, from 0 (nothing) to 1 (everything).
    pub context: Distribution,
    /// How harmful a proposal must look before a member objects, in standard deviations of merit.
    pub theta: Distribution,
    /// How far from zero a member's judgement must be before the member takes a side, in units of
    /// merit.
    pub tolerance: f64,
    /// Ambiguity aversion, no unit, from 0.
    pub alpha: f64,
    /// Aversion to a proposal's risk, no unit, from 0.
    pub rho: f64,
    /// How much a member cares which direction the organisation takes, no unit, from 0.
    pub stake: f64,
    /// Private benefit that a proposal brings the member, in addition to its value for the purpose,
    /// in units of merit.
    pub own_benefit: f64,
    /// Whose proposals bring a member its `own_benefit`.
    pub benefits_from: BenefitsFrom,
    /// Mean of the members' preferred position on each axis, relative to the initial purpose;
    /// omitted axes are 0.
    pub ideal: Point,
    /// Standard deviation of the members' preferred position on each axis.
    pub ideal_spread: f64,
    /// Merit that a member expects of a proposal before reading it; `None` for the mean merit of
    /// submitted proposals.
    pub trust: Option<f64>,
    /// What can make a member leave, or withhold a tranche, by choice.
    pub leaves_over: LeavesOver,
    /// A member leaves when satisfaction, minus the reasons to leave in `[feelings]`, falls below
    /// this level, in units of merit.
    pub exit_threshold: Distribution,
    /// How fast satisfaction adapts to outcomes, 0 to 1 per completed piece of work.
    pub omega: f64,
    /// Level of satisfaction below which a member withholds the next tranche of its pledge, in
    /// units of merit.
    pub renewal: f64,
    /// Money that each member pledges, in currency units.
    pub pledge: Distribution,
    /// The tranches in which the pledge is paid; `None` if it is paid at once.
    pub tranches: Option<Tranches>,
    /// Cell that has first call on the member's money, if `[exit]` has `charged = "earmarked"`.
    pub earmark: Option<CellId>,
    /// Voting tokens that each member holds, in votes.
    pub tokens: Distribution,
    /// Private money that a member can stake in disputes and on objections, in currency units.
    pub purse: Money,
    /// The body into whose wallet the group's pledges go; `None` for the common pool.
    pub pays_into: Option<BodyId>,
    /// Whether the group's members lean towards the funders on whom the organisation depends.
    pub defers: bool,
    /// Least probability that a member casts a written ballot. See [`Group::diligence_in`].
    pub diligence: f64,
}

impl Group {
    /// Returns the expected total pledge of the group's initial members, in major units.
    pub(crate) fn expected_pledges(&self) -> f64 {
        let (mean, _) = self.pledge.moments();
        let listed = self.members.iter().take(self.count as usize);
        let listed = listed.map(|member| member.pledge.unwrap_or(mean).max(0.0));
        (self.count as usize - listed.len()) as f64 * mean.max(0.0) + listed.sum::<f64>()
    }

    /// Returns whether the group's mean pledge, or the pledge of any listed member, is above 0.
    pub fn is_funder(&self) -> bool {
        self.pledge.moments().0 > 0.0
            || self.members.iter().any(|member| member.pledge.is_some_and(|pledge| pledge > 0.0))
    }

    /// Returns the number of party ids reserved for the group: its initial members and newcomers.
    pub fn n_rows(&self) -> u32 {
        self.count.saturating_add(self.membership.spare_rows)
    }

    /// Returns the range of the group's party indices, including those reserved for newcomers.
    pub fn parties(&self) -> Range<usize> {
        self.first.idx()..self.first.idx() + self.n_rows() as usize
    }

    /// Returns a party's index in the group, from 0: its position in every stream of random
    /// numbers.
    pub fn place_of(&self, party: PartyId) -> u32 {
        party.0 - self.first.0
    }

    /// Returns a party's [`Member::keenness`]; `None` if no table of members gives one.
    #[inline]
    pub(crate) fn keenness_of(&self, party: PartyId) -> Option<f64> {
        self.members.get(self.place_of(party) as usize)?.keenness
    }

    /// Returns the name of the member at this index: the member's own if the file gives one, else
    /// the group's name with a number from 1. A group's only founder gets no number.
    pub fn name_of(&self, place: u32) -> String {
        let own = self
            .members
            .get(place as usize)
            .map(|member| member.name.as_str())
            .filter(|name| !name.is_empty());
        match own {
            Some(own) => own.to_owned(),
            None if self.count == 1 && place == 0 => self.name.clone(),
            None => format!("{} {}", self.name, place + 1),
        }
    }
}

/// One member's values from a table of members. A field that is `None` takes the group's value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Member {
    /// Name, for traces.
    pub name: String,
    /// The proposals that the member reads per day; see [`Group::attention`].
    pub attention: Option<f64>,
    /// The factor on the interest that the member takes in every proposal, if the group has a
    /// [`Group::turnout`]; `None` for 1.
    pub keenness: Option<f64>,
    /// How well the member understands proposals, 0 to 1; see [`Group::context`].
    pub context: Option<f64>,
    /// How harmful a proposal must look before the member objects; see [`Group::theta`].
    pub theta: Option<f64>,
    /// The money that the member pledges; see [`Group::pledge`].
    pub pledge: Option<f64>,
    /// The member's voting tokens as an integer weight, of which
    /// [`Scenario::per_token`](super::Scenario::per_token) units make one token.
    pub tokens: Option<Weight>,
}
