//! Stores a contest's count settings in the flags of its thresholds.
//!
//! Settings for paper ballots (overvotes, skipped ranks) are not stored: the ledger refuses ballots with such marks.

use super::{Contest, ContestOption};
use crate::sorting::SharedSort as _;
use crate::thresholds::{EARLIER_STAGES_IGNORED, NO_OPINION, TIES_AS_LISTED};
use crate::{EarlierStages, Setting, Settings, SettingsError, Unranked};

impl Contest {
    /// Returns the settings of the contest's count method.
    #[must_use]
    pub fn settings(&self) -> Settings {
        let has_flag = |flag| self.thresholds.has_flag(flag);
        let tie_order =
            if has_flag(TIES_AS_LISTED) { (0..).zip(&self.options).map(|(place, _)| place).collect() } else { Vec::new() };
        let earlier_stages = match (has_flag(EARLIER_STAGES_IGNORED), tie_order.is_empty()) {
            (true, _) => Some(EarlierStages::Ignore),
            (false, false) if Setting::EarlierStages.fits(self.method) => Some(EarlierStages::Decide),
            _ => None,
        };
        Settings { unranked: has_flag(NO_OPINION).then_some(Unranked::NoOpinion), earlier_stages, tie_order, ..Settings::default() }
    }

    /// Applies `settings`. A tie order also reorders the options, with those that it omits last; [`Contest::with_order`] can
    /// still show each voter another order.
    ///
    /// # Errors
    /// [`SettingsError`] if the method does not support the settings.
    pub fn with_settings(self, settings: &Settings) -> Result<Self, SettingsError> {
        settings.check(self.method)?;
        let Settings { overvote: _, skipped_ranks: _, unranked, earlier_stages, tie_order } = settings;
        let earlier_stages = earlier_stages.or(self.method.default_earlier_stages(!tie_order.is_empty()));
        Ok(self.reordered(tie_order).with_flags(*unranked, earlier_stages, !tie_order.is_empty()))
    }

    /// Sets the flags that store the settings.
    pub(super) fn with_flags(
        self,
        unranked: Option<Unranked>,
        earlier_stages: Option<EarlierStages>,
        ties_as_listed: bool,
    ) -> Self {
        let thresholds = self.thresholds.with_flag(NO_OPINION, unranked == Some(Unranked::NoOpinion));
        let thresholds = thresholds.with_flag(EARLIER_STAGES_IGNORED, earlier_stages == Some(EarlierStages::Ignore));
        Self { thresholds: thresholds.with_flag(TIES_AS_LISTED, ties_as_listed), ..self }
    }

    /// Reorders the options.
    fn reordered(self, order: &[u16]) -> Self {
        let mut options: Vec<(u16, ContestOption)> = (0..).zip(self.options).collect();
        // The sort is stable: options missing from `order` come last and keep their relative order.
        options.shared_sort_by_key(|(place, _)| order.iter().position(|other| other == place).unwrap_or(usize::MAX));
        let is_withdrawn = |(_, (place, _)): &(u16, &(u16, ContestOption))| self.withdrawn.contains(place);
        let withdrawn = (0..).zip(&options).filter(is_withdrawn).map(|(place, _)| place).collect();
        Self { withdrawn, options: options.into_iter().map(|(_, option)| option).collect(), ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::CountMethodId;

    fn chair(method: CountMethodId) -> Contest {
        Contest { withdrawn: vec![1], ..Contest::new("Chair", method, ["Ada", "Bob", "Cyd", "Dan"]) }
    }

    fn names(contest: &Contest) -> Vec<&str> {
        contest.options.iter().map(|option| option.name.as_str()).collect()
    }

    #[test]
    fn settings_are_kept_as_they_are_meant() {
        for method in CountMethodId::ALL {
            assert_eq!(chair(method).settings(), Settings::default());
            assert_eq!(chair(method).with_settings(&Settings::default()), Ok(chair(method)));
            let tied = chair(method).with_settings(&Settings { tie_order: vec![3, 0, 2], ..Settings::default() }).unwrap();
            assert_eq!((names(&tied), tied.withdrawn.as_slice()), (vec!["Dan", "Ada", "Cyd", "Bob"], [3].as_slice()));
            assert_eq!(tied.settings().tie_order, [0, 1, 2, 3]);
            let stages = match method {
                CountMethodId::InstantRunoff | CountMethodId::WigmStv => Some(EarlierStages::Ignore),
                CountMethodId::ScottishStv => Some(EarlierStages::Decide),
                _ => None,
            };
            assert_eq!(tied.settings().earlier_stages, stages, "{method}");
            assert_eq!(tied.clone().with_settings(&tied.settings()), Ok(tied));
        }
        let runoff = |earlier_stages| {
            let settings = Settings { earlier_stages: Some(earlier_stages), ..Settings::default() };
            chair(CountMethodId::InstantRunoff).with_settings(&settings).unwrap()
        };
        assert_eq!(runoff(EarlierStages::Decide), chair(CountMethodId::InstantRunoff));
        assert_eq!(runoff(EarlierStages::Ignore).settings().earlier_stages, Some(EarlierStages::Ignore));
        let unranked = Settings { unranked: Some(Unranked::NoOpinion), ..Settings::default() };
        assert_eq!(chair(CountMethodId::Schulze).with_settings(&unranked).unwrap().settings(), unranked);
        assert!(chair(CountMethodId::Borda).with_settings(&unranked).is_err());
        assert!(chair(CountMethodId::Plurality).with_settings(&unranked).is_err());
    }
}
