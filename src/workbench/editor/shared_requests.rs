//! Shares the listed or counted requests of a kind of decision out among its streams, such as its
//! teams.

use crate::edit::{Tree, apply, join, quoted, rewrite};
use crate::session::Side;
use folkmoot_base::format::plain;
use folkmoot_engine::scenario::{Problems, RequestDates, Scenario, Source};
use folkmoot_runs::command_line::Edit;
use folkmoot_scenario_file::file::requests::{Covers, RequestFile};
use serde::{Deserialize, Serialize};

/// Some requests with their period, as a stream states them.
#[derive(Deserialize)]
pub(super) struct Listing {
    pub requests: Vec<RequestFile>,
    #[serde(default)]
    pub years: Vec<i32>,
    pub covers: Option<Covers>,
}

impl Listing {
    /// Returns all requests of a kind, by date and sum; `None` unless its streams are lists of one
    /// period.
    pub(super) fn of_kind(side: &Side, kind: &str) -> Option<Listing> {
        let mut all: Option<Listing> = None;
        for source in streams(&side.scenario, kind) {
            source.list()?;
            let written = side.resolved.at(&path_of(side, source))?.inline();
            let own: Listing = written.parse::<toml::Value>().ok()?.try_into().ok()?;
            match &mut all {
                None => all = Some(own),
                Some(all) if all.years == own.years && all.covers == own.covers => {
                    all.requests.extend(own.requests);
                }
                Some(_) => return None,
            }
        }

        let mut all = all?;
        all.requests.sort_by_key(|it| (it.recorded(), it.cost(), it.asker, it.decided, it.outcome));
        Some(all)
    }
}

/// Returns the streams of honest requests of a kind of decision.
pub(super) fn streams<'s>(scenario: &'s Scenario, kind: &str) -> Vec<&'s Source> {
    let requests = scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion);
    requests.filter(|source| scenario.kinds[source.kind.idx()].name == kind).collect()
}

pub(super) fn path_of(side: &Side, source: &Source) -> String {
    let path = join("proposals", &source.name);
    if side.authored.at(&path).is_some() { path } else { join("cells", &source.name) + ".work" }
}

/// Returns the text of a side, given as the tree `bare`, with some requests dealt out to the
/// streams of a kind, in turn.
pub(super) fn with_listing(
    side: &Side,
    mut bare: Tree,
    kind: &str,
    listing: &Listing,
) -> Result<String, Problems> {
    let Listing { requests, years, covers } = listing;
    let streams = streams(&side.scenario, kind);
    let mut edits = Vec::new();
    for (at, source) in streams.iter().enumerate() {
        let path = path_of(side, source);
        let own: Vec<&RequestFile> = requests.iter().skip(at).step_by(streams.len()).collect();
        edits.push((format!("{path}.requests"), as_toml(&own)));
        edits.extend((!years.is_empty()).then(|| (format!("{path}.years"), as_toml(years))));
        edits.extend(covers.map(|it| (format!("{path}.covers"), quoted(&it.to_string()))));

        // An earlier list goes as a whole, which is far quicker than changing it row by row.
        for key in ["requests", "years", "covers", "anticipates"] {
            bare.put(&format!("{path}.{key}"), None);
        }
    }
    apply("", &rewrite("", &side.text, bare)?, &edits)
}

/// Returns the text of a side after an edit. Where the edit has added or removed a stream of a kind
/// with listed or counted requests, the same requests are shared out anew, so that none is lost or
/// doubled.
pub(crate) fn shared_anew(before: &Side, after: &Side) -> Result<String, Problems> {
    for kind in before.scenario.kinds.iter().map(|kind| kind.name.as_str()) {
        let n_streams = streams(&after.scenario, kind).len();
        if n_streams == 0 || n_streams == streams(&before.scenario, kind).len() {
            continue;
        }
        if let Some(listing) = Listing::of_kind(before, kind) {
            return with_listing(after, after.authored.clone(), kind, &listing);
        }
        if let Some((_, facts)) = after.scenario.facts.iter().find(|(own, _)| own == kind) {
            let per_day = f64::from(facts.decided) / facts.over.in_days();
            return apply("", &after.text, &rates_for(after, kind, per_day));
        }
    }
    Ok(after.text.clone())
}

/// Returns the edits that scale the streams of a kind to so many requests a day in all; none if
/// some come on fixed dates.
fn rates_for(side: &Side, kind: &str, per_day: f64) -> Vec<Edit> {
    let streams = streams(&side.scenario, kind);
    let factor = per_day / streams.iter().map(|source| source.per_day).sum::<f64>();
    if !factor.is_finite() || streams.iter().any(|source| source.dates != RequestDates::Rate) {
        return Vec::new();
    }

    let rate =
        |source: &Source| quoted(&format!("{} per year", plain(factor * source.per_year(), 2)));
    streams.iter().map(|source| (path_of(side, source) + ".arrivals", rate(source))).collect()
}

fn as_toml<T: Serialize>(values: &[T]) -> String {
    let mut text = String::new();
    values
        .serialize(toml::ser::ValueSerializer::new(&mut text))
        .expect("requests and years have a form in the file format");
    text
}
