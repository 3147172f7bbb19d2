//! Looks for a QR code. rqrr has no limit of its own, and its time is cubic in the number of corner
//! marks. So it works on a canvas that counts its steps and unwinds when there are too many.
//! A clock would not do: a repeated upload must give the same result.

use std::cell::Cell;
use std::panic::resume_unwind;

use image::{GenericImage, GenericImageView, GrayImage, Luma, Pixel, Rgba, RgbaImage};

use crate::catch_panic;

const STEPS_FOR_PIXEL: usize = 24;
/// Fitting a grid takes the same steps in a picture of any size.
const STEPS_FOR_GRIDS: usize = 8_000_000;
/// A code has three corner marks. rqrr compares them without a step on the canvas.
const CORNER_MARKS_MAX: usize = 150;
/// The value with which rqrr paints each corner mark, in one go.
const CORNER_MARK: u8 = 2;

fn spend(left: &Cell<usize>, amount: usize) {
    left.set(left.get().checked_sub(amount).unwrap_or_else(|| resume_unwind(Box::new(()))));
}

struct Canvas<'a> {
    pixels: GrayImage,
    last_painted: u8,
    steps_left: &'a Cell<usize>,
    marks_left: &'a Cell<usize>,
}

impl Clone for Canvas<'_> {
    fn clone(&self) -> Self {
        spend(self.steps_left, self.pixels.len() / 16 + 10_000);
        Canvas { pixels: self.pixels.clone(), ..*self }
    }
}

impl GenericImageView for Canvas<'_> {
    type Pixel = Luma<u8>;

    // A search outside of the picture calls nothing but this.
    fn dimensions(&self) -> (u32, u32) {
        spend(self.steps_left, 1);
        self.pixels.dimensions()
    }

    fn get_pixel(&self, x: u32, y: u32) -> Luma<u8> {
        spend(self.steps_left, 1);
        self.pixels[(x, y)]
    }
}

impl GenericImage for Canvas<'_> {
    fn put_pixel(&mut self, x: u32, y: u32, pixel: Luma<u8>) {
        if pixel[0] == CORNER_MARK && self.last_painted != CORNER_MARK {
            spend(self.marks_left, 1);
        }
        self.last_painted = pixel[0];
        self.pixels[(x, y)] = pixel;
    }

    fn get_pixel_mut(&mut self, x: u32, y: u32) -> &mut Luma<u8> {
        &mut self.pixels[(x, y)]
    }

    fn blend_pixel(&mut self, x: u32, y: u32, pixel: Luma<u8>) {
        self.put_pixel(x, y, pixel);
    }
}

fn has_dark_code(picture: &RgbaImage, brightness: impl Fn(Rgba<u8>) -> u8) -> bool {
    let (width, height) = picture.dimensions();
    let pixels = GrayImage::from_fn(width, height, |x, y| Luma([brightness(picture[(x, y)])]));
    let steps_left = &Cell::new(pixels.len() * STEPS_FOR_PIXEL + STEPS_FOR_GRIDS);
    let marks_left = &Cell::new(CORNER_MARKS_MAX);
    let canvas = Canvas { pixels, last_painted: 0, steps_left, marks_left };
    let search = || {
        let mut prepared = rqrr::PreparedImage::prepare(canvas);
        prepared.detect_grids().iter().any(|grid| grid.decode_to(std::io::sink()).is_ok())
    };
    catch_panic(search).unwrap_or(false)
}

/// Returns whether a code can be read, dark on light or light on dark. The colours must be
/// multiplied by alpha. A search that fails or reaches a limit finds nothing.
pub(super) fn is_in(picture: &RgbaImage) -> bool {
    has_dark_code(picture, |pixel| pixel.to_luma()[0].saturating_add(255 - pixel[3]))
        || has_dark_code(picture, |pixel| 255 - pixel.to_luma()[0])
}
