//! What every sentence about a tick can refer to.

use crate::names::Names;
use folkmoot_base::units::Tick;
use folkmoot_engine::world::World;

/// The context in which an event is put into words: the names, the state of the run and the tick.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    /// The display names of members, bodies and proposals.
    pub names: &'a Names<'a>,
    /// The state of the run after the tick.
    pub world: &'a World<'a>,
    /// The tick that is being narrated.
    pub now: Tick,
}
