//! Exhaustive tests of choices among two or three proposals: three ballots of different weight, in
//! every ballot format.

use crate::rules::choice::{Choice, Form, Mark, Slate};
use crate::rules::{Asks, Rule};
use crate::units::{Ratio, Tick, Ticks, Weight};

const FORMS: [Form; 7] = [
    Form::Single,
    Form::Approval,
    Form::Ranked,
    Form::RankedSnapshot,
    Form::Score,
    Form::Weighted,
    Form::Quadratic,
];

/// Everything that a ballot can say of `n` proposals: which, in what order, how good on a coarse
/// scale.
fn sayings(form: Form, n: usize) -> Vec<Vec<Mark>> {
    let (most, mark): (u16, fn(u16) -> Mark) = match form {
        Form::Single | Form::Approval => (1, |_| Mark::Named),
        Form::Ranked | Form::RankedSnapshot => (4, Mark::Place),
        Form::Score => (2, |half| Mark::Points(5 * half)),
        Form::Weighted | Form::Quadratic => (2, |half| Mark::Part(500 * half)),
    };

    let grow = |rows: Vec<Vec<u16>>| {
        rows.iter()
            .flat_map(|row| (0..=most).map(|number| [&row[..], &[number]].concat()))
            .collect()
    };
    let all: Vec<Vec<u16>> = (0..n).fold(vec![Vec::new()], |rows, _| grow(rows));

    let named = |row: &&Vec<u16>| row.iter().filter(|number| **number > 0).count();
    let in_places = |row: &&Vec<u16>| (1..=named(row) as u16).all(|place| row.contains(&place));
    let sum = |row: &&Vec<u16>| row.iter().sum::<u16>();
    let may_be = |row: &&Vec<u16>| match form {
        Form::Single => named(row) <= 1,
        Form::Approval | Form::Score => true,
        Form::Ranked | Form::RankedSnapshot => in_places(row),
        Form::Weighted | Form::Quadratic => [0, 2].contains(&sum(row)),
    };

    let marks = |row: &Vec<u16>| {
        row.iter()
            .map(|number| if *number == 0 { Mark::PassedOver } else { mark(*number) })
            .collect()
    };
    all.iter().filter(may_be).map(marks).collect()
}

/// Weights of the three, in votes: no two sides are ever alike.
const VOTES: [u64; 3] = [4, 2, 1];

fn choose(rule: &Choice, ballots: [&Vec<Mark>; 3], slate: &mut Slate) -> Vec<bool> {
    choose_by(VOTES, rule, ballots, slate)
}

fn choose_by(
    votes: [u64; 3],
    rule: &Choice,
    ballots: [&Vec<Mark>; 3],
    slate: &mut Slate,
) -> Vec<bool> {
    slate.clear(ballots[0].len(), Weight(votes.iter().sum::<u64>() * Weight::ONE.0));
    for (ballot, votes) in ballots.into_iter().zip(votes) {
        slate.add_ballot(ballot.iter().copied(), Weight(votes * Weight::ONE.0));
    }
    rule.choose(slate);
    slate.passes.clone()
}

#[test]
fn whatever_ballots_say_a_choice_keeps_its_word() {
    let mut slate = Slate::default();
    for (ballot, n) in FORMS.into_iter().flat_map(|form| [(form, 2), (form, 3)]) {
        let all = &sayings(ballot, n)[..];
        let triples = all
            .iter()
            .flat_map(|a| all.iter().flat_map(move |b| all.iter().map(move |c| [a, b, c])));
        for ballots in triples {
            let one = Choice::of(Ticks(3), ballot);
            let first = choose(&one, ballots, &mut slate);
            let names = |at: usize| ballots.iter().any(|marks| marks[at] != Mark::PassedOver);
            let n_passed = |passes: &[bool]| passes.iter().filter(|passes| **passes).count();
            assert_eq!(
                n_passed(&first),
                usize::from((0..n).any(names)),
                "one wins if any is named: {ballot:?} {ballots:?}"
            );
            assert!(
                (0..n).all(|at| !first[at] || names(at)),
                "nobody names it: {ballot:?} {ballots:?}"
            );

            let two = choose(&Choice { winners: 2, ..one.clone() }, ballots, &mut slate);
            assert!(
                n_passed(&two) <= 2 && (0..n).all(|at| two[at] || !first[at]),
                "the first stays: {ballot:?} {ballots:?}"
            );

            let alone = |at: usize| {
                (0..n).all(|other| (other == at) == (ballots[0][other] != Mark::PassedOver))
            };
            if matches!(ballot, Form::Single | Form::Ranked | Form::RankedSnapshot) {
                assert!(
                    (0..n).all(|at| first[at] || !alone(at)),
                    "four of seven votes want nothing else: {ballot:?} {ballots:?}"
                );
            }

            let asked = choose(&Choice { or_none: true, ..one.clone() }, ballots, &mut slate);
            assert!(n_passed(&asked) <= 1, "{ballot:?} {ballots:?}");
            if ballots[0].iter().all(|mark| *mark == Mark::PassedOver) && ballot != Form::Quadratic
            {
                assert_eq!(
                    n_passed(&asked),
                    0,
                    "four of seven votes want none: {ballot:?} {ballots:?}"
                );
            }

            let with_quorum =
                choose(&Choice { quorum: Some(Ratio::percent(100)), ..one }, ballots, &mut slate);
            assert_eq!(with_quorum, first, "everybody took part");
        }
    }
}

/// All orders of four proposals on three ballots of which none has half the votes, so that somebody
/// must go.
#[test]
fn who_wins_a_run_off_is_first_on_a_ballot_and_not_beaten_by_all_others() {
    let mut slate = Slate::default();
    let mut n_differing = 0;
    let is_complete = |ballot: &Vec<Mark>| ballot.iter().all(|mark| *mark != Mark::PassedOver);
    let all: Vec<Vec<Mark>> = sayings(Form::Ranked, 4).into_iter().filter(is_complete).collect();
    let all = &all[..];
    let triples =
        all.iter().flat_map(|a| all.iter().flat_map(move |b| all.iter().map(move |c| [a, b, c])));

    for (ballots, votes) in
        triples.flat_map(|ballots| [[1, 1, 1], [4, 3, 2]].map(|votes| (ballots, votes)))
    {
        let mut winner = |ballot: Form| {
            choose_by(votes, &Choice::of(Ticks(3), ballot), ballots, &mut slate)
                .iter()
                .position(|passes| *passes)
                .expect("every ballot names all")
        };
        let is_first = |at: usize| ballots.iter().any(|marks| marks[at] == Mark::Place(1));
        let wins = winner(Form::Ranked);
        let by_snapshot = winner(Form::RankedSnapshot);
        let beats = |other: usize| {
            let prefer = ballots
                .iter()
                .zip(votes)
                .filter(|(marks, _)| marks[wins].number() < marks[other].number());
            2 * prefer.map(|(_, votes)| votes).sum::<u64>() > votes.iter().sum::<u64>()
        };

        assert!(is_first(wins) && (0..4).any(beats), "{wins} wins {votes:?}: {ballots:?}");
        assert!(is_first(by_snapshot), "{by_snapshot} wins {votes:?}: {ballots:?}");
        n_differing += u32::from(wins != by_snapshot);
    }

    assert!(n_differing > 0, "Snapshot breaks ties in its own way");
}

#[test]
fn every_moment_has_the_end_of_a_round_ahead() {
    for (every, opened) in (1..6).flat_map(|every| (0..20).map(move |opened| (every, opened))) {
        let rule = Choice::of(Ticks(every), Form::Ranked);
        let waits = rule.ends(Tick(opened)).since(Tick(opened));
        assert!(
            waits > Ticks(0) && waits <= rule.clock().expect("a round has a length"),
            "{every} {opened}"
        );
        assert!(matches!(rule.asks(), Asks::Choice(_)));
    }
}
