//! Voting power by seat: who pays and who decides, divided among the same members under every rule
//! set.

use super::MeanOf;
use folkmoot_base::text::is_plural;
use folkmoot_engine::metrics::report_scope::{
    PartMeasure, ReportScope, ScopeMetric, ScopeSeat, SeatPart,
};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::seat_name;
use serde::Serialize;

/// The least share for which a segment is shown. Smaller shares disappear in whole percentages.
const MIN_SHOWN_SHARE: f64 = 0.005;
/// The least share for which a part of a seat is named apart. Its members must also have
/// `MIN_NAMED_RATIO` times what the others have on average.
const MIN_NAMED_SHARE: f64 = 0.1;
const MIN_NAMED_RATIO: f64 = 2.0;
const MAX_NAMED_GROUPS: usize = 2;
/// A body with more of the voting power than this is split by rank, if its votes are unequal.
const DOMINANT_SHARE: f64 = 0.9;
/// The most groups without a seat that are shown one by one. More are merged as "others".
const MAX_UNSEATED_GROUPS: usize = 3;

/// One segment of the bars of money and voting power: the holders of a seat, or some of them. Lists
/// are indexed by rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Segment {
    /// The display name of the segment, without an article.
    pub name: String,
    /// The mean number of members in the segment.
    pub members: Vec<f64>,
    /// The segment's share of all pledges and dues.
    pub money_share: Vec<f64>,
    /// The segment's share of the voting power (formal power in office); 0 under a rule set that
    /// has no measure of power.
    pub say: Vec<f64>,
    /// The largest share of the requests that one member of the segment can stop alone; `None` for
    /// the rest of a body that is split by rank.
    pub veto_share: Vec<Option<f64>>,
}

/// One of the stacked bars: who pays, or who decides under a rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Bar {
    /// The words beside the bar.
    pub label: String,
    /// Each segment's share of the bar.
    pub shares: Vec<f64>,
}

impl Segment {
    fn of_part(n_sets: usize, seat: usize, part: SeatPart, mean: MeanOf) -> Segment {
        let values = |measure| -> Vec<f64> {
            let id = ScopeMetric::Part(seat, part, measure).id();
            (0..n_sets).map(|set| without_dust(mean(set, &id).unwrap_or(0.0))).collect()
        };
        Segment {
            name: String::new(),
            members: values(PartMeasure::Members),
            money_share: values(PartMeasure::Paid),
            say: values(PartMeasure::Say),
            veto_share: values(PartMeasure::Veto).into_iter().map(Some).collect(),
        }
    }

    fn named(self, name: impl Into<String>) -> Segment {
        Segment { name: name.into(), ..self }
    }

    fn combined(&self, other: &Segment, sign: f64) -> Segment {
        let sums = |own: &[f64], others: &[f64]| {
            own.iter().zip(others).map(|(own, other)| without_dust(own + sign * other)).collect()
        };
        let vetoes = self.veto_share.iter().zip(&other.veto_share);
        let veto = |(own, other): (&Option<f64>, &Option<f64>)| {
            if sign > 0.0 { Some((*own)?.max((*other)?)) } else { None }
        };
        Segment {
            name: String::new(),
            members: sums(&self.members, &other.members),
            money_share: sums(&self.money_share, &other.money_share),
            say: sums(&self.say, &other.say),
            veto_share: vetoes.map(veto).collect(),
        }
    }

    fn sum(all: &[Segment]) -> Option<Segment> {
        all.iter().cloned().reduce(|sum, next| sum.combined(&next, 1.0))
    }

    /// Returns the segment's share and number of members in each bar: the voting power under each
    /// rule set, then the money.
    fn shares(&self) -> impl Iterator<Item = (f64, f64)> {
        let says = self.say.iter().copied().zip(self.members.iter().copied());
        says.chain([(self.money_share[0], self.members[0])])
    }

    fn largest_share(&self) -> f64 {
        self.shares().map(|(share, _)| share).fold(0.0, f64::max)
    }

    /// Returns whether this segment's members have far more per head than the other members of
    /// `seat`, in any bar.
    fn stands_out_in(&self, seat: &Segment) -> bool {
        let others = seat.combined(self, -1.0);
        self.shares().zip(others.shares()).any(|((own, n_own), (rest, n_rest))| {
            own >= MIN_NAMED_SHARE
                && n_rest >= 0.5
                && own * n_rest >= MIN_NAMED_RATIO * rest * n_own
        })
    }
}

/// Removes the rounding errors of a sum, so that all of the voting power comes to exactly 1.
fn without_dust(value: f64) -> f64 {
    ((value * 1e8).round() / 1e8).max(0.0) + 0.0
}

/// Divides the members into segments; none if no rule set has a measure of power.
pub(super) fn segments(sets: &[&Scenario], scope: &ReportScope, mean: MeanOf) -> Vec<Segment> {
    let mut all = Vec::new();
    for (at, seat) in scope.seats.iter().enumerate() {
        let part = |part| Segment::of_part(sets.len(), at, part, mean);
        let has_earlier_seat =
            |group: &String| scope.seats[..at].iter().any(|it| it.groups.contains(group));
        let group = |(place, key): (usize, &String)| {
            let segment = part(SeatPart::Group(place));
            segment.named(group_name(sets, key, has_earlier_seat(key)))
        };
        let mut groups: Vec<Segment> = seat.groups.iter().enumerate().map(group).collect();

        if seat.bodies.is_empty() {
            groups.retain(|group| group.largest_share() >= MIN_SHOWN_SHARE);
            if groups.len() > MAX_UNSEATED_GROUPS {
                groups = Segment::sum(&groups).into_iter().map(|it| it.named("others")).collect();
            }
            all.extend(groups);
        } else {
            let is_whole = !seat.groups.iter().any(has_earlier_seat);
            all.extend(split_seat(sets, seat, is_whole, groups, &part));
        }
    }

    all.retain(|segment| segment.largest_share() >= MIN_SHOWN_SHARE);
    if all.iter().flat_map(|segment| &segment.say).all(|say| *say <= 0.0) {
        all.clear();
    }
    all
}

/// Returns a seat as one segment, or with those of its groups or ranks that stand out.
///
/// * `is_whole`: whether none of its members can hold a smaller seat.
fn split_seat(
    sets: &[&Scenario],
    seat: &ScopeSeat,
    is_whole: bool,
    mut groups: Vec<Segment>,
    part: &dyn Fn(SeatPart) -> Segment,
) -> Vec<Segment> {
    let Some(whole) = Segment::sum(&groups) else { return Vec::new() };
    let (name, n_seats) = seat_name(sets, seat);
    let is_whole = is_whole || whole.members.iter().any(|n| *n > f64::from(n_seats) - 0.5);

    groups.sort_by(|one, other| other.largest_share().total_cmp(&one.largest_share()));
    let mut named = Vec::new();
    while named.len() < MAX_NAMED_GROUPS && groups.len() > 1 {
        let Some(rest) = Segment::sum(&groups) else { break };
        let Some(at) = groups.iter().position(|group| group.stands_out_in(&rest)) else { break };
        named.push(groups.remove(at));
    }
    if !named.is_empty() {
        let rest = Segment::sum(&groups).map(|rest| match &groups[..] {
            [only] => only.clone(),
            _ => rest.named(others_of(&name)),
        });
        // Only some members of a group hold the seats of an elected body.
        let is_partial = whole.members[0] < f64::from(n_members_of(sets, seat)) - 0.5 && is_whole;
        let in_body = |it: Segment| {
            let name =
                if is_partial { format!("{} on the {name}", it.name) } else { it.name.clone() };
            it.named(name)
        };
        let rest = rest.map(|rest| if groups.len() == 1 { in_body(rest) } else { rest });
        return named.into_iter().map(in_body).chain(rest).collect();
    }

    let top = part(SeatPart::TopMember);
    if whole.say.iter().any(|say| *say > DOMINANT_SHARE) && top.stands_out_in(&whole) {
        return split_by_rank(&name, &whole, top, &part(SeatPart::TopTen));
    }
    vec![whole.named(if is_whole { name } else { others_of(&name) })]
}

fn split_by_rank(name: &str, whole: &Segment, top: Segment, top_ten: &Segment) -> Vec<Segment> {
    let rest = whole.combined(top_ten, -1.0);
    let others = if rest.members.iter().any(|n| *n >= 0.5) {
        vec![
            top_ten.combined(&top, -1.0).named("second to tenth largest members"),
            rest.named(others_of(name)),
        ]
    } else {
        vec![whole.combined(&top, -1.0).named(others_of(name))]
    };
    [top.named("largest member")].into_iter().chain(others).collect()
}

/// Returns how many members can hold a seat.
fn n_members_of(sets: &[&Scenario], seat: &ScopeSeat) -> u32 {
    let groups = sets[0].groups.iter().filter(|group| seat.groups.contains(&group.name));
    groups.map(|group| group.count).sum()
}

pub(crate) fn others_of(name: &str) -> String {
    if is_plural(name) { format!("other {name}") } else { format!("other members of the {name}") }
}

fn group_name(sets: &[&Scenario], key: &str, is_rest: bool) -> String {
    let find = |set: &&Scenario| {
        let at = set.groups.iter().position(|group| group.name == key)?;
        Some((set.people(at), set.groups[at].count))
    };
    let (name, count) = sets.iter().find_map(find).unwrap_or_default();
    if is_rest && count > 1 { others_of(&name) } else { name }
}
