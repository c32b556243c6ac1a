//! The order of a presentation, which follows the hour of the guide for facilitators.

use super::{Presenter, Setup};
use crate::edit::Tree;
use crate::editor::Meeting;
use crate::rejection::Rejection;
use crate::results::TRIALS_BEFORE_CHECK;
use crate::results::slides::{Bar, Chart, Slide};
use crate::roles::describe_changed_rows;
use crate::session::{NamedProposal, Session, Settings, Side};
use crate::start::{Answers, scenario_text};
use folkmoot_base::text::capital;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::stress::words::{describe_condition, describe_takers};
use folkmoot_study::stress::{LineComparison, Row};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// The runs of the result on the start page.
const N_SAMPLE_RUNS: usize = 25;

/// The most bars on the slide of attacks.
const MAX_BARS: usize = 8;

const DRAFT: &str = "The amendment";

/// The body of `POST /api/slide`.
#[derive(Clone, Copy, serde::Deserialize)]
pub(crate) struct SlideRequest {
    at: usize,
    #[serde(default)]
    is_quick: bool,
}

/// What a slide is about.
pub(super) enum Topic {
    Rules,
    Today,
    Proposal(NamedProposal),
    Event { id: String, label: String },
    Attack,
    Comparison,
}

impl Topic {
    fn title(&self) -> &str {
        match self {
            Topic::Rules => "Who decides what",
            Topic::Today => "Today",
            Topic::Proposal(proposal) => &proposal.name,
            Topic::Event { label, .. } => label,
            Topic::Attack => "The worst attack",
            Topic::Comparison => "Side by side",
        }
    }
}

impl Presenter {
    /// Returns the slide on today for the first answers of the form.
    pub(crate) fn sample(threads: usize, stop: &AtomicBool) -> Result<Slide, Rejection> {
        let text = scenario_text(&Answers::first())?;
        let mut presenter = Presenter::new(&Setup::new([&text, &text], Vec::new()), threads)?;
        presenter.slide_on(&Topic::Today, (N_SAMPLE_RUNS, false), stop)
    }

    /// Returns the kept proposals, and the draft if it is none of them.
    fn proposals(&self) -> Vec<NamedProposal> {
        let Setup { texts, named, .. } = &self.setup;
        let content = |text: &str| Tree::parse("", text).ok();
        let mut known = named.iter().map(|it| &it.texts[1]).chain([&texts[0]]);

        let mut proposals = named.clone();
        if known.all(|text| content(text) != content(&texts[1])) {
            proposals.push(NamedProposal { name: DRAFT.to_owned(), texts: texts.clone() });
        }
        proposals
    }

    pub(super) fn outline(&mut self, has_attack: bool) -> Result<Vec<Topic>, Rejection> {
        self.reset();
        let pair = self.session.valid_pair()?;
        let proposals = self.proposals();
        let has_proposals = !proposals.is_empty();

        let mut topics = vec![Topic::Rules, Topic::Today];
        topics.extend(proposals.into_iter().map(Topic::Proposal));
        for choice in Meeting::of(&self.session, pair).what_ifs {
            if choice.is_event && choice.is_chosen {
                topics.push(Topic::Event { id: choice.id.to_owned(), label: choice.label });
            }
        }
        if has_attack && LineComparison::can_be_robbed(&pair.sides[0].scenario) {
            topics.push(Topic::Attack);
        }
        if has_proposals {
            topics.push(Topic::Comparison);
        }
        Ok(topics)
    }

    /// Returns a slide from so many runs. Without verdicts there is none on attacks. The last one stands
    /// for any beyond it.
    pub fn slide(
        &mut self,
        at: usize,
        (n, has_verdicts): (usize, bool),
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        let topics = self.outline(has_verdicts)?;
        let slide = self.slide_on(&topics[at.min(topics.len() - 1)], (n, has_verdicts), stop)?;
        let outline = topics.iter().map(|topic| topic.title().to_owned()).collect();
        Ok(Slide { outline, ..slide })
    }

    /// Returns a slide of the whole deck without waiting for its verdicts.
    fn quick_slide(&mut self, at: usize, stop: &AtomicBool) -> Result<Slide, Rejection> {
        let topics = self.outline(true)?;
        let topic = &topics[at.min(topics.len() - 1)];
        let slide = self.slide_on(topic, (TRIALS_BEFORE_CHECK, false), stop)?;

        let outline = topics.iter().map(|topic| topic.title().to_owned()).collect();
        let awaits_verdicts = matches!(topic, Topic::Proposal(_) | Topic::Event { .. });
        Ok(Slide { outline, awaits_verdicts, ..slide })
    }

    /// Returns the slide that the page asks for.
    pub(crate) fn answer(
        &mut self,
        request: SlideRequest,
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        if request.is_quick {
            return self.quick_slide(request.at, stop);
        }
        self.slide(request.at, (TRIALS_BEFORE_CHECK, true), stop)
    }

    fn slide_on(
        &mut self,
        topic: &Topic,
        (n, has_verdicts): (usize, bool),
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        let [baseline, draft] = self.setup.texts.clone();
        let mut events = Settings::new();
        let mut named = Vec::new();
        let draft = match topic {
            Topic::Proposal(proposal) => proposal.applied_to(&baseline)?,
            Topic::Event { id, .. } => {
                events.extend(self.setup.events.get(id).map(|values| (id.clone(), values.clone())));
                named = self.proposals();
                draft
            }
            Topic::Attack | Topic::Comparison => {
                named = self.proposals();
                baseline.clone()
            }
            Topic::Rules | Topic::Today => baseline.clone(),
        };
        self.session.named = named;
        self.session.change([baseline, draft], None);
        self.session.set_fitting_events(events);

        let task = self.session.staged()?;
        match topic {
            Topic::Rules => return Ok(Slide::of_rules(&task.pair.sides[0].scenario)),
            Topic::Attack => {
                let now = ("Now".to_owned(), task.pair.sides[0].clone());
                return attack_slide(&[&[now], &task.named[..]].concat(), self.threads, stop);
            }
            _ if has_verdicts => drop(self.runner.check(task, stop)?),
            _ => {}
        }

        let look = self.runner.last_look(task, n, stop)?;
        Ok(match topic {
            Topic::Proposal(_) => {
                Slide { changes: describe_proposal(&self.session)?, ..look.slide_of_proposal() }
            }
            Topic::Event { .. } => look.slide_of_event(),
            Topic::Comparison => look.slide_of_comparison(),
            _ => look.slide_of_today(),
        })
    }
}

/// Names the what-ifs of the draft, or else the rows that it changes.
fn describe_proposal(session: &Session) -> Result<Vec<String>, Rejection> {
    let pair = session.valid_pair()?;
    let meeting = Meeting::of(session, pair);
    if !meeting.has_other_changes {
        return Ok(meeting
            .what_ifs
            .into_iter()
            .filter(|it| it.is_chosen)
            .map(|it| it.label)
            .collect());
    }

    let rows = describe_changed_rows(pair.scenarios());
    Ok(if rows.is_empty() { meeting.changes } else { rows })
}

/// Shows what the fewest people who can take anything take today, and what as few take under each proposal.
fn attack_slide(
    sets: &[(String, Arc<Side>)],
    threads: usize,
    stop: &AtomicBool,
) -> Result<Slide, Rejection> {
    let mut sets = sets.to_vec();
    sets.retain(|(_, side)| LineComparison::can_be_robbed(&side.scenario));
    if sets.is_empty() {
        return Err(Rejection::invalid("These rules pay nobody, so nothing can be stolen."));
    }

    let scenarios: Vec<&Scenario> = sets.iter().map(|(_, side)| &side.scenario).collect();
    let found = LineComparison::find(&scenarios, u64::MAX, threads, stop)?;
    let words = found.words();
    let mut rows = found.rows();
    rows.sort_by_key(|it| it.row == Row::More);
    rows.truncate((MAX_BARS / sets.len()).max(1));
    let most =
        rows.iter().flat_map(|it| &it.by_set).flatten().map(|it| it.taken()).fold(1.0, f64::max);

    let mut bars = Vec::new();
    let mut clauses = Vec::new();
    let mut told = 0.0;
    for row in &rows {
        let who = capital(row.label);
        for (at, ((name, _), line)) in sets.iter().zip(&row.by_set).enumerate() {
            bars.push(Bar {
                label: if sets.len() > 1 { format!("{who}: {name}") } else { who.clone() },
                note: line.map(|it| capital(&describe_takers(it))).unwrap_or_default(),
                text: line.map_or("nothing found".to_owned(), |it| words.approx(it.taken())),
                size: line.map_or(0.0, |it| it.taken() / most),
                side: at.min(1),
            });
        }

        // A group of one is a person in the room, so the sentence counts people and names none.
        if let Some(line) = row.by_set[0]
            && line.taken() > told
            && clauses.len() < 2
        {
            told = line.taken();
            clauses.push(format!(
                "{} could take {}{}",
                row.label,
                words.approx(told),
                describe_condition(line)
            ));
        }
    }

    let sentence = if clauses.is_empty() {
        "None of the plans that were tried takes any money today".to_owned()
    } else {
        format!("Today {}", clauses.join(", and "))
    };
    Ok(Slide {
        question: Some("What could one dishonest person take, and would we notice?".to_owned()),
        footnote: format!(
            "{} Sums that differ by less than a quarter are about the same.",
            found.note()
        ),
        ..Slide::new(sentence, Chart::Bars(bars))
    })
}
