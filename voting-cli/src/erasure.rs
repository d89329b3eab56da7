//! Words for the erasure of personal data.

use voting_client::office::Election;
use voting_gateway::api::Remainder;
use voting_gateway::api::full::ErasureStatus;

use crate::local_time::format_reported;

/// Returns a line about an election's erasure or hold, or nothing. An older gateway has neither.
pub(crate) async fn note(election: &Election) -> String {
    let Ok(status) = election.erasure_full().await else { return String::new() };
    describe(&status).into_iter().chain(describe_partner(&status)).map(|line| line + "\n").collect()
}

/// Says that the partner has yet to erase its part of an erased election.
pub(crate) fn describe_partner(status: &ErasureStatus) -> Option<String> {
    let name = status.awaited_partner.as_ref()?;
    Some(format!(
        "The partner, {name}, has not yet confirmed that it has erased its data. It does so by itself when it is connected, \
         once any time that the members have to object is over."
    ))
}

/// Says when the personal data was erased or will be, or why it is kept.
pub(crate) fn describe(status: &ErasureStatus) -> Option<String> {
    match (&status.erased_at, &status.hold, &status.due_at) {
        (Some(at), ..) => Some(format!("Personal data erased: {}", format_reported(at))),
        (_, Some(hold), _) => Some(format!("Personal data put on hold by {}: {}", hold.by, hold.reason)),
        (.., Some(at)) => Some(format!("Personal data to be erased: {}", format_reported(at))),
        _ => None,
    }
}

/// Lists what the server could not erase, one item a line.
pub(crate) fn list(remains: &[Remainder], former_copies: &[String], buckets: &[String]) -> String {
    let explain = |remainder: &Remainder| match remainder {
        Remainder::Pseudonyms => {
            "This election is from an older version. The server's lasting secret still links a known address to its pseudonym."
        }
        Remainder::ServerKey => "Another election shares the server's decryption key. Erase that one too.",
        Remainder::TrusteeKeys => "The trustees must delete their own keys.",
        Remainder::AuditLines => {
            "Older lines of the audit log identify some voters by member number, or by a hash of their address."
        }
        Remainder::StoreFiles => "The store could not rewrite its files. Ask its operator to do that.",
        Remainder::Backups => {
            "Earlier backups keep their copy until they expire. Delete any letters that you downloaded, and any list with times."
        }
    };
    let name = |place: &String| {
        format!("  - An old copy of the server may still be in {place}. It never expires: have the operator delete it.\n")
    };
    let versions = |bucket: &String| {
        format!(
            "  - The provider of {bucket} may keep old versions of deleted files. Have the operator check that a lifecycle rule removes them.\n"
        )
    };
    let places = former_copies.iter().map(name).chain(buckets.iter().map(versions));
    remains.iter().map(|remainder| format!("  - {}\n", explain(remainder))).chain(places).collect()
}
