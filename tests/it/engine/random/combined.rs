//! Short random scenarios in which elections, removals, suspensions, delegation, instalments,
//! wallets, limits, changes and exits meet.

use super::Choices;
use super::controls::Draft;
use folkmoot_engine::scenario::Scenario;
use toml::{Table, Value};

/// An association with a board, a chair and a team. Its members read slowly, so that business is
/// open when seats change.
const OUTLINE: &str = r#"
schema = 1
question = "Random"
horizon = "150 days"
exit = { takes = "pro_rata" }
bodies = { assembly = { kind = "stakeholder_group" }, board = { kind = "council" }, chair = { kind = "council" } }
people.funders = { archetype = "institutional_funder", count = 3, seats = ["assembly"], pledge = 400_000, tokens = 9 }
people.members = { archetype = "community_representative", count = 4, seats = ["assembly", "board", "chair"], tokens = 2 }
people.experts = { archetype = "domain_expert", count = 2, seats = ["assembly", "board", "chair"], tokens = 1 }
cells.team = { members = 3, work = { arrivals = "3 per month", size = 2_000, kind = "grants" } }
proposals.bills = { body = "board", kind = "grants", pays = "at_once", arrivals = "5 per month", size = 3_000, merit = 2 }
proposals.tools = { body = "team", kind = "grants", pays = "at_once", arrivals = "2 per month", size = 900, merit = 2 }
decisions = { grants = {}, motions = {} }
"#;

const GROUPS: [&str; 3] = ["funders", "members", "experts"];
const MOTIONS: [&str; 2] =
    ["{ body = 'assembly', kind = 'motions' }", "{ body = 'board', kind = 'motions' }"];
const COMPLAINTS: [&str; 2] =
    ["{ rate = '1 per 200 days', founded = 0.8 }", "{ rate = '1 per 600 days' }"];
const LIMITS: [&str; 10] = [
    "{ amount = 7_000, per = 'month' }",
    "{ amount = 15_000, per = 'quarter', year_starts = '6 February' }",
    "{ amount = 8_000, within = '25 days' }",
    "{ per_member = 4_000, within = '40 days' }",
    "{ amount = 12_000, per_member = 6_000, per = 'month' }",
    "{ amount = 7_000, every = '30 days' }",
    "{ amount = 20_000, every = '120 days' }",
    "{ amount = 3_000, every = '7 days' }",
    "{ request = 2_500 }",
    "{ request = 5_000, amount = 12_000, every = '45 days' }",
];
const MEETINGS: [&str; 6] = [
    "{ every = '7 days' }",
    "{ every = '20 days', attendance = 0.8, quorum = 0.5 }",
    "{ every = '12 days', attendance = 0.7, slots = 2 }",
    "{ every = '15 days', attendance = 0.6, quorum = 0.6, reconvene = { after = '4 days', quorum = 0 } }",
    "{ every = '30 days', notice = '5 days', special = { members = 1, notice = '3 days' } }",
    "{ every = '10 days', attendance = 0.9, notice = '3 days', waivable = true }",
];
const RULES: [&str; 22] = [
    "vote = { body = 'board' }, meeting_quorum = '2/3'",
    "council = { body = 'board', approvals = 2, keeps_approvals = true }, at = 'any_day'",
    "council = { body = 'board', approvals = 2 }",
    "council = { body = 'board', approvals = 2 }, at = 'any_day'",
    "council = { body = 'board', approvals = 3, or_share = '2/3' }, at = 'any_day'",
    "council = { body = 'board', approvals = 2, vetoes = 1, not_before = '7 days' }, at = 'any_day'",
    "council = { body = 'assembly', approvals = 5 }, at = 'any_day'",
    "council = { body = 'assembly', approvals = 1, committees = 2 }, at = 'any_day'",
    "vote = { body = 'board' }",
    "vote = { body = 'assembly', delegation = {} }",
    "vote = { body = 'assembly', weight = 'tokens' }",
    "vote = { body = 'assembly', period = '12 days', weight = 'tokens', delegation = {} }",
    "vote = { body = 'assembly', period = '9 days', ballots = 'replace' }",
    "vote = { body = 'board', period = '9 days', early = 'decided' }",
    "consent = { body = 'board' }",
    "consent = { body = 'board', judged_by = 'assembly' }, at = 'any_day'",
    "consent = { body = 'own_cell' }",
    "executive = { body = 'chair' }",
    "executive = { body = 'chair' }",
    "executive = { body = 'board' }, at = 'meeting'",
    "optimistic = { body = 'board', window = '10 days', objections = { seats = 1 } }",
    "timelock = { delay = '6 days' }",
];

/// Returns scenario `number` as text, and parsed. It is drawn again until all its versions are
/// valid.
pub fn scenario(number: u64) -> (String, Scenario) {
    first_valid(number, true)
}

/// Returns scenario `number` without the clauses of `members_clauses`.
pub fn plain_scenario(number: u64) -> (String, Scenario) {
    first_valid(number, false)
}

fn first_valid(number: u64, has_members_clauses: bool) -> (String, Scenario) {
    let mut choices = Choices::of("combined scenario", number);
    let mut refusal = String::new();
    for _ in 0..20 {
        let text = draw(&mut choices, has_members_clauses);
        match Scenario::parse("combined", &text) {
            Ok(scenario) => return (text, scenario),
            Err(problems) => refusal = problems.render(false),
        }
    }
    panic!("scenario {number} is never valid: {refusal}");
}

fn draw(c: &mut Choices, has_members_clauses: bool) -> String {
    let seed = c.between(0, 999).to_string();
    let mut draft = Draft { c, root: Value::Table(OUTLINE.parse::<Table>().expect("it is TOML")) };
    draft.set("seed", &seed);
    draft.maybe(0.2, "warm_up", &["'20 days'"]);
    draft.maybe(0.4, "starts_on", &["'20 November'", "'1 April'"]);
    draft.combine_members();
    draft.combine_offices();
    draft.combine_sanctions();
    draft.combine_money();
    for kind in ["grants", "motions"] {
        let route = draft.combined_route();
        draft.set(&format!("decisions.{kind}.route"), &route);
    }
    (0..draft.c.between(0, 2)).for_each(|number| draft.combine_change(number));
    draft.combine_deliberation();
    draft.combine_clauses();
    let blocs = [
        "{ groups = ['members', 'team'] }",
        "{ groups = ['experts'], demands = 'all', boycotts = true }",
        "{ groups = ['funders', 'members'], favours = 'all', demands = 0.5, boycotts = true }",
    ];
    draft.maybe(0.15, "blocs.ours", &blocs);
    if has_members_clauses {
        draft.add_members_clauses();
    }
    toml::to_string(&draft.root).expect("it was read as TOML")
}

impl Draft<'_> {
    fn combine_members(&mut self) {
        for group in GROUPS {
            let path = |key: &str| format!("people.{group}.{key}");
            self.maybe(1.0, &path("attention"), &["0.05", "0.2", "0.5", "3"]);
            self.maybe(0.5, &path("alone"), &["true"]);
            self.maybe(
                1.0,
                &path("exit_threshold"),
                &["-99", "-99", "-99", "0.3", "{ uniform = [-3, 1.5] }"],
            );
            self.maybe(0.3, &path("turnover"), &["'1 per 150 days'", "'1 per 500 days'"]);
            self.maybe(0.4, &path("replaced_after"), &["'0 days'", "DAYS"]);
            self.maybe(0.1, &path("joins"), &["'1 per 50 days'"]);
        }
        self.maybe(
            0.6,
            "people.funders.trusts",
            &["[{ to = 'experts' }]", "[{ to = 'members', share = 0.5 }]"],
        );
        self.maybe(0.3, "people.members.trusts", &["[{ to = 'experts' }]"]);
        self.maybe(0.2, "people.experts.own_benefit", &["1"]);
        self.maybe(0.2, "bodies.assembly.votes_after", &["DAYS"]);
        self.maybe(
            0.15,
            "bodies.assembly.inactive",
            &["{ after = '20 days' }", "{ asks = '1 per 90 days', returns = '1 per 20 days' }"],
        );
        if self.maybe(
            0.25,
            "people.members.dues",
            &["{ amount = 50, every = '10 days', arrears = '1 per 60 days', paid_up_after = '30 days' }"],
        ) {
            self.maybe(0.9, "bodies.assembly.inactive.in_arrears", &["'1 day'", "'7 days'"]);
        }
        self.maybe(0.3, "exit.takes", &["'own_uncommitted'", "'deposit'", "'nothing'"]);
        self.maybe(
            0.8,
            "exit.notice",
            &[
                "{ length = DAYS }",
                "{ length = DAYS, retractable = false }",
                "{ length = '0 days' }",
            ],
        );
        self.maybe(0.4, "exit.lock_up", &["'20 days'", "'80 days'"]);
        self.maybe(0.3, "exit.window", &["{ every = '30 days', lasts = '5 days' }"]);
        self.maybe(0.3, "exit.bound_by_yes", &["true"]);
        self.maybe(0.3, "exit.tranches_stay_due", &["true"]);
        self.maybe(0.1, "exit.fork", &["{ above = 0.2, window = DAYS }"]);
    }

    fn combine_offices(&mut self) {
        self.maybe(1.0, "bodies.assembly.meets", &MEETINGS);
        self.maybe(1.0, "bodies.board.meets", &MEETINGS);
        for (body, seats, by) in
            [("board", 3, "assembly"), ("chair", 1, self.c.pick(&["assembly", "board"]))]
        {
            let path = |key: &str| format!("bodies.{body}.{key}");
            if self.maybe(0.5, &path("removal"), &MOTIONS) {
                self.maybe(0.8, &path("complaints"), &COMPLAINTS);
                self.maybe(0.4, &path("removal.bars_for"), &["DAYS"]);
            }
            let term = self.c.pick(&["18", "30", "45", "70"]);
            if !self.maybe(
                0.85,
                &path("elected"),
                &[&format!("{{ by = '{by}', seats = {seats}, term = '{term} days' }}")],
            ) {
                continue;
            }
            self.maybe(0.7, &path("elected.ballot"), &["'block'", "'block'", "'ranked'", "'stv'"]);
            if self.maybe(0.6, &path("elected.terms"), &["1", "2"]) {
                self.maybe(0.3, &path("elected.returns_after"), &["DAYS"]);
            }
            self.maybe(0.2, &path("elected.confirmed"), &MOTIONS);
            self.maybe(0.3, &path("elected.at"), &["'meeting'"]);
            self.maybe(0.2, &path("elected.recall"), &["{ share = 0.1, every = '25 days' }"]);
            if self.maybe(0.7, &path("elected.by_election"), &["'1 day'", "'4 days'", "'11 days'"])
            {
                self.maybe(0.3, &path("elected.co_opted_by"), &["'board'"]);
                self.maybe(0.2, &path("elected.by_election_below"), &["0.6"]);
            }
        }
        if self.get("bodies.board.elected").is_some() {
            self.maybe(0.3, "bodies.board.elected.staggered", &["2", "3"]);
            self.maybe(0.25, "bodies.board.elected.per_group_at_most", &["1", "2"]);
            self.maybe(0.2, "bodies.board.meets.seat_lost_after", &["1", "2"]);
            self.maybe(0.1, "bodies.board.ex_officio", &["['experts']"]);
        }
        self.maybe(0.1, "bodies.board.among", &["['assembly']"]);
        let is_among = self.maybe(0.4, "bodies.chair.among", &["['board']"]);
        if self.get("bodies.chair.elected").is_some() {
            self.maybe(0.3, "bodies.chair.deputy", &["'board'"]);
            let can_clash = !is_among && self.get("bodies.board.elected").is_some();
            self.maybe(
                if can_clash { 0.4 } else { 0.0 },
                "bodies.chair.incompatible",
                &["{ with = ['board'] }", "{ with = ['board'], for = DAYS }"],
            );
            let officers = "{ kind = 'council', among = ['board', 'chair'], terms = 2 }";
            if self.get("bodies.board.elected").is_some()
                && self.maybe(0.25, "bodies.officers", &[officers])
            {
                self.maybe(0.3, "bodies.officers.returns_after", &["DAYS"]);
                ["members", "experts"].iter().for_each(|group| {
                    self.set(
                        &format!("people.{group}.seats"),
                        "['assembly', 'board', 'chair', 'officers']",
                    )
                });
            }
        }
    }

    fn combine_sanctions(&mut self) {
        if self.maybe(0.75, "sanctions.complaints", &COMPLAINTS) {
            let proposed = format!("{{ proposed = {} }}", self.c.pick(&MOTIONS));
            self.maybe(0.7, "sanctions.dismiss", &["'at_once'", &proposed, &proposed, &proposed]);
            if self.maybe(0.7, "sanctions.suspend", &["'7 days'", "'20 days'", "'60 days'"])
                && self.maybe(0.4, "sanctions.suspend", &["{ for = DAYS }"])
            {
                let is_proposed = self.maybe(0.7, "sanctions.suspend.proposed", &MOTIONS);
                self.maybe(
                    if is_proposed { 0.4 } else { 0.0 },
                    "sanctions.suspend.at_most",
                    &["'1 per 30 days'"],
                );
                self.maybe(0.4, "sanctions.suspend.reinstate", &MOTIONS);
            }
            self.maybe(0.3, "sanctions.recover", &["{ share = 0.5, takes = DAYS }"]);
        }
        if self.maybe(
            0.4,
            "adversary.insiders",
            &["{ group = 'members', seats = 2 }", "{ group = 'team', seats = 2 }"],
        ) {
            self.maybe(
                1.0,
                "adversary.plan",
                &["[{ self_deal = { sum = 6_000, diverted = 0.4, every = '10 days' } }]"],
            );
            self.maybe(1.0, "adversary.discovery", &["'7 days'", "'20 days'"]);
            self.maybe(0.3, "audit", &["{ every = '20 days', cost = 100 }"]);
        }
    }

    fn combine_money(&mut self) {
        for owner in
            ["decisions.grants", "cells.team", "bodies.board", "bodies.assembly", "bodies.chair"]
        {
            self.maybe(0.3, &format!("{owner}.limit"), &LIMITS);
        }
        self.maybe(0.5, "decisions.grants.instalments", &["{ count = 3, every = DAYS }"]);
        self.maybe(0.2, "bodies.board.wallet", &["{ amount = 9_000, every = '30 days' }"]);
        if self.maybe(
            0.3,
            "cells.team.wallet",
            &["{ amount = 5_000 }", "{ amount = 4_000, every = '30 days' }"],
        ) {
            let refill = |body| {
                format!(
                    "{{ body = '{body}', kind = 'grants', refills = 'team', arrivals = 0.05, size = 2_500, merit = 2 }}"
                )
            };
            self.maybe(0.6, "proposals.refill", &[&refill("board"), &refill("team")]);
        }
    }

    fn combine_deliberation(&mut self) {
        for body in ["assembly", "board"] {
            let path = |key: &str| format!("bodies.{body}.{key}");
            self.maybe(0.3, &path("forum"), &["true"]);
            self.maybe(0.2, &path("facilitator"), &["'experts'", "'members'"]);
            self.maybe(0.2, &path("liaison"), &["'team'", "'members'"]);
        }
        self.maybe(0.2, "vigilance.diffusion", &["0.5"]);
        let course =
            "{ again_after = DAYS, does = [{ trains = { group = 'funders', cost = SUM } }] }";
        self.maybe(0.15, "changes.course", &[course]);
        if self.get("bodies.board.wallet").is_some() {
            self.maybe(0.5, "people.funders.pays_into", &["'board'"]);
            self.maybe(0.5, "decisions.grants.paid_from", &["'board'"]);
        }
        if let Some(Value::Array(plan)) = self.get("adversary.plan").cloned()
            && self.maybe(0.3, "bodies.assembly.identity", &["{}"])
        {
            self.maybe(
                1.0,
                "adversary.plan",
                &[&format!("[{}, {{ sybil = {{ names = 3, at = DAYS }} }}]", plan[0])],
            );
        }
    }

    /// Adds referrals beyond a limit, reviews of instalments, and a cooling-off time in one direction.
    fn combine_clauses(&mut self) {
        let changes_route =
            self.get("changes").is_some_and(|changes| changes.to_string().contains("route"));
        for body in ["board", "chair"].into_iter().filter(|_| !changes_route) {
            let has_limit = self.get(&format!("bodies.{body}.limit")).is_some();
            self.maybe(
                if has_limit { 0.7 } else { 0.0 },
                &format!("bodies.{body}.limit.beyond"),
                &["'higher'"],
            );
        }
        if self.get("bodies").is_some_and(|bodies| bodies.to_string().contains("beyond")) {
            let lapse = self.c.pick(&["'reject'", "'continue'"]);
            let higher = format!(
                "name = 'higher'\nonly = 'escalated'\nvote = {{ body = 'assembly' }}\nlapses_after = '20 days'\non_lapse = {lapse}"
            );
            let higher = Value::Table(higher.parse().expect("it is TOML"));
            self.get("decisions.grants.route")
                .and_then(Value::as_array_mut)
                .expect("it is set")
                .push(higher);
        }
        if self.get("decisions.grants.instalments").is_some() {
            self.maybe(
                0.5,
                "decisions.grants.instalments.reviewed_by",
                &["'board'", "'assembly'", "'chair'"],
            );
        }
        if self.get("bodies.chair.incompatible").is_some() {
            self.maybe(0.5, "bodies.chair.incompatible.after_leaving", &["DAYS"]);
        }
    }

    fn combined_route(&mut self) -> String {
        let mut stages = Vec::new();
        for number in 0..self.c.between(1, 2) {
            // A timelock is never first.
            let rule = self.c.pick(&RULES[..RULES.len() - usize::from(number == 0)]);
            let recusal = self.c.pick(&[
                "",
                "",
                "",
                ", recuse = { group = 'experts' }",
                ", recuse = 'proposer'",
                ", recuse = 'beneficiaries'",
            ]);
            let deadline = self.c.pick(&[
                "",
                "",
                ", lapses_after = '25 days'",
                ", lapses_after = '15 days', on_lapse = 'continue'",
            ]);
            let block = self.c.pick(&[
                "",
                "",
                "",
                ", on_block = { revise = { at_most = 1, takes = '3 days' } }",
            ]);
            let more = if rule.starts_with("timelock") {
                String::new()
            } else {
                [recusal, deadline, block].concat()
            };
            stages.push(format!("{{ name = 's{number}', {rule}{more} }}"));
        }
        format!("[{}]", stages.join(", "))
    }

    fn combine_change(&mut self, number: u32) {
        let path = |key: &str| format!("changes.x{number}.{key}");
        let day = self.c.between(5, 110);
        self.set(&path("at"), &format!("'{day} days'"));
        self.set(&path("overrides"), if number == 0 { "[]" } else { "['x0']" });
        self.maybe(0.4, &path("pending"), &["'restart'"]);
        if self.maybe(0.15, &path("proposed"), &MOTIONS) {
            self.set(&path("proposed.merit"), "9");
        }
        let owner =
            self.c.pick(&["decisions.grants", "decisions.grants", "cells.team", "bodies.board"]);
        let limit = format!("'{owner}.limit' = {}", self.c.pick(&LIMITS));
        let others = [
            format!("'decisions.grants.route' = {}", self.combined_route()),
            format!("'bodies.board.meets' = {}", self.c.pick(&MEETINGS)),
            "'people.experts.seats' = ['assembly']".to_owned(),
            "'people.funders.seats' = ['assembly', 'board', 'chair']".to_owned(),
            "'exit.notice' = { length = DAYS }, 'exit.lock_up' = '100 days'".to_owned(),
        ];
        let other = &others[self.c.index(others.len())];
        let has_edits = self.maybe(
            0.75,
            &path("set"),
            &[&format!("{{ {limit} }}"), &format!("{{ {limit}, {other} }}")],
        );
        if self.maybe(if has_edits { 0.6 } else { 0.0 }, &path("lasts"), &["'7 days'", "'20 days'"])
        {
            self.maybe(0.4, &path("again_after"), &["'20 days'"]);
        }
        let group = self.c.pick(&GROUPS);
        let movement =
            |key: &str, more: &str| format!("[{{ {key} = {{ group = '{group}'{more} }} }}]");
        let effects = [
            movement("leaves", ", count = 1"),
            movement("leaves", ", count = 2, notice = true"),
            movement("leaves", ", notice = true"),
            movement("joins", ", count = 1"),
            self.get("bodies.board.elected")
                .map_or("[{ loses = 0.1 }]", |_| "[{ election = 'board' }]")
                .to_owned(),
        ];
        self.maybe(
            if has_edits { 0.3 } else { 1.0 },
            &path("does"),
            &effects.each_ref().map(String::as_str),
        );
    }
}
