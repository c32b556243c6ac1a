//! The resolved settings for money, trust, exit and the adversary.

use super::{CaptureConditions, Feelings, Leverage, Participation, Vigilance};
use crate::attack::{Move, Pick};
use folkmoot_base::rules::{Exit, Reputation, Weighting, dual_governance};
use folkmoot_base::units::{BodyId, GroupId, Money, SourceId, Ticks};
use folkmoot_base::written::Length;

/// Somebody who tries to capture the organisation.
#[derive(Clone, Debug, PartialEq)]
pub struct Adversary {
    /// The insiders' group and their number. With an `office`, the group is the first that can hold
    /// the office.
    pub insiders: (GroupId, u32),
    /// The main stream of the adversary's proposals.
    pub source: SourceId,
    /// The moves of the attack.
    pub plan: Vec<Move>,
    /// The most that the adversary may have spent at any time; `None` for no limit.
    pub budget: Option<Money>,
    /// The mean time until diverted money is noticed, if nobody reports it.
    pub discovery: Length,
    /// Which members of their group the insiders are; `None` for by lot.
    pub pick: Option<Pick>,
    /// The office whose holders the insiders are; `None` if they are named by their group.
    pub office: Option<InsiderOffice>,
    /// The adversary's other streams: for further kinds of decision, and for recruits who submit
    /// proposals too.
    pub further_sources: Vec<SourceId>,
    /// Whether the adversary's recruits never confess.
    pub is_loyal: bool,
}

/// An office whose holders work for the adversary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InsiderOffice {
    /// The body in which the insiders hold their seats.
    pub body: BodyId,
    /// Whether the adversary replaces an insider who has left the office with the next holder.
    pub successors: bool,
}

/// The settings of a protest under dual governance: who may protest, and the thresholds and delays
/// that hold proposals back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Protest {
    /// The body whose members may protest.
    pub body: BodyId,
    /// How the protesting members are weighted.
    pub weighting: Weighting,
    /// How far above its exit threshold a member begins to protest, in units of merit.
    pub margin: f64,
    /// The protest's thresholds of support (its seals), and its durations in ticks.
    pub config: dual_governance::Config,
    /// How long a rage quit takes.
    pub rage_quit: Ticks,
}

/// The organisation-wide settings: exit, money, sanctions, members' behaviour and the adversary.
#[derive(Clone, Debug)]
pub struct Organisation {
    /// How parties leave.
    pub exit: Exit,
    /// How members protest; `None` if they cannot.
    pub protest: Option<Protest>,
    /// How reputation is earned and lost; `None` for none.
    pub reputation: Option<Reputation>,
    /// The parameters of members' satisfaction and reasons to leave.
    pub feelings: Feelings,
    /// The parameters of how members examine, discuss and sign proposals.
    pub vigilance: Vigilance,
    /// The parameters of the influence that funders, and members who can stop work, have on its
    /// direction.
    pub leverage: Leverage,
    /// The adversary; `None` for none.
    pub adversary: Option<Adversary>,
    /// What attacking costs.
    pub prices: super::Prices,
    /// When the organisation counts as captured.
    pub captured: CaptureConditions,
    /// The share of power that the scenario calls fair for each group; empty for equal shares.
    pub fair: Vec<f64>,
    /// The reserve and regular income.
    pub treasury: super::TreasuryPolicy,
    /// The sanctions that follow a discovered theft or an accusation; `None` for none.
    pub sanctions: Option<super::Sanctions>,
    /// Regular audits; `None` for none.
    pub audit: Option<super::Audit>,
    /// How interest varies between proposals, and how supporters rally to meet a quorum.
    pub participation: Participation,
    /// Groups that act together, in the order of their names.
    pub blocs: Vec<super::Bloc>,
}
