//! Without the feature `smtp`, no mail account can be set up.

use voting_api::codes::Code;
use voting_api::{MailSetup, MailSetupSource, MailSetupState};
use voting_core::seams::StoreError;
use voting_gateway_base::problem::Problem;

use crate::mail::Mail;

impl Mail {
    pub(super) async fn load_setup(&self) -> Result<(), StoreError> {
        Ok(())
    }

    pub async fn setup(&self) -> Result<MailSetupState, Problem> {
        let source = if self.configured.postman.is_some() { MailSetupSource::Configuration } else { MailSetupSource::Unavailable };
        let (redirect_uri, presets, languages) = (String::new(), Vec::new(), Vec::new());
        Ok(MailSetupState { source, settings: None, has_secret: false, needs_consent: false, redirect_uri, presets, languages })
    }

    pub async fn save_setup(&self, _: MailSetup, _: Option<String>) -> Result<(), Problem> {
        Err(Code::MailSetupFixed.into())
    }

    pub async fn remove_setup(&self) -> Result<(), Problem> {
        Err(Code::MailSetupFixed.into())
    }

    pub async fn ask_for_consent(&self, _: &str) -> Result<String, Problem> {
        Err(Code::MailSetupFixed.into())
    }

    pub async fn take_consent(&self, _: &str, _: &str, _: &str) -> Result<(), Problem> {
        Err(Code::MailSetupFixed.into())
    }
}
