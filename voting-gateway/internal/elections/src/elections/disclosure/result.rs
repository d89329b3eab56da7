//! What a decrypted result reveals.
//!
//! The ledger has the tellers' figures apart, so neither kind of ballot hides the other. Each question is examined once with those
//! who answered it online, and once with those who answered it on paper.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use voting_api::GroupDisclosure;
use voting_core::ballot::Selection;
use voting_core::election::{Headcount, Phase};
use voting_core::state::ElectionState;
use voting_core::tally::ContestTally;
use voting_gateway_rolls::weights::{Exposure, Form};

use super::blocs::Blocs;
use super::{Memo, Threshold, groups};

/// The results that were examined, by the digest of their election's state.
static EXAMINED: LazyLock<Memo<Disclosure>> = LazyLock::new(Memo::default);

/// The ways in which a result would reveal individual votes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Disclosure {
    /// The smallest number of people who answered a contest, if it is too small.
    pub few: Option<u64>,
    /// Indices of the contests that too few answered, unless all have as few.
    pub few_in: Vec<u16>,
    /// Indices of the contests in which all ballots are alike.
    pub alike: Vec<u16>,
    /// Indices of the contests in which the weights reveal a vote.
    pub weights: Vec<u16>,
    /// Indices of the contests for which that could not be ruled out.
    pub weights_undecided: Vec<u16>,
    /// The voters whom the further sums give away.
    pub groups: Vec<GroupDisclosure>,
}

/// Whether an election or a vote is counted, and waits for its organiser or the chair.
pub fn is_held(election: &ElectionState) -> bool {
    election.phase() == Phase::Tallied && Disclosure::of(election).is_some()
}

impl Disclosure {
    /// Examines a sealed election or vote between decryption and publication. Returns `None` at other times, or if nothing is
    /// revealed. Otherwise the result is *held*: only those who run the election may see it, or anything that gives it away.
    pub fn of(election: &ElectionState) -> Option<Self> {
        if election.definition().secrecy.trustees().is_none() || !matches!(election.phase(), Phase::Closed | Phase::Tallied) {
            return None;
        }
        let tallies = &election.tally()?.0;
        Some(EXAMINED.get(election.digest(), || Self::examine(election, tallies))).filter(|found| *found != Self::default())
    }

    fn examine(election: &ElectionState, tallies: &[ContestTally]) -> Self {
        let has_figures = |at: usize| !election.has_unopened_ballots(at) || election.unopened_beside_paper(at).is_some();
        let contests = election.definition().contests.iter().enumerate();
        let forms: Vec<_> = contests.map(|(at, contest)| Form::of(contest, election.terms().bylaws(at))).collect();
        let contests = tallies.iter().zip(&forms).enumerate().filter(|(at, _)| has_figures(*at));
        let mut findings = findings(election, contests.flat_map(|(at, (tally, form))| Answers::of(election, at, form, tally)));
        let mut at_risk = Vec::new();
        // If all ballots are alike, no group's sums add anything.
        for (at, finding) in findings.iter_mut().filter(|(_, finding)| !finding.is_alike) {
            // If few voted at all, every group is small. Only those that single somebody out need naming.
            if finding.few.is_some() {
                at_risk.extend(groups::singled_out(election, *at));
                continue;
            }
            let (together, found) = groups::in_result(election, *at, &forms[*at], tallies);
            finding.exposure = finding.exposure.max(together);
            at_risk.extend(found);
        }
        let with = |wanted: &dyn Fn(&Finding) -> bool| -> Vec<u16> {
            findings.iter().filter(|(_, finding)| wanted(finding)).map(|(contest, _)| *contest as u16).collect()
        };
        let few = findings.values().filter_map(|finding| finding.few).min();
        let are_all_as_few = findings.values().all(|finding| finding.few == few);
        Self {
            few,
            few_in: with(&|finding| finding.few.is_some() && !are_all_as_few),
            alike: with(&|finding| finding.is_alike),
            weights: with(&|finding| finding.exposure == Exposure::Revealed),
            weights_undecided: with(&|finding| finding.exposure == Exposure::Undecided),
            groups: at_risk,
        }
    }
}

/// Whether a teller's figures are on the ledger of a sealed election or vote that is not counted yet. Its result may still be held.
pub fn has_unexamined_figures(election: &ElectionState) -> bool {
    let mut contests = election.paper().into_iter().flat_map(|paper| paper.contests());
    election.definition().secrecy.trustees().is_some()
        && election.phase() == Phase::Closed
        && contests.any(|contest| !contest.tellers().is_empty() || contest.agreed().is_some())
}

/// What one contest reveals, as far as that is a reason to hold it.
struct Finding {
    few: Option<u64>,
    is_alike: bool,
    exposure: Exposure,
}

/// The sums of the ballots with which a contest is examined.
struct Answers<'a> {
    contest: usize,
    form: &'a Form,
    tally: ContestTally,
    is_on_paper: bool,
}

impl<'a> Answers<'a> {
    /// Splits a contest's tally into its online part and its paper part, as far as it has them.
    fn of(election: &ElectionState, contest: usize, form: &'a Form, all: &ContestTally) -> Vec<Self> {
        let sums = |Headcount { voters, weight }, blank, options, ranked: &ContestTally| ContestTally {
            ballots: voters,
            weight,
            blank,
            options,
            rankings: ranked.rankings.clone(),
            ..ContestTally::default()
        };
        let paper = election.paper().and_then(|paper| paper.contests().get(contest));
        let Some((paper, (_, figures))) = paper.and_then(|paper| Some((paper.turnout(), paper.agreed()?))) else {
            let tally = sums(Headcount { voters: all.ballots, weight: all.weight }, all.blank, all.options.clone(), all);
            return vec![Self { contest, form, tally, is_on_paper: false }];
        };
        let mut ranked = ContestTally::new(&form.cells);
        let mut ranked_online = all.clone();
        for (ranking, weight) in &figures.rankings {
            let selection = Selection::Ranking(ranking.clone());
            // The ledger has added the same.
            let _ = ranked.add(&form.cells, &selection, *weight);
            let _ = ranked_online.remove(&form.cells, &selection, *weight);
        }
        let on_paper = if figures.votes.is_empty() { &ranked.options } else { &figures.votes };
        let online = election.turnout_of(contest);
        let paper_part = Self { contest, form, tally: sums(paper, figures.blank, on_paper.clone(), &ranked), is_on_paper: true };
        // Fewer online ballots than the minimum are never decrypted, so they are no part of the figures.
        if election.definition().secrecy.trustees().is_some_and(|trustees| online.voters < trustees.min_ballots) {
            return vec![paper_part];
        }
        let mut tally = sums(online, all.blank.saturating_sub(figures.blank), all.options.clone(), &ranked_online);
        tally.options.iter_mut().zip(on_paper).for_each(|(votes, on_paper)| *votes = votes.saturating_sub(*on_paper));
        vec![Self { contest, form, tally, is_on_paper: false }, paper_part]
    }
}

/// Examines each contest. Those with the same voters and weights share one pass over the ballots, and the bound of one search.
fn findings<'a>(election: &ElectionState, answers: impl Iterator<Item = Answers<'a>>) -> BTreeMap<usize, Finding> {
    let mut by_voters: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for answers in answers {
        by_voters.entry((election.terms().weighing(answers.contest), answers.is_on_paper)).or_default().push(answers);
    }
    let mut findings: BTreeMap<usize, Finding> = BTreeMap::new();
    for ((_, is_on_paper), same) in by_voters {
        // Tellers have seen their figures already, so nobody needs a second look at a small or unanimous count.
        let threshold = if is_on_paper { Threshold::SinglesOut } else { Threshold::of(election) };
        let (people, exposures) = weigh(election, &same);
        for (answers, exposure) in same.iter().zip(exposures) {
            let is_alike = answers.form.are_alike(&answers.tally);
            let few = Some(people).filter(|people| (1..threshold.min_people()).contains(people));
            let finding =
                findings.entry(answers.contest).or_insert(Finding { few: None, is_alike: false, exposure: Exposure::Hidden });
            finding.few = finding.few.into_iter().chain(few).min();
            finding.is_alike |= is_alike && threshold == Threshold::TellsMuch;
            // Rankings with the same first preference can still differ further down.
            if !is_alike || !answers.form.has_sums() {
                finding.exposure = finding.exposure.max(exposure);
            }
        }
    }
    findings
}

/// Returns the number of people behind contests that have the same voters, and what their weights tell about each contest.
fn weigh(election: &ElectionState, same: &[Answers<'_>]) -> (u64, Vec<Exposure>) {
    let (terms, Some(first)) = (election.terms(), same.first()) else { return (0, Vec::new()) };
    if first.tally.weight == first.tally.ballots && !terms.allow_proxy_ballots() {
        return (first.tally.ballots, vec![Exposure::Hidden; same.len()]);
    }
    let blocs = if first.is_on_paper {
        Blocs::of(election.paper_voices(), terms, first.contest)
    } else {
        Blocs::of(election.online_voices(), terms, first.contest)
    };
    let (forms, tallies): (Vec<_>, Vec<_>) = same.iter().map(|answers| (answers.form.clone(), answers.tally.clone())).unzip();
    (blocs.people(), blocs.in_result(&forms, &tallies))
}
