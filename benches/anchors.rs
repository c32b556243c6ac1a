//! Whether the people in the model behave like people: what others measured in real organisations
//! beside what shipped scenarios give.
//!
//! ```sh
//! cargo bench --bench anchors
//! ```
//!
//! It prints the table that stands in `docs/validation.md`.

use published::{STUDIES, Standing};

mod published;

fn main() {
    println!(
        "| what | published | source | here | ratio | run | remark |\n|---|---|---|---|---|---|---|"
    );
    for study in STUDIES {
        for (anchor, here) in study.anchors.iter().zip(study.measure(study.runs)) {
            let (here, ratio) = here.map_or_else(Default::default, |here| {
                (anchor.shown(here), format!("{:.2}", anchor.ratio(here)))
            });
            let remark = match anchor.standing {
                Standing::Near => "",
                Standing::PutIn => "put in: attention is set to it",
                Standing::Far(why) => why,
            };
            println!("{} {here} | {ratio} | {} | {remark} |", anchor.told(), study.told());
        }
    }
}
