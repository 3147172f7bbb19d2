//! Fuzzes the check of a picture's container. To compile container.rs without its crate, this file
//! imitates the few items that it uses from picture.rs and from the crate `image`.

extern crate self as image;

#[path = "../../rust/src/picture/container.rs"]
mod container;

#[derive(Debug, PartialEq)]
enum Refusal {
    HasScript,
    Animated,
    TooLarge,
    Damaged,
}

fn check_size((width, height): (u32, u32), pixels_max: u64) -> Result<(), Refusal> {
    (u64::from(width) * u64::from(height) <= pixels_max).then_some(()).ok_or(Refusal::TooLarge)
}

#[derive(Clone, Copy, PartialEq)]
enum ImageFormat {
    Jpeg,
    Png,
    WebP,
    Other,
}

fn guess_format(file: &[u8]) -> Result<ImageFormat, Refusal> {
    match file {
        [0xFF, 0xD8, 0xFF, ..] => Ok(ImageFormat::Jpeg),
        [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1A, b'\n', ..] => Ok(ImageFormat::Png),
        [b'R', b'I', b'F', b'F', ..] => Ok(ImageFormat::WebP),
        _ => Ok(ImageFormat::Other),
    }
}

mod metadata {
    #[derive(Debug, PartialEq)]
    pub enum Orientation {
        NoTransforms,
        Transformed(u8),
    }

    impl Orientation {
        pub fn from_exif(value: u8) -> Option<Self> {
            (2..=8).contains(&value).then_some(Self::Transformed(value))
        }
    }
}

/// Returns whether the file is accepted.
///
/// # Safety
/// `bytes` must point to `size` bytes.
#[no_mangle]
pub unsafe extern "C" fn resalehub_fuzz_picture_container(bytes: *const u8, size: usize) -> bool {
    let file = std::slice::from_raw_parts(bytes, size);
    let format = guess_format(file).unwrap();
    let inspect = |parts: &[&[u8]]| container::inspect(&parts.concat(), format, 1 << 20);
    let whole = inspect(&[file]);
    if whole.is_err() {
        return false;
    }
    assert_eq!(inspect(&[file, b"<ScRiPt"]), Err(Refusal::HasScript), "a script is refused");
    if format != ImageFormat::WebP {
        assert_eq!(inspect(&[file, b"preview"]), whole, "data after the end is ignored");
        let half = inspect(&[&file[..size / 2]]);
        assert!(half.is_err() || half == whole, "a truncated file is refused");
    } else if size >= 12 {
        let padding = &[0][..size % 2];
        assert_eq!(inspect(&[file, padding, b"JUNK\0\0\0\0"]), whole, "other chunks are ignored");
        let animated = inspect(&[file, padding, b"ANMF\0\0\0\0"]);
        assert_eq!(animated, Err(Refusal::Animated), "every chunk is examined");
    }
    true
}
