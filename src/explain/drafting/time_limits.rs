//! Finds time limits and meeting schedules that conflict.

use super::stage_context::StageContext;
use super::{RARE_EVENT_SHARE, meeting_path};
use folkmoot_base::format::percent;
use folkmoot_base::rules::meeting_quorum::MeetingQuorum;
use folkmoot_base::rules::route::Judge;
use folkmoot_base::rules::{Asks, Count, Defect, Facts, Flaw, Next, Side, Verdict, share_below};
use folkmoot_base::stats::binomial;
use folkmoot_base::units::{BodyId, Ratio, Tick, Ticks, Weight};
use folkmoot_engine::scenario::{Body, Meetings, Schedule};
use folkmoot_engine::world::World;

/// Probabilities below this are left out of sums.
const MIN_PROBABILITY: f64 = 1e-15;

/// Reports a stage whose time limit ends before its rule's period is over, objections are judged,
/// or a meeting's notice has run. Also reports a limit that can end before the next meeting of a
/// body without special meetings.
pub(crate) fn cut_short(context: &StageContext) -> Option<Defect> {
    let stage = context.stage();
    let (limit, key, path) = context.deadline()?;
    let name = &stage.name;
    let has = context.length(limit);

    if let Some(own) =
        stage.mechanism.wakes().filter(|own| *own > limit).map(|own| context.length(own))
    {
        let message =
            format!("`{name}` lapses after {has}, before its own period of {own} has ended");
        return Some(Defect::new(
            Flaw::ShortWindow,
            path,
            message,
            format!("write `{key} = \"{own}\"`, or remove the key"),
        ));
    }

    let judging = stage
        .judging
        .zip(stage.lapses_after)
        .filter(|(takes, patience)| takes > patience && stage.judge != Judge::Nobody);
    if let Some((takes, patience)) =
        judging.map(|(takes, patience)| (context.length(takes), context.length(patience)))
    {
        let message = format!(
            "`{name}` lapses after {patience}, before any objection is judged: that takes {takes}"
        );
        return Some(Defect::new(
            Flaw::ShortWindow,
            context.path("lapses_after"),
            message,
            "remove the key, or shorten `judging`",
        ));
    }

    let body = context.body().filter(|_| stage.at_meeting)?;
    let meets = body.meets.as_ref()?;
    let notice = meets.shortest_notice();
    let wait = context.length(meets.longest_wait());
    if notice >= limit && notice > Ticks(0) && !meets.convening.is_notice_waivable {
        let message = format!(
            "`{name}` ends after {has}, before the notice of {} that `{}` needs",
            context.length(notice),
            body.name
        );
        return Some(Defect::new(
            Flaw::ShortWindow,
            path,
            message,
            format!("write `{key} = \"{wait}\"`, or shorten the notice"),
        ));
    }

    let every = context.length(meets.every);
    let message = match meets.convening.special {
        Some(_) => return None,
        None if meets.longest_wait() <= limit => return None,
        None if meets.longest_wait() == meets.every => {
            format!(
                "`{}` meets every {every}: a request that arrives more than {has} before a meeting is never heard",
                body.name
            )
        }
        None => {
            format!(
                "a request can wait {wait} for a meeting of `{}`, and is never heard if it waits more than {has}",
                body.name
            )
        }
    };
    Some(Defect::new(
        Flaw::ShortWindow,
        path,
        message,
        format!("write `{key} = \"{wait}\"`, or meet more often"),
    ))
}

/// Reports a stage that no request can pass within a run: a delay longer than the run, or a stage
/// without a deadline whose first possible meeting comes too late.
pub(crate) fn outlasting(context: &StageContext) -> Option<Defect> {
    let stage = context.stage();
    let horizon = context.scenario.horizon;
    let (wait, path) = match context.body() {
        Some(body) => {
            let meets =
                body.meets.as_ref().filter(|_| stage.at_meeting && context.deadline().is_none())?;
            let notice =
                if meets.convening.is_notice_waivable { Ticks(0) } else { meets.convening.notice };
            let regular = meets.next_regular(Tick(0) + notice).since(Tick(0)) + Ticks(1);
            let special = meets
                .convening
                .special
                .as_ref()
                .map(|special| (special.notice + Ticks(1), "special"));
            let key =
                if meets.convening.schedule == Schedule::Periodic { "every" } else { "months" };
            let (wait, key) = special.into_iter().fold((regular, key), Ord::min);
            (wait, meeting_path(body, key))
        }
        None => context
            .deadline()
            .filter(|_| stage.on_pass != Next::Reject)
            .map(|(wait, _, path)| (wait, path))?,
    };

    let least = context.length(wait);
    let run = context.length(horizon);
    let message =
        format!("no request can pass `{}` in less than {least}, and a run lasts {run}", stage.name);
    (wait > horizon).then(|| {
        Defect::new(Flaw::UnreachableStage, path, message, "shorten it, or lengthen the `horizon`")
    })
}

/// Reports a stage in which one person decides or judges, but has to wait for a meeting. Skips a
/// body that meets every day or tick, or can hold special meetings.
pub(crate) fn office(context: &StageContext) -> Option<Defect> {
    let scenario = context.scenario;
    let stage = context.stage();
    let body = context.body()?;

    let waits = |body: &Body, does: &str, key: &str, hint: &str| {
        let every = context.length(
            body.meets
                .as_ref()
                .filter(|meets| meets.every > Ticks(1) && meets.convening.special.is_none())?
                .every,
        );
        let message = format!(
            "one person {does} in `{}`, but only when `{}` meets, every {every}",
            stage.name, body.name
        );
        (every.in_days() > 1.0)
            .then(|| Defect::new(Flaw::OfficeAtMeeting, context.path(key), message, hint))
    };

    let rule = &stage.mechanism;
    let seats = body.seats(&scenario.groups);
    let side = |seats: u32| Side { seats, weight: Weight(u64::from(seats) * Weight::ONE.0) };
    let signed = Facts {
        count: Count { yes: side(1), ..Count::default() },
        tabled: false,
        ..Facts::all_spoken(side(seats))
    };
    let one_signs = rule.asks() == Asks::Ballot
        && !rule.counts_weight()
        && rule.verdict(&signed) == Verdict::Pass;

    if stage.at_meeting && (seats == 1 || one_signs) {
        let period = if rule.needs_meeting() {
            format!(", and give the rule a `{}`", rule.clock_key())
        } else {
            String::new()
        };
        return waits(
            body,
            "decides",
            "at",
            &format!("write `at = \"any_day\"` in this step{period}"),
        );
    }

    let Judge::Body(judges) = stage.judge else { return None };
    let judges = Some(&scenario.bodies[judges.idx()])
        .filter(|body| body.seats(&scenario.groups) == 1 && stage.judging.is_none())?;
    let hint = format!("write `judging = \"{}\"` in this step", context.length(scenario.judging));
    waits(judges, "judges objections", "judging", &hint)
}

/// Reports a stage of three or more seats whose meetings need no quorum and are often attended by
/// one member only, who then decides for all. Skips a stage that `office` reports.
pub(crate) fn lone_attender(world: &World, context: &StageContext) -> Option<Defect> {
    let stage = context.stage();
    let body = context.body()?;
    let seats = context.holders(world);
    let meets = body.meets.as_ref().filter(|meets| {
        stage.at_meeting && meets.first_quorum_for(stage).is_none() && seats.len() > 2
    })?;

    let (_, lightest, _) = *seats.iter().min_by_key(|(.., weight)| *weight)?;
    let passes = |is_in_favour| {
        context.verdict(&seats, |party| (party == lightest).then_some(is_in_favour))
            == Verdict::Pass
    };
    if office(context).is_some() || !passes(true) || passes(false) {
        return None;
    }

    let chance = attendance_pmf(world, context.body_id()?, meets)
        .get(1)
        .copied()
        .filter(|chance| *chance >= RARE_EVENT_SHARE)?;

    let name = &body.name;
    let share = percent(chance);
    let message = format!(
        "one member of `{name}` is the only one present at {share} of its meetings, and decides for all"
    );
    let key = if stage.meeting_quorum.is_some() { "meeting_quorum" } else { "quorum" };
    let hint = format!("unless that is intended, write `{key} = \"2/{}\"`", seats.len());
    Some(Defect::new(Flaw::DecisiveSeat, meeting_path(body, "attendance"), message, hint))
}

/// Reports the bodies whose meeting quorum is practically never met, or rounds up to all members.
/// Checks the lower of the first and the reconvened meeting's quorums, and skips quorums that count
/// weight or proxies.
pub(crate) fn void_meetings(world: &World) -> Vec<Defect> {
    let void = |(idx, body): (usize, &Body)| {
        let meets = body.meets.as_ref()?;
        let n_seats = world.seats().members(BodyId::at(idx)).count() as u64;
        let quorums =
            [("quorum", meets.first_quorum()?), ("reconvene.quorum", meets.second_quorum()?)];
        let (key, quorum) =
            quorums.into_iter().min_by_key(|(_, quorum)| quorum.n_needed(n_seats))?;
        unmet_quorum(world, BodyId::at(idx), quorum, meeting_path(body, key), "quorum")
    };
    world.scenario().bodies.iter().enumerate().filter_map(void).collect()
}

/// Reports a stage whose own meeting quorum is practically never met, or rounds up to all members.
/// Skips a quorum that counts weight or proxies.
pub(crate) fn void_stage(world: &World, context: &StageContext) -> Option<Defect> {
    let quorum = context.stage().own_quorum()?;
    unmet_quorum(
        world,
        context.body_id()?,
        quorum,
        context.path("meeting_quorum"),
        "meeting_quorum",
    )
}

/// Reports a meeting quorum that is practically never met, or that rounds up to all of three or
/// more members. Returns `None` for a quorum that counts weight or proxies.
///
/// * `key`: the scenario key that the hint tells the author to set.
fn unmet_quorum(
    world: &World,
    id: BodyId,
    quorum: MeetingQuorum,
    path: String,
    key: &str,
) -> Option<Defect> {
    let Body { name, meets, .. } = &world.scenario().bodies[id.idx()];
    let meets = meets.as_ref()?;
    // The number of those who come does not tell whether such a quorum is met.
    if quorum.terms.weight.is_some() || meets.counted_proxies().is_some() {
        return None;
    }

    let present = attendance_pmf(world, id, meets);
    let seats = present.len() as u64 - 1;
    let needed = quorum.n_needed(seats);
    let chance: f64 = present.iter().skip(needed as usize).sum();
    if chance >= RARE_EVENT_SHARE {
        let quorum = quorum.plain_share()?;
        return (needed == seats && seats > 2 && quorum.num < quorum.den).then(|| {
            let message = format!("`{quorum}` requires all {seats} members of `{name}`: a single absence prevents a meeting");
            let hint = format!("write `{key} = \"{}/{seats}\"`, or `\"100%\"` if that is intended", seats - 1);
            Defect::new(Flaw::RoundedThreshold, path, message, hint)
        });
    }

    let fewer = present.iter().scan(0.0, |sum, mass| {
        *sum += mass;
        Some(*sum)
    });
    let n_usual = fewer.take_while(|sum| *sum <= RARE_EVENT_SHARE).count() as u64;
    let usual = if quorum.terms.at_least > 0 && n_usual > 0 {
        format!("{{ members = {n_usual} }}")
    } else {
        share_below(Ratio { num: n_usual, den: seats.max(1) })
    };

    let chance = percent(chance.max(MIN_PROBABILITY));
    let n_expected: f64 = present.iter().zip(0..).map(|(mass, n)| mass * f64::from(n)).sum();
    let attendance = percent(n_expected / seats.max(1) as f64);
    let message = format!(
        "a meeting of `{name}` needs {needed} of {seats} members: at an assumed attendance of {attendance}, the probability that enough attend is {chance}"
    );
    let hint = format!("write `{key} = {usual}`, which nine meetings in ten reach");
    Some(Defect::new(Flaw::UnmetQuorum, path, message, hint))
}

/// Returns the probability of each number of members at a meeting, from none to all. Members attend
/// independently, so the distribution is exact.
fn attendance_pmf(world: &World, id: BodyId, meets: &Meetings) -> Vec<f64> {
    let scenario = world.scenario();
    let body = &world.scenario().bodies[id.idx()];
    let members: Vec<usize> =
        world.seats().members(id).map(|party| world.parties().group()[party.idx()].idx()).collect();
    let of_group = |alike: &[usize]| {
        binomial::probabilities(
            alike.len() as u32,
            scenario.groups[alike[0]].attendance(body, meets).value(),
        )
    };
    members
        .chunk_by(usize::eq)
        .map(of_group)
        .fold(vec![1.0], |sum, group| convolution(&sum, &group))
}

/// Returns the distribution of the sum of two independent counts, each given as probabilities by
/// count. Ignores probabilities up to `MIN_PROBABILITY`.
fn convolution(one: &[f64], other: &[f64]) -> Vec<f64> {
    let likely = |law: &[f64]| {
        law.iter()
            .copied()
            .enumerate()
            .filter(|(_, mass)| *mass > MIN_PROBABILITY)
            .collect::<Vec<_>>()
    };
    let mut sum = vec![0.0; one.len() + other.len() - 1];
    let other = likely(other);
    for (i, p) in likely(one) {
        other.iter().for_each(|(j, q)| sum[i + j] += p * q);
    }
    sum
}
