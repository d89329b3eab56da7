//! The envelope beside an election: the smallest draft that the ledger accepts, cancelled at once. `docs/SPEC.md` §27 defines it.
//!
//! It needs no new rule and leaves the election unchanged, so it also works once that is finished. Its id derives from the
//! election's, so no list is searched. Ledgers contain these bytes: a tag or a title must never change.

use std::time::Duration;

use super::{Record, Recorded};
use crate::crypto::PublicKey;
use crate::election::{Contest, CountMethodId, ElectionDefinition, ResultVisibility, RevoteRule, Secrecy, Timing};
use crate::entry::Act;
use crate::ids::{Digest, ElectionId, PartitionId};
use crate::state::{ElectionState, LedgerState};
use crate::time::Timestamp;

/// The title and the author of a draft that holds a restore.
const RESTORE_TITLE: &str = "Restore of the server";

const DECIMALS: &str = "This is not an election. It records the decimals of the weights in the election it names.";

/// Every record that can stand beside an election. Writers and readers share this table, so whatever can be written is found.
static KINDS: [(Record, Label); 8] = [
    (
        Record::Erased,
        Label::new(
            "voting/erasure-record/v1",
            "Erasure of personal data",
            "This is not an election. It records that the personal data of the election it names was erased.",
        ),
    ),
    (
        Record::MembersOnly,
        Label::new(
            "voting/members-only-record/v1",
            "For members only",
            "This is not an election. It records that the election it names was hidden from outsiders.",
        ),
    ),
    (
        Record::VerdictOnly,
        Label::new(
            "voting/verdict-record/v1",
            "Outcome without figures",
            "This is not an election. It records that the outcome of the vote it names was announced without its figures.",
        ),
    ),
    (Record::WeightDecimals(0), Label::new("voting/weight-decimals-0/v1", "Weights without decimals", DECIMALS)),
    (Record::WeightDecimals(1), Label::new("voting/weight-decimals-1/v1", "Weights with 1 decimal", DECIMALS)),
    (Record::WeightDecimals(2), Label::new("voting/weight-decimals-2/v1", "Weights with 2 decimals", DECIMALS)),
    (Record::WeightDecimals(3), Label::new("voting/weight-decimals-3/v1", "Weights with 3 decimals", DECIMALS)),
    (Record::WeightDecimals(4), Label::new("voting/weight-decimals-4/v1", "Weights with 4 decimals", DECIMALS)),
];

pub(super) fn kinds() -> impl Iterator<Item = &'static Record> {
    KINDS.iter().map(|(record, _)| record)
}

/// What tells one record's envelopes from another's.
#[derive(Debug, Clone, Copy)]
pub(super) struct Label {
    /// The domain tag of their ids.
    tag: &'static str,
    /// Their title and their author.
    title: &'static str,
    /// The reason with which they are cancelled, for whoever meets one with a program that does not know it.
    reason: &'static str,
}

impl Label {
    const fn new(tag: &'static str, title: &'static str, reason: &'static str) -> Self {
        Self { tag, title, reason }
    }

    pub(super) fn of(record: &Record) -> Option<Self> {
        KINDS.iter().find(|(kind, _)| kind == record).map(|(_, label)| *label)
    }

    /// Returns the id of an election's envelope.
    pub(super) fn id(self, election: ElectionId) -> ElectionId {
        ElectionId::derived(PartitionId::of_election(election), Digest::of_parts(self.tag, &[&election.0]))
    }

    /// Returns the two acts of an election's envelope.
    pub(super) fn acts(self, election: ElectionId, registrar: PublicKey, now: Timestamp) -> [Act; 2] {
        [
            define(self.id(election), self.title, election.to_string(), registrar, now),
            Act::Cancel { reason: self.reason.to_owned() },
        ]
    }
}

/// Returns the record that stands beside this very election.
pub(super) fn find(state: &LedgerState, election: ElectionId, record: &Record) -> Option<Recorded> {
    let envelope = state.election(Label::of(record)?.id(election))?;
    open(envelope).filter(|found| found.election == election && found.record == *record)
}

/// Returns the record in a draft, if that is an envelope. The first act decides, so that a crash before the second leaves no doubt.
pub(super) fn open(draft: &ElectionState) -> Option<Recorded> {
    if draft.was_announced() {
        return None;
    }
    let definition = draft.definition();
    let election: ElectionId = definition.description.parse().ok()?;
    let fits = |label: Label| label.title == definition.created_by && label.id(election) == draft.id();
    let (record, _) = KINDS.iter().find(|(_, label)| fits(*label))?;
    let act = draft.acts().first()?;
    Some(Recorded { election, record: record.clone(), officer: act.officer, position: act.position, timestamp: act.timestamp })
}

/// Returns the id of the draft that holds a restore made at `now`.
pub(super) fn restore_id(now: Timestamp) -> ElectionId {
    ElectionId::derived(PartitionId::MAIN, Digest::of_parts("voting/restore-holder/v1", &[&now.as_millis().to_le_bytes()]))
}

/// Returns the three acts of that draft.
pub(super) fn restore_acts(restore: Act, registrar: PublicKey, now: Timestamp) -> [Act; 3] {
    let description = "The server was restored while no election was under way.".to_owned();
    let reason = "This is not an election. It only records the restore on the ledger.".to_owned();
    [define(restore_id(now), RESTORE_TITLE, description, registrar, now), restore, Act::Cancel { reason }]
}

/// Whether a draft exists only to hold a restore.
pub(super) fn holds_restore(draft: &ElectionState) -> bool {
    let definition = draft.definition();
    definition.created_by == RESTORE_TITLE && !draft.was_announced() && restore_id(definition.opens_at) == draft.id()
}

fn define(id: ElectionId, title: &str, description: String, registrar: PublicKey, now: Timestamp) -> Act {
    Act::Define(ElectionDefinition {
        id,
        title: title.to_owned(),
        description,
        contests: vec![Contest::new(title, CountMethodId::Plurality, ["Yes", "No"])],
        opens_at: now,
        closes_at: now.saturating_add(Duration::from_secs(1)),
        timing: Timing::Officer,
        revote: RevoteRule::FirstCounts,
        secrecy: Secrecy::Open,
        results: ResultVisibility::Public,
        registrar,
        created_by: title.to_owned(),
    })
}
