//! Places labels near the points of a scatter chart so that they cover no point and no other label.

use super::frame::Frame;
use folkmoot_base::math::sqrt;
use folkmoot_base::sort::StableSort;

type Point = (f64, f64);

/// Distance between the places that are tried.
const STEP: f64 = 5.0;
/// Space kept free around a dot, and around a label.
const DOT_RADIUS: f64 = 7.0;
const PADDING: f64 = 3.0;
/// Cost of a leader line that runs through a label, a dot or another leader, and of a label over an
/// obstacle, in points of distance.
const CROSSING_COST: f64 = 120.0;

/// Returns a place inside `frame` for a label of each size (width, height), near its dot and if
/// possible clear of `obstacles`.
pub(crate) fn place(
    frame: Frame,
    dots: &[Point],
    sizes: &[(f64, f64)],
    obstacles: &[Frame],
) -> Vec<Frame> {
    let discs: Vec<Frame> = dots.iter().map(|dot| Frame::around(*dot, DOT_RADIUS)).collect();

    // Dots in a crowd have the least choice, so they choose first.
    let crowding = |at: &usize| {
        dots.iter().map(|other| 1.0 / (20.0 + distance(dots[*at], *other))).sum::<f64>()
    };
    let mut order: Vec<usize> = (0..dots.len()).collect();
    order.stable_sort_by(|a, b| crowding(b).total_cmp(&crowding(a)));

    let mut placed: Vec<(usize, Frame)> = Vec::new();
    // In the second round each label may move again, now that it knows the others.
    for &at in order.iter().chain(&order) {
        placed.retain(|(other, _)| *other != at);
        let dot = dots[at];
        let mut best = (f64::INFINITY, Frame::around(dot, 0.0));
        for (gap, place) in candidates(frame, dot, sizes[at]) {
            if gap >= best.0 {
                break;
            }

            let padded = padded(&place);
            if discs.iter().any(|disc| disc.overlaps(&place))
                || placed.iter().any(|(_, other)| other.overlaps(&padded))
            {
                continue;
            }

            let others = discs.iter().filter(|disc| !disc.overlaps(&Frame::around(dot, 0.1)));
            let crossed = others
                .chain(placed.iter().map(|(_, other)| other))
                .filter(|other| crosses(dot, &place, other));
            let hidden =
                placed.iter().filter(|(other, label)| crosses(dots[*other], label, &padded));
            let covered = obstacles.iter().filter(|obstacle| obstacle.overlaps(&place));
            let line = [dot, anchor(dot, &place)];
            let cut = placed.iter().filter(|(other, label)| {
                intersect(line, [dots[*other], anchor(dots[*other], label)])
            });
            let cost = gap
                + CROSSING_COST
                    * (cut.count() + crossed.count() + hidden.count() + covered.count()) as f64;
            if cost < best.0 {
                best = (cost, place);
            }
        }

        placed.push((at, best.1));
    }

    placed.stable_sort_by_key(|(at, _)| *at);
    placed.into_iter().map(|(_, place)| place).collect()
}

/// Returns the line from the edge of a dot to its label, unless the label is inside the dot.
pub(crate) fn leader(dot: Point, label: &Frame) -> Option<[Point; 2]> {
    let end = anchor(dot, label);
    let part = 4.6 / distance(dot, end);
    (part < 1.0).then_some([(dot.0 + part * (end.0 - dot.0), dot.1 + part * (end.1 - dot.1)), end])
}

/// Returns all places for a label on a grid, each with its distance from the dot, the nearest
/// first.
fn candidates(frame: Frame, dot: Point, (width, height): (f64, f64)) -> Vec<(f64, Frame)> {
    let steps = |from: f64, to: f64| {
        (0..((to - from) / STEP) as u32).map(move |step| from + 2.0 + STEP * f64::from(step))
    };
    let corners = steps(frame.left, frame.right - width)
        .flat_map(|left| steps(frame.top, frame.bottom - height).map(move |top| (left, top)));
    let places =
        corners.map(|(left, top)| Frame { left, top, right: left + width, bottom: top + height });
    // Of equally near places, one whose first line starts or ends at the dot reads best.
    let offset = |place: &Frame| {
        distance(dot, (if place.right < dot.0 { place.right } else { place.left }, place.top + 6.0))
    };
    let mut places: Vec<(f64, Frame)> = places
        .map(|place| (distance(dot, anchor(dot, &place)) + 0.3 * offset(&place), place))
        .collect();
    places.stable_sort_by(|a, b| a.0.total_cmp(&b.0));
    places
}

fn anchor(dot: Point, label: &Frame) -> Point {
    (dot.0.clamp(label.left - 2.0, label.right + 2.0), dot.1.clamp(label.top, label.bottom))
}

fn padded(place: &Frame) -> Frame {
    let across = 2.0 * PADDING;
    Frame {
        left: place.left - across,
        top: place.top - PADDING,
        right: place.right + across,
        bottom: place.bottom + PADDING,
    }
}

/// Returns whether the leader line from a dot to its label runs through `other`.
fn crosses(dot: Point, label: &Frame, other: &Frame) -> bool {
    let end = anchor(dot, label);
    let along = |step: u32| {
        (
            dot.0 + f64::from(step) / 16.0 * (end.0 - dot.0),
            dot.1 + f64::from(step) / 16.0 * (end.1 - dot.1),
        )
    };
    (1..=16).any(|step| Frame::around(along(step), 0.5).overlaps(other))
}

/// Returns whether two line segments cross.
fn intersect(one: [Point; 2], other: [Point; 2]) -> bool {
    let side = |[a, b]: [Point; 2], point: Point| {
        (b.0 - a.0) * (point.1 - a.1) - (b.1 - a.1) * (point.0 - a.0)
    };
    side(one, other[0]) * side(one, other[1]) < 0.0
        && side(other, one[0]) * side(other, one[1]) < 0.0
}

fn distance(a: Point, b: Point) -> f64 {
    sqrt((a.0 - b.0) * (a.0 - b.0) + (a.1 - b.1) * (a.1 - b.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "gate"]
    fn sixteen_labels_cover_no_dot_and_no_other_label_however_the_dots_crowd() {
        let frame = Frame { left: 0.0, top: 0.0, right: 520.0, bottom: 500.0 };
        for spread in [0.0, 3.0, 25.0] {
            let dots: Vec<Point> = (0..16)
                .map(|at| (400.0 - spread * f64::from(at), 450.0 - spread * f64::from(at * 7 % 16)))
                .collect();
            let places = place(frame, &dots, &[(170.0, 26.0); 16], &[]);
            for (at, place) in places.iter().enumerate() {
                assert!(
                    place.right - place.left > 169.0
                        && place.right <= frame.right
                        && place.bottom <= frame.bottom
                );
                assert!(places[..at].iter().all(|other| !other.overlaps(place)), "{spread}: {at}");
                assert!(
                    dots.iter().all(|dot| !Frame::around(*dot, 4.0).overlaps(place)),
                    "{spread}: {at}"
                );
            }
        }
    }
}
