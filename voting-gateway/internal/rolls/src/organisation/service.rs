//! The service that stores the organisation's profile and logo.

use std::sync::Arc;

use voting_api::{OrganisationAppearance, OrganisationProfile};
use voting_core::seams::{Condition, Store, StoreError};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, Stored, from_json, to_json};

use super::colour::Colour;
use super::shades::Theme;
use super::{Logo, profile};

/// Who holds the elections of this network.
pub struct Organisation {
    store: Arc<dyn Store>,
}

impl Organisation {
    pub const fn new(store: Arc<dyn Store>) -> Self {
        Self { store }
    }

    /// Returns the profile, which is empty until somebody sets it.
    pub async fn profile(&self) -> Result<OrganisationProfile, StoreError> {
        Ok(Stored::at(self.store.as_ref(), RecordKind::Profile.key(&[])?).get().await?.unwrap_or_default())
    }

    /// Checks a profile and stores it. Returns it as it is stored.
    pub async fn replace_profile(&self, given: &OrganisationProfile) -> Result<OrganisationProfile, Problem> {
        let profile = profile::checked(given)?;
        self.store.put(RecordKind::Profile.key(&[])?, to_json(&profile)?, Condition::Any, None).await?;
        Ok(profile)
    }

    pub async fn appearance(&self) -> Result<OrganisationAppearance, StoreError> {
        let profile = self.profile().await?;
        let logo = self.store.get(&RecordKind::LogoSummary.key(&[])?).await?.map(|found| from_json(&found.value)).transpose()?;
        let colour = Colour::parse(&profile.colour);
        let [light, dark] = [Theme::LIGHT, Theme::DARK].map(|theme| colour.map(|colour| theme.shades(colour)));
        Ok(OrganisationAppearance { profile, logo, light, dark })
    }

    pub async fn logo(&self) -> Result<Option<Logo>, StoreError> {
        let found = self.store.get(&RecordKind::Logo.key(&[])?).await?;
        found.map(|found| borsh::from_slice(&found.value).map_err(damaged)).transpose()
    }

    /// The summary is written last and deleted first, so that a crash leaves no page with a missing picture.
    pub async fn set_logo(&self, logo: Option<&Logo>) -> Result<(), StoreError> {
        let Some(logo) = logo else {
            self.store.delete(RecordKind::LogoSummary.key(&[])?, Condition::Any).await?;
            return self.store.delete(RecordKind::Logo.key(&[])?, Condition::Any).await;
        };
        self.store.put(RecordKind::Logo.key(&[])?, borsh::to_vec(logo).map_err(damaged)?, Condition::Any, None).await?;
        self.store.put(RecordKind::LogoSummary.key(&[])?, to_json(&logo.summary())?, Condition::Any, None).await
    }
}

fn damaged(error: std::io::Error) -> StoreError {
    StoreError::Damaged(format!("the logo: {error}"))
}
