//! Adds the clauses of members' organisations to a combined scenario: quorums of every form, proxies,
//! stages at one meeting, rare special meetings, a balance, fixed costs and periods in months.

use super::controls::Draft;
use toml::Value;

const QUORUMS: [&str; 6] = [
    "{ members = 2 }",
    "{ members = 5 }",
    "{ share = '1/3', at_least = 2 }",
    "{ share = '90%', at_most = 3 }",
    "{ share = '> 50%', weight = 'tokens' }",
    "{ share = '40%', weight = 'tokens', at_least = 2, at_most = 6 }",
];

const SECOND_VOTES: [&str; 5] = [
    "vote = { body = 'assembly' }",
    "vote = { body = 'assembly', weight = 'tokens', delegation = { hops = 1 } }",
    "vote = { body = 'assembly', delegation = {} }\nmeeting_quorum = { members = 6 }",
    "vote = { body = 'board' }\nrecuse = 'proposer'",
    "consent = { body = 'board' }",
];

impl Draft<'_> {
    pub(super) fn add_members_clauses(&mut self) {
        for body in ["assembly", "board"] {
            self.add_to_meetings(&format!("bodies.{body}.meets"));
        }
        for kind in ["grants", "motions"] {
            self.add_second_vote(&format!("decisions.{kind}.route"));
        }

        self.maybe(0.5, "treasury.balance", &["0", "SUM"]);
        self.maybe(
            0.6,
            "treasury.costs",
            &["{ amount = SUM, every = '1 month' }", "{ amount = SUM, every = DAYS }"],
        );

        for period in [
            "decisions.grants.limit.every",
            "bodies.board.limit.within",
            "bodies.board.wallet.every",
            "people.members.dues.every",
        ] {
            if self.get(period).is_some() {
                self.maybe(0.6, period, &["'0.5 months'", "'1 month'", "'2 months'"]);
            }
        }
    }

    fn add_to_meetings(&mut self, meets: &str) {
        self.maybe(0.5, &format!("{meets}.quorum"), &QUORUMS);
        self.maybe(0.7, &format!("{meets}.proxies"), &["'count'", "'count'", "'do_not_count'"]);

        if self.get(&format!("{meets}.reconvene")).is_some() {
            self.maybe(0.5, &format!("{meets}.reconvene.quorum"), &QUORUMS);
        }
        if self.get(&format!("{meets}.special")).is_some() {
            self.maybe(0.8, &format!("{meets}.special.called"), &["SHARE"]);
        }
    }

    fn add_second_vote(&mut self, route: &str) {
        if !self.c.chance(0.5) {
            return;
        }

        let rule = self.c.pick(&SECOND_VOTES);
        let stage = format!("name = 'again'\nsame_meeting = true\n{rule}");
        let stages = self.get(route).and_then(Value::as_array_mut).expect("it is set");
        stages.insert(1, Value::Table(stage.parse().expect("it is TOML")));
    }
}
