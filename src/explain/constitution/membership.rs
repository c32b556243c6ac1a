//! Describes how members come and go, and what they contribute besides money.

use super::TextRenderer;
use super::amendments::frequency;
use crate::change_conditions::the_group;
use crate::words::list;
use folkmoot_base::format::{self, with_noun};
use folkmoot_base::text::{Prose, is_plural};
use folkmoot_base::units::{BodyId, GroupId, KindId, Money, Ticks};
use folkmoot_engine::scenario::{Effect, Group};

impl TextRenderer<'_> {
    /// Says which groups are present at the start and which may join later; `None` if all are
    /// present from the start.
    pub(super) fn staged_roll(&self, names: &[String]) -> Option<Prose> {
        let groups = &self.scenario.groups;
        let named = |is_wanted: &dyn Fn(GroupId, &Group) -> bool| -> Vec<String> {
            let all = groups.iter().zip(names).enumerate();
            all.filter(|(at, (group, _))| is_wanted(GroupId::at(*at), group))
                .map(|(_, (_, name))| name.clone())
                .collect()
        };
        let present = named(&|_, group| !group.membership.later && group.count > 0);
        let later = named(&|id, group| {
            if group.membership.later { self.is_brought(id) } else { group.count == 0 }
        });
        (present.len() < groups.len()).then(|| {
            Prose::of(format!("at the start the organisation consists of {}", list(&present)))
                .and_if(!later.is_empty(), format!("it may be joined later by {}", list(&later)))
        })
    }

    /// Returns whether any change brings members to a group.
    fn is_brought(&self, group: GroupId) -> bool {
        self.declared_changes().flat_map(|(_, change)| &change.effects).any(|effect| match effect {
            Effect::Joins(joining) => joining.group == group,
            Effect::Splits { into, .. } => self.scenario.cells[into.idx()].group == group,
            Effect::Leaves(_)
            | Effect::Purpose(_)
            | Effect::Loses(_)
            | Effect::Election(_)
            | Effect::Trains(_) => false,
        })
    }

    /// Returns whether a group is absent, and no change brings it.
    pub(super) fn never_forms(&self, group: GroupId) -> bool {
        self.scenario.groups[group.idx()].membership.later && !self.is_brought(group)
    }

    pub(crate) fn membership_clause(&self, id: GroupId) -> Prose {
        let scenario = self.scenario;
        let group = &scenario.groups[id.idx()];
        let who = the_group(scenario, id);
        let each = if group.count == 1 && !group.membership.is_dynamic() {
            who.clone()
        } else if is_plural(&who) {
            format!("each of {who}")
        } else {
            format!("each member of {who}")
        };

        let in_kind = format!(
            "{each} contributes {} in kind, which counts where votes go by contribution but is not money",
            self.fmt_money(group.in_kind)
        );
        let lends = group.lends.map(|lends| {
            let team = the_group(scenario, scenario.cells[lends.cell.idx()].group);
            let days = with_noun(format::trimmed(lends.days.count, 6), "day");
            format!("{each} lends {team} {days} of work every {}", lends.days.within)
        });
        let membership = group.membership;
        let at_once = if group.is_funder() { self.without_notice() } else { "" };

        Prose::default()
            .and_if(group.in_kind > Money(0), in_kind)
            .and_any(lends)
            .and_any(
                membership
                    .joins
                    .map(|rate| format!("a newcomer joins {who} {}", frequency(rate.per_day()))),
            )
            .and_any(membership.turnover.map(|rate| {
                format!("{each} leaves for personal reasons {}{at_once}", frequency(rate.per_day()))
            }))
            .and_any(
                membership
                    .replaced_after
                    .map(|wait| format!("whoever leaves {who} is replaced after {wait}")),
            )
    }

    /// Returns the clause that marks a departure as ignoring the terms of exit; empty if there are
    /// no such terms.
    pub(super) fn without_notice(&self) -> &'static str {
        if self.scenario.has_exit_terms() {
            ", without notice and whatever the terms of exit say about when"
        } else {
            ""
        }
    }

    /// Says whether a body starts empty, and how long its newcomers wait before they can vote.
    pub(crate) fn seating_clause(&self, id: BodyId) -> Prose {
        let body = &self.scenario.bodies[id.idx()];
        let is_later = |group: &GroupId| self.scenario.groups[group.idx()].membership.later;
        let is_empty = !body.groups.is_empty() && body.groups.iter().all(is_later);
        let never_forms = body.groups.iter().all(|group| self.never_forms(*group));
        let waits = format!(
            "a newcomer can neither vote nor propose in it for the first {}",
            self.fmt_time(body.votes_after)
        );
        Prose::default()
            .and_if(
                is_empty,
                if never_forms {
                    "it is not formed under these rules"
                } else {
                    "it is formed later"
                },
            )
            .and_if(body.votes_after > Ticks(0), waits)
    }

    /// Says which bodies may propose tasks of this kind for another team to carry out.
    pub(super) fn tasks_clause(&self, kind: KindId) -> Prose {
        let tasks = self
            .scenario
            .sources
            .iter()
            .filter(|source| source.kind == kind && source.own_body != source.body);
        Prose::default().and_any(tasks.map(|source| {
            let [asks, works] = [source.body, source.own_body].map(|body| self.the_body(body));
            format!(
                "{asks} may propose tasks for {works}, which then counts as the proposer's own team"
            )
        }))
    }
}
