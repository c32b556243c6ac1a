//! The lines for the topics that differ. Owners with the same change share a line.

use super::marked_cells;
use crate::report::form::{FormLine, Subject};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::text::capital;
use folkmoot_explain::authority::plain::{Owner, Topic};
use folkmoot_explain::authority::{AuthorityTable, Row};

pub(super) const NO_SUCH_RULE: &str = "No such rule.";

/// How a topic differs, whoever owns it.
#[derive(PartialEq)]
struct Difference {
    aspect: &'static str,
    /// By rule set, the sentences to show.
    sides: Vec<Vec<String>>,
    is_counted: bool,
}

/// Returns a line for each topic that differs between the rule sets and whose owner `is_wanted`.
/// `topics` holds the topics of each rule set.
pub(super) fn lines(
    topics: &[Vec<Topic>],
    table: &AuthorityTable,
    is_wanted: &dyn Fn(&Owner) -> bool,
) -> Vec<FormLine> {
    let mut seen = Vec::new();
    let mut shared: Vec<(Difference, Vec<&Topic>)> = Vec::new();
    for topic in topics.iter().flatten() {
        let key = (&topic.owner, topic.aspect);
        if !is_wanted(&topic.owner) || seen.contains(&key) {
            continue;
        }
        seen.push(key);

        let Some(difference) = compare(topics, topic) else { continue };
        match shared.iter_mut().find(|(known, _)| *known == difference) {
            Some((_, alike)) => alike.push(topic),
            None => shared.push((difference, vec![topic])),
        }
    }
    shared.iter().map(|(difference, alike)| line(difference, alike, table)).collect()
}

/// Compares a topic between the rule sets; `None` if there are several, and they agree.
fn compare(topics: &[Vec<Topic>], topic: &Topic) -> Option<Difference> {
    let is_same = |it: &&Topic| it.owner == topic.owner && it.aspect == topic.aspect;
    let versions: Vec<Option<&Topic>> = topics.iter().map(|it| it.iter().find(is_same)).collect();
    let is_shared = |sentence: &String| {
        versions.iter().all(|it| it.is_some_and(|it| it.sentences.contains(sentence)))
    };
    let is_compared = topics.len() > 1;
    if is_compared && versions.iter().flatten().flat_map(|it| &it.sentences).all(is_shared) {
        return None;
    }

    let mut sides = Vec::new();
    for version in &versions {
        let mut sentences = version.map_or_else(Vec::new, |it| it.sentences.clone());
        let otherwise = match version {
            None => describe_absence(topic),
            Some(own) if sentences.is_empty() => own.otherwise,
            Some(_) => NO_SUCH_RULE,
        };
        sentences.retain(|it| topic.is_indivisible || !is_compared || !is_shared(it));
        if sentences.is_empty() {
            sentences.push(otherwise.to_owned());
        }
        sides.push(sentences);
    }

    let terms = versions.iter().map(|it| it.map_or(&[][..], |it| &it.counted_terms));
    Some(Difference {
        aspect: topic.aspect,
        sides,
        is_counted: !is_compared || distinct(terms).len() > 1,
    })
}

fn describe_absence(topic: &Topic) -> &'static str {
    match topic.owner {
        Owner::Group(_) => "There is no such group.",
        Owner::Body(_) => "There is no such body.",
        Owner::Kind(_) => "There is no such decision.",
        Owner::Stream(_) => "There are no such requests.",
        Owner::Change(_) => "This does not happen.",
        Owner::Attack => "Nobody attacks.",
        Owner::Exit | Owner::Organisation => topic.otherwise,
    }
}

fn line(difference: &Difference, topics: &[&Topic], table: &AuthorityTable) -> FormLine {
    let names = list(&distinct(topics.iter().map(|it| it.name.clone())));
    let label = capital(format!("{} {names}", difference.aspect).trim());

    let mut line = FormLine::new("clause", label, marked_cells(&difference.sides));
    line.about = topics.iter().map(|topic| Subject::Clause(key(topic))).collect();
    let rows = table.rows.iter().filter(|row| topics.iter().any(|it| concerns(it, row)));
    line.about.extend(rows.map(Subject::of_row));

    // An attack is no clause of the rules, and has its own figure below.
    if !difference.is_counted && topics[0].owner != Owner::Attack {
        line.note = "not counted in the next section".to_owned();
    }
    line
}

/// Returns the name that identifies a topic: `bodies.board.meetings`.
fn key(topic: &Topic) -> String {
    let aspect =
        if topic.aspect.is_empty() { "members".to_owned() } else { topic.aspect.replace(' ', "_") };
    match &topic.owner {
        Owner::Group(name) => format!("people.{name}.{aspect}"),
        Owner::Body(name) => format!("bodies.{name}.{aspect}"),
        Owner::Kind(name) => format!("decisions.{name}.{aspect}"),
        Owner::Stream(name) => format!("proposals.{name}.{aspect}"),
        Owner::Change(name) => format!("changes.{name}"),
        Owner::Exit => "exit".to_owned(),
        Owner::Attack | Owner::Organisation => aspect,
    }
}

fn concerns(topic: &Topic, row: &Row) -> bool {
    if topic.account.as_ref().is_some_and(|account| row.changed_accounts.contains(account)) {
        return true;
    }

    match &topic.owner {
        Owner::Body(name) => row.bodies.contains(name),
        Owner::Kind(name) => row.kind == *name,
        _ => false,
    }
}
