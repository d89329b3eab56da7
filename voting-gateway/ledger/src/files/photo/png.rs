//! Drops the chunks of a PNG that a photo does not need. The decoder would unpack their texts and profiles, however large.

const SIGNATURE_BYTES: usize = 8;
/// A chunk's length, type and checksum.
const FRAME_BYTES: usize = 12;
const NEEDED: [&[u8]; 6] = [b"IHDR", b"PLTE", b"tRNS", b"eXIf", b"IDAT", b"IEND"];

/// Returns `None` if the file ends before its last chunk.
pub(super) fn without_extras(png: &[u8]) -> Option<Vec<u8>> {
    let (signature, mut rest) = png.split_at_checked(SIGNATURE_BYTES)?;
    let mut bare = signature.to_vec();
    loop {
        let (length, kind) = (u32::from_be_bytes(*rest.first_chunk()?), rest.get(4..8)?);
        let (chunk, after) = rest.split_at_checked((length as usize).checked_add(FRAME_BYTES)?)?;
        if NEEDED.contains(&kind) {
            bare.extend_from_slice(chunk);
        }
        if kind == b"IEND" {
            return Some(bare);
        }
        rest = after;
    }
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
