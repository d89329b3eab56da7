//! Reads a question's own rules, and who is in the groups that they name.

use serde_json::{Value, json};
use voting_api::{MemberGroup, NewAudience};
use voting_ballot_files::rules::RulesFile;

use super::field::model;
use super::mistake::Mistake;
use super::table::{Item, Table};
use crate::draft_file::setup::{Fields, below};

const NO_NAMES: &str = "`groups` is for the groups that the rules name, as in groups.Clergy = [\"Order=Clergy\"]; to say who may \
                        answer, write `audience.groups`";

/// Reads rules that stand in the file itself.
pub(super) fn inline_rules((value, path): Item) -> Result<RulesFile, Mistake> {
    if !value.is_object() {
        return Err(Mistake::of_type(&path, "a table of rules, or the name of a file or of saved rules", &value));
    }
    RulesFile::from_json(&value).map_err(|error| {
        let steps = error.field().unwrap_or_default().split(['.', '[', ']']).filter(|step| !step.is_empty());
        Mistake::new(&steps.fold(path, |path, step| below(&path, step)), &error)
    })
}

/// Reads a table that has a key for each group, or the API's list.
pub(super) fn groups((value, path): Item) -> Result<Vec<NewAudience>, Mistake> {
    match value {
        Value::Object(named) => named.into_iter().map(|(name, who)| group(name, who, &path)).collect(),
        Value::Array(items) if items.iter().any(Value::is_string) => Err(Mistake::new(&path, NO_NAMES)),
        listed => model(&listed, &path),
    }
}

/// `who` is a table like an audience, or only its list of the member list's groups.
fn group(name: String, who: Value, path: &[String]) -> Result<NewAudience, Mistake> {
    let who = if who.is_object() { who } else { json!({"groups": who}) };
    let mut table = Table::new((Value::Object(Fields::from_iter([(name.clone(), who)])), path.to_vec()))?;
    table.expand([name.as_str(), "groups"], member_group)?;
    let read: NewAudience = model(&table.fields.remove(&name).unwrap_or_default(), &table.path_of(&name))?;
    Ok(NewAudience { name: Some(name), ..read })
}

/// Spells out `COLUMN=VALUE`.
pub(super) fn member_group(text: &str) -> Result<Value, String> {
    text.parse::<MemberGroup>().map(|group| json!(group)).map_err(|error| error.to_string())
}
