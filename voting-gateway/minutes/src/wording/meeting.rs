//! A meeting, and each of its votes with those who were there.

use super::Words;
use crate::document::{Block, Column, Role, Row, Section, Table};
use crate::held::HeldVote;
use crate::model::{Count, End, Meeting, NamedBallot, Secrecy, Vote};

/// More questions than this get a further table of names, since their columns would be too narrow to read.
const MAX_CHOICE_COLUMNS: usize = 4;

impl Words {
    pub(super) fn meeting(self, meeting: &Meeting) -> Section {
        let times = [("minutes-meeting-opened", &meeting.opened), ("minutes-meeting-closed", &meeting.closed)];
        let mut facts: Vec<_> = times.into_iter().filter_map(|(key, at)| Some(self.fact(key, self.time(at.as_ref()?)))).collect();
        facts.push(self.fact("minutes-meeting-members", self.headcount(meeting.members)));
        if !matches!(meeting.secrecy, Secrecy::Open) && meeting.votes.iter().any(|vote| vote.is_secret) {
            let is_mixed = meeting.votes.iter().any(|vote| matches!(&vote.end, End::Counted { count, .. } if count.is_mixed));
            facts.extend(self.secrecy("minutes-meeting-secret-votes", &meeting.secrecy, is_mixed));
        }
        facts.extend(self.incidents(&meeting.incidents));
        let warning = if meeting.is_cancelled {
            Some("result-reason-meeting-cancelled")
        } else {
            meeting.closed.is_none().then_some("minutes-meeting-running")
        };
        let mut blocks: Section = warning.map(|key| self.paragraph(Role::Strong, key)).into_iter().collect();
        blocks.push(Block::Facts(facts));
        blocks.extend(meeting.votes.is_empty().then(|| self.paragraph(Role::Body, "minutes-meeting-no-votes")));
        blocks
    }

    pub(super) fn votes(self, meeting: &Meeting, held: &[HeldVote]) -> Vec<Section> {
        let word = |(at, vote): (usize, &Vote)| self.vote(vote, at as u64 + 1, held.iter().find(|held| held.vote == at));
        let mut sections: Vec<_> = meeting.votes.iter().enumerate().flat_map(word).collect();
        if !meeting.not_called.is_empty() {
            let titles = meeting.not_called.iter().map(|title| Block::Text(Role::Body, title.clone()));
            sections.push([self.paragraph(Role::Heading, "minutes-meeting-not-called")].into_iter().chain(titles).collect());
        }
        sections
    }

    fn vote(self, vote: &Vote, number: u64, held: Option<&HeldVote>) -> Vec<Section> {
        let mut record = vec![Block::Text(Role::Heading, self.numbered(number, &vote.title))];
        record.extend(self.circumstances(vote).map(|line| Block::Text(Role::Lead, line)));
        let mut lists = Vec::new();
        match &vote.end {
            End::Unfinished => match held {
                Some(held) => record.extend(self.held(vote, held)),
                None => record.push(self.paragraph(Role::Strong, "minutes-vote-unfinished")),
            },
            End::Cancelled(reason) => {
                record.push(Block::Text(Role::Strong, self.texts.say("minutes-vote-cancelled", &[("reason", reason)])))
            }
            End::Counted { count, names } => {
                for question in &count.questions {
                    if count.questions.len() > 1 || question.title != vote.title {
                        record.push(Block::Text(Role::Subheading, question.title.clone()));
                    }
                    record.extend(self.within(question).question(question));
                }
                let facts = self.incidents(&count.incidents).into_iter().chain(self.hashes(count));
                let notes = facts.map(|(label, value)| self.texts.say("format-labelled", &[("label", &label), ("value", &value)]));
                record.extend(notes.map(|note| Block::Text(Role::Note, note)));
                if !names.is_empty() {
                    lists = self.roll_calls(count, names, number);
                }
            }
        }
        [record].into_iter().chain(lists).collect()
    }

    /// Says how and when the vote was held, and then who was there.
    fn circumstances(self, vote: &Vote) -> [String; 2] {
        let texts = self.texts;
        let how = [
            Some(texts.text(if vote.is_secret { "minutes-vote-secret" } else { "minutes-vote-by-name" })),
            vote.is_from_floor.then(|| texts.text("minutes-vote-from-floor")),
            vote.follows.map(|earlier| texts.say("minutes-vote-follows", &[("number", &(earlier + 1).to_string())])),
            Some(vote.closed.as_ref().map_or_else(|| self.time(&vote.called), |closed| self.period(&vote.called, closed))),
        ];
        let who = [
            Some(texts.labelled("minutes-vote-present", &self.headcount(vote.present))),
            vote.represented.map(|members| texts.labelled("minutes-vote-represented", &self.headcount(members))),
            (vote.early > 0).then(|| texts.labelled("minutes-vote-early", &texts.number(vote.early))),
            Some(texts.labelled("minutes-facts-entitled", &self.headcount(vote.entitled))),
            self.quorum(vote.quorum).map(|quorum| texts.labelled("minutes-facts-quorum", &quorum)),
        ];
        [&how[..], &who[..]].map(|parts| parts.iter().flatten().map(String::as_str).collect::<Vec<_>>().join(" · "))
    }

    fn roll_calls(self, Count { questions, .. }: &Count, names: &[NamedBallot], number: u64) -> Vec<Section> {
        let texts = self.texts;
        let tables = questions.chunks(MAX_CHOICE_COLUMNS).enumerate().map(|(part, shown)| {
            let titles = shown
                .iter()
                .map(|question| if questions.len() > 1 { question.title.clone() } else { texts.text("minutes-names-choice") });
            let headings = [texts.text("minutes-names-member"), texts.text("minutes-names-label")].into_iter().chain(titles);
            let row = |ballot: &NamedBallot| {
                let name = if ballot.name.is_empty() { &ballot.label } else { &ballot.name };
                let name = if ballot.is_by_proxy { texts.say("minutes-names-by-proxy", &[("name", name)]) } else { name.clone() };
                let choices = ballot.choices.iter().skip(part * MAX_CHOICE_COLUMNS).take(shown.len());
                let choices =
                    choices.map(|choice| if choice.is_empty() { texts.text("minutes-names-abstained") } else { choice.clone() });
                Row { cells: [name, ballot.label.clone()].into_iter().chain(choices).collect(), is_strong: false }
            };
            let columns = headings.map(|heading| Column { heading, has_figures: false }).collect();
            let title = texts.say("minutes-names-title", &[("number", &number.to_string())]);
            vec![Block::Text(Role::Subheading, title), Block::Table(Table { columns, rows: names.iter().map(row).collect() })]
        });
        tables.collect()
    }
}
