//! The workbench of a saved page, as a WebAssembly module.
//!
//! The page writes a request as JSON into [`buffer`], runs [`call`], and reads the answer from the
//! same buffer. The one import, `page.publish`, takes the messages in between.
//!
//! Start with [`call`], which hands each request to `folkmoot_workbench::browser::Worker`, where
//! all the work is done.

use folkmoot_workbench::browser::Worker;
use std::cell::RefCell;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = RefCell::default();
    static WORKER: RefCell<Worker> = RefCell::new(Worker::new(|topic, data| send(&format!(r#"{{"topic":"{topic}","data":{data}}}"#))));
}

#[expect(unsafe_code, reason = "the page provides the function, which only reads these bytes")]
#[link(wasm_import_module = "page")]
unsafe extern "C" {
    safe fn publish(start: *const u8, len: usize);
}

fn send(message: &str) {
    publish(message.as_ptr(), message.len());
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

/// Replaces the request in the buffer with its answer, and returns the answer's length in bytes.
#[expect(unsafe_code, reason = "the page finds the function by its name")]
#[unsafe(no_mangle)]
pub extern "C" fn call() -> usize {
    BUFFER.with_borrow_mut(|bytes| {
        *bytes = WORKER.with_borrow_mut(|worker| worker.answer(bytes)).into_bytes();
        bytes.len()
    })
}
