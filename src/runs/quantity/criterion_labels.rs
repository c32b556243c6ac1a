//! The display labels and notes of each `Criterion`.

use crate::quantity::criterion::Criterion;
use crate::quantity::note_of;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics;
use std::sync::LazyLock;

impl Criterion {
    /// Returns the criterion's label, which starts with a capital.
    pub fn label(self) -> &'static str {
        static LABELS: LazyLock<Vec<String>> =
            LazyLock::new(|| Criterion::EVERY.iter().map(|row| capital(&row.name())).collect());
        &LABELS[self as usize]
    }

    /// Returns the small print that says what the criterion's values measure; may be empty.
    pub fn note(self) -> &'static str {
        if self == Criterion::Taken { "less what is recovered" } else { note_of(self.id()) }
    }

    /// Returns the criterion's label for use inside a sentence.
    pub fn name(self) -> String {
        match self {
            Criterion::Taken => "theft and audit fees".to_owned(),
            Criterion::Failed => "chance of a standstill".to_owned(),
            _ => metrics::name(self.metric_id()),
        }
    }
}
