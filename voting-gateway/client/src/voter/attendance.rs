//! A member's own steps: arriving, leaving, and granting or revoking a proxy. The member signs each, so that nobody has to take
//! the door's word for it. All are safe to repeat.

use voting_api::full::Standing;
use voting_api::{Holder, SignedStep, StepChange};
use voting_core::crypto::PublicKey;
use voting_core::election::Phase;
use voting_core::entry::{AttendanceChange, AttendanceStep};
use voting_core::{ElectionId, Pseudonym};

use super::Voter;
use super::key::Keyring;
use crate::election::ShownElection;
use crate::error::Result;

/// How often a step is signed again because the door or the office has recorded another one in the meantime.
const STEP_RETRIES: u32 = 3;

impl Voter {
    /// Fetches this member's attendance, proxies and open ballots, in a meeting or in an election with proxies.
    pub async fn standing_full(&self) -> Result<Standing> {
        self.standing_in(self.home().await?).await
    }

    /// Records that this member has arrived. They are entitled in the votes that are called from now on.
    pub async fn check_in_full(&self) -> Result<Standing> {
        self.take_step(StepChange::Arrive, AttendanceChange::Arrive).await
    }

    /// Records that this member has left. Their proxy, if they have granted one, takes over from the next vote on.
    pub async fn check_out_full(&self) -> Result<Standing> {
        self.take_step(StepChange::Leave, AttendanceChange::Leave).await
    }

    /// Lets somebody else vote for this member. It ends any earlier proxy. A complete holder becomes this view with `into`.
    pub async fn grant_proxy_full(&self, holder: &Holder) -> Result<Standing> {
        self.take_step(StepChange::Grant, AttendanceChange::Grant { holder: self.parse_pseudonym(&holder.pseudonym)? }).await
    }

    /// Ends this member's proxy. Ballots that its holder has cast stand until the member votes in person.
    pub async fn revoke_proxy_full(&self) -> Result<Standing> {
        self.take_step(StepChange::Revoke, AttendanceChange::Revoke).await
    }

    /// Returns the id of the meeting, or of the election if there is no meeting.
    pub(super) async fn home(&self) -> Result<ElectionId> {
        match self.meeting {
            Some(meeting) => Ok(meeting),
            None => self.home_of(&self.election().await?),
        }
    }

    pub(super) fn home_of(&self, shown: &ShownElection) -> Result<ElectionId> {
        shown.election.full.meeting.as_deref().map_or(Ok(self.election), |id| self.client.parse_id(id))
    }

    pub(super) async fn standing_in(&self, home: ElectionId) -> Result<Standing> {
        self.client.get(&format!("/elections/{home}/me")).await
    }

    pub(super) fn key_in(&self, standing: &Standing) -> Result<Option<PublicKey>> {
        standing.key.as_deref().map(str::parse).transpose().map_err(|_| self.client.malformed("the member's key is none"))
    }

    async fn take_step(&self, name: StepChange, change: AttendanceChange) -> Result<Standing> {
        let shown = self.election().await?;
        let (home, chain) = (self.home_of(&shown)?, shown.election.chain);
        self.client.verifier(chain).await?;
        let holder = if let AttendanceChange::Grant { holder } = change { Some(holder.to_string()) } else { None };
        let is_over = home == self.election && matches!(shown.election.phase, Phase::Closed | Phase::Published);
        let mut retries = 0;
        loop {
            let standing = self.standing_in(home).await?;
            // No key can be certified any more, so a repetition on another device could not be signed.
            if is_over && standing.present && matches!(change, AttendanceChange::Arrive) {
                return Ok(standing);
            }
            let key = Keyring::new(self, home, self.key_in(&standing)?).certified_key().await?;
            let step = AttendanceStep::new(self.parse_pseudonym(&standing.pseudonym)?, standing.next_sequence, change);
            let (key, signature) = step.sign(chain, home, &key).signed.expect("the step has just been signed");
            let body = SignedStep {
                sequence: standing.next_sequence,
                change: name,
                holder: holder.clone(),
                key: key.to_string(),
                signature: signature.to_string(),
            };
            match self.client.post(&format!("/elections/{home}/attendance"), &body).await {
                Err(error) if error.has_code("no_change") => return self.standing_in(home).await,
                Err(error) if error.has_code("step_sequence") && retries < STEP_RETRIES => retries += 1,
                outcome => return outcome,
            }
        }
    }

    fn parse_pseudonym(&self, text: &str) -> Result<Pseudonym> {
        text.parse().map_err(|_| self.client.malformed("a pseudonym is not 64 hexadecimal digits"))
    }
}
