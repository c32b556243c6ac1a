//! What each criterion is called. `brief`, `compare` and the workbench all read this table.

use super::criterion::Criterion;

/// The words for a criterion.
pub struct Words {
    label: &'static str,
    note: &'static str,
    /// The unit of its values in the appendix.
    pub unit: &'static str,
    /// What a draft does to it; `{}` stands for a measured difference, such as `3 points lower`.
    pub effect: &'static str,
    /// What one rule set does compared with another; `{}` stands for one of `degrees`.
    pub comparison: &'static str,
    /// The words for a lower and for a higher value.
    pub degrees: [&'static str; 2],
}

impl Criterion {
    /// Returns its label, which starts with a capital.
    pub fn label(self) -> &'static str {
        self.words().label
    }

    /// Returns the small print that says what its values measure; may be empty.
    pub fn note(self) -> &'static str {
        self.words().note
    }

    /// Returns its label for use inside a sentence.
    pub fn name(self) -> String {
        self.label().to_lowercase()
    }

    /// Returns all the words for it.
    #[doc(hidden)]
    #[expect(
        clippy::too_many_lines,
        reason = "one arm for each criterion, so that the compiler finds a missing one"
    )]
    pub fn words(self) -> Words {
        match self {
            Criterion::Power => Words {
                label: "Top member\u{2019}s power over spending",
                note: "share of say that the rules give",
                unit: "%",
                effect: "makes the top member\u{2019}s power over spending {}",
                comparison: "shares power over spending {} evenly",
                degrees: ["more", "less"],
            },
            Criterion::Blockers => Words {
                label: "Groups that can block all work",
                note: "",
                unit: "count",
                effect: "has {} groups that can block all work",
                comparison: "lets {} groups block all work",
                degrees: ["fewer", "more"],
            },
            Criterion::Autonomy => Words {
                label: "Decisions that teams take alone",
                note: "of their own requests",
                unit: "% of decisions",
                effect: "makes the share that teams decide alone {}",
                comparison: "lets teams decide {}",
                degrees: ["less", "more"],
            },
            Criterion::Shortfall => Words {
                label: "Shortfall if the largest funder leaves",
                note: "of plans to the end of the run",
                unit: "% of the spending planned until the end of the run",
                effect: "makes the shortfall if the largest funder leaves {}",
                comparison: "depends {} on the largest funder",
                degrees: ["less", "more"],
            },
            Criterion::Dependence => Words {
                label: "Reserves short within the horizon",
                note: "if the largest funder leaves",
                unit: "% of planned spending",
                effect: "makes the reserves short within the horizon {}",
                comparison: "keeps {} in reserve",
                degrees: ["more", "less"],
            },
            Criterion::Value => Words {
                label: "Value delivered",
                note: "useful work completed",
                unit: "merit per 30 days",
                effect: "delivers {} value",
                comparison: "delivers {} value",
                degrees: ["less", "more"],
            },
            Criterion::Open => Words {
                label: "Requests left undecided",
                note: "at the end",
                unit: "% of those made",
                effect: "makes the share of undecided requests {}",
                comparison: "leaves {} requests undecided",
                degrees: ["fewer", "more"],
            },
            Criterion::Unpaid => Words {
                label: "Approved requests left unfunded",
                note: "",
                unit: "% of those accepted",
                effect: "makes the share of unfunded requests {}",
                comparison: "leaves {} approved requests unfunded",
                degrees: ["fewer", "more"],
            },
            Criterion::Stopped => Words {
                label: "Good requests rejected",
                note: "of all good requests",
                unit: "% of those made",
                effect: "makes the share of good requests rejected {}",
                comparison: "rejects {} good requests",
                degrees: ["fewer", "more"],
            },
            Criterion::Harmful => Words {
                label: "Bad ideas funded",
                note: "of all honest but harmful requests",
                unit: "% of those made",
                effect: "makes the share of bad ideas funded {}",
                comparison: "funds {} bad ideas",
                degrees: ["fewer", "more"],
            },
            Criterion::Quorum => Words {
                label: "Meetings without a quorum",
                note: "of the body that misses it most",
                unit: "% of meetings",
                effect: "makes the share of meetings without a quorum {}",
                comparison: "misses its quorum {} often",
                degrees: ["less", "more"],
            },
            Criterion::Failed => Words {
                label: "Chance of a standstill",
                note: "no money, members or decisions",
                unit: "% of trials",
                effect: "makes the chance of a standstill {}",
                comparison: "comes to a standstill {} often",
                degrees: ["less", "more"],
            },
            Criterion::RunsOut => Words {
                label: "Chance that the money runs out",
                note: "too little for a typical request",
                unit: "% of trials",
                effect: "makes the chance that the money runs out {}",
                comparison: "runs out of money {} often",
                degrees: ["less", "more"],
            },
            Criterion::Taken => Words {
                label: "Money lost",
                note: "to theft and audits",
                unit: "major units",
                effect: "loses {} to theft",
                comparison: "loses {} to the simulated attack",
                degrees: ["less", "more"],
            },
            Criterion::Paid => Words {
                label: "Dishonest requests paid",
                note: "of those made",
                unit: "% of those made",
                effect: "makes the share of dishonest requests paid {}",
                comparison: "pays {} dishonest requests",
                degrees: ["fewer", "more"],
            },
            Criterion::Left => Words {
                label: "Funders who leave",
                note: "of all funders",
                unit: "% of funders",
                effect: "makes the share of funders who leave {}",
                comparison: "loses {} funders",
                degrees: ["fewer", "more"],
            },
            Criterion::Wait => Words {
                label: "Typical wait for a decision",
                note: "half of the requests wait longer",
                unit: "days, median of a trial",
                effect: "makes the typical wait {}",
                comparison: "decides {}",
                degrees: ["sooner", "later"],
            },
            Criterion::Long => Words {
                label: "Long wait",
                note: "one request in ten waits longer",
                unit: "days, nine in ten of a trial",
                effect: "makes the long wait {}",
                comparison: "settles slow requests {}",
                degrees: ["sooner", "later"],
            },
        }
    }
}
