//! A file of sorted records that never changes. A lookup reads one page, and most misses read nothing.
//!
//! ```text
//!  record = u32 length ‖ key ‖ u32 length ‖ value
//! ```
//!
//! Memory holds a byte per record for the filter, and about 30 bytes per page, with its checksum.

use std::fs::File;
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, BufWriter, Write as _};
use std::ops::Range;
use std::os::unix::fs::FileExt as _;

use voting_core::seams::scratch::Record;

/// A page ends with the record that reaches this size.
const PAGE_BYTES: usize = 4_096;
const WRITE_BUFFER_BYTES: usize = 256 * 1024;
/// Each key sets four bits in one word of the filter. About one miss in thirty then needs a read.
const KEYS_PER_WORD: usize = 8;

pub(super) struct Run {
    file: File,
    len: usize,
    bytes: u64,
    pages: Vec<Page>,
    /// The separators of all pages, in one allocation.
    separators: Vec<u8>,
    filter: Vec<u64>,
}

struct Page {
    offset: u64,
    /// The shortest prefix of the page's first key that sorts after all earlier pages.
    separator: Range<u32>,
    checksum: u32,
}

impl Run {
    /// Writes up to `most` records, which must be sorted by key.
    pub(super) fn write(
        file: File,
        most: usize,
        records: impl Iterator<Item = io::Result<Record>>,
        hasher: &RandomState,
    ) -> io::Result<Self> {
        let mut out = BufWriter::with_capacity(WRITE_BUFFER_BYTES, file.try_clone()?);
        let filter = vec![0; most / KEYS_PER_WORD + 1];
        let mut run = Self { file, len: 0, bytes: 0, pages: Vec::new(), separators: Vec::new(), filter };
        let (mut last_key, mut page) = (Vec::new(), Vec::new());
        for record in records {
            let (key, value) = record?;
            if page.is_empty() {
                run.begin_page(&last_key, &key)?;
            }
            for field in [&key, &value] {
                page.extend(length(field.len())?.to_le_bytes());
                page.extend_from_slice(field);
            }
            if page.len() >= PAGE_BYTES {
                run.end_page(&mut page, &mut out)?;
            }
            let (word, bits) = run.filter_bits(hasher.hash_one(key.as_slice()));
            run.filter[word] |= bits;
            run.len += 1;
            last_key = key;
        }
        run.end_page(&mut page, &mut out)?;
        out.flush()?;
        Ok(run)
    }

    fn begin_page(&mut self, last_key: &[u8], first_key: &[u8]) -> io::Result<()> {
        let common = last_key.iter().zip(first_key).take_while(|(last, first)| last == first).count();
        let start = length(self.separators.len())?;
        self.separators.extend(first_key.iter().take(common + 1));
        self.pages.push(Page { offset: self.bytes, separator: start..length(self.separators.len())?, checksum: 0 });
        Ok(())
    }

    /// Writes and empties `bytes`, the records of the last page.
    fn end_page(&mut self, bytes: &mut Vec<u8>, out: &mut BufWriter<File>) -> io::Result<()> {
        let Some(page) = self.pages.last_mut().filter(|_| !bytes.is_empty()) else { return Ok(()) };
        page.checksum = crc32fast::hash(bytes);
        out.write_all(bytes)?;
        self.bytes += bytes.len() as u64;
        bytes.clear();
        Ok(())
    }

    pub(super) const fn len(&self) -> usize {
        self.len
    }

    /// False only if no key has this hash.
    pub(super) fn may_contain(&self, hash: u64) -> bool {
        let (word, bits) = self.filter_bits(hash);
        self.filter[word] & bits == bits
    }

    fn filter_bits(&self, hash: u64) -> (usize, u64) {
        let bits = (0..4).fold(0, |bits, part| bits | 1 << (hash >> (6 * part) & 63));
        (((hash >> 24) % self.filter.len() as u64) as usize, bits)
    }

    pub(super) fn get(&self, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        let page = self.read_page(self.page_of(key))?;
        let mut rest = page.as_slice();
        while !rest.is_empty() {
            let (other, value) = split_record(&mut rest)?;
            if other == key {
                return Ok(Some(value.to_vec()));
            }
        }
        Ok(None)
    }

    /// Iterates over the records at or after `from`.
    pub(super) fn records_from(&self, from: &[u8]) -> impl Iterator<Item = io::Result<Record>> {
        let pages = (self.page_of(from)..self.pages.len()).map(move |number| {
            let (page, mut records) = (self.read_page(number)?, Vec::new());
            let mut rest = page.as_slice();
            while !rest.is_empty() {
                let (key, value) = split_record(&mut rest)?;
                records.extend((key >= from).then(|| Ok((key.to_vec(), value.to_vec()))));
            }
            Ok(records)
        });
        pages.flat_map(|records| records.unwrap_or_else(|error| vec![Err(error)]))
    }

    fn page_of(&self, key: &[u8]) -> usize {
        let separator = |page: &Page| &self.separators[page.separator.start as usize..page.separator.end as usize];
        self.pages.partition_point(|page| separator(page) <= key).saturating_sub(1)
    }

    fn read_page(&self, number: usize) -> io::Result<Vec<u8>> {
        let [start, end] = [number, number + 1].map(|number| self.pages.get(number).map_or(self.bytes, |page| page.offset));
        let mut page = vec![0; (end - start) as usize];
        self.file.read_exact_at(&mut page, start)?;
        if self.pages.get(number).is_some_and(|known| known.checksum != crc32fast::hash(&page)) {
            return Err(damaged());
        }
        Ok(page)
    }
}

fn damaged() -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, "a page is damaged")
}

fn length(bytes: usize) -> io::Result<u32> {
    u32::try_from(bytes).map_err(io::Error::other)
}

fn split_record<'a>(rest: &mut &'a [u8]) -> io::Result<(&'a [u8], &'a [u8])> {
    let mut field = || {
        let (length, after) = rest.split_first_chunk()?;
        *rest = after;
        rest.split_off(..u32::from_le_bytes(*length) as usize)
    };
    field().zip(field()).ok_or_else(damaged)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_bit_is_an_error_and_never_another_answer() {
        let (file, record) = (tempfile::tempfile().unwrap(), (vec![1], vec![2]));
        let run = Run::write(file.try_clone().unwrap(), 1, std::iter::once(Ok(record.clone())), &RandomState::new()).unwrap();
        let whole = run.read_page(0).unwrap();
        for (offset, byte) in (0..).zip(whole) {
            assert_eq!(run.get(&record.0).unwrap().as_ref(), Some(&record.1));
            file.write_all_at(&[byte ^ 1], offset).unwrap();
            assert!(run.get(&record.0).is_err() && run.records_from(&[]).all(|record| record.is_err()), "byte {offset}");
            file.write_all_at(&[byte], offset).unwrap();
        }
    }
}
