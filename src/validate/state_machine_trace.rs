//! Steps a state machine through events, inspecting it on the way.

use super::VectorError;
use super::input::Input;
use serde_json::{Map, Value};

/// The events to apply to a state machine, and the times at which to inspect its state.
pub(crate) struct Trace<E> {
    /// The events with their times, in the order of the file.
    pub events: Vec<(u64, E)>,
    /// The times at which the state is inspected.
    pub looks: Vec<u64>,
}

/// The result of replaying a trace.
pub(crate) struct Replay {
    /// The indices of the events that the state machine rejected.
    pub refused: Vec<usize>,
    /// The inspected state at each queried time.
    pub seen: Map<String, Value>,
}

impl<E> Trace<E> {
    /// Reads a trace from the inputs `events` and `query`. `event` reads all of an event but its
    /// time `t`.
    pub(crate) fn read<'v>(
        given: &Input<'v>,
        event: impl Fn(&Input<'v>) -> Result<E, VectorError>,
    ) -> Result<Trace<E>, VectorError> {
        let events =
            given.get("events")?.each(|entry| Ok((entry.get("t")?.whole()?, event(entry)?)))?;
        Ok(Trace { events, looks: given.get("query")?.wholes()? })
    }

    /// Applies the events to `state` in order of time, and simultaneous events in the order of the
    /// file. The state at a queried time is inspected after all events of that time.
    pub(crate) fn replay<S>(
        &self,
        state: &mut S,
        act: impl Fn(&mut S, u64, &E) -> bool,
        look: impl Fn(&S, u64) -> Value,
    ) -> Replay {
        let mut order: Vec<usize> = (0..self.events.len()).collect();
        order.sort_by_key(|&idx| self.events[idx].0);
        let mut looks = self.looks.clone();
        looks.sort_unstable();

        let mut left = Replay { refused: Vec::new(), seen: Map::new() };
        let mut coming = order.into_iter().peekable();
        for until in looks.into_iter().map(Some).chain([None]) {
            while let Some(idx) =
                coming.next_if(|&idx| until.is_none_or(|until| self.events[idx].0 <= until))
            {
                let (now, event) = &self.events[idx];
                if !act(state, *now, event) {
                    left.refused.push(idx);
                }
            }
            if let Some(now) = until {
                left.seen.insert(now.to_string(), look(state, now));
            }
        }

        left.refused.sort_unstable();
        left
    }
}
