//! Keeps an import in proportion to its files. A heading, a line of a BLT file or a cell of a
//! workbook may stand for any number of ballots, and the record writes each of them out.

use super::choices::Reading;
use super::draft::ProposalDraft;
use super::readings::Readings;
use crate::ballot::Choice;
use crate::invalid;
use crate::record::Proposal;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::workbook::Workbook;

/// The bytes to which any import may expand, however small its files are.
const BASE_BYTES: usize = 300_000_000;
/// The further bytes of expansion that each byte of the files allows.
const BYTES_PER_BYTE: usize = 20;

/// The bytes that are counted beside any text: for a cell of a workbook, an option of a poll, and
/// an option on a ballot.
const CELL_BYTES: usize = 40;
const OPTION_BYTES: usize = 100;
const MARK_BYTES: usize = 10;

#[derive(Default)]
pub(crate) struct Size {
    n_file_bytes: usize,
    n_expanded_bytes: usize,
}

impl Size {
    pub(crate) fn add_file(&mut self, bytes: &[u8]) {
        self.n_file_bytes += bytes.len();
    }

    pub(crate) fn add_workbook(&mut self, file: &str, workbook: &Workbook) -> Result<(), Problems> {
        let n_text_bytes: usize = workbook.sheets.iter().map(|sheet| sheet.text.len()).sum();
        self.add(
            file,
            n_text_bytes + workbook.n_cells * CELL_BYTES,
            "import fewer workbooks at a time, or save them as CSV",
        )
    }

    /// Charges the estimated size of a proposal's ballots against the limit, before they are built.
    pub(crate) fn add_ballots(
        &mut self,
        listed: &ProposalDraft,
        readings: &Readings,
        voters: &[String],
    ) -> Result<(), Problems> {
        let sizes = listed.entries.iter().map(|entry| {
            let Reading::Cast(choice) = &readings[&entry.mark] else { return 0 };
            listed.proposal.id.len()
                + voters[entry.voter as usize].len()
                + n_marks(choice) * MARK_BYTES
        });
        let hint = "every ballot repeats its proposal's id, its voter and its choice: shorten them, or import fewer";
        self.add("the export", sizes.fold(0, usize::saturating_add), hint)
    }

    pub(crate) fn add_options(&mut self, proposal: &Proposal) -> Result<(), Problems> {
        let hint = "a poll without labels has as many options as its highest number: check the column of choices";
        self.add("the export", proposal.options.len() * OPTION_BYTES, hint)
    }

    fn add(&mut self, place: &str, n_bytes: usize, hint: &str) -> Result<(), Problems> {
        self.n_expanded_bytes = self.n_expanded_bytes.saturating_add(n_bytes);
        if self.n_expanded_bytes
            <= self.n_file_bytes.saturating_mul(BYTES_PER_BYTE).saturating_add(BASE_BYTES)
        {
            return Ok(());
        }
        let expected = format!(
            "files that expand to at most {} MB plus {BYTES_PER_BYTE} times their size",
            BASE_BYTES / 1_000_000
        );
        Err(invalid(place, &expected, "more", hint))
    }
}

fn n_marks(choice: &Choice) -> usize {
    match choice {
        Choice::Approved(options) | Choice::Ranked(options) => options.len(),
        Choice::EqualRanks(ranks) => ranks.iter().map(Vec::len).sum(),
        Choice::Split(shares) | Choice::Points(shares) => shares.len(),
        _ => 0,
    }
}
