//! The table of operations that a program token may call. It may call no others.

use poem_openapi::Enum;
use serde::{Deserialize, Serialize};

/// A group of operations that a program token may call. No scope changes accounts, helpers or authorities.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Enum, Serialize, Deserialize)]
#[oai(rename_all = "lowercase")]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum TokenScope {
    /// Read elections, results and the network's state. Every token may do this.
    Read,
    /// Create, change and delete drafts.
    Drafts,
    /// Read and change rolls.
    Rolls,
    /// Read and replace voting links. Their reader can vote in the voters' place.
    Links,
    /// Send mailings and report bounces.
    Mail,
    /// Publish, open, prolong, close and cancel elections, and freeze rolls.
    Run,
    /// Read the audit log.
    Audit,
}

impl TokenScope {
    /// All scopes.
    pub const ALL: &[Self] = &[Self::Read, Self::Drafts, Self::Rolls, Self::Links, Self::Mail, Self::Run, Self::Audit];

    /// Returns the scope's name in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Drafts => "drafts",
            Self::Rolls => "rolls",
            Self::Links => "links",
            Self::Mail => "mail",
            Self::Run => "run",
            Self::Audit => "audit",
        }
    }

    /// Returns the scope that allows the operation with this id.
    pub(crate) fn of(operation: &str) -> Option<Self> {
        Some(match operation {
            "me" | "listElections" | "getElection" | "getElectionProof" | "listCandidates" | "listEvents" | "getResults"
            | "getBundle" | "getReach" => Self::Read,
            "createElection" | "replaceElection" | "deleteDraft" => Self::Drafts,
            "listVoters" | "addVoters" | "previewVoters" | "getImportProgress" | "correctVoter" | "strikeOutVoter"
            | "addCredentials" | "askToAddVoters" | "listLateRequests" => Self::Rolls,
            "listLinks" | "replaceLink" | "noteLetters" => Self::Links,
            "listMailings" | "getMailing" | "sendMailing" | "sendMailingAgain" | "stopMailing" | "setMailSettings"
            | "previewMail" | "testMail" | "getMailWords" | "noteBounce" => Self::Mail,
            "publishElection" | "closeCeremonyPhase" | "freezeRoll" | "openElection" | "prolongElection" | "closeElection"
            | "publishResult" | "cancelElection" => Self::Run,
            "readAuditLog" => Self::Audit,
            _ => return None,
        })
    }
}

tokio::task_local! {
    /// The scope that allows the current request. Where the middleware has not set it, program tokens are refused.
    pub(crate) static REQUIRED_SCOPE: Option<TokenScope>;
}

/// Admits every program token during `authentication`. For live updates and the board, which only read and are no operations.
pub(crate) async fn as_reader<T>(authentication: impl Future<Output = T>) -> T {
    REQUIRED_SCOPE.scope(Some(TokenScope::Read), authentication).await
}
