//! The rules for elections and meetings whose key this server shares with [its partner](crate::partner).
//!
//! The partner is the second of two trustees, under a name that nobody else may have. A draft has a placeholder for its key until
//! it is [announced](super::partnered_publication).

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::{ElectionPartner, PairingState, PartnerName};
use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, Phase, Secrecy, SecrecyLevel, Trustee, Trustees};
use voting_core::sealed::SealedContest;
use voting_core::state::{Duty, ElectionState};
use voting_gateway_base::problem::Problem;

use super::few_people::{check_enough_people, check_marks_leave_enough_people, question_with_too_few_people};
use super::service::Elections;
use crate::partner::{MAX_HISTORY_BYTES, PARTNER, PairingRecord, Stop, refusal};

/// A ballot's signature, the certification of its key, and a block of its own.
const BYTES_AROUND_BALLOT: u64 = 1_500;
/// The proofs of two mixes, apart from the ciphertexts.
const MIX_BYTES_PER_ROW: u64 = 320;

impl Elections {
    /// Returns the partner that would guard a new election.
    pub async fn active_partner(&self) -> Result<PartnerName, Problem> {
        if let Some(active) = self.partners.active().await? {
            return Ok(active.trustee());
        }
        let pending = self.partners.pairings().await?.into_iter().find_map(|pairing| {
            let who = match pairing.state() {
                PairingState::Unconfirmed => "an administrator of this server",
                PairingState::AwaitsOther => "their administrator",
                _ => return None,
            };
            Some(format!("the pairing with {} is not complete: {who} must still confirm the six words", pairing.name))
        });
        let unpaired = "this server has no partner: an administrator must pair it with another organisation's server first";
        Err(Problem::new(Code::NoPartner, pending.unwrap_or_else(|| unpaired.to_owned())))
    }

    /// Returns the active pairing, if it is with this partner. No other takes its place unless an organiser has seen that.
    pub(super) async fn pairing_with(&self, partner: &PartnerName) -> Result<PairingRecord, Problem> {
        let (name, url) = (&partner.name, &partner.url);
        let advice = match self.partners.active().await? {
            Some(active) if active.trustee() == *partner => return Ok(active),
            Some(active) => format!("edit the draft, and choose its present partner, {}", active.name),
            None => "ask an administrator to pair the two, or edit the draft and choose another level of secrecy".to_owned(),
        };
        Err(Problem::new(Code::NoPartner, format!("this server has no active pairing with {name} ({url}): {advice}")))
    }

    /// Returns the partner of a new election that takes after `earlier`, if that had one. It need not be the same.
    pub async fn next_partner(&self, earlier: &ElectionDefinition) -> Result<Option<PartnerName>, Problem> {
        let Some((former, _)) = PartnerName::of(earlier) else { return Ok(None) };
        let Some(active) = self.partners.active().await? else {
            let detail = format!(
                "{} held half the key last time, and this server no longer has a partner: ask an administrator to pair it again, or \
                 start from a new draft with another level of secrecy",
                former.name
            );
            return Err(Problem::new(Code::NoPartner, detail));
        };
        Ok(Some(active.trustee()))
    }

    /// Names the present partner in a definition that was copied from one with a partner.
    pub async fn inherit_partner(&self, definition: &mut ElectionDefinition) -> Result<(), Problem> {
        if let Some(partner) = self.next_partner(definition).await? {
            self.await_partner(definition, &partner);
        }
        Ok(())
    }

    /// Checks the partner that a draft names, and drops any key that came with the name. Refuses the name for anybody else.
    pub(super) async fn assign_partner(
        &self,
        definition: &mut ElectionDefinition,
        before: Option<&ElectionState>,
    ) -> Result<(), Problem> {
        let Some(trustees) = definition.secrecy.trustees() else { return Ok(()) };
        let Some((partner, _)) = PartnerName::of(definition) else { return check_names(trustees) };
        if trustees.min_ballots < Trustees::DEFAULT_MIN_BALLOTS {
            let least = Trustees::DEFAULT_MIN_BALLOTS.to_string();
            let problem = Problem::worded(Code::InvalidDefinition, "refusal-partner-min-ballots", &[("least", &least)]);
            return Err(problem.about("sealing.min_ballots"));
        }
        // A draft can still be edited after its pairing has ended.
        if before.and_then(|before| PartnerName::of(before.definition())).is_none_or(|(earlier, _)| earlier != partner) {
            self.pairing_with(&partner).await?;
        }
        self.await_partner(definition, &partner);
        Ok(())
    }

    /// Makes `partner` the second trustee, with a placeholder for its key.
    pub(super) fn await_partner(&self, definition: &mut ElectionDefinition, partner: &PartnerName) {
        let placeholder = self.invitations(definition.id).placeholder(&partner.to_string());
        set_partner(definition, partner, placeholder);
    }

    /// Refuses to take ballots that the partner is known to be unable to count.
    pub(super) async fn check_partner_has_key(&self, root: &ElectionState) -> Result<(), Problem> {
        let Some((partner, _)) = PartnerName::of(root.definition()) else { return Ok(()) };
        let Some((guarding, pairing)) = self.partners.guard_of(root).await? else { return Ok(()) };
        let reason = if pairing.is_none_or(|pairing| pairing.ended_at.is_some()) {
            "the pairing has ended"
        } else if guarding.standing.key_destroyed_at.is_some() {
            "it has destroyed its half of the key"
        } else {
            return Ok(());
        };
        Err(refusal(&partner.name, &format!("{reason}, so no secret ballot could be counted")))
    }

    /// Returns the name of the partner that follows an election or a meeting, or is going to, if it cannot read this format.
    pub(super) async fn partner_below(&self, root: &ElectionState, format: u8) -> Result<Option<String>, Problem> {
        let Some((partner, _)) = PartnerName::of(root.definition()) else { return Ok(None) };
        let guard = self.partners.guard_of(root).await?;
        let mut pairing = guard.and_then(|(_, pairing)| pairing).filter(|pairing| pairing.ended_at.is_none());
        if pairing.is_none() && !root.was_announced() {
            pairing = self.partners.active().await?.filter(|active| active.trustee() == partner);
        }
        Ok(pairing.filter(|pairing| !pairing.reads(format)).map(|_| partner.name))
    }

    /// Whether the partner of an election or a vote lets its administrator accept a count of too few people.
    pub async fn partner_can_accept(&self, election: &ElectionState) -> Result<bool, Problem> {
        let id = election.meeting_id().unwrap_or_else(|| election.id());
        let root = self.ledgers.chains().election(id).ok_or_else(|| Problem::no_election(id))?;
        let pairing = self.partners.guard_of(&root).await?.and_then(|(_, pairing)| pairing);
        Ok(pairing.is_some_and(|pairing| pairing.tests_sums))
    }

    /// Whether a closed vote has too few people for a partner at which nobody can accept that.
    pub async fn is_refused_for_good(&self, vote: &ElectionState) -> Result<bool, Problem> {
        Ok(has_partner(vote.definition()) && too_few_voters(vote) && !self.partner_can_accept(vote).await?)
    }

    /// Refuses to close by hand if the partner would never count the ballots.
    pub(super) async fn check_partner_can_count(&self, election: &ElectionState) -> Result<(), Problem> {
        let Err(refusal) = check_enough_people(election) else { return Ok(()) };
        if self.partner_can_accept(election).await? { Ok(()) } else { Err(refusal) }
    }

    /// Refuses to settle paper marks if the partner would never count the online ballots that are left.
    pub async fn check_partner_can_count_rest(&self, election: &ElectionState) -> Result<(), Problem> {
        let Err(refusal) = check_marks_leave_enough_people(election) else { return Ok(()) };
        if self.partner_can_accept(election).await? { Ok(()) } else { Err(refusal) }
    }

    /// Describes the partner of an election, of a meeting, or of a vote's meeting.
    pub async fn partner_of(&self, election: &Arc<ElectionState>) -> Result<Option<ElectionPartner>, Problem> {
        self.partners.of_election(election).await
    }

    /// Whether an election has a partner that is in touch, and is not known to hold back its part of a count.
    pub(super) async fn expects_partner(&self, election: &Arc<ElectionState>) -> Result<bool, Problem> {
        let found = self.partner_of(election).await?;
        Ok(found.is_some_and(|it| it.partner.is_present && !it.standing.is_stopped && it.standing.waits_for.is_none()))
    }

    /// Whether the partner has reported an alarm that holds up the count of an election or a vote.
    pub(super) async fn is_stopped_by_alarm(&self, election: &Arc<ElectionState>) -> Result<bool, Problem> {
        let Some(found) = self.partner_of(election).await? else { return Ok(false) };
        Ok(Stop::of(&found.standing, &election.id().to_string()).is_some())
    }

    /// Returns the name of an election's partner, unless it has confirmed its erasure or never heard of the election.
    pub async fn partner_with_data(&self, root: &ElectionState) -> Result<Option<String>, Problem> {
        let has_data = self.partners.guard_of(root).await?.is_some_and(|(guarding, _)| guarding.standing.erased_at.is_none());
        Ok(PartnerName::of(root.definition()).filter(|_| has_data).map(|(partner, _)| partner.name))
    }
}

pub fn has_partner(definition: &ElectionDefinition) -> bool {
    PartnerName::of(definition).is_some()
}

/// Whether no result can be had without people who hold keys.
pub fn is_guarded_by_people(definition: &ElectionDefinition) -> bool {
    definition.secrecy.level() == SecrecyLevel::Guarded && !has_partner(definition)
}

/// Whether the ballots are sealed, and are decrypted without any person's help.
pub fn is_decrypted_by_servers(definition: &ElectionDefinition) -> bool {
    definition.secrecy.level() == SecrecyLevel::Secret || has_partner(definition)
}

/// Whether a count can go on only with the partner's part.
pub fn awaits_partner(election: &ElectionState) -> bool {
    election.phase() == Phase::Closed
        && has_partner(election.definition())
        && (matches!(election.duties().as_slice(), [(PARTNER, _)]) || partner_decrypts_first(election))
}

/// Whether the partner's part of the decryption must come before home's, which is otherwise first.
///
/// With home's part, the partner's operator could read the votes of [too few voters](too_few_voters) without accepting anything in
/// public. So home waits. It cannot wait for every sum that [fails the test](super::exposing_sums), because a partner of release
/// 0.1.3 would wait for home.
pub fn partner_decrypts_first(election: &ElectionState) -> bool {
    has_partner(election.definition()) && election.duties().contains(&(PARTNER, Duty::Decrypt)) && too_few_voters(election)
}

/// Whether a count is due that would show how fewer than three people have answered a question. A holder of proxies is one person.
///
/// A server of release 0.1.3 never does its part then.
pub fn too_few_voters(election: &ElectionState) -> bool {
    let has_too_few = |contest: usize| is_answered_by_too_few(election, contest) && !election.has_unopened_ballots(contest);
    election.phase() == Phase::Closed && !election.duties().is_empty() && (0..election.definition().contests.len()).any(has_too_few)
}

/// Whether an open election has a partner, and too few ballots or [too few voters](too_few_voters) if it closed now.
/// After the close, whether settling its paper marks would leave too few.
pub fn lacks_voters(election: &ElectionState) -> bool {
    let definition = election.definition();
    let Some(trustees) = definition.secrecy.trustees().filter(|_| has_partner(definition)) else { return false };
    if election.paper().is_some_and(|paper| !paper.is_settled()) && check_marks_leave_enough_people(election).is_err() {
        return true;
    }
    election.phase() == Phase::Open && (election.voted() < trustees.min_ballots || question_with_too_few_people(election).is_some())
}

/// Whether one or two people have answered a question online.
fn is_answered_by_too_few(election: &ElectionState, contest: usize) -> bool {
    let mut people = BTreeSet::new();
    let mut voices = election.online_voices().filter(|voice| election.terms().may_answer(contest, voice.entitlement));
    let has_enough = voices.any(|voice| people.insert(voice.person) && people.len() as u64 >= Trustees::DEFAULT_MIN_BALLOTS);
    !has_enough && !people.is_empty()
}

/// Refuses an election whose history might outgrow what a partner keeps. Half of that is left for replaced ballots and late voters.
pub(super) fn check_size(election: &ElectionState, voters: u64, partner: &PartnerName) -> Result<(), Problem> {
    let most = MAX_HISTORY_BYTES / 2 / bytes_per_voter(&election.charter().sealed_contests()?);
    if voters <= most || election.is_meeting() {
        return Ok(());
    }
    Err(refusal(
        &partner.name,
        &format!("with a ballot this long, it has room for {most} voters; put fewer questions on one ballot"),
    ))
}

/// Estimates what one voter adds to a history.
fn bytes_per_voter(contests: &[SealedContest]) -> u64 {
    let sealed = |contest: &SealedContest| {
        // A proof has one branch for each value that it allows.
        let values = (0..contest.ciphertexts()).map(|option| u64::from(contest.max_value(option)) + 1).sum::<u64>();
        let branches = values + contest.limit().map_or(0, |limit| limit.count() as u64);
        let bytes = 68 * contest.ciphertexts() as u64 + 128 * branches;
        if contest.is_mixed() { 3 * bytes + MIX_BYTES_PER_ROW } else { bytes }
    };
    BYTES_AROUND_BALLOT + contests.iter().map(sealed).sum::<u64>()
}

/// Replaces the partner in a definition that has one.
pub(super) fn set_partner(definition: &mut ElectionDefinition, partner: &PartnerName, key: PublicKey) {
    if let Secrecy::Sealed(trustees) = &mut definition.secrecy
        && let [_, second] = trustees.trustees.as_mut_slice()
    {
        *second = Trustee { name: partner.to_string(), key };
    }
}

fn check_names(trustees: &Trustees) -> Result<(), Problem> {
    let Some(at) = trustees.trustees.iter().position(|trustee| looks_like_partner(&trustee.name)) else { return Ok(()) };
    Err(Problem::worded(Code::InvalidDefinition, "refusal-partner-name", &[]).about(&format!("sealing.trustees[{at}].name")))
}

/// Whether a reader would take this for a partner's name.
fn looks_like_partner(name: &str) -> bool {
    let plain = name.split_whitespace().collect::<String>().to_lowercase();
    plain.starts_with("partner:") && plain.contains("://")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_largest_roll_fits_with_a_usual_ballot_but_not_with_the_longest() {
        let fits = |contests: &[SealedContest]| 50_000 * bytes_per_voter(contests) <= MAX_HISTORY_BYTES / 2;
        let contest = SealedContest::marks(10, 1, 3, true).unwrap();
        assert!(fits(&vec![contest.clone(); 2]));
        assert!(!fits(&vec![contest; 20]));
    }

    #[test]
    fn a_partners_name_is_reserved_in_any_spelling() {
        for name in ["Partner: Club (https://club.example)", " PARTNER : Club [HTTPS://club.example]"] {
            assert!(looks_like_partner(name), "{name}");
        }
        for name in ["Partner: Ada Lee", "Partner: Ada (Leeds)", "Ada (https://ada.example)"] {
            assert!(!looks_like_partner(name), "{name}");
        }
    }
}
