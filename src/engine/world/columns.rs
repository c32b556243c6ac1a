//! A table as a struct of columns: written in the folder that declares it, read as slices
//! everywhere.

/// Declares a table. Each column gets a reader of the same name that returns a slice.
macro_rules! columns {
    ($(#[$doc:meta])* $table:ident { $($(#[$column_doc:meta])* $column:ident: $of:ty,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, Default)]
        pub struct $table {
            $(pub(super) $column: Vec<$of>,)*
        }

        impl $table {
            $(
                $(#[$column_doc])*
                pub fn $column(&self) -> &[$of] {
                    &self.$column
                }
            )*

            /// Reserves capacity for a total of `rows` rows in every column.
            pub(in crate::world) fn make_room(&mut self, rows: usize) {
                $(self.$column.reserve(rows.saturating_sub(self.$column.len()));)*
            }
        }

        impl crate::reuse::ReusableBuffer for $table {
            fn empty(&mut self) {
                $(self.$column.clear();)*
            }
        }
    };
}
pub(in crate::world) use columns;
