//! Files of rules: an organisation's own rules for one question, in TOML or JSON, and tables of the candidates' labels.
//!
//! ```
//! use voting_ballot_files::rules::{RulesFile, read_labels};
//!
//! let mut file = RulesFile::read(b"method = 'schulze'\nlimits = [{ label = 'employer', at_most = 2 }]")?;
//! file.add_labels(read_labels(b"Name;Employer\nada lark;Acme\n")?);
//!
//! let bylaws = file.bylaws_for(&["Ada Lark".to_owned(), "Bob Moor".to_owned()])?;
//! assert_eq!(bylaws.labels_of("Ada Lark").and_then(|ada| ada.get("employer")), Some("Acme"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! A file is one flat document: the keys of [`Bylaws`], and a few that belong to the [`Contest`].

mod dates;
mod document;
mod error;
mod label_use;
mod labels;
mod method_name;
mod slipped;
mod spellings;

use std::collections::HashSet;

use serde::Serialize;
use voting_count::bylaws::{BallotKind, Bylaws, Flaw, FurtherMethod, Lists};
use voting_count::internal::QuestionRules;
use voting_count::{BallotForm, Contest, CountMethodId, Unranked};

pub use self::document::MAX_RULES_BYTES;
pub use self::error::RulesFileError;
#[doc(hidden)]
pub use self::label_use::{check_labels, check_values, drop_unused_labels};
#[cfg(feature = "reports")]
pub(crate) use self::labels::add_columns;
#[doc(hidden)]
pub use self::labels::read_labels_with_notes;
pub use self::labels::{MAX_LABELS_BYTES, read_labels};
pub use self::method_name::{MethodName, UnknownMethod};
use crate::english::message;

/// The rules for one question, before they are fitted to its options.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct RulesFile {
    /// What the organisation calls these rules.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The method that counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<MethodName>,
    /// Number of seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seats: Option<u16>,
    /// The most options that a ballot marks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub marks: Option<u16>,
    /// The highest score. It implies a ballot of scores.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub points: Option<u16>,
    /// The meaning of the options that a ballot does not rank.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unranked: Option<Unranked>,
    /// Whether every voter counts once, whatever their weight.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub by_head: bool,
    /// Whether the question is a motion.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub motion: bool,
    /// Everything else. Its own `method` must stay unset: [`RulesFile::bylaws_for`] derives that from [`RulesFile::method`].
    #[serde(flatten)]
    pub bylaws: Bylaws,
}

impl RulesFile {
    /// Returns the file that states a contest's method, seats, ballot and bylaws. Its majority and quorum are no part of it.
    #[must_use]
    pub fn of(contest: &Contest, bylaws: &Bylaws) -> Self {
        let usual = Contest::new("", contest.method, contest.options.iter().map(|option| option.name.as_str()));
        let is_one_person = bylaws.ballot == BallotKind::People && contest.method == CountMethodId::Plurality;
        let motion = contest.thresholds.is_motion();
        let mut file = Self {
            name: None,
            method: (!motion).then(|| bylaws.method.map_or(contest.method.into(), MethodName::from)),
            seats: (!motion).then_some(contest.seats),
            marks: (contest.max != usual.max || is_one_person).then_some(contest.max),
            points: (contest.max_score > 0).then_some(contest.max_score),
            unranked: contest.settings().unranked,
            by_head: false,
            motion,
            bylaws: bylaws.clone(),
        };
        // Vacancies follow from the number of candidates, which the next election need not share.
        (file.bylaws.method, file.bylaws.allows_vacancies) = (None, false);
        // In a run-off, the only candidate whom a rule was about may be gone. A file that kept it would be refused.
        let options: Vec<String> = contest.options.iter().map(|option| option.name.clone()).collect();
        label_use::drop_idle_selectors(&mut file.bylaws, &options);
        label_use::drop_idle_maximums(&mut file.bylaws);
        // So would an unused label that is called like a setting.
        drop_unused_labels(&mut file.bylaws);
        file
    }

    /// Joins what it says about the question with a contest, and with the bylaws that it has for that contest.
    #[doc(hidden)]
    #[must_use]
    pub const fn rules_for<'a>(&self, contest: &'a Contest, bylaws: &'a Bylaws) -> QuestionRules<'a> {
        QuestionRules { contest, bylaws, is_by_head: self.by_head }
    }

    /// Returns the method that the contest names, if the file decides it. `present` is what the contest names so far.
    #[must_use]
    pub fn contest_method(&self, present: Option<CountMethodId>) -> Option<CountMethodId> {
        let has_points = self.points.or(self.bylaws.total_points).is_some();
        let is_for_people = |method: &CountMethodId| method.form() != BallotForm::Ranking && !method.is_list_method();
        match (self.bylaws.ballot, self.method) {
            (BallotKind::People, _) if has_points => Some(CountMethodId::Score),
            (BallotKind::People, _) => Some(match (self.marks, present.filter(is_for_people)) {
                (_, Some(CountMethodId::Score)) => CountMethodId::Score,
                (None, Some(present)) => present,
                (Some(1), _) => CountMethodId::Plurality,
                _ => CountMethodId::Approval,
            }),
            (BallotKind::StrikeOuts, _) => Some(CountMethodId::Approval),
            (_, Some(method)) => Some(method.carrier()),
            (ballot, None) if ballot.is_yes_no() => Some(CountMethodId::Approval),
            _ if has_points => Some(CountMethodId::Score),
            _ => self.motion.then_some(CountMethodId::Plurality),
        }
    }

    /// Whether the file gives the seats to lists.
    #[must_use]
    pub fn apportions(&self) -> bool {
        self.bylaws.ballot.is_for_people_on_lists() || self.method.is_some_and(|method| method.carrier().is_list_method())
    }

    /// Returns the options that its candidates make in a contest with this method: their lists if voters choose one, or else their
    /// names.
    #[must_use]
    pub fn options(&self, method: CountMethodId) -> Vec<String> {
        let (candidates, label) = (&self.bylaws.candidates, spellings::key(&self.bylaws.lists.clone().unwrap_or_default().label));
        let labels = candidates.iter().filter(|_| method.is_list_method()).flat_map(|person| &person.labels);
        let mut seen = HashSet::new();
        let lists = labels.filter(|(name, list)| spellings::key(name) == label && seen.insert(spellings::key(list)));
        let lists: Vec<String> = lists.map(|(_, list)| list.clone()).collect();
        if lists.is_empty() { candidates.iter().map(|candidate| candidate.name.clone()).collect() } else { lists }
    }

    /// Returns the bylaws for a contest with these options. Names and labels are matched whatever their capitals and spacing.
    /// [`Bylaws::check`] still has to accept the result.
    ///
    /// # Errors
    /// A [`Flaw`] if the file contradicts itself, or has labels for somebody whose name only resembles an option's.
    pub fn bylaws_for(&self, options: &[String]) -> Result<Bylaws, Flaw> {
        self.check_keys()?;
        let mut bylaws = self.bylaws.clone();
        let is_for_people = bylaws.ballot.is_for_people_on_lists();
        bylaws.method = self.method.map_or(bylaws.method, |method| method.further(is_for_people));
        let has_list_method = bylaws.method.map(FurtherMethod::carrier).is_some_and(CountMethodId::is_list_method);
        let reason = message!("flaw-people-method");
        Flaw::require(has_list_method || !is_for_people, "method", reason)?;
        spellings::unify_labels(&mut bylaws);
        if bylaws.lists.is_none() && (is_for_people || spellings::are_people_on_these_lists(&bylaws, options)) {
            bylaws.lists = Some(Lists::default());
        }
        spellings::match_names(&mut bylaws, options)?;
        Ok(bylaws)
    }

    fn check_keys(&self) -> Result<(), Flaw> {
        let method = self.contest_method(None);
        let reason = message!("flaw-motion");
        let is_plain = method == Some(CountMethodId::Plurality) && self.bylaws.ballot == BallotKind::Usual;
        Flaw::require(!self.motion || is_plain, "motion", reason)?;
        let reason = message!("flaw-points");
        Flaw::require(self.points.is_none() || method == Some(CountMethodId::Score), "points", reason)?;
        let reason = message!("flaw-strike-marks");
        Flaw::require(self.marks.is_none() || self.bylaws.ballot != BallotKind::StrikeOuts, "marks", reason)
    }
}
