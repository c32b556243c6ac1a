//! A saved meeting: one value, and the HTML file that holds it. Where the build has the engine as
//! WebAssembly, that file is the whole workbench; otherwise it has stored results.

mod page;
mod setup;
mod states;

pub use page::{Extent, Page, Shell, is_page, read_page};
pub use setup::Setup;
pub use states::{Presenter, State, metrics};
