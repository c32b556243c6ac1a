//! A step does not allocate once its buffers have grown, and a run takes the memory that was
//! foreseen.

#![allow(unsafe_code, reason = "a global allocator cannot be written without it")]

use folkmoot::engine::Simulation;
use folkmoot::runs::{Status, Worker};
use folkmoot::scenario::Scenario;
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

#[test]
fn a_step_does_not_allocate_after_warm_up() {
    assert!(allocations(|| drop(std::hint::black_box(vec![1_u8]))) > 0, "the counter counts");
    for folder in ["scenarios", "scenarios/mechanisms", "scenarios/parts"] {
        let entries = std::fs::read_dir(folder)
            .expect("there are scenarios")
            .map(|entry| entry.expect("readable").path());
        entries.filter(|path| path.is_file()).for_each(|path| does_not_allocate(&path));
    }
    does_not_allocate(crate::engine::evolution::EVERY_KEY.as_ref());
}

#[test]
fn salience_and_rally_do_not_allocate() {
    let edits = [(
        "participation".to_owned(),
        "{ salience = 0.5, rally = 3, rally_holding = 0 }".to_owned(),
    )];
    does_not_allocate_with("scenarios/mechanisms/late_quorum.toml".as_ref(), &edits);
}

fn does_not_allocate(path: &std::path::Path) {
    does_not_allocate_with(path, &[]);
}

fn does_not_allocate_with(path: &std::path::Path, edits: &[(String, String)]) {
    let (scenario, _) = Scenario::load_with(path, edits).expect("a shipped scenario");
    let mut sim = Simulation::new(&scenario, 0);
    for replicate in 0..40 {
        sim.reset(replicate);
        while sim.step() {}
    }
    // Runs that the buffers have not seen: a container that is made anew for each shows in all of
    // them. One may have more open at a time than any before it.
    let counts = [100, 101, 102].map(|replicate| {
        sim.reset(replicate);
        allocations(|| while sim.step() {})
    });
    assert_eq!(counts.iter().min(), Some(&0), "{}: {counts:?}", path.display());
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

/// The most bytes that one replicate has at a time.
fn most_bytes(scenario: &Scenario) -> f64 {
    let before = BYTES.get().0;
    BYTES.set((before, before));
    let stop = AtomicBool::new(false);
    let run = Worker::new(scenario, &stop).run(0).expect("nobody gives it up");
    assert_eq!(run.status, Status::Ok, "{}", run.note);
    (BYTES.get().1 - before) as f64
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
        let edits: Vec<(String, String)> = edits
            .iter()
            .map(|(path, value): &(&str, &str)| ((*path).to_owned(), (*value).to_owned()))
            .collect();
        let scenario = Scenario::load_with(format!("scenarios/{file}.toml"), &edits)
            .unwrap_or_else(|problems| panic!("{problems}"))
            .0;
        let (foreseen, found) = (scenario.demand.bytes(), most_bytes(&scenario));
        if !(0.5..=2.0).contains(&(foreseen / found)) {
            wrong.push(format!("{file} {edits:?}: {foreseen:.0} bytes foreseen, {found:.0} found"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_million_members_with_a_given_turnout_are_accepted_and_their_memory_is_foreseen() {
    let load = |count: &str| {
        let edits = [("people.holders.count", count), ("horizon", "60 days")]
            .map(|(path, value)| (path.to_owned(), value.to_owned()));
        Scenario::load_with("benches/million.toml", &edits)
            .unwrap_or_else(|problems| panic!("{problems}"))
            .0
    };
    assert_eq!(load("1_000_000").demand.parties, 1_000_005);
    let smaller = load("20_000");
    let (foreseen, found) = (smaller.demand.bytes(), most_bytes(&smaller));
    assert!(
        (0.5..=2.0).contains(&(foreseen / found)),
        "{foreseen:.0} bytes foreseen, {found:.0} found"
    );
}
