//! Reads tables through a mapping: the user's, or the one that their headings suggest.

use super::draft::{Cast, Draft, Known, Mark, ProposalDraft, normalised, update};
use super::mapping::{BallotColumns, Condition, HolderColumns, Mapping, ProposalColumns, is_same_value};
use super::words::Meaning;
use crate::amount::Amount;
use crate::ballot::Answer;
use crate::moment::Moment;
use crate::record::Outcome;
use crate::table::{Row, Table, parse_list};
use folkmoot_model::scenario::Problems;

pub const FORMAT: &str = "spreadsheet";

impl BallotColumns {
    pub fn headings(&self) -> Vec<&str> {
        let all = [&self.proposal, &self.voter, &self.choice, &self.weight, &self.time, &self.agrees_with];
        all.into_iter().flatten().map(String::as_str).collect()
    }

    /// Recognises a table with a row per ballot by its headings.
    pub fn guess(table: &Table) -> Option<BallotColumns> {
        let heading = |names: &[&str]| table.find(names).map(|at| table.columns[at].clone());
        Some(BallotColumns {
            proposal: Some(heading(&["proposal", "proposalid", "motion", "resolution"])?),
            voter: Some(heading(&["voter", "member"])?),
            choice: Some(heading(&["choice", "vote"])?),
            weight: heading(&["weight", "shares"]),
            time: heading(&["time", "date"]),
            ..BallotColumns::default()
        })
    }
}

impl ProposalColumns {
    pub fn headings(&self) -> Vec<&str> {
        let times = [&self.opens, &self.closes, &self.duration];
        let stated = [&self.stated_yes, &self.stated_no, &self.stated_weight, &self.stated_ballots];
        let others = [&self.kind, &self.options, &self.quorum, &self.electorate, &self.outcome];
        let conditions = self.kinds.values().chain(&self.polls).chain(&self.open).map(|condition| &condition.column);
        let optional = times.into_iter().chain(stated).chain(others).flatten();
        [&self.proposal].into_iter().chain(optional).chain(conditions).map(String::as_str).collect()
    }

    /// Recognises a table with a record's own headings, whose proposals are in the column `id`.
    pub fn guess(table: &Table, id: &str) -> Option<ProposalColumns> {
        let heading = |name: &str| table.column(name).map(|at| table.columns[at].clone());
        let guess = ProposalColumns {
            proposal: heading(id)?,
            opens: heading("opens"),
            closes: heading("closes"),
            kind: heading("kind"),
            options: heading("options"),
            quorum: heading("quorum"),
            electorate: heading("electorate"),
            stated_yes: heading("stated_yes"),
            stated_no: heading("stated_no"),
            outcome: heading("outcome"),
            ..ProposalColumns::default()
        };
        (guess.headings().len() > 1).then_some(guess)
    }
}

impl HolderColumns {
    pub fn headings(&self) -> Vec<&str> {
        [&self.voter].into_iter().chain(&self.weight).map(String::as_str).collect()
    }

    /// Recognises a record's own register.
    pub fn guess(table: &Table) -> Option<HolderColumns> {
        let columns = HolderColumns { voter: "voter".into(), weight: Some("weight".into()), decimals: None };
        (table.columns.len() == 2 && columns.headings().iter().all(|name| table.column(name).is_some())).then_some(columns)
    }
}

fn position(table: &Table, heading: &Option<String>) -> Option<usize> {
    table.column(heading.as_deref()?)
}

pub fn read_ballots(table: &Table, columns: &BallotColumns, mapping: &Mapping, draft: &mut Draft) -> Result<(), Problems> {
    let [proposal, voter, choice, weight, time, agrees_with] =
        [&columns.proposal, &columns.voter, &columns.choice, &columns.weight, &columns.time, &columns.agrees_with]
            .map(|heading| position(table, heading));
    let (Some(voter), Some(choice)) = (voter, choice) else { return read_wide(table, columns, mapping, draft) };
    let decimals = columns.decimals.or(mapping.decimals).unwrap_or(0);
    // In a record's own table an empty choice is one that is not known.
    let blank = if mapping.ballots.is_some() { Known::Absent } else { Known::Unreadable };
    table.for_each(|row| {
        if [row.text(voter), row.text(proposal)].iter().any(|name| draft.skips_total(table.file, name)) {
            return Ok(());
        }
        let mark = match row.text(choice) {
            "" if mapping.words.known("").is_none() => Mark::Known(blank),
            text if agrees_with.is_some()
                && matches!(mapping.words.known(text), None | Some(Meaning::Cast(Answer::Yes | Answer::No))) =>
            {
                Mark::from(if is_same_value(text, row.text(agrees_with)) { Answer::Yes } else { Answer::No })
            }
            text => Mark::Text(text.to_owned()),
        };
        let proposal = proposal.map_or(Ok(table.file_stem()), |column| row.name(column, "a proposal"))?;
        let (weight, time) = (row.amount(weight, decimals)?, row.moment(time)?);
        draft.add(row, Cast { proposal, voter: row.name(voter, "a voter")?, mark, weight, time });
        Ok(())
    })
}

/// Reads a table of members by motions, or of motions by members.
fn read_wide(table: &Table, columns: &BallotColumns, mapping: &Mapping, draft: &mut Draft) -> Result<(), Problems> {
    let [proposal, voter, weight, time] =
        [&columns.proposal, &columns.voter, &columns.weight, &columns.time].map(|heading| position(table, heading));
    let Some(label) = voter.or(proposal) else { return Ok(()) };
    let mapped = columns.headings().into_iter().chain(mapping.proposals.iter().flat_map(ProposalColumns::headings));
    let mapped: Vec<usize> = mapped.filter_map(|heading| table.column(heading)).collect();
    let pattern = columns.columns.as_deref().unwrap_or("{}");
    let free = table.columns.iter().enumerate().filter(|(at, heading)| !mapped.contains(at) && !columns.ignore.contains(heading));
    let free = free.filter(|(_, heading)| !draft.skips_total(table.file, heading));
    let named: Vec<(usize, &str)> = free.filter_map(|(at, heading)| Some((at, name_in(pattern, heading)?))).collect();
    if named.is_empty() && columns.columns.is_some() {
        let hint = "in `columns`, `{}` stands for the name and `*` for any text";
        return Err(crate::invalid(table.file, &format!("columns with headings like `{pattern}`"), "none", hint));
    } else if let Some((_, twice)) = named.iter().find(|(at, name)| named.iter().any(|other| other.0 < *at && other.1 == *name)) {
        let hint = "give each column a heading of its own";
        return Err(crate::invalid(table.file, "every heading once", &format!("`{twice}` twice"), hint));
    }
    let decimals = columns.decimals.or(mapping.decimals).unwrap_or(0);
    table.for_each(|row| {
        if columns.ignore.contains(row.text(label)) || draft.skips_total(table.file, row.text(label)) {
            return Ok(());
        }
        let (own, weight, time) = (row.name(label, "a name")?, row.amount(weight, decimals)?, row.moment(time)?);
        for (at, heading) in &named {
            let (proposal, voter) = if voter.is_some() { (*heading, own) } else { (own, *heading) };
            let mark = match row.text(*at) {
                "" if mapping.words.known("").is_none() => Mark::Known(Known::Absent),
                text => Mark::Text(text.to_owned()),
            };
            draft.add(row, Cast { proposal, voter, mark, weight, time });
            draft.proposal(proposal).has_roll = true;
        }
        Ok(())
    })
}

/// Returns the text that stands for `{}` in a heading that fits the pattern.
fn name_in<'h>(pattern: &str, heading: &'h str) -> Option<&'h str> {
    let (before, after) = pattern.split_once("{}")?;
    let rest = match before.rsplit_once('*') {
        Some((start, marker)) => heading.strip_prefix(start)?.rsplit_once(marker).filter(|_| !marker.is_empty())?.1,
        None => heading.strip_prefix(before)?,
    };
    let name = match after.split_once('*') {
        Some((marker, end)) => rest.strip_suffix(end)?.split_once(marker)?.0,
        None => rest.strip_suffix(after)?,
    };
    Some(name.trim()).filter(|name| !name.is_empty())
}

pub fn read_proposals(table: &Table, columns: &ProposalColumns, mapping: &Mapping, draft: &mut Draft) -> Result<(), Problems> {
    let Some(id) = table.column(&columns.proposal) else { return Ok(()) };
    let (at, decimals) = (|heading| position(table, heading), columns.decimals.or(mapping.decimals).unwrap_or(0));
    let holds = |row: &Row, condition: &Condition| condition.holds(row.text(table.column(&condition.column)));
    table.for_each(|row| {
        if mapping.ballots.as_ref().is_some_and(|ballots| ballots.ignore.contains(row.text(id)))
            || draft.skips_total(table.file, row.text(id))
        {
            return Ok(());
        }
        let ProposalDraft { proposal, stated_weight, stated_ballots, .. } = draft.listed(row.name(id, "a proposal")?);
        let earlier = (proposal.quorum, proposal.outcome);
        update(&mut proposal.opens, row.moment(at(&columns.opens))?);
        update(&mut proposal.closes, row.moment(at(&columns.closes))?);
        if let (Some(Moment::Time(opens)), Some(seconds)) = (proposal.opens, row.amount(at(&columns.duration), 0)?) {
            proposal.closes = Moment::at(opens.saturating_add(seconds.votes() as i64));
        }
        let kind = columns.kinds.iter().find(|(_, condition)| holds(row, condition)).map(|(kind, _)| kind.as_str());
        proposal.kind = kind.unwrap_or(row.text(at(&columns.kind))).to_owned();
        proposal.options = match row.text(at(&columns.options)) {
            list if list.starts_with('[') && !parse_list(list).is_empty() => parse_list(list),
            text => text.split('|').filter(|_| !text.is_empty()).map(|label| label.trim().to_owned()).collect(),
        };
        update(&mut proposal.quorum, row.amount(at(&columns.quorum), decimals)?);
        update(&mut proposal.electorate, row.amount(at(&columns.electorate), decimals)?);
        update(&mut proposal.stated_yes, row.amount(at(&columns.stated_yes), decimals)?);
        update(&mut proposal.stated_no, row.amount(at(&columns.stated_no), decimals)?);
        update(stated_weight, row.amount(at(&columns.stated_weight), decimals)?);
        update(stated_ballots, row.amount(at(&columns.stated_ballots), 0)?);
        proposal.is_poll |= columns.polls.as_ref().is_some_and(|condition| holds(row, condition));
        if columns.open.as_ref().is_some_and(|condition| holds(row, condition)) {
            proposal.outcome = Some(Outcome::Open);
        } else if let Some(column) = at(&columns.outcome) {
            let hint = "list it under `[outcomes]` in the mapping, as `passed`, `failed`, `open`, `cancelled` or `unknown`";
            let outcome = mapping.outcomes.meaning(row.text(column)).ok_or_else(|| row.error(column, "a known outcome", hint))?;
            update(&mut proposal.outcome, outcome);
        }
        if earlier.0.is_some() && earlier.0 != proposal.quorum || earlier.1.is_some() && earlier.1 != proposal.outcome {
            let hint = "correct it, or give each vote an id of its own";
            return Err(crate::invalid(&row.place(), &format!("one quorum and outcome for `{}`", proposal.id), "a second", hint));
        }
        Ok(())
    })
}

pub fn read_holders(table: &Table, columns: &HolderColumns, mapping: &Mapping, draft: &mut Draft) -> Result<(), Problems> {
    let Some(voter) = table.column(&columns.voter) else { return Ok(()) };
    let (weight, decimals) = (position(table, &columns.weight), columns.decimals.or(mapping.decimals).unwrap_or(0));
    table.for_each(|row| {
        if draft.skips_total(table.file, row.text(voter)) {
            return Ok(());
        }
        let missing = |column| row.error(column, "a number of votes", "fill in the cell, or remove the row");
        let held = weight.map_or(Ok(Amount::ONE), |column| row.amount(column, decimals)?.ok_or_else(|| missing(column)))?;
        match draft.holders.insert(normalised(row.name(voter, "a holder")?), held) {
            Some(earlier) if earlier != held => Err(row.error(voter, "each holder once", "add up the rows of this holder")),
            _ => Ok(()),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_picks_the_name_out_of_a_heading() {
        for (pattern, heading, name) in [
            ("{}", "Budget", Some("Budget")),
            ("{}", "", None),
            ("*$${}", "Costs in $$ for 2025$$1681", Some("1681")),
            ("*$${}", "agreeCount", None),
            ("Motion {}: *", "Motion 4: Roof: repair", Some("4")),
            ("vote_{}_cast", "vote_7_cast", Some("7")),
        ] {
            assert_eq!(name_in(pattern, heading), name, "{pattern} in {heading}");
        }
    }
}
