//! `--vary exit`: the notice, with and without a refund.

use super::draft::Draft;
use super::rules::{days, describe_funders};
use folkmoot_analysis::amendments::values::{Unit, surrounding};
use folkmoot_analysis::power::longest_notice_in_run;
use folkmoot_base::rules::exit::Takes;
use folkmoot_engine::control::by_body::funding_groups;
use folkmoot_engine::scenario::{Group, Problems, Scenario};

/// The notice periods that a sweep tries.
pub const NOTICE_DAYS: [u32; 4] = [30, 90, 180, 365];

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

    // A notice that ends after the run would seem to cancel the refund.
    let exit = &scenario.organisation.exit;
    let present = scenario.clock.days(exit.notice.length);
    let notices = surrounding(
        &NOTICE_DAYS.map(f64::from),
        present,
        Unit::Whole,
        longest_notice_in_run(scenario),
    );
    draft.try_lever(
        &["exit.notice.length".to_owned()],
        &notices.into_iter().map(days).collect::<Vec<_>>(),
    );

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
