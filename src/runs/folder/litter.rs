//! What systems, file managers, editors and syncing tools leave in a folder by themselves.

/// The lower-case prefixes of the names of files that systems and tools leave behind.
const NAMES: [&str; 26] = [
    ".ds_store",
    "._",
    ".localized",
    "icon\r",
    ".spotlight-v100",
    ".trash",
    ".fseventsd",
    ".temporaryitems",
    ".appledouble",
    "__macosx",
    "thumbs.db",
    "ehthumbs.db",
    "desktop.ini",
    "$recycle.bin",
    "system volume information",
    ".directory",
    ".nfs",
    ".fuse_hidden",
    "@eadir",
    ".dropbox",
    ".stfolder",
    ".stignore",
    ".sync",
    ".ipynb_checkpoints",
    "~$",
    ".~lock.",
];

/// Returns whether a file name belongs to a system or tool, such as `.DS_Store`. Such a file is
/// ignored, and never deleted.
pub fn is_litter(name: impl AsRef<std::ffi::OsStr>) -> bool {
    let name = name.as_ref().to_string_lossy().to_lowercase();
    NAMES.iter().any(|known| name.starts_with(known))
}
