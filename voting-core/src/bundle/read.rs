//! Reads a bundle from untrusted input, frame by frame.

use std::io::{self, Read as _};

use thiserror::Error;

use super::{BundleBlock, Closing, FrameKind, MAGIC, Opening, version};
use crate::codec::{Canonical, DecodeError};
use crate::election::NEWEST_FORMAT;

/// Why a bundle could not be read.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum ReadBundleError {
    /// An I/O error occurred.
    #[error("the bundle cannot be read: {0}")]
    Io(String),
    /// The magic bytes are wrong.
    #[error("this is not a bundle: it does not begin with `voting/bundle/`")]
    NotABundle,
    /// A bundle of another version.
    #[error("this bundle has version `{0}`, which this program cannot read")]
    Version(String),
    /// The input ends too early.
    #[error("the bundle is cut off")]
    Truncated,
    /// Bytes follow the closing frame.
    #[error("there are bytes after the end of the bundle")]
    Trailing,
    /// The frame kind is unknown or out of order.
    #[error("a frame of kind {0} is not allowed here")]
    Kind(u8),
    /// A frame whose content is malformed.
    #[error(transparent)]
    Decode(#[from] DecodeError),
}

impl From<io::Error> for ReadBundleError {
    fn from(error: io::Error) -> Self {
        Self::Io(error.to_string())
    }
}

/// A streaming reader that holds one frame in memory. It checks only the format; [`verify`](mod@crate::verify) checks the content.
#[derive(Debug)]
pub struct BundleReader<R> {
    input: R,
    offset: u64,
    format: u8,
    opening: Opening,
    closing: Option<Closing>,
}

impl<R: io::Read> BundleReader<R> {
    /// Reads the magic bytes and the opening frame.
    ///
    /// # Errors
    /// [`ReadBundleError`].
    pub fn open(mut input: R) -> Result<Self, ReadBundleError> {
        let mut offset = 0;
        let start = take(&mut input, &mut offset, MAGIC.len() + version(1).len())?;
        let named = start.strip_prefix(MAGIC).ok_or(ReadBundleError::NotABundle)?;
        let format = (1..=NEWEST_FORMAT).find(|format| named == version(*format));
        let format = format.ok_or_else(|| ReadBundleError::Version(String::from_utf8_lossy(named).into_owned()))?;
        let kind = read_kind(&mut input, &mut offset)?;
        if kind != FrameKind::Opening as u8 {
            return Err(ReadBundleError::Kind(kind));
        }
        let opening = read_content(&mut input, &mut offset)?;
        Ok(Self { input, offset, format, opening, closing: None })
    }

    /// The format version that the bundle claims for its election.
    #[must_use]
    pub const fn format(&self) -> u8 {
        self.format
    }

    /// The opening frame.
    #[must_use]
    pub const fn opening(&self) -> &Opening {
        &self.opening
    }

    /// Returns the next block, or `None` at the end. [`BundleReader::closing`] is then available.
    ///
    /// # Errors
    /// [`ReadBundleError`].
    pub fn next_block(&mut self) -> Result<Option<BundleBlock>, ReadBundleError> {
        if self.closing.is_some() {
            return Ok(None);
        }
        let kind = read_kind(&mut self.input, &mut self.offset)?;
        if kind == FrameKind::Block as u8 {
            return read_content(&mut self.input, &mut self.offset).map(Some);
        }
        if kind != FrameKind::Closing as u8 {
            return Err(ReadBundleError::Kind(kind));
        }
        let closing = read_content(&mut self.input, &mut self.offset)?;
        match take(&mut self.input, &mut self.offset, 1) {
            Err(ReadBundleError::Truncated) => {}
            Err(error) => return Err(error),
            Ok(_) => return Err(ReadBundleError::Trailing),
        }
        self.closing = Some(closing);
        Ok(None)
    }

    /// The closing frame, once every block has been read.
    #[must_use]
    pub const fn closing(&self) -> Option<&Closing> {
        self.closing.as_ref()
    }

    /// Bytes read so far.
    #[must_use]
    pub const fn offset(&self) -> u64 {
        self.offset
    }
}

pub(super) fn read_kind(input: &mut impl io::Read, offset: &mut u64) -> Result<u8, ReadBundleError> {
    take(input, offset, 1)?.first().copied().ok_or(ReadBundleError::Truncated)
}

pub(super) fn read_content<T: Canonical>(input: &mut impl io::Read, offset: &mut u64) -> Result<T, ReadBundleError> {
    let length = take(input, offset, 4)?.try_into().map_err(|_| ReadBundleError::Truncated)?;
    let actual = u32::from_le_bytes(length) as usize;
    if actual > T::MAX_BYTES {
        return Err(DecodeError::TooLong { what: T::TAG, actual, max: T::MAX_BYTES }.into());
    }
    Ok(T::from_canonical(&take(input, offset, actual)?)?)
}

/// Reads exactly `length` bytes. The buffer grows as data arrives, because `length` is untrusted.
fn take(input: &mut impl io::Read, offset: &mut u64, length: usize) -> Result<Vec<u8>, ReadBundleError> {
    let mut bytes = Vec::new();
    input.by_ref().take(length as u64).read_to_end(&mut bytes)?;
    *offset += bytes.len() as u64;
    if bytes.len() == length { Ok(bytes) } else { Err(ReadBundleError::Truncated) }
}
