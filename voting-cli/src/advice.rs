//! The exit code and the next step for each error of the client library.

use std::fmt;
use std::path::{Path, PathBuf};

use voting_client::api::{BallotFate, CannotVoteReason, InvalidField};
use voting_client::error::{
    AddressError, BoardChange, BoardError, LinkError, ReportedRestore, SecondHistory, StorageError, TrustError, TrusteeError,
    VoteError,
};
use voting_client::system::now;
use voting_client::{Error, MissingBallot};
use voting_core::receipt::ReceiptError;

use crate::address;
use crate::exit::{CliError, Exit};
use crate::problem::{NOT_PRESENT, VOTED_ON_PAPER, explain_refusal};

/// The advice when a server presents another network.
const OTHER_NETWORK: &str = "do not vote here until you know why. If the operator set up a new network, compare the new digest \
with what they publish and run: voting trust --forget";
/// The advice while a ballot's outcome is unknown.
const RUN_AGAIN: &str = "run the same command again: it sends the same signed bytes, which count at most once";
/// The advice for a receipt or proof that does not verify.
pub(crate) const INVALID_RECEIPT: &str =
    "keep it as it is and tell whoever runs the election; if a new network was set up, give its genesis with --genesis";
/// For errors that this program does not expect.
const REPORT: &str = "report this";

/// An exit code and the next step.
type Advice = (Exit, String);

impl From<Error> for CliError {
    fn from(error: Error) -> Self {
        let (mut what, code) = (error.to_string(), error.code().map(str::to_owned));
        let (exit, next) = match error {
            Error::Refused(problem) => return explain_refusal(&problem),
            Error::Callback(error) => return error.downcast().map_or_else(|_| Self::failure(what, REPORT), |own| *own),
            Error::Storage(error) => return error.into(),
            Error::Address(error) => return error.into(),
            Error::Unreachable { .. } => advise(
                Exit::Unreachable,
                "check the address (--url or VOTING_URL) and that the server is running; `voting dev` starts one on this machine",
            ),
            Error::Lost { .. } => advise(
                Exit::Unknown,
                "it is not known whether the request took effect: check with `voting elections list`, then run the command again",
            ),
            Error::Malformed { .. } => {
                advise(Exit::Failure, "check that the address is a voting gateway, and compare versions with `voting doctor`")
            }
            Error::Interrupted { .. } => advise(Exit::Unreachable, "run the command again; nothing was written"),
            Error::NotSignedIn { server } => advise(Exit::Refused, format!("sign in first: {}", login_commands(&server))),
            Error::SessionEnded { server } => advise(Exit::Refused, format!("sign in again: {}", login_commands(&server))),
            Error::Setup { .. } => {
                advise(Exit::Failure, "for https, this machine needs root certificates, such as the package ca-certificates")
            }
            Error::Randomness { .. } => advise(Exit::Failure, "check /dev/urandom and run again"),
            Error::Link(error) => advise(Exit::Usage, for_link(error)),
            Error::Trust(error) => for_trust(&error),
            Error::Vote(error) => for_vote(&error, &mut what),
            Error::Trustee(error) => for_trustee(&error),
            Error::Board(error) => for_board(&error),
            _ => advise(Exit::Failure, REPORT),
        };
        Self { exit, code, what, next }
    }
}

/// Lets `?` convert these errors as it converts the [`Error`] that holds them.
macro_rules! through_error {
    ($($error:ty),+) => {$(
        impl From<$error> for CliError {
            fn from(error: $error) -> Self {
                Error::from(error).into()
            }
        }
    )+};
}

through_error!(InvalidField, LinkError, TrustError, TrusteeError, VoteError);

impl From<MissingBallot> for CliError {
    fn from(missing: MissingBallot) -> Self {
        VoteError::Missing(Box::new(missing)).into()
    }
}

impl From<StorageError> for CliError {
    fn from(error: StorageError) -> Self {
        match &error {
            StorageError::Locked { path, waited } => Self::failure(
                format!("another `voting` has held {} for {} seconds", path.display(), waited.as_secs()),
                "wait until it is done, or stop it, and run the command again",
            ),
            StorageError::Damaged { .. } => {
                Self::failure(error, "restore it from a backup, or move it away and run the command again")
            }
            StorageError::Io { source, .. } if source.kind() == std::io::ErrorKind::NotFound => {
                Self::failure(error, "check the name of the file and of its folder")
            }
            _ => Self::failure(
                error,
                "check that the disk is not full and that you may use this path; `voting doctor` looks at the state directory",
            ),
        }
    }
}

impl From<AddressError> for CliError {
    fn from(error: AddressError) -> Self {
        let next = "give an address like http://localhost:8000 with --url or VOTING_URL";
        match error {
            AddressError::NoTls => {
                Self::usage("this build of `voting` does not support https; it was built without the feature `tls`", next)
            }
            error => Self::usage(error, next),
        }
    }
}

/// The error for an invalid receipt.
pub(crate) fn invalid_receipt(error: &ReceiptError, place: &impl fmt::Display) -> CliError {
    CliError::verification(format!("the receipt in {place} is not valid: {error}"), INVALID_RECEIPT).with_code(error.code())
}

fn advise(exit: Exit, next: impl Into<String>) -> Advice {
    (exit, next.into())
}

fn login_commands(server: &str) -> String {
    format!("voting login{0}, or without a browser: voting login --email EMAIL{0}", address::option(server))
}

const fn for_link(error: LinkError) -> &'static str {
    match error {
        LinkError::NotForVoting => "put it in quotes, including the part after the #",
        LinkError::NotForTrustee => "copy the whole link, in single quotes: 'https://…/app/trustee/…#…'",
        LinkError::NotForSealTest => "copy the whole link, in single quotes: 'https://…/app/check-seal#…'",
        LinkError::HoldsKey => "vote with it, without signing in: voting vote 'LINK' --choice NAME",
        _ => "copy the whole link from the mail, in single quotes: '…/vote/…#…'",
    }
}

fn for_trust(error: &TrustError) -> Advice {
    let next = match error {
        TrustError::OtherBundle => return advise(Exit::Usage, "give the bundle of the election named"),
        TrustError::UnusableGenesis { .. } => "tell the operator; do not vote here",
        TrustError::UnexpectedGenesis { .. } => "check the digest and the address; nothing was pinned",
        TrustError::OtherGenesis { .. } | TrustError::NetworkChanged { .. } | TrustError::OtherChain { .. } => OTHER_NETWORK,
        TrustError::Authorities { .. } => "ask another gateway, and tell the operator; do not vote here until you know why",
        TrustError::OtherKey { .. } => "tell whoever runs the election: someone may be voting in your place",
        TrustError::Ceremony { .. } => "take no part in it; tell the other trustees and whoever runs the election",
        TrustError::Bundle(_) => "decrypt nothing; tell the other trustees and whoever runs the election",
        _ => "do not vote here; tell whoever runs the election",
    };
    advise(Exit::Verification, next)
}

fn for_vote(error: &VoteError, what: &mut String) -> Advice {
    match error {
        VoteError::CannotVote { election, opens_at, reason, .. } => {
            let next = match CannotVoteReason::named(reason) {
                Some(CannotVoteReason::NotOpenYet) if *opens_at > now() => {
                    what.push_str(&format!("; it opens at {opens_at}"));
                    "run the command again then".to_owned()
                }
                Some(CannotVoteReason::NotOpenYet) => "wait until whoever runs the election opens it".to_owned(),
                Some(CannotVoteReason::Closed) => format!("see the result once it is published: voting elections results {election}"),
                Some(CannotVoteReason::NotOnRoll) => "if you were sent a link for this election, run `voting vote LINK`; otherwise ask whoever runs it: they keep the roll".to_owned(),
                _ => format!("see what it says: voting elections show {election}"),
            };
            (Exit::Refused, next)
        }
        VoteError::IsMeeting { meeting } => advise(Exit::Usage, format!("see its votes: voting meetings show {meeting}")),
        VoteError::NotEntitled { .. } => advise(Exit::Refused, NOT_PRESENT),
        VoteError::NoQuestion { .. } => {
            advise(Exit::Refused, "if you belong to one of these groups, tell whoever runs the election")
        }
        VoteError::BoundToOtherDevice => advise(Exit::Refused, "use that device, or ask the member to cast their own ballot"),
        VoteError::InDoubt { election } => advise(Exit::Unknown, format!("settle that one first: voting vote {election}")),
        VoteError::AlreadyVoted { ballot, .. } => {
            advise(Exit::Refused, format!("nothing to do; its receipt: voting receipt show {ballot}"))
        }
        VoteError::VotedOnPaper { .. } => advise(Exit::Refused, VOTED_ON_PAPER),
        VoteError::Missing(missing) => for_missing(missing),
        VoteError::StoredReceipt { .. } => advise(Exit::Verification, INVALID_RECEIPT),
        VoteError::NoKeyYet => advise(Exit::Usage, "wait until its trustees have held their ceremony"),
        VoteError::Unsealable(_) => advise(Exit::Usage, "make a choice that the question allows"),
        VoteError::NoSeal => advise(Exit::Usage, "vote without --test-seal"),
        VoteError::BrokenSeal(_) => {
            advise(Exit::Verification, "do not vote with this program: it seals something other than what it shows")
        }
        VoteError::OtherSeal { .. } => advise(
            Exit::Verification,
            "if the link is exactly as you got it, do not vote with the device that made it, and tell whoever runs the election",
        ),
        VoteError::Pending => advise(Exit::Unknown, format!("{RUN_AGAIN}; --wait waits longer")),
        VoteError::OutcomeUnknown { .. } => advise(Exit::Unknown, RUN_AGAIN),
        VoteError::NotTaken { .. } => advise(Exit::Unreachable, RUN_AGAIN),
        VoteError::BadReceipt { evidence, .. } => advise(
            Exit::Verification,
            format!("keep {} as evidence, tell whoever runs the election, and run the command again", evidence.display()),
        ),
        _ => advise(Exit::Failure, REPORT),
    }
}

fn for_missing(missing: &MissingBallot) -> Advice {
    match (&missing.restore, missing.lacks_election) {
        (None, _) => advise(Exit::Verification, "keep the receipt as evidence, and tell whoever runs the election at once"),
        (Some(_), true) => {
            advise(Exit::Refused, "keep the receipt as evidence, and vote again once the organiser has set up the election again")
        }
        (Some(_), false) => {
            advise(Exit::Refused, "vote again with `voting vote` if voting is still open; the old receipt is kept as evidence")
        }
    }
}

fn for_trustee(error: &TrusteeError) -> Advice {
    match error {
        TrusteeError::Dealer(_) => {
            advise(Exit::Failure, "see who takes part with `voting trustee status`; give the key file that the election names")
        }
        TrusteeError::OtherShare => advise(Exit::Verification, "load another copy"),
        TrusteeError::NotSealed => advise(Exit::Usage, "name a sealed election"),
        TrusteeError::NotClosed(_) => advise(Exit::Refused, "run the command again then"),
        TrusteeError::PaperUnfinished => advise(Exit::Refused, "run the command again when they are, or add --wait"),
        TrusteeError::RollNotFinal => advise(Exit::Refused, "run the command again when it is, or add --wait"),
        TrusteeError::NotMixed => advise(Exit::Refused, "run the command again when they have, or add --wait"),
        TrusteeError::Sums(_) => {
            advise(Exit::Refused, "the totals of so few ballots would reveal too much: the election can only be cancelled")
        }
        TrusteeError::OtherResult { .. } => advise(
            Exit::Verification,
            "tell the other trustees, the organiser and the voters at once, and keep this device's state directory. Do not accept \
             the result until this is explained",
        ),
        TrusteeError::Reopened { .. } => advise(
            Exit::Verification,
            "tell the other trustees and the organiser at once: nobody should decrypt this election again",
        ),
        TrusteeError::OtherSums { .. } => advise(
            Exit::Refused,
            "talk to the other trustees and the organiser; the safe way is to cancel the election and hold it again. To decrypt \
             anyway, add --allow-second-decryption",
        ),
        _ => advise(Exit::Failure, REPORT),
    }
}

fn for_board(error: &BoardError) -> Advice {
    match error {
        BoardError::Checkpoint { .. } => {
            advise(Exit::Verification, "ask another gateway; if a new network was set up, see voting trust --help")
        }
        BoardError::Copy { .. } => {
            advise(Exit::Verification, "remove the file and copy again, from another gateway if it comes back the same")
        }
        BoardError::Changed(change) => advise(Exit::Verification, for_change(change)),
        BoardError::SecondHistory(second) => advise(Exit::Verification, for_second_history(second)),
        BoardError::NoCheckpoint(_) => advise(Exit::Usage, "make a copy first: voting board copy ELECTION DIR"),
        BoardError::NotWitnessed(_) => advise(Exit::Usage, "bring it with: voting board copy --witness KEY"),
        BoardError::BehindWitnesses { .. } => advise(Exit::Failure, "bring the copy up to date: voting board copy ELECTION DIR"),
        BoardError::OtherThanWitnessed { .. } => advise(
            Exit::Verification,
            "update the copy and try again; if it happens again, tell the witnesses and everyone involved in the election",
        ),
        BoardError::Cosign(_) => advise(Exit::Usage, "choose another --name"),
        _ => advise(Exit::Failure, REPORT),
    }
}

fn for_change(change: &BoardChange) -> String {
    let Some(restore) = change.restore else {
        return "keep both as they are: together they prove it. Tell everyone involved in the election".to_owned();
    };
    after_restore(&change.dir, restore)
}

fn for_second_history(second: &SecondHistory) -> String {
    match second.restore {
        Some(restore) => after_restore(&second.dir, restore),
        None => "keep the copy and any bundle that you have exported, and tell the trustees and everyone else involved in the \
                 election: two results would reveal the ballots in which they differ"
            .to_owned(),
    }
}

fn after_restore(dir: &Path, restore: ReportedRestore) -> String {
    let dir = dir.components().collect::<PathBuf>(); // without a final slash, which would put the new name inside it
    format!(
        "ask the organiser to confirm the restore. To continue, keep the old copy as evidence and run the command again: \
         mv '{0}' '{0}.before-restore-{1}'",
        dir.display(),
        restore.restored_at.as_millis() / 1_000
    )
}

/// Says what to do about a fate that may be somebody's wrongdoing. It continues a sentence.
pub(crate) const fn advice_on_fate(fate: BallotFate) -> &'static str {
    match fate {
        BallotFate::ReplacedElsewhere => "; if that was not you, keep your receipt and tell whoever runs the election",
        BallotFate::ReplacedByPaper => "; if you did not vote on paper, keep your receipt and tell whoever runs the election",
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use voting_client::transport::parse_url;
    use voting_core::Digest;

    use super::*;

    #[test]
    fn errors_of_the_library_keep_their_exit_codes() {
        assert_eq!(CliError::from(parse_url("ftp://a").unwrap_err()).exit, Exit::Usage);
        assert_eq!(CliError::from(TrustError::OtherChain { pinned: Digest::ZERO }).exit, Exit::Verification);
        let election = TrustError::Election { reason: "another order".to_owned() };
        assert_eq!(CliError::from(election).exit, Exit::Verification);
        let own = CliError::usage("declined", "answer y");
        assert_eq!(CliError::from(Error::Callback(Box::new(own.clone()))), own);
    }
}
