//! Reality.eth bond escalation: each answer doubles the previous bond, and the last answer wins.

/// An answer with its bond.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The id of the party who gave the answer.
    pub who: u32,
    /// The outcome that the answer asserts.
    pub answer: u32,
    /// The money staked on the answer.
    pub bond: u128,
}

/// Pays out the bonds once an answer is final, by calling `pay` with each payee and amount. A party
/// may be paid more than once, and nobody is paid if nobody gave the final answer.
///
/// The last party to give that answer gets the bounty and the bonds of wrong answers. A party who
/// gave it earlier takes over all bonds before its own, and the later party pays it a fee as large
/// as its bond.
///
/// * `history`: from the first to the last; `fee`: what is kept of a bond that is not the last.
///
/// # Source
/// RealityETH/reality-eth-monorepo @b996b0a0, white paper and `RealityETH-3.0.sol`, where the fee
/// is a fortieth.
pub fn pay_out(
    history: &[Answer],
    final_answer: u32,
    bounty: u128,
    fee: impl Fn(u128) -> u128,
    mut pay: impl FnMut(u32, u128),
) {
    let mut payee = None;
    let mut queued = 0;
    let mut last_bond = 0;
    let standing = history.last().map_or(0, |last| last.bond);

    for entry in history.iter().rev() {
        // A bond belongs to whoever is next below it, so it waits until that one is known.
        queued += last_bond;
        if entry.answer == final_answer {
            match payee {
                None => (payee, queued) = (Some(entry.who), queued + bounty),
                Some(above) if above != entry.who => {
                    let takeover = entry.bond.min(queued);
                    pay(above, queued - takeover);
                    (payee, queued) = (Some(entry.who), takeover);
                }
                Some(_) => {}
            }
        }

        let fee = if entry.bond == standing { 0 } else { fee(entry.bond) };
        last_bond = entry.bond - fee;
    }

    if let Some(payee) = payee {
        pay(payee, queued + last_bond);
    }
}
