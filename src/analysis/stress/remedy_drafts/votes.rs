//! Drafts against bought and borrowed votes. None of them counts members, who may be false names.

use super::Drafter;
use crate::amendments::steps::prepended;
use crate::amendments::{Amendment, identity_checks};
use crate::stress::Attack;
use folkmoot_base::rules::route::Stage;
use folkmoot_base::rules::weight::Measure;
use folkmoot_engine::scenario::{Kind, knobs};

const DAYS_BEFORE_VOTE: u32 = 7;

/// The keys of a vote that are doubled, each with its words.
const DOUBLED: [(&str, &str); 2] =
    [("quorum", "the quorum is doubled"), ("period", "the vote lasts twice as long")];

impl Drafter<'_> {
    pub(super) fn votes(&self) -> Vec<Amendment> {
        let mut drafts = Vec::new();
        if self.found.holes.iter().any(Attack::uses_false_names) {
            drafts = identity_checks::draft(self.scenario);
        }

        drafts.extend(
            DOUBLED.map(|(key, words)| self.change([words, ""], |kind| self.doubled(kind, key))),
        );
        let delay = format!("every request waits {DAYS_BEFORE_VOTE} days before its vote begins");
        drafts.push(self.change([&delay, ""], |kind| self.delayed(kind).into_iter().collect()));
        drafts.push(self.change(["each member may have only one request open", ""], |kind| {
            vec![(format!("decisions.{}.open_at_most", kind.name), "1".to_owned())]
        }));
        drafts
    }

    /// Doubles the numbers below a key of each stage that is decided by tokens.
    fn doubled(&self, kind: &Kind, key: &str) -> Vec<(String, String)> {
        let path = |stage: &Stage| {
            format!("decisions.{}.route.{}.{}.{key}", kind.name, stage.name, stage.mechanism.key())
        };
        let paths: Vec<String> =
            kind.route.iter().filter(|it| counts_tokens(it)).map(path).collect();

        let mut numbers = knobs(&self.scenario.resolved, false);
        numbers.retain(|knob| {
            let is_number =
                knob.found.trim_matches('"').starts_with(|letter: char| letter.is_ascii_digit());
            is_number && paths.iter().any(|path| knob.path.starts_with(path))
        });
        // The half comes first, and then the double, if it is valid.
        numbers
            .into_iter()
            .filter_map(|knob| Some((knob.path, knob.others.into_iter().nth(1)?)))
            .collect()
    }

    /// Returns the route of a kind with a wait in front, which outlasts a short loan.
    fn delayed(&self, kind: &Kind) -> Option<(String, String)> {
        if !kind.route.iter().any(counts_tokens) {
            return None;
        }

        let wait = format!(
            "{{ name = \"notice\", timelock = {{ delay = \"{DAYS_BEFORE_VOTE} days\" }} }}"
        );
        prepended(self.scenario, kind, &[wait])
    }
}

pub(super) fn counts_tokens(stage: &Stage) -> bool {
    stage.mechanism.weighting().basis.reads(Measure::Tokens)
}
