//! The folder of a record: writing its files, and opening them again.

use crate::import::{Dropped, Imported, import};
use crate::record::{Discrepancy, Outcome, Record};
use crate::rule::Rules;
use crate::table::{Content, Notation};
use crate::{invalid, settings};
use folkmoot_base::text::guarded;
use folkmoot_model::input::Limit;
use folkmoot_model::scenario::{Problem, Problems};
use std::path::Path;

const PROPOSALS: &str = "proposals.csv";
const BALLOTS: &str = "ballots.csv";
const HOLDERS: &str = "holders.csv";
const PROBLEMS: &str = "problems.csv";
const RULE: &str = "rule.toml";

/// The totals that `proposals.csv` has no column for, so that only `problems.csv` knows where they differ.
const UNSTORED_TOTALS: [&str; 2] = ["weight", "ballots"];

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
        vec![
            (PROPOSALS, csv(header, rows)),
            (BALLOTS, csv(["proposal", "voter", "choice", "weight", "time"], ballots)),
            (HOLDERS, if holders.is_empty() { Vec::new() } else { register }),
            (PROBLEMS, self.problem_table()),
            (RULE, rules.to_toml(self.summary.is_rule_assumed).into_bytes()),
        ]
    }

    fn problem_table(&self) -> Vec<u8> {
        let differing = self.summary.discrepancies.iter().map(|Discrepancy { proposal, total, stated, found }| {
            [proposal.clone(), format!("{total}_differs"), cell(*stated), found.to_string()]
        });
        let dropped = self.summary.dropped.iter().map(|((proposal, reason), n_ballots)| {
            let problem = match reason {
                Dropped::WithoutProposal => "dropped_without_proposal",
                Dropped::Repeated => "dropped_repeated",
                Dropped::Replaced => "dropped_replaced",
            };
            [proposal.clone(), problem.to_owned(), String::new(), n_ballots.to_string()]
        });
        csv(["proposal", "problem", "stated", "found"], differing.chain(dropped))
    }
}

impl Record {
    /// The names of all files that [`Record::open`] reads.
    pub const FILES: [&str; 5] = [PROPOSALS, BALLOTS, HOLDERS, PROBLEMS, RULE];

    /// Returns whether a folder holds a record.
    pub fn is_in(folder: &Path) -> bool {
        [PROPOSALS, BALLOTS].iter().all(|name| folder.join(name).is_file())
    }

    /// Opens the folder that `folkmoot import` wrote, and returns warnings and notes too. Without a `rule.toml`, the rule in force is
    /// assumed as on import.
    ///
    /// # Errors
    /// When the folder holds no record, or one of its files cannot be read.
    pub fn open(folder: &Path) -> Result<(Record, Vec<Problem>), Problems> {
        let name = folder.display().to_string();
        if !Record::is_in(folder) {
            let found = if folder.is_dir() {
                "a folder without them"
            } else if folder.exists() {
                "a file"
            } else {
                "nothing of this name"
            };
            let hint = "`folkmoot import FILES --out DIR` makes a record from exports";
            return Err(invalid(&name, "a folder with `proposals.csv` and `ballots.csv`", found, hint));
        }
        let tables =
            Vec::from_iter([PROPOSALS, BALLOTS, HOLDERS].iter().map(|name| folder.join(name)).filter(|path| path.exists()));
        let Imported { mut record, summary, mut notes } = import(&tables, None)?;
        if summary.repeated + summary.replaced > 0 {
            let message =
                format!("dropping {} ballots of voters who have another on the proposal", summary.repeated + summary.replaced);
            notes.push(Problem::of_file(&name, message).hint("each voter's last ballot counts").warning());
        }
        if summary.without_choice > 0 {
            let message = format!("not counting the ballots whose choice is encrypted or empty: {}", summary.without_choice);
            notes.push(Problem::of_file(&name, message).hint("export shielded votes again after they are revealed").note());
        }
        if folder.join(RULE).exists() {
            record.rules = Rules::load(&folder.join(RULE), None)?;
        }
        if folder.join(PROBLEMS).exists() {
            record.read_problems(&folder.join(PROBLEMS))?;
        }
        Ok((Record { name, ..record }, notes))
    }

    fn read_problems(&mut self, path: &Path) -> Result<(), Problems> {
        let (file, score) = (path.display().to_string(), |cell: &str| usize::from(cell == "problem"));
        let bytes = Limit::RECORD.read(path).map_err(|error| settings::cannot_read(path, &error, "import the record again"))?;
        let positions: std::collections::BTreeMap<String, usize> =
            self.proposals.iter().map(|it| it.id.clone()).zip(0..).collect();
        for table in Content::decode(bytes, &file, &score, &mut Vec::new())?.tables(&file, &score, Notation::default())? {
            let [id, problem, stated, found] = ["proposal", "problem", "stated", "found"].map(|name| table.column(name));
            table.for_each(|row| {
                let total = row.text(problem).strip_suffix("_differs").filter(|total| UNSTORED_TOTALS.contains(total));
                if let Some((total, at)) = total.zip(positions.get(row.text(id))) {
                    let (proposal, total) = (row.text(id).to_owned(), total.to_owned());
                    self.proposals[*at].discrepancies.push(Discrepancy {
                        proposal,
                        total,
                        stated: row.amount(stated, 0)?,
                        found: row.amount(found, 0)?.unwrap_or_default(),
                    });
                }
                Ok(())
            })?;
        }
        Ok(())
    }
}
