//! Converts durations to ticks, rejecting inexact ones.

use crate::problem::{Problem, Severity};
use crate::scenario::document::Document;
use crate::scenario::file::Length;
use crate::scenario::report;
use folkmoot_base::units::{Ticks, gcd};

/// Converts durations to ticks, and remembers each so that inexact ones can be reported.
pub(crate) struct Clockwork {
    tick_len: Length,
    requested_durations: Vec<(String, Length)>,
}

impl Clockwork {
    /// Creates a converter for ticks of this length.
    pub(crate) fn new(tick: Length) -> Clockwork {
        Clockwork { tick_len: tick, requested_durations: Vec::new() }
    }

    /// Converts `length` to ticks, rounding down, and remembers it with its key `path` for
    /// `problems` to check.
    pub(crate) fn ticks(&mut self, path: &str, length: Length) -> Ticks {
        self.requested_durations.push((path.to_owned(), length));
        Ticks(u32::try_from(length.0 / self.tick_len.0.max(1)).unwrap_or(u32::MAX))
    }

    /// Returns an error for each remembered duration that is not a whole number of ticks or, except
    /// for the horizon, has more ticks than a run can count. Returns none if the tick's length
    /// is 0.
    pub(crate) fn problems(&self, document: &Document) -> Vec<Problem> {
        let tick = self.tick_len.0;
        let mut problems = Vec::new();
        if tick == 0 {
            return problems;
        }

        let common =
            self.requested_durations.iter().fold(0, |common, (_, length)| gcd(common, length.0));
        let fits = |length: &Length| length.0.is_multiple_of(tick);
        // A horizon has a limit of its own, far below: see `size_limit`.
        let too_long = |(path, length): &&(String, Length)| {
            path != "horizon" && length.0 / tick > u64::from(u32::MAX / 2)
        };
        let unfit =
            self.requested_durations.iter().filter(|asked| !fits(&asked.1) || too_long(asked));

        let problem = |(path, length): &(String, Length)| {
            let key = path.rsplit('.').next().unwrap_or(path);
            let written = document.says(path);
            let aside = if written { String::new() } else { format!(", the default of `{key}`") };
            let place = if written { path } else { "tick" };
            if !fits(length) {
                let message = format!(
                    "expected a whole number of ticks of {}, found {length}{aside}",
                    self.tick_len
                );
                let hint = format!(
                    "`tick = \"{}\"` fits every length of time in this file",
                    Length(common)
                );
                return document.at(place, message).hint(hint);
            }
            let message = format!(
                "expected at most {} ticks, found {length} in ticks of {}{aside}",
                u32::MAX / 2,
                self.tick_len
            );
            document.at(place, message).hint("make the tick longer")
        };

        report::extend(&mut problems, Severity::Error, unfit.map(problem));
        problems
    }
}
