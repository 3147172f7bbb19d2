//! Checks the structure of a file before it is decoded. The decoders are lenient: they fill up a
//! truncated JPEG, ignore scripts and further frames, and trust the sizes of WebP chunks.

use image::{metadata::Orientation, ImageFormat};

use super::{check_size, Refusal};

/// Each is long enough not to occur in compressed pixels by chance.
const SCRIPT_MARKS: [&[u8]; 5] = [b"<script", b"<iframe", b"<html>", b"<?php ", b"<?php\n"];
const EXIF_PREFIX: &[u8] = b"Exif\0\0";

/// Returns the orientation that the file's EXIF data names.
pub(super) fn inspect(
    file: &[u8],
    format: ImageFormat,
    pixels_max: u64,
) -> Result<Orientation, Refusal> {
    if has_script(file) {
        return Err(Refusal::HasScript);
    }
    let exif = match format {
        ImageFormat::Jpeg => walk_jpeg(file)?,
        ImageFormat::Png => walk_png(file)?,
        ImageFormat::WebP => walk_webp(file, pixels_max)?,
        _ => return Err(Refusal::Damaged),
    };
    Ok(exif.and_then(orientation_of).unwrap_or(Orientation::NoTransforms))
}

fn has_script(file: &[u8]) -> bool {
    let is_at = |at, mark: &[u8]| {
        part(file, at, mark.len()).is_ok_and(|found| found.eq_ignore_ascii_case(mark))
    };
    (0..file.len()).any(|at| file[at] == b'<' && SCRIPT_MARKS.iter().any(|mark| is_at(at, mark)))
}

fn part(bytes: &[u8], at: usize, size: usize) -> Result<&[u8], Refusal> {
    bytes.get(at..at + size).ok_or(Refusal::Damaged)
}

fn big_endian(bytes: &[u8]) -> usize {
    bytes.iter().fold(0, |number, &byte| (number << 8) | usize::from(byte))
}

fn little_endian(bytes: &[u8]) -> usize {
    bytes.iter().rfold(0, |number, &byte| (number << 8) | usize::from(byte))
}

/// The EXIF data of a complete file, if it has any.
type Walked<'a> = Result<Option<&'a [u8]>, Refusal>;

/// Data after the end is allowed, because phones append previews and short films.
fn walk_jpeg(file: &[u8]) -> Walked<'_> {
    let (mut at, mut exif) = (2, None);
    loop {
        match *part(file, at, 2)? {
            [0xFF, 0xD9] => return Ok(exif),
            [0xFF, marker @ (0xC0..=0xCF | 0xDA..=0xFE)] => {
                let size = big_endian(part(file, at + 2, 2)?).saturating_sub(2);
                let content = part(file, at + 4, size)?;
                if marker == 0xE1 && content.starts_with(EXIF_PREFIX) {
                    exif = exif.or(Some(content));
                }
                at += 4 + size;
            }
            _ => at += 1, // compressed pixels, or a marker without content
        }
    }
}

fn walk_png(file: &[u8]) -> Walked<'_> {
    let (mut at, mut exif) = (8, None);
    loop {
        let size = big_endian(part(file, at, 4)?);
        let chunk = part(file, at, 12 + size)?;
        match &chunk[4..8] {
            b"IEND" => return Ok(exif),
            b"acTL" => return Err(Refusal::Animated),
            b"eXIf" => exif = Some(&chunk[8..]),
            _ => {}
        }
        at += chunk.len();
    }
}

fn walk_webp(file: &[u8], pixels_max: u64) -> Walked<'_> {
    let (mut at, mut exif) = (12, None);
    while at < file.len() {
        let size = little_endian(part(file, at + 4, 4)?);
        let content = part(file, at + 8, size)?;
        match &file[at..at + 4] {
            b"ANIM" | b"ANMF" => return Err(Refusal::Animated),
            b"EXIF" => exif = Some(content),
            // The decoder allocates a frame before it compares its size with that of the picture.
            b"VP8 " => {
                let side = |at| part(content, at, 2).map(|two| little_endian(two) as u32 & 0x3FFF);
                check_size((side(6)?, side(8)?), pixels_max)?;
            }
            _ => {}
        }
        at += 8 + size + size % 2;
    }
    Ok(exif)
}

/// The crate `image` does not read the orientation of a PNG, and does not export its parser.
fn orientation_of(exif: &[u8]) -> Option<Orientation> {
    const ORIENTATION_TAG: usize = 0x112;
    let tiff = exif.strip_prefix(EXIF_PREFIX).unwrap_or(exif);
    let byte_order = if tiff.starts_with(b"II") { little_endian } else { big_endian };
    let number = |at, size| part(tiff, at, size).ok().map(byte_order);
    let directory = number(4, 4)?;
    let mut entries = (0..number(directory, 2)?).map(|index| directory + 2 + 12 * index);
    let entry = entries.find(|&at| number(at, 2) == Some(ORIENTATION_TAG))?;
    Orientation::from_exif(number(entry + 8, 2)?.try_into().ok()?)
}
