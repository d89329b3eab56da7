//! Detects and decodes the encodings that spreadsheets write: UTF-8 and UTF-16 with or without a BOM, and those of Windows,
//! MS-DOS and the Mac.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use super::TableError;
use super::charset::Charset;
use super::guess::{Reading, guess};

/// Bytes examined to detect UTF-16.
const SAMPLE_BYTES: usize = 4_096;
/// The description of an XML file in errors.
pub(crate) const XML: &str = "an XML file";
/// Signatures of file types that people mistake for tables.
const OTHER_SIGNATURES: [(&[u8], &str); 6] = [
    (b"%PDF", "a PDF"),
    (b"{\\rtf", "a text document"),
    (b"<!doctype", "a web page"),
    (b"<html", "a web page"),
    (b"<table", "a web page"),
    (b"<?xml", XML),
];

/// Decoded text, with the encoding's name if it had to be guessed.
pub(super) struct Text<'a> {
    pub(super) text: Cow<'a, str>,
    pub(super) assumed: Option<&'static str>,
    /// The encodings that fit about equally well, if there are several.
    pub(super) readings: Vec<Reading>,
}

pub(super) fn decode<'a>(bytes: &'a [u8], declared: Option<&str>) -> Result<Text<'a>, TableError> {
    let mut scan = EncodingDetector::default();
    scan.take(bytes);
    if let Some(what) = scan.other_file_type() {
        return Err(TableError::OtherFile(what));
    }
    // Like any other encoding of single bytes, a code page applies unless the text shows itself to be Unicode.
    let page = declared.and_then(Charset::code_page);
    let (encoding, assumed) = scan.encoding(if page.is_some() { Some(WINDOWS_1252.name()) } else { declared })?;
    if encoding == UTF_8
        && let Ok(text) = std::str::from_utf8(bytes)
    {
        return checked(Text { text: Cow::Borrowed(text), assumed, readings: Vec::new() });
    }
    let (charset, readings) = match page {
        Some(page) if encoding == WINDOWS_1252 => (page, Vec::new()),
        _ if assumed.is_some() => guess(bytes),
        _ => (Charset::Web(encoding), Vec::new()),
    };
    let (text, is_damaged) = charset.decode(bytes);
    if is_damaged {
        let good = text.split('\u{fffd}').next().unwrap_or_default();
        return Err(TableError::Encoding { line: line_of(good.as_bytes()) });
    }
    checked(Text { text, assumed: assumed.map(|_| charset.name()), readings })
}

/// Detects a file's encoding, chunk by chunk.
#[derive(Debug, Clone, Default)]
pub(crate) struct EncodingDetector {
    /// The first bytes.
    begin: Vec<u8>,
    length: u64,
    /// An incomplete character at the end of the last chunk.
    rest: Vec<u8>,
    /// Numbers of valid non-ASCII characters and of invalid sequences, in UTF-8.
    good: usize,
    bad: usize,
    /// Line feeds and carriage returns up to the first bad byte.
    feeds: usize,
    returns: usize,
}

impl EncodingDetector {
    /// Scans the next chunk.
    pub(crate) fn take(&mut self, piece: &[u8]) {
        let missing = SAMPLE_BYTES.saturating_sub(self.begin.len());
        self.begin.extend(piece.iter().take(missing));
        self.length += piece.len() as u64;
        if self.rest.is_empty() {
            self.scan_utf_8(piece);
        } else {
            let joined = [self.rest.as_slice(), piece].concat();
            self.scan_utf_8(&joined);
        }
    }

    fn scan_utf_8(&mut self, mut bytes: &[u8]) {
        self.rest.clear();
        loop {
            let (valid, behind) = match std::str::from_utf8(bytes) {
                Ok(_) => (bytes, None),
                Err(error) => {
                    let (valid, behind) = bytes.split_at(error.valid_up_to());
                    (valid, Some((error.error_len(), behind)))
                }
            };
            if self.bad == 0 {
                self.feeds += valid.iter().filter(|byte| **byte == b'\n').count();
                self.returns += valid.iter().filter(|byte| **byte == b'\r').count();
            }
            self.good += valid.iter().filter(|byte| **byte >= 0xc0).count();
            match behind {
                None => return,
                Some((None, behind)) => return self.rest.extend_from_slice(behind),
                Some((Some(length), behind)) => {
                    self.bad += 1;
                    bytes = behind.get(length..).unwrap_or_default();
                }
            }
        }
    }

    /// Describes the file's type if it is one that people mistake for a table.
    pub(crate) fn other_file_type(&self) -> Option<&'static str> {
        let begin = self.begin.get(..64).unwrap_or(&self.begin).trim_ascii_start().to_ascii_lowercase();
        OTHER_SIGNATURES.iter().find(|(mark, _)| begin.starts_with(&mark.to_ascii_lowercase())).map(|(_, what)| *what)
    }

    /// Returns the encoding, and its name if it had to be guessed. `declared` is the sender's label.
    pub(crate) fn encoding(self, declared: Option<&str>) -> Result<(&'static Encoding, Option<&'static str>), TableError> {
        let declared = match declared {
            Some(label) => {
                let known = Encoding::for_label(label.as_bytes());
                Some(known.ok_or_else(|| TableError::UnknownEncoding(label.chars().take(40).collect()))?)
            }
            None => None,
        };
        let marked = Encoding::for_bom(&self.begin).map(|(encoding, _)| encoding);
        let bad = self.bad + usize::from(!self.rest.is_empty());
        Ok(match marked.or_else(|| is_utf_16(&self.begin, self.length)) {
            Some(encoding) => (encoding, None),
            // In practice, text in another encoding is valid UTF-8 only if it is plain ASCII.
            None if bad == 0 => (UTF_8, None),
            None => match declared {
                Some(encoding) if encoding != UTF_8 => (encoding, None),
                // Mostly valid UTF-8 means a damaged file, not another encoding.
                _ if self.good >= bad => return Err(TableError::Encoding { line: self.feeds.max(self.returns) as u64 + 1 }),
                _ => (WINDOWS_1252, Some(WINDOWS_1252.name())),
            },
        })
    }
}

/// Detects UTF-16 without a BOM: in Western languages nearly every second byte is zero.
fn is_utf_16(begin: &[u8], length: u64) -> Option<&'static Encoding> {
    let (pairs, _) = begin.as_chunks::<2>();
    let zeros = |high: fn(&[u8; 2]) -> u8| pairs.iter().filter(|pair| high(pair) == 0).count() * 4 > pairs.len() * 3;
    match length.is_multiple_of(2) && !pairs.is_empty() {
        true if zeros(|[_, high]| *high) => Some(UTF_16LE),
        true if zeros(|[high, _]| *high) => Some(UTF_16BE),
        _ => None,
    }
}

/// Rejects control characters. Bytes that are undefined in the guessed encoding also decode to them.
fn checked(text: Text<'_>) -> Result<Text<'_>, TableError> {
    let is_strange = |c: char| c.is_control() && !matches!(c, '\t' | '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}');
    match text.text.char_indices().find(|(_, c)| is_strange(*c)) {
        None => Ok(text),
        Some((at, c)) if c > '\u{7f}' => {
            Err(TableError::Encoding { line: line_of(text.text.get(..at).unwrap_or_default().as_bytes()) })
        }
        Some(_) => Err(TableError::NotText),
    }
}

/// Returns the line number at the end of `before`.
fn line_of(before: &[u8]) -> u64 {
    let feeds = before.iter().filter(|byte| **byte == b'\n').count();
    let returns = before.iter().filter(|byte| **byte == b'\r').count();
    feeds.max(returns) as u64 + 1
}
