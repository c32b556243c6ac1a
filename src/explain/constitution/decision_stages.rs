//! Describes a kind of decision: who may propose, and a paragraph per stage (called a step).

use super::{Chapter, TextRenderer, amount_with_unit};
use crate::rule_summary::sized_body;
use crate::rules::Article;
use crate::rules::describe;
use crate::words::{decisions, ground, joined, list, times};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider, Ending, Judge, Next, Route, Stage, Visit};
use folkmoot_base::text::{Prose, count, counted, is_plural};
use folkmoot_base::units::{BodyId, GroupId, KindId, Money, StageId, Weight};
use folkmoot_engine::control::bands;
use folkmoot_engine::scenario::Pays;
use folkmoot_engine::scenario::RequestDates;
use folkmoot_engine::scenario::describe_requests;

impl TextRenderer<'_> {
    /// Returns the chapter of the rules that hold for every kind of decision.
    pub(super) fn general_rules_chapter(&self) -> Chapter {
        let stages = || self.scenario.kinds.iter().flat_map(|kind| &kind.route);
        let steps =
            Prose::of("a request takes the steps that apply to it in order, and is accepted once it passes them all")
                .and("unless a step says otherwise, each member has one vote, and a request that does not pass ends there")
                .and("what is accepted is paid from the uncommitted money, which is all that is not yet spent or promised");
        let objects =
            stages().any(|stage| matches!(stage.mechanism.asks(), Asks::Objection | Asks::Consent));
        let judges = Prose::of(
            "where objections are judged, neither the proposer nor an objector is a judge",
        )
        .and("an objection stands unless more judges dismiss it than uphold it")
        .and("the step waits for rulings that could change its result");
        let objections = Prose::default()
            .and_if(
                objects,
                "an objection must give a reason, and private interest does not count as one",
            )
            .then(stages().any(|stage| stage.judge != Judge::Nobody).then_some(judges));
        Chapter::from_clauses(
            "All decisions",
            [("steps", steps), ("seats", self.seat_changes_clause()), ("objections", objections)],
        )
    }

    /// Says who may take part in an open stage when the members of its body change.
    fn seat_changes_clause(&self) -> Prose {
        let scenario = self.scenario;
        let mut on_the_day = false;
        let mut has_record_date = false;
        for source in &scenario.sources {
            for stage in scenario.kinds[source.kind.idx()]
                .route
                .iter()
                .filter(|stage| stage.mechanism.asks() != Asks::Nothing)
            {
                let follows = stage
                    .decider
                    .body(source.own_body)
                    .is_some_and(|body| scenario.follows_seats(stage, body));
                *(if follows { &mut on_the_day } else { &mut has_record_date }) = true;
            }
        }

        let (which, others) = if on_the_day && has_record_date {
            (
                "a step that takes approvals or consent, or is taken by office holders or at a meeting,",
                "any other step, and in a vote by tokens",
            )
        } else {
            ("a step", "a step")
        };

        Prose::default()
            .and_if(on_the_day, format!("{which} is decided by those who have a seat on the day"))
            .and_if(
                on_the_day,
                "a new member has a say in what is still open, and what a former member said lapses",
            )
            .and_if(
                has_record_date,
                format!("in {others}, those have a say who were members when it began, and a ballot once cast stays"),
            )
    }

    pub(super) fn decision_kind_chapter(&self, id: KindId) -> Chapter {
        let kind = &self.scenario.kinds[id.idx()];
        let steps = kind
            .route
            .iter()
            .enumerate()
            .map(|(at, stage)| (stage.name.as_str(), self.stage_clause(id, at)));
        let title = decisions(&self.scenario.called(&kind.name));
        Chapter {
            kind: Some(kind.name.clone()),
            preamble: self.admission_clause(id),
            ..Chapter::from_clauses(&title, steps)
        }
    }

    pub(crate) fn admission_clause(&self, id: KindId) -> Prose {
        let kind = &self.scenario.kinds[id.idx()];
        let rule = &kind.admission;
        let bodies: Vec<String> = rule.brought_by.iter().map(|body| self.the_body(*body)).collect();
        let who = if bodies.is_empty() {
            "any member of a body".to_owned()
        } else {
            format!("only members of {}", joined(&bodies, "or"))
        };

        let sources = || self.scenario.sources.iter().filter(|source| source.kind == id);
        let open = |most| {
            format!(
                "a member may have {} open at a time; further ones wait",
                counted(most, "request")
            )
        };
        let pause = |pause| {
            format!(
                "after a request has failed, its proposer's next one waits {}",
                self.fmt_time(pause)
            )
        };
        let holding = |held| {
            format!(
                "a request needs {} behind it when it is made and when it is carried out",
                self.format_tokens(held)
            )
        };
        let expels = |body| {
            format!(
                "a request may expel {}, who then leaves with a proportional share of uncommitted money",
                self.any_of(body)
            )
        };
        let admits = |group: GroupId| {
            format!("a request may admit one newcomer to the {}", self.scenario.people(group.idx()))
        };

        Prose::of(format!("{who} may make a request"))
            .and_if(!kind.moves_money, "a request may not ask for money")
            .and_any(self.describe_rights(kind))
            .and_if(
                sources().any(|source| source.pays == Pays::Budgets && source.refills.is_none()),
                "it may divide money among the budgets of the teams",
            )
            .and_if(
                sources().any(|source| source.aligns_cells.is_some()),
                "the teams steer their work by a plan that is accepted",
            )
            .and_any(sources().filter_map(|source| source.expels).map(expels))
            .and_any(sources().filter_map(|source| source.admits).map(admits))
            .and_any(sources().filter_map(|source| {
                let who = self.the_body(source.body);
                let name = self.scenario.called(&source.name);
                match &source.dates {
                    RequestDates::Rate => None,
                    RequestDates::Months(dates) => {
                        Some(super::meetings::dates_clause(&who, &name, dates))
                    }
                    RequestDates::Listed(list) => {
                        let requests = describe_requests(&[list], &self.scenario.currency);
                        Some(format!("the simulation plays your {requests}, as those of {who}"))
                    }
                }
            }))
            .and_any(rule.open_at_most.map(open))
            .and_any(rule.again_after.map(pause))
            .and_any(kind.windows.as_ref().map(super::meetings::windows_clause))
            .and_any(rule.holding.map(holding))
            .and_if(
                rule.bars_thieves,
                "a member caught stealing may make no more requests, and any open ones are void",
            )
            .and_any(kind.urgent_share.map(|share| {
                format!("{share} of honest requests are emergencies, which may be made at any time")
            }))
            .and_if(kind.route.is_empty(), "every request is accepted as it is made")
            .then(self.tasks_clause(id))
            .then(self.payment_clause(id))
    }

    pub(super) fn stage_clause(&self, kind: KindId, at: usize) -> Prose {
        let route = &self.scenario.kinds[kind.idx()].route;
        let stage = &route[at];
        let rule = &route[at].mechanism;
        let (who, seats) = self.describe_deciders(stage);
        let article = Article {
            what: &self.clause_subject(route, at),
            who: &who,
            meeting: if stage.at_meeting { " at a meeting" } else { "" },
            on: "",
            is_own_cell: stage.decider == Decider::OwnCell,
            is_final: stage.on_block == Next::Reject,
            seats,
            weights: "",
            some: &|n| format!("{} of {who}", count(n)),
            time: &|length| self.fmt_time(length),
            money: &|amount| self.fmt_money(amount),
            votes: &|weight: Weight| {
                amount_with_unit(weight.0 as f64 / self.scenario.per_vote(stage), "vote")
            },
        };

        let passes =
            if rule.asks() == Asks::Nothing { "it has waited that long" } else { "it passes" };
        describe(rule).provisions(&article)
            .then(rule.counts_weight().then(|| rule.weighting().provisions()))
            .then(self.conditions_clause(kind, at, stage))
            .and_any(stage.lapses_after.map(|limit| {
                format!("a request that is still open after {} lapses", self.fmt_time(limit))
            }))
            .then(self.describe_next_step(Ending::Pass, passes, stage.on_pass))
            .and_any(stage.beyond.map(|higher| {
                format!(
                    "if the request passes but exceeds their limit, it is referred to step {}, whatever it costs",
                    higher.idx() + 1
                )
            }))
            .then(self.describe_next_step(
                Ending::Block,
                describe(rule).outcome(Ending::Block),
                stage.on_block,
            ))
            .then(self.describe_next_step(Ending::Lapse, "it lapses", stage.on_lapse))
            .then(self.queue_clause(stage))
    }

    /// Names the requests that reach a stage, as the subject of a sentence: `a request above
    /// €10 000 then`.
    fn clause_subject(&self, route: &Route, at: usize) -> String {
        let id = StageId::at(at);
        let guard = route[at].guard;
        let least = Money(guard.cost_above.map_or(0, |above| above.0.saturating_add(1)));

        let earlier = route::if_all_pass(route, least).filter(|visit| visit.id < id);
        let is_final = |visit: &Visit| visit.stage.on_pass == Next::Accept;
        let follows = earlier.clone().any(|visit| !is_final(&visit));
        let has_alternative = earlier.clone().any(|visit| visit.is_optional && is_final(&visit));

        // A stage after one that accepts is reached only if that one does not.
        let costs = || bands(route).into_iter().map(|band| band.cost());
        let is_referral = costs().all(|cost| route::if_all_pass(route, cost).all(|it| it.id != id));
        let refers = |from: StageId| {
            let leads_here = |cost, ending| {
                route::advance(route, from, ending, cost, u8::MAX).stage() == Some(id)
            };
            route[from.idx()].escalates_to(id)
                || costs().any(|cost| Ending::ALL.into_iter().any(|it| leads_here(cost, it)))
        };
        let from: Vec<String> = (0..route.len())
            .filter(|from| refers(StageId::at(*from)))
            .map(|from| (from + 1).to_string())
            .collect();

        match (self.describe_cost_range(guard.cost_above, guard.cost_at_most), follows) {
            _ if is_referral && from.is_empty() => "a request referred here".to_owned(),
            _ if is_referral || guard.only_escalated => {
                format!("a request referred from step {}", joined(&from, "or"))
            }
            (None, _) if route[at].optional.is_some() => "a request that is taken here".to_owned(),
            (None, false) if has_alternative => "every other request".to_owned(),
            (None, true) if has_alternative => "every other request then".to_owned(),
            (None, false) => "every request".to_owned(),
            (None, true) => "every request then".to_owned(),
            (Some(costs), false) => format!("a request {costs}"),
            (Some(costs), true) => format!("a request {costs} then"),
        }
    }

    /// Words a range of costs, such as `above €2 000 and up to €10 000`; `None` if it has no
    /// bounds.
    pub(super) fn describe_cost_range(
        &self,
        above: Option<Money>,
        at_most: Option<Money>,
    ) -> Option<String> {
        match (above, at_most) {
            (Some(Money(0)), None) => Some("for money".to_owned()),
            (None, Some(Money(0))) => Some("without a cost".to_owned()),
            (Some(above), Some(most)) => {
                Some(format!("above {} and up to {}", self.fmt_money(above), self.fmt_money(most)))
            }
            (Some(above), None) => Some(format!("above {}", self.fmt_money(above))),
            (None, most) => most.map(|most| format!("up to {}", self.fmt_money(most))),
        }
    }

    /// Returns the name of a stage's deciders and their number, which is 0 if it depends on the
    /// proposer.
    fn describe_deciders(&self, stage: &Stage) -> (String, u32) {
        let Decider::Body(id) = stage.decider else {
            return ("the proposer's own team".to_owned(), 0);
        };
        let body = &self.scenario.bodies[id.idx()];
        let name = self.body_name(id);
        let seats = body.seats(&self.scenario.groups);
        let (n, s) = if seats == 1 { (String::new(), "") } else { (count(seats) + " ", "s") };

        let who = match (body.drawn, &body.elected) {
            _ if seats == 0 && self.scenario.evolves() => format!("the members of the {name}"),
            (Some(_), _) => format!("the {n}member{s} drawn from the {name}"),
            (None, Some(_)) if !body.ex_officio.is_empty() => {
                format!("the {n}member{s} of the {name}")
            }
            (None, Some(_)) => format!("the {n}elected member{s} of the {name}"),
            (None, None) if seats == 1 && body.groups.len() == 1 => {
                sized_body(&self.scenario.people(body.groups[0].idx()), 1)
            }
            (None, None) if seats == 1 || is_plural(&name) || name.contains("member") => {
                sized_body(&name, seats)
            }
            (None, None) => format!("the {n}members of the {name}"),
        };
        (who, seats)
    }

    /// Says which objections count in a stage, who judges them, and what deposit they need.
    pub(super) fn objection_clause(&self, kind: KindId, stage: &Stage) -> Prose {
        let rule = &stage.mechanism;
        let grounds = rule.grounds().map(|grounds| {
            let grounds: Vec<String> = grounds.iter().map(|one| ground(*one).to_owned()).collect();
            if grounds.is_empty() {
                "no ground for an objection is admitted".to_owned()
            } else {
                format!(
                    "an objection counts only on the ground that the request is {}",
                    joined(&grounds, "or")
                )
            }
        });
        let tests: Vec<String> =
            rule.tests().iter().map(|test| format!("that {}", test.provision())).collect();

        let judges = match stage.judge {
            Judge::Nobody => None,
            Judge::OtherMembers => Some("the members who did not object".to_owned()),
            Judge::Body(body) => Some(self.the_body(body)),
        };
        let meets = |own: &BodyId| {
            stage
                .judges(*own)
                .is_some_and(|body| self.scenario.bodies[body.idx()].meets_regularly())
        };
        let proposers = self.proposers(kind);
        let takes = self.fmt_time(stage.judging.unwrap_or(self.scenario.judging));
        let when = match stage.judging {
            None if proposers.iter().all(meets) => "first thing at their next meeting".to_owned(),
            None if proposers.iter().any(meets) => {
                format!("at their next meeting or, if they hold none, after {takes}")
            }
            None | Some(_) => format!("after {takes}"),
        };

        let bond = format!(
            "an objector deposits {}, and loses it if judges dismiss the objection",
            self.fmt_money(rule.bond())
        );
        Prose::default()
            .and_any(grounds)
            .and_if(
                !tests.is_empty(),
                format!("unless money is being diverted, an objection must show {}", list(&tests)),
            )
            .and_any(judges.map(|judges| format!("each objection is judged by {judges}, {when}")))
            .and_if(rule.bond() > Money(0), bond)
    }

    /// Returns the bodies that bring proposals of a kind or, if none does, the bodies that are
    /// allowed to.
    pub(super) fn proposers(&self, kind: KindId) -> Vec<BodyId> {
        let all = (0..self.scenario.bodies.len()).map(BodyId::at);
        let asks = |body: &BodyId| {
            self.scenario.sources.iter().any(|source| (source.kind, source.body) == (kind, *body))
        };
        let may = |body: &BodyId| self.scenario.kinds[kind.idx()].admission.is_open_to(*body);
        if all.clone().any(|body| asks(&body)) {
            all.filter(asks).collect()
        } else {
            all.filter(may).collect()
        }
    }

    /// Says where a request goes after an ending of a stage; `None` if the general rules already
    /// say so.
    pub(crate) fn describe_next_step(
        &self,
        ending: Ending,
        case: &str,
        next: Next,
    ) -> Option<Prose> {
        // After sentences on objections and votes, `it` would be one of those.
        let case = case
            .strip_prefix("it ")
            .map_or_else(|| case.to_owned(), |rest| format!("the request {rest}"));
        let then = |what: &str| Prose::of(format!("if {case}, {what}"));

        match next {
            Next::Continue => (ending != Ending::Pass).then(|| then("it continues anyway")),
            Next::Reject => {
                (ending == Ending::Pass).then(|| then("it goes no further and is rejected"))
            }
            Next::Accept => Some(then("it is accepted without any further step")),
            Next::Escalate(to) => Some(then(&format!("it is referred to step {}", to.idx() + 1))),
            Next::Revise { at_most, takes, last } => {
                let first = self.fmt_time(if at_most == 1 { last } else { takes });
                let often = if at_most == 2 { "twice".to_owned() } else { times(at_most.into()) };
                let again = then(&format!(
                    "its proposer revises it and brings it back to this step after {first}"
                ))
                .and_if(
                    at_most > 1 && last != takes,
                    format!("the last revision takes {}", self.fmt_time(last)),
                );
                Some(again.and(format!(
                    "if it has been revised {often} already, it is withdrawn instead"
                )))
            }
        }
    }
}
