//! The grid of who can pay themselves. It follows from the rules, and needs no run.

use crate::grid::{FROM_THE_RULES, Grid, GridBlock, GridCell, GridLine};
use crate::stress::attack_search::money_at_stake;
use crate::stress::lines::bound::Allowance;
use crate::stress::lines::rings::{Ring, Rings};
use folkmoot_base::format::{self, distinct, list};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_engine::control::CostBand;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::describe_band;

/// The most lines of rings of three or more.
const MAX_LARGER_RINGS: usize = 3;

/// A grid with so many lines gets no further ring of three or more, so that it fits a screen.
const FULL_GRID: usize = 4;

/// The same people, with their ring on each row that they control.
struct RingLine<'r>(Vec<&'r Ring>);

/// Returns the grid of `stress`: a line for each member who can pay alone, and one for each larger
/// number of members. If not all fit a screen, those who can take most keep their line.
///
/// * `at_stake`: the sum that counts as all the money, in major units.
pub(super) fn grid_of_rings(rules: &Scenario, rings: &Rings, at_stake: f64) -> Grid {
    let mut lines = lines_of(rings);
    let worst = worst_of(&lines, at_stake);
    let n_fitting = count_fitting(&lines);
    let further = worst.filter(|at| *at >= n_fitting).map(|at| lines.remove(at));
    lines.truncate(n_fitting);
    lines.extend(further);

    let mut grid = grid_of(rules, rings, &lines, at_stake);
    if rings.uncounted.is_empty() && !rings.all.iter().any(is_alone) {
        grid.notes.push("No single member can pay against all others.".to_owned());
    }
    grid
}

/// Returns the first line of that grid and, if other people can take more, the first line of those
/// who can take most. Returns `None` if the rules have no money, or name nobody.
///
/// * `paid_in`: the money that is paid in during a run, in major units.
pub(crate) fn grid_of_first_rings(rules: &Scenario, paid_in: f64) -> Option<Grid> {
    if !Simulation::new(rules, 0).world().treasury().is_limited() {
        return None;
    }
    let rings = Rings::of(rules);
    let at_stake = money_at_stake(rules, &[]).max(paid_in);

    let mut lines = lines_of(&rings);
    let further = worst_of(&lines, at_stake).filter(|at| *at > 0).map(|at| lines.remove(at));
    lines.truncate(1);
    lines.extend(further);

    let mut grid = grid_of(rules, &rings, &lines, at_stake);
    if grid.lines.is_empty() && grid.notes.is_empty() {
        return None;
    }
    if rings.has_votes_for_sale {
        grid.notes.push("A stranger may also buy votes or seats, and need no member.".to_owned());
    }
    Some(grid)
}

fn grid_of(rules: &Scenario, rings: &Rings, lines: &[RingLine], at_stake: f64) -> Grid {
    let mut grid = Grid::new("rings", "Who can pay themselves", FROM_THE_RULES);
    grid.blocks =
        ["Requests", "Can take, given time"].map(|it| GridBlock::shared(it, &[""])).into();

    for line in lines {
        let can_take = describe_allowance(rules, line.allowance(at_stake), at_stake, "all");
        let cells = [line.describe_requests(rules), can_take].map(GridCell::shared);
        grid.lines.push(GridLine::new("ring", line.label(), cells.into()));
    }

    let uncounted: Vec<String> = rings.uncounted.iter().map(|kind| rules.called(kind)).collect();
    if !uncounted.is_empty() {
        grid.notes.push(format!("Seats do not tell who can pay ({}).", list(&uncounted)));
    }
    grid
}

/// Returns all lines, the fewest people first.
fn lines_of(rings: &Rings) -> Vec<RingLine<'_>> {
    let mut all: Vec<&Ring> = rings.with_joint().collect();
    all.stable_sort_by_key(|ring| ring.n_members());

    let mut lines = Vec::new();
    for of_size in all.chunk_by(|one, next| one.n_members() == next.n_members()) {
        let mut names = distinct(of_size.iter().map(|ring| &ring.people));
        if of_size[0].n_members() > 1 {
            let most = of_size.iter().rev().max_by_key(|ring| ring.bound.allowance());
            names = most.map(|ring| &ring.people).into_iter().collect();
        }
        for people in names {
            let own = of_size.iter().copied().filter(|ring| ring.people == *people);
            lines.push(RingLine(own.collect()));
        }
    }
    lines
}

/// Returns the place of the fewest people who can take most; `None` without lines.
fn worst_of(lines: &[RingLine], at_stake: f64) -> Option<usize> {
    (0..lines.len()).rev().max_by_key(|at| lines[*at].allowance(at_stake))
}

/// Counts the first lines that a screen has room for. Those of one or two members always fit.
fn count_fitting(lines: &[RingLine]) -> usize {
    let n_small = lines.iter().filter(|line| line.0[0].n_members() <= 2).count();
    n_small + MAX_LARGER_RINGS.min(FULL_GRID.saturating_sub(n_small))
}

/// Returns whether one member needs nobody, not even the silence of the others.
fn is_alone(ring: &Ring) -> bool {
    ring.n_members() == 1 && !ring.needs_silence()
}

impl RingLine<'_> {
    fn label(&self) -> String {
        let bound = if self.0.iter().all(|ring| ring.payers.is_proven) { "" } else { "at most " };
        let alone = if self.0.iter().any(|ring| is_alone(ring)) { ", alone" } else { "" };
        capital(&format!("{bound}{}{alone}", self.0[0].people))
    }

    /// Returns what the people can take on all their rows together. A total above the money at
    /// stake does not bind.
    fn allowance(&self, at_stake: f64) -> Allowance {
        match self.0.iter().map(|ring| ring.bound.allowance()).max() {
            Some(Allowance::Total(sum)) if sum.0 > 0 && sum.major() >= at_stake => Allowance::All,
            most => most.unwrap_or(Allowance::All),
        }
    }

    /// Names the requests that the people can pay for, with adjacent bands of cost as one. The only
    /// kind that pays needs no name beside a band.
    fn describe_requests(&self, rules: &Scenario) -> String {
        let terms = |ring: &Ring| (ring.kind.clone(), ring.end.is_referred, ring.payers.silence);
        let has_one_kind = rules.kinds.iter().filter(|kind| kind.pays_out).count() == 1;

        let mut parts = Vec::new();
        for shared in distinct(self.0.iter().map(|ring| terms(ring))) {
            let own: Vec<&Ring> = self.0.iter().copied().filter(|it| terms(it) == shared).collect();
            for band in joined_bands(own.iter().map(|ring| ring.band).collect()) {
                let mut words = describe_band(rules, band);
                if words.is_empty() || !has_one_kind {
                    words = format!("{} {words}", rules.called(&own[0].kind));
                }

                let beyond = if own[0].end.is_referred { " beyond the limit" } else { "" };
                let comma = if own[0].needs_silence() { "," } else { "" };
                let condition = own[0].describe_condition();
                parts.push(format!("{}{beyond}{comma}{condition}", words.trim_end()));
            }
        }
        parts.join("; ")
    }
}

/// Joins the bands that are equal or adjacent, and sorts them by cost.
fn joined_bands(mut bands: Vec<CostBand>) -> Vec<CostBand> {
    bands.stable_sort_by_key(|band| band.above);
    bands.dedup();

    let mut joined: Vec<CostBand> = Vec::new();
    for band in bands {
        match joined.last_mut() {
            Some(last) if last.at_most.is_some() && last.at_most == band.above => {
                last.at_most = band.at_most;
            }
            _ => joined.push(band),
        }
    }
    joined
}

/// Words an allowance.
///
/// * `all`: the words for all the money.
pub(super) fn describe_allowance(
    rules: &Scenario,
    most: Allowance,
    at_stake: f64,
    all: &str,
) -> String {
    let money = |sum| format::money(&rules.currency, sum);
    match most {
        Allowance::Total(Money(0)) => "nothing".to_owned(),
        Allowance::Total(sum) if sum.major() < at_stake => money(sum),
        Allowance::Total(_) | Allowance::All => all.to_owned(),
        Allowance::WithWallet(Money(0)) => "their wallet".to_owned(),
        Allowance::WithWallet(sum) => format!("{} and their wallet", money(sum)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_adjacent_bands_are_joined() {
        let band = |above: Option<u64>, at_most: Option<u64>| CostBand {
            above: above.map(Money),
            at_most: at_most.map(Money),
        };
        let low = band(None, Some(2));
        let middle = band(Some(2), Some(10));
        let high = band(Some(10), None);

        assert_eq!(joined_bands(vec![high, middle, middle]), [band(Some(2), None)]);
        assert_eq!(joined_bands(vec![low, high, middle]), [band(None, None)]);
        assert_eq!(joined_bands(vec![high, low]), [low, high]);
    }
}
