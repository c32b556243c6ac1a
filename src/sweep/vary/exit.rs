//! `--vary exit`: the notice, or the share that starts a fork; and the refund, or the duty to pay
//! tranches during the notice.

use super::draft::Draft;
use super::rules::{days, describe_funders, percentage};
use folkmoot_analysis::amendments::values::{Unit, surrounding};
use folkmoot_analysis::power::longest_notice_in_run;
use folkmoot_base::rules::exit::Takes;
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::{Group, Problems, Scenario};

/// The notice periods that a sweep tries.
pub const NOTICE_DAYS: [u32; 4] = [30, 90, 180, 365];

/// The shares of the money that a sweep tries as the start of a fork, in percent.
const FORK_PERCENTAGES: [f64; 3] = [10.0, 20.0, 50.0];

pub(super) fn vary(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    if funding_groups(scenario).is_empty() {
        return Err(draft.refusal(
            "expected funders who could leave for `--vary exit`, found nobody who pays",
            "give the funders a `pledge` or `dues`",
        ));
    }
    if scenario.organisation.exit.lock_up >= scenario.horizon {
        return Err(draft.refusal(
            "expected funders who could leave for `--vary exit`, found a lock-up for the whole run",
            "shorten `exit.lock_up`, or lengthen the `horizon`",
        ));
    }
    draft.question = format!("What can {} take away by leaving?", describe_funders(scenario));

    let exit = &scenario.organisation.exit;
    match exit.fork {
        Some(fork) => vary_fork(draft, fork.above.value()),
        None => vary_notice(draft, scenario),
    }

    // For those who pay in tranches, a notice matters only if the tranches stay due.
    let pays_later =
        |group: &Group| group.is_funder() && group.tranches.is_some_and(|it| it.count > 1);
    if scenario.groups.iter().any(pays_later) {
        draft.try_lever(&["exit.tranches_stay_due".to_owned()], &[false.into(), true.into()]);
        return Ok(());
    }

    // Only a pledge is ever refunded.
    let pledges = |group: &Group| {
        group.pledge.median() > 0.0 || group.members.iter().any(|member| member.pledge > Some(0.0))
    };
    if scenario.groups.iter().any(pledges) {
        let other_refund = if exit.takes == Takes::Nothing { "pro_rata" } else { "nothing" };
        draft.try_lever(&["exit.takes".to_owned()], &[other_refund.into()]);
    }
    Ok(())
}

fn vary_notice(draft: &mut Draft, scenario: &Scenario) {
    // A notice that ends after the run would seem to cancel the refund.
    let longest = longest_notice_in_run(scenario);
    let present = scenario.clock.days(scenario.organisation.exit.notice.length);
    let notices = surrounding(&NOTICE_DAYS.map(f64::from), present, Unit::Whole, longest);

    let values: Vec<_> = notices.into_iter().map(days).collect();
    draft.try_lever(&["exit.notice.length".to_owned()], &values);
}

/// Varies the share of the money that starts a fork, which overrides any notice.
fn vary_fork(draft: &mut Draft, present: f64) {
    let shares = surrounding(&FORK_PERCENTAGES, 100.0 * present, Unit::Fine, 100.0);
    let values: Vec<_> = shares.into_iter().map(percentage).collect();
    draft.try_lever(&["exit.fork.above".to_owned()], &values);
}
