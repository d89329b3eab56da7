//! Options for an election's rules, shared by `elections create`, `import` and `count`.
//!
//! `voting_core` supplies the names, values and help of count methods, their settings and statutes.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use voting_core::count::{EarlierStages, Overvote, STATUTES, Setting, Settings, SkippedRanks, Statute, Unranked};
use voting_core::election::CountMethodId;
use voting_core::report::Rules;

/// Rules for irregular marks, which occur only on paper ballots.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(crate) struct PaperArgs {
    #[arg(long = Setting::Overvote.name(), value_name = Setting::Overvote.values(), help = Setting::Overvote.about())]
    overvote: Option<Overvote>,
    #[arg(long = Setting::SkippedRanks.name(), value_name = Setting::SkippedRanks.values(), help = Setting::SkippedRanks.about())]
    skipped_ranks: Option<SkippedRanks>,
}

/// Settings of the count method that apply to all ballots.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct SettingArgs {
    /// Count according to this statute; other options override it
    #[arg(long, value_name = "NAME", value_parser = statutes())]
    rules: Option<&'static Statute>,
    #[arg(long = Setting::Unranked.name(), value_name = Setting::Unranked.values(), help = Setting::Unranked.about())]
    unranked: Option<Unranked>,
    #[arg(long = Setting::EarlierStages.name(), value_name = Setting::EarlierStages.values(), help = Setting::EarlierStages.about())]
    earlier_stages: Option<EarlierStages>,
    #[arg(long = Setting::TieOrder.name(), value_name = Setting::TieOrder.values(), help = Setting::TieOrder.about())]
    tie_order: Vec<String>,
}

impl SettingArgs {
    /// Returns the given method, or else the statute's.
    pub(crate) fn method(&self, said: Option<CountMethodId>) -> Option<CountMethodId> {
        said.or(self.rules.map(|statute| statute.method))
    }

    /// Returns the rules for electronic ballots.
    pub(crate) fn rules(self, method: CountMethodId) -> Rules {
        let Self { rules: statute, unranked, earlier_stages, tie_order } = self;
        let settings = Settings { unranked, earlier_stages, ..Settings::default() };
        Rules { statute, settings, tie_order, ..Rules::of(method) }
    }

    /// Returns the rules for paper ballots.
    pub(crate) fn on_paper(self, method: CountMethodId, PaperArgs { overvote, skipped_ranks }: PaperArgs) -> Rules {
        let rules = self.rules(method);
        Rules { settings: Settings { overvote, skipped_ranks, ..rules.settings }, ..rules }
    }
}

/// Parses a count method. The help describes each one.
pub(crate) fn methods() -> impl TypedValueParser<Value = CountMethodId> {
    let value = |method: CountMethodId| PossibleValue::new(method.as_str()).help(method.about());
    PossibleValuesParser::new(CountMethodId::ALL.map(value)).try_map(|name| name.parse::<CountMethodId>())
}

/// Parses a statute. The help cites each one's source.
fn statutes() -> impl TypedValueParser<Value = &'static Statute> {
    let value = |statute: Statute| PossibleValue::new(statute.name).help(format!("{}: {}", statute.elections, statute.source));
    PossibleValuesParser::new(STATUTES.map(value)).try_map(|name| Statute::named(&name).ok_or("there is no such statute"))
}
