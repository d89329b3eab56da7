//! A test of the seal, as it travels to a second device: `https://HOST/app/check-seal#TEST` (docs/SPEC.md, 20.2).
//!
//! Sealing is a function of the ballot's content and a seed. So a test holds only those and the ballot's code, and the second
//! device seals again. Nothing is signed: anybody can make a test for any voter and any choice, so it proves nothing to others.
//! Browsers do not send the part after the `#`.

use std::fmt;
use std::str::FromStr;

use data_encoding::BASE64URL_NOPAD;
use voting_core::ballot::{Ballot, Selection};
use voting_core::ids::BallotCode;
use voting_core::{Canonical as _, ElectionId};
use zeroize::Zeroizing;

use crate::error::LinkError;

/// What stands between the gateway's address and the test.
const PAGE: &str = "/app/check-seal#";
/// The first byte of a test.
const VERSION: u8 = 1;

/// A sealed ballot that was opened instead of cast. `Display` writes its link, which shows the choices. `Debug` does not.
#[derive(Clone)]
pub struct SealTest {
    pub(super) server: String,
    pub(super) code: BallotCode,
    pub(super) seed: Zeroizing<[u8; 32]>,
    /// The ballot before it was sealed.
    pub(super) plain: Ballot,
}

impl SealTest {
    /// The address of the gateway, on the word of the device that was tested.
    #[must_use]
    pub fn server(&self) -> &str {
        &self.server
    }

    /// The election, or the vote of a meeting.
    #[must_use]
    pub const fn election(&self) -> ElectionId {
        self.plain.election
    }

    /// The ballot's code. It must be the one that the voter saw before deciding to test.
    #[must_use]
    pub fn code(&self) -> String {
        self.code.to_string()
    }

    /// What the ballot held, on the word of the device that was tested. [`Client::check_seal`](crate::Client::check_seal) checks it.
    #[must_use]
    pub fn selections(&self) -> &[Selection] {
        &self.plain.selections
    }

    fn decode(server: &str, bytes: &[u8]) -> Option<Self> {
        let (code, rest) = bytes.strip_prefix(&[VERSION])?.split_first_chunk()?;
        let (seed, plain) = rest.split_first_chunk()?;
        let plain = Ballot::from_canonical(plain).ok()?;
        Some(Self { server: server.to_owned(), code: BallotCode(*code), seed: Zeroizing::new(*seed), plain })
    }
}

impl fmt::Display for SealTest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = [[VERSION].as_slice(), &self.code.0, self.seed.as_slice(), &self.plain.to_canonical()].concat();
        write!(f, "{}{PAGE}{}", self.server, BASE64URL_NOPAD.encode(&bytes))
    }
}

impl FromStr for SealTest {
    type Err = LinkError;

    /// Reads a link, or a file that holds one. Line breaks do not matter.
    fn from_str(text: &str) -> Result<Self, LinkError> {
        let text: String = text.trim_start_matches('\u{feff}').split_whitespace().collect();
        let (server, test) = text.split_once(PAGE).ok_or(LinkError::NotForSealTest)?;
        let bytes = BASE64URL_NOPAD.decode(test.as_bytes()).ok();
        bytes.and_then(|bytes| Self::decode(server, &bytes)).ok_or(LinkError::NotForSealTest)
    }
}

impl fmt::Debug for SealTest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SealTest").field("election", &self.election()).field("code", &self.code()).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use voting_core::Digest;
    use voting_core::crypto::PublicKey;

    use super::*;

    /// The web application reads the same link in `web/sdk/src/vote/sealed/sealTest.test.ts`.
    const WRITTEN: &str = "https://vote.example.org/app/check-seal#Afv7-_v7-_v7-_v7-_v7-_v7-_v7AgICAgICAgICAgICAgICAgICAgICAgIC\
        AgICAgICAgIDAwMDAwMDAwMDAwMDAwMDBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQEAAAABAAAAAQEAAAABAA";

    #[test]
    fn a_link_is_read_as_it_was_written_and_a_part_of_it_is_refused() {
        let selections = vec![Selection::Marks(vec![1])];
        let plain =
            Ballot { election: ElectionId([3; 16]), context: Digest([4; 32]), voter: PublicKey([5; 32]), sequence: 1, selections };
        let server = "https://vote.example.org".to_owned();
        let test = SealTest { server, code: BallotCode([0xfb; 20]), seed: Zeroizing::new([2; 32]), plain };
        assert_eq!(test.to_string(), WRITTEN);
        let (first, second) = WRITTEN.split_at(70);
        assert_eq!(format!("{first}\r\n{second}\n").parse::<SealTest>().unwrap().to_string(), WRITTEN);
        for length in 0..WRITTEN.len() {
            assert_eq!(WRITTEN[..length].parse::<SealTest>().unwrap_err(), LinkError::NotForSealTest);
        }
    }
}
