//! A meeting as one value: the data of a saved page, a link, the autosave and the message to a worker.
//!
//! # Why
//! It is made to be sent to others. So it holds no comment, and nothing that was removed or replaced.

use crate::edit::{Tree, differences, without_comments};
use crate::rejection::Rejection;
use crate::session::{NamedProposal, Session, Settings, Side};
use crate::start::{Answers, scenario_text};
use folkmoot_model::scenario::{Problems, portable};
use folkmoot_study::runs::MODEL_VERSION;
use serde::{Deserialize, Serialize};

const FORMAT: u32 = 1;

#[derive(Clone, Deserialize, Serialize)]
pub struct Setup {
    /// The baseline and the draft, which need no other file.
    pub texts: [String; 2],
    pub events: Settings,
    pub named: Vec<NamedProposal>,
    answers: Option<Answers>,
    /// The pages of 0.2.0 have neither.
    format: Option<u32>,
    model_version: Option<String>,
}

impl Setup {
    /// Takes the present rules, the draft, and the name and the whole text of each kept proposal.
    pub fn new(texts: [&str; 2], named: Vec<(String, String)>) -> Setup {
        let texts = texts.map(without_comments);
        let kept = |(name, text): (String, String)| NamedProposal {
            name,
            texts: [texts[0].clone(), without_comments(&text)],
        };
        Setup {
            named: named.into_iter().map(kept).collect(),
            texts,
            events: Settings::new(),
            answers: None,
            format: Some(FORMAT),
            model_version: Some(MODEL_VERSION.to_owned()),
        }
    }

    /// Leaves out the kept proposals that no longer apply, and answers that the map has corrected.
    pub fn of(session: &Session) -> Result<Setup, Rejection> {
        let text = |side: &Side| portable(&side.text, &side.scenario.resolved);
        let [baseline, draft] = &session.valid_pair()?.sides;
        let named = session
            .named
            .iter()
            .filter_map(|it| Some((it.name.clone(), text(&session.named_sides(it)?[1]))));
        let still_hold = |answers: &Answers| {
            let described =
                scenario_text(answers).ok().and_then(|text| Tree::parse("", &text).ok());
            described.is_some_and(|it| {
                differences(&it, &baseline.authored).iter().all(|it| it.old.is_none())
            })
        };
        Ok(Setup {
            events: session.events.clone(),
            answers: session.answers.clone().filter(still_hold),
            ..Setup::new([&text(baseline), &text(draft)], named.collect())
        })
    }

    /// Refuses the format of a later version, and otherwise returns what a reader should know.
    pub fn notice(&self) -> Result<String, Rejection> {
        if let Some(format) = self.format.filter(|format| *format > FORMAT) {
            return Err(Rejection::invalid(format!(
                "Expected a meeting of format {FORMAT}, found format {format}. Open it with a newer Folkmoot."
            )));
        }
        Ok(if self.model_version.as_deref() == Some(MODEL_VERSION) {
            String::new()
        } else {
            format!(
                "This meeting was saved with another model than {MODEL_VERSION}, so its figures may differ."
            )
        })
    }

    /// Opens it without a file.
    pub(crate) fn session(&self, name: &str, revision: u64) -> Result<Session, Rejection> {
        let mut session = Session::of_texts(name, self.texts.clone(), revision);
        self.put_into(&mut session)?;
        Ok(session)
    }

    /// Gives a session these texts, proposals and events.
    pub(crate) fn put_into(&self, session: &mut Session) -> Result<(), Rejection> {
        self.notice()?;
        // A session would put the draft in the place of an invalid baseline.
        session.load_side(&self.texts[0], None)?;
        session.change(self.texts.clone(), None);
        if !session.errors.is_empty() {
            return Err(Problems(session.errors.clone()).into());
        }
        (session.named, session.answers) = (self.named.clone(), self.answers.clone());
        session.set_events(self.events.clone())?;
        // A page of 0.2.0 always showed its rules with their attack.
        if self.format.is_none()
            && session.valid_pair()?.sides[0].resolved.at("adversary").is_some()
        {
            session.show_assumed_attack(true);
        }
        Ok(())
    }
}
