//! A meeting's notice, in words for a mail. It is the same for all who read one language, so a mailing words it once.
//!
//! What organisers have written is only ever a [`Span::Text`], and never passes through a template.

use voting_api::{AttachmentModel, MeetingNotice, NoticeCandidate, NoticeItem, NoticeQuestion, ProxyRulesModel, QuorumRule};
use voting_gateway_statements::quorum::{first_call, second_call};

use super::Language;
use super::block::{Block, Span};
use super::html::size_of_text;
use crate::{one_line, tidy_lines};

/// The most HTML for the description and the agenda. Gmail cuts a mail off at about 100 kB, and an agenda can have megabytes.
const MAX_BYTES: usize = 80_000;
/// About what an item's markup and notes take.
const ITEM_BYTES: usize = 350;
/// What a link's markup takes.
const LINK_BYTES: usize = 50;
/// The highest limit on one holder's proxies, which organisers choose if they want none.
const NO_PROXY_LIMIT: u16 = 1_000;

/// How much of the notice a mail has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Extent {
    /// All of it.
    Full,
    /// The titles of the items, and the rules.
    Brief,
}

/// How to word a notice.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct NoticeStyle {
    pub language: Language,
    pub extent: Extent,
    /// The server's address, if anybody may download the meeting's files. A link in a mail cannot prove that its reader is a member.
    pub public_server: Option<String>,
    /// Whether the second-call quorum is known to apply.
    pub is_second_call: bool,
    /// Whether the chair is known to take proxies.
    pub has_chair: bool,
}

/// A notice, ready to be put into any number of mails.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoticeText {
    /// The line that follows the time.
    pub(super) place: Option<String>,
    pub(super) blocks: Vec<Block<'static>>,
}

/// Something that a mail has whole or not at all: a wording, the candidates, or the papers. Half a motion would mislead.
type Passage = Vec<Span>;

impl NoticeText {
    /// `quorum` is that of the first call, if it is known.
    pub fn new(notice: &MeetingNotice, quorum: Option<QuorumRule>, style: &NoticeStyle) -> Self {
        let language = style.language;
        let mut blocks = style.agenda(notice);
        let early = || notice.items.iter().filter(|item| item.early_voting);
        if early().any(|item| item.questions.iter().any(|question| question.motion)) {
            blocks.push(paragraph(language.text("mail-notice-early-amended")));
        }
        if let Some(limits) = notice.proxies {
            let sentences = style.proxies(limits, notice.rules.outside_holders == Some(true), early().next().is_some());
            blocks.extend([Block::Heading(language.text("mail-notice-proxies")), paragraph(sentences)]);
        }
        let casting_vote = (notice.rules.casting_vote == Some(true)).then(|| language.text("mail-notice-casting-vote"));
        let first = if style.is_second_call { None } else { quorum.and_then(|rule| first_call(*language, rule)) };
        let second = notice.rules.second_call_quorum.map(|rule| second_call(*language, rule, style.is_second_call));
        let rules: Vec<_> = [casting_vote, first, second].into_iter().flatten().collect();
        if !rules.is_empty() {
            blocks.extend([Block::Heading(language.text("mail-notice-rules")), paragraph(rules.join("\n"))]);
        }
        let place = notice.place.as_deref().map(tidy_lines).filter(|place| !place.is_empty());
        Self { place: place.map(|place| language.labelled("mail-notice-place", &place)), blocks }
    }
}

impl NoticeStyle {
    /// Writes the description and the items. The titles may take three quarters of the room, and the passages share the rest.
    fn agenda(&self, notice: &MeetingNotice) -> Vec<Block<'static>> {
        let (language, is_full) = (self.language, self.extent == Extent::Full);
        let (mut items, mut room) = (Vec::new(), MAX_BYTES);
        for item in &notice.items {
            let size = ITEM_BYTES + size_of_text(&item.title) + self.progress(item).map_or(0, |note| size_of_text(&note));
            let Some(left) = room.checked_sub(size).filter(|left| *left >= MAX_BYTES / 4) else { break };
            items.push(item);
            room = left;
        }
        let mut groups = vec![Vec::from_iter(wording(&notice.description))];
        groups.extend(items.iter().map(|item| self.passages(item)));
        let has_details = groups.iter().any(|passages| !passages.is_empty());
        let mut groups = fit(groups, if is_full { room } else { 0 }).into_iter();

        let lines = |(passages, is_whole): (Vec<Passage>, bool), first: Option<String>| {
            let last = (is_full && !is_whole).then(|| language.text("mail-notice-too-long"));
            let [first, last] = [first, last].map(|note| note.map(|note| vec![Span::Text(note)]));
            first.into_iter().chain(passages).chain(last).collect::<Vec<_>>().join(&Span::Text("\n".to_owned()))
        };
        let description = groups.next().map(|group| lines(group, None)).filter(|spans| !spans.is_empty());
        let mut blocks = Vec::from_iter(description.map(Block::Paragraph));
        blocks.extend((!notice.items.is_empty()).then(|| Block::Heading(language.text("mail-notice-agenda"))));
        for (at, (item, group)) in items.iter().zip(groups).enumerate() {
            let note = if item.early_voting { Some(language.text("mail-notice-early")) } else { self.progress(item) };
            blocks.push(Block::Item { title: format!("{}. {}", at + 1, one_line(&item.title)), spans: lines(group, note) });
        }
        let pointer = if items.len() < notice.items.len() {
            Some("mail-notice-more-items")
        } else if !is_full {
            has_details.then_some("mail-notice-details")
        } else {
            (self.public_server.is_none() && items.iter().any(|item| has_files(item))).then_some("mail-notice-private-files")
        };
        blocks.extend(pointer.map(|id| paragraph(language.text(id))));
        blocks
    }

    /// Says what an earlier sitting has done with an item.
    fn progress(&self, item: &NoticeItem) -> Option<String> {
        item.progress.get(self.language.tag()).map(|progress| one_line(progress))
    }

    fn passages(&self, item: &NoticeItem) -> Vec<Passage> {
        let mut passages: Vec<_> = wording(&item.text).into_iter().chain(self.papers(&item.attachments)).collect();
        for question in &item.questions {
            passages.extend(self.introduction(item, question));
            passages.extend(wording(&question.text));
            passages.extend(question.rules.get(self.language.tag()).and_then(|rules| wording(&rules.join("\n"))));
            passages.extend(list(question.candidates.iter().map(|candidate| self.candidate(candidate))));
            passages.extend(self.papers(&question.attachments));
        }
        passages
    }

    /// Says what the item's title does not: the question, its seats, and who may answer it.
    fn introduction(&self, item: &NoticeItem, question: &NoticeQuestion) -> Option<Passage> {
        let language = self.language;
        let parts = [
            (question.title != item.title || item.questions.len() > 1).then(|| question.title.clone()),
            (question.seats > 1).then(|| language.labelled("result-rule-seats", &language.number(question.seats))),
            question.audience.as_deref().map(|name| language.only_for(name)),
        ];
        wording(&one_line(&parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")))
    }

    fn candidate(&self, NoticeCandidate { name, description, statement, .. }: &NoticeCandidate) -> Passage {
        let line = if description.is_empty() { format!("- {name}") } else { format!("- {name} – {description}") };
        let mut spans = vec![Span::Text(one_line(&line))];
        if let Some(link) = statement.as_deref().and_then(|hash| self.link_to(hash)) {
            let label = one_line(&self.language.say("mail-notice-statement", &[("name", name)]));
            spans.extend([Span::Text("\n  ".to_owned()), Span::Labelled { label, link }]);
        }
        spans
    }

    fn papers(&self, attachments: &[AttachmentModel]) -> Option<Passage> {
        list(attachments.iter().map(|paper| {
            let label = self.language.labelled("mail-notice-paper", &one_line(&paper.name));
            match self.link_to(&paper.sha256) {
                Some(link) => vec![Span::Labelled { label, link }],
                None => vec![Span::Text(label)],
            }
        }))
    }

    /// A program that mails voters' keys has the notice from a gateway, which must not be able to choose where a link leads.
    fn link_to(&self, hash: &str) -> Option<String> {
        let server = self.public_server.as_ref().filter(|_| hash.bytes().all(|byte| byte.is_ascii_hexdigit()))?;
        Some(format!("{server}/files/{hash}"))
    }

    fn proxies(&self, limits: ProxyRulesModel, allows_outsiders: bool, has_early_voting: bool) -> String {
        let language = self.language;
        let limit = match limits.most_held {
            // A holder of little weight may then have more.
            _ if limits.either == Some(true) => None,
            NO_PROXY_LIMIT => None,
            1 => Some(language.text("mail-notice-proxy-limit-one")),
            most => Some(language.say("mail-notice-proxy-limit", &[("count", &language.number(most))])),
        };
        let sentences = [
            Some(language.text("mail-notice-proxy-how")),
            self.has_chair.then(|| language.text("mail-notice-proxy-chair")),
            allows_outsiders.then(|| language.text("mail-notice-proxy-outsider")),
            limit,
            has_early_voting.then(|| language.text("mail-notice-proxy-instructions")),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

/// Keeps the shortest passages that fit into `room`, so that one long motion displaces nothing else. Says for each group whether it
/// is whole.
fn fit(groups: Vec<Vec<Passage>>, mut room: usize) -> Vec<(Vec<Passage>, bool)> {
    let mut sizes: Vec<_> = groups.iter().flatten().map(|passage| size_of_passage(passage)).zip(0_usize..).collect();
    sizes.sort_unstable();
    let mut kept = vec![false; sizes.len()];
    for (size, at) in sizes {
        let Some(left) = room.checked_sub(size) else { break };
        (room, kept[at]) = (left, true);
    }
    let mut kept = kept.into_iter();
    let thin = |mut passages: Vec<Passage>| {
        let all = passages.len();
        passages.retain(|_| kept.next().unwrap_or_default());
        let is_whole = passages.len() == all;
        (passages, is_whole)
    };
    groups.into_iter().map(thin).collect()
}

fn size_of_passage(passage: &[Span]) -> usize {
    let size = |span: &Span| match span {
        Span::Labelled { label, link } => size_of_text(label) + link.len() + LINK_BYTES,
        _ => size_of_text(span.as_str()),
    };
    passage.iter().map(size).sum::<usize>() + size_of_text("\n")
}

fn wording(text: &str) -> Option<Passage> {
    Some(tidy_lines(text)).filter(|text| !text.is_empty()).map(|text| vec![Span::Text(text)])
}

fn list(lines: impl Iterator<Item = Passage>) -> Option<Passage> {
    Some(lines.collect::<Vec<_>>().join(&Span::Text("\n".to_owned()))).filter(|spans| !spans.is_empty())
}

fn paragraph(text: String) -> Block<'static> {
    Block::Paragraph(vec![Span::Text(text)])
}

fn has_files(item: &NoticeItem) -> bool {
    let has_some = |question: &NoticeQuestion| {
        !question.attachments.is_empty() || question.candidates.iter().any(|candidate| candidate.statement.is_some())
    };
    !item.attachments.is_empty() || item.questions.iter().any(has_some)
}
