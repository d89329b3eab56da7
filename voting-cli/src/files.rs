//! Reads the texts that users write, and writes output files. Unlike those in the state directory, these are meant to be shared.

use std::io::Write as _;
use std::path::Path;

use voting_ballot_files::table::text_of;

use crate::exit::{CliError, Result};
use crate::state;

/// Writes a file atomically. Replaces an existing file only with `force`.
pub(crate) fn write(path: &Path, contents: impl AsRef<[u8]>, force: bool) -> Result<()> {
    let cannot = |error: std::io::Error| state::io_error("write", path, &error);

    let mut file = tempfile::NamedTempFile::new_in(state::parent(path)).map_err(cannot)?;
    file.write_all(contents.as_ref()).map_err(cannot)?;
    make_readable(&file).map_err(cannot)?;
    let persisted = if force { file.persist(path) } else { file.persist_noclobber(path) };
    match persisted {
        Ok(_) => Ok(()),
        Err(error) if error.error.kind() == std::io::ErrorKind::AlreadyExists => Err(state::exists_error(path)),
        Err(error) => Err(cannot(error.error)),
    }
}

/// Makes a temporary file, which starts out private, readable by everyone.
#[cfg(unix)]
pub(crate) fn make_readable(file: &tempfile::NamedTempFile) -> std::io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    file.as_file().set_permissions(std::fs::Permissions::from_mode(0o644))
}

#[cfg(not(unix))]
pub(crate) fn make_readable(_: &tempfile::NamedTempFile) -> std::io::Result<()> {
    Ok(())
}

pub(crate) fn read(path: &Path) -> Result<Vec<u8>> {
    std::fs::read(path).map_err(|error| state::io_error("read", path, &error))
}

/// Reads a text in any common encoding, and leaves its layout as it is.
pub(crate) fn read_text(path: &Path) -> Result<String> {
    let bytes = read(path)?;
    let (text, _) =
        text_of(&bytes).map_err(|_| CliError::usage(format!("{} is not plain text", path.display()), "save it as plain text"))?;
    Ok(text.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_read_as_windows_saves_it() {
        let folder = tempfile::tempdir().unwrap();
        let (path, text) = (folder.path().join("invitation.txt"), "Grüße\n\n  Bitte wählen Sie: {link}\n");
        let utf16: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let windows: Vec<u8> = text.chars().map(|letter| u8::try_from(letter).unwrap()).collect();
        for bytes in [text.as_bytes(), &utf16, &windows] {
            std::fs::write(&path, bytes).unwrap();
            assert_eq!(read_text(&path).unwrap(), text);
        }
    }
}
