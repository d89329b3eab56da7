//! Shapes of requests and answers.

mod mail;
mod people;
mod results;
mod roll;
mod sealing;
mod withdrawals;

use poem_openapi::{Enum, Object};
use serde_json::Value;
use voting_core::count::{EarlierStages, QuorumOf, Ties, Unranked};
use voting_core::count_methods;
use voting_core::election::{CountMethodId, Majority, Order, Phase, ResultVisibility, RevoteRule, Timing};

pub use mail::*;
pub use people::*;
pub use results::*;
pub use roll::*;
pub use sealing::*;
pub use withdrawals::*;

/// A request to sign in with a password.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct Login {
    /// E-mail address of the account.
    pub email: String,
    /// Password.
    pub password: String,
    /// Set to `cli` to receive the refresh token in the response body instead of a cookie.
    pub client: Option<String>,
}

/// The access code of a voting link.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct AccessCodeModel {
    /// The code from a letter, or the part of a voting link after the `#`. A voter with a pre-registered key sends
    /// `key.ELECTION.KEY.SIGNATURE` instead, which proves that they hold the key.
    pub code: String,
    /// The election's id. If omitted, the gateway finds the election from the code.
    pub election_id: Option<String>,
}

/// A request to renew a session.
#[derive(Debug, Default, Object)]
#[oai(deny_unknown_fields)]
pub struct Refresh {
    /// The refresh token. Omit it if the cookie carries it.
    pub refresh_token: Option<String>,
}

/// The signed-in user.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct User {
    /// Stable id.
    pub id: String,
    /// E-mail address.
    pub email: String,
    /// Name.
    pub name: String,
    /// Roles: voter, admin, organiser, trustee, auditor, observer.
    pub roles: Vec<String>,
    /// The only election that the session is valid for. Present if the user signed in with a voting link.
    pub election_id: Option<String>,
}

/// A session.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Session {
    /// The token to send in the header `Authorization: Bearer …`.
    pub access_token: String,
    /// When the access token expires. Refresh it before then.
    pub expires_at: String,
    /// The token that renews the session, once. Present only for clients without cookies.
    pub refresh_token: Option<String>,
    /// The signed-in user.
    pub user: User,
}

macro_rules! method {
    ($($(#[doc = $about:literal])+ $method:ident = $facts:expr;)+) => {
        /// The count method of a contest.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
        #[oai(rename_all = "kebab-case", remote = "CountMethodId")]
        pub enum Method { $($(#[doc = $about])+ $method),+ }
    };
}

count_methods!(method);

/// The majority that a winner needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case")]
pub enum MajorityRule {
    /// No majority: the most votes win.
    MostVotes,
    /// More than half of the votes, excluding blank ones.
    Simple,
    /// At least two thirds of the votes, excluding blank ones.
    TwoThirds,
    /// More than half of the roll.
    Absolute,
}

impl From<MajorityRule> for Majority {
    fn from(rule: MajorityRule) -> Self {
        match rule {
            MajorityRule::MostVotes => Self::MostVotes,
            MajorityRule::Simple => Self::Simple,
            MajorityRule::TwoThirds => Self::TwoThirds,
            MajorityRule::Absolute => Self::Absolute,
        }
    }
}

impl From<Majority> for MajorityRule {
    fn from(rule: Majority) -> Self {
        match rule.plain() {
            Majority::MostVotes | Majority::With(_) => Self::MostVotes,
            Majority::Simple => Self::Simple,
            Majority::TwoThirds => Self::TwoThirds,
            Majority::Absolute => Self::Absolute,
        }
    }
}

/// The total that a turnout quorum is a percentage of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "QuorumOf")]
pub enum QuorumBase {
    /// The number of voters on the roll.
    Voters,
    /// The total weight of the roll.
    Weight,
}

/// The rule for a tie for the last seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "Ties")]
pub enum TieRule {
    /// A lot decides. This is usual for candidates.
    Lot,
    /// None of the tied options wins. This is usual for motions.
    Fail,
}

/// The rule for options that a ballot does not rank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "Unranked")]
pub enum UnrankedRule {
    /// They rank below all ranked options.
    Last,
    /// The ballot compares only the options that it ranks.
    NoOpinion,
}

/// Whether earlier stages of a count break a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "EarlierStages")]
pub enum EarlierStagesRule {
    /// The latest stage in which the tied options differed decides.
    Decide,
    /// Earlier stages have no effect.
    Ignore,
}

/// The order in which voters see the options.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "Order")]
pub enum OptionOrder {
    /// All voters see the listed order.
    Listed,
    /// Each voter sees a random order, so that no option gains from being first.
    Drawn,
}

/// The rule for when an election opens and closes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "Timing")]
pub enum TimingRule {
    /// The stated times are binding.
    Fixed,
    /// An organiser opens and closes the election.
    Officer,
}

/// The rule for voters who cast more than one ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "RevoteRule")]
pub enum Revote {
    /// The first ballot counts.
    FirstCounts,
    /// The last ballot counts.
    LastCounts,
}

/// The people who may see results before they are published.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case", remote = "ResultVisibility")]
pub enum Visibility {
    /// Voters who have voted.
    Voters,
    /// Everyone.
    Public,
    /// Only the organisers, and only after the count.
    AfterClose,
}

/// A candidate or answer.
#[derive(Debug, Clone, Object)]
#[oai(deny_unknown_fields)]
pub struct OptionModel {
    /// The name on the ballot.
    pub name: String,
    /// A party or an explanation. May be empty.
    #[oai(default)]
    pub description: String,
}

/// A contest of a new election.
#[derive(Debug, Clone, Object)]
#[oai(deny_unknown_fields)]
pub struct NewContest {
    /// The question.
    pub title: String,
    /// The count method.
    pub method: Method,
    /// Number of seats to fill. Default: 1.
    pub seats: Option<u16>,
    /// Minimum number of options on a ballot that is not blank. Default: 1.
    pub min: Option<u16>,
    /// Maximum number of options on a ballot. Default: 1 for plurality and list methods, otherwise all.
    pub max: Option<u16>,
    /// Whether voters may leave the contest blank. Default: true.
    pub allow_blank: Option<bool>,
    /// The highest score, up to 100. Default: 5. Only for the method `score`.
    pub max_score: Option<u16>,
    /// The majority that a winner needs. Default: `most-votes`. Only for plurality, approval and score.
    pub majority: Option<MajorityRule>,
    /// Minimum turnout, as a percentage of the roll. Default: 0. Only for plurality, approval and score.
    pub quorum_percent: Option<u8>,
    /// The total that `quorum_percent` refers to. Default: `voters`.
    pub quorum_of: Option<QuorumBase>,
    /// The rule for a tie for the last seat. Default: `fail` if all options are answers such as yes and no, otherwise `lot`. List
    /// methods always draw lots.
    pub ties: Option<TieRule>,
    /// The order in which voters see the options. Default: `listed`.
    pub order: Option<OptionOrder>,
    /// The rule for options that a ballot does not rank. Default: `last`. Only for `schulze` and `ranked-pairs`.
    pub unranked: Option<UnrankedRule>,
    /// Whether earlier stages of the count break a tie. Default: `decide`, or `ignore` if `tie_order` is given and the method is
    /// not `scottish-stv`. Only for `instant-runoff`, `scottish-stv` and `wigm-stv`.
    pub earlier_stages: Option<EarlierStagesRule>,
    /// The names of all options, in an order drawn before the election. It replaces the lot: the first of the tied options is
    /// chosen. The options are then listed in this order.
    pub tie_order: Option<Vec<String>>,
    /// Indexes of withdrawn options, from 0. They cannot be elected, and the count ignores them on every ballot.
    pub withdrawn: Option<Vec<u16>>,
    /// The options.
    pub options: Vec<OptionModel>,
}

/// A new election, or the new contents of a draft.
#[derive(Debug, Clone, Object)]
#[oai(deny_unknown_fields)]
pub struct NewElection {
    /// Title.
    pub title: String,
    /// Description.
    #[oai(default)]
    pub description: String,
    /// When voting opens, RFC 3339.
    pub start_date: String,
    /// When voting closes, RFC 3339.
    pub end_date: String,
    /// The contests. Give either this or `candidates`.
    pub contests: Option<Vec<NewContest>>,
    /// Shorthand for one plurality contest with these options and the election's title.
    pub candidates: Option<Vec<String>>,
    /// Whether the times are binding. Default: `fixed`.
    pub timing: Option<TimingRule>,
    /// The rule for voters who cast more than one ballot. Default: `first-counts`.
    pub revote: Option<Revote>,
    /// The people who may see results before they are published. Default: `after-close`.
    pub results: Option<Visibility>,
    /// Whether ballots are encrypted. Default: `sealed`.
    pub secrecy: Option<SecrecyRule>,
    /// The trustees of a sealed election. Default: the gateway's configured trustees, if it has any.
    pub sealing: Option<NewSealing>,
}

/// Whether ballots are encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "kebab-case")]
pub enum SecrecyRule {
    /// The ledger stores choices unencrypted, under a pseudonym.
    Open,
    /// Choices are encrypted; trustees decrypt the sums after the close.
    Sealed,
}

/// A frozen roll. No more voters can be added to it.
#[derive(Debug, Clone, Object)]
pub struct FrozenRoll {
    /// Number of voters on the roll.
    pub roll_size: u64,
    /// Merkle root over their pseudonyms, keys and weights.
    pub root: String,
}

/// Proof of an election's state, certified by a quorum of the authorities.
#[derive(Debug, Clone, Object)]
pub struct ElectionProofModel {
    /// The election.
    pub election_id: String,
    /// Base64 of the canonical bytes of the proof: docs/SPEC.md, section 16.
    pub proof: String,
}

/// The record of a key ceremony. Anyone can replay it.
#[derive(Debug, Clone, Object)]
pub struct CeremonyModel {
    /// Base64 of the canonical bytes of the definition that the ceremony is bound to.
    pub definition: String,
    /// Base64 of the canonical bytes of the record: the setup and all messages so far.
    pub record: String,
    /// commit, reveal, deal, check, open, sign or done.
    pub phase: String,
    /// Numbers of the trustees that the ceremony waits for.
    pub waits_for: Vec<u16>,
}

/// A signed entry for the ledger.
#[derive(Debug, Clone, Object)]
#[oai(deny_unknown_fields)]
pub struct SignedEntry {
    /// Base64 of the canonical bytes of the entry.
    pub entry: String,
}

/// The position of an entry in the ledger.
#[derive(Debug, Clone, Object)]
pub struct EntryPlace {
    /// Height of its block.
    pub height: u64,
    /// Index in the block, from 0.
    pub index: u32,
}

/// The conditions for winning a contest.
#[derive(Debug, Clone, Object)]
pub struct ThresholdsModel {
    /// The majority that a winner needs.
    pub majority: MajorityRule,
    /// Minimum turnout, as a percentage of the roll.
    pub quorum_percent: u8,
    /// The total that `quorum_percent` refers to.
    pub quorum_of: QuorumBase,
    /// The rule for a tie for the last seat.
    pub ties: TieRule,
}

/// A question on the ballot.
#[derive(Debug, Clone, Object)]
pub struct ContestModel {
    /// The question.
    pub title: String,
    /// The count method.
    pub method: Method,
    /// Number of seats to fill.
    pub seats: u16,
    /// Minimum number of options on a ballot that is not blank.
    pub min: u16,
    /// Maximum number of options on a ballot.
    pub max: u16,
    /// Whether voters may leave the contest blank.
    pub allow_blank: bool,
    /// The highest score, or 0 if the method uses no scores.
    pub max_score: u16,
    /// The conditions for winning.
    pub thresholds: ThresholdsModel,
    /// The order in which voters see the options. Ballots and results always use the indexes in `options`.
    pub order: OptionOrder,
    /// The rule for options that a ballot does not rank. Omitted if it is the default.
    #[oai(skip_serializing_if_is_none)]
    pub unranked: Option<UnrankedRule>,
    /// Whether earlier stages of the count break a tie. Omitted if it is the default.
    #[oai(skip_serializing_if_is_none)]
    pub earlier_stages: Option<EarlierStagesRule>,
    /// The names of the options in listed order. Present only if that order breaks ties.
    #[oai(skip_serializing_if_is_none)]
    pub tie_order: Option<Vec<String>>,
    /// Indexes of withdrawn options, from 0.
    pub withdrawn: Vec<u16>,
    /// The options. Ballots refer to them by index, from 0.
    pub options: Vec<OptionModel>,
}

/// An election with all its details.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Election {
    /// Id.
    pub id: String,
    /// Title.
    pub title: String,
    /// Description.
    pub description: String,
    /// When voting opens.
    pub start_date: String,
    /// The closing time in the definition. A client needs it to compute `context`.
    pub end_date: String,
    /// The closing time in force: `end_date`, or a later time if voting was prolonged.
    pub closes_at: String,
    /// When it was opened.
    pub opened_at: Option<String>,
    /// When it was closed.
    pub closed_at: Option<String>,
    /// Name of the office that created the election.
    pub created_by: String,
    /// Addresses of eligible voters. Empty unless the caller runs the election.
    pub eligible_voters: Vec<String>,
    /// The questions.
    pub contests: Vec<ContestModel>,
    /// draft, ready, scheduled, open, closed, tallied, published or cancelled.
    pub phase: String,
    /// fixed or officer.
    pub timing: String,
    /// first-counts or last-counts.
    pub revote: String,
    /// The people who may see results before they are published: voters, public or after-close.
    pub results: String,
    /// sealed (choices are encrypted) or open (the ledger stores them unencrypted, under a pseudonym).
    pub secrecy: String,
    /// Trustees, ceremony and key of a sealed election.
    pub sealing: Option<SealingModel>,
    /// Present if the result would reveal how individuals voted. Such a result is not published automatically. Only organisers
    /// see this field, between count and publication.
    pub discloses: Option<DisclosureModel>,
    /// Number of voters on the roll.
    pub roll_size: u64,
    /// Total weight of the roll. Omitted if the ledger does not record it.
    pub roll_weight: Option<u64>,
    /// Merkle root of the roll. Present once the roll is frozen and no more keys are certified.
    pub frozen_roll: Option<String>,
    /// Voters who were added after the election was published.
    pub roll_extensions: Vec<RollExtensionModel>,
    /// Options withdrawn after the election was published, in addition to `withdrawn` in `contests`.
    pub withdrawals: Vec<WithdrawalModel>,
    /// Number of voters with a certified key.
    pub certified: u64,
    /// Number of voters whose ballot counts.
    pub voted: u64,
    /// Number of recorded ballots, including replaced ones.
    pub ballots: u64,
    /// The reason for the cancellation.
    pub cancel_reason: Option<String>,
    /// The key that certifies voters' keys. A client needs it to compute `context`.
    pub registrar: String,
    /// Digest of the chain and the definition. Open ballots are bound to it.
    pub context: String,
    /// The digest that sealed ballots are bound to, once the key is fixed. Otherwise equal to `context`.
    pub ballot_context: String,
    /// Id of the chain that records the election.
    pub chain: String,
    /// Whether the caller has voted.
    #[oai(rename = "hasVoted")]
    pub has_voted: bool,
    /// Whether the caller is on the roll.
    pub eligible: bool,
    /// Whether the caller runs the election.
    pub managed: bool,
    /// The weight of the caller's vote, if they are on the roll.
    pub my_weight: Option<u64>,
    /// The caller's certified key.
    pub my_key: Option<String>,
    /// Sequence number of the caller's ballot that counts.
    pub my_sequence: Option<u32>,
    /// Why the caller cannot vote now: not_signed_in, not_on_roll, not_open_yet, closed, already_voted or cancelled.
    pub reason: Option<String>,
}

/// An election in a list.
#[derive(Debug, Clone, Object)]
pub struct ElectionListItem {
    /// Id.
    pub id: String,
    /// Title.
    pub title: String,
    /// Description.
    pub description: String,
    /// When voting opens.
    pub start_date: String,
    /// When voting closes.
    pub end_date: String,
    /// Whether the caller has voted.
    #[oai(rename = "hasVoted")]
    pub has_voted: bool,
    /// The election's phase.
    pub phase: String,
    /// Whether the caller is on the roll.
    pub eligible: bool,
    /// Whether the caller runs the election.
    pub managed: bool,
    /// Number of voters on the roll.
    pub roll_size: u64,
    /// Number of voters whose ballot counts.
    pub voted: u64,
    /// open or sealed.
    pub secrecy: String,
}

/// A candidate of an election.
#[derive(Debug, Clone, Object)]
pub struct Candidate {
    /// `contest-option`: the two indexes, from 0.
    pub id: String,
    /// Index of the contest.
    pub contest: u16,
    /// Index of the option.
    pub option: u16,
    /// Name.
    pub name: String,
    /// A party or an explanation. May be empty.
    pub description: String,
}

/// A request to cancel an election.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct Cancel {
    /// The reason. It is public.
    pub reason: String,
}

/// A request to close an election later.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct Prolong {
    /// The new closing time.
    pub end_date: String,
}

/// A request to close an election.
#[derive(Debug, Default, Object)]
#[oai(deny_unknown_fields)]
pub struct Close {
    /// Whether to publish the result immediately. Default: true.
    pub publish: Option<bool>,
}

/// A voter to add to the roll.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct NewVoter {
    /// E-mail address of their account.
    pub email: String,
    /// Name, for administrators.
    pub name: Option<String>,
    /// Weight of their ballot. Default: 1.
    pub weight: Option<u64>,
}

/// Voters to add to the roll.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct NewVoters {
    /// The voters.
    pub voters: Vec<NewVoter>,
}

/// The outcome of adding voters to the roll.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct VotersAdded {
    /// Number of new voters.
    pub added: u64,
    /// Number of voters who were already on the roll with the same name and weight.
    pub already: u64,
    /// Number of voters whose name or weight was corrected. Omitted if 0.
    pub corrected: Option<u64>,
    /// Number of voters now on the roll.
    pub total: u64,
}

/// A voter on the roll.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct VoterItem {
    /// The voter's identifier: a member number, an e-mail address, or the label of a pre-registered credential.
    pub label: String,
    /// Name.
    pub name: String,
    /// Weight of their ballot.
    pub weight: u64,
    /// Decimal places of the weight: with 1, a weight of 125 means 12.5 votes. Omitted if weights are whole votes.
    pub decimals: Option<u8>,
    /// E-mail address, if it differs from the label. Empty if the voter has none.
    pub email: Option<String>,
    /// The voter's language.
    pub language: Option<String>,
    /// Postal address, with line breaks.
    pub postal: Option<String>,
    /// The reason why e-mail to this voter cannot be delivered.
    pub undeliverable: Option<String>,
    /// Whether a key is certified.
    pub certified: bool,
    /// Whether they voted.
    pub has_voted: bool,
}

/// A voter's personal voting link.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct VotingLink {
    /// The voter's identifier.
    pub label: String,
    /// Name.
    pub name: String,
    /// E-mail address.
    pub email: Option<String>,
    /// Whether e-mail to this address is known to fail.
    pub undeliverable: Option<bool>,
    /// Postal address, with line breaks.
    pub postal: Option<String>,
    /// The access code, which the voter can type instead of opening the link.
    pub code: String,
    /// The link. Omitted if the gateway has no public URL configured.
    pub url: Option<String>,
}

/// A page of links.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct VotingLinkPage {
    /// The links on this page.
    pub links: Vec<VotingLink>,
    /// Cursor for the next page. Omitted on the last page.
    pub next: Option<String>,
}

/// A page of the roll.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct VoterPage {
    /// Number of voters on the roll.
    pub total: u64,
    /// Number of voters that match `search`, across all pages.
    pub found: Option<u64>,
    /// The voters on this page.
    pub voters: Vec<VoterItem>,
    /// Pass this as `after` to get the next page. Omitted on the last page.
    pub next: Option<String>,
}

/// A pre-registered credential.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct NewCredential {
    /// An identifier that is unique in the election. It must not be an e-mail address.
    pub label: String,
    /// Public key, 64 hexadecimal digits.
    pub key: String,
    /// Weight of the ballot. Default: 1.
    pub weight: Option<u64>,
}

/// Pre-registered credentials.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct NewCredentials {
    /// The credentials, at most 800.
    pub credentials: Vec<NewCredential>,
}

/// The outcome of registering credentials.
#[derive(Debug, Object)]
pub struct CredentialsAdded {
    /// Number of new credentials.
    pub added: u64,
    /// Number of credentials that were already registered with the same key.
    pub already: u64,
    /// Number of voters now on the roll.
    pub roll_size: u64,
}

/// A request to certify a voter's key.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct NewKey {
    /// Public key, 64 hexadecimal digits.
    pub key: String,
}

/// A certified key.
#[derive(Debug, Object)]
pub struct CertifiedKey {
    /// The voter's pseudonym in the ledger.
    pub pseudonym: String,
    /// The key.
    pub key: String,
    /// Weight of the ballot.
    pub weight: u64,
}

/// A request to cast a ballot.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct CastBallot {
    /// Base64 of the canonical bytes of the signed ballot (docs/SPEC.md).
    pub ballot: String,
    /// The same choices in readable form, one per contest: `"blank"`, `{"marks": [0]}`, `{"scores": [[0, 5]]}` or `{"ranking":
    /// [[2], [0]]}` (best first). They must match the bytes.
    pub selections: Option<Vec<Value>>,
}

/// Proof that a ballot is recorded.
#[derive(Debug, Object)]
pub struct ReceiptModel {
    /// The election.
    pub election_id: String,
    /// The ballot's hash.
    pub ballot_hash: String,
    /// The ballot code: a readable form of the hash.
    pub code: String,
    /// Height of its block.
    pub height: u64,
    /// Index in the block, from 0.
    pub index: u32,
    /// Time of the block.
    pub recorded_at: String,
    /// Base64 of the canonical receipt: verifiable offline (docs/SPEC.md).
    pub proof: String,
}

/// A ballot that is submitted but not yet recorded.
#[derive(Debug, Object)]
pub struct PendingBallot {
    /// The ballot's hash.
    pub ballot_hash: String,
    /// Always `pending`.
    pub status: String,
    /// The URL to poll for the ballot's status.
    pub status_url: String,
}

/// The status of a ballot.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct BallotStatus {
    /// The ballot's hash.
    pub ballot_hash: String,
    /// The ballot code: a readable form of the hash.
    pub code: String,
    /// unknown, pending, final or refused.
    pub status: String,
    /// Height of its block.
    pub height: Option<u64>,
    /// Index in the block, from 0.
    pub index: Option<u32>,
    /// Stable code of the refusal.
    pub reason_code: Option<String>,
    /// A readable explanation of the refusal.
    pub reason: Option<String>,
    /// The URL of the receipt.
    pub receipt_url: Option<String>,
}

/// One authority.
#[derive(Debug, Object)]
pub struct AuthorityModel {
    /// Name.
    pub name: String,
    /// Public key.
    pub key: String,
    /// A short form of the key that people can compare.
    pub fingerprint: String,
}

/// A set of authorities.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct EpochModel {
    /// The epoch's number, from 0.
    pub number: u32,
    /// Height of the epoch's first block.
    pub first_height: u64,
    /// The authorities.
    pub authorities: Vec<AuthorityModel>,
    /// Number of authorities that form a quorum.
    pub quorum: u16,
    /// The leader policy: `fixed`, `round-robin`, `round-robin:VIEWS` or `elected`.
    pub leader: String,
    /// Base64 of the canonical bytes of the handover from the previous epoch. Omitted for the first epoch.
    pub handover: Option<String>,
}

/// The authorities since the genesis.
#[derive(Debug, Object)]
pub struct Epochs {
    /// All epochs, oldest first. The last one is current.
    pub epochs: Vec<EpochModel>,
}

/// A change of the authorities.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub struct Change {
    /// Base64 of the canonical bytes of the approved entry.
    pub change: String,
}

/// A demo account.
#[derive(Debug, Object)]
pub struct DemoAccount {
    /// E-mail address.
    pub email: String,
    /// Name.
    pub name: String,
    /// The password, which is public.
    pub password: String,
    /// The account's role.
    pub role: String,
}

/// The network.
#[derive(Debug, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Network {
    /// Name.
    pub network: String,
    /// Name of this gateway.
    pub gateway: String,
    /// Id of the chain that this gateway serves.
    pub chain: String,
    /// Digest of the genesis. Clients should pin it.
    pub genesis: String,
    /// Number of the current epoch. It grows with each change of the authorities.
    pub epoch: u32,
    /// The authorities.
    pub authorities: Vec<AuthorityModel>,
    /// Number of authorities that form a quorum.
    pub quorum: u16,
    /// Number of dishonest authorities that the network tolerates safely.
    pub byzantine_safe: u16,
    /// Number of authorities that may be down without stopping the network.
    pub down_tolerated: u16,
    /// Height of the last finalized block.
    pub height: u64,
    /// Hash of that block.
    pub head: Option<String>,
    /// View of that block.
    pub view: Option<u64>,
    /// The default trustees for elections that name none, if any are configured.
    pub trustees: Option<NewSealing>,
    /// The demo accounts. Present only in demo mode.
    pub demo: Option<Vec<DemoAccount>>,
}

/// Returns the API's name for a phase or rule, which is its serde name.
pub(crate) fn word<T: serde::Serialize>(value: T) -> String {
    match serde_json::to_value(value) {
        Ok(Value::String(word)) => word,
        _ => String::new(),
    }
}

/// Whether results are complete in this phase.
pub(crate) const fn is_counted(phase: Phase) -> bool {
    matches!(phase, Phase::Tallied | Phase::Published)
}
