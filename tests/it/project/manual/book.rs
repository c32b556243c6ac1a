//! The manual holds together as a book: its links lead somewhere, and its contents are complete.

use super::{files, read};
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the targets of a page's links and images, without web addresses.
fn links(page: &Path) -> Vec<String> {
    let text = read(page);
    let targets = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
    targets.filter(|target| !target.contains("://")).map(str::to_owned).collect()
}

/// Returns the links of some pages that fail a check, each after the path of its page.
fn failing_links(pages: &[PathBuf], passes: fn(&Path, &str) -> bool) -> Vec<String> {
    let mut failing = Vec::new();
    for page in pages {
        for target in links(page) {
            if !passes(page, &target) {
                failing.push(format!("{}: {target}", page.display()));
            }
        }
    }
    failing
}

/// Returns whether the target of a link exists, with the heading that it names.
fn is_there(page: &Path, target: &str) -> bool {
    let Some((file, anchor)) = target.split_once('#') else {
        return page.with_file_name(target).exists();
    };
    let text = fs::read_to_string(if file.is_empty() {
        page.to_owned()
    } else {
        page.with_file_name(file)
    })
    .unwrap_or_default();
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !" -_".contains(letter);
    let mut headings =
        text.lines().filter(|line| line.starts_with('#')).map(|line| line.replace(is_dropped, ""));
    headings.any(|heading| heading.trim().replace(' ', "-").to_lowercase() == anchor)
}

/// Returns whether a link also works in the built book. That has only the files of `docs`, renames
/// `README.md`, and has no page for `SUMMARY.md`.
fn stays_in_the_book(page: &Path, target: &str) -> bool {
    let depth = page.strip_prefix("docs").expect("a page of the manual").components().count() - 1;
    let has_page = !target.contains("README.md") && !target.contains("SUMMARY.md");
    target.matches("../").count() <= depth && has_page
}

/// Returns the pages of the manual, without its table of contents.
fn chapters() -> Vec<PathBuf> {
    let mut pages = files(Path::new("docs"), "md");
    pages.retain(|page| !page.ends_with("SUMMARY.md"));
    pages
}

#[test]
fn every_link_leads_to_a_file_and_its_heading() {
    let others = [
        "README.md",
        "CONTRIBUTING.md",
        "CHANGELOG.md",
        "benches/README.md",
        "scenarios/README.md",
    ];
    let mut pages = chapters();
    pages.extend(others.map(PathBuf::from));

    assert_eq!(failing_links(&pages, is_there), [""; 0]);
}

#[test]
fn no_link_leaves_the_book() {
    let page = Path::new("docs/guides/sweeps.md");
    assert!(stays_in_the_book(page, "../model.md"));
    assert!(!stays_in_the_book(page, "../../CHANGELOG.md"));

    assert_eq!(failing_links(&chapters(), stays_in_the_book), [""; 0]);
}

#[test]
fn the_contents_list_every_page_once() {
    let targets = links(Path::new("docs/SUMMARY.md"));
    let mut listed: Vec<PathBuf> = targets.iter().map(|it| Path::new("docs").join(it)).collect();
    let mut pages = chapters();

    listed.sort();
    pages.sort();
    assert_eq!(listed, pages);
}
