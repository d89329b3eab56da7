//! The one type through which archives and workbooks are read.
//!
//! `zip`, `cfb` and `calamine` are compiled anew for each type of reader, and each copy adds to what browsers download.

use std::io::{Cursor, Read, Seek};

/// A file that can be read several times.
pub(crate) trait File: Read + Seek {}

impl<T: Read + Seek> File for T {}

/// A file of any type.
pub(crate) type AnyFile<'a> = Box<dyn File + 'a>;

pub(crate) fn in_memory(bytes: &[u8]) -> AnyFile<'_> {
    Box::new(Cursor::new(bytes))
}
