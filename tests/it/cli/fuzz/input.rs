//! What is fed in: files that people have, changed, and the commands that read them.

use super::mutation::{Pool, mutate};
use crate::engine::random::Choices;
use crate::support::{shell, succeeded};
use std::fs;
use std::path::Path;

/// Files and what is done with them.
pub struct Input {
    /// Paths below the folder of the input, and bytes.
    pub files: Vec<(String, Vec<u8>)>,
    /// Command lines, without the program's name. Once the first is content, the others have to be.
    pub steps: Vec<Vec<String>>,
}

/// What inputs are made from.
pub struct Material {
    scenarios: Vec<(String, String)>,
    experiments: Vec<(String, String)>,
    vectors: Vec<String>,
    /// The files of a result folder.
    results: Vec<(String, Vec<u8>)>,
    run_id: String,
    /// What scenarios and experiments say, and what vectors do.
    said: Pool,
    asked: Pool,
}

const REGISTER: &str = "\
name,tokens,pledge,attention,context,theta,keenness
Ada,30,1000,1 item per 7 days,0.5,0.1,2.5
Bo Li,20.5,0,2 per day,50%,-1,0
\"Cy, junior\",10,250.25,,,,
Zoë,3000000,,0.1,1,0,1
";

const HOLDERS: &str = r#"schema = 1
question = "What does a register of members give?"
horizon = "90 days"
replicates = 2
seed = 7

[people.holders]
archetype = "community_member"
table = "members.csv"
seats = ["assembly"]

[bodies.assembly]
kind = "community"

[proposals.ideas]
body = "assembly"
kind = "grants"
arrivals = "1 per week"
size = 1_000

[[decisions.grants.route]]
name = "vote"
vote = { body = "assembly", period = "7 days", weight = "tokens" }
"#;

/// Two levers and two worlds, small enough to be read by every verb in no time.
const SWEEP: &str = r#"schema = 1
question = "What if?"
scenario = "holders.toml"
replicates = 3
report_every = "30 days"
metrics = ["decisions_per_month", "delay_p90_days"]

[levers]
"decisions.grants.route.vote.vote.period" = ["3 days", "7 days"]
"proposals.ideas.size" = [500, 1_000]

[worlds]
"people.holders.attention" = [0.1, 1]
"#;

/// Every scenario runs a short sweep of itself: many runs, and no pictures.
const PROBE: &str =
    "schema = 1\nquestion = \"Does it run?\"\nscenario = \"input.toml\"\n[worlds]\nseed = [1]\n";

const CONDITIONS: [&str; 6] = [
    "decisions_per_month > 1.5",
    "delay_p90_days > 1 week",
    "captured = yes",
    "lapsed_share >= 60%",
    "participation<.5",
    "delay_p90_days != 12",
];

const EDITS: [&str; 6] = [
    "changes.x={ at = \"9 days\", lasts = \"20 days\", does = [{ joins = { group = \"holders\", count = 2 } }] }",
    "people.holders.attention=\"1 item per 7 days\"",
    "decisions.grants.route.vote.vote.weight=\"per_seat\"",
    "proposals.ideas={ body = \"assembly\", kind = \"grants\", arrivals = \"1 per week\", size = 5 }",
    "decisions.grants.route.0.vote.quorum=\"2/3\"",
    "horizon=200 days",
];

impl Material {
    /// Reads what is shipped, and has `program` make a result folder in `scratch`.
    pub fn gather(scratch: &Path) -> Material {
        let mut scenarios = vec![("holders.toml".to_owned(), HOLDERS.to_owned())];
        for folder in
            ["scenarios", "scenarios/mechanisms", "scenarios/parts", "tests/it/engine/evolution"]
        {
            scenarios.extend(texts(folder));
        }
        let cheap = |(name, text): (String, String)| {
            let text = with_number(&with_number(&text, "replicates = ", "1"), "samples = ", "4");
            (name, with_number(&text, "walks = ", "2").replace("\"../", "\""))
        };
        let mut experiments: Vec<(String, String)> =
            texts("scenarios/experiments").into_iter().map(cheap).collect();
        experiments.push(("small.toml".to_owned(), SWEEP.to_owned()));
        let vectors: Vec<String> = ["published", "further"].into_iter().flat_map(vectors).collect();
        let asked = Pool::of(vectors.iter().map(String::as_str));
        let said = Pool::of(scenarios.iter().chain(&experiments).map(|(_, text)| text.as_str()));
        let results = results(scratch);
        let runs = results
            .iter()
            .find(|(name, _)| name == "results/runs.csv")
            .expect("a sweep leaves rows");
        let run_id = String::from_utf8_lossy(&runs.1)
            .lines()
            .nth(1)
            .and_then(|row| row.split(',').next())
            .unwrap_or("")
            .to_owned();
        Material { scenarios, experiments, vectors, results, run_id, said, asked }
    }

    /// Input number `number`, the same on every machine.
    pub fn input(&self, number: u64) -> Input {
        let c = &mut Choices::of("fuzzed input", number);
        match c.index(20) {
            0..=10 => self.scenario(c),
            11 | 12 => self.experiment(c),
            13 | 14 => self.register(c),
            15 | 16 => self.vector(c),
            17 => self.argument(c),
            _ => self.folder(c),
        }
    }

    fn scenario(&self, c: &mut Choices) -> Input {
        let (_, text) = c.one(&self.scenarios).expect("scenarios are shipped");
        let text = mutate(c, text, &self.said);
        let files = vec![
            file("input.toml", &text),
            file("probe.toml", PROBE),
            file("holders.toml", HOLDERS),
            file("members.csv", REGISTER),
        ];
        Input { files, steps: vec![line("check input.toml"), lived(c)] }
    }

    fn experiment(&self, c: &mut Choices) -> Input {
        let (_, text) = c.one(&self.experiments).expect("experiments are shipped");
        let mut files = vec![
            file("experiment.toml", &mutate(c, text, &self.said)),
            file("members.csv", REGISTER),
        ];
        files.extend(
            self.scenarios
                .iter()
                .filter(|(name, _)| text.contains(name.as_str()))
                .map(|(name, text)| file(name, text)),
        );
        // A part of a sweep draws no pictures, which take longest.
        let part = if c.chance(0.03) { "" } else { " --shard 0/1" };
        // The limit is for each run, and sixty of them must fit into the ten seconds of the whole
        // command.
        let run = format!("sweep experiment.toml --threads 1 --time-limit 0.1 --out out{part}");
        Input { files, steps: vec![line("sweep experiment.toml --dry-run --json"), line(&run)] }
    }

    fn register(&self, c: &mut Choices) -> Input {
        let table = mutate(c, REGISTER, &Pool::of([REGISTER].into_iter()));
        if c.chance(0.2) {
            let table = table.replace("tokens", "weight");
            return Input {
                files: vec![file("members.csv", &table)],
                steps: vec![line("power --table members.csv")],
            };
        }
        let files = vec![
            file("input.toml", HOLDERS),
            file("probe.toml", PROBE),
            file("holders.toml", HOLDERS),
            file("members.csv", &table),
        ];
        Input { files, steps: vec![line("check input.toml"), lived(c)] }
    }

    fn vector(&self, c: &mut Choices) -> Input {
        let vector = c.one(&self.vectors).expect("vectors are shipped");
        let vector = mutate(c, vector, &self.asked);
        let text = format!("{{\"schema\": \"folkmoot-vectors/1\", \"vectors\": [{vector}]}}");
        Input {
            files: vec![file("vectors.json", &text)],
            steps: vec![line("validate --vectors vectors.json")],
        }
    }

    /// A condition or an edit, as typed on the command line.
    fn argument(&self, c: &mut Choices) -> Input {
        // What a command line can hold.
        let typed = |text: String| text.replace('\0', "").chars().take(30_000).collect::<String>();
        if c.chance(0.5) {
            let condition = c.pick(&CONDITIONS);
            let step = ["discover", "results", "--where", &typed(mutate(c, condition, &self.said))]
                .map(str::to_owned);
            return Input { files: self.results.clone(), steps: vec![step.to_vec()] };
        }
        let edit = c.pick(&EDITS);
        let edit = typed(mutate(c, edit, &self.said));
        let step = |verb: &str| [verb, "holders.toml", "--set", &edit].map(str::to_owned).to_vec();
        Input {
            files: vec![file("holders.toml", HOLDERS), file("members.csv", REGISTER)],
            steps: vec![step("check"), step("trace")],
        }
    }

    fn folder(&self, c: &mut Choices) -> Input {
        let mut files = self.results.clone();
        for _ in 0..c.between(1, 2) {
            let at = c.index(files.len());
            match String::from_utf8(files[at].1.clone()) {
                Ok(text) => files[at].1 = mutate(c, &text, &self.said).into_bytes(),
                Err(_) => {
                    let end = c.index(files[at].1.len());
                    files[at].1.truncate(end);
                }
            }
            if c.chance(0.05) {
                files.swap_remove(at);
            }
        }
        let step = match c.index(10) {
            0 | 1 => "summarize results --force".to_owned(),
            2 => "discover results --where decisions_per_month>1".to_owned(),
            3 => "sensitivity results".to_owned(),
            4 => "verify results --sample 4 --threads 1".to_owned(),
            5 => format!("replay {} results", self.run_id),
            6 => format!("replay {} results --trace", self.run_id),
            7 => format!(
                "plot results --kind {}",
                c.pick(&["map", "ribbon", "intervals", "front", "ecdf", "time"])
            ),
            8 => "merge results --out merged".to_owned(),
            _ => "sweep small.toml --out results --resume --threads 1 --replicates 4".to_owned(),
        };
        Input { files, steps: vec![line(&step)] }
    }
}

/// A scenario that `check` accepts, run one way or another.
fn lived(c: &mut Choices) -> Vec<String> {
    match c.index(40) {
        // Pictures take longer than all the rest.
        0 if c.chance(0.2) => {
            line("run input.toml --replicates 2 --threads 1 --time-limit 1.5 --out out")
        }
        1..=4 => line("trace input.toml"),
        5 | 6 => line("trace input.toml --json --replicate 9"),
        7 | 8 => line("power input.toml"),
        9 | 10 => line("compare input.toml holders.toml --replicates 2 --threads 1"),
        11 => line(c.pick(&[
            "explain input.toml",
            "explain input.toml --markdown",
            "explain holders.toml input.toml",
        ])),
        12 => line(c.pick(&[
            "explain input.toml --odd",
            "explain input.toml --mermaid",
            "explain input.toml --defaults",
        ])),
        _ => {
            line("sweep probe.toml --shard 0/1 --replicates 1 --threads 1 --time-limit 5 --out out")
        }
    }
}

fn file(name: &str, text: &str) -> (String, Vec<u8>) {
    (name.to_owned(), text.as_bytes().to_vec())
}

fn line(words: &str) -> Vec<String> {
    words.split(' ').map(str::to_owned).collect()
}

/// The TOML files of a folder, by name.
fn texts(folder: &str) -> Vec<(String, String)> {
    let entries =
        fs::read_dir(folder).expect("it is shipped").map(|entry| entry.expect("readable").path());
    let mut paths: Vec<_> =
        entries.filter(|path| path.extension().is_some_and(|end| end == "toml")).collect();
    paths.sort();
    let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    paths.iter().map(|path| (name(path), fs::read_to_string(path).expect("it is text"))).collect()
}

/// Kinds of vectors that many runs confirm: seconds each.
const LIVED: [&str; 4] = ["queue.", "endtoend.", "jury.", "capture."];

fn vectors(name: &str) -> Vec<String> {
    let text = fs::read_to_string(format!("tests/vectors/{name}.json")).expect("it is shipped");
    let file: serde_json::Value = serde_json::from_str(&text).expect("it is JSON");
    let lived = |vector: &&serde_json::Value| {
        LIVED.iter().any(|kind| vector["kind"].as_str().is_some_and(|of| of.starts_with(kind)))
    };
    file["vectors"]
        .as_array()
        .expect("a list")
        .iter()
        .filter(|vector| !lived(vector))
        .map(|vector| format!("{vector:#}"))
        .collect()
}

/// The text with another number behind every `before`.
fn with_number(text: &str, before: &str, number: &str) -> String {
    let mut parts = text.split(before);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| {
        text + before + number + part.trim_start_matches(|c: char| c.is_ascii_digit())
    })
}

/// The files that a small sweep leaves, without pictures.
fn results(scratch: &Path) -> Vec<(String, Vec<u8>)> {
    fs::create_dir_all(scratch).expect("a folder can be made");
    for (name, text) in
        [("holders.toml", HOLDERS), ("members.csv", REGISTER), ("small.toml", SWEEP)]
    {
        fs::write(scratch.join(name), text).expect("it can be written");
    }
    succeeded(&shell("folkmoot sweep small.toml --out results --force --threads 1", scratch));
    let inside = fs::read_dir(scratch.join("results"))
        .expect("there are results")
        .map(|entry| entry.expect("readable").path());
    let mut paths: Vec<_> = inside
        .chain(["holders.toml", "members.csv", "small.toml"].map(|name| scratch.join(name)))
        .collect();
    paths.retain(|path| path.is_file());
    paths.sort();
    let name = |path: &Path| {
        path.strip_prefix(scratch).expect("it lies there").to_string_lossy().into_owned()
    };
    paths.iter().map(|path| (name(path), fs::read(path).expect("it can be read"))).collect()
}
