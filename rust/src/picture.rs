//! The C interface that picture.h documents. A panic of a decoder counts as a damaged file.

mod container;
mod memory;

use std::ffi::{c_char, c_void, CStr};
use std::io::{BufReader, Cursor, ErrorKind};

use image::codecs::{jpeg::JpegEncoder, webp::WebPEncoder};
use image::imageops::{resize, FilterType};
use image::{DynamicImage, ExtendedColorType, ImageDecoder, ImageError, ImageFormat};
use image::{ImageReader, Limits, Pixel, RgbaImage};

use crate::{borrowed, catch_panic};

const SIDE_MAX: u32 = 12_000;
/// Limit for the buffers that a decoder needs besides the pixels, such as unpacked metadata.
const DECODER_BYTES_MAX: usize = 8 << 20;
const BYTES_PER_PIXEL_MAX: usize = 12;
const JPEG_QUALITY: u8 = 80;

enum Refusal {
    WrongType = 1,
    HasScript,
    Animated,
    TooLarge,
    Damaged,
}

impl From<ImageError> for Refusal {
    fn from(error: ImageError) -> Refusal {
        match error {
            ImageError::Limits(_) => Refusal::TooLarge,
            ImageError::IoError(why) if why.kind() == ErrorKind::OutOfMemory => Refusal::TooLarge,
            _ => Refusal::Damaged,
        }
    }
}

#[repr(C)]
pub struct Job {
    bytes: *const u8,
    size: usize,
    media_type: *const c_char,
    pixels_max: u64,
    widths: *const u32,
    width_count: usize,
    file_bytes_max: usize,
    add_file: extern "C" fn(*mut c_void, u32, u32, *const u8, usize),
    receiver: *mut c_void,
}

#[repr(C)]
pub struct Facts {
    perceptual_hash: u64,
    is_transparent: bool,
}

fn check_size((width, height): (u32, u32), pixels_max: u64) -> Result<(), Refusal> {
    match u64::from(width) * u64::from(height) {
        0 => Err(Refusal::Damaged),
        pixels if pixels > pixels_max || width.max(height) > SIDE_MAX => Err(Refusal::TooLarge),
        _ => Ok(()),
    }
}

fn decode_upright(file: &[u8], media_type: &str, pixels_max: u64) -> Result<RgbaImage, Refusal> {
    let format = ImageFormat::from_mime_type(media_type).ok_or(Refusal::WrongType)?;
    let orientation = container::inspect(file, format, pixels_max)?;
    let mut limits = Limits::default();
    limits.max_alloc = Some(DECODER_BYTES_MAX as u64);
    memory::set_budget(DECODER_BYTES_MAX + 2 * file.len()); // decoders copy the file
    let budgeted = BufReader::new(memory::BudgetedFile(Cursor::new(file)));
    let mut reader = ImageReader::with_format(budgeted, format);
    reader.limits(limits);
    let decoder = reader.into_decoder()?;
    let (width, height) = decoder.dimensions();
    check_size((width, height), pixels_max)?;
    memory::raise_budget(BYTES_PER_PIXEL_MAX * (width * height) as usize);
    if decoder.total_bytes() > 4 * pixels_max {
        return Err(Refusal::TooLarge); // 16 bits for each channel
    }
    let mut picture = DynamicImage::from_decoder(decoder)?;
    picture.apply_orientation(orientation);
    Ok(picture.into_rgba8())
}

fn fits(picture: &RgbaImage, width: u32) -> bool {
    picture.width() <= width && picture.height() <= 2 * width
}

/// Scales a picture down to at most this width, and twice this height.
fn shrink(picture: RgbaImage, width: u32) -> RgbaImage {
    if fits(&picture, width) {
        return picture;
    }
    let from = picture.width().max(picture.height().div_ceil(2));
    let scale = |side: u32| ((side * width + from / 2) / from).max(1);
    resize(&picture, scale(picture.width()), scale(picture.height()), FilterType::CatmullRom)
}

fn map_colours(picture: &mut RgbaImage, with_alpha: impl Fn(u32, u32) -> u32) {
    for pixel in picture.pixels_mut() {
        let alpha = u32::from(pixel[3]);
        pixel.apply_without_alpha(|colour| with_alpha(colour.into(), alpha).min(255) as u8);
    }
}

/// The colours of `picture` must be multiplied by their alpha.
fn encode(picture: &RgbaImage, is_transparent: bool) -> Result<Vec<u8>, Refusal> {
    let mut file = Vec::new();
    if is_transparent {
        let (mut plain, (width, height)) = (picture.clone(), picture.dimensions());
        map_colours(&mut plain, |colour, alpha| (colour * 255).checked_div(alpha).unwrap_or(0));
        let encoder = WebPEncoder::new_lossless(&mut file);
        encoder.encode(&plain, width, height, ExtendedColorType::Rgba8)?;
    } else {
        JpegEncoder::new_with_quality(&mut file, JPEG_QUALITY).encode_image(picture)?;
    }
    Ok(file)
}

/// Returns the difference hash: on a grid of 9 by 8, one bit says whether a cell is brighter than
/// the next one in its row. Scaling and compression change only a few bits.
fn perceptual_hash(picture: &RgbaImage) -> u64 {
    let grid = resize(picture, 9, 8, FilterType::Triangle);
    let brightness = |x, y| grid.get_pixel(x, y).to_luma()[0];
    let is_brighter = |x, y| brightness(x, y) > brightness(x + 1, y);
    (0..64).fold(0, |hash, cell| (hash << 1) | u64::from(is_brighter(cell % 8, cell / 8)))
}

fn add_files(mut picture: RgbaImage, widths: &[u32], job: &Job) -> Result<Facts, Refusal> {
    let is_transparent = picture.pixels().any(|pixel| pixel[3] < 255);
    if is_transparent {
        // Invisible colours must neither be published nor blend into their neighbours.
        map_colours(&mut picture, |colour, alpha| colour * alpha / 255);
    }
    let too_narrow = widths.iter().filter(|&&width| !fits(&picture, width)).count();
    for mut width in widths.iter().copied().take(too_narrow + 1).rev() {
        let file = loop {
            picture = shrink(picture, width);
            let file = encode(&picture, is_transparent)?;
            if file.len() <= job.file_bytes_max {
                break file;
            }
            width = width * 3 / 4;
        };
        (job.add_file)(job.receiver, picture.width(), picture.height(), file.as_ptr(), file.len());
    }
    Ok(Facts { perceptual_hash: perceptual_hash(&picture), is_transparent })
}

/// # Safety
/// The pointers in `job` must be valid as picture.h describes them.
#[no_mangle]
pub unsafe extern "C" fn resalehub_picture_convert(job: &Job, facts: &mut Facts) -> u8 {
    let file = borrowed(job.bytes, job.size);
    let media_type = CStr::from_ptr(job.media_type).to_string_lossy();
    let widths = std::slice::from_raw_parts(job.widths, job.width_count);
    let convert = || add_files(decode_upright(file, &media_type, job.pixels_max)?, widths, job);
    match catch_panic(convert).unwrap_or(Err(Refusal::Damaged)) {
        Ok(found) => {
            *facts = found;
            0
        }
        Err(refusal) => refusal as u8,
    }
}
