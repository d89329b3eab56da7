//! Marks who has voted on paper, and settles that.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_api::{MAX_PAPER_VOTERS, PaperMarks, PaperVoters};
use voting_core::election::Precedence;
use voting_core::entry::{MAX_CERTIFIED_PER_ENTRY, PaperMark, PaperStep};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, PaperState};
use voting_gateway_base::problem::{LineError, Problem};
use voting_gateway_elections::agenda::Instructions;
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::roll::{Voter, unknown_voter};

use super::service::{Paper, paper_of};

/// The most unknown voters that a refusal names.
const MAX_NAMED: usize = 100;

impl Paper {
    /// Marks voters as having voted on paper. If one of them is unknown or may not vote, nobody is marked.
    pub async fn mark(&self, election: &ElectionState, named: PaperVoters) -> Result<PaperMarks, Problem> {
        let id = election.id();
        let voters = self.find_all(election, named).await?;
        for voter in &voters {
            self.rolls.check_entitled(election, &voter.label).await?;
            self.check_has_question(election, voter)?;
        }
        let secret = self.rolls.secret(roll_id(election)).await?;
        self.check_not_instructed(election, &secret, &voters)?;
        let mark_of = |voter: &Voter| PaperMark {
            pseudonym: secret.pseudonym(&voter.label),
            entitlement: self.rolls.entitlement(election, voter).to_certified(),
        };
        let mut marks: Vec<_> = voters.iter().map(mark_of).collect();
        marks.sort_by_key(|mark| mark.pseudonym); // the order of the office's list would name them
        let mut changed = 0;
        for some in marks.chunks(MAX_CERTIFIED_PER_ENTRY) {
            let missing = |paper: &PaperState| {
                let voters: Vec<_> = some.iter().filter(|mark| !paper.is_marked(&mark.pseudonym)).copied().collect();
                Ok((!voters.is_empty()).then_some(PaperStep::Mark { voters }))
            };
            if let Some(PaperStep::Mark { voters }) = self.take(id, missing).await? {
                changed += voters.len() as u64;
            }
        }
        self.outcome(id, changed, voters)
    }

    /// The mark of somebody who is left out of every question would count them as having voted, and let their envelope in.
    fn check_has_question(&self, election: &ElectionState, voter: &Voter) -> Result<(), Problem> {
        let entitlement = self.rolls.entitlement(election, voter);
        if (0..election.definition().contests.len()).any(|contest| election.terms().may_answer(contest, entitlement)) {
            return Ok(());
        }
        Err(Problem::worded(Code::NotEntitled, "refusal-paper-no-question", &[("label", &voter.label)]))
    }

    /// The paper ballot of a represented member is their holder's, who cannot vote for somebody who voted early on the same question.
    fn check_not_instructed(&self, vote: &ElectionState, secret: &ElectionSecret, voters: &[Voter]) -> Result<(), Problem> {
        let state = self.ledgers.chains().of(vote.id()).replica.state();
        let instructions = match Instructions::in_vote(&state, vote) {
            Some(instructions) => instructions,
            // Under the other rules, the early ballot counts whatever is on paper.
            None if vote.is_called() && vote.terms().paper() == Some(Precedence::PaperWins) => Instructions::of_first_vote(vote),
            None => return Ok(()),
        };
        let meeting = state.election(roll_id(vote));
        for voter in voters {
            let member = secret.pseudonym(&voter.label);
            let is_represented = vote.vote().is_some_and(|called| called.proxy_at_call(&member).is_some());
            // Somebody who has come in since the call asks for their own paper.
            let has_come = meeting.is_some_and(|meeting| meeting.attendance().is_present(&member));
            if is_represented && !has_come && instructions.bind(&member) {
                let detail =
                    format!("`{}` voted early on the same question, so their proxy gets no ballot paper for them", voter.label);
                return Err(Problem::new(Code::Instructed, detail));
            }
        }
        Ok(())
    }

    /// Takes voters' marks back. If one of them is unknown, nobody is unmarked.
    pub async fn unmark(&self, election: &ElectionState, named: PaperVoters) -> Result<PaperMarks, Problem> {
        let id = election.id();
        let voters = self.find_all(election, named).await?;
        let secret = self.rolls.secret(roll_id(election)).await?;
        let pseudonyms: BTreeSet<_> = voters.iter().map(|voter| secret.pseudonym(&voter.label)).collect();
        let mut changed = 0;
        for voter in pseudonyms {
            let taken = self.take(id, |paper| Ok(paper.is_marked(&voter).then_some(PaperStep::Unmark { voter }))).await?;
            changed += u64::from(taken.is_some());
        }
        self.outcome(id, changed, voters)
    }

    /// Makes the marks final, unless their number is not the `expected` one.
    pub async fn settle(&self, id: ElectionId, expected: Option<u64>) -> Result<(), Problem> {
        if self.ledgers.current(id)?.awaits_final_roll() {
            return Err(Code::RollNotFinal.into());
        }
        let due = |paper: &PaperState| match expected {
            Some(expected) if expected != paper.marked() => {
                let detail =
                    format!("the number of marked voters is now {}, not {expected}; check the marks again", paper.marked());
                Err(Problem::new(Code::ChangedMeanwhile, detail))
            }
            _ => match self.ledgers.current(id)?.due_settlement() {
                Some(PaperStep::SettleAlone) => self.check_can_count_alone(id).map(|()| Some(PaperStep::SettleAlone)),
                step => Ok(step),
            },
        };
        self.take(id, due).await.map(drop)
    }

    /// Refuses while an authority is known to run a version that would stop at the step. One that is away must not hold up a hall.
    fn check_can_count_alone(&self, id: ElectionId) -> Result<(), Problem> {
        let members = self.ledgers.chains().of(id).network.members();
        let Some(outdated) =
            members.iter().find(|member| member.heartbeat.as_ref().is_some_and(|beat| beat.format() < PaperStep::ALONE_FORMAT))
        else {
            return Ok(());
        };
        Err(Problem::worded(Code::AuthoritiesOutdated, "refusal-paper-alone-outdated", &[("name", &outdated.name)]))
    }

    fn outcome(&self, id: ElectionId, changed: u64, voters: Vec<Voter>) -> Result<PaperMarks, Problem> {
        let election = self.ledgers.current(id)?;
        Ok(PaperMarks { marked: paper_of(&election)?.marked(), changed, voters: self.describe(&election, voters)? })
    }

    /// Returns the named voters, each once. A refusal numbers the codes from 1, and then the labels.
    async fn find_all(&self, election: &ElectionState, named: PaperVoters) -> Result<Vec<Voter>, Problem> {
        paper_of(election)?;
        let codes = named.codes.unwrap_or_default();
        let labels = named.labels.unwrap_or_default();
        let given = codes.len() + labels.len();
        if !(1..=MAX_PAPER_VOTERS).contains(&given) {
            return Err(Problem::new(Code::PaperSize, format!("name between 1 and {MAX_PAPER_VOTERS} voters, not {given}")));
        }
        let mut voters = Vec::new();
        let mut seen = BTreeSet::new();
        let mut first_problem = None;
        let mut lines = Vec::new();
        for (at, text) in codes.iter().chain(&labels).enumerate() {
            let found = if at < codes.len() {
                self.rolls.by_code(roll_id(election), text).await?
            } else {
                self.rolls.by_label(roll_id(election), text).await?.ok_or_else(|| unknown_voter(text))
            };
            let problem = match found {
                Ok(voter) if self.rolls.is_struck(election, &voter.label).await? => {
                    Problem::worded(Code::VoterStruck, "refusal-envelope-of-struck", &[("label", &voter.label)])
                }
                Ok(voter) => {
                    if seen.insert(voter.label.clone()) {
                        voters.push(voter);
                    }
                    continue;
                }
                Err(problem) => problem,
            };
            lines.push(LineError { line: at as u64 + 1, message: problem.detail().to_owned() });
            first_problem.get_or_insert(problem);
        }
        let Some(first) = first_problem else { return Ok(voters) };
        if given == 1 {
            return Err(first);
        }
        let detail = format!("{} of the {given} voters could not be found, so nothing was changed", lines.len());
        lines.truncate(MAX_NAMED);
        Err(first.summed_up(detail).with_lines(lines))
    }
}
