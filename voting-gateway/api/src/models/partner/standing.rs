//! What a partner says about an election that it guards.

use serde::{Deserialize, Serialize};

use crate::models::declare::complete;

complete! {
    /// How a guarded election or meeting stands with its partner.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardStanding {
        /// Whether an alarm keeps the partner from signing and decrypting.
        pub is_stopped: bool,
        /// What it needs before it decrypts.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub waits_for: Option<GuardWait>,
        /// The alarms, the oldest first. Accepted ones stay.
        pub alarms: Vec<GuardAlarm>,
        /// The number of members who say "That was not me". Present if members are told. No objection removes a ballot.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub objections: Option<u64>,
        /// How many members were told, and how long they can object. Present with `objections` or `awaits_scrutineer`, unless the
        /// partner ran release 0.1.3 when it got their addresses.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub notices: Option<GuardNotices>,
        /// The number of voters whom home has struck from the roll. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub struck: Option<u64>,
        /// Whether members are to be told, but none has been, because the scrutineer has approved no list. An erasure leaves it as it is.
        pub awaits_scrutineer: bool,
        /// When it destroyed its half of the key.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub key_destroyed_at: Option<String>,
        /// When it erased the roll, and any names and addresses.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub erased_at: Option<String>,
    }

    /// What the number of objections is worth: how many members could object, and for how long.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardNotices {
        /// The members for whom the partner's mail server has accepted a notice that is up to date. A later bounce is not noticed.
        pub told: u64,
        /// The members on the roll, including any who were struck.
        pub members: u64,
        /// How many days they have to object, from the end of voting or the last notice, whichever is later.
        pub objection_days: u16,
        /// When that time ends, by the partner's clock. Omitted while voting goes on. A late notice extends it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub objections_until: Option<String>,
    }
}

/// What a partner needs before it decrypts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum GuardWait {
    /// Its own continuous copy must work.
    Copy,
    /// The deadline must pass by its own clock.
    Deadline,
    /// Home must send the roll, or the voters who were added to it.
    Roll,
    /// Something that a later version has added.
    #[default]
    #[serde(other)]
    Other,
}

complete! {
    /// Something that a partner refuses to go along with.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardAlarm {
        /// Names it among the alarms of its election.
        pub id: String,
        /// What has happened.
        pub kind: GuardAlarmKind,
        /// When the partner noticed.
        pub at: String,
        /// The same in English sentences, with what can be done.
        pub detail: String,
        /// Present if it concerns only this vote of a meeting. The other votes go on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub vote: Option<String>,
        /// What home's history has lost.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub losses: Option<GuardLosses>,
        /// The sums that could expose voters. At most five are listed.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(skip_serializing_if = "Vec::is_empty")]
        pub sums: Vec<ExposingSum>,
        /// The public reasons for the strikes that took ballots out of them. At most five are listed.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(skip_serializing_if = "Vec::is_empty")]
        pub strike_reasons: Vec<String>,
        /// Whether the partner's administrator can let it go on.
        pub can_accept: bool,
        /// When they did.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub accepted_at: Option<String>,
    }
}

/// A sum of sealed ballots that could show how people voted: fewer than three people cast it, or most of it was taken out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[non_exhaustive]
pub struct ExposingSum {
    /// The title of its question. Omitted if the sum is that of all ballots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<String>,
    /// The names of the groups that all its voters are in, if the question's rules add those up separately.
    pub within: Vec<String>,
    /// The names of the groups that none of them is in, if `within` does not single them out.
    pub outside: Vec<String>,
    /// The ballots that are left in it.
    pub ballots: u64,
    /// The number of people who cast those. Present if they are fewer than three. A holder of proxies is one person.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub people: Option<u64>,
    /// The ballots that strikes have taken out.
    pub struck: u64,
    /// The ballots that paper ballots have replaced.
    pub replaced: u64,
    /// How many of the ballots that are left have replaced one from another device. Whoever cast them could subtract them.
    pub replaced_elsewhere: u64,
}

/// The cause of an alarm.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum GuardAlarmKind {
    /// Home was restored from a backup or a copy, and has lost entries.
    Restored,
    /// Home has lost entries, and records no restore.
    RolledBack,
    /// Home has gone back to before a count that the partner has helped to decrypt.
    SecondHistory,
    /// A voter has another weight or other groups than on the roll that the partner has pinned.
    ChangedWeight,
    /// Somebody who is not on that roll has a key or a paper ballot.
    UnknownVoter,
    /// The election is not guarded as agreed: two of two, with the partner's key, and at least three ballots.
    OtherTerms,
    /// Voting was closed before its fixed deadline, by the partner's clock.
    ClosedEarly,
    /// Strikes have taken more than half of the ballots out of the count.
    MostStruck,
    /// Fewer than three different people have answered a question, and one of the two servers runs release 0.1.3.
    TooFewVoters,
    /// The vote was cancelled after the partner had sent its part of the count.
    CountDropped,
    /// The history does not verify, or is too large.
    InvalidHistory,
    /// Home no longer knows the election.
    Vanished,
    /// The partner was restored, and may have forgotten a decryption.
    PartnerRestored,
    /// The partner does not have the election's key.
    KeyMissing,
    /// A sum could expose voters, because fewer than three people cast it, or most of its ballots were struck or replaced.
    ExposingSum,
    /// Something that a later version has added.
    #[default]
    #[serde(other)]
    Other,
}

complete! {
    /// The entries that a partner has verified, and that home's history no longer has.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct GuardLosses {
        /// The time of the first of them.
        pub since: String,
        /// Ballots.
        pub ballots: u64,
        /// Voters' keys that were certified or replaced.
        pub keys: u64,
        /// Acts of the office, such as a close, a paper mark or an arrival.
        pub acts: u64,
        /// Steps of the key ceremony, the mix or the decryption.
        pub trustee_steps: u64,
    }
}

/// The proof that a partner has a ballot in its own history.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[non_exhaustive]
pub struct PartnerConfirmation {
    /// The partner's newest statement about the election, as a signed note.
    pub note: String,
    /// The ballot's place on the board that the statement covers.
    pub index: u64,
    /// The inclusion proof from there to the statement's root, in hexadecimal.
    pub hashes: Vec<String>,
    /// The ballot's entry in base64, where the proof begins; a receipt has only its hash. Omitted unless the ballot is sealed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<String>,
}
