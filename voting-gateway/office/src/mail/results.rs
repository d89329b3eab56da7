//! What a result mail reports. That of a meeting has the items of its agenda, in the order in which they were decided.

use std::sync::Arc;

use voting_api::{AgendaItem, AgendaKind, AmendmentModel, DecisionModel, DecisionOutcome, Scale};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::{ElectionState, LedgerState, Position, Record};

use super::service::Mail;
use super::template::{Caption, CastingVote, Draft, Figures, Language, Results};
use crate::partner_words::PartnerWords;
use crate::{agenda, decision_words};

/// With more changes than this, an amendment's wording is easier to read than their list.
const MAX_LISTED_CHANGES: usize = 8;

impl Mail {
    /// Words the results of an election or a meeting, as far as members may know them.
    pub(super) fn figures(&self, election: ElectionId, scale: Scale, language: Language) -> Arc<Vec<Figures>> {
        let state = self.ledgers.chains().of(election).replica.state();
        self.results.get((election, state.height(), scale, language), || {
            let mut results = Results::new(scale, language);
            match state.election(election) {
                Some(meeting) if meeting.is_meeting() => Report { state: &state, meeting, language }.write(&mut results),
                Some(election) => {
                    results.add_counted(election, is_announced(&state, election), &[], Caption::default());
                }
                None => {}
            }
            results.finish()
        })
    }

    /// Adds what an election's partner has reported so far, and the address of its recount. An organiser's text cannot omit them.
    pub(super) async fn add_partner(&self, draft: &mut Draft, id: ElectionId) -> Result<(), StoreError> {
        let state = self.ledgers.chains().of(id).replica.state();
        let Some(election) = state.election(id) else { return Ok(()) };
        let partner = self.partners.of_election(election).await;
        let Some(partner) = partner.map_err(|problem| StoreError::Unavailable(format!("{problem:?}")))? else { return Ok(()) };
        let words = PartnerWords { state: &state, election, partner: &partner, language: draft.language, zone: self.post().zone() };
        let now = self.clock.now();
        draft.remarks.extend(words.reservations(now));
        let afterwards: Vec<String> = words.no_objections(now).into_iter().chain([words.introduction()]).collect();
        draft.further_link = Some((afterwards.join(" "), partner.page.clone()));
        Ok(())
    }
}

fn is_announced(state: &LedgerState, vote: &ElectionState) -> bool {
    state.find_record(vote.id(), &Record::VerdictOnly).is_some()
}

/// One way in which a matter was decided.
enum Outcome<'a> {
    Counted(&'a ElectionState),
    Declared(&'a DecisionModel),
}

struct Report<'a> {
    state: &'a LedgerState,
    meeting: &'a ElectionState,
    language: Language,
}

impl Report<'_> {
    fn write(&self, results: &mut Results) {
        let mut items = agenda::items(self.state, self.meeting);
        items.sort_by_cached_key(|item| {
            let first = |votes: &[String], decisions: &[DecisionModel]| self.outcomes(votes, decisions).first().map(|(at, _)| *at);
            // A motion that was never put may still have had an amendment decided.
            first(&item.votes, &item.decisions).or_else(|| item.amendments.iter().find_map(|it| first(&it.votes, &it.decisions)))
        });
        for item in &items {
            self.write_item(item, results);
        }
    }

    /// Writes an item's amendments, and then what became of it.
    fn write_item(&self, item: &AgendaItem, results: &mut Results) {
        let language = self.language;
        for (number, amendment) in (1_u64..).zip(&item.amendments) {
            let title = language.say("mail-figures-amendment", &[("number", &language.number(number)), ("title", &item.title)]);
            let (label, text) = self.proposal(amendment);
            let wording = Some((label, text.as_str()));
            let caption = Caption { title: Some(&title), wording, is_amendment: true, ..Caption::default() };
            self.write_matter(item, &amendment.votes, &amendment.decisions, caption, results);
        }
        let set_aside =
            (item.set_aside > 0).then(|| language.say("mail-figures-set-aside", &[("ballots", &language.number(item.set_aside))]));
        let announced = self.single_question(item).map(|vote| self.text_of(vote)).filter(|text| !text.is_empty());
        let amended = item.final_wording.as_deref().map(|wording| ("mail-figures-final-wording", wording));
        let wording = amended.or(announced.map(|text| ("mail-figures-wording", text)));
        let caption = Caption { wording, remark: set_aside.as_deref(), ..Caption::default() };
        self.write_matter(item, &item.votes, &item.decisions, caption, results);
    }

    /// Writes each outcome of an item, or of one of its amendments. Only the first has the wording and the remark. A topic's
    /// decision brings its own wording.
    fn write_matter(
        &self,
        item: &AgendaItem,
        votes: &[String],
        decisions: &[DecisionModel],
        mut caption: Caption<'_>,
        results: &mut Results,
    ) {
        let (language, outcomes) = (self.language, self.outcomes(votes, decisions));
        let with_remark = |first: Option<String>, second: Option<&str>| {
            Some(first.as_deref().into_iter().chain(second).collect::<Vec<_>>().join(" ")).filter(|remark| !remark.is_empty())
        };
        for (round, (_, outcome)) in (1..).zip(&outcomes) {
            let is_written = match *outcome {
                Outcome::Counted(vote) => {
                    let is_followed = round < outcomes.len() && vote.definition().contests.len() == 1;
                    let remark = with_remark(is_followed.then(|| language.text("mail-figures-further-round")), caption.remark);
                    let id = vote.id().to_string();
                    let awaits_casting_vote = item.ties.iter().any(|tie| tie.vote == id);
                    let caption = Caption { remark: remark.as_deref(), awaits_casting_vote, ..caption };
                    results.add_counted(vote, is_announced(self.state, vote), &self.casting_votes(vote), caption)
                }
                Outcome::Declared(decision) => {
                    let is_own =
                        item.kind == AgendaKind::Topic && !decision.wording.is_empty() && decision.wording != decision.title;
                    let wording = caption.wording.or(is_own.then_some(("mail-figures-wording", decision.wording.as_str())));
                    let group = self.single_question(item).and_then(|vote| agenda::audience_name(vote, 0));
                    let remark = with_remark(group.map(|group| format!("{}.", language.only_for(group))), caption.remark);
                    let caption = Caption { wording, remark: remark.as_deref(), ..caption };
                    results.add_declared(&decision.title, &self.declaration(decision), caption);
                    true
                }
            };
            if is_written {
                (caption.wording, caption.remark) = (None, None);
            }
        }
    }

    /// Returns the vote that an item was set up as, if that has one question.
    fn single_question(&self, item: &AgendaItem) -> Option<&ElectionState> {
        let vote: &ElectionState = self.state.election(item.id.parse().ok()?)?;
        matches!(item.kind, AgendaKind::Motion | AgendaKind::Election).then_some(vote)
    }

    /// Returns the text of a vote's first question, in the reader's language if it has that.
    fn text_of<'b>(&self, vote: &'b ElectionState) -> &'b str {
        let translation = vote.terms().languages().and_then(|languages| languages.translation(self.language.as_str()));
        let translated = translation.and_then(|translation| Some(translation.contests.first()?.text.as_str()));
        translated.filter(|text| !text.is_empty()).unwrap_or(vote.terms().question(0).text.as_str())
    }

    /// Returns the id of a label, and an amendment's changes or else its whole wording.
    fn proposal(&self, amendment: &AmendmentModel) -> (&'static str, String) {
        let changes = decision_words::changes(&amendment.changes);
        if !(1..=MAX_LISTED_CHANGES).contains(&changes.len()) {
            return ("mail-figures-wording", amendment.wording.clone());
        }
        let sentences: Vec<_> = changes.iter().map(|(old, new)| self.language.change(old, new)).collect();
        ("mail-figures-changes", sentences.join(" "))
    }

    /// Lists the votes that were called and the decisions that stand, the oldest first. A casting vote belongs to its ballot.
    fn outcomes<'b>(&'b self, votes: &[String], decisions: &'b [DecisionModel]) -> Vec<(Position, Outcome<'b>)> {
        let counted = votes.iter().filter_map(|id| {
            let vote: &ElectionState = self.state.election(id.parse().ok()?)?;
            let call = vote.vote()?.call().filter(|_| vote.cancel_reason().is_none())?;
            Some((call.position, Outcome::Counted(vote)))
        });
        let declared = decisions.iter().filter(|decision| decision.retracted_at.is_none() && decision.contest.is_none());
        let declared = declared
            .filter_map(|decision| Some((self.meeting.proceedings().get(decision.number)?.position, Outcome::Declared(decision))));
        let mut all: Vec<_> = counted.chain(declared).collect();
        all.sort_by_key(|(at, _)| *at);
        all
    }

    fn casting_votes(&self, vote: &ElectionState) -> Vec<CastingVote> {
        let casting = |decision: &DecisionModel| {
            let seats = if decision.outcome == DecisionOutcome::Elected { decision.elected.len() } else { 1 };
            Some(CastingVote {
                contest: decision.contest?,
                declaration: self.declaration(decision),
                seats: u16::try_from(seats).ok()?,
            })
        };
        agenda::casting_votes(self.meeting, vote).iter().filter_map(casting).collect()
    }

    fn declaration(&self, decision: &DecisionModel) -> String {
        format!("{}\n{}", decision_words::sentence(*self.language, decision), decision_words::chairs_word(*self.language, decision))
    }
}
