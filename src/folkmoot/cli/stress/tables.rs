//! Files that `stress` writes: every plan as a scenario, and three tables.

use super::changes::{lettered, name};
use crate::cli::Output;
use crate::cli::command_line::Line;
use crate::cli::number_format::header_row;
use crate::report::stress::StressReport;
use folkmoot_analysis::stress::words::plan_text;
use folkmoot_analysis::stress::{Attack, Mean, Remedies, Remedy, TheftLine, Vulnerabilities};
use folkmoot_runs::folder::csv_table;
use serde_json::json;
use std::path::Path;

pub(crate) const ATTACKS: &str = "attacks.csv";
pub(super) const PAGE: &str = "stress.html";
const LINES: &str = "lines.csv";
const CHANGES_FILE: &str = "changes.csv";
pub(super) const REMEDY: &str = "remedy.toml";
pub(super) const FAILED_PLAN: &str = "failed-plan.toml";
pub(super) const INVALID_PLAN: &str = "invalid-plan.toml";

/// Adds the scenario of the first plan whose run failed and, in the full report of `--all`, of the
/// first plan that was invalid.
pub(super) fn with_left_out<'a, F>(
    mut output: Output<'a>,
    report: &StressReport<F>,
    reports_all: bool,
) -> Output<'a> {
    if let Some(text) = &report.failed_plans.example {
        output = output.file(FAILED_PLAN, text.clone().into_bytes());
    }
    match &report.invalid_plans.example {
        Some(text) if reports_all => output.file(INVALID_PLAN, text.clone().into_bytes()),
        _ => output,
    }
}

pub(crate) fn attach<'a>(
    output: Output<'a>,
    holes: &Vulnerabilities,
    remedies: Option<&Remedies>,
) -> Output<'a> {
    let output = with_lines(output, holes, remedies.and_then(Remedies::recommended));
    let mut attacks = named_attacks(holes);
    let Some(remedies) = remedies else { return with_attacks(output, &attacks) };
    let left = remedies.recommended().into_iter().flat_map(|it| &it.rows);
    attacks.extend(left.zip(1..).map(|(attack, n)| (format!("remedy-attack-{n}"), attack)));

    let row = |(letter, remedy): (String, &Remedy)| {
        let burden = remedy.burden;
        let [modest, new] = remedy.new_plans.each_ref().map(Option::as_ref);
        let attacked = [
            remedy.old_plans.first().copied().flatten(),
            modest.map(|new| new.damage),
            new.map(|new| new.damage),
            new.map(|new| new.price),
            remedy.relief,
        ];
        let unattacked = [
            burden.delay_median_censored_days,
            burden.delay_p90_censored_days,
            burden.good_blocked_share,
            burden.harm_passed_share,
            burden.unfunded_share,
            burden.delivered_value_per_month,
            burden.delivery_delay_median_days,
            burden.control_cost,
            burden.dismissed_honest,
            burden.suspended_days_honest,
            remedy.burden_under_attack.and_then(|burden| burden.dismissed_honest),
            remedy.burden_under_attack.and_then(|burden| burden.suspended_days_honest),
            burden.dismissed_innocent,
            burden.suspended_days_innocent,
            burden.wait_by_money_days,
            burden.good_blocked_by_money_share,
            burden.request_wait_days,
        ];

        let sets = Line::new("stress FILE").sets(&remedy.change.edits).0;
        [letter, name(remedy), sets]
            .into_iter()
            .chain(attacked.into_iter().chain(unattacked).flat_map(interval_cells))
            .chain(menu_cells(remedy))
            .collect()
    };

    let means = "old_damage,same_means_damage,damage,price,relief,\
        delay_median_censored_days,delay_p90_censored_days,good_blocked_share,harm_passed_share,\
        unfunded_share,delivered_value_per_month,delivery_delay_median_days,control_cost,dismissed_honest,suspended_days_honest,\
        dismissed_honest_under_attack,suspended_days_honest_under_attack,dismissed_innocent,suspended_days_innocent,\
        wait_by_money_days,good_blocked_by_money_share,request_wait_days";
    let header = csv_header("change,words,command", means)
        .map(|head| [head, header_row(MENU_COLUMNS)].concat());
    with_attacks(output, &attacks)
        .file(CHANGES_FILE, csv_table(header.chain(lettered(remedies).map(row))))
}

const MENU_COLUMNS: &str = "is_recommended,people_needed,can_take,wait_days,is_too_costly";

/// Returns the cells of [`MENU_COLUMNS`]. All but the first are empty without a menu.
fn menu_cells(remedy: &Remedy) -> [String; 5] {
    let effect = remedy.effect.as_ref();
    [
        Some(remedy.is_recommended.to_string()),
        effect.and_then(|it| it.people_needed).map(|n_people| n_people.to_string()),
        effect.map(|it| it.can_take.to_string()),
        effect.and_then(|it| it.wait_days).map(|days| days.to_string()),
        effect.map(|it| it.is_too_costly.to_string()),
    ]
    .map(Option::unwrap_or_default)
}

/// Adds `lines.csv`, the table of the ways to steal under the present rules and with the remedy,
/// and the scenario of each attack.
fn with_lines<'a>(
    mut output: Output<'a>,
    found: &Vulnerabilities,
    remedy: Option<&Remedy>,
) -> Output<'a> {
    if found.lines.is_empty() {
        return output;
    }

    let mut table = vec![header_row(
        "file,rules,basis,needs_honest_approval,people,n_members,requests,limits_allow,taken,bound,taken_from_others",
    )];
    let then = remedy.map(|it| ("remedy", "remedy-line", &it.lines));
    for (rules, stem, lines) in [("now", "line", &found.lines)].into_iter().chain(then) {
        for (line, n) in lines.iter().zip(1..) {
            let attack = line.attack.as_ref();
            table.push(vec![
                attack.map(|_| format!("{stem}-{n}.toml")).unwrap_or_default(),
                rules.to_owned(),
                json!(line.basis).as_str().unwrap_or_default().to_owned(),
                line.needs_honest_approval.to_string(),
                line.people.clone(),
                line.n_members.to_string(),
                line.requests.clone(),
                line.limits_allow.map(|sum| sum.to_string()).unwrap_or_default(),
                attack.map(|it| it.taken.to_string()).unwrap_or_default(),
                line.bound.map(|sum| sum.to_string()).unwrap_or_default(),
                attack.map(|it| it.taken_from_others.to_string()).unwrap_or_default(),
            ]);
        }
        for (stem, attack) in line_attacks(lines, stem) {
            output = output.file(&format!("{stem}.toml"), attack.scenario.clone().into_bytes());
        }
    }
    output.file(LINES, csv_table(table))
}

/// Returns the attacks of some lines, each with the stem of its file.
pub(super) fn line_attacks<'l>(lines: &'l [TheftLine], stem: &str) -> Vec<(String, &'l Attack)> {
    lines
        .iter()
        .zip(1..)
        .filter_map(|(line, n)| Some((format!("{stem}-{n}"), line.attack.as_ref()?)))
        .collect()
}

/// Returns the attacks on the current rules, each with the stem of its file.
pub(crate) fn named_attacks(holes: &Vulnerabilities) -> Vec<(String, &Attack)> {
    let ranked = holes.holes.iter().zip(1..).map(|(attack, n)| (format!("attack-{n}"), attack));
    let others =
        [("best-try", &holes.best_try), ("cheapest", &holes.cheapest), ("own", &holes.own)];
    let others =
        others.into_iter().filter_map(|(stem, attack)| Some((stem.to_owned(), attack.as_ref()?)));
    ranked.chain(others).collect()
}

pub(crate) fn with_attacks<'a>(output: Output<'a>, attacks: &[(String, &Attack)]) -> Output<'a> {
    let row = |(stem, attack): &(String, &Attack)| {
        let means = [attack.damage, attack.price, attack.gain, attack.success]
            .map(Some)
            .into_iter()
            .flat_map(interval_cells);
        [format!("{stem}.toml"), attack.who.clone(), plan_text(attack)]
            .into_iter()
            .chain(means)
            .chain([attack.taken.to_string()])
            .chain([
                json!(attack.row).as_str().unwrap_or_default().to_owned(),
                attack.ring.clone(),
                attack.name.clone(),
            ])
            .chain(
                [attack.share_of_stake.mean, attack.taken_before_discovery, attack.refused]
                    .map(|it| it.to_string()),
            )
            .collect()
    };

    let output = output.file(
        ATTACKS,
        csv_table(
            csv_header("file,who,how", "damage,price,gain,success")
                .map(|head| {
                    [
                        head,
                        header_row(
                            "taken,row,ring,name,share_of_stake,taken_before_discovery,refused",
                        ),
                    ]
                    .concat()
                })
                .chain(attacks.iter().map(row)),
        ),
    );

    attacks.iter().fold(output, |output, (stem, attack)| {
        output.file(&format!("{stem}.toml"), attack.scenario.clone().into_bytes())
    })
}

/// Removes the files of an earlier search that this one does not replace, so that they are not
/// mistaken for its results.
pub(crate) fn remove_stale_files<'a>(mut output: Output<'a>, folder: &Path) -> Output<'a> {
    let read = |name| folkmoot_scenario_file::input::Limit::SMALL.read_text(&folder.join(name));
    let Ok(older) = read(ATTACKS) else { return output };
    let older = older + &read(LINES).unwrap_or_default();

    let is_plan = |name: &&str| {
        name.strip_suffix(".toml")
            .is_some_and(|stem| stem.chars().all(|c| c.is_ascii_alphanumeric() || c == '-'))
    };
    let plans = older.lines().filter_map(|line| line.split(',').next()).filter(is_plan);
    for name in plans.chain([
        LINES,
        CHANGES_FILE,
        REMEDY,
        PAGE,
        FAILED_PLAN,
        INVALID_PLAN,
        "plots/loss.svg",
        "plots/loss.png",
        "plots/errors.svg",
        "plots/errors.png",
    ]) {
        if folder.join(name).exists() && output.draw().iter().all(|(own, _)| own != name) {
            output = output.file(name, Vec::new());
        }
    }
    output
}

pub(super) fn csv_header(words: &str, means: &str) -> impl Iterator<Item = Vec<String>> {
    let means =
        means.split(',').flat_map(|id| ["", "_low", "_high"].map(|end| format!("{id}{end}")));
    std::iter::once(header_row(words).into_iter().chain(means).collect())
}

pub(super) fn interval_cells(mean: Option<Mean>) -> [String; 3] {
    mean.map_or_else(Default::default, |Mean { mean, low, high }| {
        [mean, low, high].map(|value| value.to_string())
    })
}
