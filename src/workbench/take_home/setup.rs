//! A meeting as one value, which serves as the data of a saved page, a link, the autosave and the
//! message to a worker.
//!
//! # Why
//! A setup needs no other file, and has no undo history. It keeps the user's comments and names, so
//! a page and a link hold the copy that `for_others` makes.

use super::former_rates;
use super::members::{with_lists, without_lists};
use crate::editor::MAX_NAMED_PROPOSALS;
use crate::rejection::Rejection;
use crate::session::{FromForm, NamedProposal, Session, SessionContent, Settings, Side, Unwritten};
use folkmoot_base::format::list;
use folkmoot_base::text::visible;
use folkmoot_engine::scenario::{Problems, former_defaults, portable};
use folkmoot_runs::MODEL_VERSION;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The version number of the meeting format in which each scenario text is complete. Requests and
/// links use it.
const PLAIN_FORMAT: u32 = 1;

/// The version number of the meeting format that stores each inline list of members only once.
/// Saved pages and the browser's storage use it.
const PACKED_FORMAT: u32 = 2;

/// What a saved meeting or a link stores: the rule sets and the user's choices.
#[derive(Clone, Deserialize, Serialize)]
#[serde(from = "Stored")]
pub struct Setup {
    /// The scenario texts of the baseline and the draft, which need no other file.
    pub texts: [String; 2],
    /// The chosen events, with their values.
    pub events: Settings,
    /// The events that have a slide although they are not chosen. A page or a link has none.
    #[serde(skip_serializing_if = "Settings::is_empty")]
    pub(super) slide_events: Settings,
    /// The what-ifs that the user has picked for the draft.
    #[serde(skip_serializing_if = "Settings::is_empty")]
    pub(super) what_ifs: Settings,
    /// The amendments that are kept under a name.
    pub named: Vec<NamedProposal>,
    /// The id of the rule whose values the lever table compares; `None` for the default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) lever: Option<String>,
    answers: Option<FromForm>,
    #[serde(skip_serializing_if = "Unwritten::are_empty")]
    pub(super) unwritten: [Unwritten; 2],
    /// The version of the storage format. Pages of 0.2.0 lack both this and `model_version`.
    format: Option<u32>,
    model_version: Option<String>,
    /// Whether the rates of an earlier model have been rescaled, which must happen only once.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_rescaled_rates: bool,
}

/// A serialised meeting, in either the plain or the packed format.
#[derive(Deserialize, Serialize)]
struct Stored {
    texts: [String; 2],
    /// The lists of members as TOML, to which the packed scenario texts refer by index.
    #[serde(default)]
    tables: Vec<String>,
    events: Settings,
    #[serde(default, skip_serializing_if = "Settings::is_empty")]
    slide_events: Settings,
    #[serde(default, skip_serializing_if = "Settings::is_empty")]
    what_ifs: Settings,
    named: Vec<StoredProposal>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    lever: Option<String>,
    answers: Option<FromForm>,
    #[serde(default, skip_serializing_if = "Unwritten::are_empty")]
    unwritten: [Unwritten; 2],
    format: Option<u32>,
    model_version: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_rescaled_rates: bool,
}

#[derive(Deserialize, Serialize)]
#[serde(untagged)]
enum StoredProposal {
    Plain(NamedProposal),
    /// An amendment stored as its draft text alone. Its baseline is the meeting's baseline.
    Packed {
        name: String,
        #[serde(default, skip_serializing_if = "String::is_empty")]
        summary: String,
        text: String,
        #[serde(default, skip_serializing_if = "Settings::is_empty")]
        what_ifs: Settings,
    },
}

impl From<Stored> for Setup {
    fn from(stored: Stored) -> Setup {
        let Stored {
            texts,
            tables,
            events,
            slide_events,
            what_ifs,
            named,
            lever,
            answers,
            unwritten,
            format,
            model_version,
            has_rescaled_rates,
        } = stored;
        let is_packed = format == Some(PACKED_FORMAT);
        let counted_ideas = former_rates::applied_in(model_version.as_deref());
        let migrated = |text: String| {
            let text = former_defaults::in_scenario(&text, model_version.as_deref());
            if counted_ideas && !has_rescaled_rates {
                former_rates::in_scenario(text)
            } else {
                text
            }
        };
        let whole =
            |text: String| migrated(if is_packed { with_lists(&text, &tables) } else { text });
        let texts = texts.map(whole);

        let proposal = |stored| match stored {
            StoredProposal::Plain(proposal) => {
                NamedProposal { texts: proposal.texts.map(migrated), ..proposal }
            }
            StoredProposal::Packed { name, summary, text, what_ifs } => {
                NamedProposal { name, summary, texts: [texts[0].clone(), whole(text)], what_ifs }
            }
        };
        // One more than is allowed shows that there are too many.
        let named = named.into_iter().take(MAX_NAMED_PROPOSALS + 1).map(proposal).collect();
        let format = if is_packed { Some(PLAIN_FORMAT) } else { format };
        Setup {
            texts,
            events,
            slide_events,
            what_ifs,
            named,
            lever,
            answers,
            unwritten,
            format,
            model_version,
            has_rescaled_rates: counted_ideas,
        }
    }
}

impl Setup {
    /// Creates a meeting from the present rules, the draft, and the name and scenario text of each
    /// kept proposal.
    pub fn new(texts: [&str; 2], named: Vec<(String, String)>) -> Setup {
        let texts = texts.map(str::to_owned);
        let kept = |(name, text): (String, String)| NamedProposal {
            name,
            summary: String::new(),
            texts: [texts[0].clone(), text],
            what_ifs: Settings::new(),
        };
        Setup {
            named: named.into_iter().map(kept).collect(),
            texts,
            events: Settings::new(),
            slide_events: Settings::new(),
            what_ifs: Settings::new(),
            lever: None,
            answers: None,
            unwritten: Default::default(),
            format: Some(PLAIN_FORMAT),
            model_version: Some(MODEL_VERSION.to_owned()),
            has_rescaled_rates: false,
        }
    }

    /// Captures a session as a meeting. Leaves out the kept proposals that no longer apply.
    pub fn of(session: &Session) -> Result<Setup, Rejection> {
        let text = |side: &Side| portable(&side.text, &side.scenario.resolved);
        let [baseline, draft] = &session.valid_pair()?.sides;
        let named = session
            .named
            .iter()
            .filter_map(|it| Some((it.name.clone(), text(&session.named_sides(it).ok()?[1]))));

        let mut setup = Setup::new([&text(baseline), &text(draft)], named.collect());
        setup.events.clone_from(&session.events);
        setup.slide_events.clone_from(&session.slide_events);
        setup.what_ifs.clone_from(&session.what_ifs);
        setup.lever.clone_from(&session.lever);
        setup.answers = session.answers;
        setup.unwritten.clone_from(&session.unwritten);
        for proposal in &mut setup.named {
            if let Some(kept) = session.named.iter().find(|it| it.name == proposal.name) {
                proposal.summary.clone_from(&kept.summary);
                proposal.what_ifs.clone_from(&kept.what_ifs);
            }
        }
        Ok(setup)
    }

    /// Returns the meeting in which every event that has a slide is chosen.
    pub(super) fn with_all_events(self) -> Setup {
        let all = self.for_readers();
        Setup { events: all.slide_events, slide_events: Settings::new(), ..all }
    }

    /// Returns the meeting as its readers first see it. Its events have their slides, but are not
    /// chosen: all at once, they would be a disaster that nobody has discussed.
    pub(crate) fn for_readers(mut self) -> Setup {
        self.slide_events.append(&mut self.events);
        self
    }

    /// Serialises the meeting for a page or the browser's storage, with each inline list of members
    /// stored once.
    pub fn packed(&self) -> Value {
        let Setup {
            texts,
            events,
            slide_events,
            what_ifs,
            named,
            lever,
            answers,
            unwritten,
            format: _,
            model_version,
            has_rescaled_rates,
        } = self.clone();
        let mut tables = Vec::new();
        let texts = texts.map(|text| without_lists(&text, &mut tables));
        let packed =
            |NamedProposal { name, summary, texts: [_, text], what_ifs }| StoredProposal::Packed {
                name,
                summary,
                text: without_lists(&text, &mut tables),
                what_ifs,
            };
        let named = named.into_iter().map(packed).collect();
        json!(Stored {
            texts,
            tables,
            events,
            slide_events,
            what_ifs,
            named,
            lever,
            answers,
            unwritten,
            format: Some(PACKED_FORMAT),
            model_version,
            has_rescaled_rates
        })
    }

    /// Returns a notice if the meeting was saved with another or an unknown version of the model,
    /// and otherwise an empty text. Rejects a later format, and too many kept amendments.
    pub fn notice(&self) -> Result<String, Rejection> {
        if let Some(format) = self.format.filter(|format| *format > PACKED_FORMAT) {
            return Err(Rejection::invalid(format!(
                "Expected a meeting of format {PACKED_FORMAT}, found format {format}. Open it with a newer Folkmoot."
            )));
        }
        if self.named.len() > MAX_NAMED_PROPOSALS {
            return Err(Rejection::invalid(
                "Expected a meeting with up to three kept amendments, found more. Ask its sender for the file again.",
            ));
        }
        Ok(if self.model_version.as_deref() == Some(MODEL_VERSION) {
            String::new()
        } else {
            format!(
                "This meeting was saved with another model than {MODEL_VERSION}, so its figures may differ."
            )
        })
    }

    /// Opens this meeting as a session that has no file on disk.
    pub fn session(&self, name: &str, revision: u64) -> Result<Session, Rejection> {
        let mut session = Session::of_texts(name, self.texts.clone(), revision);
        self.put_into(&mut session)?;
        Ok(session)
    }

    /// Describes the events of this meeting that `session` has had to leave out; empty if there are
    /// none.
    pub(crate) fn describe_lost_events(&self, session: &Session) -> String {
        let lost = self.events.keys().filter(|id| !session.events.contains_key(*id));
        let lost: Vec<String> = lost.map(|id| format!("\u{2018}{}\u{2019}", visible(id))).collect();
        if lost.is_empty() {
            return String::new();
        }
        format!("It is opened without the event {}, which does not fit its rules.", list(&lost))
    }

    /// Loads this meeting's texts, amendments, answers, lever and events into a session, dropping
    /// events that do not fit. Fails if the baseline or the draft is invalid, or `notice` rejects
    /// the meeting. An invalid draft stays in the session.
    pub(crate) fn put_into(&self, session: &mut Session) -> Result<(), Rejection> {
        self.notice()?;
        // A session would put the draft in the place of an invalid baseline.
        session.load_side(&self.texts[0], None)?;
        let Setup {
            texts, events, slide_events, what_ifs, named, lever, answers, unwritten, ..
        } = self.clone();
        session.continue_with(
            SessionContent { texts, events, slide_events, what_ifs, named, answers, unwritten },
            lever,
        );
        if !session.errors.is_empty() {
            return Err(Problems(session.errors.clone()).into());
        }
        // A page of 0.2.0 always showed its rules with their attack.
        if self.format.is_none()
            && session.valid_pair()?.sides[0].resolved.at("adversary").is_some()
        {
            session.show_assumed_attack(true);
        }
        Ok(())
    }
}
