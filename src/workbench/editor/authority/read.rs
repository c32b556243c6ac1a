//! Reads the two tables from a rule set.

use super::aims::Aims;
use super::columns::SITS_AS;
use super::exit::{Notice, Refund};
use super::names::ALSO;
use super::payments::{Payments, Pledge};
use super::shares::share_in_words;
use super::stages::{Costs, OWN_CELL, columns_of, route_of, votes_of};
use super::tables::{Band, Field, Kind, OWN_TEAM, Row, Stream, Tables, is_same_name};
use super::text::EarlierForm;
use super::values::{
    GUESS, Manner, Meetings, ONCE, PROXIES, Quorum, Sum, Term, in_hundredths, length_of_period,
    limits_in_words, money_at, spelled,
};
use super::word::Word;
use crate::edit::{Tree, join, key_of, kind_path};
use crate::editor::own_requests::{FROM_TABLE, median_of_lists};
use crate::editor::parts::mentions;
use crate::roles::{groups_of, is_known, is_team, pledged};
use crate::session::Side;
use folkmoot_base::format::{self, distinct, exact_money, list};
use folkmoot_base::text::capital;
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::{Body, Group, Pays, RequestDates, Source, number};
use folkmoot_explain::authority;

/// The text of a cell whose value is too complex for the tables to show.
const SEE_DETAILS: &str = "see Details";

/// Builds the two tables from a rule set. The cost bands come from `rows`, the rows of the reports'
/// table of who decides what. With `earlier`, they say only what those pasted tables can.
pub(super) fn tables(
    side: &Side,
    rows: &[authority::Row],
    earlier: Option<&EarlierForm>,
) -> Tables {
    let mut reader = Reader { side, earlier, tables: Tables::default() };
    reader.read_general();
    reader.read_exit();
    reader.list_people();
    reader.tables.people = reader.tables.people.iter().map(|row| reader.person(row)).collect();

    let keys = distinct(rows.iter().map(|row| row.kind.as_str()));
    reader.tables.kinds = keys.into_iter().filter_map(|key| reader.kind(key, rows)).collect();
    reader.tables
}

/// Returns the column heading for the body with the scenario key `body`; `None` if the tables have
/// no row for that body.
pub(super) fn column_name<'t>(tables: &'t Tables, body: &str) -> Option<&'t str> {
    if body == OWN_CELL {
        return Some(OWN_TEAM);
    }
    let is_it = |row: &&Row| !row.is_group() && row.key() == body;
    tables.people.iter().find(is_it).map(Row::name)
}

struct Reader<'s> {
    side: &'s Side,
    earlier: Option<&'s EarlierForm>,
    tables: Tables,
}

impl Reader<'_> {
    /// Returns the scenario's value at `path` as the author wrote it, or else its default.
    fn value(&self, path: &str) -> Option<&Tree> {
        self.side.authored.at(path).or_else(|| self.side.resolved.at(path))
    }

    fn text(&self, path: &str) -> Option<&str> {
        self.value(path).map(Tree::plain)
    }

    fn sum(&self, table: &Tree) -> Option<Sum> {
        let amount = money_at(table, "amount")?;
        let length = table.text_at("every").or(table.text_at("within"));
        let every = length.or_else(|| length_of_period(table.text_at("per")?))?;
        Some(Sum { amount, every: Some(every.to_owned()) })
    }

    fn read_general(&mut self) {
        let scenario = &self.side.scenario;
        let currency = &scenario.currency;
        let balance = self.text("treasury.balance").and_then(number);
        let balance = balance.map(|amount| exact_money(currency, in_hundredths(amount)));
        let costs = self.value("treasury.costs").and_then(|costs| self.sum(costs));

        let general = &mut self.tables.general;
        let organisation = scenario.names.get("organisation").cloned();
        general.set(Field::Organisation, organisation.unwrap_or_default());
        general.set(Field::Currency, currency);
        general.set(Field::Balance, balance.unwrap_or_default());
        general.set(Field::Costs, costs.map(|it| it.in_words(currency, ONCE)).unwrap_or_default());
    }

    fn read_exit(&mut self) {
        let exit = &self.side.scenario.organisation.exit;
        let notice = Notice {
            length: self.side.authored.text_at("exit.notice.length").map(str::to_owned),
            is_guess: false,
            payments_stay_due: exit.tranches_stay_due,
        };
        let notice = if exit.fork.is_some() { SEE_DETAILS.to_owned() } else { notice.to_string() };
        let refund = Refund::read(self.text("exit.takes").unwrap_or_default());

        self.tables.general.set(Field::Notice, notice);
        self.tables.general.set(Field::Refund, refund.map_or(SEE_DETAILS, |it| it.words));
    }

    /// Adds the rows of "Who is there?", with names only: one for each body, and one for each group
    /// that the author declared and that does not share a body's row.
    fn list_people(&mut self) {
        let scenario = &self.side.scenario;
        let is_cell = |key: &str| scenario.cells.iter().any(|cell| cell.name == key);
        let has_own_members = |body: &Body| {
            body.elected.is_none() && body.drawn.is_none() && body.eligibility.among.is_empty()
        };
        let has_namesake = |group: &Group| {
            scenario.bodies.iter().any(|body| body.name == group.name && has_own_members(body))
        };

        for body in &scenario.bodies {
            let is_own = |group: &&Group| {
                // Results speak of a group by the name that it was given, so it keeps its row.
                // The earlier form had it in the row of its body.
                let is_named = scenario.names.get(&group.name).is_some_and(|name| {
                    !is_same_name(name, &scenario.called(&body.name))
                        && self.earlier.is_none_or(|pasted| pasted.has_row(name))
                });
                let is_only = body.groups.len() == 1 && !has_namesake(group) && !is_named;
                let is_free = self.row_of_group(&group.name).is_none();
                has_own_members(body) && is_free && (group.name == body.name || is_only)
            };
            let group = groups_of(scenario, body).find(is_own).map(|it| self.group_path(it));
            let table = if is_cell(&body.name) { "cells" } else { "bodies" };
            self.add_person(Row::new(join(table, &body.name), group));
        }

        for group in &scenario.groups {
            let path = self.group_path(group);
            if self.row_of_group(&group.name).is_none() && self.side.authored.has(&path) {
                self.add_person(Row::new(path.clone(), Some(path)));
            }
        }
    }

    fn group_path(&self, group: &Group) -> String {
        join(if is_team(&self.side.scenario, group) { "cells" } else { "people" }, &group.name)
    }

    fn row_of_group(&self, key: &str) -> Option<&Row> {
        self.tables.people.iter().find(|row| row.group.as_deref().map(key_of) == Some(key))
    }

    fn add_person(&mut self, mut row: Row) {
        let name = capital(&self.side.scenario.called(row.key()));
        let is_free = |it: &String| !is_same_name(it, OWN_TEAM) && self.tables.person(it).is_none();
        let free = (1..).map(|n| numbered(&name, n)).find(is_free);
        row.set(Field::Name, free.expect("numbers do not end"));
        self.tables.people.push(row);
    }

    fn name_of_body(&self, id: BodyId) -> String {
        self.name_of_key(&self.side.scenario.bodies[id.idx()].name)
    }

    fn name_of_key(&self, key: &str) -> String {
        column_name(&self.tables, key).unwrap_or(key).to_owned()
    }

    fn is_named_in(&self, body: &Body, sections: &[&str]) -> bool {
        let mut trees = sections.iter().filter_map(|section| self.side.authored.child(section));
        trees.any(|tree| mentions(tree, &[&body.name]))
    }

    fn person(&self, listed: &Row) -> Row {
        let scenario = &self.side.scenario;
        let mut row = listed.clone();
        let key = listed.key();
        let own_key = listed.group.as_deref().map(key_of);
        let own = scenario.groups.iter().find(|group| Some(group.name.as_str()) == own_key);

        if let Some(group) = own {
            row.set(Field::People, format::count(group.count));
            row.set(Field::Pays, self.payments(group));
            row.set(Field::Aims, Aims::of_ideal(&group.ideal).map_or(SEE_DETAILS, |it| it.words));
        }

        let is_group = listed.is_group();
        match scenario.bodies.iter().find(|body| body.name == key && !is_group) {
            Some(body) if !(own_key == Some(key) && self.only_asks(body)) => {
                self.read_seats(&mut row, body);
                self.read_manner(&mut row);
                row.set(Field::MayApprove, self.limit(&listed.path));
                if self.only_fills_seats(body) {
                    row.set(Field::Decides, Manner::NoVote.to_string());
                }
            }
            _ => row.set(Field::Decides, self.describe_seats_of(key)),
        }
        row
    }

    /// Returns whether a body exists only to bring the requests of one group: its table has a
    /// single key, and no decision, body, team or change names the body.
    fn only_asks(&self, body: &Body) -> bool {
        let Side { scenario, authored, .. } = self.side;
        authored.entries_at(&join("bodies", &body.name)).len() == 1
            && body.groups.len() == 1
            && scenario.sources.iter().any(|it| scenario.bodies[it.body.idx()].name == body.name)
            && !self.is_named_in(body, &["decisions", "bodies", "cells", "changes"])
    }

    /// Returns whether a body exists only to elect others, or to supply their members: it neither
    /// meets nor has money, and no decision, team or change names it.
    fn only_fills_seats(&self, body: &Body) -> bool {
        let Side { scenario, authored, .. } = self.side;
        let Some(table) = authored.at(&join("bodies", &body.name)) else { return false };
        let has_only_seats =
            table.entries().iter().all(|(key, _)| ["kind", "among", "elected"].contains(&&**key));
        let is_filled_by_it = |other: &Body| {
            let electorate = other.elected.iter().map(|election| &election.by);
            let mut sources = other.eligibility.among.iter().chain(electorate);
            sources.any(|id| scenario.bodies[id.idx()].name == body.name)
        };

        has_only_seats
            && scenario.bodies.iter().any(is_filled_by_it)
            && !self.is_named_in(body, &["decisions", "cells", "changes"])
    }

    fn describe_seats_of(&self, group: &str) -> String {
        let scenario = &self.side.scenario;
        let has_it = |body: &&Body| groups_of(scenario, body).any(|it| it.name == group);
        let bodies = scenario.bodies.iter().filter(has_it).filter(|body| !self.only_asks(body));
        let names: Vec<String> = bodies.map(|body| self.name_of_key(&body.name)).collect();
        if names.is_empty() {
            Manner::NoVote.to_string()
        } else {
            format!("{SITS_AS}{}", list(&names))
        }
    }

    fn payments(&self, group: &Group) -> String {
        let is_uniform = group.pledge.moments().1 <= 0.0
            && group.members.iter().all(|member| member.pledge.is_none());
        if !is_uniform {
            return SEE_DETAILS.to_owned();
        }

        let each = pledged(group) / f64::from(group.count.max(1));
        let pledge = match group.tranches {
            // In the earlier form, "once" states the total alone.
            Some(tranches) if tranches.count > 1 && self.earlier.is_none() => {
                let amount = in_hundredths(each / f64::from(tranches.count));
                let every = self.text(&format!("{}.tranches.every", self.group_path(group)));
                let every = every.map_or_else(|| tranches.every.to_string(), str::to_owned);
                Pledge { part: Sum { amount, every: Some(every) }, n_parts: tranches.count.into() }
            }
            _ => Pledge::at_once(in_hundredths(each)),
        };

        let dues = self.value(&format!("{}.dues", self.group_path(group)));
        let payments = Payments {
            pledge: (each > 0.0).then_some(pledge),
            dues: dues.and_then(|it| self.sum(it)),
        };
        payments.in_words(self.tables.currency()).unwrap_or_else(|| SEE_DETAILS.to_owned())
    }

    fn limit(&self, path: &str) -> String {
        let Some(limit) = self.value(&format!("{path}.limit")) else { return String::new() };
        let request = money_at(limit, "request").map(|amount| Sum { amount, every: None });

        let sums: Vec<Sum> = request.into_iter().chain(self.sum(limit)).collect();
        if sums.is_empty() {
            return SEE_DETAILS.to_owned();
        }
        limits_in_words(&sums, self.tables.currency())
    }

    fn read_seats(&self, row: &mut Row, body: &Body) {
        let scenario = &self.side.scenario;
        let others = groups_of(scenario, body).filter_map(|group| self.row_of_group(&group.name));
        let others = others.filter(|other| other.path != row.path);
        let mut sources: Vec<String> = others.map(|other| other.name().to_owned()).collect();
        if !body.eligibility.among.is_empty() {
            sources = body.eligibility.among.iter().map(|id| self.name_of_body(*id)).collect();
        }

        if row.group.is_none() {
            row.set(Field::People, format::count(body.seats(&scenario.groups)));
            row.set(Field::From, list(&sources));
        } else if !sources.is_empty() {
            row.set(Field::From, format!("{ALSO}{}", list(&sources)));
        }

        if let Some(election) = &body.elected {
            let length = self.text(&row.at("elected.term")).unwrap_or_default().to_owned();
            let most = self.text(&row.at("elected.terms")).and_then(|it| it.parse().ok());
            row.set(Field::People, format::count(election.seats));
            row.set(Field::By, self.name_of_body(election.by));
            row.set(Field::Term, Term { length, most }.to_string());
        }
    }

    /// Fills a body's row with when the body decides, its quorum, its proxies and its attendance or
    /// turnout.
    fn read_manner(&self, row: &mut Row) {
        let votes = votes_of(&self.side.authored, row.key());
        let is_by_ballot = votes.iter().all(|vote| vote.has("period"));
        let meets = self.side.authored.at(&row.at("meets"));

        let (manner, quorum, taking_part) = match (votes.first(), meets) {
            (Some(vote), _) if is_by_ballot => {
                let length = vote.child("period").map_or("", Tree::plain).to_owned();
                let turnout = Tables::turnout_key(row, self.tables.voters_of(row));
                (Manner::Ballot(length), vote.child("quorum"), turnout)
            }
            (_, Some(meets)) => {
                let attendance = row.at("meets.attendance");
                (Manner::Meets(meetings(meets)), meets.child("quorum"), Some(attendance))
            }
            _ => (Manner::AnyDay, None, None),
        };
        row.set(Field::Decides, manner.to_string());
        row.set(Field::Quorum, quorum.map(describe_quorum).unwrap_or_default());

        let counts_proxies = meets.and_then(|it| it.text_at("proxies"));
        if counts_proxies == Some("count") || votes.iter().any(|it| it.has("delegation")) {
            row.set(Field::Proxies, PROXIES);
        }

        // A default in the cell would be written back, and then no longer follow the body's size.
        if let Some(path) = taking_part
            && let Some(share) = self.side.authored.text_at(&path).and_then(number)
        {
            let guess = if is_known(&self.side.authored, &path) { "" } else { GUESS };
            let percent = format!("{}%", format::plain(100.0 * share, 2));
            row.set(Field::TakePart, format!("{guess}{}", share_in_words(&percent)));
        }
    }

    fn kind(&self, key: &str, rows: &[authority::Row]) -> Option<Kind> {
        let scenario = &self.side.scenario;
        let at = scenario.kinds.iter().position(|kind| kind.name == key)?;
        let mut kind = Kind { row: Row::new(kind_path(key), None), ..Kind::default() };
        kind.row.set(Field::Decision, self.name_of_kind(at));

        let is_own = |source: &&Source| source.kind.idx() == at && !source.is_attack();
        let sources: Vec<&Source> = scenario.sources.iter().filter(is_own).collect();
        let mut askers: Vec<BodyId> =
            sources.iter().filter(|it| !it.is_notional).map(|it| it.body).collect();
        if askers.is_empty() && scenario.kinds[at].rights.key().is_some() {
            askers.clone_from(&scenario.kinds[at].admission.brought_by);
        }
        let askers = askers.iter().map(|id| self.name_of_body(*id));
        kind.row.set(Field::AskedBy, list(&distinct(askers)));
        self.read_requests(&mut kind, &sources);

        let limits = rows.iter().filter(|row| row.kind == key).skip(1).map(|row| row.band.above);
        let band = |above| Band { above, ..Band::default() };
        kind.bands = [None].into_iter().chain(limits).map(band).collect();

        let route = route_of(&self.side.authored, &kind.row.path);
        for (stage, body) in route.iter().zip(columns_of(route)) {
            let Some(column) = body.and_then(|body| column_name(&self.tables, body)) else {
                continue;
            };
            for at in 0..kind.bands.len() {
                if Costs::of_stage(stage).contains(kind.cost_in(at)) {
                    kind.bands[at].cells.insert(column.to_owned(), Word::of_stage(stage));
                }
            }
        }
        Some(kind)
    }

    fn name_of_kind(&self, at: usize) -> String {
        let scenario = &self.side.scenario;
        let kinds = &scenario.kinds;
        let name = capital(&scenario.called(&kinds[at].name));
        let alike =
            kinds[..=at].iter().filter(|it| is_same_name(&scenario.called(&it.name), &name));
        numbered(&name, alike.count())
    }

    /// Fills in a kind of decision's streams, requests a year and median cost from its `sources`,
    /// ignoring motions. A count under the scenario's `facts` replaces the estimate of requests.
    /// Differing medians are shown as "see Details".
    fn read_requests(&self, kind: &mut Kind, sources: &[&Source]) {
        let requests: Vec<&Source> = sources.iter().copied().filter(|it| !it.is_motion).collect();
        if requests.is_empty() {
            return;
        }
        kind.streams = requests.iter().map(|source| self.stream(source)).collect();

        let facts = self.side.scenario.facts.iter().find(|(key, _)| key == kind.row.key());
        let yearly = match facts {
            _ if requests.iter().all(|source| source.list().is_some()) => {
                let n: f64 = requests.iter().map(|source| source.per_year()).sum();
                format!("{}{FROM_TABLE}", format::trimmed(n, 1))
            }
            Some((_, facts)) => {
                let guess = if facts.decided_is_guess { GUESS } else { "" };
                let n = 365.0 * f64::from(facts.decided) / facts.over.in_days();
                format!("{guess}{}", format::trimmed(n, 1))
            }
            None => {
                let n: f64 = kind.streams.iter().map(|stream| stream.requests_a_year).sum();
                format!("{GUESS}{}", format::trimmed(n, usize::from(n < 3.0)))
            }
        };
        kind.row.set(Field::AYear, yearly);

        // A cost stays in its cell while the organisation has no money to pay it yet.
        let awaits_money = |source: &Source| {
            let stream = join("proposals", &source.name);
            source.cost.median() > 0.0
                && !self.side.authored.has(&format!("{stream}.pays"))
                && self.side.scenario.kinds[source.kind.idx()].moves_money
        };
        let paying = requests.iter().filter(|it| it.pays != Pays::Nothing || awaits_money(it));
        let costs = match median_of_lists(paying.clone().copied()) {
            Some(median) => vec![in_hundredths(median)],
            None => distinct(paying.map(|source| in_hundredths(source.cost.median()))),
        };
        match costs[..] {
            [] => {}
            [only] => kind.row.set(Field::Typically, exact_money(self.tables.currency(), only)),
            _ => kind.row.set(Field::Typically, SEE_DETAILS),
        }
    }

    fn stream(&self, source: &Source) -> Stream {
        let path = match source.cell() {
            Some(cell) if !self.side.authored.has(&join("proposals", &source.name)) => {
                join("cells", &self.side.scenario.cells[cell.idx()].name) + ".work"
            }
            _ => join("proposals", &source.name),
        };

        let has_rate = source.dates == RequestDates::Rate;
        Stream { path, has_rate, requests_a_year: source.per_year() }
    }
}

/// Returns the name of the `n`th row that would have the same `name`.
fn numbered(name: &str, n: usize) -> String {
    if n > 1 { format!("{name} ({n})") } else { name.to_owned() }
}

fn meetings(meets: &Tree) -> Meetings {
    let text = |path| meets.text_at(path).map(str::to_owned);
    let callers = meets.at("special.share").map(as_share).or(text("special.members"));
    Meetings {
        every: text("every"),
        months: meets.elements_at("months").iter().map(|it| it.plain().to_owned()).collect(),
        when_called: meets.has("special"),
        called_by: callers.and_then(|callers| Quorum::read(&callers)),
        notice: text("notice"),
    }
}

/// Formats the quorum of a meeting or a ballot for a table cell: empty if there is none, and "see
/// Details" if a cell cannot express it.
fn describe_quorum(quorum: &Tree) -> String {
    let text = match quorum.entries() {
        [] if quorum.plain() == "none" => return String::new(),
        [] => as_share(quorum),
        [(key, share)] if key == "share" || key == "participation" => as_share(share),
        [(key, n)] if key == "members" || key == "participation_weight" => n.plain().to_owned(),
        _ => return SEE_DETAILS.to_owned(),
    };
    match Quorum::read(&text) {
        Some(_) => spelled(Field::Quorum, &text, "").unwrap_or(text),
        None => SEE_DETAILS.to_owned(),
    }
}

/// Returns the text of a share, with `1` written as `100%` so that it is not read as one person.
fn as_share(share: &Tree) -> String {
    if share.plain() == "1" { "100%" } else { share.plain() }.to_owned()
}
