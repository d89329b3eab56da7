//! Colours and escaping that the HTML page and its SVG diagrams share.

use voting_count::text::{escape_html, sanitize};

/// Colours that colour-blind readers can distinguish. Further options are grey.
const COLOURS: [&str; 10] =
    ["#3b6fb6", "#d9792b", "#3d9a6a", "#b8475f", "#7b5fb0", "#8a6d3b", "#c95fa8", "#2fa3b5", "#a3a02e", "#5d7f8f"];
const GREYS: [&str; 3] = ["#76828d", "#98a2ab", "#b4bcc3"];

/// Returns the colour of the option at this position in the result.
pub(super) const fn colour(place: usize) -> &'static str {
    if place < COLOURS.len() { COLOURS[place] } else { GREYS[place % GREYS.len()] }
}

/// Escapes text for HTML and SVG.
pub(super) fn escape(text: &str) -> String {
    escape_html(&sanitize(text))
}
