//! Decodes the bytes that a Governor's events carry: a vote's `params`, and the data of a
//! proposal's voting module.
//!
//! # Source
//! The contract ABI specification of Solidity, and Agora's `ApprovalVotingModule.sol` and
//! `OptimisticModule.sol`.

use crate::amount::Amount;

const WORD: usize = 32;

/// The most options of an approval vote. The module numbers them in one byte.
const MAX_OPTIONS: usize = 255;

/// Characters that are kept of an option's description.
const MAX_LABEL: usize = 200;

/// Returns whether a cell stands for no bytes.
fn is_blank(cell: &str) -> bool {
    ["", "0x", "\\x", "b''", "null", "na", "nan", "none"]
        .iter()
        .any(|blank| blank.eq_ignore_ascii_case(cell))
}

fn bytes_of(cell: &str) -> Option<Vec<u8>> {
    let digits = cell.strip_prefix("0x").or(cell.strip_prefix("\\x")).unwrap_or(cell).as_bytes();
    let digit = |byte: u8| char::from(byte).to_digit(16).map(|digit| digit as u8);
    digits.chunks(2).map(|pair| Some(digit(pair[0])? << 4 | digit(*pair.get(1)?)?)).collect()
}

/// ABI-encoded 32-byte words, from the start of a tuple or list onwards.
#[derive(Clone, Copy)]
struct Words<'b>(&'b [u8]);

impl<'b> Words<'b> {
    fn word(self, at: usize) -> Option<&'b [u8]> {
        self.0.get(at.checked_mul(WORD)?..)?.get(..WORD)
    }

    fn number(self, at: usize) -> Option<u128> {
        let (high, low) = self.word(at)?.split_at(WORD / 2);
        high.iter().all(|byte| *byte == 0).then_some(u128::from_be_bytes(low.try_into().ok()?))
    }

    /// Follows the offset in a word.
    fn follow(self, at: usize) -> Option<Words<'b>> {
        self.0.get(usize::try_from(self.number(at)?).ok()?..).map(Words)
    }

    /// Returns the length and the items of the list or text that a word points to.
    fn list(self, at: usize) -> Option<(usize, Words<'b>)> {
        let list = self.follow(at)?;
        Some((usize::try_from(list.number(0)?).ok()?, Words(&list.0[WORD..])))
    }

    fn numbers(self, at: usize) -> Option<Vec<u128>> {
        let (length, items) = self.list(at)?;
        (0..length).map(|item| items.number(item)).collect()
    }
}

/// What a vote's `params` say.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Params {
    /// The votes for, against and abstaining.
    Divided([Amount; 3]),
    /// The approved options, numbered from 1.
    Options(Vec<u32>),
    Unknown,
}

impl Params {
    /// Decodes a vote's `params` from a hexadecimal cell; `None` if the cell is blank.
    pub(crate) fn read(cell: &str, decimals: u32) -> Option<Box<Params>> {
        let decoded = || bytes_of(cell).and_then(|bytes| Params::decode(&bytes, decimals));
        (!is_blank(cell)).then(|| Box::new(decoded().unwrap_or(Params::Unknown)))
    }

    fn decode(bytes: &[u8], decimals: u32) -> Option<Params> {
        if bytes.len() == 48 {
            let packed = |at: usize| {
                amount(
                    u128::from_be_bytes(bytes[16 * at..16 * (at + 1)].try_into().ok()?),
                    decimals,
                )
            };
            return Some(Params::Divided([packed(1)?, packed(0)?, packed(2)?]));
        }
        let numbers =
            Words(bytes).numbers(0).filter(|_| Words(bytes).number(0) == Some(WORD as u128))?;
        let option = |number: &u128| u8::try_from(*number).ok().map(|number| u32::from(number) + 1);
        numbers.iter().map(option).collect::<Option<_>>().map(Params::Options)
    }
}

/// Converts a number of a token's smallest units into votes; `None` if it is too large.
pub(crate) fn amount(units: u128, decimals: u32) -> Option<Amount> {
    Amount::parse(&units.to_string(), decimals)
}

/// A contract that counts a proposal in the Governor's place.
#[derive(Clone, Debug)]
pub(crate) enum Module {
    Approval(Approval),
    /// The proposal passes unless the votes against reach this threshold, which is `None` if it is
    /// a share of the supply.
    Optimistic(Option<u128>),
    /// A module that is not recognised, with its address.
    Unknown(String),
}

#[derive(Clone, Debug)]
pub(crate) struct Approval {
    pub labels: Vec<String>,
    pub criterion: Criterion,
    /// The budget, in the smallest units of its token; 0 means no limit.
    pub budget: u128,
    pub costs: Vec<u128>,
    /// The `support` of a vote for options: 0 in the module's first version, and 1 since.
    pub approving: u8,
}

/// Which options of an approval vote win.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Criterion {
    /// Every option with at least this many votes wins, counted in the token's smallest units.
    Threshold(u128),
    TopChoices(u32),
}

impl Module {
    /// Decodes a proposal's voting module; `None` if the Governor counts the proposal itself. Each
    /// organisation has its own copy of a module, so a module is recognised by the layout of its
    /// data.
    pub(crate) fn read(address: &str, data: &str) -> Option<Module> {
        let is_own = is_blank(address) || address.eq_ignore_ascii_case("standard");
        let has_address =
            !is_own && !address.trim_start_matches("0x").bytes().all(|digit| digit == b'0');
        let decoded = || {
            bytes_of(data)
                .and_then(|bytes| optimistic(Words(&bytes)).or_else(|| approval(Words(&bytes))))
        };
        (has_address || !is_blank(data))
            .then(|| decoded().unwrap_or_else(|| Module::Unknown(address.to_owned())))
    }
}

fn optimistic(data: Words) -> Option<Module> {
    let threshold = data.number(0)?;
    let is_relative = data.number(1)?;
    let fits = data.0.len() == 2 * WORD && threshold > 0 && is_relative <= 1;
    fits.then_some(Module::Optimistic((is_relative == 0).then_some(threshold)))
}

fn approval(data: Words) -> Option<Module> {
    let (n_options, options) =
        data.list(0).filter(|(n_options, _)| (1..=MAX_OPTIONS).contains(n_options))?;
    let criterion = match (data.number(0)?, data.number(2)?, data.number(4)?) {
        (0xc0, 0, threshold) => Criterion::Threshold(threshold),
        (0xc0, 1, seats) if (1..=n_options as u128).contains(&seats) => {
            Criterion::TopChoices(seats as u32)
        }
        _ => return None,
    };

    let is_ether = data.number(3) == Some(0);
    // An option of the first version has four fields; later ones put its cost before them.
    let first_field = usize::from(options.follow(0)?.number(0)? != 4 * WORD as u128);

    let mut labels = Vec::new();
    let mut costs = Vec::new();
    for at in 0..n_options {
        let option = options.follow(at)?;
        let (length, text) = option.list(first_field + 3)?;
        let description =
            String::from_utf8_lossy(&text.0.get(..length)?[..length.min(4 * MAX_LABEL)]);
        let label: String = description
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
            .chars()
            .take(MAX_LABEL)
            .collect();
        labels.push(if label.is_empty() { (at + 1).to_string() } else { label });
        let ether = option.numbers(first_field + 1)?.into_iter().fold(0, u128::saturating_add);
        let tokens = if first_field == 1 { option.number(0)? } else { 0 };
        costs.push(if is_ether { ether } else { tokens });
    }

    Some(Module::Approval(Approval {
        labels,
        criterion,
        budget: data.number(5)?,
        costs,
        approving: first_field as u8,
    }))
}
