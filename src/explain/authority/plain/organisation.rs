//! The topics that belong to no group or body: requests, payments, exit, sanctions and changes.

use super::{Owner, TextRenderer, Topic, without};
use crate::attack_plan::plan_in_words;
use crate::authority::Account;
use crate::words::decisions;
use folkmoot_base::format;
use folkmoot_base::rules::admission::Admission;
use folkmoot_base::rules::exit::Takes;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::{Prose, counted, exact_part};
use folkmoot_base::units::KindId;
use folkmoot_engine::scenario::RequestDates;
use folkmoot_engine::scenario::describe_requests;
use folkmoot_engine::scenario::{Change, Kind, Scenario};

/// A change that can begin during a run.
pub struct LaterChange<'s> {
    /// The change, as the scenario has resolved it.
    pub change: &'s Change,
    /// When the change begins and ends, and what happens apart from its edits.
    pub topic: Topic,
    /// The rules before and after its edits; `None` if the change cannot begin.
    pub versions: Option<[&'s Scenario; 2]>,
}

/// Returns the changes that a rule set declares and has not switched off.
pub fn later_changes(scenario: &Scenario) -> Vec<LaterChange<'_>> {
    let text = TextRenderer { scenario };
    let mut changes = Vec::new();
    for (id, _) in text.declared_changes() {
        let change = &scenario.changes[id.idx()];
        let prose = text
            .beginning_clause(change)
            .and_any(change.effects.iter().map(|effect| text.describe_effect(*effect)))
            .then(text.end_clause(change));
        let owner = Owner::Change(change.name.clone());
        let topic = Topic::new(
            &owner,
            &format!("({})", scenario.called(&change.name)),
            "a later change",
            prose,
        );

        let before = text.prerequisites(change);
        let versions =
            scenario.version_under(before).zip(scenario.version_under(before.with(id, true)));
        let versions = versions.map(|(old, new)| [scenario.version(old), scenario.version(new)]);
        changes.push(LaterChange { change, topic, versions });
    }
    changes
}

impl TextRenderer<'_> {
    pub(super) fn kind_topics(&self) -> Vec<Topic> {
        let mut topics = Vec::new();
        for (at, kind) in self.scenario.kinds.iter().enumerate() {
            let id = KindId::at(at);
            let owner = Owner::Kind(kind.name.clone());
            let name = format!("in {}", decisions(&self.scenario.called(&kind.name)));
            let topic = |aspect, prose| Topic::new(&owner, &name, aspect, prose);

            let wallet = kind.paid_from.map(|body| self.the_body(body));
            let spending = Prose::default()
                .and_any(self.kind_limit_text(kind))
                .and_any(wallet.map(|body| format!("only the wallet of {body} pays for them")))
                .and_if(kind.uses_reserve, "these requests may spend the reserve");
            let mut instalments = topic("payment", self.plain_instalments(kind)).indivisible();
            if kind.instalments.is_some_and(|terms| terms.reviewed_by.is_some()) {
                instalments = instalments.counted();
            }
            // The kind's row states its rights.
            let rights = Prose::default().and_any(self.describe_rights(kind));
            let admission =
                if self.is_plain_right(id) { Prose::default() } else { self.admission_clause(id) };
            topics.extend([
                topic(
                    "making a request",
                    without(without(admission, &self.payment_clause(id)), &rights),
                ),
                topic("spending", spending).counted().or("No limit of their own."),
                instalments.or("No instalments."),
            ]);
        }
        topics
    }

    /// Returns whether a kind is only a right that those who decide on it can use, without any
    /// condition. Its row then says all.
    fn is_plain_right(&self, id: KindId) -> bool {
        let kind = &self.scenario.kinds[id.idx()];
        let deciders = kind.route.iter().filter_map(|stage| match stage.decider {
            Decider::Body(body) => Some(body),
            Decider::OwnCell | Decider::Nobody => None,
        });
        let unconditional = Admission { brought_by: deciders.collect(), ..Admission::default() };

        kind.rights.key().is_some()
            && !kind.moves_money
            && kind.admission == unconditional
            && self.scenario.sources.iter().all(|source| source.kind != id || source.is_notional)
    }

    pub(super) fn kind_limit_text(&self, kind: &Kind) -> Option<String> {
        let name = decisions(&self.scenario.called(&kind.name));
        Some(format!("{name} may spend {}", self.limit_text(kind.limit?)))
    }

    fn plain_instalments(&self, kind: &Kind) -> Prose {
        let Some(terms) = kind.instalments.filter(|terms| terms.count > 1) else {
            return Prose::default();
        };
        let above = terms
            .cost_above
            .map_or_else(String::new, |it| format!(" above {}", self.fmt_money(it)));
        let parts = counted(terms.count, "instalment");
        let review = match terms.reviewed_by {
            Some(body) => format!(
                "a majority of {} can cancel the later instalments of a request{above}",
                self.the_body(body)
            ),
            None => "nobody votes on the later instalments".to_owned(),
        };
        let found = exact_part(terms.checked);
        Prose::of(format!("a request{above} is paid in {parts}, one every {}", terms.every))
            .and(review)
            .and_if(
                terms.checked.num > 0,
                format!("a check before each later one finds {found} of outright thefts"),
            )
    }

    pub(super) fn exit_topic(&self, is_stated: bool) -> Topic {
        let exit = &self.scenario.organisation.exit;
        let prose = if is_stated || exit.takes != Takes::Nothing {
            exit.payment_provisions().then(exit.notice_provisions(&|time| self.fmt_term(time)))
        } else {
            let notice = self.fmt_term(exit.notice.length);
            Prose::of("members who leave get no refund (assumed)")
                .and(format!("a member may leave {notice} after giving notice (assumed)"))
        };

        let mut tranches = self.scenario.groups.iter().filter_map(|group| group.tranches);
        let stops_paying = !exit.tranches_stay_due && tranches.any(|it| it.count > 1);
        let prose = prose.and_if(stops_paying, "a funder may stop paying its pledge at once");
        Topic::new(&Owner::Exit, "", "leaving", prose).counted()
    }

    pub(super) fn general_topics(&self) -> Vec<Topic> {
        let scenario = self.scenario;
        let topic = |aspect, prose| Topic::new(&Owner::Organisation, "", aspect, prose);
        let clauses = [self.treasury_chapter().clauses, self.sanctions_chapter().clauses].concat();

        let mut topics = Vec::new();
        for clause in clauses {
            let (aspect, otherwise) = match clause.subject.as_str() {
                "dues" => ("dues", "No dues."),
                "balance" => ("opening balance", "No opening balance."),
                "income" => ("income", "No such income."),
                "costs" => ("fixed costs", "No fixed costs."),
                "reserve" => ("reserve", "No reserve."),
                "audit" => ("audits", "No audits."),
                "recovery" => ("recovery of thefts", "Nothing is recovered."),
                _ => ("sanctions", "No sanctions."),
            };
            let own = topic(aspect, self.without_times_to_ruling(clause.sentences)).or(otherwise);
            topics.push(match aspect {
                // Dues count towards each group's share of the contributions.
                "dues" => own.counted(),
                "reserve" => own.on_account(Account::Reserve),
                _ => own,
            });
        }

        let reference = self.format_major_units(scenario.value.size_one());
        let reputation = scenario
            .organisation
            .reputation
            .map(|rule| rule.provisions(&reference, &|time| self.fmt_time(time)));
        topics.push(topic("reputation", reputation.unwrap_or_default()));
        topics.push(topic("protest", self.protest_clause().unwrap_or_default()));

        if let Some((who, moves)) = plan_in_words(scenario) {
            let plan = Prose::of(format!("the attack comes from {who}"))
                .and_any(moves.iter().map(|it| format!("the attacker {it}")));
            topics.push(Topic::new(&Owner::Attack, "", "attack", plan).indivisible());
        }
        topics
    }

    pub(super) fn stream_topics(&self) -> Vec<Topic> {
        let scenario = self.scenario;
        let mut topics = Vec::new();
        for source in scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion) {
            let kind = decisions(&scenario.called(&scenario.kinds[source.kind.idx()].name));
            let route = Prose::of(format!("they come from {}", self.the_body(source.body)))
                .and(format!("they take the steps of {kind}"));
            let count = match &source.dates {
                RequestDates::Rate => {
                    let yearly = format::trimmed(source.per_year(), 1);
                    Some(format!("members make {} a year", format::with_noun(yearly, "request")))
                }
                RequestDates::Months(_) => None,
                RequestDates::Listed(list) => Some(format!(
                    "they are your {}",
                    describe_requests(&[list], &scenario.currency)
                )),
            };
            let cost = source.cost.median();
            let workload = Prose::default()
                .and_any(count)
                .and_if(
                    cost > 0.0,
                    format!("a typical one costs {}", self.format_major_units(cost)),
                )
                .and_any(
                    source
                        .refills
                        .map(|it| format!("they refill the wallet of {}", self.the_body(it))),
                );

            let owner = Owner::Stream(source.name.clone());
            let mut topic = Topic::new(
                &owner,
                &format!("({})", scenario.called(&source.name)),
                "requests",
                route,
            )
            .counted();
            topic.sentences.extend(workload.0);
            topics.push(topic);
        }
        topics
    }
}
