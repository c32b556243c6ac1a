//! What each criterion is called. `brief`, `compare` and the workbench all read this table.

use super::row::Row;

impl Row {
    /// Returns its label, which starts with a capital.
    pub fn label(self) -> &'static str {
        self.words()[0]
    }

    /// Returns the small print that says what its values measure; may be empty.
    pub fn note(self) -> &'static str {
        self.words()[1]
    }

    /// Returns its label for use inside a sentence.
    pub fn name(self) -> String {
        self.label().to_lowercase()
    }

    fn words(self) -> [&'static str; 2] {
        match self {
            Row::Power => ["Top member\u{2019}s power over spending", "share of say that the rules give"],
            Row::Blockers => ["Groups that can block all work", ""],
            Row::Autonomy => ["Decisions that teams take alone", "of their own requests"],
            Row::Shortfall => ["Shortfall if the largest funder leaves", "of plans to the end of the run"],
            Row::Dependence => ["Reserves short within the horizon", "if the largest funder leaves"],
            Row::Value => ["Value delivered", "useful work completed"],
            Row::Open => ["Requests left undecided", "at the end"],
            Row::Unpaid => ["Approved requests left unfunded", ""],
            Row::Stopped => ["Good requests rejected", "of all good requests"],
            Row::Harmful => ["Bad ideas funded", "of all honest but harmful requests"],
            Row::Quorum => ["Meetings without a quorum", "of the body that misses it most"],
            Row::Failed => ["Chance of a standstill", "no money, members or decisions"],
            Row::RunsOut => ["Chance that the money runs out", "too little for a typical request"],
            Row::Taken => ["Money lost", "to theft and audits"],
            Row::Paid => ["Dishonest requests paid", "of those made"],
            Row::Left => ["Funders who leave", "of all funders"],
            Row::Wait => ["Typical wait for a decision", "half of the requests wait longer"],
            Row::Long => ["Long wait", "one request in ten waits longer"],
        }
    }
}
