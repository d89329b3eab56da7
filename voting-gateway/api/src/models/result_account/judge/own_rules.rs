//! What a contest's own rules change in its account.
//!
//! The report cannot tell a cap from a tie, or one quorum from another. So the verdict, the majority and the quorum come from the
//! findings. Without those, the account says only what the report proves.

use voting_core::count::bylaws::{BallotKind, Base, Condition, Measure, TieStep};
use voting_core::count::findings::{Checked, ConditionResult, Findings, Reason, Seated, Who};
use voting_core::count::{BallotForm, Comparison, Role, share};
use voting_core::tally::{Decision, OptionResult};

use super::super::model::{
    DecidingFigure, MajorityAccount, OptionAccount, PlainVerdict, QuestionKind, QuorumAccount, ResultAccount, TieAccount,
    TieEnding, TieStake,
};
use super::{Count, Facts};
use crate::{CountedBy, QuorumBase, RulesDocument};

impl Facts<'_> {
    /// Completes and corrects the account that the contest would have without its own rules.
    pub(super) fn under_own_rules(&self, usual: ResultAccount) -> ResultAccount {
        let verdict = self.own_verdict(&usual);
        let figure = self.own_figure(usual.figure, verdict);
        let options = usual.options.iter().cloned().map(|option| self.own_option(option, figure)).collect();
        let explain = |findings: &Findings| {
            let sentences = self.question().explain(findings, self.circumstances.scale.decimals());
            sentences.iter().map(ToString::to_string).collect()
        };
        let unfilled_seats = match self.findings() {
            Some(findings) if usual.kind != QuestionKind::Motion && self.seats_left() < self.rules.seats => {
                // The findings seat an answer like a person, and under the earlier counting rules "none of the above" too.
                let seated = findings.seated.iter().filter_map(|seated| seated.who.option);
                let unnoticed = seated.filter(|option| self.leaves_vacant(*option)).count() as u16;
                findings.vacant.saturating_add(unnoticed).saturating_sub(usual.vacant_seats)
            }
            _ => usual.unfilled_seats,
        };
        ResultAccount {
            verdict,
            figure,
            options,
            unfilled_seats,
            share_of: usual.share_of.filter(|_| self.has_shares()),
            majority: usual.majority.map(|majority| self.own_majority(majority, verdict)),
            quorum: self.own_quorum(),
            ties: self.own_ties(verdict),
            counted_by: CountedBy::of(self.bylaws),
            rules: Some(RulesDocument::from(self.bylaws)),
            findings: self.findings().map(Into::into),
            explanations: self.findings().map(explain).unwrap_or_default(),
            ..usual
        }
    }

    fn findings(&self) -> Option<&Findings> {
        self.findings.filter(|_| !self.circumstances.is_withheld)
    }

    fn own_verdict(&self, usual: &ResultAccount) -> PlainVerdict {
        let Some(count) = self.count.as_ref().filter(|_| !self.circumstances.is_withheld) else { return usual.verdict };
        match count.decision {
            _ if self.findings().is_some_and(|findings| findings.missed_quorum().is_some()) => PlainVerdict::NoQuorum,
            _ if usual.kind == QuestionKind::Motion => usual.verdict,
            Decision::Elected | Decision::NoQuorum => usual.verdict,
            Decision::NoVotes | Decision::NoMajority | Decision::Tied => self.why_nobody_won(count),
        }
    }

    fn why_nobody_won(&self, count: &Count) -> PlainVerdict {
        let Some(findings) = self.findings() else {
            return match count.decision {
                Decision::NoVotes => PlainVerdict::NoVotes,
                _ if count.ties.iter().any(|tie| tie.ended_by == TieEnding::Nothing) => PlainVerdict::Tied,
                _ => PlainVerdict::NobodyQualified,
            };
        };
        let has_other_votes = findings.against.iter().any(|votes| *votes > 0) || findings.lists.iter().any(|list| list.votes > 0);
        let is_ruled_out = !findings.passed_over.is_empty() || !findings.shortfalls.is_empty();
        if count.decision == Decision::NoVotes && !has_other_votes {
            PlainVerdict::NoVotes
        } else if findings.ties.iter().any(|tie| tie.ended_by == TieStep::Fail) {
            PlainVerdict::Tied
        } else if self.majority_checks().is_some_and(|checks| checks.iter().all(|check| !check.holds)) {
            PlainVerdict::NoMajority
        } else if self.rules.method.form() == BallotForm::Ranking && !is_ruled_out {
            // The ballots ranked only those who have withdrawn.
            PlainVerdict::NoVotes
        } else {
            PlainVerdict::NobodyQualified
        }
    }

    fn own_figure(&self, usual: DecidingFigure, verdict: PlainVerdict) -> DecidingFigure {
        let left_the_count = |line: &OptionResult| {
            let mut passed = self.findings().into_iter().flat_map(|findings| &findings.passed_over);
            passed.any(|passed| {
                let is_early = matches!(passed.reason, Reason::Condition { .. } | Reason::OtherOffice { .. });
                passed.who.option == Some(line.option) && (is_early || passed.caused_recount)
            })
        };
        match usual {
            // The method has not run.
            _ if verdict == PlainVerdict::NoQuorum && self.rules.method.form() == BallotForm::Ranking => {
                DecidingFigure::FirstPreferences
            }
            DecidingFigure::FirstPreferences if self.report.options.iter().any(|line| line.votes > 0 && left_the_count(line)) => {
                DecidingFigure::FinalRound
            }
            _ => usual,
        }
    }

    /// A share of the ballots says little if they also hold no votes, or if it is the lists that compete, or if points are limited.
    fn has_shares(&self) -> bool {
        self.bylaws.ballot == BallotKind::Usual && self.bylaws.total_points.is_none()
    }

    fn own_option(&self, usual: OptionAccount, figure: DecidingFigure) -> OptionAccount {
        let (findings, at) = (self.findings(), usize::from(usual.option));
        let is_it = |who: &Who| who.option == Some(usual.option) && !self.rules.thresholds.is_motion();
        let against = findings.map_or(self.circumstances.against.as_slice(), |findings| findings.against.as_slice());
        let against = against.get(at).copied();
        let of_answers = || {
            let answers = u128::from(usual.votes) + u128::from(against?);
            (answers > 0 && !self.rules.withdrawn.contains(&usual.option)).then(|| share(usual.votes.into(), answers))
        };
        let labels = self.bylaws.labels_of(&usual.name).filter(|_| self.bylaws.ballot.is_for_people_on_lists());
        let list = labels.and_then(|labels| self.bylaws.list_of(labels)).map(str::to_owned);
        let substitutes = findings.into_iter().flat_map(|findings| &findings.substitutes);
        let substitute = (1..).zip(substitutes.filter(|other| other.list == list)).find(|(_, other)| is_it(&other.who));
        let seated: Option<&Seated> = findings.and_then(|findings| findings.seated.iter().find(|seated| is_it(&seated.who)));
        let is_passed_over = findings.is_some_and(|findings| findings.passed_over.iter().any(|passed| is_it(&passed.who)));
        // The findings seat a default option like a person, but it decides instead of holding a seat.
        let is_default = self.kind() == QuestionKind::Candidates && self.has_role(usual.option, Role::Answer);
        let holds_seat = !is_default && !self.leaves_vacant(usual.option);
        OptionAccount {
            share: match self.bylaws.ballot {
                BallotKind::YesNoByShare => of_answers(),
                _ => usual.share.clone().filter(|_| self.has_shares()),
            },
            deciding: match figure {
                DecidingFigure::FirstPreferences if self.count.as_ref().is_none_or(|count| count.rounds == 0) => {
                    self.scale().format(usual.votes)
                }
                _ => usual.deciding.clone(),
            },
            against,
            seat: if holds_seat { seated.and_then(|seated| seated.seat.clone()) } else { None },
            substitute: substitute.map(|(number, _)| number),
            passed_over: (is_passed_over && seated.is_none()).then_some(true),
            list,
            ..usual
        }
    }

    /// The findings begin with the contest's quorum and its majority, as far as it has them.
    fn majority_checks(&self) -> Option<&[Checked]> {
        let thresholds = self.rules.thresholds;
        let result = self.findings()?.conditions.get(usize::from(thresholds.quorum_percent > 0))?;
        thresholds.required().map(|_| result.checks.as_slice())
    }

    fn own_majority(&self, usual: MajorityAccount, verdict: PlainVerdict) -> MajorityAccount {
        let checks = self.majority_checks();
        let has_decided = !matches!(verdict, PlainVerdict::NoQuorum | PlainVerdict::NoVotes | PlainVerdict::Tied);
        MajorityAccount {
            needed: checks.and_then(|checks| checks.first()?.needed),
            reached: checks.filter(|_| has_decided).map(|checks| checks.iter().any(|check| check.holds)),
            ..usual
        }
    }

    /// Returns the quorum that is missed, or else the first that is about the turnout of everyone.
    fn own_quorum(&self) -> Option<QuorumAccount> {
        let findings = self.findings()?;
        let reached = |ConditionResult { condition, checks, .. }: &ConditionResult| self.turnout_quorum(condition, checks.first()?);
        match findings.missed_quorum() {
            Some((condition, check)) => self.turnout_quorum(condition, check),
            None => findings.conditions.iter().find_map(reached),
        }
    }

    fn turnout_quorum(&self, condition: &Condition, check: &Checked) -> Option<QuorumAccount> {
        let bar = condition.needs;
        let (of, roll) = match self.question().counts_heads(condition) {
            _ if condition.measure != Measure::Turnout || condition.among.is_some() => return None,
            true => (QuorumBase::Voters, Some(self.roll.voters)),
            // The account's own figures are heads, so it has no scale for this one.
            false if self.question().is_in_other_unit(condition) => return None,
            false => (QuorumBase::Weight, self.roll.weight),
        };
        let is_of_roll = condition.base() != Some(Base::RootOfEntitled) && check.base == roll;
        let is_percentage = is_of_roll && bar.denominator() == Some(100) && bar.comparison() == Comparison::AtLeast;
        let percent = u8::try_from(bar.numerator()).ok().filter(|_| is_percentage).unwrap_or(0);
        Some(QuorumAccount { percent, of, needed: check.needed?, cast: check.figure, reached: check.holds })
    }

    /// A count under rules records only the ties that mattered. A motion that a tie fails is simply rejected.
    fn own_ties(&self, verdict: PlainVerdict) -> Vec<TieAccount> {
        let is_void = matches!(verdict, PlainVerdict::Withheld | PlainVerdict::NoQuorum | PlainVerdict::NoVotes);
        let ties = self.count.iter().filter(|_| !is_void).flat_map(|count| &count.ties);
        let is_harmless = |tie: &TieAccount| self.rules.thresholds.is_motion() || self.is_about_names(tie);
        ties.filter(|tie| tie.ended_by != TieEnding::Nothing || !is_harmless(tie)).cloned().collect()
    }

    /// Whether a tie was only about the names of seats. One between two surpluses is between winners too, but it stops the count.
    fn is_about_names(&self, tie: &TieAccount) -> bool {
        let Some(findings) = self.findings() else { return false };
        let is_seated = |option: &u16| findings.seated.iter().any(|seated| seated.who.option == Some(*option));
        tie.stake == TieStake::Precedence && !self.rules.method.is_list_method() && tie.between.iter().all(is_seated)
    }
}
