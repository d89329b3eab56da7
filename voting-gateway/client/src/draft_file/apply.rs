//! Makes a draft say what a file says.
//!
//! A file may change a draft only if it knows it: the draft still has the file's `version`, or the version that it had when this
//! file was last applied. The wallet remembers the latter, so that the file itself is never rewritten under its editor.

use http::Method;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use voting_api::{NewTerms, SecrecyRule};
use voting_core::election::Phase;
use voting_core::{Digest, ElectionId};

use super::changes::{Change, changes};
use super::describe::describe;
use super::error::{DraftError, Fault};
use super::setup::{DATES, Fields, Setup};
use super::snapshot::{Snapshot, is_draft, version_of};
use super::{DraftFile, corrections};
use crate::client::Client;
use crate::election::ShownElection;
use crate::error::Error;
use crate::naming::is_same_title;
use crate::system::now;

/// How far [`DraftFile::apply`] goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mode {
    /// It refuses to undo somebody else's changes, or to restart a key ceremony.
    Careful,
    /// It does those too.
    Force,
    /// It only says what `Careful` would do. Files are uploaded, but the gateway does not check the rules.
    DryRun,
}

/// What applying a file has done, or would do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Effect {
    /// There is a new draft.
    Created,
    /// The draft was changed.
    Changed,
    /// The election already was as the file says.
    Unchanged,
}

/// The outcome of [`DraftFile::apply`].
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Applied {
    /// What has happened.
    pub effect: Effect,
    /// What has changed in an existing draft.
    pub changes: Vec<Change>,
    /// The election as it is now. A dry run that would create it has none.
    pub shown: Option<ShownElection>,
}

/// What the wallet remembers of a file and its draft.
#[derive(Serialize, Deserialize)]
struct LastTime {
    /// The version that the draft had afterwards.
    version: String,
    /// The dates that it had.
    dates: [String; 2],
    /// What the file said, if all of that was carried out. Unlike the draft, it has no defaults, and `+7d` as typed.
    asked: Option<Fields>,
}

impl DraftFile {
    /// Creates a new draft, whatever the file's `id`. Any `terms` take the place of the file's.
    pub async fn create(&self, client: &Client, terms: Option<&NewTerms>) -> Result<ShownElection, DraftError> {
        let mut wanted = self.prepared(client).await?;
        if let Some(terms) = terms {
            wanted.terms = terms.clone();
        }
        let terms = Some(&wanted.terms).filter(|terms| terms.key_of.is_some() || terms.short_ceremony == Some(true));
        let office = self.watching(client).office();
        let created = office.create_full(&wanted.request, terms).await.map_err(|error| self.explain(error))?;
        // The draft exists, so nothing may fail any more.
        if let Ok(snapshot) = Snapshot::of(client, created.clone()).await {
            self.remember(client, &snapshot, Some(self.asked(&wanted)));
        }
        Ok(created)
    }

    /// Changes the draft that has the file's `id`, or else its title. If there is none, it creates one. It is safe to repeat.
    ///
    /// # Errors
    /// [`Fault::Announced`] if it is too late, and [`Fault::ChangedMeanwhile`] or [`Fault::CeremonyBegun`] unless it is forced.
    pub async fn apply(&self, client: &Client, mode: Mode) -> Result<Applied, DraftError> {
        let Some(before) = self.find(client).await? else {
            let shown = match mode {
                Mode::DryRun => self.prepared(client).await.map(|_| None)?,
                Mode::Careful | Mode::Force => Some(self.create(client, None).await?),
            };
            return Ok(Applied { effect: Effect::Created, changes: Vec::new(), shown });
        };
        let mut wanted = self.prepared(client).await?;
        corrections::undo(&mut wanted.request, &before.setup.request, &before.shown.election.full.corrections);
        let (asked, (baseline, is_known)) = (self.asked(&wanted), self.baseline(client, &before));
        if asked == baseline {
            self.remember(client, &before, Some(asked));
            return Ok(Applied { effect: Effect::Unchanged, changes: Vec::new(), shown: Some(before.shown) });
        }
        // A start that only followed from the end goes with it, unmentioned.
        let had_usual_start = baseline.get("start_date").is_some_and(|typed| typed == "now");
        let is_implied = |change: &Change| had_usual_start && change.path == ["start_date"] && change.after.is_none();
        let mut planned = changes(&baseline, &asked);
        planned.retain(|change| !is_implied(change));
        self.check_may_change(&before, &planned, is_known, mode)?;
        if mode == Mode::DryRun {
            return Ok(Applied { effect: Effect::Changed, changes: planned, shown: Some(before.shown) });
        }
        let after = self.replace(client, &before, wanted, &baseline, asked).await?;
        // The gateway has the last word on what a request means. Only a shared key is missing from its description.
        let mut found = changes(&describe(&before.setup), &describe(&after.setup));
        found.retain(|change| !is_implied(change));
        if found.is_empty() && before.shown.election.context != after.shown.election.context {
            found = planned;
        }
        let effect = if found.is_empty() { Effect::Unchanged } else { Effect::Changed };
        Ok(Applied { effect, changes: found, shown: Some(after.shown) })
    }

    /// Fetches the election that the file is about.
    async fn find(&self, client: &Client) -> Result<Option<Snapshot>, DraftError> {
        let id = match self.reading.id {
            Some(id) => Some(id),
            None => self.find_by_title(client).await?,
        };
        let Some(id) = id else { return Ok(None) };
        match client.election(id).await {
            Ok(shown) => Snapshot::of(client, shown).await.map(Some),
            Err(error) if error.has_code("unknown_election") && self.reading.id.is_some() => {
                let message = "this server has no such draft that you may see; to create one, remove `id` and `version`";
                Err(self.error_at("id", Fault::Mistake(message.to_owned())))
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Looks among the caller's own elections, and prefers a draft.
    async fn find_by_title(&self, client: &Client) -> Result<Option<ElectionId>, DraftError> {
        let title = &self.reading.setup.request.title;
        let mut listed = client.elections().await?;
        listed.retain(|one| one.full.managed && one.phase != Phase::Cancelled && is_same_title(title, &one.full.title));
        let ids: Vec<ElectionId> = listed.iter().filter(|one| is_draft(one.phase)).map(|one| one.id).collect();
        if ids.len() > 1 {
            return Err(self.error_at("title", Fault::SeveralDrafts { ids }));
        }
        Ok(ids.first().copied().or_else(|| listed.last().map(|one| one.id)))
    }

    /// Describes what the file asks for.
    fn asked(&self, wanted: &Setup) -> Fields {
        let mut asked = describe(wanted);
        asked.extend(self.reading.relative.iter().map(|(key, typed)| ((*key).to_owned(), Value::String(typed.clone()))));
        asked
    }

    /// Returns what to compare the file with, and whether the file knows the draft as it is.
    fn baseline(&self, client: &Client, draft: &Snapshot) -> (Fields, bool) {
        let request = &self.reading.setup.request;
        let mut current = draft.described_for(&self.reading.setup);
        let version = version_of(&current);
        let last: Option<LastTime> = client.wallet().applied_draft(&self.record(draft)).ok().flatten();
        let is_untouched = last.as_ref().is_some_and(|last| last.version == version);
        let is_known = is_untouched || self.reading.version.as_ref() == Some(&version);
        // Dates that count from now are renewed once they have passed.
        let has_expired = draft.is_draft() && draft.shown.election.closes_at <= now() && !self.reading.relative.is_empty();
        match last.filter(|_| !has_expired) {
            Some(LastTime { asked: Some(asked), .. }) if is_untouched => return (asked, is_known),
            // A date that nobody has moved still is what the file meant by it.
            Some(LastTime { asked: Some(asked), dates, .. }) => {
                for (key, date) in DATES.into_iter().zip(dates) {
                    if let Some(typed) = asked.get(key).filter(|_| current.get(key).and_then(Value::as_str) == Some(date.as_str()))
                    {
                        current.insert(key.to_owned(), typed.clone());
                    }
                }
            }
            _ => {}
        }
        let is_unsaid = request.secrecy.is_none() && request.sealing.is_none() && self.reading.version.is_none();
        if is_unsaid && current.get("secrecy") == Some(&serde_json::json!(SecrecyRule::Secret)) {
            current.remove("secrecy");
        }
        (current, is_known)
    }

    fn check_may_change(&self, draft: &Snapshot, planned: &[Change], is_known: bool, mode: Mode) -> Result<(), DraftError> {
        let election = &draft.shown.election;
        let (id, title, phase) = (election.id, election.full.title.clone(), election.phase);
        if !draft.is_draft() {
            let key = if self.reading.id.is_some() { "id" } else { "title" };
            return Err(self.error_at(key, Fault::Announced { id, title, phase }));
        }
        match mode {
            Mode::Force => Ok(()),
            _ if !is_known => Err(Fault::ChangedMeanwhile { id, title, changes: planned.to_vec() }.into()),
            _ if phase == Phase::Ready && election.partner().is_none() => Err(Fault::CeremonyBegun { title }.into()),
            _ => Ok(()),
        }
    }

    /// Sends the requests, and returns the draft as it is then.
    async fn replace(
        &self,
        client: &Client,
        before: &Snapshot,
        mut wanted: Setup,
        baseline: &Fields,
        asked: Fields,
    ) -> Result<Snapshot, DraftError> {
        complete(&mut wanted, &before.setup, DATES.map(|key| baseline.get(key) == asked.get(key)));
        let (watching, id) = (self.watching(client), before.shown.election.id);
        let put = watching.request(Method::PUT, format!("/elections/{id}")).json(&wanted.request);
        let put = put.header("if-match", format!("\"{}\"", before.shown.election.context));
        let replaced: ShownElection = put.fetch().await.map_err(|error| self.explain(error))?;
        let mut after = Snapshot::of(client, replaced).await?;

        let is_short = |setup: &Setup| setup.terms.short_ceremony == Some(true);
        let has_key = wanted.terms.key_of.is_some() || baseline.contains_key("key_of");
        if wanted.request.partner != Some(true) && (has_key || is_short(&wanted) != is_short(&after.setup)) {
            // If the next request fails, the draft's change must not pass for somebody else's.
            self.remember(client, &after, None);
            let election = watching.office().election(id);
            election.set_terms_full(&wanted.terms).await.map_err(|error: Error| self.explain(error))?;
            after = Snapshot::of(client, election.show().await?).await?;
        }
        self.remember(client, &after, Some(asked));
        Ok(after)
    }

    /// A failure only means that the next change has to be forced.
    fn remember(&self, client: &Client, draft: &Snapshot, asked: Option<Fields>) {
        let version = version_of(&draft.described_for(&self.reading.setup));
        let dates = [draft.setup.request.start_date.clone(), draft.setup.request.end_date.clone()];
        drop(client.wallet().store_applied_draft(&self.record(draft), &LastTime { version, dates, asked }));
    }

    /// Names the wallet's record. It depends on the file's `version`, so that an old file cannot pass for a newer one.
    fn record(&self, draft: &Snapshot) -> String {
        let origin = self.reading.version.as_deref().unwrap_or_default();
        let origin = Digest::of_parts("voting/draft-file-origin/v1", &[origin.as_bytes()]).to_string();
        format!("{}-{origin:.8}", draft.shown.election.id)
    }
}

/// Gives a request what it takes from the draft: the two dates if they `are_kept`, and the keys that trustees have sent.
fn complete(wanted: &mut Setup, draft: &Setup, are_kept: [bool; 2]) {
    let (request, earlier) = (&mut wanted.request, &draft.request);
    // Without the field, the gateway would keep its setting.
    request.members_only.get_or_insert(false);
    // Older gateways refuse these two, so they are sent only to take something away.
    request.striking = request.striking.or(earlier.striking.map(|_| false));
    let had_rules = earlier.contests.iter().flatten().any(|contest| contest.rules.is_some());
    for contest in request.contests.iter_mut().flatten().filter(|_| had_rules) {
        contest.rules.get_or_insert_default();
    }
    let dates = [(&mut request.start_date, &earlier.start_date), (&mut request.end_date, &earlier.end_date)];
    for ((date, earlier), is_kept) in dates.into_iter().zip(are_kept) {
        if is_kept && !date.is_empty() {
            date.clone_from(earlier);
        }
    }
    for trustee in request.sealing.iter_mut().flat_map(|sealing| &mut sealing.trustees).filter(|trustee| trustee.key.is_none()) {
        let mut known = earlier.sealing.iter().flat_map(|sealing| &sealing.trustees);
        trustee.key = known.find(|other| other.name == trustee.name).and_then(|other| other.key.clone());
    }
}
