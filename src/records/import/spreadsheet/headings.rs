//! Completes a mapping from the headings of a table. Lists of headings are spelt as [`plain_name`]
//! does.

use crate::import::key::{FILE, Key, OWN};
use crate::import::mapping::{BallotColumns, HolderColumns, ProposalColumns, Setting};
use crate::table::{Table, plain_name};
use folkmoot_scenario_file::table::NAME_HEADINGS;
pub(crate) use folkmoot_scenario_file::table::WEIGHT_HEADINGS as WEIGHT;

pub(super) const PROPOSAL: [&str; 6] =
    ["proposal", "proposalid", "motion", "resolution", "motionno.", "resolutionno."];
const CHOICE: [&str; 3] = ["choice", "vote", "votecast"];
const ON_BEHALF_OF: [&str; 4] = ["onbehalfof", "proxyfor", "asproxyfor", "votingonbehalfof"];

/// Headings of what two members of one name do not share.
const PERSONAL: &str = "email|emailaddress|address|phone|flat|flatno|unit|unitno|apartment|lot|plot|account|memberid|memberno|\
                        membernumber|membershipno|membershipnumber|voterid";

/// Headings that can only mean when a row was submitted, even in a wide table.
const TIMESTAMP: [&str; 8] = [
    "timestamp",
    "datetime",
    "votedat",
    "castat",
    "submittedat",
    "submissiontime",
    "completiontime",
    "zeitstempel",
];
const TIME: [&str; 5] = ["dateandtime", "date/time", "createdat", "created", "submitted"];
/// Headings of a whole time, or of the time of day beside a date.
const CLOCK: [&str; 4] = ["time", "votetime", "timecast", "timeofvote"];
const DATE: [&str; 6] = ["date", "votedate", "datecast", "dateofvote", "votedon", "submissiondate"];

pub(crate) fn has_all(table: &Table, key: &Key) -> bool {
    key.headings().all(|heading| table.column(heading).is_some())
}

/// Returns the first heading with one of these names for which `is_free` holds.
fn find(table: &Table, names: &[&str], is_free: &dyn Fn(&str) -> bool) -> Option<String> {
    names
        .iter()
        .filter_map(|name| table.find(&[name]))
        .map(|at| table.columns[at].clone())
        .find(|heading| is_free(heading))
}

/// Returns a key as it is if it is whole, or else completed with a heading.
fn completed(key: &Key, heading: impl FnOnce() -> Option<String>) -> Option<Key> {
    if key.is_whole() { Some(key.clone()) } else { heading().map(|heading| key.around(&heading)) }
}

/// Returns whether a heading speaks of proxies.
pub(crate) fn is_about_proxies(heading: &str) -> bool {
    ["proxy", "proxies", "behalf", "represent", "delegator", "votingfor"]
        .iter()
        .any(|word| plain_name(heading).contains(word))
}

pub(crate) fn is_personal(heading: &str) -> bool {
    let name = plain_name(heading);
    PERSONAL.split('|').any(|personal| personal == name.trim_end_matches('.'))
}

impl BallotColumns {
    pub(crate) fn headings(&self) -> Vec<&str> {
        let cast = [&self.choice, &self.weight, &self.time, &self.time_of_day];
        let others = cast
            .into_iter()
            .chain([&self.agrees_with, &self.on_behalf_of, &self.rank, &self.score])
            .flatten();
        self.proposal
            .headings()
            .chain(self.voter.headings())
            .chain(others.map(String::as_str))
            .collect()
    }

    /// Returns whether `[ballots]` names the columns of a particular table, rather than only
    /// setting what the ballots of any table mean.
    pub(crate) fn names_columns(&self) -> bool {
        !self.headings().is_empty() || self.proposal.is_whole() || self.columns.is_some()
    }

    /// Completes these columns from a table's headings; `None` if a named column is missing, or a
    /// needed one cannot be guessed. A result without `choice` describes a wide table.
    pub(crate) fn fitted(&self, table: &Table) -> Option<BallotColumns> {
        let named = self
            .headings()
            .into_iter()
            .map(|heading| table.column(heading))
            .collect::<Option<Vec<usize>>>()?;
        let is_free = |heading: &str| {
            !self.ignore.contains(heading)
                && !table.column(heading).is_some_and(|at| named.contains(&at))
        };
        let guess = |names: &[&str]| find(table, names, &is_free);

        let mut fitted = self.clone();
        fitted.is_proxy_guessed = self.on_behalf_of.is_none();
        fitted.on_behalf_of = self.on_behalf_of.clone().or_else(|| guess(&ON_BEHALF_OF));

        let voter = completed(&self.voter, || guess(&NAME_HEADINGS))
            .or_else(|| self.anonymous.is_all().then(Key::default));
        let proposal = completed(&self.proposal, || {
            guess(&PROPOSAL).or_else(|| self.choice.as_ref().map(|_| FILE.to_owned()))
        });
        let choice =
            self.choice.clone().or_else(|| guess(&CHOICE)).filter(|_| self.columns.is_none());
        if let (Some(voter), Some(proposal), Some(_)) = (voter, proposal, &choice) {
            (fitted.voter, fitted.proposal, fitted.choice) = (voter, proposal, choice);
            fitted.weight = self.weight.clone().or_else(|| guess(&WEIGHT));
            // A date that is a part of the id is still the time of its ballots.
            fitted
                .guess_time(&|names| find(table, names, &|heading| !self.ignore.contains(heading)));
            // A mapping that names the ballots is not refused for times that it does not ask for.
            if self.choice.is_some() && self.voter.is_whole() && !fitted.can_read_times(table) {
                (fitted.time, fitted.time_of_day) = (self.time.clone(), self.time_of_day.clone());
            }
            return Some(fitted);
        }

        let has_voter_rows =
            self.voter.is_whole() || self.anonymous.is_all() && self.voter.0.is_empty();
        if self.choice.is_some() || has_voter_rows == self.proposal.is_whole() {
            return None;
        } else if has_voter_rows {
            fitted.proposal = self.proposal.around(OWN);
        } else {
            fitted.voter = self.voter.around(OWN);
        }

        fitted.time = self.time.clone().or_else(|| guess(&TIMESTAMP));
        Some(fitted)
    }

    /// Returns whether the first row that has a time shows how the times are read.
    fn can_read_times(&self, table: &Table) -> bool {
        let Some(column) = super::position(table, &self.time) else { return true };
        let mut is_readable = true;
        table.all(|row| {
            is_readable = row.moment(Some(column)).is_ok();
            row.text(column).is_empty()
        });
        is_readable
    }

    fn guess_time(&mut self, guess: &dyn Fn(&[&str]) -> Option<String>) {
        match (self.time.is_some(), guess(&TIMESTAMP), guess(&DATE), guess(&CLOCK).or(guess(&TIME)))
        {
            (true, ..) => {}
            (_, Some(timestamp), ..) => self.time = Some(timestamp),
            (_, _, Some(date), _) => {
                (self.time, self.time_of_day) =
                    (Some(date), self.time_of_day.take().or(guess(&CLOCK)))
            }
            (_, _, None, time) => self.time = time,
        }
    }
}

impl ProposalColumns {
    pub(crate) fn headings(&self) -> Vec<&str> {
        let times = [&self.opens, &self.closes, &self.duration];
        let answers = [&self.stated_yes, &self.stated_no, &self.stated_abstain];
        let stated = answers.into_iter().chain([
            &self.stated_weight,
            &self.stated_ballots,
            &self.stated_winner,
        ]);
        let others = [&self.kind, &self.options, &self.quorum, &self.electorate, &self.outcome];
        let conditions = self
            .kinds
            .values()
            .chain(&self.polls)
            .chain(&self.open)
            .map(|condition| &condition.column);

        let optional = times
            .into_iter()
            .chain(stated)
            .chain(others)
            .flatten()
            .chain(conditions)
            .map(String::as_str);
        let terms = self
            .method
            .iter()
            .filter_map(Setting::heading)
            .chain(self.seats.iter().filter_map(Setting::heading));

        self.proposal.headings().chain(optional).chain(terms).collect()
    }

    /// Completes these columns from a table's headings; `None` if a named column is missing. Unless
    /// the mapping names `proposal`, the standard headings of a record are recognised too.
    ///
    /// * `ballots`: the ballot columns, if the table has ballots too. It then describes their
    ///   proposals only if both use the same id columns.
    pub(crate) fn fitted(
        &self,
        table: &Table,
        ballots: Option<&BallotColumns>,
    ) -> Option<ProposalColumns> {
        self.headings().into_iter().try_for_each(|heading| table.column(heading).map(drop))?;
        let own = |name: &str| table.column(name).map(|at| table.columns[at].clone());

        let mut fitted = self.clone();
        fitted.proposal = match ballots.map(|ballots| &ballots.proposal) {
            Some(key) => {
                let is_in_key = |heading: &str| {
                    key.headings().any(|other| table.column(other) == table.column(heading))
                };
                self.proposal.headings().all(is_in_key).then(|| key.clone())?
            }
            None => completed(&self.proposal, || own("proposal"))?,
        };
        fitted.day = ballots
            .and_then(|ballots| ballots.time.clone())
            .or_else(|| self.opens.clone())
            .or_else(|| own("opens"));

        if !self.proposal.is_whole() {
            let ProposalColumns {
                opens,
                closes,
                kind,
                options,
                quorum,
                electorate,
                stated_yes,
                stated_no,
                outcome,
                ..
            } = &mut fitted;
            let columns =
                [opens, closes, kind, options, quorum, electorate, stated_yes, stated_no, outcome];
            let names = [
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
            for (column, name) in columns.into_iter().zip(names) {
                *column = column.take().or_else(|| own(name));
            }
        }
        Some(fitted)
    }
}

impl HolderColumns {
    pub(crate) fn headings(&self) -> Vec<&str> {
        self.voter.headings().chain(self.weight.as_deref()).collect()
    }

    /// Completes the columns of a register from a table's headings; `None` unless the table has all
    /// the named columns, or shows names and weights but no ballots.
    pub(crate) fn fitted(&self, table: &Table) -> Option<HolderColumns> {
        self.headings().into_iter().try_for_each(|heading| table.column(heading).map(drop))?;
        let guess = |names: &[&str]| find(table, names, &|_| true);
        let weight = self.weight.clone().or_else(|| guess(&WEIGHT));
        if self.voter.is_whole() {
            // Only a mapping that makes the name of several columns may leave the weights to their
            // heading.
            return Some(HolderColumns {
                weight: if self.voter.0.len() > 1 { weight } else { self.weight.clone() },
                ..self.clone()
            });
        }
        let has_ballots = [&PROPOSAL[..], &CHOICE, &["support", "answer", "ballot"]]
            .iter()
            .any(|names| guess(names).is_some());
        let voter = completed(&self.voter, || guess(&NAME_HEADINGS)).filter(|_| !has_ballots)?;
        Some(HolderColumns { voter, weight: Some(weight?), ..self.clone() })
    }
}
