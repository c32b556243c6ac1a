//! An auditor of runs. It reads a scenario and the events of a run, keeps its own books of seats,
//! terms, commitments and notices, and checks what `explain` promises. It reads the scenario's
//! data, and calls nothing that the engine decides by.

mod blocs;
mod books;
mod calendar;
mod costs;
mod counts;
mod doctored;
mod elections;
mod exclusions;
mod exits;
mod meetings;
mod money;
mod offices;
mod report;
mod reviews;
mod run;
mod samples;
mod stages;

use elections::Guess;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;
use report::Report;
use run::Run;

/// No event says which of several vacant seats a by-election fills. A run keeps its promises if it
/// does with the likeliest seats, or with others in up to three by-elections.
fn audit(scenario: &Scenario, run: &Run) -> Report {
    audit_guessing(scenario, run, &[])
}

/// Returns a report without findings if later guesses give one, and otherwise that of these guesses.
fn audit_guessing(scenario: &Scenario, run: &Run, made: &[Guess]) -> Report {
    let (report, others) = audit_with(scenario, run, made);
    let Some(first) = report.findings.first().filter(|_| made.len() < 3) else { return report };
    let days = made.last().map_or(0, |guess| guess.day() + 1)..=first.tick;
    let later = others.into_iter().filter(|guess| days.contains(&guess.day()));
    let mut reports = later.map(|guess| audit_guessing(scenario, run, &[made, &[guess]].concat()));
    reports.find(|other| other.findings.is_empty()).unwrap_or(report)
}

/// Returns the report, and the other guesses that could have been made.
fn audit_with(scenario: &Scenario, run: &Run, guesses: &[Guess]) -> (Report, Vec<Guess>) {
    let mut books = books::Books::new(scenario);
    let mut stages = stages::Stages::new(scenario);
    let mut elections = elections::Elections::guessing(guesses);
    let mut accounts = money::Accounts::default();
    let mut notices = exits::Notices::default();
    let mut counts = counts::Counts::default();
    let mut exclusions = exclusions::Exclusions::default();
    let mut report = Report::default();
    let mut meetings = meetings::Meetings::default();
    let mut bills = costs::Bills::default();
    let mut reviews = reviews::Reviews::default();
    for (today, day) in (0..).zip(&run.days) {
        report.tick = today;
        books.begin_day(today, day);
        let mut tallies = day.tallies.iter();
        accounts.top_up_wallets(&books);
        for (at, event) in day.events.iter().enumerate() {
            elections.check(&mut books, event, &mut report);
            stages.check(&books, event, &day.events[at + 1..], &mut report);
            if let Event::StageEnded(.., ending) = *event {
                stages.check_tally(
                    &books,
                    tallies.next().expect("every stage has a tally"),
                    ending,
                    &mut report,
                );
            }
            accounts.check(&books, event, &mut report);
            meetings.check(&books, event, &day.events[at + 1..], &mut report);
            bills.check(&books, event, &mut report);
            reviews.check(&books, event, &day.events[at + 1..], &mut report);
            notices.check(&books, event, &day.events[..at], &mut report);
            exclusions.check(&books, event, &mut report);
            blocs::check(&books, event, &day.events[at + 1..], &mut report);
            counts.enter(&books, event, &day.tallies);
            books.enter(event, day);
            if matches!(event, Event::ChangeBegan(_) | Event::ChangeExpired(_)) {
                accounts.top_up_wallets(&books);
            }
        }
        elections.end_day(&books, &mut report);
        exclusions.end_day(&books, &mut report);
        stages.end_day(&books, &mut report);
        notices.end_day(&books, &mut report);
        bills.end_day(&books, &mut report);
    }
    counts.check(&books, &run.metrics, &mut report);
    (report, elections.other_guesses)
}
