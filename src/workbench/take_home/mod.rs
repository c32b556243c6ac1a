//! Saves a meeting: `Setup` holds it as one value, and `Page` as an HTML file. If the build has the
//! engine as WebAssembly, an interactive page runs simulations itself; otherwise it has only stored
//! results.
//!
//! Start with `setup`, then `page`. `for_others` takes out the names that a page does not show,
//! `states` computes the stored results, and `members` packs the lists of members. `deck` puts a
//! presentation in order; the slides on a comparison are in `results/meeting/slides`.

mod deck;
mod for_others;
mod former_rates;
mod members;
mod page;
mod setup;
mod states;

pub use crate::edit::is_page;
pub use page::{Extent, Page, Preparation, Shell, read_page};
pub use setup::Setup;
pub use states::{Presenter, State, metrics};

pub(crate) use deck::SlideRequest;
pub use members::check_size;
