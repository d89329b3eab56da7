//! A gzip stream (RFC 1952) of parts that know nothing of each other.
//!
//! A part that many responses share is compressed once, and is not copied. A part that is one caller's own is not compressed at
//! all. So it costs next to nothing, and the stream's length cannot tell whether it resembles any other text (BREACH).
//!
//! The parts are blocks of one stream, because not every browser reads on after the end of the first.

use bytes::Bytes;
use crc32fast::Hasher;
use miniz_oxide::DataFormat;
use miniz_oxide::deflate::CompressionLevel;
use miniz_oxide::deflate::core::{CompressorOxide, TDEFLFlush, TDEFLStatus, compress_to_output};

/// Deflate, without a name or a time, from an unknown system.
const HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff];
/// Begins a block that is not compressed, and not the last (RFC 1951, 3.2.4).
const STORED_BLOCK: u8 = 0;
/// Such a block has 16 bits for its length.
const MAX_STORED_BYTES: usize = u16::MAX as usize;
/// The last block, which is empty.
const LAST_BLOCK: [u8; 5] = [1, 0, 0, 0xff, 0xff];

/// A compressed text that can stand anywhere in a stream.
pub struct Deflated {
    blocks: Bytes,
    checksum: Hasher,
    length: usize,
}

impl Deflated {
    pub(super) fn new(text: &[u8]) -> Self {
        let mut compressor = CompressorOxide::with_format_and_level(DataFormat::Raw, CompressionLevel::DefaultLevel);
        let mut blocks = Vec::new();
        // This flush ends on a whole byte, and leaves the stream open.
        let outcome = compress_to_output(&mut compressor, text, TDEFLFlush::Sync, |output| {
            blocks.extend_from_slice(output);
            true
        });
        assert_eq!(outcome, (TDEFLStatus::Okay, text.len()), "the output is never refused");
        let mut checksum = Hasher::new();
        checksum.update(text);
        Self { blocks: blocks.into(), checksum, length: text.len() }
    }
}

/// A stream that is being put together.
pub struct Gzip {
    pieces: Vec<Bytes>,
    /// What follows the pieces.
    tail: Vec<u8>,
    checksum: Hasher,
    length: usize,
}

impl Default for Gzip {
    fn default() -> Self {
        Self { pieces: Vec::new(), tail: HEADER.to_vec(), checksum: Hasher::new(), length: 0 }
    }
}

impl Gzip {
    pub fn add_deflated(&mut self, part: &Deflated) {
        if !self.tail.is_empty() {
            self.pieces.push(std::mem::take(&mut self.tail).into());
        }
        self.pieces.push(part.blocks.clone());
        self.checksum.combine(&part.checksum);
        self.length += part.length;
    }

    pub fn add_uncompressed(&mut self, text: &[u8]) {
        for block in text.chunks(MAX_STORED_BYTES) {
            let length = block.len() as u16;
            self.tail.push(STORED_BLOCK);
            self.tail.extend(length.to_le_bytes());
            self.tail.extend((!length).to_le_bytes());
            self.tail.extend_from_slice(block);
        }
        self.checksum.update(text);
        self.length += text.len();
    }

    /// Returns the whole stream, in pieces.
    pub fn finish(mut self) -> Vec<Bytes> {
        self.tail.extend(LAST_BLOCK);
        self.tail.extend(self.checksum.finalize().to_le_bytes());
        // The format keeps only the lowest 32 bits of the length.
        self.tail.extend((self.length as u32).to_le_bytes());
        self.pieces.push(self.tail.into());
        self.pieces
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use flate2::read::GzDecoder;

    use super::*;

    /// Returns bytes that hardly compress.
    fn noise(length: usize) -> Vec<u8> {
        let mut state = 1_u64;
        let mut bytes = Vec::new();
        for _ in 0..length {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            bytes.push(state.to_be_bytes()[0]);
        }
        bytes
    }

    #[test]
    fn parts_of_any_length_make_one_stream() {
        for length in [0, 1, 1_000, MAX_STORED_BYTES, MAX_STORED_BYTES + 1, 300_000] {
            let random = noise(length);
            let regular = b"Buy a boat. ".repeat(length / 12);
            let mut gzip = Gzip::default();
            gzip.add_deflated(&Deflated::new(&regular));
            gzip.add_deflated(&Deflated::new(&random));
            gzip.add_uncompressed(&random);
            gzip.add_deflated(&Deflated::new(&regular));
            gzip.add_uncompressed(b"}");
            let mut text = Vec::new();
            GzDecoder::new(gzip.finish().concat().as_slice()).read_to_end(&mut text).unwrap();
            let expected: [&[u8]; 5] = [&regular, &random, &random, &regular, b"}"];
            assert!(text == expected.concat(), "{length}");
        }
    }

    #[test]
    fn the_length_does_not_tell_whether_an_own_part_resembles_a_shared_one() {
        let shared = Deflated::new(b"Does Ada hold the proxy of Cyd Miller?");
        let length_with = |own: &[u8]| {
            let mut gzip = Gzip::default();
            gzip.add_deflated(&shared);
            gzip.add_uncompressed(own);
            gzip.finish().concat().len()
        };
        assert_eq!(length_with(b"the proxy of Cyd Miller"), length_with(b"the proxy of Dan Walker"));
    }
}
