//! The default traits of each member archetype.
//!
//! All numbers are **assumed**: no source measures them. Vary them in a sensitivity analysis before
//! relying on them.

use super::archetype::Archetype;
use super::{Attention, BenefitsFrom, DistributionSpec, Length, NonNegative, Number, Rate, Traits};
use folkmoot_base::random::Distribution;
use folkmoot_base::units::Ratio;

/// The default traits of one archetype. A member reads `items_read` proposals in `within_days`.
struct TraitDefaults {
    items_read: f64,
    within_days: u64,
    context: f64,
    theta: f64,
    alpha: f64,
    rho: f64,
    stake: f64,
    own_benefit: f64,
    exit_threshold_mean: f64,
    exit_threshold_sd: f64,
    omega_percent: u64,
}

const HANDS_OFF_FUNDER: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 14,
    context: 0.25,
    theta: 0.4,
    alpha: 0.1,
    rho: 0.2,
    stake: 0.5,
    own_benefit: 0.0,
    exit_threshold_mean: -0.3,
    exit_threshold_sd: 0.2,
    omega_percent: 5,
};

const INSTITUTIONAL_FUNDER: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 4,
    context: 0.25,
    theta: 0.3,
    alpha: 0.5,
    rho: 0.5,
    stake: 1.0,
    own_benefit: 0.0,
    exit_threshold_mean: 0.0,
    exit_threshold_sd: 0.2,
    omega_percent: 10,
};

const STRATEGIC_PARTNER: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 7,
    context: 0.30,
    theta: 0.3,
    alpha: 0.3,
    rho: 0.3,
    stake: 1.0,
    own_benefit: 0.0,
    exit_threshold_mean: -0.1,
    exit_threshold_sd: 0.2,
    omega_percent: 5,
};

const DOMAIN_EXPERT: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 5,
    context: 0.45,
    theta: 0.3,
    alpha: 0.2,
    rho: 0.2,
    stake: 1.0,
    own_benefit: 0.0,
    exit_threshold_mean: -0.3,
    exit_threshold_sd: 0.2,
    omega_percent: 5,
};

const COMMUNITY_REPRESENTATIVE: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 7,
    context: 0.35,
    theta: 0.3,
    alpha: 0.3,
    rho: 0.3,
    stake: 1.0,
    own_benefit: 0.0,
    exit_threshold_mean: -0.2,
    exit_threshold_sd: 0.2,
    omega_percent: 5,
};

const CORE_TEAM_MEMBER: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 1,
    context: 0.60,
    theta: 0.4,
    alpha: 0.3,
    rho: 0.15,
    stake: 1.0,
    own_benefit: 0.15,
    exit_threshold_mean: -0.5,
    exit_threshold_sd: 0.2,
    omega_percent: 5,
};

const CELL_MEMBER: TraitDefaults = TraitDefaults {
    items_read: 2.0,
    within_days: 1,
    context: 0.80,
    theta: 0.8,
    alpha: 0.3,
    rho: 0.1,
    stake: 1.0,
    own_benefit: 0.5,
    exit_threshold_mean: -0.5,
    exit_threshold_sd: 0.2,
    omega_percent: 5,
};

const COMMUNITY_MEMBER: TraitDefaults = TraitDefaults {
    items_read: 1.0,
    within_days: 60,
    context: 0.10,
    theta: 0.5,
    alpha: 0.2,
    rho: 0.3,
    stake: 1.0,
    own_benefit: 0.0,
    exit_threshold_mean: -0.5,
    exit_threshold_sd: 0.3,
    omega_percent: 3,
};

impl Archetype {
    fn trait_defaults(self) -> TraitDefaults {
        match self {
            Archetype::HandsOffFunder => HANDS_OFF_FUNDER,
            Archetype::InstitutionalFunder => INSTITUTIONAL_FUNDER,
            Archetype::StrategicPartner => STRATEGIC_PARTNER,
            Archetype::DomainExpert => DOMAIN_EXPERT,
            Archetype::CommunityRepresentative => COMMUNITY_REPRESENTATIVE,
            Archetype::CoreTeamMember => CORE_TEAM_MEMBER,
            Archetype::CellMember => CELL_MEMBER,
            Archetype::CommunityMember => COMMUNITY_MEMBER,
        }
    }

    /// Returns the least probability of casting a written ballot. Three real committees have
    /// turnouts of 76 to 87 %; a crowd and a hands-off funder feel no duty to vote.
    fn diligence(self) -> Ratio {
        match self {
            Archetype::HandsOffFunder | Archetype::CommunityMember => Ratio::percent(0),
            Archetype::InstitutionalFunder
            | Archetype::StrategicPartner
            | Archetype::DomainExpert
            | Archetype::CommunityRepresentative
            | Archetype::CoreTeamMember
            | Archetype::CellMember => Ratio::percent(80),
        }
    }

    /// Returns the default traits of a member of this archetype.
    pub fn traits(self) -> Traits {
        let TraitDefaults {
            items_read,
            within_days,
            context,
            theta,
            alpha,
            rho,
            stake,
            own_benefit,
            exit_threshold_mean,
            exit_threshold_sd,
            omega_percent,
        } = self.trait_defaults();

        let fixed = |number| Some(DistributionSpec(Distribution::Fixed(number)));
        let is_core = self == Archetype::CoreTeamMember;
        Traits {
            attention: Some(Attention::Rate(Rate {
                count: items_read,
                within: Length::days(within_days),
            })),
            alone: Some(false),
            context: fixed(context),
            theta: fixed(theta),
            tolerance: Some(NonNegative(0.0)),
            alpha: Some(NonNegative(alpha)),
            rho: Some(NonNegative(rho)),
            stake: Some(NonNegative(stake)),
            own_benefit: Some(Number(own_benefit)),
            benefits_from: Some(if is_core {
                BenefitsFrom::Everything
            } else {
                BenefitsFrom::OwnCell
            }),
            ideal: Some(Vec::new()),
            ideal_spread: Some(NonNegative(0.25)),
            exit_threshold: Some(DistributionSpec(Distribution::Normal {
                mean: exit_threshold_mean,
                sd: exit_threshold_sd,
            })),
            omega: Some(Ratio::percent(omega_percent)),
            pledge: fixed(0.0),
            tokens: fixed(0.0),
            diligence: Some(self.diligence()),
            ..Traits::default()
        }
    }
}
