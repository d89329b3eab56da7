//! Copies the topics and the votes of an agenda, with their candidates and papers as far as these are still there.

use voting_api::codes::Code;
use voting_api::motions::is_proposal;
use voting_api::{CopyNote, CopyNoteKind, NO_START, VoteTime};
use voting_core::election::{Attachment, Charter, Contest, ElectionDefinition, Question};
use voting_core::entry::{Proceeding, Topic};
use voting_core::ids::{Digest, ElectionId, ItemId};
use voting_core::state::{ElectionState, LedgerState, VoteState};
use voting_gateway_base::jobs;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{candidates, is_from_floor, is_vacant_post};
use voting_gateway_elections::elections::derive::{Derived, History, Start, derive, next_years_vote};
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::current_charter::reworded;

use super::announced::Item;
use super::notes::on_difference;
use crate::meetings::service::Meetings;
use crate::meetings::since::{all_corrections, with_all_withdrawals};

/// Changes the charter of each vote that is copied.
pub(crate) type Adaptation<'a> = dyn Fn(Charter) -> Charter + Sync + 'a;

/// What an agenda is copied for.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'a> {
    NextYear,
    /// It gets only the notes on how its votes differ.
    Practice(&'a Adaptation<'a>),
}

impl Meetings {
    /// Sets up the items one after the other, which gives them their order.
    pub(super) async fn copy_items(
        &self,
        items: &[Item],
        meeting: ElectionId,
        purpose: Purpose<'_>,
    ) -> Result<Vec<CopyNote>, Problem> {
        let mut notes = Vec::new();
        for item in items {
            let id = id_in(meeting, item.id());
            let (title, found) = match item {
                Item::Topic(topic) => {
                    let mut found = self.copy_topic(topic, meeting, id).await?;
                    found.extend(carried_over(&topic.title, Vec::new(), &topic.attachments));
                    (topic.title.clone(), if matches!(purpose, Purpose::NextYear) { found } else { Vec::new() })
                }
                Item::Vote(vote) => self.copy_vote(vote, meeting, id, purpose).await?,
            };
            notes.extend(found.into_iter().map(|note| note.on(id.to_string(), &title)));
            jobs::pulse();
        }
        Ok(notes)
    }

    async fn copy_topic(&self, earlier: &Topic, meeting: ElectionId, id: ItemId) -> Result<Vec<CopyNote>, Problem> {
        let (mut topic, mut notes) = (earlier.clone(), Vec::new());
        topic.id = id;
        topic.attachments = self.stored_documents(&earlier.attachments, &earlier.title, &mut notes).await?;
        self.elections.keep_documents(meeting, &topic).await?;
        let plan = |_: &LedgerState, copy: &ElectionState| -> Result<Option<Proceeding>, Problem> {
            let is_copied = copy.proceedings().topic(id).is_some() || copy.proceedings().is_withdrawn(id);
            Ok((!is_copied).then(|| Proceeding::Topic(topic.clone())))
        };
        self.elections.proceed(meeting, &plan).await?;
        Ok(notes)
    }

    /// Returns the copy's title, and its notes.
    async fn copy_vote(
        &self,
        earlier: &ElectionState,
        meeting: ElectionId,
        id: ItemId,
        purpose: Purpose<'_>,
    ) -> Result<(String, Vec<CopyNote>), Problem> {
        let (Derived { charter, differences }, mut notes) = match purpose {
            Purpose::Practice(adapt) => (derive(earlier, Start::Afresh, |charter| Ok(adapt(charter)))?, Vec::new()),
            Purpose::NextYear => {
                let history = self.elections.history(earlier).await?;
                let derived = next_years_vote(earlier, &history, |charter| self.after_all_rounds(earlier, charter))?;
                let notes = to_check(earlier, &history, &derived.charter);
                (derived, notes)
            }
        };
        notes.extend(differences.ballot.into_iter().map(on_difference));
        let Charter { definition, terms } = charter;
        let title = definition.title.clone();
        let mut questions = Vec::new();
        for (at, contest) in definition.contests.iter().enumerate() {
            questions.push(self.with_stored_files(contest, terms.question(at), &mut notes).await?);
        }
        let (meeting, audiences) = (self.current(meeting)?, terms.audiences().to_vec());
        let (registrar, created_by) = (meeting.definition().registrar, meeting.definition().created_by.clone());
        let definition = ElectionDefinition { id: id.vote(), opens_at: NO_START, registrar, created_by, ..definition };
        let charter = Charter { definition, terms: terms.with_questions(audiences, questions) };
        // This gives it the new meeting's key, and refuses it if that lacks its group.
        match self.create_vote(&meeting, charter, VoteTime::Later).await {
            // A group goes with the last vote that needs it, so that of a vacant post may be gone.
            Err(problem)
                if problem.is(Code::UnknownGroup) && (is_vacant_post(earlier) || earlier.terms().nominations().is_some()) =>
            {
                let message = format!("“{title}” was not copied, because the meeting no longer has its group. Set it up again.");
                Ok((title, vec![CopyNote::new(CopyNoteKind::Other, message)]))
            }
            created => created.map(|()| (title, notes)),
        }
    }

    /// Gives the charter of a vote the withdrawals and the corrections of all its rounds.
    fn after_all_rounds(&self, vote: &ElectionState, charter: Charter) -> Result<Charter, Problem> {
        self.outlined(roll_id(vote), |outline| {
            let charter = with_all_withdrawals(outline, vote, charter);
            let corrections = all_corrections(outline, vote, &charter);
            Ok(reworded(charter, &corrections))
        })
    }

    pub(super) async fn with_stored_files(
        &self,
        contest: &Contest,
        earlier: &Question,
        notes: &mut Vec<CopyNote>,
    ) -> Result<Question, Problem> {
        let attachments = self.stored_documents(&earlier.attachments, &contest.title, notes).await?;
        let mut presentations = earlier.presentations.clone();
        for shown in &mut presentations {
            let name = contest.options.get(usize::from(shown.option)).map_or("", |option| option.name.as_str());
            for (what, file) in [("photo", &mut shown.photo), ("statement", &mut shown.statement)] {
                let Some(hash) = *file else { continue };
                if !self.elections.has_file(hash).await? {
                    *file = None;
                    let message = format!("The {what} of {name} is no longer stored. Upload it again.");
                    notes.push(CopyNote::new(CopyNoteKind::FileMissing, message).naming(name));
                }
            }
        }
        presentations.retain(|shown| shown.photo.is_some() || shown.statement.is_some());
        Ok(Question { attachments, presentations, ..earlier.clone() })
    }

    async fn stored_documents(
        &self,
        all: &[Attachment],
        title: &str,
        notes: &mut Vec<CopyNote>,
    ) -> Result<Vec<Attachment>, Problem> {
        let mut stored = Vec::new();
        for document in all {
            if self.elections.has_file(document.sha256).await? {
                stored.push(document.clone());
            } else {
                let message = format!("The document “{}” of “{title}” is no longer stored. Upload it again.", document.name);
                notes.push(CopyNote::new(CopyNoteKind::FileMissing, message).naming(&document.name));
            }
        }
        Ok(stored)
    }
}

/// Returns what the organiser should look at in next year's copy of a vote.
fn to_check(earlier: &ElectionState, history: &History, copy: &Charter) -> Vec<CopyNote> {
    let title = &copy.definition.title;
    let contests = copy.rules().contests;
    let mut notes = Vec::new();
    let was_only_made_by_head = history.was_made_by_head() && !is_from_floor(earlier);
    if !earlier.vote().is_some_and(VoteState::is_prepared) && !was_only_made_by_head {
        let message = format!("“{title}” was edited during the earlier meeting. Check its wording.");
        notes.push(CopyNote::new(CopyNoteKind::Reworded, message));
    }
    if is_vacant_post(earlier) {
        let message = format!(
            "“{title}” left the earlier agenda without a candidate. The copy has the post again: delete it if you do not need it."
        );
        notes.push(CopyNote::new(CopyNoteKind::Other, message));
    }
    let papers: Vec<Attachment> = copy.terms.questions().iter().flat_map(|question| question.attachments.clone()).collect();
    notes.extend(carried_over(title, contests.iter().flat_map(candidates).collect(), &papers));
    notes.extend(named_in_title(&contests));
    notes.extend(sitting_members(copy));
    notes
}

/// Says what an item keeps that is usually new each year.
fn carried_over(title: &str, standing: Vec<String>, papers: &[Attachment]) -> Option<CopyNote> {
    let papers: Vec<String> = papers.iter().map(|paper| paper.name.clone()).collect();
    let lists = [("candidates", standing), ("papers", papers)].into_iter().filter(|(_, names)| !names.is_empty());
    let kept = lists.map(|(what, names)| format!("{what} ({})", names.join(", "))).collect::<Vec<_>>().join(" and ");
    (!kept.is_empty()).then(|| CopyNote::new(CopyNoteKind::Other, format!("“{title}” still has the earlier meeting's {kept}.")))
}

/// The members who sat at the last election are seldom those who sit at the next.
fn sitting_members(Charter { definition, terms }: &Charter) -> Option<CopyNote> {
    let title = &definition.title;
    let has_any = terms.all_bylaws().iter().flat_map(|bylaws| &bylaws.limits).any(|limit| !limit.held.is_empty());
    let message = format!("The rules of “{title}” still count the seats that sitting members held last time. Check these numbers.");
    has_any.then(|| CopyNote::new(CopyNoteKind::Other, message))
}

/// A sole candidate who was put as For or Against is known only by a title such as `Treasurer: Ada`, which any motion may have.
fn named_in_title(contests: &[Contest]) -> Option<CopyNote> {
    let title = &contests.iter().find(|contest| is_proposal(contest) && contest.title.contains(": "))?.title;
    Some(CopyNote::new(
        CopyNoteKind::Other,
        format!("If “{title}” is an election, it still names the earlier meeting's candidate."),
    ))
}

/// Returns the id that an item has in the copy. That of a vote must name the meeting's chain.
fn id_in(copy: ElectionId, earlier: ItemId) -> ItemId {
    ItemId::derived(copy, Digest::of_parts("voting/copied-item/v1", &[&copy.0, &earlier.0]))
}
