//! The `.pb` file of a participatory budget, with the sections `META`, `PROJECTS` and `VOTES`.
//! Nothing about a voter is copied.
//!
//! - The file's `vote_type` says what a ballot is: approvals for `approval` and `choose-1`, a
//!   ranking for `ordinal`, and points for `cumulative` and `scoring`.
//! - On a ballot that ranks `n` projects, the first scores `n` points, the second one point less,
//!   and so on, unless the file states the points.
//!
//! The file's `rule` gives the method of the count:
//!
//! - **`greedy`, `greedy-threshold`:** `greedy`; if the file has a `min_project_score_threshold`,
//!   projects that score less cannot win
//! - **`greedy-no-skip`:** `greedy_no_skip`
//! - **`equalshares`, `equalshares/add1`:** `equal_shares`, `equal_shares_add1`; if the ballots are
//!   not approvals, the poll is left out
//! - **`equalshares-comparison`, `equalshares/add1-comparison`:** `equal_shares_comparison`,
//!   `equal_shares_add1_comparison`; likewise only for approvals
//! - **`greedy-custom`, `greedy-exclusive`, `unknown` or none:** `greedy`, with a warning
//!
//! # Source
//! Pabulib's own checker, `pabulib-checker` 1.0.8.

mod repeats;

use crate::amount::Amount;
use crate::ballot::Choice;
use crate::import::checks::compare;
use crate::import::draft::Draft;
use crate::import::formats::anonymous::{Pile, add_poll, stem};
use crate::invalid;
use crate::method::Method;
use crate::record::Proposal;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::Moment;
use folkmoot_scenario_file::table::{Cells, MAX_COLUMNS, Scanner};
use repeats::Repeats;
use std::collections::{BTreeMap, BTreeSet};

const SECTIONS: [&str; 3] = ["META", "PROJECTS", "VOTES"];

const CUT_OFF_HINT: &str = "the file seems to be cut off: download it again";

#[derive(Clone, Copy, PartialEq, Eq)]
enum VoteType {
    Approval,
    Ordinal,
    Points,
}

/// Returns whether a file that starts with this text is Pabulib's.
pub(crate) fn is_start(start: &str) -> bool {
    let first = start.trim_start().split(['\n', '\r']).next().unwrap_or_default();
    first.trim_matches([';', '"', ' ']).eq_ignore_ascii_case(SECTIONS[0])
}

/// A row with the header of its section.
struct Line<'l> {
    file: &'l str,
    header: &'l Cells,
    cells: &'l Cells,
}

impl Line<'_> {
    fn text(&self, column: Option<usize>) -> &str {
        column
            .and_then(|at| self.cells.texts().get(at))
            .map(String::as_str)
            .filter(|text| *text != "None")
            .unwrap_or_default()
    }

    fn error(&self, expected: &str, found: &str, hint: &str) -> Problems {
        let line = self.cells.line();
        invalid(&format!("{}:{line}", self.file), expected, found, hint)
    }

    fn amount(&self, column: Option<usize>) -> Result<Option<Amount>, Problems> {
        let (Some(at), text @ [_, ..]) = (column, self.text(column).as_bytes()) else {
            return Ok(None);
        };
        let text = String::from_utf8_lossy(text);
        let wrong = || {
            self.error(
                &format!("a number in the column `{}`", self.header.texts()[at]),
                &format!("`{text}`"),
                NUMBER_HINT,
            )
        };
        number(&text).map(Some).ok_or_else(wrong)
    }

    fn check_width(&self) -> Result<(), Problems> {
        let n_headings = self.header.filled().len();
        let n_cells = self.cells.texts().len();
        if n_cells < n_headings || self.cells.filled().len() > self.header.texts().len() {
            let hint = "the file may be cut off, or a cell with `;` lacks its quotes";
            return Err(self.error(
                &format!("{n_headings} cells in this row"),
                &n_cells.to_string(),
                hint,
            ));
        }
        Ok(())
    }
}

const NUMBER_HINT: &str = "write it as in `12500.5`, without marks between thousands";

/// Parses an amount, with a point or the decimal comma of older files. Rejects a comma before three
/// digits, which might separate thousands.
fn number(text: &str) -> Option<Amount> {
    let may_be_thousands = text.split_once(',').is_some_and(|(_, decimals)| decimals.len() == 3);
    Amount::parse(&text.replace(',', "."), 0).filter(|_| !may_be_thousands)
}

/// The positions of the columns that are read, in the section that has them.
#[derive(Default)]
struct Columns {
    id: Option<usize>,
    name: Option<usize>,
    cost: Option<usize>,
    score: Option<usize>,
    /// The column with the number of ballots that name a project, if that is not also its score.
    n_voters: Option<usize>,
    selected: Option<usize>,
    vote: Option<usize>,
    points: Option<usize>,
    strength: Option<usize>,
}

#[derive(Default)]
struct Budget {
    meta: BTreeMap<String, String>,
    vote_type: Option<VoteType>,
    columns: Columns,
    poll: Proposal,
    /// The option number for each project id.
    options: BTreeMap<String, u32>,
    voters: BTreeSet<String>,
    piles: Vec<Pile>,
    /// For each option, the stated and the counted number of ballots that name it.
    n_voters: Vec<(Option<Amount>, Amount)>,
    repeats: Repeats,
    /// The projects that the city has added to the winners of its rule.
    added: Vec<u32>,
}

impl Budget {
    fn meta(&self, key: &str) -> &str {
        self.meta.get(key).map_or("", String::as_str)
    }

    fn stated(&self, key: &str, file: &str) -> Result<Option<Amount>, Problems> {
        let wrong = |text| {
            invalid(
                file,
                &format!("a number for `{key}` in `META`"),
                &format!("`{text}`"),
                NUMBER_HINT,
            )
        };
        Some(self.meta(key))
            .filter(|text| !text.is_empty())
            .map(|text| number(text).ok_or_else(|| wrong(text)))
            .transpose()
    }

    fn read_header(&mut self, section: usize, line: &Line) -> Result<(), Problems> {
        self.vote_type = match self.meta("vote_type").to_lowercase().as_str() {
            "approval" | "choose-1" => Some(VoteType::Approval),
            "ordinal" => Some(VoteType::Ordinal),
            "cumulative" | "scoring" => Some(VoteType::Points),
            _ => None,
        };

        let find = |name: &str| {
            line.cells.texts().iter().position(|heading| heading.eq_ignore_ascii_case(name))
        };
        self.columns = Columns {
            id: if section == 1 { find("project_id").or(Some(0)) } else { find("voter_id") },
            name: find("name"),
            cost: find("cost"),
            score: find(if self.vote_type == Some(VoteType::Approval) { "votes" } else { "score" }),
            n_voters: find("votes").filter(|_| self.vote_type != Some(VoteType::Approval)),
            selected: find("selected"),
            vote: find("vote"),
            points: find("points"),
            strength: find("vote_strength"),
        };

        let needs_points = section == 2 && self.vote_type == Some(VoteType::Points);
        let needed = [("cost", section == 1), ("vote", section == 2), ("points", needs_points)];
        let Some((missing, _)) =
            needed.into_iter().find(|(name, is_needed)| *is_needed && find(name).is_none())
        else {
            return Ok(());
        };
        let expected = format!("the column `{missing}` in `{}`", SECTIONS[section]);
        Err(line.error(
            &expected,
            "none",
            "the line after a section's name holds its headings, between `;`",
        ))
    }

    fn read_project(&mut self, line: &Line) -> Result<(), Problems> {
        line.check_width()?;
        let id = line.text(self.columns.id);
        let name = line.text(self.columns.name);
        let option = self.poll.options.len() as u32 + 1;
        if self.options.insert(id.to_owned(), option).is_some() {
            return Err(line.error(
                "each project once",
                &format!("`{id}` twice"),
                "give each project an id of its own",
            ));
        }

        self.poll.options.push(if name.is_empty() || name == id {
            id.to_owned()
        } else {
            format!("{id}: {name}")
        });
        let no_cost = || line.error(&format!("the cost of `{id}`"), "an empty cell", "fill it in");
        self.poll.poll.costs.push(line.amount(self.columns.cost)?.ok_or_else(no_cost)?);
        self.poll.stated_scores.push(line.amount(self.columns.score)?);
        self.n_voters.push((line.amount(self.columns.n_voters)?, Amount::ZERO));

        let selected = line.amount(self.columns.selected)?;
        self.poll.states_no_winner = selected.is_some_and(|it| it != Amount::ONE)
            && (option == 1 || self.poll.states_no_winner);
        // 2 and 3 mark projects that a city's own rules have added.
        if selected > Some(Amount::ONE) {
            self.added.push(option);
        } else if selected > Some(Amount::ZERO) {
            self.poll.stated_winners.push(option);
        }
        Ok(())
    }

    fn read_vote(&mut self, line: &Line) -> Result<(), Problems> {
        line.check_width()?;
        let voter = line.text(self.columns.id);
        if !voter.is_empty() && !self.voters.insert(voter.to_owned()) {
            return Err(line.error(
                "each voter once",
                &format!("`{voter}` twice"),
                "remove the copy, or give it another id",
            ));
        }

        let list =
            |column| line.text(column).split(',').map(str::trim).filter(|item| !item.is_empty());
        let unknown = |id| {
            line.error(
                "the id of a project",
                &format!("`{id}`"),
                "add it to `PROJECTS`, or correct the vote",
            )
        };
        let options = list(self.columns.vote)
            .map(|id| self.options.get(id).copied().ok_or_else(|| unknown(id)));
        let options: Vec<u32> = options.collect::<Result<_, _>>()?;

        let weight = line.amount(self.columns.strength)?;
        options.iter().for_each(|option| {
            self.n_voters[*option as usize - 1].1 += weight.unwrap_or(Amount::ONE)
        });
        let mut named = BTreeSet::new();
        let mut once: Vec<_> =
            options.iter().copied().filter(|option| named.insert(*option)).collect();
        if once.len() < options.len() {
            self.repeats.add(&options, &once, weight.unwrap_or(Amount::ONE), self.vote_type);
        }

        let choice = if self.vote_type == Some(VoteType::Points)
            || self.columns.points.is_some() && self.vote_type == Some(VoteType::Ordinal)
        {
            let points: Option<Vec<Amount>> =
                list(self.columns.points).map(|points| Amount::parse(points, 0)).collect();
            let wrong = || {
                let found = format!("`{}`", line.text(self.columns.points));
                line.error("points from 0 for each project of the vote", &found, "correct the row")
            };
            let mut sums = BTreeMap::<u32, Amount>::new();
            let points = points.filter(|points| points.len() == options.len()).ok_or_else(wrong)?;
            options
                .into_iter()
                .zip(points)
                .for_each(|(option, points)| *sums.entry(option).or_default() += points);
            Choice::Points(
                sums.into_iter().map(|(option, points)| (option, points.votes())).collect(),
            )
        } else if self.vote_type == Some(VoteType::Ordinal) {
            Choice::Ranked(once)
        } else {
            once.sort_unstable();
            Choice::Approved(once)
        };

        self.piles.push(Pile { choice, n_ballots: 1, weight });
        Ok(())
    }

    /// Sets the method, or the reason why the poll cannot be counted.
    fn read_rule(&mut self, file: &str, draft: &mut Draft) -> Result<(), Problems> {
        let rule = self.meta("rule").to_lowercase();
        let method = match rule.as_str() {
            "greedy" | "greedy-threshold" => Some(Method::Greedy),
            "greedy-no-skip" => Some(Method::GreedyNoSkip),
            "equalshares" => Some(Method::EqualShares),
            "equalshares/add1" => Some(Method::EqualSharesAdd1),
            "equalshares-comparison" => Some(Method::EqualSharesComparison),
            "equalshares/add1-comparison" => Some(Method::EqualSharesAdd1Comparison),
            "" | "unknown" | "greedy-custom" | "greedy-exclusive" => {
                let what = if rule.is_empty() {
                    "no rule".to_owned()
                } else {
                    format!("the rule `{rule}`, whose terms it does not state")
                };
                let hint = "the winners may differ from the real ones; see `comment` in the file";
                draft.warn(file, &format!("counting greedily a budget with {what}"), hint);
                Some(Method::Greedy)
            }
            _ => None,
        };

        let is_shared_equally = method.is_some_and(Method::has_equal_shares);
        let has_default = self.vote_type == Some(VoteType::Points)
            && !["", "0"].contains(&self.meta("default_score"));
        let reason = match self.vote_type {
            None => Some(format!("the `vote_type` `{}` is not known", self.meta("vote_type"))),
            _ if method.is_none() => Some(format!("the rule `{rule}` is not known")),
            Some(VoteType::Ordinal | VoteType::Points) if is_shared_equally => {
                Some(format!("the rule `{rule}` is known only for approval ballots"))
            }
            _ => has_default.then(|| "a `default_score` other than 0 is not known".to_owned()),
        };

        (self.poll.unsupported, self.poll.poll.method) = (reason, method);
        self.poll.poll.min_score = self.stated("min_project_score_threshold", file)?;
        let no_budget =
            || invalid(file, "`budget` in `META`", "none", "add a line such as `budget;100000`");
        self.poll.poll.budget = Some(self.stated("budget", file)?.ok_or_else(no_budget)?);
        Ok(())
    }
}

/// Reads a date such as `30.06.2020`; `None` for a year alone.
fn date(text: &str) -> Option<Moment> {
    Moment::parse_date(&text.rsplit('.').collect::<Vec<_>>().join("-"))
        .filter(|_| text.len() == "30.06.2020".len())
}

pub(crate) fn read(file: &str, text: &str, draft: &mut Draft) -> Result<(), Problems> {
    let mut scanner = Scanner::new(text, b';', MAX_COLUMNS);
    let mut budget = Budget::default();
    let mut cells = Cells::default();
    let mut header = Cells::default();
    let mut n_sections = 0;

    while scanner.read_row(&mut cells).map_err(|unreadable| unreadable.problem(file))? {
        let line = Line { file, header: &header, cells: &cells };
        let is_alone = cells.filled().len() == 1;
        let section = SECTIONS
            .iter()
            .position(|name| is_alone && name.eq_ignore_ascii_case(line.text(Some(0))));
        match (section, n_sections) {
            (Some(section), _) if section == n_sections => {
                (n_sections, header) = (section + 1, Cells::default())
            }
            (Some(section), _) => {
                let found = format!("`{}` out of turn", SECTIONS[section]);
                let hint = "put each budget into a file of its own";
                return Err(line.error(
                    "the sections `META`, `PROJECTS` and `VOTES`",
                    &found,
                    hint,
                ));
            }
            (_, 0 | 1) => drop(
                budget
                    .meta
                    .insert(line.text(Some(0)).to_lowercase(), line.text(Some(1)).to_owned()),
            ),
            _ if header.texts().is_empty() => {
                budget.read_header(n_sections - 1, &line)?;
                header.clone_from(&cells);
            }
            (_, 2) => budget.read_project(&line)?,
            _ => budget.read_vote(&line)?,
        }
    }

    if n_sections < SECTIONS.len() || header.texts().is_empty() {
        return Err(invalid(file, "the section `VOTES`", "the end of the file", CUT_OFF_HINT));
    }

    budget.read_rule(file, draft)?;
    let n_projects = budget.poll.options.len();
    if let Some(stated) = budget
        .stated("num_projects", file)?
        .filter(|stated| stated.0 != n_projects as u128 * Amount::ONE.0)
    {
        draft.warn(
            file,
            &format!("`num_projects` is {stated}, but {n_projects} are listed"),
            "check that none is missing",
        );
    }
    if !budget.added.is_empty() {
        let message = format!(
            "the city added to the winners of its rule: {}",
            budget.poll.labels(&budget.added)
        );
        draft.note(
            file,
            &message,
            "only the projects whose `selected` is 1 are compared with the count",
        );
    }
    budget.repeats.warn(file, draft);

    let opens = date(budget.meta("date_begin"));
    let closes = date(budget.meta("date_end"));
    let n_ballots = budget.stated("num_votes", file)?;
    if budget.poll.stated_scores.iter().all(Option::is_none) {
        budget.poll.stated_scores.clear();
    }
    for (option, (stated, found)) in (1..).zip(budget.n_voters) {
        let stated = stated
            .filter(|stated| *stated != budget.repeats.without_second_mentions(option, found));
        compare(&mut budget.poll, format!("option_{option}_voters"), stated, found);
    }
    budget.repeats.correct_scores(&mut budget.poll.stated_scores, &budget.piles);

    add_poll(
        file,
        Proposal { id: stem(file).to_owned(), opens, closes, ..budget.poll },
        budget.piles,
        n_ballots,
        draft,
    );
    Ok(())
}
