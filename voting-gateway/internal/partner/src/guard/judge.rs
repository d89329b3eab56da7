//! Examines a complete history: whether it continues the partner's, keeps to the roll, and may be signed.

use std::sync::Arc;
use std::time::Duration;

use tracing::warn;
use voting_api::{GuardAlarmKind, GuardWait, PartnerName, PartnerStatement};
use voting_core::board::BoardTree;
use voting_core::codec::Canonical as _;
use voting_core::election::{Phase, Timing, Trustees};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::alarms::Alarm;
use super::follow::Following;
use super::fork::{self, Mark, Rival};
use super::history::Replayed;
use super::history::{self, Seen};
use super::record::{Guarded, HISTORY_PREFIX, HomeRecord, RollRecord, Statement};
use super::roll::{self, Declared, Verdict, Voters};
use super::sums::{self, Forecast};

/// Two clocks may differ by this much. A close that is less early only waits for the deadline.
const CLOCK_TOLERANCE: Duration = Duration::from_mins(5);

impl Following {
    /// Brings the record up to date with the history, and works out the steps that are due.
    pub(super) async fn judge(&mut self, home: &HomeRecord, record: Guarded) -> Result<Guarded, Problem> {
        let Some(replayed) = self.history.as_ref().and_then(history::History::complete).map(Arc::new) else { return Ok(record) };
        let now = self.guard.clock.now();
        let is_rival = record.branch.as_ref().is_some_and(|own| own.number != replayed.branch.number);
        let loss = if is_rival { self.loss_in(&replayed, &record, now) } else { None };
        let record = match loss {
            Some(alarm) if !record.alarms.is_accepted(&alarm) => return self.conclude(&record, &replayed, &[alarm], None).await,
            loss => self.stand_by(&replayed, is_rival, loss.is_some()).await?,
        };
        let record = self.take_roll(home, record, &replayed).await?;
        self.note_warning(&record, &replayed.election).await?;

        let size = replayed.election.roll_size() + record.roll.spare;
        let claims =
            self.seen().map(|seen| &seen.claims).filter(|_| record.roll.pinned_at.is_some() && record.roll.stored.is_some());
        let verdict = claims.map_or(Verdict::Incomplete, |claims| self.voters.judge(claims, size));
        let mut found = Self::objections_to(home, &record, &replayed, self.guard.own_restore().await?, now);
        if let Verdict::Broken(kind) = verdict {
            found.push(Alarm::new(kind, b"", now));
        }
        let mut barred = Vec::new();
        for count in replayed.all() {
            let Some(alarm) = sums::alarm_about(count, &replayed, home, now) else { continue };
            if !record.alarms.is_accepted(&alarm) {
                barred.push(count.id());
            }
            found.push(alarm);
        }
        let mut alarms = record.alarms.clone();
        alarms.update(&found);
        let mut waits_for = None;
        if alarms.stopping().is_none() {
            if verdict == Verdict::Kept {
                self.sign(home, &record, &replayed).await?;
            }
            waits_for = self.attend(&record, &replayed, verdict == Verdict::Kept, &barred, &mut found).await?;
        } else {
            self.outbox.clear();
        }
        let record = self.conclude(&record, &replayed, &found, waits_for).await?;
        self.guard.wake_notices(self.id);
        Ok(record)
    }

    fn seen(&self) -> Option<&Seen> {
        self.history.as_ref().map(|history| &history.seen)
    }

    fn loss_in(&self, rival: &Replayed, record: &Guarded, now: Timestamp) -> Option<Alarm> {
        let restored_at = rival.all().flat_map(|one| one.restores()).map(|restore| restore.position.height).max();
        let marks = self.seen().map_or(&[][..], |seen| &seen.marks);
        fork::compare(&self.own_marks, &Rival { marks, height: rival.last.height, restored_at }, &record.decrypted, now)
    }

    /// Makes a history the one that this server stands by.
    async fn stand_by(&mut self, replayed: &Arc<Replayed>, was_rival: bool, has_losses: bool) -> Result<Guarded, Problem> {
        let (now, election, pinned) = (self.guard.clock.now(), &replayed.election, self.voters.0.len() as u64);
        let advance = |record: &mut Guarded| {
            if has_losses {
                record.lost = record.branch.clone();
                if election.was_announced() {
                    record.roll.spare = record.roll.spare.max(pinned.saturating_sub(election.roll_size()));
                } else {
                    record.roll = RollRecord { stored: record.roll.stored, ..RollRecord::default() };
                }
                record.statements.retain(|id, statement| replayed.all().any(|one| one.id() == *id && one.digest() == statement.of));
            }
            if record.branch.as_ref() != Some(&replayed.branch) {
                (record.branch, record.grown_at, record.is_settled) = (Some(replayed.branch.clone()), now, false);
            }
            record.title.clone_from(&election.definition().title);
            record.phase = election.phase();
            record.struck = election.determinations().struck().voters;
            record.roll_size = election.roll_size();
            record.has_had_votes |= !replayed.deeds.is_empty() || replayed.all().any(|one| one.closed_height().is_some());
            record.is_announced |= election.was_announced();
        };
        let record = self.guard.storage.change(self.id, advance).await?;
        if let Some(followed) = self.guard.followed.lock().get_mut(&self.id) {
            followed.replayed = Some(Arc::clone(replayed));
        }
        if was_rival {
            self.own_marks = Vec::new();
            self.guard.storage.delete_data_except(self.id, HISTORY_PREFIX, &record.history_names()).await?;
        }
        Ok(record)
    }

    /// Pins the first roll that home offers after the announcement, and takes the late voters from the next ones.
    async fn take_roll(&mut self, home: &HomeRecord, record: Guarded, replayed: &Replayed) -> Result<Guarded, Problem> {
        let (storage, election, mut taken) = (self.guard.storage.clone(), &replayed.election, record.roll.clone());
        if record.erased_at.is_some() {
            taken.version = self.offered.take().map(|(version, _)| version).or(taken.version);
        }
        let voters = self.offered.as_ref().and_then(|(_, offered)| match taken.pinned_at {
            // The act that makes room for new voters may be in the next block. The offer is kept for then.
            Some(_) => self.voters.extended(&offered.voters, election.roll_size() + taken.spare),
            None => Some(Voters(offered.voters.clone()))
                .filter(|voters| election.was_announced() && voters.fit(&Declared::of(election))),
        });
        if let Some(voters) = voters
            && let Some((version, offered)) = self.offered.take()
        {
            if taken.pinned_at.is_none() {
                taken.pinned_at = Some(self.guard.clock.now());
                taken.is_late = replayed.all().any(|one| one.ballots() > 0);
            }
            if taken.stored.is_none() || voters != self.voters {
                taken.stored = Some(voters.store(&storage, self.id).await?);
            }
            if let Some(mut contacts) = offered.contacts.filter(|_| home.scrutineer.is_some()) {
                contacts.retain(|contact| voters.0.contains_key(&contact.pseudonym));
                self.guard.take_contacts(self.id, contacts).await?;
            }
            (self.voters, taken.version) = (voters, Some(version));
        }
        // Home may have held back the ballots that it had by then.
        let first_ballot = self.seen().and_then(|seen| seen.marks.iter().find_map(Mark::time_of_ballots));
        taken.is_late |=
            first_ballot.zip(taken.pinned_at).is_some_and(|(cast, pinned)| cast.saturating_add(CLOCK_TOLERANCE) < pinned);
        if taken == record.roll {
            return Ok(record);
        }
        let after = storage.change(self.id, |record| record.roll.clone_from(&taken)).await?;
        if let Some(stored) = taken.stored.filter(|_| taken.stored != record.roll.stored) {
            storage.delete_data_except(self.id, roll::NAME_PREFIX, &[roll::name_of(stored)]).await?;
        }
        Ok(after)
    }

    /// Puts into the record what the election's sums may show, for this server's page.
    async fn note_warning(&mut self, record: &Guarded, election: &ElectionState) -> Result<(), Problem> {
        let Some(roll) = record.roll.stored.filter(|_| Forecast::applies_to(election)) else { return Ok(()) };
        let forecast = Forecast::of(self.forecast.take(), roll, &self.voters, election).await?;
        let warning = forecast.warning(election);
        self.forecast = Some(forecast);
        if warning == record.warning {
            return Ok(());
        }
        self.guard.storage.change(self.id, |record| record.warning.clone_from(&warning)).await.map(drop)
    }

    /// Returns the alarms that follow from the state and this server's own circumstances.
    fn objections_to(
        home: &HomeRecord,
        record: &Guarded,
        replayed: &Replayed,
        own_restore: Option<Timestamp>,
        now: Timestamp,
    ) -> Vec<Alarm> {
        let (election, mut found) = (&replayed.election, Vec::new());
        // Home has had this server's part, and need not have recorded it in order to read the result.
        let is_dropped = |one: &&Arc<ElectionState>| one.phase() == Phase::Cancelled;
        for one in replayed.all().filter(is_dropped).filter(|one| record.decrypted.contains_key(&one.id())) {
            found.push(Alarm::new(GuardAlarmKind::CountDropped, &one.id().0, now).in_vote(one.meeting_id().map(|_| one.id())));
        }
        if election.phase() == Phase::Draft || election.phase() == Phase::Cancelled {
            return found;
        }
        let needs_key = !replayed.is_over() && (election.is_meeting() || election.tally().is_none());
        if record.key.is_none() {
            found.extend(needs_key.then(|| Alarm::new(GuardAlarmKind::KeyMissing, b"", now).passing(true)));
        } else if !has_agreed_terms(election, &home.own(), record) {
            found.push(Alarm::new(GuardAlarmKind::OtherTerms, b"", now).passing(!election.was_announced()));
        }
        let is_fixed = election.definition().timing == Timing::Fixed;
        if is_fixed && election.closed_height().is_some() && now.saturating_add(CLOCK_TOLERANCE) < election.closes_at() {
            found.push(Alarm::new(GuardAlarmKind::ClosedEarly, b"", now));
        }
        if let Some(restored) = own_restore.filter(|restored| Some(*restored) > record.known_restore)
            && record.sealed_key.is_some()
            && needs_key
        {
            found.push(Alarm::new(GuardAlarmKind::PartnerRestored, &restored.as_millis().to_le_bytes(), now));
        }
        found
    }

    /// Signs a statement about each election or vote whose state has changed.
    async fn sign(&self, home: &HomeRecord, record: &Guarded, replayed: &Replayed) -> Result<(), Problem> {
        let Some((key, seen)) = self.guard.key_of(record).zip(self.seen()) else { return Ok(()) };
        let is_new = |one: &&Arc<ElectionState>| record.statements.get(&one.id()).is_none_or(|last| last.of != one.digest());
        let (empty, mut signed) = (BoardTree::new(), Vec::new());
        for one in replayed.all().filter(|one| one.was_announced()).filter(is_new) {
            let board = seen.boards.get(&one.id()).unwrap_or(&empty);
            let statement = PartnerStatement::of(home.genesis.digest(), &replayed.last, one, board);
            let note = statement.sign(&home.own(), self.guard.clock.now(), &key).map_err(Problem::internal)?;
            signed.push((one.id(), Statement { of: one.digest(), note }));
        }
        self.guard.storage.change(self.id, |record| record.statements.extend(signed.iter().cloned())).await.map(drop)
    }

    /// Stores what the examination has found. The key is destroyed as soon as nothing is left to decrypt.
    async fn conclude(
        &self,
        before: &Guarded,
        replayed: &Replayed,
        found: &[Alarm],
        waits_for: Option<GuardWait>,
    ) -> Result<Guarded, Problem> {
        let now = self.guard.clock.now();
        let conclude = |record: &mut Guarded| {
            record.alarms.update(found);
            record.waits_for = waits_for;
            record.is_over = replayed.is_over();
            record.is_settled &= record.is_over;
            if record.is_over {
                record.destroy_key(now);
            }
        };
        let after = self.guard.storage.change(self.id, conclude).await?;
        if let Some(alarm) = after.alarms.stopping().filter(|alarm| before.alarms.stopping() != Some(alarm)) {
            warn!(election = %self.id, kind = ?alarm.kind, detail = alarm.detail, "this server has stopped guarding an election");
        }
        Ok(after)
    }
}

/// Whether an election names this server and its key as one of two trustees, and makes a key of its own.
fn has_agreed_terms(election: &ElectionState, own: &PartnerName, record: &Guarded) -> bool {
    let definition = election.definition();
    PartnerName::of(definition).is_some_and(|(name, key)| name == *own && Some(key) == record.key)
        && definition.secrecy.trustees().is_some_and(|trustees| trustees.min_ballots >= Trustees::DEFAULT_MIN_BALLOTS)
        && election.terms().key_record().is_none()
        && election.meeting_id().is_none()
}
