//! Re-encodes a photo or a logo. Only its pixels are carried over, so the place, the camera and anything hidden in the file are left behind.

mod canvas;
mod colour;
mod decode;
mod ground;
mod orientation;
mod png;

use jpeg_encoder::{ColorType, Encoder, SamplingFactor};

use self::canvas::Canvas;
use super::error::FileError;
use super::jpeg::Jpeg;

/// The margin of a dark ground, as a part of the picture's shorter side.
const MARGIN_ONE_IN: usize = 8;

/// How a picture is stored.
pub(super) struct Format {
    /// The most that its width and height may be, when it is upright.
    frame: [usize; 2],
    quality: u8,
    sampling: SamplingFactor,
    /// Whether white parts would be missed on white. A portrait's white shirt is not.
    is_drawing: bool,
}

/// Sharp at three times the size on a ballot. It takes about 50 kB.
pub(super) const PHOTO: Format = Format { frame: [512, 512], quality: 85, sampling: SamplingFactor::F_2_2, is_drawing: false };
/// Sharp in a letterhead of 8 by 2.7 cm at 300 dpi. Colour keeps its full resolution, or coloured lettering would blur.
pub(super) const LOGO: Format = Format { frame: [960, 320], quality: 90, sampling: SamplingFactor::F_1_1, is_drawing: true };

/// Returns an upright JPEG in sRGB that fits the format's frame. A smaller picture keeps its size.
pub(super) fn re_encode(upload: &[u8], format: &Format) -> Result<Jpeg, FileError> {
    let picture = decode::decode(upload)?;
    let mut canvas = Canvas::of(&picture, format.frame);
    let needs_contrast = format.is_drawing && canvas.has_transparency() || ground::hides(ground::WHITE, &canvas);
    let ground = if needs_contrast { ground::contrasting(&canvas) } else { ground::WHITE };
    if ground::hides(ground, &canvas) {
        return Err(FileError::Blank);
    }
    if ground != ground::WHITE {
        // White that touched the edge would run into the paper.
        let margin = canvas.width.min(canvas.height).div_ceil(MARGIN_ONE_IN);
        canvas = Canvas::of(&picture, format.frame.map(|side| side - 2 * margin)).with_margin(margin);
    }
    let (width, height, mut bytes) = (canvas.width as u16, canvas.height as u16, Vec::new());
    let mut encoder = Encoder::new(&mut bytes, format.quality);
    encoder.set_sampling_factor(format.sampling);
    encoder.encode(canvas.laid_on(ground).as_flattened(), width, height, ColorType::Rgb).map_err(|_| FileError::Damaged)?;
    Ok(Jpeg { width, height, bytes })
}

/// Checks the parsers of EXIF and of a PNG's chunks.
#[cfg(feature = "testing")]
pub(super) fn fuzz(data: &[u8]) {
    let orientation = orientation::Orientation::of_exif(data);
    let [width, height] = orientation.upright_size([3, 2]);
    assert!(matches!(orientation.source_of([width - 1, height - 1], [3, 2]), [0 | 2, 0 | 1]), "a corner stays a corner");
    let _ = png::profile(data);
    if let Some(bare) = png::without_extras(data) {
        assert!(bare.len() <= data.len());
        assert_eq!(png::without_extras(&bare).as_ref(), Some(&bare));
    }
}

#[cfg(test)]
mod tests;
