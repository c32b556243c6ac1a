//! The role of an axis: a lever, which designers choose, or a world, which they do not.

/// Whether the organisation can choose the value of an axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// An input that the designers of the rules choose.
    Lever,
    /// An uncertain input that nobody controls.
    World,
}

impl Role {
    /// Returns the role's name in tables: `lever` or `world`.
    pub fn word(self) -> &'static str {
        match self {
            Role::Lever => "lever",
            Role::World => "world",
        }
    }
}
