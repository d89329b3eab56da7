//! Reads a question.

use std::path::PathBuf;

use serde_json::{Value, json};
use voting_api::full::NewContest;
use voting_api::{MajorityModel, MajorityOf, MajorityRule, OptionModel, PresentationModel, RulesDocument};
use voting_ballot_files::rules::RulesFile;
use voting_core::Digest;
use voting_core::count::{MajorityBase, MajorityError, RequiredMajority};

use super::field::model;
use super::mistake::{Mistake, choices, cut};
use super::own_rules::{groups, inline_rules, member_group};
use super::table::{Item, Table};
use super::{Reader, shares};
use crate::draft_file::local_files::LocalFiles;
use crate::draft_file::own_rules::set_rules;
use crate::draft_file::setup::share_of;

impl Reader<'_> {
    /// Reads the contest with this index. Its options are under `key`.
    pub(super) fn contest(&mut self, at: usize, mut table: Table, key: &'static str) -> Result<NewContest, Mistake> {
        let mut files = self.documents(&mut table)?;
        let (options, presentations) = self.options(at, table.items(key)?, &mut files)?;
        let reopen = table.item("reopen").map(|item| index_of(item, &options)).transpose()?;
        let withdrawn = table.items("withdrawn")?.into_iter().map(|item| index_of(item, &options));
        let withdrawn = withdrawn.collect::<Result<Vec<u16>, Mistake>>()?;
        let (majority, share) = majority(&mut table)?;
        self.translations.take_from_contest(&mut table, at)?;
        table.expand(["audience", "groups"], member_group)?;
        let mut rules = self.rules(&mut table, &mut files)?;
        if let Some(quorum) = shares::quorum(&mut table)? {
            if files.rules.is_some() {
                let advice = "this is no whole percentage, so put it among the `conditions` of the question's rules";
                return Err(table.mistake("quorum_percent", advice));
            }
            rules.get_or_insert_default().bylaws.conditions.insert(0, quorum);
        }
        let groups = table.item("groups").map(groups).transpose()?;
        table.fill("method", "plurality");
        table.fill("options", Value::Array(Vec::new()));

        let mut contest: NewContest = self.finish(&table)?;
        contest.options = options;
        contest.reopen = reopen;
        contest.withdrawn = Some(withdrawn).filter(|withdrawn| !withdrawn.is_empty());
        contest.majority = majority;
        contest.required_majority = contest.required_majority.or(share);
        contest.groups = groups;
        match rules {
            // The table may have the labels of these candidates, and others.
            Some(rules) if files.labels.is_some() => contest.rules = Some(RulesDocument::of(&rules)),
            Some(rules) => set_rules(&mut contest, rules),
            None => {}
        }
        if !presentations.is_empty() {
            contest.presentations.get_or_insert_default().extend(presentations);
        }
        self.reading.files.push(files);
        Ok(contest)
    }

    fn documents(&mut self, table: &mut Table) -> Result<LocalFiles, Mistake> {
        let text = table.item("text_file").map(|item| self.file(item)).transpose()?;
        if text.is_some() && table.has("text") {
            return Err(table.mistake("text_file", "give either `text` or `text_file`"));
        }
        let attachments = table.items("attachment_files")?.into_iter().map(|item| self.file(item));
        Ok(LocalFiles { text, attachments: attachments.collect::<Result<_, _>>()?, ..LocalFiles::default() })
    }

    /// Returns the rules that stand in the file itself, and notes the files of any others and of the labels.
    fn rules(&mut self, table: &mut Table, files: &mut LocalFiles) -> Result<Option<RulesFile>, Mistake> {
        files.labels = table.item("labels").map(|item| self.file(item)).transpose()?;
        match table.item("rules") {
            Some(item) if item.0.is_string() => {
                files.saved_rules = item.0.as_str().map(str::to_owned);
                files.rules = Some(self.file(item)?);
                Ok(None)
            }
            item => item.map(inline_rules).transpose(),
        }
    }

    fn options(
        &mut self,
        contest: usize,
        items: Vec<Item>,
        files: &mut LocalFiles,
    ) -> Result<(Vec<OptionModel>, Vec<PresentationModel>), Mistake> {
        let (count, mut options, mut presentations) = (items.len(), Vec::new(), Vec::new());
        for (option, item) in (0..=u16::MAX).zip(items) {
            let mut table = Table::named(if self.is_json { with_keys(item) } else { item })?;
            for (key, list) in [("photo_file", &mut files.photos), ("statement_file", &mut files.statements)] {
                if let Some(item) = table.item(key) {
                    list.push((option, self.file(item)?));
                }
            }
            let (photo, statement) = (hash(&mut table, "photo")?, hash(&mut table, "statement")?);
            if photo.is_some() || statement.is_some() {
                presentations.push(PresentationModel { option, photo, statement });
            }
            self.translations.take_from_option(&mut table, contest, option, count)?;
            options.push(self.finish::<OptionModel>(&table)?);
        }
        Ok((options, presentations))
    }

    /// Reads the name of another file, and notes which line has it.
    fn file(&mut self, (value, path): Item) -> Result<PathBuf, Mistake> {
        let file = self.folder.join(model::<String>(&value, &path)?);
        self.reading.named.push((file.clone(), path));
        Ok(file)
    }
}

/// Spells out an option that is written as `["Ada", "Rowing"]`, which released programs took in JSON.
fn with_keys((value, path): Item) -> Item {
    let listed = if value.is_array() { serde_json::from_value::<OptionModel>(value.clone()).ok() } else { None };
    (listed.map_or(value, |option| json!(option)), path)
}

fn hash(table: &mut Table, key: &'static str) -> Result<Option<String>, Mistake> {
    match table.take::<String>(key)? {
        Some(text) if text.parse::<Digest>().is_err() => {
            Err(table.mistake(key, format!("`{key}` is the hash of a stored file; name a file on this machine with `{key}_file`")))
        }
        hash => Ok(hash),
    }
}

/// Reads an option's name, or its index.
fn index_of((value, path): Item, options: &[OptionModel]) -> Result<u16, Mistake> {
    let name = match value {
        Value::String(name) => name,
        Value::Number(_) => return model(&value, &path),
        other => return Err(Mistake::of_type(&path, "the name of an option", &other)),
    };
    let names: Vec<&str> = options.iter().map(|option| option.name.as_str()).collect();
    let found = (0..=u16::MAX).zip(&names).find(|(_, known)| **known == name).map(|(index, _)| index);
    found.ok_or_else(|| Mistake::new(&path, format!("\"{}\" is not among the options; {}", cut(&name), choices(&name, &names))))
}

/// Reads `majority` and `majority_of`: a majority that has a name, or else a share.
fn majority(table: &mut Table) -> Result<(Option<MajorityRule>, Option<MajorityModel>), Mistake> {
    let (text, base) = (table.take::<String>("majority")?, table.take::<MajorityOf>("majority_of")?);
    let named = text.as_deref().and_then(|text| model::<MajorityRule>(&Value::from(text), &[]).ok());
    let share = match (text, named) {
        (Some(text), None) => Some(text.parse::<RequiredMajority>().map_err(|error| table.mistake("majority", no_share(&error)))?),
        _ if base.is_none() => return Ok((named, None)),
        _ => named.and_then(share_of),
    };
    let share = share.ok_or_else(|| table.mistake("majority_of", "`majority_of` needs a `majority`, such as \"3/4\""))?;
    let base = base.map_or(share.base(), MajorityBase::from);
    if named == Some(MajorityRule::Absolute) && base != MajorityBase::Entitled {
        return Err(table.mistake("majority_of", "an absolute majority is a share of all who are entitled; use \"simple\" instead"));
    }
    if table.has("required_majority") {
        return Err(table.mistake("majority", "give either `majority` or `required_majority`"));
    }
    Ok((None, Some(share.of(base).into())))
}

fn no_share(error: &MajorityError) -> String {
    match error {
        MajorityError::Syntax(_) => {
            "write a majority like \"3/4\", \"75%\" or \"more-than-1/2\", or choose one of: most-votes, simple, two-thirds, absolute"
                .to_owned()
        }
        _ => error.to_string(),
    }
}
