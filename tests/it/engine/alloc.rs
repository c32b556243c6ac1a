//! A step does not allocate once its buffers have grown, and a run takes the memory that was
//! foreseen.

#![allow(unsafe_code, reason = "a global allocator cannot be written without it")]

use crate::support::load;
use folkmoot_analysis::stress::allowances;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::{Status, Worker};
use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;
use std::sync::atomic::AtomicBool;

thread_local! {
    static ALLOCATIONS: Cell<u64> = const { Cell::new(0) };
    /// Bytes that this thread has taken and not given back, and the most that it ever had.
    static BYTES: Cell<(i64, i64)> = const { Cell::new((0, 0)) };
}

fn took(bytes: i64) {
    let _ = BYTES.try_with(|all| {
        let (now, most) = all.get();
        all.set((now + bytes, most.max(now + bytes)));
    });
}

/// The system's allocator, counting by thread so that tests do not disturb each other.
struct Counting;

// SAFETY: every call is passed on to the system's allocator unchanged; the counters have no
// destructor and do not allocate.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let _ = ALLOCATIONS.try_with(|n| n.set(n.get() + 1));
        took(layout.size() as i64);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, at: *mut u8, layout: Layout) {
        took(-(layout.size() as i64));
        unsafe { System.dealloc(at, layout) }
    }

    unsafe fn realloc(&self, at: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        let _ = ALLOCATIONS.try_with(|n| n.set(n.get() + 1));
        took(size as i64 - layout.size() as i64);
        unsafe { System.realloc(at, layout, size) }
    }
}

#[global_allocator]
static COUNTING: Counting = Counting;

fn allocations(work: impl FnOnce()) -> u64 {
    let before = ALLOCATIONS.with(Cell::get);
    work();
    ALLOCATIONS.with(Cell::get) - before
}

/// The runs after which the buffers of every shipped scenario have grown.
const WARM_UP: u64 = 40;

#[test]
#[ignore = "gate"]
fn a_step_does_not_allocate_after_warm_up() {
    // A few runs are enough for most scenarios.
    assert_no_scenario_allocates(&[4, WARM_UP]);
}

#[test]
#[ignore = "slow"]
fn a_step_does_not_allocate_after_many_runs() {
    assert_no_scenario_allocates(&[WARM_UP]);
}

#[test]
fn salience_and_rally_do_not_allocate() {
    let edits = [("participation", "{ salience = 0.5, rally = 3, rally_holding = 0 }")];
    assert!(stops_allocating(&load("scenarios/mechanisms/late_quorum.toml", &edits), WARM_UP));
}

fn assert_no_scenario_allocates(warm_ups: &[u64]) {
    assert!(allocations(|| drop(std::hint::black_box(vec![1_u8]))) > 0, "the counter counts");
    let paths = ["scenarios", "scenarios/mechanisms", "scenarios/parts"]
        .into_iter()
        .flat_map(|folder| std::fs::read_dir(folder).expect("there are scenarios"))
        .map(|entry| entry.expect("readable").path())
        .filter(|path| path.extension().is_some_and(|end| end == "toml"));
    for path in paths.chain([crate::engine::evolution::EVERY_KEY.into()]) {
        let scenario = load(&path, &[]);
        assert!(warm_ups.iter().any(|n| stops_allocating(&scenario, *n)), "{}", path.display());
    }
}

fn stops_allocating(scenario: &Scenario, warm_up: u64) -> bool {
    let mut sim = Simulation::new(scenario, 0);
    for replicate in 0..warm_up {
        sim.reset(replicate);
        while sim.step() {}
    }
    // Runs that the buffers have not seen: a container that is made anew for each shows in all of
    // them. One may have more open at a time than any before it.
    (100..103).any(|replicate| {
        sim.reset(replicate);
        allocations(|| while sim.step() {}) == 0
    })
}

#[test]
fn a_new_replicate_reuses_its_buffers() {
    let scenario = Scenario::load("scenarios/partnership.toml").expect("a shipped scenario");
    let mut sim = Simulation::new(&scenario, 0);
    for replicate in 0..20 {
        sim.reset(replicate);
        while sim.step() {}
    }
    assert!(allocations(|| sim.reset(5)) <= 8, "a reset may build some small lists");
}

/// Returns the most bytes that some work has at a time.
fn peak_of(work: impl FnOnce()) -> f64 {
    let before = BYTES.get().0;
    BYTES.set((before, before));
    work();
    (BYTES.get().1 - before) as f64
}

/// The most bytes that one replicate has at a time.
fn most_bytes(scenario: &Scenario) -> f64 {
    peak_of(|| {
        let stop = AtomicBool::new(false);
        let run = Worker::new(scenario, &stop).run(0).expect("nobody gives it up");
        assert_eq!(run.status, Status::Ok, "{}", run.note);
    })
}

#[test]
fn the_stated_memory_covers_the_counts_from_the_rules() {
    let team = "{ members = 5, work = { arrivals = '5 per year', size = 10_000 } }";
    for teams in [&[][..], &[("cells.second", team), ("cells.third", team)]] {
        let edits = [teams, &[("people.holders.count", "16_000")]].concat();
        let scenario = load("benches/million.toml", &edits);

        let stated = scenario.demand.peak_bytes();
        let found = peak_of(|| drop(allowances(&scenario)));
        assert!((0.5..=1.3).contains(&(found / stated)), "{stated:.0} stated, {found:.0} found");
    }
}

#[test]
fn the_memory_of_a_run_is_foreseen_within_a_factor_of_two() {
    let mut wrong = Vec::new();
    for (file, edits) in [
        ("partnership", &[][..]),
        ("partnership", &[("people.core.count", "5000"), ("horizon", "90 days")]),
        ("partnership", &[("horizon", "40 years"), ("report_every", "40 years")]),
        ("token_vote", &[]),
        ("partnership_lifecycle", &[("people.constituents.joins", "10 per day")]),
    ] {
        let scenario = load(format!("scenarios/{file}.toml"), edits);
        let foreseen = scenario.demand.bytes();
        let found = most_bytes(&scenario);
        if !(0.5..=2.0).contains(&(foreseen / found)) {
            wrong.push(format!("{file} {edits:?}: {foreseen:.0} bytes foreseen, {found:.0} found"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_million_members_with_a_given_turnout_are_accepted_and_their_memory_is_foreseen() {
    let with_holders = |count: &str| {
        load("benches/million.toml", &[("people.holders.count", count), ("horizon", "60 days")])
    };
    assert_eq!(with_holders("1_000_000").demand.parties, 1_000_005);
    let smaller = with_holders("20_000");
    let foreseen = smaller.demand.bytes();
    let found = most_bytes(&smaller);
    assert!(
        (0.5..=2.0).contains(&(foreseen / found)),
        "{foreseen:.0} bytes foreseen, {found:.0} found"
    );
}
