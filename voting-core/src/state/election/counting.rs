//! From an election's tally to its report: each contest under its own rules, roll and turnout.

use voting_count::internal::OfficeHolder;

use super::ElectionState;
use crate::count::findings::{Findings, OpenTie};
use crate::count::{Amount, Lot, Outcome, Verdict};
use crate::election::Contest;
use crate::ids::Digest;
use crate::tally::{ContestReport, ContestTally, ElectionReport, ElectionTally, TallyError, count_method, unopened};

/// All that a count gives.
pub(crate) struct Counted {
    pub(crate) report: ElectionReport,
    pub(super) outcomes: Vec<Outcome>,
    pub(super) findings: Vec<Option<Findings>>,
}

impl Counted {
    /// The first tie that waits for a person, with the index of its contest.
    pub(super) fn open_tie(&self) -> Option<(u16, OpenTie)> {
        (0..).zip(&self.findings).find_map(|(contest, findings)| Some((contest, findings.as_ref()?.open_tie.clone()?)))
    }
}

impl ElectionState {
    /// Counts the running tally, drawing lots from `seed`. Returns the report and each contest's rounds, or `None` if there is no tally.
    #[must_use]
    pub fn count(&self, seed: Digest) -> Option<(ElectionReport, Vec<Outcome>)> {
        let counted = self.count_tally(self.tally()?, seed);
        Some((counted.report, counted.outcomes))
    }

    /// Like [`ElectionState::count`], but returns only the report.
    ///
    /// With the hash of the closing block as `seed`, this is the report whose digest
    /// [`Act::Tally`](crate::entry::Act::Tally) must contain.
    #[must_use]
    pub fn result(&self, seed: Digest) -> Option<ElectionReport> {
        Some(self.count(seed)?.0)
    }

    /// Counts a tally of this election. Returns the former report if the election can have one, and that has the digest `certified`.
    pub(crate) fn count_as_certified(&self, tally: &ElectionTally, certified: Digest, seed: Digest) -> Counted {
        if self.terms.affect_the_count() {
            return self.count_tally(tally, seed);
        }
        let (report, outcomes) = tally.count_as_certified(certified, self.roll(), &self.rules, seed);
        Counted { report, outcomes, findings: Vec::new() }
    }

    pub(super) fn count_tally(&self, tally: &ElectionTally, seed: Digest) -> Counted {
        let report = ElectionReport { election: self.id(), seed, contests: Vec::new() };
        let (mut all, mut holders) = (Counted { report, outcomes: Vec::new(), findings: Vec::new() }, Vec::new());
        for ((own, contest), at) in tally.0.iter().zip(&self.rules.contests).zip(0u16..) {
            let count = |own: &ContestTally| self.count_contest((contest, own), tally, &holders, Lot { seed, contest: at });
            let counted = match self.unopened_beside_paper(at.into()) {
                Some(unopened) => Some(count(own)).filter(|(outcome, ..)| {
                    unopened::trials(contest, own, outcome, unopened.weight)
                        .all(|trial| unopened::decide_alike(contest, &count(&trial).0, outcome))
                }),
                None => (!self.has_unopened_ballots(at.into())).then(|| count(own)),
            };
            let (outcome, verdict, findings) = counted.unwrap_or_else(|| (no_result(contest), None, None));
            holders.extend(self.office_holders(at.into(), contest, &outcome, findings.as_ref()));
            all.report.contests.push(ContestReport::of(contest, own, &outcome, verdict));
            all.outcomes.push(outcome);
            all.findings.push(findings);
        }
        all
    }

    fn count_contest(
        &self,
        (contest, own): (&Contest, &ContestTally),
        tally: &ElectionTally,
        holders: &[OfficeHolder],
        lot: Lot,
    ) -> (Outcome, Option<Verdict>, Option<Findings>) {
        if self.terms.bylaws(lot.contest.into()).is_empty() {
            let (outcome, verdict) = count_method(contest.method).count_for(self.roll_of(lot.contest.into()), contest, own, lot);
            return (outcome, verdict, None);
        }
        let (outcome, verdict, findings) = self.count_under_bylaws((contest, own), tally, holders, lot);
        (outcome, verdict, Some(findings))
    }

    /// Returns the people who have won a contest. A motion, a list and "re-open nominations" are no people.
    fn office_holders(&self, at: usize, contest: &Contest, outcome: &Outcome, findings: Option<&Findings>) -> Vec<OfficeHolder> {
        let names: Vec<&String> = match findings {
            _ if contest.thresholds.is_motion() => Vec::new(),
            Some(findings) => findings.seated.iter().map(|seated| &seated.who.name).collect(),
            None => {
                let is_person = |option: &u16| !contest.method.is_list_method() && contest.thresholds.reopen() != Some(*option);
                outcome
                    .elected()
                    .filter(is_person)
                    .filter_map(|option| Some(&contest.options.get(usize::from(option))?.name))
                    .collect()
            }
        };
        let holder =
            |name: &String| OfficeHolder { person: self.terms.bylaws(at).person(name).to_owned(), question: contest.title.clone() };
        names.into_iter().map(holder).collect()
    }

    /// Whether the certified count has left a contest without a result.
    pub(super) fn has_no_result(&self, contest: usize) -> bool {
        let report = self.report.as_ref().and_then(|report| report.contests.get(contest));
        report.is_some_and(|report| report.verdict.is_none())
            && self.outcomes.get(contest) == self.rules.contests.get(contest).map(no_result).as_ref()
    }

    /// Completes what the trustees have decrypted with each contest's turnout, and with the paper ballots.
    pub(crate) fn complete_decrypted(&self, mut tally: ElectionTally) -> Result<ElectionTally, TallyError> {
        for (at, (counted, contest)) in tally.0.iter_mut().zip(&self.tallied.contests).enumerate() {
            let turnout = self.turnout_of(at);
            if !self.terms.sum_at(at).has_votes {
                *counted = ContestTally::new(contest);
                continue;
            }
            if self.skipped_contests().contains(&at) {
                *counted = ContestTally { overvotes: turnout.weight, ..ContestTally::new(contest) };
            }
            (counted.ballots, counted.weight) = (turnout.voters, turnout.weight);
        }
        self.with_paper(tally)
    }

    /// Adds the paper ballots on which the tellers agree to a tally of the online ones.
    pub(crate) fn with_paper(&self, mut tally: ElectionTally) -> Result<ElectionTally, TallyError> {
        self.paper.iter().try_for_each(|paper| paper.add_to(&mut tally, &self.tallied.contests))?;
        Ok(tally)
    }
}

fn no_result(contest: &Contest) -> Outcome {
    let options = contest.options.len();
    let order = (0..options as u16).filter(|option| !contest.withdrawn.contains(option)).collect();
    Outcome { totals: vec![Amount::whole(0); options], order, seats: vec![0; options], ..Outcome::default() }
}
