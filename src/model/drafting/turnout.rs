//! What too few read, or too few vote on, as trial runs show it.

use super::pilot::{FEWEST, Observations, Pilot, StageSample};
use super::venue::Venue;
use super::{RARE, amended, percent};
use crate::scenario::{Body, Length, Scenario};
use folkmoot_base::rules::quorum::QuorumBase;
use folkmoot_base::rules::{Asks, Defect, Flaw, QuorumCheck};
use folkmoot_base::stats::wilson;
use folkmoot_base::units::{Ratio, Ticks};

/// A window is too short where more than this share of proposals is read by too few; sooner where silence lets them pass.
const MOSTLY: f64 = 2.0 / 3.0;
const MOSTLY_IN_SILENCE: f64 = 0.5;
/// It is mended where at most this share is.
const BEARABLE: f64 = 0.4;

/// Windows that are tried as mends, days.
const WINDOWS: [u64; 6] = [3, 7, 14, 30, 60, 90];

/// What the runs show, but for what follows from a fault of the same stage that is `known`.
pub fn defects(scenario: &Scenario, trial: &Observations, pilot: &mut Pilot, known: &[Defect]) -> Vec<Defect> {
    let mut found: Vec<Defect> = Vec::new();
    for venue in Venue::all(scenario) {
        let (Some(body), Some(sample)) = (venue.body(), trial.stages.get(&venue.key())) else { continue };
        let (rule, place) = (&venue.stage().mechanism, venue.path(""));
        let causes = [Flaw::UnmetQuorum, Flaw::ShortWindow, Flaw::FutileObjections, Flaw::UnheldWeight];
        if known.iter().chain(&found).any(|defect| defect.path.starts_with(&place) && causes.contains(&defect.flaw)) {
            continue;
        }
        if !sample.has_weight && (rule.counts_weight() || rule.is_joint()) {
            let message = format!("no seat of `{}` weighs anything in the trial runs", body.name);
            let is_capped = rule.weighting().cap.is_some_and(|cap| cap.num == 0);
            let hint = if is_capped { "take `cap` out" } else { "give them what is counted, or write `weight = \"per_seat\"`" };
            found.push(Defect::new(Flaw::UnheldWeight, venue.rule_path("weight"), message, hint));
        } else if sample.n_ended >= FEWEST {
            found.extend(sample.hurdles.values().filter_map(|hurdles| quorum(&venue, sample, hurdles)));
            found.extend(window(&venue, body, sample, pilot));
        }
    }
    found
}

fn quorum(venue: &Venue, sample: &StageSample, hurdles: &[QuorumCheck]) -> Option<Defect> {
    let (QuorumCheck { key, counted, lowered, .. }, n) = (*hurdles.first()?, hurdles.len());
    let met = hurdles.iter().filter(|hurdle| hurdle.is_met).count();
    let (does, is_turnout) = match counted {
        QuorumBase::Cast | QuorumBase::YesAndNo => ("take part", true),
        QuorumBase::No => ("say no", true),
        // What is voted down fails for another reason.
        QuorumBase::Yes => ("say yes", 3 * sample.n_deserted > sample.n_ended),
        QuorumBase::YesAndAbstain => ("say yes or abstain", 3 * sample.n_deserted > sample.n_ended),
    };
    if n < FEWEST as usize || met as f64 >= RARE * n as f64 || !is_turnout {
        return None;
    }
    let mut had: Vec<Ratio> = hurdles.iter().map(|hurdle| hurdle.had).collect();
    had.sort_by(|one, other| one.value().total_cmp(&other.value()));
    let chance = match met {
        0 => format!("below {}", percent(wilson(0, n, 0.95)?.high.max(0.001))),
        _ => format!("of about {}", percent(met as f64 / n as f64)),
    };
    let message = format!("enough {does} in {met} of {n} trial votes of `{}`: a probability {chance}", venue.stage().name);
    let mean = percent(had.iter().map(|had| had.value()).sum::<f64>() / n as f64);
    // What four votes in five reach, or else half of them.
    let usual = lowered(if had[n / 5].num > 0 { had[n / 5] } else { had[n / 2] });
    let hint = format!("write `{key} = {usual}`: on average {mean} of the votes {does}");
    Some(Defect::new(Flaw::UnmetQuorum, venue.rule_path(key), message, hint))
}

fn window(venue: &Venue, body: &Body, sample: &StageSample, pilot: &mut Pilot) -> Option<Defect> {
    let (scenario, stage, name) = (venue.scenario, venue.stage(), &body.name);
    let most = if stage.mechanism.asks() == Asks::Objection { MOSTLY_IN_SILENCE } else { MOSTLY };
    let share = Some(unread(sample)).filter(|share| *share > most)?;
    let cases = format!("in {} of {} trials", sample.n_unread, sample.n_ended);
    // Where the file says how many take part, more time brings no more of them.
    let has_clock = stage.mechanism.clock().is_some_and(|clock| clock.0 > 0);
    let is_given = stage.at_meeting || has_clock && body.groups.iter().all(|id| scenario.groups[id.idx()].turnout.is_some());
    let deadline = venue.deadline().filter(|_| !is_given);
    let longer = deadline.as_ref().and_then(|(limit, _, path)| long_enough(venue, *limit, path, pilot));
    if longer.is_none() && venue.takes_objections() && share > 1.0 - RARE && 2 * sample.n_passed > sample.n_ended {
        let message = format!("too few of `{name}` take part to block, even if all of them object, {cases}");
        let hint = "ask for fewer objections, or let a body object whose members take part";
        return Some(Defect::new(Flaw::FutileObjections, venue.path(stage.mechanism.key()), message, hint));
    }
    let (limit, key, path) = deadline?;
    let (few, or) = match stage.mechanism.asks() {
        Asks::Objection => (format!("too few of `{name}` have read a proposal to block it"), ", or ask for fewer objections"),
        Asks::Consent => (format!("too few of `{name}` have answered for consent"), ""),
        Asks::Ballot | Asks::Choice(_) | Asks::Nothing => (format!("hardly anybody in `{name}` has read a proposal"), ""),
    };
    let hint = match longer {
        Some(longer) => format!("write `{key} = \"{longer}\"`, which is enough in most trials{or}"),
        None => format!("bring less before them, or ask people with more `attention`{or}"),
    };
    Some(Defect::new(Flaw::ShortWindow, path, format!("after {} {few}, {cases}", venue.length(limit)), hint))
}

/// The shortest of some usual windows under which most proposals are read.
fn long_enough(venue: &Venue, limit: Ticks, path: &str, pilot: &mut Pilot) -> Option<Length> {
    let longer = WINDOWS.iter().map(|days| Length::days(*days).ticks(venue.scenario.clock)).filter(|ticks| *ticks > limit);
    for length in longer.map(|ticks| venue.length(ticks)) {
        let trial = pilot.survey(&amended(venue.scenario, path.to_owned(), &length.to_string())?);
        if unread(trial.stages.get(&venue.key()).filter(|sample| sample.n_ended >= FEWEST)?) <= BEARABLE {
            return Some(length);
        }
    }
    None
}

fn unread(sample: &StageSample) -> f64 {
    f64::from(sample.n_unread) / f64::from(sample.n_ended)
}
