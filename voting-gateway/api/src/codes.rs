//! The table of error codes: each one's HTTP status, meaning and fixed text.
//!
//! Programs rely on the codes, so they never change. The `/docs` page lists the rows in this order.

use std::fmt;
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
        /// The stable code of an error response.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        #[non_exhaustive]
        pub enum Code {
            $(#[doc = $meaning] $variant,)*
        }

        /// Every error code, with its HTTP statuses and its meaning.
        pub const CODES: &[(&str, &str, &str)] = &[$(($name, concat!($status $(, ", ", $second)?), $meaning),)*];

        impl Code {
            /// Returns the code with this name.
            #[must_use]
            pub fn parse(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(Self::$variant),)*
                    _ => None,
                }
            }

            /// Returns the name that clients see.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// Returns the HTTP status.
            #[must_use]
            pub const fn status(self) -> u16 {
                match self { $(Self::$variant => $status,)* }
            }

            /// Returns the second HTTP status of a code that has two, or else its only one.
            #[must_use]
            pub const fn second_status(self) -> u16 {
                match self {
                    $($(Self::$variant => $second,)?)*
                    _ => self.status(),
                }
            }

            /// Returns the fixed text of the response.
            #[must_use]
            pub const fn detail(self) -> &'static str {
                match self {
                    $($(Self::$variant => $detail,)?)*
                    _ => CODES[self as usize].2,
                }
            }

            /// Returns how long a client should wait before it retries.
            #[must_use]
            pub const fn retry_after(self) -> Duration {
                match self {
                    $($(Self::$variant => Duration::from_secs($retry),)?)*
                    _ => Duration::ZERO,
                }
            }
        }
    };
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

codes! {
    // Requests
    InvalidJson = "invalid_json", 400, "the body is not JSON, or has a duplicate field";
    UnknownField = "unknown_field", 400, "the body has an unknown field";
    InvalidRequest = "invalid_request", 400 | 422, "a field is missing or of the wrong type";
    InvalidText = "invalid_text", 400, "the body is not text, or its encoding cannot be detected";
    IncompleteBody = "incomplete_body", 400, "the body ended before it was complete";
    InvalidCursor = "invalid_cursor", 400, "`after` is not a cursor of this list";
    NotAWebsocket = "not_a_websocket", 400, "`/ws` accepts only WebSocket connections",
        detail: "this address accepts only WebSocket connections; see docs/embedding/websocket.md";
    OriginNotAllowed = "origin_not_allowed", 403, "the page's origin may not open a WebSocket",
        detail: "pages of this origin may not open live connections here";
    NoSuchRoute = "no_such_route", 404, "no route has this path",
        detail: "there is nothing at this address; see /docs";
    MethodNotAllowed = "method_not_allowed", 405, "the path does not support this method",
        detail: "this path does not support this method; see /docs";
    SlowBody = "slow_body", 408, "the body did not arrive in time";
    ChangedMeanwhile = "changed_meanwhile", 409 | 412, "the resource was changed concurrently",
        detail: "someone else changed this at the same time; try again";
    UnknownJob = "unknown_job", 404, "the caller has no such job, or it has expired or ended with its gateway";
    BodyTooLarge = "body_too_large", 413, "the body is larger than allowed";
    UnsupportedMediaType = "unsupported_media_type", 415, "the body is compressed, or is neither `application/json` nor a voter list file";
    TooManyRequests = "too_many_requests", 429, "a rate limit is exceeded; see `Retry-After`";

    // Sessions and permissions
    NotSignedIn = "not_signed_in", 401, "no valid access token was sent",
        detail: "sign in first: POST /auth/login";
    InvalidCredentials = "invalid_credentials", 401, "the email address or the password is wrong";
    InvalidAccessCode = "invalid_access_code", 422, "the access code has a wrong, missing or extra digit";
    UnknownAccessCode = "unknown_access_code", 401, "no voter has this access code",
        detail: "this access code is not recognised: ask whoever runs the election";
    AccessCodeReplaced = "access_code_replaced", 401, "this link has been replaced: ask the organiser for the new one",
        detail: "this link is no longer valid: use the newest one that you were sent";
    ShortLinkExpired = "short_link_expired", 401, "the short link or its session has expired, or the voter's link was replaced since",
        detail: "this link has expired: go back to the site that sent you here, and start again";
    UnknownVoterKey = "unknown_voter_key", 401, "the election has no voter with this key",
        detail: "no voter in this election has this key: it was made for another election, or is not registered yet";
    NoRefreshToken = "no_refresh_token", 401, "neither the cookie nor `refresh_token` was sent",
        detail: "neither a cookie nor refresh_token was sent; sign in";
    InvalidRefreshToken = "invalid_refresh_token", 401, "this service did not issue the refresh token",
        detail: "the session has ended; sign in again";
    RefreshReused = "refresh_reused", 401, "the refresh token was used twice, which ends its session everywhere",
        detail: "this session was refreshed elsewhere and has been ended for safety; sign in again";
    SessionEnded = "session_ended", 401, "the token is wrong, has expired or was revoked, or its session or account has ended",
        detail: "the session has ended or the token is not valid; sign in again";
    Forbidden = "forbidden", 403, "the caller may not do this";
    RoleRequired = "role_required", 403, "the account lacks the required role";
    SecondPersonNeeded = "second_person_needed", 403, "a second person who runs the election must approve",
        detail: "you made this request, so another person who runs this election must approve it";

    // Second factors, devices and program tokens
    SecondFactorRequired = "second_factor_required", 403, "the account has a second factor, so its password is not enough",
        detail: "this account has a second factor: sign in with it (POST /auth/sign-in), or use a program token";
    SecondFactorMissing = "second_factor_missing", 403, "the account must first add a passkey or an authenticator app",
        detail: "this needs a second factor: add a passkey or an authenticator app at /app/account";
    ConfirmationRequired = "confirmation_required", 403, "the caller must first confirm their identity",
        detail: "confirm that it is you (POST /account/confirm), then try again";
    ScopeRequired = "scope_required", 403, "the program token may not do this";
    NoAccount = "no_account", 403, "the caller is not signed in to an account",
        detail: "this needs an account; a voting link has none";
    InvalidTicket = "invalid_ticket", 403, "the ticket was used or has expired",
        detail: "this has expired or is already complete: start again";
    WrongCode = "wrong_code", 403, "the one-time code or recovery code is wrong, or was used";
    WrongPasskey = "wrong_passkey", 403, "the passkey is unknown here, or its response is invalid";
    WrongPassword = "wrong_password", 403, "the password is wrong";
    DeviceDenied = "device_denied", 403, "the request was denied in the browser";
    UnknownDeviceCode = "unknown_device_code", 404, "the code is wrong, was used, or has expired";
    NotInAccount = "not_in_account", 404, "the account has no such factor, session or token";
    AccountFull = "account_full", 409, "the account has too many passkeys or tokens";
    LastFactor = "last_factor", 409, "the account's roles need a second factor",
        detail: "your roles need a second factor: add another one before you remove this one";
    NoPasskeys = "no_passkeys", 409, "passkeys need the setting `public_url` with a host name";

    // OpenID Connect providers
    InvalidLogoutToken = "invalid_logout_token", 400, "the provider's logout token is invalid, or was used";
    ProviderRefused = "provider_refused", 403, "the provider refused the sign-in";
    InvalidProviderResponse = "invalid_provider_response", 403, "the provider's response is invalid";
    ProviderIdentityMissing = "provider_identity_missing", 403, "the provider stated neither a verified address nor a member number";
    UnknownProvider = "unknown_provider", 404, "no provider has this id";
    ProviderAccountConflict = "provider_account_conflict", 409, "the address's account belongs to another person at this provider",
        detail: "the account with your address belongs to another person at this provider: ask an administrator to remove it";
    ProviderUnavailable = "provider_unavailable", 503, "the provider is not available", retry_seconds: 5;

    // Accounts
    InvalidSetupLink = "invalid_setup_link", 401, "the link to set a password was used, has expired, or was replaced",
        detail: "this link was used, is older than a day, or was replaced by a newer one: ask for a new link";
    InvalidWelcomeLink = "invalid_welcome_link", 401, "the first administrator's link was used or has expired, or the server has accounts",
        detail: "this link was used or has expired: sign in, or create an administrator with `voting people add`";
    UnknownPerson = "unknown_person", 404, "no account has this id";
    AccountExists = "account_exists", 409, "an account with this address already exists";
    LastAdministrator = "last_administrator", 409, "no administrator who can sign in would remain",
        detail: "no administrator who can sign in would remain: appoint another one first";
    NoMail = "no_mail", 409, "a password cannot be reset, because this service sends no mail",
        detail: "this service sends no mail: ask an administrator for a new link";
    InvalidPerson = "invalid_person", 422, "the account's address, name or roles are invalid";
    InvalidPassword = "invalid_password", 422, "a password must have at least 15 characters and at most 1024 bytes";
    CommonPassword = "common_password", 422, "the password is among the most common ones",
        detail: "many people use this password, so it is easy to guess: choose another";
    NotAnOrganiser = "not_an_organiser", 422, "a helper needs an account with the role `organiser`";
    OutsideDuty = "outside_duty", 403, "the caller helps with one duty, which does not include this";
    InvalidDuty = "invalid_duty", 422, "a helper cannot be limited to this duty; `field` says which";
    TooManyHelpers = "too_many_helpers", 422, "the election would have too many helpers";

    // The organisation
    InvalidOrganisation = "invalid_organisation", 422, "a detail of the organisation is invalid; `field` says which";
    InvalidRules = "invalid_rules", 422, "a file of rules, a table of labels or the name of saved rules is invalid; `field` says which";
    TooManyRules = "too_many_rules", 409, "the organisation has saved as many sets of rules as it may";
    NoLogo = "no_logo", 404, "the organisation has no logo";

    // Photos, statements and PDFs
    UnknownFile = "unknown_file", 404, "no file with this hash is stored";
    FilesFull = "files_full", 409, "the stored files have reached their total limit",
        detail: "the stored files have reached their limit of 1 GB: link to the document instead, or wait until unused uploads are a week old";
    UnsupportedFile = "unsupported_file", 422, "the file is not of the stated kind, or its format is not supported";
    DamagedFile = "damaged_file", 422, "the file is damaged or incomplete";
    BlankPicture = "blank_picture", 422, "the picture is transparent all over";
    TooManyPixels = "too_many_pixels", 422, "the picture has more pixels than allowed";

    // Elections
    UnknownElection = "unknown_election", 404, "the election does not exist, or the caller may not see it";
    DraftDeleted = "draft_deleted", 404, "the access code belongs to a draft that was deleted",
        detail: "this link belongs to an election that was deleted before it was announced: ask whoever sent it";
    InvalidDefinition = "invalid_definition", 422, "the election's definition is invalid; `field` says where, and `limit` what is allowed";
    IdempotencyKeyReused = "idempotency_key_reused", 422, "the `Idempotency-Key` was already used for a different request",
        detail: "you have already used this Idempotency-Key for a different request: repeat that request, or use a new key";
    AlreadyDone = "already_done", 409, "the request with this `Idempotency-Key` has succeeded, but its response is not available",
        detail: "this has already been done, and was not done again; the first response is not available";
    MaybeDone = "maybe_done", 409, "the request with this `Idempotency-Key` was interrupted, and is not safe to run again",
        detail: "an earlier attempt was interrupted and may have worked: check that before you try again";
    PollUnfinished = "poll_unfinished", 409, "a quick vote was published, but opening it or mailing its links failed; `election_id` names it";
    SecrecyUnsaid = "secrecy_unsaid", 422, "the ballots cannot be sealed, and the election does not choose `open`; `detail` says why";
    AuthoritiesOutdated = "authorities_outdated", 409, "the election needs a format that not all authorities understand; `detail` names them";
    TooManyElections = "too_many_elections", 422, "the ledger has reached its limit of elections";
    NotAnOfficer = "not_an_officer", 403, "the signer is not an officer";
    ActSequence = "act_sequence", 409, "another act on this election came first";
    WrongPhase = "wrong_phase", 409, "the election's phase does not allow this";
    NoRunOff = "no_run_off", 409, "the run-off is not on offer",
        detail: "this question has no seats that stayed unfilled for lack of a majority, or because a tie failed";
    FiguresHeld = "figures_held", 409, "the vote's figures are held back, and a run-off would give them away",
        detail: "a run-off would give away the figures that are held back: publish them first, or repeat the whole vote";
    TooEarly = "too_early", 409, "the election's scheduled time for this has not come yet";
    TooLate = "too_late", 409, "the election's end has passed";
    JustClosed = "just_closed", 422, "the election closed in the same block";
    ClosePassed = "close_passed", 409, "voting has ended and cannot be extended";
    CloseNotLater = "close_not_later", 422, "the new end is invalid, or not later than the current one";
    Cancelled = "cancelled", 409, "the election was cancelled: it has no result";
    InvalidReason = "invalid_reason", 422, "the reason is empty or too long";
    NotACandidate = "not_a_candidate", 422, "only a candidate can be withdrawn, not an answer such as Against or None of these";
    TooFewStand = "too_few_stand", 422, "too few options would remain in the question; cancel the election instead";
    ResultsHidden = "results_hidden", 403, "the caller may not see the results yet",
        detail: "results are shown to those who have voted, and to everyone once they are published";
    WrongReport = "wrong_report", 422, "the report differs from the authorities' own count";

    // The member list
    NoMembers = "no_members", 409, "there is no member list",
        detail: "no member list has been imported yet";
    GroupNeeded = "group_needed", 422, "neither the member list nor a late voter's row says which group they are in, or the two differ";
    UnknownGroup = "unknown_group", 422, "the member list has no such group or column";
    ExceptionNotOnRoll = "exception_not_on_roll", 422, "a group leaves out somebody who is not on the roll";
    InvalidGroups = "invalid_groups", 422, "a column cannot make groups; `detail` says why";
    InvalidMember = "invalid_member", 422, "a detail of the member is invalid; `field` says which";
    MemberExists = "member_exists", 409, "the number or address belongs to another member";
    TooManyLeave = "too_many_leave", 409, "most members would leave the list, and the request does not confirm that";

    // Erasing personal data
    UnknownMember = "unknown_member", 404, "no member has this number or address",
        detail: "the member list has nobody with this number or address";
    OnHold = "on_hold", 409, "the election's personal data is on hold; `detail` says why";
    Erased = "erased", 409, "the election's personal data was erased",
        detail: "this election's personal data was erased, so it has no voters any more";

    // The roll
    NotOnRoll = "not_on_roll", 403, "the caller is not on the election's roll",
        detail: "you are not on the roll of this election";
    UnknownVoter = "unknown_voter", 404, "the roll has no such voter";
    ReturnUrlNotAllowed = "return_url_not_allowed", 422, "`return_to` is not at or below one of the server's `return_urls`";
    OwnKey = "own_key", 409, "the voter has a key of their own, and so no access code",
        detail: "this voter's key was made offline, so they have no access code: they need the key that they were given";
    UnreadableFile = "unreadable_file", 422, "the file is not a readable table; `detail` says why and what to do";
    InvalidVoters = "invalid_voters", 422, "the list has invalid lines; see `errors`";
    InvalidVoter = "invalid_voter", 422, "a field of the voter is invalid; `detail` says which";
    InvalidWeight = "invalid_weight", 422, "the weight is 0 or too large";
    EmptyRoll = "empty_roll", 422, "an election without voters cannot be announced";
    RollFull = "roll_full", 422, "there would be more keys than voters on the roll";
    RollFrozen = "roll_frozen", 409, "the roll is frozen: nobody can be added or certified any more";
    RollBelowCertified = "roll_below_certified", 422, "the roll would have fewer voters than certified keys";
    RollBelowWeight = "roll_below_weight", 422, "the roll's declared weight would be less than that of its voters";
    RollOutweighed = "roll_outweighed", 422, "the voters' weights would exceed the roll's declared weight";
    RollNotWeighed = "roll_not_weighed", 422, "a quorum by weight needs the roll's total weight, which is not declared";
    ExtensionWeight = "extension_weight", 422, "the weight of a roll extension is impossible for its number of voters";
    UnknownRequest = "unknown_request", 404, "there is no such request to add voters";
    AlreadyAnswered = "already_answered", 409, "another person has already answered the request";
    TooManyLateRequests = "too_many_late_requests", 409, "the election has too many requests of this kind",
        detail: "there are too many requests about this election";

    // Voters' keys
    InvalidKey = "invalid_key", 422, "the key is not a usable ed25519 public key";
    InvalidCredentialList = "invalid_credential_list", 422, "the list has invalid credentials; see `errors`";
    TooManyCredentials = "too_many_credentials", 422, "the request has no credentials, or too many";
    CertificationSize = "certification_size", 422, "the certification has no voters, or too many";
    NotTheRegistrar = "not_the_registrar", 403, "the certification is not signed by the registrar";
    AlreadyCertified = "already_certified", 409, "the voter already has a certified key";
    KeyAlreadyCertified = "key_already_certified", 409, "the caller has another certified key, and must vote with it",
        detail: "another key of yours is certified for this election and cannot be replaced: vote on the device that has it";
    KeyInUse = "key_in_use", 409, "the key is certified for another voter";
    LabelInUse = "label_in_use", 409, "the label belongs to another key";
    KeyNotCertified = "key_not_certified", 403, "the ballot's key is not certified for this election";
    KeyReplaced = "key_replaced", 409, "this key was replaced, from another device or together with the voter's link";
    KeyStays = "key_stays", 409, "the key cannot be replaced: it was certified before voting opened, or was replaced too often";

    // Ballots
    MalformedBallot = "malformed_ballot", 400, "`ballot` is not base64 of the canonical bytes of a ballot";
    InvalidBallotHash = "invalid_ballot_hash", 400, "the value is neither 64 hexadecimal digits nor a ballot code";
    UnknownBallot = "unknown_ballot", 404, "no such ballot is recorded";
    AlreadyVoted = "already_voted", 409, "the voter has already voted, and only the first ballot counts";
    DuplicateBallot = "duplicate_ballot", 409, "the same ballot is already recorded";
    StaleSequence = "stale_sequence", 409, "a replacement ballot needs a higher sequence number";
    WrongElection = "wrong_election", 422, "the ballot is not for the election in the path";
    WrongContext = "wrong_context", 422, "the ballot is bound to another definition of the election";
    WrongContests = "wrong_contests", 422, "the ballot does not answer each question exactly once";
    TallyOverflow = "tally_overflow", 422, "the totals would overflow";

    // Selections
    InvalidSelections = "invalid_selections", 422, "`selections` cannot be parsed",
        detail: "selections: write one per question, \"blank\" or {\"marks\": [0]}";
    SelectionsDiffer = "selections_differ", 422, "`selections` does not match the signed ballot",
        detail: "the selections do not match the signed ballot";
    BlankNotAllowed = "blank_not_allowed", 422, "the question may not be left blank";
    WrongForm = "wrong_form", 422, "the selection is not in the question's form: marks, scores or a ranking";
    MarksOutOfOrder = "marks_out_of_order", 422, "the marks are not strictly ascending";
    RankedTwice = "ranked_twice", 422, "an option is ranked twice";
    RankSkipped = "rank_skipped", 422, "a rank is skipped";
    RanksShared = "ranks_shared", 422, "two options share a rank, which the count method does not allow";
    ScoreTooHigh = "score_too_high", 422, "a score exceeds the maximum";
    OptionWithdrawn = "option_withdrawn", 422, "the option was withdrawn";
    UnknownOption = "unknown_option", 422, "there is no such option";
    Overvote = "overvote", 422, "more marks than allowed";
    Undervote = "undervote", 422, "fewer marks than required";

    // Sealed ballots
    NotSealed = "not_sealed", 422, "the election's ballots are open: it has no trustees and no seal";
    SealedBallot = "sealed_ballot", 422, "the ballot is sealed, but the election has open ballots";
    SealedElection = "sealed_election", 422, "the sealed ballot was made for another election or another version of it";
    SealedContests = "sealed_contests", 422, "the sealed ballot does not answer each question exactly once";
    SealedOpen = "sealed_open", 422, "a selection is not encrypted, but the election has sealed ballots";
    SealedOptions = "sealed_options", 422, "the number of ciphertexts is wrong";
    SealedForm = "sealed_form", 422, "a proof does not have the form that the question requires";
    SealedPoint = "sealed_point", 422, "the bytes are not the canonical encoding of a group element";
    SealedIdentity = "sealed_identity", 422, "the identity element is not allowed here";
    SealedRange = "sealed_range", 422, "the range proof of an option is invalid";
    SealedLimit = "sealed_limit", 422, "the proof of the limit on marks is invalid";
    SealedOpening = "sealed_opening", 422, "a ciphertext does not match its opening";
    SealedOpeningForm = "sealed_opening_form", 422, "the opening does not have the ballot's form";
    SealedSelection = "sealed_selection", 422, "the opened ballot has a selection that the question does not allow";
    SealedWeight = "sealed_weight", 422, "the voters' total weight is too large for the sums to be decrypted";
    BallotVoided = "ballot_voided", 409, "the ballot was opened to test its seal, and is void";
    CiphertextSeen = "ciphertext_seen", 409, "a ciphertext of the ballot is already on the ledger";
    TooManyChallenges = "too_many_challenges", 422, "the voter has reached the limit of opened ballots";
    RollBelowMinBallots = "roll_below_min_ballots", 422, "the roll is smaller than the minimum number of ballots for decryption";

    // Trustees and the key ceremony
    UnknownTrusteeLink = "unknown_trustee_link", 401, "the trustee's link is not valid",
        detail: "this link is no longer valid: ask its sender for a new one";
    TrusteeKeySent = "trustee_key_sent", 409, "another key was sent with this trustee's link already",
        detail: "a key was sent with this link already: if it was not you, or you have lost the file, tell whoever sent you the link";
    TrusteesAwaited = "trustees_awaited", 409, "invited trustees have not sent their keys; `detail` names them";
    ServerKeyMissing = "server_key_missing", 409, "the server does not have the key that the election names for it",
        detail: "the server does not have this election's key: restore a backup that has it, or set up the election again";
    ElectionSecretMissing = "election_secret_missing", 409, "the server has lost the secret that links the election's voters to the ledger",
        detail: "the server does not have this election's secret: restore a backup that has it, or set up the election again";
    NotATrustee = "not_a_trustee", 403, "the signer is not the trustee that the entry names";
    CeremonyUnfinished = "ceremony_unfinished", 409, "the key ceremony is not finished; `detail` names the trustees it waits for";
    CeremonyOther = "ceremony_other", 422, "the message belongs to another ceremony";
    CeremonyTrustee = "ceremony_trustee", 422, "there is no such trustee";
    CeremonySignature = "ceremony_signature", 422, "the message is not signed by the trustee";
    CeremonyExcluded = "ceremony_excluded", 422, "the trustee was excluded from the ceremony";
    CeremonyPhase = "ceremony_phase", 409, "the ceremony is at another step";
    CeremonyTwice = "ceremony_twice", 409, "the trustee has already completed this step";
    CeremonyCommitment = "ceremony_commitment", 422, "the revealed values do not match the trustee's commitment";
    CeremonyCoefficients = "ceremony_coefficients", 422, "the number of coefficients differs from the threshold";
    CeremonyProof = "ceremony_proof", 422, "the trustee's proof of knowledge is invalid";
    CeremonyRecipients = "ceremony_recipients", 422, "the message does not have exactly one share for each other trustee";
    CeremonyComplaints = "ceremony_complaints", 422, "the complaints are out of order, or name a trustee who does not take part";
    CeremonyOpenings = "ceremony_openings", 422, "the opened shares do not match the complaints";
    CeremonyShare = "ceremony_share", 422, "an opened share does not match the commitment";
    CeremonyTranscript = "ceremony_transcript", 422, "the trustee signed a different transcript";
    CeremonyTooFew = "ceremony_too_few", 422, "fewer trustees than the threshold would remain";
    CeremonyUnsigned = "ceremony_unsigned", 422, "all remaining trustees must sign; otherwise set up the election again without those who do not";
    CeremonyNoKey = "ceremony_no_key", 422, "the trustees' points do not add up to a usable key";

    // Audiences
    AudienceSizes = "audience_sizes", 422, "the stated sizes of the groups that may answer questions are impossible";
    AudienceTooSmall = "audience_too_small", 422, "too few people may answer a question for it to have a result";
    AudienceFull = "audience_full", 409, "a group that may answer a question has no room for these voters";
    NotEntitled = "not_entitled", 403, "the ballot answers a question that is not for this voter";
    Unanswered = "unanswered", 422, "the ballot leaves out one of this voter's questions";

    // Nominations
    NoNominations = "no_nominations", 404, "the election has no call for nominations";
    UnknownNomination = "unknown_nomination", 404, "there is no such nomination, or the caller may not see it",
        detail: "there is no such nomination";
    InvalidNomination = "invalid_nomination", 422, "a field of the call or of the nomination is invalid; `field` says which";
    NominationNotAllowed = "nomination_not_allowed", 403, "the rules do not let this person propose, stand, or change the nomination";
    AlreadyNominated = "already_nominated", 409, "this candidate or motion has been proposed already, or the ballot has its name";
    SupportRefused = "support_refused", 409, "the rules do not let this member support the nomination";
    SupportWouldBeLost = "support_would_be_lost", 409, "a change would void support that can no longer be given again";
    NominationSettled = "nomination_settled", 409, "the nomination has been admitted, refused, declined or withdrawn, which rules this out";
    NominationIncomplete = "nomination_incomplete", 409, "the nomination lacks its nominee's consent, or supporters";
    TooManyNominations = "too_many_nominations", 422, "a limit on nominations or supporters is reached";
    NominationsOpen = "nominations_open", 409, "this is not possible while a question waits for nominations";
    LabelNotAgreed = "label_not_agreed", 409, "the vote would publish a label that a nominee has not agreed to; confirm with `labels_agreed`";
    NominationsOver = "nominations_over", 409, "the deadline has passed, or nominations are closed";
    NominationsUndecided = "nominations_undecided", 409, "nominations that have all that they need must be admitted or refused first";
    TooFewCandidates = "too_few_candidates", 409, "the rules demand a later deadline, or nominations have left nothing to vote on";

    // Paper ballots
    NoPaper = "no_paper", 409, "the election takes no paper ballots";
    VotedOnPaper = "voted_on_paper", 409, "this voter has already voted on paper";
    PaperSize = "paper_size", 422, "no voters are marked, or too many";
    PaperMarked = "paper_marked", 409, "the voter is already marked as having voted on paper";
    PaperUnmarked = "paper_unmarked", 409, "the voter is not marked as having voted on paper";
    PaperMismatch = "paper_mismatch", 409, "the voter would have another weight or other questions on paper than online";
    PaperSettled = "paper_settled", 409, "the list of those who voted on paper is final";
    PaperUnsettled = "paper_unsettled", 409, "the list of those who voted on paper is not final yet";
    PaperContest = "paper_contest", 409, "the question has no paper ballots left to count";
    PaperTeller = "paper_teller", 422, "the teller's name is not valid, or the question has too many tellers";
    PaperExceeds = "paper_exceeds", 422, "the figures have more ballots than voters are marked";
    PaperFigures = "paper_figures", 422, "these figures are impossible for this number of valid ballots";
    PaperUnfinished = "paper_unfinished", 409, "the paper ballots must be counted first";
    PaperCodeMistyped = "paper_code_mistyped", 422, "this is not an access code: scan it again, or check it for a typing mistake";
    PaperCodeUnknown = "paper_code_unknown", 422, "nobody in this election has this access code";
    PaperCodeReplaced = "paper_code_replaced", 422, "this access code has been replaced by a newer one";
    NotATeller = "not_a_teller", 403, "only a person who is signed in can be a teller";
    InvalidBallotFile = "invalid_ballot_file", 422, "the file cannot be read as this question's ballots; `detail` says why";
    PaperRankings = "paper_rankings", 422, "the paper ballots have more different rankings than one entry of the ledger holds";

    StrikingNotAnnounced = "striking_not_announced", 409, "the election did not announce that voters may be struck from its roll";
    InvalidStrike = "invalid_strike", 422, "these voters cannot be struck from the roll; `detail` says why";
    VoterStruck = "voter_struck", 403, "the voter has been struck from the roll";
    StrikeUnanswered = "strike_unanswered", 409, "a request to strike voters must be answered before the roll is declared final";
    RollFinal = "roll_final", 409, "the roll is final, so nobody can be struck from it any more";
    RollNotFinal = "roll_not_final", 409, "nothing can be counted or decrypted until the roll has been declared final";
    TieOpen = "tie_open", 409, "the count cannot end until a person has decided a tie";
    NoSuchTie = "no_such_tie", 409, "the count is not waiting for this decision of a tie";
    InvalidEdition = "invalid_edition", 409, "these counting rules cannot be chosen here";
    NoSuchPerson = "no_such_person", 422, "no such person stands on this question's lists";

    // Meetings and proxies
    MeetingMismatch = "meeting_mismatch", 422, "the definition does not fit the meeting, or the network";
    NoMeetingTime = "no_meeting_time", 404, "the meeting has no time, so it has no calendar entry";
    NoMeeting = "no_meeting", 409, "there is no such meeting, or it is not in session";
    TooManyVotes = "too_many_votes", 409, "the meeting has reached its limit of votes";
    MeetingRoll = "meeting_roll", 422, "the roll is too large for a meeting, or for proxies";
    NotInAMeeting = "not_in_a_meeting", 409, "members and keys belong to a meeting, and ballots to its votes";
    AttendanceSize = "attendance_size", 422, "there are no changes of attendance, or too many";
    NoProxies = "no_proxies", 409, "proxies are not allowed here";
    NotAMember = "not_a_member", 409, "the member has no certified key";
    NotTheMember = "not_the_member", 403, "the key is not this member's current one";
    StepSequence = "step_sequence", 409, "the member's attendance or proxy has changed in the meantime";
    TooManySteps = "too_many_steps", 409, "attendance and proxies have been changed too often";
    NoChange = "no_change", 409, "that is already the case";
    ProxySelf = "proxy_self", 422, "members cannot hold their own proxy";
    ProxyCap = "proxy_cap", 409, "that member cannot hold another proxy";
    ProxyInUse = "proxy_in_use", 409, "the present holder has yet to cast this member's ballot in the open vote";
    ProxiesRemain = "proxies_remain", 409, "the voter holds or has given a proxy, so their entry cannot pass to somebody else";
    VoteInProgress = "vote_in_progress", 409, "another vote of the meeting is still open";
    Inquorate = "inquorate", 409, "too few members are attending for the meeting to vote";
    NotCalled = "not_called", 409, "the vote must be put to the meeting first";
    VotesUnfinished = "votes_unfinished", 409, "every vote of the meeting must be published or cancelled first";
    NotPresent = "not_present", 403, "the member was neither present nor represented when the vote was opened";
    ProxyBallots = "proxy_ballots", 409, "this voter has already voted for as many members as the rules allow";
    NotTheHolder = "not_the_holder", 403, "this voter does not hold that proxy";
    VotedInPerson = "voted_in_person", 409, "the member has voted in person";
    Adjourned = "adjourned", 409, "the meeting is adjourned";
    AlreadyDecided = "already_decided", 409, "this has been decided without a ballot";
    OutOfOrder = "out_of_order", 409, "this does not fit the meeting's rules, or what has happened in it";
    InvalidProceeding = "invalid_proceeding", 422, "the decision, amendment or item contradicts itself, or is beyond a limit";
    TooManyProceedings = "too_many_proceedings", 409, "the meeting has as many proceedings or representatives as it may";
    InvalidCorrection = "invalid_correction", 422, "the correction names no text of the election, changes nothing, gives an option another one's name, or is beyond a limit";
    TooManyCorrections = "too_many_corrections", 409, "the election has as many corrections as it may";
    EarlyBallots = "early_ballots", 409, "members have voted early on this item, and their ballots would not count";
    Instructed = "instructed", 409, "the member voted early on this question, so their proxy cannot vote for them",
        detail: "this member voted early on the same question, and that instruction still binds their proxy; only they can vote again";
    NoItem = "no_item", 404, "the meeting has no such item, amendment or decision";

    // Practices
    NoPractice = "no_practice", 404, "there is no such practice: it has ended, or another gateway of the network holds it";
    NotInAPractice = "not_in_a_practice", 403, "a practice only runs its own copy, and cannot do this";
    PracticeFull = "practice_full", 409, "the practice holds as much as it may",
        detail: "this practice is full: end it, and start a new one";
    TooManyPractices = "too_many_practices", 409, "the gateway holds as many practices as it may",
        detail: "too many practices are running: end one, or try again in half an hour";
    PracticesUnavailable = "practices_unavailable", 409, "the gateway is stopping, or is embedded in a way that starts no practices";

    // Mixing
    MixRoll = "mix_roll", 422, "the roll has too many voters for secret rankings";
    MixWeight = "mix_weight", 422, "secret rankings need every voter to have a weight of 1";
    MixContest = "mix_contest", 422, "the election has no such mixed question";
    MixBlockFull = "mix_block_full", 409, "the block has no room for another step of this mix; send it again";
    MixComplete = "mix_complete", 409, "enough trustees have mixed the question";
    MixTwice = "mix_twice", 409, "the trustee has mixed the question already";
    MixStale = "mix_stale", 409, "the step belongs to a list or an attempt that has been replaced";
    MixAttempts = "mix_attempts", 422, "the trustee has begun too many attempts to mix this list";
    MixBusy = "mix_busy", 409, "another trustee is mixing the question";
    MixOrder = "mix_order", 409, "the part or batch is not the next one";
    MixForm = "mix_form", 422, "the step does not have the size that the list requires";
    MixLink = "mix_link", 422, "the part is not the one that the mix has committed to";
    MixPoint = "mix_point", 422, "the step has bytes that are not a group element";
    MixProof = "mix_proof", 422, "the proof of the mix is invalid";
    MixUnfinished = "mix_unfinished", 409, "the mix, or the trustee's decryption of it, is not finished";
    MixShareProof = "mix_share_proof", 422, "the proof of the decrypted batch is invalid";

    // Decryption
    SealedDecryptionTrustee = "sealed_decryption_trustee", 422, "the trustee was left out of the ceremony";
    SealedDecryptionTwice = "sealed_decryption_twice", 422, "the trustee has decrypted already";
    SealedDecryptionSums = "sealed_decryption_sums", 422, "the decrypted sums are not those of the election";
    SealedDecryptionProof = "sealed_decryption_proof", 422, "the proof of the decryption is invalid";
    TooFewBallots = "too_few_ballots", 422, "there are fewer ballots than the minimum for decryption";
    DecryptionFailed = "decryption_failed", 422, "the sums cannot be recovered from the partial decryptions";
    AlreadyDecrypted = "already_decrypted", 409, "enough trustees have decrypted";
    NotDecrypted = "not_decrypted", 409, "too few trustees have decrypted so far";

    // Boards and the audit log
    MalformedCheckpoint = "malformed_checkpoint", 422, "the body is not a signed checkpoint in the C2SP format";
    WrongCheckpoint = "wrong_checkpoint", 409, "the election's board has no such checkpoint, or not yet";
    NotAWitness = "not_a_witness", 403, "the checkpoint lacks a known witness's cosignature or a quorum's signatures";
    NotWitnessed = "not_witnessed", 404, "no witness has cosigned a checkpoint of this election";
    UnknownTile = "unknown_tile", 404, "the board of the election has no such tile, or not yet";
    CheckpointQuorum = "checkpoint_quorum", 503, "fewer authorities than a quorum have signed the checkpoint in time",
        retry_seconds: 1;
    LinesGone = "lines_gone", 404, "the in-memory audit log has dropped these lines";

    // Mail
    NoMailServer = "no_mail_server", 409, "no mail server is configured",
        detail: "this server sends no mail: an administrator must set up a mail server";
    LinksNotMailed = "links_not_mailed", 409, "no invitations were mailed for this election, so none can be sent again",
        detail: "no invitations have been mailed for this election: ask its organiser for your link";
    UnknownMailing = "unknown_mailing", 404, "the election has no such mailing";
    TooManyMailings = "too_many_mailings", 422, "the election has reached its limit of mailings",
        detail: "this election has reached its limit of mailings";
    InvalidWords = "invalid_words", 422, "the text of the mail is invalid; `detail` says why";
    NoAddress = "no_address", 422, "the caller has no email address",
        detail: "your account has no email address";
    NoOutbox = "no_outbox", 404, "only demonstrations have an outbox",
        detail: "this server has no outbox: only demonstrations have one";
    UnknownMail = "unknown_mail", 404, "no such mail in the outbox",
        detail: "there is no such mail in the outbox";
    InvalidMailSetup = "invalid_mail_setup", 422, "the mail settings cannot be used; `detail` says why";
    MailSetupFixed = "mail_setup_fixed", 409, "only the server's configuration can change how it sends mail",
        detail: "only this server's configuration can change how it sends mail";
    MailConsentFailed = "mail_consent_failed", 422, "the mail provider has not given access; `detail` says why";
    MailRefused = "mail_refused", 422, "the mail server refuses the mail";
    MailUnavailable = "mail_unavailable", 503, "the mail server is temporarily unavailable",
        retry_seconds: 30;

    // Webhooks
    InvalidWebhook = "invalid_webhook", 422, "the address or the secret of the webhook cannot be used; `detail` says why";
    TooManyWebhooks = "too_many_webhooks", 409, "the server has as many webhooks as it may";
    UnknownWebhook = "unknown_webhook", 404, "no webhook has this id";
    UnknownDelivery = "unknown_delivery", 404, "the webhook has no delivery with this number, or no longer";

    // Partners
    NoPartner = "no_partner", 409, "this server has no active partner, or the election is not guarded by one";
    PartnerAway = "partner_away", 409, "the partner is not responding; repeat the request when it is back";
    PartnerRefuses = "partner_refuses", 409, "the partner will not guard this election; `detail` says why";
    PartnerOutdated = "partner_outdated", 409, "the partner runs an older version, which could not follow this change";
    TooFewPeople = "too_few_people", 409, "one or two people cast all ballots on a question, and a partner of release 0.1.3 would never count it";
    CannotPair = "cannot_pair", 409, "this server cannot pair now; `detail` says why";
    InvalidPartnerLink = "invalid_partner_link", 422, "the link is malformed, used, expired or out of reach; `detail` says which";
    InvalidPairing = "invalid_pairing", 422, "the pairing cannot be changed in this way; `detail` says why";
    UnknownPairing = "unknown_pairing", 404, "no pairing has this id or this key";
    UnknownAlarm = "unknown_alarm", 404, "the election has no alarm with this id, or no longer";
    AlarmIsFinal = "alarm_is_final", 409, "nobody can accept this alarm";
    UnknownNotice = "unknown_notice", 404, "the link is not that of a notice, or the election was erased";
    ObjectionsClosed = "objections_closed", 409, "the time for objections has passed";
    NotConfirmedYet = "not_confirmed_yet", 404, "the partner has not signed a history with this ballot yet";

    // Ledger entries
    MalformedEntry = "malformed_entry", 400, "an entry could not be decoded by the authorities";
    InvalidSignature = "invalid_signature", 401, "the signature does not verify with the given key";
    WrongChain = "wrong_chain", 400, "the entry is signed for another network or chain";
    OtherPartition = "other_partition", 422, "this election is not on this chain";

    // Authorities
    NotAnAuthority = "not_an_authority", 403, "the signer is not an authority";
    TooFewApprovals = "too_few_approvals", 403, "fewer authorities than a quorum approve of the change";
    InvalidEpoch = "invalid_epoch", 422, "the new set of authorities is invalid; `detail` says why";
    EpochNumber = "epoch_number", 409, "the change does not follow the current set of authorities";
    ChainNumber = "chain_number", 409, "the new chain does not have the next number";
    ChainAuthorities = "chain_authorities", 409, "the new chain does not begin with the current authorities";
    UnknownChain = "unknown_chain", 404, "this gateway knows no chain with this number";
    EpochEnds = "epoch_ends", 422, "the authorities change in this block; send the entry again";
    TooManyChanges = "too_many_changes", 422, "the network has reached its limit of changes of authorities";
    LeadersNotElected = "leaders_not_elected", 422, "the network does not elect its leaders";
    PreferenceTerm = "preference_term", 422, "the leader preference is not for the next term";
    PreferredViews = "preferred_views", 422, "the number of views in the leader preference is out of range";
    PreferredTooSoon = "preferred_too_soon", 422, "the previous leader preference is too recent";
    UnknownEpoch = "unknown_epoch", 422, "the evidence is for an epoch that has not begun";
    AlreadyAccused = "already_accused", 422, "the ledger already has evidence against this authority in this epoch";

    // Faults and availability
    Internal = "internal", 500, "an internal error occurred; the ballot box is not affected";
    NoQuorum = "no_quorum", 503, "the authorities have not decided in time",
        detail: "the authorities have not decided in time; check again later",
        retry_seconds: 5;
    QueueFull = "queue_full", 503, "the queue of entries is full",
        detail: "the queue is full; send the same bytes again later";
    QueueUnavailable = "queue_unavailable", 503, "the queue cannot be reached",
        detail: "the queue cannot be reached; send the same bytes again later",
        retry_seconds: 2;
    StoreUnavailable = "store_unavailable", 503, "accounts cannot be read now",
        detail: "accounts cannot be read now; try again later",
        retry_seconds: 2;
    ArchiveUnavailable = "archive_unavailable", 503, "the archive of a finished election is damaged and is being rebuilt",
        detail: "the archive of a finished election is being rebuilt; no ballot is lost",
        retry_seconds: 5;
    NotCertifiedYet = "not_certified_yet", 503, "the newest block has no certificate of its own yet",
        detail: "the newest block has no certificate of its own yet; try again",
        retry_seconds: 1;
    InvalidCopySetup = "invalid_copy_setup", 422, "the place for the continuous copy cannot be used; `detail` says why";
    CopySetupFixed = "copy_setup_fixed", 409, "only the server's configuration can change its continuous copy",
        detail: "only this server's configuration can change its continuous copy";
    NotCopiedYet = "not_copied_yet", 503, "the server waits for its continuous copy, which does not have this block yet",
        detail: "this is not in the server's continuous copy yet; try again in a moment",
        retry_seconds: 5;
    Timeout = "timeout", 503, "the request timed out",
        retry_seconds: 5;
    DateInDoubt = "date_in_doubt", 409, "the server doubts its machine's date, and this depends on it",
        detail: "the server is not sure of the date; try again in a few minutes, or ask an administrator to confirm the date";
    DateDiffers = "date_differs", 409, "the confirmed time is not the one that the server's machine shows";
    StoreOutdated = "store_outdated", 409, "the store has lost recent changes that this depends on, and they have not been repaired yet",
        detail: "the server has lost recent changes to the list of voters; try again once the organisers have repaired it";
    InvalidRepair = "invalid_repair", 409, "there is nothing to repair, or the repair does not agree with the ledger; `detail` says which";
}
