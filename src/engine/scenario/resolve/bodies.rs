//! Resolves the deciding bodies, including each cell's own: their seats, roles and division of
//! votes among groups.

use super::Resolver;
use super::weight::may_have_weight;
use crate::scenario::file::{BodyFile, ByName, GroupFile};
use crate::scenario::{Body, BodyKind, Group, Identity, Meetings};
use folkmoot_base::random::Key;
use folkmoot_base::rules::Federation;
use folkmoot_base::rules::weight::Measure;
use folkmoot_base::units::{BodyId, GroupId, Ratio, Ticks};

impl Resolver<'_, '_> {
    /// Resolves the bodies of the file, followed by one body for each cell.
    pub(super) fn resolve_bodies(&mut self, groups: &[Group]) -> Vec<Body> {
        let file = self.file;
        let mut bodies = Vec::new();
        for (name, body) in &file.bodies.0 {
            let meets = self.resolve_meetings(
                &format!("bodies.{name}.meets"),
                body.meets.as_ref(),
                body.elected.is_some(),
            );
            let made = self.resolve_body(name, body.kind, meets);
            let federation = body.federation.as_ref().map(|federation| {
                self.resolve_federation(name, federation, &made.groups_in_any_version)
            });
            let drawn = body.drawn.as_ref().map(|drawn| self.resolve_panel_size(name, drawn, body));
            let elected = body.elected.as_ref().map(|elected| self.resolve_election(name, elected));
            let limit =
                self.resolve_body_limit(&format!("bodies.{name}.limit"), body.limit.as_ref());
            let wallet = self.resolve_wallet(&format!("bodies.{name}.wallet"), body.wallet);
            let ex_officio = self.resolve_ex_officio(name, body, &made.groups_in_any_version);
            let votes_after = body.votes_after.map_or(Ticks(0), |wait| {
                self.durations.ticks(&format!("bodies.{name}.votes_after"), wait)
            });
            let holds_tokens = |id: &GroupId| may_have_weight(&groups[id.idx()], Measure::Tokens);
            let has_accounts = body.kind == BodyKind::Community
                && made.groups_in_any_version.iter().any(holds_tokens);
            let [facilitator, liaison] = self.resolve_roles(name, body);

            bodies.push(Body {
                facilitator,
                liaison,
                forum: body.forum,
                identity: body.identity.or_else(|| has_accounts.then(Identity::default)),
                federation,
                drawn,
                elected,
                ex_officio,
                votes_after,
                limit,
                wallet,
                ..made
            });
        }

        for (name, cell) in &file.cells.0 {
            let meets =
                self.resolve_meetings(&format!("cells.{name}.meets"), cell.meets.as_ref(), false);
            let wallet = self.resolve_wallet(&format!("cells.{name}.wallet"), cell.wallet);
            if wallet.is_some() && cell.budget.is_some() {
                let hint = "remove `budget`: the wallet pays for all of the cell's work";
                self.error_hint(
                    &format!("cells.{name}.budget"),
                    "expected a `wallet` or a `budget`, found both",
                    hint,
                );
            }
            bodies.push(Body { wallet, ..self.resolve_body(name, BodyKind::Cell, meets) });
        }

        for (at, (_, written)) in file.bodies.0.iter().enumerate() {
            bodies[at].eligibility =
                self.resolve_eligibility(BodyId::at(at), written, &bodies, groups);
            bodies[at].diligence = bodies[at].diligence_of_seats(&bodies[..at], groups);
        }
        bodies
    }

    fn resolve_body(&mut self, name: &str, kind: BodyKind, meets: Option<Meetings>) -> Body {
        let seated_by = |sits: &dyn Fn(&str, &GroupFile) -> bool| -> Vec<GroupId> {
            let seated = self.file.people.0.iter().map(|(group, people)| sits(group, people));
            let own = self.file.cells.0.iter().map(|(cell, _)| cell == name);
            seated
                .chain(own)
                .zip(0..)
                .filter(|(sits, _)| *sits)
                .map(|(_, id)| GroupId(id))
                .collect()
        };

        let groups = seated_by(&|_, people| people.seats.iter().any(|seat| seat == name));
        let groups_in_any_version = seated_by(&|group, people| self.ever_sits(group, people, name));
        if groups_in_any_version.is_empty() && self.is_fully_parsed {
            let hint = format!("give a group `seats = [\"{name}\"]`, or remove the body");
            self.warn(&format!("bodies.{name}"), format!("body `{name}` has no seats"), hint);
        }

        Body {
            name: name.to_owned(),
            key: Key::of(name),
            kind,
            groups,
            meets,
            federation: None,
            drawn: None,
            elected: None,
            diligence: None,
            limit: None,
            wallet: None,
            ex_officio: Vec::new(),
            removal: None,
            confirmation: None,
            complaints: None,
            groups_in_any_version,
            votes_after: Ticks(0),
            eligibility: crate::scenario::Eligibility::default(),
            facilitator: None,
            liaison: None,
            forum: false,
            reading_load: 0.0,
            identity: None,
        }
    }

    /// Returns the groups of a body's facilitator and liaison, in that order. Warns if the body has
    /// neither meetings nor a forum, unless the file declares changes.
    fn resolve_roles(&mut self, name: &str, body: &BodyFile) -> [Option<GroupId>; 2] {
        [("facilitator", &body.facilitator), ("liaison", &body.liaison)].map(|(key, group)| {
            let group = group.as_ref()?;
            let path = format!("bodies.{name}.{key}");
            if body.meets.is_none() && !body.forum && self.file.changes.0.is_empty() {
                let message = format!("the {key} has no effect: `{name}` discusses nothing");
                self.warn(&path, message, "give the body `meets`, or `forum = true`");
            }
            Some(self.group_id(&path, group))
        })
    }

    /// Returns whether a group has seats in a body in any version.
    pub(super) fn ever_sits(&self, group: &str, people: &GroupFile, body: &str) -> bool {
        people.seats.iter().any(|seat| seat == body)
            || self.shared.changing_seats.iter().any(|seat| seat.0 == group && seat.1 == body)
    }

    fn resolve_federation(
        &mut self,
        body: &str,
        federation: &Federation<ByName<Ratio>>,
        groups: &[GroupId],
    ) -> Federation {
        let shares = match federation {
            Federation::Equal => return Federation::Equal,
            Federation::Proportional => return Federation::Proportional,
            Federation::SquareRoot => return Federation::SquareRoot,
            Federation::Shares(shares) => &shares.0,
        };

        let path = format!("bodies.{body}.federation.shares");
        let mut parts = vec![Ratio { num: 0, den: 1 }; groups.len()];
        for (name, share) in shares {
            let group = self.group_id(&format!("{path}.{name}"), name);
            match groups.iter().position(|seated| *seated == group) {
                Some(place) => parts[place] = *share,
                None => {
                    let hint = format!("give it `seats = [\"{body}\"]`, or remove it here");
                    self.error_hint(
                        &format!("{path}.{name}"),
                        format!("group `{name}` has no seats in `{body}`"),
                        hint,
                    );
                }
            }
        }

        if self.is_fully_parsed {
            self.check_shares_sum(&path, parts.iter().copied());
        }
        Federation::Shares(parts)
    }
}
