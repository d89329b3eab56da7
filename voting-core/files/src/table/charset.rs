//! The encodings that text can be read in: those of the web, and the code pages of Excel's *CSV (MS-DOS)*, which the web lacks.

use std::borrow::Cow;

use encoding_rs::Encoding;
use oem_cp::code_table as dos;

/// An encoding.
#[derive(Debug, Clone, Copy)]
pub(super) enum Charset {
    Web(&'static Encoding),
    /// A code page's name, and the character of each byte from 128 on.
    Dos(&'static str, fn(usize) -> Option<char>),
}

pub(super) const CP437: Charset = Charset::Dos("cp437", |at| dos::DECODING_TABLE_CP437.get(at).copied());
pub(super) const CP737: Charset = Charset::Dos("cp737", |at| dos::DECODING_TABLE_CP737.get(at).copied());
pub(super) const CP775: Charset = Charset::Dos("cp775", |at| dos::DECODING_TABLE_CP775.get(at).copied());
pub(super) const CP850: Charset = Charset::Dos("cp850", |at| dos::DECODING_TABLE_CP850.get(at).copied());
pub(super) const CP852: Charset = Charset::Dos("cp852", |at| dos::DECODING_TABLE_CP852.get(at).copied());
pub(super) const CP855: Charset = Charset::Dos("cp855", |at| dos::DECODING_TABLE_CP855.get(at).copied());
pub(super) const CP857: Charset = Charset::Dos("cp857", |at| dos::DECODING_TABLE_CP857.get(at).copied().flatten());
pub(super) const CP866: Charset = Charset::Dos("cp866", |at| dos::DECODING_TABLE_CP866.get(at).copied());

/// The code pages of Europe. Windows no longer uses the last five by default, so they are never guessed.
const CODE_PAGES: [Charset; 13] = [
    CP437,
    CP737,
    CP775,
    CP850,
    CP852,
    CP855,
    CP857,
    CP866,
    Charset::Dos("cp858", |at| dos::DECODING_TABLE_CP858.get(at).copied()),
    Charset::Dos("cp860", |at| dos::DECODING_TABLE_CP860.get(at).copied()),
    Charset::Dos("cp861", |at| dos::DECODING_TABLE_CP861.get(at).copied()),
    Charset::Dos("cp865", |at| dos::DECODING_TABLE_CP865.get(at).copied()),
    Charset::Dos("cp869", |at| dos::DECODING_TABLE_CP869.get(at).copied()),
];

impl Charset {
    /// Finds a code page by a label such as `cp850`, `IBM850` or `850`.
    pub(super) fn code_page(label: &str) -> Option<Self> {
        let label = label.trim().to_ascii_lowercase();
        let number = ["cp", "ibm", "dos"].iter().find_map(|prefix| label.strip_prefix(*prefix)).unwrap_or(&label);
        let name = format!("cp{}", number.trim_start_matches(['-', ' ']));
        CODE_PAGES.into_iter().find(|page| page.name() == name)
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Web(encoding) => encoding.name(),
            Self::Dos(name, _) => name,
        }
    }

    /// Returns the text, with U+FFFD for bytes that mean nothing, and whether there were any.
    pub(super) fn decode(self, bytes: &[u8]) -> (Cow<'_, str>, bool) {
        match self {
            Self::Web(encoding) => encoding.decode_with_bom_removal(bytes),
            Self::Dos(_, upper_half) => {
                let character = |byte: &u8| match byte.checked_sub(0x80) {
                    Some(at) => upper_half(usize::from(at)).unwrap_or(char::REPLACEMENT_CHARACTER),
                    None => char::from(*byte),
                };
                let text: String = bytes.iter().map(character).collect();
                let is_damaged = text.contains(char::REPLACEMENT_CHARACTER);
                (Cow::Owned(text), is_damaged)
            }
        }
    }
}
