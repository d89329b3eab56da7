//! Finds rules that the organisation has saved.

use voting_ballot_files::rules::RulesFile;
use voting_client::api::SavedRules;
use voting_client::naming::is_same_title;

use crate::client::Client;
use crate::exit::{CliError, Result};

/// Fetches the rules with this name, whatever its capitals. `missing` begins the error if there are none.
pub(crate) async fn find(client: &Client, name: &str, missing: &str) -> Result<SavedRules> {
    let all = client.saved_rules().await?;
    let found = all.iter().find(|saved| saved.name == name).or_else(|| all.iter().find(|saved| is_same_title(name, &saved.name)));
    found.cloned().ok_or_else(|| {
        let names: Vec<_> = all.iter().map(|saved| saved.name.as_str()).collect();
        let next = if names.is_empty() {
            "check the name; to save rules: voting rules save NAME FILE".to_owned()
        } else {
            format!("check the name; the saved rules are: {}", names.join(", "))
        };
        CliError::usage(format!("{missing} called `{name}`"), next)
    })
}

/// Parses saved rules. A newer server may have keys that this program does not know.
pub(crate) fn parse(saved: &SavedRules) -> Result<RulesFile> {
    RulesFile::from_json(&saved.document.to_value())
        .map_err(|error| CliError::failure(format!("the rules `{}` cannot be read: {error}", saved.name), "update this program"))
}
