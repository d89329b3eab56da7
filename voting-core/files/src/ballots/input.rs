//! Streams a file as normalized text: UTF-8, with LF line endings and a final LF.

use std::io::{self, BufRead, Read, SeekFrom};

use encoding_rs::{Decoder, Encoding, UTF_8};

use super::{ReadError, Reason};
use crate::any_file::File;
use crate::table::{EncodingDetector, TableError, XML, is_packed};

/// Size of the read buffer.
const CHUNK_BYTES: usize = 64 * 1024;
/// Longest line in line-based formats.
const MAX_LINE_BYTES: usize = 1024 * 1024;
/// Text has at most one control character in this many bytes. Compressed data has one in ten.
const BYTES_PER_STRAY_CONTROL: usize = 16;

/// A file with its detected encoding.
pub(super) struct Input<'a> {
    file: &'a mut dyn File,
    encoding: &'static Encoding,
    /// The encoding's name, if it had to be guessed.
    pub(super) assumed: Option<&'static str>,
    /// The first raw bytes.
    pub(super) begin: Vec<u8>,
}

impl<'a> Input<'a> {
    /// Scans a file to detect its encoding.
    pub(super) fn open(file: &'a mut dyn File) -> Result<Self, ReadError> {
        file.seek(SeekFrom::Start(0))?;
        let (mut scan, mut begin, mut piece) = (EncodingDetector::default(), Vec::new(), vec![0; CHUNK_BYTES]);
        loop {
            let length = file.read(&mut piece)?;
            let read = piece.get(..length).unwrap_or_default();
            if read.is_empty() {
                break;
            }
            if begin.len() < CHUNK_BYTES {
                begin.extend_from_slice(read);
            }
            if is_packed(&begin) {
                return Ok(Self { file, encoding: UTF_8, assumed: None, begin });
            }
            scan.take(read);
        }
        let (encoding, assumed) = encoding(scan)?;
        Ok(Self { file, encoding, assumed, begin })
    }

    /// Whether the file is a workbook or an archive.
    pub(super) fn is_packed(&self) -> bool {
        is_packed(&self.begin)
    }

    /// Rewinds and returns the raw file.
    pub(super) fn bytes(&mut self) -> Result<&mut dyn File, ReadError> {
        self.file.seek(SeekFrom::Start(0))?;
        Ok(self.file)
    }

    /// Rewinds and returns the normalized text.
    pub(super) fn text(&mut self) -> Result<Text<'_>, ReadError> {
        self.file.seek(SeekFrom::Start(0))?;
        Ok(Text::new(self.file, self.encoding))
    }

    /// Returns the first chunk of the text.
    pub(super) fn head(&mut self) -> Result<String, ReadError> {
        let mut text = self.text()?;
        let piece = text.fill_buf()?;
        Ok(String::from_utf8_lossy(piece).into_owned())
    }
}

/// Returns the encoding, and its name if it had to be guessed.
pub(super) fn encoding(scan: EncodingDetector) -> Result<(&'static Encoding, Option<&'static str>), ReadError> {
    match scan.other_file_type() {
        // Cast vote records can be XML.
        Some(what) if what != XML => Err(decode_error(TableError::OtherFile(what))),
        _ => scan.encoding(None).map_err(decode_error),
    }
}

/// Converts a decoding error.
pub(super) fn decode_error(error: TableError) -> ReadError {
    let next = "save the ballots as CSV in UTF-8, or as BLT";
    match error {
        TableError::Encoding { line } => {
            ReadError::new(Reason::Unknown, "there are characters in an unknown encoding", "save the file in UTF-8").at(line)
        }
        TableError::OtherFile(what) => ReadError::new(Reason::Unknown, format_args!("this is {what}, not a ballot file"), next),
        TableError::NotText => ReadError::new(Reason::Unknown, "this file is neither text nor a workbook", next),
        TableError::Uncalculated { row } => {
            let next = "open the workbook in a spreadsheet program, and save it";
            ReadError::new(Reason::Wrong, "a formula was never calculated", next).at(row)
        }
        other => ReadError::new(Reason::Wrong, other, next),
    }
}

/// The error for a control character in this chunk. Many of them mean that the file is not text at all.
fn control_character(byte: u8, chunk: &[u8]) -> ReadError {
    let controls = chunk.iter().filter(|byte| **byte < b' ' && !byte.is_ascii_whitespace()).count();
    if controls * BYTES_PER_STRAY_CONTROL > chunk.len() {
        return decode_error(TableError::NotText);
    }
    let what = format_args!("there is an invisible control character, U+{byte:04X}");
    ReadError::new(Reason::Wrong, what, "delete it, or type the line again")
}

/// A reader that decodes and normalizes text.
pub(super) struct Text<'a> {
    file: &'a mut dyn Read,
    /// `None` for UTF-8.
    decoder: Option<Decoder>,
    raw: Vec<u8>,
    clean: Vec<u8>,
    /// Bytes of `clean` already consumed.
    at: usize,
    /// The line number of the next raw byte.
    line: u64,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Start,
    /// After any character except CR.
    InText,
    /// After a CR, which became an LF. An LF that follows is dropped.
    AfterReturn,
    Ended,
}

impl<'a> Text<'a> {
    /// `file` must be positioned at its start.
    pub(super) fn new(file: &'a mut dyn Read, encoding: &'static Encoding) -> Self {
        let decoder = (encoding != UTF_8).then(|| encoding.new_decoder_with_bom_removal());
        Self { file, decoder, raw: vec![0; CHUNK_BYTES], clean: Vec::new(), at: 0, line: 1, state: State::Start }
    }

    /// Reads until a chunk yields text or the file ends.
    fn refill(&mut self) -> io::Result<()> {
        self.at = 0;
        self.clean.clear();
        while self.clean.is_empty() && self.state != State::Ended {
            let length = self.file.read(&mut self.raw)?;
            let begins = self.state == State::Start;
            if begins {
                self.state = State::InText;
            }
            let raw = self.raw.get(..length).unwrap_or_default();
            match &mut self.decoder {
                None => {
                    let raw = if begins { raw.strip_prefix(b"\xef\xbb\xbf").unwrap_or(raw) } else { raw };
                    self.clean.extend_from_slice(raw);
                }
                Some(decoder) => {
                    let room = decoder.max_utf8_buffer_length(length).unwrap_or(4 * CHUNK_BYTES);
                    let mut text = String::with_capacity(room);
                    let (_, _, is_damaged) = decoder.decode_to_string(raw, &mut text, length == 0);
                    if is_damaged {
                        return Err(io::Error::other(decode_error(TableError::Encoding { line: self.line })));
                    }
                    self.clean.extend_from_slice(text.as_bytes());
                }
            }
            self.normalize()?;
            if length == 0 {
                self.clean.push(b'\n');
                self.state = State::Ended;
            }
        }
        Ok(())
    }

    /// Normalizes line endings and rejects control characters.
    fn normalize(&mut self) -> io::Result<()> {
        let is_plain = |byte: &u8| *byte >= b' ' || matches!(*byte, b'\n' | b'\t');
        if self.state != State::AfterReturn && self.clean.iter().all(is_plain) {
            self.line += self.clean.iter().filter(|byte| **byte == b'\n').count() as u64;
            return Ok(());
        }
        let (mut kept, mut state) = (0, self.state);
        for at in 0..self.clean.len() {
            let byte = self.clean[at];
            let feeds_again = byte == b'\n' && state == State::AfterReturn;
            state = if byte == b'\r' { State::AfterReturn } else { State::InText };
            if feeds_again {
                continue;
            }
            let byte = match byte {
                b'\r' => b'\n',
                0x0b | 0x0c => b' ',
                other if is_plain(&other) => other,
                _ => return Err(io::Error::other(control_character(byte, &self.clean).at(self.line))),
            };
            self.line += u64::from(byte == b'\n');
            self.clean[kept] = byte;
            kept += 1;
        }
        self.clean.truncate(kept);
        self.state = state;
        Ok(())
    }
}

impl Read for Text<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let length = self.fill_buf()?.read(into)?;
        self.consume(length);
        Ok(length)
    }
}

impl BufRead for Text<'_> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if self.at >= self.clean.len() {
            self.refill()?;
        }
        Ok(self.clean.get(self.at..).unwrap_or_default())
    }

    fn consume(&mut self, length: usize) {
        self.at += length;
    }
}

/// The lines of a text, one at a time.
pub(super) struct Lines<'a> {
    text: &'a mut dyn BufRead,
    read: Vec<u8>,
    number: u64,
}

impl<'a> Lines<'a> {
    pub(super) fn new(text: &'a mut dyn BufRead) -> Self {
        Self { text, read: Vec::new(), number: 0 }
    }

    /// The next line with its number, from 1, and without white space at its ends.
    pub(super) fn next(&mut self) -> Result<Option<(u64, &str)>, ReadError> {
        self.read.clear();
        let within = MAX_LINE_BYTES as u64 + 1;
        if (&mut *self.text).take(within).read_until(b'\n', &mut self.read)? == 0 {
            return Ok(None);
        }
        self.number += 1;
        if self.read.len() > MAX_LINE_BYTES {
            let what = format_args!("the line is longer than {} MiB", MAX_LINE_BYTES >> 20);
            return Err(ReadError::new(Reason::TooLarge, what, "check that it is the right file").at(self.number));
        }
        let text = std::str::from_utf8(&self.read);
        let text = text.map_err(|_| decode_error(TableError::Encoding { line: self.number }))?;
        Ok(Some((self.number, text.trim())))
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use proptest::prelude::*;

    use super::*;

    fn text(bytes: &[u8]) -> Result<String, ReadError> {
        let mut file = Cursor::new(bytes);
        let mut input = Input::open(&mut file)?;
        let mut text = String::new();
        input.text()?.read_to_string(&mut text)?;
        Ok(text)
    }

    #[test]
    fn encodings_and_ends_of_lines_make_no_difference() {
        let said = "Zoë,Škoda\n\n1,2\n";
        let wide = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
        for bytes in [
            said.as_bytes().to_vec(),
            format!("\u{feff}{said}").into_bytes(),
            said.replace('\n', "\r\n").into_bytes(),
            said.replace('\n', "\r").into_bytes(),
            wide(said),
            wide(&format!("\u{feff}{}", said.replace('\n', "\r\n"))),
            b"Zo\xeb,\x8akoda\r\n\r\n1,2\r\n".to_vec(),
        ] {
            assert_eq!(text(&bytes).unwrap().trim_end(), said.trim_end(), "{bytes:?}");
        }
        assert_eq!(text(b"a\0b").unwrap_err().reason, Reason::Unknown);
    }

    proptest! {
        /// A chunk can end inside a character, or between CR and LF.
        #[test]
        fn long_texts_are_whole(lines in proptest::collection::vec("[aë€😀]{0,9}", 1..9), times in 1..3_000_usize) {
            let said = format!("{}\n", lines.join("\n")).repeat(times);
            let read = text(said.replace('\n', "\r\n").as_bytes()).unwrap();
            prop_assert_eq!(read, said + "\n");
        }
    }
}
