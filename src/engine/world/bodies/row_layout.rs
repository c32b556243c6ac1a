//! Numbers the stage rows: one for each source and each stage of each distinct route that its kind
//! has in any version. The numbers never move during a run.

use crate::scenario::Scenario;
use folkmoot_base::rules::Weighting;
use folkmoot_base::units::{BodyId, GroupId, KindId, SourceId, StageId, VersionId};
use std::collections::BTreeMap;

/// The body that decides a stage, and how its seats are weighted. Stage rows with equal values
/// share one table of weights.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Electorate {
    pub body: Option<BodyId>,
    pub weighting: Weighting,
    /// Whether the holder of the first held seat decides alone.
    pub is_alone: bool,
    pub chair: Option<GroupId>,
    pub chair_office: Option<BodyId>,
}

/// The properties of a stage row that never change during a run.
#[derive(Clone, Copy, Debug)]
pub(super) struct RowSpec {
    pub electorate: Electorate,
    /// The first row with the same electorate.
    pub same_electorate_as: usize,
    /// The first row of a stage of the same kind and name, whoever proposes and in whichever
    /// version.
    pub shared_row: usize,
    /// Whether no proposal ever enters the row. Such a row stands for no other, so that it changes
    /// nothing in a run.
    pub is_notional: bool,
}

/// The index that gives each stage a row, by version of the rules and stream of proposals.
#[derive(Clone, Debug, Default)]
pub(super) struct RowLayout {
    n_sources: usize,
    /// The row of each route's first stage, by version and source.
    first_rows: Vec<usize>,
    pub rows: Vec<RowSpec>,
}

impl RowLayout {
    pub(crate) fn of(scenario: &Scenario) -> RowLayout {
        let mut layout = RowLayout { n_sources: scenario.sources.len(), ..RowLayout::default() };
        let mut electorates: Vec<(Electorate, usize)> = Vec::new();
        let mut shared_rows: BTreeMap<(KindId, &str), usize> = BTreeMap::new();

        for (version, _, rules) in scenario.all_versions() {
            for (at, source) in rules.sources.iter().enumerate() {
                let first = scenario.route_version(version, source.kind);
                if first != version {
                    layout.first_rows.push(layout.row_of(first, SourceId::at(at), StageId(0)));
                    continue;
                }

                layout.first_rows.push(layout.rows.len());
                for stage in &rules.kinds[source.kind.idx()].route {
                    let row = layout.rows.len();
                    let body = stage.decider.body(source.own_body);
                    let is_alone = stage.mechanism.is_alone()
                        && body.is_none_or(|body| rules.bodies[body.idx()].drawn.is_none());
                    let electorate = Electorate {
                        body,
                        weighting: stage.mechanism.weighting(),
                        is_alone,
                        chair: stage.chair,
                        chair_office: stage.chair_office,
                    };

                    let same = electorates
                        .iter()
                        .find(|(known, _)| *known == electorate)
                        .map(|(_, row)| *row);
                    let mut shared_row = row;
                    if !source.is_notional {
                        electorates.extend(same.is_none().then_some((electorate, row)));
                        shared_row = *shared_rows.entry((source.kind, &stage.name)).or_insert(row);
                    }
                    layout.rows.push(RowSpec {
                        electorate,
                        same_electorate_as: same.unwrap_or(row),
                        shared_row,
                        is_notional: source.is_notional,
                    });
                }
            }
        }

        layout
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.first_rows.is_empty()
    }

    #[inline]
    pub(crate) fn row_of(&self, version: VersionId, source: SourceId, stage: StageId) -> usize {
        self.first_rows[version.idx() * self.n_sources + source.idx()] + stage.idx()
    }
}
