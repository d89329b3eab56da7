//! The one place that interprets a contest's rules and figures.

mod own_rules;

use voting_core::count::bylaws::Bylaws;
use voting_core::count::findings::Findings;
use voting_core::count::internal::QuestionRules;
use voting_core::count::{Amount, BallotForm, CountMethodId, MajorityBase, Role, Roll, Ties, share};
use voting_core::election::Contest;
use voting_core::tally::{ContestReport, Decision, OptionResult};

use super::model::{
    DecidingFigure, MajorityAccount, OptionAccount, OptionMark, PlainVerdict, QuestionKind, QuorumAccount, ResultAccount,
    TieAccount, TieEnding, TieStake,
};
use super::poll::is_poll;
use super::sides::MisleadingSides;
use crate::{PaperShare, RestoreModel, RollModel, Scale, UnopenedBallots, WithdrawalModel};

/// What is known about one contest.
pub(super) struct Facts<'a> {
    /// The contest as it is counted, with its clauses and withdrawals.
    pub(super) rules: &'a Contest,
    pub(super) bylaws: &'a Bylaws,
    /// What each option stands for.
    pub(super) roles: Vec<Role>,
    /// Present once a count under `bylaws` is certified, if it is known.
    pub(super) findings: Option<&'a Findings>,
    pub(super) report: &'a ContestReport,
    pub(super) roll: Roll,
    pub(super) share_of: Option<u128>,
    /// `None` until the count is certified.
    pub(super) count: Option<Count>,
    pub(super) circumstances: Circumstances,
}

/// How a certified count went.
pub(super) struct Count {
    pub(super) decision: Decision,
    pub(super) rounds: usize,
    pub(super) excluded: Vec<u16>,
    /// Each option's votes at the tie that decided the last seat, if one did.
    pub(super) at_final_tie: Option<Vec<Amount>>,
    /// All ties but those that only ordered the table.
    pub(super) ties: Vec<TieAccount>,
}

/// What only the election knows.
#[derive(Default)]
pub(super) struct Circumstances {
    pub(super) contest: u16,
    /// The scale of the whole roll.
    pub(super) scale: Scale,
    /// Those who could answer, if they are known apart from the roll.
    pub(super) entitled: Option<Roll>,
    pub(super) audience: Option<String>,
    pub(super) is_by_head: bool,
    pub(super) is_in_meeting: bool,
    pub(super) is_withheld: bool,
    pub(super) represented: u64,
    pub(super) struck: u64,
    /// Each option's no votes in the tally, if the ballot has yes and no.
    pub(super) against: Vec<u64>,
    pub(super) paper: Option<PaperShare>,
    pub(super) unopened: Option<UnopenedBallots>,
    /// Those of the whole election.
    pub(super) withdrawals: Vec<WithdrawalModel>,
    pub(super) restores: Vec<RestoreModel>,
}

/// Turns the facts into an account.
pub(super) fn judge(facts: Facts<'_>) -> ResultAccount {
    let usual = usual_account(&facts);
    if facts.bylaws.is_empty() { usual } else { facts.under_own_rules(usual) }
}

fn usual_account(facts: &Facts<'_>) -> ResultAccount {
    let (kind, scale) = (facts.kind(), facts.scale());
    let (verdict, figure, share_of) = (facts.verdict(), facts.figure(), facts.share_base());
    let (options, ties) = (facts.options(), facts.ties(verdict));
    let (majority, quorum) = (facts.majority(verdict), facts.quorum());
    let vacant_seats = options.iter().filter(|option| option.mark == Some(OptionMark::Vacant)).map(|option| option.seats).sum();
    let reopens = options.iter().any(|option| option.seats > 0 && facts.reopens(option.option));
    let unfilled_seats = if options.iter().any(|option| option.seats > 0) { facts.seats_left() } else { 0 };
    let (rules, report, roll, known) = (facts.rules, facts.report, facts.roll, &facts.circumstances);
    let size = |Roll { voters, weight }: Roll| RollModel { voters, weight };
    ResultAccount {
        contest: known.contest,
        title: report.title.clone(),
        kind,
        verdict,
        method: rules.method.into(),
        counted_by: None,
        seats: rules.seats,
        vacant_seats,
        unfilled_seats,
        decimals: scale.decimals(),
        figure,
        options,
        ballots: report.counts.ballots,
        weight: report.counts.weight,
        blank: report.counts.blank,
        // The ledger counts unopened ballots among the invalid ones.
        invalid: match known.unopened {
            Some(unopened) => report.counts.overvotes.saturating_sub(unopened.weight),
            None if known.is_withheld => 0,
            None => report.counts.overvotes,
        },
        share_of: share_of.and_then(|whole| whole.try_into().ok()),
        majority,
        quorum,
        entitled: size(known.entitled.unwrap_or(roll)),
        roll: size(roll),
        audience: known.audience.clone(),
        by_head: known.is_by_head,
        ties,
        paper: known.paper.clone().filter(|paper| paper.ballots > 0),
        unopened: known.unopened,
        represented: (known.represented > 0).then_some(known.represented),
        withdrawals: known.withdrawals.iter().filter(|withdrawal| withdrawal.contest == known.contest).cloned().collect(),
        restores: known.restores.clone(),
        rules: None,
        findings: None,
        explanations: Vec::new(),
        struck: (known.struck > 0).then_some(known.struck),
        without_reopening: (vacant_seats > 0 && !reopens).then_some(true),
        earlier_counts: Vec::new(),
        other_result: None,
        corrected_people: Vec::new(),
        edition: None,
        misleading_sides: MisleadingSides::of(rules),
        poll: is_poll(rules, facts.bylaws).then_some(true),
    }
}

impl QuestionKind {
    /// Returns the kind of a contest whose options have these roles under these bylaws.
    #[doc(hidden)]
    #[must_use]
    pub fn of(rules: &Contest, roles: &[Role], bylaws: &Bylaws) -> Self {
        if rules.thresholds.is_motion() {
            Self::Motion
        } else if rules.method.is_list_method() {
            Self::Lists
        } else if roles.contains(&Role::Person) && !is_poll(rules, bylaws) {
            Self::Candidates
        } else {
            Self::Answers
        }
    }
}

impl Facts<'_> {
    const fn question(&self) -> QuestionRules<'_> {
        QuestionRules { contest: self.rules, bylaws: self.bylaws, is_by_head: self.circumstances.is_by_head }
    }

    fn kind(&self) -> QuestionKind {
        QuestionKind::of(self.rules, &self.roles, self.bylaws)
    }

    fn has_role(&self, option: u16, role: Role) -> bool {
        self.roles.get(usize::from(option)) == Some(&role)
    }

    fn reopens(&self, option: u16) -> bool {
        self.rules.thresholds.reopen() == Some(option)
    }

    /// Whether the seats that an option wins are nobody's. Among answers, "none of these" is one more.
    fn leaves_vacant(&self, option: u16) -> bool {
        if self.reopens(option) {
            return true;
        }
        if self.kind() != QuestionKind::Candidates {
            return false;
        }
        self.has_role(option, Role::NoneOfThese) || (self.has_role(option, Role::Answer) && !self.have_only_answers_won())
    }

    /// Then they are what was decided. Beside other winners, an answer only keeps a seat from being filled.
    fn have_only_answers_won(&self) -> bool {
        self.report.options.iter().filter(|line| line.elected()).all(|line| self.has_role(line.option, Role::Answer))
    }

    fn verdict(&self) -> PlainVerdict {
        if self.circumstances.is_withheld {
            return PlainVerdict::Withheld;
        }
        let Some(count) = &self.count else { return PlainVerdict::Pending };
        let won = || self.report.options.iter().filter(|line| line.elected()).map(|line| line.option);
        match (count.decision, self.kind()) {
            (Decision::NoQuorum, _) => PlainVerdict::NoQuorum,
            (_, QuestionKind::Motion) if self.report.counts.ballots == 0 => PlainVerdict::NoVotes,
            (_, QuestionKind::Motion) if won().any(|option| self.has_role(option, Role::For)) => PlainVerdict::Carried,
            (_, QuestionKind::Motion) => PlainVerdict::Rejected,
            (Decision::NoVotes, _) => PlainVerdict::NoVotes,
            (Decision::NoMajority, _) => PlainVerdict::NoMajority,
            (Decision::Tied, _) if self.has_only_emptied_rankings() => PlainVerdict::NoVotes,
            (Decision::Tied, _) => PlainVerdict::Tied,
            (Decision::Elected, _) if won().all(|option| self.leaves_vacant(option)) => PlainVerdict::Vacant,
            (Decision::Elected, QuestionKind::Answers) => PlainVerdict::Answered,
            // The default option of a ranking, or "Abstain", is not elected.
            (Decision::Elected, _) if self.have_only_answers_won() => PlainVerdict::Answered,
            (Decision::Elected, _) => PlainVerdict::Elected,
        }
    }

    /// The report takes a ranking that a withdrawal has emptied for a valid one, so it calls a count of only such ballots a tie.
    /// But where a lot is allowed, no tie leaves a seat open, and in a Borda count any valid ballot gives points.
    fn has_only_emptied_rankings(&self) -> bool {
        let has_no_points =
            self.rules.method == CountMethodId::Borda && self.report.options.iter().all(|line| line.total.units == 0);
        self.rules.method.form() == BallotForm::Ranking && (self.rules.thresholds.ties() == Ties::Lot || has_no_points)
    }

    fn scale(&self) -> Scale {
        self.circumstances.scale.in_question(self.circumstances.is_by_head)
    }

    fn share_base(&self) -> Option<u128> {
        self.share_of.filter(|whole| *whole > 0 && !self.circumstances.is_withheld)
    }

    fn seats_left(&self) -> u16 {
        self.report.options.iter().fold(self.rules.seats, |left, line| left.saturating_sub(line.seats))
    }

    fn figure(&self) -> DecidingFigure {
        match (self.rules.method.form(), &self.count) {
            (BallotForm::Marks, _) => DecidingFigure::Votes,
            (BallotForm::Scores, _) => DecidingFigure::Points,
            (BallotForm::Ranking, None) => DecidingFigure::FirstPreferences,
            (BallotForm::Ranking, Some(count)) => match self.rules.method {
                CountMethodId::Schulze | CountMethodId::RankedPairs => DecidingFigure::Victories,
                CountMethodId::Borda => DecidingFigure::Points,
                _ if count.rounds > 1 || self.has_passed_on_preferences() => DecidingFigure::FinalRound,
                _ => DecidingFigure::FirstPreferences,
            },
        }
    }

    /// Even the first round differs from the first preferences, if somebody who had some has withdrawn.
    fn has_passed_on_preferences(&self) -> bool {
        self.report.options.iter().any(|line| line.votes > 0 && self.rules.withdrawn.contains(&line.option))
    }

    /// A withheld contest has figures only if its paper was counted.
    fn options(&self) -> Vec<OptionAccount> {
        if self.circumstances.is_withheld && self.circumstances.unopened.is_none() {
            return Vec::new();
        }
        let mut options: Vec<_> = self.report.options.iter().map(|line| self.option(line)).collect();
        if self.rules.thresholds.is_motion() {
            options.sort_by_key(|option| option.option);
        }
        options
    }

    fn option(&self, line: &OptionResult) -> OptionAccount {
        let is_withdrawn = self.rules.withdrawn.contains(&line.option);
        let seats = if self.count.is_none() || self.rules.thresholds.is_motion() { 0 } else { line.seats };
        let mark = match seats {
            _ if is_withdrawn => Some(OptionMark::Withdrawn),
            0 => self.count.as_ref().filter(|count| count.excluded.contains(&line.option)).map(|_| OptionMark::Excluded),
            _ if self.leaves_vacant(line.option) => Some(OptionMark::Vacant),
            _ => Some(OptionMark::Won),
        };
        let at_tie = self.count.as_ref().and_then(|count| count.at_final_tie.as_ref()?.get(usize::from(line.option)));
        OptionAccount {
            option: line.option,
            name: line.name.clone(),
            votes: line.votes,
            share: self.share_base().filter(|_| !is_withdrawn).map(|whole| share(line.votes.into(), whole)),
            deciding: if self.count.is_some() {
                self.scale().of_totals(self.rules.method).format_amount(at_tie.copied().unwrap_or(line.total))
            } else {
                self.scale().format(line.votes)
            },
            seats,
            mark,
            against: None,
            seat: None,
            list: None,
            substitute: None,
            passed_over: None,
            left_out: None,
        }
    }

    fn majority(&self, verdict: PlainVerdict) -> Option<MajorityAccount> {
        let required = self.rules.thresholds.required()?;
        let decision = self.count.as_ref().map(|count| count.decision);
        let has_decided = matches!(decision, Some(Decision::Elected | Decision::NoMajority)) && verdict != PlainVerdict::Withheld;
        Some(MajorityAccount {
            rule: required.into(),
            includes_absent: self.circumstances.is_in_meeting && required.base() == MajorityBase::Entitled,
            needed: self.needed().and_then(|needed| needed.try_into().ok()),
            reached: has_decided.then_some(decision == Some(Decision::Elected) && verdict != PlainVerdict::Rejected),
        })
    }

    fn needed(&self) -> Option<u128> {
        self.report.verdict?.needed
    }

    fn quorum(&self) -> Option<QuorumAccount> {
        let thresholds = self.rules.thresholds;
        let checked = self.report.verdict.filter(|checked| thresholds.quorum_percent > 0 || checked.quorum > 0)?;
        let of = thresholds.quorum_in_effect(self.circumstances.is_by_head);
        Some(QuorumAccount {
            percent: thresholds.quorum_percent,
            of: of.into(),
            needed: checked.quorum,
            cast: checked.ballots,
            reached: checked.is_quorate(),
        })
    }

    fn ties(&self, verdict: PlainVerdict) -> Vec<TieAccount> {
        let is_void = matches!(verdict, PlainVerdict::Withheld | PlainVerdict::NoQuorum | PlainVerdict::NoVotes);
        let Some(count) = self.count.as_ref().filter(|_| !is_void) else { return Vec::new() };
        let mut ties: Vec<_> = count.ties.iter().filter(|tie| self.mattered(tie)).map(|tie| self.with_winners(tie)).collect();
        if verdict == PlainVerdict::Tied && ties.iter().all(|tie| tie.ended_by != TieEnding::Nothing) {
            ties = self.unrecorded_tie(count).into_iter().collect();
        }
        ties
    }

    /// In a ranked count, even a tie among losers can change who wins. Sums are tied first, and measured against the majority later.
    fn mattered(&self, tie: &TieAccount) -> bool {
        let method = self.rules.method;
        if method.form() == BallotForm::Ranking {
            return true;
        }
        let mut tied = self.report.options.iter().filter(|line| tie.between.contains(&line.option));
        match tie.ended_by {
            TieEnding::MoreVotes => true,
            // A motion that does not have more votes for it is rejected, with no tie to break.
            TieEnding::Nothing if self.rules.thresholds.is_motion() => false,
            TieEnding::Nothing => {
                let is_enough =
                    |votes: u64| self.report.verdict.is_none() || self.needed().is_some_and(|least| u128::from(votes) >= least);
                self.seats_left() > 0 && tied.any(|line| is_enough(line.votes))
            }
            // Tied lists take the next seats in turn, so their order matters only if the seats run out.
            _ if method.is_list_method() && tie.round as usize + tie.between.len() <= usize::from(self.rules.seats) => false,
            _ => method.lot_mattered(tied.map(|line| (u128::from(line.votes), line.seats))),
        }
    }

    /// A tie-break may order all the tied options, but only those with a seat have won it.
    fn with_winners(&self, tie: &TieAccount) -> TieAccount {
        let has_seat = |option: &u16| self.report.options.iter().any(|line| line.option == *option && line.elected());
        let mut tie = tie.clone();
        if tie.stake == TieStake::Precedence && tie.picked.iter().any(has_seat) {
            tie.picked.retain(has_seat);
        }
        tie
    }

    /// Finds who was level if a gateway of an earlier release does not say which tie failed.
    fn unrecorded_tie(&self, count: &Count) -> Option<TieAccount> {
        let between = if self.rules.method.form() == BallotForm::Ranking {
            count.ties.last()?.between.clone()
        } else {
            let standing = || self.report.options.iter().filter(|line| !self.rules.withdrawn.contains(&line.option));
            let most = standing().map(|line| line.votes).max()?;
            standing().filter(|line| line.votes == most).map(|line| line.option).collect()
        };
        Some(TieAccount::new(0, between, TieStake::Precedence, TieEnding::Nothing, Vec::new()))
    }
}
