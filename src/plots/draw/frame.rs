//! A rectangle on the canvas.

/// A rectangle on the canvas, in points from the upper left corner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Frame {
    /// Left edge.
    pub left: f64,
    /// Upper edge.
    pub top: f64,
    /// Right edge.
    pub right: f64,
    /// Lower edge.
    pub bottom: f64,
}

impl Frame {
    /// Returns the square whose sides are `radius` away from `centre`.
    pub(crate) fn around(centre: (f64, f64), radius: f64) -> Frame {
        Frame {
            left: centre.0 - radius,
            top: centre.1 - radius,
            right: centre.0 + radius,
            bottom: centre.1 + radius,
        }
    }

    /// Returns whether another rectangle lies wholly inside this one.
    pub(crate) fn contains(&self, other: &Frame) -> bool {
        self.left <= other.left
            && other.right <= self.right
            && self.top <= other.top
            && other.bottom <= self.bottom
    }

    /// Returns whether a line through some points, from left to right, touches the rectangle.
    pub(crate) fn is_crossed_by(&self, points: &[(f64, f64)]) -> bool {
        points.array_windows().any(|&[(x0, y0), (x1, y1)]| {
            let [from, to] = [self.left.max(x0), self.right.min(x1)];
            let height = |x: f64| y0 + (y1 - y0) * (x - x0) / (x1 - x0).max(f64::MIN_POSITIVE);
            let [one, other] = [height(from), height(to)];
            from <= to && one.min(other) <= self.bottom && one.max(other) >= self.top
        })
    }

    /// Returns whether the two rectangles overlap.
    pub(crate) fn overlaps(&self, other: &Frame) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}
