//! Eight organisations of different shapes, each with an amendment whose effect is known.

use toml::{Table, Value};

pub struct Shape {
    pub name: &'static str,
    text: &'static str,
    /// The text that the amendment replaces, and its own.
    amendment: [&'static str; 2],
    /// The kind of decision that it is about.
    pub kind: &'static str,
}

/// The title of every amended rule set.
pub const AMENDED: &str = "Amended";

pub const SHAPES: [Shape; 8] = [
    Shape {
        name: "grant_fund",
        text: include_str!("../../../../../scenarios/parts/grant_fund.toml"),
        amendment: [r#"windows = { months = ["April", "October"], lasts = "14 days" }"#, ""],
        kind: "grant",
    },
    Shape {
        name: "housing_cooperative",
        text: include_str!("../../../../../scenarios/parts/housing_cooperative.toml"),
        amendment: [r#"quorum = "40%""#, r#"quorum = "20%""#],
        kind: "improvement",
    },
    Shape {
        name: "pooled_fund",
        text: include_str!("shapes/pooled_fund.toml"),
        amendment: [r#"every = "90 days""#, r#"every = "14 days""#],
        kind: "project",
    },
    Shape {
        name: "charity",
        text: include_str!("shapes/charity.toml"),
        amendment: [r#"every = "182 days""#, r#"every = "30 days""#],
        kind: "project",
    },
    Shape {
        name: "token_community",
        text: include_str!("shapes/token_community.toml"),
        amendment: [r#"delay = "30 days""#, r#"delay = "2 days""#],
        kind: "grant",
    },
    Shape {
        name: "open_source",
        text: include_str!("../../../../../scenarios/library/organisations/apache.toml"),
        amendment: [r#"period = "3 days""#, r#"period = "21 days""#],
        kind: "release",
    },
    Shape {
        name: "flagship",
        text: include_str!("../../../../../scenarios/partnership.toml"),
        amendment: [r#"window     = "72 hours""#, r#"window     = "30 days""#],
        kind: "operational",
    },
    Shape {
        name: "yearly_round",
        text: include_str!("shapes/yearly_round.toml"),
        amendment: [r#"["March"]"#, r#"["March", "June", "September", "December"]"#],
        kind: "grant",
    },
];

impl Shape {
    /// Returns the present rules and the amended ones.
    pub fn rule_sets(&self) -> [Table; 2] {
        let [old, new] = self.amendment;
        assert!(self.text.contains(old), "{} has no `{old}`", self.name);
        let parse = |text: &str| text.parse::<Table>().expect("it is TOML");
        let mut amended = parse(&self.text.replacen(old, new, 1));
        amended.insert("title".into(), Value::from(AMENDED));
        [parse(self.text), amended]
    }

    /// Returns whether the amendment shortens the wait; otherwise it lengthens it.
    pub fn shortens(&self) -> bool {
        !["open_source", "flagship"].contains(&self.name)
    }
}
