//! The files that an election names.

use voting_api::FileKind;
use voting_core::election::{Attachment, Terms};
use voting_core::entry::{Proceeding, Topic};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;

/// A file in an election's terms, or in a topic of a meeting.
pub(super) struct Named {
    /// Its path in the request that defines the election or the topic.
    pub(super) field: String,
    pub(super) hash: Digest,
    pub(super) kind: FileKind,
    /// The size, if the election states one.
    pub(super) bytes: Option<u32>,
}

/// Lists the files of an election's questions, and those of the topics that are on a meeting's agenda now.
pub(super) fn named_by(election: &ElectionState) -> Vec<Named> {
    let proceedings = election.proceedings();
    let topics = proceedings.iter().filter_map(|minuted| match &minuted.proceeding {
        Proceeding::Topic(stated) => proceedings.topic(stated.id),
        _ => None,
    });
    named_in(election.terms()).into_iter().chain(topics.flat_map(named_in_topic)).collect()
}

pub(super) fn named_in(terms: &Terms) -> Vec<Named> {
    let mut named = Vec::new();
    for (contest, question) in terms.questions().iter().enumerate() {
        named.extend(documents(&format!("contests[{contest}]."), &question.attachments));
        for (at, presentation) in question.presentations.iter().enumerate() {
            for (kind, hash) in [(FileKind::Photo, presentation.photo), (FileKind::Statement, presentation.statement)] {
                let field = format!("contests[{contest}].presentations[{at}].{}", kind.as_str());
                named.extend(hash.map(|hash| Named { field, hash, kind, bytes: None }));
            }
        }
    }
    named
}

pub(super) fn named_in_topic(topic: &Topic) -> Vec<Named> {
    documents("", &topic.attachments)
}

fn documents(parent: &str, attachments: &[Attachment]) -> Vec<Named> {
    let named = |(at, attachment): (usize, &Attachment)| Named {
        field: format!("{parent}attachments[{at}]"),
        hash: attachment.sha256,
        kind: FileKind::Pdf,
        bytes: Some(attachment.bytes),
    };
    attachments.iter().enumerate().map(named).collect()
}
