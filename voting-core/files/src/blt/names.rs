//! Parses the candidates' names and the title, which follow the ballots.
//!
//! A party may follow each name, on the same line or its own, and a source and remarks may follow the title. The number of
//! candidates resolves the ambiguity.

use std::collections::{HashMap, HashSet};

use voting_count::MAX_TITLE_BYTES;
use voting_count::text::{is_same_name, tidied};

use super::{BltError, BltReason, clip};

/// Most texts after the title: a source and a remark.
const MAX_REMARKS: usize = 2;

/// The names and the title.
pub(super) struct Trailer {
    pub(super) names: Vec<String>,
    pub(super) title: String,
    pub(super) note: Option<String>,
}

/// A text in quotes, or the rest of a line.
struct Item {
    text: String,
    line: usize,
    column: usize,
    is_quoted: bool,
    is_open: bool,
}

impl Item {
    fn error(&self, reason: BltReason) -> BltError {
        BltError { line: self.line, column: self.column, reason }
    }

    fn name(&self) -> Result<String, BltError> {
        let name = tidied(&self.text);
        match () {
            () if self.is_open => Err(self.error(BltReason::OpenQuote)),
            () if name.is_empty() || name.len() > MAX_TITLE_BYTES => Err(self.error(BltReason::Name)),
            () => Ok(name.into_owned()),
        }
    }
}

/// One interpretation of the texts: the indices of the names and of the title.
#[derive(PartialEq, Eq)]
struct Interpretation {
    names: Vec<usize>,
    title: usize,
}

/// Parses the text after the ballots, which starts at the line and column `begin`.
pub(super) fn parse_trailer(text: &str, begin: (usize, usize), candidates: usize, listed: &[String]) -> Result<Trailer, BltError> {
    let (mut items, mut numbered) = items(text, begin)?;
    let is_number = |item: &&Item| item.line == begin.0 && !item.is_quoted && item.text.starts_with(|c: char| c.is_ascii_digit());
    if let Some(number) = items.first().filter(is_number) {
        return Err(number.error(BltReason::Trailing(clip(&number.text))));
    }
    // Ballots after the final 0, or in a second file that was appended, would pass for names or remarks.
    if let Some(ballot) = items.iter().find(|item| !item.is_quoted && is_ballot(&item.text)) {
        return Err(ballot.error(BltReason::Trailing(clip(&ballot.text))));
    }
    let named: Vec<String> = (1..=candidates).map_while(|number| numbered.remove(&number)).collect();
    if named.len() == candidates {
        let title = items.first().map_or(Ok(String::new()), Item::name)?;
        return Ok(Trailer { names: named, title, note: None });
    }
    if items.len() < candidates && items.iter().all(|item| !item.is_quoted) {
        // Names of one word need no quotes.
        let words: Vec<Item> = items.iter().flat_map(Item::words).collect();
        if words.len() == candidates || words.len() == candidates + 1 {
            items = words;
        }
    }
    if items.len() < candidates {
        return Err(BltError {
            line: begin.0 + text.matches('\n').count(),
            column: 1,
            reason: BltReason::Ends("the name of a candidate"),
        });
    }
    let interpretation = interpret(&items, candidates, listed)?;
    let names = interpretation.names.iter().filter_map(|at| items.get(*at)).map(Item::name).collect::<Result<_, _>>()?;
    let title = items.get(interpretation.title).filter(|title| !title.text.is_empty()).map_or(Ok(String::new()), Item::name)?;
    let behind = items.get(interpretation.title + 1).filter(|_| interpretation.title + 1 > candidates);
    let note = behind.map(|item| format!("line {}: what stands behind the title is read over: `{}`", item.line, clip(&item.text)));
    Ok(Trailer { names, title, note })
}

/// Whether a text is a count, some candidates' numbers and a 0.
fn is_ballot(text: &str) -> bool {
    let words: Vec<&str> = text.split([' ', '\t', ',', ';']).filter(|word| !word.is_empty()).collect();
    let is_number = |word: &&str| word.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'=' | b'-'));
    matches!(words.as_slice(), [_, _, .., "0"]) && words.iter().all(is_number)
}

/// Decides which texts are names.
fn interpret(items: &[Item], candidates: usize, listed: &[String]) -> Result<Interpretation, BltError> {
    let total = items.len();
    let one_after_the_other = || Interpretation { names: (0..candidates).collect(), title: candidates };
    if total <= candidates + 1 {
        return Ok(one_after_the_other());
    }
    let rows = rows(items);
    let alone = |at: usize| rows.contains(&(at, 1));
    let all_alone = rows.len() == total || rows.len() == 1;
    // Unquoted text after quoted text is the title or a remark of any length.
    let quoted = items.iter().take_while(|item| item.is_quoted == items[0].is_quoted).count();
    let may_be_remarks = quoted <= candidates + 1 + MAX_REMARKS || !items[0].is_quoted;
    let are_pairs = [quoted, total]
        .iter()
        .any(|texts| *texts == 2 * candidates + 1 || *texts == 2 * candidates && candidates > MAX_REMARKS + 1);

    let mut interpretations = Vec::new();
    if may_be_remarks && (rows.len() == 1 || alone(candidates)) {
        interpretations.push(one_after_the_other());
    }
    let (stand, behind) = rows.split_at(candidates.min(rows.len()));
    let are_lines = stand.len() == candidates && behind.first().is_none_or(|(_, texts)| *texts == 1);
    if are_lines && stand.iter().all(|(_, texts)| *texts <= 2) && stand.iter().any(|(_, texts)| *texts == 2) {
        interpretations.push(Interpretation {
            names: stand.iter().map(|(at, _)| *at).collect(),
            title: behind.first().map_or(total, |(at, _)| *at),
        });
    }
    if are_pairs && all_alone {
        interpretations.push(in_pairs(candidates));
    }
    // All names in a line, and all parties in the next.
    if candidates > 2 && rows.iter().take(2).filter(|(_, texts)| *texts == candidates).count() == 2 {
        interpretations.push(Interpretation { names: (0..candidates).collect(), title: 2 * candidates });
    }
    if interpretations.is_empty() {
        // The line breaks give no hint, so the number of texts decides.
        interpretations.extend(may_be_remarks.then(one_after_the_other));
        interpretations.extend(are_pairs.then(|| in_pairs(candidates)));
    }
    let names = |interpretation: &Interpretation| {
        interpretation.names.iter().filter_map(|at| items.get(*at)).map(|item| tidied(&item.text)).collect::<Vec<_>>()
    };
    if interpretations.len() > 1 {
        // Names must be non-empty and distinct.
        interpretations.retain(|interpretation| {
            let names = names(interpretation);
            let distinct: HashSet<_> = names.iter().filter(|name| !name.is_empty()).collect();
            distinct.len() == candidates
        });
    }
    if interpretations.len() > 1 && !listed.is_empty() {
        interpretations.retain(|interpretation| {
            names(interpretation).iter().all(|name| listed.iter().any(|listed| is_same_name(&tidied(listed), name)))
        });
    }
    let is_clear = interpretations.windows(2).all(|pair| pair[0].names == pair[1].names);
    match interpretations.into_iter().next() {
        Some(interpretation) if is_clear => Ok(interpretation),
        Some(_) => Err(items[1].error(BltReason::Parties)),
        None => Err(items[candidates + 1].error(BltReason::Trailing(clip(&items[candidates + 1].text)))),
    }
}

/// Interprets the texts as alternating names and parties.
fn in_pairs(candidates: usize) -> Interpretation {
    Interpretation { names: (0..candidates).map(|at| 2 * at).collect(), title: 2 * candidates }
}

/// The lines: where each begins, and how many texts it has.
fn rows(items: &[Item]) -> Vec<(usize, usize)> {
    let mut rows: Vec<(usize, usize)> = Vec::new();
    for (at, item) in items.iter().enumerate() {
        match rows.last_mut() {
            Some((first, texts)) if items[*first].line == item.line => *texts += 1,
            _ => rows.push((at, 1)),
        }
    }
    rows
}

/// Splits the text into items. Also returns names from PrefLib comments: `# ALTERNATIVE NAME 1: Ada`.
fn items(text: &str, (mut line, mut column): (usize, usize)) -> Result<(Vec<Item>, HashMap<usize, String>), BltError> {
    let (mut items, mut numbered) = (Vec::new(), HashMap::new());
    // The depth of nested comments, and the start of the outermost one.
    let (mut depth, mut comment) = (0_u32, (line, column));
    for whole in text.split('\n') {
        let mut rest = whole;
        loop {
            rest = rest.trim_start_matches(|c: char| c.is_whitespace() || c == ',' || c == ';' || c == '\u{feff}');
            let column = column + whole.len() - rest.len();
            if depth > 0 || rest.starts_with("/*") {
                if depth == 0 {
                    comment = (line, column);
                }
                let Some(at) = rest.as_bytes().windows(2).position(|pair| pair == b"*/" || pair == b"/*") else { break };
                depth = if rest[at..].starts_with("/*") { depth + 1 } else { depth - 1 };
                rest = &rest[at + 2..];
                continue;
            }
            if let Some(remark) = rest.strip_prefix('#') {
                numbered.extend(numbered_name(remark));
                break;
            }
            let Some(first) = rest.chars().next() else { break };
            let item = |text: &str, is_quoted, is_open| Item { text: text.to_owned(), line, column, is_quoted, is_open };
            match quoted(rest, first) {
                Some((text, after)) => {
                    items.push(item(&text, true, false));
                    rest = after;
                }
                None => {
                    let text = rest.trim_end_matches(|c: char| c.is_whitespace() || c == ',' || c == ';');
                    items.push(item(text, false, DOUBLE.contains(&first)));
                    break;
                }
            }
        }
        (line, column) = (line + 1, 1);
    }
    if depth > 0 {
        return Err(BltError { line: comment.0, column: comment.1, reason: BltReason::OpenComment });
    }
    Ok((items, numbered))
}

/// The number and the name in ` ALTERNATIVE NAME 1: Ada`.
pub(crate) fn numbered_name(remark: &str) -> Option<(usize, String)> {
    let (key, name) = remark.split_once(':')?;
    let number = tidied(key).strip_prefix("ALTERNATIVE NAME")?.trim().parse().ok()?;
    let name = tidied(name);
    (!name.is_empty() && name.len() <= MAX_TITLE_BYTES).then(|| (number, name.into_owned()))
}

impl Item {
    fn words(&self) -> impl Iterator<Item = Self> + '_ {
        self.text.split_whitespace().map(|word| Self {
            text: word.to_owned(),
            column: self.column + (word.as_ptr() as usize - self.text.as_ptr() as usize),
            ..*self
        })
    }
}

const DOUBLE: &[char] = &['"', '“', '”', '„', '‟', '«', '»', '＂'];
const SINGLE: &[char] = &['\'', '‘', '’', '‚', '‛', '‹', '›', '`', '´'];

/// Returns the characters that can close the quote `first`; none if it is not a quote. Typographic quotes pair loosely, because
/// conventions differ.
fn closers(first: char) -> &'static [char] {
    match first {
        '"' => &['"'],
        '\'' => &['\''],
        _ => [DOUBLE, SINGLE].into_iter().find(|quotes| quotes.contains(&first)).unwrap_or_default(),
    }
}

/// Splits off a leading quoted text. Names may contain quotes, so a quote closes the text only before the end of the line,
/// another quote or a comment. A doubled `"` is an escaped one.
fn quoted(text: &str, first: char) -> Option<(String, &str)> {
    let closers = closers(first);
    let within = text.get(first.len_utf8()..).filter(|_| !closers.is_empty())?;
    let after = |at: usize| within.get(at..).unwrap_or_default();
    let is_end = |rest: &str| rest.trim_start_matches([' ', '\t', '\r', ',', ';', '\u{a0}']).is_empty();
    let (mut name, mut from, mut earliest) = (String::new(), 0, None);
    while let Some(found) = after(from).find(closers) {
        let at = from + found;
        name.push_str(within.get(from..at).unwrap_or_default());
        let quote = after(at).chars().next()?;
        from = at + quote.len_utf8();
        let rest = after(from);
        if first == '"' && rest.starts_with('"') && !is_end(&rest[1..]) {
            from += 1;
            name.push('"');
            continue;
        }
        let next = rest.trim_start_matches([' ', '\t', '\r', ',', ';', '\u{a0}']);
        let begins = next.len() < rest.len() && !self::closers(next.chars().next().unwrap_or(' ')).is_empty();
        if next.is_empty() || begins || next.starts_with('#') || next.starts_with("/*") {
            return Some((name, rest));
        }
        if DOUBLE.contains(&first) && earliest.is_none() {
            earliest = Some((name.clone(), rest));
        }
        name.push(quote);
    }
    earliest
}
