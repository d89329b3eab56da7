//! The frames of a bundle one by one, for those who send or store it in pieces. Joined in order, they are the bundle.

use std::io::BufRead;

use super::read::{read_content, read_kind};
use super::{BundleBlock, Closing, FrameKind, MAGIC, Opening, ReadBundleError, version};
use crate::codec::Canonical as _;

/// The bytes that precede a frame's content.
pub(super) fn head(kind: FrameKind, content: &[u8]) -> [u8; 5] {
    let [a, b, c, d] = (content.len() as u32).to_le_bytes();
    [kind as u8, a, b, c, d]
}

pub(super) fn frame(kind: FrameKind, content: &[u8]) -> Vec<u8> {
    [head(kind, content).as_slice(), content].concat()
}

impl Opening {
    /// Returns the bytes before the first block of a bundle in this format version.
    #[must_use]
    pub fn to_frame(&self, format: u8) -> Vec<u8> {
        [MAGIC.as_slice(), &version(format), &frame(FrameKind::Opening, &self.to_canonical())].concat()
    }
}

impl Closing {
    /// Returns the bytes after the last block.
    #[must_use]
    pub fn to_frame(&self) -> Vec<u8> {
        frame(FrameKind::Closing, &self.to_canonical())
    }
}

impl BundleBlock {
    /// Reads the next of several frames from [`EncodedBlock::to_frame`](super::EncodedBlock::to_frame). Returns `None` at the end.
    ///
    /// # Errors
    /// [`ReadBundleError`] if the input ends within a frame, or has one of another kind.
    pub fn read_frame(input: &mut impl BufRead) -> Result<Option<Self>, ReadBundleError> {
        if input.fill_buf()?.is_empty() {
            return Ok(None);
        }
        match read_kind(input, &mut 0)? {
            kind if kind == FrameKind::Block as u8 => read_content(input, &mut 0).map(Some),
            kind => Err(ReadBundleError::Kind(kind)),
        }
    }
}
