//! Random routes against the definition, worked out for every coalition, every proposer and every
//! choice of objectors.

use super::{People, assert_near, balance, figures, text};
use crate::engine::random::Choices;

/// A set of members, one bit each.
type Set = usize;

#[derive(Clone)]
pub(super) enum Rule {
    /// More than half of all tokens, with delegation over at most so many steps.
    Vote {
        hops: Option<u32>,
    },
    Council {
        approvals: u32,
    },
    /// Blocked by objectors with this many seats, or this percentage of the tokens.
    Review {
        needs: u64,
        by_tokens: bool,
        judges: Option<char>,
    },
    Round,
}

#[derive(Clone)]
pub(super) struct Stage {
    pub body: char,
    pub rule: Rule,
    pub recuses: bool,
    /// Whether a block leads to the next stage, which is entered in no other way.
    pub appeals: bool,
}

/// Single members. The last three may be a body `e`, which `b` elects by its tokens.
#[derive(Clone)]
pub(super) struct Organisation {
    bodies: Vec<String>,
    tokens: Vec<u64>,
    delegates: Vec<Option<usize>>,
    brought_by: Vec<char>,
    holding: Option<u64>,
    pub stages: Vec<Stage>,
}

impl Organisation {
    pub fn random(number: u64) -> Organisation {
        let c = &mut Choices::of("formal power", number);
        let has_election = c.chance(0.3);
        let n = if has_election { 5 } else { c.between(4, 8) as usize };
        let mut bodies = Vec::from_iter(["ab", "bc", "ac"].map(str::to_owned));
        bodies.extend((3..n).map(|_| c.pick(&["a", "b", "c", "ab", "bc", "abc", "d"]).to_owned()));
        let mut tokens: Vec<_> = (0..n).map(|_| u64::from(c.between(1, 9))).collect();
        let mut delegates: Vec<_> =
            (0..n).map(|own| Some(c.index(n)).filter(|to| *to != own && c.chance(0.5))).collect();
        let mut letters = vec!['a', 'b', 'c'];
        if has_election {
            bodies.extend(["e"; 3].map(str::to_owned));
            tokens.extend([1; 3]);
            delegates.extend([None; 3]);
            letters.push('e');
        }
        let brought_by = if c.chance(0.6) {
            ['a'].into_iter().chain(has_election.then_some('e')).collect::<Vec<_>>()
        } else {
            vec![]
        };
        let holding = c.chance(0.2).then_some(tokens[0]);
        let mut it =
            Organisation { bodies, tokens, delegates, brought_by, holding, stages: Vec::new() };
        let n_stages = c.between(1, 3);
        for at in 1..=n_stages {
            let body = letters[c.index(letters.len())];
            let n_seats = it.members(body).count_ones();
            let judges = c
                .chance(0.7)
                .then(|| if c.chance(0.5) { body } else { letters[c.index(letters.len())] });
            let rule = match c.index(7) {
                0 => Rule::Vote { hops: None },
                1 => Rule::Vote { hops: Some([1, 2, 9][c.index(3)]) },
                2 => Rule::Council { approvals: c.between(1, n_seats - 1) },
                3 | 4 => {
                    Rule::Review { needs: c.between(1, n_seats).into(), by_tokens: false, judges }
                }
                5 => Rule::Review { needs: [20, 35, 50][c.index(3)], by_tokens: true, judges },
                _ => Rule::Round,
            };
            let follows_appeal = it.stages.last().is_some_and(|stage| stage.appeals);
            let is_round = matches!(rule, Rule::Round);
            let appeals = at < n_stages && !follows_appeal && !is_round && c.chance(0.3);
            it.stages.push(Stage { body, recuses: !is_round && c.chance(0.4), rule, appeals });
        }
        it
    }

    /// Returns the scenario, with further stages at the end of its route.
    pub fn text(&self, more: &[&str], rest: &str) -> String {
        let keys: Vec<_> = self
            .tokens
            .iter()
            .zip(&self.delegates)
            .enumerate()
            .map(|(at, (tokens, delegate))| {
                let trusts = delegate.map(|to| format!(", trusts = [{{ to = 'm{to}' }}]"));
                (format!("m{at}"), format!("tokens = {tokens}{}", trusts.unwrap_or_default()))
            })
            .collect();
        let people: Vec<People> = keys
            .iter()
            .zip(&self.bodies)
            .map(|((name, keys), seats)| (&**name, 1, &**seats, &**keys))
            .collect();
        let mut rest = format!("{rest}\n");
        if !self.brought_by.is_empty() {
            rest += &format!("decisions.spending.brought_by = {:?}\n", self.brought_by);
        }
        rest.extend(self.holding.map(|least| format!("decisions.spending.holding = {least}\n")));
        if self.members('e') != 0 {
            rest += "bodies.e.elected = { by = 'b', seats = 3, term = '1 year', ballot = 'block', weight = 'tokens' }\n";
        }
        let stages: Vec<_> = (0..self.stages.len()).map(|at| self.stage_text(at)).collect();
        text(
            &people,
            &stages.iter().map(String::as_str).chain(more.iter().copied()).collect::<Vec<_>>(),
            &rest,
        )
    }

    fn stage_text(&self, at: usize) -> String {
        let Stage { body, rule, recuses, appeals } = &self.stages[at];
        let mut text = match rule {
            Rule::Vote { hops } => {
                let delegation = hops
                    .map(|hops| format!(", delegation = {{ hops = {hops} }}"))
                    .unwrap_or_default();
                format!(
                    "vote = {{ body = '{body}', period = '2 days', weight = 'tokens'{delegation} }}"
                )
            }
            Rule::Council { approvals } => {
                format!("council = {{ body = '{body}', approvals = {approvals} }}")
            }
            Rule::Review { needs, by_tokens, judges } => {
                let needs = if *by_tokens {
                    format!("weight = '{needs}%' }}, weight = 'tokens'")
                } else {
                    format!("seats = {needs} }}")
                };
                let judges = judges.map_or("nobody".to_owned(), |it| {
                    if it == *body { "other_members".to_owned() } else { it.into() }
                });
                format!(
                    "optimistic = {{ body = '{body}', window = '2 days', objections = {{ {needs}, judged_by = '{judges}' }}"
                )
            }
            Rule::Round => format!(
                "round = {{ body = '{body}', every = '10 days', budget = 5_000, weight = 'tokens' }}"
            ),
        };
        text.extend(recuses.then_some(", recuse = 'proposer'"));
        text.extend(appeals.then(|| format!(", on_block.escalate = 's{}'", at + 1)));
        text.extend((at > 0 && self.stages[at - 1].appeals).then_some(", only = 'escalated'"));
        text
    }

    pub fn members(&self, body: char) -> Set {
        self.bodies
            .iter()
            .enumerate()
            .filter(|(_, seats)| seats.contains(body))
            .map(|(at, _)| 1 << at)
            .sum()
    }

    fn each(&self, set: Set) -> impl Iterator<Item = usize> + Clone {
        (0..self.tokens.len()).filter(move |member| set >> member & 1 == 1)
    }

    fn weight(&self, set: Set) -> u64 {
        self.each(set).map(|member| self.tokens[member]).sum()
    }

    /// Returns who votes for a member, and how many steps away.
    fn voter(&self, member: usize, seated: Set, hops: u32) -> (usize, u32) {
        let next = |from: &usize| self.delegates[*from].filter(|to| seated >> to & 1 == 1);
        let is_in_circle =
            std::iter::successors(next(&member), next).take(8).any(|later| later == member);
        let through = next(&member)
            .filter(|_| !is_in_circle)
            .map(|delegate| self.voter(delegate, seated, hops));
        through
            .filter(|(_, steps)| *steps < hops)
            .map_or((member, 0), |(voter, steps)| (voter, steps + 1))
    }

    /// Returns the probability that a stage passes. `proposer` is empty if it holds no seat.
    fn passes(&self, stage: &Stage, ours: Set, proposer: Set, is_indirect: bool) -> f64 {
        let seated = self.members(stage.body) & !(if stage.recuses { proposer } else { 0 });
        let passes = match stage.rule {
            Rule::Round => return self.weight(ours & seated) as f64 / self.weight(seated) as f64,
            Rule::Council { approvals } => (ours & seated).count_ones() >= approvals,
            Rule::Vote { hops } => {
                let hops = hops.filter(|_| !is_indirect).unwrap_or(0);
                let yes = self
                    .each(seated)
                    .filter(|member| ours >> self.voter(*member, seated, hops).0 & 1 == 1);
                2 * yes.map(|member| self.tokens[member]).sum::<u64>() > self.weight(seated)
            }
            Rule::Review { needs, by_tokens, judges } => {
                !(1..=seated).filter(|it| it & !(seated & !ours) == 0).any(|objectors| {
                    let judges =
                        judges.map_or(0, |body| self.members(body)) & !objectors & !proposer;
                    let are_enough = if by_tokens {
                        100 * self.weight(objectors) >= needs * self.weight(seated)
                    } else {
                        u64::from(objectors.count_ones()) >= needs
                    };
                    are_enough && (judges & !ours).count_ones() >= (judges & ours).count_ones()
                })
            }
        };
        f64::from(passes)
    }

    fn value(&self, members: Set, is_indirect: bool) -> f64 {
        let elected = if is_indirect { self.members('e') } else { 0 };
        let electors = self.members('b');
        let wins = 2 * self.weight(members & electors) > self.weight(electors);
        let ours = members & !elected | if wins { elected } else { 0 };
        let has_backing = self
            .holding
            .is_none_or(|least| self.each(members).any(|member| self.tokens[member] >= least));
        let proposers: Vec<Set> = match self.brought_by[..] {
            [] => self.each(members).map(|member| 1 << member & !elected).collect(),
            _ => self
                .brought_by
                .iter()
                .flat_map(|body| self.each(ours & self.members(*body)))
                .map(|member| 1 << member)
                .collect(),
        };
        let route = |proposer: Set| {
            let mut chance = 1.0;
            let mut stages = self.stages.iter();
            while let Some(stage) = stages.next() {
                let appeal = stage.appeals.then(|| stages.next()).flatten();
                let passes = |stage| self.passes(stage, ours, proposer, is_indirect);
                chance *= passes(stage).max(appeal.map_or(0.0, passes));
            }
            chance
        };
        proposers.into_iter().filter(|_| has_backing).map(route).fold(0.0, f64::max)
    }

    /// Returns each member's Shapley value, and 1 for each who can stop a request alone; `None` if
    /// nothing passes.
    fn game(&self, is_indirect: bool) -> Option<[Vec<f64>; 2]> {
        let n = self.tokens.len() as u32;
        let all = (1 << self.tokens.len()) - 1;
        let values: Vec<_> = (0..=all).map(|members| self.value(members, is_indirect)).collect();
        let factorial = |n: u32| (1..=n).map(f64::from).product::<f64>();
        let shapley = |member: usize| {
            let orders = |before: Set| {
                factorial(before.count_ones()) * factorial(n - 1 - before.count_ones())
                    / factorial(n)
            };
            let without = (0..=all).filter(|before| before >> member & 1 == 0);
            without
                .map(|before| orders(before) * (values[before | 1 << member] - values[before]))
                .sum()
        };
        let stops = |member: usize| f64::from(values[all ^ 1 << member] <= 0.0);
        (values[all] > 0.0)
            .then(|| [self.each(all).map(shapley).collect(), self.each(all).map(stops).collect()])
    }
}

#[test]
#[ignore = "slow"]
fn random_routes_of_up_to_eight_members_agree_with_enumeration() {
    let mut n_games = 0;
    let mut n_indirect = 0;
    for number in 0..400 {
        let organisation = Organisation::random(number);
        let expected = organisation.game(false).map_or_else(Vec::new, |[formal, stops]| {
            let [indirect, stops_indirectly] =
                organisation.game(true).expect("everybody together can still pass it");
            n_games += 1;
            n_indirect += u32::from(formal != indirect);
            let top = formal.iter().chain(&indirect).copied().fold(0.0, f64::max);
            let vetoes = stops.iter().zip(stops_indirectly).map(|(one, other)| one.max(other));
            [formal, indirect, vetoes.collect(), vec![top]].concat()
        });
        let text = organisation.text(&[], "");
        assert_near(
            &figures(&balance(&text)),
            &expected,
            &format!("organisation {number}\n{text}"),
        );
    }
    assert!(n_games > 350 && n_indirect > 60, "{n_games} games, {n_indirect} with indirect power");
}
