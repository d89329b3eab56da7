//! The state of an election's paper ballots.
//!
//! ```text
//!  open ── marks ──▶ closed ── marks ──▶ settled ── two tellers agree on each contest ──▶ complete ──▶ decryption, count
//! ```

use std::io;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use imbl::OrdMap;

use super::limits::MAX_TELLERS;
use super::refusal::PaperRefusal;
use crate::election::{Contest, Entitlement, Headcount, MAX_TITLE_BYTES, Precedence};
use crate::ids::Pseudonym;
use crate::tally::{ContestTally, ElectionTally, PaperFigures, TallyError};
use crate::text::{check_line, is_same_name};

/// Who has voted on paper, and what the tellers have counted. All of it rests on the officer's word.
#[derive(Debug, Clone, BorshSerialize, BorshDeserialize)]
pub struct PaperState {
    precedence: Precedence,
    marks: Marks,
    /// The marked voters who have no key, and so are not among the certified ones.
    pub(super) without_key: Headcount,
    /// The number of marked voters who also had an online ballot at the settlement.
    both_ways: u64,
    settlement: Settlement,
}

/// The order of the variants is part of the archives' encoding.
#[derive(Debug, Clone, BorshSerialize, BorshDeserialize)]
enum Settlement {
    Pending,
    Plain(Arc<Vec<PaperContest>>),
    /// Paper counts even where the online ballots are too few to be decrypted.
    Alone(Arc<Vec<PaperContest>>),
}

#[derive(Debug, Clone, Default)]
struct Marks(OrdMap<Pseudonym, Mark>);

#[derive(Debug, Clone, Copy, BorshSerialize, BorshDeserialize)]
struct Mark {
    entitlement: Entitlement,
    /// Whether the voter had an online ballot at the settlement.
    is_both_ways: bool,
}

/// The paper ballots of one contest.
#[derive(Debug, Clone, BorshSerialize, BorshDeserialize)]
pub struct PaperContest {
    turnout: Headcount,
    awaits_figures: bool,
    /// Each teller's latest figures, the newest last.
    tellers: Vec<(String, PaperFigures)>,
}

impl PaperState {
    pub(super) fn new(precedence: Precedence) -> Self {
        Self {
            precedence,
            marks: Marks::default(),
            without_key: Headcount::default(),
            both_ways: 0,
            settlement: Settlement::Pending,
        }
    }

    pub(super) fn mark(&mut self, voter: Pseudonym, entitlement: Entitlement) {
        self.marks.0.insert(voter, Mark { entitlement, is_both_ways: false });
    }

    pub(super) fn unmark(&mut self, voter: &Pseudonym) -> Option<Entitlement> {
        self.marks.0.remove(voter).map(|mark| mark.entitlement)
    }

    pub(super) fn note_both_ways(&mut self, voter: &Pseudonym) {
        if let Some(mark) = self.marks.0.get_mut(voter) {
            mark.is_both_ways = true;
            self.both_ways += 1;
        }
    }

    /// The entitlements of the voters whose paper counts.
    pub(super) fn counting(&self) -> impl Iterator<Item = Entitlement> {
        let counts = |mark: &&Mark| !mark.is_both_ways || self.precedence == Precedence::PaperWins;
        self.marks.0.values().filter(counts).map(|mark| mark.entitlement)
    }

    pub(super) fn settle(&mut self, contests: Vec<PaperContest>) {
        self.settlement = Settlement::Plain(Arc::new(contests));
    }

    /// Asks the tellers for the figures of every contest that has paper ballots, withheld or not.
    pub(super) fn count_alone(&mut self) {
        let asked = |contest: &PaperContest| PaperContest {
            awaits_figures: contest.turnout.voters > 0 && contest.agreed().is_none(),
            ..contest.clone()
        };
        self.settlement = Settlement::Alone(Arc::new(self.contests().iter().map(asked).collect()));
    }

    pub(super) const fn counts_alone(&self) -> bool {
        matches!(self.settlement, Settlement::Alone(_))
    }

    /// Records a teller's figures. A refused count changes nothing.
    pub(super) fn count(
        &mut self,
        (contest, rules): (u16, Option<&Contest>),
        teller: &str,
        figures: &PaperFigures,
    ) -> Result<(), PaperRefusal> {
        let (Settlement::Plain(contests) | Settlement::Alone(contests)) = &mut self.settlement else {
            return Err(PaperRefusal::Unsettled);
        };
        let counted = Arc::make_mut(contests).get_mut(usize::from(contest)).filter(|counted| counted.awaits_figures);
        let (counted, rules) = counted.zip(rules).ok_or(PaperRefusal::Contest { contest })?;
        check_line(teller, MAX_TITLE_BYTES).map_err(PaperRefusal::TellerName)?;
        let is_another = |(name, _): &(String, PaperFigures)| !is_same_name(name, teller);
        if counted.tellers.iter().filter(|given| is_another(given)).count() >= MAX_TELLERS {
            return Err(PaperRefusal::TooManyTellers);
        }
        figures.check(rules, counted.turnout.weight).map_err(PaperRefusal::Figures)?;
        counted.tellers.retain(is_another);
        counted.tellers.push((teller.to_owned(), figures.clone()));
        counted.awaits_figures = counted.agreed().is_none();
        Ok(())
    }

    /// Adds the figures of all contests on which the tellers agree.
    pub(super) fn add_to(&self, tally: &mut ElectionTally, contests: &[Contest]) -> Result<(), TallyError> {
        let mut contests = self.contests().iter().zip(&mut tally.0).zip(contests);
        contests.try_for_each(|((paper, tally), rules)| paper.add_to(tally, rules))
    }

    pub(super) fn entitlement_of(&self, voter: &Pseudonym) -> Option<Entitlement> {
        self.marks.0.get(voter).map(|mark| mark.entitlement)
    }

    /// Which vote counts when somebody votes both ways.
    #[must_use]
    pub const fn precedence(&self) -> Precedence {
        self.precedence
    }

    /// The marked voters, ascending.
    pub fn marks(&self) -> impl Iterator<Item = (Pseudonym, Entitlement)> {
        self.marks.0.iter().map(|(voter, mark)| (*voter, mark.entitlement))
    }

    /// The number of marked voters.
    #[must_use]
    pub fn marked(&self) -> u64 {
        self.marks.0.len() as u64
    }

    /// Whether a voter has voted on paper.
    #[must_use]
    pub fn is_marked(&self, voter: &Pseudonym) -> bool {
        self.marks.0.contains_key(voter)
    }

    /// Whether the settlement took this voter's online ballot out of the count.
    #[must_use]
    pub fn has_replaced_ballot(&self, voter: &Pseudonym) -> bool {
        self.precedence == Precedence::PaperWins && self.marks.0.get(voter).is_some_and(|mark| mark.is_both_ways)
    }

    /// The number of online ballots that the settlement took out of the count.
    #[must_use]
    pub fn replaced(&self) -> u64 {
        if self.precedence == Precedence::PaperWins { self.both_ways } else { 0 }
    }

    /// The number of paper ballots that the settlement set aside.
    #[must_use]
    pub fn set_aside(&self) -> u64 {
        self.both_ways - self.replaced()
    }

    /// The number of marked voters whose paper was not set aside.
    #[must_use]
    pub fn counted(&self) -> u64 {
        self.marked() - self.set_aside()
    }

    /// Whether the marks are final.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        !matches!(self.settlement, Settlement::Pending)
    }

    /// Whether the marks are final and every contest is counted.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.is_settled() && !self.contests().iter().any(PaperContest::awaits_figures)
    }

    /// One item per contest from the settlement on, and none before.
    #[must_use]
    pub fn contests(&self) -> &[PaperContest] {
        match &self.settlement {
            Settlement::Pending => &[],
            Settlement::Plain(contests) | Settlement::Alone(contests) => contests,
        }
    }
}

impl PaperContest {
    pub(super) const fn new(turnout: Headcount, is_withheld: bool) -> Self {
        Self { turnout, awaits_figures: turnout.voters > 0 && !is_withheld, tellers: Vec::new() }
    }

    /// Adds the figures, if the tellers agree on them.
    pub(super) fn add_to(&self, tally: &mut ContestTally, rules: &Contest) -> Result<(), TallyError> {
        self.agreed().map_or(Ok(()), |(_, figures)| tally.merge(&figures.tally(rules, self.turnout)?))
    }

    /// The voters whose paper counts in this contest, with their weights in it.
    #[must_use]
    pub const fn turnout(&self) -> Headcount {
        self.turnout
    }

    /// Whether there are ballots to count, and no two tellers agree yet.
    #[must_use]
    pub const fn awaits_figures(&self) -> bool {
        self.awaits_figures
    }

    /// Each teller's name and latest figures, in the order of their latest count.
    #[must_use]
    pub fn tellers(&self) -> &[(String, PaperFigures)] {
        &self.tellers
    }

    /// The two tellers who agree, and their figures.
    #[must_use]
    pub fn agreed(&self) -> Option<([&str; 2], &PaperFigures)> {
        // Nobody counts after an agreement, so the last teller is one of the two.
        let ((second, figures), earlier) = self.tellers.split_last()?;
        let (first, _) = earlier.iter().find(|(_, theirs)| theirs == figures)?;
        Some(([first, second], figures))
    }
}

impl BorshSerialize for Marks {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        self.0.iter().collect::<Vec<_>>().serialize(writer)
    }
}

impl BorshDeserialize for Marks {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        Ok(Self(Vec::<(Pseudonym, Mark)>::deserialize_reader(reader)?.into_iter().collect()))
    }
}
