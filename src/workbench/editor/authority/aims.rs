//! A group's aims in words: how far its `ideal` lies from the purpose, along the first axis.

/// A named level of how far a group's aims lie from the organisation's purpose.
#[derive(Clone, Copy)]
pub(super) struct Aims {
    pub words: &'static str,
    pub distance: f64,
}

pub(super) const SAME_AIMS: &str = "same aims";

impl Aims {
    /// The manual's scale of distances from the purpose. The distances are assumed, not measured.
    pub(super) const SCALE: [Aims; 5] = [
        Aims { words: SAME_AIMS, distance: 0.0 },
        Aims { words: "a nuance", distance: 0.5 },
        Aims { words: "other priorities", distance: 1.0 },
        Aims { words: "a deep split", distance: 2.0 },
        Aims { words: "opposed", distance: 3.0 },
    ];

    /// Parses the lower-case name of a step on the scale. A leading `a` and a trailing `aims` are
    /// optional.
    pub(super) fn read(text: &str) -> Option<Aims> {
        Aims::SCALE.into_iter().find(|aims| essence(aims.words) == essence(text))
    }

    /// Finds the level of `SCALE` that equals the first coordinate of a group's ideal point.
    /// Returns `None` if no level does, or another coordinate is not zero.
    pub(super) fn of_ideal(ideal: &[f64]) -> Option<Aims> {
        let (first, others) = ideal.split_first()?;
        if others.iter().any(|position| position.abs() > 0.0) {
            return None;
        }
        Aims::SCALE.into_iter().find(|aims| (aims.distance - first).abs() < f64::EPSILON)
    }
}

fn essence(words: &str) -> &str {
    words.trim_start_matches("a ").trim_end_matches(" aims")
}
