//! Describes the model as a scenario configures it, in Markdown and in the order of the ODD
//! protocol.
//!
//! Most texts come from the engine's `description` module. Each is also the documentation of the
//! module that implements it, so text and code must change together.
//!
//! # Source
//! Grimm and others, "The ODD Protocol for Describing Agent-Based and Other Simulation Models: A
//! Second Update", JASSS 23(2) 7 (2020).

mod tables;

use crate::attack_plan::{describe_insiders, plan_in_words};
use crate::constitution::{Roll, TextRenderer, render_markdown};
use crate::markdown::{code_span, literal};
use crate::words::{length, list};
use folkmoot_base::rules::Asks;
use folkmoot_base::rules::route::Judge;
use folkmoot_base::units::Ticks;
use folkmoot_engine::scenario::{Body, Convening, Effect, Scenario, SourcedValue};
use folkmoot_engine::{description, metrics};

/// Returns the description of a scenario's model, with all seven elements of the ODD protocol.
/// Submodels that the scenario does not use are only named. The text is meant to be published, so
/// it gives only the number of the members in a table.
///
/// * `stipulations`: its values, from [`Scenario::stipulations`].
pub fn describe(scenario: &Scenario, stipulations: &[SourcedValue]) -> String {
    let drawn =
        if scenario.people_fixed { "once for all replicates" } else { "anew in each replicate" };
    let input = "The model uses no input data to represent processes that vary in time.\n";
    let (first_step, newcomers) = if scenario.evolves() {
        (
            "\nAt the very start of the first phase, changes expire and begin, members join and leave by\nturnover, and motions for \
             changes are brought.\n",
            "Newcomers are described under Membership.",
        )
    } else {
        ("", "Nobody joins later.")
    };

    let start = description::INITIALISATION.trim_end();
    let elements = [
        (
            "Purpose and patterns",
            format!(
                "The question: *{}*\n\n{}",
                literal(&scenario.question),
                include_str!("purpose.md")
            ),
        ),
        (
            "Entities, state variables and scales",
            format!("{}\n{}", description::ENTITIES, scales_section(scenario)),
        ),
        ("Process overview and scheduling", format!("{}{first_step}", description::SCHEDULE)),
        (
            "Design concepts",
            format!("{}\n{}", description::CONCEPTS, observation_section(scenario)),
        ),
        (
            "Initialisation",
            format!(
                "{start} {newcomers}\n\nPeople are drawn {drawn}. All values are listed in appendix A.\n"
            ),
        ),
        ("Input data", input.to_owned()),
        ("Submodels", submodels_section(scenario)),
    ];

    let mut text = format!(
        "# {}: description of the model\n\nThe description follows the ODD protocol (Overview, Design concepts, Details; Grimm et al. 2006,\n\
         2020). The model is Folkmoot {}, as the scenario {} configures it.\n",
        literal(if scenario.title.is_empty() { &scenario.name } else { &scenario.title }),
        env!("CARGO_PKG_VERSION"),
        code_span(&scenario.name)
    );
    text.extend(
        (1..).zip(elements).map(|(n, (heading, body))| format!("\n## {n}. {heading}\n\n{body}")),
    );

    let outputs = metrics::all().map(|metric| (metric.id, metric.definition));
    let outputs = outputs.chain(metrics::families().map(|metric| (metric.id, metric.definition)));
    let of_change = metrics::optional().map(|metric| (metric.id, metric.definition));
    let of_change =
        of_change.chain(metrics::optional_families().map(|metric| (metric.id, metric.definition)));
    let outputs = outputs.chain(of_change.filter(|_| scenario.evolves()));
    let outputs = tables::table(
        &["metric", "definition"],
        outputs.map(|(id, said)| vec![format!("`{id}`"), said.to_owned()]),
    );

    let parameters = tables::parameters(stipulations);
    let references = include_str!("references.md");
    format!(
        "{text}\n## Appendix A. Parameters\n\n{parameters}\n## Appendix B. Outputs\n\n{outputs}\n## References\n\n{references}"
    )
}

fn scales_section(scenario: &Scenario) -> String {
    let [tick, horizon] = [Ticks(1), scenario.horizon].map(|ticks| length(scenario.clock, ticks));
    let groups = scenario.groups.iter().enumerate().map(|(idx, group)| {
        let seats =
            scenario.bodies.iter().filter(|body| body.groups.iter().any(|id| id.idx() == idx));
        let seats: Vec<String> = seats.map(|body| literal(&body.name)).collect();
        let count =
            format!("{}{}", group.count, if group.membership.later { ", later" } else { "" });
        vec![
            literal(&group.name),
            count,
            if seats.is_empty() { "none".to_owned() } else { list(&seats) },
        ]
    });
    let groups = tables::table(&["group", "parties", "bodies"], groups);
    format!(
        "A tick is {tick}, a run {horizon}. The space of issues has the dimension {}.\n\n{groups}",
        scenario.space.axes
    )
}

fn observation_section(scenario: &Scenario) -> String {
    let [every, warm_up] =
        [scenario.report_every, scenario.warm_up].map(|ticks| length(scenario.clock, ticks));
    let warm_up = if scenario.warm_up == Ticks(0) {
        "no warm-up".to_owned()
    } else {
        format!("a warm-up of {warm_up}")
    };
    format!(
        "**Observation.** The metrics of appendix B are read from events and state, with knowledge of the\ntruth and without effect on \
         the run: once a run, and some every {every}, with {warm_up}.\nThe number of replicates is {}, the seed {}.\n",
        scenario.replicates, scenario.seed
    )
}

/// Renders the articles of the rules without their title, under headings of the fourth level.
fn articles(scenario: &Scenario) -> String {
    let chapters = TextRenderer { scenario }.chapters(Roll::Counted);
    let nested = render_markdown(scenario, &chapters).replace("\n## ", "\n#### ");
    nested.split_once("\n\n").map_or("", |(_title, articles)| articles).to_owned()
}

fn submodels_section(scenario: &Scenario) -> String {
    let Scenario { bodies, organisation, .. } = scenario;
    let versions = || scenario.all_versions().map(|(.., rules)| rules);
    let kinds = || versions().flat_map(|rules| &rules.kinds);
    let stages = || kinds().flat_map(|kind| &kind.route);

    let rules = articles(scenario);
    let routes = format!("{}\n{}\n{rules}", description::ROUTES, tables::mechanisms(scenario));
    let plan = describe_insiders(scenario).zip(plan_in_words(scenario)).map(|(who, (_, moves))| {
        let moves: String =
            moves.iter().map(|step| format!("- {}\n", literal(&format!("It {step}.")))).collect();
        format!("{}\nHere the adversary is {}.\n\n{moves}", description::ADVERSARY, literal(&who))
    });

    let all = [
        ("Requests", description::PROPOSALS, true),
        ("Accommodation", description::ACCOMMODATION, true),
        ("Aims", description::AIMS, scenario.declares_aims()),
        ("Vigilance", description::VIGILANCE, true),
        ("Attention", description::ATTENTION, true),
        (
            "Salience and rally",
            description::PARTICIPATION,
            organisation.participation != Default::default(),
        ),
        (
            "Meetings",
            description::MEETINGS,
            versions().flat_map(|rules| &rules.bodies).any(|body| body.meets.is_some()),
        ),
        (
            "Convening meetings",
            description::CONVENING,
            versions().flat_map(|rules| &rules.bodies).any(has_convening_rules),
        ),
        ("Submission windows", description::WINDOWS, kinds().any(|kind| kind.windows.is_some())),
        ("Judgement and voice", description::JUDGEMENT, true),
        (
            "Discussion",
            description::DISCUSSION,
            stages().any(|stage| stage.at_meeting)
                || bodies.iter().any(|body| body.forum)
                || organisation.vigilance.diffusion.0 > 0.0,
        ),
        ("Hearings", description::HEARINGS, stages().any(|stage| stage.judge != Judge::Nobody)),
        (
            "Choices",
            description::CHOICES,
            stages().any(|stage| matches!(stage.mechanism.asks(), Asks::Choice(_))),
        ),
        ("Elections", description::ELECTIONS, bodies.iter().any(|body| body.elected.is_some())),
        ("Blocs", description::BLOCS, !organisation.blocs.is_empty()),
        ("Rules of decision", &routes, true),
        (
            "Inactive members",
            description::INACTIVITY,
            bodies.iter().any(|body| body.eligibility.inactive.is_some()),
        ),
        ("Money", description::MONEY, true),
        ("Dues", description::DUES, scenario.has_dues()),
        ("Work", description::WORK, !scenario.cells.is_empty()),
        ("Drift", description::DRIFT, true),
        ("Satisfaction and exit", description::SATISFACTION, true),
        ("Leverage of funders", description::LEVERAGE, versions().any(Scenario::has_deference)),
        ("Protest", description::PROTEST, organisation.protest.is_some()),
        ("Reputation", description::REPUTATION, organisation.reputation.is_some()),
        (
            "Sanctions",
            description::SANCTIONS,
            versions().any(|rules| rules.organisation.sanctions.is_some())
                || bodies.iter().any(|body| body.removal.is_some()),
        ),
        (
            "Audits and instalments",
            description::AUDITS,
            versions().any(|rules| rules.organisation.audit.is_some())
                || kinds().any(|kind| kind.instalments.is_some()),
        ),
        ("Changes of the rules", description::CHANGES, !scenario.changes.is_empty()),
        (
            "Membership",
            description::MEMBERSHIP,
            scenario.evolves() || scenario.groups.iter().any(|group| group.lends.is_some()),
        ),
        (
            "Training",
            description::TRAINING,
            scenario
                .changes
                .iter()
                .flat_map(|it| &it.effects)
                .any(|it| matches!(it, Effect::Trains(_))),
        ),
        (
            "Split identities",
            description::IDENTITY,
            bodies.iter().any(|body| body.identity.is_some()),
        ),
        ("The adversary", plan.as_deref().unwrap_or_default(), plan.is_some()),
    ];

    numbered_submodels(scenario, &all)
}

/// Renders the submodels in use as numbered sections, and names the others. `all` gives each
/// submodel's name, its text and whether it is in use.
fn numbered_submodels(scenario: &Scenario, all: &[(&str, &str, bool)]) -> String {
    let mut text = format!("{}\n", description::SYMBOLS);
    // That nothing changes is said under Initialisation.
    let is_listed =
        |name: &str| scenario.evolves() || !["Changes of the rules", "Membership"].contains(&name);
    let idle = all.iter().filter(|(name, _, is_used)| !is_used && is_listed(name));
    let idle: Vec<String> = idle.map(|(name, ..)| name.to_lowercase()).collect();
    text.extend((!idle.is_empty()).then(|| format!("Not in use here: {}.\n", list(&idle))));
    let used = all.iter().filter(|(.., is_used)| *is_used);
    text.extend(
        (1..).zip(used).map(|(n, (name, body, _))| format!("\n### 7.{n} {name}\n\n{body}")),
    );
    text
}

fn has_convening_rules(body: &Body) -> bool {
    body.meets.as_ref().is_some_and(|meets| meets.convening != Convening::default())
}
