//! Writes the files of a record, and opens them again.

use crate::folder::{BALLOTS, HOLDERS, LEFT_OUT, Manifest, PROBLEMS, PROPOSALS, RULE};
use crate::import::{DifferingResult, Dropped, Imported, stored};
use crate::record::{Discrepancy, Outcome, Record};
use folkmoot_base::csv_writer;
use folkmoot_engine::scenario::{Problem, Problems};
use std::path::Path;

fn cell(value: Option<impl ToString>) -> String {
    value.map_or_else(String::new, |value| value.to_string())
}

fn csv<const N: usize>(header: [&str; N], rows: impl Iterator<Item = [String; N]>) -> Vec<u8> {
    csv_writer::csv([header.map(str::to_owned)].into_iter().chain(rows))
}

impl Imported {
    /// Returns the name and content of each file of the record's folder. One that the record does
    /// not need is empty.
    pub fn files(&self) -> Vec<(&'static str, Vec<u8>)> {
        let Record { proposals, voters, holders, rules, .. } = &self.record;

        let header = [
            "proposal",
            "opens",
            "closes",
            "kind",
            "options",
            "quorum",
            "electorate",
            "stated_yes",
            "stated_no",
            "outcome",
        ];
        let rows = proposals.iter().map(|it| {
            let options = it
                .options
                .iter()
                .map(|label| label.replace('|', "/"))
                .collect::<Vec<_>>()
                .join("|");
            let [quorum, electorate, yes, no] =
                [it.quorum, it.electorate, it.stated_yes, it.stated_no].map(cell);
            let outcome = cell(it.outcome.map(Outcome::word));
            [
                it.id.clone(),
                cell(it.opens),
                cell(it.closes),
                it.kind.clone(),
                options,
                quorum,
                electorate,
                yes,
                no,
                outcome,
            ]
        });

        let ballots = proposals.iter().flat_map(|proposal| {
            proposal.ballots.iter().map(|it| {
                [
                    proposal.id.clone(),
                    voters[it.voter as usize].clone(),
                    it.choice.to_string(),
                    cell(it.weight),
                    cell(it.time),
                ]
            })
        });

        let register = csv(
            ["voter", "weight"],
            holders.iter().map(|(name, weight)| [name.clone(), weight.to_string()]),
        );

        // The first file is written last, because a folder without it is not a record.
        let mut files = vec![
            (PROPOSALS, csv(header, rows)),
            (BALLOTS, csv(["proposal", "voter", "choice", "weight", "time"], ballots)),
            (HOLDERS, if holders.is_empty() { Vec::new() } else { register }),
            (PROBLEMS, self.problem_table()),
            (RULE, rules.to_toml(self.summary.is_rule_assumed).into_bytes()),
        ];

        let names = files
            .iter()
            .filter(|(_, bytes)| !bytes.is_empty())
            .map(|(name, _)| (*name).to_owned())
            .collect();
        files.push((Record::MANIFEST, Manifest::text(names, proposals).into_bytes()));
        files
    }

    fn problem_table(&self) -> Vec<u8> {
        let differing = self.summary.discrepancies.iter().map(
            |Discrepancy { proposal, total, stated, found }| {
                [proposal.clone(), format!("{total}_differs"), cell(*stated), found.to_string()]
            },
        );
        let results = self.summary.differing_results.iter().map(
            |DifferingResult { proposal, result, stated, found }| {
                [proposal.clone(), format!("{result}_differs"), stated.clone(), found.clone()]
            },
        );

        let unsupported = self.record.proposals.iter().filter_map(|proposal| {
            Some([
                proposal.id.clone(),
                LEFT_OUT.to_owned(),
                String::new(),
                proposal.unsupported.clone()?,
            ])
        });

        let invalid = self
            .record
            .proposals
            .iter()
            .map(|proposal| (proposal, proposal.n_invalid()))
            .filter(|(_, n)| *n > 0);
        let invalid = invalid.map(|(proposal, n)| {
            [proposal.id.clone(), "invalid_ballots".to_owned(), String::new(), n.to_string()]
        });

        let dropped = self.summary.dropped.iter().map(|((proposal, reason), n_ballots)| {
            let problem = match reason {
                Dropped::WithoutProposal => "dropped_without_proposal",
                Dropped::Repeated => "dropped_repeated",
                Dropped::Replaced => "dropped_replaced",
            };
            [proposal.clone(), problem.to_owned(), String::new(), n_ballots.to_string()]
        });

        csv(
            ["proposal", "problem", "stated", "found"],
            differing.chain(results).chain(unsupported).chain(invalid).chain(dropped),
        )
    }
}

impl Record {
    /// Opens the folder that `folkmoot import` wrote, and returns warnings and notes too. Without a
    /// `rule.toml`, the rule in force is assumed as on import.
    ///
    /// # Errors
    /// When the folder holds no record or one of a later format, one of its files cannot be read,
    /// or an import into it was interrupted.
    pub fn open(folder: &Path) -> Result<(Record, Vec<Problem>), Problems> {
        let Imported { record, summary, mut notes } = stored::read(folder)?;

        if summary.repeated + summary.replaced > 0 {
            let message = format!(
                "dropping {} ballots of voters who have another on the proposal",
                summary.repeated + summary.replaced
            );
            notes.push(
                Problem::of_file(&record.name, message)
                    .hint("each voter's last ballot counts")
                    .warning(),
            );
        }

        if summary.without_choice > 0 {
            let message = format!(
                "not counting the ballots whose choice is encrypted or empty: {}",
                summary.without_choice
            );
            notes.push(
                Problem::of_file(&record.name, message)
                    .hint("export shielded votes again after they are revealed")
                    .note(),
            );
        }

        Ok((record, notes))
    }
}
