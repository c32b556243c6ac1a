//! Adds spending controls, sanctions and offices to a random scenario, and checks what they
//! promise.

use super::{Cast, Choices, WEIGHTS, route};
use folkmoot_base::units::{Money, PartyId};
use folkmoot_engine::event::{Event, Reason};
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use toml::{Table, Value};

/// A scenario that is being edited.
pub(super) struct Draft<'c> {
    pub c: &'c mut Choices,
    pub root: Value,
}

/// Returns the scenario with controls drawn for its treasury, its kinds of decision, its bodies and
/// its cells.
pub(super) fn add(c: &mut Choices, mut text: String, cast: &Cast) -> String {
    route(c, &mut text, "motions", cast, false);
    let mut draft = Draft { c, root: Value::Table(text.parse::<Table>().expect("it is TOML")) };
    draft.add_treasury();
    draft.add_sanctions(cast);
    draft.names("decisions").iter().for_each(|kind| draft.add_to_kind(kind));
    draft.names("bodies").iter().for_each(|body| draft.add_offices(body, cast));
    draft.add_referral(cast);
    toml::to_string(&draft.root).expect("it was read as TOML")
}

impl Draft<'_> {
    pub fn get(&mut self, path: &str) -> Option<&mut Value> {
        path.split('.').try_fold(&mut self.root, |value, key| match key.parse::<usize>() {
            Ok(at) => value.get_mut(at),
            Err(_) => value.get_mut(key),
        })
    }

    pub fn names(&mut self, path: &str) -> Vec<String> {
        self.get(path)
            .and_then(Value::as_table_mut)
            .map_or(Vec::new(), |table| table.keys().cloned().collect())
    }

    pub fn set(&mut self, path: &str, value: &str) {
        let (parent, key) = path.rsplit_once('.').unwrap_or(("", path));
        if !parent.is_empty() && self.get(parent).is_none() {
            self.set(parent, "{}");
        }
        let table = if parent.is_empty() { Some(&mut self.root) } else { self.get(parent) };
        table
            .and_then(Value::as_table_mut)
            .expect("it is a table")
            .insert(key.to_owned(), value.parse().expect("it is TOML"));
    }

    fn remove(&mut self, path: &str, key: &str) {
        self.get(path).and_then(Value::as_table_mut).map(|table| table.remove(key));
    }

    /// With this probability, sets a key to one of the values, in which `DAYS`, `SUM` and `SHARE`
    /// are drawn too.
    pub fn maybe(&mut self, share: f64, path: &str, values: &[&str]) -> bool {
        let is_set = self.c.chance(share);
        if is_set {
            let mut value = self.c.pick(values).to_owned();
            for (word, options) in [
                ("DAYS", ["'1 day'", "'7 days'", "'20 days'", "'60 days'"]),
                ("SUM", ["0.01", "100", "5_000", "40_000"]),
                ("SHARE", ["0", "'1/3'", "0.8", "1"]),
            ] {
                while value.contains(word) {
                    value = value.replacen(word, self.c.pick(&options), 1);
                }
            }
            self.set(path, &value);
        }
        is_set
    }

    fn maybe_limit(&mut self, owner: &str) {
        let limits = [
            "{ request = SUM }",
            "{ amount = SUM, every = DAYS }",
            "{ request = SUM, amount = SUM, every = DAYS }",
        ];
        self.maybe(0.12, &format!("{owner}.limit"), &limits);
    }

    /// Lets one body refer what exceeds its limit to a further vote of another, if that is valid.
    fn add_referral(&mut self, cast: &Cast) {
        if !self.c.chance(0.6) {
            return;
        }

        let before = self.root.clone();
        let bodies = self.names("bodies");
        let route = self.get("decisions.operational.route").expect("it exists").to_string();
        let deciding: Vec<_> =
            bodies.iter().filter(|body| route.contains(&format!("body = \"{body}\""))).collect();
        let Some(&limited) = self.c.one(&deciding) else { return };
        let others: Vec<_> = cast.deciders.iter().filter(|it| it.name != *limited).collect();
        let higher = self.c.one(&others).expect("there is a cell");

        let limits = [
            "{ request = SUM, beyond = 'higher' }",
            "{ amount = SUM, every = DAYS, beyond = 'higher' }",
        ];
        self.maybe(1.0, &format!("bodies.{limited}.limit"), &limits);

        let stage = format!(
            "{{ name = 'higher', only = 'escalated', vote = {{ body = '{}', {} weight = {} }} }}",
            higher.name,
            if higher.meets { "" } else { "period = '5 days'," },
            self.c.pick(&WEIGHTS)
        );
        for kind in self.names("decisions") {
            let route = self.get(&format!("decisions.{kind}.route")).and_then(Value::as_array_mut);
            route.expect("it is a list").push(stage.parse().expect("it is TOML"));
        }

        let text = toml::to_string(&self.root).expect("it was read as TOML");
        if Scenario::parse("random", &text).is_err() {
            self.root = before;
        }
    }

    /// The groups with seats in a body or cell.
    fn seated(&mut self, body: &str) -> Vec<String> {
        let mut groups = self.names("people");
        groups.retain(|group| {
            self.get(&format!("people.{group}.seats"))
                .is_some_and(|seats| seats.to_string().contains(body))
        });
        groups.extend(body.starts_with('c').then(|| body.to_owned()));
        groups
    }

    fn add_treasury(&mut self) {
        self.maybe(0.3, "vigilance.prudence", &["0", "5"]);
        let has_income = self.maybe(0.4, "treasury.income", &["{ amount = SUM, every = DAYS }"]);
        let has_pool = has_income || self.root.to_string().contains("pledge = 500000");
        self.maybe(if has_pool { 0.3 } else { 0.0 }, "treasury.reserve", &["0", "SUM"]);
        self.maybe(
            0.3,
            "audit",
            &["{ every = DAYS }", "{ every = DAYS, share = SHARE, finds = SHARE, cost = SUM }"],
        );
        for section in ["bodies", "cells"] {
            for name in self.names(section) {
                let owner = format!("{section}.{name}");
                self.maybe_limit(&owner);
                let wallets =
                    ["{ amount = 0 }", "{ amount = SUM }", "{ amount = SUM, every = DAYS }"];
                if self.maybe(
                    if has_pool { 0.25 } else { 0.0 },
                    &format!("{owner}.wallet"),
                    &wallets,
                ) {
                    self.remove(&owner, "budget");
                    if self.get("proposals.p0").is_some()
                        && self.maybe(0.6, "proposals.p0.refills", &[&format!("'{name}'")])
                    {
                        self.remove("proposals.p0", "pays");
                    }
                }
            }
        }
    }

    fn motion(&mut self, cast: &Cast) -> String {
        let kind = if self.get("decisions.other").is_some() {
            self.c.pick(&["other", "motions"])
        } else {
            "motions"
        };
        format!(
            "{{ body = '{}', kind = '{kind}' }}",
            cast.deciders[self.c.index(cast.deciders.len())].name
        )
    }

    fn add_sanctions(&mut self, cast: &Cast) {
        if self.maybe(
            0.7,
            "sanctions.on",
            &["['discovery']", "['accusation']", "['discovery', 'accusation']"],
        ) {
            let proposed = format!("{{ proposed = {} }}", self.motion(cast));
            self.maybe(0.7, "sanctions.dismiss", &["'at_once'", &proposed, &proposed]);
            let voted = format!("{{ for = DAYS, proposed = {} }}", self.motion(cast));
            if self.maybe(0.6, "sanctions.suspend", &["DAYS", "{ for = DAYS }", &voted])
                && self.get("sanctions.suspend.for").is_some()
            {
                let appeal = self.motion(cast);
                self.maybe(0.3, "sanctions.suspend.reinstate", &[&appeal]);
                self.maybe(0.3, "sanctions.suspend.at_most", &["'1 per 20 days'", "'2 per month'"]);
            }
            self.maybe(0.5, "sanctions.inquiry", &["SHARE"]);
            self.maybe(
                0.5,
                "sanctions.recover",
                &["{ share = SHARE, takes = DAYS }", "{ takes = '0 days' }"],
            );
        }
        if let Some(Value::Array(plan)) = self.get("adversary.plan").cloned() {
            self.maybe(0.7, "adversary.discovery", &["DAYS"]);
            self.maybe(0.3, "adversary.insiders.pick", &["'first'", "'cheapest'", "'richest'"]);
            self.maybe(0.3, "prices.insider", &["{ sum = 0 }"]);
            self.maybe(0.3, "prices.dismissal", &["{ sum = SUM }", "{ share = SHARE }"]);
            let moves: Vec<String> = plan.iter().map(Value::to_string).collect();
            self.maybe(
                0.3,
                "adversary.plan",
                &[&format!("[{}, {{ obstruct = {{ accuses = true }} }}]", moves.join(", "))],
            );
        }
    }

    fn add_to_kind(&mut self, kind: &str) {
        let kind = format!("decisions.{kind}");
        self.maybe_limit(&kind);
        self.maybe(0.2, &format!("{kind}.uses_reserve"), &["true"]);
        let terms = [
            "{ count = 2, every = DAYS }",
            "{ count = 7, every = DAYS, cost_above = SUM, checked = SHARE }",
        ];
        self.maybe(0.4, &format!("{kind}.instalments"), &terms);
        for stage in (0..4).map(|at| format!("{kind}.route.{at}")) {
            if self.get(&format!("{stage}.recuse")).is_some() {
                self.maybe(0.5, &format!("{stage}.recuse"), &["'beneficiaries'"]);
            }
            let vote = format!("{stage}.vote");
            let Some(Value::String(body)) = self.get(&format!("{vote}.body")).cloned() else {
                continue;
            };
            let chair = self
                .seated(&body)
                .pop()
                .filter(|_| self.get(&format!("bodies.{body}.federation")).is_none());
            if chair.is_some_and(|chair| {
                self.maybe(0.3, &format!("{vote}.casting_vote"), &[&format!("'{chair}'")])
            }) {
                ["weight", "curve", "cap", "majority", "early"]
                    .into_iter()
                    .for_each(|key| self.remove(&vote, key));
            }
        }
    }

    fn add_offices(&mut self, name: &str, cast: &Cast) {
        let body = format!("bodies.{name}");
        let motion = self.motion(cast);
        self.maybe(0.4, &format!("{body}.removal"), &[&motion]);
        let last = self.seated(name).pop().expect("every body has members");
        self.maybe(0.5, &format!("people.{last}.own_benefit"), &["0", "1"]);
        let Some(Value::Integer(seats)) = self.get(&format!("{body}.elected.seats")).cloned()
        else {
            return;
        };
        self.maybe(
            if seats > 1 { 0.5 } else { 0.0 },
            &format!("{body}.elected.staggered"),
            &["2", &seats.to_string()],
        );
        self.maybe(0.5, &format!("{body}.elected.by_election"), &["DAYS"]);
        self.maybe(0.4, &format!("{body}.elected.weight"), &WEIGHTS);
        self.maybe(0.3, &format!("{body}.ex_officio"), &[&format!("['{last}']")]);
    }
}

/// Follows the events of a run, and finds any act of a suspended or dismissed member and any
/// payment to one.
#[derive(Default)]
pub(super) struct SanctionWatch {
    excluded: Vec<PartyId>,
}

impl SanctionWatch {
    pub fn check(&mut self, world: &World, events: &[Event]) -> Result<(), String> {
        let table = world.proposals();
        for event in events {
            let party = match *event {
                Event::Suspended(party) | Event::Left(party, Reason::Dismissed, _) => {
                    self.excluded.push(party);
                    continue;
                }
                Event::Transferred(from, to) => {
                    self.excluded
                        .iter_mut()
                        .filter(|party| **party == from)
                        .for_each(|party| *party = to);
                    continue;
                }
                // Whoever resigns is beyond sanctions.
                Event::Reinstated(party) | Event::Left(party, ..) => {
                    self.excluded.retain(|excluded| *excluded != party);
                    continue;
                }
                Event::Voted(party, ..)
                | Event::Objected(party, ..)
                | Event::Elected(party, _)
                | Event::Drawn(party, _) => party,
                Event::Submitted(proposal)
                | Event::Diverted(proposal, _)
                | Event::Released(proposal, _) => table.proposer()[proposal.idx()],
                _ => continue,
            };
            if self.excluded.contains(&party) {
                return Err(format!("{event:?} in tick {} despite a sanction", world.now().0 - 1));
            }
        }
        let pool = world.treasury();
        let stolen = table.stolen().iter().copied().sum::<Money>();
        if pool.is_limited() && (pool.diverted() != stolen || pool.recovered() > stolen) {
            return Err(format!("{stolen:?} was stolen, but the treasury says otherwise"));
        }
        Ok(())
    }
}
