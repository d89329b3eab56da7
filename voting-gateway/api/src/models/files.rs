//! Files that an election names by their hash.

use serde::{Deserialize, Serialize};

/// What a file is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum FileKind {
    /// A candidate's photo: JPEG, PNG or WebP. It is stored as a small JPEG without metadata.
    Photo,
    /// An attachment of a question. It is stored unchanged.
    Pdf,
    /// A candidate's statement: plain text in UTF-8. It is stored with tidied white space.
    Statement,
}

impl FileKind {
    /// Returns its name in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Photo => "photo",
            Self::Pdf => "pdf",
            Self::Statement => "statement",
        }
    }

    /// Returns the size of the largest upload. Nothing that is stored is larger.
    #[must_use]
    pub const fn max_bytes(self) -> usize {
        match self {
            // What a phone's camera takes at full resolution.
            Self::Photo => 20_000_000,
            // Voters download it on their phones.
            Self::Pdf => 10_000_000,
            // As much as the text of a motion.
            Self::Statement => 20_000,
        }
    }

    /// Returns the media type of a stored file.
    #[must_use]
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Photo => "image/jpeg",
            Self::Pdf => "application/pdf",
            Self::Statement => "text/plain; charset=utf-8",
        }
    }
}

/// A file as it was stored, which may differ from the upload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct StoredFile {
    /// Its SHA-256, by which elections name it.
    pub sha256: String,
    /// Its size.
    pub bytes: u32,
    /// The type that it is served with.
    pub media_type: String,
}
