//! What the groups within a body have of its voting power. Bars by body do not show that.

use super::Look;
use folkmoot_base::format::{count, whole_percent};
use folkmoot_base::units::{BodyId, GroupId};
use folkmoot_model::control::by_body::money_by_group;
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::{Body, Scenario};
use folkmoot_study::rights::Holder;

/// Smaller shares disappear in whole percentages.
const MIN_SHARE: f64 = 0.005;

/// Returns the groups that pay and those that do not, among all that share an unelected body with the other sort.
fn seated_together(scenario: &Scenario) -> [Vec<String>; 2] {
    let money = money_by_group(scenario);

    let mut sorts = [Vec::new(), Vec::new()];
    for (at, group) in scenario.groups.iter().enumerate() {
        let pays = money[at] > 0.0;
        let is_mixed = scenario.bodies.iter().any(|body| {
            body.elected.is_none()
                && body.groups.iter().any(|own| own.idx() == at)
                && body.groups.iter().any(|other| (money[other.idx()] > 0.0) != pays)
        });
        if is_mixed {
            sorts[usize::from(!pays)].push(group.name.clone());
        }
    }
    sorts
}

/// Says how many seats the funders have in the largest body with voting power that they share with others.
/// `None` if there is none, or if an election between the two could change that.
fn describe_shared_body(scenario: &Scenario, holders: &[Holder]) -> Option<String> {
    let money = money_by_group(scenario);
    let pays = |group: &GroupId| money[group.idx()] > 0.0;
    let is_mixed = |body: &Body| body.groups.iter().any(pays) && !body.groups.iter().all(pays);
    let is_contested =
        |body: &Body| is_mixed(body) && (body.elected.is_some() || body.drawn.is_some());

    let shared = scenario.bodies.iter().enumerate().filter(|(_, body)| {
        let mut sources = body.eligibility.among.iter().map(|id| &scenario.bodies[id.idx()]);
        is_mixed(body)
            && !is_contested(body)
            && !sources.any(is_contested)
            && holders.iter().any(|it| it.name == scenario.called(&body.name))
    });
    let (at, body) = shared.max_by_key(|(_, body)| body.seats(&scenario.groups))?;

    let start = Simulation::new(scenario, 0);
    let members = start.world().seats().members(BodyId::at(at));
    let funders = members.clone().filter(|party| money[scenario.group_of(*party)] > 0.0);
    Some(format!(
        "those who pay hold {} of the {} seats of the {}",
        count(funders.count()),
        count(members.count()),
        scenario.called(&body.name)
    ))
}

impl Look<'_> {
    /// Returns a title and a footnote on today's rules, if one person has a veto beside a body of funders and others.
    /// A share would read as votes, and a count by person would rest on who is elected.
    pub(super) fn describe_officer(&self) -> Option<(String, String)> {
        if !self.proposal.is_about_spending() {
            return None;
        }

        let holders = self.rights.voting_power.over_all_requests().holders;
        let is_officer = |it: &&Holder| it.members == 1 && it.veto_share > Some(1.0 - MIN_SHARE);
        let officer = holders.iter().find(is_officer)?;

        let seats = describe_shared_body(self.proposal.scenarios[0], &holders)?;
        let title = format!("The {} can stop any spending alone; {seats}", officer.name);
        let share = whole_percent(officer.share(0));
        let note = format!(
            "That veto counts as {share} of the voting power. Those who pay vote within the bodies."
        );
        Some((title, note))
    }

    fn shares_of_seated(&self, side: usize) -> [f64; 2] {
        seated_together(self.proposal.scenarios[0])
            .map(|groups| self.rights.voting_power.of_groups(side, &groups).unwrap_or(0.0))
    }

    /// Returns a sentence on today's rules; `None` unless funders decide beside others.
    pub(super) fn describe_funders_seats(&self) -> Option<String> {
        let [funders, others] = self.shares_of_seated(0);
        (funders >= MIN_SHARE).then(|| {
            format!(
                "Counted by person, with any office that they hold, those who pay have {} and those seated beside them {}.",
                whole_percent(funders),
                whole_percent(others)
            )
        })
    }

    /// Returns a sentence if the amendment takes most of their voting power from those who sit beside funders.
    pub(super) fn describe_weakened_seats(&self) -> Option<String> {
        let [[_, now], [_, then]] = [0, self.n_sides() - 1].map(|side| self.shares_of_seated(side));
        (now >= MIN_SHARE && then < now / 2.0).then(|| {
            format!(
                "Those who sit beside the funders and pay nothing would have {} of all voting power (now {}).",
                whole_percent(then),
                whole_percent(now)
            )
        })
    }
}
