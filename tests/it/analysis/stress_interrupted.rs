//! `folkmoot stress` shows each answer when it is known, and keeps it if it is interrupted.

use crate::analysis::stress::place;
use crate::support::{assert_same, code, stdout};
use std::io::{BufRead, BufReader};
use std::process::Stdio;

/// The board reads every request above 500. The many replicates keep the search busy after its
/// first change.
const SEARCH: &str = "stress plain.toml --search-runs 600 --replicates 1000 --moves below_limit \
    --set people.board.attention=100 --set decisions.operational.route.board.when.cost_above=500";

#[test]
#[ignore = "slow"]
fn an_interrupted_search_keeps_its_answers_and_resumes_to_the_same_files() {
    let place = place();
    let line = |more: &'static str| SEARCH.split(' ').chain(more.split(' ')).collect::<Vec<_>>();
    let mut command = place.command(&line("--supervised --threads 1 --out parts"));
    let mut child = command.stdin(Stdio::piped()).spawn().unwrap();
    let mut messages = BufReader::new(child.stderr.take().unwrap()).lines().map_while(Result::ok);
    assert!(messages.any(|message| message.starts_with("Named attacks")));
    assert!(messages.any(|message| message.starts_with("Best change so far")));
    drop(child.stdin.take());
    assert!(messages.any(|message| message.starts_with("interrupted after")));
    let stopped = child.wait_with_output().unwrap();
    assert_eq!(code(&stopped), 130);
    let kept = place.results("parts");
    place.printed(&["run", "parts/attack-1.toml", "--replicates", "2"]);
    assert!(kept.contains_key("remedy.toml") && kept.contains_key("stress.html"));
    assert!(place.read("parts/stress.html").contains("<h1>Unfinished: "));
    assert!(stdout(&stopped).contains("Recommended"), "{}", stdout(&stopped));

    let resumed = place.folkmoot(&line("--resume --threads 2 --out parts --json"));
    let whole = place.folkmoot(&line("--threads 2 --out whole --json"));
    assert_eq!((code(&resumed), stdout(&resumed)), (0, stdout(&whole)));
    assert_same(&place.results("parts"), &place.results("whole"));
    assert!(kept["attack-1.toml"] == place.results("whole")["attack-1.toml"]);
}
