//! On the shipped scenarios the search comes within a fifth of the plans in `written.toml`.

use crate::{Duel, duel, lab};
use folkmoot_analysis::stress::{SearchOptions, find_attacks};
use folkmoot_engine::scenario::{AdversaryFile as Plan, Scenario};
use std::collections::BTreeMap;

#[test]
#[ignore = "soak"]
fn written_plans_do_little_better() {
    let mut plans: BTreeMap<String, Plan> = toml::from_str(include_str!("written.toml")).unwrap();
    plans.retain(|name, Plan { insiders, kind, plan, .. }| {
        let scenario = &Scenario::load(format!("../../scenarios/{name}.toml")).unwrap();
        let rival = Plan {
            insiders: insiders.clone(),
            kind: kind.clone(),
            plan: plan.clone(),
            ..Plan::of(&scenario.resolved)
        };
        let answer =
            find_attacks(&mut lab(scenario), scenario, &SearchOptions::short(scenario), &|_| ())
                .expect("every run ends");

        let duel @ Duel { own, rival, lead, .. } = duel(scenario, &answer, &rival, 400);
        println!(
            "{name}: search {:.3}, written {:.3}\n    {}",
            own.mean,
            rival.mean,
            duel.found_in_brief()
        );
        lead.high < -crate::SLACK && own.mean < 0.8 * rival.mean
    });
    assert!(plans.is_empty(), "written plans do better on {:?}", plans.keys());
}
