//! Reads rules back before an election has them. It tries them on a question in the way that creating the election would.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use voting_api::codes::Code;
use voting_api::full::{Fields, NewContest, RulesToRead};
use voting_api::{RulesDocument, RulesProblem, RulesReading, awaits_nominations, is_kept_place};
use voting_core::count::Edition;
use voting_core::count::bylaws::{Bylaws, Flaw};
use voting_core::election::{Contest, CountMethodId};
use voting_core::formats::rules::{MethodName, RulesFile, read_labels_with_notes};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::rulebook::{in_words, unpublished_labels, unreadable};
use voting_gateway_rolls::roll::AudienceBuilder;

use super::own_rules::{Venue, decided_by, fill_in, fitted, flawed};
use super::questions::{requested_contest, requested_question};

/// Reads a request. It may have a workbook, so call this off the runtime's threads.
pub(super) fn read(request: RulesToRead) -> Result<RulesReading, Problem> {
    let mut file = file_in(&request)?;
    let mut reading = Fields::<RulesReading> {
        document: Default::default(),
        text: String::new(),
        contest: Default::default(),
        sentences: Vec::new(),
        cautions: Vec::new(),
        unused_columns: None,
        table_notes: None,
        problem: None,
    }
    .build();
    if let Some(table) = &request.labels {
        add_table(&mut file, table, &mut reading)?;
    }
    (reading.document, reading.text) = (RulesDocument::of(&file), file.to_toml());
    reading.contest = decided_by(&file, request.contest.as_ref().map(|contest| contest.method.into()));
    let mut new = request.contest.unwrap_or_else(|| NewContest::new(String::new(), CountMethodId::Plurality, &[]));
    (new.rules, new.audience) = (Some(reading.document.clone()), None);
    fill_in(&mut new, &file);
    let question = requested_question(0, &mut new, &mut AudienceBuilder::new(&[]))?;
    let bylaws = fitted(&mut new, &file, Venue::Election);
    let mut contest = requested_contest(0, new)?;
    contest.thresholds = question.complete(contest.thresholds);
    let flaw = bylaws.as_ref().map_or_else(|flaw| Some(flaw.clone()), |bylaws| flaw_in(bylaws, &contest));
    reading.problem = flaw.filter(|_| !contest.options.is_empty()).map(stated);
    let language = request.language.as_deref();
    let names: Vec<String> = contest.options.iter().map(|option| option.name.clone()).filter(|name| !is_kept_place(name)).collect();
    let given = if names.is_empty() { None } else { file.bylaws_for(&names).ok() };
    let bylaws = bylaws.unwrap_or_else(|_| as_written(file));
    reading.sentences = in_words(&question.rules_for(&contest, &bylaws).sentences(Edition::LATEST), language);
    // The labels as they were given, so that a misspelt value is pointed out before it is dropped.
    let mut labelled = bylaws;
    if let Some(given) = &given {
        labelled.candidates.clone_from(&given.candidates);
    }
    reading.cautions = in_words(&labelled.cautions(&contest), language);
    reading.cautions.extend(unpublished_labels(given.unwrap_or_default(), language));
    Ok(reading)
}

fn file_in(request: &RulesToRead) -> Result<RulesFile, Problem> {
    let of_contest = request.contest.as_ref().and_then(|contest| contest.rules.as_ref());
    let file = match (&request.text, request.document.as_ref().or(of_contest)) {
        (Some(_), _) if request.document.is_some() => {
            return Err(Problem::about_field(Code::InvalidRules, "text", "give either this or `document`"));
        }
        (Some(text), _) => RulesFile::read(text.as_bytes()).map_err(|error| unreadable("text", &error))?,
        (None, Some(document)) => RulesFile::from_json(&document.to_value()).map_err(|error| unreadable("document", &error))?,
        (None, None) => RulesFile::default(),
    };
    Ok(file)
}

/// Adds a table of labels in Base64, and tells the `reading` what is left out.
fn add_table(file: &mut RulesFile, table: &str, reading: &mut RulesReading) -> Result<(), Problem> {
    let bytes = STANDARD.decode(table).map_err(|_| Problem::about_field(Code::InvalidRules, "labels", "it is not Base64"))?;
    let (rows, notes) = read_labels_with_notes(&bytes).map_err(|error| unreadable("labels", &error))?;
    if !notes.is_empty() {
        reading.table_notes = Some(notes.iter().map(|note| format!("In the table of labels, {note}.")).collect());
    }
    let mut columns: BTreeSet<String> = rows.iter().flat_map(|row| row.labels.keys().cloned()).collect();
    file.add_labels(rows);
    columns.retain(|column| file.bylaws.candidates.iter().all(|candidate| candidate.get(column).is_none()));
    if !columns.is_empty() {
        reading.unused_columns = Some(columns.into_iter().collect());
    }
    Ok(())
}

/// Nominees have no labels yet, so contradictions have to wait for them.
fn flaw_in(bylaws: &Bylaws, contest: &Contest) -> Option<Flaw> {
    if awaits_nominations(contest) { bylaws.check_applicable(contest).err() } else { bylaws.check(contest).err() }
}

/// States a flaw in the words in which creating the election would refuse it.
fn stated(flaw: Flaw) -> RulesProblem {
    let mut problem = RulesProblem::from(flaw.clone());
    problem.translations = Some(flawed(0, flaw).sentences());
    problem
}

/// Returns rules that fit no question, so that they can still be read back.
fn as_written(file: RulesFile) -> Bylaws {
    let mut bylaws = file.bylaws;
    if let Some(MethodName::Further(method)) = file.method {
        bylaws.method = Some(method);
    }
    bylaws
}
