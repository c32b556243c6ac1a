//! The brief for a board: `analysis` runs its comparison, and `page` words the results and renders
//! them as HTML, with the templates in `templates`.

pub mod analysis;
pub mod page;
