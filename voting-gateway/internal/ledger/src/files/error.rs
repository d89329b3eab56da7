//! The reasons why an upload is refused.

use thiserror::Error;
use voting_api::FileKind;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

/// Why an upload cannot be stored. Each text says what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub(super) enum FileError {
    #[error("this {} has {actual} bytes; at most {} are allowed", .kind.as_str(), .kind.max_bytes())]
    TooLarge { kind: FileKind, actual: usize },
    #[error("the picture has {width} by {height} pixels: scale it down to {megapixels} megapixels or less")]
    TooManyPixels { width: usize, height: usize, megapixels: usize },
    #[error("{0}")]
    Unsupported(&'static str),
    #[error("the file is damaged or incomplete: save it again, and upload the new copy")]
    Damaged,
    #[error("the picture is transparent all over, so there is nothing to see: export it again")]
    Blank,
}

impl From<FileError> for Problem {
    fn from(error: FileError) -> Self {
        let code = match error {
            FileError::TooLarge { .. } => Code::BodyTooLarge,
            FileError::TooManyPixels { .. } => Code::TooManyPixels,
            FileError::Unsupported(_) => Code::UnsupportedFile,
            FileError::Damaged => Code::DamagedFile,
            FileError::Blank => Code::BlankPicture,
        };
        Self::new(code, error.to_string())
    }
}
