//! What is wrong with a change is refused with its place and a way out.

use super::{ANNEX, THIEF, TRUST, try_edited};

/// Asserts that the trust with this text after it is refused with these words, at the line that
/// contains `place`.
fn is_refused(text: &str, words: &str, place: &str) {
    let whole = format!("{TRUST}[cells.annex]\nmembers = 2\nlater = true\n{text}\n");
    let Err(error) = try_edited(&whole, &[]) else { panic!("accepted: {text}") };
    let line = whole
        .lines()
        .collect::<Vec<&str>>()
        .iter()
        .rposition(|line| line.contains(place))
        .expect("the text has the place")
        + 1;
    assert!(
        error.contains(words)
            && error.contains(&format!("test:{line}:"))
            && error.contains("hint: "),
        "{text}\n{error}"
    );
}

#[test]
fn a_faulty_key_of_a_change_is_refused_at_its_line() {
    for (key, words) in [
        ("after = ['y']", "`y`"),
        ("overrides = ['y']", "`y`"),
        ("after = ['x']", "can never begin"),
        ("wait = '9 days'", "expected `after`"),
        ("confirm = '9 days'", "expected `proposed` and `lasts`"),
        ("lasts = '0 days'", "found"),
        ("every = '0 days'", "found"),
        ("proposed = { body = 'bored', kind = 'agreement' }", "`bored`"),
        ("proposed = { body = 'board', kind = 'agreemnt' }", "`agreemnt`"),
        ("when = [{}]", "at least one condition"),
        ("when = [{ thefts = { above = 0 } }]", "`thefts`"),
        ("when = [{ backlog = {} }]", "expected `above` or `at_most`"),
        ("when = [{ backlog = { above = 2, at_most = 2 } }]", "no number is above 2"),
        ("when = [{ members = { of = 'stuff', above = 2 } }]", "`stuff`"),
        ("when = [{ unhappy = { above = 0.5 } }]", "expected `every`"),
        ("does = [{ joins = { group = 'stuff' } }]", "`stuff`"),
        ("does = [{ leaves = { group = 'staff', count = 0 } }]", "found"),
        ("does = [{ splits = { cell = 'annex', into = 'staff' } }]", "`later = true`"),
        ("does = [{ purpose = [1, 1, 1, 1, 1] }]", "found"),
        ("does = [{ loses = 20 }]", "20"),
    ] {
        is_refused(&format!("[changes.x]\nat = '1 day'\n{key}"), words, key);
    }
}

#[test]
fn a_faulty_edit_is_refused_at_the_line_where_the_author_wrote_it() {
    let change = |edit: &str| {
        format!("[changes.x.set]\n'audit.every' = '9 days'\n{edit}\n'sanctions.suspend' = '9 days'")
    };
    for (edit, words) in [
        ("'horizon' = '9 days'", "a rule that can change"),
        ("'people.trustees.count' = 9", "`joins` and `leaves`"),
        ("'bodies.senate' = { kind = 'council' }", "declare it from the start"),
        ("'decisions.operational.route.bored.vote.period' = '9 days'", "`bored`"),
        ("'decisions.operational.route.board.vote.perod' = '9 days'", "`perod`"),
        ("'decisions.operational.route.board.vote.period' = 'soon'", "soon"),
        ("'decisions.operational.route.board.vote.body' = 'bored'", "`bored`"),
        ("'people.trustees.seats' = ['bored']", "`bored`"),
        ("'exit.charged' = 'oldest_first'", "the same `exit.charged`"),
        ("'decisions.agreement.moves_money' = false", "the same `decisions.agreement.moves_money`"),
        ("'cells.staff.work.arrivals' = '9000 per day'", "at most 100000 proposals"),
    ] {
        is_refused(&change(edit), words, edit);
    }
    let meets = [
        ("bodies.board.meets", "{ every = '7 days', attendance = 1 }"),
        ("changes.x", "{ set = { 'bodies.board.meets' = 'never' } }"),
    ];
    assert!(try_edited(TRUST, &meets).is_err_and(|error| error.contains("with `x` in force")));
}

#[test]
fn changes_that_edit_the_same_key_need_an_order_without_a_cycle() {
    let pair = |first: &str, second: &str| {
        format!(
            "[changes.x]\n{first}\nset = {{ 'exit.notice' = {{ length = '1 day' }} }}\n[changes.y]\n{second}\nset = {{ 'exit.notice.length' = '2 days' }}"
        )
    };
    is_refused(&pair("", ""), "both edit `exit.notice.length`", "'2 days'");
    is_refused(&pair("after = ['y']", "after = ['x']"), "can never begin", "['y']");
    is_refused(&pair("overrides = ['y']", "after = ['x']"), "both before and after", "['y']");
    for (first, second, days) in
        [("overrides = ['y']", "", 1), ("", "overrides = ['x']", 2), ("after = ['y']", "", 1)]
    {
        let scenario =
            try_edited(&format!("{TRUST}{}", pair(first, second)), &[("under", "'x,y'")])
                .expect("they are in order");
        assert_eq!(scenario.organisation.exit.notice.length.0, days);
    }
}

#[test]
fn more_than_256_versions_are_refused() {
    let edits = [
        "'exit.penalty' = 0.1",
        "'exit.lock_up' = '1 day'",
        "'exit.bound_by_yes' = true",
        "'exit.notice.length' = '1 day'",
        "'cells.staff.work.arrivals' = 1",
        "'cells.staff.limit' = { request = 9 }",
        "'decisions.operational.open_at_most' = 1",
        "'decisions.agreement.open_at_most' = 1",
        "'treasury.reserve' = 9",
    ];
    let changes: Vec<String> = edits
        .iter()
        .zip(0..)
        .map(|(edit, at)| format!("[changes.c{at}]\nset = {{ {edit} }}\n"))
        .collect();
    assert_eq!(
        try_edited(&(TRUST.to_owned() + &changes[..8].concat()), &[])
            .map(|scenario| scenario.all_versions().count()),
        Ok(256)
    );
    is_refused(&changes.concat(), "at most 256 versions", "changes.c8");
    is_refused(
        &(0..65).map(|at| format!("[changes.c{at}]\n")).collect::<String>(),
        "at most 64 changes",
        "changes.c64",
    );
}

#[test]
fn absurd_numbers_of_newcomers_run_into_the_size_limit() {
    let joins = |count: &str| {
        format!(
            "{{ again_after = '0 days', does = [{{ joins = {{ group = 'annex', count = {count} }} }}] }}"
        )
    };
    for edits in [
        [("people.trustees.joins", "1e9"), ANNEX],
        [("people.trustees.turnover", "1e9"), ("people.trustees.replaced_after", "'0 days'")],
        [ANNEX, ("changes.x", &joins("4_000_000_000"))],
        [ANNEX, ("changes.x", &joins("100_000"))],
    ] {
        let error = try_edited(TRUST, &edits).err().unwrap_or_default();
        assert!(error.contains("with those who may join"), "{edits:?}: {error}");
    }
}

#[test]
fn unknown_names_and_closed_doors_are_refused_outside_changes_too() {
    for (edit, words) in [
        (("under", "'y'"), "there is no change `y`"),
        (("changes.y", "none"), "`y`"),
        (("people.trustees.lends", "{ cell = 'stuff', days = 1 }"), "`stuff`"),
        (
            (
                "proposals.tasks",
                "{ body = 'board', kind = 'operational', done_by = 'stuff', arrivals = 1, size = 1 }",
            ),
            "`stuff`",
        ),
        (
            ("adversary.plan.+", "{ join = { group = 'trustees', count = 2 } }"),
            "a group that newcomers can join",
        ),
        (
            (
                "adversary.plan.+",
                "{ amend = { kind = 'agreement', set = { 'exit.penalty' = 1 } } }",
            ),
            "that amends the rules",
        ),
    ] {
        let error =
            try_edited(TRUST, &[THIEF, ("changes.x", "{}"), edit]).err().unwrap_or_default();
        assert!(error.contains(words), "{edit:?}: {error}");
    }
}
