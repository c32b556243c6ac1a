//! Names the requests of a row as people do: `requests above €500`, `repair requests`, `budget
//! decisions`.

use super::{asks_for_money, streams};
use crate::words::decisions;
use folkmoot_base::format::{distinct, exact_money};
use folkmoot_base::units::Money;
use folkmoot_engine::control::CostBand;
use folkmoot_engine::scenario::Scenario;

/// The name of the requests of the only kind that asks for money.
const REQUESTS: &str = "requests";

/// What people call the requests of one kind of decision.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RequestNames {
    plural: String,
    currency: String,
}

impl RequestNames {
    /// Names the requests of a kind among those of some rule sets. The kind itself is named only if
    /// another could be meant.
    pub fn of(sets: &[&Scenario], kind: &str) -> RequestNames {
        let mut paying = Vec::new();
        for set in sets {
            for it in &set.kinds {
                // Anybody could ask for money in a kind that pays out, although nobody does.
                let has_no_streams = streams(set, &it.name).next().is_none();
                if asks_for_money(set, &it.name) || it.pays_out && has_no_streams {
                    paying.push(it.name.as_str());
                }
            }
        }

        let name = sets[0].called(kind);
        let plural = match &distinct(paying)[..] {
            [only] if *only == kind => REQUESTS.to_owned(),
            paying if !paying.contains(&kind) && is_phrase(&name) => {
                format!("decisions on \u{2018}{name}\u{2019}")
            }
            paying if !paying.contains(&kind) => decisions(&name),
            _ if name.ends_with(REQUESTS) => name,
            _ if name.ends_with("request") => name + "s",
            // A plural cannot stand before another noun.
            _ if name.ends_with('s') => format!("{REQUESTS} for {name}"),
            _ => format!("{name} {REQUESTS}"),
        };
        RequestNames { plural, currency: sets[0].currency.clone() }
    }

    /// Names the requests whatever they cost.
    pub fn all(&self) -> &str {
        &self.plural
    }

    /// Names the requests in a band of costs: `requests of €500 to €2 000`.
    pub fn in_band(&self, band: CostBand) -> String {
        let has_two_ends = band.above > Some(Money(0)) && band.at_most.is_some();
        let of = if has_two_ends { " of" } else { "" };
        let costs = describe_costs(&self.currency, band);
        format!("{}{of} {costs}", self.plural).trim_end().to_owned()
    }
}

/// Returns whether a name is a phrase that cannot stand before a noun: `Remove from the board`.
fn is_phrase(name: &str) -> bool {
    const LINKS: [&str; 6] = ["a", "an", "the", "from", "to", "for"];
    name.split(' ').any(|word| LINKS.contains(&word)) && !name.to_lowercase().contains("decision")
}

/// Words a band of costs: `up to €500`; empty for all costs.
pub fn describe_band(scenario: &Scenario, band: CostBand) -> String {
    describe_costs(&scenario.currency, band)
}

fn describe_costs(currency: &str, band: CostBand) -> String {
    let money = |amount| exact_money(currency, amount);
    match (band.above, band.at_most) {
        (None | Some(Money(0)), None) => String::new(),
        (None, Some(Money(0))) => "without cost".to_owned(),
        (None | Some(Money(0)), Some(most)) => format!("up to {}", money(most)),
        (Some(above), Some(most)) => format!("{} to {}", money(above), money(most)),
        (Some(above), None) => format!("above {}", money(above)),
    }
}
