//! The chunks of a PNG. The decoder gets only those that a photo needs, because it would unpack texts and profiles, however large.

use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

const SIGNATURE_BYTES: usize = 8;
/// A chunk's length, type and checksum.
const FRAME_BYTES: usize = 12;
const NEEDED: [&[u8]; 6] = [b"IHDR", b"PLTE", b"tRNS", b"eXIf", b"IDAT", b"IEND"];
/// The colour management reads no larger profile.
const MAX_PROFILE_BYTES: usize = 4 * 1024 * 1024;

/// Returns `None` if the file ends before its last chunk.
pub(super) fn without_extras(png: &[u8]) -> Option<Vec<u8>> {
    let mut bare = png.get(..SIGNATURE_BYTES)?.to_vec();
    for (kind, chunk) in chunks(png).filter(|(kind, _)| NEEDED.contains(kind)) {
        bare.extend_from_slice(chunk);
        if kind == b"IEND" {
            return Some(bare);
        }
    }
    None
}

/// Returns the ICC profile, if there is one that can be read.
pub(super) fn profile(png: &[u8]) -> Option<Vec<u8>> {
    let (_, chunk) = chunks(png).find(|(kind, _)| *kind == b"iCCP")?;
    let data = chunk.get(8..chunk.len() - 4)?;
    // Its name ends with a zero, and one byte for the method of compression follows.
    let packed = data.get(data.iter().position(|byte| *byte == 0)? + 2..)?;
    decompress_to_vec_zlib_with_limit(packed, MAX_PROFILE_BYTES).ok()
}

/// Returns each whole chunk, with its type.
fn chunks(png: &[u8]) -> impl Iterator<Item = (&[u8], &[u8])> {
    let mut rest = png.get(SIGNATURE_BYTES..).unwrap_or_default();
    std::iter::from_fn(move || {
        let (length, kind) = (u32::from_be_bytes(*rest.first_chunk()?), rest.get(4..8)?);
        let (chunk, after) = rest.split_at_checked((length as usize).checked_add(FRAME_BYTES)?)?;
        rest = after;
        Some((kind, chunk))
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn file<'a>(chunks: impl Iterator<Item = &'a (&'static str, Vec<u8>)>) -> Vec<u8> {
        let framed = |kind: &str, data: &[u8]| [&(data.len() as u32).to_be_bytes()[..], kind.as_bytes(), data, &[0; 4]].concat();
        let chunks = chunks.flat_map(|(kind, data)| framed(kind, data));
        [0; SIGNATURE_BYTES].into_iter().chain(chunks).chain(framed("IEND", &[])).collect()
    }

    proptest! {
        #[test]
        fn only_the_needed_chunks_stay(
            chunks in prop::collection::vec((prop::sample::select(vec!["IDAT", "zTXt", "iCCP"]), any::<Vec<u8>>()), 0..8),
        ) {
            let whole = file(chunks.iter());
            prop_assert_eq!(without_extras(&whole), Some(file(chunks.iter().filter(|(kind, _)| *kind == "IDAT"))));
            prop_assert_eq!(without_extras(&whole[..whole.len() - 1]), None);
        }
    }
}
