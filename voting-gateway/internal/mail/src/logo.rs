//! The organisation's logo, as a part of a mail.

use borsh::{BorshDeserialize, BorshSerialize};
use sha2::{Digest as _, Sha256};
use voting_api::OrganisationLogo;

use super::template::{LOGO_PLACE, logo_row};

/// The organisation's logo, laid on a ground that it stands out from. Pages, mails and PDFs can all show it as it is.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Logo {
    pub width: u16,
    pub height: u16,
    /// A baseline JPEG with three channels.
    pub jpeg: Vec<u8>,
}

impl Logo {
    pub fn summary(&self) -> OrganisationLogo {
        let sha256 = data_encoding::HEXLOWER.encode(&Sha256::digest(&self.jpeg));
        OrganisationLogo { sha256, width: self.width, height: self.height }
    }
}

/// A logo that travels inside a mail, so that opening the mail contacts no server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InlineLogo(Logo);

impl InlineLogo {
    /// The Content-ID that its part must have, without the angle brackets.
    pub const CONTENT_ID: &str = "logo@voting.invalid";

    #[doc(hidden)]
    pub const fn new(logo: Logo) -> Self {
        Self(logo)
    }

    /// Returns the picture, a JPEG.
    #[must_use]
    pub fn jpeg(&self) -> &[u8] {
        &self.0.jpeg
    }

    /// Returns a [letter's HTML](super::Letter::html) with a reference to the logo.
    #[must_use]
    pub fn shown_in(&self, html: &str) -> String {
        html.replacen(LOGO_PLACE, &logo_row(Self::CONTENT_ID, self.0.width, self.0.height), 1)
    }
}
