//! One stage in sentences: its rule and who stands aside, and the details that these leave out.

use super::TextRenderer;
use crate::rule_summary::{OWN_TEAM, with_article};
use crate::rules::{Article, describe};
use crate::words::list;
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::{self, Decider, Stage};
use folkmoot_base::rules::weight::{Basis, Weighting};
use folkmoot_base::text::count;
use folkmoot_base::text::{Prose, is_plural};
use folkmoot_base::units::StageId;
use folkmoot_engine::scenario::Scenario;

/// Says in whole sentences who decides in a stage of the kind of this name, and how.
pub fn describe_step(scenario: &Scenario, kind: &str, stage: &Stage) -> String {
    let mut is_advice = false;
    if let Some(kind) = scenario.kinds.iter().find(|it| it.name == kind)
        && let Some(at) = kind.route.iter().position(|it| it.name == stage.name)
    {
        is_advice = route::only_advises(&kind.route, StageId::at(at));
    }
    TextRenderer { scenario }.plain_step(stage, "", is_advice).text()
}

impl TextRenderer<'_> {
    pub(super) fn who_decides(&self, stage: &Stage) -> String {
        match stage.decider {
            Decider::Body(body) => self.the_body(body),
            Decider::OwnCell | Decider::Nobody => format!("the {OWN_TEAM}"),
        }
    }

    /// Returns the form of a verb that agrees with those who decide in a stage.
    pub(super) fn verb<'v>(&self, stage: &Stage, plural: &'v str, singular: &'v str) -> &'v str {
        self.with_plain_article(stage, &|article| article.verb(plural, singular))
    }

    /// Words a stage after some opening words, such as `then `.
    pub(super) fn plain_step(&self, stage: &Stage, opening: &str, is_advice: bool) -> Prose {
        let optional = if stage.optional.is_some() { "if asked, " } else { "" };
        let urgent = if stage.is_skipped_if_urgent { "unless the request is urgent, " } else { "" };
        let rule = if is_advice {
            let gives = self.verb(stage, "give", "gives");
            format!("{} {gives} advice, which binds nobody", self.who_decides(stage))
        } else {
            self.plain_rule(stage)
        };

        Prose::of(format!("{opening}{optional}{urgent}{rule}"))
            .and_any(self.plain_draw(stage))
            .and_any(self.plain_recusal(stage))
    }

    /// Says that those who decide in a stage are drawn by lot; `None` if they are not.
    fn plain_draw(&self, stage: &Stage) -> Option<String> {
        let Decider::Body(id) = stage.decider else { return None };
        let body = &self.scenario.bodies[id.idx()];
        let n_members = body.members(&self.scenario.groups);
        let n_drawn = body.drawn.filter(|n| *n < n_members)?;
        Some(format!(
            "each time, {} of {} are drawn by lot to decide",
            count(n_drawn),
            count(n_members)
        ))
    }

    /// Returns the provisions of a stage's rule that [`TextRenderer::plain_step`] leaves out.
    pub(super) fn details_of_rule(&self, stage: &Stage, is_advice: bool) -> Prose {
        let rule = &stage.mechanism;
        let mut details = Prose::default()
            .and_if(
                is_advice,
                format!("for the advice to be in favour, {}", self.plain_rule(stage)),
            )
            .then(self.with_plain_article(stage, &|article| describe(rule).details(article)));

        if rule.counts_weight() && rule.asks() != Asks::Nothing {
            // The sentence names a simple basis.
            let weighting = rule.weighting();
            let is_mixed = matches!(weighting.basis, Basis::Mixed(_));
            let basis = if is_mixed { weighting.basis } else { Basis::PerSeat };
            details = details.then(Weighting { basis, ..weighting }.provisions());
        }
        details
    }

    fn plain_rule(&self, stage: &Stage) -> String {
        self.with_plain_article(stage, &|article| describe(&stage.mechanism).sentence(article))
    }

    /// Says who stands aside in a stage; `None` if nobody does.
    fn plain_recusal(&self, stage: &Stage) -> Option<String> {
        let mut recused = Vec::new();
        if stage.recuses_proposer {
            recused.push("whoever asks".to_owned());
        }
        if stage.recuses_beneficiaries {
            recused.push("whoever benefits".to_owned());
        }

        let mut are_several = false;
        for group in &stage.recused_groups {
            let name = self.scenario.people(group.idx());
            are_several |= is_plural(&name);
            recused.push(format!("the {name}"));
        }

        if recused.is_empty() {
            return None;
        }
        let has = if are_several || recused.len() > 1 { "have" } else { "has" };
        Some(format!("{} {has} no say in this step", list(&recused)))
    }

    /// Calls `word` with the phrases that reports use for a stage.
    fn with_plain_article<T>(&self, stage: &Stage, word: &dyn Fn(&Article) -> T) -> T {
        with_article(self.scenario, stage, [&self.who_decides(stage), ""], &|article| {
            word(&Article {
                meeting: if stage.at_meeting { " at a meeting" } else { "" },
                time: &|length| self.fmt_time(length),
                money: &|amount| self.fmt_money(amount),
                ..*article
            })
        })
    }
}
