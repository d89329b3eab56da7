//! Completes a draft's charter with the term for its key, and puts it on the ledger.
//!
//! A request names the server as a trustee with a placeholder, which gets a stored key here. Terms are added only where they were
//! asked for or cost nothing, so that an election stays in format version 1 whenever it can.

use std::time::Duration;

use tokio::time::{Instant, sleep};
use voting_api::codes::Code;
use voting_cluster::membership::{HEARTBEAT_EVERY, Member, SUSPECT_AFTER};
use voting_core::crypto::PublicKey;
use voting_core::election::{Charter, ElectionDefinition, Phase, SERVER_TRUSTEE, Secrecy, SecrecyLevel, Terms};
use voting_core::entry::{Correction, Determination, Proceeding};
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::ActCheck;
use voting_gateway_rolls::roll::Audience;

use super::custody::{is_server_alone, server_in};
use super::labels::with_needed_labels;
use super::partnered::{has_partner, is_guarded_by_people};
use super::preconditions::check_draft;
use super::service::Elections;

/// How long to wait for an authority's first heartbeat after a start or a change of the epoch.
const FIRST_HEARTBEAT_WAIT: Duration = SUSPECT_AFTER;

/// How the trustees of a draft get their key.
pub enum KeySource<'a> {
    LongCeremony,
    ShortCeremony,
    /// They are the trustees of this election, and use its key again.
    Election(&'a ElectionState),
}

/// The names of the authorities that may be unable to read a format.
#[derive(Default)]
pub(super) struct Lagging {
    pub(super) older: Vec<String>,
    pub(super) unheard: Vec<String>,
}

impl Elections {
    /// Puts a new draft on the ledger. If a simultaneous request with the same idempotency key does so first, that draft stays.
    ///
    /// `audiences` describes those that the charter names. The charter's term for the key is ignored.
    pub async fn create(&self, charter: Charter, audiences: &[Audience]) -> Result<(), Problem> {
        self.rolls.draft_audiences(charter.definition.id, audiences, None).await?;
        let is_meeting = charter.terms.quorum().is_some();
        self.create_with_ceremony(charter, is_meeting).await
    }

    /// Like [`Self::create`], for a draft whose audiences are stored. Secret rankings always have the short ceremony.
    pub(super) async fn create_with_ceremony(&self, charter: Charter, is_short: bool) -> Result<(), Problem> {
        let is_short = is_short || charter.definition.is_mixed();
        self.define_new(self.with_ceremony(charter, is_short, None).await?).await
    }

    /// Like [`Self::create`], for a charter with the trustees of an earlier election. If people guarded it, they use its key again.
    /// Otherwise the server and its partner make a new one, as they do for every election.
    pub(super) async fn create_like(
        &self,
        mut charter: Charter,
        audiences: &[Audience],
        earlier: &ElectionState,
    ) -> Result<(), Problem> {
        let id = charter.definition.id;
        self.inherit_partner(&mut charter.definition).await?;
        self.rolls.draft_audiences(id, audiences, None).await?;
        if is_guarded_by_people(earlier.definition()) {
            return self.define_new(self.with_kept_key_of(charter, earlier)?).await;
        }
        if let Secrecy::Sealed(trustees) = &mut charter.definition.secrecy {
            let server = trustees.trustees.iter_mut().filter(|trustee| trustee.name == SERVER_TRUSTEE);
            server.for_each(|trustee| trustee.key = self.invitations(id).placeholder(SERVER_TRUSTEE));
        }
        self.create_with_ceremony(charter, earlier.terms().has_short_ceremony()).await
    }

    async fn define_new(&self, charter: Charter) -> Result<(), Problem> {
        let id = charter.definition.id;
        self.rolls.keyring().create(id).await?;
        let is_new = |before: Option<&ElectionState>| before.map_or(Ok(()), |_| Err(Code::ChangedMeanwhile.into()));
        match self.define(charter, &is_new).await {
            Err(_) if self.ledgers.chains().election(id).is_some() => Ok(()),
            outcome => outcome,
        }
    }

    /// Replaces a draft, if it still has the `expected` context. The term for its key stays while it fits.
    pub async fn replace_draft(
        &self,
        before: &ElectionState,
        new: Charter,
        audiences: &[Audience],
        expected: Option<Digest>,
    ) -> Result<(), Problem> {
        let mut kept = Charter { definition: new.definition.clone(), terms: new.terms.clone().with_key_terms_of(before.terms()) };
        if let Some((_, key)) = server_in(before.definition()) {
            self.replace_placeholder(&mut kept.definition, key);
        }
        let charter = if kept.terms.key_record().is_some() && check_draft(&kept).is_ok() && has_same_names(before, &kept.definition)
        {
            kept
        } else {
            let is_short = new.definition.is_mixed() || before.terms().has_short_ceremony();
            self.with_ceremony(new, is_short, Some(before)).await?
        };
        // A request that the ledger will refuse must leave the audiences alone.
        if matches!(before.phase(), Phase::Draft | Phase::Ready) {
            check_context(expected, Some(before))?;
            check_draft(&charter)?;
            self.rolls.draft_audiences(before.id(), audiences, Some(before)).await?;
        }
        self.define(charter, &|draft| check_context(expected, draft)).await?;
        self.rolls.try_assign_audiences(before.id()).await;
        Ok(())
    }

    /// Sets the term for a draft's key, if nobody has changed the draft since `draft`.
    pub async fn set_terms(&self, draft: &ElectionState, source: KeySource<'_>) -> Result<(), Problem> {
        let charter = match source {
            KeySource::LongCeremony => self.with_ceremony(draft.charter(), false, Some(draft)).await?,
            KeySource::ShortCeremony if draft.definition().secrecy == Secrecy::Open => {
                return Err(Problem::invalid_field("short_ceremony", "an open election has no key ceremony"));
            }
            KeySource::ShortCeremony => self.with_ceremony(draft.charter(), true, Some(draft)).await?,
            KeySource::Election(earlier) => self.with_kept_key_of(draft.charter(), earlier)?,
        };
        if draft.phase() == Phase::Draft && charter == draft.charter() {
            return Ok(());
        }
        self.define(charter, &|now| check_context(Some(draft.context()), now)).await
    }

    /// Puts a charter on the ledger if `check` accepts the election's state, and the authorities can read it.
    pub async fn define(&self, charter: Charter, check: &ActCheck<'_>) -> Result<(), Problem> {
        let charter = with_needed_labels(charter);
        self.prepare(&charter).await?;
        self.ledgers.act_if(charter.definition.id, charter.into_act(), check).await
    }

    /// Checks a charter that is about to go on the ledger, and keeps the files that it names.
    pub async fn prepare(&self, charter: &Charter) -> Result<(), Problem> {
        check_draft(charter)?;
        self.files.keep_for(charter).await?;
        self.check_format(charter.definition.id, charter.format()).await
    }

    /// Whether a new charter can still name this file.
    pub async fn has_file(&self, hash: Digest) -> Result<bool, Problem> {
        self.files.has(hash).await
    }

    /// Returns the charter of an election that makes its own key, if it is sealed.
    async fn with_ceremony(
        &self,
        Charter { mut definition, terms }: Charter,
        is_short: bool,
        before: Option<&ElectionState>,
    ) -> Result<Charter, Problem> {
        self.assign_partner(&mut definition, before).await?;
        self.assign_server_key(&mut definition, before).await?;
        let is_short = match definition.secrecy {
            Secrecy::Open => false,
            // Nobody sees this ceremony, so it is no reason for a newer format.
            Secrecy::Sealed(_) if is_server_alone(&definition) => definition.is_mixed() || terms.quorum().is_some(),
            Secrecy::Sealed(_) => is_short || has_partner(&definition),
        };
        let key_terms = if is_short { Terms::short_ceremony() } else { Terms::default() };
        Ok(Charter { definition, terms: terms.with_key_terms_of(&key_terms) })
    }

    /// Gives the server a key that belongs to this election alone. Refuses names that would mislead about who holds a key.
    async fn assign_server_key(&self, definition: &mut ElectionDefinition, before: Option<&ElectionState>) -> Result<(), Problem> {
        let placeholder = self.invitations(definition.id).placeholder(SERVER_TRUSTEE);
        let Secrecy::Sealed(trustees) = &mut definition.secrecy else { return Ok(()) };
        let earlier = before.and_then(|before| server_in(before.definition())).map(|(_, key)| key);
        let is_shared = before.is_some_and(|before| before.terms().key_record().is_some());
        for (at, trustee) in trustees.trustees.iter_mut().enumerate() {
            if trustee.name != SERVER_TRUSTEE {
                if self.custody.key(&trustee.key).await?.is_some() {
                    let problem = Problem::worded(Code::InvalidDefinition, "refusal-key-is-servers", &[("name", SERVER_TRUSTEE)]);
                    return Err(problem.about(&format!("sealing.trustees[{at}].key")));
                }
            } else if trustee.key == placeholder || Some(trustee.key) == earlier {
                trustee.key = match earlier {
                    Some(key) if !is_shared && self.custody.key(&key).await?.is_some() => key,
                    _ => self.custody.new_key().await?,
                };
            } else {
                let problem = Problem::worded(Code::InvalidDefinition, "refusal-name-is-servers", &[("name", SERVER_TRUSTEE)]);
                return Err(problem.about(&format!("sealing.trustees[{at}].key")));
            }
        }
        Ok(())
    }

    /// Like [`with_key_of`], unless the trustees have been asked to delete that key.
    fn with_kept_key_of(&self, charter: Charter, earlier: &ElectionState) -> Result<Charter, Problem> {
        if self.rolls.keyring().is_erased(earlier.id()) {
            return Err(key_not_shared("refusal-key-of-erased", earlier));
        }
        with_key_of(charter, earlier)
    }

    fn replace_placeholder(&self, definition: &mut ElectionDefinition, key: PublicKey) {
        let placeholder = self.invitations(definition.id).placeholder(SERVER_TRUSTEE);
        if let Secrecy::Sealed(trustees) = &mut definition.secrecy {
            trustees.trustees.iter_mut().filter(|trustee| trustee.key == placeholder).for_each(|trustee| trustee.key = key);
        }
    }

    /// Checks that every authority of an election's chain understands `format`. One that does not would stop at the first entry in it.
    pub(super) async fn check_format(&self, id: ElectionId, format: u8) -> Result<(), Problem> {
        if format == 1 {
            return Ok(());
        }
        check_authorities(&self.lagging_authorities(id, format).await, format)
    }

    /// Waits a little for any first heartbeat that is missing.
    pub(super) async fn lagging_authorities(&self, id: ElectionId, format: u8) -> Lagging {
        let chain = self.ledgers.chains().of(id);
        // An authority that is away must then understand the format anyway, in order to catch up.
        let is_in_use = chain.replica.state().elections().any(|election| election.format() >= format);
        let until = Instant::now() + FIRST_HEARTBEAT_WAIT;
        let is_unheard = || chain.network.members().iter().any(|member| member.heartbeat.is_none());
        while !is_in_use && is_unheard() && Instant::now() < until {
            sleep(HEARTBEAT_EVERY / 5).await;
        }
        lagging_among(&chain.network.members(), format, is_in_use)
    }
}

fn key_not_shared(id: &str, earlier: &ElectionState) -> Problem {
    Problem::worded(Code::InvalidDefinition, id, &[("title", &earlier.definition().title)]).about("key_of")
}

/// Returns a charter with the trustees and the key of an earlier election.
fn with_key_of(Charter { definition, terms }: Charter, earlier: &ElectionState) -> Result<Charter, Problem> {
    let refused = |id: &str| Err(key_not_shared(id, earlier));
    let secrecy = earlier.definition().secrecy.clone();
    match earlier.sealed().map(|sealed| sealed.ceremony()).filter(|ceremony| ceremony.outcome().is_some()) {
        _ if earlier.id() == definition.id => refused("refusal-key-of-itself"),
        _ if has_partner(earlier.definition()) => refused("refusal-key-of-partnered"),
        _ if has_partner(&definition) => refused("refusal-key-for-partnered"),
        _ if secrecy.level() != SecrecyLevel::Guarded => refused("refusal-key-of-unguarded"),
        // Its key may have been the reason.
        _ if earlier.phase() == Phase::Cancelled => refused("refusal-key-of-cancelled"),
        None => refused("refusal-key-of-unfinished"),
        Some(ceremony) => Ok(Charter {
            definition: ElectionDefinition { secrecy, ..definition },
            terms: terms.with_key_terms_of(&Terms::shared_key(ceremony.record().clone())),
        }),
    }
}

/// Whether the trustees are still named as before. Renaming could pass the server's share of a key off as a person's.
fn has_same_names(before: &ElectionState, definition: &ElectionDefinition) -> bool {
    let both = before.definition().secrecy.trustees().zip(definition.secrecy.trustees());
    both.is_some_and(|(before, now)| before.trustees == now.trustees)
}

fn lagging_among(members: &[Member], format: u8, trusts_unheard: bool) -> Lagging {
    let mut lagging = Lagging::default();
    for member in members {
        match &member.heartbeat {
            Some(heartbeat) if heartbeat.format() < format => lagging.older.push(member.name.clone()),
            None if !trusts_unheard => lagging.unheard.push(member.name.clone()),
            _ => {}
        }
    }
    lagging
}

fn check_authorities(lagging: &Lagging, format: u8) -> Result<(), Problem> {
    if lagging.older.is_empty() && lagging.unheard.is_empty() {
        return Ok(());
    }
    const { assert!(voting_core::election::NEWEST_FORMAT == 9, "name the new format's features, and call `check_format` for them") };
    let features = match format {
        2 => "refusal-needed-for-rankings",
        3 => "refusal-needed-for-meetings",
        Proceeding::FORMAT => "refusal-needed-for-proceedings",
        Correction::FORMAT_VERSION => "refusal-needed-for-corrections",
        4 => "refusal-needed-for-translations",
        Determination::EDITIONS_FORMAT_VERSION => "refusal-needed-for-lists",
        _ => "refusal-needed-for-own-rules",
    };
    let id =
        if format == Determination::EDITIONS_FORMAT_VERSION { "refusal-outdated-replace" } else { "refusal-outdated-do-without" };
    Err(Problem::worded_by(Code::AuthoritiesOutdated, id, |words| {
        let older = lagging.older.iter().map(|name| words.say("refusal-authority-older", &[("name", name)]));
        let unheard = lagging.unheard.iter().map(|name| words.say("refusal-authority-unheard", &[("name", name)]));
        let reasons: Vec<_> = older.chain(unheard).collect();
        [("features", words.text(features)), ("format", format.to_string()), ("reasons", reasons.join(", "))]
    }))
}

/// Checks that a draft still has the expected context.
fn check_context(expected: Option<Digest>, draft: Option<&ElectionState>) -> Result<(), Problem> {
    match (expected, draft) {
        (Some(expected), Some(draft)) if draft.context() != expected => Err(Problem::draft_changed(draft.context())),
        _ => Ok(()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_cluster::clock::ClockSummary;
    use voting_cluster::membership::{Health, Heartbeat, Load};
    use voting_core::ids::{AuthorityIndex, BlockHash, ChainId, Height, View};
    use voting_core::time::Timestamp;

    use super::*;

    /// An authority whose last heartbeat had this sequence number.
    fn member(name: &str, sequence: Option<u64>) -> Member {
        let heartbeat = sequence.map(|sequence| Heartbeat {
            chain: ChainId([0; 32]),
            epoch: 0,
            authority: AuthorityIndex(0),
            started: Timestamp::MAX,
            sequence,
            at: Timestamp::MAX,
            view: View(0),
            leader: AuthorityIndex(0),
            height: Height(0),
            head: BlockHash::GENESIS,
            clock: ClockSummary::default(),
            load: Load::default(),
        });
        Member { name: name.to_owned(), health: Health::Alive, heartbeat, heard: None, clock_offset_ms: None }
    }

    #[test]
    fn a_newer_format_waits_for_every_authority() {
        let (new, old, away) =
            (member("north", Some(Heartbeat::FIRST_SEQUENCE + 7)), member("south", Some(7)), member("west", None));
        let refusal = |members: &[Member], is_in_use| {
            check_authorities(&lagging_among(members, 2, is_in_use), 2).err().map(|it| format!("{it:?}"))
        };
        assert_eq!(refusal(std::slice::from_ref(&new), false), None);
        let all = refusal(&[new.clone(), old.clone(), away.clone()], false).unwrap();
        assert!(all.contains("south runs an older version, west is not responding") && !all.contains("north"), "{all}");
        assert_eq!(refusal(&[new.clone(), away], true), None);
        assert!(refusal(&[new, old], true).unwrap().contains("authorities_outdated"));
    }

    #[test]
    fn a_released_authority_cannot_read_editions() {
        let released = member("south", Some((7 << 40) + 5));
        let members = [member("north", Some(Heartbeat::FIRST_SEQUENCE)), released];
        assert!(lagging_among(&members, Determination::FORMAT_VERSION, false).older.is_empty());
        assert_eq!(lagging_among(&members, Determination::EDITIONS_FORMAT_VERSION, true).older, ["south"]);
    }
}
