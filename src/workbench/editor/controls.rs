//! Generates the controls of a section from the catalogue of keys, so that a new rule needs no code
//! in the page.

use super::values::{display, example, form, has_short_form, names, option_example, term_at};
use crate::edit::{Tree, join, quoted};
use crate::session::Pair;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::{Basis, MECHANISMS, Scenario, Term, number, split_path};
use serde::{Deserialize, Serialize};

/// The scenario tables that hold assumptions about the world rather than rules, with their labels.
pub(crate) const ASSUMED_TABLES: [(&str, &str); 10] = [
    ("adversary", "dishonest members"),
    ("captured", "what counts as capture"),
    ("prices", "prices of an attack"),
    ("vigilance", "vigilance"),
    ("participation", "salience and rally"),
    ("value", "value of work"),
    ("feelings", "satisfaction"),
    ("leverage", "influence of funders"),
    ("hours", "hours of governance"),
    ("space", "direction of the work"),
];

/// Keys of groups, cells and streams that an organisation chooses. Their other keys count as
/// circumstances, except the amount and interval of a group's dues.
const CHOSEN_KEYS: [&str; 12] = [
    "count", "members", "seats", "budget", "limit", "wallet", "meets", "kind", "body", "pays",
    "earmark", "tranches",
];

const GENERAL_KEYS: [&str; 6] = ["title", "summary", "question", "currency", "horizon", "seed"];

/// Keys of a group that get no control unless the author has set them or the resolved scenario
/// contains one of the listed texts.
const IDLE_WITHOUT: [(&str, &[&str]); 8] = [
    ("alone", &["alone = true"]),
    ("decimals", &["\nmembers = ["]),
    ("earmark", &["\"earmarked\""]),
    ("in_kind", &["\"contribution\""]),
    ("later", &["[changes."]),
    ("pays_into", &["wallet"]),
    ("purse", &["bond", "deposit", "stake = {", "fee", "round = ", "jury = ", "dispute = "]),
    ("tokens", &["\"tokens\"", "tokens = \""]),
];

/// The most controls that a section shows before "All settings".
const MAX_COMMON: usize = 4;

/// Returns whether the key at `path` describes the organisation's circumstances rather than its
/// rules, so that an edit applies to the baseline too.
pub(crate) fn is_circumstance(path: &str) -> bool {
    let words: Vec<_> = split_path(path).map(|(_, word)| word).collect();
    match words[..] {
        ["people", _, "dues", "amount" | "every"] | ["people", _, "dues"] => false,
        ["people" | "cells" | "proposals", _, ref keys @ ..] => {
            !keys.iter().take(2).any(|key| CHOSEN_KEYS.contains(key))
        }
        ["treasury", "income", ..] | ["bodies", _, "meets", "attendance"] => true,
        [table, ..] => {
            GENERAL_KEYS.contains(&table)
                || ASSUMED_TABLES.iter().any(|(assumed, _)| *assumed == table)
        }
        [] => false,
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Scope {
    All,
    /// Shows only those keys of a group or a cell whose default is not a mere convention. A
    /// top-level table shows all its keys.
    Assumptions,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Widget {
    /// A text field, for a quantity, a name or TOML.
    #[default]
    Field,
    /// A text field with a slider whose positions are the control's `choices`.
    Slider,
    /// A field for a count, between buttons that lower and raise it.
    Stepper,
    Select,
    Checkboxes,
    /// One checkbox; `choices` are off and on.
    Switch,
}

#[derive(Clone, Serialize)]
pub(crate) struct Choice {
    /// The value that the page sends when this choice is picked. An empty value removes the key.
    pub value: String,
    pub label: String,
    pub is_chosen: bool,
    pub is_baseline: bool,
}

#[derive(Clone, Default, Serialize)]
pub(crate) struct Control {
    pub path: String,
    pub label: String,
    help: String,
    /// The help text of the chosen option, if the key has named options other than distributions.
    option: Option<String>,
    /// The catalogue's description of the key's default value and of the evidence for it.
    default: &'static str,
    widget: Widget,
    /// The draft's value as display text, or `on` for a table that is switched on; empty if the key
    /// has no value.
    pub text: String,
    /// The baseline's value as display text, if it has one that differs from the draft's. Always
    /// `None` for a switch that turns a whole table on or off.
    baseline: Option<String>,
    pub choices: Vec<Choice>,
    pub is_common: bool,
    /// Whether the value is a default that nobody has measured.
    is_assumed: bool,
    is_on_both_sides: bool,
    #[serde(skip)]
    has_assumed_default: bool,
}

/// Builds the form controls of the editor from the values of the baseline and the draft.
pub(crate) struct Form<'p> {
    pair: &'p Pair,
    scenario: &'p Scenario,
    /// The draft as written, while it is TOML but not a valid scenario. The controls then show its
    /// edited values instead of the last valid ones.
    invalid: Option<Tree>,
}

impl<'p> Form<'p> {
    pub(crate) fn new(pair: &'p Pair, draft: &str) -> Form<'p> {
        let invalid = (pair.sides[1].text != draft).then(|| Tree::parse("", draft).ok()).flatten();
        Form { pair, scenario: &pair.sides[1].scenario, invalid }
    }

    fn value(&self, path: &str) -> Option<&Tree> {
        let draft = &self.pair.sides[1];
        let edited = self
            .invalid
            .as_ref()
            .map(|tree| tree.at(path))
            .filter(|now| *now != draft.authored.at(path));
        edited.unwrap_or_else(|| draft.resolved.at(path))
    }

    /// Returns the controls for the scenario table at `path`, or for the general settings if `path`
    /// is empty. The common controls, at most `MAX_COMMON`, come first.
    pub(crate) fn controls(&self, path: &str, scope: Scope) -> Vec<Control> {
        let mut controls = Vec::new();
        match (path, term_at(path), Term::at(&parent_pattern(path))) {
            ("", ..) => GENERAL_KEYS
                .into_iter()
                .filter_map(Term::at)
                .for_each(|term| self.add(term, &term.name, "", &mut controls)),
            (_, Some(term), _) => self.add(term, path, "", &mut controls),
            (_, None, Some(list)) => self.add_settings(list, path, "", &mut controls),
            (_, None, None) => {}
        }

        if scope == Scope::Assumptions && path.contains('.') {
            controls.retain(|control| control.has_assumed_default);
        }
        controls.retain(|control| !self.is_idle(&control.path));

        let is_short = controls.len() <= MAX_COMMON + 1
            || !controls.iter().any(|it| it.is_common && it.path != path);
        let is_unused =
            |path: &str| self.pair.sides.iter().all(|side| side.resolved.at(path).is_none());
        controls.stable_sort_by_key(|it| {
            (!it.is_common, it.is_common.then(|| (is_unused(&it.path), it.has_assumed_default)))
        });
        controls.iter_mut().enumerate().for_each(|(at, control)| {
            control.is_common = at < MAX_COMMON && (control.is_common || is_short)
        });
        controls
    }

    /// Returns whether `path` is a key of a group that the author has not set and that, by
    /// `IDLE_WITHOUT`, would have no effect in this scenario. Such a key gets no control.
    fn is_idle(&self, path: &str) -> bool {
        let draft = &self.pair.sides[1];
        let words = split_path(path).collect::<Vec<_>>();
        let ([(_, "people"), _, (_, key), ..] | [(_, "cells"), _, (_, "people"), (_, key), ..]) =
            words[..]
        else {
            return false;
        };
        let needed = IDLE_WITHOUT.iter().find(|(own, _)| *own == key).map(|(_, words)| words);
        let is_missing =
            |words: &&[&str]| !words.iter().any(|it| self.scenario.resolved.contains(it));
        draft.authored.at(path).is_none() && needed.is_some_and(is_missing)
    }

    /// Adds the controls for the keys of a table, except `route`, `columns`, and a group's
    /// `members` and `repeats`. For a stage, the controls of its mechanism come first, and unused
    /// mechanisms get none.
    fn add_settings(
        &self,
        term: &'static Term,
        path: &str,
        prefix: &str,
        controls: &mut Vec<Control>,
    ) {
        let is_mechanism =
            |setting: &&Term| term.name == "route" && MECHANISMS.contains(&setting.name.as_str());
        let (mechanisms, others): (Vec<&Term>, Vec<&Term>) =
            term.settings.iter().partition(is_mechanism);
        for (mechanism, path) in mechanisms.into_iter().map(|it| (it, join(path, &it.name))) {
            self.value(&path)
                .into_iter()
                .for_each(|_| self.add_settings(mechanism, &path, "", controls));
        }

        // Routes have their diagram, and lists of members or requests are too long for a field.
        let is_elsewhere = |setting: &Term| {
            ["route", "columns", "only", "sign", "years", "covers", "requests"]
                .contains(&setting.name.as_str())
                || ["people.*.members", "people.*.repeats"].contains(&setting.path.as_str())
        };
        others
            .into_iter()
            .filter(|it| !is_elsewhere(it))
            .for_each(|it| self.add(it, &join(path, &it.name), prefix, controls));
    }

    /// Adds the controls for the key at `path` and for the keys below it. A table may have no
    /// control of its own. `prefix` names the parent key in labels.
    fn add(&self, term: &'static Term, path: &str, prefix: &str, controls: &mut Vec<Control>) {
        let value = self.value(path);
        let is_list = form(term).starts_with('[');
        let mut control = self.plain_control(term, path, prefix);
        let below = if path.contains('.') { format!("{}: ", control.label) } else { String::new() };
        let chosen_option =
            |value: &Tree| term.options.iter().find(|option| value.child(&option.name).is_some());
        let has_table_options = term.options.iter().any(|option| !option.settings.is_empty());

        if let Some(elements) =
            value.and_then(Tree::elements).filter(|_| is_list && has_table_options)
        {
            for (at, option) in elements
                .iter()
                .enumerate()
                .filter_map(|(at, element)| Some((at, chosen_option(element)?)))
            {
                self.add_settings(
                    option,
                    &format!("{path}.{at}.{}", option.name),
                    &format!("{}: ", option.label),
                    controls,
                );
            }
            return;
        }

        if has_short_form(term) && !matches!(value, Some(Tree::Table(_))) {
            (control.widget, control.choices) = self.widget(term, path, false);
            controls.push(control);
            // A key can be added to a time, which stands for a table, but not to a share.
            let can_add = value.is_some() && form(term) == "TIME";
            let optional = term.settings.iter().filter(|setting| can_add && !setting.required);
            return optional.for_each(|setting| {
                self.add(setting, &join(path, &setting.name), &below, controls)
            });
        }

        if !term.settings.is_empty() && term.options.is_empty() && !is_list {
            // A table without required keys exists only if one of them is set.
            let needs_switch = term.settings.iter().any(|setting| setting.required)
                || ["sanctions", "reputation"].contains(&path);
            if needs_switch && !term.required && !self.is_option(path) {
                let on =
                    self.choice(example(term, path, self.scenario), String::new(), path, |_| true);
                (control.choices, control.widget) =
                    (vec![self.absent_choice(path), on], Widget::Switch);
                (control.text, control.baseline) =
                    (if value.is_some() { "on" } else { "" }.to_owned(), None);
                controls.push(Control {
                    is_common: control.is_common || !path.contains('.'),
                    ..control
                });
            }
            if value.is_some() || !needs_switch {
                self.add_settings(term, path, &below, controls);
            }
            return;
        }

        let option = value.and_then(chosen_option).map(|option| (option, join(path, &option.name)));
        if let Some((distribution, path)) =
            option.as_ref().filter(|(option, _)| term.is_random() && !option.settings.is_empty())
        {
            return controls.extend(distribution.settings.iter().enumerate().map(
                |(at, parameter)| {
                    let own = self.plain_control(parameter, &join(path, &parameter.name), "");
                    let is_typical = parameter.path.ends_with(".size.lognormal.median");
                    let label = if is_typical {
                        own.label.clone()
                    } else {
                        format!("{}: {}", control.label, own.label.to_lowercase())
                    };
                    let is_common = term.common && at == 0;
                    let has_assumed_default = control.has_assumed_default;
                    Control {
                        label,
                        is_common,
                        has_assumed_default,
                        help: control.help.clone(),
                        default: control.default,
                        ..own
                    }
                },
            ));
        }

        if option.is_none() || !term.is_random() {
            (control.widget, control.choices) =
                self.widget(term, path, is_list && !has_table_options);
            controls.push(control);
        }
        option.into_iter().for_each(|(option, path)| self.add(option, &path, &below, controls));
    }

    fn is_option(&self, path: &str) -> bool {
        path.rsplit_once('.').is_some_and(|(parent, name)| {
            term_at(parent).is_some_and(|it| it.options.iter().any(|it| it.name == name))
        })
    }

    fn plain_control(&self, term: &'static Term, path: &str, prefix: &str) -> Control {
        let show = |value: Option<&Tree>| {
            value.map_or_else(String::new, |value| display(term, value, self.scenario))
        };
        let text = show(self.value(path));
        let baseline = show(self.pair.sides[0].resolved.at(path));
        let is_default = self.pair.sides[1].authored.at(path).is_none() && !text.is_empty();
        let is_plain =
            prefix.is_empty() || term.common && term.label != capital(&term.name.replace('_', " "));
        let option = term.options.iter().find(|it| {
            self.value(path)
                .is_some_and(|value| value.plain() == it.name || value.child(&it.name).is_some())
        });

        Control {
            path: path.to_owned(),
            label: if is_plain {
                term.label.clone()
            } else {
                format!("{prefix}{}", term.label.to_lowercase())
            },
            help: term.meaning.replace('`', ""),
            option: option
                .filter(|_| !term.is_random())
                .map(|option| option.meaning.replace('`', "")),
            default: &term.default,
            baseline: (baseline != text && !baseline.is_empty()).then_some(baseline),
            text,
            is_common: term.common,
            is_assumed: is_default && term.warrant() == Basis::Assumption,
            is_on_both_sides: is_circumstance(path),
            has_assumed_default: term.warrant() != Basis::Convention,
            ..Control::default()
        }
    }

    fn widget(&self, term: &Term, path: &str, is_word_list: bool) -> (Widget, Vec<Choice>) {
        let word = |value: String, word: &str, label: String| {
            let is_word = |tree: &Tree| {
                tree.plain() == word || tree.elements().is_none() && tree.child(word).is_some()
            };
            self.choice(value, label, path, |tree| {
                is_word(tree) || tree.elements().unwrap_or_default().iter().any(is_word)
            })
        };

        let options = term.options.iter().filter(|_| !term.is_random());
        let mut choices: Vec<Choice> = options
            .map(|it| {
                word(option_example(it, path, self.scenario), &it.name, it.name.replace('_', " "))
            })
            .collect();
        if form(term).contains("TEXT") && term.parts().next().is_none() {
            let value = |name: &str| if is_word_list { quoted(name) } else { name.to_owned() };
            choices.extend(
                names(term, path, self.scenario)
                    .iter()
                    .map(|name| word(value(name), name, self.scenario.called(name))),
            );
        }

        match form(term) {
            "FLAG" => (
                Widget::Switch,
                ["false", "true"].map(|flag| word(flag.to_owned(), flag, capital(flag))).to_vec(),
            ),
            "COUNT" => (Widget::Stepper, self.stops(term, path)),
            _ if choices.is_empty() && !term.stops.is_empty() && self.value(path).is_some() => {
                (Widget::Slider, self.stops(term, path))
            }
            _ if choices.is_empty() || form(term).starts_with("[{") => (Widget::Field, Vec::new()),
            _ if is_word_list => (Widget::Checkboxes, choices),
            _ => {
                let can_be_absent = self.value(path).is_none()
                    || term.is_absent_by_default
                    || term.default.is_empty() && !term.required;
                choices.splice(..0, can_be_absent.then(|| self.absent_choice(path)));
                (Widget::Select, choices)
            }
        }
    }

    fn choice(
        &self,
        value: String,
        label: String,
        path: &str,
        fits: impl Fn(&Tree) -> bool,
    ) -> Choice {
        let [is_chosen, is_baseline] = [self.value(path), self.pair.sides[0].resolved.at(path)]
            .map(|tree| tree.is_some_and(&fits));
        Choice { value, label, is_chosen, is_baseline }
    }

    fn absent_choice(&self, path: &str) -> Choice {
        let is_baseline = self.pair.sides[0].resolved.at(path).is_none();
        Choice {
            value: String::new(),
            label: "not set".to_owned(),
            is_chosen: self.value(path).is_none(),
            is_baseline,
        }
    }

    /// Returns the positions of a slider or stepper in ascending order: the catalogue's suggested
    /// values and the values of the baseline and the draft. For the start of a change, also
    /// suggests 30 and 90 days, and no time from the horizon on.
    fn stops(&self, term: &Term, path: &str) -> Vec<Choice> {
        let own = [self.pair.sides[0].resolved.at(path), self.value(path)]
            .into_iter()
            .flatten()
            .map(Tree::plain);

        // A change must begin inside the run.
        let is_start = term.path == "changes.*.at";
        let horizon = self.scenario.horizon;
        let early = ["30 days", "90 days"].into_iter().filter(|_| is_start);
        let is_late = |text: &&str| {
            is_start
                && Length::parse(text).is_some_and(|it| it.ticks(self.scenario.clock) >= horizon)
        };

        let mut stops: Vec<(f64, &str)> = own
            .chain(term.stops.iter().copied().chain(early).filter(|text| !is_late(text)))
            .filter_map(|text| Some((number(text)?, text)))
            .collect();
        let are_equal = |one: f64, other: f64| (one - other).abs() < 1e-9;
        stops.stable_sort_by(|one, other| one.0.total_cmp(&other.0));
        stops.dedup_by(|one, other| are_equal(one.0, other.0));

        let stop = |(size, text): (f64, &str)| {
            self.choice(text.to_owned(), text.to_owned(), path, |tree| {
                number(tree.plain()).is_some_and(|own| are_equal(own, size))
            })
        };
        stops.into_iter().map(stop).collect()
    }
}

/// Returns `path` without its last word, and with `_` for each dot inside a name, for a lookup in
/// the catalogue of keys.
fn parent_pattern(path: &str) -> String {
    let mut words: Vec<_> = split_path(path).map(|(_, word)| word.replace('.', "_")).collect();
    words.pop();
    words.join(".")
}
