//! Writes the HTML part of a mail. It loads nothing from elsewhere.
//!
//! Outlook for Windows sets the limits (caniemail.com, *padding* and *max-width*): it pads only table cells, and most versions
//! ignore `max-width`. So every block is a table row, the button is a cell, and a table that only Outlook sees fixes the width.
//! All styles are inline.

use voting_api::OrganisationProfile;
use voting_core::text::escape_html;

use super::Language;
use super::block::{Block, Span};
use super::figures::Figures;
use super::plain::Footer;
use crate::colour::Colour;

/// Marks where a transport that can attach the logo puts [`logo_row`]. Others thus show no broken image.
pub(crate) const LOGO_PLACE: &str = "<!--logo-->";
/// The most room for the logo, in pixels. It fits a narrow phone.
const LOGO_BOX: (u32, u32) = (260, 72);
/// The width that reading panes show without scrolling, in pixels.
const WIDTH: u32 = 600;
/// That of the pages, for an organisation that has chosen none.
const DEFAULT_COLOUR: Colour = Colour([0x1f, 0x4e, 0x5f]);
/// How much white the background of the deadline has, in 255ths.
const TINT: u8 = 235;
const TABLE: &str = r#"table role="presentation" cellpadding="0" cellspacing="0" border="0""#;
/// Outlook does not pass a font on to nested tables, so each cell names it.
const FONT: &str = "font-family:Arial,Helvetica,sans-serif;word-break:break-word";
const TEXT: &str = "font-size:17px;line-height:26px;color:#1c1c1c";
const SMALL: &str = "font-size:14px;line-height:21px;color:#555555";

/// What surrounds the blocks.
pub(super) struct Page<'a> {
    pub(super) language: Language,
    pub(super) organisation: &'a OrganisationProfile,
    /// The name at the top, which may be empty.
    pub(super) sender: &'a str,
    pub(super) heading: &'a str,
}

impl Page<'_> {
    pub(super) fn html(&self, blocks: &[Block<'_>]) -> String {
        let language = self.language.as_str();
        let heading = escape_html(self.heading);
        let colour = self.colour();
        let ink = self.ink();
        let sender = match self.sender {
            "" => String::new(),
            name => row(&format!("font-size:17px;line-height:24px;font-weight:bold;color:{ink}"), &escape_html(name)),
        };
        let title = format!(r#"<h1 style="margin:0;font-size:25px;line-height:32px;color:#1c1c1c">{heading}</h1>"#);
        let body: String = [sender, row(TEXT, &title)].into_iter().chain(blocks.iter().map(|block| self.block(block))).collect();
        let footer = self.footer();
        format!(
            r##"<!doctype html>
<html lang="{language}">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>{heading}</title></head>
<body style="margin:0;padding:0;background-color:#f3f3f1">
<{TABLE} width="100%" bgcolor="#f3f3f1" lang="{language}"><tr><td align="center" style="padding:20px 8px">
<!--[if mso]><{TABLE} width="{WIDTH}"><tr><td><![endif]-->
<{TABLE} width="100%" style="max-width:{WIDTH}px">
<tr><td bgcolor="#ffffff" style="padding:26px 24px 10px;border-top:6px solid {colour}">
<{TABLE} width="100%">
{LOGO_PLACE}
{body}</table>
</td></tr>
<tr><td align="left" style="padding:16px 24px;{FONT};{SMALL}">{footer}</td></tr>
</table>
<!--[if mso]></td></tr></table><![endif]-->
</td></tr></table>
</body>
</html>
"##
        )
    }

    fn colour(&self) -> Colour {
        Colour::parse(&self.organisation.colour).unwrap_or(DEFAULT_COLOUR)
    }

    /// Returns the shade for text on white, and for the button under white text.
    fn ink(&self) -> Colour {
        self.colour().readable_on(Colour::WHITE)
    }

    fn block(&self, block: &Block<'_>) -> String {
        match block {
            Block::Paragraph(spans) => row(TEXT, &self.spans(spans)),
            Block::Heading(heading) => row(TEXT, &h2(heading)),
            Block::Item { title, spans } => row(TEXT, &(h3(title) + &self.spans(spans))),
            Block::Deadline(sentence) => {
                let (tint, sentence) = (self.colour().towards(Colour::WHITE, TINT), lines(sentence));
                let cell = format!(r#"<td bgcolor="{tint}" style="padding:12px 16px;{FONT};{TEXT}"><b>{sentence}</b></td>"#);
                row(TEXT, &format!(r#"<{TABLE} width="100%"><tr>{cell}</tr></table>"#))
            }
            Block::Button { link, label, is_spelled_out } => {
                let button = row(TEXT, &self.button(link, label));
                let advice = format!("{}<br>\n{}", escape_html(&self.language.text("mail-frame-copy-link")), escape_html(link));
                if *is_spelled_out { button + &row(SMALL, &advice) } else { button }
            }
            Block::Figures(figures) => table(figures),
        }
    }

    fn spans(&self, spans: &[Span]) -> String {
        spans.iter().map(|span| self.span(span)).collect()
    }

    fn span(&self, span: &Span) -> String {
        let text = escape_html(span.as_str());
        match span {
            Span::Text(_) => text.replace('\n', "<br>\n"),
            Span::Link(_) => format!(r#"<a href="{text}" style="color:{}">{text}</a>"#, self.ink()),
            Span::Labelled { link, .. } => format!(r#"<a href="{}" style="color:{}">{text}</a>"#, escape_html(link), self.ink()),
            Span::Code(_) => {
                format!(r#"<strong style="font-family:Consolas,Menlo,'Courier New',monospace;font-size:19px">{text}</strong>"#)
            }
        }
    }

    /// The link has the padding, so that all of the button can be pressed. Outlook pads the cell instead.
    fn button(&self, link: &str, label: &str) -> String {
        let ink = self.ink();
        let link = escape_html(link);
        let label = escape_html(label);
        format!(
            r#"<{TABLE}><tr><td align="center" bgcolor="{ink}" style="border-radius:6px;mso-padding-alt:14px 28px">
<a href="{link}" style="display:inline-block;padding:14px 28px;mso-padding-alt:0;{FONT};font-size:18px;line-height:24px;font-weight:bold;color:#ffffff;text-decoration:none">{label}</a>
</td></tr></table>"#
        )
    }

    fn footer(&self) -> String {
        let Footer { sender, links } = Footer::of(self.organisation, self.language);
        let link = |(label, url): (String, String)| {
            format!(r#"<a href="{}" style="color:#555555">{}</a>"#, escape_html(&url), escape_html(&label))
        };
        let links: Vec<_> = links.into_iter().map(link).collect();
        sender.map(|sender| escape_html(&sender) + "<br>\n").unwrap_or_default() + &links.join(" · ")
    }
}

fn row(style: &str, content: &str) -> String {
    format!("<tr><td align=\"left\" style=\"padding:0 0 18px;{FONT};{style}\">{content}</td></tr>\n")
}

fn h2(text: &str) -> String {
    format!(r#"<h2 style="margin:0;font-size:20px;line-height:28px">{}</h2>"#, escape_html(text))
}

fn h3(text: &str) -> String {
    format!(r#"<h3 style="margin:0;font-size:17px;line-height:26px">{}</h3>"#, escape_html(text))
}

fn table(
    Figures { title, wording, outcome, columns: [option, unit], rows, explanations, note, rule, own_rules }: &Figures,
) -> String {
    let line = |cell: &str, style: &str, name: &str, votes: &str| {
        let (style, name, votes) =
            (format!("padding:6px 0;border-bottom:1px solid #dddddd;{FONT};{style}"), escape_html(name), escape_html(votes));
        format!(
            "<tr><{cell} align=\"left\" style=\"{style}\">{name}</{cell}>\
             <{cell} align=\"right\" style=\"{style};padding-left:12px;white-space:nowrap\">{votes}</{cell}></tr>\n"
        )
    };
    let bold = format!("{TEXT};font-weight:bold");
    let body: String = rows.iter().map(|row| line("td", if row.has_won { &bold } else { TEXT }, &row.name, &row.votes)).collect();
    let mut content = h2(title);
    if !wording.is_empty() {
        content += &format!(r#"<div style="padding-bottom:6px">{}</div>"#, lines(wording));
    }
    content += &lines(outcome);
    if !rows.is_empty() {
        let head = line("th", SMALL, option, unit);
        content += &format!(r#"<table width="100%" cellpadding="0" cellspacing="0" border="0">{head}{body}</table>"#);
    }
    if !explanations.is_empty() {
        content += &format!(r#"<div style="padding-top:6px">{}</div>"#, lines(&explanations.join("\n")));
    }
    let below: Vec<_> =
        [note, rule].into_iter().chain(own_rules).filter(|text| !text.is_empty()).map(|text| escape_html(text)).collect();
    row(TEXT, &format!(r#"{content}<div style="{SMALL};padding-top:4px">{}</div>"#, below.join("<br>\n")))
}

/// Returns the row that shows an attached logo. Outlook needs its size as attributes. The name follows it, so it needs no words.
pub(crate) fn logo_row(content_id: &str, width: u16, height: u16) -> String {
    let (width, height) = (u32::from(width).max(1), u32::from(height).max(1));
    let shown = width.min(LOGO_BOX.0).min(width * LOGO_BOX.1 / height).max(1);
    let (width, height) = (shown, (height * shown / width).clamp(1, LOGO_BOX.1));
    row(TEXT, &format!(r#"<img src="cid:{content_id}" width="{width}" height="{height}" alt="" style="display:block;border:0">"#))
}

/// Returns how many bytes of HTML a text takes at most.
pub(super) fn size_of_text(text: &str) -> usize {
    text.len() + text.matches(['&', '<', '>', '"', '\'', '\n']).count() * "quot;".len()
}

fn lines(text: &str) -> String {
    escape_html(text).replace('\n', "<br>\n")
}
