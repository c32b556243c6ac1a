//! Removes the comments of a TOML text.

use toml_edit::visit_mut::{self, VisitMut};
use toml_edit::{DocumentMut, Item, KeyMut, Table, Value};

/// Returns a TOML text without comments, in the default layout. Invalid TOML gives an empty text.
pub(crate) fn without_comments(text: &str) -> String {
    let mut document: DocumentMut = text.parse().unwrap_or_default();
    Plain.visit_document_mut(&mut document);
    document.set_trailing("");
    document.to_string()
}

struct Plain;

impl VisitMut for Plain {
    fn visit_table_mut(&mut self, table: &mut Table) {
        table.decor_mut().clear();
        visit_mut::visit_table_mut(self, table);
    }

    fn visit_table_like_kv_mut(&mut self, mut key: KeyMut, item: &mut Item) {
        key.leaf_decor_mut().clear();
        key.dotted_decor_mut().clear();
        self.visit_item_mut(item);
    }

    fn visit_value_mut(&mut self, value: &mut Value) {
        value.decor_mut().clear();
        match value {
            Value::Array(array) => array.set_trailing(""),
            Value::InlineTable(table) => table.set_trailing(""),
            _ => {}
        }
        visit_mut::visit_value_mut(self, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::Tree;

    #[test]
    fn every_comment_goes_and_every_value_stays() {
        let text = "# x\na = '#1' # x\n# x\nb.c = [ # x\n  1, # x\n  # x\n]\nd = { # x\n  e = 1, # x\n  # x\n}\n\
                    # x\n[f] # x\n# x\n[[g.h]] # x\n[[g.h]] # x\n# x";
        let plain = without_comments(text);
        assert!(
            !plain.contains('x') && Tree::parse("", &plain) == Tree::parse("", text),
            "{plain}"
        );
    }
}
