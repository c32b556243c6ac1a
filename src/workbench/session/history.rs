//! What a user has put into a session, and its other states for Undo and Redo.
//!
//! Each edit is one step. Only a *gesture*, such as dragging a slider or typing in the text, joins
//! the edits that it sends.

use super::{FromForm, NamedProposal, Session, Settings, Unwritten};
use crate::edit::Tree;
use crate::rejection::Rejection;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// The most bytes of scenario text that the undo history keeps.
const MAX_HISTORY_BYTES: usize = 16_000_000;

/// The steps that are kept whatever their size. A gesture joins the last two.
const MIN_STEPS: usize = 2;

/// All that a user can edit in a session. One step of Undo restores it as a whole, and the server
/// writes it to disk after each edit.
#[derive(Clone, PartialEq, Deserialize, Serialize)]
pub struct SessionContent {
    /// The texts of the baseline and the draft, with their comments. The draft may be invalid.
    pub texts: [String; 2],
    /// The chosen events, with their values.
    pub events: Settings,
    /// The events that have a slide although they are not chosen.
    #[serde(default, skip_serializing_if = "Settings::is_empty")]
    pub slide_events: Settings,
    /// The what-ifs that the user has picked for the draft.
    #[serde(default, skip_serializing_if = "Settings::is_empty")]
    pub what_ifs: Settings,
    /// The amendments that are kept under a name.
    pub named: Vec<NamedProposal>,
    /// Set if the scenario was made from the answers on the start page.
    pub answers: Option<FromForm>,
    /// What the tables of the baseline and the draft show beyond their texts.
    #[serde(default, skip_serializing_if = "Unwritten::are_empty")]
    pub unwritten: [Unwritten; 2],
}

impl SessionContent {
    fn n_bytes(&self) -> usize {
        let of_amendments = self.named.iter().flat_map(|proposal| &proposal.texts);
        self.texts.iter().chain(of_amendments).map(String::len).sum()
    }
}

#[derive(Clone, Default)]
pub(super) struct History {
    /// The content before each step, the oldest first.
    done: VecDeque<SessionContent>,
    /// The content after each step that was taken back, the next for Redo last.
    undone: Vec<SessionContent>,
    /// The control that made the last edit, if one did.
    control: Option<Control>,
    /// The gesture that made the last step, if one did.
    gesture: Option<String>,
}

/// A field or a box of the page, which may be edited several times in a row.
#[derive(Clone)]
struct Control {
    key: String,
    /// The content before the first of those edits.
    before: SessionContent,
}

impl Session {
    /// Returns a copy of all that the user can edit.
    pub fn content(&self) -> SessionContent {
        SessionContent {
            texts: self.texts.clone(),
            events: self.events.clone(),
            slide_events: self.slide_events.clone(),
            what_ifs: self.what_ifs.clone(),
            named: self.named.clone(),
            answers: self.answers,
            unwritten: self.unwritten.clone(),
        }
    }

    /// Returns the content from before the latest consecutive edits of the control `key`, or the
    /// present content if the last edit was of no such control. An edit that starts from it leaves
    /// no trace of the values in between, such as a limit that moved along.
    pub(crate) fn before_edits_of(&self, key: Option<&str>) -> SessionContent {
        match &self.history.control {
            Some(control) if key == Some(&control.key) => {
                SessionContent { events: self.events.clone(), ..control.before.clone() }
            }
            _ => self.content(),
        }
    }

    /// Replaces the texts of the baseline and the draft as one step, and parses them again. Does
    /// nothing if they are unchanged. `key` names the control that makes the edit, if one does.
    pub fn change(&mut self, texts: [String; 2], key: Option<String>) {
        let mut content = SessionContent { texts, ..self.content() };
        let is_taken_back = content.texts[0] == content.texts[1] && self.texts[0] != self.texts[1];
        if is_taken_back {
            content.unwritten[1] = content.unwritten[0].clone();
        }
        self.change_content(content, key);
    }

    /// Replaces the whole content as one step. An edit that reverses those of the last control
    /// restores the earlier texts: with any comments that were removed, and without a default that
    /// was written out.
    pub(crate) fn change_content(&mut self, mut content: SessionContent, key: Option<String>) {
        let before = self.content();
        if content == before {
            return;
        }

        if let Some(control) = &self.history.control
            && self.reverses(control, &content.texts, key.as_deref())
        {
            content.texts.clone_from(&control.before.texts);
        }

        let origin = self.before_edits_of(key.as_deref());
        self.restore(content);
        self.record_step(before);
        self.history.control = key.map(|key| Control { key, before: origin });
    }

    /// Returns whether `texts`, which the control `key` has made, mean what the texts did before
    /// the edits of `control`.
    fn reverses(&self, control: &Control, texts: &[String; 2], key: Option<&str>) -> bool {
        let resolved =
            |text: &str| Some(self.load_side(text, None).ok()?.scenario.resolved.clone());
        let is_same = |(old, new): (&String, &String)| {
            Tree::parse("", old) == Tree::parse("", new)
                || key == Some(&control.key)
                    && resolved(new).is_some_and(|new| resolved(old) == Some(new))
        };
        control.before.texts.iter().zip(texts).all(is_same)
    }

    /// Replaces the draft with a text as the user has typed it. Typing is one gesture.
    pub(crate) fn type_draft(&mut self, text: String) {
        // A typed comment must stay, even if the rules are as before the last edit.
        self.history.control = None;
        self.change_in_gesture([self.texts[0].clone(), text], None, "typing".to_owned());
    }

    /// Does as [`Session::change`], but extends the last step if the same gesture made it.
    pub(crate) fn change_in_gesture(
        &mut self,
        texts: [String; 2],
        key: Option<String>,
        gesture: String,
    ) {
        if texts == self.texts {
            return;
        }

        let is_continued = self.history.gesture.as_ref() == Some(&gesture);
        self.change(texts, key);
        if is_continued {
            self.history.done.pop_back();
        }

        // A gesture that ends where it began is no step.
        if self.history.done.back() == Some(&self.content()) {
            self.history.done.pop_back();
        } else {
            self.history.gesture = Some(gesture);
        }
    }

    /// Makes the next edit begin anew, whichever control or gesture makes it.
    pub(super) fn end_edit(&mut self) {
        self.history.control = None;
        self.history.gesture = None;
    }

    /// Returns the value at `path` in the most recent draft of the undo history that has one.
    pub fn earlier_value(&self, path: &str) -> Option<Tree> {
        let mut earlier = self.history.done.iter().rev();
        earlier.find_map(|content| Tree::parse("", &content.texts[1]).ok()?.at(path).cloned())
    }

    /// Continues a meeting that was stored. This is no step of Undo, which would throw the whole
    /// meeting away.
    pub fn continue_with(&mut self, content: SessionContent, lever: Option<String>) {
        self.history = History::default();
        self.lever = lever;
        self.restore(content);
    }

    /// Returns whether there is an edit to take back.
    pub fn can_undo(&self) -> bool {
        !self.history.done.is_empty()
    }

    /// Returns whether there is an edit that was taken back, and no edit since.
    pub fn can_redo(&self) -> bool {
        !self.history.undone.is_empty()
    }

    /// Takes back the last edit, if there is one.
    pub fn undo(&mut self) {
        if let Some(content) = self.history.done.pop_back() {
            self.history.undone.push(self.content());
            self.restore(content);
        }
    }

    /// Repeats the edit that was last taken back, if there is one.
    pub fn redo(&mut self) {
        if let Some(content) = self.history.undone.pop() {
            self.history.done.push_back(self.content());
            self.restore(content);
        }
    }

    /// Runs `work` so that all its changes form one undo step. If `work` fails, takes them back.
    pub fn as_one_step<T>(
        &mut self,
        work: impl FnOnce(&mut Session) -> Result<T, Rejection>,
    ) -> Result<T, Rejection> {
        let before = self.content();
        let history = self.history.clone();
        let outcome = work(self);

        self.history = history;
        if outcome.is_ok() {
            self.record_step(before);
        } else if before != self.content() {
            self.restore(before);
        }
        outcome
    }

    /// Makes the changes since `before` a step of Undo, if there are any.
    pub(super) fn record_step(&mut self, before: SessionContent) {
        if before == self.content() {
            return;
        }
        self.end_edit();

        let History { done, undone, .. } = &mut self.history;
        undone.clear();
        done.push_back(before);
        while done.len() > MIN_STEPS
            && done.iter().map(SessionContent::n_bytes).sum::<usize>() > MAX_HISTORY_BYTES
        {
            done.pop_front();
        }
    }

    fn restore(&mut self, content: SessionContent) {
        SessionContent {
            texts: self.texts,
            events: self.events,
            slide_events: self.slide_events,
            what_ifs: self.what_ifs,
            named: self.named,
            answers: self.answers,
            unwritten: self.unwritten,
        } = content;
        self.end_edit();
        self.load();
    }
}
