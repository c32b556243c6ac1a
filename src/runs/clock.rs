//! The only clock. It times how long things took and dates the manifest; no result ever depends on
//! it.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

/// Measures how long something takes.
#[derive(Clone, Copy, Debug)]
pub struct Stopwatch(Instant);

impl Stopwatch {
    /// Starts a stopwatch at the present moment.
    #[expect(
        clippy::disallowed_methods,
        reason = "only `timing.csv` and `manifest.json` show it, and no hash covers them"
    )]
    pub fn start() -> Stopwatch {
        Stopwatch(Instant::now())
    }

    /// Returns the time since the stopwatch was started.
    pub fn elapsed(self) -> Duration {
        self.0.elapsed()
    }
}

/// Returns the present moment in UTC, such as `2026-03-01T09:30:00Z`.
#[expect(
    clippy::disallowed_methods,
    reason = "only `manifest.json` and `timing.csv` show it, and no hash covers them"
)]
pub(crate) fn now() -> String {
    let since_1970 = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    format_utc_timestamp(since_1970.as_secs())
}

/// Formats seconds since 1970 as a UTC date and time. The Gregorian date is computed in years that
/// begin in March.
fn format_utc_timestamp(seconds: u64) -> String {
    let days = seconds / 86_400;
    let rest = seconds % 86_400;
    let days = days + 719_468;
    let era = days / 146_097;
    let day_of_era = days % 146_097;
    let year_of_era =
        (day_of_era - day_of_era / 1460 + day_of_era / 36_524 - day_of_era / 146_096) / 365;
    let day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    let month = (5 * day_of_year + 2) / 153;
    let day = day_of_year - (153 * month + 2) / 5 + 1;
    let (month, carry) = if month < 10 { (month + 3, 0) } else { (month - 9, 1) };
    let year = era * 400 + year_of_era + carry;
    format!(
        "{year:04}-{month:02}-{day:02}T{:02}:{:02}:{:02}Z",
        rest / 3600,
        rest / 60 % 60,
        rest % 60
    )
}

#[cfg(test)]
mod tests {
    use super::format_utc_timestamp;

    #[test]
    fn seconds_become_the_dates_that_they_are() {
        for (seconds, date) in [
            (0, "1970-01-01T00:00:00Z"),
            (951_782_399, "2000-02-28T23:59:59Z"),
            (951_782_400, "2000-02-29T00:00:00Z"),
            (1_709_251_199, "2024-02-29T23:59:59Z"),
            (4_102_444_800, "2100-01-01T00:00:00Z"),
        ] {
            assert_eq!(format_utc_timestamp(seconds), date);
        }
    }
}
