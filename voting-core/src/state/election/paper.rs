//! The rules for paper ballots: marking their voters, settling who voted both ways, and taking the tellers' figures.

use super::ElectionState;
use super::audiences::audiences_of;
use super::records::VoterRecord;
use crate::election::{Entitlement, Headcount, MAX_WEIGHT, Phase, Precedence};
use crate::entry::{MAX_CERTIFIED_PER_ENTRY, PaperMark, PaperStep};
use crate::ids::Pseudonym;
use crate::state::{MAX_PAPER_MARKS, PaperContest, PaperRefusal, PaperState, Refusal};
use crate::tally::{FiguresError, PaperFigures};

impl ElectionState {
    /// Applies a step. Each works on a copy of the paper's state, which replaces the original only if the step is accepted.
    pub(super) fn apply_paper(&mut self, step: &PaperStep, meeting: Option<&Self>) -> Result<(), Refusal> {
        let mut paper = self.paper.clone().ok_or(PaperRefusal::NoPaper)?;
        let is_marking = matches!(step, PaperStep::Mark { .. } | PaperStep::Unmark { .. });
        if self.phase != Phase::Closed && !(is_marking && self.phase == Phase::Open) {
            return Err(self.wrong_phase(if is_marking { "marking who voted on paper" } else { "counting paper ballots" }));
        }
        if !is_marking {
            self.check_roll_is_final()?;
        }
        match step {
            PaperStep::Count { contest, teller, figures } => self.take_figures(&mut paper, *contest, teller, figures)?,
            PaperStep::SettleAlone => *self = self.clone().settled_alone(&mut paper)?,
            PaperStep::Proceeding(_) | PaperStep::Correction(_) | PaperStep::Determination(_) => {
                return Err(PaperRefusal::NoPaper.into());
            }
            _ if paper.is_settled() => return Err(PaperRefusal::Settled.into()),
            PaperStep::Mark { voters } => {
                let mut marked = self.clone();
                meeting.map_or(Ok(()), |meeting| marked.join_on_paper(meeting, voters))?;
                marked.mark(&mut paper, voters)?;
                *self = marked;
            }
            PaperStep::Unmark { voter } => self.unmark(&mut paper, voter)?,
            PaperStep::Settle => *self = self.clone().settled(&mut paper)?,
        }
        self.paper = Some(paper);
        if self.needs_no_decryption() {
            self.tally = self.tally_without_decryption()?;
        }
        Ok(())
    }

    fn mark(&mut self, paper: &mut PaperState, voters: &[PaperMark]) -> Result<(), Refusal> {
        if !(1..=MAX_CERTIFIED_PER_ENTRY).contains(&voters.len()) || paper.marked() as usize + voters.len() > MAX_PAPER_MARKS {
            return Err(PaperRefusal::Size.into());
        }
        let mut newcomers = Vec::new();
        for &PaperMark { pseudonym: voter, entitlement: stated } in voters {
            let entitlement = self.terms.entitlement(stated);
            if !self.terms.allow(entitlement) {
                return Err(Refusal::Weight { voter, weight: stated, max: MAX_WEIGHT });
            }
            self.check_not_struck(voter)?;
            if paper.is_marked(&voter) {
                return Err(PaperRefusal::Marked { voter }.into());
            }
            match self.entitlement_of(&voter) {
                Some(certified) if certified != entitlement => return Err(PaperRefusal::Mismatch { voter }.into()),
                Some(_) => {}
                None => {
                    newcomers.push(entitlement);
                    paper.without_key.add_voter(entitlement.weight);
                }
            }
            paper.mark(voter, entitlement);
        }
        self.check_room(Headcount { voters: self.voters.len(), weight: self.certified_weight }, paper.without_key)?;
        self.headcounts.known = self.admit(newcomers.into_iter())?;
        Ok(())
    }

    fn unmark(&mut self, paper: &mut PaperState, voter: &Pseudonym) -> Result<(), Refusal> {
        let entitlement = paper.unmark(voter).ok_or(PaperRefusal::Unmarked { voter: *voter })?;
        if !self.voters.contains(voter) {
            paper.without_key.remove_voter(entitlement.weight);
            audiences_of(entitlement, &mut self.headcounts.known).for_each(|count| count.remove_voter(entitlement.weight));
        }
        Ok(())
    }

    /// Leaves each marked voter with one vote, and fixes what is to be counted.
    pub(super) fn settled(mut self, paper: &mut PaperState) -> Result<Self, Refusal> {
        for (voter, entitlement) in paper.marks().collect::<Vec<_>>() {
            let Some(record @ VoterRecord { counted: Some(_), .. }) = self.voters.get(&voter) else { continue };
            paper.note_both_ways(&voter);
            if paper.precedence() == Precedence::PaperWins {
                self.take_out_ballot(voter, record, entitlement)?;
            }
        }
        self.fix_ballots();
        let contests = (0..self.definition.contests.len()).map(|contest| {
            let mut turnout = Headcount::default();
            paper.counting().for_each(|voter| turnout.add_voter(self.terms.weight_in(contest, voter)));
            PaperContest::new(turnout, self.is_withheld(contest))
        });
        let contests = contests.collect();
        paper.settle(contests);
        Ok(self)
    }

    fn take_figures(&mut self, paper: &mut PaperState, contest: u16, teller: &str, figures: &PaperFigures) -> Result<(), Refusal> {
        let (at, rules) = (usize::from(contest), self.tallied.contests.get(usize::from(contest)));
        paper.count((contest, rules), teller, figures)?;
        let bounds = self.definition.contests.get(at).map(|own| self.terms.bylaws(at).all_bounds(own)).unwrap_or_default();
        if !bounds.iter().all(|bound| bound.holds(figures.valid, |cell| figures.votes.get(usize::from(cell)).copied().unwrap_or(0)))
        {
            return Err(PaperRefusal::Figures(FiguresError::Bound).into());
        }
        // A sealed election has no tally yet, and gets all figures when it is decrypted.
        let open_tally = self.tally.0.get_mut(at).filter(|_| self.sealed.is_none());
        if let (Some(counted), Some(tally), Some(rules)) = (paper.contests().get(at), open_tally, rules) {
            counted.add_to(tally, rules)?;
        }
        Ok(())
    }

    /// Checks a certification against the marks. `certified` includes its voters. Returns the marked voters who remain without a key.
    pub(super) fn check_against_marks(
        &self,
        voters: &[(Pseudonym, Entitlement)],
        certified: Headcount,
    ) -> Result<Headcount, Refusal> {
        let Some(paper) = self.paper.as_ref().filter(|paper| paper.marked() > 0) else { return Ok(Headcount::default()) };
        let mut without_key = paper.without_key;
        for &(voter, entitlement) in voters {
            match paper.entitlement_of(&voter) {
                Some(marked) if marked != entitlement => return Err(PaperRefusal::Mismatch { voter }.into()),
                Some(_) => without_key.remove_voter(entitlement.weight),
                None => {}
            }
        }
        self.check_room(certified, without_key).map(|()| without_key)
    }

    /// Checks that the roll has room for the certified voters and for the marked and the struck ones without a key.
    pub(super) fn check_room(&self, certified: Headcount, without_key: Headcount) -> Result<(), Refusal> {
        let struck = self.determinations.struck_without_key();
        let weight = certified.weight.saturating_add(without_key.weight).saturating_add(struck.weight);
        let roll = Headcount { voters: self.roll_size, weight: self.roll_weight.unwrap_or(u64::MAX) };
        let fits = Headcount { voters: certified.voters + without_key.voters + struck.voters, weight }.is_within(roll);
        if fits { Ok(()) } else { Err(Refusal::RollFull { size: self.roll_size }) }
    }

    /// Checks that an online ballot of this voter could count.
    pub(super) fn check_not_on_paper(&self, voter: &Pseudonym) -> Result<(), PaperRefusal> {
        let is_barred = |paper: &PaperState| paper.precedence() != Precedence::OnlineWins && paper.is_marked(voter);
        if self.paper.as_ref().is_some_and(is_barred) { Err(PaperRefusal::VotedOnPaper) } else { Ok(()) }
    }

    pub(super) fn check_paper_is_complete(&self) -> Result<(), PaperRefusal> {
        if self.awaits_paper() { Err(PaperRefusal::Unfinished) } else { Ok(()) }
    }

    /// The paper ballots, if the election takes any.
    #[must_use]
    pub const fn paper(&self) -> Option<&PaperState> {
        self.paper.as_ref()
    }

    /// Whether the election is closed, but can be neither decrypted nor counted until its paper ballots are.
    #[must_use]
    pub fn awaits_paper(&self) -> bool {
        self.phase == Phase::Closed && self.paper.as_ref().is_some_and(|paper| !paper.is_complete())
    }

    /// Whether a marked voter's paper must stay unopened, because their online ballot counts. It can change until the close.
    #[must_use]
    pub fn is_paper_set_aside(&self, voter: &Pseudonym) -> bool {
        let yields = |paper: &PaperState| paper.precedence() != Precedence::PaperWins && paper.is_marked(voter);
        self.paper.as_ref().is_some_and(yields) && self.voters.get(voter).is_some_and(|record| record.counted.is_some())
    }
}
