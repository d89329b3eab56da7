//! Deciding what to do about a voter's ballot, given those in the wallet, and sending it.

use voting_api::{CannotVoteReason, CeremonyModel, ElectionNotes, ParsedElection};
use voting_core::Digest;
use voting_core::ballot::{Selection, SignedBallot};
use voting_core::election::{Charter, Contest, Order, Phase, RevoteRule, Terms};
use voting_core::receipt::{Receipt, VerifiedReceipt};

use super::cast::{Caster, Key, RecordedBallot};
use super::key::{KEY_NOT_CERTIFIED, KEY_REPLACED, Keyring};
use super::standing::{Seat, Standing};
use super::{Vote, Voter};
use crate::client::Client;
use crate::error::{CastError, Error, Result, TrustError, VoteError};
use crate::missing::MissingBallot;
use crate::notice::Notice;
use crate::system::now;
use crate::trust::ProofVerifier;
use crate::wallet::{Lock, Refusal, StoredBallot};

/// The refusals after which the same bytes can never count: the voter has switched devices, or a restore has lost the key's
/// certification or the election's key.
const NEEDS_NEW_BALLOT: [&str; 3] = [KEY_REPLACED, KEY_NOT_CERTIFIED, "wrong_context"];

/// One attempt to vote. It holds the lock on the voter's wallet, and the election as it was when the attempt began.
#[derive(Debug)]
pub struct Booth {
    pub(super) voter: Voter,
    pub(super) trusted: ProofVerifier,
    pub(super) election: ParsedElection,
    notes: ElectionNotes,
    pub(super) terms: Terms,
    /// The contests as they are counted.
    pub(super) contests: Vec<Contest>,
    pub(super) standing: Standing,
    pub(super) seat: Seat,
    /// The sequence number of the voter's own ballot that counts. Unlike the seat, the gateway tells it after the close too.
    pub(super) own_sequence: Option<u32>,
    pub(super) keyring: Keyring,
    _lock: Lock,
}

/// What is left to do, given the stored ballots and the wanted selections.
#[derive(Debug)]
pub enum Plan {
    /// Nothing: the wallet has a receipt.
    Recorded(Box<Vote>),
    /// A ballot that was signed earlier must be sent again.
    Resend(Box<Signed>),
    /// A new ballot must be signed.
    Sign(Box<NewBallot>),
}

/// A ballot that may be signed: no earlier one is in doubt.
#[derive(Debug)]
pub struct NewBallot {
    pub(super) booth: Booth,
    pub(super) selections: Vec<Selection>,
    pub(super) sequence: u32,
}

/// A ballot that is stored in the wallet, and so is safe to send.
#[derive(Debug)]
pub struct Signed {
    pub(super) booth: Booth,
    pub(super) ballot: SignedBallot,
    pub(super) key: Key,
    /// Whether an earlier attempt may have sent it.
    pub(super) is_earlier: bool,
    pub(super) is_earlier_seal: bool,
}

impl Voter {
    /// Begins an attempt to vote: fetches the election, checks that it belongs to the trusted network, and locks the wallet.
    pub async fn booth(&self) -> Result<Booth> {
        let shown = self.election().await?;
        if shown.election.full.quorum_rule.is_some() {
            return Err(VoteError::IsMeeting { meeting: self.election }.into());
        }
        let (home, mut election) = (self.home_of(&shown)?, shown.election);
        let own_sequence = election.full.my_sequence;
        let seat = self.seat(&mut election, home).await?;
        // The views must show what the seat has changed.
        election.model = election.full.clone().into();
        let notes = ElectionNotes::from(election.full.clone());
        let contests = election.rules().map_err(|error| self.client.malformed(error))?;
        let trusted = self.client.verifier(election.chain).await?;
        let terms = self.client.terms_of(&election).await?;
        if election.id != self.election {
            return Err(self.client.malformed("it shows another election"));
        }
        let (standing, keyring) = (self.entitlement(&terms).await?, Keyring::new(self, home, election.my_key));
        let lock = self.wallet.lock().await?;
        Ok(Booth {
            voter: self.clone(),
            trusted,
            election,
            notes,
            terms,
            contests,
            standing,
            seat,
            own_sequence,
            keyring,
            _lock: lock,
        })
    }
}

impl Client {
    /// Returns the terms that give the election its context. Those for questions and paper come from what the voter is shown, so the
    /// context confirms exactly that. Only the context tells that there is a term for the key.
    pub(super) async fn terms_of(&self, election: &ParsedElection) -> Result<Terms> {
        let mut terms = election.full.terms().map_err(|error| self.malformed(error))?;
        if election.ceremony.is_some() && check_context(election, terms.clone()).is_err() {
            let ceremony: CeremonyModel = self.get(&format!("/elections/{}/ceremony", election.id)).await?;
            terms = terms.with_key_terms_of(&ceremony.charter().map_err(|error| self.malformed(error))?.terms);
        }
        check_context(election, terms.clone())?;
        Ok(terms)
    }
}

impl Booth {
    /// The election.
    #[must_use]
    pub const fn election(&self) -> &ParsedElection {
        &self.election
    }

    /// Deprecated: use [`ParsedElection::full`] of [`Self::election`], of which this is a view.
    #[must_use]
    pub const fn notes(&self) -> &ElectionNotes {
        &self.notes
    }

    /// The seed of the lot for this voter's order of the options.
    ///
    /// It derives from the voter's secret key. So the order is the same every time, no server can influence it, and it does not
    /// identify the voter.
    pub fn order_seed(&self) -> Result<Digest> {
        if self.election.contests.iter().all(|contest| contest.order() == Order::Listed) {
            return Ok(Digest::ZERO);
        }
        let key = self.keyring.key()?;
        Ok(Digest::of_parts("voting/order-of-names/v1", &[&key.to_seed()]))
    }

    /// Decides what to do. With `None`, the plan only settles the last ballot. `wanted` is a [whole ballot](Self::complete).
    pub async fn plan(self, wanted: Option<Vec<Selection>>) -> Result<Plan> {
        let mut ballots = self.voter.wallet.ballots()?;
        let missing = self.missing_ballot(&ballots).await?;
        let Some(stored) = ballots.pop() else { return self.plan_new(wanted, 0) };
        let sequence = stored.ballot.ballot.sequence;
        if let Some(missing) = missing {
            let is_last = stored.receipt.is_some();
            if missing.restore.is_none() || (is_last && wanted.is_none()) {
                return Err(VoteError::Missing(Box::new(missing)).into());
            }
            self.voter.client.notify(Notice::BallotLost { missing: &missing, place: &self.voter.wallet.place() });
            if is_last {
                return self.plan_new(wanted, sequence);
            }
        }
        // Nobody can read a sealed ballot, not even here. So an earlier one may hold other selections than those wanted now.
        let is_earlier_seal = wanted.is_some() && self.election.full.sealing.is_some();
        if stored.refused.as_ref().is_some_and(|refusal| is_earlier_seal || NEEDS_NEW_BALLOT.contains(&refusal.code.as_str())) {
            return self.plan_new(wanted, sequence);
        }
        // The member's own ballot has overruled their proxy's, whose receipt must not pass for a vote. The gateway will say so.
        if stored.receipt.is_some() && self.voter.proxy > 0 && matches!(&self.seat, Seat::Entitled(seat) if seat.in_person) {
            return self.plan_new(wanted, sequence);
        }
        let first_counts = self.election.revote == RevoteRule::FirstCounts;
        let stands = match &wanted {
            Some(_) if is_earlier_seal => stored.in_doubt() || first_counts,
            // The voter has changed their mind on another device, and now changes it back.
            Some(_) if self.voter.proxy == 0 && stored.receipt.is_some() && self.is_replaced(&stored.ballot) => false,
            Some(wanted) => *wanted == stored.ballot.ballot.selections,
            None => true,
        };
        if stored.in_doubt() && !stands {
            return Err(VoteError::InDoubt { election: self.election.id }.into());
        }
        let StoredBallot { ballot, receipt, .. } = stored;
        if let Some(receipt) = receipt {
            let recorded = self.verify_stored(&receipt, &ballot)?;
            if stands {
                return Ok(Plan::Recorded(Box::new(Vote { ballot, receipt, recorded, is_new: false, is_earlier_seal })));
            }
            if first_counts {
                return Err(VoteError::AlreadyVoted { ballot: ballot.hash(), at: recorded.timestamp }.into());
            }
        }
        if !stands {
            return self.plan_new(wanted, sequence);
        }
        self.restore_certification(&ballot).await?;
        Ok(Plan::Resend(Box::new(Signed { key: self.key_to_send(), booth: self, ballot, is_earlier: true, is_earlier_seal })))
    }

    /// Plans a ballot whose sequence number is above `stored`, and above that of the one that counts on the gateway.
    pub(super) fn plan_new(self, wanted: Option<Vec<Selection>>, stored: u32) -> Result<Plan> {
        self.check_has_question()?;
        let selections = wanted.ok_or(VoteError::NoChoice)?;
        self.check_eligible()?;
        self.check_not_on_paper()?;
        let last = stored.max(self.election.full.my_sequence.unwrap_or(0));
        let sequence = last.saturating_add(1).max(self.election.full.least_sequence.unwrap_or(0));
        Ok(Plan::Sign(Box::new(NewBallot { booth: self, selections, sequence })))
    }

    pub(super) fn check_eligible(&self) -> Result<(), VoteError> {
        let ParsedElection { id, opens_at, full, .. } = &self.election;
        match self.seat {
            Seat::Entitled(_) if self.election.phase == Phase::Open => return Ok(()),
            Seat::NotEntitled if self.election.phase == Phase::Open => {
                return Err(VoteError::NotEntitled { election: *id, title: full.title.clone() });
            }
            _ => {}
        }
        let Some(reason) = &full.reason else { return Ok(()) };
        match CannotVoteReason::named(reason) {
            Some(CannotVoteReason::AlreadyVoted) => Ok(()),
            Some(CannotVoteReason::NotSignedIn | CannotVoteReason::NotOnRoll) if self.voter.credential.is_some() => Ok(()),
            _ => {
                Err(VoteError::CannotVote { election: *id, title: full.title.clone(), opens_at: *opens_at, reason: reason.clone() })
            }
        }
    }

    /// Tells whether a ballot can bring its key along. In a meeting or with proxies, a key is certified beforehand.
    pub(super) fn key_to_send(&self) -> Key {
        let has_none = self.voter.credential.is_none() && self.election.my_key.is_none() && self.election.full.reason.is_none();
        if has_none && self.election.full.meeting.is_none() && self.election.full.proxies.is_none() {
            Key::First
        } else {
            Key::Certified
        }
    }

    pub(super) fn verify_stored(&self, receipt: &Receipt, ballot: &SignedBallot) -> Result<VerifiedReceipt, VoteError> {
        let verified = receipt.verify(&self.trusted.epochs(), Some(ballot));
        verified.map_err(|reason| VoteError::StoredReceipt { place: self.voter.wallet.place(), reason })
    }

    /// Returns the newest recorded ballot if the gateway no longer has it.
    pub(super) async fn missing_ballot(&self, ballots: &[StoredBallot]) -> Result<Option<MissingBallot>> {
        let newest = ballots.iter().rev().find_map(|stored| Some((&stored.ballot, stored.receipt.as_ref()?)));
        let Some((signed, receipt)) = newest else { return Ok(None) };
        if (self.election.my_key, self.election.full.my_sequence) == (Some(signed.ballot.voter), Some(signed.ballot.sequence)) {
            return Ok(None);
        }
        self.verify_stored(receipt, signed)?;
        self.voter.client.check_last_recorded(&self.voter.wallet).await
    }

    /// Has the key of a stored ballot certified again if a restore has lost its certification.
    async fn restore_certification(&self, ballot: &SignedBallot) -> Result<()> {
        let is_lost =
            !self.election.full.restores.is_empty() && self.election.my_key.is_none() && self.election.full.reason.is_none();
        if !is_lost || self.voter.credential.is_some() {
            return Ok(());
        }
        let key = self.keyring.key()?;
        if key.public() == ballot.ballot.voter { self.keyring.certify(&key).await } else { Ok(()) }
    }
}

impl Signed {
    /// The ballot. `CastBallot::from` gives the request with which any other program can send it.
    #[must_use]
    pub const fn ballot(&self) -> &SignedBallot {
        &self.ballot
    }

    /// See [`Vote::is_earlier_seal`].
    #[must_use]
    pub const fn is_earlier_seal(&self) -> bool {
        self.is_earlier_seal
    }

    /// Sends the ballot until its outcome is known, and stores that outcome.
    pub async fn send(self) -> Result<Vote> {
        let voter = &self.booth.voter;
        match self.cast().await {
            Ok(RecordedBallot { receipt, recorded }) => {
                voter.wallet.record(&self.ballot, &receipt)?;
                Ok(Vote { ballot: self.ballot, receipt, recorded, is_new: true, is_earlier_seal: self.is_earlier_seal })
            }
            Err(error) => Err(self.note_failure(error)?),
        }
    }

    async fn cast(&self) -> Result<RecordedBallot, CastError> {
        let Booth { voter, trusted, keyring, .. } = &self.booth;
        let (caster, notify) = (Caster { trusted, timeout: voter.timeout }, |notice: Notice<'_>| voter.client.notify(notice));
        match caster.cast_with(&self.ballot, self.key, notify).await {
            // The gateway is too old to certify a key this way, or another device has been quicker.
            Err(CastError::Refused(problem)) if self.key == Key::First && problem.code == KEY_NOT_CERTIFIED => {
                keyring.certify(&keyring.key()?).await.map_err(|error| match error {
                    Error::Refused(problem) if problem.status < 500 && !problem.is_busy() => CastError::Refused(problem),
                    error => error.into(),
                })?;
                caster.cast(&self.ballot, notify).await
            }
            Err(CastError::Refused(problem)) if problem.code == KEY_REPLACED => {
                if !keyring.reinstate(self.ballot.ballot.voter).await {
                    return Err(CastError::Refused(problem));
                }
                caster.cast(&self.ballot, notify).await
            }
            outcome => outcome,
        }
    }

    /// Stores the refusal or the evidence, and returns the error for the caller.
    fn note_failure(&self, error: CastError) -> Result<Error> {
        let Voter { client, wallet, .. } = &self.booth.voter;
        let server = client.address().to_owned();
        Ok(match error {
            CastError::Local(error) => error,
            CastError::Pending => VoteError::Pending.into(),
            CastError::Unknown { reason, sent } if sent || self.is_earlier => VoteError::OutcomeUnknown { reason }.into(),
            CastError::Unknown { reason, .. } => VoteError::NotTaken { server, reason }.into(),
            CastError::BadReceipt { reason, bytes } => {
                VoteError::BadReceipt { server, reason, evidence: wallet.store_evidence(&self.ballot, &bytes)? }.into()
            }
            CastError::Refused(problem) => {
                wallet.refuse(&self.ballot, &Refusal { code: problem.code.clone(), detail: problem.detail.clone(), at: now() })?;
                Error::Refused(problem)
            }
        })
    }
}

/// Checks that the context that ballots name matches the election as it is shown: the same contests and options, in the same
/// order.
pub(super) fn check_context(election: &ParsedElection, terms: Terms) -> Result<(), TrustError> {
    let charter = election.definition.clone().map(|definition| Charter { definition, terms });
    if charter.is_none_or(|charter| charter.context(election.chain) == election.context) {
        return Ok(());
    }
    let reason =
        format!("the server shows an election `{}` that differs from the one that ballots would count for", election.full.title);
    Err(TrustError::Election { reason })
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn names_and_order_that_ballots_would_not_count_for_are_refused() {
        let chain = voting_core::testing::TestChain::new(4);
        let definition = definition(1, &["Ada", "Bob"]);
        let shown = |names: [usize; 2]| -> ParsedElection {
            let mut contest = definition.contests[0].clone();
            contest.options = names.iter().map(|at| definition.contests[0].options[*at].clone()).collect();
            serde_json::from_value(json!({
                "id": definition.id, "title": definition.title, "description": "", "contests": [contest], "phase": "open",
                "start_date": definition.opens_at, "end_date": definition.closes_at, "timing": definition.timing,
                "revote": definition.revote, "secrecy": definition.secrecy, "results": definition.results,
                "created_by": definition.created_by, "registrar": definition.registrar,
                "chain": chain.chain(), "context": definition.context(chain.chain()),
            }))
            .unwrap()
        };
        assert_eq!(check_context(&shown([0, 1]), Terms::default()), Ok(()));
        assert!(check_context(&shown([0, 1]), Terms::short_ceremony()).is_err());
        assert!(matches!(check_context(&shown([1, 0]), Terms::default()), Err(TrustError::Election { .. })));
    }
}
