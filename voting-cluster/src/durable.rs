//! Replaces a small file so that a crash leaves either the old content or the new.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::Path;

use serde::Serialize;

/// Writes JSON to a temporary file with these `options`, flushes it, and renames it to `name` in `folder`.
pub(crate) fn replace_json(folder: &Path, name: &str, value: &impl Serialize, options: &mut OpenOptions) -> io::Result<()> {
    let temporary = folder.join(format!("{name}.new"));
    let mut file = options.write(true).create(true).truncate(true).open(&temporary)?;
    file.write_all(&serde_json::to_vec_pretty(value)?)?;
    file.sync_all()?;
    fs::rename(&temporary, folder.join(name))?;
    File::open(folder)?.sync_all()
}
