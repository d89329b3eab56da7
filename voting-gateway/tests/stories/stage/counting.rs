//! From the close to the result: the tellers count the paper, and the trustees decrypt.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use serde_json::json;
use voting_client::Error;
use voting_client::api::{CountedRanking, FiguresModel, PaperFilter, PaperStanding, VoteObstacle};
use voting_client::error::TrusteeError;
use voting_client::office::{Election, WaitsFor};
use voting_core::CountMethodId;
use voting_core::election::Phase as LedgerPhase;

use super::organiser::REASON;
use super::{Corrected, Counted, Setback, Stage, until};
use crate::fault::{Checked, Fault, Law, ensure};
use crate::laws;
use crate::model::Phase;
use crate::model::count::{Weighed, weight_of};
use crate::story::own_rules::{OpenLists, employer_of};
use crate::story::{Name, Person, Question, SPOILT, decimal, full_name, label_of};

impl Stage<'_, '_> {
    pub(super) async fn count(&mut self, item: usize) -> Checked {
        let Ok(election) = self.round(item) else { unreachable!("a closed vote has an id") };
        if self.story.desk.allows_striking {
            Box::pin(self.declare_roll_final(&election)).await?;
        }
        let phase = self.reach_result(item, &election).await?;
        let (model, id) = (&self.year.model, election.id());
        let has_result = matches!(phase, LedgerPhase::Tallied | LedgerPhase::Published);
        let vote = &model.votes[item];
        // Where nobody has voted, an empty result is as good as none.
        let is_empty = vote.online.is_empty() && vote.paper.is_empty();
        ensure!(has_result == model.has_result(vote) || is_empty, TheResultIsTheModels, "The vote ends up {phase}.");
        if !has_result {
            self.diary.push("Too few have voted for a result, so the vote is cancelled.".to_owned());
            self.year.model.votes[item].phase = Phase::Cancelled;
            if phase != LedgerPhase::Cancelled && self.story.is_meeting() {
                self.office.meeting(self.year.home()).vote(id).setting_aside_early_ballots().cancel_full(REASON).await?;
            } else if phase != LedgerPhase::Cancelled {
                election.cancel(REASON).await?;
            }
            return Ok(());
        }
        let (result, is_held) = (self.office.client().reported_result_full(id).await?, phase == LedgerPhase::Tallied);
        let lot = result.lot_seed().unwrap().unwrap();
        let has_lot = result.contests.iter().flat_map(|contest| &contest.ties).any(|tie| tie.by == "lot")
            || result.accounts.iter().any(laws::guises::may_depend_on_lot)
            || vote.rules.questions.iter().any(may_hide_a_lot);
        let counted = Counted {
            id,
            home: self.year.home(),
            item,
            model: model.clone(),
            accounts: result.accounts,
            lot,
            has_lot,
            is_held,
            is_announced: false,
        };
        let tallies = laws::result::check(&counted)?;
        laws::holders::check(&counted)?;
        laws::told::check_turnout(self, &counted, result.total_votes).await?;
        // The check of the spreadsheets knows no own rules.
        if counted.accounts.iter().all(|account| account.rules.is_none()) {
            self.results.push(json!({"election": election.show().await?, "accounts": counted.accounts}));
        }
        self.year.model.note_count(item, lot, tallies, is_held);
        self.year.counted.push(counted);
        self.read_run_offs(item).await?;
        self.read_tie(item).await
    }

    /// Returns the phase once the vote is counted, or the organiser is told why it cannot be.
    async fn reach_result(&mut self, item: usize, election: &Election) -> Checked<LedgerPhase> {
        let vote = &self.year.model.votes[item];
        if vote.rules.paper.is_some() {
            self.count_paper(item, election).await?;
        }
        until(async || self.advance(item, election).await).await
    }

    /// Presses *Close* again, and decides a tie or lets the trustees act. Returns the phase once the vote is counted, or the
    /// organiser is told why not.
    async fn advance(&self, item: usize, election: &Election) -> Checked<Option<LedgerPhase>> {
        let (id, home) = (election.id(), self.year.home());
        let (phase, is_hopeless) = if self.story.is_meeting() {
            let vote = self.office.meeting(home).vote(id).close_full().await?;
            (vote.phase().unwrap(), vote.waiting_for == Some(VoteObstacle::Ballots))
        } else {
            let mut shown = election.show().await?;
            if matches!(shown.election.phase, LedgerPhase::Closed | LedgerPhase::Tallied) {
                shown = election.close_from(shown).await?.shown;
            }
            (shown.election.phase, matches!(shown.waits_for(), Some(WaitsFor::TooFewBallots { .. })))
        };
        if phase != LedgerPhase::Closed || is_hopeless {
            return Ok(Some(phase));
        }
        Box::pin(laws::partner::look_after(self, home)).await?;
        if Box::pin(self.decide_tie(item, election)).await? {
            return Ok(None);
        }
        for trustee in self.trustees_of(home) {
            let trustee = if self.story.is_meeting() { trustee.in_vote(id) } else { trustee };
            match trustee.step().await {
                // The trustee is warned of a second result, and goes on.
                Err(Error::Trustee(TrusteeError::Restored(_))) => {
                    let verified = self.office.client().audit(id).await?;
                    if let Some(mut decryption) = trustee.prepare_decryption(&verified).await? {
                        decryption.allow_restore();
                        decryption.submit().await?;
                    }
                }
                step => drop(step?),
            }
        }
        Ok(None)
    }

    async fn count_paper(&mut self, item: usize, election: &Election) -> Checked {
        self.tell_those_whose_paper_wins(item, election).await?;
        let (model, vote) = (&self.year.model, &self.year.model.votes[item]);
        election.settle_paper_full(Some(vote.paper.len() as u64)).await?;
        let set_aside = election.paper_voters(PaperFilter::SetAside, None).await?;
        let set_aside: BTreeSet<_> = set_aside.into_iter().map(|voter| voter.label).collect();
        let expected = vote.paper.keys().filter(|who| vote.counted_paper().all(|(other, _)| other != **who));
        let expected: BTreeSet<_> = expected.copied().map(label_of).collect();
        ensure!(set_aside == expected, TheResultIsTheModels, "The envelopes to set aside are {set_aside:?}, not {expected:?}.");
        for (place, question) in vote.rules.questions.iter().enumerate() {
            let envelopes = model.paper_answers(vote, place);
            if envelopes.is_empty() {
                continue;
            }
            let tellers = self.site.officers().await.clone().map(|officer| officer.election(election.id()));
            let count = PaperCount {
                question,
                place: place as u16,
                envelopes: &envelopes,
                decimals: if question.is_by_head { 0 } else { model.decimals },
            };
            count.check_heads_are_refused(&tellers[0]).await?;
            if question.is_ranked() {
                count.check_file(&tellers[0], None).await?;
                // Only a first question is ever corrected.
                for &name in &question.options {
                    let is_corrected = |made: &Corrected| made.id == election.id() && made.old == name;
                    if place == 0 && self.year.corrections.iter().any(is_corrected) {
                        count.check_file(&tellers[1], Some(name)).await?;
                    }
                }
            }
            for teller in tellers {
                teller.count_paper_full(count.place, &figures(question, &envelopes)).await?;
            }
        }
        Ok(())
    }

    async fn tell_those_whose_paper_wins(&mut self, item: usize, election: &Election) -> Checked {
        let vote = self.year.model.votes[item].clone();
        for who in vote.paper.keys().copied().filter(|who| vote.online.contains_key(who)) {
            let standing = match self.member(who).await {
                Ok(member) => member.client().election(election.id()).await?.election.full.standing,
                Err(Setback::Fault(fault)) => return Err(fault),
                Err(_) => return Err(Fault::new(Law::WhatIsAllowedWorks, format!("The link of {} does not work.", Person(who)))),
            };
            let is_told = standing.and_then(|standing| standing.paper) == Some(PaperStanding::ReplacesOnline);
            let own = self
                .year
                .confirmed
                .iter_mut()
                .filter(|confirmed| (confirmed.who, confirmed.ballot.election) == (who, election.id()));
            own.for_each(|confirmed| confirmed.is_known_to_be_replaced = is_told);
        }
        Ok(())
    }
}

/// Under its own rules, a ranking records no lot that only orders its table. Neither does a pairwise count where ties fail.
fn may_hide_a_lot(question: &Question) -> bool {
    let is_pairwise = matches!(question.method, CountMethodId::RankedPairs | CountMethodId::Schulze);
    question.is_ranked() && (!question.own.are_none() || (is_pairwise && question.ties_fail))
}

/// The paper of one question, as its tellers have it before them.
struct PaperCount<'a> {
    question: &'a Question,
    place: u16,
    envelopes: &'a [Weighed],
    decimals: u8,
}

impl PaperCount<'_> {
    /// A teller overlooks the weights, and gives each paper one vote.
    async fn check_heads_are_refused(&self, teller: &Election) -> Checked {
        let one_vote = 10_u64.pow(self.decimals.into());
        let heads: Vec<Weighed> = self.envelopes.iter().map(|(_, answer)| (one_vote, answer.clone())).collect();
        if weight_of(&heads) == weight_of(self.envelopes) {
            return Ok(());
        }
        let answer = teller.count_paper_full(self.place, &figures(self.question, &heads)).await.map(drop);
        let is_refused = answer.as_ref().is_err_and(|error| error.has_code("paper_figures") || error.has_code("paper_exceeds"));
        ensure!(is_refused, WhatIsForbiddenIsRefused, "A teller counts heads instead of weights, and gets {answer:?}.");
        Ok(())
    }

    /// A teller's file gives the rankings that are on the paper. It has the names as they were announced, except the `corrected` one.
    async fn check_file(&self, teller: &Election, corrected: Option<Name>) -> Checked {
        let expected = figures(self.question, self.envelopes);
        if expected.valid == 0 {
            return Ok(());
        }
        let spell = |name: &Name| if corrected == Some(*name) { full_name(name) } else { (*name).to_owned() };
        let mut file = String::new();
        for (weight, answer) in self.envelopes {
            if !answer.is_empty() && *answer != [SPOILT] {
                let names: Vec<String> = answer.iter().map(spell).collect();
                writeln!(file, "{}: {}", decimal(*weight, self.decimals), names.join(" > ")).unwrap();
            }
        }
        let found = teller.read_ballot_file(self.place, file.as_bytes()).await?.figures;
        let is_right = found.valid == expected.valid && by_ranking(&found) == by_ranking(&expected);
        ensure!(is_right, TheResultIsTheModels, "A teller's file is read as {found:?}:\n{file}");
        Ok(())
    }
}

fn by_ranking(figures: &FiguresModel) -> BTreeMap<&[Vec<u16>], u64> {
    let mut weights = BTreeMap::new();
    for counted in figures.rankings.iter().flatten() {
        *weights.entry(counted.ranking.as_slice()).or_default() += counted.weight;
    }
    weights
}

/// What honest tellers find in the envelopes.
fn figures(question: &Question, envelopes: &[Weighed]) -> FiguresModel {
    let (spoilt, readable): (Vec<_>, Vec<_>) = envelopes.iter().cloned().partition(|(_, answer)| *answer == [SPOILT]);
    let (blank, valid): (Vec<_>, Vec<_>) = readable.into_iter().partition(|(_, answer)| answer.is_empty());
    let index = |name| question.options.iter().position(|option| *option == name).unwrap() as u16;
    let ranking = |(weight, answer): &'_ Weighed| CountedRanking {
        ranking: answer.iter().map(|name| vec![index(*name)]).collect(),
        weight: *weight,
    };
    let sum = |option: &&'static str| valid.iter().map(|(weight, answer)| weight * question.worth(answer, option)).sum::<u64>();
    let against = |option: &&'static str| -> u64 {
        valid.iter().map(|(weight, answer)| weight * u64::from(question.says_no(answer, option))).sum()
    };
    let no_votes = question.options.iter().filter(|_| question.own.is_yes_no).map(against);
    let of_list = |list: &'static str| -> u64 {
        valid.iter().filter(|(_, answer)| employer_of(answer[0]) == Some(list)).map(|(weight, _)| weight).sum()
    };
    let lists = question.rivals().into_iter().filter(|_| question.own.open_lists == Some(OpenLists::StrikeOuts)).map(of_list);
    FiguresModel {
        valid: weight_of(&valid),
        blank: weight_of(&blank),
        invalid: weight_of(&spoilt),
        votes: (!question.is_ranked()).then(|| question.options.iter().map(sum).chain(no_votes).chain(lists).collect()),
        rankings: question.is_ranked().then(|| valid.iter().map(ranking).collect()),
    }
}
