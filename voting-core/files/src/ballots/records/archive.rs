//! Reads exports from zip archives, with limits against zip bombs.

use std::io::{self, Read, Seek as _, SeekFrom};

use zip::ZipArchive;
use zip::result::ZipError;

use super::super::input::Input;
use super::super::{ReadError, Reason};
use super::Files;
use crate::any_file::AnyFile;

/// Cast vote records compress about a hundredfold, zip bombs about a thousandfold.
const MAX_COMPRESSION_RATIO: u64 = 300;
/// Any archive may unpack to this size, whatever its ratio.
const MIN_UNPACK_LIMIT: u64 = 64 * 1024 * 1024;
/// No archive may unpack to more.
const MAX_UNPACKED_BYTES: u64 = 32 * 1024 * 1024 * 1024;
/// Most passes over an export: for its contests, those on a ballot, the candidates and the ballots.
const MAX_PASSES: u64 = 5;

/// Whether the input is a zip archive other than a workbook.
pub(super) fn detect(input: &mut Input<'_>) -> bool {
    if !input.begin.starts_with(b"PK") {
        return false;
    }
    let Ok(file) = input.bytes() else { return false };
    let Ok(archive) = ZipArchive::<AnyFile<'_>>::new(Box::new(file)) else { return false };
    !["[Content_Types].xml", "content.xml"].iter().any(|part| archive.index_for_name(part).is_some())
}

/// The files of an archive.
pub(super) struct Archive<'a> {
    zip: ZipArchive<AnyFile<'a>>,
    /// The remaining budget of unpacked bytes. The declared sizes are not trusted.
    left: u64,
}

impl<'a> Archive<'a> {
    pub(super) fn new(mut file: AnyFile<'a>) -> Result<Self, ReadError> {
        let size = file.seek(SeekFrom::End(0))?;
        let zip = ZipArchive::new(file).map_err(unreadable)?;
        let most = size.saturating_mul(MAX_COMPRESSION_RATIO).clamp(MIN_UNPACK_LIMIT, MAX_UNPACKED_BYTES);
        if zip.decompressed_size().is_some_and(|size| size > u128::from(most)) {
            return Err(too_large());
        }
        Ok(Self { zip, left: most * MAX_PASSES })
    }
}

fn too_large() -> ReadError {
    ReadError::new(
        Reason::TooLarge,
        "the archive unpacks to far more than its size suggests",
        "unpack it, and give the file with the ballots",
    )
}

fn unreadable(error: ZipError) -> ReadError {
    match error {
        ZipError::Io(error) => error.into(),
        ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED) => {
            ReadError::new(Reason::Wrong, "the archive is protected by a password", "unpack it, and give the folder with its files")
        }
        error => ReadError::new(
            Reason::Wrong,
            format_args!("the archive is damaged: {error}"),
            "download it again, or make a new archive",
        ),
    }
}

impl Files for Archive<'_> {
    fn names(&mut self) -> io::Result<Vec<String>> {
        Ok(self.zip.file_names().flatten().map(Into::into).collect())
    }

    fn open(&mut self, name: &str) -> io::Result<Box<dyn Read + '_>> {
        let file = self.zip.by_name(name).map_err(|error| io::Error::other(unreadable(error)))?;
        Ok(Box::new(LimitedReader { file, left: &mut self.left }))
    }
}

/// A member of an archive, whose reads draw on the budget.
struct LimitedReader<'a, R> {
    file: R,
    left: &'a mut u64,
}

impl<R: Read> Read for LimitedReader<'_, R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let length = self.file.read(into)?;
        *self.left = self.left.checked_sub(length as u64).ok_or_else(|| io::Error::other(too_large()))?;
        Ok(length)
    }
}

#[cfg(all(test, feature = "testing"))]
mod tests {
    use super::*;
    use crate::any_file::in_memory;
    use crate::workbooks::packed;

    /// An archive can declare false sizes.
    #[test]
    fn no_more_is_unpacked_than_allowed() {
        let bytes = packed(&[("a.json", " ".repeat(1_000)), ("b.json", " ".repeat(10))]);
        let mut archive = Archive::new(in_memory(&bytes)).unwrap();
        archive.left = 1_005;
        let mut unpack = |name| io::copy(&mut archive.open(name).unwrap(), &mut io::sink());
        assert_eq!(unpack("a.json").unwrap(), 1_000);
        assert_eq!(ReadError::from(unpack("b.json").unwrap_err()).reason, Reason::TooLarge);
    }
}
