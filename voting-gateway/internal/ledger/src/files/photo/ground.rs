//! Chooses what shows through a transparent picture. The ground becomes part of the stored picture, so it looks the same in a dark
//! theme, in a mail and on paper.

use super::canvas::Canvas;

pub(super) const WHITE: [u8; 3] = [255; 3];
const DARK: [u8; 3] = [38, 42, 48];
/// For white and black parts side by side.
const GREY: [u8; 3] = [136; 3];

/// A part belongs to the outline if it is this close to transparency. That reaches past a fringe left by cutting the picture out.
const OUTLINE_PIXELS: usize = 3;
/// The least luma that is lost on white, and the brightest channel that is lost on [`DARK`].
const LIGHT_FROM: u32 = 215;
const DARK_UP_TO: u8 = 110;
/// A colour matters if one part in this many of the outline has it.
const MATTERS_ONE_IN: u64 = 5;
/// Colours that differ by less than this cannot be told apart.
const LEAST_CONTRAST: u8 = 15;

/// Returns a ground that the picture's outline stands out from. White within a coloured shape needs no help.
pub(super) fn contrasting(canvas: &Canvas) -> [u8; 3] {
    let is_clear = |x: usize, y: usize| canvas.pixel(x, y).is_some_and(|[.., alpha]| alpha < 128);
    let is_outline = |x: usize, y: usize| {
        let around = |by: usize| [(x + by, y), (x.wrapping_sub(by), y), (x, y + by), (x, y.wrapping_sub(by))];
        (0..=OUTLINE_PIXELS).flat_map(around).any(|(x, y)| is_clear(x, y))
    };
    let (mut all, mut light, mut dark) = (0_u64, 0_u64, 0_u64);
    for (at, [red, green, blue, alpha]) in canvas.pixels.iter().copied().enumerate() {
        if alpha > 0 && is_outline(at % canvas.width, at / canvas.width) {
            let luma = (299 * u32::from(red) + 587 * u32::from(green) + 114 * u32::from(blue)) / 1_000;
            all += u64::from(alpha);
            light += if luma >= LIGHT_FROM { u64::from(alpha) } else { 0 };
            dark += if red.max(green).max(blue) <= DARK_UP_TO { u64::from(alpha) } else { 0 };
        }
    }
    match [light, dark].map(|part| part * MATTERS_ONE_IN > all) {
        [false, _] => WHITE,
        [true, false] => DARK,
        [true, true] => GREY,
    }
}

/// Whether nothing of a transparent picture would be seen on this ground.
pub(super) fn hides(ground: [u8; 3], canvas: &Canvas) -> bool {
    let is_lost = |colour: &[u8; 3]| colour.iter().zip(ground).all(|(value, ground)| value.abs_diff(ground) < LEAST_CONTRAST);
    canvas.has_transparency() && canvas.laid_on(ground).iter().all(is_lost)
}
