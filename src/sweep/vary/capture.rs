//! `--vary capture`: the number of thieves, with and without a veto.

use super::draft::{Draft, shown, toml_string};
use super::rules::amount;
use super::veto::Veto;
use folkmoot_analysis::amendments::steps::{MoneyStep, money_kinds, money_steps, paying_streams};
use folkmoot_analysis::amendments::values::{Unit, surrounding};
use folkmoot_analysis::power::counts_of_step;
use folkmoot_analysis::stress::SteadyRing;
use folkmoot_base::format::list;
use folkmoot_base::text::count;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{
    Adversary, Body, Kind, NONE, Problems, Scenario, UNCHANGED, number,
};
use folkmoot_runs::command_line::Edit;
use toml::Value;

/// The attack where seats do not tell who can pay: every month, work that costs twice what it
/// should.
const OVERCHARGING: &str =
    r#"[{ self_deal = { share_of_pool = "5%", diverted = "50%", every = "30 days" } }]"#;

/// Drafts an attack for a scenario that states none, and varies the number of thieves in it.
pub(super) fn vary_drafted(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    // A ring that had to buy the veto's holders too would say nothing about the veto.
    let veto = Veto::among(scenario, money_steps(scenario));
    let without_veto = veto.as_ref().and_then(|it| draft.load_at(&it.paths, &NONE.into()));
    let meeting_the_veto = veto
        .as_ref()
        .zip(without_veto)
        .and_then(|(veto, rules)| SteadyRing::of(&rules, &veto.covered));

    // Thieves who never meet the veto would show that it does nothing.
    let switches_veto = veto.is_none() || meeting_the_veto.is_some();
    let Some(ring) = meeting_the_veto.or_else(|| SteadyRing::of(scenario, &[])) else {
        add_attack(draft, scenario)?;
        return vary_stated(draft);
    };
    draft.set(&attack_edits(draft, ring.plan.inline()))?;

    let SteadyRing { varied, helpers, n_unopposed, .. } = ring;
    let mut counts =
        [0, 1, 2, n_unopposed, varied.size / 2, varied.size].map(|n| n.min(varied.size));
    counts.sort_unstable();
    draft.try_lever(std::slice::from_ref(&varied.path), &counts.map(|n| amount(n.into())));

    draft.question = question(&varied.name, varied.is_one_person);
    if !helpers.is_empty() {
        draft.names.push((varied.path, format!("dishonest members of the {}", varied.name)));
        let mut names = Vec::new();
        for helper in &helpers {
            if helper.is_one_person {
                names.push(format!("the {}", helper.name));
            } else {
                names.push(format!("{} of the {}", count(helper.size), helper.name));
            }
        }
        draft.question += &format!(" together with {}", list(&names));
    }
    if switches_veto {
        vary_veto(draft);
    }
    draft.question.push('?');
    Ok(())
}

/// Returns the edits that add an attack, written as TOML, and say when it counts as a capture.
fn attack_edits(draft: &Draft, adversary: String) -> Vec<Edit> {
    let mut edits = vec![("adversary".to_owned(), adversary)];
    if draft.present_value("captured.drained_above").is_none() {
        edits.push(("captured.drained_above".to_owned(), toml_string("10%")));
    }
    edits
}

/// Adds an attack in which a member of the first deciding body overcharges. If its members may not
/// ask for money, a later stage's body takes its place, or else the usual applicants.
fn add_attack(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    let steps = money_steps(scenario);

    for kind in money_kinds(scenario).into_iter().filter(|kind| kind.pays_out) {
        let deciders = steps.iter().filter(|it| it.kind.name == kind.name).map(|it| it.body);
        let applicants = &scenario.bodies[paying_streams(scenario, kind)[0].body.idx()];

        for body in deciders.chain([applicants]) {
            let edits = attack_edits(draft, overcharging(scenario, kind, body));
            if draft.load_with(&edits).is_ok_and(|attacked| may_insiders_ask(&attacked)) {
                return draft.set(&edits);
            }
        }
    }
    Ok(())
}

/// Writes an attack by one member of a cell, or of another body, whichever groups sit there.
fn overcharging(scenario: &Scenario, kind: &Kind, body: &Body) -> String {
    let is_cell = scenario.cells.iter().any(|cell| cell.name == body.name);
    let key = if is_cell { "group" } else { "office" };

    let [kind, body] = [&kind.name, &body.name].map(|name| toml_string(name));
    format!(
        "{{ kind = {kind}, insiders = {{ {key} = {body}, seats = 1 }}, plan = {OVERCHARGING} }}"
    )
}

fn may_insiders_ask(scenario: &Scenario) -> bool {
    let mut attacks = scenario.sources.iter().filter(|source| source.is_attack());
    attacks.any(|source| scenario.kinds[source.kind.idx()].admission.is_open_to(source.body))
}

/// Varies the number of insiders in the attack that the scenario has.
pub(super) fn vary_stated(draft: &mut Draft) -> Result<(), Problems> {
    let scenario = &draft.scenario.clone();
    let attack = scenario.organisation.adversary.as_ref().zip(scenario.insider_pool());
    let Some((adversary, (who, n_members))) = attack else {
        return Err(draft.refusal(
            "expected an attack for `--vary capture`, or members who could overcharge, found neither",
            "state one under `[adversary]`; `folkmoot rules adversary` lists its keys",
        ));
    };

    let (_, steps) = attacked_steps(scenario, adversary);
    let counts = counts_of_thieves(scenario, adversary, &steps, n_members);
    draft.try_lever(&["adversary.insiders.seats".to_owned()], &counts);
    draft.question = question(&who, n_members == 1);

    vary_veto(draft);
    draft.question.push('?');
    Ok(())
}

/// Begins the sweep's question, about the thieves of a group or body.
fn question(who: &str, is_one_person: bool) -> String {
    if is_one_person {
        format!("How much does a dishonest {who} take")
    } else {
        format!("How much do thieves among the {who} take")
    }
}

/// Returns the kind under which the thieves ask, and its steps. Only those can stop the attack.
fn attacked_steps<'s>(
    scenario: &'s Scenario,
    adversary: &Adversary,
) -> (&'s Kind, Vec<MoneyStep<'s>>) {
    let kind = &scenario.kinds[scenario.sources[adversary.source.idx()].kind.idx()];
    let mut steps = money_steps(scenario);
    steps.retain(|step| step.kind.name == kind.name);
    (kind, steps)
}

/// Runs the attack with and without a veto, and says so in the question.
fn vary_veto(draft: &mut Draft) {
    let scenario = &draft.scenario.clone();
    let adversary = scenario.organisation.adversary.as_ref().expect("the draft has an attack");
    let (kind, steps) = attacked_steps(scenario, adversary);

    if let Some(veto) =
        Veto::among(scenario, steps).or_else(|| Veto::add(draft, scenario, &[kind]).ok())
        && veto.try_switch(draft, [UNCHANGED, NONE], veto.name_with_terms())
    {
        draft.question += &if veto.is_added {
            format!(", with and without a veto for {}", veto.holders)
        } else {
            ", with and without the veto".to_owned()
        };
        if let Some(threshold) = veto.threshold {
            try_requests_up_to(draft, threshold);
        }
    }
}

/// Returns the numbers of thieves to try: none, a few, a majority, and as many as can approve a
/// step of their own body, at the lowest turnout and against all others.
fn counts_of_thieves(
    scenario: &Scenario,
    adversary: &Adversary,
    steps: &[MoneyStep],
    n_members: u32,
) -> Vec<Value> {
    let (group, n_stated) = adversary.insiders;
    let start = Simulation::new(scenario, 0);

    let mut counts = vec![0, 1, 2, n_members / 2 + 1];
    for step in steps.iter().filter(|step| step.body.groups.contains(&group)) {
        let [to_approve, at_lowest_turnout, ..] =
            counts_of_step(start.world(), step.source, step.id);
        counts.extend(to_approve.into_iter().chain(at_lowest_turnout));
    }

    let usual = counts.into_iter().map(f64::from).collect::<Vec<_>>();
    let most = usual.iter().copied().fold(0.0, f64::max).min(n_members.into());
    surrounding(&usual, n_stated.into(), Unit::Whole, most).into_iter().map(amount).collect()
}

/// Lets the thieves also keep their requests within a veto's threshold, so that the sweep has
/// thefts on either side of it.
fn try_requests_up_to(draft: &mut Draft, threshold: f64) {
    let Some(Value::Array(plan)) = draft.present_value("adversary.plan") else { return };
    if let Some(at) = plan.iter().position(|tactic| tactic.get("self_deal").is_some()) {
        let path = format!("adversary.plan.{at}.self_deal.sum");
        let present = draft.present_value(&path).and_then(|it| number(&shown(&it)));
        if present.is_none_or(|sum| sum > threshold) {
            draft.try_lever(&[path], &[Value::from(threshold.floor() as i64)]);
        }
    }
}
