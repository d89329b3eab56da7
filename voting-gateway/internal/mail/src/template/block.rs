//! A filled-in mail, before it is written as text or as HTML.

use super::figures::Figures;

/// A piece of a paragraph.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Span {
    Text(String),
    Link(String),
    /// Something to type or to compare.
    Code(String),
    /// A link whose address is too long to read.
    Labelled {
        label: String,
        link: String,
    },
}

impl Span {
    pub(super) fn as_str(&self) -> &str {
        let (Self::Text(text) | Self::Link(text) | Self::Code(text) | Self::Labelled { label: text, .. }) = self;
        text
    }
}

/// A part of a mail's body.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Block<'a> {
    Paragraph(Vec<Span>),
    /// When people can vote, or when and where they meet.
    Deadline(String),
    Heading(String),
    /// An item of an agenda.
    Item {
        title: String,
        spans: Vec<Span>,
    },
    /// The mail's link. `is_spelled_out` if the reader has no other way when the button fails.
    Button {
        link: String,
        label: &'a str,
        is_spelled_out: bool,
    },
    Figures(&'a Figures),
}
