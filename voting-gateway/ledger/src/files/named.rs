//! The files that an election names.

use voting_api::FileKind;
use voting_core::election::Terms;
use voting_core::ids::Digest;

/// A file in an election's terms.
pub(super) struct Named {
    /// Its path in the request that defines the election.
    pub(super) field: String,
    pub(super) hash: Digest,
    pub(super) kind: FileKind,
    /// The size, if the election states one.
    pub(super) bytes: Option<u32>,
}

pub(super) fn named_in(terms: &Terms) -> Vec<Named> {
    let mut named = Vec::new();
    for (contest, question) in terms.questions().iter().enumerate() {
        for (at, attachment) in question.attachments.iter().enumerate() {
            let field = format!("contests[{contest}].attachments[{at}]");
            named.push(Named { field, hash: attachment.sha256, kind: FileKind::Pdf, bytes: Some(attachment.bytes) });
        }
        for (at, presentation) in question.presentations.iter().enumerate() {
            for (kind, hash) in [(FileKind::Photo, presentation.photo), (FileKind::Statement, presentation.statement)] {
                let field = format!("contests[{contest}].presentations[{at}].{}", kind.as_str());
                named.extend(hash.map(|hash| Named { field, hash, kind, bytes: None }));
            }
        }
    }
    named
}
