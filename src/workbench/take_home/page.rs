//! Computes the stored results of a page to take home, and writes it as one HTML file.

use super::engine::{Engine, Setup, State, metrics};
use crate::editor::{Choice, Meeting};
use crate::rejection::Rejection;
use crate::results::Summary;
use crate::session::Settings;
use crate::session::what_ifs::LIMIT;
use askama::Template;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;
use folkmoot_base::format::{distinct, with_unbroken_numbers};
use folkmoot_base::text::visible;
use folkmoot_study::export::brief::FONTS;
use serde_json::{Value, json};
use std::io::Write;
use std::sync::atomic::AtomicBool;

const MAX_STORED_STATES: usize = 64;

/// The files of the page, which the program embeds.
pub struct Assets<'a> {
    pub styles: &'a [&'a str],
    /// Each ES module with the name by which it is imported. `home.js` starts the page.
    pub modules: &'a [(&'a str, &'a str)],
    /// The WebAssembly module, compressed with gzip; empty if the build has none.
    pub engine: &'a [u8],
}

/// How much a page holds.
#[derive(Clone, Copy)]
pub struct Extent {
    pub n_runs: usize,
    pub has_verdicts: bool,
    /// Otherwise it has no script and no controls.
    pub is_interactive: bool,
}

/// The results that a page shows.
pub struct Page {
    is_interactive: bool,
    title: String,
    setup: Setup,
    /// The first is the state at export, and the only one with verdicts.
    states: Vec<State>,
}

impl Page {
    /// Computes the state at export and, for an interactive page, those that are stored with it.
    pub fn new(
        setup: Setup,
        Extent { n_runs: n, has_verdicts, is_interactive }: Extent,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Page, Rejection> {
        let (session, mut engine) = (setup.session()?, Engine::new(threads));
        let pair = session.valid_pair()?;
        let title = Some(pair.sides[0].scenario.title.as_str()).filter(|title| !title.is_empty());
        let meeting = Meeting::of(&session, pair);
        let mut states = vec![engine.state(&setup, &meeting.settings, (n, has_verdicts), stop)?];
        for settings in other_settings(&meeting).iter().filter(|_| is_interactive) {
            // Some what-ifs rule each other out.
            let state = engine.state(&setup, settings, (n, false), stop);
            match state {
                Err(error) if stop.load(std::sync::atomic::Ordering::Relaxed) => return Err(error),
                _ => states.extend(state.ok().filter(|state| state.meeting.settings == *settings)),
            }
        }
        Ok(Page { title: title.unwrap_or("Our rules").to_owned(), is_interactive, setup, states })
    }

    pub fn summary(&self) -> &Summary {
        &self.states[0].summary
    }

    pub fn html(&self, assets: &Assets) -> Result<String, Rejection> {
        let data_url =
            |kind: &str, bytes: &[u8]| format!("data:{kind};base64,{}", STANDARD.encode(bytes));
        let mut style = assets.styles.concat();
        for (name, (_, font)) in ["regular.ttf", "bold.ttf"].into_iter().zip(FONTS) {
            style = style.replace(name, &data_url("font/ttf", font));
        }
        // A module in a data URL cannot resolve `./`, so the import map gives each a bare name.
        let module = |(name, text): &(&str, &str)| {
            let text = text.replace("from './", "from 'folkmoot/");
            (format!("folkmoot/{name}"), data_url("text/javascript", text.as_bytes()))
        };
        let first_run = metrics(&self.setup.texts[1], 0)?;
        let data = json!({ "setup": self.setup, "states": self.states, "first_run": first_run });
        let State { meeting, summary, .. } = &self.states[0];
        let page = PageTemplate {
            title: &self.title,
            meeting,
            summary,
            style,
            is_interactive: self.is_interactive,
            imports: json!({ "imports": Value::from_iter(assets.modules.iter().map(module)) }),
            data: STANDARD.encode(gzip(data.to_string().as_bytes())),
            engine: STANDARD.encode(assets.engine),
        };
        Ok(page.to_string())
    }
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("a vector takes any bytes")
}

/// Returns the settings to store besides the chosen ones: each stop of the slider with each
/// combination of the chosen what-ifs if those are few enough, and each what-if switched alone.
fn other_settings(Meeting { what_ifs, settings, .. }: &Meeting) -> Vec<Settings> {
    let with = |settings: &Settings, id: &str, values: Option<Vec<String>>| {
        let mut settings = settings.clone();
        settings.remove(id);
        settings.extend(values.map(|values| (id.to_owned(), values)));
        settings
    };
    let alternatives = |choice: &Choice| match choice.fields.first().filter(|_| choice.id == LIMIT)
    {
        Some(stops) => {
            let values = stops.options.iter().map(|[value, _]| value);
            Vec::from_iter(values.map(|it| (*it != stops.usual).then(|| vec![it.clone()])))
        }
        None => vec![None, Some(choice.values.clone())],
    };
    let varied = |all: Vec<Settings>, choice: &Choice| {
        let each = |from: &Settings| {
            Vec::from_iter(alternatives(choice).into_iter().map(|it| with(from, choice.id, it)))
        };
        Vec::from_iter(all.iter().flat_map(each))
    };
    let chosen = what_ifs.iter().filter(|choice| choice.is_chosen || choice.id == LIMIT);
    let combined = Some(chosen.fold(vec![settings.clone()], varied));
    let combined = combined.filter(|all| all.len() <= MAX_STORED_STATES).unwrap_or_default();
    let alone = what_ifs.iter().flat_map(|choice| varied(vec![settings.clone()], choice));
    let all = distinct(combined.into_iter().chain(alone)).into_iter();
    all.filter(|other| other != settings).take(MAX_STORED_STATES - 1).collect()
}

#[derive(Template)]
#[template(path = "meeting.html")]
struct PageTemplate<'p> {
    title: &'p str,
    meeting: &'p Meeting,
    summary: &'p Summary,
    style: String,
    is_interactive: bool,
    imports: Value,
    /// In Base64, compressed.
    data: String,
    engine: String,
}

impl PageTemplate<'_> {
    fn title(&self) -> String {
        visible(self.title).into_owned()
    }

    /// Returns a text whose numbers do not break over lines.
    fn whole(&self, text: &str) -> String {
        with_unbroken_numbers(text)
    }
}
