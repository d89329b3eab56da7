//! Files that elections name by their hash: candidates' photos and statements, and the PDFs of questions and of meetings' topics.
//!
//! ```text
//!  upload ──▶ content: check, tidy or re-encode ──▶ SHA-256 ──▶ storage
//!  draft  ──▶ named: every hash is stored, and of the right kind ──▶ the file is kept for that election
//! ```
//!
//! The ledger has only the hashes, so clients need not trust the store: they check what they download.

mod content;
mod error;
mod jpeg;
mod named;
#[cfg(feature = "photos")]
mod photo;
mod service;
pub mod storage;

pub use service::Files;

/// Checks the parsers of uploads that are our own.
#[cfg(feature = "testing")]
pub fn fuzz(data: &[u8]) {
    use voting_api::FileKind;

    photo::fuzz(data);
    let (pdf, statement) = (content::prepare(FileKind::Pdf, data.to_vec()), content::prepare(FileKind::Statement, data.to_vec()));
    assert!(pdf.is_err() || pdf.as_deref() == Ok(data), "a PDF is stored unchanged");
    if let Ok(statement) = statement {
        assert!(content::prepare(FileKind::Pdf, statement.clone()).is_err(), "a hash has one kind");
        let text = String::from_utf8(statement).expect("a statement is UTF-8");
        assert_eq!(voting_core::text::sanitize(&text), text);
    }
}
