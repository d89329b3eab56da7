//! The values of the options for own rules.

use std::fmt;
use std::str::FromStr;

use clap::ValueEnum;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use voting_ballot_files::internal::syntax::shares::{is_bare, parse_share_or_percent};
use voting_ballot_files::rules::{MethodName, RulesFile};
use voting_count::bylaws::{Bar, Condition, Measure, Quota, StvLimits, TieStep, Unit};
use voting_count::text::tidied;
use voting_count::{Comparison, QuorumOf, Ties};

use crate::rules::choices;

/// The steps for ties that need no label.
const STEPS: [(&str, TieStep); 8] = [
    ("earlier-stages", TieStep::EarlierStages),
    ("first-stages", TieStep::FirstStages),
    ("more-votes", TieStep::MoreVotes),
    ("beats-more", TieStep::BeatsMore),
    ("listed", TieStep::Listed),
    ("person", TieStep::Person),
    ("lot", TieStep::Lot),
    ("fail", TieStep::Fail),
];

/// Parses any count method, including those that only own rules can choose. The help describes each one.
pub(crate) fn any_methods() -> impl TypedValueParser<Value = MethodName> {
    let value = |method: MethodName| PossibleValue::new(method.as_str()).help(method.about());
    PossibleValuesParser::new(MethodName::all().into_iter().map(value)).try_map(|name| name.parse::<MethodName>())
}

/// Writes a share as one word.
pub(super) fn share_text(bar: Bar) -> String {
    let comparison = if bar.comparison() == Comparison::MoreThan { "more-than-" } else { "" };
    match bar.denominator() {
        Some(denominator) => format!("{comparison}{}/{denominator}", bar.numerator()),
        None => format!("{comparison}{}", bar.numerator()),
    }
}

/// The value of `--quorum`: a share, or a bare number of percent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Quorum {
    share: Bar,
    is_bare: bool,
}

impl Quorum {
    /// Returns a warning for a bare number below 1, which was probably meant as a part of the whole.
    pub(crate) fn warning(self) -> Option<String> {
        let part = self.share.numerator();
        let whole = self.share.denominator()?;
        if !self.is_bare || part == 0 || part * 100 >= whole {
            return None;
        }
        let read = f64::from(part) * 100.0 / f64::from(whole);
        let meant = f64::from(part) * 10_000.0 / f64::from(whole);
        let size = if part * 200 == whole { "half a percent" } else { "less than one percent" };
        Some(format!("--quorum {read} means {read}%, which is {size}; write {meant}% if you meant that, or {read}% to confirm it"))
    }

    /// Returns the percentage, if it is a whole one. Only that fits a question's own `quorum_percent`.
    pub(crate) fn whole_percent(self) -> Option<u8> {
        let is_percent = self.share.comparison() == Comparison::AtLeast && self.share.denominator() == Some(100);
        u8::try_from(self.share.numerator()).ok().filter(|_| is_percent)
    }

    /// Replaces the file's quorum. If the question `takes_percent` and this is a whole one, it is returned for the question to state;
    /// otherwise it becomes a condition.
    pub(crate) fn apply_to(self, file: &mut RulesFile, of: QuorumOf, takes_percent: bool) -> Option<u8> {
        let conditions = &mut file.bylaws.conditions;
        conditions.retain(|condition| condition.measure != Measure::Turnout || condition.among.is_some());
        let percent = self.whole_percent().filter(|percent| takes_percent || *percent == 0);
        if percent.is_none() {
            let mut condition = Condition::new(Measure::Turnout, self.share);
            condition.by = (of == QuorumOf::Weight).then_some(Unit::Weight);
            conditions.insert(0, condition);
        }
        percent
    }
}

impl FromStr for Quorum {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const FORM: &str = "write a percentage up to 100 or a fraction, such as 25, 33.33% or 1/3";
        let share = parse_share_or_percent(text).map_err(|_| FORM)?;
        Ok(Self { share, is_bare: is_bare(text) })
    }
}

impl fmt::Display for Quorum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&share_text(self.share))
    }
}

/// The value of `--ties`: steps that are separated by commas.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TieRule(Vec<TieStep>);

impl TieRule {
    /// Returns the rule, if it is one that a question can state by itself.
    pub(crate) fn plain(&self) -> Option<Ties> {
        match self.0.as_slice() {
            [TieStep::Lot] => Some(Ties::Lot),
            [TieStep::Fail] => Some(Ties::Fail),
            _ => None,
        }
    }

    /// Returns the steps, unless the rule is [plain](Self::plain).
    pub(crate) fn steps(&self) -> &[TieStep] {
        if self.plain().is_some() { &[] } else { &self.0 }
    }
}

impl FromStr for TieRule {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let step = |word: &str| -> Result<TieStep, String> {
            if let Some(label) = word.strip_prefix("lowest:").or_else(|| word.strip_prefix("lowest=")) {
                return Ok(TieStep::Lowest(tidied(label).into_owned()));
            }
            let found = STEPS.into_iter().find(|(name, _)| *name == word).map(|(_, step)| step);
            found.ok_or_else(|| format!("the steps are {}, and lowest:LABEL", STEPS.map(|(name, _)| name).join(", ")))
        };
        text.split(',').map(str::trim).map(step).collect::<Result<Vec<_>, _>>().map(Self)
    }
}

impl fmt::Display for TieRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let word = |step: &TieStep| match step {
            TieStep::Lowest(label) => format!("lowest:{label}"),
            _ => STEPS.into_iter().find(|(_, known)| known == step).map(|(name, _)| name.to_owned()).unwrap_or_default(),
        };
        f.write_str(&self.0.iter().map(word).collect::<Vec<_>>().join(","))
    }
}

/// The value of `--at-most` and `--at-least`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LabelSeats {
    pub(super) label: String,
    pub(super) value: Option<String>,
    pub(super) seats: u16,
}

impl FromStr for LabelSeats {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const FORM: &str = "write a label and a number of seats, such as employer=2 or employer:Acme=2";
        let (about, seats) = text.rsplit_once('=').ok_or(FORM)?;
        let (label, value) = about.split_once([':', '=']).map_or((about, None), |(label, value)| (label, Some(value)));
        let (label, value) = (tidied(label).into_owned(), value.map(|value| tidied(value).into_owned()));
        let is_complete = !label.is_empty() && value.as_deref() != Some("");
        let seats = seats.trim().parse::<u16>().ok().filter(|_| is_complete).ok_or(FORM)?;
        Ok(Self { label, value, seats })
    }
}

impl fmt::Display for LabelSeats {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(value) => write!(f, "{}:{value}={}", self.label, self.seats),
            None => write!(f, "{}={}", self.label, self.seats),
        }
    }
}

choices!(StvLimitsChoice for StvLimits {
    /// The next in the final order moves up
    MoveUp,
    /// The lowest winner who breaks a limit is left out, and the count starts again
    Recount
});

choices!(QuotaChoice for Quota {
    /// Votes divided by seats
    Hare,
    /// The next whole number above votes divided by one more than the seats
    Droop,
    /// Votes divided by one more than the seats, rounded
    HagenbachBischoff
});

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quorum_is_a_percentage_or_a_fraction() {
        let read = |text: &str| text.parse::<Quorum>().map(|quorum| (quorum.to_string(), quorum.whole_percent())).ok();
        assert_eq!([read("25"), read("25%")], [Some(("25/100".to_owned(), Some(25))), Some(("25/100".to_owned(), Some(25)))]);
        assert_eq!(read("33.33"), Some(("3333/10000".to_owned(), None)));
        assert_eq!(read("more-than-1/2"), Some(("more-than-1/2".to_owned(), None)));
        assert_eq!([read("101"), read("4/3"), read("1/0"), read("half")], [None, None, None, None]);
    }

    #[test]
    fn only_a_bare_quorum_below_one_gets_a_warning() {
        let warning = |text: &str| text.parse::<Quorum>().unwrap().warning();
        let half = "--quorum 0.5 means 0.5%, which is half a percent; write 50% if you meant that, or 0.5% to confirm it";
        for text in ["0.5", "0,5", ".50"] {
            assert_eq!(warning(text).as_deref(), Some(half), "{text}");
        }
        assert!(warning("0.333").unwrap().contains("less than one percent; write 33.3%"));
        for text in ["0.5%", "1/200", "0", "1", "25", "33.33"] {
            assert_eq!(warning(text), None, "{text}");
        }
    }

    #[test]
    fn values_are_written_as_they_are_read() {
        for text in ["lot", "beats-more,lowest:born,person"] {
            assert_eq!(text.parse::<TieRule>().unwrap().to_string(), text);
        }
        for text in ["employer=2", "employer:A=B: Ltd=0"] {
            assert_eq!(text.parse::<LabelSeats>().unwrap().to_string(), text);
        }
        assert!(["employer", "=2", "employer:=2", "employer=two"].iter().all(|text| text.parse::<LabelSeats>().is_err()));
        assert!("coin".parse::<TieRule>().is_err());
    }
}
