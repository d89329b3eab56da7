//! Turns an upload into the bytes that are stored. No bytes can come out as two kinds, so a hash has only one.

use voting_api::FileKind;
use voting_core::text::tidied;

use super::error::FileError;
use super::jpeg::Jpeg;

const PDF_HEADER: &[u8] = b"%PDF-";
const PDF_END: &[u8] = b"%%EOF";
/// The end marker should be on the last line, but some programs append to a PDF or pad it.
const PDF_END_WITHIN_BYTES: usize = 4 * 1024;
#[cfg(not(feature = "photos"))]
const NO_PHOTOS: FileError = FileError::Unsupported("this gateway was built without support for photos");

/// Checks that an upload is what it claims to be. For a photo, this takes a core for a second or so.
pub(super) fn prepare(kind: FileKind, upload: Vec<u8>) -> Result<Vec<u8>, FileError> {
    let within_limit = |bytes: Vec<u8>| {
        if bytes.len() > kind.max_bytes() { Err(FileError::TooLarge { kind, actual: bytes.len() }) } else { Ok(bytes) }
    };
    let upload = within_limit(upload)?;
    within_limit(match kind {
        #[cfg(feature = "photos")]
        FileKind::Photo => super::photo::re_encode(&upload, &super::photo::PHOTO)?.bytes,
        #[cfg(not(feature = "photos"))]
        FileKind::Photo => return Err(NO_PHOTOS),
        FileKind::Pdf => check_pdf(&upload).map(|()| upload)?,
        FileKind::Statement => tidy_statement(&upload)?.into_bytes(),
    })
}

#[cfg(feature = "photos")]
pub(super) fn prepare_logo(upload: &[u8]) -> Result<Jpeg, FileError> {
    super::photo::re_encode(upload, &super::photo::LOGO)
}

#[cfg(not(feature = "photos"))]
pub(super) const fn prepare_logo(_upload: &[u8]) -> Result<Jpeg, FileError> {
    Err(NO_PHOTOS)
}

fn begins_like_pdf(bytes: &[u8]) -> bool {
    bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes).trim_ascii_start().starts_with(PDF_HEADER)
}

/// Catches another type of file, and one that was cut off. What lies between the two markers is for the voter's reader to judge.
fn check_pdf(bytes: &[u8]) -> Result<(), FileError> {
    if !begins_like_pdf(bytes) {
        return Err(FileError::Unsupported("this is not a PDF: open the document and export it as a PDF"));
    }
    let has_end = bytes.windows(PDF_END.len()).rev().take(PDF_END_WITHIN_BYTES).any(|window| window == PDF_END);
    if has_end { Ok(()) } else { Err(FileError::Damaged) }
}

/// Gives the same text for any line ending, and removes characters that are invisible or change the direction of the text.
fn tidy_statement(bytes: &[u8]) -> Result<String, FileError> {
    const NOT_TEXT: FileError = FileError::Unsupported("a statement must be plain text in UTF-8: save it in that format");
    let text = std::str::from_utf8(bytes).ok().filter(|text| !text.contains('\0')).ok_or(NOT_TEXT)?;
    let lines: Vec<_> = text.lines().flat_map(|line| line.split(['\r', '\u{b}', '\u{2028}', '\u{2029}'])).map(tidied).collect();
    match lines.join("\n").trim() {
        "" => Err(FileError::Unsupported("the statement is empty")),
        text if begins_like_pdf(text.as_bytes()) => Err(NOT_TEXT),
        text => Ok(text.to_owned()),
    }
}
