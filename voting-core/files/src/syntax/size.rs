//! Estimates the memory that parsing a text would take. A limit on its bytes is not enough: in TOML, each `.a` of a key is a table.

use super::Flaw;

/// It keeps the whole program well below 256 MB. Rules with the most candidates and labels need a fifth of it.
const MAX_MEMORY: usize = 96 << 20;
/// The bytes for a table or a list, in the parser's tree and in our copies of it.
const TABLE: usize = 2_000;
/// The bytes for an entry of one.
const ENTRY: usize = 400;
/// The bytes for anything else, even a blank line: the parser of TOML first lists all tokens.
const TOKEN: usize = 100;
const TOO_MANY: &str = "the file has more keys, values and lines than any election needs; check that it is the right file";

/// Refuses a text that would take too much memory. `assignment` is what stands between a key and its value.
pub(super) fn check(text: &str, assignment: u8) -> Result<(), Flaw> {
    let mut memory = 0;
    let mut rest = text.trim_start_matches('\u{feff}').as_bytes();
    while !rest.is_empty() {
        let (length, cost) = token(rest, assignment);
        memory += cost;
        if memory > MAX_MEMORY {
            let at = text.floor_char_boundary(text.len() - rest.len());
            return Err(Flaw::in_english(at..at, TOO_MANY));
        }
        rest = rest.get(length..).unwrap_or_default();
    }
    Ok(())
}

/// Returns the length and the cost of the first token. It must end where the parser ends it, also in a faulty text, because the
/// parser of TOML carries on after a mistake.
fn token(text: &[u8], assignment: u8) -> (usize, usize) {
    let until = |ends: &dyn Fn(u8) -> bool| text.iter().position(|byte| ends(*byte)).unwrap_or(text.len());
    match *text {
        [b'[' | b'{' | b'.', ..] => (1, TABLE),
        [first, ..] if first == b',' || first == assignment => (1, ENTRY),
        [quote @ (b'"' | b'\''), ..] => (string_length(text, quote), TOKEN),
        [b'#', ..] => (until(&|byte| matches!(byte, b'\r' | b'\n')), TOKEN),
        [b' ' | b'\t', ..] => (until(&|byte| !matches!(byte, b' ' | b'\t')), TOKEN),
        _ => (until(&|byte| b".=,[]{} \t#\r\n".contains(&byte)).max(1), TOKEN),
    }
}

fn string_length(text: &[u8], quote: u8) -> usize {
    let is_long = text.starts_with(&[quote; 3]);
    let mut at = if is_long { 3 } else { 1 };
    while let Some(rest @ [first, ..]) = text.get(at..) {
        if is_long && rest.starts_with(&[quote; 3]) {
            // The text itself may end in two quotation marks.
            return at + rest.iter().take(5).take_while(|byte| **byte == quote).count();
        }
        if !is_long && *first == quote {
            return at + 1;
        }
        if !is_long && *first == b'\n' {
            return at;
        }
        let is_escape = quote == b'"' && matches!(rest, [b'\\', b'\\' | b'"', ..]);
        at += if is_escape { 2 } else { 1 };
    }
    text.len()
}
