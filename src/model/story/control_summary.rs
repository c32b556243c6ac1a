//! Summarises the controls on money and on those who handle it, one short sentence for each.

use super::words::{counted, joined, length, list};
use crate::scenario::{Dismissal, Limit, Sanctions, Scenario, Source, Trigger};
use folkmoot_base::format;
use folkmoot_base::text::{capital, part};
use folkmoot_base::units::BodyId;
use folkmoot_base::units::Money;
use folkmoot_base::written::Length;

/// More offices than this are counted instead of named.
const MAX_NAMED_OFFICES: usize = 2;

/// Returns the sentences on limits, instalments, audits, removal and sanctions that bear on the
/// proposals of a source.
pub(super) fn controls(scenario: &Scenario, source: &Source) -> Vec<String> {
    let organisation = &scenario.organisation;
    let kind = &scenario.kinds[source.kind.idx()];
    let money = |amount| money(scenario, amount);
    let time = |every| time(scenario, every);
    let mut said = Vec::from_iter(
        kind.limit.map(|limit| format!("spending is limited to {}", limit_text(scenario, limit))),
    );
    for cell in &scenario.cells {
        let who = scenario.people(cell.group.idx());
        said.extend(
            cell.limit.map(|limit| format!("the {who} may commit {}", limit_text(scenario, limit))),
        );
    }
    for (at, body) in scenario.bodies.iter().enumerate() {
        let name = scenario.called(&body.name);
        said.extend(
            body.limit
                .map(|limit| format!("the {name} may approve {}", limit_text(scenario, limit))),
        );
        said.extend(body.wallet.map(|wallet| {
            let top_up = wallet
                .every
                .map_or_else(String::new, |every| format!(", topped up every {}", time(every)));
            format!(
                "the {name} can spend only {}{top_up}",
                super::limit_words::wallet(scenario, BodyId::at(at), &money)
            )
        }));
    }
    let removable = scenario.bodies.iter().filter(|body| body.removal.is_some());
    let removable: Vec<_> =
        removable.map(|body| format!("the {}", scenario.called(&body.name))).collect();
    said.extend(match removable.len() {
        0 => None,
        1..=MAX_NAMED_OFFICES => {
            Some(format!("a thief can be voted off {}", joined(&removable, "or")))
        }
        n => Some(format!(
            "a thief can be voted out of any of {}",
            counted(u32::try_from(n).unwrap_or(u32::MAX), "office")
        )),
    });
    let reserve = organisation.treasury.reserve.filter(|_| !kind.uses_reserve);
    said.extend(reserve.map(|reserve| format!("a reserve of {} must remain", money(reserve))));
    said.extend(kind.instalments.filter(|terms| terms.count > 1).map(|terms| {
        let above =
            terms.cost_above.map_or_else(String::new, |least| format!(" above {}", money(least)));
        let review = terms.reviewed_by.map_or_else(String::new, |body| {
            format!(
                ", and the {} can stop them",
                scenario.called(&scenario.bodies[body.idx()].name)
            )
        });
        format!(
            "payments{above} come in {}, {} apart{review}",
            counted(terms.count, "instalment"),
            time(terms.every)
        )
    }));
    said.extend(organisation.audit.map(|audit| {
        let share = if audit.share.num < audit.share.den {
            part(audit.share) + " of the"
        } else {
            "all".to_owned()
        };
        format!("every {} an audit examines {share} payments", time(audit.every))
    }));
    said.extend(
        organisation.sanctions.as_ref().and_then(|sanctions| sanctions_text(scenario, sanctions)),
    );
    let recovery = organisation.sanctions.as_ref().and_then(|sanctions| sanctions.recover);
    said.extend(
        recovery
            .map(|recovery| format!("{} of a discovered theft is recovered", part(recovery.share))),
    );
    said.iter().map(|sentence| capital(sentence) + ".").collect()
}

fn money(scenario: &Scenario, amount: Money) -> String {
    format::money(&scenario.currency, amount)
}

fn time(scenario: &Scenario, period: Length) -> String {
    length(scenario.clock, period.ticks(scenario.clock))
}

/// `€5 000 a request and €20 000 every 90 days`.
pub(super) fn limit_text(scenario: &Scenario, limit: Limit) -> String {
    let each = limit.request.map(|largest| format!("{} a request", money(scenario, largest)));
    let total = match limit.amount.zip(limit.every).filter(|_| limit.per_member.is_none()) {
        Some((most, every)) => {
            Some(format!("{} every {}", money(scenario, most), time(scenario, every)))
        }
        None => super::limit_words::totals(limit, &|amount| money(scenario, amount)),
    };
    list(&each.into_iter().chain(total).collect::<Vec<_>>())
}

fn sanctions_text(scenario: &Scenario, sanctions: &Sanctions) -> Option<String> {
    let who = match [Trigger::Discovery, Trigger::Accusation]
        .map(|trigger| sanctions.on.contains(&trigger))
    {
        [true, true] => "caught stealing or accused of it",
        [true, false] => "caught stealing",
        [false, _] => "accused of stealing",
    };
    let how = if sanctions.suspension.proposed.is_some() {
        "can be suspended by a motion"
    } else {
        "is suspended"
    };
    let suspension =
        sanctions.suspend.map(|longest| format!("{how} for up to {}", time(scenario, longest)));
    let what = match sanctions.dismiss {
        Some(Dismissal::AtOnce) => "is dismissed at once".to_owned(),
        Some(Dismissal::Proposed(_)) => {
            suspension.map_or_else(String::new, |first| first + " and ")
                + "faces a motion to dismiss"
        }
        None => suspension?,
    };
    Some(format!("whoever is {who} {what}"))
}
