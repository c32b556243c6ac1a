//! The clauses on money that bind a request without being one of its steps.

use super::streams;
use crate::authority::plain;
use folkmoot_base::format::distinct;
use folkmoot_base::units::BodyId;
use folkmoot_engine::scenario::{Pays, Scenario, Source};

/// Money that requests draw on or fill, and that has terms of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Account {
    /// The wallet of a body, with the budget and the limit if the body is a team. The body goes by
    /// its name in the file.
    OfBody(String),
    /// The reserve of the common pool.
    Reserve,
}

/// Returns the accounts whose terms differ between two rule sets.
pub(super) fn changed(sets: [&Scenario; 2]) -> Vec<Account> {
    let [old, new] = sets.map(plain::accounts);
    let lost = old.iter().filter(|terms| !new.contains(terms));
    let added = new.iter().filter(|terms| !old.contains(terms));
    distinct(lost.chain(added).map(|(account, _)| account.clone()))
}

/// Returns the accounts that the requests of a kind meet, whoever decides on them.
pub(super) fn met_by(scenario: &Scenario, kind: &str) -> Vec<Account> {
    let mut accounts = Vec::new();
    for source in streams(scenario, kind) {
        if source.pays != Pays::Nothing || source.refills.is_some() {
            let name = |id: BodyId| Account::OfBody(scenario.bodies[id.idx()].name.clone());
            accounts.extend(account_holders(scenario, source).into_iter().map(name));
            accounts.push(Account::Reserve);
        }
    }
    distinct(accounts)
}

/// Returns the bodies that ask for a stream's money, work for it, pay it or receive it.
fn account_holders(scenario: &Scenario, source: &Source) -> Vec<BodyId> {
    let mut bodies = vec![source.body];
    bodies.extend(source.cell().map(|cell| scenario.cells[cell.idx()].body));
    bodies.extend(scenario.kinds[source.kind.idx()].paid_from);
    bodies.extend(source.refills);

    if source.pays == Pays::Budgets {
        bodies.extend(scenario.cells.iter().filter(|it| it.budget.is_some()).map(|it| it.body));
    }
    bodies
}
