//! The two tables as the page lays them out.

use super::aims::Aims;
use super::exit::Refund;
use super::read::column_name;
use super::stages::{Costs, columns_of, route_of};
use super::tables::{Field, Kind, Row, Tables};
use super::unwritten::shown;
use super::values::{MANNERS, PROXIES, allowed, without_guess};
use super::word::{RECUSAL, Rule};
use super::{read, text};
use crate::edit::stage_path;
use crate::editor::own_requests::FROM_TABLE;
use crate::session::{Pair, Session, Side};
use folkmoot_base::format::{distinct, exact_money};
use folkmoot_base::rules::Stage;
use folkmoot_base::text::capital;
use folkmoot_engine::control::CostBand;
use folkmoot_explain::authority::{AuthorityTable, describe_band, describe_step};
use serde::Serialize;
use std::sync::Arc;

/// The number of seats assumed for a team when choosing the rules that its column offers.
const SEATS_OF_A_TEAM: u32 = 3;

#[derive(Serialize)]
pub(crate) struct View {
    is_proposed: bool,
    general: Vec<Value>,
    people: Vec<Person>,
    columns: Vec<String>,
    decisions: Vec<Decision>,
    /// The phrase that ends a cell if the proposer may not take part in the decision.
    recusal: &'static str,
    /// Both tables as tab-separated text, for the clipboard.
    text: String,
}

#[derive(Serialize)]
struct Value {
    field: Field,
    heading: String,
    text: String,
    is_guess: bool,
    /// The value under the present rules, if the proposed rules are shown and have another.
    now: Option<String>,
    allowed: String,
    /// The values that the field's menu offers.
    options: Vec<String>,
    /// Whether only the `options` are allowed.
    is_closed: bool,
}

#[derive(Serialize)]
struct Person {
    path: String,
    name: String,
    values: Vec<Value>,
}

/// One row of the table "Who decides what?": a cost band of a kind of decision.
#[derive(Serialize)]
struct Decision {
    path: String,
    /// The name of the kind of decision, followed by the band's range of costs if it has limits.
    label: String,
    /// The cost above which the band begins, in hundredths of the currency; `None` for the first
    /// band.
    above: Option<u64>,
    limit: String,
    costs: String,
    can_split: bool,
    /// Whether the kind of decision has further bands.
    has_ranges: bool,
    /// Whether the kind has requests, which a table could list and whose proposer a cell can
    /// exclude. False for a motion, in which the accused never votes anyway.
    has_requests: bool,
    /// Whether a table lists them.
    is_listed: bool,
    /// The fields of the kind of decision, which all of its bands share.
    values: Vec<Value>,
    cells: Vec<Cell>,
    /// The band's stages that no column shows.
    others: Vec<FixedStage>,
    /// The stages that a request in this band passes, as reports describe them.
    way: String,
    bodies: Vec<String>,
    warning: Option<&'static str>,
}

#[derive(Serialize)]
struct Cell {
    column: String,
    text: String,
    recuses: bool,
    now: Option<String>,
    options: Vec<String>,
    /// The description and path of the cell's stage, if its rule is too complex to edit in the
    /// tables.
    fixed: Option<FixedStage>,
    /// The position of the cell's stage among the filled cells of its row, in route order and
    /// from 1. `None` if the cell is empty, or the row's stages run from left to right.
    place: Option<usize>,
}

#[derive(Serialize)]
struct FixedStage {
    text: String,
    path: String,
}

/// Builds one table of who decides what for the baseline, the draft and the kept proposals that
/// still load, so that all of them share the same cost bands.
fn common_table(session: &Session, sides: &[Arc<Side>; 2]) -> AuthorityTable {
    let kept = session.named.iter().filter_map(|proposal| session.named_sides(proposal).ok());
    let all: Vec<Arc<Side>> = sides.iter().cloned().chain(kept.map(|[_, side]| side)).collect();
    AuthorityTable::of(&all.iter().map(|side| &side.scenario).collect::<Vec<_>>())
}

pub(crate) fn view(session: &Session, pair: &Pair, is_proposed: bool) -> View {
    let table = common_table(session, &pair.sides);
    let [now, proposed] = [0, 1].map(|at| {
        let side = &pair.sides[at];
        shown(side, read::tables(side, &table.rows, None), &session.unwritten[at])
    });
    let set = usize::from(is_proposed);
    let tables = if is_proposed { &proposed } else { &now };
    let viewer = Viewer { side: &pair.sides[set], set, table: &table, tables, now: &now };

    let mut decisions = Vec::new();
    for kind in &tables.kinds {
        decisions.extend((0..kind.bands.len()).map(|at| viewer.decision(kind, at)));
    }
    View {
        is_proposed,
        general: viewer.values(&tables.general, &Field::ABOVE_TABLES),
        people: tables.people.iter().map(|row| viewer.person(row)).collect(),
        columns: tables.columns.clone(),
        decisions,
        recusal: RECUSAL,
        text: text::copy(tables),
    }
}

struct Viewer<'v> {
    side: &'v Side,
    /// The index of `side` among the rule sets of `table`.
    set: usize,
    table: &'v AuthorityTable,
    tables: &'v Tables,
    now: &'v Tables,
}

/// Returns the present rules' value `now`, for display, if it differs from the shown value `own`.
/// An empty `now` is returned as the word "none".
fn differing(now: &str, own: &str) -> Option<String> {
    let shown = if now.is_empty() { "none" } else { now };
    (now != own).then(|| shown.to_owned())
}

impl Viewer<'_> {
    fn values(&self, row: &Row, fields: &[Field]) -> Vec<Value> {
        fields.iter().map(|field| self.value(row, *field)).collect()
    }

    fn value(&self, row: &Row, field: Field) -> Value {
        let text = row.get(field).trim();
        let others = self.tables.people.iter().filter(|other| other.path != row.path);
        let names = others.filter(|other| field != Field::By || !other.is_group());

        let may_be_empty = matches!(field, Field::By | Field::AskedBy | Field::Proxies);
        let is_closed = may_be_empty || matches!(field, Field::Aims | Field::Refund);
        let mut options: Vec<&str> = match field {
            Field::Decides => MANNERS.to_vec(),
            Field::Proxies => vec![PROXIES],
            Field::Refund => Refund::ALL.map(|refund| refund.words).to_vec(),
            Field::Aims if row.group.is_some() => Aims::SCALE.map(|aims| aims.words).to_vec(),
            _ if field.is_reference() => names.map(Row::name).collect(),
            _ => Vec::new(),
        };
        if is_closed {
            options = distinct(may_be_empty.then_some("").into_iter().chain(options).chain([text]));
        }

        Value {
            field,
            heading: capital(field.heading()),
            text: text.to_owned(),
            is_guess: matches!(field, Field::TakePart | Field::AYear | Field::Notice)
                && without_guess(text).0,
            now: differing(self.now.row(&row.path).map_or("", |now| now.get(field).trim()), text),
            allowed: capital(&allowed(field, self.tables.currency())),
            options: options.into_iter().map(str::to_owned).collect(),
            is_closed,
        }
    }

    fn person(&self, row: &Row) -> Person {
        let values = self.values(row, &Field::OF_PEOPLE);
        Person { path: row.path.clone(), name: row.name().to_owned(), values }
    }

    fn stage(&self, kind: &Kind, name: &str) -> Option<&Stage> {
        let own = self.side.scenario.kinds.iter().find(|it| it.name == kind.row.key())?;
        own.route.iter().find(|stage| stage.name == name)
    }

    fn fixed_stage(&self, kind: &Kind, name: &str) -> Option<FixedStage> {
        let stage = self.stage(kind, name)?;
        let path = stage_path(kind.row.key(), name);
        Some(FixedStage { text: describe_step(&self.side.scenario, kind.row.key(), stage), path })
    }

    fn decision(&self, kind: &Kind, at: usize) -> Decision {
        let band = CostBand { above: kind.bands[at].above, at_most: kind.top_of(at) };
        let cost = kind.cost_in(at);

        let route = route_of(&self.side.authored, &kind.row.path);
        let mut way = Vec::new();
        let mut others = Vec::new();
        for (stage, body) in route.iter().zip(columns_of(route)) {
            if !Costs::of_stage(stage).contains(cost) {
                continue;
            }
            match body {
                Some(body) => way.extend(column_name(self.tables, body)),
                None => others.extend(self.other_stage(kind, stage.name().unwrap_or_default())),
            }
        }

        let mut rows = self.table.rows.iter().filter(|row| row.kind == kind.row.key());
        let first = rows.clone().next();
        let reported = rows.find(|row| row.band.contains(cost)).or(first);
        let costs = describe_band(&self.side.scenario, band);
        let pays = kind.row.has(Field::Typically);
        let fields = [Field::Decision, Field::AskedBy, Field::AYear, Field::Typically];

        Decision {
            path: kind.row.path.clone(),
            label: format!("{}, {costs}", kind.row.name()).trim_end_matches([',', ' ']).to_owned(),
            above: band.above.map(|above| above.0),
            limit: band.above.map(|it| exact_money(self.tables.currency(), it)).unwrap_or_default(),
            costs: match costs.as_str() {
                "" if pays => "any".to_owned(),
                "" if kind.streams.is_empty() => "after an event".to_owned(),
                "" => "no payment".to_owned(),
                _ => costs,
            },
            can_split: pays,
            has_ranges: kind.bands.len() > 1,
            has_requests: !kind.streams.is_empty(),
            is_listed: kind.row.get(Field::AYear).ends_with(FROM_TABLE),
            values: self.values(&kind.row, &fields),
            cells: self.tables.columns.iter().map(|it| self.cell(kind, at, it, &way)).collect(),
            warning: (way.is_empty() && others.is_empty()).then_some("no approval"),
            others,
            way: reported.map(|row| row.way_in_words(self.set)).unwrap_or_default(),
            bodies: reported.map(|row| self.describe_bodies(&row.bodies, &way)).unwrap_or_default(),
        }
    }

    fn other_stage(&self, kind: &Kind, name: &str) -> Option<FixedStage> {
        let stage = self.fixed_stage(kind, name)?;
        let is_escalated = self.stage(kind, name)?.guard.only_escalated;
        let called = capital(&self.side.scenario.called(name));
        let case = if is_escalated { ", if escalated" } else { "" };
        Some(FixedStage { text: format!("{called}{case}: {}", stage.text), ..stage })
    }

    /// Returns a sentence on the members and meetings of each of `bodies` whose column is in `way`,
    /// the columns that decide in a cost band.
    fn describe_bodies(&self, bodies: &[String], way: &[&str]) -> Vec<String> {
        let mut lines = Vec::new();
        for line in self.table.bodies.iter().filter(|line| bodies.contains(&line.body)) {
            let parts: Vec<&str> = line.parts[self.set].iter().map(|it| it.text.as_str()).collect();
            if column_name(self.tables, &line.body).is_some_and(|name| way.contains(&name)) {
                lines.push(format!("{}: {}.", line.name, parts.join("; ")));
            }
        }
        lines
    }

    fn cell(&self, kind: &Kind, at: usize, column: &str, way: &[&str]) -> Cell {
        let word = kind.bands[at].cells.get(column);
        let present = self
            .now
            .kind_at(&kind.row.path)
            .and_then(|now| now.cells_at(kind.cost_in(at)).get(column));
        let [own, present] =
            [word, present].map(|it| it.map(ToString::to_string).unwrap_or_default());
        let text = word.map(|word| word.rule.to_string()).unwrap_or_default();

        let n_seats = self.tables.person(column).and_then(|row| row.n_people());
        let offered =
            Rule::offered(n_seats.unwrap_or(SEATS_OF_A_TEAM), word.map(|word| &word.rule));
        let offered = offered.iter().map(ToString::to_string);

        let is_in_order =
            self.tables.columns.iter().filter(|it| way.contains(&it.as_str())).eq(way);
        let place = way.iter().position(|name| *name == column).map(|at| at + 1);
        Cell {
            column: column.to_owned(),
            options: distinct([String::new()].into_iter().chain(offered).chain([text.clone()])),
            text,
            recuses: word.is_some_and(|word| word.recuses),
            now: differing(&present, &own),
            fixed: match word.map(|word| &word.rule) {
                Some(Rule::Other(name)) => self.fixed_stage(kind, name),
                _ => None,
            },
            place: if is_in_order { None } else { place },
        }
    }
}
