//! The sentences of each decision rule, in a file of the rule's name.
//!
//! A rule's verdict is in `folkmoot_base::rules`, and needs none of these words. Call [`describe`]
//! for the words of a stage's rule. A rule in `mechanisms!` that lacks them does not compile.

mod choice;
mod consent;
mod conviction;
mod council;
mod dispute;
mod executive;
mod hat;
mod jury;
mod optimistic;
mod round;
mod timelock;
mod vote;

use folkmoot_base::rules::{Ending, Mechanism};
use folkmoot_base::text::{Prose, is_plural};
use folkmoot_base::units::{Money, Ticks, Weight};

/// The phrases with which a rule announces that its stage opens. They depend on the organisation
/// and the day.
pub struct Opening<'w> {
    /// Who decides.
    pub body: &'w str,
    /// ` at a meeting`, or nothing.
    pub place: &'w str,
    /// ` until day 9`, where the rule has a clock.
    pub until: &'w str,
    /// The day on which the proposal's round is decided.
    pub ends: &'w str,
}

/// The phrases and formatters with which a rule describes itself in a constitution.
pub struct Article<'w> {
    /// The proposals that the stage decides, as the subject of a sentence: `a proposal above
    /// €2 000`.
    pub what: &'w str,
    /// Who decides: `the six stakeholders`.
    pub who: &'w str,
    /// ` at a weekly meeting`, or nothing.
    pub meeting: &'w str,
    /// ` on everything`, where the stage has no limits.
    pub on: &'w str,
    /// Whether each team decides on its own.
    pub is_own_cell: bool,
    /// Whether a block in this stage is final. If not, the text goes on to describe what follows.
    pub is_final: bool,
    /// Seats that decide.
    pub seats: u32,
    /// How the votes are weighted, after a comma; empty if all weigh the same.
    pub weights: &'w str,
    /// Names some of those who decide: `two of the board`.
    pub some: &'w dyn Fn(u32) -> String,
    /// Formats a length of time: `3 days`.
    pub time: &'w dyn Fn(Ticks) -> String,
    /// Formats an amount: `€2 000`.
    pub money: &'w dyn Fn(Money) -> String,
    /// Formats a voting weight: `400 votes`.
    pub votes: &'w dyn Fn(Weight) -> String,
}

impl Article<'_> {
    /// Returns the form of a verb that agrees with those who decide.
    pub(crate) fn verb<'v>(&self, plural: &'v str, singular: &'v str) -> &'v str {
        if is_plural(self.who) && !self.is_own_cell { plural } else { singular }
    }
}

/// Returns the sentences of `text` that the second text does not contain.
pub(crate) fn without(mut text: Prose, described: &Prose) -> Prose {
    text.0.retain(|sentence| !described.0.contains(sentence));
    text
}

/// The ways in which a decision rule is put into words.
pub trait Describe {
    /// Returns the announcement that the stage opens: `stakeholders may object until day 9`.
    fn announced(&self, opening: &Opening) -> String;

    /// Summarises the rule in a clause, for somebody who votes on the constitution: `the six
    /// stakeholders have 3 days to object`.
    fn article(&self, article: &Article) -> String;

    /// Says who decides and how, as reports state the rule: `two of the board must sign`. The
    /// sentence lacks its capital and its full stop, so that "then" can precede it.
    fn sentence(&self, article: &Article) -> String;

    /// Returns the provisions that the [sentence](Describe::sentence) leaves out. A comparison
    /// shows those that differ.
    fn details(&self, article: &Article) -> Prose {
        self.provisions(article)
    }

    /// Returns the [article](Describe::article) in full sentences, for those who adopt it: where a
    /// request goes, when it passes, and when it lapses.
    ///
    /// Every setting shows, but for those that are described alike for all rules:
    /// the weighting, the grounds and tests of an objection, the bond and the judges.
    fn provisions(&self, article: &Article) -> Prose;

    /// Returns the condition for a block, as a clause to follow the article: `if two do`. Returns
    /// `None` if the article states it.
    fn blocked_if(&self, _article: &Article) -> Option<String> {
        None
    }

    /// Returns the phrases for a pass, a block and a lapse, such as `it is approved`.
    fn outcomes(&self) -> [&'static str; 3];

    /// Returns the phrase for one ending of the stage.
    fn outcome(&self, ending: Ending) -> &'static str {
        self.outcomes()[ending as usize]
    }

    /// Returns a clause on why a proposal lapses under this rule.
    fn lapses_as(&self) -> &'static str {
        "nobody decides in time"
    }

    /// Returns notes on what the rule's voting game leaves out.
    fn remarks(&self) -> Vec<&'static str> {
        Vec::new()
    }
}

macro_rules! dispatch {
    ($($(#[$doc:meta])* $key:ident: $rule:ident,)*) => {
        /// Returns the words of a stage's rule.
        pub fn describe(mechanism: &Mechanism) -> &dyn Describe {
            match mechanism {
                $(Mechanism::$rule(rule) => rule,)*
            }
        }
    };
}

folkmoot_base::mechanisms!(dispatch);
