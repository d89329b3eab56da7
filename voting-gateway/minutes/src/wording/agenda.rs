//! The body of a meeting's minutes: its items, with their amendments and votes, and its adjournments.

use super::Words;
use super::secretary;
use crate::document::{Block, Role, Section};
use crate::held::HeldVote;
use crate::model::Meeting;
use crate::proceedings::{Adjournment, Amendment, Ballot, Entry, Item, Outcome, Proceedings};

/// With more changes than this, the new wording is easier to read than their list.
const MAX_LISTED_CHANGES: usize = 8;

impl Words {
    pub(super) fn body(self, meeting: &Meeting, proceedings: &Proceedings, held: &[HeldVote]) -> Vec<Section> {
        let only_votes: Vec<_> = (0..meeting.votes.len()).map(|vote| Entry::Ballot(Ballot { vote, ..Ballot::default() })).collect();
        let entries = if proceedings.entries.is_empty() { &only_votes } else { &proceedings.entries };
        let (mut sections, mut current) = (Vec::new(), Section::new());
        let mut item: Option<&Item> = None;
        for entry in entries {
            match entry {
                Entry::Item(next) => item = Some(next),
                Entry::Adjournment(_) => item = None,
                _ => {}
            }
            if item.is_none() || matches!(entry, Entry::Item(_)) {
                sections.push(std::mem::take(&mut current));
            }
            let Entry::Ballot(ballot) = entry else {
                current.extend(self.entry(entry));
                continue;
            };
            let Some(vote) = meeting.votes.get(ballot.vote) else { continue };
            current.push(self.vote_heading(vote, ballot, item));
            current.extend(self.vote(vote, ballot, held.iter().find(|held| held.vote == ballot.vote)));
            let roll_calls = self.roll_calls(vote, ballot);
            if !roll_calls.is_empty() {
                sections.push(std::mem::take(&mut current));
                sections.extend(roll_calls);
            }
        }
        sections.extend([
            current,
            self.titles("minutes-meeting-not-called", &meeting.not_called),
            self.titles("minutes-meeting-not-reached", &proceedings.not_reached),
            self.titles("minutes-meeting-waiting", &proceedings.waiting),
            secretary::aside(self.texts, [proceedings.secretary.closing.clone()]).into_iter().collect(),
        ]);
        sections.retain(|section| !section.is_empty());
        sections
    }

    /// Words any entry but a vote, which needs its meeting.
    fn entry(self, entry: &Entry) -> Vec<Block> {
        let texts = self.texts;
        let about = |role, key: &str, number: u64| vec![Block::Text(role, texts.say(key, &[("number", &texts.number(number))]))];
        let wording = |key: &str, text: String| vec![self.paragraph(Role::Subheading, key), Block::Text(Role::Body, text)];
        match entry {
            Entry::Item(item) => self.item(item),
            Entry::Note(note) => secretary::note(texts, note).into_iter().collect(),
            Entry::Outcome(outcome) => self.final_outcome(outcome),
            Entry::OriginalWording(text) => wording("minutes-wording-original", text.clone()),
            Entry::Amendment(amendment) => self.amendment(amendment),
            Entry::AmendmentWithdrawn(number) => about(Role::Strong, "minutes-amendment-withdrawn", *number),
            Entry::AmendmentUndecided(number) => about(Role::Strong, "minutes-amendment-undecided", *number),
            Entry::FinalWording(text) => {
                wording("minutes-wording-final", text.clone().unwrap_or_else(|| texts.text("minutes-wording-unchanged")))
            }
            Entry::SetAsideByAmendment(ballots) => about(Role::Body, "minutes-set-aside-amended", *ballots),
            Entry::SetAsideByDecision(ballots) => about(Role::Body, "minutes-set-aside-decided", *ballots),
            Entry::SetAsideByCancellation(ballots) => about(Role::Body, "minutes-set-aside-cancelled", *ballots),
            Entry::SetAsideByRepeat(ballots) => about(Role::Body, "minutes-set-aside-repeated", *ballots),
            Entry::Decision(declaration) => self.decision(declaration),
            Entry::NotPut => vec![self.paragraph(Role::Strong, "minutes-item-not-put")],
            Entry::Adjournment(adjournment) => self.adjournment(adjournment),
            Entry::Ballot(_) => Vec::new(),
        }
    }

    pub(super) fn final_outcome(self, Outcome { title, summary }: &Outcome) -> Vec<Block> {
        let heading = if title.is_empty() {
            self.texts.text("result-outcome")
        } else {
            self.texts.say("result-outcome-of", &[("title", title)])
        };
        vec![Block::Text(Role::Subheading, heading), Block::Text(Role::Strong, summary.clone())]
    }

    fn item(self, Item { title, text, attachments, is_from_floor, is_continued, audience }: &Item) -> Vec<Block> {
        let heading = if *is_continued { self.texts.say("minutes-item-continued", &[("title", title)]) } else { title.clone() };
        let mut blocks = vec![Block::Text(Role::Heading, heading)];
        blocks.extend(is_from_floor.then(|| self.paragraph(Role::Lead, "minutes-item-added")));
        blocks.extend(audience.as_deref().map(|group| Block::Text(Role::Lead, self.texts.only_for(group))));
        blocks.push(Block::Text(Role::Body, text.clone()));
        blocks.extend(self.attachments(attachments));
        blocks
    }

    fn amendment(self, Amendment { number, changes, wording }: &Amendment) -> Vec<Block> {
        let texts = self.texts;
        let mut blocks = vec![Block::Text(Role::Subheading, texts.say("minutes-amendment", &[("number", &number.to_string())]))];
        if changes.len() <= MAX_LISTED_CHANGES {
            blocks.extend(changes.iter().map(|(old, new)| Block::Text(Role::Body, texts.change(old, new))));
        }
        blocks.extend([self.paragraph(Role::Lead, "minutes-amendment-wording"), Block::Text(Role::Body, wording.clone())]);
        blocks
    }

    fn adjournment(self, Adjournment { at, until, presence, place, resumed, second_call }: &Adjournment) -> Vec<Block> {
        let key = if super::is_met(presence.quorum) { "minutes-adjourned" } else { "minutes-adjourned-without-quorum" };
        let mut facts = vec![self.fact("minutes-adjourned-until", self.time(until))];
        facts.extend((!place.is_empty()).then(|| self.fact("minutes-adjourned-place", place.clone())));
        facts.extend(second_call.map(|needed| {
            let people =
                (needed.people > 0).then(|| self.texts.labelled("minutes-adjourned-members", &self.texts.number(needed.people)));
            let votes = (needed.votes > 0).then(|| self.texts.labelled("minutes-adjourned-votes", &self.weight(needed.votes)));
            let conditions = super::in_a_line([people, votes]);
            let rule = if conditions.is_empty() { self.texts.text("minutes-adjourned-any-attendance") } else { conditions };
            self.fact("minutes-adjourned-second-call", rule)
        }));
        facts.extend(resumed.as_ref().map(|resumed| self.fact("minutes-adjourned-resumed", self.time(resumed))));
        vec![
            self.paragraph(Role::Heading, "minutes-adjournment"),
            Block::Text(Role::Lead, self.time(at)),
            Block::Text(Role::Lead, self.presence(*presence)),
            self.paragraph(Role::Strong, key),
            Block::Facts(facts),
        ]
    }

    /// Lists titles below a heading, unless there are none.
    fn titles(self, heading: &str, titles: &[String]) -> Section {
        let heading = (!titles.is_empty()).then(|| self.paragraph(Role::Heading, heading));
        heading.into_iter().chain(titles.iter().map(|title| Block::Text(Role::Body, title.clone()))).collect()
    }
}
