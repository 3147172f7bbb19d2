//! Stops a decoder that takes more memory than the size of its picture justifies. The WebP decoder
//! has no such limit: a file with one pixel can make it build 600 MB of Huffman tables. A failed
//! allocation would end the process, so allocations are only counted, and reading the file fails.

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;
use std::io::{Cursor, ErrorKind, Read, Result, Seek, SeekFrom};

thread_local! {
    static BYTES_LEFT: Cell<isize> = const { Cell::new(0) };
}

pub fn set_budget(bytes: usize) {
    BYTES_LEFT.set(bytes as isize);
}

pub fn raise_budget(bytes: usize) {
    BYTES_LEFT.set(BYTES_LEFT.get().wrapping_add_unsigned(bytes));
}

fn charge(bytes: usize) {
    BYTES_LEFT.set(BYTES_LEFT.get().wrapping_sub_unsigned(bytes));
}

struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

// SAFETY: every call is passed on to the system's allocator unchanged.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        charge(layout.size());
        unsafe { System.alloc(layout) }
    }

    // The default writes the zeros, so the memory of a refused picture would become resident.
    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        charge(layout.size());
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        raise_budget(layout.size());
        charge(size);
        unsafe { System.realloc(block, layout, size) }
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        raise_budget(layout.size());
        unsafe { System.dealloc(block, layout) }
    }
}

/// A file that cannot be read while its thread is over its budget.
pub struct BudgetedFile<'a>(pub Cursor<&'a [u8]>);

impl Read for BudgetedFile<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize> {
        if BYTES_LEFT.get() < 0 {
            return Err(ErrorKind::OutOfMemory.into());
        }
        self.0.read(into)
    }
}

impl Seek for BudgetedFile<'_> {
    fn seek(&mut self, to: SeekFrom) -> Result<u64> {
        self.0.seek(to)
    }
}
