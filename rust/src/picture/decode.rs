//! Decodes a file into its pixels, in the channels that the file has, and within a bound on memory.

use std::io::{BufReader, Cursor};

use image::codecs::{png::PngDecoder, webp::WebPDecoder};
use image::{ImageDecoder, ImageFormat, Limits};
use zune_jpeg::zune_core::{bytestream::ZCursor, colorspace::ColorSpace, options::DecoderOptions};
use zune_jpeg::JpegDecoder;

use super::{memory, Refusal};

const SIDE_MAX: u32 = 16_000;
/// Limit for the buffers that a decoder needs besides the pixels, such as unpacked metadata.
const DECODER_BYTES_MAX: usize = 8 << 20;
const BYTES_PER_PIXEL_MAX: usize = 12;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Channels {
    Grey,
    GreyAlpha,
    Rgb,
    Rgba,
    /// As in a JPEG file: 255 is no ink.
    Cmyk,
    /// The amounts of cyan, magenta and yellow are coded like RGB as YCbCr. Black is as in `Cmyk`.
    Ycck,
}

impl Channels {
    pub fn count(self) -> usize {
        match self {
            Channels::Grey => 1,
            Channels::GreyAlpha => 2,
            Channels::Rgb => 3,
            Channels::Rgba | Channels::Cmyk | Channels::Ycck => 4,
        }
    }
}

pub(super) struct Pixels {
    pub width: u32,
    pub height: u32,
    pub channels: Channels,
    /// One byte for each channel of each pixel, row by row.
    pub bytes: Vec<u8>,
}

/// The pixels of a file, and its ICC profile if it has one.
type Decoded = Result<(Pixels, Option<Vec<u8>>), Refusal>;

pub(super) fn check_size((width, height): (u32, u32), pixels_max: u64) -> Result<(), Refusal> {
    match u64::from(width) * u64::from(height) {
        0 => Err(Refusal::Damaged),
        pixels if pixels > pixels_max || width.max(height) > SIDE_MAX => Err(Refusal::TooLarge),
        _ => Ok(()),
    }
}

pub(super) fn decode(file: &[u8], format: ImageFormat, pixels_max: u64) -> Decoded {
    if format == ImageFormat::Jpeg {
        return decode_jpeg(file, pixels_max);
    }
    memory::set_budget(DECODER_BYTES_MAX + 2 * file.len()); // decoders copy the file
    let budgeted = BufReader::new(memory::BudgetedFile(Cursor::new(file)));
    if format == ImageFormat::WebP {
        return read_pixels(WebPDecoder::new(budgeted)?, pixels_max);
    }
    let mut limits = Limits::default();
    limits.max_alloc = Some(DECODER_BYTES_MAX as u64);
    read_pixels(PngDecoder::with_limits(budgeted, limits)?, pixels_max)
}

fn read_pixels(mut decoder: impl ImageDecoder, pixels_max: u64) -> Decoded {
    let (width, height) = decoder.dimensions();
    check_size((width, height), pixels_max)?;
    if decoder.total_bytes() > 4 * pixels_max {
        return Err(Refusal::NeedsTooMuchMemory); // 16 bits for each channel
    }
    let profile = decoder.icc_profile().ok().flatten();
    let profile_size = profile.as_ref().map_or(0, Vec::len);
    memory::raise_budget(BYTES_PER_PIXEL_MAX * (width * height) as usize + profile_size);
    let colour = decoder.color_type();
    let mut bytes = vec![0; decoder.total_bytes() as usize];
    decoder.read_image(&mut bytes)?;
    if colour.bytes_per_pixel() > colour.channel_count() {
        narrow_to_8_bits(&mut bytes);
    }
    let channels = match (colour.has_color(), colour.has_alpha()) {
        (false, false) => Channels::Grey,
        (false, true) => Channels::GreyAlpha,
        (true, false) => Channels::Rgb,
        (true, true) => Channels::Rgba,
    };
    Ok((Pixels { width, height, channels, bytes }, profile))
}

fn narrow_to_8_bits(bytes: &mut Vec<u8>) {
    let count = bytes.len() / 2;
    for at in 0..count {
        bytes[at] = (u16::from_ne_bytes([bytes[2 * at], bytes[2 * at + 1]]) >> 8) as u8;
    }
    bytes.truncate(count);
    bytes.shrink_to_fit();
}

/// The memory of this decoder follows from the size of the picture, so it needs no budget.
fn decode_jpeg(file: &[u8], pixels_max: u64) -> Decoded {
    let options = DecoderOptions::default()
        .set_strict_mode(false)
        .set_max_width(usize::MAX)
        .set_max_height(usize::MAX);
    let mut head = JpegDecoder::new_with_options(ZCursor::new(file), options);
    head.decode_headers().or(Err(Refusal::Damaged))?;
    let info = head.info().ok_or(Refusal::Damaged)?;
    let (width, height) = (info.width.into(), info.height.into());
    check_size((width, height), pixels_max)?;
    let (channels, space) = match (info.components, head.input_colorspace()) {
        (1, _) => (Channels::Grey, ColorSpace::Luma),
        (4, Some(ColorSpace::YCCK)) => (Channels::Ycck, ColorSpace::YCCK),
        (4, Some(ColorSpace::CMYK)) => (Channels::Cmyk, ColorSpace::CMYK),
        _ => (Channels::Rgb, ColorSpace::RGB),
    };
    let mut bytes = vec![0; (width * height) as usize * channels.count()];
    JpegDecoder::new_with_options(ZCursor::new(file), options.jpeg_set_out_colorspace(space))
        .decode_into(&mut bytes)
        .or(Err(Refusal::Damaged))?;
    Ok((Pixels { width, height, channels, bytes }, head.icc_profile()))
}
