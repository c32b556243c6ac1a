//! Values of the catalogue's keys: how they are shown, how typed text is read, and what a new one
//! starts as.

use crate::edit::{Tree, amount_as_toml, quoted, read_amount};
use crate::rejection::Rejection;
use folkmoot_base::format;
use folkmoot_base::text::visible;
use folkmoot_engine::scenario::{Scenario, Term, shown, split_path};

/// Looks up a dotted path in the catalogue of scenario keys. Names in the path may be quoted.
pub(crate) fn term_at(path: &str) -> Option<&'static Term> {
    Term::at(
        &split_path(path).map(|(_, word)| word.replace('.', "_")).collect::<Vec<_>>().join("."),
    )
}

pub(crate) fn mechanism(key: &str) -> Option<&'static Term> {
    Term::at(&format!("decisions.*.route.*.{key}"))
}

/// Returns the first syntax that the catalogue lists for a key's value, such as `TIME`. For an
/// option written `{ seats = COUNT }`, returns the inner `COUNT`.
pub(crate) fn form(term: &Term) -> &str {
    let first = term.forms.first().map_or("", String::as_str);
    let inner = first
        .strip_prefix(&format!("{{ {} = ", term.name))
        .and_then(|rest| rest.strip_suffix(" }"));
    inner.unwrap_or(first)
}

/// Returns whether a key whose value is a table also has a short form: a length of time, which
/// stands for the table's one required key, or a share.
pub(crate) fn has_short_form(term: &Term) -> bool {
    !term.settings.is_empty() && ["TIME", "SHARE"].contains(&form(term))
}

/// Returns whether a key's value is an amount of money. The parameters of a distribution, except
/// `sigma` and `alpha`, have the unit of the key that the distribution belongs to.
fn is_money(term: &Term) -> bool {
    let owner =
        term.path.rsplitn(3, '.').nth(2).and_then(Term::at).filter(|owner| owner.is_random());
    let has_unit = !["sigma", "alpha"].contains(&term.name.as_str());
    form(term) == "NUMBER" && owner.filter(|_| has_unit).unwrap_or(term).is_money
}

/// Returns the names of the bodies, groups, cells, kinds or stages to offer as values of a key,
/// with special words such as `own_cell`. The list is empty for any other key.
pub(crate) fn names(term: &Term, path: &str, scenario: &Scenario) -> Vec<String> {
    let bodies = scenario.bodies.iter().map(|body| body.name.clone());
    let with_bodies = |words: &[&str]| {
        words.iter().map(|word| (*word).to_owned()).chain(bodies.clone()).collect()
    };
    match term.name.as_str() {
        "body" if path.starts_with("decisions.") => bodies.chain(["own_cell".to_owned()]).collect(),
        "body" | "by" | "brought_by" => bodies.collect(),
        "seats" => bodies.take(scenario.bodies.len() - scenario.cells.len()).collect(),
        "judged_by" => with_bodies(&["nobody", "other_members"]),
        "group" => scenario.groups.iter().map(|group| group.name.clone()).collect(),
        "cell" | "done_by" => scenario.cells.iter().map(|cell| cell.name.clone()).collect(),
        "kind" => scenario.kinds.iter().map(|kind| kind.name.clone()).collect(),
        "escalate" => {
            let kinds = scenario
                .kinds
                .iter()
                .filter(|kind| split_path(path).nth(1).is_some_and(|(_, name)| name == kind.name));
            kinds.flat_map(|kind| &kind.route).map(|stage| stage.name.clone()).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns a starting value for a key, as TOML. The value need not be valid: a text with no names
/// to choose from is empty.
pub(crate) fn example(term: &Term, path: &str, scenario: &Scenario) -> String {
    let required = term.settings.iter().filter(|it| it.required);
    let middle = term.stops.get(term.stops.len() / 2).copied();
    let value = match (form(term), term.options.first()) {
        _ if !term.settings.is_empty() && !has_short_form(term) => {
            let entries = required
                .map(|setting| format!("{} = {}", setting.name, example(setting, path, scenario)));
            format!("{{ {} }}", entries.collect::<Vec<_>>().join(", "))
        }
        (_, Some(option)) if !term.is_random() => option_example(option, path, scenario),
        ("COUNT", _) if term.name == "seats" => {
            present_seats(path, scenario).unwrap_or(1).to_string()
        }
        ("COUNT", _) => "1".to_owned(),
        ("NUMBER", _) => middle.unwrap_or(if is_money(term) { "10_000" } else { "1" }).to_owned(),
        ("TIME" | "SHARE" | "RATE", _) => quoted(middle.unwrap_or("1 per 30 days")),
        ("FLAG", _) => "true".to_owned(),
        ("[NUMBER, NUMBER]", _) => return "[0, 1]".to_owned(),
        _ => quoted(names(term, path, scenario).first().map_or("", String::as_str)),
    };
    if form(term).starts_with('[') { format!("[{value}]") } else { value }
}

/// Returns the number of seats of a body, given the path of its `elected` table.
fn present_seats(path: &str, scenario: &Scenario) -> Option<u32> {
    let mut bodies = scenario.bodies.iter();
    let body = bodies.find(|body| crate::edit::join("bodies", &body.name) + ".elected" == path)?;
    Some(body.seats(&scenario.groups))
}

/// Returns a TOML value that selects `option`: its quoted name, or a table with example settings.
pub(crate) fn option_example(option: &Term, path: &str, scenario: &Scenario) -> String {
    let is_word = option.forms.first() == Some(&quoted(&option.name));
    if is_word {
        quoted(&option.name)
    } else {
        format!("{{ {} = {} }}", option.name, example(option, path, scenario))
    }
}

/// Formats a value for people: `€10 000`, `3 days`, `core team`.
pub(crate) fn display(term: &Term, value: &Tree, scenario: &Scenario) -> String {
    let plain = value.plain();
    match (value, form(term)) {
        (Tree::Table(_), _) if !term.options.is_empty() => shown(&value.inline()).replace('_', " "),
        (Tree::List(_) | Tree::Table(_), _) => value.inline(),
        (_, "RATE") if plain.parse::<f64>().is_ok() => format!("{plain} per day"),
        _ if term.options.iter().any(|option| option.name == plain) => plain.replace('_', " "),
        (_, "TEXT") if names(term, &term.path, scenario).is_empty() => plain.to_owned(),
        (_, "TEXT") => scenario.called(plain),
        _ if is_money(term) && plain.parse::<f64>().is_ok() => {
            format::with_currency(&scenario.currency, &format::grouped(plain))
        }
        _ => shown(plain),
    }
}

/// Refuses a text that is typed for an amount of money, and is neither a sum, a distribution nor
/// blank.
pub(crate) fn check_sum(term: &Term, typed: &str, currency: &str) -> Result<(), Rejection> {
    let typed = typed.trim();
    let may_be_valid = typed.is_empty() || typed.starts_with('{');
    if !is_money(term) || may_be_valid || read_amount(typed, currency).is_some() {
        return Ok(());
    }
    Err(Rejection::invalid(format!(
        "{}: expected a sum, such as 100 000 or 100k, found \u{2018}{}\u{2019}.",
        term.label,
        visible(typed)
    )))
}

/// Converts what a user has typed to a value for `--set`. Whatever is not understood is left for
/// the scenario's reader to reject.
pub(crate) fn from_typed(term: &Term, typed: &str, currency: &str) -> String {
    let typed = typed.trim();
    let compact: String = typed.replace(currency, "").split_whitespace().collect();
    let number = compact.parse::<f64>().ok().filter(|number| number.is_finite());
    match form(term) {
        _ if !term.settings.is_empty() && !has_short_form(term) => typed.to_owned(),
        "TEXT" => quoted(typed),
        _ if is_money(term) => {
            read_amount(typed, currency).map_or(typed.to_owned(), amount_as_toml)
        }
        "NUMBER" | "COUNT" => {
            plain_number(&compact, form(term) == "COUNT").unwrap_or_else(|| typed.to_owned())
        }
        "TIME" if number.is_some() => {
            format!("{compact} {}", if compact == "1" { "day" } else { "days" })
        }
        // The stops of a rate are per month.
        "RATE" if number.is_some() && !term.stops.is_empty() => format!("{compact} per 30 days"),
        "RATE" => typed.replace(" a ", " per "),
        "SHARE" if number.is_some_and(|number| number > 1.0) => format!("{compact}%"),
        "SHARE" => typed.replace(" %", "%"),
        _ => typed.to_owned(),
    }
}

/// Rewrites a typed number for TOML, with `_` between thousands unless it has a sign; `None` if it
/// is no finite number. Commas count as thousands separators only if `has_few_decimals` is set.
fn plain_number(text: &str, has_few_decimals: bool) -> Option<String> {
    let is_thousands = text.split('.').next()?.split(',').skip(1).all(|group| group.len() == 3);
    let digits = if has_few_decimals && is_thousands {
        text.replace([',', '_'], "")
    } else {
        text.replace('_', "")
    };
    digits.parse::<f64>().ok().filter(|number| number.is_finite())?;
    let (whole, rest) =
        digits.split_at(digits.find(|c: char| !c.is_ascii_digit()).unwrap_or(digits.len()));
    Some(if digits.starts_with('.') {
        format!("0{rest}")
    } else {
        format::group_digits(whole, '_') + rest
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_values_are_read_as_people_mean_them() {
        let stage = "decisions.a.route.b";
        for (path, typed, value) in [
            (format!("{stage}.when.cost_above"), " €12,500 ", "12_500"),
            (format!("{stage}.when.cost_above"), "12\u{a0}500.50 €", "12_500.5"),
            (format!("{stage}.when.cost_above"), "12.5k", "12_500"),
            (format!("{stage}.optimistic.window"), "7", "7 days"),
            (format!("{stage}.optimistic.objections.seats"), "3", "3"),
            (format!("{stage}.vote.quorum.participation"), "60", "60%"),
            (format!("{stage}.vote.quorum.participation"), "0.6", "0.6"),
            ("cells.\"a.b\".work.size.lognormal.median".to_owned(), "6,000", "6_000"),
            ("cells.a.work.arrivals".to_owned(), "3", "3 per 30 days"),
            ("cells.a.work.arrivals".to_owned(), "3 a month", "3 per month"),
            ("people.a.theta".to_owned(), "0,125", "0,125"),
            ("people.a.theta".to_owned(), ".5", "0.5"),
            ("title".to_owned(), "2027", "\"2027\""),
        ] {
            assert_eq!(from_typed(term_at(&path).expect(&path), typed, "€"), value, "{path}");
        }
    }
}
