//! The engine of the page to take home, as a WebAssembly module that imports nothing.
//!
//! The page writes a request as JSON into [`buffer`], runs [`call`], and reads the answer from the
//! same buffer.

use folkmoot_workbench::take_home::Engine;
use std::cell::RefCell;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = RefCell::default();
    static ENGINE: RefCell<Engine> = RefCell::new(Engine::new(1));
}

/// Makes the buffer `len` bytes long, keeping its start, and returns its address.
#[expect(unsafe_code, reason = "the page finds the function by its name")]
#[unsafe(no_mangle)]
pub extern "C" fn buffer(len: usize) -> *mut u8 {
    BUFFER.with_borrow_mut(|bytes| {
        bytes.resize(len, 0);
        bytes.as_mut_ptr()
    })
}

/// Replaces the request in the buffer with its answer, and returns the length of that.
#[expect(unsafe_code, reason = "the page finds the function by its name")]
#[unsafe(no_mangle)]
pub extern "C" fn call() -> usize {
    BUFFER.with_borrow_mut(|bytes| {
        *bytes = ENGINE.with_borrow_mut(|engine| engine.answer(bytes)).into_bytes();
        bytes.len()
    })
}
