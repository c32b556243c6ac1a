//! Describes the members, their contributions and their bodies.

use super::{Chapter, TextRenderer, amount_with_unit};
use crate::rule_summary::sized_body;
use crate::words::list;
use folkmoot_base::text::count;
use folkmoot_base::text::{Prose, counted, exact_part, is_plural};
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_engine::scenario::{Body, Distribution, Group, Identity, Member};

/// The largest group whose members the text names one by one. For a larger group it refers to the
/// register.
const MAX_NAMED_MEMBERS: usize = 20;

/// How the text presents the members that a table lists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Roll {
    /// By name and with their holdings, in a group of up to [`MAX_NAMED_MEMBERS`].
    Named,
    /// Only by their number, for readers outside the organisation.
    Counted,
}

impl TextRenderer<'_> {
    pub(super) fn members_chapter(&self, roll: Roll) -> Chapter {
        let groups = &self.scenario.groups;
        let all: Vec<String> = (0..groups.len()).map(|group| self.describe_group(group)).collect();
        let formed = groups
            .iter()
            .zip(&all)
            .enumerate()
            .filter(|(at, _)| !self.never_forms(GroupId::at(*at)));
        let holdings = formed.map(|(at, (group, who))| {
            (
                group.name.as_str(),
                self.holdings_clause(group, who, roll)
                    .then(self.membership_clause(GroupId::at(at))),
            )
        });

        let overview = match &groups[..] {
            [only] => format!("the organisation has {}", counted(only.count, "member")),
            _ => format!("the organisation consists of {}", list(&all)),
        };

        Chapter::from_clauses(
            "Members",
            [("", self.staged_roll(&all).unwrap_or_else(|| Prose::of(overview)))]
                .into_iter()
                .chain(holdings),
        )
    }

    pub(super) fn bodies_chapter(&self) -> Chapter {
        let bodies = self.scenario.bodies.iter().enumerate();
        Chapter::from_clauses(
            "Bodies",
            bodies.map(|(at, body)| (body.name.as_str(), self.body_clause(BodyId::at(at)))),
        )
    }

    pub(super) fn describe_group(&self, group: usize) -> String {
        match (self.scenario.people(group), self.scenario.groups[group].count) {
            (name, 0) => format!("the {name}"),
            (name, n) if n == 1 || is_plural(&name) || name.ends_with("team") => {
                sized_body(&name, n)
            }
            (name, n) => format!("the {} {name} members", count(n)),
        }
    }

    pub(crate) fn holdings_clause(&self, group: &Group, who: &str, roll: Roll) -> Prose {
        let amount = |law: Distribution,
                      is_listed: bool,
                      fixed: &dyn Fn(f64) -> String,
                      what: &str| match law {
            Distribution::Fixed(amount) if !is_listed => (amount > 0.0).then(|| fixed(amount)),
            _ => Some(format!("the {what} shown in the register")),
        };
        let pledge = |is_listed| {
            amount(group.pledge, is_listed, &|amount| self.format_major_units(amount), "amount")
        };
        let tokens = |is_listed| {
            amount(group.tokens, is_listed, &|amount| amount_with_unit(amount, "token"), "tokens")
        };

        let brings = |who: String, pledge: Option<String>, tokens: Option<String>| {
            let s = if who.starts_with("the ") && is_plural(&who) { "" } else { "s" };
            let parts = [
                pledge.map(|pledge| format!("pledge{s} {pledge}")),
                tokens.map(|tokens| format!("hold{s} {tokens}")),
            ];
            parts
                .into_iter()
                .flatten()
                .reduce(|one, other| format!("{one} and {other}"))
                .map(|what| format!("{who} {what}"))
        };

        let is_small = (1..=MAX_NAMED_MEMBERS).contains(&group.members.len());
        let holdings = if roll == Roll::Named && is_small {
            let names: Vec<String> = (0..group.count).map(|place| group.name_of(place)).collect();
            let own = |(member, name): (&Member, &String)| {
                let pledge = member
                    .pledge
                    .map(|amount| self.format_major_units(amount))
                    .or_else(|| pledge(false));
                brings(
                    name.clone(),
                    pledge,
                    member.tokens.map(|held| self.format_tokens(held)).or_else(|| tokens(false)),
                )
            };
            let listed =
                format!("{who} {} {}", if group.count == 1 { "is" } else { "are" }, list(&names));
            Prose::of(listed).and_any(group.members.iter().zip(&names).filter_map(own))
        } else {
            let pledge = pledge(group.members.iter().any(|member| member.pledge.is_some()));
            let tokens = tokens(group.members.iter().any(|member| member.tokens.is_some()));
            let each = if is_plural(who) { "each of" } else { "each member of" };
            let subject = if group.count == 1 { who.to_owned() } else { format!("{each} {who}") };
            Prose::default().and_any(brings(subject, pledge, tokens))
        };
        if holdings.0.is_empty() {
            return holdings;
        }

        let tranches = group.tranches.filter(|tranches| tranches.count > 1);
        let earmark = group.earmark.map(|cell| self.the_body(self.scenario.cells[cell.idx()].body));
        let schedule = tranches.map(|of| {
            format!(
                "the pledge is paid in {}, one every {}",
                counted(of.count, "equal part"),
                of.every
            )
        });
        holdings
            .and_any(schedule)
            .and_any(earmark.map(|team| format!("it is earmarked for {team}")))
            .and_any(group.pays_into.map(|body| {
                format!(
                    "it is paid into the wallet of {}, and gives a claim on no other money",
                    self.the_body(body)
                )
            }))
    }

    pub(super) fn body_clause(&self, id: BodyId) -> Prose {
        let scenario = self.scenario;
        let name = self.body_name(id);
        let body = &scenario.bodies[id.idx()];
        let describe = |group: &GroupId| self.describe_group(group.idx());
        let groups: Vec<String> = body
            .groups
            .iter()
            .filter(|group| !body.ex_officio.contains(group))
            .map(describe)
            .collect();
        let ex_officio: Vec<String> = body.ex_officio.iter().map(describe).collect();

        let n = body.members(&scenario.groups);
        let is_own_group = matches!(body.groups[..], [only] if scenario.people(only.idx()) == name);
        let seats = match (is_own_group || n == 0, is_plural(&name)) {
            _ if body.elected.is_none() && !body.eligibility.among.is_empty() => format!(
                "the {name} has {}, which are open to {}",
                counted(body.seats(&scenario.groups), "seat"),
                list(&groups)
            ),
            _ if body.elected.is_some() => {
                format!("the seats of the {name} are open to {}", list(&groups))
            }
            (true, true) if n == 0 && scenario.evolves() => format!("the {name} form a body"),
            (true, true) => format!("{} form a body", sized_body(&name, n)),
            (true, false) if n == 1 && !name.ends_with("team") => {
                format!("the {name} is an office of one person")
            }
            (true, false) => format!("the {name} has {}", counted(n, "member")),
            (false, true) => format!("the body of {name} consists of {}", list(&groups)),
            (false, false) => format!("the {name} consists of {}", list(&groups)),
        };

        let budget =
            scenario.cells.iter().find(|cell| cell.body == id).and_then(|cell| cell.budget).map(
                |budget| {
                    Prose::of(format!(
                        "its budget is topped up to {} every {}",
                        self.fmt_money(budget.amount),
                        budget.every.after_every()
                    ))
                    .and("what it decides alone is paid from that budget if it fits, and otherwise from the uncommitted money")
                    .and("the budget is therefore no limit on spending")
                },
            );

        let attendees = if body.elected.is_some() { "those in office" } else { "the members" };
        Prose::of(seats)
            .and_any(body.federation.as_ref().map(|federation| federation.provision(&groups)))
            .then(body.elected.as_ref().map(|election| {
                election.provisions(&self.the_body(election.by), &|length| self.fmt_term(length))
            }))
            .and_if(
                !ex_officio.is_empty(),
                format!("further seats are held ex officio by {}", list(&ex_officio)),
            )
            .and_any(body.drawn.map(|n| {
                format!("for each request, {} of them must be drawn by lot to decide", count(n))
            }))
            .then(body.meets.as_ref().map(|meets| self.meetings_clause(meets, attendees)))
            .then(self.discussion_clause(body))
            .then(self.identity_clause(body))
            .then(self.seating_clause(id))
            .then(self.eligibility_clause(body))
            .then(budget)
            .then(self.body_controls_clause(id))
    }

    pub(crate) fn discussion_clause(&self, body: &Body) -> Prose {
        let holder = |group: GroupId| {
            let one_of =
                if self.scenario.groups[group.idx()].count == 1 { "" } else { "a member of " };
            format!("{one_of}the {}", self.scenario.people(group.idx()))
        };
        let facilitator = body.facilitator.map(|group| {
            format!(
                "{} facilitates its discussions, and lets those speak who know most",
                holder(group)
            )
        });
        let liaison = body.liaison.map(|group| {
            format!(
                "{} is its liaison, and reports on every request that it discusses",
                holder(group)
            )
        });
        Prose::default()
            .and_if(body.forum, "outside meetings, its members discuss requests on a forum")
            .and_any(facilitator)
            .and_any(liaison)
            .and_if(body.facilitator.or(body.liaison).is_some(), "such a role gives no vote")
    }

    pub(crate) fn identity_clause(&self, body: &Body) -> Prose {
        let Identity { cost, catches, excludes } = body.identity.unwrap_or_default();
        Prose::default()
            .and_if(cost.0 > 0, format!("a further account costs {}", self.fmt_money(cost)))
            .and_if(
                catches.num > 0,
                format!("a check of identity refuses {} of false accounts", exact_part(catches)),
            )
            .and_if(
                excludes.num > 0,
                format!(
                    "{} of the real members fail the check, and have no seat",
                    exact_part(excludes)
                ),
            )
    }
}
