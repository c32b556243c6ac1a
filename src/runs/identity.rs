//! Identifies results by hashes of content, never of paths, positions or dates.

use super::MODEL_VERSION;
use digest_io::IoWrapper;
use folkmoot_engine::scenario::identifying_text;
use sha2::{Digest, Sha256};
use std::fs::File;
use std::io::{self, BufReader};
use std::path::Path;

/// Returns the SHA-256 hash of some bytes in hexadecimal.
pub fn sha256(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

/// Returns the SHA-256 hash of a file in hexadecimal. The file is streamed, because a table may not
/// fit into memory.
///
/// # Errors
/// When it cannot be read.
pub(crate) fn sha256_of(path: &Path) -> io::Result<String> {
    let mut file = BufReader::with_capacity(1 << 18, File::open(path)?);
    let mut digest = IoWrapper(Sha256::new());
    io::copy(&mut file, &mut digest)?;
    Ok(hex::encode(digest.0.finalize()))
}

/// Identity of a scenario under a seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    /// SHA-256 of the resolved scenario, 64 hexadecimal digits.
    pub scenario: String,
    /// The first 12 digits of the hash, which name the design point that a row belongs to.
    pub point: String,
}

impl Identity {
    /// Computes the identity of a resolved scenario. The seed counts; the number of replicates does
    /// not, because more replicates add rows and change none. Nor does a key that was added to the
    /// file format later, while it has its default.
    pub fn of(resolved: &str) -> Identity {
        Identity::of_identifying_text(&identifying_text(resolved))
    }

    /// Hashes a text from which the later keys at their defaults have been removed.
    pub(crate) fn of_identifying_text(text: &str) -> Identity {
        let text = strip_replicates_line(text).unwrap_or_else(|| strip_replicates_key(text));
        let scenario = sha256(text.as_bytes());
        Identity { point: scenario[..12].to_owned(), scenario }
    }
}

/// Removes the `replicates` line without parsing, which matters for a sweep of thousands of points.
/// Returns `None` unless the text is as Folkmoot writes it, with the key on its own line before the
/// first table.
fn strip_replicates_line(resolved: &str) -> Option<String> {
    let is_plain = !resolved.contains(['#', '\r'])
        && !resolved.contains("\"\"\"")
        && !resolved.contains("'''");
    let top = if resolved.starts_with('[') {
        0
    } else {
        resolved.find("\n[").map_or(resolved.len(), |end| end + 1)
    };
    let starts = |key: &str| {
        resolved[..top]
            .starts_with(key)
            .then_some(0)
            .or_else(|| Some(resolved[..top].find(&format!("\n{key}"))? + 1))
    };
    let start = starts("replicates = ").filter(|_| is_plain)?;
    let end = start + resolved[start..].find('\n')? + 1;
    Some(format!("{}{}", &resolved[..start], &resolved[end..]))
}

/// Removes the key `replicates` from any TOML text. A text that is not TOML is returned unchanged:
/// an identity needs only sameness, not meaning.
fn strip_replicates_key(resolved: &str) -> String {
    let Ok(mut document) = resolved.parse::<toml_edit::DocumentMut>() else {
        return resolved.to_owned();
    };
    document.remove("replicates");
    document.to_string()
}

/// Returns the id of one run: 16 hexadecimal digits hashed from point, replicate and model version.
pub fn run_id(point: &str, replicate: u64) -> String {
    run_id_for_version(MODEL_VERSION, point, replicate)
}

/// Returns the id that a run has under the given model version.
pub(crate) fn run_id_for_version(model_version: &str, point: &str, replicate: u64) -> String {
    seal(&format!("{point} {replicate} {model_version}"))
}

/// Returns a checksum of 16 hexadecimal digits, which is stored beside a line to detect that the
/// line was cut short or changed.
pub fn seal(line: &str) -> String {
    sha256(line.as_bytes())[..16].to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_engine::scenario::Scenario;

    #[test]
    fn more_replicates_are_the_same_scenario_and_another_seed_is_not() {
        let text = |seed, replicates| {
            format!(
                "schema = 1\nseed = {seed}\nreplicates = {replicates}\n[people.core]\ncount = 4\n"
            )
        };
        assert_eq!(Identity::of(&text(7, 10)), Identity::of(&text(7, 2000)));
        assert_ne!(Identity::of(&text(7, 10)), Identity::of(&text(8, 10)));
    }

    #[test]
    fn the_short_way_is_the_long_way() {
        for name in [
            "partnership",
            "board_approval",
            "token_vote",
            "open_network",
            "all_honest",
            "attacker_alone",
        ] {
            let scenario =
                Scenario::load(format!("../../scenarios/{name}.toml")).expect("a shipped scenario");
            assert_eq!(
                strip_replicates_line(&scenario.resolved),
                Some(strip_replicates_key(&scenario.resolved)),
                "{name}"
            );
        }

        for other in [
            "[a]\nreplicates = 3\n",
            "# a\nreplicates = 3\n",
            "a = \"\"\"\nreplicates = 3\n\"\"\"\n",
            "a = 1\n",
        ] {
            assert_eq!(strip_replicates_line(other), None, "{other}");
        }

        assert_eq!(
            strip_replicates_line("replicates = 3\na = 1\n[b]\n").as_deref(),
            Some("a = 1\n[b]\n")
        );
    }

    #[test]
    fn hashes_are_those_of_the_standard() {
        assert_eq!(
            sha256(b"abc"),
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        );
        assert_eq!(run_id("0123456789ab", 3).len(), 16);
        assert_ne!(run_id("0123456789ab", 3), run_id("0123456789ab", 4));
    }
}
