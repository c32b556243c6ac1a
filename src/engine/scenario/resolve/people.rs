//! Resolves groups and cell members.

use super::Resolver;
use super::weight_precision::MAX_DECIMALS;
use crate::problem::Problem;
use crate::scenario::duties::n_signatures;
use crate::scenario::file::{
    Attention, BenefitsFrom, DistributionSpec, GroupFile, MemberFile, NonNegative, Traits,
};
use crate::scenario::{
    Body, BodyKind, Distribution, Group, Kind, LeavesOver, Lending, MOST_MONEY, Member,
    NAMED_TWICE, Trust, and_alike, has_deadline, repeated,
};
use folkmoot_base::random::Key;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::units::{GroupId, Money, PartyId, Ratio};

impl Resolver<'_, '_> {
    /// Resolves the groups in file order, followed by the members of each cell, and assigns party
    /// ids.
    pub(super) fn resolve_groups(&mut self) -> Vec<Group> {
        let file = self.file;
        let mut groups = Vec::new();
        for (name, group) in &file.people.0 {
            let path = format!("people.{name}");
            self.check_group(&path, name, group);
            let members =
                group.members.iter().map(|row| self.resolve_member(row, group.decimals)).collect();
            let made =
                self.resolve_group(&path, name, group.count.unwrap_or(0), &group.traits(), members);
            let in_kind = group.in_kind.unwrap_or_default();
            self.check_max_amount(
                &format!("{path}.in_kind"),
                Distribution::Fixed(in_kind.major()),
                1.0,
            );
            let lends = group.lends.as_ref().map(|lends| Lending {
                cell: self.cell_id(&format!("{path}.lends.cell"), &lends.cell),
                days: lends.days,
            });
            let dues = group
                .dues
                .inspect(|dues| self.check_dues(&format!("{path}.dues"), dues, made.n_rows()));

            groups.push(Group {
                trusts: self.resolve_trusts(&path, group),
                in_kind,
                lends,
                dues,
                pays_into: self.resolve_pays_into(&path, group, made.is_funder()),
                ..made
            });
        }

        for (name, cell) in &file.cells.0 {
            groups.push(self.resolve_group(
                &format!("cells.{name}.people"),
                name,
                cell.members,
                &cell.people,
                Vec::new(),
            ));
        }

        self.check_duplicate_members();
        self.check_memberships(&groups);

        let mut next = 0_u32;
        for group in &mut groups {
            group.first = PartyId(next);
            next = next.saturating_add(group.n_rows());
        }
        groups
    }

    /// Resolves `constituents`: the groups whose stakes define a proposal's true value.
    pub(super) fn resolve_constituents(&mut self) -> Vec<GroupId> {
        let named = self.file.constituents.iter().enumerate();
        named.map(|(i, name)| self.group_id(&format!("constituents.{i}"), name)).collect()
    }

    /// Resolves a group's `trusts`: to whom its members delegate their votes.
    fn resolve_trusts(&mut self, path: &str, group: &GroupFile) -> Vec<Trust> {
        let trusts = group.trusts.iter().enumerate().map(|(i, trust)| {
            let path = format!("{path}.trusts.{i}");
            for (k, kind) in trust.kinds.iter().enumerate() {
                self.kind_id(&format!("{path}.kinds.{k}"), kind);
            }
            let to = self.group_id(&format!("{path}.to"), &trust.to);
            Trust { to, share: trust.share, kinds: trust.kinds.clone() }
        });
        trusts.collect()
    }

    /// Warns of each entry of `trusts` that has no effect, because no vote on its kinds of decision
    /// allows delegation.
    pub(super) fn check_unused_trust(&mut self, groups: &[Group], kinds: &[Kind]) {
        if !self.is_fully_parsed {
            return;
        }
        for group in groups {
            for (i, trust) in group.trusts.iter().enumerate() {
                let mut routes = kinds
                    .iter()
                    .filter(|kind| trust.kinds.is_empty() || trust.kinds.contains(&kind.name));
                if !routes.any(|kind| {
                    kind.route.iter().any(|stage| stage.mechanism.delegation().is_some())
                }) {
                    let path = format!("people.{}.trusts.{i}", group.name);
                    let hint = "add `delegation = {}` to a vote, or remove `trusts`";
                    self.warn(&path, "no vote allows delegation, so `trusts` has no effect", hint);
                }
            }
        }
    }

    /// Warns of a group's `turnout` that applies nowhere, and of an edited `attendance` of a body
    /// whose groups all have a `turnout`.
    pub(super) fn check_unused_turnout(
        &mut self,
        groups: &[Group],
        bodies: &[Body],
        kinds: &[Kind],
    ) {
        if !self.is_fully_parsed {
            return;
        }

        let is_called = |at: usize, body: &Body| {
            let stages = kinds.iter().flat_map(|kind| &kind.route);
            let mut timed = stages.filter(|stage| has_deadline(stage) || n_signatures(stage) > 0);
            let decides = timed.any(|stage| match stage.decider {
                Decider::Body(id) => id.idx() == at,
                Decider::OwnCell | Decider::Nobody => true,
            });
            let elects =
                bodies.iter().any(|it| it.elected.is_some_and(|election| election.by.idx() == at));
            let mut reviewers = kinds.iter().filter_map(|kind| kind.instalments?.reviewed_by);
            let reviews = reviewers.any(|id| id.idx() == at);
            !body.is_elective() && (decides || elects || reviews || body.meets.is_some())
        };

        for (idx, Group { name, .. }) in
            groups.iter().enumerate().filter(|(_, group)| group.turnout.is_some())
        {
            if !bodies
                .iter()
                .enumerate()
                .any(|(at, body)| body.groups.contains(&GroupId::at(idx)) && is_called(at, body))
            {
                let table = if idx < self.file.people.0.len() {
                    format!("people.{name}")
                } else {
                    format!("cells.{name}.people")
                };
                let path = format!("{table}.turnout");
                let mut own = bodies.iter().filter(|it| it.groups.contains(&GroupId::at(idx)));
                if own.clone().next().is_some() && own.all(Body::is_elective) {
                    let message =
                        format!("this key has no effect: `{name}` has only elected seats");
                    let hint = "set the body's `meets.attendance` or `elected.diligence` instead";
                    self.warn(&path, message, hint);
                    continue;
                }

                let message = format!(
                    "this key has no effect: `{name}` neither meets, elects, signs nor decides in a step with a `period` or `window`"
                );
                let hint = "in other steps, even with `lapses_after`, `attention` sets how soon members respond";
                self.warn(&path, message, hint);
            }
        }

        let has_turnout =
            |id: &GroupId| groups.get(id.idx()).is_some_and(|group| group.turnout.is_some());
        for body in bodies
            .iter()
            .filter(|body| !body.is_elective())
            .filter(|body| !body.groups.is_empty() && body.groups.iter().all(has_turnout))
        {
            let path = format!(
                "{}.{}.meets.attendance",
                if body.kind == BodyKind::Cell { "cells" } else { "bodies" },
                body.name
            );
            if self.document.is_edited(&path) {
                let hint = "change the `turnout` of their groups instead";
                self.warn(&path, "this key has no effect: every member has a `turnout`", hint);
            }
        }
    }

    fn check_group(&mut self, path: &str, name: &str, group: &GroupFile) {
        match group.count {
            Some(0) if self.membership(name).spare_rows == 0 => {
                let hint = "give it a `count` of at least 1, or remove the group";
                self.error_hint(
                    &format!("{path}.count"),
                    format!("group `{name}` has nobody in it"),
                    hint,
                );
            }
            Some(count) if !group.members.is_empty() && group.members.len() != count as usize => {
                let message = format!(
                    "expected {} members, one for each row, found {count}",
                    group.members.len()
                );
                self.error_hint(
                    &format!("{path}.count"),
                    message,
                    "remove `count`: it is taken from the number of rows",
                );
            }
            Some(_) => {}
            None if group.table.is_some() || !self.is_fully_parsed => {}
            None => self.error_hint(
                path,
                "missing key `count`",
                "specify how many members the group has, or list them in a `table`",
            ),
        }

        self.check_members(name, group);
        self.check_unused_defaults(path, group);
        for (i, body) in group.seats.iter().enumerate() {
            let seat = format!("{path}.seats.{i}");
            self.body_id(&seat, body);
            if group.seats[..i].contains(body) {
                self.report_error(&seat, format!("body `{body}` is listed twice"));
            }
        }
    }

    /// Warns of an edit of a group's value that every member's own row overrides.
    fn check_unused_defaults(&mut self, path: &str, group: &GroupFile) {
        let own: [(&str, fn(&MemberFile) -> bool); 5] = [
            ("attention", |row| row.attention.is_some()),
            ("context", |row| row.context.is_some()),
            ("theta", |row| row.theta.is_some()),
            ("pledge", |row| row.pledge.is_some()),
            ("tokens", |row| row.tokens.is_some()),
        ];
        for (key, has_own) in own {
            let path = format!("{path}.{key}");
            if !group.members.is_empty()
                && group.members.iter().all(has_own)
                && self.document.is_edited(&path)
            {
                let message =
                    format!("this key has no effect: every member has `{key}` in a row of its own");
                self.warn(&path, message, "change the rows, or leave their cells empty: an empty cell uses the group's value");
            }
        }
    }

    fn resolve_group(
        &mut self,
        path: &str,
        name: &str,
        count: u32,
        traits: &Traits,
        members: Vec<Member>,
    ) -> Group {
        let [context, pledge, tokens] =
            [traits.context, traits.pledge, traits.tokens].map(DistributionSpec::to_distribution);
        let attention = traits.attention.map_or(Distribution::Fixed(0.0), Attention::per_day);
        let number = |number: Option<NonNegative>| number.map_or(0.0, |number| number.0);
        let purse = number(traits.purse);

        if traits.turnout.is_none() && members.iter().any(|member| member.keenness.is_some()) {
            let message = format!("`keenness` has no effect: `{name}` has no `turnout`");
            self.warn(path, message, "give the group a `turnout`, which `keenness` adjusts");
        }
        self.check_distribution_range(&format!("{path}.attention"), attention, f64::INFINITY);
        self.check_distribution_range(&format!("{path}.context"), context, 1.0);
        self.check_distribution_range(&format!("{path}.pledge"), pledge, f64::INFINITY);
        self.check_max_amount(&format!("{path}.pledge"), pledge, count.into());
        self.check_max_amount(&format!("{path}.purse"), Distribution::Fixed(purse), 1.0);
        self.check_distribution_range(&format!("{path}.tokens"), tokens, f64::INFINITY);
        self.check_max_amount(&format!("{path}.tokens"), tokens, count.into());

        Group {
            name: name.to_owned(),
            key: Key::of(name),
            first: PartyId(0),
            count,
            attention,
            turnout: traits.turnout,
            alone: traits.alone == Some(true),
            context,
            theta: DistributionSpec::to_distribution(traits.theta),
            tolerance: number(traits.tolerance),
            alpha: number(traits.alpha),
            rho: number(traits.rho),
            stake: number(traits.stake),
            own_benefit: traits.own_benefit.map_or(0.0, |benefit| benefit.0),
            benefits_from: traits.benefits_from.unwrap_or(BenefitsFrom::OwnCell),
            ideal: self.resolve_position(
                &format!("{path}.ideal"),
                traits.ideal.as_deref().unwrap_or_default(),
            ),
            ideal_spread: number(traits.ideal_spread),
            trust: traits.trust.map(|trust| trust.0),
            leaves_over: traits.leaves_over.unwrap_or(LeavesOver::Theft),
            exit_threshold: DistributionSpec::to_distribution(traits.exit_threshold),
            omega: traits.omega.map_or(0.0, Ratio::value),
            pledge,
            tranches: self.resolve_tranches(&format!("{path}.tranches"), traits.tranches),
            renewal: traits.renewal.map_or(0.0, |renewal| renewal.0),
            earmark: traits
                .earmark
                .as_ref()
                .map(|cell| self.cell_id(&format!("{path}.earmark"), cell)),
            tokens,
            purse: money_from_major_units(purse),
            trusts: Vec::new(),
            membership: self.membership(name),
            in_kind: Money(0),
            lends: None,
            pays_into: None,
            defers: false,
            diligence: traits.diligence.map_or(0.0, Ratio::value),
            dues: None,
            members,
        }
    }

    /// Reports an error if an amount of money or tokens exceeds `MOST_MONEY`, at which draws are
    /// capped. A distribution is refused if any of `draws` values would exceed that in more than
    /// one run of a million.
    pub(super) fn check_max_amount(&mut self, path: &str, law: Distribution, draws: f64) {
        let high = law.highest(draws);
        let (message, hint) = match law {
            _ if high <= MOST_MONEY => return,
            Distribution::Fixed(_) | Distribution::Uniform { .. } => (
                format!("expected at most {MOST_MONEY}, found {high}"),
                "use a larger unit of account",
            ),
            _ => {
                let found =
                    "found a distribution that exceeds this in more than one run in a million";
                (
                    format!("expected numbers up to {MOST_MONEY}, {found}"),
                    "`uniform = [low, high]` keeps within its bounds",
                )
            }
        };
        self.error_hint(path, message, hint);
    }

    /// Checks a group's listed members for repeated names, and their tokens against `decimals`.
    fn check_members(&mut self, name: &str, group: &GroupFile) {
        let listed = group.members.iter().all(|row| row.place.is_none());
        let names: Vec<&str> =
            group.members.iter().filter(|_| listed).map(|row| row.name.as_str()).collect();
        let twice = repeated(&names);
        if let Some((first, again)) = twice.first().copied() {
            let message = format!(
                "expected every name once, found `{}` as member {} and {}",
                names[again],
                first + 1,
                again + 1
            );
            self.error_in_row(
                (name, again, &group.members[again]),
                "name",
                and_alike(message, twice.len() - 1),
                NAMED_TWICE,
            );
        }

        let Some(decimals) = group.decimals else { return };
        let path = format!("people.{name}.decimals");
        if decimals > MAX_DECIMALS {
            self.report_error(
                &path,
                format!("expected at most {MAX_DECIMALS} decimals, found {decimals}"),
            );
        }
        if group.members.iter().all(|row| row.tokens.is_none()) && self.is_fully_parsed {
            let hint =
                "`decimals` only applies to `tokens` in a `table` or in `members`: remove it";
            self.warn(&path, "no row has a value for `tokens`", hint);
        }

        let rows = group.members.iter().enumerate();
        let mut fractions = rows.filter_map(|(at, row)| {
            Some((at, row, row.tokens.as_ref().filter(|held| !held.is_whole())?))
        });
        if let Some((at, row, held)) = fractions.next() {
            let message = format!("expected a whole number of the smallest unit, found `{held}`");
            let hint = "remove `decimals` if tokens are given in votes";
            self.error_in_row(
                (name, at, row),
                "tokens",
                and_alike(message, fractions.count()),
                hint,
            );
        }
    }

    /// Warns once if any member's name is listed in two groups, because each listing counts as a
    /// separate member.
    fn check_duplicate_members(&mut self) {
        let file = self.file;
        let groups = file.people.0.iter().filter(|(_, group)| !group.members.is_empty());
        if groups.clone().count() < 2 {
            return;
        }

        let rows: Vec<_> = groups
            .flat_map(|(name, group)| {
                group.members.iter().enumerate().map(|(at, row)| (name.as_str(), at, row))
            })
            .collect();
        let names: Vec<&str> = rows.iter().map(|row| row.2.name.as_str()).collect();
        let mut pairs =
            repeated(&names).into_iter().map(|(first, again)| (rows[first], rows[again]));
        let apart = |(first, again): &((&str, _, _), (&str, _, _))| first.0 != again.0;
        let Some((first, again)) = pairs.by_ref().find(apart) else { return };

        let more = match pairs.filter(apart).count() {
            0 => String::new(),
            more => format!(", and {more} more are in two groups"),
        };
        let place = self.in_row(first, "name", "").place();
        let message = format!(
            "`{}` is listed as a member of both `{}` and `{}`, at {place}{more}",
            again.2.name, again.0, first.0
        );
        let hint = "each row votes separately: remove one row if they are the same person, or use different names";
        self.problems.push(self.in_row(again, "name", message).hint(hint).warning());
    }

    /// Reports an error at `key` in one member's row, unless the list of errors is full. `row`
    /// holds the group's name, the member's index and the row itself.
    pub(super) fn error_in_row(
        &mut self,
        row: (&str, usize, &MemberFile),
        key: &str,
        message: String,
        hint: &str,
    ) {
        if !self.is_error_list_full() {
            let problem = self.in_row(row, key, message);
            crate::scenario::report::add(&mut self.problems, problem.hint(hint));
        }
    }

    /// Returns a problem located at a member's row, in the table or in the list `members`.
    pub(super) fn in_row(
        &self,
        (group, at, row): (&str, usize, &MemberFile),
        key: &str,
        message: impl Into<String>,
    ) -> Problem {
        match &row.place {
            Some(place) => place.problem(message),
            None => self.document.at(&format!("people.{group}.members.{at}.{key}"), message),
        }
    }

    fn resolve_member(&self, row: &MemberFile, decimals: Option<u32>) -> Member {
        Member {
            name: row.name.clone(),
            attention: row.attention.map(|attention| attention.per_day().median()),
            keenness: row.keenness.map(|keenness| keenness.0),
            context: row.context.map(|context| context.value()),
            theta: row.theta.map(|theta| theta.0),
            pledge: row.pledge.map(|pledge| pledge.0),
            tokens: row.tokens.as_ref().map(|held| self.precision.weight(held, decimals)),
        }
    }

    /// Refuses a distribution that can fall below 0 or rise above `top`.
    pub(super) fn check_distribution_range(&mut self, path: &str, law: Distribution, top: f64) {
        let (low, high) = match law {
            Distribution::Fixed(value) => (value, value),
            Distribution::Uniform { low, high } => (low, high),
            Distribution::Normal { mean, sd } if sd > 0.0 => (-sd, mean.abs() + sd),
            Distribution::Normal { mean, .. } => (mean, mean),
            Distribution::Lognormal { .. }
            | Distribution::Exponential { .. }
            | Distribution::Pareto { .. } => (0.0, f64::MAX),
        };
        if low >= 0.0 && high <= top {
            return;
        }
        let range =
            if top.is_finite() { format!("between 0 and {top}") } else { "of at least 0".into() };
        let fault = if low < 0.0 { "fall below 0".to_owned() } else { format!("exceed {top}") };
        if let Distribution::Fixed(value) = law {
            return self.report_error(path, format!("expected a number {range}, found {value}"));
        }
        let message = format!("expected numbers {range}, found a distribution that can {fault}");
        self.error_hint(path, message, "`uniform = [low, high]` keeps within its bounds");
    }
}

/// Converts major units to money, rounding down and clamping to the range from 0 to `MOST_MONEY`.
/// Larger amounts are refused elsewhere.
pub(super) fn money_from_major_units(major: f64) -> Money {
    Money((major.clamp(0.0, MOST_MONEY) * Money::MAJOR as f64) as u64)
}
