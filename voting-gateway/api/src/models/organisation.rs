//! The organisation whose elections these are.

use serde::{Deserialize, Serialize};

/// What the organisation says about itself on pages, mails, letters and minutes. All of it is public, and any text may be empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(default)]
pub struct OrganisationProfile {
    /// Its name.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub name: String,
    /// Its colour, as `#rrggbb`.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub colour: String,
    /// Whom members can ask, such as `Jo Baker, Secretary`.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub contact: String,
    /// That person's e-mail address.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub email: String,
    /// Their phone number.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub phone: String,
    /// The organisation's postal address, with line breaks.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub address: String,
    /// Its country, as two capital letters (ISO 3166). An address without a country is taken to be there.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub country: String,
    /// The web address of its privacy notice.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub privacy_url: String,
    /// The web address of its imprint.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub imprint_url: String,
}

/// The stored logo, a JPEG without transparency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct OrganisationLogo {
    /// The SHA-256 hash of the JPEG.
    pub sha256: String,
    /// Its width in pixels.
    pub width: u16,
    /// Its height in pixels.
    pub height: u16,
}

/// The organisation's colour, adjusted to one theme so that contrast meets WCAG AA. Each is `#rrggbb`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ColourShades {
    /// For links and buttons.
    pub primary: String,
    /// For links and buttons under the pointer.
    pub strong: String,
    /// For the background of what is selected.
    pub tint: String,
}

/// Everything that a page needs to look like the organisation's own.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct OrganisationAppearance {
    /// Its name, colour and contact.
    pub profile: OrganisationProfile,
    /// Its logo, if it has one.
    pub logo: Option<OrganisationLogo>,
    /// Its colour in the light theme, if it has one.
    pub light: Option<ColourShades>,
    /// Its colour in the dark theme, if it has one.
    pub dark: Option<ColourShades>,
}
