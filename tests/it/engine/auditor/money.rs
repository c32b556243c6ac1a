//! Checks commitments against limits and wallets, and instalments against commitments.

use super::books::Books;
use super::calendar::period_number;
use super::report::{Promise, Report};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Ending};
use folkmoot_base::units::{BodyId, CellId, PartyId, ProposalId, StageId};
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::{Limit, Pays, SpendingControl};
use std::collections::{BTreeMap, BTreeSet};

struct Commitment {
    day: u32,
    under: SpendingControl,
    proposal: ProposalId,
}

#[derive(Default)]
pub struct Accounts {
    commitments: Vec<Commitment>,
    approvers: BTreeMap<ProposalId, BodyId>,
    /// The last body that a proposal has got past without its approval, since any body voted for
    /// it.
    passed_over: BTreeMap<ProposalId, BodyId>,
    /// What is committed to a proposal, and neither released nor cancelled.
    unpaid: BTreeMap<ProposalId, u64>,
    /// The most that a wallet can hold; the pool may have been too poor to fill it.
    wallets: BTreeMap<BodyId, u64>,
    /// The stage to which each proposal was last referred, and whether that has opened.
    referrals: BTreeMap<ProposalId, (Option<StageId>, bool)>,
}

impl Accounts {
    /// The morning: wallets are topped up when that is due.
    pub fn top_up_wallets(&mut self, books: &Books) {
        for body in books.bodies() {
            let Some(wallet) = books.rules.bodies[body.idx()].wallet else { continue };
            if books.today == 0
                || wallet.every.is_some_and(|every| {
                    let period = |tick| period_number(every, books.root, tick);
                    period(books.today) > period(books.today - 1)
                })
            {
                self.top_up(books, body);
            }
        }
    }

    fn top_up(&mut self, books: &Books, body: BodyId) {
        let balance = self.wallets.entry(body).or_default();
        *balance =
            books.rules.bodies[body.idx()].wallet.map_or(0, |wallet| wallet.amount.0).max(*balance);
    }

    pub fn check(&mut self, books: &Books, event: &Event, report: &mut Report) {
        match *event {
            Event::CellOpened(cell) => self.top_up(books, books.root.cells[cell.idx()].body),
            Event::Restarted(proposal) => {
                _ = (self.approvers.remove(&proposal), self.passed_over.remove(&proposal));
                self.referrals.remove(&proposal);
            }
            Event::BeyondLimit(..) | Event::StageOpened(..) | Event::OverLimit(..) => {
                self.check_referral(books, event, report)
            }
            Event::StageEnded(proposal, stage, ending) => {
                self.note_approver(books, proposal, stage, ending)
            }
            Event::Decided(proposal, Outcome::Executed)
                if books.source_of(proposal).pays != Pays::Nothing =>
            {
                self.check_limits(books, proposal, report);
                self.check_wallet(books, proposal, report);
            }
            Event::Cancelled(proposal, money) | Event::Recovered(proposal, money) => {
                if matches!(event, Event::Cancelled(..)) {
                    self.unpaid.insert(proposal, 0);
                }
                if let Some(body) =
                    books.rules.kinds[books.source_of(proposal).kind.idx()].paid_from
                {
                    *self.wallets.entry(body).or_default() += money.0;
                }
            }
            Event::Released(proposal, money) => {
                let facts = books.proposals[&proposal];
                let unpaid = self.unpaid.entry(proposal).or_insert(facts.cost);
                let is_held = books.suspended.contains(&facts.proposer)
                    && books.members.contains_key(&facts.proposer);
                report.check(Promise::Instalments, money.0 <= *unpaid && !is_held, || {
                    format!("{event:?} with {unpaid} unpaid")
                });
                *unpaid = unpaid.saturating_sub(money.0);
            }
            _ => {}
        }
    }

    /// The approver is the last body that passed it. Silence approves only what no body has
    /// approved before.
    fn note_approver(
        &mut self,
        books: &Books,
        proposal: ProposalId,
        stage: StageId,
        ending: Ending,
    ) {
        let source = books.source_of(proposal);
        let stage = &books.root.version(books.proposals[&proposal].version).kinds
            [source.kind.idx()]
        .route[stage.idx()];
        let body = match (stage.decider, stage.mechanism.asks()) {
            (Decider::Nobody, _) | (_, Asks::Nothing) => return,
            (Decider::Body(body), _) => body,
            (Decider::OwnCell, _) => source.own_body,
        };
        let is_by_silence = stage.mechanism.asks() == Asks::Objection;
        if is_by_silence && self.approvers.contains_key(&proposal) {
            return;
        }
        if ending == Ending::Pass {
            self.approvers.insert(proposal, body);
            self.passed_over.retain(|other, _| *other != proposal || is_by_silence);
        } else {
            self.passed_over.insert(proposal, body);
        }
    }

    /// Returns what is committed under a limit in its present period, to one member or to all.
    fn total(
        &self,
        books: &Books,
        under: SpendingControl,
        limit: &Limit,
        member: Option<PartyId>,
    ) -> u64 {
        let earlier = self.commitments.iter().rev().filter(|earlier| earlier.under == under);
        let in_period = earlier.take_while(|earlier| {
            books.calendar.is_in_period(limit, books.rules, earlier.day, books.today)
        });
        let facts = in_period.map(|earlier| books.proposals[&earlier.proposal]);
        facts
            .filter(|facts| member.is_none_or(|member| facts.proposer == member))
            .map(|facts| facts.cost)
            .sum()
    }

    fn check_referral(&mut self, books: &Books, event: &Event, report: &mut Report) {
        let stage_beyond = |proposal: ProposalId, body: BodyId| {
            let rules = books.root.version(books.proposals[&proposal].version);
            let mut route = rules.kinds[books.source_of(proposal).kind.idx()].route.iter();
            route.find(|stage| stage.decider == Decider::Body(body))?.beyond
        };
        let is_kept = match *event {
            Event::BeyondLimit(proposal, body) => {
                let facts = books.proposals[&proposal];
                let higher = stage_beyond(proposal, body);
                let is_excess = books.rules.bodies[body.idx()].limit.is_some_and(|limit| {
                    let total = |member| {
                        facts.cost + self.total(books, SpendingControl::Body(body), &limit, member)
                    };
                    limit.request.is_some_and(|most| facts.cost > most.0)
                        || limit.amount.is_some_and(|most| total(None) > most.0)
                        || limit.per_member.is_some_and(|most| total(Some(facts.proposer)) > most.0)
                });
                self.referrals.insert(proposal, (higher, false));
                is_excess && higher.is_some()
            }
            Event::StageOpened(proposal, stage) => {
                let Some((higher, has_opened @ false)) = self.referrals.get_mut(&proposal) else {
                    return;
                };
                *has_opened = true;
                *higher == Some(stage)
            }
            Event::OverLimit(proposal, SpendingControl::Body(body))
                if stage_beyond(proposal, body).is_some() =>
            {
                self.referrals.contains_key(&proposal)
            }
            _ => return,
        };
        report.check(Promise::Referral, is_kept, || format!("{event:?}"));
    }

    fn check_limits(&mut self, books: &Books, proposal: ProposalId, report: &mut Report) {
        let source = books.source_of(proposal);
        let cost = books.proposals[&proposal].cost;
        let rules = books.rules;
        let cell = match source.pays {
            Pays::Work(cell) => Some(cell),
            Pays::AtOnce => {
                rules.cells.iter().position(|cell| cell.body == source.body).map(CellId::at)
            }
            Pays::Nothing | Pays::Budgets => None,
        };
        let controls = [
            Some((SpendingControl::Kind(source.kind), rules.kinds[source.kind.idx()].limit)),
            cell.map(|cell| (SpendingControl::Cell(cell), rules.cells[cell.idx()].limit)),
        ];
        let bodies: BTreeSet<_> = [&self.approvers, &self.passed_over]
            .into_iter()
            .filter_map(|by| by.get(&proposal).copied())
            .collect();
        let of_bodies = bodies
            .into_iter()
            .map(|body| (SpendingControl::Body(body), rules.bodies[body.idx()].limit));
        for (under, limit) in controls.into_iter().flatten().chain(of_bodies).filter(|_| cost > 0) {
            self.commitments.push(Commitment { day: books.today, under, proposal });
            let Some(limit) = limit else { continue };
            let total = |member| self.total(books, under, &limit, member);
            let amounts = [
                limit.request.map(|most| (Promise::RequestLimit, cost, most)),
                limit.amount.map(|most| (Promise::PeriodLimit, total(None), most)),
                limit.per_member.map(|most| {
                    (Promise::MemberLimit, total(Some(books.proposals[&proposal].proposer)), most)
                }),
            ];
            for (promise, amount, most) in amounts.into_iter().flatten() {
                report.check(promise, amount <= most.0, || {
                    format!("{proposal:?} makes {amount} under {under:?}: {limit:?}")
                });
            }
        }
    }

    fn check_wallet(&mut self, books: &Books, proposal: ProposalId, report: &mut Report) {
        let source = books.source_of(proposal);
        let cost = books.proposals[&proposal].cost;
        let payer = match (source.refills, source.pays) {
            (Some(body), _) => return *self.wallets.entry(body).or_default() += cost,
            (_, Pays::Work(cell)) => books.root.cells[cell.idx()].body,
            (_, Pays::AtOnce) => source.body,
            _ => {
                return books
                    .root
                    .cells
                    .iter()
                    .for_each(|cell| *self.wallets.entry(cell.body).or_default() += cost);
            }
        };
        let payer = books.rules.kinds[source.kind.idx()].paid_from.unwrap_or(payer);
        // No event tells what funders pay in.
        let has_funders = books.rules.groups.iter().any(|group| group.pays_into == Some(payer));
        if books.rules.bodies[payer.idx()].wallet.is_some() && !has_funders {
            let balance = self.wallets.entry(payer).or_default();
            report.check(Promise::WalletLimit, cost <= *balance, || {
                format!("{proposal:?} costs {cost}, {payer:?} has {balance}")
            });
            *balance = balance.saturating_sub(cost);
        }
    }
}
