//! The way up of a photo. Cameras store pixels as the sensor had them, and say in EXIF how to turn them.

/// The tag `Orientation` in the first directory of the TIFF structure.
const TAG: u16 = 0x0112;
const ENTRY_BYTES: usize = 12;

/// How to find an upright pixel among the stored ones.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Orientation {
    /// Stored rows are upright columns.
    is_transposed: bool,
    /// Whether the stored columns, and the stored rows, run backwards.
    is_reversed: [bool; 2],
}

impl Orientation {
    /// Reads EXIF data. If it is damaged, the picture stays as it is.
    pub(super) fn of_exif(exif: &[u8]) -> Self {
        let value = read_tag(exif.strip_prefix(b"Exif\0\0").unwrap_or(exif)).unwrap_or(1);
        Self {
            is_transposed: matches!(value, 5..=8),
            is_reversed: [matches!(value, 2 | 3 | 7 | 8), matches!(value, 3 | 4 | 6 | 7)],
        }
    }

    pub(super) const fn upright_size(self, [width, height]: [usize; 2]) -> [usize; 2] {
        if self.is_transposed { [height, width] } else { [width, height] }
    }

    /// Returns where an upright pixel is in a stored picture of this size.
    pub(super) fn source_of(self, [x, y]: [usize; 2], size: [usize; 2]) -> [usize; 2] {
        let at = if self.is_transposed { [y, x] } else { [x, y] };
        [0, 1].map(|axis| if self.is_reversed[axis] { size[axis] - 1 - at[axis] } else { at[axis] })
    }
}

fn read_tag(tiff: &[u8]) -> Option<u16> {
    let is_big_endian = match tiff.first_chunk::<4>()? {
        b"MM\0*" => true,
        b"II*\0" => false,
        _ => return None,
    };
    let short = |bytes: &[u8]| Some(if is_big_endian { u16::from_be_bytes } else { u16::from_le_bytes }(*bytes.first_chunk()?));
    let offset = if is_big_endian { u32::from_be_bytes } else { u32::from_le_bytes }(*tiff.get(4..)?.first_chunk()?);
    let directory = tiff.get(offset as usize..)?;
    let mut entries = directory.get(2..)?.as_chunks::<ENTRY_BYTES>().0.iter().take(short(directory)?.into());
    // After the tag come the type and the count, and then a value that fits in four bytes.
    short(entries.find(|entry| short(entry.as_slice()) == Some(TAG))?.get(8..)?)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn exif(value: u16, is_big_endian: bool, entries_before: u16) -> Vec<u8> {
        let long = |number: u16| if is_big_endian { [0, number] } else { [number, 0] };
        let entry = |tag, value| [&[tag, 3][..], &long(1), &[value, 0]].concat();
        let others = (0..entries_before).flat_map(|tag| entry(tag, 8));
        let shorts = [42].into_iter().chain(long(8)).chain([entries_before + 1]).chain(others).chain(entry(TAG, value));
        let bytes = shorts.flat_map(|short| if is_big_endian { short.to_be_bytes() } else { short.to_le_bytes() });
        (if is_big_endian { *b"MM" } else { *b"II" }).into_iter().chain(bytes).collect()
    }

    proptest! {
        #[test]
        fn each_value_turns_the_picture_as_exif_defines(value in 0..10_u16, is_big_endian: bool, entries_before in 0..5_u16) {
            let (stored, exif) = ([b"abc", b"def"], exif(value, is_big_endian, entries_before));
            let orientation = Orientation::of_exif(&exif);
            let [width, height] = orientation.upright_size([3, 2]);
            let pixel = |at| { let [x, y] = orientation.source_of(at, [3, 2]); char::from(stored[y][x]) };
            let rows: Vec<String> = (0..height).map(|y| (0..width).map(|x| pixel([x, y])).collect()).collect();
            let upright = ["abc def", "abc def", "cba fed", "fed cba", "def abc", "ad be cf", "da eb fc", "fc eb da", "cf be ad", "abc def"];
            prop_assert_eq!(rows.join(" "), upright[usize::from(value)]);
            prop_assert_eq!(Orientation::of_exif(&exif[..exif.len() - 1]), Orientation::default());
        }
    }
}
