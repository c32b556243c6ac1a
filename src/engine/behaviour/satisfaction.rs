//! How satisfied members are, in units of merit: "Satisfaction and exit" in the manual.

use folkmoot_base::math;

/// The least satisfaction with which anybody starts: the default mean merit of an idea.
const MIN_STARTING_SATISFACTION: f64 = 0.5;

/// The longest wait that members hold against a piece of work, in days; assumed. A longer one comes
/// of a calendar that they have agreed to, such as two meetings a year.
const MAX_RESENTED_DAYS: f64 = 30.0;

/// Returns what all members alike see in completed work of this merit, which waited so many days
/// for its decision: `(1 - h) q - delay_per_day min(T, 30)`.
#[inline]
pub(crate) fn merit_after_wait(merit: f64, delay_per_day: f64, days_waited: f64) -> f64 {
    merit - delay_per_day * days_waited.min(MAX_RESENTED_DAYS)
}

/// Returns the satisfaction of a member who has seen no work yet: `max(p, 0.5)`. Weak applications
/// disappoint nobody before they are funded.
pub(crate) fn starting(expected_merit: f64) -> f64 {
    expected_merit.max(MIN_STARTING_SATISFACTION)
}

/// Returns what completed work is worth to a member, in units of merit: `seen = shared + stake
/// nearer + own - feared`.
///
/// * `shared`: `(1 - h) q - delay_per_day min(T, 30)`, which is the same for all members.
/// * `nearer`: `|x - D - y|^2 - |x - y|^2`, by how much the work has brought the position nearer to
///   its ideal.
/// * `feared`: `rho r`, what the work's risk costs the member.
#[inline(always)]
pub fn seen(shared: f64, stake: f64, nearer: f64, own: f64, feared: f64) -> f64 {
    shared + stake * nearer + own - feared
}

/// Returns a satisfaction after a piece of work: `S += omega (seen - S)`.
#[inline(always)]
pub fn updated(satisfaction: f64, omega: f64, seen: f64) -> f64 {
    satisfaction + omega * (seen - satisfaction)
}

/// Returns the level that is compared with the exit threshold, from its four terms:
/// `F = S - distance |x - y|^2 - contagion L - waiting l`.
#[inline(always)]
pub fn level(satisfaction: f64, for_distance: f64, for_contagion: f64, for_waiting: f64) -> f64 {
    satisfaction - for_distance - for_contagion - for_waiting
}

/// Returns the satisfaction that a paying member loses over unsanctioned thefts: `reaction impunity
/// U`.
#[inline]
pub(crate) fn loss_from_impunity(reaction: f64, impunity: f64, unanswered: f64) -> f64 {
    reaction * impunity * unanswered
}

/// Returns the contagion `L` from other members' departures, after it has faded for `days`: `L
/// exp(-dt / memory)`.
#[inline]
pub fn faded_contagion(contagion: f64, days: f64, memory_days: f64) -> f64 {
    contagion * math::exp(-days / memory_days)
}

/// Returns the satisfaction that a discovered theft costs: `reaction diversion_loss s X / C`.
///
/// * `taken`: `s X / C`, the share of all money at hand that it took.
#[inline]
pub fn loss_from_theft(reaction: f64, diversion_loss: f64, taken: f64) -> f64 {
    reaction * diversion_loss * taken
}

/// Returns the satisfaction that a waiting proposal costs a reader who judges `m < 0`:
/// `reaction s |m|`, for its stakes `s`.
#[inline]
pub fn loss_from_dread(reaction: f64, stakes: f64, badness: f64) -> f64 {
    reaction * stakes * badness
}
