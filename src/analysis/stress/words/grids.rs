//! The first screen of a report on money, as grids: who can pay themselves by the rules, what each
//! control would change, and what thieves take in the runs if honest members miss it.

use super::Wording;
use super::summary::Section;
use crate::grid::{FROM_THE_RULES, Grid, GridBlock, GridCell, GridLine};
use crate::stress::lines::bound::Allowance;
use crate::stress::lines::largest;
use crate::stress::remedy_drafts::removes_thieves;
use crate::stress::{Remedies, TheftBasis, TheftLine, Vulnerabilities};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::rules::Asks;
use folkmoot_base::text::capital;

/// The bases of the thefts that rest on honest members, in the order of their grid.
const MISSED: [TheftBasis; 8] = [
    TheftBasis::Deception,
    TheftBasis::Silence,
    TheftBasis::ThinMeeting,
    TheftBasis::Stranger,
    TheftBasis::Opening,
    TheftBasis::Uncounted,
    TheftBasis::Own,
    TheftBasis::Search,
];

const NO_SUSPENSION: &str =
    "No rule suspends a thief who is found out. That would change no count, but end a slow theft.";

/// The most lines of rings of three or more.
const MAX_LARGER_RINGS: usize = 3;

/// A grid with so many lines gets no further ring of three or more, so that it fits a screen.
const FULL_GRID: usize = 4;

impl Wording<'_> {
    /// Returns the grids of a report with lines; none for any other.
    pub(super) fn grids(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) -> Vec<Grid> {
        if found.lines.is_empty() {
            return Vec::new();
        }

        let mut grids = vec![self.grid_of_rings(found)];
        grids.extend(remedies.and_then(|it| self.grid_of_controls(it, found.at_stake)));
        if let Some(last) = grids.last_mut().filter(|_| !removes_thieves(self.scenario)) {
            last.notes.push(NO_SUSPENSION.to_owned());
        }
        grids.extend(self.grid_of_missed_thefts(found));
        grids
    }

    /// Returns a line for each member who can pay alone, and one for each larger number of members.
    fn grid_of_rings(&self, found: &Vulnerabilities) -> Grid {
        let mut grid = Grid::new("rings", "Who can pay themselves", FROM_THE_RULES);
        grid.blocks =
            ["Requests", "Can take, given time"].map(|it| GridBlock::shared(it, &[""])).into();

        let rings: Vec<&TheftLine> = found.lines.iter().filter(|it| !it.rings.is_empty()).collect();
        let mut n_larger = 0;
        for of_size in rings.chunk_by(|one, next| one.n_members == next.n_members) {
            n_larger += usize::from(of_size[0].n_members > 2);
            if n_larger > MAX_LARGER_RINGS || n_larger > 0 && grid.lines.len() >= FULL_GRID {
                break;
            }

            let mut names = distinct(of_size.iter().map(|line| &line.people));
            if of_size[0].n_members > 1 {
                let most = of_size.iter().rev().max_by_key(|it| it.rings[0].bound.allowance());
                names = most.map(|line| &line.people).into_iter().collect();
            }
            for people in names {
                let own = of_size.iter().copied().filter(|line| line.people == *people);
                grid.lines.push(self.line_of_ring(&own.collect::<Vec<_>>(), found.at_stake));
            }
        }

        let uncounted: Vec<String> =
            found.rings.uncounted.iter().map(|kind| self.scenario.called(kind)).collect();
        if !uncounted.is_empty() {
            grid.notes.push(format!("Seats do not tell who can pay ({}).", list(&uncounted)));
        } else if !found.lines.iter().any(TheftLine::is_alone) {
            grid.notes.push("No single member can pay against all others.".to_owned());
        }
        grid
    }

    /// Returns the line of the same people, with what they can take on all their rows together.
    fn line_of_ring(&self, lines: &[&TheftLine], at_stake: f64) -> GridLine {
        let rings = || lines.iter().flat_map(|line| &line.rings);
        let requests =
            rings().map(|it| it.describe_requests(self.scenario) + it.describe_condition());

        let most = rings().map(|ring| ring.bound.allowance()).max().unwrap_or(Allowance::All);
        let can_take = self.describe_allowance(most, at_stake, "all");

        let bound = if rings().all(|ring| ring.payers.is_proven) { "" } else { "at most " };
        let alone = if lines.iter().any(|line| line.is_alone()) { ", alone" } else { "" };
        let label = capital(&format!("{bound}{}{alone}", lines[0].people));
        let requests = GridCell::shared(distinct(requests).join("; "));
        GridLine::new("ring", label, vec![requests, GridCell::shared(can_take)])
    }

    /// Returns the largest theft of each basis that rests on honest members; `None` if none takes
    /// anything.
    fn grid_of_missed_thefts(&self, found: &Vulnerabilities) -> Option<Grid> {
        let mut grid =
            Grid::new("missed", "If honest members miss it", "simulated, on assumed behaviour");
        grid.blocks = vec![GridBlock::shared("Takes", &[""])];

        for basis in MISSED {
            let is_shown = |line: &&TheftLine| {
                line.basis == basis && (basis != TheftBasis::Silence || self.passes_a_veto(line))
            };
            let Some(line) = largest(found.lines.iter().filter(is_shown)) else { continue };

            let mut label = capital(&self.describe_thieves(line));
            if basis == TheftBasis::Silence {
                label += &format!(", past the veto ({})", line.requests);
            }
            if let Some(own) = line.attack.as_ref().and_then(|attack| self.own_money(attack)) {
                label += &format!(" ({own} of it is their own)");
            }
            let sum = GridCell::shared(self.sum_of_line(line));
            grid.lines.push(GridLine::new("missed", label, vec![sum]));
        }
        (!grid.lines.is_empty()).then_some(grid)
    }

    /// Returns whether somebody could object to a request of a line's ring.
    fn passes_a_veto(&self, line: &TheftLine) -> bool {
        line.rings.iter().any(|ring| {
            let kind = self.scenario.kinds.iter().find(|kind| kind.name == ring.kind);
            let mut stages =
                kind.iter().flat_map(|it| ring.stages.iter().map(|id| &it.route[id.idx()]));
            stages.any(|stage| stage.mechanism.asks() == Asks::Objection && !stage.asks_nobody())
        })
    }
}

impl Section {
    /// Returns the section as a grid, with what the attackers do below their names.
    pub fn grid(&self) -> Grid {
        let has_limits = self.rows.iter().any(|row| !row.allowed.is_empty());
        let mut grid = Grid::new("attacks", &capital(self.heading), "");
        let titles = ["how"].into_iter().chain(has_limits.then_some("limits allow"));
        grid.blocks =
            titles.chain(self.headings()).map(|it| GridBlock::shared(it, &[""])).collect();

        for row in &self.rows {
            let allowed = has_limits.then_some(&row.allowed);
            let losses = row.losses.iter().map(|(words, _)| words);
            let cells = [&row.way].into_iter().chain(allowed).chain(losses).map(GridCell::shared);
            grid.lines.push(GridLine::new("attack", row.name(), cells.collect()));
        }
        if !self.note.is_empty() {
            grid.notes.push(self.note.clone());
        }
        grid
    }
}
