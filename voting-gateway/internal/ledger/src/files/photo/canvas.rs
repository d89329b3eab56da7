//! A picture at the size in which it is stored: upright, in sRGB, and still with its transparency.

use super::colour;
use super::decode::Picture;

const OPAQUE: u64 = u8::MAX as u64;

pub(super) struct Canvas {
    pub(super) width: usize,
    pub(super) height: usize,
    /// Red, green, blue and opacity, row by row.
    pub(super) pixels: Vec<[u8; 4]>,
}

impl Canvas {
    /// Scales a picture down until it fits the frame. A smaller one keeps its size.
    pub(super) fn of(picture: &Picture, frame: [usize; 2]) -> Self {
        let size = fitted([picture.width, picture.height], picture.orientation.upright_size(frame));
        let [width, height] = picture.orientation.upright_size(size);
        let upright = (0..height).flat_map(|y| (0..width).map(move |x| [x, y]));
        let mut pixels: Vec<[u8; 4]> = upright.map(|at| mean(picture, picture.orientation.source_of(at, size), size)).collect();
        colour::convert(&mut pixels, picture);
        Self { width, height, pixels }
    }

    /// Returns `None` outside the picture.
    pub(super) fn pixel(&self, x: usize, y: usize) -> Option<[u8; 4]> {
        (x < self.width && y < self.height).then(|| self.pixels[y * self.width + x])
    }

    pub(super) fn has_transparency(&self) -> bool {
        self.pixels.iter().any(|[.., alpha]| *alpha < u8::MAX)
    }

    /// Adds a transparent margin on all sides.
    pub(super) fn with_margin(&self, margin: usize) -> Self {
        let (width, height) = (self.width + 2 * margin, self.height + 2 * margin);
        let inner = |x: usize, y: usize| self.pixel(x.checked_sub(margin)?, y.checked_sub(margin)?);
        let pixels = (0..width * height).map(|at| inner(at % width, at / width).unwrap_or_default()).collect();
        Self { width, height, pixels }
    }

    /// Returns the colours that result when the picture is laid on `ground`.
    pub(super) fn laid_on(&self, ground: [u8; 3]) -> Vec<[u8; 3]> {
        let lay = |pixel: &[u8; 4]| {
            let opacity = u64::from(pixel[3]);
            [0, 1, 2]
                .map(|at: usize| ((u64::from(pixel[at]) * opacity + u64::from(ground[at]) * (OPAQUE - opacity)) / OPAQUE) as u8)
        };
        self.pixels.iter().map(lay).collect()
    }
}

/// Scales a size down until it fits a frame.
fn fitted([width, height]: [usize; 2], [max_width, max_height]: [usize; 2]) -> [usize; 2] {
    let (tightest, max) = if width * max_height > height * max_width { (width, max_width) } else { (height, max_height) };
    let tightest = tightest.max(max);
    [width, height].map(|side| ((side * max + tightest / 2) / tightest).max(1))
}

/// Returns a pixel of the picture when it is scaled down to `[width, height]`: three colours and opacity, or four inks.
fn mean(picture: &Picture, [x, y]: [usize; 2], [width, height]: [usize; 2]) -> [u8; 4] {
    let columns = x * picture.width / width..(x + 1) * picture.width / width;
    let rows = y * picture.height / height..(y + 1) * picture.height / height;
    let (mut sums, mut weights, count) = ([0_u64; 4], 0_u64, (columns.len() * rows.len()) as u64);
    for pixel in rows.flat_map(|row| picture.pixels(row, columns.clone())) {
        // Transparent pixels are often black, and must not darken their neighbours.
        let (values, weight) = match *pixel {
            // A JPEG has 255 for no ink.
            [cyan, magenta, yellow, black] if picture.is_cmyk => ([cyan, magenta, yellow, black].map(|ink| u8::MAX - ink), u8::MAX),
            [grey] => ([grey, grey, grey, 0], u8::MAX),
            [grey, alpha] => ([grey, grey, grey, 0], alpha),
            [red, green, blue] => ([red, green, blue, 0], u8::MAX),
            [red, green, blue, alpha] => ([red, green, blue, 0], alpha),
            _ => continue,
        };
        for (sum, value) in sums.iter_mut().zip(values) {
            *sum += u64::from(value) * u64::from(weight);
        }
        weights += u64::from(weight);
    }
    let [first, second, third, black] = sums.map(|sum| sum.checked_div(weights).unwrap_or(0) as u8);
    [first, second, third, if picture.is_cmyk { black } else { (weights / count) as u8 }]
}
