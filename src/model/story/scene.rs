//! What every sentence about a tick can refer to.

use super::names::Names;
use crate::world::World;
use folkmoot_base::units::Tick;

/// What a sentence is made of besides the event.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    /// Who is called what.
    pub names: &'a Names<'a>,
    /// The columns after the tick.
    pub world: &'a World<'a>,
    /// The tick that is told.
    pub now: Tick,
}
