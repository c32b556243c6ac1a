//! A change of the rules, and helpers shared by the modules that draft changes.

use folkmoot_base::rules::Flaw;
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{Body, InsidersFile, Kind, NONE, Scenario};
use folkmoot_explain::drafting;
use folkmoot_runs::variants::Variant;
use serde::Serialize;

/// A change of the rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Amendment {
    /// Description of the change for readers.
    pub words: String,
    /// Paths and values, as `--set` takes them.
    pub edits: Vec<(String, String)>,
    /// The words of each change that it combines; empty for a single change.
    #[serde(skip)]
    pub combined: Vec<String>,
}

impl Amendment {
    pub(crate) fn new(words: String, path: String, value: impl Into<String>) -> Amendment {
        Amendment::with_edits(words, vec![(path, value.into())])
    }

    pub(crate) fn with_edits(words: String, edits: Vec<(String, String)>) -> Amendment {
        Amendment { words, edits, combined: Vec::new() }
    }

    /// Applies the change and removes the adversary; `None` if the result is invalid. Drafting
    /// defects count as warnings, except for a seat that decides alone, which may be intended.
    pub(crate) fn apply_to_scenario(&self, scenario: &Scenario) -> Option<Variant> {
        let mut variant = Variant::new(
            scenario,
            &[&self.edits[..], &[("adversary".to_owned(), NONE.to_owned())]].concat(),
        )?;
        let defects = drafting::at_the_start(&variant.scenario);
        variant.n_warnings +=
            defects.iter().filter(|defect| defect.flaw != Flaw::DecisiveSeat).count();
        Some(variant)
    }

    /// Returns its changes in words, one by one.
    fn parts(&self) -> Vec<&str> {
        if self.combined.is_empty() {
            return vec![&self.words];
        }
        self.combined.iter().map(String::as_str).collect()
    }

    /// Returns the text of the scenario with this change. The adversary is removed if the scenario
    /// would otherwise be invalid.
    pub fn scenario_text(&self, scenario: &Scenario) -> Option<String> {
        let text = |words: String| toml::Value::from(words).to_string();
        let labels = [
            ("title".to_owned(), text("With the remedy".to_owned())),
            ("summary".to_owned(), text(format!("{}.", capital(&self.words)))),
            // The minutes are of the present rules.
            ("facts".to_owned(), "none".to_owned()),
        ];
        let titled = Amendment { edits: [&self.edits[..], &labels].concat(), ..self.clone() };
        let variant =
            Variant::new(scenario, &titled.edits).or_else(|| titled.apply_to_scenario(scenario));
        let amended = variant?.scenario;

        // The rule under study can no longer be removed if the change refers requests to it.
        let removals: Vec<_> =
            amended.without.iter().map(|path| (path.clone(), NONE.to_owned())).collect();
        if removals.is_empty() || Variant::new(&amended, &removals).is_some() {
            return Some(amended.resolved);
        }
        Some(Variant::new(&amended, &[("without".to_owned(), NONE.to_owned())])?.scenario.resolved)
    }

    /// Combines two changes; `None` if they edit the same rule.
    pub(crate) fn combine_with(&self, other: &Amendment) -> Option<Amendment> {
        let mut edits = [&self.edits[..], &other.edits].concat();
        edits.sort();
        let is_one_rule = edits.array_windows().any(|[one, next]| one.0 == next.0);
        if is_one_rule {
            return None;
        }

        Some(Amendment { edits, ..self.followed_by(other) })
    }

    /// Returns one change that has the clauses of this one, and then those of another.
    pub(crate) fn together_with(&self, other: &Amendment) -> Amendment {
        let words = format!("{}; {}", self.words, other.words);
        Amendment::with_edits(words, [&self.edits[..], &other.edits].concat())
    }

    /// Returns this change and then another, which may build on it.
    fn followed_by(&self, other: &Amendment) -> Amendment {
        let parts = [self.parts(), other.parts()].concat();
        let (last, earlier) = parts.split_last().expect("each change has a part");
        Amendment {
            words: format!("{}; and {last}", earlier.join("; ")),
            edits: [&self.edits[..], &other.edits].concat(),
            combined: parts.into_iter().map(str::to_owned).collect(),
        }
    }
}

/// Returns whether a body has no member but the insiders; one that a change or newcomers have yet
/// to fill has none.
pub(crate) fn is_held_by(scenario: &Scenario, body: &Body, ring: &InsidersFile) -> bool {
    let members = body.members(&scenario.groups);
    body.groups.iter().any(|group| scenario.groups[group.idx()].name == ring.group)
        && ring.seats >= members
        || ring.office.as_ref() == Some(&body.name) && ring.seats >= body.seats(&scenario.groups)
        || members == 0 && scenario.evolves()
}

/// Edits of a vote that need not be safeguards: their words, key and value.
pub(crate) const ALTERNATIVE_RULE_EDITS: [(&str, &str, &str); 4] = [
    ("a simple majority is enough", "majority", "\"half\""),
    (
        "passing requires three fifths of the votes for and against",
        "majority",
        "{ at_least = \"3/5\" }",
    ),
    (
        "passing requires three quarters of the votes for and against",
        "majority",
        "{ at_least = \"3/4\" }",
    ),
    ("there is no quorum", "quorum", NONE),
];

/// Returns the edits that move a limit wherever it stands in a route; moving it in one stage only
/// would open a gap.
pub(crate) fn moved_limit(kind: &Kind, limit: Money, new: Money) -> Vec<(String, String)> {
    let mut edits = Vec::new();
    for stage in &kind.route {
        let guards =
            [("cost_above", stage.guard.cost_above), ("cost_at_most", stage.guard.cost_at_most)];
        for (key, _) in guards.into_iter().filter(|(_, own)| *own == Some(limit)) {
            edits.push((
                format!("decisions.{}.route.{}.when.{key}", kind.name, stage.name),
                new.major().to_string(),
            ));
        }
    }
    edits
}
