//! Notes with which compiler, for which machine and from which commit the crate is built. It decides nothing.
//! It also lists the small scenarios, so that the program has them wherever it is installed.

use std::process::Command;

#[expect(clippy::disallowed_methods, reason = "cargo tells a build script what it needs in the environment")]
fn main() {
    let rustc = std::env::var("RUSTC").unwrap_or_else(|_| "rustc".to_owned());
    let target = std::env::var("TARGET").unwrap_or_default();
    let commit = answer("git", &["rev-parse", "HEAD"]).map(|commit| {
        let changed = answer("git", &["status", "--porcelain", "--untracked-files=no"]).is_some_and(|list| !list.is_empty());
        if changed { commit + " with changes" } else { commit }
    });
    for (name, value) in [("RUSTC", answer(&rustc, &["--version"])), ("TARGET", Some(target)), ("COMMIT", commit)] {
        println!("cargo::rustc-env=FOLKMOOT_{name}={}", value.unwrap_or_else(|| "unknown".to_owned()));
    }
    let out = std::env::var("OUT_DIR").expect("cargo names a folder");
    for shelf in ["mechanisms", "parts"] {
        std::fs::write(format!("{out}/{shelf}.rs"), presets(&format!("scenarios/{shelf}")))
            .expect("cargo's folder can be written");
        println!("cargo::rerun-if-changed=scenarios/{shelf}");
    }
    println!("cargo::rerun-if-changed=src");
    println!("cargo::rerun-if-changed=Cargo.toml");
    if let Some(log) = answer("git", &["rev-parse", "--git-path", "logs/HEAD"]) {
        println!("cargo::rerun-if-changed={log}");
    }
}

/// The scenarios of a folder as an array of presets, by name.
fn presets(folder: &str) -> String {
    let files = std::fs::read_dir(folder).expect("scenarios are shipped").flatten();
    let mut names: Vec<String> =
        files.filter_map(|file| Some(file.file_name().to_str()?.strip_suffix(".toml")?.to_owned())).collect();
    names.sort();
    let text = |name| format!(r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/{folder}/{name}.toml"))"#);
    let presets: Vec<String> = names.iter().map(|name| format!("Preset {{ name: {name:?}, text: {} }}", text(name))).collect();
    format!("[{}]", presets.join(",\n"))
}

/// What a command prints; `None` if it is not there or fails, as `git` does outside a repository.
fn answer(program: &str, args: &[&str]) -> Option<String> {
    let output = Command::new(program).args(args).output().ok().filter(|output| output.status.success())?;
    String::from_utf8(output.stdout).ok().map(|text| text.trim().to_owned())
}
