//! The edits that the page can make.

use super::authority::{self, TableRequest};
use super::controls::{Scope, is_circumstance};
use super::parts::{self, PartKind};
use super::values::{check_sum, example, from_typed, mechanism, term_at};
use super::{Section, Selection, bodies, choices, levers, meeting};
use crate::edit::{Tree, adjoining_limit, apply, join, rewrite, route_path, stage_path};
use crate::rejection::Rejection;
use crate::roles::funders_step;
use crate::session::what_ifs::{self, usual_objections};
use crate::session::{Session, Settings, Side};
use folkmoot_engine::scenario::{MECHANISMS, Problems, quantity, split_path};
use folkmoot_runs::command_line::Edit;

/// The body of `POST /api/edit`.
#[derive(serde::Deserialize)]
#[serde(rename_all = "snake_case", tag = "op")]
pub enum Operation {
    /// Sets a key of the draft to what the user has typed; an empty value removes the key. A key
    /// that describes circumstances rather than rules changes in the baseline too, if that stays
    /// valid.
    Set {
        /// The dotted path of the key.
        path: String,
        /// The value as the user has typed it.
        value: String,
        /// The number of the drag of a slider that sends the value. One drag is one step of Undo.
        drag: Option<u64>,
    },
    /// Sets a key in both the baseline and the draft, to correct a fact. If the baseline has a
    /// value and the draft proposes another, the draft keeps its own. The edit is refused if either
    /// rule set would become invalid.
    SetFact {
        /// The dotted path of the key.
        path: String,
        /// The value as the user has typed it.
        value: String,
    },
    /// Adds a funder, body or team to both rule sets. `amount` is the pledge, which only a funder
    /// needs.
    AddPart {
        /// What is added.
        kind: PartKind,
        /// The name of the new part.
        name: String,
        /// The pledge as the user has typed it.
        #[serde(default)]
        amount: String,
    },
    /// Gives a funder, body or team another name.
    Rename {
        /// The dotted path of the part.
        path: String,
        /// The new name.
        name: String,
    },
    /// Removes a funder, body or team.
    RemovePart {
        /// The dotted path of the part.
        path: String,
    },
    /// Sets whether a group sits in a body, in both rule sets.
    Seat {
        /// The dotted path of the body.
        path: String,
        /// The group that takes or leaves its seats.
        group: String,
        /// Whether the group sits in the body afterwards.
        sits: bool,
    },
    /// Edits the tables "Who is there?" and "Who decides what?": in the draft if `is_proposed`, and
    /// otherwise in both rule sets. An edit of a circumstance, such as turnout, ignores
    /// `is_proposed`.
    Tables {
        /// Whether the edit changes the draft alone.
        #[serde(default)]
        is_proposed: bool,
        /// The change to the tables.
        #[serde(flatten)]
        edit: TableRequest,
    },
    /// Turns a what-if on with the values of its fields, or off if `values` is `None`.
    WhatIf {
        /// The id of the what-if.
        id: String,
        /// The value of each field.
        values: Option<Vec<String>>,
    },
    /// Shows the table that compares values of the rule `id`. If `value` is given, the draft takes
    /// that value; the value `present_rules` resets the whole draft to the baseline.
    Lever {
        /// The id of the lever.
        id: String,
        /// The value that the draft takes, if any.
        value: Option<String>,
    },
    /// Sets the assumption shown with the lever `id`, such as attendance, in both rule sets.
    Assume {
        /// The id of the lever.
        id: String,
        /// The value of the assumption.
        value: String,
    },
    /// Turns on the what-ifs in `settings`, and turns off all others. An amendment can displace
    /// another that conflicts with it.
    Settings {
        /// The what-ifs to turn on, with their values.
        settings: Settings,
    },
    /// Replaces the draft with the baseline plus these edits. With `keeps_draft`, adds the edits to
    /// the present draft instead.
    Try {
        /// The dotted paths, each with its new value.
        edits: Vec<Edit>,
        /// Whether the draft keeps its changes.
        #[serde(default)]
        keeps_draft: bool,
    },
    /// Keeps the draft's amendment under a name.
    KeepProposal {
        /// The name of the amendment.
        name: String,
        /// The user's description of the amendment.
        #[serde(default)]
        summary: String,
    },
    /// Makes a kept amendment the draft.
    RecallProposal {
        /// The name of the amendment.
        name: String,
    },
    /// Deletes a kept amendment.
    ForgetProposal {
        /// The name of the amendment.
        name: String,
    },
    /// Removes the slides of the events that are not chosen.
    ForgetSlideEvents,
    /// Gives a key of the draft the value written in the baseline, or removes the key if the
    /// baseline does not set it.
    Revert {
        /// The dotted path of the key.
        path: String,
    },
    /// Replaces the whole scenario text of the draft.
    Text {
        /// The new text.
        text: String,
    },
    /// Appends a stage with this mechanism to the draft's route for a kind of decision.
    AddStep {
        /// The kind of decision.
        kind: String,
        /// The name of the new stage's mechanism.
        mechanism: String,
    },
    /// Swaps the stages at `index` and `to` in the draft's route for a kind of decision.
    MoveStep {
        /// The kind of decision.
        kind: String,
        /// The stage's position in the route.
        index: usize,
        /// The position of the other stage.
        to: usize,
    },
    /// Removes a stage from the draft's route for a kind of decision.
    RemoveStep {
        /// The kind of decision.
        kind: String,
        /// The stage's position in the route.
        index: usize,
    },
    /// Takes back the last edit.
    Undo,
    /// Repeats the edit that was last taken back.
    Redo,
    /// Replaces the draft with the file on disk, and the baseline too if that equals the file as
    /// last read or written. Does nothing if the file cannot be read.
    Reload,
}

impl Operation {
    /// Carries the edit out on a session, and updates what the page has selected. Returns what the
    /// user should know of its effect; may be empty.
    pub fn apply(
        self,
        session: &mut Session,
        selection: &mut Selection,
    ) -> Result<String, Rejection> {
        let is_step_of_history = matches!(self, Operation::Undo | Operation::Redo);
        let chooses_events = matches!(self, Operation::WhatIf { .. } | Operation::Settings { .. });
        let earlier = session.pair.clone();
        let events = session.events.clone();

        let mut sentences = Vec::new();
        sentences.extend(self.notice(session));
        sentences.extend(self.carry_out(session, selection)?);
        if is_step_of_history {
            return Ok(String::new());
        }

        // Whoever edits the attack wants to see it.
        let [before, after] =
            [&earlier, &session.pair].map(|it| it.as_ref()?.sides[1].resolved.at("adversary"));
        if after != before {
            let has_attack = after.is_some();
            session.show_assumed_attack(has_attack);
        } else if let Some(earlier) = earlier.as_ref().filter(|_| !chooses_events) {
            sentences.extend(describe_lost_events(&earlier.sides[0], &events, &session.events));
        }
        Ok(sentences.join(" "))
    }

    /// Returns a notice that a kept amendment is replaced, or that the what-if "Funders only
    /// object" needs more objections than it did in version 0.2.0.
    fn notice(&self, session: &Session) -> Option<String> {
        if let Operation::KeepProposal { name, .. } = self {
            let earlier = session.named.iter().find(|it| it.name == name.trim())?;
            return Some(format!(
                "This replaces the earlier amendment \u{2018}{}\u{2019}. Undo restores it.",
                folkmoot_base::text::visible(&earlier.name)
            ));
        }

        let Operation::Settings { settings } = self else { return None };
        let scenario = &session.pair.as_ref()?.sides[0].scenario;
        let n_funders = funders_step(scenario)?.1.seats(&scenario.groups);
        (settings.contains_key("funders_only_object") && usual_objections(n_funders) > 1).then(||
            "\u{2018}Funders only object\u{2019} now needs two objections, where version 0.2.0 needed one. \
             Change that in the tables.".to_owned()
        )
    }

    /// Changes the session, and returns sentences on what has changed besides the edited value.
    fn carry_out(
        self,
        session: &mut Session,
        selection: &mut Selection,
    ) -> Result<Vec<String>, Rejection> {
        match self {
            Operation::Undo => session.undo(),
            Operation::Redo => session.redo(),
            Operation::Reload => session.reload(),
            Operation::Set { path, value, drag } => {
                let texts = session.with_same_what_ifs(set(session, &path, &value)?);
                match drag {
                    Some(drag) => session.change_in_gesture(texts, Some(path), drag.to_string()),
                    None => session.change(texts, Some(path)),
                }
            }
            Operation::SetFact { path, value } => set_fact(session, &path, &value)?,
            Operation::AddPart { kind, name, amount } => {
                return parts::add(session, kind, &name, &amount);
            }
            Operation::Rename { path, name } => parts::rename(session, &path, &name)?,
            Operation::RemovePart { path } => {
                parts::remove(session, &path)?;
                selection.part = None;
            }
            Operation::Seat { path, group, sits } => bodies::seat(session, &path, &group, sits)?,
            Operation::Tables { is_proposed, edit } => {
                return authority::apply(session, &edit, is_proposed);
            }
            Operation::WhatIf { id, values } => {
                session.pick(|it| choices::choose(it, &id, values))?
            }
            Operation::Lever { id, value } => {
                session.pick(|it| levers::choose(it, &id, value.as_deref()))?
            }
            Operation::Assume { id, value } => levers::assume(session, &id, &value)?,
            Operation::Settings { settings } => {
                session.pick(|it| choices::choose_all(it, &settings))?
            }
            Operation::Try { edits, keeps_draft } => {
                meeting::try_edits(session, usize::from(keeps_draft), &edits)?
            }
            Operation::KeepProposal { name, summary } => meeting::keep(session, &name, &summary)?,
            Operation::RecallProposal { name } => meeting::recall(session, &name)?,
            Operation::ForgetProposal { name } => meeting::forget(session, &name),
            Operation::ForgetSlideEvents => session.forget_slide_events(),
            Operation::Revert { path } => revert(session, &path)?,
            Operation::Text { text } => {
                // A text area reports every line ending as LF.
                let text = if session.file.text.contains("\r\n") {
                    text.replace("\r\n", "\n").replace('\n', "\r\n")
                } else {
                    text
                };
                session.type_draft(text);
            }
            Operation::AddStep { kind, mechanism } => {
                let name = add_stage(session, &kind, &mechanism)?;
                selection.section =
                    Some(Section { path: stage_path(&kind, &name), scope: Scope::All });
            }
            Operation::MoveStep { kind, index, to } => {
                change_route(session, &kind, index.max(to), |route| route.swap(index, to))?
            }
            Operation::RemoveStep { kind, index } => {
                change_route(session, &kind, index, |route| remove_stage(route, index))?
            }
        }
        Ok(Vec::new())
    }
}

/// Returns a sentence on each event that was chosen under the rules `side`, and no longer is.
fn describe_lost_events(side: &Side, before: &Settings, after: &Settings) -> Vec<String> {
    let lost = before.iter().filter(|(id, _)| !after.contains_key(*id));
    let clauses = lost.filter_map(|(id, values)| Some(what_ifs::find(id)?.clause?(side, values)));
    clauses.map(|clause| format!("The event that {clause} no longer fits the rules.")).collect()
}

/// Appends a stage with the mechanism `key` and example settings to the draft's route for `kind`,
/// and returns the stage's name.
fn add_stage(session: &mut Session, kind: &str, key: &str) -> Result<String, Rejection> {
    let term = mechanism(key).filter(|_| MECHANISMS.contains(&key));
    let term = term.ok_or_else(|| Rejection::invalid("There is no such kind of step."))?;
    let path = route_path(kind);
    let stage =
        format!("{{ {key} = {} }}", example(term, &path, &session.valid_pair()?.sides[1].scenario));
    let text = apply(&session.name(), &session.texts[1], &[(format!("{path}.+"), stage)])?;
    // An invalid stage would have no card on which to correct it.
    let tree = session.load_side(&text, None)?.authored.clone();
    session.change([session.texts[0].clone(), text], None);
    Ok(tree
        .at(&path)
        .and_then(Tree::elements)
        .and_then(|stages| stages.last()?.name())
        .unwrap_or(key)
        .to_owned())
}

/// Returns the texts of the baseline and the draft after a key of the draft is set, or removed if
/// `typed` is blank. A table that is switched on again gets its earlier settings, if any. A
/// circumstance, as opposed to a rule, also changes in the baseline if the baseline stays valid.
fn set(session: &Session, path: &str, typed: &str) -> Result<[String; 2], Rejection> {
    let draft = &session
        .pair
        .as_ref()
        .ok_or_else(|| Rejection::invalid("Correct the error in the file first."))?
        .sides[1];
    let term = term_at(path)
        .ok_or_else(|| Rejection::invalid(format!("A scenario has no key `{path}`.")))?;
    let value = from_typed(term, typed, &draft.scenario.currency);

    // Returning to the value of the file restores its spelling, such as `72 hours` for `3 days`.
    let saved = Tree::parse("", &session.file.text).ok();
    let is_same =
        |old: &&Tree| quantity(old.plain()).is_some_and(|old| quantity(&value) == Some(old));
    let mut known = saved.as_ref().and_then(|tree| tree.at(path)).filter(is_same).cloned();

    // A rule that is switched on again gets its earlier settings.
    if !term.settings.is_empty() && term.options.is_empty() && draft.authored.at(path).is_none() {
        known = session.earlier_value(path);
    }
    let value = (!typed.trim().is_empty()).then(|| known.map_or(value, |known| known.inline()));

    let edit =
        |text: &str| write_value(&session.name(), text, path, value.as_deref(), &draft.resolved);
    let [old_baseline, old_draft] = &session.before_edits_of(Some(path)).texts;
    let baseline = is_circumstance(path).then(|| edit(old_baseline).ok()).flatten();
    let baseline = baseline
        .filter(|text| session.load_side(text, None).is_ok())
        .unwrap_or_else(|| session.texts[0].clone());
    Ok([baseline, edit(old_draft)?])
}

/// Corrects a key in the baseline and the draft, or removes it if `typed` is blank. A side stays as
/// it is if it lacks the part that holds the key, already has the typed quantity, or departs from a
/// value that the baseline has. A changed attendance is also marked as known, unless `ranges` has
/// an entry for that path.
fn set_fact(session: &mut Session, path: &str, typed: &str) -> Result<(), Rejection> {
    let term = term_at(path)
        .ok_or_else(|| Rejection::invalid(format!("A scenario has no key `{path}`.")))?;
    let currency = &session.valid_pair()?.sides[1].scenario.currency;
    check_sum(term, typed, currency)?;
    let value = from_typed(term, typed, currency);
    let value = (!typed.trim().is_empty()).then_some(value.as_str());

    let part = split_path(path).take(2).fold(String::new(), |part, (_, word)| join(&part, word));
    let name = session.name();
    let key = Some(format!("fact {path}"));
    let fact = session
        .load_side(&session.before_edits_of(key.as_deref()).texts[0], None)?
        .resolved
        .at(path)
        .cloned();

    parts::correct_control(session, key, &format!("{}:", term.label), &|side| {
        let is_proposal = fact.is_some() && side.resolved.at(path) != fact.as_ref();
        // The value in force keeps its spelling, such as `1 month` for `30 days`.
        let in_force = side.resolved.at(path).and_then(|it| quantity(it.plain()));
        let is_in_force = in_force.is_some() && in_force == value.and_then(quantity);
        match side.resolved.at(&part).filter(|_| !is_proposal && !is_in_force) {
            Some(_) => {
                let text = write_value(&name, &side.text, path, value, &side.resolved)?;
                if path.ends_with(".meets.attendance") {
                    marked_as_known(&text, path)
                } else {
                    Ok(text)
                }
            }
            None => Ok(side.text.clone()),
        }
    })
}

/// Returns a scenario text in which the value at `path` is marked `known` under `[ranges]`, unless
/// that table has an entry for exactly this path.
pub(super) fn marked_as_known(text: &str, path: &str) -> Result<String, Problems> {
    let mut tree = Tree::parse("", text)?;
    if tree.at(&join("ranges", path)).is_none() {
        tree.set(&join("ranges", path), "\"known\"");
    }
    rewrite("", text, tree)
}

/// Copies the value written at `path` from the baseline to the draft, or removes the key there if
/// the baseline does not set it.
fn revert(session: &mut Session, path: &str) -> Result<(), Rejection> {
    let baseline = session
        .pair
        .as_ref()
        .ok_or_else(|| Rejection::invalid("Correct the error in the file first."))?
        .sides[0]
        .clone();
    let mut texts = session.texts.clone();
    let value = baseline.authored.at(path).map(Tree::inline);
    texts[1] = write_value(&session.name(), &texts[1], path, value.as_deref(), &baseline.resolved)?;
    session.load_side(&texts[0], None)?;
    session.change(texts, None);
    Ok(())
}

/// Returns a scenario text with the key at `path` set to `value`, or removed if `value` is `None`.
/// Setting a cost limit also moves the adjoining limit of the neighbouring stage.
fn write_value(
    name: &str,
    text: &str,
    path: &str,
    value: Option<&str>,
    resolved: &Tree,
) -> Result<String, Problems> {
    let mut tree = Tree::parse(name, text)?;
    let Some(value) = value else {
        tree.put(path, None);
        return rewrite(name, text, tree);
    };
    let paths = [path.to_owned()].into_iter().chain(adjoining_limit(path, &tree));
    let edits = required_defaults(path, &tree, resolved)
        .into_iter()
        .chain(paths.map(|path| (path, value.to_owned())));
    apply(name, text, &edits.collect::<Vec<_>>())
}

/// Returns the edits that write out the required keys of the tables around `path`, where those
/// tables are defaults so far.
fn required_defaults(path: &str, authored: &Tree, resolved: &Tree) -> Vec<Edit> {
    let tables = split_path(path)
        .scan(String::new(), |table, (_, word)| Some(std::mem::replace(table, join(table, word))));
    let keys =
        tables.filter_map(|table| Some((term_at(&table)?, table))).flat_map(|(term, table)| {
            term.settings
                .iter()
                .filter(|setting| setting.required)
                .map(move |setting| join(&table, &setting.name))
        });
    let missing = keys.filter(|key| key != path && authored.at(key).is_none());
    missing.filter_map(|key| resolved.at(&key).map(|value| (key, value.inline()))).collect()
}

/// Applies `change` to the draft's route for a kind of decision. Fails if the route has no stage at
/// index `last`.
fn change_route(
    session: &mut Session,
    kind: &str,
    last: usize,
    change: impl FnOnce(&mut Vec<Tree>),
) -> Result<(), Rejection> {
    session.valid_pair()?;
    let mut tree = Tree::parse(&session.name(), &session.texts[1])?;
    let path = route_path(kind);
    let route = tree.at(&path).and_then(Tree::elements).filter(|route| last < route.len());
    let mut route = route.ok_or_else(|| Rejection::invalid("There is no such step."))?.to_vec();
    change(&mut route);
    tree.put(&path, Some(Tree::List(route)));
    session.change(
        [session.texts[0].clone(), rewrite(&session.name(), &session.texts[1], tree)?],
        None,
    );
    Ok(())
}

/// Removes the stage at `index`, and each `on_pass`, `on_block` and `on_lapse` that escalates to
/// it.
pub(super) fn remove_stage(route: &mut Vec<Tree>, index: usize) {
    let removed = route.remove(index);
    for stage in route {
        for key in ["on_pass", "on_block", "on_lapse"] {
            if stage.text_at(&format!("{key}.escalate")) == removed.name() {
                stage.put(key, None);
            }
        }
    }
}
