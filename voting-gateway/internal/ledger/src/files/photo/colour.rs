//! Converts colours to sRGB, which is what browsers, mail programs and PDF readers assume of a picture without a profile.

use qcms::{DataType, Intent, Profile, Transform};

use super::decode::Picture;

/// Where a profile's header names its colour space (ICC.1, section 7.2.6).
const COLOUR_SPACE: std::ops::Range<usize> = 16..20;

/// Converts pixels that were taken from `picture`: three colours and opacity, or four inks. A profile that is damaged, or is for
/// another kind of picture, is ignored, as browsers do.
pub(super) fn convert(pixels: &mut [[u8; 4]], picture: &Picture) {
    let converted = picture.profile.as_deref().and_then(|profile| by_profile(pixels, picture.is_cmyk, profile));
    if let Some(rgb) = &converted {
        for (pixel, [red, green, blue]) in pixels.iter_mut().zip(rgb.as_chunks::<3>().0) {
            *pixel = [*red, *green, *blue, if picture.is_cmyk { u8::MAX } else { pixel[3] }];
        }
    } else if picture.is_cmyk {
        for pixel in pixels {
            let [cyan, magenta, yellow, black] = pixel.map(|ink| u16::from(u8::MAX - ink));
            let [red, green, blue] = [cyan, magenta, yellow].map(|light| (light * black / u16::from(u8::MAX)) as u8);
            *pixel = [red, green, blue, u8::MAX];
        }
    }
}

/// Returns three bytes for each pixel.
fn by_profile(pixels: &[[u8; 4]], is_cmyk: bool, profile: &[u8]) -> Option<Vec<u8>> {
    // The library trusts its caller to give it the kind of pixels that the profile is for.
    let kind = match (profile.get(COLOUR_SPACE)?, is_cmyk) {
        (b"CMYK", true) => DataType::CMYK,
        (b"RGB ", false) => DataType::RGB8,
        (b"GRAY", false) if pixels.iter().all(|[red, green, blue, _]| red == green && green == blue) => DataType::Gray8,
        _ => return None,
    };
    let (from, mut to) = (Profile::new_from_slice(profile, false)?, Profile::new_sRGB());
    to.precache_output_transform();
    let transform = Transform::new_to(&from, &to, kind, DataType::RGB8, Intent::Perceptual)?;
    let samples: Vec<u8> = pixels.iter().flat_map(|pixel| pixel.iter().copied().take(kind.bytes_per_pixel())).collect();
    let mut rgb = vec![0; pixels.len() * 3];
    transform.convert(&samples, &mut rgb);
    Some(rgb)
}
