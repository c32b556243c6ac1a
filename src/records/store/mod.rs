//! The folder of a record, and how its files are written.

mod manifest;
mod open;

pub(crate) use manifest::StoredPoll;
pub(crate) use open::{is_stored, read};

use crate::import::{DifferingResult, Dropped, Imported};
use crate::record::{Discrepancy, Outcome, Record};
use folkmoot_base::text::guarded;
use manifest::Manifest;

const PROPOSALS: &str = "proposals.csv";
const BALLOTS: &str = "ballots.csv";
const HOLDERS: &str = "holders.csv";
const PROBLEMS: &str = "problems.csv";
const RULE: &str = "rule.toml";

/// The problem of a proposal that cannot be counted.
const LEFT_OUT: &str = "left_out";

/// Returns the decimal mark of a stored table, unless a spreadsheet has saved it with another separator.
pub(crate) fn decimal_mark(table: &[u8]) -> Option<char> {
    table.iter().find(|byte| b",;\t\n".contains(byte)).filter(|byte| **byte == b',').map(|_| '.')
}

fn cell(value: Option<impl ToString>) -> String {
    value.map_or_else(String::new, |value| value.to_string())
}

fn csv<const N: usize>(header: [&str; N], rows: impl Iterator<Item = [String; N]>) -> Vec<u8> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    for row in [header.map(str::to_owned)].into_iter().chain(rows) {
        row.iter().try_for_each(|cell| writer.write_field(guarded(cell).as_bytes())).expect("memory does not fail");
        writer.write_record(None::<&[u8]>).expect("rows are equally long");
    }
    writer.into_inner().expect("memory does not fail")
}

impl Imported {
    /// Returns the name and content of each file of the record's folder. One that the record does not need is empty.
    pub fn files(&self) -> Vec<(&'static str, Vec<u8>)> {
        let Record { proposals, voters, holders, rules, .. } = &self.record;
        let header =
            ["proposal", "opens", "closes", "kind", "options", "quorum", "electorate", "stated_yes", "stated_no", "outcome"];
        let rows = proposals.iter().map(|it| {
            let options = Vec::from_iter(it.options.iter().map(|label| label.replace('|', "/"))).join("|");
            let [quorum, electorate, yes, no] = [it.quorum, it.electorate, it.stated_yes, it.stated_no].map(cell);
            let outcome = cell(it.outcome.map(Outcome::word));
            [it.id.clone(), cell(it.opens), cell(it.closes), it.kind.clone(), options, quorum, electorate, yes, no, outcome]
        });
        let ballots = proposals.iter().flat_map(|proposal| {
            proposal.ballots.iter().map(|it| {
                [proposal.id.clone(), voters[it.voter as usize].clone(), it.choice.to_string(), cell(it.weight), cell(it.time)]
            })
        });
        let register = csv(["voter", "weight"], holders.iter().map(|(name, weight)| [name.clone(), weight.to_string()]));
        // The first is written last, and without it a folder is no record.
        let mut files = vec![
            (PROPOSALS, csv(header, rows)),
            (BALLOTS, csv(["proposal", "voter", "choice", "weight", "time"], ballots)),
            (HOLDERS, if holders.is_empty() { Vec::new() } else { register }),
            (PROBLEMS, self.problem_table()),
            (RULE, rules.to_toml(self.summary.is_rule_assumed).into_bytes()),
        ];
        let names = files.iter().filter(|(_, bytes)| !bytes.is_empty()).map(|(name, _)| (*name).to_owned()).collect();
        files.push((manifest::NAME, Manifest::text(names, proposals).into_bytes()));
        files
    }

    fn problem_table(&self) -> Vec<u8> {
        let differing = self.summary.discrepancies.iter().map(|Discrepancy { proposal, total, stated, found }| {
            [proposal.clone(), format!("{total}_differs"), cell(*stated), found.to_string()]
        });
        let results = self.summary.differing_results.iter().map(|DifferingResult { proposal, result, stated, found }| {
            [proposal.clone(), format!("{result}_differs"), stated.clone(), found.clone()]
        });
        let unsupported = self.record.proposals.iter().filter_map(|proposal| {
            Some([proposal.id.clone(), LEFT_OUT.to_owned(), String::new(), proposal.unsupported.clone()?])
        });
        let invalid = self.record.proposals.iter().map(|proposal| (proposal, proposal.n_invalid())).filter(|(_, n)| *n > 0);
        let invalid =
            invalid.map(|(proposal, n)| [proposal.id.clone(), "invalid_ballots".to_owned(), String::new(), n.to_string()]);
        let dropped = self.summary.dropped.iter().map(|((proposal, reason), n_ballots)| {
            let problem = match reason {
                Dropped::WithoutProposal => "dropped_without_proposal",
                Dropped::Repeated => "dropped_repeated",
                Dropped::Replaced => "dropped_replaced",
            };
            [proposal.clone(), problem.to_owned(), String::new(), n_ballots.to_string()]
        });
        csv(["proposal", "problem", "stated", "found"], differing.chain(results).chain(unsupported).chain(invalid).chain(dropped))
    }
}

impl Record {
    /// The names of the files that [`Record::open`] reads, beside [`Record::MANIFEST`].
    pub const FILES: [&str; 5] = [PROPOSALS, BALLOTS, HOLDERS, PROBLEMS, RULE];

    /// The name of the file that gives a record's format, its files and its polls. Records of Folkmoot 0.1.0 have none.
    pub const MANIFEST: &str = manifest::NAME;
}
