//! The manifest of a record: its format, its files, and what its tables cannot say about polls.

use crate::amount::Amount;
use crate::method::Method;
use crate::record::{PollTerms, Proposal};
use crate::{invalid, settings};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::input::Limit;
use serde::{Deserialize, Serialize};
use std::path::Path;

pub(crate) const NAME: &str = "manifest.toml";

/// The format version of a record without equal ranks. A record without a manifest has format 1.
const FORMAT_VERSION: u32 = 2;

/// The format of a record with equal ranks, so that a release which cannot count them refuses it.
const FORMAT_WITH_EQUAL_RANKS: u32 = 3;

const HINT: &str = "correct it, or import the record again";

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Manifest {
    format_version: u32,
    #[serde(default)]
    pub files: Vec<String>,
    /// The proposals that choose among options.
    #[serde(default)]
    pub polls: Vec<StoredPoll>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StoredPoll {
    pub proposal: String,
    method: Option<Method>,
    seats: Option<u32>,
    budget: Option<Amount>,
    min_score: Option<Amount>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    costs: Vec<Amount>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    stated_winners: Vec<std::num::NonZeroU32>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    withdrawn: Vec<u32>,
}

impl StoredPoll {
    fn of(proposal: &Proposal) -> StoredPoll {
        let PollTerms { method, seats, budget, min_score, costs, withdrawn } =
            proposal.poll.clone();
        let stated_winners =
            proposal.stated_winners.iter().filter_map(|option| (*option).try_into().ok()).collect();
        StoredPoll {
            proposal: proposal.id.clone(),
            method,
            seats,
            budget,
            min_score,
            costs,
            stated_winners,
            withdrawn,
        }
    }

    pub(crate) fn describe(self, proposal: &mut Proposal) {
        let StoredPoll {
            method, seats, budget, min_score, costs, stated_winners, withdrawn, ..
        } = self;
        proposal.is_poll = true;
        proposal.poll = PollTerms { method, seats, budget, min_score, costs, withdrawn };
        proposal.stated_winners = stated_winners.into_iter().map(u32::from).collect();
    }
}

impl Manifest {
    pub(crate) fn text(files: Vec<String>, proposals: &[Proposal]) -> String {
        let polls =
            proposals.iter().filter(|proposal| proposal.is_poll).map(StoredPoll::of).collect();
        let has_equal_ranks = proposals.iter().any(|proposal| proposal.has_equal_ranks);
        let format_version = if has_equal_ranks { FORMAT_WITH_EQUAL_RANKS } else { FORMAT_VERSION };

        let keys = toml::to_string(&Manifest { format_version, files, polls })
            .expect("a manifest is a table");
        format!(
            "# A voting record of Folkmoot. `polls` are the proposals that choose among options.\n\n{keys}"
        )
    }

    /// Reads the manifest of a folder, if it has one.
    pub(crate) fn read(folder: &Path) -> Result<Option<Manifest>, Problems> {
        #[derive(Deserialize)]
        struct Version {
            format_version: u32,
        }

        let path = folder.join(NAME);
        if !path.exists() {
            return Ok(None);
        }

        let name = path.display().to_string();
        let bytes = Limit::STORED
            .read(&path)
            .map_err(|error| settings::cannot_read(&path, &error, HINT))?;
        let text = folkmoot_scenario_file::input::decode(bytes)
            .map_err(|found| invalid(&name, "a manifest", &found, HINT))?
            .text;

        let parsed = toml::from_str::<Manifest>(&text);
        let version = match &parsed {
            Ok(manifest) => manifest.format_version,
            Err(_) => toml::from_str::<Version>(&text)
                .map_or(FORMAT_VERSION, |found| found.format_version),
        };
        if ![FORMAT_VERSION, FORMAT_WITH_EQUAL_RANKS].contains(&version) {
            let hint = "a newer Folkmoot may have written this record: update, or import the exports again";
            return Err(invalid(
                &name,
                &format!("a record of format {FORMAT_VERSION} or {FORMAT_WITH_EQUAL_RANKS}"),
                &format!("format {version}"),
                hint,
            ));
        }

        parsed.map(Some).or_else(|_| settings::parse(&name, &text, HINT))
    }
}
