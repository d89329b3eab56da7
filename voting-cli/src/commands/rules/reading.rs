//! Reads a file of rules back, and tries it on a question.

use serde::Serialize;
use voting_ballot_files::rules::{RulesFile, check_labels};
use voting_client::api::fitting::decided_by;
use voting_core::count::bylaws::{Bylaws, Flaw};
use voting_core::count::{BallotForm, Edition, Thresholds, Ties};
use voting_core::election::{Contest, CountMethodId};

use crate::output::fields;

/// What a file of rules means.
#[derive(Debug, Serialize)]
pub(super) struct Reading<'a> {
    rules: &'a RulesFile,
    pub(super) sentences: Vec<String>,
    /// Whether there were options to try the rules on.
    #[serde(rename = "checked")]
    pub(super) is_checked: bool,
    /// What may not be as their author means it.
    #[serde(skip)]
    pub(super) cautions: Vec<String>,
    /// Why an election would refuse them.
    #[serde(skip)]
    pub(super) flaw: Option<Flaw>,
}

impl<'a> Reading<'a> {
    /// Reads the rules for a question with these options. Without any, it takes the file's candidates.
    pub(super) fn of(rules: &'a RulesFile, options: Vec<String>) -> Self {
        let method = rules.contest_method(None).unwrap_or(CountMethodId::Plurality);
        let options = match options.as_slice() {
            [] if rules.motion => vec!["For".to_owned(), "Against".to_owned()],
            [] => rules.options(method),
            _ => options,
        };
        let (contest, is_checked) = (contest(rules, method, &options), !options.is_empty());
        let (mut bylaws, flaw) = match rules.bylaws_for(&options) {
            Ok(bylaws) => (bylaws, None),
            Err(flaw) => (Bylaws::default(), Some(flaw)),
        };
        bylaws.allows_vacancies = is_checked && usize::from(contest.seats) > options.len() && !method.is_list_method();
        let flaw = flaw.or_else(|| if is_checked { check_labels(&bylaws, &options).err() } else { None });
        let flaw = flaw.or_else(|| if is_checked { bylaws.check(&contest).err() } else { bylaws.check_alone(rules.seats).err() });
        let mut cautions: Vec<String> = Vec::new();
        if is_checked {
            cautions.extend(bylaws.cautions(&contest).iter().map(ToString::to_string));
            cautions.extend(rules.note_on_unused_list(&options));
        }
        let sentences = rules.rules_for(&contest, &bylaws).sentences(Edition::LATEST).iter().map(ToString::to_string).collect();
        Self { rules, sentences, is_checked, cautions, flaw }
    }

    /// Formats what the file says about the question itself, and then the sentences.
    pub(super) fn describe(&self) -> String {
        let (rules, number) = (self.rules, |number: u16| number.to_string());
        let rows = [
            ("name", rules.name.clone()),
            ("question", rules.motion.then(|| "a motion".to_owned())),
            ("method", rules.method.map(|method| method.to_string())),
            ("seats", rules.seats.map(number)),
            ("most marks", rules.marks.map(number)),
            ("highest score", rules.points.map(number)),
            ("unranked", rules.unranked.map(|rule| rule.to_string())),
            ("weights", rules.by_head.then(|| "none: every voter counts once".to_owned())),
        ];
        let rows: Vec<_> = rows.into_iter().filter_map(|(name, value)| Some((name, value?))).collect();
        let parts = [fields(&rows), self.sentences.join("\n")];
        parts.iter().map(|part| part.trim_end()).filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
    }
}

fn contest(rules: &RulesFile, method: CountMethodId, options: &[String]) -> Contest {
    let usual = Contest::new("", method, options);
    let points = decided_by(rules, Some(method)).max_score;
    Contest {
        seats: rules.seats.unwrap_or(usual.seats),
        max: rules.marks.unwrap_or(usual.max),
        max_score: points.filter(|_| method.form() == BallotForm::Scores).unwrap_or(usual.max_score),
        thresholds: if rules.motion { Thresholds::default().with_ties(Ties::Fail).as_motion() } else { usual.thresholds },
        ..usual
    }
}
