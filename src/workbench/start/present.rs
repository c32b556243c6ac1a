//! Reads the answers of the start page from the present rules, which may have been corrected since.

use super::Answers;
use super::questions::MAX_ROWS;
use super::template::ROUTE;
use crate::edit::Tree;
use crate::editor::median_of_lists;
use crate::roles::title_of;
use crate::session::Side;
use folkmoot_base::format::{distinct, trimmed};
use folkmoot_engine::scenario::{Source, number};

const DAYS_PER_YEAR: f64 = 365.0;
const MONTHS_PER_YEAR: f64 = 12.0;

impl Answers {
    /// Returns the answers that describe a rule set. An answer is blank if the form cannot say what
    /// the rules do. Each row of a funder or a team also has its key, in a field that is not shown.
    pub(crate) fn of_rules(side: &Side) -> Answers {
        let Side { scenario, authored, .. } = side;
        let mut answers = Answers::first();
        answers.0.retain(|id, _| !id.starts_with("funder_") && !id.starts_with("team_"));

        answers.set("currency", scenario.currency.trim());
        answers.set("years", trimmed(scenario.clock.days(scenario.horizon) / DAYS_PER_YEAR, 2));
        answers.set("title", title_of(scenario).unwrap_or_default());
        answers.set("committee", scenario.called("core"));
        answers.set("core", amount_at(authored, "people.core.count").unwrap_or_default());
        answers
            .set("meets", whole_days_at(authored, "bodies.core.meets.every").unwrap_or_default());
        answers.set("exit", exit(&side.resolved));

        answers.read_funders(side);
        answers.read_teams(side);
        answers.read_route(authored.at(ROUTE).unwrap_or(&Tree::List(Vec::new())));
        answers
    }

    /// Lists the groups whose members all pledge one sum.
    fn read_funders(&mut self, Side { scenario, authored, .. }: &Side) {
        let mut ways_to_pay = Vec::new();
        for (key, group) in authored.entries_at("people") {
            let pledge = number_at(group, "pledge").filter(|sum| *sum > 0.0);
            let (Some(pledge), Some(count)) = (pledge, number_at(group, "count")) else { continue };

            ways_to_pay.push(way_to_pay(group));
            let n = ways_to_pay.len();
            self.set(&format!("funder_key_{n}"), key);
            self.set(&format!("funder_name_{n}"), scenario.called(key));
            self.set(&format!("funder_count_{n}"), count);
            self.set(&format!("funder_amount_{n}"), trimmed(pledge, 2));
            if n == MAX_ROWS {
                break;
            }
        }
        self.set("pays", if let [only] = distinct(ways_to_pay)[..] { only } else { "" });
    }

    /// Lists the teams. Without any, the example's requests stay, for a team that is added.
    fn read_teams(&mut self, Side { scenario, authored, .. }: &Side) {
        let once_a_month = number("1 per month").expect("it is a rate");
        let teams = authored.entries_at("cells");

        let mut n_requests = 0.0;
        let mut costs = Vec::new();
        for ((key, team), n) in teams.iter().zip(1..=MAX_ROWS) {
            let requests = number_at(team, "work.arrivals").unwrap_or(0.0) / once_a_month;
            self.set(&format!("team_key_{n}"), key);
            self.set(&format!("team_name_{n}"), scenario.called(key));
            self.set(&format!("team_requests_{n}"), requests);
            n_requests += requests;
            costs.extend(number_at(team, "work.size.lognormal.median"));
        }

        let listed = || scenario.sources.iter().filter(|source| is_listed_work(source));
        if let Some(median) = median_of_lists(listed()) {
            n_requests = listed().map(|source| source.per_year() / MONTHS_PER_YEAR).sum();
            costs = vec![median];
        }
        if n_requests > 0.0 {
            self.set("requests", trimmed(n_requests, 1));
        }
        if !costs.is_empty() {
            self.set("cost", trimmed(costs.iter().sum::<f64>() / costs.len() as f64, 2));
        }
    }

    fn read_route(&mut self, route: &Tree) {
        let has = |path: &str| route.at(path).is_some();
        let choice = |paths: &[(&str, &'static str)]| {
            paths.iter().find(|(path, _)| has(path)).map_or("", |(_, choice)| *choice)
        };
        self.set("rule", choice(&[("core.consent", "0"), ("core.vote", "1")]));
        let say = [("large.optimistic", "0"), ("large.vote.period", "2"), ("large.vote", "1")];
        self.set("say", if has("large") { choice(&say) } else { "3" });

        // Without a step for large requests, the form offers a limit for one.
        let small = number_at(route, "small.when.cost_at_most");
        let offered =
            if has("large") { 0.0 } else { self.number("large", 0.0..=f64::MAX).unwrap_or(0.0) };
        let large = number_at(route, "large.when.cost_above").unwrap_or(offered);
        self.set("small", small.map(|sum| trimmed(sum, 2)).unwrap_or_default());
        self.set("large", trimmed(large.max(small.unwrap_or(0.0)), 2));
    }
}

/// Returns whether a stream is the work of a team, and comes from the user's table.
pub(super) fn is_listed_work(source: &Source) -> bool {
    source.cell().is_some() && source.list().is_some()
}

fn number_at(tree: &Tree, path: &str) -> Option<f64> {
    number(tree.at(path)?.plain())
}

fn amount_at(tree: &Tree, path: &str) -> Option<String> {
    number_at(tree, path).map(|amount| trimmed(amount, 2))
}

fn whole_days_at(tree: &Tree, path: &str) -> Option<String> {
    number_at(tree, path).map(|days| trimmed(days, 0))
}

fn way_to_pay(group: &Tree) -> &'static str {
    match group.text_at("tranches.every") {
        None => "0",
        Some("1 year") => "1",
        Some("1 month") => "2",
        Some(_) => "",
    }
}

fn exit(resolved: &Tree) -> &'static str {
    let notice = whole_days_at(resolved, "exit.notice.length");
    match (resolved.text_at("exit.takes"), notice.as_deref()) {
        (None | Some("nothing"), _) => "2",
        (Some("own_uncommitted"), Some("30")) => "0",
        (Some("own_uncommitted"), Some("0")) => "1",
        _ => "",
    }
}
