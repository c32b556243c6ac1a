//! Levers and worlds: what designers choose, and what they meet.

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
