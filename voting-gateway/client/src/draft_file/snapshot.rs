//! An election on a gateway, as the requests that would set it up again.

use serde_json::Value;
use voting_api::full::{self, NewContest, NewElection};
use voting_api::{NewAudience, NewSealing, NewTerms, NewTrustee, SealingModel};
use voting_core::Digest;
use voting_core::election::{Phase, SERVER_TRUSTEE, SecrecyLevel};

use super::describe::describe;
use super::error::{DraftError, Fault};
use super::read::keys_of;
use super::setup::{Fields, Setup};
use crate::client::Client;
use crate::election::ShownElection;

/// The digits of a version. They tell edits apart, and guard against nobody.
const VERSION_DIGITS: usize = 12;

pub(super) struct Snapshot {
    pub(super) shown: ShownElection,
    pub(super) setup: Setup,
    /// Whether it uses the key of an earlier election. The API does not say of which.
    pub(super) has_shared_key: bool,
}

impl Snapshot {
    /// Fetches what an election's own model lacks.
    pub(super) async fn of(client: &Client, shown: ShownElection) -> Result<Self, DraftError> {
        let (election, handle) = (&shown.election, client.office().election(shown.election.id));
        if election.full.meeting.is_some() {
            return Err(Fault::Meeting { title: election.full.title.clone() }.into());
        }
        let mut request = request_of(&election.full).map_err(|error| client.malformed(error))?;
        request.members_only = Some(handle.visibility().await?.members_only);
        if election.full.managed && election.full.contests.iter().any(|contest| contest.audience.is_some()) {
            for found in handle.audiences().await? {
                if let Some(contest) = request.contests.iter_mut().flatten().nth(usize::from(found.contest)) {
                    contest.audience = Some(NewAudience { name: Some(found.name), groups: found.groups, except: found.except });
                }
            }
        }
        if election.full.managed && election.full.contests.iter().any(|contest| !contest.groups.is_empty()) {
            for found in handle.groups().await? {
                let contest = request.contests.iter_mut().flatten().nth(usize::from(found.contest));
                let mut named = contest.into_iter().flat_map(|contest| contest.groups.iter_mut().flatten());
                if let Some(group) = named.find(|group| group.name.as_ref() == Some(&found.name)) {
                    (group.groups, group.except) = (found.groups, found.except);
                }
            }
        }
        let (mut terms, mut has_shared_key) = (NewTerms::default(), false);
        if election.partner().is_some() {
            // Nobody chooses its trustees or its ceremony. Its key arrives with the announcement, and must not change the version.
            (request.partner, request.sealing, request.secrecy) = (Some(true), None, None);
        } else if let Some(definition) = election.definition.as_ref().filter(|known| known.secrecy.level() == SecrecyLevel::Guarded)
        {
            let secrecy = client.secrecy_full(election.id).await?;
            has_shared_key = secrecy.shared_key;
            // Secret rankings always have the short ceremony, so nobody has chosen it.
            terms.short_ceremony = (secrecy.short_ceremony && !has_shared_key && !definition.is_mixed()).then_some(true);
        }
        Ok(Self { shown, setup: Setup { request, terms }, has_shared_key })
    }

    pub(super) fn is_draft(&self) -> bool {
        is_draft(self.shown.election.phase)
    }

    /// Describes it for a comparison with a file. A trustee whom that file names without a key may have sent one since.
    pub(super) fn described_for(&self, file: &Setup) -> Fields {
        let named = || file.request.sealing.iter().flat_map(|sealing| &sealing.trustees);
        let mut setup = self.setup.clone();
        for trustee in setup.request.sealing.iter_mut().flat_map(|sealing| &mut sealing.trustees) {
            if named().any(|other| other.name == trustee.name && other.key.is_none()) {
                trustee.key = None;
            }
        }
        describe(&setup)
    }
}

/// Whether an election in this phase can still be changed.
pub(super) fn is_draft(phase: Phase) -> bool {
    matches!(phase, Phase::Draft | Phase::Ready)
}

/// Returns the version of a described draft. Unlike its context, this also covers who may see it, and who is in its groups.
pub(super) fn version_of(described: &Fields) -> String {
    let text = Value::Object(described.clone()).to_string();
    Digest::of_parts("voting/draft-file/v1", &[text.as_bytes()]).to_string().chars().take(VERSION_DIGITS).collect()
}

/// Takes every field that a request and a response have under the same name.
pub(super) fn request_of(election: &full::Election) -> serde_json::Result<NewElection> {
    let mut fields: Fields = serde_json::from_value(serde_json::to_value(election)?)?;
    let wanted = keys_of::<NewElection>();
    fields.retain(|key, _| wanted.contains(&key.as_str()) && key != "contests" && key != "sealing");
    let mut request: NewElection = serde_json::from_value(Value::Object(fields))?;
    request.contests = Some(election.contests.iter().map(NewContest::from).collect());
    request.sealing = election.sealing.as_ref().map(sealing_of);
    Ok(request)
}

/// Leaves out the server's key and the placeholders of invited trustees, which belong to one election alone.
pub(super) fn sealing_of(sealing: &SealingModel) -> NewSealing {
    let trustees = sealing.trustees.iter().map(|trustee| NewTrustee {
        name: trustee.name.clone(),
        key: (trustee.name != SERVER_TRUSTEE && trustee.awaited != Some(true)).then(|| trustee.key.clone()),
    });
    NewSealing { threshold: Some(sealing.threshold), min_ballots: Some(sealing.min_ballots), trustees: trustees.collect() }
}
