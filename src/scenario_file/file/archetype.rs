//! Member archetypes.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A type of member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Archetype {
    /// Contributes much money and rarely reads requests.
    HandsOffFunder,
    /// Reads closely and is averse to uncertainty.
    InstitutionalFunder,
    /// Shares the purpose and brings more than money.
    StrategicPartner,
    /// Knows the field.
    DomainExpert,
    /// Speaks for those whom the work is for.
    CommunityRepresentative,
    /// Coordinates teams.
    CoreTeamMember,
    /// Does the work.
    #[default]
    CellMember,
    /// An ordinary member of a large community.
    CommunityMember,
}
