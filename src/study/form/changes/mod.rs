//! To be written.

use super::FormSection;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::AuthorityTable;

pub(super) fn section(_sets: &[&Scenario], _table: &AuthorityTable) -> FormSection {
    FormSection {
        id: "changes",
        title: "What changes".into(),
        basis: "from the rules".into(),
        ..FormSection::default()
    }
}
