//! Next year's election from this one. Pages and draft files turn it into a new draft.

use voting_api::full::{ContestModel, ElectionTemplate, Fields};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::derive::{Derived, Start, derive};
use super::service::Elections;
use super::translations;

impl Elections {
    /// Returns the texts and the questions that a copy of an election starts with.
    pub async fn template(&self, election: &ElectionState) -> Result<ElectionTemplate, Problem> {
        let history = self.history(election).await?;
        let Derived { charter, differences } = derive(election, Start::NextYear(&history), Ok)?;
        let languages = charter.terms.languages().map(|all| translations::shown(all, &charter.definition.contests));
        let audiences = self.rolls.rules_of_audiences(election, charter.terms.audiences()).await?;
        let template = Fields::<ElectionTemplate> {
            contests: ContestModel::of_charter(&charter),
            languages: languages.as_ref().map(Into::into),
            audiences,
            title: charter.definition.title,
            description: charter.definition.description,
            differences: differences.into_sentences(),
        };
        Ok(template.build())
    }
}
