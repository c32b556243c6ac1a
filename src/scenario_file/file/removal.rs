//! File format of a body's `removal`: a motion like any other, with one more key.

use crate::settings::ProposedFile;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Who brings a motion to remove a member, how it is decided, and how long it keeps the member out.
#[derive(Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct RemovalFile {
    /// Body whose members bring the motion.
    body: String,
    /// Kind of decision whose route decides it. A motion costs nothing, so steps with a
    /// `when.cost_above` are skipped.
    kind: String,
    /// Time for which a removed member cannot return to the body, above 0. The member may then
    /// stand again or, in a body without elections, has the seat back. Absent: for good.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    bars_for: Option<Length>,
}

pub(super) fn serialize<S: Serializer>(
    removal: &Option<ProposedFile>,
    to: S,
) -> Result<S::Ok, S::Error> {
    removal
        .clone()
        .map(|ProposedFile { body, kind, bars_for }| RemovalFile { body, kind, bars_for })
        .serialize(to)
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(
    from: D,
) -> Result<Option<ProposedFile>, D::Error> {
    Ok(Option::deserialize(from)?.map(|RemovalFile { body, kind, bars_for }| ProposedFile {
        body,
        kind,
        bars_for,
    }))
}
