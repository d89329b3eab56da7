//! The table of every kind of durable record. Stored data depends on these keys, so they never change.
//!
//! A key has a tag and a path. Only keys with one tag can be changed in one write. Both consist of segments between colons:
//!
//! | segment | stands for |
//! |---|---|
//! | `{election}` | the id of the election or meeting that owns the record |
//! | `{hash}` | 64 hexadecimal digits |
//! | `{bucket}` | the first digit of the path's hash, or any hexadecimal digit if there is no hash |
//! | `{number}` | decimal digits |
//! | `{name}` | any segment, or, in the last place, all the rest |

/// Which backups hold a record. The continuous copy and a move are like a whole server's backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Backup {
    Always,
    /// Only a whole server's, because it makes sense only beside the ledger of the same moment.
    WithLedger,
    /// It is rebuilt, is short-lived, or would do something twice after a restore.
    Never,
}

/// What the erasure of an election does to a record. A restore leaves out whatever is not `Kept`.
///
/// A record whose key has no `{election}` is deleted if its key or its value contains the election's id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Erasure {
    Kept,
    /// Deleted in the first step, so that no sender writes about a voter afterwards.
    WithMail,
    /// Deleted in the second step, while no roll can change.
    WithRoll,
    /// Deleted in the third step.
    WithTexts,
    /// Its service has more to do than deleting it.
    ByService,
}

pub(super) struct Row {
    pub(super) tag: &'static str,
    pub(super) path: &'static str,
    pub(super) backup: Backup,
    pub(super) erasure: Erasure,
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident $tag:literal $path:literal $backup:ident $erasure:ident;)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum RecordKind {
            $($(#[$doc])* $kind),+
        }

        impl RecordKind {
            pub const ALL: &[Self] = &[$(Self::$kind),+];

            pub(super) const fn row(self) -> &'static Row {
                match self {
                    $(Self::$kind => &Row { tag: $tag, path: $path, backup: Backup::$backup, erasure: Erasure::$erasure }),+
                }
            }
        }
    };
}

// Each step of an erasure deletes in the order of this table.
kinds! {
    // Rolls.
    /// A pending change, a request for a second person, or the revision of those requests. It is erased first, or somebody could
    /// still write its voters.
    RollChange       "roll:{election}"           "{name}"                             WithLedger  WithRoll;
    Voter            "roll:{election}:{bucket}"  "voter:{hash}"                       Always      WithRoll;
    Letters          "roll:{election}:{bucket}"  "letters"                            Always      WithRoll;
    VoterCount       "roll:{election}:{bucket}"  "count"                              Never       WithRoll;
    LastRollAct      "roll:{election}:{bucket}"  "act"                                Never       WithRoll;
    Appointments     "proxies:{election}"        "appointments"                       Always      WithRoll;
    DeclinedProxy    "proxies:{election}"        "declined:{name}"                    Always      WithRoll;
    /// A voter's key that came with a replaced link, and that the ledger still takes.
    RevokedKey       "keys:{election}"           "revoked:{hash}"                     Always      WithRoll;
    /// An erasure keeps the rules, and removes the people.
    Audiences        "audiences"                 "election:{election}"                Always      ByService;
    /// The public record of a roll's repairs. It names nobody.
    RollRepairs      "roll-repairs"              "election:{election}"                Always      Kept;

    // Revisions. Each sorts before its records, so that no backup has a revision without its writes. It is erased after them, because
    // deleting them raises it.
    RollRevision     "roll:{election}:{bucket}"  "@revision:{name}"                   Always      WithRoll;
    KeysRevision     "keys:{election}"           "@revision"                          Always      WithRoll;
    ProxiesRevision  "proxies:{election}"        "@revision"                          Always      WithRoll;
    GroupsRevision   "audiences"                 "@revision:{election}"               Always      WithRoll;
    /// What a gateway has found missing, for the others to see.
    MissingRevision  "revisions"                 "missing:{name}"                     Never       WithRoll;

    /// A store cannot list its tags. This is erased last, so that an interrupted erasure is found again. Its value is empty, or
    /// eight random bytes from the last restore or repair.
    RollIndex        "rolls"                     "election:{election}"                Never       WithRoll;

    // Mail about one election.
    /// It is erased first, because a sender's writes require it.
    Mailing          "mail:{election}"           "mailing:{number}"                   Always      WithMail;
    Delivery         "mail:{election}"           "voter:{number}:{hash}"              Always      WithMail;
    MailRetry        "mail:{election}"           "later:{number}:{number}:{hash}"     Never       WithMail;
    HelpHistory      "mail:{election}"           "help:{hash}"                        Always      WithMail;
    CertifiedVoter   "mail:{election}"           "certified:{name}"                   Never       WithMail;
    Confirmation     "mail:{election}"           "single:{name}"                      Never       WithMail;
    /// They name nobody, and a copy of the meeting takes them over.
    MailSettings     "mail:{election}"           "settings"                           Always      Kept;
    ActiveMailing    "mail"                      "active:{election}:{number}"         Never       WithMail;
    Confirming       "mail"                      "told:{election}"                    Always      WithMail;
    TrusteeContacts  "trustee-mail"              "election:{election}"                Always      WithMail;
    ProxyMailPace    "proxy-mails"               "pace:{election}:{name}"             Never       WithMail;
    ToldOfMove       "proxy-mails"               "moved:{election}:{number}:{hash}"   Never       WithMail;
    ToldOfSetAside   "set-aside-mails"           "told:{election}:{hash}"             Never       WithMail;

    // Queues and records of mail that all elections share.
    Notice           "mail"                      "single:{name}"                      Never       WithMail;
    LinkMail         "resent-links"              "single:{name}"                      Never       WithMail;
    ProxyMail        "proxy-mails"               "single:{name}"                      Never       WithMail;
    NominationMail   "nomination-mails"          "single:{name}"                      Never       WithMail;
    RewordingMail    "rewording-mails"           "single:{name}"                      Never       WithMail;
    StrikeMail       "strike-mails"              "single:{name}"                      Never       WithMail;
    SetAsideMail     "set-aside-mails"           "single:{name}"                      Never       WithMail;
    TrusteeMail      "trustee-mail"              "single:{name}"                      Never       WithMail;
    /// An erasure itself sends one of these, to ask trustees to delete their keys.
    Alert            "alerts"                    "single:{name}"                      Never       Kept;
    OutboxMail       "outbox"                    "mail:{name}"                        Never       WithMail;
    RelayedId        "relayed:{bucket}"          "{hash}"                             Never       WithMail;
    /// It quotes the mail server, which may have quoted an address.
    MailPause        "mail"                      "pause"                              Never       ByService;
    MailboxError     "mail"                      "mailbox-error"                      Never       Kept;
    MailboxPlace     "mail"                      "server:mailbox"                     Always      Kept;
    MailQuota        "mail"                      "server:quota"                       Always      Kept;
    MailSetup        "mail"                      "server:setup"                       Always      Kept;
    MailGrant        "mail"                      "server:grant"                       Always      Kept;

    // Elections and meetings.
    Team             "teams"                     "election:{election}"                Always      Kept;
    TeamRevision     "teams"                     "@revision:{election}"               Always      Kept;
    ElectionSecret   "secrets"                   "election:{election}"                Always      ByService;
    /// Elections may share one, so it goes with the last of them.
    TrusteeKey       "trustee"                   "key:{name}"                         Always      ByService;
    CountOrder       "trustee"                   "order:{election}"                   Always      Kept;
    MinutesText      "minutes"                   "meeting:{election}"                 Always      WithTexts;
    NomineePhoto     "nominations"               "photo:{election}:{number}"          Always      WithTexts;
    Nomination       "nominations"               "nomination:{election}:{number}"     Always      WithTexts;
    /// It is erased after them, so that an interrupted erasure is found again.
    NominationCall   "nominations"               "call:{election}"                    Always      WithTexts;
    CallRevision     "nominations"               "@revision:{election}"               Always      WithTexts;
    /// It sorts before the parts. A backup that reads a complete record will therefore find them, even without a snapshot.
    File             "files:{bucket}"            "file:{hash}"                        Always      Kept;
    FilePart         "files:{bucket}"            "part:{hash}:{number}"               Always      Kept;

    // People.
    /// It remembers the labels under which it has voted.
    Account          "accounts:{bucket}"         "user:{hash}"                        Always      ByService;
    AccountsRevision "accounts:{bucket}"         "@revision"                          Always      Kept;
    Identity         "identity:{bucket}"         "{hash}"                             Never       Kept;
    Session          "session:{name}"            "family:{name}"                      Never       Kept;
    AccessToken      "access:{bucket}"           "{hash}"                             Never       Kept;
    ProgramToken     "tokens:{name}"             "{name}"                             Never       Kept;
    SpentTicket      "ticket:{bucket}"           "{hash}"                             Never       Kept;
    Approval         "approval:{bucket}"         "{hash}"                             Never       Kept;
    ProviderClaim    "provider:{bucket}"         "{name}:{hash}"                      Never       Kept;
    MemberSummary    "member-list"               "summary"                            Always      Kept;
    MembersRevision  "member-list"               "@revision"                          Always      Kept;
    MemberPart       "member-list"               "part:{name}:{number}"               Always      Kept;
    MemberWriter     "member-list"               "writer"                             Never       Kept;

    // The server.
    Profile          "organisation"              "profile"                            Always      Kept;
    Logo             "organisation"              "logo"                               Always      Kept;
    /// Every page load reads the size and the hash, and should not have to read the picture.
    LogoSummary      "organisation"              "logo-summary"                       Always      Kept;
    SavedRules       "rulebook"                  "saved"                              Always      Kept;
    RetentionPeriod  "retention"                 "period"                             Always      Kept;
    ErasureStage     "retention"                 "election:{election}"                Always      Kept;
    HoldsRevision    "retention"                 "@revision"                          Always      Kept;
    CopyPlaces       "retention"                 "copies"                             Always      Kept;
    PurgeOrder       "retention"                 "purge"                              Never       Kept;
    LastRestore      "retention"                 "restored"                           Never       Kept;
    CopySetup        "copy"                      "setup"                              Always      Kept;
    Webhook          "webhooks"                  "endpoint:{name}"                    Always      Kept;
    WebhookDelivery  "webhooks"                  "delivery:{name}:{number}"           Always      Kept;
    TroubleNote      "troubles"                  "{name}"                             Never       Kept;
    RepeatedRequest  "request:{name}"            "record"                             Never       Kept;

    // This server's partner.
    Invitation       "partner"                   "invitation"                         Always      Kept;
    Pairing          "partner"                   "pairing:{name}"                     Always      Kept;
    Guarding         "partner"                   "guarding:{election}"                Always      Kept;

    // This server as the partner of others. Their ledgers say when to erase. Only a restore of our own ledger tells a partner that it
    // may have forgotten a decryption.
    GuardedHome      "guard"                     "home:{name}"                        WithLedger  Kept;
    GuardedElection  "guard"                     "election:{election}"                WithLedger  Kept;
    GuardedData      "guard"                     "data:{election}:{name}"             WithLedger  Kept;
    /// Unlike other queued mail it is backed up, because the marks say that its reader has been told.
    GuestMail        "guard"                     "single:{name}"                      WithLedger  Kept;
    /// When records were last put back from a backup, without the ledger that would record it.
    GuardRestore     "guard"                     "restored"                           WithLedger  Kept;
}

impl RecordKind {
    pub const fn backup(self) -> Backup {
        self.row().backup
    }

    pub const fn erasure(self) -> Erasure {
        self.row().erasure
    }

    /// Returns how many records to hold in memory at a time.
    pub(super) const fn page_len(self) -> usize {
        match self {
            // Each can take a quarter of a megabyte.
            Self::FilePart | Self::GuardedData | Self::MemberPart | Self::MinutesText | Self::NomineePhoto => 8,
            // These grow with a meeting's votes, or with a nominee's supporters.
            Self::GuardedElection | Self::Guarding | Self::Nomination => 100,
            _ => 500,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The tags whose kinds are all backed up, and the number of their kinds.
    const READ_WHOLE: &[(&str, usize)] = &[
        ("accounts:{bucket}", 2),
        ("audiences", 2),
        ("copy", 1),
        ("files:{bucket}", 2),
        ("guard", 5),
        ("keys:{election}", 2),
        ("minutes", 1),
        ("nominations", 4),
        ("organisation", 3),
        ("partner", 3),
        ("proxies:{election}", 3),
        ("roll-repairs", 1),
        ("roll:{election}", 1),
        ("rulebook", 1),
        ("secrets", 1),
        ("teams", 2),
        ("trustee", 2),
        ("webhooks", 2),
    ];

    /// An older gateway reads such a tag whole, and its backup fails at a record that it does not know.
    #[test]
    fn a_tag_that_backups_read_whole_gets_no_new_kind() {
        let kinds_of = |tag: &'static str| RecordKind::ALL.iter().filter(move |kind| kind.tag() == tag);
        for &(tag, kinds) in READ_WHOLE {
            assert_eq!(kinds_of(tag).count(), kinds, "give the new kind another tag than `{tag}`");
        }
        for tag in RecordKind::ALL.iter().map(|kind| kind.tag()) {
            if kinds_of(tag).all(|kind| kind.backup() != Backup::Never) {
                assert!(READ_WHOLE.iter().any(|(listed, _)| *listed == tag), "add `{tag}` to READ_WHOLE");
            }
        }
    }
}
