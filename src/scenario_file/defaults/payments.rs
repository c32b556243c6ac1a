//! The default of `pays`: a request whose cost is stated is paid, if there is money to pay it.

use crate::edits::split_path;
use crate::file::{DistributionSpec, GroupFile, ProposalsFile, ScenarioFile};
use crate::settings::Pays;
use folkmoot_base::random::Distribution;

/// Writes out what each stream pays, unless the stream states it.
pub(super) fn fill_payments(file: &mut ScenarioFile) {
    let has_money = has_money(file);
    for (_, stream) in &mut file.proposals.0 {
        let has_other_use = stream.done_by.is_some() || stream.refills.is_some();
        let mut kinds = file.decisions.0.iter();
        let is_barred =
            kinds.any(|(name, kind)| *name == stream.kind && kind.moves_money == Some(false));

        let is_paid = has_money && !stream.costs().is_free() && !has_other_use && !is_barred;
        stream.pays.get_or_insert(if is_paid { Pays::AtOnce } else { Pays::Nothing });
    }
}

/// Returns whether a scenario, with its tables read, has money from the start or gets some later.
pub(crate) fn has_money(file: &ScenarioFile) -> bool {
    let pays = |group: &GroupFile| {
        let mut pledges = group.members.iter().filter_map(|member| member.pledge);
        has_own_money(group) || pledges.any(|pledge| pledge.0 > 0.0)
    };
    let brings_dues = |path: &str| split_path(path).nth(2).is_some_and(|(_, key)| key == "dues");
    let mut edits = file.changes.0.iter().flat_map(|(_, change)| change.set.pairs());

    let treasury = file.treasury.unwrap_or_default();
    treasury.balance.is_some()
        || treasury.income.is_some()
        || file.people.0.iter().any(|(_, group)| pays(group))
        || file.cells.0.iter().any(|(_, cell)| cell.people.pledge.is_some_and(is_above_zero))
        || edits.any(|(path, _)| brings_dues(&path))
}

/// Returns whether a group pledges or pays dues, whatever the rows of its members state.
pub(crate) fn has_own_money(group: &GroupFile) -> bool {
    group.pledge.is_some_and(is_above_zero) || group.dues.is_some()
}

fn is_above_zero(amount: DistributionSpec) -> bool {
    !matches!(amount.0, Distribution::Fixed(each) if each <= 0.0)
}

/// Returns whether a stream spends the sums of its listed requests, before defaults are filled in.
pub(crate) fn pays_listed_sums(file: &ScenarioFile, stream: &ProposalsFile) -> bool {
    let mut kinds = file.decisions.0.iter();
    let is_barred = kinds.any(|(own, it)| *own == stream.kind && it.moves_money == Some(false));
    match stream.pays {
        Some(pays) => pays != Pays::Nothing,
        None => stream.is_listed() && !is_barred && has_money(file),
    }
}
