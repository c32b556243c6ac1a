//! The menu of controls against theft. Like an auditor, it takes the weakest ways to be paid, lists
//! the standard controls that they lack, and counts what each would change by itself.
//!
//! | weakest way | controls | effect |
//! |---|---|---|
//! | a stranger's | the approval of a body that nobody can enter | simulated |
//! | an opening | its safeguard | simulated |
//! | a ring's | a recusal, a quorum, a total, signatures | counted |
//!
//! # Against a ring
//!
//! A sum is *large* if it is over a tenth of the money at stake. Let *n* be the fewest people whose
//! bound is large; a wallet that is refilled counts as all the money. The *weak ways* are the kinds
//! of decision and ranges of cost on which up to *n* people, or two, can take a large sum. Above
//! twelve people there is no menu.
//!
//! - **Nobody approves their own request.** Missing where: the asker votes beside others, and not
//!   by tokens. Drafts, in order: `recuse = "proposer"`.
//! - **A quorum.** Missing where: the ring needs few others to take part, and its vote has no
//!   quorum at all. Drafts, in order: more than half, a quarter, a tenth, 5 %, 2 %.
//! - **A total.** Missing where: the last approver has none, and a larger body decides dearer
//!   requests. Drafts, in order: a year's honest requests plus two standard deviations, or 1.5
//!   times the busiest year of a table of requests. The next larger body decides beyond it.
//! - **Signatures.** Missing where: *n* is under three, or a team approves its own requests, for
//!   which no total can be drafted. A team whose wallet or total is the bound needs none. Drafts,
//!   in order: one more signature, and then two, by each council or small body that has as many
//!   members beside the asker, and last by three new guardians. Those ways must then take three
//!   people.
//!
//! The menu is made in these steps:
//!
//! 1. Each control applies to the weak ways, and to nothing else. A total also covers the other
//!    requests that its body approves.
//! 2. A draft is dropped unless *n* people can then take clearly less on some weak way, and no
//!    number of people more. It is also dropped if they take a large sum beyond that by false
//!    names, if `check` gives it a new warning, or if one of the scenario's `[changes]` edits the
//!    same rule.
//! 3. A draft is *too costly* if it loses over a tenth of the useful work, or if the shares of good
//!    requests stopped, of requests undecided and of requests unpaid together rise by over ten
//!    points. This is measured in 40 honest runs with seed 0.
//! 4. A control's row is its first draft that is not too costly, or else its first draft. A row is
//!    *enough* if neither *n* people nor two can then take a large sum.
//! 5. The recommendation is the first row that is enough and not too costly, or else the bearable
//!    row that leaves least. A row that leaves another way as weak is listed, but not recommended.
//!
//! A suspension changes no count, so it is only a note.
//!
//! # Against a stranger or an opening
//!
//! If a stranger takes a large sum in the simulation, the only control is the approval of a
//! majority of 3 to 12 people, whom nobody can join by tokens, false names or an election. If an
//! `opening` takes a large sum with fewer people than any ring, the only control is the safeguard
//! against that opening, or a check of identities; if none works, the rings get their menu. These
//! controls must halve what today's plan takes, and against an opening also what any number of
//! false names does.

use super::burden_checks::{HonestCost, measure_control};
use super::evolution::{is_overwritten, safeguards};
use super::lines::LineSearch;
use super::lines::bound::Allowance;
use super::lines::rings::{MAX_RING, Ring, Rings};
use super::remedy_drafts::{Draft, Drafter};
use super::remedy_verdicts::Counts;
use super::rows::MIN_RISE;
use super::successive_halving::Search;
use super::weakness::{PAIR, Stake};
use super::{
    Amendment, Burden, Halt, PlanEvaluator, SearchOptions, TheftBasis, TheftLine, Vulnerabilities,
};
use crate::amendments::identity_checks;
use crate::power::control::is_team;
use folkmoot_base::format::distinct;
use folkmoot_base::units::BodyId;
use folkmoot_engine::control::bands;
use folkmoot_engine::metrics::report_scope::ScopeRow;
use folkmoot_engine::scenario::{Kind, Scenario};
use folkmoot_runs::variants::Variant;
use serde::Serialize;

/// The largest further share of honest work that a control may stop, or leave undecided or unpaid.
const MAX_LOST_WORK: f64 = 0.1;

/// What a rule set leaves to the people of today's weakest way, and what it costs honest work.
#[derive(Clone, Debug, Serialize)]
pub struct ControlEffect {
    /// The control in a few words; empty for the present rules.
    #[serde(skip)]
    pub(super) label: String,
    /// The fewest members who can take over a tenth of the money: 0 if a stranger does, and `None`
    /// if no ring can.
    pub people_needed: Option<u32>,
    /// What as many people as are needed today can take, in major units. Against a stranger or an
    /// opening, it is what today's plan takes in the simulation.
    pub can_take: f64,
    /// What the rules allow those people; `None` if `can_take` is simulated.
    #[serde(skip)]
    pub(super) allowance: Option<Allowance>,
    /// What a pair can take, or as many people as are needed today if those are more.
    #[serde(skip)]
    pair_can_take: f64,
    /// The mean wait of the honest requests on the weak ways, in days; `None` if there are none.
    pub wait_days: Option<f64>,
    /// Whether neither those people nor a pair can take over a tenth of the money.
    pub is_enough: bool,
    /// Whether honest work cannot bear the control.
    pub is_too_costly: bool,
    /// Whether the control closes a weak way, but as many people can take as much on another.
    pub leaves_another_way: bool,
}

/// One control, with its effect.
pub(super) struct MenuRow {
    pub change: Amendment,
    pub effect: ControlEffect,
    pub burden: Burden,
}

/// The controls that the weakest ways lack.
pub(super) struct Menu {
    /// The figures of the present rules; `None` if there is no weak way.
    pub effect_now: Option<ControlEffect>,
    pub burden_now: Burden,
    pub recommended: Option<MenuRow>,
    /// The other controls, in the order of the menu.
    pub others: Vec<MenuRow>,
    pub counts: Counts,
}

/// The weakest way to be paid, against which controls are drafted.
#[derive(Clone, Copy)]
enum Weakness<'f> {
    /// A simulated theft by a stranger, or through an opening.
    Theft(&'f TheftLine),
    /// So many members can take a large sum by the rules.
    Ring(u32),
}

/// Weighs the drafts against one weakness.
struct Audit<'s> {
    scenario: &'s Scenario,
    terms: &'s SearchOptions,
    found: &'s Vulnerabilities,
    stake: Stake,
    weakness: Weakness<'s>,
    /// The rings on the weak ways.
    weak_ways: Vec<&'s Ring>,
}

/// Returns the menu of controls for the weakest way to be paid.
pub(super) fn menu(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    found: &Vulnerabilities,
) -> Result<Menu, Halt> {
    let stake = found.stake();
    let against = |weakness| Audit::new(scenario, terms, found, weakness);
    if let Some(line) = found.theft_by_fewer(TheftBasis::Stranger) {
        return against(Weakness::Theft(line)).menu(lab);
    }

    // Some openings, such as an election, have no safeguard. The rings are then the next weakest.
    if let Some(line) = found.theft_by_fewer(TheftBasis::Opening) {
        let menu = against(Weakness::Theft(line)).menu(lab)?;
        if menu.recommended.is_some() {
            return Ok(menu);
        }
    }

    match stake.people_needed(&found.rings) {
        Some(n_people) if n_people <= MAX_RING => against(Weakness::Ring(n_people)).menu(lab),
        _ => Ok(Menu {
            effect_now: None,
            burden_now: measure_control(lab, scenario, &[])?.burden,
            recommended: None,
            others: Vec::new(),
            counts: Counts::default(),
        }),
    }
}

/// Returns a scenario with a change, and with its own plan if that still fits.
pub(super) fn amended(scenario: &Scenario, change: &Amendment) -> Option<Scenario> {
    let variant =
        Variant::new(scenario, &change.edits).or_else(|| change.apply_to_scenario(scenario));
    Some(variant?.scenario)
}

/// Returns the place of the first row that is enough and bearable, or else of the bearable row that
/// leaves least.
fn recommendation(rows: &[MenuRow]) -> Option<usize> {
    let mut bearable = (0..rows.len()).filter(|at| rows[*at].effect.can_be_recommended());
    let least = bearable.clone().min_by(|one, other| {
        let [one, other] = [one, other].map(|at| &rows[*at].effect);
        let by_pair = one.pair_can_take.total_cmp(&other.pair_can_take);
        by_pair.then(one.can_take.total_cmp(&other.can_take))
    });
    bearable.find(|at| rows[*at].effect.is_enough).or(least)
}

impl ControlEffect {
    fn can_be_recommended(&self) -> bool {
        !self.is_too_costly && !self.leaves_another_way
    }
}

impl Weakness<'_> {
    fn n_people(self) -> u32 {
        match self {
            Weakness::Theft(line) => line.n_insiders(),
            Weakness::Ring(n_people) => n_people,
        }
    }
}

impl<'s> Audit<'s> {
    fn new(
        scenario: &'s Scenario,
        terms: &'s SearchOptions,
        found: &'s Vulnerabilities,
        weakness: Weakness<'s>,
    ) -> Self {
        let stake = found.stake();
        let weak_ways = stake.weak_ways(&found.rings, weakness.n_people());
        Audit { scenario, terms, found, stake, weakness, weak_ways }
    }

    fn menu(&self, lab: &mut PlanEvaluator) -> Result<Menu, Halt> {
        let now = measure_control(lab, self.scenario, &self.weak_rows())?;
        let mut counts = Counts::default();
        let mut rows = Vec::new();
        for control in self.controls() {
            rows.extend(self.row_of(lab, control, &now, &mut counts)?);
        }

        let effect_now = match self.weakness {
            Weakness::Theft(line) => self.simulated_effect(line, &self.found.rings, line.taken()),
            Weakness::Ring(_) => self.counted_effect(&self.found.rings),
        };
        Ok(Menu {
            effect_now: Some(ControlEffect { wait_days: now.wait_days, ..effect_now }),
            burden_now: now.burden,
            recommended: recommendation(&rows).map(|at| rows.remove(at)),
            others: rows,
            counts,
        })
    }

    /// Returns the drafts of each control, in the order of the menu.
    fn controls(&self) -> Vec<Control<'s>> {
        let drafter = Drafter { scenario: self.scenario, found: self.found, kinds: self.kinds() };
        let weak = &self.weak_ways[..];
        let plain = |drafts| Control { drafts, closed_to_a_pair: Vec::new() };

        match self.weakness {
            Weakness::Theft(line) if line.basis == TheftBasis::Stranger => {
                vec![plain(drafter.gatekeepers())]
            }
            Weakness::Theft(line) => vec![plain(self.safeguards(line))],
            Weakness::Ring(n_people) => {
                let mut controls = vec![
                    plain(drafter.recusal_of(weak).into_iter().collect()),
                    plain(drafter.quorums_against(weak)),
                    plain(drafter.yearly_total_against(weak).into_iter().collect()),
                ];
                let mut unsigned = weak.to_vec();
                unsigned.retain(|ring| self.lacks_a_signature(ring, n_people));
                if !unsigned.is_empty() {
                    let drafts = drafter.signatures(&unsigned);
                    controls.push(Control { drafts, closed_to_a_pair: unsigned });
                }
                controls
            }
        }
    }

    /// Returns whether signatures are drafted for a weak way, if it takes `n_people` today.
    fn lacks_a_signature(&self, ring: &Ring, n_people: u32) -> bool {
        let is_team = |body: &BodyId| is_team(self.scenario, *body);
        if !ring.last_words.iter().any(is_team) {
            return n_people <= PAIR;
        }
        ring.bound_on_row() == Allowance::All
    }

    fn safeguards(&self, line: &TheftLine) -> Vec<Draft> {
        let Some(attack) = &line.attack else { return Vec::new() };
        let mut changes = safeguards(self.scenario, [&attack.adversary].into_iter());
        if attack.uses_false_names() {
            changes.extend(identity_checks::draft(self.scenario));
        }
        changes.into_iter().map(|change| Draft { label: change.words.clone(), change }).collect()
    }

    /// Returns the kinds of decision that have a weak way.
    fn kinds(&self) -> Vec<&'s Kind> {
        let all = &self.scenario.kinds;
        let attacked: Vec<&Kind> = match self.weakness {
            Weakness::Theft(line) => {
                all.iter().filter(|it| line.kinds.contains(&it.name)).collect()
            }
            Weakness::Ring(_) => Vec::new(),
        };

        // Votes that carry one kind carry every other that the same bodies decide.
        let is_passed =
            |decider| attacked.iter().flat_map(|it| &it.route).any(|it| it.decider == decider);
        let is_as_open = |kind: &Kind| {
            kind.pays_out
                && !kind.route.is_empty()
                && kind.route.iter().all(|stage| is_passed(stage.decider))
        };

        let is_weak = |kind: &&Kind| {
            attacked.iter().any(|it| it.name == kind.name)
                || is_as_open(kind)
                || self.weak_ways.iter().any(|ring| ring.kind == kind.name)
        };
        all.iter().filter(is_weak).collect()
    }

    /// Returns the rows of the weak ways, whose honest requests a control delays.
    fn weak_rows(&self) -> Vec<ScopeRow> {
        let row = |kind: &str, band| ScopeRow {
            kind: kind.to_owned(),
            band,
            is_included: true,
            pays: true,
        };
        if let Weakness::Ring(_) = self.weakness {
            return distinct(self.weak_ways.iter().map(|ring| row(&ring.kind, ring.band)));
        }

        let mut rows = Vec::new();
        for kind in self.kinds() {
            rows.extend(bands(&kind.route).into_iter().map(|band| row(&kind.name, band)));
        }
        rows
    }

    /// Returns the row of a control; `None` if none of its drafts has an effect.
    fn row_of(
        &self,
        lab: &mut PlanEvaluator,
        control: Control,
        now: &HonestCost,
        counts: &mut Counts,
    ) -> Result<Option<MenuRow>, Halt> {
        let mut first = None;
        for Draft { label, change } in control.drafts {
            let Some(rules) = self.rules_with(&change) else { continue };
            let rings = Rings::of(&rules);
            if leaves_a_way_to_a_pair(&rings, &control.closed_to_a_pair) {
                continue;
            }
            let Some(effect) = self.effect_of(lab, &rules, &rings)? else { continue };

            let HonestCost { burden, wait_days } = measure_control(lab, &rules, &self.weak_rows())?;
            let is_too_costly = !burden.is_acceptable(&now.burden, MAX_LOST_WORK);
            let effect = ControlEffect { label, wait_days, is_too_costly, ..effect };
            let row = MenuRow { change, effect, burden };

            counts.n_tried += 1;
            if !is_too_costly {
                return Ok(Some(row));
            }
            counts.n_too_costly += 1;
            first.get_or_insert(row);
        }
        Ok(first)
    }

    /// Returns the rules with a change; `None` if they are invalid or get a new warning, or if one
    /// of the scenario's own changes would undo it.
    fn rules_with(&self, change: &Amendment) -> Option<Scenario> {
        let before = Amendment::default().apply_to_scenario(self.scenario)?;
        let after = change.apply_to_scenario(self.scenario)?;
        if is_overwritten(self.scenario, change) || !after.is_advisable(&before) {
            return None;
        }
        amended(self.scenario, change)
    }

    /// Returns what other rules leave to the people of the weakest way; `None` unless that is
    /// clearly less than today, and the rules open nothing else.
    fn effect_of(
        &self,
        lab: &mut PlanEvaluator,
        rules: &Scenario,
        rings: &Rings,
    ) -> Result<Option<ControlEffect>, Halt> {
        if !self.is_sound(rings) {
            return Ok(None);
        }

        let Weakness::Theft(line) = self.weakness else {
            let effect = self.counted_effect(rings);
            let today = self.counted_effect(&self.found.rings);
            let leaves_another_way = MIN_RISE * effect.can_take >= today.can_take;
            if leaves_another_way && !self.narrows_a_weak_way(rings) {
                return Ok(None);
            }

            // The count takes every member for one name.
            let by_names = self.taken_by_false_names(lab, rules)?;
            let is_wrong = self.stake.is_large(by_names) && by_names > MIN_RISE * effect.can_take;
            return Ok((!is_wrong).then_some(ControlEffect { leaves_another_way, ..effect }));
        };

        let Some(attack) = &line.attack else { return Ok(None) };
        let left = Search::new(lab, rules, self.terms, "known plans")?.judge(&attack.adversary)?;
        let mut taken = left.map_or(0.0, |it| it.taken);
        if line.basis != TheftBasis::Stranger {
            // A check that catches today's names may let a larger number through.
            taken = taken.max(self.taken_by_false_names(lab, rules)?);
        }
        Ok((2.0 * taken < attack.taken).then(|| self.simulated_effect(line, rings, taken)))
    }

    /// Returns whether the people of the weakest way can take clearly less on any weak way, under
    /// the rules with these rings.
    fn narrows_a_weak_way(&self, rings: &Rings) -> bool {
        let n_people = self.weakness.n_people();
        let open = |rings, way| self.stake.open_on_row(rings, way, n_people);
        self.weak_ways.iter().any(|way| MIN_RISE * open(rings, way) < open(&self.found.rings, way))
    }

    /// Returns the most that the people of the weakest way take by false names under other rules,
    /// in major units.
    fn taken_by_false_names(&self, lab: &mut PlanEvaluator, rules: &Scenario) -> Result<f64, Halt> {
        let mut stages = rules.kinds.iter().flat_map(|kind| &kind.route);
        if !stages.any(|stage| rules.rewards_names(stage)) {
            return Ok(0.0);
        }

        let mut lines = LineSearch::of_false_names(lab, rules, self.terms)?;
        lines.retain(|line| line.n_insiders() <= self.weakness.n_people());
        Ok(lines.iter().map(TheftLine::taken).fold(0.0, f64::max))
    }

    /// Returns whether the rules with these rings can still be counted, still let every weak way be
    /// paid, and allow no number of people more than today.
    fn is_sound(&self, rings: &Rings) -> bool {
        let today = &self.found.rings;
        let allows_more =
            |n_people| self.stake.open_to(rings, n_people) > self.stake.open_to(today, n_people);

        // A sole signer who must stand aside leaves nobody to sign.
        self.weak_ways.iter().all(|weak| rings.in_place_of(weak).next().is_some())
            && rings.uncounted.iter().all(|kind| today.uncounted.contains(kind))
            && !(1..=MAX_RING).any(allows_more)
    }

    /// Returns the counts of the rules with these rings, without their cost.
    fn counted_effect(&self, rings: &Rings) -> ControlEffect {
        let n_people = self.weakness.n_people();
        let allowance = rings.allowance_of(n_people);
        let pair_can_take = self.stake.open_to(rings, n_people.max(PAIR));
        ControlEffect {
            label: String::new(),
            people_needed: self.stake.people_needed(rings),
            can_take: self.stake.sum_of(allowance),
            allowance: Some(allowance),
            pair_can_take,
            wait_days: None,
            is_enough: !self.stake.is_large(pair_can_take),
            is_too_costly: false,
            leaves_another_way: false,
        }
    }

    /// Returns the effect of rules with these rings, under which the plan of a line takes `taken`.
    fn simulated_effect(&self, line: &TheftLine, rings: &Rings, taken: f64) -> ControlEffect {
        let counted = self.counted_effect(rings);
        let is_open = self.stake.is_large(taken);
        ControlEffect {
            people_needed: if is_open { Some(line.n_insiders()) } else { counted.people_needed },
            can_take: taken,
            allowance: None,
            is_enough: counted.is_enough && !is_open,
            ..counted
        }
    }
}

/// The drafts of one control, the preferred one first.
struct Control<'r> {
    drafts: Vec<Draft>,
    /// The weak ways that must take at least three people, for a draft to count.
    closed_to_a_pair: Vec<&'r Ring>,
}

fn leaves_a_way_to_a_pair(rings: &Rings, ways: &[&Ring]) -> bool {
    let mut small = rings.all.iter().filter(|ring| ring.n_members() <= PAIR);
    small.any(|ring| ways.iter().any(|way| way.is_on_row_of(ring)))
}
