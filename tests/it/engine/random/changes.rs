//! Adds changes and changing membership to a random scenario, and checks what they promise.

use super::controls::Draft;
use super::{Cast, Choices, route};
use folkmoot_base::units::{BodyId, GroupId, PartyId, ProposalId};
use folkmoot_engine::event::Event;
use folkmoot_engine::world::World;
use std::collections::BTreeMap;
use toml::{Table, Value};

const CONDITIONS: [&str; 9] = [
    "thefts_found = { above = 0, within = DAYS }",
    "suspected = { at_most = 1 }",
    "completed = { above = 1, within = DAYS }",
    "exits = { above = 0 }",
    "delay_days = { above = 1, at_most = 30 }",
    "backlog = { above = 1 }",
    "runway_days = { at_most = 900 }",
    "members = { of = 'c0', above = 3 }",
    "unhappy = { of = 'b0', at_most = SHARE, response = SHARE }",
];

/// Returns the scenario with up to four changes, each overriding those before it, and with members
/// who come and go. An edit may make a version invalid.
pub(super) fn add(c: &mut Choices, text: &str, cast: &Cast) -> String {
    let mut draft = Draft { c, root: Value::Table(text.parse::<Table>().expect("it is TOML")) };
    if draft.get("exit").is_none() {
        draft.set("exit.takes", "'pro_rata'");
    }
    let groups = draft.add_membership(cast);
    (0..draft.c.between(0, 4)).for_each(|number| draft.add_change(number, cast, &groups));
    draft.add_moves(cast);
    toml::to_string(&draft.root).expect("it was read as TOML")
}

impl Draft<'_> {
    /// Returns the names of all groups and cells.
    fn add_membership(&mut self, cast: &Cast) -> Vec<String> {
        let annex = self.get("cells.c0").expect("there is a cell").to_string();
        self.set("cells.annex", &annex);
        self.set("cells.annex.later", "true");
        let mut groups = Vec::new();
        for section in ["people", "cells"] {
            for name in self.names(section) {
                let path = |key: &str| format!("{section}.{name}.{key}");
                self.maybe(0.15, &path("later"), &["true"]);
                self.maybe(0.3, &path("joins"), &["0", "'1 per 7 days'", "'1 per 60 days'"]);
                self.maybe(0.3, &path("turnover"), &["'1 per 20 days'", "'1 per 200 days'"]);
                self.maybe(0.3, &path("replaced_after"), &["'0 days'", "DAYS"]);
                if section == "people" {
                    self.maybe(0.2, &path("in_kind"), &["SUM"]);
                    self.maybe(
                        0.2,
                        &path("lends"),
                        &["{ cell = 'c0', days = 1 }", "{ cell = 'annex', days = 0.1 }"],
                    );
                }
                groups.push(name);
            }
        }
        self.names("bodies")
            .iter()
            .for_each(|body| _ = self.maybe(0.4, &format!("bodies.{body}.votes_after"), &["DAYS"]));
        let body = &cast.deciders[self.c.index(cast.deciders.len())].name;
        let tasks = |cell| {
            format!(
                "{{ body = '{body}', kind = 'operational', done_by = '{cell}', arrivals = 0.2, size = SUM }}"
            )
        };
        self.maybe(0.3, "proposals.tasks", &[&tasks("c0"), &tasks("annex")]);
        groups
    }

    fn add_change(&mut self, number: u32, cast: &Cast, groups: &[String]) {
        let path = |key: &str| format!("changes.x{number}.{key}");
        self.set(
            &path("overrides"),
            &format!("{:?}", (0..number).map(|other| format!("x{other}")).collect::<Vec<String>>()),
        );
        self.maybe(0.7, &path("at"), &["DAYS"]);
        if number > 0 && self.maybe(0.3, &path("after"), &[&format!("['x{}']", number - 1)]) {
            self.maybe(0.5, &path("wait"), &["DAYS"]);
        }
        let has_reviews = self.maybe(0.3, &path("every"), &["DAYS"]);
        let [one, other] = [(); 2]
            .map(|()| self.c.pick(&CONDITIONS[..CONDITIONS.len() - usize::from(!has_reviews)]));
        self.maybe(0.3, &path("when"), &[&format!("[{{ {one} }}, {{ {other} }}]")]);
        self.maybe(0.2, &path("chance"), &["0.05", "9"]);
        self.maybe(0.6, &path("pending"), &["'restart'"]);
        self.maybe(0.5, &path("again_after"), &["'0 days'", "DAYS", "DAYS"]);
        let is_temporary = self.maybe(0.5, &path("lasts"), &["DAYS"]);
        let body = &cast.deciders[self.c.index(cast.deciders.len())].name;
        let kind = self.kind();
        if self.maybe(
            0.35,
            &path("proposed"),
            &[&format!("{{ body = '{body}', kind = '{kind}' }}")],
        ) {
            self.maybe(0.7, &path("proposed.merit"), &["9"]);
            self.maybe(if is_temporary { 0.7 } else { 0.0 }, &path("confirm"), &["DAYS"]);
        }
        let edits = self.edits(cast);
        self.maybe(0.9, &path("set"), &[&edits]);
        let effects: Vec<String> = (0..self.c.between(0, 3)).map(|_| self.effect(groups)).collect();
        self.maybe(1.0, &path("does"), &[&format!("[{}]", effects.join(", "))]);
    }

    /// A kind of decision that any body can bring.
    fn kind(&mut self) -> &'static str {
        if self.get("decisions.other").is_some() { "other" } else { "motions" }
    }

    fn edits(&mut self, cast: &Cast) -> String {
        let mut edits = Vec::new();
        for kind in self.names("decisions") {
            let mut text = String::new();
            route(self.c, &mut text, "new", cast, kind == "operational");
            let stages = &text.parse::<Table>().expect("it is TOML")["decisions"]["new"]["route"];
            edits
                .extend(self.c.chance(0.6).then(|| format!("'decisions.{kind}.route' = {stages}")));
        }
        let seats = format!("'people.g0.seats' = {}", self.c.pick(&["[]", "['b0']"]));
        for edit in [
            &seats,
            "'exit.notice' = { length = DAYS, retractable = true }, 'exit.penalty' = SHARE",
            "'exit.fork' = { above = 0.1, window = DAYS }",
            "'bodies.b0.meets' = { every = DAYS, attendance = SHARE }",
            "'cells.c0.work.arrivals' = 0",
            "'cells.annex.work.arrivals' = 0.5",
            "'decisions.operational.open_at_most' = 2",
            "sanctions = { suspend = DAYS }",
            "audit = { every = DAYS }",
        ] {
            edits.extend(self.c.chance(0.2).then(|| edit.to_owned()));
        }
        format!("{{ {} }}", edits.join(", "))
    }

    fn effect(&mut self, groups: &[String]) -> String {
        let group = &groups[self.c.index(groups.len())];
        let count = self.c.pick(&["", ", count = 1"]);
        match self.c.pick(&["joins", "joins", "leaves", "splits", "purpose", "loses"]) {
            "splits" => {
                self.set("cells.c0.people.pledge", "0");
                "{ splits = { cell = 'c0', into = 'annex' } }".to_owned()
            }
            "purpose" => "{ purpose = [-0.5] }".to_owned(),
            "loses" => "{ loses = SHARE }".to_owned(),
            key => format!("{{ {key} = {{ group = '{group}'{count} }} }}"),
        }
    }

    fn add_moves(&mut self, cast: &Cast) {
        let Some(Value::Array(plan)) = self.get("adversary.plan").cloned() else { return };
        let mut moves: Vec<String> = plan.iter().map(Value::to_string).collect();
        if self.get("people.g0.joins").is_some() {
            moves.push(format!(
                "{{ join = {{ group = 'g0', count = 3, at = {} }} }}",
                self.c.pick(&["'0 days'", "DAYS"])
            ));
        }
        if self.get("changes.x0.proposed").is_some() {
            moves.push(format!(
                "{{ amend = {{ kind = '{}', at = DAYS, set = {} }} }}",
                self.kind(),
                self.edits(cast)
            ));
        }
        self.maybe(0.8, "adversary.plan", &[&format!("[{}]", moves.join(", "))]);
    }
}

/// Follows the events of a run, and finds members who come or go untold, and acts of members
/// without a seat.
pub(super) struct MemberWatch {
    is_present: Vec<bool>,
    /// By party, the day on which it joined; `None` for a founder.
    joined: Vec<Option<u32>>,
    deciding: BTreeMap<ProposalId, Option<BodyId>>,
}

impl MemberWatch {
    pub fn new(world: &World) -> MemberWatch {
        let is_present = world.parties().active().to_vec();
        MemberWatch { joined: vec![None; is_present.len()], is_present, deciding: BTreeMap::new() }
    }

    pub fn check(&mut self, world: &World, events: &[Event]) -> Result<(), String> {
        let today = world.now().0 - 1;
        for event in events {
            let is_sound = match *event {
                Event::Joined(party) | Event::AliasCreated(party, _) => {
                    self.joined[party.idx()].replace(today).is_none() && self.flip(party, true)
                }
                Event::Left(party, ..) | Event::AliasClosed(party) => self.flip(party, false),
                Event::Transferred(from, to) => self.flip(from, false) && self.flip(to, true),
                Event::StageOpened(proposal, stage) => {
                    self.deciding.insert(
                        proposal,
                        world.seats().row(world.stage_row_of(proposal, stage)).body,
                    );
                    true
                }
                Event::Voted(party, proposal, _)
                | Event::Objected(party, proposal, _)
                | Event::Drawn(party, proposal) => {
                    self.deciding[&proposal].is_some_and(|body| self.has_seat(world, party, body))
                }
                Event::Elected(party, body) => today == 0 || self.has_seat(world, party, body),
                Event::Submitted(proposal) => {
                    let at = proposal.idx();
                    let table = world.proposals();
                    let source = &world.rules().sources[table.source()[at].idx()];
                    let deciders = world
                        .route_of(proposal)
                        .iter()
                        .filter_map(|stage| stage.decider.body(source.own_body));
                    let stand_ins =
                        deciders.chain(world.rules().bodies[source.body.idx()].eligibility.deputy);
                    let mut bodies = stand_ins.filter(|_| source.is_motion).chain([source.body]);
                    bodies.any(|body| self.has_seat(world, table.proposer()[at], body))
                }
                _ => true,
            };
            if !is_sound {
                return Err(format!("{event:?} in tick {today} by somebody who has no part in it"));
            }
        }
        if self.is_present == world.parties().active() {
            Ok(())
        } else {
            Err(format!("members came or went untold in tick {today}"))
        }
    }

    /// Notes that a party is there or gone, and returns whether that is news.
    fn flip(&mut self, party: PartyId, is_present: bool) -> bool {
        std::mem::replace(&mut self.is_present[party.idx()], is_present) != is_present
    }

    fn has_seat(&self, world: &World, party: PartyId, body: BodyId) -> bool {
        let body = &world.rules().bodies[body.idx()];
        let has_waited =
            self.joined[party.idx()].is_none_or(|day| day + body.votes_after.0 < world.now().0);
        self.is_present[party.idx()]
            && has_waited
            && body.groups.contains(&GroupId::at(world.scenario().group_of(party)))
    }
}
