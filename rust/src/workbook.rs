//! Reads the cells of an .xlsx file with calamine. workbook.h describes the interface.

mod number_format;
mod styles;

use std::ffi::c_void;
use std::io::{copy, sink, Cursor, Read};

use calamine::{DataRef, ExcelDateTime, Reader, SheetType, SheetVisible, Xlsx};
use zip::ZipArchive;

use crate::{borrowed, catch_panic};
use number_format::without_noise;
use styles::Styles;

#[repr(u8)]
pub enum Outcome {
    ReadToEnd,
    TooLarge,
    Stopped,
    Damaged,
    LongFormat,
}

#[repr(u8)]
pub enum CellKind {
    Text,
    Number,
    Error,
}

#[repr(C)]
pub struct Job {
    bytes: *const u8,
    size: usize,
    unpacked_bytes_max: u64,
    add_sheet: extern "C" fn(*mut c_void, *const u8, usize),
    add_cell: extern "C" fn(*mut c_void, u32, u32, CellKind, *const u8, usize) -> bool,
    add_shown: extern "C" fn(*mut c_void, *const u8, usize),
    receiver: *mut c_void,
}

fn damaged<E>(_: E) -> Outcome {
    Outcome::Damaged
}

/// Unpacks all parts once and counts their bytes, because an archive may lie about their sizes.
/// Returns the size of the largest part.
fn measure_parts(file: &[u8], bytes_max: u64) -> Result<u64, Outcome> {
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(damaged)?;
    let (mut left, mut largest) = (bytes_max, 0);
    for number in 0..archive.len() {
        let part = archive.by_index(number).map_err(damaged)?;
        let size = copy(&mut part.take(left + 1), &mut sink()).map_err(damaged)?;
        left = left.checked_sub(size).ok_or(Outcome::TooLarge)?;
        largest = largest.max(size);
    }
    Ok(largest)
}

/// calamine scans a number format again for each style that names it. This finds the plain form
/// of such a file at once; the limit on processor time stops the others.
fn repeats_long_format(file: &[u8]) -> Result<bool, Outcome> {
    const SCANNED_BYTES_MAX: u64 = 250_000_000;
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(damaged)?;
    let Ok(mut part) = archive.by_name("xl/styles.xml") else { return Ok(false) };
    let mut xml: Vec<u8> = Vec::new();
    part.read_to_end(&mut xml).map_err(damaged)?;
    let (mut longest, mut styles) = (0_u64, 0_u64);
    for tag in xml.split(|&byte| byte == b'<') {
        if tag.starts_with(b"numFmt ") {
            longest = longest.max(tag.len() as u64);
        }
        styles += u64::from(tag.starts_with(b"xf "));
    }
    Ok(longest * styles > SCANNED_BYTES_MAX)
}

fn date_text(date: &ExcelDateTime) -> String {
    let (year, month, day, hour, minute, ..) = date.to_ymd_hms_milli();
    match (date.as_f64() < 1.0, hour == 0 && minute == 0) {
        (true, _) => format!("{hour:02}:{minute:02}"),
        (_, true) => format!("{year:04}-{month:02}-{day:02}"),
        _ => format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}"),
    }
}

fn cell_content(value: &DataRef) -> Option<(CellKind, String)> {
    Some(match value {
        DataRef::Empty => return None,
        DataRef::Int(number) => (CellKind::Number, number.to_string()),
        DataRef::Float(number) => (CellKind::Number, without_noise(*number).to_string()),
        DataRef::Bool(is_true) => (CellKind::Text, is_true.to_string()),
        DataRef::DateTime(date) => (CellKind::Text, date_text(date)),
        DataRef::SharedString(text) => (CellKind::Text, text.to_string()),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            (CellKind::Text, text.clone())
        }
        DataRef::Error(error) => (CellKind::Error, error.to_string()),
    })
}

fn read_sheets(file: &[u8], job: &Job) -> Result<(), Outcome> {
    let largest_part = measure_parts(file, job.unpacked_bytes_max)?;
    if repeats_long_format(file)? {
        return Err(Outcome::LongFormat);
    }
    let mut workbook = Xlsx::new(Cursor::new(file)).map_err(damaged)?;
    let mut sheets = workbook.sheets_metadata().to_vec();
    sheets.retain(|one| one.typ == SheetType::WorkSheet && one.visible == SheetVisible::Visible);
    // Any number of sheets may name the same part, which would be unpacked for each of them.
    if sheets.len() as u64 * largest_part > 8 * job.unpacked_bytes_max {
        return Err(Outcome::TooLarge);
    }
    let mut styles = Styles::read(file)?;
    for sheet in sheets {
        let mut cell_styles = styles.of_cells(&sheet.name)?.into_iter();
        (job.add_sheet)(job.receiver, sheet.name.as_ptr(), sheet.name.len());
        // calamine's `Range` would allocate the whole rectangle between the outermost cells.
        let mut cells = workbook.worksheet_cells_reader(&sheet.name).map_err(damaged)?;
        while let Some(cell) = cells.next_cell().map_err(damaged)? {
            let style = cell_styles.next();
            let Some((kind, text)) = cell_content(cell.get_value()) else { continue };
            let (row, column) = cell.get_position();
            if !(job.add_cell)(job.receiver, row, column, kind, text.as_ptr(), text.len()) {
                return Err(Outcome::Stopped);
            }
            let (&DataRef::Float(number), Some(style)) = (cell.get_value(), style) else {
                continue;
            };
            if let Some(shown) = styles.show(number, style).filter(|shown| *shown != text) {
                (job.add_shown)(job.receiver, shown.as_ptr(), shown.len());
            }
        }
    }
    Ok(())
}

/// # Safety
/// `job.bytes` must point to `job.size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_workbook_read(job: &Job) -> Outcome {
    let file = unsafe { borrowed(job.bytes, job.size) };
    match catch_panic(|| read_sheets(file, job)) {
        Ok(Ok(())) => Outcome::ReadToEnd,
        Ok(Err(outcome)) => outcome,
        Err(_) => Outcome::Damaged,
    }
}
