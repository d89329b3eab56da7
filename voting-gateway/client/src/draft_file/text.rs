//! An election as the text of a file.

use serde_json::Value;
use voting_ballot_files::internal::syntax;
use voting_core::ElectionId;

use super::describe::describe;
use super::error::DraftError;
use super::setup::{DATES, Fields};
use super::snapshot::{Snapshot, version_of};
use super::time::localized;
use super::{corrections, template, write};
use crate::client::Client;

const STARTER: &str = include_str!("starter.toml");
const OF_DRAFT: [&str; 2] = [
    "Edit this file, and then run: voting elections apply FILE",
    "`id` and `version` tie it to its draft. To create another election, remove them and change the title.",
];
const OF_EARLIER: [&str; 1] = ["Give this copy a new title, check its dates, and then run: voting elections apply FILE"];

/// The contents of a draft file that is yet to be saved.
#[derive(Debug, Clone)]
pub struct DraftText {
    toml: String,
    json: Value,
    notes: Vec<&'static str>,
    differences: Vec<String>,
}

impl DraftText {
    /// Returns a short example with comments. It has no dates that could pass.
    #[must_use]
    pub fn starter() -> Self {
        let json = syntax::toml::parse(STARTER).map(|(value, _)| value).unwrap_or_default();
        Self { toml: STARTER.to_owned(), json, notes: Vec::new(), differences: Vec::new() }
    }

    /// Describes an election. The file of a draft changes that draft, and that of any other election is a template for a new one.
    pub async fn of(client: &Client, election: ElectionId) -> Result<Self, DraftError> {
        let mut snapshot = Snapshot::of(client, client.election(election).await?).await?;
        let has_template = !snapshot.is_draft() && snapshot.shown.election.full.managed;
        let derived = if has_template { template::fetch(client, election).await? } else { None };
        let is_derived = derived.is_some();
        let mut differences = Vec::new();
        match derived {
            Some(derived) => differences = template::apply(&mut snapshot.setup.request, derived),
            None => corrections::correct(&mut snapshot.setup.request, &snapshot.shown.election.full.corrections),
        }
        let mut fields = describe(&snapshot.setup);
        if snapshot.is_draft() {
            let version = version_of(&fields);
            fields.insert("id".to_owned(), Value::String(election.to_string()));
            fields.insert("version".to_owned(), Value::String(version));
        }
        localize_dates(&mut fields);
        let notes = notes(&snapshot, is_derived);
        let heading: &[&str] = if snapshot.is_draft() { &OF_DRAFT } else { &OF_EARLIER };
        let comments: Vec<String> = heading.iter().chain(&notes).map(|line| format!("# {line}\n")).collect();
        let toml = format!("{}\n{}", comments.concat(), write::toml(&fields));
        Ok(Self { toml, json: Value::Object(fields), notes, differences })
    }

    /// The file in TOML.
    #[must_use]
    pub fn toml(&self) -> &str {
        &self.toml
    }

    /// The same in JSON, which has no comments.
    #[must_use]
    pub const fn json(&self) -> &Value {
        &self.json
    }

    /// What the user should know about the file, in sentences. The TOML has them as comments.
    #[must_use]
    pub fn notes(&self) -> &[&'static str] {
        &self.notes
    }

    /// How a template differs from its election, in sentences. The file itself does not have them, since they name its candidates.
    #[must_use]
    pub fn differences(&self) -> &[String] {
        &self.differences
    }
}

fn localize_dates(fields: &mut Fields) {
    for key in DATES {
        if let Some(local) = fields.get(key).and_then(Value::as_str).and_then(localized) {
            fields.insert(key.to_owned(), Value::String(local));
        }
    }
}

fn notes(snapshot: &Snapshot, is_derived: bool) -> Vec<&'static str> {
    let (shown, request) = (&snapshot.shown.election.full, &snapshot.setup.request);
    let has_keys = request.sealing.iter().flat_map(|sealing| &sealing.trustees).any(|trustee| trustee.key.is_some());
    let mut audiences = request.contests.iter().flatten().filter_map(|contest| contest.audience.as_ref());
    let has_withdrawals =
        !shown.withdrawals.is_empty() || shown.contests.iter().any(|contest| !contest.withdrawn_people.is_empty());
    let notes = [
        (!shown.corrections.is_empty(), "Typos were corrected after the announcement. This file has the corrected wording."),
        (has_withdrawals && !is_derived, "Candidates withdrew after the announcement. This file still lists them."),
        (
            shown.nominations_hash.is_some() && !snapshot.is_draft() && !is_derived,
            "This is the ballot as nominations left it. It may lack posts and seats, and its texts may mention the candidates.",
        ),
        (
            has_keys && !snapshot.is_draft(),
            "The trustees keep their keys. Remove a trustee's `key` to invite them to make a new one.",
        ),
        (
            snapshot.has_shared_key,
            "This election uses an earlier one's key. A new election from this file does so only with `key_of`.",
        ),
        (
            audiences.any(|audience| audience.groups.is_empty() && audience.except.is_empty()),
            "Only the name of an `audience` is known. Say who is in it, with `audience.groups` or `audience.except`.",
        ),
    ];
    notes.into_iter().filter_map(|(applies, note)| applies.then_some(note)).collect()
}
