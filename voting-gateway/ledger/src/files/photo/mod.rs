//! Re-encodes a photo or a logo. Only its pixels are carried over, so the place, the camera and anything hidden in the file are left behind.

mod decode;
mod orientation;
mod png;

use jpeg_encoder::{ColorType, Encoder, SamplingFactor};

use self::decode::Picture;
use super::error::FileError;
use super::jpeg::Jpeg;

const WHITE: u64 = 255;
/// Anything lighter cannot be made out on white.
const FAINTEST: u8 = 240;

/// How a picture is stored.
pub(super) struct Format {
    /// The most that its width and height may be, when it is upright.
    frame: [usize; 2],
    quality: u8,
    sampling: SamplingFactor,
}

/// Sharp at three times the size on a ballot. It takes about 50 kB.
pub(super) const PHOTO: Format = Format { frame: [512, 512], quality: 85, sampling: SamplingFactor::F_2_2 };
/// Sharp in a letterhead of 8 by 2.7 cm at 300 dpi. Colour keeps its full resolution, or coloured lettering would blur.
pub(super) const LOGO: Format = Format { frame: [960, 320], quality: 90, sampling: SamplingFactor::F_1_1 };

/// Returns an upright JPEG that fits the format's frame. A smaller picture keeps its size.
pub(super) fn re_encode(upload: &[u8], format: &Format) -> Result<Jpeg, FileError> {
    let picture = decode::decode(upload)?;
    let size = fitted([picture.width, picture.height], picture.orientation.upright_size(format.frame));
    let [width, height] = picture.orientation.upright_size(size);
    let upright = (0..height).flat_map(|y| (0..width).map(move |x| [x, y]));
    let rgb: Vec<u8> = upright.flat_map(|at| mean_colour(&picture, picture.orientation.source_of(at, size), size)).collect();
    if picture.has_transparency() && rgb.iter().all(|value| *value > FAINTEST) {
        return Err(FileError::Blank);
    }
    let (width, height, mut bytes) = (width as u16, height as u16, Vec::new());
    let mut encoder = Encoder::new(&mut bytes, format.quality);
    encoder.set_sampling_factor(format.sampling);
    encoder.encode(&rgb, width, height, ColorType::Rgb).map_err(|_| FileError::Damaged)?;
    Ok(Jpeg { width, height, bytes })
}

/// Scales a size down until it fits a frame.
fn fitted([width, height]: [usize; 2], [max_width, max_height]: [usize; 2]) -> [usize; 2] {
    let (tightest, max) = if width * max_height > height * max_width { (width, max_width) } else { (height, max_height) };
    let tightest = tightest.max(max);
    [width, height].map(|side| ((side * max + tightest / 2) / tightest).max(1))
}

/// Returns a pixel of the picture when it is scaled down to `[width, height]` and laid on white.
fn mean_colour(picture: &Picture, [x, y]: [usize; 2], [width, height]: [usize; 2]) -> [u8; 3] {
    let columns = x * picture.width / width..(x + 1) * picture.width / width;
    let rows = y * picture.height / height..(y + 1) * picture.height / height;
    let (mut sums, count) = ([0; 3], (columns.len() * rows.len()) as u64);
    for pixel in rows.flat_map(|row| picture.pixels(row, columns.clone())) {
        let (colour, alpha) = match *pixel {
            [grey] => ([grey; 3], u8::MAX),
            [grey, alpha] => ([grey; 3], alpha),
            [red, green, blue] => ([red, green, blue], u8::MAX),
            [red, green, blue, alpha] => ([red, green, blue], alpha),
            _ => continue,
        };
        for (sum, value) in sums.iter_mut().zip(colour) {
            *sum += u64::from(value) * u64::from(alpha) + WHITE * u64::from(u8::MAX - alpha);
        }
    }
    sums.map(|sum| (sum / (count * u64::from(u8::MAX))) as u8)
}

/// Checks the parsers of EXIF and of a PNG's chunks.
#[cfg(feature = "testing")]
pub(super) fn fuzz(data: &[u8]) {
    let orientation = orientation::Orientation::of_exif(data);
    let [width, height] = orientation.upright_size([3, 2]);
    assert!(matches!(orientation.source_of([width - 1, height - 1], [3, 2]), [0 | 2, 0 | 1]), "a corner stays a corner");
    if let Some(bare) = png::without_extras(data) {
        assert!(bare.len() <= data.len());
        assert_eq!(png::without_extras(&bare).as_ref(), Some(&bare));
    }
}
