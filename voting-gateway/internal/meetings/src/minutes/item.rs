//! All that happened to one item of the agenda: its amendments, its votes and the chair's decisions.

use voting_api::{AgendaItem, AgendaKind, AgendaStatus, AmendmentModel, AmendmentStatus, DecisionModel, SetAsideBy};
use voting_core::election::{Attachment, Phase};
use voting_core::entry::{Proceeding, Wording};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, Position};
use voting_gateway_elections::agenda::{casting_votes, corrected_wording, decision_rules, decision_sentence};
use voting_gateway_statements::declared::{chairs_word, changes};
use voting_minutes::proceedings::{Amendment, Ballot, Declaration, Entry, Item, Note};
use voting_minutes::{End, Meeting};

use super::course::{Course, Passage, ballot};
use super::outcome;

impl Course<'_> {
    pub(super) fn title(&self, item: &AgendaItem) -> String {
        self.vote(&item.id).map_or_else(|| item.title.clone(), |vote| self.reader.title(vote))
    }

    /// The heading, what was announced, and the secretary's text.
    pub(super) fn beginning(&self, item: &AgendaItem) -> Vec<Entry> {
        let (text, attachments) = self.subject(item);
        let mut heading = Item::default();
        heading.title = self.title(item);
        // A ballot says all of this itself.
        if !self.has_ballot(item) {
            heading.text = if item.amendments.is_empty() { text.to_owned() } else { String::new() };
            heading.attachments = attachments.iter().map(|file| (file.name.clone(), file.sha256.to_string())).collect();
            heading.is_from_floor = item.from_floor;
            let vote = self.vote(&item.id).filter(|_| item.kind != AgendaKind::Ballot);
            heading.audience = vote.and_then(|vote| vote.terms().audience_name(0)).map(str::to_owned);
        }
        let mut entries = vec![Entry::Item(heading)];
        entries.extend(outcome::entries(&item.outcomes, item.outcomes.len() > 1, self.reader));
        if !item.amendments.is_empty() {
            // Amendments list their changes against the corrected words.
            entries.extend(self.vote(&item.id).map(|vote| Entry::OriginalWording(corrected_wording(vote).to_owned())));
        }
        entries.extend(self.note(&item.id));
        entries
    }

    pub(super) fn continuation(&self, item: &AgendaItem) -> Entry {
        let mut heading = Item::default();
        (heading.title, heading.is_continued) = (self.title(item), true);
        Entry::Item(heading)
    }

    /// Returns what happened, the earliest first. It is empty if the meeting has not turned to the item.
    pub(super) fn events(&self, item: &AgendaItem) -> Vec<Passage> {
        let id = item.id.parse::<ItemId>().ok();
        let debates = self.positions(|proceeding| id.is_some() && *proceeding == Proceeding::Debate(id));
        let mut events: Vec<Passage> = Vec::new();
        for (amendment, number) in item.amendments.iter().zip(1..) {
            events.extend(self.amendment(item, amendment, number));
        }
        if let Some(last) = events.iter().map(|(position, _)| *position).max() {
            let mut entries = vec![Entry::FinalWording(item.final_wording.clone())];
            entries
                .extend((item.final_wording.is_some() && item.set_aside > 0).then_some(Entry::SetAsideByAmendment(item.set_aside)));
            events.push((last, entries));
        }
        events.extend(debates.into_iter().map(|position| (Some(position), Vec::new())));
        events.extend(self.outcomes(item, &item.votes, &item.decisions, None));
        events.sort_by_key(|(position, _)| *position);
        events
    }

    /// What follows the last event.
    pub(super) fn ending(&self, item: &AgendaItem) -> Vec<Entry> {
        let set_aside = match item.set_aside_by {
            Some(SetAsideBy::Decision) => Some(Entry::SetAsideByDecision(item.set_aside)),
            Some(SetAsideBy::Cancellation) => Some(Entry::SetAsideByCancellation(item.set_aside)),
            Some(SetAsideBy::Repeat) => Some(Entry::SetAsideByRepeat(item.set_aside)),
            _ => None, // those of an amended motion follow its final wording
        };
        let is_not_put = item.status == AgendaStatus::Dropped && item.kind != AgendaKind::Topic && !self.has_ballot(item);
        let entries = [set_aside, is_not_put.then_some(Entry::NotPut)];
        entries.into_iter().flatten().collect()
    }

    /// A vote that takes the place of an announced one is set up during the meeting, but its subject is as old as its item. The
    /// wordings of an amended motion stand above their votes already.
    pub(super) fn adapt_votes(&self, item: &AgendaItem, recorded: &mut Meeting) {
        let wording = self.wording(item);
        let of_amendments = item.amendments.iter().map(|amendment| (&amendment.votes, &amendment.wording, false));
        for (votes, wording, is_from_floor) in of_amendments.chain([(&item.votes, &wording, item.from_floor)]) {
            for (id, (at, _)) in votes.iter().filter_map(|id| Some((id, self.call(id)?))) {
                let Some(vote) = recorded.votes.get_mut(at) else { continue };
                vote.is_from_floor = is_from_floor;
                if let (End::Counted { count, .. }, false) = (&mut vote.end, item.amendments.is_empty()) {
                    let is_on_it = self.vote(id).is_some_and(|vote| corrected_wording(vote) == wording.as_str());
                    for question in &mut count.questions {
                        // The remark on ballots that were left sealed follows the wording, and must stay.
                        let remark = question.wording.strip_prefix(&format!("{wording}\n\n")).filter(|_| is_on_it);
                        if remark.is_some() || question.wording == *wording {
                            question.wording = remark.unwrap_or_default().to_owned();
                        }
                    }
                }
            }
        }
    }

    fn amendment(&self, item: &AgendaItem, model: &AmendmentModel, number: u64) -> Vec<Passage> {
        let id = model.id.parse::<ItemId>().ok();
        let moved = self.positions(|proceeding| matches!(proceeding, Proceeding::Amendment(it) if Some(it.id) == id));
        let withdrawn = self.positions(|proceeding| matches!(proceeding, Proceeding::Withdrawal(it) if Some(*it) == id));
        let mut amendment = Amendment::default();
        (amendment.number, amendment.changes, amendment.wording) = (number, changes(&model.changes), model.wording.clone());
        let motion: Vec<_> = [Entry::Amendment(amendment)].into_iter().chain(self.note(&model.id)).collect();
        let mut events = vec![(moved.first().copied(), motion)];
        events.extend(self.outcomes(item, &model.votes, &model.decisions, Some(number)));
        events.extend(withdrawn.into_iter().map(|position| (Some(position), vec![Entry::AmendmentWithdrawn(number)])));
        // A ballot that is held back, or tied, says so itself.
        let is_cancelled = |vote: &String| self.vote(vote).is_none_or(|vote| vote.phase() == Phase::Cancelled);
        if model.status == AmendmentStatus::Pending && model.votes.iter().all(is_cancelled) {
            let last = events.iter().filter_map(|(position, _)| *position).max();
            events.push((last, vec![Entry::AmendmentUndecided(number)]));
        }
        events
    }

    /// Returns the ballots and the decisions on an item, or on its amendment with this number. A casting vote is part of its ballot.
    fn outcomes(&self, item: &AgendaItem, votes: &[String], decisions: &[DecisionModel], amendment: Option<u64>) -> Vec<Passage> {
        let tied_question = |decision: &DecisionModel| decision.contest.filter(|_| decision.retracted_at.is_none());
        // One that was taken back stands right above the one that took its place.
        let replaces = |later: &DecisionModel, earlier: &DecisionModel| {
            let is_same_tie = later.subject == earlier.subject && later.contest == earlier.contest;
            is_same_tie && tied_question(later).is_some() && earlier.retracted_at.is_some()
        };
        let mut events = Vec::new();
        for vote in votes {
            let Some((at, position)) = self.call(vote) else { continue };
            let mut entry = ballot(at);
            entry.amendment = amendment;
            entry.summaries =
                outcome::summaries(item.amendments.iter().flat_map(|it| &it.outcomes).chain(&item.outcomes), vote, self.reader);
            for decision in decisions.iter().filter(|decision| decision.subject == *vote) {
                if let (Some(question), Some((_, mut declaration))) = (tied_question(decision), self.declaration(decision)) {
                    let replaced = decisions.iter().filter(|earlier| replaces(decision, earlier));
                    declaration.replaces = replaced.filter_map(|earlier| Some(self.declaration(earlier)?.1)).collect();
                    entry.casting_votes.push((usize::from(question), declaration));
                }
            }
            events.push((Some(position), vec![Entry::Ballot(entry)]));
        }
        for decision in decisions.iter().filter(|decision| tied_question(decision).is_none()) {
            if decisions.iter().any(|later| replaces(later, decision)) {
                continue;
            }
            let Some((position, mut declaration)) = self.declaration(decision) else { continue };
            declaration.amendment = amendment;
            if amendment.is_none() && decision.title != item.title {
                declaration.title.clone_from(&decision.title);
            }
            let stands_above = self.states_wording(item) && decision.wording == self.wording(item);
            if amendment.is_none() && decision.wording != decision.title && !stands_above {
                declaration.wording.clone_from(&decision.wording);
            }
            events.push((Some(position), vec![Entry::Decision(declaration)]));
        }
        events
    }

    /// Returns the casting votes on one vote, for minutes that have only that vote.
    pub(super) fn casting_votes(&self, vote: &ElectionState) -> Ballot {
        let mut entry = ballot(0);
        for decision in casting_votes(self.meeting, vote) {
            if let (Some(question), Some((_, declaration))) = (decision.contest, self.declaration(&decision)) {
                entry.casting_votes.push((usize::from(question), declaration));
            }
        }
        entry
    }

    fn declaration(&self, decision: &DecisionModel) -> Option<(Position, Declaration)> {
        let (minuted, words) = (self.meeting.proceedings().get(decision.number)?, self.reader.words());
        let at = self.reader.time(minuted.timestamp);
        // Only the ledger says which round's rules apply.
        let Proceeding::Decision(recorded) = &minuted.proceeding else { return None };
        let vote = self.vote(&recorded.subject.to_string());
        let sentence = decision_sentence(decision, vote, words);
        let mut declaration = Declaration::new(sentence, chairs_word(words, decision), at, self.presence(minuted));
        declaration.rules = decision_rules(decision, vote, words);
        let reason = || decision.retracted_because.clone().unwrap_or_default();
        declaration.retraction = decision.retracted_at.as_deref().map(|at| (self.time(at), reason()));
        Some((minuted.position, declaration))
    }

    fn note(&self, id: &str) -> Option<Entry> {
        let written = self.text.note(id)?;
        let mut note = Note::default();
        (note.mover, note.seconder, note.text) = (written.mover.clone(), written.seconder.clone(), written.text.clone());
        Some(Entry::Note(note))
    }

    /// Returns the text and the files of a topic, or of a vote on one question.
    fn subject(&self, item: &AgendaItem) -> (&str, &[Attachment]) {
        let topic = item.id.parse::<ItemId>().ok().and_then(|id| self.meeting.proceedings().topic(id));
        let vote = if item.kind == AgendaKind::Ballot { None } else { self.vote(&item.id) };
        match (topic, vote) {
            (Some(topic), _) => (topic.text.as_str(), topic.attachments.as_slice()),
            (None, Some(vote)) => {
                let text = vote.wording(&Wording::QuestionText { question: 0 }).unwrap_or_default();
                (text, vote.terms().question(0).attachments.as_slice())
            }
            (None, None) => ("", [].as_slice()),
        }
    }

    fn original(&self, item: &AgendaItem) -> String {
        let of_vote = self.vote(&item.id).map(corrected_wording);
        of_vote.unwrap_or_else(|| self.subject(item).0).to_owned()
    }

    fn wording(&self, item: &AgendaItem) -> String {
        item.final_wording.clone().unwrap_or_else(|| self.original(item))
    }

    /// Whether the item's heading, its amendments or a ballot give its wording. A cancelled ballot has none.
    fn states_wording(&self, item: &AgendaItem) -> bool {
        let is_published = |id: &String| self.vote(id).is_some_and(|vote| vote.phase() == Phase::Published);
        !self.has_ballot(item) || !item.amendments.is_empty() || item.votes.iter().any(is_published)
    }

    fn has_ballot(&self, item: &AgendaItem) -> bool {
        item.votes.iter().any(|vote| self.call(vote).is_some())
    }

    /// Returns a vote's index in the minutes, and when it was called.
    fn call(&self, vote: &str) -> Option<(usize, Position)> {
        let id: ElectionId = vote.parse().ok()?;
        self.called.iter().enumerate().find(|(_, (called, _))| *called == id).map(|(at, (_, call))| (at, call.position))
    }

    /// The id of a topic is anybody's choice, so it must not lead to an election outside the meeting.
    fn vote(&self, id: &str) -> Option<&ElectionState> {
        let vote: &ElectionState = self.state.election(id.parse::<ElectionId>().ok()?)?.as_ref();
        (vote.meeting_id() == Some(self.meeting.id())).then_some(vote)
    }

    fn positions(&self, is_wanted: impl Fn(&Proceeding) -> bool) -> Vec<Position> {
        self.meeting.proceedings().iter().filter(|minuted| is_wanted(&minuted.proceeding)).map(|minuted| minuted.position).collect()
    }
}
