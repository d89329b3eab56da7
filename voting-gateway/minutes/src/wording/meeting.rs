//! The head of a meeting's minutes, and each of its votes with those who were there.

use super::{Words, in_a_line};
use crate::document::{Block, Column, Role, Row, Section, Table};
use crate::held::HeldVote;
use crate::model::{Count, End, Headcount, Meeting, NamedBallot, Secrecy, Vote};
use crate::partner::Partner;
use crate::proceedings::{Attendance, Ballot, Entry, Item, Proceedings};

/// More questions than this get a further table of names, since their columns would be too narrow to read.
const MAX_CHOICE_COLUMNS: usize = 4;

impl Words {
    pub(super) fn meeting(self, meeting: &Meeting, proceedings: &Proceedings, partner: Option<&Partner>) -> Section {
        let Proceedings { place, announced, attendance, entries, .. } = proceedings;
        let mut facts: Vec<_> =
            (!place.is_empty()).then(|| self.fact("minutes-meeting-place", place.clone())).into_iter().collect();
        let times = [
            ("minutes-meeting-announced", announced),
            ("minutes-meeting-opened", &meeting.opened),
            ("minutes-meeting-closed", &meeting.closed),
        ];
        facts.extend(times.into_iter().filter_map(|(key, at)| Some(self.fact(key, self.time(at.as_ref()?)))));
        facts.push(self.fact("minutes-meeting-members", self.headcount(meeting.members)));
        if let Some(Attendance { present, represented, .. }) = *attendance {
            facts.push(self.fact("minutes-meeting-attendance", self.attendees(present, represented)));
        }
        let missed_quorum = attendance.and_then(|attendance| self.quorum(attendance.missed_quorum?));
        facts.extend(missed_quorum.clone().map(|quorum| self.fact("minutes-facts-quorum", quorum)));
        if !matches!(meeting.secrecy, Secrecy::Open) && meeting.votes.iter().any(|vote| vote.is_secret) {
            let is_mixed = meeting.votes.iter().any(|vote| matches!(&vote.end, End::Counted { count, .. } if count.is_mixed));
            let halves = partner.map(|partner| self.halves_of_meeting(partner, meeting));
            facts.extend(self.secrecy("minutes-meeting-secret-votes", &meeting.secrecy, halves, is_mixed));
        }
        facts.extend(self.incidents(&meeting.incidents));
        let is_over = meeting.is_cancelled || meeting.closed.is_some();
        let warnings = [
            meeting.is_cancelled.then_some("result-reason-meeting-cancelled"),
            (!is_over).then_some("minutes-meeting-running"),
            missed_quorum.is_some().then_some(if is_over { "minutes-meeting-no-quorum" } else { "minutes-meeting-no-quorum-yet" }),
        ];
        let mut blocks: Section = warnings.into_iter().flatten().map(|key| self.paragraph(Role::Strong, key)).collect();
        blocks.push(Block::Facts(facts));
        if meeting.votes.is_empty() && !entries.iter().any(|entry| matches!(entry, Entry::Decision(_))) {
            blocks.push(self.paragraph(Role::Body, "minutes-meeting-no-votes"));
        }
        blocks
    }

    /// A vote is headed by its number and title. Within an item, it does not repeat the item's title.
    pub(super) fn vote_heading(self, vote: &Vote, ballot: &Ballot, item: Option<&Item>) -> Block {
        let number = ballot.vote as u64 + 1;
        let Some(item) = item else { return Block::Text(Role::Heading, self.numbered(number, &vote.title)) };
        let label = self.texts.say("minutes-vote-numbered", &[("number", &number.to_string())]);
        let subject = match ballot.amendment {
            Some(amendment) => self.texts.say("minutes-amendment", &[("number", &amendment.to_string())]),
            None if vote.title == item.title => return Block::Text(Role::Subheading, label),
            None => vote.title.clone(),
        };
        Block::Text(Role::Subheading, self.texts.say("format-labelled", &[("label", &label), ("value", &subject)]))
    }

    /// Words a vote, without its heading and its roll call.
    pub(super) fn vote(self, vote: &Vote, ballot: &Ballot, held: Option<&HeldVote>) -> Vec<Block> {
        let words = Self { is_on_amendment: ballot.amendment.is_some(), awaits_casting_vote: ballot.awaits_casting_vote, ..self };
        let mut record = Vec::from(self.circumstances(vote, ballot).map(|line| Block::Text(Role::Lead, line)));
        match &vote.end {
            End::Unfinished => match held {
                Some(held) => record.extend(words.held(vote, ballot, held)),
                None => record.push(self.paragraph(Role::Strong, "minutes-vote-unfinished")),
            },
            End::Cancelled(reason) => {
                record.push(Block::Text(Role::Strong, self.texts.say("minutes-vote-cancelled", &[("reason", reason)])));
                record.extend(self.incidents(&ballot.withdrawals).into_iter().map(|fact| self.fact_as_note(fact)));
            }
            End::Counted { count, .. } => {
                for (at, question) in count.questions.iter().enumerate() {
                    if count.questions.len() > 1 || question.title != vote.title {
                        record.push(Block::Text(Role::Subheading, question.title.clone()));
                    }
                    record.extend(words.within(question).question(question, ballot, at));
                }
                let facts = self.incidents(&count.incidents).into_iter().chain(self.hashes(count, ballot));
                record.extend(facts.map(|fact| self.fact_as_note(fact)));
            }
        }
        record
    }

    fn fact_as_note(self, (label, value): (String, String)) -> Block {
        Block::Text(Role::Note, self.texts.say("format-labelled", &[("label", &label), ("value", &value)]))
    }

    pub(super) fn attendees(self, present: Headcount, represented: Option<Headcount>) -> String {
        in_a_line([
            Some(self.texts.labelled("minutes-vote-present", &self.headcount(present))),
            represented.map(|members| self.texts.labelled("minutes-vote-represented", &self.headcount(members))),
        ])
    }

    /// Says how and when the vote was held, and then who was there.
    fn circumstances(self, vote: &Vote, ballot: &Ballot) -> [String; 2] {
        let texts = self.texts;
        // Own rules may have a quorum too.
        let has_own_rules = ballot.own_rules.iter().any(|(_, own)| !own.rules.is_empty());
        let whose = if has_own_rules { "minutes-quorum-of-meeting" } else { "minutes-facts-quorum" };
        let how = [
            Some(texts.text(if vote.is_secret { "minutes-vote-secret" } else { "minutes-vote-by-name" })),
            vote.is_from_floor.then(|| texts.text("minutes-vote-from-floor")),
            vote.follows.map(|earlier| texts.say("minutes-vote-follows", &[("number", &(earlier + 1).to_string())])),
            Some(vote.closed.as_ref().map_or_else(|| self.time(&vote.called), |closed| self.period(&vote.called, closed))),
        ];
        let who = [
            Some(self.attendees(vote.present, vote.represented)),
            (vote.early > 0).then(|| texts.labelled("minutes-vote-early", &texts.number(vote.early))),
            Some(texts.labelled("minutes-facts-entitled", &self.headcount(vote.entitled))),
            self.quorum(vote.quorum).map(|quorum| texts.labelled(whose, &quorum)),
        ];
        [in_a_line(how), in_a_line(who)]
    }

    /// Returns the tables of how each member voted, if the minutes name them.
    pub(super) fn roll_calls(self, vote: &Vote, ballot: &Ballot) -> Vec<Section> {
        let (questions, names) = match &vote.end {
            End::Counted { count: Count { questions, .. }, names } if !names.is_empty() => (questions, names),
            _ => return Vec::new(),
        };
        let (texts, number) = (self.texts, ballot.vote + 1);
        let tables = questions.chunks(MAX_CHOICE_COLUMNS).enumerate().map(|(part, shown)| {
            let titles = shown
                .iter()
                .map(|question| if questions.len() > 1 { question.title.clone() } else { texts.text("minutes-names-choice") });
            let headings = [texts.text("minutes-names-member"), texts.text("minutes-names-label")].into_iter().chain(titles);
            let row = |ballot: &NamedBallot| {
                let name = if ballot.name.is_empty() { &ballot.label } else { &ballot.name };
                let name = if ballot.is_by_proxy { texts.say("minutes-names-by-proxy", &[("name", name)]) } else { name.clone() };
                let choices = ballot.choices.iter().skip(part * MAX_CHOICE_COLUMNS).take(shown.len());
                let choices = choices.zip(shown).map(|(choice, question)| {
                    if choice.is_empty() { texts.text("minutes-names-abstained") } else { self.answer(question, choice) }
                });
                Row { cells: [name, ballot.label.clone()].into_iter().chain(choices).collect(), is_strong: false }
            };
            let columns = headings.map(|heading| Column { heading, has_figures: false }).collect();
            let title = texts.say("minutes-names-title", &[("number", &number.to_string())]);
            vec![Block::Text(Role::Subheading, title), Block::Table(Table { columns, rows: names.iter().map(row).collect() })]
        });
        tables.collect()
    }
}
