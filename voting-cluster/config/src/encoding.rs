//! Decodes a settings file as its editor saved it: UTF-8, UTF-16 or Windows-1252.
//!
//! Nothing in a file says which code page it has, and a misread letter would change a name, a path or a password. So Windows-1252
//! is read only where the settings would be the same in the code pages of Central Europe and Turkey.

const UTF_8_MARK: &[u8] = b"\xEF\xBB\xBF";
/// The characters that have the same byte in Windows-1250, Windows-1252 and Windows-1254. That byte is also their code point.
const SHARED: &str = "ÁÂÄÇÉËÍÎÓÔÖÚÜßáâäçéëíîóôöúü§°«»";
/// "Größe" has two such characters in a row. More suggest a Cyrillic or Greek word, whose letters have the same bytes.
const MAX_IN_A_ROW: usize = 2;

/// Returns the text without a byte-order mark, or why it cannot be read. The reason never quotes the file, which may hold passwords.
pub(crate) fn decode(bytes: &[u8]) -> Result<String, String> {
    // Without a mark, UTF-16 shows in the first character, which is ASCII in every TOML file.
    let text = match bytes {
        [0xFF, 0xFE, ..] | [_, 0, ..] => utf_16(bytes, u16::from_le_bytes)?,
        [0xFE, 0xFF, ..] | [0, _, ..] => utf_16(bytes, u16::from_be_bytes)?,
        _ => match std::str::from_utf8(bytes) {
            Ok(text) => text.to_owned(),
            Err(_) if bytes.starts_with(UTF_8_MARK) => {
                return Err("it is marked as UTF-8, but part of it is in another encoding; save it as UTF-8".to_owned());
            }
            Err(_) => windows_1252(bytes)?,
        },
    };
    if text.contains('\0') {
        return Err("it is not text in UTF-8, UTF-16 or Windows-1252; save it as UTF-8".to_owned());
    }
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, String> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let units: Vec<u16> = pairs.iter().copied().map(unit).collect();
    match String::from_utf16(&units) {
        Ok(text) if rest.is_empty() => Ok(text),
        _ => Err("it begins as UTF-16, but is cut short or continues in another encoding; save it as UTF-8".to_owned()),
    }
}

fn windows_1252(bytes: &[u8]) -> Result<String, String> {
    let mut text = String::new();
    for (index, line) in bytes.split_inclusive(|byte| *byte == b'\n').enumerate() {
        let is_comment = line.trim_ascii_start().starts_with(b"#");
        if !is_comment && is_ambiguous(line) {
            return Err(format!(
                "it is not in UTF-8, and line {} has a character that could be read in several ways; save it as UTF-8",
                index + 1
            ));
        }
        for &byte in line {
            // Windows-1252 has mostly punctuation here, and only a comment gets this far with it.
            let is_lost = (0x80..0xA0).contains(&byte);
            text.push(if is_lost { char::REPLACEMENT_CHARACTER } else { char::from(byte) });
        }
    }
    Ok(text)
}

fn is_ambiguous(line: &[u8]) -> bool {
    let is_shared = |byte: &u8| SHARED.contains(char::from(*byte));
    line.split(u8::is_ascii).any(|run| run.len() > MAX_IN_A_ROW || !run.iter().all(is_shared))
}
