//! The keys that tell whether something made earlier is still about the open meeting.
//!
//! A key is a hash of *all* inputs. Each job, stored figure and download carries the key that it
//! was made under, and is shown only while that is among the session's keys.

use crate::rejection::Rejection;
use crate::session::Session;
use folkmoot_runs::sha256;
use serde::Serialize;
use serde_json::{Value, json};

/// A key for each thing that is made from a session. No two of them are ever equal.
#[derive(Clone, Serialize)]
pub struct Keys {
    /// The key of a search for attacks or tactics, which is about the draft alone.
    pub search: String,
    /// The key of the brief: the present rules, and the draft with its name and summary.
    pub brief: String,
    /// The key of the amendments side by side: the present rules and every amendment.
    pub comparison: String,
    /// The key of the slides: those of `comparison`, and the events.
    pub deck: String,
    /// The key of the meeting view: those of `deck`, the draft, the lever and the chosen events.
    pub view: String,
}

impl Keys {
    /// Computes the keys of a session, and fails if its draft is invalid.
    pub fn of(session: &Session) -> Result<Keys, Rejection> {
        let rules = session.valid_pair()?.scenarios();
        let [baseline, draft] = rules.map(|scenario| sha256(scenario.resolved.as_bytes()));

        let mut amendments = Vec::new();
        for kept in &session.named {
            if let Ok([_, side]) = session.named_sides(kept) {
                let rules = sha256(side.scenario.resolved.as_bytes());
                amendments.push((rules, kept.name.as_str(), kept.summary.as_str()));
            }
        }
        if draft != baseline && amendments.iter().all(|(rules, ..)| *rules != draft) {
            amendments.push((draft.clone(), "", ""));
        }
        let shown = amendments.iter().find(|(rules, ..)| *rules == draft);

        let key = |inputs: Value| sha256(inputs.to_string().as_bytes());
        let comparison = key(json!(["comparison", baseline, amendments]));
        let deck = key(json!(["deck", comparison, session.events_of_slides()]));
        Ok(Keys {
            search: key(json!(["search", draft])),
            brief: key(json!(["brief", baseline, draft, shown])),
            view: key(json!(["view", deck, draft, session.lever, session.events])),
            comparison,
            deck,
        })
    }
}
