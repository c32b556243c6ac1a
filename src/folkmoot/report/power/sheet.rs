//! One voting body with named seats: the data behind the text, JSON, tables and plots of `power`.

use folkmoot_base::format;
use folkmoot_base::power::{
    Acts, BigUint, Body, Concentration, Estimate, Form, Fraction, Method, Minimal, Power,
};
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_base::units::Weight;
use folkmoot_engine::scenario::TokenAmount;

/// What one unit of weight is.
#[derive(Clone, Debug, PartialEq)]
pub enum Unit {
    /// A unit is a lot of votes. A lot is one vote, unless the weights were divided by a common
    /// factor to keep them countable.
    Lots {
        /// Votes in a unit.
        votes: BigUint,
        /// The number of votes needed to win, which need not be a whole number of lots.
        quota: BigUint,
        /// The number of decimal places in `votes` and `quota`.
        places: u32,
    },
    /// A millionth of a vote, as in most scenarios.
    Millionths,
    /// The number of units per vote, in a scenario that counts more finely or in larger lots.
    Parts(f64),
}

/// The names of the power indices in tables and JSON.
pub const INDICES: [&str; 8] = [
    "banzhaf_absolute",
    "banzhaf",
    "shapley_shubik",
    "coleman_prevent",
    "coleman_initiate",
    "deegan_packel",
    "holler",
    "johnston",
];

/// Seats of a body that one group holds.
pub struct Group {
    /// The group's name.
    pub name: String,
    /// The indices of the group's seats, which are consecutive.
    pub seats: std::ops::Range<usize>,
}

/// The seats, weights and power indices of one voting body. Serialises to the output of
/// `power --weights --json`.
pub struct Sheet {
    /// The name of each seat.
    pub names: Vec<String>,
    /// The weight of each seat.
    pub weights: Vec<u64>,
    /// The unit of the weights.
    pub unit: Unit,
    /// The groups, in the order of their seats; empty if the seats are not grouped.
    pub groups: Vec<Group>,
    /// The voting game, which defines the winning coalitions.
    pub body: Body,
    /// The power indices of the seats.
    pub power: Power,
    /// Weight of all seats.
    pub total: u128,
    /// How concentrated the weights are; `None` if all are zero.
    pub concentration: Option<Concentration>,
    /// The seed for indices that are estimated by sampling.
    pub seed: u64,
    /// The seat that has a casting vote beside its weight.
    pub casting_vote: Option<usize>,
}

impl Sheet {
    /// Computes the power indices of a body with ungrouped seats. `seed` and `subject` select the
    /// random stream for indices that have to be sampled.
    pub fn of(
        names: Vec<String>,
        weights: Vec<u64>,
        unit: Unit,
        body: Body,
        (seed, subject): (u64, Key),
    ) -> Sheet {
        let mut stream =
            RandomSource::new(seed, 0).stream(Purpose::Coalition, subject, Key::NONE, 0);
        let power = Power::of(&body, &mut stream);
        let concentration = Concentration::of(weights.as_slice());
        let total = weights.iter().copied().map(u128::from).sum();

        Sheet {
            names,
            weights,
            unit,
            groups: Vec::new(),
            body,
            power,
            total,
            concentration,
            seed,
            casting_vote: None,
        }
    }

    /// Returns a seat's share of the total weight, or `None` if the total is zero.
    pub fn share(&self, seat: usize) -> Option<f64> {
        (self.total > 0).then(|| self.weights[seat] as f64 / self.total as f64)
    }

    /// Returns a seat's normalised Banzhaf index, its share of all swings. Returns `None` if no
    /// swing was found.
    pub fn banzhaf(&self, seat: usize) -> Option<f64> {
        self.power.banzhaf.normalised.as_ref().map(|shares| shares[seat].value)
    }

    /// Returns a seat's value of each of the [`INDICES`], with `None` for those that are unknown.
    pub fn indices(&self, seat: usize) -> [Option<Estimate>; 8] {
        let banzhaf = &self.power.banzhaf;
        let minimal = self.power.minimal.as_ref();
        let of = |shares: &Option<Vec<Estimate>>| shares.as_ref().map(|shares| shares[seat]);
        let of_few = |index: fn(&Minimal) -> &Vec<Fraction>| {
            minimal.map(|few| Estimate::exact(index(few)[seat].value()))
        };
        [
            Some(banzhaf.absolute[seat]),
            of(&banzhaf.normalised),
            Some(self.power.shapley.index[seat]),
            of(&banzhaf.prevent),
            of(&banzhaf.initiate),
            of_few(|few| &few.deegan_packel),
            of_few(|few| &few.holler),
            of_few(|few| &few.johnston),
        ]
    }

    /// Sums the weight shares, the Banzhaf indices and the Shapley-Shubik indices of a group's
    /// seats. A sum is `None` if it is unknown.
    pub fn together(&self, group: &Group) -> [Option<f64>; 3] {
        let sum = |share: &dyn Fn(usize) -> Option<f64>| group.seats.clone().map(share).sum();
        let shapley = |seat: usize| Some(self.power.shapley.index[seat].value);
        [sum(&|seat| self.share(seat)), sum(&|seat| self.banzhaf(seat)), sum(&shapley)]
    }

    /// Returns the sampling margin: half the width of the widest interval of any Banzhaf or
    /// Shapley-Shubik index. Returns `None` if both indices are exact.
    pub fn margin(&self) -> Option<f64> {
        let widest = |shares: &[Estimate]| {
            shares.iter().map(|share| (share.high - share.low) / 2.0).fold(0.0, f64::max)
        };
        let banzhaf = self.power.banzhaf.normalised.as_deref().map_or(0.0, widest);
        self.draws().map(|_| banzhaf.max(widest(&self.power.shapley.index)))
    }

    /// Returns the numbers of coalitions sampled for the Banzhaf index and of orders sampled for
    /// the Shapley-Shubik index. A number is `None` if its index is exact, and the whole result is
    /// `None` if both are.
    pub fn draws(&self) -> Option<(Option<u32>, Option<u32>)> {
        let drawn = |method| match method {
            Method::Exact => None,
            Method::Sampled { draws } => Some(draws),
        };
        let both = (drawn(self.power.banzhaf.method), drawn(self.power.shapley.method));
        (both != (None, None)).then_some(both)
    }

    /// Describes the decision rule, such as `carried by 8 or more of 12 votes`.
    pub fn rule(&self) -> String {
        let done = match self.body.acts {
            Acts::Carry => "carried by",
            Acts::Stop => "stopped by",
        };
        let Form::Weights(game) = &self.body.form else {
            return format!("{done} enough groups, each by its own weight");
        };

        let quotas = game.quotas();
        let total = game.total();
        let n = game.n_players();
        // The game counts a casting vote as a fraction of a vote.
        let total = if self.casting_vote.is_some() { self.total } else { total };

        if quotas[0] == quotas[n] {
            let quota = match &self.unit {
                Unit::Lots { quota, places, .. } => format_decimal(quota.clone(), *places),
                // One unit more than half may look like exactly half once it is rounded.
                Unit::Parts(_) if quotas[0] == total / 2 + 1 => {
                    return format!("{done} more than half of {} votes", self.fmt_ceiling(total));
                }
                Unit::Millionths | Unit::Parts(_) => self.fmt_ceiling(quotas[0]),
            };

            if n == 1 && quota == "1" && self.fmt_ceiling(total) == "1" {
                return format!("{done} the only vote");
            }
            let breaks_tie =
                self.casting_vote.is_some() && quotas[0] % u128::from(Weight::ONE.0) == 1;
            let tie = if breaks_tie {
                format!(", or by {} with the casting vote", self.votes(quotas[0] - 1))
            } else {
                String::new()
            };
            return format!("{done} {quota} or more of {} votes{tie}", self.fmt_ceiling(total));
        }

        let heads = quotas.iter().position(|&quota| quota <= total).unwrap_or(n);
        if quotas[heads..].iter().all(|&quota| quota == 0) {
            format!("{done} {heads} or more of {n} seats")
        } else {
            format!(
                "{done} {heads} or more of {n} seats with {} votes, or more seats",
                self.fmt_ceiling(quotas[heads])
            )
        }
    }

    /// Formats the number of votes needed to win. Returns `None` if the rule has no single quota,
    /// as when it also counts heads.
    pub fn quota(&self) -> Option<String> {
        let Form::Weights(game) = &self.body.form else { return None };
        let quotas = game.quotas();
        (quotas.first() == quotas.last()).then(|| match &self.unit {
            Unit::Lots { quota, places, .. } => format_decimal(quota.clone(), *places),
            Unit::Millionths if self.casting_vote.is_some() => self.fmt_ceiling(quotas[0]),
            Unit::Millionths | Unit::Parts(_) => self.votes(quotas[0]),
        })
    }

    /// Formats a weight as a number of votes, without rounding to whole votes.
    pub fn votes(&self, weight: u128) -> String {
        match &self.unit {
            Unit::Lots { votes, places, .. } => format_decimal(votes * weight, *places),
            Unit::Millionths => format_decimal(weight.into(), 6),
            Unit::Parts(per_vote) => format::plain(weight as f64 / per_vote, 6),
        }
    }

    /// Formats a weight as a number of votes, rounded up if all seats hold whole votes.
    fn fmt_ceiling(&self, weight: u128) -> String {
        let one = u128::from(Weight::ONE.0);
        let whole = self.unit == Unit::Millionths
            && self.weights.iter().all(|held| held.is_multiple_of(Weight::ONE.0));
        self.votes(if whole { weight.div_ceil(one) * one } else { weight })
    }
}

/// Formats digits of which the last `places` are decimals.
pub(crate) fn format_decimal(digits: BigUint, places: u32) -> String {
    TokenAmount::from_parts(digits, places).to_string()
}
