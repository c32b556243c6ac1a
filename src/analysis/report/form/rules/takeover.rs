//! The lines on who could take control: the sentences of the first screen, and their figures.

use crate::report::form::{FormCell, FormLine, Question, Topic};
use crate::stress::Takeover;
use crate::stress::words::basis_of_rings;
use folkmoot_base::format;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;

const NO_SUCH_BODY: &str = "No elected body decides on a large sum, nor one that anybody can join.";

/// One figure of a takeover.
struct Figure {
    id: &'static str,
    label: &'static str,
    value: fn(&Takeover) -> Option<f64>,
    words: fn(f64) -> String,
}

const FIGURES: [Figure; 5] = [
    Figure {
        id: "fewest_to_control",
        label: "Fewest electors who could take control",
        value: |it| it.fewest_to_control.map(f64::from),
        words: describe_people,
    },
    Figure {
        id: "fewest_to_control_at_turnout",
        label: "Fewest electors who could take control at the stated turnout",
        value: |it| it.fewest_to_control_at_turnout.map(f64::from),
        words: describe_people,
    },
    Figure {
        id: "days_to_control",
        label: "How soon electors could take control",
        value: |it| it.days_to_control,
        words: Takeover::describe_days,
    },
    Figure {
        id: "newcomers_to_control",
        label: "Fewest newcomers who could take control",
        value: |it| it.newcomers_to_control.map(f64::from),
        words: describe_people,
    },
    Figure {
        id: "days_for_newcomers",
        label: "How soon newcomers could take control",
        value: |it| it.days_for_newcomers,
        words: Takeover::describe_days,
    },
];

/// Returns the line of the first screen, and then a line for each figure that any rule set has.
/// There are none unless some rule set has a takeover.
pub(super) fn lines(starts: &[Simulation]) -> Vec<FormLine> {
    let all: Vec<Option<Takeover>> = starts.iter().map(|it| Takeover::of(it.world())).collect();
    if all.iter().all(Option::is_none) {
        return Vec::new();
    }

    let sets: Vec<&Scenario> = starts.iter().map(|start| start.world().scenario()).collect();
    let title = Takeover::question(all.iter().flatten());
    let question =
        Question { basis: basis_of_rings(&sets), ..Question::from_rules(Topic::Takeover, title) };
    let sentences = all.iter().map(|it| it.as_ref().map_or(NO_SUCH_BODY, |it| &it.in_words));
    let line = FormLine::new("takeover", title, sentences.map(FormCell::of_text).collect());

    let mut lines = vec![line.under(&question, "")];
    for figure in FIGURES {
        let values = all.iter().map(|it| it.as_ref().and_then(figure.value));
        if values.clone().any(|value| value.is_some()) {
            let cells = values.map(|value| figure.cell(value)).collect();
            lines.push(FormLine::new(figure.id, figure.label, cells));
        }
    }
    lines
}

impl Figure {
    fn cell(&self, value: Option<f64>) -> FormCell {
        match value {
            Some(value) => FormCell::of_value(value, (self.words)(value)),
            None => FormCell::of_text("does not apply"),
        }
    }
}

fn describe_people(n_people: f64) -> String {
    format::count(n_people as u32)
}
