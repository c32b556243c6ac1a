//! The lines on the changed rows of who decides what: the voting power of their bodies, and how few
//! members can stop or approve a request if everybody votes.

use super::silence::{has_objections, name_remaining_approvers};
use super::{MIN_SHIFT, Measure, NO_VALUE, PowerLevel, PowerLine, PowerSubject, distance};
use crate::requests::Selection;
use crate::requests::demand::HonestDemand;
use folkmoot_base::format::{self, distinct};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::counted;
use folkmoot_base::units::{GroupId, PartyId};
use folkmoot_model::control::{Coalitions, Control, Procedure, procedures};
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::{AuthorityTable, Row};
use std::collections::{BTreeMap, BTreeSet};

/// Sampled shares that are closer than this count as equal.
const TIE: f64 = 0.01;

/// The size of a smallest coalition.
#[derive(PartialEq)]
struct CoalitionSize {
    n_members: u32,
    /// Whether only one body decides.
    is_one_body: bool,
    /// The number of members with a seat on the way.
    n_seated: usize,
    is_proven: bool,
    /// The one group from which a smallest coalition in a single body comes; `None` if the
    /// coalition spans groups, or any members of that number would do.
    example: Option<GroupId>,
    /// Whether a step on the way passes a request unless members object.
    has_objections: bool,
    /// Who must still approve, if a right to object replaces an approval.
    remaining_approvers: Option<String>,
}

/// The voting power of a body's members on one row, by rule set, in whole per cent.
#[derive(PartialEq)]
struct BodyPower {
    name: String,
    subject: PowerSubject,
    shares: Vec<Option<f64>>,
    /// Whether anybody has two seats on the way.
    has_overlap: bool,
}

/// A body that decides on a row.
struct BodyOnWay<'a> {
    /// What people call the body.
    name: String,
    subject: PowerSubject,
    members: &'a [PartyId],
}

/// A changed row, with its games under each rule set: several if it matters who asks.
struct RowGames<'a> {
    row: &'a Row,
    /// The index of the row in the table of who decides what.
    place: usize,
    by_set: Vec<Vec<&'a Control>>,
}

/// The rows that share a line.
struct Requests {
    /// The quoted name of the requests that the line is about; `None` if the line covers every
    /// compared row of the authority table and the first row is not a motion.
    name: Option<String>,
    rows: Vec<usize>,
}

pub(super) fn lines(sets: &[&Scenario], table: &AuthorityTable) -> Vec<PowerLine> {
    let mut rows: Vec<(usize, &Row)> = table.rows.iter().enumerate().collect();

    // Other holdings of tokens or money change no row, but they do change who can prevail.
    if table.rows.iter().any(Row::is_ever_changed) {
        rows.retain(|(_, row)| row.is_ever_changed());
    }
    rows.sort_by(|(_, one), (_, other)| {
        money_asked(sets[0], other).total_cmp(&money_asked(sets[0], one))
    });

    let all: Vec<Vec<Procedure>> = sets.iter().map(|set| procedures(set)).collect();
    let games: Vec<RowGames> =
        rows.iter().map(|&(place, row)| RowGames::new(place, row, sets, &all)).collect();

    let mut lines = Vec::new();
    for (power, requests) in merge_rows(&games, &|it| it.largest_shift(sets)) {
        // The same body has another share of the whole organisation, so a narrower scope is always
        // named.
        let name = requests.name.or_else(|| Selection::name_scope(sets[0]));
        lines.push(power_line(&power, Requests { name, ..requests }));
    }
    for (sizes, requests) in merge_rows(&games, &|it| it.sizes(sets, |control| &control.stop)) {
        lines.push(size_line(Measure::FewestToStop, &sizes, requests));
    }
    for (sizes, requests) in merge_rows(&games, &|it| it.sizes(sets, |control| &control.carry)) {
        lines.push(size_line(Measure::FewestToApprove, &sizes, requests));
    }

    // However small its sums, a row that one member could newly approve can be used again and
    // again.
    lines.sort_by_key(|line| {
        (!lets_one_approve(line), games.iter().position(|it| it.place == line.rows[0]))
    });
    lines
}

/// Returns whether a line says that one member could approve what now takes more.
fn lets_one_approve(line: &PowerLine) -> bool {
    let is_one = |level: &PowerLevel| level.value == Some(1.0);
    line.measure == Measure::FewestToApprove
        && !is_one(&line.by_rule_set[0])
        && line.by_rule_set.iter().any(is_one)
}

/// Returns a figure that orders rows by the money that they are asked for, without a run.
fn money_asked(scenario: &Scenario, row: &Row) -> f64 {
    HonestDemand::of(scenario, row.band, &|it| scenario.kinds[it.kind.idx()].name == row.kind).money
}

/// Returns each distinct figure with the rows that have it.
fn merge_rows<T: PartialEq>(
    games: &[RowGames],
    figure: &dyn Fn(&RowGames) -> Option<T>,
) -> Vec<(T, Requests)> {
    let mut merged: Vec<(T, Vec<&RowGames>)> = Vec::new();
    for own in games {
        let Some(found) = figure(own) else { continue };
        match merged.iter_mut().find(|(known, _)| *known == found) {
            Some((_, rows)) => rows.push(own),
            None => merged.push((found, vec![own])),
        }
    }

    let mut all = Vec::new();
    for (figure, same) in merged {
        let first = format!("\u{201c}{}\u{201d}", same[0].row.label());
        let name = match same.len() {
            n if n == games.len() && !same[0].row.is_motion => None,
            1 => Some(first),
            n => Some(format!("{first} and {}", counted(n as u32 - 1, "more row"))),
        };
        all.push((figure, Requests { name, rows: same.iter().map(|it| it.place).collect() }));
    }
    all
}

impl<'a> RowGames<'a> {
    fn new(
        place: usize,
        row: &'a Row,
        sets: &[&Scenario],
        all: &'a [Vec<Procedure>],
    ) -> RowGames<'a> {
        let mut by_set = Vec::new();
        for (set, procedures) in sets.iter().zip(all) {
            let own = procedures.iter().filter(|it| {
                set.kinds[it.kind.idx()].name == row.kind
                    && it.motion.is_some() == row.is_motion
                    && (row.is_motion || it.band.contains(row.band.cost()))
            });
            by_set.push(own.filter_map(|it| it.control.as_ref().ok()).collect());
        }
        RowGames { row, place, by_set }
    }

    /// Returns the smallest coalition under each rule set; `None` if there is nothing to compare.
    fn sizes(
        &self,
        sets: &[&Scenario],
        of: fn(&Control) -> &Coalitions,
    ) -> Option<Vec<Option<CoalitionSize>>> {
        let mut sizes = Vec::new();
        for (scenario, games) in sets.iter().zip(&self.by_set) {
            let smallest = games.iter().min_by_key(|control| of(control).smallest.len());
            sizes.push(smallest.map(|control| CoalitionSize {
                n_members: of(control).smallest.len() as u32,
                is_one_body: control.bodies.len() == 1,
                n_seated: control.n_parties,
                is_proven: of(control).is_proven,
                example: example_group(scenario, control, &of(control).smallest),
                has_objections: has_objections(scenario, self.row),
                remaining_approvers: name_remaining_approvers(scenario, sets, self.row),
            }));
        }
        (sizes[0].is_some() && sizes[1..].iter().any(Option::is_some)).then_some(sizes)
    }

    /// Returns the bodies on the row's way under rule set `own`, and then the bodies under other
    /// rule sets with the same groups. A treasurer who no longer signs alone may still sign with
    /// the board.
    fn bodies_for(&self, sets: &[&Scenario], own: usize) -> Vec<BodyOnWay<'a>> {
        let people = |at: usize| sets[at].groups.iter().map(|it| (&it.name, it.first));
        let with_same_people = (0..sets.len()).filter(|at| people(*at).eq(people(own)));

        let mut all: Vec<BodyOnWay> = Vec::new();
        for at in [own].into_iter().chain(with_same_people) {
            for (body, members) in self.by_set[at].first().into_iter().flat_map(|it| &it.bodies) {
                let is_cell = sets[at].cells.iter().any(|cell| cell.body == *body);
                let key = &sets[at].bodies[body.idx()].name;
                let (name, subject) = if is_cell {
                    ("team that asks".to_owned(), PowerSubject::AskingCell)
                } else {
                    (sets[at].called(key), PowerSubject::Body(key.clone()))
                };
                if all.iter().all(|known| known.name != name) {
                    all.push(BodyOnWay { name, subject, members });
                }
            }
        }
        all
    }

    /// Returns the body whose voting power moves most, and of equals the one that loses.
    fn largest_shift(&self, sets: &[&Scenario]) -> Option<BodyPower> {
        if !self.row.is_ever_changed() {
            return None;
        }

        let mut by_set = Vec::new();
        let mut subjects = BTreeMap::new();
        for (at, games) in self.by_set.iter().enumerate() {
            let of_nobody = self.row.needs_no_approval[at].then(Vec::new);
            let bodies = self.bodies_for(sets, at);
            for body in &bodies {
                subjects.entry(body.name.clone()).or_insert_with(|| body.subject.clone());
            }
            by_set.push(
                games.first().map(|game| shares_of_bodies(sets[at], game, bodies)).or(of_nobody),
            );
        }

        let n_seats = |game: &Control| game.bodies.iter().map(|it| it.1.len()).sum::<usize>();
        let has_overlap = self.by_set.iter().flatten().any(|game| n_seats(game) > game.n_parties);

        let mut names = distinct(by_set.iter().flatten().flatten().map(|(name, _)| name));
        let amended = bodies_with_another_rule(sets, self.row);
        if !amended.is_empty() {
            names.retain(|name| amended.contains(name));
        }

        let mut largest = None;
        let mut most = MIN_SHIFT;
        for name in names {
            let share = |bodies: &Option<Vec<(String, Option<f64>)>>| {
                bodies.as_ref()?.iter().find(|it| it.0 == *name).map_or(Some(0.0), |it| it.1)
            };
            let shares: Vec<Option<f64>> = by_set.iter().map(share).collect();

            for share in &shares[1..] {
                let size = distance(shares[0], *share) - if *share > shares[0] { TIE } else { 0.0 };
                if size > most {
                    most = size;
                    largest = Some(BodyPower {
                        name: name.clone(),
                        subject: subjects[name].clone(),
                        shares: shares.clone(),
                        has_overlap,
                    });
                }
            }
        }
        largest
    }
}

/// Names the bodies whose rule differs, if all rule sets send a row to the same bodies. The share
/// of the other bodies then moves too, although they can do all that they could.
fn bodies_with_another_rule(sets: &[&Scenario], row: &Row) -> Vec<String> {
    let present = Selection::way(sets[0], row);

    let mut names = Vec::new();
    for scenario in &sets[1..] {
        let way = Selection::way(scenario, row);
        if !way.iter().map(|(place, _)| place).eq(present.iter().map(|(place, _)| place)) {
            return Vec::new();
        }

        for ((_, new), (_, old)) in way.iter().zip(&present) {
            if let Decider::Body(body) = new.decider
                && new.mechanism != old.mechanism
            {
                names.push(scenario.called(&scenario.bodies[body.idx()].name));
            }
        }
    }
    names
}

/// Returns the one group from which a smallest coalition in a single body comes; `None` if it spans
/// groups, or any members of that number would do.
fn example_group(scenario: &Scenario, control: &Control, coalition: &[PartyId]) -> Option<GroupId> {
    // If any so many can stop a request, it takes all the others and one more to approve it.
    let is_any = control.stop.smallest.len() + control.carry.smallest.len() > control.n_parties;
    let n_bodies = distinct(control.bodies.iter().map(|(body, _)| *body)).len();
    if is_any || n_bodies > 1 || !(control.stop.is_proven && control.carry.is_proven) {
        return None;
    }

    let [only] = distinct(coalition.iter().map(|party| scenario.group_of(*party)))[..] else {
        return None;
    };
    Some(GroupId::at(only))
}

/// Returns the voting power that the members of each body have in a game. A body that includes a
/// smaller one on the way has no figure: a general meeting would be credited with the power of its
/// board.
fn shares_of_bodies(
    scenario: &Scenario,
    control: &Control,
    bodies: Vec<BodyOnWay>,
) -> Vec<(String, Option<f64>)> {
    let players = control.game.parties();
    let mut power = None;

    let mut shares = Vec::new();
    for BodyOnWay { name, members, .. } in bodies {
        let members: BTreeSet<&PartyId> = members.iter().collect();
        let includes_another = control.bodies.iter().any(|(_, others)| {
            others.len() < members.len() && others.iter().all(|party| members.contains(party))
        });

        // The indices can take seconds, and a body with all players or none does not need them.
        let own: Vec<usize> =
            (0..players.len()).filter(|at| members.contains(&players[*at])).collect();
        let share = match own.len() {
            0 => 0.0,
            n if n == players.len() => 1.0,
            _ => {
                let power = power.get_or_insert_with(|| control.power(scenario));
                own.iter().map(|at| power.parties[*at].shapley_shubik.value).sum()
            }
        };
        shares.push((name, (!includes_another).then_some((100.0 * share).round() / 100.0)));
    }
    shares
}

fn power_line(
    BodyPower { name, subject, shares, .. }: &BodyPower,
    requests: Requests,
) -> PowerLine {
    let by_rule_set = shares.iter().copied().map(PowerLevel::of_share).collect();

    let mut label = format!("voting power of the {name}");
    label.extend(requests.name.map(|requests| format!(" over {requests}")));
    PowerLine {
        measure: Measure::BodyVotingPower,
        label,
        by_rule_set,
        rows: requests.rows,
        subject: subject.clone(),
    }
}

fn size_line(measure: Measure, sizes: &[Option<CoalitionSize>], requests: Requests) -> PowerLine {
    let verb = if measure == Measure::FewestToStop { "stop" } else { "approve" };
    let rows = requests.rows;
    let requests = requests.name.unwrap_or("such a request".to_owned());
    let bound = |size: &CoalitionSize| if size.is_proven { "" } else { "at most " };
    let is_one_body = sizes.iter().flatten().all(|size| size.is_one_body);

    let mut by_rule_set = Vec::new();
    for size in sizes {
        let Some(own) = size else {
            by_rule_set.push(PowerLevel::new(None, NO_VALUE.to_owned()));
            continue;
        };

        let mut text = format!("{}{}", bound(own), format::count(own.n_members));
        if is_one_body {
            text += &format!(" of {}", format::count(own.n_seated));
        }

        // It takes many to overcome objectors, but they seldom all object.
        let is_elsewhere_a_vote = sizes.iter().flatten().any(|other| !other.has_objections);
        if measure == Measure::FewestToApprove && own.has_objections && is_elsewhere_a_vote {
            text += ", or fewer if nobody objects";
        }

        // Where a right to object replaces an approval, the count rises, and would read as a
        // stronger safeguard.
        let is_replaced = sizes.iter().flatten().any(|it| it.remaining_approvers.is_some());
        if measure == Measure::FewestToApprove && is_replaced {
            text = match &own.remaining_approvers {
                Some(names) => format!("{names}, unless enough object"),
                None => format!("{text} if all vote"),
            };
        }
        by_rule_set.push(PowerLevel::new(Some(own.n_members.into()), text));
    }
    PowerLine {
        measure,
        label: format!("fewest who can {verb} {requests}"),
        by_rule_set,
        rows,
        subject: PowerSubject::Deciders,
    }
}
