//! The rules for questions that only some voters may answer, or that weigh them differently.

use borsh::{BorshDeserialize, BorshSerialize};

use super::ElectionState;
use super::records::VoterRecord;
use crate::ballot::Ballot;
use crate::count::{MajorityBase, Roll};
use crate::election::{Entitlement, Headcount, MAX_WEIGHT, Phase, Terms};
use crate::ids::Pseudonym;
use crate::state::{AudienceRefusal, Refusal};

/// The headcounts of an election's audiences and contests. They are empty unless it has the term for questions or bylaws.
#[derive(Debug, Clone, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Headcounts {
    /// Per audience, the size that the officer has stated.
    pub(super) sizes: Vec<Headcount>,
    /// The size of the roll when the officer did so.
    roll_size_then: u64,
    /// Per audience, the voters who are certified or marked.
    pub(super) known: Vec<Headcount>,
    /// Per contest and further sum, the online ballots that count.
    turnouts: Vec<Headcount>,
    /// The contests with too few ballots to be decrypted, once the ballots are fixed.
    pub(super) skipped: Vec<usize>,
}

impl Headcounts {
    /// Prepares for new terms. Sizes and known voters stay if the audiences do.
    pub(super) fn redefine(&mut self, before: &Terms, terms: &Terms) {
        if before.audiences() != terms.audiences() {
            let nobody = vec![Headcount::default(); terms.audiences().len()];
            *self = Self { sizes: nobody.clone(), known: nobody, ..Self::default() };
        }
        self.turnouts =
            vec![Headcount::default(); terms.questions().len().max(terms.all_bylaws().len()) + terms.further_sums().count()];
    }

    pub(super) fn add_ballot(&mut self, terms: &Terms, voter: Entitlement) {
        self.turnouts.iter_mut().enumerate().for_each(|(contest, turnout)| turnout.add_voter(terms.weight_in(contest, voter)));
    }

    pub(super) fn remove_ballot(&mut self, terms: &Terms, voter: Entitlement) {
        self.turnouts.iter_mut().enumerate().for_each(|(contest, turnout)| turnout.remove_voter(terms.weight_in(contest, voter)));
    }

    /// Limits each audience to its known voters.
    pub(super) fn freeze(&mut self) {
        self.sizes.clone_from(&self.known);
    }
}

/// Returns the headcounts of the audiences that a voter is in.
pub(super) fn audiences_of(voter: Entitlement, counts: &mut [Headcount]) -> impl Iterator<Item = &mut Headcount> {
    counts.iter_mut().enumerate().filter(move |(audience, _)| voter.is_in(*audience)).map(|(_, count)| count)
}

impl ElectionState {
    /// Sets the size of every audience.
    pub(super) fn count_audiences(&mut self, sizes: &[Headcount]) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open) {
            return Err(self.wrong_phase("changing who may answer a question"));
        }
        if self.frozen_roll.is_some() {
            return Err(Refusal::RollFrozen);
        }
        self.check_sizes(sizes).map_err(|reason| AudienceRefusal::Sizes { reason })?;
        if self.phase != Phase::Draft {
            self.check_large_enough(sizes)?;
        }
        (self.headcounts.sizes, self.headcounts.roll_size_then) = (sizes.to_vec(), self.roll_size);
        self.note_audiences_counted();
        Ok(())
    }

    fn check_sizes(&self, sizes: &[Headcount]) -> Result<(), &'static str> {
        let Headcounts { sizes: before, roll_size_then, known, .. } = &self.headcounts;
        if sizes.is_empty() || sizes.len() != before.len() {
            return Err("must be one for each group of the election");
        }
        if sizes.iter().any(|size| size.voters > self.roll_size || size.weight > size.voters.saturating_mul(MAX_WEIGHT)) {
            return Err("cannot exceed the roll");
        }
        if !known.iter().zip(sizes).all(|(known, size)| known.is_within(*size)) {
            return Err("must include everyone who has a key or has voted on paper");
        }
        // While people vote, the base of a quorum must not move unless the roll is publicly extended.
        let added = self.roll_size.saturating_sub(*roll_size_then);
        let only_grows = |(before, size): (&Headcount, &Headcount)| {
            size.weight >= before.weight && size.voters.checked_sub(before.voters).is_some_and(|gained| gained <= added)
        };
        if self.phase == Phase::Open && !before.iter().zip(sizes).all(only_grows) {
            return Err("can only grow with the roll while voting is open");
        }
        Ok(())
    }

    /// Checks that audiences of these sizes can each give a result.
    pub(super) fn check_large_enough(&self, sizes: &[Headcount]) -> Result<(), Refusal> {
        let least = self.definition.secrecy.trustees().map_or(1, |trustees| trustees.min_ballots);
        let is_asked =
            |audience| (0..self.tallied.contests.len()).any(|at| self.terms.sum_at(at).audience.map(usize::from) == Some(audience));
        let mut audiences = self.terms.audiences().iter().zip(sizes).enumerate();
        match audiences.find(|(audience, (_, size))| size.voters < least && (self.vote.is_none() || is_asked(*audience))) {
            Some((_, (name, size))) => Err(AudienceRefusal::TooSmall { name: name.clone(), voters: size.voters, least }.into()),
            None => Ok(()),
        }
    }

    /// Returns each audience's known voters together with these newcomers, if all of them fit.
    pub(super) fn admit(&self, newcomers: impl Iterator<Item = Entitlement>) -> Result<Vec<Headcount>, Refusal> {
        let mut known = self.headcounts.known.clone();
        for voter in newcomers {
            audiences_of(voter, &mut known).for_each(|count| count.add_voter(voter.weight));
        }
        let mut audiences = self.terms.audiences().iter().zip(known.iter().zip(&self.headcounts.sizes));
        match audiences.find(|(_, (known, size))| !known.is_within(**size)) {
            Some((name, _)) => Err(AudienceRefusal::Full { name: name.clone() }.into()),
            None => Ok(known),
        }
    }

    /// Checks that a ballot answers exactly the questions of its voter.
    pub(super) fn check_questions(&self, ballot: &Ballot, voter: Entitlement) -> Result<(), AudienceRefusal> {
        if ballot.selections.len() != self.terms.questions().len() {
            return Ok(()); // either there are no questions, or the selections are refused next
        }
        for (contest, (question, selection)) in self.terms.questions().iter().zip(&ballot.selections).enumerate() {
            match (question.audience.map(|audience| voter.is_in(audience.into())), selection.is_absent()) {
                (Some(false), false) => return Err(AudienceRefusal::NotEntitled { contest }),
                (Some(true), true) => return Err(AudienceRefusal::Unanswered { contest }),
                _ => {}
            }
        }
        Ok(())
    }

    /// In a sealed election, fixes what is to be mixed and decrypted. A question is left out for good, with its further sums, if it has
    /// too few ballots of a group. A further sum of no ballots is known without a decryption.
    pub(super) fn fix_ballots(&mut self) {
        let Some(least) = self.definition.secrecy.trustees().map(|trustees| trustees.min_ballots) else { return };
        let has_too_few = |contest: usize| {
            (self.terms.question(contest).audience.is_some() && self.turnout_of(contest).voters < least)
                || self.has_small_class(contest, least)
        };
        let contests = self.definition.contests.len();
        let mut skipped: Vec<usize> = (0..contests).filter(|contest| has_too_few(*contest)).collect();
        for (index, sum) in (contests..).zip(self.terms.further_sums()) {
            if skipped.contains(&sum.contest) || self.turnout_of(index).voters == 0 {
                skipped.push(index);
            }
        }
        self.sealed.iter_mut().for_each(|sealed| sealed.close(&skipped));
        self.headcounts.skipped = skipped;
    }

    /// Leaves every contest out of the mix and the decryption.
    pub(super) fn skip_all_contests(&mut self) {
        self.headcounts.skipped = (0..self.tallied.contests.len()).collect();
        self.sealed.iter_mut().for_each(|sealed| sealed.close(&self.headcounts.skipped));
    }

    pub(super) fn entitlement(&self, voter: &Pseudonym, record: &VoterRecord) -> Entitlement {
        Entitlement { weight: record.weight, audiences: self.memberships.get(voter).unwrap_or_default() }
    }

    /// The contests that are neither mixed nor decrypted, because too few ballots answer them.
    pub(crate) fn skipped_contests(&self) -> &[usize] {
        &self.headcounts.skipped
    }

    /// The weight and audiences of a certified or marked voter. A finished election remembers the audiences only of marked ones.
    #[must_use]
    pub fn entitlement_of(&self, voter: &Pseudonym) -> Option<Entitlement> {
        let marked = self.paper.as_ref().and_then(|paper| paper.entitlement_of(voter));
        marked.or_else(|| self.voters.get(voter).map(|record| self.entitlement(voter, &record)))
    }

    /// The stated size of each of [`Terms::audiences`].
    #[must_use]
    pub fn audience_sizes(&self) -> &[Headcount] {
        &self.headcounts.sizes
    }

    /// The roll that a contest's quorum and majority refer to. That is [`ElectionState::entitled_in`], unless a meeting's vote needs
    /// a majority of all members.
    #[must_use]
    pub fn roll_of(&self, contest: usize) -> Roll {
        let required = self.rules.contests.get(contest).and_then(|contest| contest.thresholds.required());
        let is_of_all = required.is_some_and(|required| required.base() == MajorityBase::Entitled);
        if is_of_all { self.members_in(contest) } else { self.entitled_in(contest) }
    }

    /// Those who may answer a contest, or have a part in a further sum, with their weight in it.
    #[must_use]
    pub fn entitled_in(&self, contest: usize) -> Roll {
        self.part_of(self.roll(), &self.headcounts.sizes, contest)
    }

    /// Like [`ElectionState::entitled_in`], but in a meeting's vote with the absent members too.
    #[must_use]
    pub fn members_in(&self, contest: usize) -> Roll {
        match self.vote.as_ref().and_then(|vote| vote.call()) {
            Some(call) => self.part_of(Roll { voters: call.roll.voters, weight: Some(call.roll.weight) }, &call.audiences, contest),
            None => self.entitled_in(contest),
        }
    }

    fn part_of(&self, whole: Roll, sizes: &[Headcount], contest: usize) -> Roll {
        let sum = self.terms.sum_at(contest);
        let of_audience = |audience: usize| {
            let (size, struck) = (sizes.get(audience)?, self.determinations.struck_in(audience));
            Some(Roll {
                voters: size.voters.saturating_sub(struck.voters),
                weight: Some(size.weight.saturating_sub(struck.weight)),
            })
        };
        let roll = sum.audience.map(usize::from).and_then(of_audience).unwrap_or(whole);
        Roll { weight: self.terms.weighing(contest).weigh(Some(roll.voters), roll.weight), ..roll }
    }

    /// The online ballots that count in a contest, with their weight in it. It is public even while the choices are sealed.
    #[must_use]
    pub fn turnout_of(&self, contest: usize) -> Headcount {
        let of_all = || {
            let sums = self.sealed.as_ref().and_then(|sealed| sealed.sums()).map(|sums| sums.weight());
            let paper = self.paper.as_ref().and_then(|paper| paper.contests().get(contest));
            let on_paper = paper.filter(|paper| paper.agreed().is_some()).map_or(0, |paper| paper.turnout().weight);
            let tallied = || self.tally.0.get(contest).map_or(0, |tally| tally.weight.saturating_sub(on_paper));
            Headcount { voters: self.voted, weight: sums.unwrap_or_else(tallied) }
        };
        self.headcounts.turnouts.get(contest).copied().unwrap_or_else(of_all)
    }

    /// Whether a contest has no result, because so few answered it online that the result would reveal their votes. If its paper
    /// is counted alone, that is so only once the count has shown that they could have changed the outcome.
    #[must_use]
    pub fn is_withheld(&self, contest: usize) -> bool {
        self.has_unopened_ballots(contest) && (self.unopened_beside_paper(contest).is_none() || self.has_no_result(contest))
    }

    /// Whether a contest has online ballots that are never decrypted, because they are too few.
    #[must_use]
    pub fn has_unopened_ballots(&self, contest: usize) -> bool {
        self.headcounts.skipped.contains(&contest) && self.turnout_of(contest).voters > 0
    }
}
