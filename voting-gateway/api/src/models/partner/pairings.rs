//! Pairings, as the administrators of either server see them.

use serde::{Deserialize, Serialize};

use super::GuardStanding;
use crate::models::declare::complete;

complete! {
    /// The pairings of a server, in both directions.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct PairingList {
        /// The pairings, the oldest first.
        pub pairings: Vec<Pairing>,
        /// Present while an invitation can still be accepted.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub invitation_expires_at: Option<String>,
        /// False for a network and for a practice. Only a single server can pair.
        pub can_pair: bool,
        /// Whether this server's continuous copy works. Without one, it guards nothing.
        pub has_copy: bool,
        /// Whether this server can send mail, and so tell another organisation's members.
        pub can_mail: bool,
    }

    /// One pairing. Two servers that guard each other have two.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct Pairing {
        /// Its id, which is the same on both servers.
        pub id: String,
        /// What the other server is to this one.
        pub role: PairingRole,
        /// The organisation that operates the other server.
        pub name: String,
        /// The other server's address.
        pub url: String,
        /// The six words that both administrators compare.
        pub words: Vec<String>,
        /// How far it has got.
        pub state: PairingState,
        /// When the invitation was accepted.
        pub created_at: String,
        /// Whether the two servers are in touch now.
        pub is_present: bool,
        /// When they last were.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub last_seen_at: Option<String>,
        /// What keeps the pairing from working, in one English sentence.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub problem: Option<String>,
        /// Whether home gives its members' names and addresses to the partner.
        pub shares_addresses: bool,
        /// Who approves those addresses and gets the objections. The partner's administrator names them, and so agrees to tell the members.
        /// Home learns only the name.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub scrutineer: Option<Scrutineer>,
        /// How many days members have to object. Omitted if the partner runs release 0.1.3, which takes objections until home erases.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub objection_days: Option<u16>,
        /// The elections and meetings that it guards or has guarded, the newest first.
        pub elections: Vec<PairedElection>,
    }
}

/// What the other server of a pairing is.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PairingRole {
    /// It guards this server's elections.
    #[default]
    Partner,
    /// This server guards its elections.
    Home,
}

/// The state of a pairing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PairingState {
    /// This server's administrator has not confirmed the words.
    #[default]
    Unconfirmed,
    /// The other server's administrator has not.
    AwaitsOther,
    /// New elections can be guarded.
    Active,
    /// No new election is guarded, but the unfinished ones still are.
    Ending,
    /// It is over.
    Ended,
}

complete! {
    /// The person who checks the members' addresses, and gets their objections.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct Scrutineer {
        /// Their name.
        pub name: String,
        /// Their address.
        pub email: String,
    }

    /// An election or a meeting of a pairing.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct PairedElection {
        /// Its id.
        pub id: String,
        /// Its title.
        pub title: String,
        /// Its phase.
        pub phase: String,
        /// The address of the partner's page about it.
        pub page: String,
        /// What the partner says about it.
        pub standing: GuardStanding,
    }

    /// The link that invites a partner. It works once, and is shown only this once.
    #[derive(Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct PartnerInvitation {
        /// The link.
        pub link: String,
        /// When it stops working.
        pub expires_at: String,
    }
}

/// A request to become another server's partner.
#[derive(Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[non_exhaustive]
pub struct NewPairing {
    /// The link from that server's administrator.
    pub link: String,
}

/// A change of a pairing. What is omitted stays as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[non_exhaustive]
pub struct PairingChange {
    /// At home: whether the partner gets the names and addresses of the voters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shares_addresses: Option<bool>,
    /// At the partner: who approves them. With an empty address, members are no longer told.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scrutineer: Option<Scrutineer>,
    /// At the partner: how many days members have to object, from 3 to 90. An election that is announced keeps its period.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub objection_days: Option<u16>,
    /// At the partner: the new address of a home that has moved.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
}

complete! {
    /// The partner that would guard a new election.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct PartnerOffer {
        /// Present if this server has an active pairing.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub partner: Option<PartnerContact>,
    }

    /// A partner, and whether it can do its part now.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct PartnerContact {
        /// The organisation that operates it.
        pub name: String,
        /// Its address.
        pub url: String,
        /// Whether it is in touch with this server now.
        pub is_present: bool,
        /// When it last was.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub last_seen_at: Option<String>,
        /// Whether its continuous copy works. Otherwise it makes no key, and decrypts nothing.
        pub has_copy: bool,
        /// Present if it runs release 0.1.3, which hands out the bundle of a result that is not published yet.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub shows_held_results: Option<bool>,
    }

    /// An election's partner, as home shows it. This is home's word: the partner's own is on its page.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct ElectionPartner {
        /// The partner.
        pub partner: PartnerContact,
        /// The address of its page about the election, with a pass if that needs one.
        pub page: String,
        /// What it last reported.
        pub standing: GuardStanding,
    }
}
