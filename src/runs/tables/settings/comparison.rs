//! Summarises and compares the results of settings.

use super::*;

impl Settings {
    /// Returns whether each sampling unit is a mean of several runs.
    pub fn are_means(&self) -> bool {
        matches!(self.over, Over::Worlds | Over::Draws) || self.n_beside[1] > 1
    }

    /// Returns a metric's summary at a setting, and the sorted values of its sampling units.
    /// `beside` is a further standard error of the mean that the values do not show.
    pub fn summary(
        &self,
        values: &impl Values,
        setting: usize,
        beside: Option<StandardError>,
        kind: Kind,
    ) -> (Option<Summary>, Vec<f64>) {
        let units = self.by_unit(values, setting);
        let mut sorted: Vec<f64> = units.iter().map(|(_, value)| *value).collect();
        let mut summary = Summary::and_sort(&mut sorted, kind, LEVEL);

        let common = if self.over == Over::Listed {
            StandardError::of_strata(&by_world(&units, |value| *value))
        } else {
            None
        };
        if let Some((summary, (mean, error))) = summary.as_mut().zip(common) {
            summary.put(mean, error, kind, LEVEL);
        }

        let shared =
            self.of_worlds(values, &[setting]).into_iter().chain(beside).reduce(StandardError::and);
        if let Some((summary, shared)) = summary.as_mut().zip(shared) {
            summary.stray(shared, kind, LEVEL);
        }
        (summary, sorted)
    }

    /// Returns the value of each sampling unit of a setting: a replicate, a world or a draw.
    pub fn units(&self, values: &impl Values, setting: usize) -> Vec<f64> {
        self.by_unit(values, setting).into_iter().map(|(_, value)| value).collect()
    }

    /// Returns the key and the value of each sampling unit of a setting.
    pub fn by_unit(&self, values: &impl Values, setting: usize) -> Vec<(u64, f64)> {
        self.sampling_unit_means(self.over, values, setting)
    }

    /// Returns the index of each world with a setting's mean in that world.
    pub fn by_world(&self, values: &impl Values, setting: usize) -> Vec<(u64, f64)> {
        self.sampling_unit_means(Over::Worlds, values, setting)
    }

    fn sampling_unit_means(
        &self,
        over: Over,
        values: &impl Values,
        setting: usize,
    ) -> Vec<(u64, f64)> {
        if let (Over::Runs, [only]) = (over, self.points[setting].as_slice()) {
            return values.of(only.point).collect();
        }
        let mut all = Vec::new();
        for place in &self.points[setting] {
            let unit = sampling_unit_of(over, *place);
            all.extend(values.of(place.point).map(|(replicate, value)| (unit(replicate), [value])));
        }
        means_by_unit(all).into_iter().map(|(unit, [mean])| (unit, mean)).collect()
    }

    /// Whether settings are compared run by run, and not as groups.
    pub fn are_paired(&self) -> bool {
        self.over != Over::Draws
            && (1..self.len()).any(|other| !self.paired_points([0, other]).is_empty())
    }

    /// Pairs the points of two settings within their blocks. If they share none, a control is
    /// paired with each point that it stands in for.
    fn paired_points(&self, [a, b]: [usize; 2]) -> Vec<(PointPosition, PointPosition)> {
        let mut pairs = matched_points(&self.points[a], &self.points[b]);
        if pairs.is_empty() {
            pairs.extend(matched_points(&self.stand_ins[a], &self.points[b]));
            pairs.extend(matched_points(&self.points[a], &self.stand_ins[b]));
        }
        pairs
    }

    /// Returns setting `b` minus setting `a`, paired over the runs that both have, or else as
    /// independent groups. Returns `None` if there are no runs to compare, or other levers are
    /// confounded with the settings.
    ///
    /// * `yes_no`: whether every value is 0 or 1.
    pub fn compare(
        &self,
        values: &impl Values,
        [a, b]: [usize; 2],
        yes_no: bool,
    ) -> Option<Paired> {
        if !self.along.is_empty() {
            return None;
        }

        // A mean over a single run is still 0 or 1.
        let are_yes_no = |a: &[f64], b: &[f64]| yes_no && are_yes_no(a) && are_yes_no(b);
        let common = self.paired_points([a, b]);
        if self.over != Over::Draws && common.is_empty() && !self.have_same_other_levers([a, b]) {
            return None;
        }

        if self.over == Over::Draws || common.is_empty() {
            let [one, other] = [a, b].map(|setting| self.units(values, setting));
            let found = if are_yes_no(&one, &other) {
                apart_yes_no(&one, &other, LEVEL)
            } else {
                apart(&one, &other, LEVEL)
            };
            return match (found, self.of_worlds(values, &[a, b])) {
                (Some(found), Some(worlds)) => Some(found.with(worlds, LEVEL)),
                (found, _) => found,
            };
        }

        let mut pairs = Vec::new();
        for (a, b) in common {
            let unit = sampling_unit_of(self.over, a);
            let mut others = values.of(b.point).peekable();
            for (replicate, value) in values.of(a.point) {
                while others.next_if(|(other, _)| *other < replicate).is_some() {}
                if let Some((_, other)) = others.next_if(|(other, _)| *other == replicate) {
                    pairs.push((unit(replicate), [value, other]));
                }
            }
        }

        let pairs = if self.over == Over::Listed || self.are_means() {
            means_by_unit(pairs)
        } else {
            pairs
        };
        let (a, b): (Vec<f64>, Vec<f64>) = pairs.iter().map(|(_, [a, b])| (a, b)).unzip();

        if self.over == Over::Listed {
            let of = |part: fn(&[f64; 2]) -> f64| StandardError::of_strata(&by_world(&pairs, part));
            let (difference, error) = of(|[a, b]| b - a)?;
            let (a_mean, _) = of(|[a, _]| *a)?;
            let (b_mean, _) = of(|[_, b]| *b)?;
            return Some(
                Paired { a: a_mean, b: b_mean, difference, ..paired(&a, &b, LEVEL)? }
                    .straying(error, LEVEL),
            );
        }
        if are_yes_no(&a, &b) { paired_yes_no(&a, &b, LEVEL) } else { paired(&a, &b, LEVEL) }
    }

    /// Whether two settings met the same values of all other levers.
    fn have_same_other_levers(&self, settings: [usize; 2]) -> bool {
        let [a, b] = settings
            .map(|setting| distinct_indices(&self.points[setting], |place| place.other_levers));
        a == b
    }

    /// Returns a point of a setting that has draw number `beside` of the other levers.
    pub fn drawn(&self, setting: usize, beside: u64) -> Option<usize> {
        self.points[setting]
            .iter()
            .find(|place| place.other_levers as u64 == beside)
            .map(|place| place.point)
    }

    /// Returns the points of a setting at which the other levers have the same values as at
    /// `point`.
    pub fn like(&self, setting: usize, point: usize) -> impl Iterator<Item = usize> {
        let places = &self.points[setting];
        let beside =
            places.iter().find(|place| place.point == point).map(|place| place.other_levers);
        places
            .iter()
            .filter(move |place| Some(place.other_levers) == beside)
            .map(|place| place.point)
    }

    /// Returns the index of the world and of the point, for each point of a setting.
    pub fn points(&self, setting: usize) -> impl Iterator<Item = (usize, usize)> {
        self.points[setting].iter().map(|place| (place.world_index, place.point))
    }

    /// Returns the standard error that worlds shared by all draws add to the mean of one setting,
    /// or to the difference of two. Returns `None` if each draw has its own world, or draws are not
    /// the sampling unit.
    pub fn of_worlds(&self, values: &impl Values, settings: &[usize]) -> Option<StandardError> {
        let is_shared = |places: &Vec<PointPosition>| {
            let draws: BTreeSet<[usize; 2]> =
                places.iter().map(|place| [place.world_index, place.other_levers]).collect();
            distinct_indices(places, |place| place.world_index).len() < draws.len()
        };
        if self.over != Over::Draws
            || self.n_worlds < 2
            || !settings.iter().all(|&setting| is_shared(&self.points[setting]))
        {
            return None;
        }
        let mut worlds: BTreeMap<u64, Vec<f64>> = BTreeMap::new();
        for (sign, &setting) in [1.0, -1.0].iter().zip(settings) {
            for (world, mean) in self.by_world(values, setting) {
                worlds.entry(world).or_default().push(sign * mean);
            }
        }
        let whole = worlds.values().filter(|means| means.len() == settings.len());
        StandardError::of_mean(&whole.map(|means| means.iter().sum()).collect::<Vec<f64>>())
    }
}
