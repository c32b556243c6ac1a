//! Text output of `power`: a row per seat, a row per group, and figures for the whole body.

use super::sheet::Sheet;
use crate::cli::number_format::{aligned_table, header_row};
use folkmoot_base::power::BigUint;
use folkmoot_engine::scenario::Scenario;

/// Most rows of a table; of more seats only the heaviest are shown.
const MAX_ROWS: usize = 40;
const MAX_LISTED_SEATS: usize = 20;

/// The column headings of the table of seats. The last eight are power indices.
const SEAT_HEADINGS: &str = "seat,weight,share,swings,absolute,Banzhaf,Shapley,prevent,initiate,Deegan-Packel,Holler,Johnston";

/// A function that turns the machine-readable name of a seat or group into its display name.
type Label<'l> = &'l dyn Fn(&str) -> String;

/// Returns the display name that `[names]` gives a group, or a numbered member of one. A member's
/// own name stays.
pub(crate) fn label(scenario: &Scenario, name: &str) -> String {
    let is_group = |name: &&str| scenario.groups.iter().any(|group| group.name == *name);
    let stem = name
        .rsplit_once(' ')
        .filter(|(_, number)| number.parse::<u32>().is_ok())
        .map(|(stem, _)| stem);
    let group = std::iter::once(name).chain(stem).find(is_group);
    group.map_or_else(|| name.to_owned(), |group| scenario.called(group) + &name[group.len()..])
}

/// Renders one body; `notes` say what its indices leave out.
pub(crate) fn render_sheet(sheet: &Sheet, notes: &[&str], label: Label) -> String {
    let notes: String = notes.iter().map(|note| format!("; {note}")).collect();
    let tables = seat_table(sheet, label) + &group_table(sheet, label);
    format!("{}{notes}\n\n{tables}\n{}", sheet.rule(), render_body_summary(sheet, label))
}

fn seat_table(sheet: &Sheet, label: Label) -> String {
    let mut runs = equal_seat_ranges(sheet);
    let mut omitted = String::new();
    if runs.len() > MAX_ROWS {
        omitted = format!(
            "and {} more rows, in order of weight; `--json` lists all\n",
            runs.len() - MAX_LISTED_SEATS
        );
        // The sort is stable: among equal weights the earlier seat stays first.
        runs.sort_by_key(|seats| std::cmp::Reverse(sheet.weights[seats.start]));
        runs.truncate(MAX_LISTED_SEATS);
    }
    aligned_table(
        std::iter::once(header_row(SEAT_HEADINGS))
            .chain(runs.iter().map(|seats| seat_row(sheet, seats, label))),
    ) + &omitted
}

/// Finds the runs of adjacent seats that share a row: numbered members of one group with equal
/// weight and power.
fn equal_seat_ranges(sheet: &Sheet) -> Vec<std::ops::Range<usize>> {
    let banzhaf = &sheet.power.banzhaf.absolute;
    let shapley = &sheet.power.shapley.index;
    let figures = |seat: usize| {
        (sheet.weights[seat], banzhaf[seat].value.to_bits(), shapley[seat].value.to_bits())
    };
    let continues_group = |seat: usize| {
        let group = sheet.groups.iter().find(|group| group.seats.contains(&seat));
        let number = group.and_then(|group| {
            sheet.names[seat].strip_prefix(group.name.as_str())?.strip_prefix(' ')
        });
        number.is_some_and(|number| number.bytes().all(|byte| byte.is_ascii_digit()))
            && sheet.groups.iter().all(|group| group.seats.start != seat)
    };
    let seats: Vec<usize> = (0..sheet.names.len()).collect();
    let runs = seats.chunk_by(|&seat, &next| {
        continues_group(next) && figures(seat) == figures(next) && sheet.casting_vote != Some(seat)
    });
    runs.map(|run| run[0]..run[0] + run.len()).collect()
}

fn seat_row(sheet: &Sheet, seats: &std::ops::Range<usize>, label: Label) -> Vec<String> {
    let seat = seats.start;
    let whole_group = sheet.groups.iter().find(|group| group.seats == *seats);
    let name = match (seats.len(), whole_group) {
        (1, _) => label(&sheet.names[seat]),
        (n, Some(group)) => format!("{}, each of {n}", label(&group.name)),
        (n, None) => format!("{} and {} more, each", label(&sheet.names[seat]), n - 1),
    };
    let counts = sheet.power.banzhaf.counts.as_ref();
    let swings =
        counts.map_or_else(|| "-".to_owned(), |counts| format_swings(&counts.swings[seat]));
    let indices = sheet.indices(seat).map(|index| index_cell(index.map(|index| index.value)));
    let casting = if sheet.casting_vote == Some(seat) { " + casting vote" } else { "" };
    [name, sheet.votes(sheet.weights[seat].into()) + casting, index_cell(sheet.share(seat)), swings]
        .into_iter()
        .chain(indices)
        .collect()
}

/// Formats a power index for a table, with `-` if it is unknown.
fn index_cell(value: Option<f64>) -> String {
    value.map_or_else(|| "-".to_owned(), index)
}

/// Renders weight and power summed by group; empty if that would add nothing to the table of seats.
fn group_table(sheet: &Sheet, label: Label) -> String {
    if sheet.groups.len() < 2 || sheet.groups.iter().all(|group| group.seats.len() == 1) {
        return String::new();
    }
    let header = ["group", "seats", "share", "Banzhaf", "Shapley"].map(str::to_owned);
    let rows = sheet.groups.iter().map(|group| {
        let [weight, banzhaf, shapley] = sheet.together(group).map(index_cell);
        [label(&group.name), group.seats.len().to_string(), weight, banzhaf, shapley]
    });
    format!("\n{}", aligned_table(std::iter::once(header).chain(rows)))
}

/// Lists the figures that describe the whole body.
fn render_body_summary(sheet: &Sheet, label: Label) -> String {
    let power = &sheet.power;
    let few = |few: Option<usize>| few.map_or_else(|| "-".to_owned(), |few| few.to_string());
    let mut rows = vec![
        [
            "power to act".to_owned(),
            index(power.banzhaf.act.value),
            "share of coalitions that carry (Coleman)".to_owned(),
        ],
        [
            "nakamoto_pass".to_owned(),
            few(power.nakamoto_pass),
            "fewest seats that can carry a request".to_owned(),
        ],
        [
            "nakamoto_block".to_owned(),
            few(power.nakamoto_block),
            "fewest seats that can stop every request".to_owned(),
        ],
    ];
    if let Some(held) = &sheet.concentration {
        let of_weight = [("Gini", held.gini), ("HHI", held.hhi), ("Theil", held.theil_t)];
        rows.extend(
            of_weight.map(|(name, value)| [name.to_owned(), index(value), "of weight".to_owned()]),
        );
    }

    let named = |seats: &[usize]| {
        format_name_list(seats.iter().map(|&seat| label(&sheet.names[seat])).collect())
    };
    let dummies = power
        .dummies
        .as_ref()
        .map_or_else(|| "cannot be identified by sampling".to_owned(), |dummies| named(dummies));
    let lines = [
        ("dummies", dummies),
        ("blockers", named(&power.blockers)),
        ("method", describe_method(sheet)),
    ];

    let lines = lines.map(|(name, what)| format!("{name:14}  {what}\n"));
    aligned_table(rows.into_iter().map(|[name, value, what]| [format!("{name:14}"), value, what]))
        + &lines.concat()
}

fn format_name_list<S: std::borrow::Borrow<str>>(names: Vec<S>) -> String {
    match names.len() {
        0 => "none".to_owned(),
        1..=MAX_LISTED_SEATS => names.join(", "),
        many => {
            format!("{} and {} more", names[..MAX_LISTED_SEATS].join(", "), many - MAX_LISTED_SEATS)
        }
    }
}

/// Says whether a sheet's indices are exact or sampled, and over how many coalitions.
pub(crate) fn describe_method(sheet: &Sheet) -> String {
    let Some((coalitions, orders)) = sheet.draws() else {
        return match sheet.body.n_players() {
            few if few < 64 => format!("exact, over all {} coalitions", 1_u64 << few),
            many => format!("exact, over all 2^{many} coalitions"),
        };
    };
    let drawn = |what: &str, draws: Option<u32>| {
        draws.map_or_else(|| format!("all {what} counted"), |draws| format!("{draws} {what} drawn"))
    };
    let margin = sheet.margin().map_or_else(String::new, |margin| {
        format!(
            "; 95 % intervals of Banzhaf and Shapley reach at most {} to either side",
            index(margin)
        )
    });
    format!(
        "sampled, seed {}: {}, {}{margin}",
        sheet.seed,
        drawn("coalitions", coalitions),
        drawn("orders", orders)
    )
}

/// Formats a share between 0 and 1: with four decimals, with six below 0.01, and with an exponent
/// below 0.0001.
pub(crate) fn index(value: f64) -> String {
    match value.abs() {
        0.0 => "0".to_owned(),
        ..0.000_1 => format!("{value:.2e}"),
        ..0.01 => format!("{value:.6}"),
        _ => format!("{value:.4}"),
    }
}

/// Formats a number of swings: in full up to twelve digits, and with an exponent beyond.
fn format_swings(swings: &BigUint) -> String {
    let text = swings.to_string();
    match text.len() {
        0..=12 => text,
        length => format!("{}.{}e{}", &text[..1], &text[1..4], length - 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indices_keep_the_digits_that_tell_seats_apart() {
        for (value, text) in [
            (0.0, "0"),
            (1.0, "1.0000"),
            (421.0 / 2145.0, "0.1963"),
            (4.0 / 2145.0, "0.001865"),
            (0.000_032_149, "3.21e-5"),
        ] {
            assert_eq!(index(value), text);
        }
        assert_eq!(format_swings(&BigUint::from(123_456_789_012_u64)), "123456789012");
        assert_eq!(format_swings(&BigUint::from(1_234_567_890_123_u64)), "1.234e12");
    }

    #[test]
    fn long_lists_of_names_end() {
        assert_eq!(format_name_list::<&str>(vec![]), "none");
        assert_eq!(format_name_list(vec!["a", "b"]), "a, b");
        let many = format_name_list(vec!["a"; 25]);
        assert!(many.ends_with("a and 5 more"), "{many}");
    }
}
