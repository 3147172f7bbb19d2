//! Converts pixels to sRGB. As in a browser, a profile that is damaged or does not fit the pixels
//! is ignored, and pixels without a profile are taken for sRGB.

use image::RgbaImage;
use moxcms::{ColorProfile, DataColorSpace, Layout, TransformOptions};

use super::decode::{Channels, Pixels};
use crate::catch_panic;

/// The tags that describe how a profile's colours are read (ICC.1:2022, section 9.2).
const COLOUR_TAGS: [&[u8]; 12] = [
    b"rXYZ", b"gXYZ", b"bXYZ", b"rTRC", b"gTRC", b"bTRC", b"kTRC", b"A2B0", b"A2B1", b"wtpt",
    b"chad", b"cicp",
];

pub(super) fn to_srgb(mut pixels: Pixels, profile: Option<Vec<u8>>) -> RgbaImage {
    to_amounts_of_ink(&mut pixels);
    let mut picture = RgbaImage::new(pixels.width, pixels.height);
    let converted = catch_panic(|| apply_profile(&pixels, profile?, &mut picture));
    if converted != Ok(Some(())) {
        copy_without_profile(&pixels, &mut picture);
    }
    picture
}

/// Makes the four channels of a CMYK picture what a profile expects: 255 is full ink.
fn to_amounts_of_ink(pixels: &mut Pixels) {
    match pixels.channels {
        Channels::Cmyk => pixels.bytes.iter_mut().for_each(|value| *value = 255 - *value),
        Channels::Ycck => pixels.bytes.as_chunks_mut::<4>().0.iter_mut().for_each(|pixel| {
            // The formulas are those of JFIF (ITU-T T.871).
            let [y, cb, cr] = [pixel[0], pixel[1], pixel[2]].map(f32::from);
            let (cb, cr) = (cb - 128.0, cr - 128.0);
            let inks = [y + 1.402 * cr, y - 0.344_136 * cb - 0.714_136 * cr, y + 1.772 * cb];
            pixel[..3].copy_from_slice(&inks.map(|ink| (ink + 0.5) as u8));
            pixel[3] = 255 - pixel[3];
        }),
        _ => {}
    }
}

/// Blanks the names of all tags but the first of each of COLOUR_TAGS. The parser copies what each
/// entry points to, so thousands of texts that share their bytes would multiply a profile's size.
fn hide_other_tags(profile: &mut [u8]) -> Option<()> {
    let (count, table) = profile.get_mut(128..)?.split_first_chunk_mut::<4>()?;
    let mut wanted = COLOUR_TAGS.to_vec();
    let (entries, _) = table.as_chunks_mut::<12>();
    for entry in entries.iter_mut().take(u32::from_be_bytes(*count) as usize) {
        match wanted.iter().position(|name| entry.starts_with(name)) {
            Some(found) => _ = wanted.swap_remove(found),
            None => entry[..4].fill(0),
        }
    }
    Some(())
}

fn apply_profile(pixels: &Pixels, mut profile: Vec<u8>, picture: &mut RgbaImage) -> Option<()> {
    let (space, layout) = match pixels.channels {
        Channels::Grey => (DataColorSpace::Gray, Layout::Gray),
        Channels::GreyAlpha => (DataColorSpace::Gray, Layout::GrayAlpha),
        Channels::Rgb => (DataColorSpace::Rgb, Layout::Rgb),
        Channels::Rgba => (DataColorSpace::Rgb, Layout::Rgba),
        Channels::Cmyk | Channels::Ycck => (DataColorSpace::Cmyk, Layout::Rgba),
    };
    hide_other_tags(&mut profile)?;
    let source =
        ColorProfile::new_from_slice(&profile).ok().filter(|one| one.color_space == space)?;
    let (srgb, options) = (ColorProfile::new_srgb(), TransformOptions::default());
    let transform = source.create_transform_8bit(layout, &srgb, Layout::Rgba, options).ok()?;
    transform.transform(&pixels.bytes, picture).ok()
}

fn copy_without_profile(pixels: &Pixels, picture: &mut RgbaImage) {
    let light = |ink: u8, black: u8| (u32::from(255 - ink) * u32::from(255 - black) / 255) as u8;
    for (from, to) in pixels.bytes.chunks_exact(pixels.channels.count()).zip(picture.pixels_mut()) {
        to.0 = match pixels.channels {
            Channels::Grey => [from[0], from[0], from[0], 255],
            Channels::GreyAlpha => [from[0], from[0], from[0], from[1]],
            Channels::Rgb => [from[0], from[1], from[2], 255],
            Channels::Rgba => [from[0], from[1], from[2], from[3]],
            Channels::Cmyk | Channels::Ycck => {
                [light(from[0], from[3]), light(from[1], from[3]), light(from[2], from[3]), 255]
            }
        };
    }
}
