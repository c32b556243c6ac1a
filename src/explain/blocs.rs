//! Blocs and their tactics in words.

use folkmoot_base::format::list;
use folkmoot_base::text::counted;
use folkmoot_engine::scenario::{Bias, Bloc, Scenario};

/// The most groups that a phrase names; more are counted instead.
const MAX_NAMED_GROUPS: usize = 4;

/// Names some groups, given by their places: `the physics and chemistry teams`.
pub fn describe_groups(scenario: &Scenario, groups: &[usize]) -> String {
    let names: Vec<_> = groups.iter().map(|group| scenario.people(*group)).collect();
    let is_cell = |group: &usize| scenario.cells.iter().any(|cell| cell.group.idx() == *group);
    let (cells, others): (Vec<usize>, Vec<usize>) = groups.iter().partition(|it| is_cell(it));
    let teams: Option<Vec<String>> =
        names.iter().map(|name| Some(name.strip_suffix(" team")?.to_owned())).collect();
    let the = |group: &usize| format!("the {}", scenario.people(*group));
    match teams {
        _ if groups.len() > 2 && groups.len() == scenario.groups.len() => "all groups".to_owned(),
        _ if cells.len() > 2
            && cells.len() == scenario.cells.len()
            && others.len() < MAX_NAMED_GROUPS =>
        {
            list(&others.iter().map(the).chain(["all teams".to_owned()]).collect::<Vec<_>>())
        }
        _ if groups.len() > MAX_NAMED_GROUPS => {
            format!("the {} and {}", names[0], counted(groups.len() as u32 - 1, "other group"))
        }
        Some(teams) if teams.len() > 1 => format!("the {} teams", list(&teams)),
        _ => list(&groups.iter().map(the).collect::<Vec<_>>()),
    }
}

/// Describes the tactic of a bloc of `n_groups` groups: `opposing all other requests`.
pub fn describe_tactic(n_groups: usize, favours: Bias, demands: Bias, boycotts: bool) -> String {
    let stand = |bias: f64, whose: &str| match bias {
        _ if Bias(bias).is_all() => Some(format!("backing all {whose} requests")),
        _ if Bias(-bias).is_all() => Some(format!("opposing all {whose} requests")),
        _ if bias > 0.0 => Some(format!("being more lenient with {whose} requests")),
        _ if bias < 0.0 => Some(format!("being stricter with {whose} requests")),
        _ => None,
    };
    let absence = boycotts.then(|| "staying away instead of voting no".to_owned());
    let parts = if favours == Bias(-demands.0) && favours.0.abs() < Bias::ALL.0 {
        [stand(favours.0, "all"), None, absence]
    } else {
        [stand(favours.0, "their own"), stand(-demands.0, "other"), absence]
    };
    match parts.into_iter().flatten().collect::<Vec<_>>() {
        parts if !parts.is_empty() => list(&parts),
        _ if n_groups > 1 => "trading votes".to_owned(),
        _ => "following one line".to_owned(),
    }
}

/// Returns a clause on each bloc of a scenario.
pub fn describe_blocs(scenario: &Scenario) -> Vec<String> {
    let sentence = |Bloc { groups, favours, demands, boycotts, .. }: &Bloc| {
        let who = describe_groups(scenario, &groups.iter().map(|it| it.idx()).collect::<Vec<_>>());
        let how = describe_tactic(groups.len(), *favours, *demands, *boycotts);
        format!("the members of {who} act as a bloc, {how}")
    };
    scenario.organisation.blocs.iter().map(sentence).collect()
}
