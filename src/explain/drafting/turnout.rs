//! Finds stages with too few readers or voters in pilot runs.

use super::pilot::{FEWEST, LongerWindows, Observations, Pilot, StageSample};
use super::stage_context::StageContext;
use super::stage_pilot::rehearsal;
use super::unused_stages::ways;
use super::{RARE_EVENT_SHARE, scenario_with_value, without_adversary};
use folkmoot_base::format::percent;
use folkmoot_base::rules::quorum::QuorumBase;
use folkmoot_base::rules::{Asks, Defect, Flaw, Next, QuorumCheck, Stage};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::wilson;
use folkmoot_base::units::{Money, Ratio, Ticks};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Body, Group, Length, Scenario, has_deadline};

/// A window is too short where more than this share of proposals is read by too few.
const MAX_UNREAD_SHARE: f64 = 2.0 / 3.0;
/// The limit that replaces `MAX_UNREAD_SHARE` in a stage where silence lets a proposal pass.
const MAX_VETO_UNREAD_SHARE: f64 = 0.5;
/// The largest share of unread proposals at which a longer window counts as a fix.
const TARGET_UNREAD_SHARE: f64 = 0.4;

/// Every share of unread proposals on which a warning or its hint turns.
pub(super) const UNREAD_THRESHOLDS: [f64; 4] =
    [TARGET_UNREAD_SHARE, MAX_VETO_UNREAD_SHARE, MAX_UNREAD_SHARE, 1.0 - RARE_EVENT_SHARE];

/// The window lengths that are tried as fixes, in days.
const WINDOWS_TO_TRY: [u64; 6] = [3, 7, 14, 30, 60, 90];

/// The suffix of a warning that rests on the extra proposals of a [`rehearsal`].
const EXTRA_PROPOSALS_NOTE: &str = " (tested with extra requests)";

/// Returns the defects of turnout that pilot runs show, and the paths of the stages that could not
/// be tried. Skips a stage if a `known` defect already explains its turnout.
pub(crate) fn defects(
    scenario: &Scenario,
    trial: &Observations,
    pilot: &mut Pilot,
    known: &[Defect],
) -> (Vec<Defect>, Vec<String>) {
    let mut found = Vec::<Defect>::new();
    let mut untried = Vec::new();
    let mut windows = std::mem::take(&mut pilot.longer_windows);

    for context in StageContext::staffed(scenario) {
        let Some(body) = context.body() else { continue };
        let stage = context.stage();
        let place = context.path("");
        let seen = trial.stages.get(&context.key());

        let causes =
            [Flaw::UnmetQuorum, Flaw::ShortWindow, Flaw::FutileObjections, Flaw::UnheldWeight];
        if known
            .iter()
            .chain(&found)
            .any(|defect| defect.path.starts_with(&place) && causes.contains(&defect.flaw))
        {
            continue;
        }

        // What a motion skips, and a body to which nobody can be elected, have warnings of their
        // own.
        let is_skipped = context.is_for_motions()
            && ways(&scenario.kinds[context.kind().idx()].route, Money(0))[context.id.idx()]
                .is_none();
        if is_skipped
            || body.elected.is_some()
                && context.holders(Simulation::new(scenario, 0).world()).is_empty()
        {
            continue;
        }

        if let Some(defect) = seen.and_then(|sample| {
            weightless_body_defect(&context, body, sample)
                .or_else(|| endless_wait_defect(&context, sample, trial))
        }) {
            found.push(defect);
            continue;
        }

        if !context.has_hurdles()
            && !context.takes_objections()
            && (stage.at_meeting || context.deadline().is_none())
        {
            continue;
        }

        let is_rare = seen.is_none_or(|sample| !sample.is_clear() && sample.n_ended < 2 * FEWEST);
        // A stage that a change leaves alone would only give the same result again.
        let circumstances = circumstances_of(&context, body);
        if let Some(was_tried) = pilot.rehearsed.get(&circumstances).filter(|_| is_rare) {
            untried.extend((!was_tried).then(|| context.named_path()));
            continue;
        }
        pilot.rehearsed.insert(circumstances.clone(), false);

        let mut try_under = |scenario: &Scenario| {
            let rehearsal = if is_rare {
                Some(rehearsal(&StageContext { scenario, ..context }, trial)?)
            } else {
                None
            };
            pilot.sample(&StageContext {
                scenario: rehearsal.as_ref().unwrap_or(scenario),
                ..context
            })
        };
        // Where nothing is carried out, no reputation is earned.
        let rehearsed =
            is_rare.then(|| try_under(scenario)).flatten().filter(|sample| sample.has_weight);
        let Some(sample) = rehearsed.as_ref().or(seen).filter(|sample| sample.n_ended >= FEWEST)
        else {
            untried.push(context.named_path());
            continue;
        };

        let quorums = sample
            .hurdles
            .values()
            .filter_map(|hurdles| unmet_quorum_defect(&context, sample, hurdles));
        let window = short_window_defect(&context, body, sample, &mut windows, try_under);
        for mut defect in quorums.chain(window) {
            defect.message.extend(rehearsed.is_some().then_some(EXTRA_PROPOSALS_NOTE));
            found.push(defect);
        }
        pilot.rehearsed.insert(circumstances, true);
    }

    pilot.longer_windows = windows;
    untried.dedup();
    (found, untried)
}

/// Returns the key under which a stage's turnout test is cached. The key is made of the stage, its
/// body, and the body's groups without their dues.
fn circumstances_of(context: &StageContext, body: &Body) -> String {
    // What members pay says next to nothing about whether they take part.
    let without_dues = |group: &Group| Group { dues: None, ..group.clone() };
    let groups: Vec<_> =
        body.groups.iter().map(|id| without_dues(&context.scenario.groups[id.idx()])).collect();
    format!("{:?}", (context.key(), context.stage(), body, groups))
}

fn weightless_body_defect(
    context: &StageContext,
    body: &Body,
    sample: &StageSample,
) -> Option<Defect> {
    let rule = &context.stage().mechanism;
    let message = format!("no seat of `{}` has any voting weight in the pilot runs", body.name);
    let is_capped = rule.weighting().cap.is_some_and(|cap| cap.num == 0);
    let hint = if is_capped {
        "remove `cap`"
    } else {
        "give the members voting weight, or write `weight = \"per_seat\"`"
    };
    (sample.n_opened > 0 && !sample.has_weight && (rule.counts_weight() || rule.is_joint()))
        .then(|| Defect::new(Flaw::UnheldWeight, context.rule_path("weight"), message, hint))
}

/// Reports a stage without a deadline or a meeting in which most proposals still wait for responses
/// when the pilot runs end, and hardly any have passed.
fn endless_wait_defect(
    context: &StageContext,
    sample: &StageSample,
    trial: &Observations,
) -> Option<Defect> {
    let stage = context.stage();
    let &StageSample { n_opened, n_ended, n_passed, .. } = sample;
    let rule = &stage.mechanism;
    let waits = context.deadline().is_none()
        && !stage.at_meeting
        && !rule.is_joint()
        && (context.has_hurdles() || rule.asks() == Asks::Consent);
    let is_stuck = n_opened >= FEWEST
        && 2 * n_ended < n_opened
        && f64::from(n_passed) < RARE_EVENT_SHARE * f64::from(n_opened);

    (waits && is_stuck && !trial.dry.is_empty()).then(|| {
        let n_waiting = n_opened - n_ended;
        let name = &stage.name;
        let message = format!(
            "{n_waiting} of {n_opened} requests are still waiting for enough responses in `{name}` when the pilot runs end"
        );
        let hint = "require fewer responses, or use members with more `attention`";
        Defect::new(Flaw::UnmetQuorum, context.path(rule.key()), message, hint)
    })
}

fn unmet_quorum_defect(
    context: &StageContext,
    sample: &StageSample,
    hurdles: &[QuorumCheck],
) -> Option<Defect> {
    let QuorumCheck { key, counted, lowered, .. } = *hurdles.first()?;
    let n = hurdles.len();
    let met = hurdles.iter().filter(|hurdle| hurdle.is_met).count();

    let (does, is_turnout) = match counted {
        QuorumBase::Cast | QuorumBase::YesAndNo => ("take part", true),
        QuorumBase::No => ("say no", true),
        // What is voted down fails for another reason.
        QuorumBase::Yes => ("say yes", 3 * sample.n_deserted > sample.n_ended),
        QuorumBase::YesAndAbstain => ("say yes or abstain", 3 * sample.n_deserted > sample.n_ended),
    };
    if n < FEWEST as usize || met as f64 >= RARE_EVENT_SHARE * n as f64 || !is_turnout {
        return None;
    }

    let mut had: Vec<Ratio> = hurdles.iter().map(|hurdle| hurdle.had).collect();
    had.stable_sort_by(|one, other| one.value().total_cmp(&other.value()));
    let chance = match met {
        0 => format!("below {}", percent(wilson(0, n, 0.95)?.high.max(0.001))),
        _ => format!("of about {}", percent(met as f64 / n as f64)),
    };
    let message = format!(
        "enough members {does} in {met} of {n} pilot votes in `{}`: a probability {chance}",
        context.stage().name
    );

    let mean = percent(had.iter().map(|had| had.value()).sum::<f64>() / n as f64);
    // What four votes in five reach, or else half of them.
    let usual = if had[n / 5].num > 0 { had[n / 5] } else { had[n / 2] };
    let is_elective = context.body().is_some_and(Body::is_elective);
    let keys = if context.stage().at_meeting {
        if is_elective { "`attendance`" } else { "`attendance` or `turnout`" }
    } else if is_elective {
        "`attention` or `elected.diligence`"
    } else if is_duty_to_vote(context) {
        "`attention`, `diligence` or `turnout`"
    } else {
        "`attention` or `turnout`"
    };
    // A requirement of nothing is no requirement.
    let lower = if usual.num > 0 {
        format!(", or write `{key} = {}`", lowered(usual))
    } else {
        String::new()
    };

    let sequel = match context.stage().on_lapse {
        Next::Escalate(id) if key == "quorum" => {
            format!(
                "a request that misses the quorum goes to `{}`, so this first vote only adds delay; unless that is intended, ",
                StageContext { id, ..*context }.stage().name
            )
        }
        Next::Continue if key == "quorum" => {
            "a request that misses the quorum continues as if it had passed; unless that is intended, ".to_owned()
        }
        Next::Accept | Next::Escalate(_) | Next::Continue | Next::Reject | Next::Revise { .. } => String::new(),
    };

    let hint = format!(
        "{sequel}give the members a higher {keys} if more would take part{lower}: on average {mean} of the votes {does}"
    );
    let assumption = "; but `turnout` assumes that a second vote attracts no new voters: if it would, set `attention` instead";
    let hint = if repeats_vote_with_fixed_turnout(context) { hint + assumption } else { hint };
    Some(Defect::new(Flaw::UnmetQuorum, context.rule_path(key), message, hint))
}

/// Returns whether `diligence`, the least probability of voting, applies noticeably in a stage to
/// any group without a stated `turnout`.
fn is_duty_to_vote(context: &StageContext) -> bool {
    let scenario = context.scenario;
    context.body().is_some_and(|body| {
        scenario.duty_in(context.stage(), body) > 0.1
            && body.groups.iter().any(|id| scenario.groups[id.idx()].turnout_in(body).is_none())
    })
}

/// Returns whether a stage with a deadline repeats a lapsed vote before the same body, by
/// escalation or after a revision, while some group's stated `turnout` fixes who takes part both
/// times.
fn repeats_vote_with_fixed_turnout(context: &StageContext) -> bool {
    let scenario = context.scenario;
    let stage = context.stage();
    let is_first_call = |first: &Stage| {
        first.on_lapse == Next::Escalate(context.id)
            && first.decider == stage.decider
            && has_deadline(first)
    };
    let is_given = context.body().is_some_and(|body| {
        body.groups.iter().any(|id| scenario.groups[id.idx()].turnout_in(body).is_some())
    });
    let is_repeated = matches!(stage.on_lapse, Next::Revise { .. })
        || scenario.kinds[context.kind().idx()].route.iter().any(is_first_call);
    is_given && is_repeated && has_deadline(stage)
}

fn short_window_defect(
    context: &StageContext,
    body: &Body,
    sample: &StageSample,
    known: &mut LongerWindows,
    try_under: impl FnMut(&Scenario) -> Option<StageSample>,
) -> Option<Defect> {
    let scenario = context.scenario;
    let stage = context.stage();
    let name = &body.name;
    let most = if context.is_veto() { MAX_VETO_UNREAD_SHARE } else { MAX_UNREAD_SHARE };
    let share = Some(unread_share(sample)).filter(|share| *share > most)?;
    let cases = format!("in {} of {} pilot decisions", sample.n_unread, sample.n_ended);

    // Where the file says how many take part, more time brings no more of them.
    let has_clock = stage.mechanism.clock().is_some_and(|clock| clock.0 > 0);
    let is_given = stage.at_meeting
        || has_clock
            && body.groups.iter().all(|id| scenario.groups[id.idx()].turnout_in(body).is_some());
    let deadline = context.deadline().filter(|_| !is_given);
    // The search takes most of a review's runs, and each phase would repeat it.
    let longer = deadline.as_ref().and_then(|(limit, _, path)| {
        let key = format!("{:?}", (path, limit, &stage.mechanism, body));
        *known.entry(key).or_insert_with(|| min_sufficient_window(context, *limit, path, try_under))
    });

    if longer.is_none()
        && context.takes_objections()
        && share > 1.0 - RARE_EVENT_SHARE
        && 2 * sample.n_passed > sample.n_ended
    {
        let message = format!(
            "too few members of `{name}` take part to block a request, even if all of them object, {cases}"
        );
        let hint = "require fewer objections, or give the right to object to a more active body";
        return Some(Defect::new(
            Flaw::FutileObjections,
            context.path(stage.mechanism.key()),
            message,
            hint,
        ));
    }

    let (limit, key, path) = deadline?;
    let (few, or) = match stage.mechanism.asks() {
        _ if context.is_veto() => (
            format!("too few members of `{name}` have read a request to block it"),
            ", or require fewer objections",
        ),
        Asks::Consent => {
            (format!("too few members of `{name}` have responded to reach consent"), "")
        }
        _ => (format!("hardly anybody in `{name}` has read a request"), ""),
    };

    let hint = match longer {
        Some(longer) => {
            format!("write `{key} = \"{longer}\"`, which is enough in most pilot decisions{or}")
        }
        None if is_duty_to_vote(context) => {
            format!(
                "send them fewer requests, or use members with more `attention` or `diligence`{or}"
            )
        }
        None => format!("send them fewer requests, or use members with more `attention`{or}"),
    };
    Some(Defect::new(
        Flaw::ShortWindow,
        path,
        format!("after {} {few}, {cases}", context.length(limit)),
        hint,
    ))
}

/// Returns the shortest of `WINDOWS_TO_TRY` above `limit` that leaves at most `TARGET_UNREAD_SHARE`
/// of proposals unread; `None` if no window does, or a trial gives no sample.
fn min_sufficient_window(
    context: &StageContext,
    limit: Ticks,
    path: &str,
    mut try_under: impl FnMut(&Scenario) -> Option<StageSample>,
) -> Option<Length> {
    let longer = WINDOWS_TO_TRY
        .iter()
        .map(|days| Length::days(*days).ticks(context.scenario.clock))
        .filter(|ticks| *ticks > limit);
    for length in longer.map(|ticks| context.length(ticks)) {
        let scenario = without_adversary(scenario_with_value(
            context.scenario,
            path.to_owned(),
            &length.to_string(),
        )?);
        if unread_share(&try_under(&scenario)?) <= TARGET_UNREAD_SHARE {
            return Some(length);
        }
    }
    None
}

fn unread_share(sample: &StageSample) -> f64 {
    f64::from(sample.n_unread) / f64::from(sample.n_ended)
}
