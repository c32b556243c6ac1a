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
use folkmoot_study::stress::words::{Wording, row_label};
use folkmoot_study::stress::{
    Halt, PlanEvaluator, Row, SearchOptions, Vulnerabilities, find_attacks,
};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// The runs of the result on the start page, and the held-out runs of each attack.
const N_SAMPLE_RUNS: usize = 25;
const N_ATTACK_RUNS: u64 = 50;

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

/// Returns the terms of the named attacks; `None` if there is nothing to steal.
fn attack_terms(scenario: &Scenario) -> Option<SearchOptions> {
    let terms =
        SearchOptions { runs: 0, replicates: N_ATTACK_RUNS, ..SearchOptions::usual(scenario) };
    let pays = scenario.kinds.iter().any(|kind| kind.pays_out);
    (pays && terms.check(scenario).is_ok()).then_some(terms)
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
        if has_attack && attack_terms(&pair.sides[0].scenario).is_some() {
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
    let mut found = Vec::new();
    for (name, side) in sets {
        let Some(terms) = attack_terms(&side.scenario) else { continue };
        let search = || -> Result<Vulnerabilities, Halt> {
            let mut lab = PlanEvaluator::new(&side.scenario, threads, stop, &|_| ())?;
            find_attacks(&mut lab, &side.scenario, &terms)
        };
        found.push((name, search()?, terms));
    }

    let Some((_, today, terms)) = found.first() else {
        return Err(Rejection::invalid("These rules pay nobody, so nothing can be stolen."));
    };
    let words = Wording { scenario: &sets[0].1.scenario, terms };
    let all = || found.iter().flat_map(|(_, attacks, _)| &attacks.holes);
    let most = all().map(|attack| attack.taken).fold(1.0, f64::max);

    let mut bars = Vec::new();
    let rows = [Row::One, Row::Two, Row::Stranger, Row::More].into_iter();
    for row in
        rows.filter(|row| all().any(|attack| attack.row == *row)).take(MAX_BARS / found.len())
    {
        for (at, (name, attacks, _)) in found.iter().enumerate() {
            // Two people can do what one can.
            let is_open = |other: Row| other == row || other == Row::One && row == Row::Two;
            let open = attacks.holes.iter().filter(|attack| is_open(attack.row));
            let attack = open.max_by(|one, other| one.taken.total_cmp(&other.taken));

            let who = capital(row_label(row));
            bars.push(Bar {
                label: if found.len() > 1 { format!("{who}: {name}") } else { who },
                note: attack
                    .map(|it| format!("{}: {}", capital(&it.ring), it.name))
                    .unwrap_or_default(),
                text: match attack {
                    Some(it) if it.row == row => words.loss(it),
                    Some(_) => "about as one".to_owned(),
                    None => "nothing found".to_owned(),
                },
                size: attack.map_or(0.0, |it| it.taken / most),
                side: at.min(1),
            });
        }
    }

    // A group of one is a person in the room, so the sentence counts people and names none.
    let sentence = match &today.holes[..] {
        [] => "None of the plans that were tried takes any money today".to_owned(),
        [only] => format!("Today {} could take {}", row_label(only.row), words.loss(only)),
        [first, second, ..] => {
            let [less, more] = [first, second].map(|attack| words.loss(attack));
            format!(
                "Today {} could take {less}, and {} {more}",
                row_label(first.row),
                row_label(second.row)
            )
        }
    };
    Ok(Slide {
        question: Some("What could one dishonest person take, and would we notice?".to_owned()),
        footnote: format!(
            "The most that a few plain plans took, of {} at stake; others may take more. Sums that differ by less than a quarter are about the same.",
            words.approx(today.at_stake)
        ),
        ..Slide::new(sentence, Chart::Bars(bars))
    })
}
