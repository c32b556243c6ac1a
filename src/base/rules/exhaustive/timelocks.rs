//! Exhaustive tests of timelocks and continuous approval (`hat`).

use crate::rules::fixture::{ballots, quiet, ratio, seats};
use crate::rules::hat::Hat;
use crate::rules::timelock::{Retains, Timelock};
use crate::rules::weight::Basis;
use crate::rules::{Facts, Rule, Setting, Verdict};
use crate::units::Ticks;

#[test]
fn a_timelock_opens_once_and_only_a_protest_keeps_it_longer() {
    for (delay, protest, left) in
        (0..4).flat_map(|d| (0..6).flat_map(move |p| (0..4).map(move |left| (d, p, left))))
    {
        for (held_by_protest, is_retained) in
            [(false, false), (true, false), (false, true), (true, true)]
        {
            let retains =
                Retains { body: String::new(), weight: Basis::PerSeat, share: ratio(2, 3) };
            let lock = Timelock {
                delay: Ticks(delay),
                held_by_protest,
                retains: is_retained.then_some(retains),
            };

            let verdict = |elapsed: u32| {
                let setting = Setting {
                    held: elapsed < protest,
                    still: Some(seats(left)),
                    ..Setting::default()
                };
                lock.verdict(&Facts { elapsed: Ticks(elapsed), setting, ..quiet(seats(3)) })
            };

            let opens = if held_by_protest { delay.max(protest) } else { delay };
            let after = if is_retained && left < 2 { Verdict::Lapse } else { Verdict::Pass };
            for elapsed in 0..8 {
                assert_eq!(
                    verdict(elapsed),
                    if elapsed < opens { Verdict::Open } else { after },
                    "{lock:?} {elapsed}"
                );
            }
        }
    }
}

/// Three voters choose among three things: what is lifted has more than what was, so nothing goes
/// round without somebody moving.
#[test]
fn no_approval_lifts_in_a_circle() {
    let hat = Hat { body: String::new(), weight: Basis::PerSeat };
    for choice in 0..64_u32 {
        let approval = [0, 1, 2].map(|thing| {
            (0..3).filter(|voter| (choice >> (2 * voter)) & 3 == thing).count() as u32
        });
        for start in 0..3 {
            let mut in_force = start;
            let mut lifts = 0;
            while let Some(next) = (0..3).find(|thing: &usize| {
                let setting =
                    Setting { in_force: seats(approval[in_force]).weight, ..Setting::default() };
                let facts =
                    Facts { count: ballots(approval[*thing], 0, 0), setting, ..quiet(seats(3)) };
                hat.verdict(&facts) == Verdict::Pass
            }) {
                in_force = next;
                lifts += 1;
                assert!(lifts < 3, "{approval:?}");
            }
            assert_eq!(Some(&approval[in_force]), approval.iter().max());
        }
    }
}
