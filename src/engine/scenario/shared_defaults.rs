//! Keeps the defaults that follow from a scenario from moving between rule sets whose results stand
//! side by side.
//!
//! The reference cost follows from the streams of proposals, prices from all money, and a day rate
//! from a team's members. All are pinned by edits as `--set` takes them, so that a command can
//! reproduce every side.

use super::{Group, MOST_MONEY, Scenario, has_two_meanings};
use folkmoot_base::format;

type Edit = (String, String);

/// Returns the sentence that states a unit of value, which is a cost in major units of the
/// currency.
pub fn describe_value_unit(currency: &str, unit: f64) -> String {
    let places = if unit < 1.0 { 6 } else { 2 };
    format!(
        "Unit of value: 1 = work of merit 1 that costs {}.",
        format::with_currency(currency, &format::trimmed(unit, places))
    )
}

impl Scenario {
    /// Returns the cost, in major units, of the work of merit 1 that counts as a value of 1 in the
    /// results.
    pub fn value_unit(&self) -> f64 {
        self.value.unit.map_or(self.value.size_one(), |unit| unit.0)
    }

    /// Returns the sentence that states [`Scenario::value_unit`].
    pub fn describe_value_unit(&self) -> String {
        describe_value_unit(&self.currency, self.value_unit())
    }

    /// Returns whether the amounts of two scenarios can be compared, which they can unless the
    /// scenarios name different currencies.
    pub fn shares_currency_with(&self, other: &Scenario) -> bool {
        self.currency.is_empty() || other.currency.is_empty() || self.currency == other.currency
    }

    /// Returns whether two scenarios report value in the same unit.
    pub fn shares_value_unit_with(&self, other: &Scenario) -> bool {
        self.shares_currency_with(other)
            && self.value_unit().to_bits() == other.value_unit().to_bits()
    }

    /// Returns the edits that make this scenario report value in the unit of `first`; none if it
    /// does, or has another currency.
    ///
    /// A reference cost left at its default becomes that of `first`. One that the scenario gives
    /// stays in force, and only the results are converted.
    pub fn edits_to_share_unit(&self, first: &Scenario) -> Vec<Edit> {
        if !self.shares_currency_with(first) {
            return Vec::new();
        }
        let reference_cost = if self.has_default_reference_cost {
            first.value.size_one()
        } else {
            self.value.size_one()
        };
        let unit = self.value.unit.map_or(reference_cost, |unit| unit.0);
        let keys = [
            ("value.reference_cost", self.value.size_one(), reference_cost),
            ("value.unit", unit, first.value_unit()),
        ];
        let differing =
            keys.into_iter().filter(|(_, own, shared)| own.to_bits() != shared.to_bits());
        differing.map(|(path, _, shared)| (path.to_owned(), shared.to_string())).collect()
    }

    /// Returns the edit that makes the adversary of this variant pay the prices of the `original`
    /// that it was made from. Returns `None` if the prices already agree, there is no adversary,
    /// the variant gives `prices.funds`, or the original's funds exceed `MOST_MONEY`.
    pub fn edit_to_share_prices(&self, original: &Scenario) -> Option<Edit> {
        let follows_own_money =
            self.organisation.adversary.is_some() && self.organisation.prices.funds.is_none();
        let [own, shared] = [self, original].map(Scenario::expected_price_base);
        let differs = format::plain(own, 2) != format::plain(shared, 2);
        (follows_own_money && differs && shared <= MOST_MONEY)
            .then(|| ("prices.funds".to_owned(), format::plain(shared, 2)))
    }

    /// Returns the edits that price a day of each team's work as with the members that it has in
    /// the `original`. A larger team can then do more, and the rate still follows the requests.
    pub fn edits_to_share_day_rates(&self, original: &Scenario) -> Vec<Edit> {
        let mut edits = Vec::new();
        for cell in
            self.cells.iter().filter(|it| self.cells_with_default_day_rate.contains(&it.name))
        {
            let Some(first) = original.cells.iter().find(|it| it.name == cell.name) else {
                continue;
            };
            let n_members = self.groups[cell.group.idx()].count;
            let n_at_first = original.groups[first.group.idx()].count;
            if n_members == n_at_first || n_at_first == 0 {
                continue;
            }

            // With the same requests, the two rates differ only by rounding.
            let rate = cell.day_rate * f64::from(n_members) / f64::from(n_at_first);
            let is_same = (rate / first.day_rate - 1.0).abs() < 1e-12;
            let rate = if is_same { first.day_rate } else { rate };
            let mut value = rate.to_string();
            if has_two_meanings(&value) {
                value.push('0');
            }
            let quote = if cell.name.contains('.') { "\"" } else { "" };
            edits.push((format!("cells.{quote}{}{quote}.day_rate", cell.name), value));
        }
        edits
    }

    /// Returns the edits that give this variant the unit of value, the prices and the day rates of
    /// the `original` that it was made from.
    pub fn edits_to_share_defaults(&self, original: &Scenario) -> Vec<Edit> {
        self.edits_to_share_unit(original)
            .into_iter()
            .chain(self.edit_to_share_prices(original))
            .chain(self.edits_to_share_day_rates(original))
            .collect()
    }

    /// Returns the amount of which the adversary's prices are shares, in major units:
    /// `prices.funds`, or else the expected money less fixed costs. If that leaves nothing, returns
    /// `requested_money`.
    fn expected_price_base(&self) -> f64 {
        if let Some(funds) = self.organisation.prices.funds {
            return funds.major();
        }
        let pledged: f64 = self.groups.iter().map(Group::expected_pledges).sum();
        let money = pledged + self.opening_balance().major() + self.expected_revenue().major()
            - self.total_costs().major();
        if money > 0.0 { money } else { self.requested_money() }
    }

    /// Returns the cost of all honest requests of a run, each at its stream's median, in major
    /// units. Prices are shares of this amount if the organisation has no money.
    pub(crate) fn requested_money(&self) -> f64 {
        self.sources.iter().map(|source| source.per_day * source.cost.median()).sum::<f64>()
            * self.clock.days(self.horizon)
    }
}
