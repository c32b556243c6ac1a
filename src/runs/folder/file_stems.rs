//! Turns users' names into readable file names that are distinct on every file system.

use std::collections::BTreeSet;

/// The approximate longest stem, in bytes. With a number and an extension, every file system still
/// accepts the name.
const MAX_STEM_BYTES: usize = 150;

/// Returns a file stem for each list of names: `first` and the names, joined by `_`. Anything but
/// letters, digits and `-` also becomes `_`. Where two stems would collide on a case-insensitive
/// file system, the later one gets a number.
pub fn stems<'n>(first: &str, lists: impl IntoIterator<Item = Vec<&'n str>>) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let own = |names: Vec<&str>| {
        let mut plain = first.to_owned();
        for c in names.iter().flat_map(|name| std::iter::once('_').chain(name.chars())) {
            if plain.len() < MAX_STEM_BYTES {
                plain.push(if c.is_alphanumeric() || c == '-' { c } else { '_' });
            }
        }
        let numbers = (2..).map(|number| format!("{plain}-{number}"));
        let mut free = std::iter::once(plain.clone())
            .chain(numbers)
            .skip_while(|stem| !taken.insert(stem.to_lowercase()));
        free.next().expect("there are more numbers than lists")
    };
    lists.into_iter().map(own).collect()
}

#[cfg(test)]
mod tests {
    use super::stems;

    #[test]
    fn no_two_lists_of_names_share_a_file() {
        let lists = [
            vec!["a", "b_c"],
            vec!["a_b", "c"],
            vec!["A", "B c"],
            vec!["a_b-c"],
            vec!["a/b", "../c"],
        ];
        assert_eq!(
            stems("p", lists),
            ["p_a_b_c", "p_a_b_c-2", "p_A_B_c-3", "p_a_b-c", "p_a_b____c"]
        );
        let long = "é".repeat(300);
        let found = stems("p", [vec![long.as_str()], vec![long.as_str()]]);
        assert!(found[0] != found[1] && found.iter().all(|stem| stem.len() < 200), "{found:?}");
    }
}
