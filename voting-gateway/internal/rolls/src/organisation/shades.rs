//! Derives the pages' colours from the organisation's. The backgrounds here follow `web/src/styles/tokens.css`.

use voting_api::ColourShades;

use super::colour::Colour;

/// One theme of the pages. The high-contrast theme keeps its own colours.
pub(super) struct Theme {
    /// The background of cards.
    surface: Colour,
    /// At least as hard to read on as any of the theme's backgrounds, the tint included, and as the text on its buttons.
    hardest: Colour,
    /// What a shade moves towards to stand out more.
    ink: Colour,
    /// The share of the colour in the tint, in 255ths.
    tint: u8,
}

/// How far a link or button under the pointer moves towards the ink, in 255ths.
const STRONG: u8 = 72;

impl Theme {
    pub(super) const LIGHT: Self = Self { surface: Colour::WHITE, hardest: Colour([0xec; 3]), ink: Colour([0; 3]), tint: 18 };
    pub(super) const DARK: Self =
        Self { surface: Colour([0x1a, 0x22, 0x2b]), hardest: Colour([0x32, 0x3a, 0x42]), ink: Colour::WHITE, tint: 25 };

    pub(super) fn shades(&self, colour: Colour) -> ColourShades {
        let primary = colour.readable_on(self.hardest);
        ColourShades {
            primary: primary.to_string(),
            strong: primary.towards(self.ink, STRONG).to_string(),
            tint: self.surface.towards(primary, self.tint).to_string(),
        }
    }
}
