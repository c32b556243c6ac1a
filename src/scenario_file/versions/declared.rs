//! Lists the changes that a file declares, the adversary's amendments included.

use crate::attack::Move;
use crate::file::{AmendmentFile, ChangeFile, Number, ScenarioFile};

/// The most changes that a scenario may have, the adversary's included. Each takes one bit of a
/// `ChangeSet`.
pub const MAX_CHANGES: usize = 64;

/// A change as it is written: under `[changes]`, or as an `amend` move.
pub struct Declared {
    /// The name of the change.
    pub name: String,
    /// The dotted path at which the scenario declares the change.
    pub path: String,
    /// The change's keys.
    pub file: ChangeFile,
    /// Whether the change is a move of the adversary.
    pub is_attack: bool,
}

/// Lists the changes of a file, then the adversary's, up to [`MAX_CHANGES`] and one more.
pub fn declared_changes(file: &ScenarioFile) -> Vec<Declared> {
    let own = file.changes.0.iter().map(|(name, change)| Declared {
        name: name.clone(),
        path: format!("changes.{name}"),
        file: change.clone(),
        is_attack: false,
    });

    let plan = file.adversary.iter().flat_map(|adversary| adversary.plan.iter().enumerate());
    let amendments =
        plan.filter_map(
            |(at, step)| if let Move::Amend(amend) = step { Some((at, amend)) } else { None },
        );
    let attacks = amendments.enumerate().map(|(number, (at, amend))| {
        let proposed = Some(AmendmentFile {
            body: String::new(),
            kind: amend.kind.clone(),
            merit: Number(0.0),
        });
        Declared {
            name: if number == 0 { "amend".to_owned() } else { format!("amend_{}", number + 1) },
            path: format!("adversary.plan.{at}.amend"),
            file: ChangeFile {
                at: Some(amend.at),
                proposed,
                set: amend.set.clone(),
                ..ChangeFile::default()
            },
            is_attack: true,
        }
    });

    own.chain(attacks).take(MAX_CHANGES + 1).collect()
}
