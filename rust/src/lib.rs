//! The parts of the program that use Rust libraries: consensus (raft.h), the decoding of pictures
//! (picture.h) and the reading of workbooks (workbook.h). They share a crate because a program can
//! link only one Rust library.

mod bytes;
mod consensus;
mod picture;
mod workbook;

use std::cell::RefCell;
use std::panic::{catch_unwind, set_hook, AssertUnwindSafe, PanicHookInfo};
use std::sync::Once;

thread_local! {
    static LAST_PANIC: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Keeps the message and place of a panic instead of printing it.
fn store_panic(panic: &PanicHookInfo) {
    let payload = panic.payload();
    let sentence = match (payload.downcast_ref::<&str>(), payload.downcast_ref::<String>()) {
        (Some(text), _) => text,
        (_, Some(text)) => text.as_str(),
        _ => "no reason given",
    };
    let place = panic.location().map_or(String::new(), |place| {
        let file = place.file().rsplit('/').next().unwrap_or_default();
        format!(" ({file}:{})", place.line())
    });
    LAST_PANIC.with(|last| *last.borrow_mut() = format!("{sentence}{place}"));
}

fn catch_panic<R>(act: impl FnOnce() -> R) -> Result<R, String> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| set_hook(Box::new(store_panic)));
    catch_unwind(AssertUnwindSafe(act))
        .map_err(|_| LAST_PANIC.with(|last| std::mem::take(&mut *last.borrow_mut())))
}

/// # Safety
/// `bytes` must point to `size` bytes, unless `size` is 0.
unsafe fn borrowed<'a>(bytes: *const u8, size: usize) -> &'a [u8] {
    if size == 0 {
        return &[];
    }
    unsafe { std::slice::from_raw_parts(bytes, size) }
}
