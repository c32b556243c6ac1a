//! Narrates one member's actions, by day and in total.

use super::case_log::CaseLog;
use super::scene::Scene;
use crate::words::{self, counted};
use folkmoot_base::units::{Money, PartyId, ProposalId};
use folkmoot_engine::event::{Ballot, Event, Reason, Speech};

/// Running totals of one member's actions in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Deeds {
    n_proposals_read: u32,
    n_ballots: u32,
    n_votes_against: u32,
    n_objections: u32,
    n_struck: u32,
    n_pivotal_stages: u32,
    exit_payout: Money,
    has_left: bool,
    /// The member's new identity after moving to another cell.
    moved_to: Option<PartyId>,
}

impl Deeds {
    /// Adds the member's actions among the events of a tick to the totals.
    pub(crate) fn take_in(&mut self, party: PartyId, events: &[Event]) {
        for event in
            events.iter().filter(|event| super::event_grouping::party(event) == Some(party))
        {
            match *event {
                Event::Read(..) => self.n_proposals_read += 1,
                Event::Voted(_, _, choice) => {
                    self.n_ballots += 1;
                    self.n_votes_against += u32::from(matches!(choice, Ballot::No | Ballot::Veto));
                }
                Event::Chose(_) => self.n_ballots += 1,
                Event::Objected(..) => self.n_objections += 1,
                Event::Judged(_, _, upheld, _) => self.n_struck += u32::from(!upheld),
                Event::Decisive(..) => self.n_pivotal_stages += 1,
                Event::Left(_, _, amount) => {
                    (self.exit_payout, self.has_left) = (self.exit_payout + amount, true)
                }
                Event::Transferred(_, to) => self.moved_to = Some(to),
                _ => {}
            }
        }
    }

    /// Summarises the member's whole run in sentences.
    pub(crate) fn in_all(&self, scene: &Scene, party: PartyId, cases: &CaseLog) -> Vec<String> {
        let parties = scene.world.parties();
        let Deeds {
            n_proposals_read,
            n_ballots,
            n_votes_against,
            n_objections,
            n_struck,
            n_pivotal_stages,
            exit_payout,
            ..
        } = *self;

        let name = scene.names.party(party);
        let there = match self.moved_to {
            Some(to) => format!("has become {}", scene.names.party(to)),
            None if parties.active()[party.idx()] => "is still a member".to_owned(),
            None if self.has_left => "has left".to_owned(),
            None => return vec![format!("{name} never joined.")],
        };

        let n_struck = if n_struck > 0 {
            format!(" ({} dismissed)", words::count(n_struck))
        } else {
            String::new()
        };
        let mut lines = vec![format!(
            "{name} read {}, cast {} ({} against), objected {}{n_struck}, and was decisive in {}.",
            counted(n_proposals_read, "proposal"),
            counted(n_ballots, "ballot"),
            words::count(n_votes_against),
            words::times(n_objections),
            counted(n_pivotal_stages, "stage"),
        )];

        let brought = scene
            .world
            .proposals()
            .proposer()
            .iter()
            .filter(|proposer| **proposer == party)
            .count();
        let brought = counted(u32::try_from(brought).unwrap_or(u32::MAX), "proposal");
        let satisfaction = parties.satisfaction()[party.idx()];
        lines.push(format!(
            "It submitted {brought}; it {there}, with a satisfaction of {satisfaction:.2}."
        ));

        lines.extend(super::summary::of_cases(cases, Some(party)));
        if let Some(row) = scene.world.treasury().funders().iter().find(|row| row.party == party) {
            let [pledged, paid, back] =
                [row.pledged, row.paid_in, exit_payout].map(|amount| scene.names.fmt_money(amount));
            lines.push(format!("Of {pledged} pledged it paid in {paid} and took back {back}."));
        }
        lines
    }
}

/// Narrates a member's actions in one tick, in at most one line. The member's own proposals are
/// narrated elsewhere.
pub(crate) fn lines(scene: &Scene, party: PartyId, events: &[Event]) -> Vec<String> {
    let own = || events.iter().filter(|event| super::event_grouping::party(event) == Some(party));
    let on = |wanted: &dyn Fn(&Event) -> bool| -> Vec<ProposalId> {
        own().filter(|event| wanted(event)).filter_map(super::event_grouping::proposal).collect()
    };

    let mut said: Vec<String> = Vec::new();
    let mut say = |verb: &str, proposals: Vec<ProposalId>| {
        if !proposals.is_empty() {
            let names: Vec<String> =
                proposals.iter().map(|p| scene.names.proposal(scene.world, *p)).collect();
            said.push(format!("{verb} {}", words::list(&names)));
        }
    };

    say("reads", on(&|event| matches!(event, Event::Read(..))));
    let verbs = [
        (Ballot::Yes, "is for"),
        (Ballot::No, "is against"),
        (Ballot::Veto, "vetoes"),
        (Ballot::Abstain, "abstains on"),
    ];
    for (choice, verb) in verbs {
        say(verb, on(&|event| matches!(event, Event::Voted(_, _, cast) if *cast == choice)));
    }

    said.extend(events.iter().filter_map(|event| match *event {
        Event::Joined(newcomer) if newcomer == party => Some("joins".to_owned()),
        Event::Transferred(from, to) if from == party => {
            Some(format!("changes cell, and becomes {}", scene.names.party(to)))
        }
        Event::Transferred(from, to) if to == party => {
            Some(format!("arrives in a split, having been {}", scene.names.party(from)))
        }
        _ => None,
    }));
    own().for_each(|event| add_action(scene, event, &mut said));

    let name = scene.names.party(party);
    if said.is_empty() { Vec::new() } else { vec![format!("{name} {}.", said.join("; "))] }
}

/// Appends a phrase for the member's action in an event to `said`.
fn add_action(scene: &Scene, event: &Event, said: &mut Vec<String>) {
    let about = super::event_grouping::proposal(event)
        .map(|p| scene.names.proposal(scene.world, p))
        .unwrap_or_default();
    let money = |amount| scene.names.fmt_money(amount);

    match *event {
        Event::Objected(_, _, ground) => {
            said.push(format!("objects to {about} ({})", words::ground(ground)))
        }
        Event::Marked(_, _, mark) => said.push(format!("{} ({about})", words::mark(mark, "s"))),
        Event::Judged(_, _, true, _) => said.push(format!("has its objection to {about} upheld")),
        Event::Judged(_, _, false, _) => {
            said.push(format!("has its objection to {about} dismissed"))
        }
        Event::GaveNotice(_, reason) => {
            said.push(format!("gives notice: {}", words::reason(reason)))
        }
        Event::TookBack(_) => said.push("withdraws its notice".to_owned()),
        // A dismissal is told with its case.
        Event::Left(_, Reason::Dismissed, _) => {}
        Event::Left(_, reason, amount) => {
            said.push(format!("leaves with {}: {}", money(amount), words::reason(reason)))
        }
        Event::Skipped(_) => said.push("withholds a payment that is due".to_owned()),
        Event::DuesPaid(_, amount) => said.push(format!("pays dues of {}", money(amount))),
        Event::DuesMissed(_, owed) => {
            said.push(format!("fails to pay dues, and is {} in arrears", money(owed)))
        }
        Event::ArrearsPaid(_, amount) => said.push(format!("pays up arrears of {}", money(amount))),
        Event::BecameInactive(_, body, _) => {
            said.push(format!("becomes inactive in {}", scene.names.body(body)))
        }
        Event::BecameActive(_, body) => {
            said.push(format!("is active again in {}", scene.names.body(body)))
        }
        Event::Facilitated(..) => said.push(format!("facilitates the discussion of {about}")),
        Event::Spoke(_, _, Speech::Lie) => said.push(format!("lies about {about}")),
        Event::Spoke(..) => said.push(format!("speaks on {about}")),
        Event::Persuaded(_, _, true) => said.push(format!("is moved in favour of {about}")),
        Event::Persuaded(_, _, false) => said.push(format!("is turned against {about}")),
        Event::FollowedBloc(_, _, true) => said.push(format!("backs {about} only for its bloc")),
        Event::FollowedBloc(_, _, false) => {
            said.push(format!("turns against {about} only for its bloc"))
        }
        Event::Boycotted(..) => said.push(format!("boycotts the vote on {about}")),
        Event::StayedAway(_, body) => {
            said.push(format!("boycotts the meeting of {}", scene.names.body(body)))
        }
        Event::AliasCreated(_, owner) => {
            said.push(format!("appears, as a further name of {}", scene.names.party(owner)))
        }
        Event::Drawn(..) => said.push(format!("is drawn for {about}")),
        Event::Rallied(..) => {
            said.push(format!("turns out because {about} is short of its quorum"))
        }
        Event::Warned(..) => {
            said.push(format!("warns others that money from {about} would be diverted"))
        }
        Event::Elected(_, body) => said.push(format!("is elected to {}", scene.names.body(body))),
        Event::Decisive(..) => said.push(format!("is decisive for {about}")),
        Event::Staked(_, _, amount) => said.push(format!("stakes {} on {about}", money(amount))),
        Event::PaidBack(_, _, amount) => {
            said.push(format!("is paid {} for what it staked on {about}", money(amount)))
        }
        // Reading and voting are reported by `lines`.
        _ => {}
    }
}
