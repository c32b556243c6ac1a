//! The role of an axis: a lever, which designers choose, or a world, which they do not.

/// What an axis is to a designer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Designers choose it.
    Lever,
    /// Nobody controls it.
    World,
}

impl Role {
    /// The word in tables.
    pub fn word(self) -> &'static str {
        match self {
            Role::Lever => "lever",
            Role::World => "world",
        }
    }
}
