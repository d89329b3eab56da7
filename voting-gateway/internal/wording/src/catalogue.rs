//! The messages of one language. This is the only module that knows Fluent.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};
use fluent_syntax::ast::{Expression, InlineExpression, Pattern, PatternElement};

/// The name and the text of a file.
type File = (&'static str, &'static str);

/// The tag and the files of each folder in `locales/`.
pub(crate) const FOLDERS: &[(&str, &[File])] = include!("folders.in");

static CATALOGUES: LazyLock<Vec<Catalogue>> =
    LazyLock::new(|| FOLDERS.iter().map(|(tag, files)| Catalogue::new(tag, files)).collect());

/// What a message's variables stand for.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Values<'a> {
    /// These texts.
    Texts(&'a [(&'a str, &'a str)]),
    /// These texts, and `{name}` for every other variable.
    Template(&'a [(&'a str, &'a str)]),
    /// These numbers, which can select a plural form, and these texts.
    Numbers(&'a [(&'a str, u64)], &'a [(&'a str, &'a str)]),
}

pub(crate) struct Catalogue {
    tag: &'static str,
    bundle: FluentBundle<FluentResource>,
}

impl Catalogue {
    pub(crate) fn of(tag: &str) -> Option<&'static Self> {
        CATALOGUES.iter().find(|catalogue| catalogue.tag == tag)
    }

    /// A message that cannot be parsed is left out, and the others still work.
    fn new(tag: &'static str, files: &[File]) -> Self {
        let mut bundle = FluentBundle::new_concurrent(vec![tag.parse().unwrap_or_default()]);
        // Isolation marks would end up in links and access codes.
        bundle.set_use_isolating(false);
        for (_, text) in files {
            bundle.add_resource_overriding(FluentResource::try_new((*text).to_owned()).unwrap_or_else(|(readable, _)| readable));
        }
        Self { tag, bundle }
    }

    /// Returns `None` if the message is missing, or needs something that is not there.
    pub(crate) fn format(&self, id: &str, values: Values<'_>) -> Option<String> {
        let pattern = self.bundle.get_message(id)?.value()?;
        let mut args = FluentArgs::new();
        if let Values::Template(_) = values {
            variables(pattern).into_iter().for_each(|name| args.set(name, format!("{{{name}}}")));
        }
        if let Values::Numbers(numbers, _) = values {
            for (name, number) in numbers {
                args.set(*name, *number);
            }
        }
        let (Values::Texts(texts) | Values::Template(texts) | Values::Numbers(_, texts)) = values;
        for (name, text) in texts {
            args.set(*name, *text);
        }
        let mut errors = Vec::new();
        let text = self.bundle.format_pattern(pattern, Some(&args), &mut errors);
        errors.is_empty().then(|| text.into_owned())
    }
}

fn variables<'a>(pattern: &Pattern<&'a str>) -> BTreeSet<&'a str> {
    let mut names = BTreeSet::new();
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        let (Expression::Inline(inline) | Expression::Select { selector: inline, .. }) = expression;
        if let InlineExpression::VariableReference { id } = inline {
            names.insert(id.name);
        }
        if let Expression::Select { variants, .. } = expression {
            names.extend(variants.iter().flat_map(|variant| variables(&variant.value)));
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::fs;

    use fluent_syntax::ast::Entry;
    use fluent_syntax::parser::parse;

    use super::*;

    /// The languages in which a new message must be translated. Any other may have gaps.
    const COMPLETE: [&str; 4] = ["de", "en", "es", "fr"];

    /// Returns the variables of each message. The files must parse, and have no message twice.
    fn messages(tag: &str) -> BTreeMap<&'static str, BTreeSet<&'static str>> {
        let mut messages = BTreeMap::new();
        for (name, text) in FOLDERS.iter().find(|(known, _)| *known == tag).unwrap().1 {
            let resource = parse(*text).unwrap_or_else(|(_, errors)| {
                let line = text[..errors[0].pos.start].lines().count();
                panic!("locales/{tag}/{name}, near line {line}: {}", errors[0])
            });
            for entry in resource.body {
                let Entry::Message(message) = entry else { continue };
                let (id, value) = (message.id.name, message.value.unwrap());
                assert!(messages.insert(id, variables(&value)).is_none(), "locales/{tag} has {id} twice");
            }
        }
        // Only some languages have these.
        messages.retain(|id, _| *id != "language-translated-by" && !id.starts_with("format-zone-"));
        // The reports of `voting count` are in English only.
        messages.retain(|id, _| !id.starts_with("report-"));
        // These translate English that is not in the catalogue. `tests/usage.rs` checks them.
        messages.retain(|id, _| !id.starts_with("reason-"));
        messages
    }

    #[test]
    fn every_catalogue_parses_and_has_the_english_messages_and_variables() {
        let english = messages("en");
        for (tag, _) in FOLDERS {
            let (own, catalogue) = (messages(tag), Catalogue::of(tag).unwrap());
            assert!(own.contains_key("language-name"), "locales/{tag} lacks language-name");
            assert!(
                catalogue.bundle.locales[0].to_string().eq_ignore_ascii_case(tag),
                "locales/{tag} is not named like de or pt-BR"
            );
            for (id, variables) in &own {
                let mut expected = english.get(id).cloned();
                // A refusal's time is in UTC, for programs. Only the page knows the reader's zone.
                if let Some(expected) = &mut expected
                    && *tag != "en"
                    && id.starts_with("refusal-")
                {
                    expected.remove("time");
                }
                // These values of a flaw are English words.
                if let Some(expected) = &mut expected
                    && *tag != "en"
                    && id.starts_with("flaw-")
                {
                    expected.remove("bar");
                    expected.remove("error");
                }
                assert_eq!(Some(variables), expected.as_ref(), "the variables of {id} in locales/{tag}, and in English");
                assert!(catalogue.format(id, Values::Template(&[])).is_some(), "{id} in locales/{tag} refers to something unknown");
            }
            // Only organisers read the refusals and notes, and their pages are complete only in English and German.
            let is_needed =
                |id: &str| *tag == "de" || !["refusal-", "flaw-", "terms-", "note-"].iter().any(|kind| id.starts_with(kind));
            let missing: Vec<_> = english.keys().filter(|id| is_needed(id) && !own.contains_key(*id)).collect();
            assert!(missing.is_empty() || !COMPLETE.contains(tag), "locales/{tag} lacks {missing:?}");
        }
    }

    #[test]
    fn every_fluent_file_is_compiled_in() {
        let mut found = BTreeSet::new();
        for folder in fs::read_dir("locales").unwrap() {
            let folder = folder.unwrap().path();
            if !folder.is_dir() {
                continue;
            }
            for file in fs::read_dir(&folder).unwrap() {
                let name = file.unwrap().file_name().into_string().unwrap();
                if name.ends_with(".ftl") && !name.starts_with('.') {
                    found.insert(format!("{}/{name}", folder.display()));
                }
            }
        }
        for (tag, files) in FOLDERS {
            for (name, _) in *files {
                found.remove(&format!("locales/{tag}/{name}"));
            }
        }
        assert!(found.is_empty(), "src/folders.in lacks {found:?}; run `npm run generate` in voting-gateway/web");
    }

    #[test]
    fn a_broken_message_counts_as_missing_and_spares_the_others() {
        let catalogue =
            Catalogue::new("it", &[("mail.ftl", "empty =\nopen = { $name\nmisspelt = { $nome }\ngood = Ciao { $name }\n")]);
        let texts = ["empty", "open", "misspelt", "good"].map(|id| catalogue.format(id, Values::Texts(&[("name", "Ada")])));
        assert_eq!(texts, [None, None, None, Some("Ciao Ada".to_owned())]);
    }
}
