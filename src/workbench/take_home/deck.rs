//! Builds the slides of a presentation, in the order of the one-hour meeting in the guide for
//! facilitators.

use super::{Presenter, Setup};
use crate::edit::Tree;
use crate::editor::Meeting;
use crate::rejection::Rejection;
use crate::results::slides::{Bars, Slide};
use crate::results::{DRAFT, Depth, N_FIRST_RUNS, TRIALS_BEFORE_CHECK};
use crate::session::levers::Lever;
use crate::session::{NamedProposal, Session, Settings, Staged};
use crate::start::{Answers, scenario_text};
use folkmoot_analysis::report::form::describe_changes;
use std::sync::atomic::AtomicBool;

/// The number of runs behind the sample result on the start page.
const N_SAMPLE_RUNS: usize = 25;

/// A request for the slide at index `at` of the deck: the body of `POST /api/slide`. With
/// `is_quick`, the runs that verdicts need are skipped.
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
    Lever,
    /// An amendment, with its place among the others, from 1.
    Proposal(NamedProposal, usize),
    Event {
        id: String,
        label: String,
    },
    Comparison,
}

impl Topic {
    pub(super) fn title(&self) -> String {
        match self {
            Topic::Rules => "Who decides what".to_owned(),
            Topic::Today => "Today".to_owned(),
            Topic::Lever => "One rule".to_owned(),
            Topic::Proposal(proposal, _) => proposal.name.clone(),
            Topic::Event { label, .. } => label.clone(),
            Topic::Comparison => "Side by side".to_owned(),
        }
    }

    fn has_verdicts(&self) -> bool {
        matches!(self, Topic::Comparison)
    }
}

impl Presenter {
    /// Returns the start page's sample: the slide "Today" for the form's default answers, with
    /// their lever table.
    pub(crate) fn sample(threads: usize, stop: &AtomicBool) -> Result<Slide, Rejection> {
        let text = scenario_text(&Answers::first())?;
        let mut presenter = Presenter::new(&Setup::new([&text, &text], Vec::new()), threads)?;
        let slide = presenter.slide_on(&Topic::Today, N_SAMPLE_RUNS, false, stop)?;
        let lever = presenter.runner.lever(presenter.session.staged()?, N_FIRST_RUNS, stop)?;
        Ok(Slide { lever, ..slide })
    }

    /// Returns the amendments to present: the named ones that change something, plus the draft if
    /// it differs from them and from the baseline.
    fn proposals(&self) -> Vec<NamedProposal> {
        let Setup { texts, named, .. } = &self.setup;
        let content = |text: &str| Tree::parse("", text).ok();
        let mut known = named.iter().map(|it| &it.texts[1]).chain([&texts[0]]);

        let mut proposals = named.clone();
        proposals.retain(|kept| !self.idle.contains(&kept.name));
        if known.all(|text| content(text) != content(&texts[1])) {
            proposals.push(NamedProposal {
                name: DRAFT.to_owned(),
                summary: String::new(),
                texts: texts.clone(),
                what_ifs: self.setup.what_ifs.clone(),
            });
        }
        proposals
    }

    pub(super) fn outline(&mut self) -> Result<Vec<Topic>, Rejection> {
        self.reset();
        self.session.set_fitting_events(self.session.events_of_slides());
        let pair = self.session.valid_pair()?;
        let proposals = self.proposals();
        let has_proposals = !proposals.is_empty();

        let mut topics = vec![Topic::Rules, Topic::Today];
        if !Lever::all_of(&pair.sides).is_empty() {
            topics.push(Topic::Lever);
        }
        topics
            .extend(proposals.into_iter().zip(1..).map(|(it, number)| Topic::Proposal(it, number)));
        for choice in Meeting::of(&self.session, pair).what_ifs {
            if choice.is_event && choice.is_chosen {
                topics.push(Topic::Event { id: choice.id.to_owned(), label: choice.label });
            }
        }
        if has_proposals {
            topics.push(Topic::Comparison);
        }
        Ok(topics)
    }

    /// Computes the slide at index `at` from up to `n` runs. An index beyond the deck gives the
    /// last slide. With `has_verdicts`, a slide that shows verdicts is also run under other
    /// assumptions; without, a lever table gets only its first figures.
    pub fn slide(
        &mut self,
        at: usize,
        n: usize,
        has_verdicts: bool,
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        let topics = self.outline()?;
        let slide = self.slide_on(&topics[at.min(topics.len() - 1)], n, has_verdicts, stop)?;
        let outline = topics.iter().map(Topic::title).collect();
        Ok(Slide { outline, ..slide })
    }

    /// Computes the slide at index `at`, skipping the runs under other assumptions that its
    /// verdicts need. Sets `awaits_verdicts` if the slide should have verdicts.
    fn quick_slide(&mut self, at: usize, stop: &AtomicBool) -> Result<Slide, Rejection> {
        let topics = self.outline()?;
        let at = at.min(topics.len() - 1);
        let slide = self.slide_on(&topics[at], TRIALS_BEFORE_CHECK, false, stop)?;

        let outline = topics.iter().map(Topic::title).collect();
        let awaits_verdicts = topics[at].has_verdicts();
        Ok(Slide { outline, awaits_verdicts, ..slide })
    }

    /// Computes the slide that the page asks for, from up to `TRIALS_BEFORE_CHECK` runs. A quick
    /// request skips the runs that verdicts need.
    pub(crate) fn answer(
        &mut self,
        request: SlideRequest,
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        if request.is_quick {
            return self.quick_slide(request.at, stop);
        }
        self.slide(request.at, TRIALS_BEFORE_CHECK, true, stop)
    }

    /// Loads `draft`, the `named` amendments and the `events` that fit into the session beside the
    /// present rules, and returns the rule sets to simulate.
    fn stage(
        &mut self,
        draft: &str,
        named: Vec<NamedProposal>,
        events: Settings,
    ) -> Result<Staged, Rejection> {
        self.session.named = named;
        self.session.change([self.setup.texts[0].clone(), draft.to_owned()], None);
        self.session.set_fitting_events(events);
        self.session.staged().cloned()
    }

    fn slide_on(
        &mut self,
        topic: &Topic,
        n: usize,
        has_verdicts: bool,
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        let baseline = self.setup.texts[0].clone();
        let (draft, named) = match topic {
            Topic::Proposal(it, _) => (it.texts[1].clone(), vec![it.clone()]),
            Topic::Event { .. } | Topic::Comparison => (baseline, self.proposals()),
            Topic::Lever => (self.setup.texts[1].clone(), Vec::new()),
            Topic::Rules | Topic::Today => (baseline, Vec::new()),
        };
        let task = self.stage(&draft, named, Settings::new())?;
        let runner = &self.runner;

        Ok(match topic {
            Topic::Rules => {
                let form = runner.forms(0, Depth::Trials, stop).of_draft(&task)?;
                Slide::of_rules(&task.pair.sides[0].scenario, &form)
            }
            Topic::Today => runner.comparisons(&task, n, Depth::Disputes, stop)?.slide_of_today(),
            Topic::Lever => {
                // A page takes the later waits from the meeting view, so a quick slide needs none.
                let n_runs = if has_verdicts { n } else { n.min(runner.n_first_runs()) };
                // The table reads the runs of the look for two of its rows.
                let look = runner.comparisons(&task, n, Depth::Requests, stop)?;
                let table = runner.lever(&task, n_runs, stop)?;
                let table =
                    table.ok_or_else(|| Rejection::invalid("These rules have no lever."))?;
                look.slide_of_lever(table)
            }
            Topic::Proposal(proposal, number) => {
                let look = runner.comparisons(&task, n, Depth::Disputes, stop)?;
                let changes = describe_proposal(&self.session)?;
                Slide { changes, ..look.slide_of_proposal(&proposal.name, *number) }
            }
            Topic::Event { id, label } => self.slide_of_event(id, label, &task, n, stop)?,
            Topic::Comparison => self.slide_of_all(&task, n, has_verdicts, stop)?,
        })
    }

    /// Returns the slide with all amendments side by side. Their figures are those of their own
    /// slides.
    fn slide_of_all(
        &mut self,
        task: &Staged,
        n: usize,
        has_verdicts: bool,
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        let mut slides = Vec::new();
        for proposal in self.proposals() {
            let own = self.stage(&proposal.texts[1], Vec::new(), Settings::new())?;
            if has_verdicts {
                self.runner.check(&own, stop)?;
            }
            let look = self.runner.comparisons(&own, n, Depth::Disputes, stop)?;
            slides.extend(look.slide_of_proposal(&proposal.name, 1).answers);
        }

        let form = self.runner.forms(n, Depth::Disputes, stop).overall(task, has_verdicts)?;
        let bars = Bars::side_by_side(&form, &slides);
        let slide = Slide::of_form("Which do we try, and when do we look again?", form);
        Ok(Slide { bars: Some(bars), ..slide })
    }

    /// Returns the slide of the event `id`. `calm` holds the same rule sets without any event, for
    /// comparison.
    fn slide_of_event(
        &mut self,
        id: &str,
        title: &str,
        calm: &Staged,
        n: usize,
        stop: &AtomicBool,
    ) -> Result<Slide, Rejection> {
        let mut events = self.setup.clone().with_all_events().events;
        events.retain(|own, _| own == id);
        let task = self.stage(&self.setup.texts[0].clone(), self.proposals(), events)?;

        // A proposal that the event does not fit has no column.
        let mut calm = calm.clone();
        calm.named.retain(|it| task.named.iter().any(|own| own.name == it.name));

        let forms = self.runner.forms(n, Depth::Requests, stop);
        let with = forms.of_named(&task)?;
        let without = forms.of_named(&calm)?;
        let look = self.runner.comparisons(&task, n, Depth::Requests, stop)?;
        Ok(look.slide_of_event(title, with, &without))
    }
}

/// Describes the draft's changes for a slide: the labels of the chosen what-ifs if they explain all
/// of them, or else the changed rows of who decides what, or else the changed keys.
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

    let rows = describe_changes(pair.scenarios());
    Ok(if rows.is_empty() { meeting.changes } else { rows })
}
