//! The options for an organisation's own rules, shared by `elections create` and `count`. Each overrides the file of `--rules`.

mod values;

use std::io::Read as _;
use std::path::{Path, PathBuf};

use clap::ValueEnum as _;
use voting_ballot_files::rules::{MAX_LABELS_BYTES, MAX_RULES_BYTES, RulesFile, read_labels_with_notes};
use voting_count::bylaws::{Bar, Condition, Limit, Measure};

use self::values::{LabelSeats, QuotaChoice, StvLimitsChoice};
pub(crate) use self::values::{Quorum, TieRule, any_methods};
use crate::exit::{CliError, Result};
use crate::output::Output;
use crate::state;

/// The heading of these options in the help.
pub(crate) const HEADING: &str = "Further rules";

/// The ids of these options.
pub(crate) const IDS: [&str; 6] = ["labels", "at_most", "at_least", "stv_limits", "substitutes", "quota"];

/// Limits on who wins together, and what else only own rules can say.
#[derive(Debug, Clone, Default, clap::Args)]
#[group(skip)]
pub(crate) struct OwnRules {
    /// A table of the candidates, with a column for each label, such as employer or list
    #[arg(long, value_name = "FILE", help_heading = HEADING)]
    labels: Option<PathBuf>,
    /// The most seats for those who share a label, as in employer=2, or employer:Acme=2 for one value
    #[arg(long, value_name = "LABEL[:VALUE]=N", help_heading = HEADING)]
    at_most: Vec<LabelSeats>,
    /// The fewest seats for those who share a label, as in region:North=1
    #[arg(long, value_name = "LABEL[:VALUE]=N", help_heading = HEADING)]
    at_least: Vec<LabelSeats>,
    /// How a count that transfers votes meets these limits
    #[arg(long, value_enum, value_name = "HOW", help_heading = HEADING)]
    stv_limits: Option<StvLimitsChoice>,
    /// Name so many runners-up as substitutes
    #[arg(long, value_name = "N", help_heading = HEADING)]
    substitutes: Option<u16>,
    /// The votes that earn a seat with --method largest-remainder [default: hare]
    #[arg(long, value_enum, value_name = "QUOTA", help_heading = HEADING)]
    quota: Option<QuotaChoice>,
}

/// The options that also have another meaning, so that each command declares them itself.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Shared<'a> {
    /// `--rules`, if it names a file rather than a statute.
    pub(crate) file: Option<&'a Path>,
    /// `--vote-threshold`.
    pub(crate) threshold: Option<Bar>,
    /// `--ties`.
    pub(crate) ties: Option<&'a TieRule>,
}

impl OwnRules {
    /// Reads the files and applies the options. Returns `None` if they say nothing.
    pub(crate) fn file(&self, shared: Shared<'_>, out: &Output) -> Result<Option<RulesFile>> {
        self.file_or(RulesFile::default(), shared, out)
    }

    /// Like [`Self::file`], and begins with the `usual` rules if no file is named.
    pub(crate) fn file_or(&self, usual: RulesFile, shared: Shared<'_>, out: &Output) -> Result<Option<RulesFile>> {
        let mut file = shared.file.map(read_rules).transpose()?.unwrap_or(usual);
        let bylaws = &mut file.bylaws;
        self.at_most.iter().for_each(|most| set_limit(&mut bylaws.limits, most, |limit| limit.at_most = Some(most.seats)));
        self.at_least.iter().for_each(|least| set_limit(&mut bylaws.limits, least, |limit| limit.at_least = least.seats));
        bylaws.stv_limits = self.stv_limits.map(Into::into).or(bylaws.stv_limits);
        bylaws.substitutes = self.substitutes.unwrap_or(bylaws.substitutes);
        bylaws.quota = self.quota.map_or(bylaws.quota, Into::into);
        shared.threshold.into_iter().for_each(|bar| set_threshold(&mut bylaws.conditions, bar));
        if let Some(ties) = shared.ties {
            bylaws.ties = ties.steps().to_vec();
        }
        let (labels, unread) = match &self.labels {
            Some(path) => read_labels_with_notes(&read(path, MAX_LABELS_BYTES)?).map_err(|error| wrong(path, error))?,
            None => (Vec::new(), Vec::new()),
        };
        for note in unread {
            out.note(format!("in the table of labels, {note}"));
        }
        if let Some(note) = file.note_on_unused_labels(&labels) {
            out.note(note);
        }
        for note in file.notes_on_replaced_labels(&labels) {
            out.note(note);
        }
        file.add_labels(labels);
        Ok((file != RulesFile::default()).then_some(file))
    }

    /// Whether the options change the limits of the file.
    pub(crate) fn has_limits(&self) -> bool {
        !self.at_most.is_empty() || !self.at_least.is_empty()
    }

    /// Returns the options that give the same rules again, with each file by its name alone.
    pub(crate) fn arguments(&self, shared: Shared<'_>) -> Vec<(String, String)> {
        let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let word = |value: clap::builder::PossibleValue| value.get_name().to_owned();
        let once = [
            ("rules", shared.file.map(name)),
            ("labels", self.labels.as_deref().map(name)),
            ("stv-limits", self.stv_limits.and_then(|choice| choice.to_possible_value()).map(word)),
            ("substitutes", self.substitutes.map(|number| number.to_string())),
            ("quota", self.quota.and_then(|choice| choice.to_possible_value()).map(word)),
            ("vote-threshold", shared.threshold.map(values::share_text)),
            ("ties", shared.ties.map(ToString::to_string)),
        ];
        let most = self.at_most.iter().map(|most| ("at-most", most.to_string()));
        let least = self.at_least.iter().map(|least| ("at-least", least.to_string()));
        let given = once.into_iter().filter_map(|(option, value)| Some((option, value?)));
        given.chain(most).chain(least).map(|(option, value)| (option.to_owned(), value)).collect()
    }
}

/// Changes the limit on the same label and value, or else a new one.
fn set_limit(limits: &mut Vec<Limit>, given: &LabelSeats, change: impl Fn(&mut Limit)) {
    let about = |label: &str, value: Option<&str>| (label.to_lowercase(), value.map(str::to_lowercase));
    let wanted = about(&given.label, given.value.as_deref());
    if let Some(limit) = limits.iter_mut().find(|limit| about(&limit.label, limit.value.as_deref()) == wanted) {
        return change(limit);
    }
    let mut limit = Limit::at_least(given.label.as_str(), 0);
    limit.value.clone_from(&given.value);
    change(&mut limit);
    limits.push(limit);
}

/// Replaces the general threshold. Those for single options or groups stay.
fn set_threshold(conditions: &mut Vec<Condition>, bar: Bar) {
    let is_general =
        |condition: &Condition| condition.measure == Measure::Votes && condition.only.is_empty() && condition.among.is_none();
    match conditions.iter_mut().find(|condition| is_general(condition)) {
        Some(condition) => condition.needs = bar,
        None => conditions.push(Condition::new(Measure::Votes, bar)),
    }
}

pub(crate) fn read_rules(path: &Path) -> Result<RulesFile> {
    RulesFile::read(&read(path, MAX_RULES_BYTES)?).map_err(|error| wrong(path, error))
}

/// Reads one byte more than `most`, so that the parser can refuse the file.
fn read(path: &Path, most: usize) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    match std::fs::File::open(path).and_then(|file| file.take(most as u64 + 1).read_to_end(&mut bytes)) {
        Ok(_) => Ok(bytes),
        Err(error) if matches!(error.kind(), std::io::ErrorKind::NotFound | std::io::ErrorKind::IsADirectory) => {
            Err(CliError::usage(format!("cannot read {}: {error}", path.display()), "check the name of the file"))
        }
        Err(error) => Err(state::io_error("read", path, &error)),
    }
}

fn wrong(path: &Path, error: impl std::fmt::Display) -> CliError {
    CliError::usage(format!("{}: {error}", path.display()), "correct the file; examples/rules has some to start from")
}
