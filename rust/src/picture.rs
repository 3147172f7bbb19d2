//! The C interface that picture.h documents. A panic of a decoder counts as a damaged file.

mod colour;
mod container;
mod decode;
mod memory;
mod qr_code;
mod scale;

use std::ffi::c_void;
use std::io::ErrorKind;

use image::codecs::jpeg::JpegEncoder;
use image::imageops::{resize, FilterType};
use image::metadata::Orientation;
use image::{DynamicImage, ImageError, ImageFormat, Pixel, RgbaImage};

use crate::{borrowed, catch_panic};
use decode::check_size;

const JPEG_QUALITY: u8 = 80;

enum Refusal {
    HasScript = 1,
    Animated,
    TooLarge,
    NeedsTooMuchMemory,
    Damaged,
}

impl From<ImageError> for Refusal {
    fn from(error: ImageError) -> Refusal {
        match error {
            ImageError::Limits(_) => Refusal::NeedsTooMuchMemory,
            ImageError::IoError(why) if why.kind() == ErrorKind::OutOfMemory => {
                Refusal::NeedsTooMuchMemory
            }
            _ => Refusal::Damaged,
        }
    }
}

#[repr(C)]
pub struct Size {
    width: u32,
    height: u32,
    rgba: *const u8,
    jpeg: *const u8,
    jpeg_size: usize,
    is_transparent: bool,
}

#[repr(C)]
pub struct Job {
    bytes: *const u8,
    size: usize,
    pixels_max: u64,
    widths: *const u32,
    width_count: usize,
    wants_jpeg: bool,
    add_size: extern "C" fn(*mut c_void, &Size) -> bool,
    receiver: *mut c_void,
}

#[repr(C)]
pub struct Facts {
    perceptual_hash: u64,
    is_transparent: bool,
    has_qr_code: bool,
}

/// Returns the picture upright, in sRGB, and less than twice as large as `widest` needs it. It is
/// reduced first, so that no other step needs a second buffer of the full size.
fn read_picture(file: &[u8], pixels_max: u64, widest: u32) -> Result<RgbaImage, Refusal> {
    use Orientation::{Rotate270, Rotate270FlipH, Rotate90, Rotate90FlipH};
    let format = image::guess_format(file)?;
    let orientation = container::inspect(file, format, pixels_max)?;
    let (pixels, profile) = decode::decode(file, format, pixels_max)?;
    let extent = match orientation {
        Rotate90 | Rotate270 | Rotate90FlipH | Rotate270FlipH => {
            scale::extent((pixels.height, pixels.width))
        }
        _ => scale::extent((pixels.width, pixels.height)),
    };
    let reduced = scale::reduce(pixels, extent / widest);
    let mut picture = DynamicImage::from(colour::to_srgb(reduced, profile));
    picture.apply_orientation(orientation);
    Ok(picture.into_rgba8())
}

fn map_colours(picture: &mut RgbaImage, with_alpha: impl Fn(u32, u32) -> u32) {
    for pixel in picture.pixels_mut() {
        let alpha = u32::from(pixel[3]);
        pixel.apply_without_alpha(|colour| with_alpha(colour.into(), alpha).min(255) as u8);
    }
}

fn encode_jpeg(picture: &RgbaImage) -> Result<Vec<u8>, Refusal> {
    let mut jpeg = Vec::new();
    JpegEncoder::new_with_quality(&mut jpeg, JPEG_QUALITY).encode_image(picture)?;
    Ok(jpeg)
}

/// Returns whether the receiver has taken the picture, whose colours must be multiplied by alpha.
fn offer(picture: &RgbaImage, is_transparent: bool, job: &Job) -> Result<bool, Refusal> {
    let add = |rgba: &RgbaImage, jpeg: &[u8]| {
        let (width, height) = rgba.dimensions();
        let (rgba, jpeg, jpeg_size) = (rgba.as_ptr(), jpeg.as_ptr(), jpeg.len());
        let size = Size { width, height, rgba, jpeg, jpeg_size, is_transparent };
        (job.add_size)(job.receiver, &size)
    };
    if is_transparent {
        let mut plain = picture.clone();
        map_colours(&mut plain, |colour, alpha| (colour * 255).checked_div(alpha).unwrap_or(0));
        return Ok(add(&plain, &[]));
    }
    let jpeg = if job.wants_jpeg { encode_jpeg(picture)? } else { Vec::new() };
    Ok(add(picture, &jpeg))
}

/// Returns the difference hash: on a grid of 9 by 8, one bit says whether a cell is brighter than
/// the next one in its row. Scaling and compression change only a few bits.
fn perceptual_hash(picture: &RgbaImage) -> u64 {
    let grid = resize(picture, 9, 8, FilterType::Triangle);
    let brightness = |x, y| grid.get_pixel(x, y).to_luma()[0];
    let is_brighter = |x, y| brightness(x, y) > brightness(x + 1, y);
    (0..64).fold(0, |hash, cell| (hash << 1) | u64::from(is_brighter(cell % 8, cell / 8)))
}

fn add_sizes(mut picture: RgbaImage, widths: &[u32], job: &Job) -> Result<Facts, Refusal> {
    let is_transparent = picture.pixels().any(|pixel| pixel[3] < 255);
    if is_transparent {
        // Invisible colours must neither be published nor blend into their neighbours.
        map_colours(&mut picture, |colour, alpha| colour * alpha / 255);
    }
    let extent = scale::extent(picture.dimensions());
    let too_narrow = widths.iter().filter(|&&width| width < extent).count();
    let mut has_qr_code = false;
    for mut width in widths.iter().copied().take(too_narrow + 1).rev() {
        picture = scale::shrink(picture, width);
        while !offer(&picture, is_transparent, job)? {
            width = width * 3 / 4;
            picture = scale::shrink(picture, width);
        }
        // A small code needs a large size, and a grainy one a small size.
        has_qr_code = has_qr_code || qr_code::is_in(&picture);
    }
    Ok(Facts { perceptual_hash: perceptual_hash(&picture), is_transparent, has_qr_code })
}

/// # Safety
/// The pointers in `job` must be valid as picture.h describes them.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_picture_convert(job: &Job, facts: &mut Facts) -> u8 {
    let file = unsafe { borrowed(job.bytes, job.size) };
    let widths = unsafe { std::slice::from_raw_parts(job.widths, job.width_count) };
    let widest = widths[widths.len() - 1];
    let convert = || add_sizes(read_picture(file, job.pixels_max, widest)?, widths, job);
    match catch_panic(convert).unwrap_or(Err(Refusal::Damaged)) {
        Ok(found) => {
            *facts = found;
            0
        }
        Err(refusal) => refusal as u8,
    }
}

/// # Safety
/// `bytes` must point to `size` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_picture_webp_to_jpeg(
    bytes: *const u8,
    size: usize,
    pixels_max: u64,
    take: extern "C" fn(*mut c_void, *const u8, usize),
    receiver: *mut c_void,
) -> bool {
    let file = unsafe { borrowed(bytes, size) };
    let convert = || {
        let (pixels, _) = decode::decode(file, ImageFormat::WebP, pixels_max)?;
        encode_jpeg(&colour::to_srgb(pixels, None))
    };
    let Ok(Ok(jpeg)) = catch_panic(convert) else { return false };
    take(receiver, jpeg.as_ptr(), jpeg.len());
    true
}
