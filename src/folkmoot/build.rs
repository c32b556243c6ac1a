//! Build script: records the compiler, the target and the source of the commit id, and embeds the
//! files under `scenarios/` and the module that `FOLKMOOT_WEB_ENGINE` names.
//!
//! Rerunning this script recompiles the library and the tests, so it must not watch git or `src`.
//! `main.rs` reads the commit of a checkout instead.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Written into every package by `cargo package`.
const VCS_INFO_FILE: &str = ".cargo_vcs_info.json";

#[expect(
    clippy::disallowed_methods,
    reason = "cargo passes a build script its inputs in the environment"
)]
fn main() {
    let rustc = std::env::var("RUSTC").unwrap_or_else(|_| "rustc".to_owned());
    let target = std::env::var("TARGET").ok();
    for (name, value) in [
        ("RUSTC", program_version(&rustc)),
        ("TARGET", target),
        ("PACKAGED_COMMIT", packaged_commit()),
    ] {
        println!(
            "cargo::rustc-env=FOLKMOOT_{name}={}",
            value.unwrap_or_else(|| "unknown".to_owned())
        );
    }

    println!("cargo::rustc-check-cfg=cfg(git_checkout)");
    if Path::new(VCS_INFO_FILE).exists() {
        println!("cargo::rerun-if-changed={VCS_INFO_FILE}");
    } else if Path::new(".git").exists() {
        // A repository further up is somebody else's, and so is its commit.
        println!("cargo::rustc-cfg=git_checkout");
    }

    let out = std::env::var("OUT_DIR").expect("cargo names a folder");
    fs::write(format!("{out}/shipped.rs"), format!("[{}]", embedded_files("").concat()))
        .expect("cargo's folder can be written");
    println!("cargo::rerun-if-changed=scenarios");

    println!("cargo::rerun-if-env-changed=FOLKMOOT_WEB_ENGINE");
    let path = std::env::var("FOLKMOOT_WEB_ENGINE").ok().filter(|path| !path.is_empty());
    let engine = path.map(|path| web_engine(&path)).unwrap_or_default();
    fs::write(format!("{out}/engine.wasm.gz"), engine).expect("cargo's folder can be written");
}

fn web_engine(path: &str) -> Vec<u8> {
    const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];
    println!("cargo::rerun-if-changed={path}");
    fs::read(path).ok().filter(|bytes| bytes.starts_with(&GZIP_MAGIC)).unwrap_or_else(|| {
        panic!(
            "FOLKMOOT_WEB_ENGINE: expected the path that `src/web/build.sh` prints, found `{path}`"
        )
    })
}

/// Returns the commit that this package was made from; `None` outside a package.
fn packaged_commit() -> Option<String> {
    let info = fs::read_to_string(VCS_INFO_FILE).ok()?;
    let commit = info.split_once("\"sha1\":")?.1.split('"').nth(1)?;
    Some(format!("{commit}{}", if info.contains("\"dirty\": true") { " with changes" } else { "" }))
}

/// Generates the Rust source of a `Shipped` value for every TOML file in and below
/// `scenarios/{folder}`, sorted by name. `folder` is empty or ends in a slash.
fn embedded_files(folder: &str) -> Vec<String> {
    let entries =
        fs::read_dir(format!("scenarios/{folder}")).expect("scenarios are shipped").flatten();
    let mut files: Vec<String> =
        entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    files.retain(|file| !file.starts_with('.'));
    files.sort();

    let expressions = |file: &String| {
        let path = format!("scenarios/{folder}{file}");
        let Some(stem) = file.strip_suffix(".toml") else {
            return if Path::new(&path).is_dir() {
                embedded_files(&format!("{folder}{file}/"))
            } else {
                Vec::new()
            };
        };

        // These experiments have the same file names as their scenarios.
        let name = if folder == "history/experiments/" {
            format!("{stem}_experiment")
        } else {
            stem.to_owned()
        };
        let text = format!(r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/{path}"))"#);
        vec![format!(
            "Shipped {{ folder: {folder:?}, base_name: {file:?}, preset: Preset {{ name: {name:?}, text: {text} }} }},\n"
        )]
    };

    files.iter().flat_map(expressions).collect()
}

/// Returns what `program --version` prints; `None` if the call fails.
fn program_version(program: &str) -> Option<String> {
    let output = Command::new(program)
        .arg("--version")
        .output()
        .ok()
        .filter(|output| output.status.success())?;
    String::from_utf8(output.stdout).ok().map(|text| text.trim().to_owned())
}
