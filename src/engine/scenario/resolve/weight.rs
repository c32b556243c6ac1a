//! Resolves a stage's voting weight: whether anybody holds it, and its unit.

use super::Resolver;
use super::routes::Participants;
use super::weight_precision::Grain;
use crate::scenario::{Distribution, Group};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::weight::{Basis, Measure};
use folkmoot_base::rules::{Asks, Defect, Electors, Flaw, Mechanism, Weighting};
use folkmoot_base::units::{GroupId, Weight};

impl Resolver<'_, '_> {
    /// Checks the basis of a stage's voting weight, and warns if nobody in the deciding body has
    /// such weight. Converts the numbers of votes in the stage's rule to the scenario's unit of
    /// weight, unless a federation decides.
    pub(super) fn resolve_weight(
        &mut self,
        path: &str,
        mechanism: &mut Mechanism,
        decider: Decider,
        seats: &Participants,
    ) {
        let path = format!("{path}.{}.{}", mechanism.key(), mechanism.names_body_in());
        let path = path.trim_end_matches('.').to_owned();
        let weighting = mechanism.weighting();
        self.check_weight_basis(&path, weighting.basis);
        if !self.has_default_vote_unit(&weighting)
            && seats.deciding(decider).all(|body| body.federation.is_none())
        {
            self.convert_weight_amounts(&path, mechanism, &weighting);
        }
        if self.is_fully_parsed {
            self.check_weight_is_held(&path, mechanism, decider, seats);
        }
    }

    /// Returns whether a vote under this weighting is a million units of weight.
    fn has_default_vote_unit(&self, weighting: &Weighting) -> bool {
        match weighting.basis {
            Basis::Tokens => self.precision.is_usual(),
            Basis::Contribution => self.precision.per_hundredth == Grain::default().per_hundredth,
            Basis::PerSeat | Basis::Reputation | Basis::Mixed(_) => true,
        }
    }

    fn convert_weight_amounts(
        &mut self,
        path: &str,
        mechanism: &mut Mechanism,
        weighting: &Weighting,
    ) {
        if let Some((key, amount)) = mechanism.in_votes() {
            self.convert_weight_amount(&format!("{path}.{key}"), amount, weighting, true);
        }
        if let Some(margin) = mechanism.margin() {
            self.convert_weight_amount(&format!("{path}.majority"), Some(margin), weighting, false);
        }
    }

    /// Converts a number of votes to the scenario's unit of weight. Rounds up if reaching the
    /// amount is enough (`is_inclusive`), and down if it must be exceeded. Reports an error if
    /// `amount` is `None` or the weighting is not linear.
    fn convert_weight_amount(
        &mut self,
        path: &str,
        amount: Option<&mut Weight>,
        weighting: &Weighting,
        is_inclusive: bool,
    ) {
        let per_unit = Grain::default().per_hundredth / self.precision.per_hundredth;

        match amount.filter(|_| weighting.curve.is_linear()) {
            Some(votes) if weighting.basis == Basis::Tokens && is_inclusive => {
                *votes = self.precision.at_least(*votes)
            }
            Some(votes) if weighting.basis == Basis::Tokens => {
                *votes = self.precision.at_most(*votes)
            }
            Some(votes) => {
                *votes = Weight(if is_inclusive {
                    votes.0.div_ceil(per_unit)
                } else {
                    votes.0 / per_unit
                })
            }
            None => {
                let message = "expected shares of weight here, found a number of votes";
                let hint = "the holdings are too large or too precise to be counted in votes: write a share, without `rounding`";
                self.error_hint(path, message, hint);
            }
        }
    }

    /// Warns if nobody in the deciding body has the tokens or money by which votes are weighted.
    /// Gives no warning about tokens that the adversary can buy from other groups.
    fn check_weight_is_held(
        &mut self,
        path: &str,
        mechanism: &Mechanism,
        decider: Decider,
        seats: &Participants,
    ) {
        let basis = mechanism.weighting().basis;
        for (measure, what, key) in
            [(Measure::Tokens, "tokens", "tokens"), (Measure::Contribution, "money", "pledge")]
        {
            let poor = |groups: &[&Group]| {
                !groups.is_empty()
                    && !groups.iter().any(|group| {
                        may_have_weight(group, measure)
                            || measure == Measure::Contribution && group.in_kind.0 > 0
                    })
            };

            let body = seats.deciding(decider).find(|body| poor(&seats.groups_of(body)));
            let Some(body) = body.filter(|_| basis.reads(measure)) else { continue };
            if measure == Measure::Tokens
                && self.can_buy()
                && seats.groups.iter().any(|group| may_have_weight(group, measure))
            {
                continue;
            }

            let so = match (basis, mechanism.asks()) {
                (Basis::Mixed(_), _) => "that part of the weight is zero for everybody",
                (_, Asks::Objection) if !mechanism.counts_weight() => "only seats count",
                (_, Asks::Objection) => "no objection counts",
                (_, Asks::Nothing) => "nobody counts",
                (_, Asks::Ballot | Asks::Consent | Asks::Choice(_)) => "nothing can pass",
            };
            let message = format!(
                "votes are weighted by {what}, and nobody in `{}` has any: {so}",
                body.name
            );
            let hint =
                format!("give `{key}` to a group in that body, or write `weight = \"per_seat\"`");
            self.report_defects([Defect::new(
                Flaw::UnheldWeight,
                format!("{path}.weight"),
                message,
                hint,
            )]);
        }
    }

    /// Returns the seats, group sizes and total votes of a stage, as far as they are known before a
    /// run.
    pub(super) fn stage_electorate(
        &self,
        mechanism: &Mechanism,
        decider: Decider,
        seats: &Participants,
    ) -> Electors {
        let weighting = mechanism.weighting();
        let measure = weighting.basis.measure().filter(|_| weighting.curve.is_linear());
        let votes = |group: &&Group| match measure? {
            Measure::Seat => Some(u64::from(group.count) * Weight::ONE.0),
            Measure::Tokens if !self.can_buy() => self.group_tokens(group),
            Measure::Tokens | Measure::Contribution | Measure::Reputation => None,
        };

        let all = |groups: Vec<&Group>| {
            groups.iter().map(votes).try_fold(0, |sum: u64, votes| Some(sum.saturating_add(votes?)))
        };
        let unfederated = seats
            .deciding(decider)
            .filter(|body| body.federation.is_none() && !seats.can_grow(body));
        let votes = unfederated
            .filter_map(|body| all(seats.groups_of(body)))
            .filter(|votes| *votes > 0)
            .min()
            .map(Weight);

        // An unknown group is reported elsewhere.
        let members = |id: &GroupId| {
            seats.groups.get(id.idx()).map_or(u32::MAX, |group| {
                if group.membership.joins.is_some() { u32::MAX } else { group.count }
            })
        };
        let groups = seats
            .deciding(decider)
            .filter(|body| !body.groups.is_empty() || !seats.can_grow(body))
            .map(|body| body.groups.iter().map(members).collect())
            .collect();
        Electors { seats: seats.of(decider), groups, votes }
    }

    /// Returns the total tokens of a group, as weight; `None` unless the group's `tokens` is a
    /// fixed amount.
    fn group_tokens(&self, group: &Group) -> Option<u64> {
        let Distribution::Fixed(each) = group.tokens else { return None };
        let each = (each * self.precision.per_token()) as u64;
        // Of holdings that are refused for their length the sum would not fit.
        let own = || group.members.iter().filter_map(|member| member.tokens);
        let others = u64::from(group.count).saturating_sub(own().count() as u64);
        Some(own().fold(each.saturating_mul(others), |sum, tokens| sum.saturating_add(tokens.0)))
    }

    fn can_buy(&self) -> bool {
        let mut plan = self.file.adversary.iter().flat_map(|adversary| &adversary.plan);
        plan.any(|step| step.buys_tokens())
    }
}

/// Returns whether any member of a group may hold tokens or have pledged money, as `measure` asks.
pub(super) fn may_have_weight(group: &Group, measure: Measure) -> bool {
    let law = if measure == Measure::Tokens { group.tokens } else { group.pledge };
    let some = !matches!(law, Distribution::Fixed(each) if each <= 0.0);
    let own = |member: &crate::scenario::Member| match measure {
        Measure::Tokens => member.tokens.map(|tokens| tokens.0 > 0),
        Measure::Contribution => member.pledge.map(|pledge| pledge > 0.0),
        Measure::Seat | Measure::Reputation => Some(true),
    };
    if group.members.is_empty() {
        some
    } else {
        group.members.iter().any(|member| own(member).unwrap_or(some))
    }
}
