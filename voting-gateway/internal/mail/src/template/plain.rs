//! Writes the text part of a mail.

use voting_api::OrganisationProfile;

use super::Language;
use super::block::{Block, Span};
use super::figures::Figures;
use crate::one_line;

pub(super) fn text(blocks: &[Block<'_>], organisation: &OrganisationProfile, language: Language) -> String {
    let mut paragraphs: Vec<String> = blocks.iter().map(|one| block(one, language)).collect();
    let Footer { sender, links } = Footer::of(organisation, language);
    let links = links.into_iter().map(|(label, url)| labelled(&label, &url, language));
    let footer: Vec<String> = sender.into_iter().chain(links).collect();
    if !footer.is_empty() {
        paragraphs.push(format!("-- \n{}", footer.join("\n"))); // how mail programs know a signature
    }
    paragraphs.join("\n\n")
}

fn block(block: &Block<'_>, language: Language) -> String {
    match block {
        Block::Paragraph(spans) => spelled(spans),
        Block::Heading(heading) => format!("{heading}\n{}", "-".repeat(heading.chars().count())),
        Block::Item { title, spans } if spans.is_empty() => title.clone(),
        Block::Item { title, spans } => format!("{title}\n{}", spelled(spans)),
        Block::Deadline(sentence) => sentence.clone(),
        Block::Button { link, label, .. } => format!("{}\n{link}", labelled(label, "", language)),
        Block::Figures(Figures { title, wording, outcome, columns: [_, unit], rows, explanations, note, rule, own_rules }) => {
            let unit = (!rows.is_empty()).then(|| labelled(unit, "", language));
            let rows = rows.iter().map(|row| format!("- {}", labelled(&row.name, &row.votes, language)));
            let below = explanations.iter().chain([note, rule]).chain(own_rules).filter(|line| !line.is_empty()).cloned();
            let above = [title, wording, outcome].into_iter().filter(|line| !line.is_empty()).cloned();
            let lines: Vec<_> = above.chain(unit).chain(rows).chain(below).collect();
            lines.join("\n")
        }
    }
}

/// French has a space before the colon. The value may be empty.
fn labelled(label: &str, value: &str, language: Language) -> String {
    language.say("format-labelled", &[("label", label), ("value", value)]).trim_end().to_owned()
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::template::figures::Row;

    #[test]
    fn french_has_a_space_before_each_colon() {
        let french = Language::all().find(|language| language.tag() == "fr").unwrap();
        let rows = vec![Row { name: "Pour".to_owned(), votes: "5".to_owned(), has_won: true }];
        let figures = Figures { columns: [String::new(), "Voix".to_owned()], rows, ..Figures::default() };
        assert_eq!(block(&Block::Figures(&figures), french), "Voix\u{a0}:\n- Pour\u{a0}: 5");
    }
}
