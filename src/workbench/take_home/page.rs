//! Writes a meeting, or the start page, as one HTML file, and reads the meeting of such a file.

use super::deck::Topic;
use super::{Presenter, Setup, State, metrics};
use crate::editor::Meeting;
use crate::keys::Keys;
use crate::rejection::Rejection;
use crate::results::slides::{Bars, Slide};
use crate::results::{RequestPicture, Runner, Summary};
use crate::roles::{UNTITLED, title_of};
use crate::session::Settings;
use crate::session::levers::LeverRule;
use crate::session::what_ifs::LIMIT;
use askama::Template;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use folkmoot_base::format::with_unbroken_numbers;
use folkmoot_base::text::{visible, visible_lines};
use folkmoot_engine::scenario::{Problem, Problems};
use folkmoot_runs::fonts::FONTS;
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::sync::atomic::AtomicBool;

/// The most bytes to which the data embedded in a saved page may decompress.
const MAX_DATA_BYTES: u64 = 500_000_000;

/// The styles, scripts and engine that all saved pages of one build embed. A page that saves
/// another page passes on its own shell.
#[derive(serde::Deserialize)]
pub struct Shell {
    /// The style sheet.
    pub style: String,
    /// The JSON import map that embeds each JavaScript module as a data URL.
    pub imports: String,
    /// The simulation engine's WebAssembly module, in Base64; empty if the build has none.
    pub engine: String,
    /// The start page's data and examples, as gzipped JSON in Base64; empty without the engine.
    pub library: String,
}

impl Shell {
    /// Compresses bytes, and writes them in Base64.
    fn packed(bytes: &[u8]) -> String {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        STANDARD.encode(
            encoder
                .write_all(bytes)
                .and_then(|()| encoder.finish())
                .expect("a vector takes any bytes"),
        )
    }

    /// Builds the shell from the style sheet, the ES modules with their import names, and the built
    /// WebAssembly module. `library` is called only if there is an engine.
    pub fn new(
        style: &str,
        modules: &[(&str, &str)],
        engine: &[u8],
        library: &dyn Fn() -> Value,
    ) -> Shell {
        let data_url =
            |kind: &str, bytes: &[u8]| format!("data:{kind};base64,{}", STANDARD.encode(bytes));
        let fonts = ["regular.ttf", "bold.ttf"].into_iter().zip(FONTS);

        // A module in a data URL cannot resolve `./`, so the import map gives each a bare name.
        let module = |(name, text): &(&str, &str)| {
            let text = text.replace("from './", "from 'folkmoot/");
            (format!("folkmoot/{name}"), data_url("text/javascript", text.as_bytes()))
        };

        Shell {
            style: fonts.fold(style.to_owned(), |style, (name, (_, font))| {
                style.replace(name, &data_url("font/ttf", font))
            }),
            imports: json!({ "imports": modules.iter().map(module).collect::<Value>() })
                .to_string(),
            engine: STANDARD.encode(engine),
            library: if engine.is_empty() {
                String::new()
            } else {
                Shell::packed(library().to_string().as_bytes())
            },
        }
    }

    /// Renders the HTML of the workbench's start page, with no meeting loaded.
    pub fn start_page(&self) -> String {
        self.page_without_results("Try your rules", &json!({}))
    }

    /// Renders an HTML page that embeds a meeting without any results. They are computed when the
    /// meeting is opened.
    pub(crate) fn meeting_page(&self, setup: &Setup) -> Result<String, Rejection> {
        let (title, data) = title_and_data(&setup.for_others()?)?;
        Ok(self.page_without_results(&title, &data))
    }

    fn page_without_results(&self, title: &str, data: &Value) -> String {
        let data = Shell::packed(data.to_string().as_bytes());
        PageTemplate { title, state: None, bars: None, shell: self, is_interactive: true, data }
            .to_string()
    }
}

/// How much a saved page includes: its number of runs, and whether it has verdicts and controls.
#[derive(Clone, Copy)]
pub struct Extent {
    /// The number of runs of each rule set.
    pub n_runs: usize,
    /// Whether the user gave that number, which then holds for the staged disputes too.
    pub has_given_runs: bool,
    /// Whether the differences are checked under other assumptions.
    pub has_verdicts: bool,
    /// Whether the page has scripts and controls.
    pub is_interactive: bool,
}

/// A saved meeting as a self-contained HTML page.
pub struct Page {
    /// The results that the page shows when it is opened.
    pub summary: Summary,
    /// The text of the page.
    pub html: String,
}

/// The runner, the stop flag and the progress callback for computing a saved page.
pub struct Preparation<'p> {
    /// The runner of the simulations.
    pub runner: Runner,
    /// Set to interrupt the runs.
    pub stop: &'p AtomicBool,
    /// The progress callback. It receives the share of the work that is done, from 0 to 1, and a
    /// label for the next part.
    pub report: &'p dyn Fn(f64, &str),
}

/// A slide of a saved meeting, with the key of its inputs.
#[derive(serde::Serialize)]
struct StoredSlide<'k> {
    key: &'k str,
    #[serde(flatten)]
    slide: Slide,
}

impl Page {
    /// Runs a meeting's simulations and renders its page. An interactive page without the engine
    /// also stores the results of other what-ifs.
    pub fn new(
        setup: Setup,
        extent: Extent,
        shell: &Shell,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Page, Rejection> {
        let runner = Runner::for_page(threads, extent.has_given_runs.then_some(extent.n_runs));
        Page::prepare(&setup, extent, shell, Preparation { runner, stop, report: &|_, _| () })
    }

    pub(crate) fn prepare(
        setup: &Setup,
        Extent { n_runs: n, has_verdicts, is_interactive, .. }: Extent,
        shell: &Shell,
        Preparation { runner, stop, report }: Preparation,
    ) -> Result<Page, Rejection> {
        // Only an interactive page embeds its meeting.
        let setup = if is_interactive { &setup.for_others()? } else { setup };
        let shown = if is_interactive { setup.clone().for_readers() } else { setup.clone() };
        let mut presenter = Presenter::with_runner(&shown, runner)?;
        let keys = Keys::of(&presenter.session)?;
        let topics = if is_interactive { presenter.outline()? } else { Vec::new() };
        let stores_more = is_interactive && shell.engine.is_empty();
        let n_parts = (1 + topics.len() + usize::from(stores_more)) as f64;

        let mut slides = Vec::new();
        for (at, topic) in topics.iter().enumerate() {
            let part = format!("Slide {} of {}: {}", at + 1, topics.len(), topic.title());
            report(at as f64 / n_parts, &part);
            // Only the slide of the lever depends on the amendment that is shown.
            let key = if matches!(topic, Topic::Lever) { &keys.view } else { &keys.deck };
            slides.push(StoredSlide { key, slide: presenter.slide(at, n, has_verdicts, stop)? });
        }

        report(topics.len() as f64 / n_parts, "The meeting view");
        let first = presenter.state(None, n, has_verdicts, stop)?;
        let mut first = presenter.with_lever(first, n, stop)?;
        if stores_more && let Some(table) = &mut first.lever {
            presenter.setup.lever = Some(table.id.to_owned());
            presenter.add_alternatives(table, n, stop)?;
        }
        let mut states = vec![first];

        if stores_more {
            let lever = states[0].lever.as_ref().and_then(|it| LeverRule::of_what_if(it.id));
            let others = settings_of_rows(&states[0].meeting, lever);
            for (at, settings) in others.iter().enumerate() {
                let done = n_parts - 1.0 + at as f64 / others.len() as f64;
                report(done / n_parts, &format!("Value {} of {}", at + 1, others.len()));

                // Some what-ifs rule each other out.
                match presenter.state(Some(settings), n, false, stop) {
                    Err(error) if stop.load(std::sync::atomic::Ordering::Relaxed) => {
                        return Err(error);
                    }
                    Ok(state) if state.meeting.settings == *settings => {
                        states.push(presenter.with_lever(state, n, stop)?);
                    }
                    _ => {}
                }
            }
            for proposal in &presenter.setup.named.clone() {
                let state = presenter.state_of_proposal(proposal, n, has_verdicts, stop)?;
                states.push(presenter.with_lever(state, n, stop)?);
            }
        }
        for state in &mut states[1..] {
            state.requests = state.requests.take().map(RequestPicture::without_marks);
        }

        let has_comparison = matches!(topics.last(), Some(Topic::Comparison));
        let bars = slides.last().filter(|_| has_comparison).and_then(|it| it.slide.bars.as_ref());

        let (title, mut data) = title_and_data(setup)?;
        data["comparison"] =
            json!(bars.map(|bars| json!({ "key": keys.comparison, "bars": bars })));
        data["states"] = json!(states);
        data["slides"] = json!(slides);
        let data = Shell::packed(data.to_string().as_bytes());

        let first = states.swap_remove(0);
        let state = Some(&first);
        let html =
            PageTemplate { title: &title, state, bars, shell, is_interactive, data }.to_string();
        Ok(Page { summary: first.summary, html })
    }
}

/// Returns a meeting's title, and the data that every saved meeting embeds: the packed setup and
/// the metrics of the draft's first run.
fn title_and_data(setup: &Setup) -> Result<(String, Value), Rejection> {
    let session = setup.session("rules.toml", 0)?;
    let title = title_of(&session.valid_pair()?.sides[0].scenario).unwrap_or(UNTITLED).to_owned();
    Ok((
        title,
        json!({ "setup": Setup::of(&session)?.packed(), "first_run": metrics(&setup.texts[1], 0)? }),
    ))
}

/// Extracts the saved meeting from the HTML of a page. `name` is the file name for the error if the
/// meeting is missing, damaged or too large.
pub fn read_page(name: &str, html: &str) -> Result<Setup, Problems> {
    #[derive(serde::Deserialize)]
    struct Data {
        setup: Option<Setup>,
    }
    let refused = |found: &str, hint: &str| {
        Problems::from(
            Problem::of_file(name, format!("expected a saved meeting, found {found}")).hint(hint),
        )
    };
    let none = || {
        refused(
            "a page without one",
            "use the file that \u{2018}Save the meeting\u{2019} or `brief --interactive` writes",
        )
    };
    let (_, element) = html.split_once("id=\"data\"").ok_or_else(none)?;
    let damaged = || {
        refused(
            "one that is cut off, damaged or of a later version",
            "ask its sender for the file again",
        )
    };

    let bytes = unpacked(element).ok_or_else(damaged)?;
    if bytes.len() as u64 > MAX_DATA_BYTES {
        let found =
            format!("one of more than {} MB when it is unpacked", MAX_DATA_BYTES / 1_000_000);
        return Err(refused(&found, "ask its sender for the scenario and its tables"));
    }
    let data: Data = serde_json::from_slice(&bytes).map_err(|_| damaged())?;
    data.setup.ok_or_else(none)
}

/// Decodes and decompresses the content of a script element, given the HTML from inside its opening
/// tag. Reads at most one byte beyond `MAX_DATA_BYTES`.
fn unpacked(element: &str) -> Option<Vec<u8>> {
    let (packed, _) = element.split_once('>')?.1.split_once("</script")?;
    let packed = STANDARD.decode(packed.split_whitespace().collect::<String>()).ok()?;

    let mut bytes = Vec::new();
    GzDecoder::new(&packed[..]).take(MAX_DATA_BYTES + 1).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

/// Lists the choices of what-ifs that the other rows of the lever table stand for. A page without
/// the engine stores their results.
fn settings_of_rows(
    Meeting { what_ifs, settings, .. }: &Meeting,
    lever: Option<LeverRule>,
) -> Vec<Settings> {
    let shown = what_ifs.iter().find(|it| it.is_lever && LeverRule::of_what_if(it.id) == lever);
    let Some(choice) = shown else { return Vec::new() };
    let [field] = &choice.fields[..] else { return Vec::new() };

    let mut present = settings.clone();
    present.remove(choice.id);
    let mut all = Vec::new();
    for [value, _] in &field.options {
        // Only the teams' limit has its present value among its options.
        if choice.id != LIMIT || *value != field.usual {
            let mut own = present.clone();
            own.insert(choice.id.to_owned(), vec![value.clone()]);
            all.push(own);
        }
    }

    all.push(present);
    all.retain(|other| other != settings);
    all
}

#[derive(Template)]
#[template(path = "meeting.html")]
struct PageTemplate<'p> {
    title: &'p str,
    state: Option<&'p State>,
    /// The bars of the amendments side by side, with which a saved meeting opens.
    bars: Option<&'p Bars>,
    shell: &'p Shell,
    is_interactive: bool,
    /// The page's data as JSON, compressed and encoded in Base64.
    data: String,
}

impl PageTemplate<'_> {
    /// The sections of the form that stand above the pictures of the requests and the money.
    const BEFORE_PICTURES: &'static [&'static str] =
        &["overall", "changes", "rules", "dispute", "throughput"];
    const AFTER_PICTURES: &'static [&'static str] = &["assumptions"];

    fn title(&self) -> String {
        visible(self.title).into_owned()
    }

    fn has_events(&self, meeting: &Meeting) -> bool {
        meeting.what_ifs.iter().any(|choice| choice.is_event && choice.is_chosen)
    }

    /// Prepares a text for the page: keeps its numbers from breaking over lines, and makes hidden
    /// characters visible.
    fn whole(&self, text: &str) -> String {
        with_unbroken_numbers(&visible_lines(text))
    }
}
