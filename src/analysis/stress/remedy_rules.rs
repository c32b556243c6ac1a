//! Chooses the remedy against theft by rule: one draft for each of the first two weaknesses in this
//! table that apply. Of the drafts that honest work can bear, it takes the one whose rules allow
//! least to one member, then to two, and so on.
//!
//! | weakness | drafts |
//! |---|---|
//! | a stranger can pay | approval by most of a small body or group |
//! | one or two members can pay | a quorum; the asker stands aside, or one of the board signs too |
//! | members can amend the rules, use a phase or false names | the safeguard that halves that theft |
//! | the limits allow a small ring half of the money | rolling limits |
//!
//! Every remedy also deals with a thief who is found, unless the rules do so already.

use super::burden_checks::UsualBurden;
use super::evolution::{is_overwritten, safeguards};
use super::lines::rings::{MAX_RING, Ring, Rings};
use super::remedy_drafts::{Drafter, open_rings, removes_thieves, rings_to_limit};
use super::remedy_verdicts::{Counts, N_BRIEF_RUNS};
use super::successive_halving::Search;
use super::{
    Amendment, Halt, PlanEvaluator, SearchOptions, TheftBasis, TheftLine, Vulnerabilities,
};
use crate::amendments::controls::fits;
use crate::amendments::identity_checks;
use folkmoot_engine::control::Silence;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Variant;

const MAX_CHANGES: usize = 2;

/// The days of a rolling limit. A limit only buys time, and a year's can be taken on its first day.
/// So the year is tried only if honest work can bear no limit for 90 days.
const DAYS_OF_A_LIMIT: [u32; 2] = [90, 365];

/// The standard deviations by which a limit exceeds what honest members ask for. With less, it
/// costs up to a seventh of the useful work.
const MARGIN_OF_A_LIMIT: f64 = 2.0;

/// The quorums to try, each with its words. The lower ones are for a crowd.
const QUORUMS: [(&str, &str); 5] = [
    ("> 50%", "more than half"),
    ("25%", "a quarter"),
    ("10%", "a tenth"),
    ("5%", "5 %"),
    ("2%", "2 %"),
];

/// The largest ring against which a quorum is drafted.
const MAX_RING_WITHOUT_QUORUM: u32 = 2;

/// The changes to recommend, each of which builds on the one before.
#[derive(Default)]
pub(super) struct Prescription {
    pub changes: Vec<Amendment>,
    /// What happens to a thief who is found; `None` if the rules say so already. It counts as none
    /// of the changes.
    pub sanction: Option<Amendment>,
    pub runner_up: Option<Amendment>,
    pub counts: Counts,
}

/// A draft that is valid, with the rules that it makes.
struct Drafted {
    change: Amendment,
    rules: Scenario,
    rings: Rings,
}

struct Prescriber<'s, 'a> {
    lab: &'s mut PlanEvaluator<'a>,
    found: &'s Vulnerabilities,
    terms: &'s SearchOptions,
    usual_burden: UsualBurden,
    /// The rules with the changes so far, and their rings.
    rules: Scenario,
    rings: Rings,
    chosen: Prescription,
}

pub(super) fn prescribe(
    lab: &mut PlanEvaluator,
    scenario: &Scenario,
    terms: &SearchOptions,
    found: &Vulnerabilities,
) -> Result<Prescription, Halt> {
    // A draft at the edge of the bearable must not come and go with the user's seed.
    let reseeded = Variant::new(scenario, &[("seed".to_owned(), "0".to_owned())]);
    let rules = reseeded.as_ref().map_or(scenario, |it| &it.scenario);
    let mut prescriber = Prescriber {
        usual_burden: UsualBurden::of(lab, rules)?,
        lab,
        found,
        terms,
        rules: rules.clone(),
        rings: Rings::of(rules),
        chosen: Prescription::default(),
    };

    // An approval against a stranger also stops one member, so it is drafted first.
    let other_gatekeeper = prescriber.keep_out_strangers()?;
    let stricter_signature = prescriber.require_more_members()?;
    prescriber.close_openings()?;
    prescriber.bound_rings()?;
    prescriber.chosen.sanction = prescriber.sanction();

    if prescriber.chosen.runner_up.is_none() {
        prescriber.chosen.runner_up =
            other_gatekeeper.or_else(|| prescriber.recusal_in_rings()).or(stricter_signature);
    }
    Ok(prescriber.chosen)
}

/// Returns a scenario with a change, and with its own plan if that still fits.
pub(super) fn amended(scenario: &Scenario, change: &Amendment) -> Option<Scenario> {
    let variant =
        Variant::new(scenario, &change.edits).or_else(|| change.apply_to_scenario(scenario));
    Some(variant?.scenario)
}

/// Returns whether a ring needs more members under other rules, or is allowed less.
pub(super) fn is_narrowed(old: &Ring, then: &Rings) -> bool {
    let is_harder = |new: &Ring| new.n_members() > old.n_members() || new.allowed() < old.allowed();
    then.in_place_of(old).all(is_harder)
}

/// Returns whether other rules narrow a ring, or let it take less at once.
fn is_slowed(old: &Ring, then: &Rings) -> bool {
    let at_once =
        |ring: &Ring| ring.totals.all.iter().map(|it| it.amount).min().unwrap_or(ring.allowed());
    let mut as_few = then.in_place_of(old).filter(|new| new.n_members() <= old.n_members());
    as_few.all(|new| new.allowed() < old.allowed() || at_once(new) < at_once(old))
}

/// Sorts drafts by what their rules allow one member, then two, and so on. Equals keep their order.
fn tightest_first(mut drafts: Vec<Drafted>) -> Vec<Drafted> {
    drafts.sort_by_cached_key(|draft| draft.rings.allowances());
    drafts
}

fn has_no_total(ring: &Ring) -> bool {
    ring.totals.allowed.is_none() && !ring.totals.has_wallet
}

fn rings_of_one(rings: &Rings) -> Vec<&Ring> {
    rings.all.iter().filter(|ring| ring.n_members() == 1).collect()
}

impl<'s> Prescriber<'s, '_> {
    fn drafter(&self, kinds: &[String]) -> Drafter<'_> {
        let kinds = self.rules.kinds.iter().filter(|kind| kinds.contains(&kind.name)).collect();
        Drafter { scenario: &self.rules, found: self.found, kinds }
    }

    fn lines(&self, basis: TheftBasis) -> Vec<&'s TheftLine> {
        self.found.lines.iter().filter(|line| line.basis == basis).collect()
    }

    /// Returns whether a change is valid under the rules so far, adds no warning, and is not undone
    /// by one of the scenario's own changes.
    fn is_advisable(&self, change: &Amendment) -> bool {
        let [before, after] =
            [&Amendment::default(), change].map(|it| it.apply_to_scenario(&self.rules));
        !is_overwritten(&self.rules, change)
            && before.zip(after).is_some_and(|(before, after)| after.is_advisable(&before))
    }

    /// Applies a change to the rules so far; `None` unless it is advisable.
    fn draft(&self, change: Amendment) -> Option<Drafted> {
        if !self.is_advisable(&change) {
            return None;
        }

        let rules = amended(&self.rules, &change)?;
        Some(Drafted { rings: Rings::of(&rules), rules, change })
    }

    /// Takes a draft if honest work can bear it, and returns whether it did.
    fn adopt(&mut self, draft: Option<Drafted>) -> Result<bool, Halt> {
        let Some(Drafted { change, rules, rings }) = draft else { return Ok(false) };
        if self.chosen.changes.len() == MAX_CHANGES {
            self.chosen.runner_up.get_or_insert(change);
            return Ok(true);
        }

        self.chosen.counts.n_tried += 1;
        if self.usual_burden.check(self.lab, &rules)?.is_none() {
            self.chosen.counts.n_too_costly += 1;
            return Ok(false);
        }

        self.chosen.changes.push(change);
        self.rules = rules;
        self.rings = rings;
        Ok(true)
    }

    /// Takes the draft that allows least, of those that honest work can bear, and returns whether
    /// there was one.
    fn adopt_tightest(&mut self, drafts: Vec<Drafted>) -> Result<bool, Halt> {
        for draft in tightest_first(drafts) {
            if self.adopt(Some(draft))? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Adopts an approval that a stranger cannot buy. Returns that of the smallest body, if another
    /// is adopted.
    fn keep_out_strangers(&mut self) -> Result<Option<Amendment>, Halt> {
        let Some(line) = self.lines(TheftBasis::Stranger).pop() else { return Ok(None) };

        // Votes that carry one kind carry every other that the same bodies decide.
        let attacked = self.drafter(&line.kinds).kinds;
        let is_passed =
            |decider| attacked.iter().flat_map(|it| &it.route).any(|it| it.decider == decider);
        let open = self.rules.kinds.iter().filter(|kind| {
            kind.pays_out
                && !kind.route.is_empty()
                && kind.route.iter().all(|it| is_passed(it.decider))
        });
        let kinds: Vec<String> = open.map(|kind| &kind.name).chain(&line.kinds).cloned().collect();

        let changes = self.drafter(&kinds).gatekeepers();
        let drafts: Vec<Drafted> = changes.into_iter().filter_map(|it| self.draft(it)).collect();
        let smallest = drafts.first().map(|it| it.change.clone());
        if !self.adopt_tightest(drafts)? {
            self.adopt_safeguard(line)?;
            return Ok(None);
        }
        Ok(smallest.filter(|change| !self.chosen.changes.contains(change)))
    }

    /// Returns the recusal of members who vote on their own request, if their ring then needs more.
    fn recusal_in_rings(&self) -> Option<Amendment> {
        let mut rings: Vec<&Ring> = self.rings.all.iter().collect();
        rings.retain(|it| (2..=MAX_RING).contains(&it.n_members()) && !it.own_stages.is_empty());

        let draft = self.draft(self.drafter(&[]).recusal_of(&rings)?)?;
        rings.iter().any(|old| is_narrowed(old, &draft.rings)).then_some(draft.change)
    }

    /// Adopts a quorum and a second member, as far as they are needed, as one change. Returns the
    /// result of `require_a_second_member`.
    fn require_more_members(&mut self) -> Result<Option<Amendment>, Halt> {
        let n_earlier = self.chosen.changes.len();
        self.require_a_quorum()?;

        let mut clauses = self.chosen.changes.split_off(n_earlier);
        let stricter_signature = self.require_a_second_member()?;
        clauses.extend(self.chosen.changes.split_off(n_earlier));
        self.chosen
            .changes
            .extend(clauses.into_iter().reduce(|one, next| one.together_with(&next)));
        Ok(stricter_signature)
    }

    /// Adopts the highest bearable quorum under which one or two members need more to pay, if they
    /// can pay today because few others take part.
    fn require_a_quorum(&mut self) -> Result<(), Halt> {
        let rings = self.rings.clone();
        let mut few = open_rings(&rings, self.found.at_stake);
        few.retain(|it| {
            it.payers.silence == Some(Silence::NoVote) && it.n_members() <= MAX_RING_WITHOUT_QUORUM
        });

        for quorum in QUORUMS {
            let draft =
                self.drafter(&[]).quorum_against(&few, quorum).and_then(|it| self.draft(it));
            let Some(draft) = draft.filter(|it| few.iter().any(|old| is_narrowed(old, &it.rings)))
            else {
                break;
            };
            if self.adopt(Some(draft))? {
                break;
            }
        }
        Ok(())
    }

    /// Adopts a recusal or a second signature so that no member can pay alone. If a signature is
    /// adopted, returns the stricter variant in which a majority must sign.
    fn require_a_second_member(&mut self) -> Result<Option<Amendment>, Halt> {
        let recusal = self.drafter(&[]).recusal_of(&rings_of_one(&self.rings));
        let recusal = recusal
            .and_then(|it| self.draft(it))
            .filter(|it| rings_of_one(&self.rings).iter().any(|old| is_narrowed(old, &it.rings)));

        let left = rings_of_one(recusal.as_ref().map_or(&self.rings, |it| &it.rings));
        let [by_one, by_most] =
            [false, true].map(|it| self.signatures(&left, recusal.as_ref(), it));
        let by_most = by_most.first().map(|it| it.change.clone());
        let by_most = by_most.filter(|it| by_one.iter().all(|one| one.change != *it));
        let wanted = by_one.first().or(recusal.as_ref()).map(|it| it.change.clone());

        let is_signed = self.adopt_tightest(by_one)?;
        if !is_signed && recusal.is_some() && !self.adopt(recusal)? {
            // Without the asker's vote too many requests lapse, while signing is a duty.
            self.adopt_tightest(self.signatures(&rings_of_one(&self.rings), None, false))?;
        }

        if !rings_of_one(&self.rings).is_empty() {
            self.chosen.counts.too_costly = wanted;
        }
        Ok(if is_signed { by_most } else { None })
    }

    /// Returns the signatures that leave no ring of one, each together with a recusal, the tightest
    /// first. New guardians are appointed only if no present body can sign.
    fn signatures(
        &self,
        alone: &[&Ring],
        recusal: Option<&Drafted>,
        is_by_majority: bool,
    ) -> Vec<Drafted> {
        if alone.is_empty() {
            return Vec::new();
        }

        let complete = |change| self.draft_signature(change, alone, recusal);
        let drafter = self.drafter(&[]);
        let signatures = drafter.signatures(alone, is_by_majority);
        let mut drafts: Vec<Drafted> = signatures.into_iter().filter_map(complete).collect();
        if drafts.is_empty() {
            drafts.extend(complete(drafter.signature_of_guardians(alone)));
        }
        tightest_first(drafts)
    }

    /// Applies a signature together with a recusal; `None` unless the requests of all who pay alone
    /// then need a second member, and can still be paid.
    fn draft_signature(
        &self,
        mut change: Amendment,
        alone: &[&Ring],
        recusal: Option<&Drafted>,
    ) -> Option<Drafted> {
        if let Some(Drafted { change: first, .. }) = recusal {
            change.words = format!("{}, and {}", first.words, change.words);
            change.edits.extend(first.edits.clone());
        }

        // A sole signer who must stand aside leaves nobody to sign.
        let draft = self.draft(change)?;
        let is_shared = alone.iter().all(|old| draft.rings.in_place_of(old).next().is_some());
        (is_shared && rings_of_one(&draft.rings).is_empty()).then_some(draft)
    }

    fn close_openings(&mut self) -> Result<(), Halt> {
        self.lines(TheftBasis::Opening).first().map_or(Ok(()), |line| self.adopt_safeguard(line))
    }

    /// Takes the first safeguard under which the plan of a line takes less than half.
    fn adopt_safeguard(&mut self, line: &TheftLine) -> Result<(), Halt> {
        let Some(attack) = &line.attack else { return Ok(()) };
        let mut drafts = safeguards(&self.rules, [&attack.adversary].into_iter());
        if attack.uses_false_names() {
            drafts.extend(identity_checks::draft(&self.rules));
        }

        for change in drafts {
            let Some(draft) = self.draft(change) else { continue };
            let left = Search::new(self.lab, &draft.rules, self.terms, "known plans")?
                .judge_on(&attack.adversary, N_BRIEF_RUNS)?;
            if left.is_none_or(|it| 2.0 * it.taken < attack.taken) && self.adopt(Some(draft))? {
                break;
            }
        }
        Ok(())
    }

    fn bound_rings(&mut self) -> Result<(), Halt> {
        let rings = self.rings.clone();
        let open = rings_to_limit(&rings, self.found.at_stake);

        // A vote beyond the limit bounds nothing if as few members can win it.
        let is_still_open = |ring: &Ring| {
            has_no_total(ring)
                && open.iter().any(|it| it.kind == ring.kind && ring.n_members() <= it.n_members())
        };

        for days in DAYS_OF_A_LIMIT {
            if !fits(&self.rules, 2 * days) {
                break;
            }

            let totals = self.drafter(&[]).totals_against(&rings, days, MARGIN_OF_A_LIMIT);
            let mut drafts: Vec<Drafted> =
                totals.into_iter().filter_map(|it| self.draft(it)).collect();
            drafts.retain(|draft| !draft.rings.all.iter().any(is_still_open));
            drafts.retain(|draft| open.iter().any(|old| is_slowed(old, &draft.rings)));
            if drafts.is_empty() || self.adopt_tightest(drafts)? {
                break;
            }
        }
        Ok(())
    }

    /// Returns what should happen to a thief who is found; `None` if the rules remove one already.
    fn sanction(&self) -> Option<Amendment> {
        if removes_thieves(&self.rules) {
            return None;
        }

        // A suspension can have a flaw of its own, such as leaving nobody to sign.
        let drafter = self.drafter(&[]);
        [drafter.suspension(), drafter.ban()].into_iter().find(|it| self.is_advisable(it))
    }
}
