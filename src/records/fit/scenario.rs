//! Writes a fit as a scenario, with each value marked fitted or assumed. The simulations that
//! choose and score a fit read the same text.

use super::electorate::Electorate;
use super::members::Unnamed;
use super::support::Support;
use folkmoot_base::csv_writer::csv;
use folkmoot_base::format::plain;
use folkmoot_base::math;
use folkmoot_base::rules::Vote;
use folkmoot_base::rules::quorum::{Quorum, Rounding};
use folkmoot_scenario_file::table::may_label_derived_row;
use serde::Serialize;

/// The knowledge that voters are assumed to have; support is reproduced at any value.
const CONTEXT: f64 = 0.8;

/// A parameter of the written scenario, marked as fitted to the record or as assumed.
#[derive(Clone, Copy)]
pub(crate) enum Value {
    Fitted(f64),
    Assumed(f64),
}

impl Value {
    pub(crate) fn or_assumed(fitted: Option<f64>, otherwise: f64) -> Value {
        fitted.map_or(Value::Assumed(otherwise), Value::Fitted)
    }

    pub(crate) fn number(self) -> f64 {
        let (Value::Fitted(number) | Value::Assumed(number)) = self;
        number
    }

    fn mark(self, fitted: &str) -> String {
        if let Value::Fitted(_) = self {
            format!("fitted: {fitted}")
        } else {
            "assumed: the record does not show it".to_owned()
        }
    }
}

/// A kind of decision.
pub(crate) struct Kind {
    pub name: String,
    /// Its share of the proposals.
    pub share: f64,
    pub vote: Vote,
}

pub(crate) struct Description<'d> {
    /// Comment lines on what was fitted.
    pub basis: String,
    pub electorate: &'d Electorate<'d>,
    /// The key that lists the voters, with its value.
    pub voters: String,
    pub unnamed: Unnamed,
    pub support: Support,
    pub salience: f64,
    /// The scenario's `participation.rally`. It is assumed if the record has no quorum to rally to.
    pub rally: Value,
    pub period_days: Value,
    pub arrivals_per_day: Value,
    pub kinds: Vec<Kind>,
}

fn toml(value: impl Serialize) -> String {
    toml::Value::try_from(value).expect("rules are TOML").to_string()
}

fn line(key: &str, value: impl std::fmt::Display, mark: &str) -> String {
    format!("{:<48}# {mark}\n", format!("{key} = {value}  "))
}

impl Description<'_> {
    pub(crate) fn text(&self) -> String {
        let rally = match self.rally {
            Value::Fitted(_) => "fitted: how far supporters turn out to meet a quorum",
            Value::Assumed(_) => "assumed: the rule in force has no quorum to rally to",
        };
        let sections = [
            self.basis.clone(),
            "#\n# Ballots show support, not merit. Whatever this scenario reports about harm, theft or good proposals blocked rests on\n\
             # assumptions alone. It has no money and no adversary, and every key that it leaves out has its assumed default.\n\n"
                .to_owned(),
            "schema = 1\nquestion = \"How do the past voters decide? Turnout and support are fitted; merit and harm are assumed.\"\n".to_owned(),
            line("horizon", "\"2 years\"", "assumed"),
            self.people(),
            "\n[bodies.members]\nkind = \"community\"\n\n[bodies.forum]\nkind = \"community\"\n\n[participation]\n".to_owned(),
            line("salience", plain(self.salience, 2), "fitted: how much interest varies between proposals"),
            line("rally", plain(self.rally.number(), 2), rally),
            "\n[vigilance]\n".to_owned(),
            line("suspicion", 0, "assumed: any suspicion is part of the fitted support"),
            line("shared_error", 0, "assumed: so is any error that voters share"),
            line("second_look", 0, "assumed: so is what voters learn by asking"),
        ];
        sections.concat() + &self.kinds.iter().map(|kind| self.decisions(kind)).collect::<String>()
    }

    /// The standard deviation of voters' judgements of one proposal, in units of merit.
    fn disagreement() -> f64 {
        math::sqrt(CONTEXT * (1.0 - CONTEXT))
    }

    fn people(&self) -> String {
        let in_merit = |value: f64| plain(value * Self::disagreement(), 4);

        let Electorate { members, unit, holding_unit } = self.electorate;
        let unit = holding_unit.unwrap_or(*unit);
        let in_unit = if (unit - 1.0).abs() < 1e-9 {
            String::new()
        } else {
            format!(", in units of {unit:.0e} recorded votes")
        };
        let tokens = match (
            members.has_register_weights || holding_unit.is_some(),
            members.non_voters.iter().all(|member| member.holding.is_none()),
        ) {
            (true, _) => "their weight in the register",
            (false, true) => "their mean weight",
            (false, false) => "their mean weight, or to the register's if they never voted",
        };

        let voters = [
            "\n[people.voters]\narchetype = \"community_member\"\nseats = [\"members\"]\n"
                .to_owned(),
            format!(
                "{:<48}# fitted: each voter's `keenness` to their turnout, `tokens` to {tokens}{in_unit}\n",
                self.voters.clone() + "  "
            ),
            line(
                "turnout",
                format!("\"{}%\"", plain(100.0 * members.mean_turnout(), 2)),
                "fitted: their mean turnout, which is assumed to hold for any voting period",
            ),
            line("tolerance", in_merit(self.support.band), "fitted: how often voters abstain"),
            line("context", CONTEXT, "assumed"),
            line("trust", in_merit(self.support.mean), "assumed: the mean of `merit`"),
            ["alpha", "rho", "stake"]
                .map(|key| line(key, 0, "assumed: voters judge by merit alone"))
                .concat(),
        ];

        let proposers = [
            "\n[people.proposers]\narchetype = \"community_member\"\nseats = [\"forum\"]\n"
                .to_owned(),
            line(
                "count",
                1,
                "assumed: proposers vote no more often than others, so this one has no vote",
            ),
        ];

        voters.concat() + &self.non_voters() + &proposers.concat()
    }

    fn non_voters(&self) -> String {
        let Unnamed { count, weight, is_count_known, is_weight_known } = self.unnamed;
        if count == 0 {
            return "\n# The record shows no members beyond these, so a share of the electorate is a share of their votes.\n"
                .to_owned();
        }

        let of_count = if is_count_known {
            "fitted: the members beyond the table"
        } else {
            "assumed: the record does not show it, or a run cannot hold them all"
        };
        let of_tokens = if is_weight_known {
            "assumed: equal parts of what the electorate holds beyond the table"
        } else {
            "assumed: what the median voter holds"
        };

        let lines = [
            "\n[people.non_voters]\narchetype = \"community_member\"\nseats = [\"members\"]\n"
                .to_owned(),
            line("count", count, of_count),
            line("tokens", toml(self.electorate.tokens(weight / count as f64)), of_tokens),
            line("alone", true, "assumed"),
            line("attention", 0, "assumed: they never vote"),
        ];
        lines.concat()
    }

    fn decisions(&self, Kind { name, share, vote }: &Kind) -> String {
        let [mean, sd] = [self.support.mean, self.support.spread / CONTEXT]
            .map(|value| plain(value * Self::disagreement(), 4));
        let per_year = plain(self.arrivals_per_day.number() * share * 365.0, 2);
        let rule = "assumed: the rule in force";
        let basis = if self.electorate.holding_unit.is_some() { "per_seat" } else { "tokens" };

        let parts = [
            format!("\n[proposals.{name}]\nbody = \"forum\"\nkind = \"{name}\"\n"),
            line(
                "arrivals",
                format!("\"{per_year} per year\""),
                &self.arrivals_per_day.mark("the mean rate"),
            ),
            line("size", "1_000", "assumed: nothing is paid"),
            line(
                "merit",
                format!("{{ normal = {{ mean = {mean}, sd = {sd} }} }}"),
                "assumed: that merit is what gave the fitted support",
            ),
            line("selective", false, "assumed: every idea is put to the vote"),
            format!(
                "\n[[decisions.{name}.route]]\nvote.body = \"members\"\nvote.weight = \"{basis}\"\n"
            ),
            line(
                "vote.period",
                format!("\"{} days\"", self.period_days.number()),
                &self.period_days.mark("the median length"),
            ),
            if vote.quorum == Quorum::None {
                String::new()
            } else {
                line("vote.quorum", toml(vote.quorum), rule)
            },
            if vote.rounding == Rounding::Exact {
                String::new()
            } else {
                line("vote.rounding", toml(vote.rounding), rule)
            },
            vote.approval
                .map_or_else(String::new, |share| line("vote.approval", toml(share), rule)),
            line("vote.majority", toml(vote.majority), rule),
        ];
        parts.concat()
    }
}

/// Writes the table of voters, and of the register's non-voters. Amounts have six decimals or none,
/// so that no point can be taken for a mark of thousands.
pub(crate) fn voter_table(electorate: &Electorate, keenness: &[f64]) -> Vec<u8> {
    let named = electorate.members.voters.iter().chain(&electorate.members.non_voters);
    let rows =
        named.zip(keenness.iter().chain(std::iter::repeat(&0.0))).map(|(member, keenness)| {
            let tokens = format!("{:.6}", electorate.tokens_of(member).votes());
            [
                name_in_table(&member.name),
                format!("{keenness:.9}"),
                tokens.trim_end_matches(".000000").to_owned(),
            ]
        });
    csv([["name", "keenness", "tokens"].map(str::to_owned)].into_iter().chain(rows))
}

/// Returns a voter's name in a form that a table of members does not take for a sum or a statistic.
fn name_in_table(name: &str) -> String {
    if may_label_derived_row(name) { format!("voter ({name})") } else { name.to_owned() }
}
