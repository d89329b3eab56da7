//! Merges the settings of a count from the user, the statute and the file, in that order of precedence.

use super::names::{order, withdrawn};
use super::{CountError, Result, Rules, Source};
use crate::count::{Lot, Setting, Settings, SettingsError, Statute, Ties, Unranked};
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
        effective_settings(self, rules, &withdrawn(self, &rules.withdrawn)?, Lot { seed: self.digest, contest: 0 })
    }
}

/// See [`Source::settings`]. The lot completes a partial tie order from the file.
pub(super) fn effective_settings(source: &Source, rules: &Rules, withdrawn: &[u16], lot: Lot) -> Result<(Settings, Ties)> {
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
        Some(Ties::Fail) if rules.method.is_list_method() => {
            let what = format!("{} gives out every seat, and needs a lot for ties", rules.method);
            Err(CountError::new(what, "leave --ties out"))
        }
        Some(Ties::Fail) if has_order => {
            Err(CountError::new("where ties fail, no order decides them", "leave out --ties fail, or --tie-order"))
        }
        Some(ties) => Ok(ties),
        None if has_order => Ok(Ties::Lot),
        None => Ok(rules.method.default_ties(candidates)),
    }
}

/// Adds a remedy to a settings error.
fn explain(error: &SettingsError, rules: &Rules) -> CountError {
    match error {
        SettingsError::Meaningless { setting, method } => {
            let fitting = CountMethodId::ALL.iter().filter(|method| setting.fits(**method)).map(|method| method.as_str());
            let fitting = fitting.collect::<Vec<_>>().join(", ");
            let next = match rules.statute {
                Some(Statute { name, .. }) if !rules.settings.explicit().any(|other| other == *setting) => {
                    format!("the rules of {name} say it: leave out --method, or --rules")
                }
                _ => format!("leave it out, or choose --method {fitting}"),
            };
            CountError::new(format!("--{} has no meaning for {method}", setting.name()), next)
        }
        SettingsError::NoOpinion(_) => {
            let methods = suitable_methods(CountMethodId::takes_no_opinion);
            CountError::new(error, format!("choose --method {methods}, or say --unranked last"))
        }
    }
}

/// Lists the methods that satisfy `is_suitable`, for a remedy: `a, b or c`.
pub(super) fn suitable_methods(is_suitable: impl Fn(CountMethodId) -> bool) -> String {
    let names: Vec<_> = CountMethodId::ALL.into_iter().filter(|method| is_suitable(*method)).map(CountMethodId::as_str).collect();
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => names.concat(),
    }
}
