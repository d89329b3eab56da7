//! Merges the settings of a count from the user, the statute and the file, in that order of precedence.

use serde_json::{Map, Value};

use super::names::{order, withdrawn};
use super::tabulate::Counted;
use super::{CountError, Result, Rules, Source, words};
use crate::count::{EarlierStages, Lot, Overvote, Setting, Settings, SettingsError, SkippedRanks, Statute, Ties, Unranked};
use crate::election::CountMethodId;

impl Rules {
    /// Returns the explicit settings, completed by the statute's.
    ///
    /// # Errors
    /// [`CountError`] if the method does not support them.
    pub fn settings(&self) -> Result<Settings> {
        let statute = self.statute.map(Statute::settings).unwrap_or_default();
        let settings = self.settings.clone().or(&statute);
        settings.check(self.method).map_err(|error| explain(&error, self))?;
        Ok(settings)
    }

    /// Resolves the names of the tie order to indices in `candidates`. `of` names the file or contest in errors.
    ///
    /// # Errors
    /// [`CountError`] if the order does not name every standing candidate exactly once.
    pub fn named_order(&self, of: &str, candidates: &[String], withdrawn: &[u16]) -> Result<Vec<u16>> {
        order(of, candidates, &self.tie_order, withdrawn)
    }
}

impl Source {
    /// Returns the effective settings and rule for ties. Explicit settings override the statute, which overrides the file.
    ///
    /// # Errors
    /// [`CountError`] if the rules do not fit the file.
    pub fn settings(&self, rules: &Rules) -> Result<(Settings, Ties)> {
        settle(self, rules, &withdrawn(self, &rules.withdrawn)?, Lot { seed: self.digest, contest: 0 })
    }
}

/// See [`Source::settings`]. The lot completes a partial tie order from the file.
pub(super) fn settle(source: &Source, rules: &Rules, withdrawn: &[u16], lot: Lot) -> Result<(Settings, Ties)> {
    let (method, candidates) = (rules.method, &source.file.candidates);
    let mut settings = rules.settings()?;
    if !rules.tie_order.is_empty() {
        settings.tie_order = rules.named_order(&source.name, candidates, withdrawn)?;
    }
    let has_order = !settings.tie_order.is_empty();
    let ties = ties(rules, has_order, candidates)?;
    if settings.unranked.is_none() && source.file.has_no_opinions && Setting::Unranked.fits(method) {
        settings.unranked = Some(Unranked::NoOpinion);
        settings.check(method).map_err(|error| CountError {
            what: format!("the file says of whom voters have no opinion, and {error}"),
            ..explain(&error, rules)
        })?;
    }
    match ties {
        Ties::Fail => settings.tie_order.clear(),
        Ties::Lot if !has_order && !source.file.tie_order.is_empty() => {
            settings.tie_order.clone_from(&source.file.tie_order);
            let left = (0..candidates.len() as u16).filter(|option| !source.file.tie_order.contains(option));
            settings.tie_order.extend(lot.order(left));
        }
        Ties::Lot => {}
    }
    Ok((settings, ties))
}

fn ties(rules: &Rules, has_order: bool, candidates: &[String]) -> Result<Ties> {
    match rules.ties {
        Some(Ties::Fail) if rules.method.is_of_lists() => {
            let what = format!("{} gives out every seat, and needs a lot for ties", rules.method);
            Err(CountError::new(what, "leave --ties out"))
        }
        Some(Ties::Fail) if has_order => {
            Err(CountError::new("where ties fail, no order decides them", "leave out --ties fail, or --tie-order"))
        }
        Some(ties) => Ok(ties),
        None if has_order => Ok(Ties::Lot),
        None => Ok(rules.method.usual_ties(candidates)),
    }
}

/// Adds a remedy to a settings error.
fn explain(error: &SettingsError, rules: &Rules) -> CountError {
    match error {
        SettingsError::Meaningless { setting, method } => {
            let fitting = CountMethodId::ALL.iter().filter(|method| setting.fits(**method)).map(|method| method.as_str());
            let fitting = fitting.collect::<Vec<_>>().join(", ");
            let next = match rules.statute {
                Some(Statute { name, .. }) if !rules.settings.said().any(|said| said == *setting) => {
                    format!("the rules of {name} say it: leave out --method, or --rules")
                }
                _ => format!("leave it out, or choose --method {fitting}"),
            };
            CountError::new(format!("--{} has no meaning for {method}", setting.name()), next)
        }
        SettingsError::NoOpinion(_) => CountError::new(error, "choose --method schulze or ranked-pairs, or say --unranked last"),
    }
}

/// The settings that were said, each as on a command line; an order for ties is left to [`order_words`].
fn values(settings: &Settings) -> impl Iterator<Item = (Setting, String)> {
    let Settings { overvote, skipped_ranks, unranked, earlier_stages, tie_order: _ } = settings;
    let values = [
        (Setting::Overvote, overvote.map(|value| value.to_string())),
        (Setting::SkippedRanks, skipped_ranks.map(|value| value.to_string())),
        (Setting::Unranked, unranked.map(|value| value.to_string())),
        (Setting::EarlierStages, earlier_stages.map(|value| value.to_string())),
    ];
    values.into_iter().filter_map(|(setting, value)| Some((setting, value?)))
}

/// Formats the tie order as one comma-separated argument, or one per name if a name contains a comma.
fn order_words<'a>(settings: &Settings, name: impl Fn(u16) -> &'a str) -> Vec<String> {
    let names: Vec<_> = settings.tie_order.iter().map(|option| name(*option).to_owned()).collect();
    if names.len() < 2 || names.iter().any(|name| name.contains(',')) { names } else { vec![names.join(",")] }
}

/// Returns the command-line options that reproduce `settings`.
pub(super) fn options<'a>(settings: &Settings, name: impl Fn(u16) -> &'a str) -> Vec<(&'static str, String)> {
    let order = order_words(settings, name).into_iter().map(|names| (Setting::TieOrder, names));
    values(settings).chain(order).map(|(setting, value)| (setting.name(), value)).collect()
}

/// Returns the settings with snake-case keys, and the tie order as a list of names.
pub(super) fn json(counted: &Counted) -> Map<String, Value> {
    let key = |setting: Setting| setting.name().replace('-', "_");
    let mut said: Map<String, Value> =
        values(&counted.settings).map(|(setting, value)| (key(setting), Value::String(value))).collect();
    if !counted.settings.tie_order.is_empty() {
        let names = counted.settings.tie_order.iter().map(|option| counted.name(*option).into());
        said.insert(key(Setting::TieOrder), Value::Array(names.collect()));
    }
    said
}

/// Returns the heading's rows for the statute and the settings.
pub(super) fn heading(counted: &Counted) -> Vec<(&'static str, String)> {
    let Settings { overvote, skipped_ranks, unranked, earlier_stages, tie_order } = &counted.settings;
    let mut rows = Vec::new();
    if let Some(statute) = counted.statute {
        let as_it_says = statute.method == counted.method && statute.settings().or(&counted.settings) == counted.settings;
        let but = if as_it_says { "" } else { ", but for what is set otherwise" };
        rows.push(("rules", format!("{}: {}{but}", statute.elections, statute.source)));
    }
    if let Some(overvote) = overvote {
        rows.push((
            "overvotes",
            if *overvote == Overvote::Exhaust { "the ballot ends there" } else { "the next rank counts" }.into(),
        ));
    }
    if let Some(skipped) = skipped_ranks {
        rows.push((
            "skipped ranks",
            match skipped {
                SkippedRanks::Any => "passed over".to_owned(),
                SkippedRanks::AtMost(0) => "the ballot ends there".to_owned(),
                SkippedRanks::AtMost(most) => format!("passed over; more than {most} in a row end the ballot"),
            },
        ));
    }
    if let Some(unranked) = unranked {
        rows.push(("not ranked", if *unranked == Unranked::Last { "last" } else { "no opinion" }.into()));
    }
    if let Some(earlier) = earlier_stages {
        rows.push(("earlier stages", if *earlier == EarlierStages::Decide { "decide ties" } else { "decide no tie" }.into()));
    }
    if !tie_order.is_empty() {
        rows.push(("order for ties", words::names(counted, tie_order)));
    }
    rows
}
