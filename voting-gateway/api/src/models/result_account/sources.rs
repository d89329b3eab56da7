//! Gathers the facts of an account from the ledger, from a count, or from what a gateway reports. Nothing is decided here.

use voting_core::count::bylaws::{Bylaws, TieStep};
use voting_core::count::findings::{BrokenTie, Findings};
use voting_core::count::{Amount, ListTie, Outcome, Role, Roll, Step, Tie, TieBreak, TiePurpose};
use voting_core::election::{Contest, Headcount, Phase};
use voting_core::formats::sheet::final_tie;
use voting_core::state::{ElectionState, VoteState};
use voting_core::tally::{BallotTotals, ContestReport, OptionResult};

use super::corrected_name::CorrectedName;
use super::judge::{Circumstances, Count, Facts, judge};
use super::model::{ResultAccount, TieAccount, TieEnding, TieStake};
use super::people::bylaws_as_counted;
use super::rounds::transfers;
use crate::full::{ContestModel, ContestResult, Election, ElectionResult};
use crate::{CandidateResult, MixModel, PaperShare, RestoreModel, Scale, TieModel, UnopenedBallots, WithdrawalModel};

impl ResultAccount {
    /// Gives an account of each contest: of its certified result, or else of the votes so far. `scale` is that of the roll.
    ///
    /// There is none for a meeting, for a cancelled election, or while the ballots are sealed. The caller decides who may see the
    /// figures; [`Self::announced`] leaves them out.
    ///
    /// The first call can take as long as a count, if the election is archived or was counted by the earlier rules.
    #[must_use]
    pub fn of_election(election: &ElectionState, scale: Scale) -> Vec<Self> {
        let mut accounts = Self::without_review(election, scale);
        for account in &mut accounts {
            account.review(election);
        }
        accounts
    }

    /// Like [`Self::of_election`], but never counts. So it lacks the earlier counts, who was left out, and the other result.
    #[doc(hidden)]
    #[must_use]
    pub fn without_review(election: &ElectionState, scale: Scale) -> Vec<Self> {
        if election.is_meeting() || election.phase() == Phase::Cancelled {
            return Vec::new();
        }
        let certified = election.report().filter(|_| matches!(election.phase(), Phase::Tallied | Phase::Published));
        let unopened = UnopenedBallots::all(election);
        let account = |(place, rules): (usize, &Contest)| {
            let (report, outcome) = match certified {
                Some(report) => (report.contests.get(place)?.clone(), Some(election.outcomes().get(place)?)),
                None => (ContestReport::running(rules, election.tally()?.0.get(place)?), None),
            };
            let circumstances = Circumstances { scale, unopened: unopened_in(&unopened, place), ..circumstances(election, place) };
            let facts = Facts { circumstances, ..counted(rules, &report, outcome, election.roll_of(place)) };
            let bylaws = bylaws_as_counted(election, place);
            let account = judge(under(facts, &bylaws, outcome.zip(election.findings(place))));
            let edition = Some(election.edition().number());
            Some(Self { corrected_people: CorrectedName::all(election, place), edition, ..account })
        };
        election.rules().contests.iter().enumerate().filter_map(account).collect()
    }

    /// Gives an account of a count that no ledger records. Its votes are whole, and everybody on the roll could answer.
    #[must_use]
    pub fn of_count(rules: &Contest, report: &ContestReport, outcome: &Outcome, roll: Roll) -> Self {
        judge(counted(rules, report, Some(outcome), roll))
    }

    /// Works out the accounts that an older gateway omits. `rules` are the contests as they are counted.
    ///
    /// Such a result does not say who was represented, or whether the roll is larger than the entitled. It has invalid ballots only in
    /// its `mixes`. Its ties are never narrowed, or about a comparison. It has no findings, so under a contest's own rules the
    /// account lacks their conditions, explanations, no votes and people on lists.
    #[must_use]
    pub fn of_reported(rules: &[Contest], election: &Election, result: &ElectionResult, mixes: &[MixModel]) -> Vec<Self> {
        let account = |(place, (contest, rules)): (u16, (&ContestResult, &Contest))| {
            let unopened = unopened_in(&result.unopened, place.into());
            let invalid = mixes.iter().find(|mix| mix.contest == place).and_then(|mix| mix.invalid).unwrap_or(0);
            let report = report_of(contest, invalid.saturating_add(unopened.map_or(0, |unopened| unopened.weight)));
            let circumstances = Circumstances {
                contest: place,
                scale: result.units.scale(),
                entitled: None,
                audience: contest.audience.clone(),
                is_by_head: contest.by_head == Some(true),
                is_in_meeting: election.meeting.is_some(),
                is_withheld: contest.withheld == Some(true),
                represented: 0,
                struck: 0,
                against: Vec::new(),
                paper: contest.paper.clone(),
                unopened,
                withdrawals: result.withdrawals.clone(),
                restores: election.restores.clone(),
            };
            let (count, share_of) = (result.is_final.then(|| reported_count(contest, &report)), contest.share_of.map(u128::from));
            let bylaws =
                election.contests.get(usize::from(place)).map(ContestModel::bylaws).and_then(Result::ok).unwrap_or_default();
            judge(Facts {
                rules,
                bylaws: &bylaws,
                roles: rules.roles(&bylaws),
                findings: None,
                report: &report,
                roll: contest.roll.into(),
                share_of,
                count,
                circumstances,
            })
        };
        (0_u16..).zip(result.contests.iter().zip(rules)).map(account).collect()
    }
}

impl PaperShare {
    /// Describes the paper ballots of a contest, once two tellers agree on them.
    #[must_use]
    pub fn of(election: &ElectionState, contest: usize) -> Option<Self> {
        let paper = election.paper()?.contests().get(contest)?;
        let (Headcount { voters, weight }, (tellers, _)) = (paper.turnout(), paper.agreed()?);
        Some(Self { ballots: voters, weight, tellers: tellers.map(str::to_owned).into() })
    }
}

fn unopened_in(unopened: &[UnopenedBallots], contest: usize) -> Option<UnopenedBallots> {
    unopened.iter().find(|found| usize::from(found.contest) == contest).copied()
}

fn circumstances(election: &ElectionState, place: usize) -> Circumstances {
    let (terms, question) = (election.terms(), election.terms().question(place));
    let struck = election.determinations();
    Circumstances {
        contest: place as u16,
        entitled: Some(election.entitled_in(place)),
        audience: terms.audience_name(place).map(str::to_owned),
        is_by_head: question.is_by_head,
        is_in_meeting: election.vote().is_some(),
        is_withheld: election.is_withheld(place),
        represented: election.vote().and_then(VoteState::call).map_or(0, |call| call.represented.voters),
        struck: question.audience.map_or(struck.struck(), |audience| struck.struck_in(audience.into())).voters,
        against: no_votes(election, place).unwrap_or_default(),
        paper: PaperShare::of(election, place),
        withdrawals: WithdrawalModel::all(election),
        restores: election.restores().iter().map(RestoreModel::of_election).collect(),
        ..Circumstances::default()
    }
}

fn no_votes(election: &ElectionState, place: usize) -> Option<Vec<u64>> {
    let cells = &election.tally().filter(|_| election.terms().bylaws(place).ballot.is_yes_no())?.0.get(place)?.options;
    cells.get(cells.len() / 2..).map(<[u64]>::to_vec)
}

fn counted<'a>(rules: &'a Contest, report: &'a ContestReport, outcome: Option<&Outcome>, roll: Roll) -> Facts<'a> {
    let count = outcome.map(|outcome| {
        let excluded = outcome.rounds.iter().flat_map(|round| match &round.step {
            Step::Exclude { options } => options.clone(),
            _ => Vec::new(),
        });
        let by_votes = outcome
            .list_ties(rules.method)
            .into_iter()
            .filter(ListTie::decides_a_seat)
            .map(|tie| TieAccount::new(tie.round, tie.options, TieStake::Precedence, TieEnding::MoreVotes, tie.picked));
        let ties = outcome.ties.iter().filter_map(|tie| counted_tie(tie, rules, outcome)).chain(by_votes).collect();
        let at_final_tie = final_tie(&outcome.rounds).map(|round| round.votes.clone());
        Count { decision: report.decision(), rounds: outcome.rounds.len(), excluded: excluded.collect(), at_final_tie, ties }
    });
    let (bylaws, share_of) = (Bylaws::none(), report.share_of(rules, roll));
    let roles = rules.roles(bylaws);
    Facts { rules, bylaws, roles, findings: None, report, roll, share_of, count, circumstances: Circumstances::default() }
}

/// Adds a contest's own rules. The outcome cannot name their steps for ties, so the ties of the findings replace its own.
fn under<'a>(mut facts: Facts<'a>, bylaws: &'a Bylaws, found: Option<(&Outcome, &'a Findings)>) -> Facts<'a> {
    let rules = facts.rules;
    if let Some((count, (outcome, findings))) = facts.count.as_mut().zip(found) {
        // If people on lists are the options, a tie has the indexes of lists. Those after the lists stand for people on them.
        let options = if bylaws.ballot.is_for_people_on_lists() { 0 } else { rules.options.len() };
        let ties = findings.ties.iter().filter(|tie| tie.between.iter().all(|tied| usize::from(*tied) < options));
        count.ties = ties.filter_map(|tie| found_tie(tie, rules, bylaws, outcome)).collect();
    }
    Facts { bylaws, roles: rules.roles(bylaws), findings: found.map(|(_, findings)| findings), ..facts }
}

fn found_tie(tie: &BrokenTie, rules: &Contest, bylaws: &Bylaws, outcome: &Outcome) -> Option<TieAccount> {
    let stake = stake_in(tie.purpose, &tie.between, outcome)?;
    let ended_by = match tie.ended_by {
        TieStep::Lot => TieEnding::Lot,
        TieStep::DrawnOrder => TieEnding::Order,
        TieStep::EarlierStages | TieStep::FirstStages => TieEnding::EarlierRound,
        TieStep::MoreVotes if rules.method.is_list_method() => TieEnding::MoreVotes,
        TieStep::Fail => TieEnding::Nothing,
        TieStep::Person => TieEnding::Person,
        _ => TieEnding::Rule,
    };
    // An account can say that earlier rounds narrowed a tie. If other steps may have, it has only those who reached the last one.
    let mut earlier = bylaws.ties.iter().take_while(|step| **step != tie.ended_by);
    let is_by_rounds =
        rules.method.transfers_votes() && earlier.all(|step| matches!(step, TieStep::EarlierStages | TieStep::FirstStages));
    let between = if is_by_rounds { &tie.between } else { &tie.narrowed_to };
    let picked = tie.picked.iter().copied().filter(|option| between.contains(option)).collect();
    Some(TieAccount {
        narrowed_to: (2..between.len()).contains(&tie.narrowed_to.len()).then(|| tie.narrowed_to.clone()),
        decided_in: tie.decided_in,
        ..TieAccount::new(tie.round, between.clone(), stake, ended_by, picked)
    })
}

/// Returns `None` for a tie that only orders the table.
fn stake_in(purpose: TiePurpose, between: &[u16], outcome: &Outcome) -> Option<TieStake> {
    Some(match purpose {
        TiePurpose::Election if is_between_wins(between, outcome) => TieStake::Comparison,
        TiePurpose::Election => TieStake::Precedence,
        TiePurpose::Exclusion => TieStake::Exclusion,
        TiePurpose::Surplus => TieStake::Surplus,
        TiePurpose::Order => return None,
    })
}

fn counted_tie(tie: &Tie, rules: &Contest, outcome: &Outcome) -> Option<TieAccount> {
    let stake = stake_in(tie.purpose, &tie.options, outcome)?;
    let (ended_by, decided_in) = match tie.by {
        TieBreak::Lot => (TieEnding::Lot, None),
        TieBreak::Order => (TieEnding::Order, None),
        TieBreak::EarlierRound(round) => (TieEnding::EarlierRound, Some(round)),
        TieBreak::Fails => (TieEnding::Nothing, None),
    };
    let plain = TieAccount::new(tie.round, tie.options.clone(), stake, ended_by, tie.picked.clone());
    Some(TieAccount { narrowed_to: narrowed(tie, rules, outcome), decided_in, ..plain })
}

/// Ranked pairs records a tie between equally strong wins like one for a seat. But in a tie for a seat, no option beats another.
fn is_between_wins(tied: &[u16], outcome: &Outcome) -> bool {
    let Some(pairs) = outcome.pairs.as_ref().filter(|pairs| !pairs.locked.is_empty()) else { return false };
    let prefer = |one: u16, other: u16| pairs.preferences.get(usize::from(one) * outcome.seats.len() + usize::from(other));
    tied.iter().any(|one| tied.iter().any(|other| prefer(*one, *other) > prefer(*other, *one)))
}

fn narrowed(tie: &Tie, rules: &Contest, outcome: &Outcome) -> Option<Vec<u16>> {
    // Under STV, the totals of "re-open nominations" include its copies, so they are not the ones that were compared.
    let roles = rules.roles(Bylaws::none());
    if rules.seats > 1 && tie.options.iter().any(|option| roles.get(usize::from(*option)) == Some(&Role::NoneOfThese)) {
        return None;
    }
    let left = tie.after_earlier_stages(&outcome.rounds, rules.method, &rules.settings());
    (2..tie.options.len()).contains(&left.len()).then_some(left)
}

fn report_of(contest: &ContestResult, overvotes: u64) -> ContestReport {
    let line = |option: &CandidateResult| {
        Some(OptionResult {
            option: option.index()?,
            name: option.name.clone(),
            votes: option.votes,
            total: option.total.as_ref().and_then(|total| total.parse().ok()).unwrap_or(Amount::whole(option.votes)),
            seats: option.seats.max(u16::from(option.elected)),
        })
    };
    let ContestResult { ballots, weight, blank, undervotes, .. } = *contest;
    ContestReport {
        title: contest.title.clone(),
        method: contest.method.into(),
        seats: contest.seats,
        options: contest.options.iter().filter_map(line).collect(),
        counts: BallotTotals { ballots, weight, blank, undervotes, overvotes, rankings: 0 },
        decided_by_lot: contest.decided_by_lot.clone(),
        verdict: contest.verdict(),
    }
}

fn reported_count(contest: &ContestResult, report: &ContestReport) -> Count {
    let excluded = contest.rounds.iter().filter(|round| round.step == "exclude").flat_map(|round| round.options.iter().copied());
    Count {
        decision: contest.decision.map_or_else(|| report.decision(), Into::into),
        rounds: contest.rounds.len(),
        excluded: excluded.collect(),
        at_final_tie: final_tie(&transfers(&contest.rounds).unwrap_or_default()).map(|round| round.votes.clone()),
        ties: contest.ties.iter().filter_map(reported_tie).collect(),
    }
}

fn reported_tie(tie: &TieModel) -> Option<TieAccount> {
    let stake = match tie.purpose.as_str() {
        "election" => TieStake::Precedence,
        "exclusion" => TieStake::Exclusion,
        "surplus" => TieStake::Surplus,
        _ => return None,
    };
    let ended_by = match tie.by.as_str() {
        "lot" => TieEnding::Lot,
        "order" => TieEnding::Order,
        "earlier-round" => TieEnding::EarlierRound,
        "more-votes" => TieEnding::MoreVotes,
        "fails" => TieEnding::Nothing,
        "person" => TieEnding::Person,
        "rule" => TieEnding::Rule,
        _ => return None,
    };
    let plain = TieAccount::new(tie.round, tie.options.clone(), stake, ended_by, tie.picked.clone());
    Some(TieAccount { decided_in: tie.decided_in, ..plain })
}

#[cfg(test)]
mod tests {
    use voting_core::Digest;
    use voting_core::count::{QuorumOf, Roll, Thresholds};
    use voting_core::tally::ElectionTally;
    use voting_core::testing::definition;

    use super::{counted, judge};
    use crate::QuorumBase;

    #[test]
    fn a_quorum_that_counted_heads_is_not_called_one_of_weight() {
        let mut rules = definition(1, &["Ada", "Bob"]);
        rules.contests[0].thresholds = Thresholds { quorum_percent: 60, ..Thresholds::default() }.with_quorum_of(QuorumOf::Weight);
        let roll = Roll { voters: 4, weight: Some(4) };
        let (report, outcomes) = ElectionTally::new(&rules).count_for(roll, &rules, Digest([0; 32]));
        for (is_by_head, expected) in [(false, QuorumBase::Weight), (true, QuorumBase::Voters)] {
            let mut facts = counted(&rules.contests[0], &report.contests[0], Some(&outcomes[0]), roll);
            facts.circumstances.is_by_head = is_by_head;
            assert_eq!(judge(facts).quorum.map(|quorum| quorum.of), Some(expected));
        }
    }
}
