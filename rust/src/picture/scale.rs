//! Scales pictures down. A picture fits a width if it is at most that wide and twice that high.

use image::imageops::{resize, FilterType};
use image::RgbaImage;

use super::decode::{Channels, Pixels};

/// Returns the smallest width that a picture of this size fits.
pub(super) fn extent((width, height): (u32, u32)) -> u32 {
    width.max(height.div_ceil(2))
}

/// Replaces each square of `factor` by `factor` pixels with its mean. Unlike `shrink`, which needs
/// 16 bytes for each pixel of a half-scaled picture, this needs no memory besides its result.
pub(super) fn reduce(pixels: Pixels, factor: u32) -> Pixels {
    if factor < 2 {
        return pixels;
    }
    let bytes = match pixels.channels {
        Channels::Grey => means::<1, false>(&pixels, factor as usize),
        Channels::GreyAlpha => means::<2, true>(&pixels, factor as usize),
        Channels::Rgb => means::<3, false>(&pixels, factor as usize),
        Channels::Rgba => means::<4, true>(&pixels, factor as usize),
        Channels::Cmyk | Channels::Ycck => means::<4, false>(&pixels, factor as usize),
    };
    let (width, height) = (pixels.width.div_ceil(factor), pixels.height.div_ceil(factor));
    Pixels { width, height, channels: pixels.channels, bytes }
}

/// Colours are weighted by their alpha, so that invisible ones do not blend into their neighbours.
fn means<const CHANNELS: usize, const HAS_ALPHA: bool>(pixels: &Pixels, factor: usize) -> Vec<u8> {
    let (width, height) = (pixels.width as usize, pixels.height as usize);
    let row_size = width * CHANNELS;
    let mut out = Vec::with_capacity(width.div_ceil(factor) * height.div_ceil(factor) * CHANNELS);
    for band in pixels.bytes.chunks(row_size * factor) {
        for left in (0..width).step_by(factor) {
            let columns = left * CHANNELS..width.min(left + factor) * CHANNELS;
            let (mut sums, mut weights, mut count) = ([0; CHANNELS], 0, 0);
            for row in band.chunks_exact(row_size) {
                for pixel in row[columns.clone()].as_chunks::<CHANNELS>().0 {
                    let weight = if HAS_ALPHA { u32::from(pixel[CHANNELS - 1]) } else { 1 };
                    for (sum, &value) in sums.iter_mut().zip(pixel) {
                        *sum += u32::from(value) * weight;
                    }
                    weights += weight;
                    count += 1;
                }
            }
            let mut mean = sums.map(|sum: u32| ((sum + weights / 2) / weights.max(1)) as u8);
            if HAS_ALPHA {
                mean[CHANNELS - 1] = ((weights + count / 2) / count) as u8;
            }
            out.extend_from_slice(&mean);
        }
    }
    out
}

/// Scales a picture down until it fits this width.
pub(super) fn shrink(picture: RgbaImage, width: u32) -> RgbaImage {
    let from = extent(picture.dimensions());
    if from <= width {
        return picture;
    }
    let scale = |side: u32| ((side * width + from / 2) / from).max(1);
    resize(&picture, scale(picture.width()), scale(picture.height()), FilterType::CatmullRom)
}
