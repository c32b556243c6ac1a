//! Random funds whose boards have close votes. In the other random scenarios, few groups are near
//! the power to block.

use super::Choices;

const OPENING: &str = r#"
schema = 1
question = "Random board"
horizon = "1 year"
treasury.balance = 500_000
people.manager = { archetype = "core_team_member", count = 1, seats = ["manager"] }
people.staff = { archetype = "core_team_member", count = 3, seats = ["staff"] }
bodies.staff = { kind = "council" }
proposals.grants = { body = "staff", kind = "grant", pays = "at_once", arrivals = "2 per month", size = 6_000 }
"#;

const WEIGHTS: [&str; 3] = ["per_seat", "tokens", "contribution"];

/// Returns the text of a fund. In half of all, the board decides only beyond a manager's limit.
pub fn scenario(number: u64) -> String {
    let c = &mut Choices::of("random board", number);
    let mut text = OPENING.to_owned();

    for group in 0..c.between(2, 4) {
        text += &format!(
            "people.g{group} = {{ archetype = 'strategic_partner', count = {}, tokens = {}, \
             pledge = {}, seats = ['board'] }}\n",
            c.between(1, 4),
            c.between(1, 60),
            c.pick(&["5_000", "20_000", "150_000"])
        );
    }
    text += &format!(
        "bodies.board = {{ kind = 'council', meets = {{ every = '1 month', quorum = '{}' }} }}\n",
        c.pick(&["25%", "50%", "75%"])
    );

    let vote = format!(
        "name = 'board', vote = {{ body = 'board', weight = '{}', majority.at_least = '{}' }}",
        c.pick(&WEIGHTS),
        c.pick(&["51%", "2/3", "3/4"])
    );
    let manager = "{ name = 'manager', executive.body = 'manager' }";
    let mut limit = String::new();
    let route = if c.chance(0.5) {
        let terms = c.pick(&["request = 3_000", "amount = 20_000, every = '90 days'"]);
        limit = format!(", limit = {{ {terms}, beyond = 'board' }}");
        format!("{manager}, {{ only = 'escalated', {vote} }}")
    } else if c.chance(0.5) {
        format!(
            "{manager}, {{ when.cost_above = 3_000, optimistic = {{ body = 'board', \
             window = '7 days', weight = '{}', objections.weight = '1/3' }} }}",
            c.pick(&WEIGHTS)
        )
    } else {
        format!("{{ {vote} }}")
    };

    text += &format!("bodies.manager = {{ kind = 'council'{limit} }}\n");
    text + &format!("decisions.grant.route = [{route}]\n")
}
