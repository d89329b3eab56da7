//! Shows how the labels that limits use came out, because a misspelt value silently changes who wins.

use super::phrases::{Context, detailed, first_of, grouped, some_of, tag};
use super::{Argument, Sentence};
use crate::bylaws::Labelled;
use crate::bylaws::omitted::{is_omitted, leaves_open};

/// The most values of one label that are shown. It is generous, because the rare value is the one to look at.
const MAX_VALUES: usize = 40;

impl<'a> Context<'a> {
    /// Says nothing of a label that nobody has yet, as in rules that are read before there are candidates.
    pub(super) fn labels(self) -> Vec<Sentence> {
        let mut sentences = Vec::new();
        for (label, limits) in grouped(self.bylaws.limits.iter().map(|limit| (limit.label.as_str(), limit))) {
            let values = self.values(label);
            if values.is_empty() {
                continue;
            }
            let named = limits.iter().flat_map(|limit| limit.value.iter().chain(limit.held.keys()));
            let unused = grouped(named.filter(|named| self.has_nobody(label, named)).map(|value| (value, ())));
            let unused: Vec<Argument> = unused.into_iter().map(|(value, _)| tag(label, value).into()).collect();
            let unused = (!unused.is_empty()).then(|| Sentence::new("label-unused").with("tags", some_of(unused)));
            let without = self.without(label);
            let without = (!without.is_empty()).then(|| Sentence::new("label-missing").with("names", some_of(without)));
            let with_names = |(value, names): (&str, Vec<&str>)| detailed(value, some_of(names.into_iter().map(Argument::from)));
            let values = first_of(values.into_iter().map(with_names), MAX_VALUES);
            sentences.push(Sentence::new("label-values").with("label", label).with("values", values).and(without).and(unused));
        }
        sentences
    }

    /// Whether no candidate has a value, as far as the rules still show.
    pub(super) fn has_nobody(self, label: &str, value: &str) -> bool {
        let may_have_it = |candidate: &Labelled| candidate.get(label) == Some(value) || leaves_open(candidate, label, Some(value));
        !self.bylaws.candidates.iter().any(may_have_it)
    }

    /// Returns each published value of a label, with the candidates who have it.
    pub(super) fn values(self, label: &str) -> Vec<(&'a str, Vec<&'a str>)> {
        let given = self.bylaws.candidates.iter().filter_map(|candidate| Some((candidate.get(label)?, candidate.name.as_str())));
        grouped(given.filter(|(value, _)| !is_omitted(value)))
    }

    pub(super) fn without(self, label: &str) -> Vec<Argument> {
        let (bylaws, contest) = (self.bylaws, self.contest);
        let rows = || bylaws.candidates.iter().map(|candidate| candidate.name.as_str());
        // The options may be lists, or have translated names. Then only the rows say who is who.
        let names: Vec<&str> = if rows().all(|name| contest.options.iter().any(|option| option.name == name)) {
            let people = (0u16..).zip(&contest.options).filter(|(at, _)| !contest.is_answer(*at));
            people.map(|(_, option)| option.name.as_str()).collect()
        } else {
            rows().collect()
        };
        let lacks_it = |name: &&str| bylaws.labels_of(name).and_then(|labels| labels.get(label)).is_none();
        names.into_iter().filter(lacks_it).map(Argument::from).collect()
    }
}
