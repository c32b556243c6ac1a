//! Build script: notes whether the source is Folkmoot's own git checkout.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(git_checkout)");
    // A repository further up is somebody else's, and so is its commit.
    if std::path::Path::new("../../.git").exists() {
        println!("cargo::rustc-cfg=git_checkout");
    }
}
