//! Gathers each cell's purpose, members, money and powers: its *Cell State*.

use super::{Chapter, TextRenderer};
use crate::limit_words;
use crate::words::{decisions, list};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::text::{Prose, counted};
use folkmoot_base::units::{BodyId, CellId};
use folkmoot_engine::control::{CostBand, bands};
use folkmoot_engine::scenario::{Cell, Kind, Source};

impl TextRenderer<'_> {
    /// Returns a paragraph for each cell, under the rules of the first day; `None` without cells.
    pub(super) fn cells_chapter(&self) -> Option<Chapter> {
        let cells = self
            .scenario
            .cells
            .iter()
            .enumerate()
            .filter(|(_, cell)| !self.never_forms(cell.group));
        let states =
            cells.map(|(at, cell)| (cell.name.as_str(), self.cell_state(CellId::at(at), cell)));
        Some(Chapter::from_clauses("The state of each team", states))
            .filter(|it| !it.clauses.is_empty())
    }

    fn cell_state(&self, id: CellId, cell: &Cell) -> Prose {
        let name = self.the_body(cell.body);
        let group = &self.scenario.groups[cell.group.idx()];
        let members = if group.membership.later {
            format!("{name} forms later")
        } else {
            format!("{name} has {}", counted(group.count, "member"))
        };
        let streams = self.scenario.sources.iter().filter(|it| it.per_day > 0.0);
        let streams: Vec<_> =
            streams.filter(|it| it.cell() == Some(id) || it.body == cell.body).collect();
        let kinds = distinct(streams.iter().map(|source| source.kind));
        Prose::of(members)
            .and(self.cell_purpose(cell, &streams))
            .and(self.cell_money(cell))
            .and_any(
                kinds
                    .into_iter()
                    .map(|kind| self.cell_powers(cell, &self.scenario.kinds[kind.idx()])),
            )
            .and_any(self.voting_power_elsewhere(cell))
    }

    fn cell_purpose(&self, cell: &Cell, streams: &[&Source]) -> String {
        let task = |source: &&Source| match (source.cell().is_some(), source.body == cell.body) {
            (true, true) => "carries out work that it proposes itself".to_owned(),
            (true, false) => format!("carries out tasks for {}", self.the_body(source.body)),
            (false, _) => format!("proposes {}", self.scenario.called(&source.name)),
        };
        let tasks = distinct(streams.iter().map(task));
        if tasks.is_empty() { "it has no work".to_owned() } else { format!("it {}", list(&tasks)) }
    }

    fn cell_money(&self, cell: &Cell) -> String {
        let source = match (self.scenario.bodies[cell.body.idx()].wallet, cell.budget) {
            (Some(_), _) => limit_words::wallet(self.scenario, cell.body, &|it| self.fmt_money(it)),
            (None, Some(budget)) => format!(
                "a budget of {} every {}, and from the common pool",
                self.fmt_money(budget.amount),
                budget.every.after_every()
            ),
            (None, None) => "the common pool".to_owned(),
        };
        let limit =
            cell.limit.map_or_else(String::new, |limit| format!(", {}", self.limit_text(limit)));
        format!("it is paid from {source}{limit}")
    }

    /// Returns whose approval the cell needs for one kind of decision, by cost.
    fn cell_powers(&self, cell: &Cell, kind: &Kind) -> String {
        let ways: Vec<_> = bands(&kind.route)
            .into_iter()
            .map(|band| (band, others_asked(kind, band, cell.body)))
            .collect();

        let describe = |alike: &[(CostBand, Vec<(BodyId, bool)>)]| {
            let (first, others) = &alike[0];
            let (last, _) = &alike[alike.len() - 1];
            let power = self.dependence_on(others);
            let costs = self.describe_cost_range(first.above, last.at_most);
            costs.map_or_else(|| format!("it {power}"), |costs| format!("{costs} it {power}"))
        };

        let mut powers: Vec<_> = ways.chunk_by(|one, next| one.1 == next.1).map(describe).collect();
        let deciders = distinct(kind.route.iter().filter_map(|it| it.decider.body(cell.body)));
        let refers = |body: &BodyId| {
            self.scenario.bodies[body.idx()].limit.is_some_and(|limit| limit.beyond.is_some())
        };
        powers.extend(deciders.into_iter().filter(refers).map(|body| {
            format!("beyond the limit of {} a higher body decides", self.the_body(body))
        }));

        let reviewer = kind.instalments.and_then(|terms| terms.reviewed_by);
        powers.extend(
            reviewer.map(|body| format!("{} can stop later instalments", self.the_body(body))),
        );

        format!("in {}, {}", decisions(&self.scenario.called(&kind.name)), powers.join("; "))
    }

    /// Says what a cell needs from some bodies, each with whether it may only object.
    fn dependence_on(&self, others: &[(BodyId, bool)]) -> String {
        if others.is_empty() {
            return "decides alone".to_owned();
        }

        let mut clauses = Vec::new();
        for alike in others.chunk_by(|one, next| one.1 == next.1) {
            let (_, may_only_object) = alike[0];
            let verb = if may_only_object {
                "is open to objections from"
            } else {
                "needs the approval of"
            };
            let bodies: Vec<String> = alike.iter().map(|(body, _)| self.the_body(*body)).collect();
            clauses.push(format!("{verb} {}", list(&bodies)));
        }
        list(&clauses)
    }

    /// Names the kinds of decision in which the cell has a say on the proposals of others.
    fn voting_power_elsewhere(&self, cell: &Cell) -> Option<String> {
        let has_voting_power =
            |kind: &&Kind| kind.route.iter().any(|stage| stage.decider == Decider::Body(cell.body));
        let kinds = self.scenario.kinds.iter().filter(has_voting_power);
        let kinds: Vec<_> =
            kinds.map(|kind| decisions(&self.scenario.called(&kind.name))).collect();
        (!kinds.is_empty()).then(|| format!("it has a say in {}, whoever proposes", list(&kinds)))
    }
}

/// Returns the bodies other than `own` that a proposal of some cost must pass, each with whether it
/// may only object.
fn others_asked(kind: &Kind, band: CostBand, own: BodyId) -> Vec<(BodyId, bool)> {
    let mut others = Vec::new();
    for visit in route::if_all_pass(&kind.route, band.cost()).required() {
        let asks = visit.stage.mechanism.asks();
        if let Some(body) = visit.stage.decider.body(own)
            && body != own
            && asks != Asks::Nothing
        {
            others.push((body, asks == Asks::Objection));
        }
    }
    distinct(others)
}
