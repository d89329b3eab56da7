//! The table of error codes: each one's HTTP status, meaning and fixed text.
//!
//! Programs rely on the codes, so they never change. A test checks that docs/api.md has the same rows in the same order.

use std::time::Duration;

/// Declares [`Code`] and [`CODES`] from rows of the form `Variant = "code", status, "meaning";`.
///
/// A row may add `detail`, the fixed text of the response if it differs from the meaning, and `retry_seconds`, the
/// `Retry-After` of a 503.
macro_rules! codes {
    ($(
        $variant:ident = $name:literal, $status:literal $(| $second:literal)?, $meaning:literal
        $(, detail: $detail:literal)? $(, retry_seconds: $retry:literal)?;
    )*) => {
        /// An error code. [`Problem`](crate::Problem) turns it into a response.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[expect(clippy::enum_variant_names, reason = "each variant is named after its code")]
        pub(crate) enum Code {
            $(#[doc = $meaning] $variant,)*
        }

        /// Every error code, with its HTTP statuses and its meaning.
        pub const CODES: &[(&str, &str, &str)] = &[$(($name, concat!($status $(, ", ", $second)?), $meaning),)*];

        impl Code {
            /// Returns the code with this name.
            pub(crate) fn parse(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(Self::$variant),)*
                    _ => None,
                }
            }

            /// Returns the name that clients see.
            pub(crate) const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// Returns the HTTP status.
            pub(crate) const fn status(self) -> u16 {
                match self { $(Self::$variant => $status,)* }
            }

            /// Returns the second HTTP status of a code that has two, or else its only one.
            pub(crate) const fn second_status(self) -> u16 {
                match self {
                    $($(Self::$variant => $second,)?)*
                    _ => self.status(),
                }
            }

            /// Returns the fixed text of the response.
            pub(crate) const fn detail(self) -> &'static str {
                match self {
                    $($(Self::$variant => $detail,)?)*
                    _ => CODES[self as usize].2,
                }
            }

            /// Returns how long a client should wait before it retries.
            pub(crate) const fn retry_after(self) -> Duration {
                match self {
                    $($(Self::$variant => Duration::from_secs($retry),)?)*
                    _ => Duration::ZERO,
                }
            }
        }
    };
}

codes! {
    InvalidJson = "invalid_json", 400, "the body is not JSON, or has a field twice";
    UnknownField = "unknown_field", 400, "the body has a field that does not belong there";
    InvalidRequest = "invalid_request", 400 | 422, "a field is missing or of the wrong type";
    InvalidText = "invalid_text", 400, "the body is no text, or in an encoding that cannot be told";
    IncompleteBody = "incomplete_body", 400, "the body ended before it was complete";
    MalformedBallot = "malformed_ballot", 400, "`ballot` is not base64 of the canonical bytes of a ballot";
    MalformedEntry = "malformed_entry", 400, "an entry could not be decoded by the authorities";
    WrongChain = "wrong_chain", 400, "signed for another network";
    InvalidBallotHash = "invalid_ballot_hash", 400, "neither 64 hexadecimal digits nor a ballot code";
    NotAWebsocket = "not_a_websocket", 400, "`/ws` speaks WebSocket only",
        detail: "this address speaks WebSocket only; see docs/websocket.md";
    InvalidCursor = "invalid_cursor", 400, "`after` is not a cursor of this list";
    NotSignedIn = "not_signed_in", 401, "no valid access token was sent",
        detail: "sign in first: POST /auth/login";
    AccessCodeReplaced = "access_code_replaced", 401, "the voter has been sent a newer link",
        detail: "you have been sent a newer link, and this one is no longer good: use the newest";
    UnknownAccessCode = "unknown_access_code", 401, "no voter has this access code",
        detail: "nobody has this access code here: ask whoever runs the election";
    UnknownTrusteeLink = "unknown_trustee_link", 401, "the link of a trustee is not, or no longer, good",
        detail: "this link is no longer good: ask whoever sent it for a new one";
    UnknownVoterKey = "unknown_voter_key", 401, "the election knows no voter with this key",
        detail: "this election knows no voter with this key: it was made for another one, or is not registered yet";
    InvalidCredentials = "invalid_credentials", 401, "e-mail address or password is not right";
    InvalidSetupLink = "invalid_setup_link", 401, "the link to set a password was used, has ended, or was replaced by a newer one",
        detail: "this link was used, is older than a day, or was replaced by a newer one: ask for a new link";
    NoRefreshToken = "no_refresh_token", 401, "neither the cookie nor `refresh_token` was sent",
        detail: "neither a cookie nor refresh_token was sent; sign in";
    InvalidRefreshToken = "invalid_refresh_token", 401, "not a refresh token of this service",
        detail: "the session has ended; sign in again";
    RefreshReused = "refresh_reused", 401, "the refresh token was used before: the session is over everywhere",
        detail: "this session was refreshed elsewhere and has been ended for safety; sign in again";
    SessionEnded = "session_ended", 401, "signed out, expired, or the account is gone",
        detail: "the session has ended or the token is not valid; sign in again";
    InvalidSignature = "invalid_signature", 401, "the signature is not that of the key named";
    Forbidden = "forbidden", 403, "not allowed";
    OriginNotAllowed = "origin_not_allowed", 403, "a page of an origin that may not open live connections here",
        detail: "pages of this origin may not open live connections here";
    RoleRequired = "role_required", 403, "the account lacks the role";
    NotOnRoll = "not_on_roll", 403, "not entitled in this election",
        detail: "you are not on the roll of this election";
    ResultsHidden = "results_hidden", 403, "results are not shown to you yet",
        detail: "results are shown to those who have voted, and to everyone once they are published";
    KeyNotCertified = "key_not_certified", 403, "the ballot's key is not certified for this election";
    SecondPersonNeeded = "second_person_needed", 403, "somebody else who runs the election has to agree",
        detail: "you have asked for it: somebody else who runs this election has to agree";
    NotAnOfficer = "not_an_officer", 403, "signed by somebody who is no officer";
    NotTheRegistrar = "not_the_registrar", 403, "certified by somebody who is not the registrar";
    NotAnAuthority = "not_an_authority", 403, "approved by somebody who is no authority";
    TooFewApprovals = "too_few_approvals", 403, "fewer authorities than a quorum approve of the change";
    NotAWitness = "not_a_witness", 403, "no witness that this gateway knows has cosigned the checkpoint, or no quorum has signed it";
    NoSuchRoute = "no_such_route", 404, "nothing at this address",
        detail: "there is nothing at this address; see /docs";
    UnknownElection = "unknown_election", 404, "no such election, or not visible to you";
    UnknownBallot = "unknown_ballot", 404, "no such ballot is recorded";
    UnknownPerson = "unknown_person", 404, "no account has this id";
    UnknownRequest = "unknown_request", 404, "no such request to add voters";
    NotWitnessed = "not_witnessed", 404, "no witness has cosigned a checkpoint of this election";
    UnknownTile = "unknown_tile", 404, "the board of the election has no such tile, or not yet";
    LinesGone = "lines_gone", 404, "the audit log is in memory, and no longer has lines as old";
    MethodNotAllowed = "method_not_allowed", 405, "this address does not answer this method",
        detail: "this address does not answer this method; see /docs";
    SlowBody = "slow_body", 408, "the body was not complete in time";
    AlreadyVoted = "already_voted", 409, "a ballot of this voter counts, and the first one does";
    DuplicateBallot = "duplicate_ballot", 409, "this very ballot is recorded";
    StaleSequence = "stale_sequence", 409, "a ballot that is to replace another needs a higher sequence";
    WrongPhase = "wrong_phase", 409, "the election is not in a phase for this";
    Cancelled = "cancelled", 409, "the election was cancelled: it has no result";
    JustClosed = "just_closed", 422, "the election closed in the same block";
    TooEarly = "too_early", 409, "before the time that the election states";
    ClosePassed = "close_passed", 409, "voting has ended: it cannot go on for longer";
    CloseNotLater = "close_not_later", 422, "the new end is no time, or not later than the one that holds";
    TooLate = "too_late", 409, "after the end that the election states";
    ActSequence = "act_sequence", 409, "others act on this election at the same time";
    WrongCheckpoint = "wrong_checkpoint", 409, "the log of the election has no such checkpoint, or not yet";
    ChangedMeanwhile = "changed_meanwhile", 409 | 412, "somebody else changed this at the same time",
        detail: "someone else changed this at the same time; try again";
    EpochNumber = "epoch_number", 409, "the authorities have changed meanwhile; the change was made for others";
    AlreadyCertified = "already_certified", 409, "the voter has a certified key";
    KeyAlreadyCertified = "key_already_certified", 409, "another key of yours is certified; vote from where it is kept",
        detail: "another key of yours is certified for this election, and stays: vote from where it is kept";
    KeyReplaced = "key_replaced", 409, "the voter went on on another device, with another key";
    KeyStays = "key_stays", 409, "the key was certified before voting opened, or was replaced as often as possible";
    TrusteesAwaited = "trustees_awaited", 409, "trustees who were asked for a key have not sent one; `detail` names them";
    TrusteeKeySent = "trustee_key_sent", 409, "another key was sent with this trustee's link already",
        detail: "a key was sent with this link already: if it was not you, or you have lost the file, tell whoever sent you the link";
    AlreadyAnswered = "already_answered", 409, "somebody else has answered the request";
    TooManyLateRequests = "too_many_late_requests", 409, "there are too many requests of a kind about one election",
        detail: "there are too many requests about this election";
    KeyInUse = "key_in_use", 409, "the key is certified for another voter";
    AccountExists = "account_exists", 409, "there is an account with this address already";
    LastAdministrator = "last_administrator", 409, "nobody would be left who can sign in as administrator",
        detail: "nobody would be left who can sign in as administrator: make somebody else one first";
    NoMail = "no_mail", 409, "this service sends no mail",
        detail: "this service sends no mail: ask an administrator for a new link";
    LabelInUse = "label_in_use", 409, "the label stands for another key";
    BodyTooLarge = "body_too_large", 413, "the body is larger than allowed";
    UnsupportedMediaType = "unsupported_media_type", 415, "neither `application/json` nor, for voters, a file; or compressed";
    InvalidDefinition = "invalid_definition", 422, "the election contradicts itself; `detail` says where";
    SecrecyUnsaid = "secrecy_unsaid", 422, "ballots are sealed unless the election says `open`, and here they cannot be; `detail` says why";
    MalformedCheckpoint = "malformed_checkpoint", 422, "not a signed checkpoint in the format of the C2SP";
    InvalidAccessCode = "invalid_access_code", 422, "not an access code: a digit is mistyped, missing or too many";
    InvalidVoters = "invalid_voters", 422, "lines of the list are not acceptable: `errors`";
    UnreadableFile = "unreadable_file", 422, "the file is no table that can be read; `detail` says why and what to do";
    InvalidVoter = "invalid_voter", 422, "a fact about the voter is not acceptable; `detail` says which";
    InvalidCredentialList = "invalid_credential_list", 422, "credentials are not acceptable: `errors`";
    TooManyCredentials = "too_many_credentials", 422, "none, or more than fit one request";
    TooManyElections = "too_many_elections", 422, "the ledger holds as many elections as it can";
    InvalidKey = "invalid_key", 422, "not a usable ed25519 public key";
    InvalidWeight = "invalid_weight", 422, "the weight is 0 or too large";
    InvalidReason = "invalid_reason", 422, "the reason is empty or too long";
    InvalidPerson = "invalid_person", 422, "address, name or roles of an account are not acceptable";
    InvalidPassword = "invalid_password", 422, "a password has at least 15 characters and at most 1024 bytes";
    NotAnOrganiser = "not_an_organiser", 422, "who is to help has no account with the role `organiser`";
    TooManyHelpers = "too_many_helpers", 422, "more people than can help with one election";
    EmptyRoll = "empty_roll", 422, "an election without voters cannot be published";
    RollFull = "roll_full", 422, "more keys than voters on the roll";
    RollFrozen = "roll_frozen", 409, "the roll is frozen: nobody can be added or certified any more";
    RollBelowCertified = "roll_below_certified", 422, "fewer voters than certified keys";
    RollBelowWeight = "roll_below_weight", 422, "the roll would weigh less than its voters do";
    RollOutweighed = "roll_outweighed", 422, "more weight than the roll was said to have";
    RollNotWeighed = "roll_not_weighed", 422, "a quorum of the weight, and nobody has said what the roll weighs";
    CertificationSize = "certification_size", 422, "none, or too many voters in one certification";
    WrongReport = "wrong_report", 422, "a report that the authorities' own count contradicts";
    OtherPartition = "other_partition", 422, "this election is not on this chain";
    WrongElection = "wrong_election", 422, "the ballot is for another election than the address";
    WrongContext = "wrong_context", 422, "the ballot is bound to another definition of the election";
    WrongContests = "wrong_contests", 422, "the ballot does not answer each question once";
    BlankNotAllowed = "blank_not_allowed", 422, "this question must be answered";
    MarksOutOfOrder = "marks_out_of_order", 422, "marks are not ascending, or repeated";
    WrongForm = "wrong_form", 422, "marks where scores or a ranking are asked for, or the other way round";
    RankedTwice = "ranked_twice", 422, "an option is ranked twice";
    RankSkipped = "rank_skipped", 422, "a rank is skipped";
    RanksShared = "ranks_shared", 422, "two options share a rank where the method needs one at each";
    ScoreTooHigh = "score_too_high", 422, "a score above the highest";
    OptionWithdrawn = "option_withdrawn", 422, "the option can no longer be elected";
    UnknownOption = "unknown_option", 422, "there is no such option";
    TooFewStand = "too_few_stand", 422, "too few options would be left in the question; cancel the election instead";
    Overvote = "overvote", 422, "more marks than allowed";
    Undervote = "undervote", 422, "fewer marks than required";
    InvalidSelections = "invalid_selections", 422, "`selections` is not readable",
        detail: "selections: write one per contest, \"blank\" or {\"marks\": [0]}";
    SelectionsDiffer = "selections_differ", 422, "`selections` says something other than the signed ballot",
        detail: "selections say something other than the signed ballot";
    InvalidEpoch = "invalid_epoch", 422, "the authorities to come contradict each other; `detail` says how";
    TooManyChanges = "too_many_changes", 422, "the authorities have changed as often as they can";
    SealedBallot = "sealed_ballot", 422, "a sealed ballot where they are open";
    SealedElection = "sealed_election", 422, "the sealed ballot was made for another election or another version of it";
    SealedContests = "sealed_contests", 422, "the sealed ballot does not answer each question once";
    SealedOpen = "sealed_open", 422, "a question is answered in clear where ballots are sealed";
    SealedOptions = "sealed_options", 422, "a ciphertext is missing or too many";
    SealedForm = "sealed_form", 422, "a proof does not have the form that the question demands";
    SealedPoint = "sealed_point", 422, "bytes that are no point of the group, or not its one spelling";
    SealedIdentity = "sealed_identity", 422, "the neutral element where it would be meaningless";
    SealedRange = "sealed_range", 422, "the proof that a value is in range does not hold";
    SealedLimit = "sealed_limit", 422, "the proof that the limit of marks is kept does not hold";
    SealedOpening = "sealed_opening", 422, "a ciphertext does not hold what its opening says";
    SealedOpeningForm = "sealed_opening_form", 422, "the opening has another form than the ballot";
    SealedSelection = "sealed_selection", 422, "the opened ballot holds no choice that the question allows";
    SealedWeight = "sealed_weight", 422, "the voters' weights add up to more than sealed sums can be found for";
    BallotVoided = "ballot_voided", 409, "the ballot was opened to test its seal, and is void";
    CiphertextSeen = "ciphertext_seen", 409, "a ciphertext of the ballot stands on the ledger already";
    TooManyChallenges = "too_many_challenges", 422, "this voter has opened as many ballots as one may";
    NotSealed = "not_sealed", 422, "the election's ballots are open: it has no trustees and no seal";
    NotATrustee = "not_a_trustee", 403, "signed by somebody who is not the trustee it speaks for";
    RollBelowMinBallots = "roll_below_min_ballots", 422, "fewer voters than ballots whose sums are decrypted";
    CeremonyUnfinished = "ceremony_unfinished", 409, "the key ceremony is not done; `detail` says whom it waits for";
    CeremonyOther = "ceremony_other", 422, "the message belongs to another ceremony";
    CeremonyTrustee = "ceremony_trustee", 422, "there is no such trustee";
    CeremonySignature = "ceremony_signature", 422, "the message is not signed by the trustee";
    CeremonyExcluded = "ceremony_excluded", 422, "the trustee no longer takes part";
    CeremonyPhase = "ceremony_phase", 409, "the ceremony is at another step";
    CeremonyTwice = "ceremony_twice", 409, "the trustee has done this already";
    CeremonyCommitment = "ceremony_commitment", 422, "not what the trustee has committed to";
    CeremonyCoefficients = "ceremony_coefficients", 422, "not as many points as trustees decrypt together";
    CeremonyProof = "ceremony_proof", 422, "the trustee does not prove that it knows what is behind a point";
    CeremonyRecipients = "ceremony_recipients", 422, "not one share for each other trustee";
    CeremonyComplaints = "ceremony_complaints", 422, "complaints that are not in order, or of who does not take part";
    CeremonyOpenings = "ceremony_openings", 422, "not the shares that were complained about";
    CeremonyShare = "ceremony_share", 422, "an opened share does not fit what was committed to";
    CeremonyTranscript = "ceremony_transcript", 422, "another transcript is signed";
    CeremonyTooFew = "ceremony_too_few", 422, "fewer trustees would be left than decrypt together";
    CeremonyUnsigned = "ceremony_unsigned", 422, "all who are left must sign; set up the election anew without who does not";
    CeremonyNoKey = "ceremony_no_key", 422, "the points add up to no key";
    SealedDecryptionTrustee = "sealed_decryption_trustee", 422, "the trustee was left out of the ceremony";
    SealedDecryptionTwice = "sealed_decryption_twice", 422, "the trustee has decrypted already";
    SealedDecryptionSums = "sealed_decryption_sums", 422, "other sums were decrypted than the election's";
    SealedDecryptionProof = "sealed_decryption_proof", 422, "the proof of the decryption does not hold";
    TooFewBallots = "too_few_ballots", 422, "sums of so few ballots are not decrypted";
    DecryptionFailed = "decryption_failed", 422, "the sums cannot be found";
    AlreadyDecrypted = "already_decrypted", 409, "enough trustees have decrypted";
    NotDecrypted = "not_decrypted", 409, "too few trustees have decrypted so far";
    EpochEnds = "epoch_ends", 422, "the authorities change in this very block; send it again";
    TallyOverflow = "tally_overflow", 422, "the totals would no longer fit";
    NoMailServer = "no_mail_server", 409, "this server sends no mail",
        detail: "this server sends no mail: whoever runs it names a mail server in its settings";
    UnknownMailing = "unknown_mailing", 404, "the election has no such mailing";
    UnknownVoter = "unknown_voter", 404, "nobody on the roll is known by that";
    NoOutbox = "no_outbox", 404, "mails go out from here: only demonstrations keep them",
        detail: "this server keeps no outbox: mails go out";
    UnknownMail = "unknown_mail", 404, "no such mail in the outbox",
        detail: "there is no such mail in the outbox";
    InvalidWords = "invalid_words", 422, "the words of a mail are not acceptable; `detail` says why";
    NoAddress = "no_address", 422, "you have no address for mail",
        detail: "you have no address to which it could be sent";
    TooManyMailings = "too_many_mailings", 422, "the election has as many mailings as one can have",
        detail: "this election has as many mailings as one can have";
    MailRefused = "mail_refused", 422, "the mail server refuses the mail";
    MailUnavailable = "mail_unavailable", 503, "the mail server takes nothing at the moment",
        retry_seconds: 30;
    TooManyRequests = "too_many_requests", 429, "asked too often; `Retry-After` says when";
    Internal = "internal", 500, "a fault of this server; the ballot box is not affected",
        detail: "this server made a mistake; the ballot box is not affected";
    NoQuorum = "no_quorum", 503, "the authorities have not decided in time",
        detail: "the authorities have not decided in time; look again later",
        retry_seconds: 5;
    QueueFull = "queue_full", 503, "more entries are waiting than can be taken",
        detail: "more ballots are waiting than can be taken; send the same bytes again later";
    QueueUnavailable = "queue_unavailable", 503, "the queue cannot be reached",
        detail: "the queue cannot be reached; send the same bytes again later",
        retry_seconds: 2;
    StoreUnavailable = "store_unavailable", 503, "accounts cannot be read now",
        detail: "accounts cannot be read now; try again later",
        retry_seconds: 2;
    CheckpointQuorum = "checkpoint_quorum", 503, "fewer authorities than a quorum have signed the checkpoint in time",
        retry_seconds: 1;
    ArchiveUnavailable = "archive_unavailable", 503, "the archive of a finished election is damaged, and is being written anew",
        detail: "the archive of a finished election is being written anew; no ballot is lost",
        retry_seconds: 5;
    NotCertifiedYet = "not_certified_yet", 503, "the newest block has no certificate of its own yet",
        detail: "the newest block has no certificate of its own yet; try again",
        retry_seconds: 1;
    Timeout = "timeout", 503, "this took too long and was given up",
        retry_seconds: 5;
}
