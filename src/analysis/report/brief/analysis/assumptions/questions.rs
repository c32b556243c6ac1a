//! The assumptions of a brief, as questions that somebody who knows the organisation can answer.
//!
//! Every scenario parameter that is not a rule belongs to one question. A question's parameters are
//! varied together, in every rule set that has them.

use crate::compare::questions::{
    KNOWN_PATHS, MANY, MUCH, QUESTIONS, Question, Respondent, SHARE, amendments, can_matter,
    matches_pattern,
};
use crate::sensitivity::tornado::{Direction, moved_together};
use folkmoot_base::text::is_plural;
use folkmoot_engine::scenario::{Body, Change, Parameter, Scenario};
use folkmoot_runs::variants::Variant;
use rayon::prelude::*;
use std::collections::BTreeSet;

/// The words for 100 %.
const WHOLE_SHARE: &str = "all";

/// One answer to a question about an assumption, other than the assumed answer.
pub(crate) struct Alternative {
    /// The answer in words: `half as often`, `two`.
    pub words: String,
    /// The rule sets, edited to assume this answer.
    pub scenarios: Vec<Scenario>,
    /// The supposition with its verb in the singular, if this answer counts one person.
    pub singular_when: Option<String>,
}

/// A question about an assumption, with the alternative answers below and above the assumed one.
pub(crate) struct Assumption {
    /// The question.
    pub ask: String,
    /// A supposition, with `{}` for the answer.
    pub when: String,
    /// Who would ask the question, and could answer it.
    pub asker: Respondent,
    /// Words for what was assumed: `as assumed`, `three (assumed)`.
    pub assumed: String,
    /// What was assumed, if that is one percentage: `60 %`.
    pub assumed_share: Option<String>,
    /// The answers below the assumed one, the lowest first.
    pub below: Vec<Alternative>,
    /// The answers above the assumed one, the lowest first.
    pub above: Vec<Alternative>,
}

impl Assumption {
    /// Returns all alternative answers, the lowest first.
    pub(crate) fn alternatives(&self) -> impl Iterator<Item = &Alternative> + Clone {
        self.below.iter().chain(&self.above)
    }
}

/// Returns all questions about the assumptions of the rule sets, with their alternative answers.
/// `numbers` holds the parameters of each scenario.
///
/// * `deciding`: by rule set, the group with most votes in the final deciding stages.
pub(crate) fn questions(
    scenarios: &[Scenario],
    numbers: &[Vec<Parameter>],
    deciding: &[Option<usize>],
) -> Vec<Assumption> {
    let mut all: Vec<Assumption> = insider_count_question(scenarios).into_iter().collect();
    all.extend(competence_questions(scenarios, numbers, deciding));
    all.extend(merit_question(scenarios));

    let mut left: Vec<Vec<&Parameter>> = Vec::new();
    for (scenario, of) in scenarios.iter().zip(numbers) {
        left.push(
            of.iter()
                .filter(|Parameter { path, .. }| is_assumption(path) && can_matter(scenario, path))
                .collect(),
        );
    }

    let mut drafts = Vec::new();
    for Question { ask, when, paths, words, asker } in QUESTIONS {
        let is_asked = |parameter: &&Parameter| {
            paths.iter().any(|pattern| matches_pattern(pattern, &parameter.path))
        };
        let own: Vec<Vec<&Parameter>> = left
            .iter_mut()
            .map(|left| left.extract_if(.., |parameter| is_asked(parameter)).collect())
            .collect();
        drafts.push(([*ask, *when].map(str::to_owned), own, *words, *asker));
    }

    // Each remaining parameter is asked about by name. Parameters with the same name move together.
    let names: BTreeSet<String> =
        left.iter().flatten().map(|parameter| short_parameter_name(&parameter.path)).collect();
    for name in names {
        let has_name = |parameter: &&Parameter| self::short_parameter_name(&parameter.path) == name;
        let own: Vec<Vec<&Parameter>> =
            left.iter().map(|left| left.iter().copied().filter(has_name).collect()).collect();
        let name = format!("\u{201c}{}\u{201d}", name.replace('_', " "));
        let texts = [format!("How high is {name}?"), format!("{name} is {{}}")];
        drafts.push((texts, own, ["half as high", "twice as high"], Respondent::Modeller));
    }

    all.par_extend(drafts.into_par_iter().with_max_len(1).filter_map(
        |(texts, own, words, asker)| {
            Some(Assumption { asker, ..build_assumption(texts, scenarios, &own, words)? })
        },
    ));
    all
}

fn is_assumption(path: &str) -> bool {
    let asks = |question: &Question| {
        question.paths.iter().any(|it| it.starts_with("changes.") && matches_pattern(it, path))
    };
    QUESTIONS.iter().any(asks)
        || path.ends_with(".meets.attendance")
        || path.ends_with(".instalments.checked")
        || !(KNOWN_PATHS.iter().any(|known| matches_pattern(known, path))
            || path == "adversary.insiders.seats")
}

/// Builds the question of how much members believe in the amendments; `None` if there are none.
/// Their merit is moved by one unit each way, because it is often 0.
fn merit_question(scenarios: &[Scenario]) -> Option<Assumption> {
    let edits = |scenario: &Scenario, by: f64| -> Vec<(String, String)> {
        let edit = |change: &Change| {
            (format!("changes.\"{}\".proposed.merit", change.name), (change.merit + by).to_string())
        };
        amendments(scenario).filter(|change| !change.is_attack).map(edit).collect()
    };
    scenarios.iter().find(|scenario| !edits(scenario, 0.0).is_empty())?;

    let step = |words: &str, by: f64| {
        let moved =
            |scenario: &Scenario| Some(Variant::new(scenario, &edits(scenario, by))?.scenario);
        Some(vec![Alternative {
            words: words.to_owned(),
            singular_when: None,
            scenarios: scenarios.iter().map(moved).collect::<Option<_>>()?,
        }])
    };

    Some(Assumption {
        ask: "How much do people believe in the proposed changes?".to_owned(),
        when: "people believe {} in the proposed changes".to_owned(),
        asker: Respondent::Member,
        assumed: "as assumed".to_owned(),
        assumed_share: None,
        below: step("less", -1.0)?,
        above: step("more", 1.0)?,
    })
}

/// Returns the last two segments of a key path that are not indices, joined by a space.
fn short_parameter_name(path: &str) -> String {
    let words: Vec<&str> = path.split('.').filter(|word| word.parse::<usize>().is_err()).collect();
    words[words.len().saturating_sub(2)..].join(" ")
}

/// Formats the share that all `texts` state, as `25 %` or `all`; `None` if they differ or are not
/// numbers.
fn common_share_text<'t>(mut texts: impl Iterator<Item = &'t str>) -> Option<String> {
    let first = texts.next()?;
    let number = first.trim_matches('"');
    let percent = match number.strip_suffix('%') {
        Some(number) => number.trim().parse::<f64>().ok()?,
        None => 100.0 * number.parse::<f64>().ok()?,
    };
    let is_all = (percent - 100.0).abs() < 0.05;
    texts.all(|other| other == first).then(|| {
        if is_all {
            WHOLE_SHARE.to_owned()
        } else {
            format!("{} %", folkmoot_explain::words::number(percent))
        }
    })
}

fn build_assumption(
    [ask, when]: [String; 2],
    scenarios: &[Scenario],
    numbers: &[Vec<&Parameter>],
    words: [&str; 2],
) -> Option<Assumption> {
    let own: Vec<String> =
        numbers.iter().flatten().map(|parameter| parameter.with(parameter.number)).collect();
    let own = common_share_text(own.iter().map(String::as_str)).filter(|_| words == SHARE);

    let step = |(side, words): (Direction, &str)| {
        let of = |(scenario, parameter): (&Scenario, &Vec<&Parameter>)| {
            moved_together(scenario, parameter, side)
        };
        let moved: Vec<Option<(Vec<String>, Scenario)>> =
            scenarios.iter().zip(numbers).map(of).collect();
        let texts = || moved.iter().flatten().flat_map(|(texts, _)| texts).map(String::as_str);
        let words = match own.as_ref().and_then(|_| common_share_text(texts())) {
            Some(share) => share,
            None if words == SHARE[0] => MUCH[usize::from(side == Direction::Double)].to_owned(),
            None => words.to_owned(),
        };
        let is_moved = moved.iter().any(Option::is_some);
        let scenarios = moved
            .into_iter()
            .zip(scenarios)
            .map(|(moved, own)| moved.map_or_else(|| own.clone(), |(_, other)| other));
        is_moved.then_some(Alternative {
            words,
            singular_when: None,
            scenarios: scenarios.collect(),
        })
    };

    let [below, above] = [(Direction::Half, words[0]), (Direction::Double, words[1])]
        .map(|side| step(side).into_iter().collect::<Vec<_>>());
    let assumed =
        own.as_ref().map_or_else(|| "as assumed".to_owned(), |own| format!("{own} (assumed)"));
    (!below.is_empty() || !above.is_empty()).then_some(Assumption {
        ask,
        when,
        asker: Respondent::Modeller,
        assumed,
        assumed_share: own.filter(|share| share != WHOLE_SHARE),
        below,
        above,
    })
}

/// Builds a question on how well each group in `deciding` understands requests. Varying everybody's
/// understanding together may show no difference between rule sets where varying one group does.
fn competence_questions(
    scenarios: &[Scenario],
    numbers: &[Vec<Parameter>],
    deciding: &[Option<usize>],
) -> Vec<Assumption> {
    let of = |(scenario, group): (&Scenario, &Option<usize>)| {
        group.map(|group| {
            (
                scenario.groups[group].name.clone(),
                scenario.people(group),
                share_of_body_text(scenario, group),
            )
        })
    };
    let mut groups: Vec<(String, String, String)> =
        scenarios.iter().zip(deciding).filter_map(of).collect();
    groups.sort();
    groups.dedup();

    let asked = |(name, people, part): (String, String, String)| {
        let paths = [format!("people.{name}.context*"), format!("cells.{name}.people.context*")];
        let is_theirs = |parameter: &&Parameter| {
            paths.iter().any(|pattern| matches_pattern(pattern, &parameter.path))
        };
        let own: Vec<Vec<&Parameter>> =
            numbers.iter().map(|of| of.iter().filter(is_theirs).collect()).collect();
        let [does, s] = if is_plural(&people) { ["do", ""] } else { ["does", "s"] };
        let ask = format!("How much of a request {does} the {people} understand?");
        let when = format!("the {people}{part} understand{s} {{}} of a request");
        let question = build_assumption([ask, when], scenarios, &own, SHARE)?;
        Some(Assumption { asker: Respondent::Member, ..question })
    };
    groups.into_iter().filter_map(asked).collect()
}

/// Words a group's part of the first body that it shares with other groups: ` (two of the six)`.
/// Empty if it shares none.
fn share_of_body_text(scenario: &Scenario, group: usize) -> String {
    let has_it = |body: &&Body| {
        body.groups.len() > 1 && body.groups.iter().any(|other| other.idx() == group)
    };
    let all = scenario.bodies.iter().find(has_it).map(|body| body.members(&scenario.groups));
    let count = folkmoot_explain::words::count;
    all.map_or_else(String::new, |all| {
        format!(" ({} of the {})", count(scenario.groups[group].count), count(all))
    })
}

/// The largest group for which every possible number of insiders is tried.
const MAX_SMALL_GROUP_SIZE: u32 = 5;

/// Builds the question of how many members are dishonest; `None` if no rule set has insiders. The
/// answers are every count for a small group, and otherwise none, half and twice as many.
fn insider_count_question(scenarios: &[Scenario]) -> Option<Assumption> {
    let insiders = |scenario: &Scenario| {
        let (name, size) = scenario.insider_pool()?;
        let (_, seats) = scenario.organisation.adversary.as_ref()?.insiders;
        // An adversary without seats has only those who join for it.
        (seats > 0).then_some((name, size, seats))
    };
    let all: Vec<(String, u32, u32)> = scenarios.iter().filter_map(insiders).collect();
    let (name, count, seats) = all.first()?.clone();
    let is_one_group = all.iter().all(|of| *of == all[0]);
    let is_one_number = all.iter().all(|of| of.2 == seats);
    let least = all.iter().map(|of| of.1).min()?;

    let numbers: Vec<u32> = if is_one_number && least <= MAX_SMALL_GROUP_SIZE {
        (0..=least).collect()
    } else {
        vec![0, seats / 2, 2 * seats]
    };
    let words = |n: u32| match n {
        0 => "none".to_owned(),
        _ if !is_one_number => MANY[usize::from(n > seats)].to_owned(),
        n if n == count && is_one_group && n > 1 => {
            format!("all {}", folkmoot_explain::words::count(n))
        }
        n => folkmoot_explain::words::count(n),
    };
    let of = if is_one_group { format!(" of the {name}") } else { String::new() };

    let step = |n: u32| {
        let other = |scenario: &Scenario| {
            let Some((_, count, own)) = insiders(scenario) else { return Some(scenario.clone()) };
            let own = match n {
                0 => 0,
                n if is_one_number => n.min(count),
                n if n < seats => (own / 2).max(1),
                _ => (2 * own).min(count),
            };
            let edit = match own {
                0 => ("adversary".to_owned(), folkmoot_engine::scenario::NONE.to_owned()),
                own => ("adversary.insiders.seats".to_owned(), own.to_string()),
            };
            Some(Variant::new(scenario, &[edit])?.scenario)
        };
        Some(Alternative {
            words: words(n),
            singular_when: (is_one_number && n == 1).then(|| format!("{{}}{of} is dishonest")),
            scenarios: scenarios.iter().map(other).collect::<Option<_>>()?,
        })
    };
    let steps = |is_there: &dyn Fn(u32) -> bool| {
        let mut steps: Vec<u32> =
            numbers.iter().copied().filter(|&n| is_there(n)).map(|n| n.min(count)).collect();
        steps.dedup();
        steps.into_iter().filter_map(step).collect()
    };
    Some(Assumption {
        ask: format!("How many{of} steal in the test?"),
        when: format!("{{}}{of} are dishonest"),
        asker: Respondent::Board,
        assumed: if is_one_number {
            format!("{} (assumed)", words(seats))
        } else {
            "as assumed".to_owned()
        },
        assumed_share: None,
        below: steps(&|n| n < seats),
        above: steps(&|n| n > seats && seats < count),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::scenario::PRESETS;

    #[test]
    fn what_shipped_scenarios_assume_is_asked_in_words() {
        for preset in PRESETS {
            let path = format!("../../scenarios/{}.toml", preset.name);
            let (_, numbers) = Scenario::load_with_parameters(std::path::Path::new(&path), &[])
                .unwrap_or_else(|problems| panic!("{problems}"));
            let is_asked = |path: &str| {
                QUESTIONS
                    .iter()
                    .any(|asked| asked.paths.iter().any(|pattern| matches_pattern(pattern, path)))
            };
            let left: Vec<&str> = numbers
                .iter()
                .map(|parameter| parameter.path.as_str())
                .filter(|path| is_assumption(path) && !is_asked(path))
                .collect();
            assert!(left.is_empty(), "{path}: no question in words for {left:?}");
        }
    }

    #[test]
    fn it_is_always_asked_how_many_are_dishonest() {
        let of = |name: &str, edits: &[(&str, &str)]| {
            let preset = PRESETS.iter().find(|preset| preset.name == name).expect("it is shipped");
            let edits: Vec<_> = edits
                .iter()
                .map(|(path, value)| ((*path).to_owned(), (*value).to_owned()))
                .collect();
            Scenario::parse_with(name, preset.text, &edits)
                .unwrap_or_else(|problems| panic!("{problems}"))
                .0
        };
        let asked = |scenarios: &[Scenario]| {
            let question = insider_count_question(scenarios).expect("there are insiders");
            let answers: Vec<&str> =
                question.alternatives().map(|supposed| supposed.words.as_str()).collect();
            format!("{} {}; {}", question.ask, answers.join(", "), question.assumed)
        };

        let many = ("people.core.count", "12");
        expect_test::expect![[r#"
            How many of the core team steal in the test? none, one, two, all four; three (assumed)
            How many of the core team steal in the test? none, one, six; three (assumed)
            How many steal in the test? none, one, two, four; three (assumed)
            How many steal in the test? none, half as many, twice as many; as assumed"#]]
        .assert_eq(
            &[
                asked(&[of("partnership", &[]), of("board_approval", &[])]),
                asked(&[of("partnership", &[many]), of("board_approval", &[many])]),
                asked(&[of("board_approval", &[]), of("open_network", &[])]),
                asked(&[
                    of("partnership", &[]),
                    of("board_approval", &[("adversary.insiders.seats", "2")]),
                ]),
            ]
            .join("\n"),
        );
    }

    #[test]
    fn who_decides_most_is_asked_about_alone() {
        let read = |name: &str| {
            Scenario::load_with_parameters(
                std::path::Path::new(&format!("../../scenarios/{name}.toml")),
                &[],
            )
            .expect("it is shipped")
        };
        let (scenarios, numbers): (Vec<Scenario>, Vec<Vec<Parameter>>) =
            ["partnership", "board_approval"].map(read).into_iter().unzip();
        let groups = ["core", "strategic_partners"]
            .map(|name| scenarios[0].groups.iter().position(|group| group.name == name));

        let asked = competence_questions(&scenarios, &numbers, &groups);
        let descriptions: Vec<String> =
            asked.iter().map(|question| format!("{} {}", question.ask, question.when)).collect();
        assert_eq!(
            descriptions,
            [
                "How much of a request does the core team understand? the core team understands {} of a request",
                "How much of a request do the strategic partners understand? the strategic partners (two of the six) understand {} of a request",
            ]
        );

        let edits = asked[0].alternatives().map(|supposed| supposed.scenarios[1].resolved.clone());
        assert!(
            edits.into_iter().all(|other| other != scenarios[1].resolved),
            "the numbers are moved under every rule set"
        );
    }
}
