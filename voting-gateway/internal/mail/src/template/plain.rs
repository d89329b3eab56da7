//! Writes the text part of a mail.

use voting_api::OrganisationProfile;

use super::Language;
use super::block::{Block, Span};
use super::figures::Figures;
use crate::one_line;

pub(super) fn text(blocks: &[Block<'_>], organisation: &OrganisationProfile, language: Language) -> String {
    let mut paragraphs: Vec<String> = blocks.iter().map(block).collect();
    let Footer { sender, links } = Footer::of(organisation, language);
    let links = links.into_iter().map(|(label, url)| format!("{label}: {url}"));
    let footer: Vec<String> = sender.into_iter().chain(links).collect();
    if !footer.is_empty() {
        paragraphs.push(format!("-- \n{}", footer.join("\n"))); // how mail programs know a signature
    }
    paragraphs.join("\n\n")
}

fn block(block: &Block<'_>) -> String {
    match block {
        Block::Paragraph(spans) => spelled(spans),
        Block::Heading(heading) => format!("{heading}\n{}", "-".repeat(heading.chars().count())),
        Block::Item { title, spans } if spans.is_empty() => title.clone(),
        Block::Item { title, spans } => format!("{title}\n{}", spelled(spans)),
        Block::Deadline(sentence) => sentence.clone(),
        Block::Button { link, label, .. } => format!("{label}:\n{link}"),
        Block::Figures(Figures { title, wording, outcome, columns: [_, unit], rows, explanations, note, rule, own_rules }) => {
            let unit = (!rows.is_empty()).then(|| format!("{unit}:"));
            let rows = rows.iter().map(|row| format!("- {}: {}", row.name, row.votes));
            let below = explanations.iter().chain([note, rule]).chain(own_rules).filter(|line| !line.is_empty()).cloned();
            let above = [title, wording, outcome].into_iter().filter(|line| !line.is_empty()).cloned();
            let lines: Vec<_> = above.chain(unit).chain(rows).chain(below).collect();
            lines.join("\n")
        }
    }
}

fn spelled(spans: &[Span]) -> String {
    let spelled = |span: &Span| match span {
        Span::Labelled { label, link } => format!("{label}\n  {link}"),
        _ => span.as_str().to_owned(),
    };
    spans.iter().map(spelled).collect()
}

/// The small print of both parts.
pub(super) struct Footer {
    /// The organisation's name and address, on one line.
    pub(super) sender: Option<String>,
    pub(super) links: Vec<(String, String)>,
}

impl Footer {
    pub(super) fn of(organisation: &OrganisationProfile, language: Language) -> Self {
        let OrganisationProfile { name, address, privacy_url, imprint_url, .. } = organisation;
        let lines: Vec<_> = name.lines().chain(address.lines()).map(one_line).filter(|line| !line.is_empty()).collect();
        let links = [("mail-frame-privacy", privacy_url), ("mail-frame-imprint", imprint_url)].into_iter();
        let links = links.filter(|(_, url)| url.starts_with("https://") || url.starts_with("http://"));
        Self {
            sender: (!address.is_empty()).then(|| lines.join(", ")),
            links: links.map(|(label, url)| (language.text(label), one_line(url))).collect(),
        }
    }
}
