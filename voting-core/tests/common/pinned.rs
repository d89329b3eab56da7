//! The files in `vectors/`. `VOTING_BLESS=1` writes them anew.

use std::path::{Path, PathBuf};

use data_encoding::HEXLOWER;
use serde_json::Value;

pub(crate) fn vector_path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors").join(file)
}

pub(crate) fn is_blessing() -> bool {
    std::env::var_os("VOTING_BLESS").is_some_and(|value| value == "1")
}

/// Asserts that a file has exactly these bytes.
#[track_caller]
pub(crate) fn pin(file: &str, made: impl AsRef<[u8]>) {
    if is_blessing() {
        std::fs::write(vector_path(file), &made).unwrap();
    }
    assert!(std::fs::read(vector_path(file)).unwrap() == made.as_ref(), "{file} has changed");
}

/// A JSON array with one vector on each line.
pub(crate) fn to_file(vectors: &[Value]) -> String {
    format!("[\n{}\n]\n", vectors.iter().map(Value::to_string).collect::<Vec<_>>().join(",\n"))
}

/// A value's encoding, in hexadecimal.
pub(crate) fn hex(value: &impl borsh::BorshSerialize) -> String {
    HEXLOWER.encode(&borsh::to_vec(value).unwrap())
}

pub(crate) fn unhex(value: &Value) -> Vec<u8> {
    HEXLOWER.decode(value.as_str().unwrap().as_bytes()).unwrap()
}
