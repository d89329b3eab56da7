//! Finds the rounds that belong together: an election's contest, its run-off, and that one's run-off.
//!
//! A run-off's id follows from the earlier election and the contest, so the ledger's state and the server's secret have the answer.

use std::sync::{Arc, LazyLock};

use voting_api::{PostWithoutVote, QuestionOutcome};
use voting_core::election::Phase;
use voting_core::entry::Wording;
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::{ElectionState, LedgerState, Record};
use voting_gateway_ledger::keyring::ids::{despite_restores, marked};
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::visibility::is_listed;
use voting_gateway_rolls::roll::Lineage;

use super::mended::Mended;
use super::offer::Since;
use super::spellings::Spellings;
use crate::elections::disclosure::Memo;
use crate::elections::outcome::{Ballot, Candidate, History, Offices, Settled, exclude_each_other, unvoted};

/// What each election is the run-off of. An id leads only forwards, so finding that takes a pass over the chain. It never changes.
static EARLIER: LazyLock<Memo<Option<(ElectionId, u16)>>> = LazyLock::new(Memo::default);

/// An election, and the index of a contest in it.
pub(super) type Round = (Arc<ElectionState>, u16);

/// The run-offs of all elections.
#[derive(Clone, Copy)]
pub struct RunOffs<'a> {
    pub(super) ledgers: &'a Ledgers,
    pub(super) lineage: &'a Lineage,
    pub(super) secret: &'a [u8; 32],
}

impl<'a> RunOffs<'a> {
    pub const fn new(ledgers: &'a Ledgers, lineage: &'a Lineage, secret: &'a [u8; 32]) -> Self {
        Self { ledgers, lineage, secret }
    }

    /// Returns what stands on each question of an election outside a meeting, after its earlier and later rounds.
    pub fn outcomes(&self, election: &ElectionState) -> Vec<QuestionOutcome> {
        let state = self.ledgers.chains().of(election.id()).replica.state();
        let setting = |round: &ElectionState| self.ledgers.privacy().final_setting(round);
        // Whoever may see this election might not be allowed to see such a round.
        let is_hidden =
            |(round, _): &Round| round.id() != election.id() && self.may_be_members_only(round) && setting(election) != Some(true);
        let mut outcomes = Vec::new();
        for contest in (0..=u16::MAX).take(election.definition().contests.len()) {
            let mut rounds = self.up_to(election.id(), contest);
            if let Some(hidden) = rounds.iter().rposition(is_hidden) {
                rounds.drain(..=hidden);
            }
            rounds.extend(self.after(election, contest).into_iter().take_while(|round| !is_hidden(round)));
            if let Some(mut settled) = settle(&state, &rounds) {
                settled.outcome.contest = contest;
                outcomes.push(settled.outcome);
            }
        }
        outcomes
    }

    /// Whether only members, or those who run it, may be allowed to see a round's result.
    pub(in crate::elections) fn may_be_members_only(&self, round: &ElectionState) -> bool {
        let state = self.ledgers.chains().of(round.id()).replica.state();
        // The record outlasts a draft that was made public again, so it counts only while the setting is unknown.
        let setting = self.ledgers.privacy().final_setting(round);
        setting.unwrap_or_else(|| state.find_record(round.id(), &Record::MembersOnly).is_some())
    }

    /// Returns the posts that left an election's ballot when its nominations closed.
    pub fn posts_without_vote(&self, election: &ElectionState) -> Vec<PostWithoutVote> {
        if self.follows_nominations(election) { unvoted::posts_without_vote(election) } else { Vec::new() }
    }

    /// Whether an election is the first round after nominations. A run-off only has the same description.
    pub fn follows_nominations(&self, election: &ElectionState) -> bool {
        let had_nominations = |version: &ElectionState| version.terms().nominations().is_some();
        // A replacement loses that term once its options change.
        let is_nominated =
            had_nominations(election) || self.lineage.predecessors(election.id()).iter().any(|it| had_nominations(it));
        is_nominated && self.earlier_round(election).is_none()
    }

    /// Returns what bears on the run-off of a contest outside a meeting.
    pub(super) fn since(&self, election: &ElectionState, contest: u16) -> Since {
        let mut since = Since { offices: self.offices_against(election.id(), contest), ..Since::default() };
        if has_open_seats(election, contest) {
            since.withdrawn = self.mended(election, contest).withdrawn;
        }
        since
    }

    /// Returns what was put right in a contest's cancelled run-offs. The one that is under way must go on matching its offer.
    pub(in crate::elections) fn mended(&self, election: &ElectionState, contest: u16) -> Mended {
        Mended::of(election, contest, &self.cancelled(election.id(), contest))
    }

    /// Returns a text of a contest as its run-off has it.
    pub fn wording(&self, election: &ElectionState, contest: u16, place: Wording) -> Option<String> {
        self.mended(election, contest).wording(place).or_else(|| election.wording(&place)).map(str::to_owned)
    }

    /// Returns the last of a contest's run-offs that was announced and then cancelled. It has the newest roll and proxies.
    pub(in crate::elections) fn last_cancelled(&self, election: ElectionId, contest: u16) -> Option<Arc<ElectionState>> {
        self.cancelled(election, contest).into_iter().rfind(|run_off| run_off.was_announced())
    }

    /// Returns the cancelled run-offs of a contest, each with those that replaced it.
    fn cancelled(&self, election: ElectionId, contest: u16) -> Vec<Arc<ElectionState>> {
        let mut all = Vec::new();
        for attempt in (0..=u16::MAX).map_while(|attempt| self.ledgers.chains().election(self.id(election, contest, attempt))) {
            let successors = self.lineage.successors(&attempt);
            if successors.last().unwrap_or(&attempt).phase() == Phase::Cancelled {
                all.push(attempt);
                all.extend(successors);
            }
        }
        all
    }

    /// Returns the offices that cannot be held together with that of a contest, as they stand after all their rounds.
    pub(crate) fn offices_against(&self, election: ElectionId, contest: u16) -> Offices {
        let mut offices = Offices::default();
        let Some((first, question)) = self.up_to(election, contest).into_iter().next() else { return offices };
        let state = self.ledgers.chains().of(election).replica.state();
        for other in (0..=u16::MAX).take(first.definition().contests.len()) {
            if exclude_each_other(first.terms(), question, other) {
                let mut rounds = vec![(Arc::clone(&first), other)];
                rounds.extend(self.after(&first, other));
                if let Some(mut office) = settle(&state, &rounds) {
                    let spellings = self.spellings(&first, [question, other]);
                    spellings.add_aliases(&mut office.holders);
                    spellings.add_aliases(&mut office.hopefuls);
                    offices.add(office);
                }
                self.add_by_elections(&mut offices, first.id(), other);
            }
        }
        offices
    }

    /// Collects the names that were corrected in any round on two questions, even in one that was cancelled or replaced.
    fn spellings(&self, first: &ElectionState, questions: [u16; 2]) -> Spellings {
        let mut spellings = Spellings::default();
        for question in questions {
            spellings.add(first, question);
            let mut run_offs = self.cancelled(first.id(), question);
            for (run_off, _) in self.after(first, question) {
                run_offs.extend(self.lineage.predecessors(run_off.id()));
                run_offs.extend(self.cancelled(run_off.id(), 0));
                run_offs.push(run_off);
            }
            for run_off in run_offs {
                spellings.add(&run_off, 0);
            }
        }
        spellings
    }

    /// Returns a candidate of a run-off who did not stand in the round before, under any name that a correction has given them.
    pub(super) fn newcomer_in(&self, run_off: &ElectionState, earlier: &ElectionState, contest: u16) -> Option<Candidate> {
        let mut spellings = Spellings::default();
        for attempt in self.cancelled(earlier.id(), contest).iter().chain(&self.lineage.predecessors(run_off.id())) {
            spellings.add(attempt, 0);
        }
        let mut known = Candidate::all_in(earlier, contest);
        spellings.add_aliases(&mut known);
        Candidate::all_in(run_off, 0).into_iter().find(|candidate| !known.iter().any(|other| other.is(candidate)))
    }

    /// Returns what stood on a question once a contest had been counted.
    pub(super) fn settled_by(&self, election: ElectionId, contest: u16) -> Option<Settled> {
        settle(&self.ledgers.chains().of(election).replica.state(), &self.up_to(election, contest))
    }

    /// Whether the last round of a question has a run-off that is still a draft.
    pub fn has_draft(&self, first: &ElectionState, contest: u16) -> bool {
        let run_off = match self.after(first, contest).pop() {
            Some((last, at)) => self.of(last.id(), at),
            None => self.of(first.id(), contest),
        };
        run_off.is_some_and(|run_off| !run_off.was_announced())
    }

    /// Returns what stands on a question of a first round, after all its run-offs.
    pub fn settled(&self, first: &Arc<ElectionState>, contest: u16) -> Option<Settled> {
        let mut rounds = vec![(Arc::clone(first), contest)];
        rounds.extend(self.after(first, contest));
        settle(&self.ledgers.chains().of(first.id()).replica.state(), &rounds)
    }

    /// Returns the election that first asked a run-off's question. Any other election is its own first round.
    pub fn first_round(&self, election: Arc<ElectionState>) -> Arc<ElectionState> {
        self.up_to(election.id(), 0).into_iter().next().map_or(election, |(first, _)| first)
    }

    /// Returns the rounds from the first to this one.
    pub(super) fn up_to(&self, election: ElectionId, contest: u16) -> Vec<Round> {
        let own = self.ledgers.chains().election(election).map(|election| (election, contest));
        // A run-off's question is its first, whatever was added to the draft.
        let before = |(later, contest): &Round| if *contest == 0 { self.earlier_round(later) } else { None };
        let mut rounds: Vec<Round> = std::iter::successors(own, before).collect();
        rounds.reverse();
        rounds
    }

    /// Returns the announced rounds that follow a contest.
    pub(super) fn after(&self, election: &ElectionState, contest: u16) -> Vec<Round> {
        let next = |earlier: &ElectionState, contest: u16| {
            let run_off = if has_open_seats(earlier, contest) { self.of(earlier.id(), contest) } else { None };
            run_off.filter(|run_off| run_off.was_announced()).map(|run_off| (run_off, 0))
        };
        std::iter::successors(next(election, contest), |(earlier, _): &Round| next(earlier, 0)).collect()
    }

    /// Returns the election and the contest whose run-off this is, or replaces.
    pub(in crate::elections) fn earlier_round(&self, later: &ElectionState) -> Option<Round> {
        if !is_listed(later) {
            return None;
        }
        let original = self.lineage.original(later.id());
        let state = self.ledgers.chains().of(original).replica.state();
        let key = Digest::of_parts("earlier round", &[self.secret, &original.0]);
        let (earlier, contest) = EARLIER.get(key, || self.search(&state, original))?;
        Some((Arc::clone(state.election(earlier)?), contest))
    }

    fn search(&self, state: &LedgerState, run_off: ElectionId) -> Option<(ElectionId, u16)> {
        for earlier in state.elections().filter(|earlier| is_listed(earlier)) {
            let contests = (0..=u16::MAX).take(earlier.definition().contests.len());
            for contest in contests.filter(|contest| has_open_seats(earlier, *contest)) {
                let attempts = (0..=u16::MAX).map(|attempt| self.id(earlier.id(), contest, attempt));
                if attempts.take_while(|id| state.election(*id).is_some()).any(|id| id == run_off) {
                    return Some((earlier.id(), contest));
                }
            }
        }
        None
    }

    /// Returns the run-off that has been set up for a contest, unless it was deleted or cancelled.
    pub(super) fn of(&self, earlier: ElectionId, contest: u16) -> Option<Arc<ElectionState>> {
        self.ledgers.chains().election(self.current_id(earlier, contest)?)
    }

    /// Whether a contest has an announced run-off that is neither this one, nor replaced by it.
    pub(super) fn has_rival(&self, run_off: &ElectionState, earlier: ElectionId, contest: u16) -> bool {
        let is_replaced = |id: ElectionId| self.lineage.predecessors(run_off.id()).iter().any(|replaced| replaced.id() == id);
        self.of(earlier, contest)
            .is_some_and(|other| other.was_announced() && other.id() != run_off.id() && !is_replaced(other.id()))
    }

    pub(super) fn current_id(&self, earlier: ElectionId, contest: u16) -> Option<ElectionId> {
        let is_usable = |id: &ElectionId| self.ledgers.chains().election(*id).is_none_or(|found| found.phase() != Phase::Cancelled);
        // A run-off that was replaced goes on under another id.
        let newest = |id: ElectionId| {
            let successor = self.ledgers.chains().election(id).and_then(|found| self.lineage.successors(&found).pop());
            successor.map_or(id, |successor| successor.id())
        };
        (0..=u16::MAX).map(|attempt| newest(self.id(earlier, contest, attempt))).find(is_usable)
    }

    /// The secret keeps others from finding the id in advance.
    fn id(&self, earlier: ElectionId, contest: u16, attempt: u16) -> ElectionId {
        let Digest(hash) =
            Digest::of_parts("voting/run-off/v1", &[self.secret, &earlier.0, &attempt.to_be_bytes(), &contest.to_be_bytes()]);
        let chain = PartitionId::of_election(earlier);
        let seed = std::array::from_fn(|at| hash[at]);
        // A run-off from before elections had their own secrets keeps its id.
        let older = ElectionId::on_chain(chain, seed);
        if self.ledgers.chains().election(older).is_some() {
            return older;
        }
        despite_restores(self.secret, self.ledgers, marked(self.secret, chain, seed))
    }
}

/// Whether a published count has left seats of a contest unfilled. No other contest can have a run-off.
fn has_open_seats(election: &ElectionState, contest: u16) -> bool {
    let report = election.report().and_then(|report| report.contests.get(usize::from(contest)));
    election.phase() == Phase::Published
        && report.is_some_and(|report| report.options.iter().map(|line| line.seats).sum::<u16>() < report.seats)
}

/// Folds rounds of which each is the run-off of the one before.
fn settle(state: &LedgerState, rounds: &[Round]) -> Option<Settled> {
    let (first, question) = rounds.first()?;
    let mut ballots = Vec::new();
    for (at, (vote, contest)) in rounds.iter().enumerate() {
        ballots.push(Ballot { vote, contest: *contest, follows: at.checked_sub(1), is_run_off: at > 0 });
    }
    let title = first.wording(&Wording::Question { question: *question })?;
    Some(Settled::of(&History { state, title, question: Some((first, *question)), ballots, decisions: Vec::new() }))
}
