//! Finds the placeholders in a text.

/// A segment of a template.
pub(super) enum Part<'a> {
    Text(&'a str),
    Placeholder(&'a str),
}

/// Splits a template. A placeholder is a word in braces; all other braces are literal.
pub(super) fn parts(template: &str) -> impl Iterator<Item = Part<'_>> {
    let mut rest = template;
    std::iter::from_fn(move || {
        if let Some((name, after)) = placeholder(rest) {
            rest = after;
            return Some(Part::Placeholder(name));
        }
        let next =
            rest.char_indices().skip(1).find(|(at, letter)| *letter == '{' && rest.get(*at..).and_then(placeholder).is_some());
        let (text, after) = rest.split_at(next.map_or(rest.len(), |(at, _)| at));
        rest = after;
        (!text.is_empty()).then_some(Part::Text(text))
    })
}

fn placeholder(text: &str) -> Option<(&str, &str)> {
    let (name, after) = text.strip_prefix('{')?.split_once('}')?;
    (!name.is_empty() && name.chars().all(|letter| letter.is_alphanumeric() || letter == '_')).then_some((name, after))
}

pub(super) fn placeholders(template: &str) -> impl Iterator<Item = &str> {
    parts(template).filter_map(|part| match part {
        Part::Placeholder(name) => Some(name),
        Part::Text(_) => None,
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn any_words_are_taken_apart_and_lose_nothing(template in "[{}a-z <é\n]{0,40}") {
            let written = parts(&template).map(|part| match part {
                Part::Text(text) => text.to_owned(),
                Part::Placeholder(name) => format!("{{{name}}}"),
            });
            let joined: String = written.collect();
            prop_assert_eq!(joined, template);
        }
    }
}
