//! Stories: everything that can happen has a sentence, and what is told explains what came out.

use crate::support::{folkmoot, load, printed};
use expect_test::expect;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::route::Ending;
use folkmoot_base::units::{
    BodyId, CellId, GroupId, Money, PartyId, ProposalId, SourceId, StageId, Tick,
};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Ballot, Event, Means, Outcome, Reason};
use folkmoot_engine::metrics::{self, Recorder};
use folkmoot_explain::names::Names;
use folkmoot_explain::story::{Focus, Narrator, Scene, Tallies};
use folkmoot_explain::{story, words};
use serde_json::Value;
use std::collections::BTreeSet;

const PARTNERSHIP: &str = "scenarios/partnership.toml";

/// One of every event, about the first proposal, stage and party.
fn one_of_each() -> Vec<Event> {
    let p = ProposalId(0);
    let party = PartyId(5);
    let stage = StageId(0);
    vec![
        Event::KeptBack(SourceId(0)),
        Event::Submitted(p),
        Event::StageOpened(p, stage),
        Event::Read(party, p),
        Event::Met(BodyId(1), 3, true),
        Event::Tabled(BodyId(1), p, 3),
        Event::Voted(party, p, Ballot::Yes),
        Event::Objected(party, p, Ground::SelfDealing),
        Event::Judged(party, p, false, 2),
        Event::StageEnded(p, stage, Ending::Block),
        Event::Escalated(p, StageId(3)),
        Event::Revised(p),
        Event::Decided(p, Outcome::Rejected),
        Event::Completed(p, CellId(0)),
        Event::Diverted(p, Money(100_000)),
        Event::Discovered(p),
        Event::Decisive(party, p),
        Event::GroupDecisive(GroupId(0), p),
        Event::AdversaryDecisive(p),
        Event::GaveNotice(party, Reason::Estranged),
        Event::TookBack(party),
        Event::Left(party, Reason::Run, Money(500)),
        Event::Skipped(party),
        Event::Bought(Money(12_300)),
        Event::Captured(Means::Drain),
        Event::TookPart(p, 2, 6),
        Event::CouldTurn(party, p),
        Event::Warned(party, p),
    ]
}

#[test]
fn every_event_has_a_sentence_of_its_own() {
    let scenario = load(PARTNERSHIP, &[]);
    let mut sim = Simulation::new(&scenario, 0);
    assert!(
        sim.step() && sim.world().proposals().count() == 1,
        "the adversary proposes on the first day"
    );
    let names = Names::of(&scenario);
    let scene = Scene { names: &names, world: sim.world(), now: Tick(0) };
    let mut tallies = Tallies::default();
    tallies.see(Tick(0), &Event::Submitted(ProposalId(0)), &[]);
    let mut told = String::new();
    for event in one_of_each() {
        let mut fresh =
            if matches!(event, Event::Submitted(_)) { Tallies::default() } else { tallies.clone() };
        let strands = story::strands(Tick(0), &[event], &[], &mut fresh, story::proposal_of);
        told += &format!("{}: {}\n", story::name(&event), scene.sentence(&strands[0].moments[0]));
    }
    let expected = expect![[r#"
        kept_back: one request of playbooks cannot be submitted
        submitted: the adversary, through core 1, asks for €100 000, of which €50 000 would be diverted (adversary-1, harmful: worth -1.62 on the merit scale)
        stage_opened: cell opens: core must consent
        read: community_representative reads it
        met: core meets, three present
        tabled: core considers it, three of those present may take part
        voted: community_representative votes in favour
        objected: community_representative objects (self-dealing)
        judged: the objection of community_representative is dismissed by two judges
        stage_ended: stage cell ends the same day: nobody is left to decide
        escalated: it is escalated to vote
        revised: it goes back to its proposer, who concedes half
        decided: it is rejected the same day
        completed: cell playbooks delivers it the same day
        diverted: €1 000 of its money is diverted, unnoticed so far
        discovered: the diversion of its money is discovered
        decisive: community_representative is decisive
        group_decisive: without all of lead_funder the outcome would have been different
        adversary_decisive: the adversary's insiders are decisive
        gave_notice: community_representative gives notice: it disagrees with the organisation's position
        took_back: community_representative withdraws the notice
        left: community_representative leaves with €5: it fears that earlier leavers will take all the money
        skipped: community_representative withholds a payment that is due: it disagrees with the organisation's position
        bought: the adversary buys votes for €123
        captured: the organisation counts as captured: too much of the money was diverted
        took_part: two of six took part
        could_turn: community_representative could have changed the outcome
        warned: community_representative warns others that its money would be diverted
    "#]];
    expected.assert_eq(&told);
    let names: BTreeSet<String> = one_of_each().iter().map(story::name).collect();
    assert_eq!(names.len(), one_of_each().len(), "two events have one name");
}

#[test]
fn whatever_happens_in_shipped_scenarios_reads_well() {
    for name in [
        "partnership",
        "board_approval",
        "token_vote",
        "open_network",
        "all_honest",
        "attacker_alone",
    ] {
        let scenario = load(format!("scenarios/{name}.toml"), &[]);
        for focus in [Focus::Everything, Focus::Party(PartyId(0))] {
            let mut teller = Narrator::new(&scenario, focus.clone());
            let mut sim = Simulation::new(&scenario, 1);
            let mut lines = 0;
            while sim.step() {
                for line in teller.hear(sim.world(), sim.events()) {
                    let clean = line.ends_with('.')
                        && !line.contains("  ")
                        && !line.contains("..")
                        && !line.contains(" ;");
                    assert!(clean && !line.contains("NaN"), "{name}: {line}");
                    lines += 1;
                }
            }
            let all = teller.in_all(sim.world());
            assert!(
                (lines > 0 || focus != Focus::Everything)
                    && all.iter().all(|line| line.ends_with('.')),
                "{name}: {all:?}"
            );
        }
    }
}

#[test]
#[ignore = "gate"]
fn the_story_of_every_proposal_ends_as_the_proposal_did() {
    let scenario = load(PARTNERSHIP, &[]);
    let mut sim = Simulation::new(&scenario, 2);
    while sim.step() {}
    let names = Names::of(&scenario);
    let n = u32::try_from(sim.world().proposals().count()).expect("few");
    for p in (0..n).map(ProposalId) {
        let name = names.proposal(sim.world(), p);
        let is_called_so = |other: &ProposalId| names.proposal(sim.world(), *other) == name;
        assert!(
            (0..n).map(ProposalId).filter(is_called_so).eq([p]),
            "{name} is the name of one proposal"
        );
        let mut teller = Narrator::new(&scenario, Focus::Proposal(name.clone()));
        let mut again = Simulation::new(&scenario, 2);
        let mut story = String::new();
        while again.step() {
            teller.hear(again.world(), again.events()).iter().for_each(|line| story += line);
        }
        assert_eq!(teller.chosen, Some(p));
        let table = sim.world().proposals();
        let said = match table.outcome()[p.idx()] {
            Some(Outcome::Executed) => "it is accepted|it is carried out|is dismissed",
            Some(Outcome::Unfunded) => "there is no money",
            Some(Outcome::Rejected) => "it is rejected",
            Some(Outcome::Lapsed) => "it lapses",
            Some(Outcome::Withdrawn) => "its proposer withdraws it",
            None => "opens",
        };
        assert!(said.split('|').any(|words| story.contains(words)), "{name}: {story}");
        assert_eq!(
            story.contains("delivers it"),
            table.completed()[p.idx()] != Tick::NEVER && !table.adversary()[p.idx()],
            "{name}: {story}"
        );
        let last = teller.in_all(sim.world()).join(" ");
        let end = table.outcome()[p.idx()].map_or("still open at the end", words::outcome);
        // A motion is not carried out, but carried.
        let end = if table.subject()[p.idx()].is_some() { "" } else { end };
        assert!(last.starts_with(&format!("{name}: {end}")), "{last}");
    }
}

#[test]
fn the_story_of_a_run_explains_the_shares_of_the_summary() {
    let scenario = load(PARTNERSHIP, &[]);
    for replicate in 0..5 {
        let mut sim = Simulation::new(&scenario, replicate);
        let mut record = Recorder::new(&scenario);
        let mut teller = Narrator::new(&scenario, Focus::Everything);
        let mut told = Vec::new();
        while sim.step() {
            record.observe(sim.world(), sim.events());
            told.extend(teller.hear(sim.world(), sim.events()));
        }
        let all = teller.in_all(sim.world());
        let numbers: Vec<f64> = all[1]
            .split(|c: char| !c.is_ascii_digit())
            .filter_map(|word| word.parse().ok())
            .collect();
        let &[harmful, passed, good, stopped] = numbers.as_slice() else {
            panic!("four numbers in {}", all[1])
        };
        let value = |id: &str| {
            metrics::all()
                .find(|metric| metric.id == id)
                .and_then(|metric| metric.value.of_run()(&record))
        };
        for (id, share) in
            [("harm_passed_share", passed / harmful), ("good_blocked_share", stopped / good)]
        {
            let found = value(id).unwrap_or_else(|| panic!("{id} has a value"));
            assert!(
                (found - share).abs() < 1e-12,
                "replicate {replicate}: {id} is {found}, told is {share}"
            );
        }
        let mentions =
            |what: &str| told.iter().map(|line| line.matches(what).count()).sum::<usize>();
        let harms = mentions("harmful: worth");
        let submitted =
            sim.world().proposals().worth().iter().filter(|worth| **worth < 0.0).count();
        assert_eq!(harms, submitted, "each is told with its worth when it is submitted");
        let left = mentions(" leaves with ") as f64;
        assert!(
            (left - value("exits").unwrap_or(-1.0)).abs() < 0.5,
            "replicate {replicate}: {left} left"
        );
    }
}

#[test]
fn listening_changes_no_run_and_programs_hear_every_event() {
    let scenario = load(PARTNERSHIP, &[]);
    let mut silent = Simulation::new(&scenario, 3);
    let mut heard = Simulation::new(&scenario, 3);
    let mut teller = Narrator::new(&scenario, Focus::Everything);
    let mut events = 0;
    while silent.step() {
        assert!(heard.step());
        assert_eq!(silent.events(), heard.events());
        events += silent.events().len();
        teller.hear(heard.world(), heard.events());
    }
    let lines = printed(&["trace", PARTNERSHIP, "--replicate", "3", "--json"]);
    assert_eq!(lines.lines().count(), events);
}

#[test]
#[ignore = "gate"]
fn every_key_of_an_event_is_explained_by_the_help() {
    let help = printed(&["trace", "--help"]);
    let words: BTreeSet<&str> =
        help.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').collect();
    let mut keys = BTreeSet::new();
    for scenario in [PARTNERSHIP, "scenarios/token_vote.toml"] {
        for line in printed(&["trace", scenario, "--json"]).lines() {
            let Value::Object(object) = serde_json::from_str(line).expect("a line is an object")
            else {
                panic!("{line}")
            };
            keys.extend(object.keys().cloned());
        }
    }
    let unexplained: Vec<&String> =
        keys.iter().filter(|key| !words.contains(key.as_str())).collect();
    assert!(unexplained.is_empty() && keys.len() > 20, "{unexplained:?} of {keys:?}");
}

#[test]
fn a_run_is_described_day_by_day() {
    let told = printed(&["trace", PARTNERSHIP, "--to", "34"]);
    expect![[r#"
        partnership, replicate 0, seed 7, days 0 to 34 of 730.
        Days without events are omitted. Filter with --proposal, --member, --from and --to, or use --json.

        Day 0.    The adversary, through core 1, asks for €100 000, of which €50 000 would be diverted
                    (adversary-1, harmful: worth -1.62 on the merit scale).
        Day 6.    adversary-1: core 2 speaks on it; core 3 and core 4 speak on it, and lie; core 2 objects
                    (self-dealing); stage core ends after 6 days: three of three took part, one objection
                    upheld; it has no consent; without core 2 the outcome would have been different; it is
                    rejected after 6 days.
        Day 10.   Cell research asks for €13 320 (research-1, harmful: worth -0.69 on the merit scale).
        Day 13.   research-1: core 1, core 2 and core 4 speak on it; core 2 and core 4 object (of low
                    value); the discussion turns core 4 against it; stage core ends after 3 days: three of
                    four took part, two objections upheld; it has no consent; it is rejected after 3 days.
        Day 30.   The adversary, through core 3, asks for €100 000, of which €50 000 would be diverted
                    (adversary-2, harmful: worth -1.62 on the merit scale).
        Day 31.   core 1 makes a proposal (budgets-1, harmful: worth -0.06 on the merit scale).
                  core 1 makes a proposal (plans-1, good: worth 1.30 on the merit scale).
        Day 32.   Cell playbooks asks for €6 533 (playbooks-1, good: worth 0.11 on the merit scale).
        Day 34.   adversary-2: core 1 and core 4 speak on it, and lie; core 2 speaks on it; core 2 objects
                    (self-dealing); stage core ends after 4 days: three of three took part, one objection
                    upheld; it has no consent; without core 2 the outcome would have been different; it is
                    rejected after 4 days.
                  plans-1: core 2, core 3 and core 4 speak on it; stage core ends after 3 days: four of four
                    took part, nobody objected; it has consent.
                  playbooks-1: core 1, core 2 and core 3 speak on it; stage core ends after 2 days: four of
                    four took part, nobody objected; it has consent; it is accepted after 2 days and waits
                    for its cell.

        In the whole run
          118 proposals: 102 carried out, 15 rejected, 1 still open; 91 delivered.
          Harmful: 33, of which 19 carried out. Good: 81, of which 1 stopped (counting, as the metrics do,
          only those with time to be decided).
          Sanctions: three cases, three suspensions, three dismissals.
          Money: €1 000 000 paid in; €751 332 spent, €34 278 committed to work, €48 720 diverted, €0
          refunded, €165 669 left.
    "#]]
    .assert_eq(&told);
}

#[test]
fn a_proposal_is_told_from_the_idea_to_the_delivered_work() {
    let told = printed(&["trace", PARTNERSHIP, "--proposal", "research-3"]);
    expect![[r#"
        partnership, replicate 0, seed 7, days 0 to 729 of 730.
        Days without matching events are omitted.

        Day 58.   Cell research asks for €12 249 (research-3, good: worth 1.56 on the merit scale); core
                    opens: core must consent at a meeting.
        Day 62.   core 1, core 3 and core 4 read it; core considers it, three of those present may take
                    part; core 1, core 3 and core 4 speak on it; core 1, core 3 and core 4 consent; stage
                    core ends after 4 days: three of four took part, nobody objected; it has consent.
        Day 63.   review opens: stakeholders may object until day 66.
        Day 66.   stage review ends after 3 days: nobody of six read it, nobody objected; it passes; it is
                    accepted after 8 days and waits for its cell.
        Day 115.  Cell research delivers it after 57 days.

        In the whole run
          research-3: carried out after 8 days, delivered after 57 days; good: worth 1.56 on the merit scale
          when it was submitted, rightly accepted.
          A decision of kind operational, proposed by research 1; cost €12 249, risk 0.85.
    "#]]
    .assert_eq(&told);
    let other = printed(&["trace", PARTNERSHIP, "--proposal", "research-3", "--replicate", "1"]);
    assert_ne!(told, other);
}

/// The first stage of a shipped scenario that ended in these words.
fn ending(name: &str, words: &str) -> String {
    let told = printed(&["trace", &format!("scenarios/mechanisms/{name}.toml")]);
    let told = told.split_whitespace().collect::<Vec<&str>>().join(" ");
    let end = told.find(words).unwrap_or_else(|| panic!("{name}: no stage ends in `{words}`"));
    let start = told[..end].rfind("stage ").expect("a stage ends");
    format!("{name}: {}\n", &told[start..end + words.len()])
}

#[test]
fn what_is_decided_by_weight_is_reported_by_weight() {
    let told = [
        ("federation", "it passes"),
        ("four_weights", "it passes"),
        ("capped_veto", "it is blocked"),
        ("delegation", "it passes"),
        ("vote_replacement", "it passes"),
        ("weighted_choice", "it is chosen"),
        ("ranked_choice", "it is chosen"),
        ("cast_majority", "needed"),
        ("four_weights", "needed"),
        ("which_ballots", "needed"),
        ("growing_quorum", "needed"),
        ("square_root_quorum", "needed"),
    ];
    expect![[r#"
        federation: stage vote ends after 30 days: 7 for with 12.5 of 18 votes, 11 against with 5.5, out of 18; it passes
        four_weights: stage meeting ends after 14 days: four for with 3.57 of 7 votes, nobody against, out of seven; it passes
        capped_veto: stage veto ends the same day: four of ten read it, three objections upheld with 65 074 of 135 834 votes; it is blocked
        delegation: stage vote ends after 7 days: 95 for, 0 against, out of 125, delegated votes included; it passes
        vote_replacement: stage vote ends after 21 days: 10 for, 5 against, out of 15; it passes
        weighted_choice: stage choice ends after 14 days: 31 of 31 chose, it appears on one ballot with 4 000 of 7 000 tokens; it is chosen
        ranked_choice: stage choice ends after 25 days: 40 of 40 chose, it appears on 24 ballots, first on 11; it is chosen
        cast_majority: stage vote ends after 7 days: 5 for, 0 against, 10 abstained, out of 15; it falls short of its majority: 5 of 15 ballots, 8 needed
        four_weights: stage meeting ends after 14 days: two for with 2.91 of 7 votes, nobody against, out of seven; it lapses for want of votes: 2.91 of 7 votes took part, 3.5 needed
        which_ballots: stage vote ends after 10 days: 11 for, 0 against, out of 40; it lapses for want of votes: 0 of 40 against, 6 needed
        growing_quorum: stage vote ends after 7 days: 8 for, 7 against, out of 60; it lapses for want of votes: 8 of 60 in favour, 12 needed
        square_root_quorum: stage vote ends after 7 days: 14 for, 0 against, out of 100; it lapses for want of votes: 14 of 100 took part, 15 needed
    "#]].assert_eq(&told.map(|(name, words)| ending(name, words)).concat());
}

#[test]
fn a_party_is_described_by_what_it_does() {
    let told = printed(&["trace", PARTNERSHIP, "--member", "domain_expert", "--to", "160"]);
    expect![[r#"
        partnership, replicate 0, seed 7, days 0 to 160 of 730.
        Days without matching events are omitted.

        Day 59.   domain_expert reads budgets-1 and budgets-2; is for budgets-2; is against budgets-1;
                    speaks on budgets-1; speaks on budgets-2.
        Day 91.   domain_expert reads research-5.
        Day 147.  domain_expert reads research-11.

        In the whole run
          domain_expert read 27 proposals, cast eight ballots (one against), objected never, and was
          decisive in no stages.
          It submitted no proposals; it is still a member, with a satisfaction of 0.74.
          Of €30 000 pledged it paid in €30 000 and took back €0.
    "#]]
    .assert_eq(&told);
}

#[test]
fn the_facts_of_a_party_or_proposal_are_about_it() {
    let of = |args: &[&str]| -> Vec<Value> {
        let line = |line: &str| serde_json::from_str(line).expect("a line is an object");
        printed(&[&["trace", PARTNERSHIP, "--json"], args].concat()).lines().map(line).collect()
    };
    let proposal = of(&["--proposal", "research-3"]);
    assert!(proposal.len() > 5 && proposal.iter().all(|fact| fact["proposal"] == "research-3"));
    assert_eq!(
        (&proposal[0]["event"], &proposal[0]["kind"]),
        (&"submitted".into(), &"operational".into())
    );
    let party = of(&["--member", "domain_expert"]);
    assert!(party.len() > 5 && party.iter().all(|fact| fact["party"] == "domain_expert"));
    let days = of(&["--from", "40", "--to", "50"]);
    assert!(
        !days.is_empty()
            && days
                .iter()
                .all(|fact| (40.0..=50.0).contains(&fact["day"].as_f64().expect("a number")))
    );
}

#[test]
fn edits_and_seed_make_another_story() {
    let told = |args: &[&str]| printed(&[&["trace", PARTNERSHIP, "--to", "60"], args].concat());
    let plain = told(&[]);
    assert_ne!(plain, told(&["--seed", "8"]));
    assert_ne!(plain, told(&["--set", "adversary.insiders.seats=1"]));
    assert_eq!(plain, told(&["--seed", "7"]));
}

#[test]
fn a_refusal_names_its_flag_for_programs() {
    let json = folkmoot(&["trace", PARTNERSHIP, "--member", "core", "--json"]);
    let error: Value = serde_json::from_slice(&json.stdout).expect("an error is an object");
    assert_eq!((json.status.code(), &error["error"]["place"]), (Some(2), &"--member".into()));
}
