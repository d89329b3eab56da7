//! The organisation's colour, and shades of it that can be read. The formulas are those of WCAG 2.2, *contrast ratio*.

use std::fmt;

/// Level AA for normal text.
const MIN_CONTRAST: f64 = 4.5;

/// A colour in sRGB.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Colour(pub [u8; 3]);

impl Colour {
    pub const WHITE: Self = Self([u8::MAX; 3]);
    const BLACK: Self = Self([0; 3]);

    /// Reads `#rrggbb`.
    pub fn parse(text: &str) -> Option<Self> {
        let bytes = data_encoding::HEXLOWER_PERMISSIVE.decode(text.strip_prefix('#')?.as_bytes()).ok()?;
        bytes.try_into().ok().map(Self)
    }

    /// Returns this colour, made only as much darker or lighter as text in it needs on `background`, or the other way round.
    pub fn readable_on(self, background: Self) -> Self {
        let end = if background.contrast(Self::BLACK) >= background.contrast(Self::WHITE) { Self::BLACK } else { Self::WHITE };
        let mut shades = (0..=u8::MAX).map(|share| self.towards(end, share));
        shades.find(|shade| shade.contrast(background) >= MIN_CONTRAST).unwrap_or(end)
    }

    /// Mixes in `share` 255ths of another colour.
    pub fn towards(self, other: Self, share: u8) -> Self {
        let mix = |own: u8, other: u8| (u16::from(own) * u16::from(u8::MAX - share) + u16::from(other) * u16::from(share)) / 255;
        Self(std::array::from_fn(|at| mix(self.0[at], other.0[at]) as u8))
    }

    pub(crate) fn contrast(self, other: Self) -> f64 {
        let (one, other) = (self.luminance() + 0.05, other.luminance() + 0.05);
        one.max(other) / one.min(other)
    }

    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|value| match f64::from(value) / 255.0 {
            dark @ ..=0.04045 => dark / 12.92,
            light => ((light + 0.055) / 1.055).powf(2.4),
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
}

impl fmt::Display for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", data_encoding::HEXLOWER.encode(&self.0))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_lightest_readable_grey_on_white_is_the_well_known_one() {
        assert_eq!(Colour::WHITE.readable_on(Colour::WHITE).to_string(), "#767676");
        assert_eq!(Colour::parse("#003366").map(|navy| navy.readable_on(Colour::WHITE)), Some(Colour([0, 0x33, 0x66])));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(45), ..ProptestConfig::default() })]

        #[test]
        fn any_colour_can_be_read_on_any_background(colour: [u8; 3], background: [u8; 3]) {
            prop_assert!(Colour(colour).readable_on(Colour(background)).contrast(Colour(background)) >= MIN_CONTRAST);
            prop_assert_eq!(Colour::parse(&Colour(colour).to_string()), Some(Colour(colour)));
        }
    }
}
