//! Exhaustive tests of the rules that put a question to a body: three seats, every action on every
//! day.
//!
//! Each day seats may act, the rule updates its state, and time advances. A path ends when the rule
//! reaches a verdict.

use super::explore;
use crate::rules::deadline::{Early, Late};
use crate::rules::fixture::{quiet, ratio, seats};
use crate::rules::majority::Majority;
use crate::rules::optimistic::{Bites, Objections, Optimistic};
use crate::rules::quorum::Quorum;
use crate::rules::vote::Vote;
use crate::rules::weight::Basis;
use crate::rules::{
    Consent, Conviction, Council, Count, Executive, Facts, Memory, Rule, Setting, Verdict,
};
use crate::units::{Money, Ratio, Ticks, Weight};
use crate::written::{Factor, Length};

/// What a seat has said.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Voice {
    Nothing,
    Yes,
    No,
    Abstains,
}

const WORDS: [Voice; 3] = [Voice::Yes, Voice::No, Voice::Abstains];

/// One state of a stage with three seats: the day, what each seat has said, and the rule's memory.
#[derive(Clone, Copy, Debug)]
struct Question {
    day: u32,
    said: [Voice; 3],
    memory: Memory,
}

impl Question {
    const OPENING: Question = Question {
        day: 0,
        said: [Voice::Nothing; 3],
        memory: Memory { held: false, since: None, gathered: 0 },
    };

    /// Returns the facts for the rule. A no is an objection too, for rules that ask for objections.
    fn facts(&self) -> Facts<'static> {
        let n = |word| seats(self.said.iter().filter(|said| **said == word).count() as u32);
        let count = Count { yes: n(Voice::Yes), no: n(Voice::No), abstain: n(Voice::Abstains) };
        let setting = Setting { asked: Money(10), pool: Money(100), ..Setting::default() };
        let facts = Facts {
            elapsed: Ticks(self.day),
            count,
            objections: count.no,
            memory: self.memory,
            ..quiet(seats(3))
        };
        Facts { setting, ..facts }
    }

    /// Everything that a silent seat may say now.
    fn after_a_word(&self, words: &[Voice]) -> Vec<Question> {
        let silent = (0..3).filter(|seat| self.said[*seat] == Voice::Nothing);
        let spoken = |seat: usize, word: Voice| {
            let mut after = *self;
            after.said[seat] = word;
            after
        };
        silent.flat_map(|seat| words.iter().map(move |word| spoken(seat, *word))).collect()
    }

    /// Every way in which all who are silent may still speak.
    fn completions(&self, words: &[Voice]) -> Vec<Question> {
        let mut open = vec![*self];
        let mut done = Vec::new();
        while let Some(asked) = open.pop() {
            let after = asked.after_a_word(words);
            if after.is_empty() {
                done.push(asked);
            }
            open.extend(after);
        }
        done
    }

    fn n(&self, word: Voice) -> u32 {
        self.said.iter().filter(|said| **said == word).count() as u32
    }
}

/// Returns votes with every combination of some early endings, extensions, quorums and majorities.
fn votes() -> Vec<Vote> {
    let half = ratio(1, 2);
    let earlies = [Early::Never, Early::Carried, Early::Decided, Early::Super(ratio(2, 3))];
    let lates = [
        Late::Never,
        Late::QuorumExtends(Ticks(2)),
        Late::ObjectionOnly { last: Ticks(1), lasts: Ticks(2) },
    ];
    let quorums = [
        Quorum::None,
        Quorum::Participation(half),
        Quorum::GrowsWithOpposition {
            min: ratio(1, 3),
            max: ratio(1, 1),
            slope: Factor(ratio(1, 1)),
        },
    ];
    let majorities = [
        Majority::Half,
        Majority::AtLeast(half),
        Majority::Above(half),
        Majority::AtLeastOfCast(half),
        Majority::AboveOfCast(half),
        Majority::AtLeastOfAll(half),
        Majority::AboveOfAll(half),
    ];

    let mut rules = Vec::new();
    for (early, late) in
        earlies.iter().flat_map(|early| lates.iter().map(move |late| (*early, *late)))
    {
        for (quorum, majority) in quorums
            .iter()
            .flat_map(|quorum| majorities.iter().map(move |majority| (*quorum, *majority)))
        {
            rules.push(Vote { early, late, ..Vote::plain(Some(Ticks(2)), quorum, majority) });
        }
    }
    rules
}

#[test]
fn every_path_of_a_vote_ends_within_its_bounds() {
    for rule in votes() {
        let most = rule.longest_clock().expect("it has a period");
        let next = |asked: &Question| {
            let verdict = rule.verdict(&asked.facts());
            let closes = rule.wakes_after(asked.memory).expect("it has a period");
            assert!(closes >= Ticks(2) && closes <= most, "{rule:?} {asked:?}");
            if verdict != Verdict::Open {
                assert!(
                    rule.early != Early::Never || Ticks(asked.day) >= closes,
                    "nothing ends it early: {rule:?} {asked:?}"
                );
                return Vec::new();
            }

            assert!(Ticks(asked.day) < closes, "its time is up: {rule:?} {asked:?}");
            let only_no =
                rule.takes_only_no_from(asked.memory).is_some_and(|from| Ticks(asked.day) >= from);
            let mut reached = asked.after_a_word(if only_no { &[Voice::No] } else { &WORDS });
            let memory = rule.remember(&asked.facts()).unwrap_or(asked.memory);
            reached.push(Question { day: asked.day + 1, memory, ..*asked });
            reached
        };

        assert!(explore(Question::OPENING, next) > 60);
    }
}

/// Every state in which some have spoken and others have not.
fn partly() -> Vec<Question> {
    let mut found = vec![Question::OPENING];
    for seat in 0..3 {
        let before = found.clone();
        for word in WORDS {
            found.extend(before.iter().map(|asked| {
                let mut after = *asked;
                after.said[seat] = word;
                after
            }));
        }
    }
    found
}

#[test]
fn every_path_of_a_council_ends_once_all_have_spoken_and_its_clocks_have_run() {
    let clocks = (0..3).flat_map(|not_before| (0..3).map(move |veto_for| (not_before, veto_for)));
    let rules =
        clocks.flat_map(|clocks| [None, Some(1), Some(2)].map(move |vetoes| (clocks, vetoes)));
    for (((not_before, veto_for), vetoes), approvals) in
        rules.flat_map(|rule| (1..5).map(move |approvals| (rule, approvals)))
    {
        let rule = Council {
            vetoes,
            not_before: Some(Ticks(not_before)),
            veto_for: Some(Ticks(veto_for)),
            ..Council::of(approvals)
        };
        let earliest = if vetoes.is_some() { not_before.max(veto_for) } else { not_before };
        assert_eq!(rule.wakes(), Some(Ticks(earliest)).filter(|wakes| wakes.0 > 0));

        let next = |asked: &Question| {
            let verdict = rule.verdict(&asked.facts());
            match verdict {
                Verdict::Open => {}
                Verdict::Pass => {
                    assert!(
                        asked.n(Voice::Yes) >= approvals && asked.day >= earliest,
                        "{rule:?} {asked:?}"
                    );
                    assert!(
                        vetoes.is_none_or(|vetoes| asked.n(Voice::No) < vetoes),
                        "{rule:?} {asked:?}"
                    );
                }
                Verdict::Block => {
                    let later =
                        |asked: Question| rule.verdict(&Question { day: 9, ..asked }.facts());
                    assert!(
                        asked
                            .completions(&WORDS)
                            .into_iter()
                            .all(|last| later(last) == Verdict::Block),
                        "{rule:?} {asked:?}"
                    );
                }
                Verdict::Lapse => panic!("only a meeting lets it lapse: {rule:?} {asked:?}"),
            }

            let over = asked.n(Voice::Nothing) == 0 && asked.day >= earliest;
            assert!(
                !over || verdict != Verdict::Open,
                "nothing can end it any more: {rule:?} {asked:?}"
            );
            if verdict != Verdict::Open || asked.day > 3 {
                return Vec::new();
            }
            let mut reached = asked.after_a_word(&WORDS);
            reached.push(Question { day: asked.day + 1, ..*asked });
            reached
        };

        assert!(explore(Question::OPENING, next) > usize::from(approvals <= 3) * 10);
    }
}

#[test]
fn every_path_of_consent_and_of_one_members_word_ends_with_the_last_word() {
    for (blocked_by, missing) in (1..4)
        .flat_map(|objections| [None, Some(1), Some(2)].map(move |missing| (objections, missing)))
    {
        let rule = Consent { missing, ..Consent::blocked_by(blocked_by) };
        for asked in partly() {
            let verdict = rule.verdict(&asked.facts());
            let objections = asked.n(Voice::No);
            match verdict {
                Verdict::Open => {
                    let all = asked.completions(&[Voice::Yes, Voice::No]);
                    let decided = |last: &Question| {
                        last.n(Voice::Abstains) > 0 || rule.verdict(&last.facts()) != Verdict::Open
                    };
                    assert!(all.iter().all(decided), "{rule:?} {asked:?}");
                }
                Verdict::Pass => assert!(objections < blocked_by, "{rule:?} {asked:?}"),
                Verdict::Block => assert!(objections >= blocked_by, "{rule:?} {asked:?}"),
                Verdict::Lapse => panic!("there are members: {rule:?} {asked:?}"),
            }
            let tabled = rule.verdict(&Facts { tabled: true, ..asked.facts() });
            assert_ne!(tabled, Verdict::Open, "a meeting settles it");
        }
    }

    for word in [Voice::Nothing, Voice::Yes, Voice::No, Voice::Abstains] {
        let facts = Facts {
            electorate: seats(1),
            ..Question { said: [word, Voice::Nothing, Voice::Nothing], ..Question::OPENING }.facts()
        };
        let rule = Executive::default();
        let verdict = rule.verdict(&facts);
        assert_eq!(verdict == Verdict::Open, word == Voice::Nothing, "{word:?}");
        assert_ne!(
            rule.verdict(&Facts { tabled: true, ..facts }),
            Verdict::Open,
            "a meeting settles it"
        );
    }
}

#[test]
fn every_path_of_optimistic_review_ends_with_its_window() {
    for (window, objections) in
        (0..4).flat_map(|window| (1..5).map(move |objections| (window, objections)))
    {
        for bites in [Bites::AtOnce, Bites::AtEnd] {
            let rule = Optimistic {
                bites,
                ..Optimistic::of(Ticks(window), Objections::Seats(objections))
            };

            let next = |asked: &Question| {
                let verdict = rule.verdict(&asked.facts());
                let stopped = asked.n(Voice::No) >= objections;
                match verdict {
                    Verdict::Open => assert!(
                        asked.day < window && (bites == Bites::AtEnd || !stopped),
                        "{rule:?} {asked:?}"
                    ),
                    Verdict::Pass => assert!(asked.day == window && !stopped, "{rule:?} {asked:?}"),
                    Verdict::Block => {
                        assert!(
                            stopped && (bites == Bites::AtOnce || asked.day == window),
                            "{rule:?} {asked:?}"
                        );
                    }
                    Verdict::Lapse => panic!("silence passes it: {rule:?} {asked:?}"),
                }

                if verdict != Verdict::Open {
                    return Vec::new();
                }
                let mut reached = asked.after_a_word(&[Voice::No]);
                reached.push(Question { day: asked.day + 1, ..*asked });
                reached
            };
            assert!(explore(Question::OPENING, next) >= window as usize);
        }
    }
}

/// What asks for a tenth of the pool where half is out of reach takes `rho / 0.16` of all
/// conviction there can be: with 0.1 all have it after two nights, with 0.16 and more nobody ever
/// does.
#[test]
fn conviction_gathers_in_time_or_never() {
    for (scale, reachable) in [(ratio(1, 10), true), (ratio(4, 25), false), (ratio(1, 5), false)] {
        let rule = Conviction {
            body: String::new(),
            weight: Basis::PerSeat,
            half_life: Length(0),
            keeps: Ratio::HALF,
            reach: Ratio::HALF,
            scale,
        };

        let night = |asked: &Question| {
            let morning = Question { day: asked.day + 1, ..*asked };
            Question {
                memory: rule.remember(&morning.facts()).expect("conviction gathers"),
                ..morning
            }
        };

        let next = |asked: &Question| {
            let most = 2 * seats(3).weight.0;
            assert!(asked.memory.gathered < most, "never more than all weight for ever: {asked:?}");
            if rule.verdict(&asked.facts()) != Verdict::Open {
                assert!(reachable && asked.memory.gathered > 0 && asked.day > 0, "{asked:?}");
                return Vec::new();
            }

            let mut all = *asked;
            all.said = [Voice::Yes; 3];
            let nights = (0..40).find(|_| {
                all = night(&all);
                rule.verdict(&all.facts()) == Verdict::Pass
            });
            assert_eq!(nights.is_some_and(|nights| nights < 2), reachable, "{scale:?} {asked:?}");

            if asked.day > 5 {
                return Vec::new();
            }
            let mut reached = asked.after_a_word(&[Voice::Yes]);
            reached.push(night(asked));
            reached
        };

        assert!(
            explore(
                Question {
                    memory: Memory { since: Some(Ticks(0)), ..Memory::default() },
                    ..Question::OPENING
                },
                next
            ) > 20
        );
    }
    assert_eq!(seats(3).weight, Weight(3_000_000));
}
