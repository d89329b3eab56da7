//! What it takes to explain a count, and is therefore neither signed nor stored: its working, the outlook of an open tie, and the result
//! under the latest edition.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use serde::Serialize;
use voting_count::internal::{self, Question, TieOutlook};

use super::ElectionState;
use super::counting::Counting;
use crate::count::findings::{Findings, OpenTie, Reason};
use crate::count::working::Working;
use crate::count::{Edition, Outcome, Role};
use crate::ids::Digest;

/// What has been worked out about a certified count. Each part takes a whole count, so that is done once, and only on demand.
#[derive(Debug, Default)]
pub(super) struct Review {
    workings: OnceLock<Vec<Working>>,
    other_results: OnceLock<Vec<Option<OtherResult>>>,
}

impl Review {
    pub(super) fn of(workings: Vec<Working>) -> Self {
        Self { workings: workings.into(), other_results: OnceLock::new() }
    }
}

/// What the latest edition makes of a contest whose certified result, by an earlier one, has other winners.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OtherResult {
    /// The people, options or lists that would have seats, by their original names. A motion has *For* here if it would be carried.
    /// *None of the above* is no winner.
    pub winners: Vec<OtherWinner>,
    /// Whether a person would have to decide a tie. The winners are then those who win however it ends.
    pub awaits_tie: bool,
}

/// Somebody who would have a seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OtherWinner {
    /// The name.
    pub name: String,
    /// The index among the contest's options, if it is one.
    pub option: Option<u16>,
    /// The number of seats, which is 1 except for a list.
    pub seats: u16,
}

impl ElectionState {
    /// The working of a contest's certified count. For an archived election, the first call takes as long as a count.
    #[must_use]
    pub fn working(&self, contest: usize) -> Option<&Working> {
        let seed = self.report.as_ref()?.seed;
        self.review.workings.get_or_init(|| self.count_tally(&self.tally, seed).workings).get(contest)
    }

    /// Returns what the latest edition makes of a contest, if that has other winners than its certified result. For an election of
    /// an earlier edition, the first call takes as long as a count.
    #[must_use]
    pub fn other_result(&self, contest: usize) -> Option<&OtherResult> {
        let report = self.report.as_ref()?;
        // The former report is wrong even where the editions agree. It has a quorum that nothing reaches.
        let may_be_former = report.contests.iter().any(|contest| contest.verdict.is_some_and(|verdict| verdict.quorum == u64::MAX));
        if self.edition() == Edition::LATEST || !(self.depends_on_edition() || may_be_former) {
            return None;
        }
        self.review.other_results.get_or_init(|| self.other_results(report.seed)).get(contest)?.as_ref()
    }

    fn other_results(&self, seed: Digest) -> Vec<Option<OtherResult>> {
        let latest = self.count_by(Edition::LATEST, &self.tally, seed);
        let by_name = |winners: &[OtherWinner]| -> BTreeMap<String, u16> {
            winners.iter().map(|winner| (winner.name.clone(), winner.seats)).collect()
        };
        let mut results = Vec::new();
        for (at, (certified, outcome)) in self.outcomes.iter().zip(&latest.outcomes).enumerate() {
            let findings = latest.findings.get(at).and_then(Option::as_ref);
            let winners = self.winners(at, outcome, findings);
            let differs = by_name(&winners) != by_name(&self.winners(at, certified, self.findings(at)));
            let awaits_tie = findings.is_some_and(|findings| findings.open_tie.is_some());
            results.push(differs.then_some(OtherResult { winners, awaits_tie }));
        }
        results
    }

    fn winners(&self, at: usize, outcome: &Outcome, findings: Option<&Findings>) -> Vec<OtherWinner> {
        let Some(contest) = self.rules.contests.get(at) else { return Vec::new() };
        let bylaws = self.terms.bylaws(at);
        if bylaws.has_closed_lists() {
            let seated = findings.iter().flat_map(|findings| &findings.seated);
            return seated.map(|seated| OtherWinner { name: seated.who.name.clone(), option: None, seats: 1 }).collect();
        }
        let roles = contest.roles(bylaws);
        let mut winners = Vec::new();
        for option in outcome.elected() {
            let index = usize::from(option);
            if let Some(entry) = contest.options.get(index).filter(|_| !matches!(roles[index], Role::NoneOfThese | Role::Against)) {
                winners.push(OtherWinner { name: entry.name.clone(), option: Some(option), seats: outcome.seats[index] });
            }
        }
        winners
    }

    /// Like [`ElectionState::open_tie_with`], but with the tie's figures and what each choice leads to. That takes up to 22 counts.
    #[doc(hidden)]
    #[must_use]
    pub fn tie_outlook(&self, seed: Digest) -> Option<(u16, TieOutlook)> {
        let (contest, outlook) = self.at_open_tie(seed, |question, _| question.tie_outlook())?;
        Some((contest, outlook?))
    }

    /// Counts the contest whose tie is open as if a person had picked these.
    #[doc(hidden)]
    #[must_use]
    pub fn count_after_tie(&self, seed: Digest, picked: &[u16]) -> Option<(u16, internal::Counted)> {
        self.at_open_tie(seed, |question, tie| question.count_after(tie, picked))
    }

    /// Returns a counted contest's options in the [order of its count](Question::order). That takes as long as a count.
    #[doc(hidden)]
    #[must_use]
    pub fn order_of(&self, contest: u16) -> Option<Vec<Vec<u16>>> {
        let seed = self.report.as_ref()?.seed;
        let passed_over = self.findings(contest.into()).into_iter().flat_map(|findings| &findings.passed_over);
        let in_office = passed_over.filter(|passed| matches!(passed.reason, Reason::OtherOffice { .. }));
        let out: Vec<u16> = in_office.filter_map(|passed| passed.who.option).collect();
        let around = Counting { edition: self.edition(), tally: &self.tally, seed, office_holders: &[] };
        self.ask(contest, self.tally.0.get(usize::from(contest))?, around, |question| question.order(&out))
    }

    /// Asks something of a contest as its certified count had it, unless some of its ballots stayed sealed.
    pub(crate) fn ask_certified<T>(&self, contest: u16, ask: impl FnOnce(&Question<'_>) -> T) -> Option<T> {
        let at = usize::from(contest);
        let seed = self.report.as_ref()?.seed;
        if self.has_unopened_ballots(at) {
            return None;
        }
        let mut office_holders = Vec::new();
        if at > 0 && self.terms.bylaws(at).one_office {
            office_holders = self.count_tally(&self.tally, seed).office_holders.get(..at)?.concat();
        }
        let around = Counting { edition: self.edition(), tally: &self.tally, seed, office_holders: &office_holders };
        self.ask(contest, self.tally.0.get(at)?, around, ask)
    }

    fn at_open_tie<T>(&self, seed: Digest, ask: impl FnOnce(&Question<'_>, &OpenTie) -> T) -> Option<(u16, T)> {
        let tally = self.tally().filter(|_| self.may_have_open_tie())?;
        let counted = self.counted(seed);
        let (contest, tie) = counted.open_tie()?;
        let office_holders = counted.office_holders.get(..usize::from(contest))?.concat();
        let around = Counting { edition: self.edition(), tally, seed, office_holders: &office_holders };
        Some((contest, self.ask(contest, tally.0.get(usize::from(contest))?, around, |question| ask(question, &tie))?))
    }
}
