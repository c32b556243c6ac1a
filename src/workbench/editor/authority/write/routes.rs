//! Turns the table cells of a kind of decision into its route. In each body's column, equal cells
//! in adjacent cost bands become one stage, unless they were separate stages before.

use super::manner::write_all_terms;
use super::{USUAL_PERIOD, Writer, as_toml};
use crate::edit::{Tree, join, quoted};
use crate::editor::authority::stages::{Costs, OWN_CELL, body_of, columns_of, route_of};
use crate::editor::authority::tables::{Field, Kind, OWN_TEAM, Row};
use crate::editor::authority::values::Manner;
use crate::editor::authority::word::{Rule, Word, mechanism_of, window_of};
use crate::editor::guesses::time_to_advise;
use crate::editor::operations::remove_stage;
use folkmoot_base::format::distinct;
use folkmoot_base::units::Money;
use folkmoot_base::written::Length;

/// The keys that a stage keeps when its mechanism is replaced.
const LASTING_KEYS: [&str; 6] = ["name", "when", "recuse", "on_pass", "on_block", "on_lapse"];

/// Adjacent cells of one column that become one stage.
struct Run<'k> {
    word: &'k Word,
    costs: Costs,
    /// The index of the old stage from which the new stage is copied; `None` if there is none.
    origin: Option<usize>,
}

/// A stage of the route that is being written, with the table column that it comes from.
struct Placed {
    stage: Tree,
    /// The index of the stage's column; `None` if the stage fills no cell.
    column: Option<usize>,
}

impl Writer<'_> {
    fn key_of_column(&self, name: &str) -> String {
        if name == OWN_TEAM {
            return OWN_CELL.to_owned();
        }
        self.new.person(name).map(|row| row.key().to_owned()).unwrap_or_default()
    }

    pub(super) fn write_route(&mut self, kind: &Kind, earlier: Option<&Kind>) {
        let old = route_of(&self.tree, &kind.row.path).to_vec();
        let bodies = columns_of(&old);
        let keys: Vec<String> = self.new.columns.iter().map(|it| self.key_of_column(it)).collect();
        let is_reordered = self.is_reordered(kind);
        if earlier.is_some_and(|earlier| earlier.bands == kind.bands) && !is_reordered {
            return;
        }

        let mut taken: Vec<String> = old.iter().filter_map(Tree::name).map(str::to_owned).collect();
        let mut successors: Vec<Vec<Placed>> = old.iter().map(|_| Vec::new()).collect();
        let mut added = Vec::new();
        for (at, (name, key)) in self.new.columns.clone().iter().zip(&keys).enumerate() {
            let own: Vec<usize> = (0..old.len()).filter(|it| bodies[*it] == Some(key)).collect();
            for run in runs(kind, name, &old, &own) {
                let mut stage = self.stage_of(&run, run.origin.map(|at| &old[at]), name);
                if run.origin.is_none_or(|at| !successors[at].is_empty()) {
                    self.name_stage(&mut stage, name, &mut taken);
                }
                let placed = Placed { stage, column: Some(at) };
                run.origin.map_or(&mut added, |at| &mut successors[at]).push(placed);
            }
        }

        let mut route = Vec::new();
        let mut dropped = Vec::new();
        for ((stage, body), successors) in old.iter().zip(bodies).zip(successors) {
            if body.is_none() {
                route.push(Placed { stage: stage.clone(), column: None });
            } else if successors.is_empty() {
                dropped.push(stage.clone());
            }
            route.extend(successors);
        }
        if is_reordered {
            sort_by_column(&mut route);
        }
        added.into_iter().for_each(|placed| insert(&mut route, placed));

        let mut stages: Vec<Tree> = route.into_iter().map(|placed| placed.stage).collect();
        for stage in dropped {
            stages.insert(0, stage);
            remove_stage(&mut stages, 0);
        }
        let path = kind.row.at("route");
        self.set(&path, "[]");
        self.tree.put(&path, Some(Tree::List(stages)));
    }

    /// Returns whether two columns in which a kind has cells have changed places.
    fn is_reordered(&self, kind: &Kind) -> bool {
        let is_used = |name: &&String| {
            self.old.columns.contains(name)
                && kind.bands.iter().any(|it| it.cells.contains_key(*name))
        };
        !self.old.columns.iter().filter(is_used).eq(self.new.columns.iter().filter(is_used))
    }

    /// Names a stage after its body, with a number if that name is in `taken`, and adds the name to
    /// `taken`. A numbered name without a display name gets `column` as its display name.
    fn name_stage(&mut self, stage: &mut Tree, column: &str, taken: &mut Vec<String>) {
        let key =
            if column == OWN_TEAM { "own_team".to_owned() } else { self.key_of_column(column) };
        let mut names = (1..).map(|n| if n == 1 { key.clone() } else { format!("{key}_{n}") });
        let name = names.find(|name| !taken.contains(name)).expect("numbers do not end");

        let label = join("names", &name);
        if name != key && !self.tree.has(&label) {
            self.set_text(&label, column);
        }
        stage.set("name", &quoted(&name));
        taken.push(name);
    }

    fn stage_of(&self, run: &Run, origin: Option<&Tree>, column: &str) -> Tree {
        let mut stage = origin.cloned().unwrap_or_else(|| Tree::Table(Vec::new()));
        if origin.is_none() {
            stage.set("name", "\"\"");
        }
        write_costs(&mut stage, run.costs);

        let earlier = origin.map(Word::of_stage);
        if earlier.as_ref().map(|word| &word.rule) != Some(&run.word.rule) {
            let body = self.new.person(column);
            write_rule(&mut stage, &run.word.rule, &self.key_of_column(column), body);
        }
        if earlier.is_some_and(|word| word.recuses) != run.word.recuses {
            stage.set_or_remove("recuse", run.word.recuses.then(|| quoted("proposer")));
        }
        stage
    }

    /// Sets `limit.beyond` for each body whose spending limit has lost its target, or has changed
    /// and has no target. Requests over the limit go to the first later approving stage that all of
    /// the body's routes share. Without such a stage, the key is removed.
    pub(super) fn link_limits(&mut self) {
        for row in self.new.people.clone() {
            let path = row.at("limit.beyond");
            if !self.tree.has(&row.at("limit")) {
                continue;
            }

            let later = self.stages_after(row.key());
            let is_everywhere =
                |name: &str| later.iter().all(|names| names.iter().any(|it| it == name));
            let old = self.old.row(&row.path);
            let is_unchanged =
                old.is_some_and(|old| old.get(Field::MayApprove) == row.get(Field::MayApprove));
            let is_settled = match self.tree.at(&path) {
                Some(beyond) => is_everywhere(beyond.plain()),
                None => is_unchanged,
            };
            if is_settled {
                continue;
            }

            let target = later.iter().flatten().find(|name| is_everywhere(name));
            self.tree.set_or_remove(&path, target.map(|name| quoted(name)));
        }
    }

    /// Returns, for each route on which a body has a stage, the names of the approving stages after
    /// the body's last stage.
    fn stages_after(&self, body: &str) -> Vec<Vec<String>> {
        let after = |kind: &String| {
            let route = route_of(&self.tree, kind);
            let last = route.iter().rposition(|stage| body_of(stage) == Some(body))?;
            let decided = route[last + 1..].iter().filter(|stage| can_approve(stage));
            Some(distinct(decided.filter_map(Tree::name).map(str::to_owned)))
        };
        self.paths_in("decisions").iter().filter_map(after).collect()
    }
}

/// Returns whether a stage needs a body's active approval. Neither advice nor the absence of
/// objections lifts a spending limit.
fn can_approve(stage: &Tree) -> bool {
    body_of(stage).is_some()
        && !stage.has("optimistic")
        && Word::of_stage(stage).rule != Rule::Advises
}

/// Groups a column's adjacent equal cells, each group to become one stage. Equal cells that come
/// from different old stages stay apart. `own` holds the indices of the column's stages in the
/// `old` route.
fn runs<'k>(kind: &'k Kind, column: &str, old: &[Tree], own: &[usize]) -> Vec<Run<'k>> {
    let mut runs: Vec<Run> = Vec::new();
    for (at, band) in kind.bands.iter().enumerate() {
        let Some(word) = band.cells.get(column) else { continue };
        let costs = Costs { above: band.above, at_most: kind.top_of(at) };

        let own = || own.iter().copied();
        let is_here = |at: &usize| Costs::of_stage(&old[*at]).overlaps(costs);
        let has_word = |at: &usize| Word::of_stage(&old[*at]) == *word;
        let same = own().filter(has_word).find(is_here).or_else(|| own().find(has_word));
        let origin = same.or_else(|| own().find(is_here));

        // Two stages with one word may differ in other keys, so they stay apart.
        match runs.last_mut() {
            Some(last)
                if last.word == word
                    && last.costs.at_most == costs.above
                    && (same.is_none() || last.origin == origin) =>
            {
                last.costs.at_most = costs.at_most;
            }
            _ => runs.push(Run { word, costs, origin }),
        }
    }
    runs
}

fn sort_by_column(route: &mut [Placed]) {
    let places: Vec<usize> = (0..route.len()).filter(|at| route[*at].column.is_some()).collect();
    let mut stages: Vec<(Option<usize>, Tree)> =
        places.iter().map(|at| (route[*at].column, route[*at].stage.clone())).collect();
    stages.sort_by_key(|(column, _)| *column);

    for (at, (column, stage)) in places.into_iter().zip(stages) {
        route[at] = Placed { stage, column };
    }
}

/// Inserts a stage into a route after the last stage of its own or an earlier column. If a stage of
/// a later column with overlapping costs comes sooner, inserts before that stage instead.
fn insert(route: &mut Vec<Placed>, new: Placed) {
    let costs = Costs::of_stage(&new.stage);
    let follows =
        |it: &Placed| it.column > new.column && Costs::of_stage(&it.stage).overlaps(costs);
    let precedes = |it: &Placed| it.column.is_some() && it.column <= new.column;

    let behind = route.iter().rposition(precedes).map_or(0, |at| at + 1);
    let at = route.iter().position(follows).map_or(behind, |before| before.min(behind));
    route.insert(at, new);
}

fn write_costs(stage: &mut Tree, costs: Costs) {
    let old = Costs::of_stage(stage);
    // The first band leaves open whether a request without cost comes here.
    let above = costs.above.or(old.above.filter(|above| *above == Money(0)));

    let limits =
        [("when.cost_above", old.above, above), ("when.cost_at_most", old.at_most, costs.at_most)];
    for (path, old, new) in limits {
        if new != old {
            stage.set_or_remove(path, new.map(as_toml));
        }
    }
    if stage.child("when").is_some_and(|when| when.entries().is_empty()) {
        stage.put("when", None);
    }
}

fn write_rule(stage: &mut Tree, rule: &Rule, key: &str, body: Option<&Row>) {
    let mechanism = rule.mechanism();
    let was_advice = Word::of_stage(stage).rule == Rule::Advises;
    let is_same_mechanism = mechanism_of(stage).is_some_and(|(own, _)| own == mechanism);

    if !is_same_mechanism {
        let mut entries = stage.entries().to_vec();
        entries.retain(|(key, _)| LASTING_KEYS.contains(&key.as_str()));
        *stage = Tree::Table(entries);
        stage.set(&format!("{mechanism}.body"), &quoted(key));
        match rule {
            Rule::Object(..) => stage.set("optimistic.window", &quoted(USUAL_PERIOD)),
            _ if mechanism == "vote" => write_all_terms(stage, body),
            _ => {}
        }
    }

    match rule {
        Rule::Sign(n) => stage.set("council.approvals", &n.to_string()),
        Rule::Object(n, window) => {
            stage.set("optimistic.objections", &format!("{{ seats = {n} }}"));
            if window_of(stage) != *window {
                stage.set("optimistic.window", &quoted(window.as_deref().unwrap_or(USUAL_PERIOD)));
            }
        }
        Rule::Share(it) => {
            stage.set("vote.majority", &format!("{{ {} = {} }}", it.key(), quoted(&it.share)))
        }
        _ => stage.put("vote.majority", None),
    }

    for key in ["on_block", "on_lapse"] {
        if *rule == Rule::Advises {
            stage.set(key, "\"continue\"");
        } else if was_advice {
            stage.put(key, None);
        }
    }

    // Advice at a meeting that lacks its quorum would otherwise hold a request up for ever.
    if *rule == Rule::Advises && !stage.has("vote.period") && !stage.has("lapses_after") {
        stage
            .set("lapses_after", &quoted(&time_to_advise(days_between_meetings(body)).to_string()));
    } else if was_advice && *rule != Rule::Advises && is_same_mechanism {
        stage.put("lapses_after", None);
    }
}

/// Returns the mean days between a body's regular meetings, or a month if it has none.
fn days_between_meetings(body: Option<&Row>) -> f64 {
    const DAYS_PER_MONTH: f64 = 30.0;
    const DAYS_PER_YEAR: f64 = 365.0;

    let Some(Manner::Meets(meets)) = body.and_then(|row| row.manner()) else {
        return DAYS_PER_MONTH;
    };
    if !meets.months.is_empty() {
        return DAYS_PER_YEAR / meets.months.len() as f64;
    }

    let every = meets.every.and_then(|text| Length::parse(&text));
    every.map_or(DAYS_PER_MONTH, |every| every.in_days())
}
