//! The service that stores the organisation's profile and logo.

use std::sync::Arc;

use voting_api::{OrganisationAppearance, OrganisationProfile};
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};

use super::colour::Colour;
use super::shades::Theme;
use super::{Logo, profile};
use crate::problem::Problem;
use crate::store::{from_json, to_json};

/// The store tag of these records.
pub const TAG: &str = "organisation";
const LOGO_PATH: &str = "logo";
/// The logo's size and hash. Every page load reads them, and should not have to read the picture.
const SUMMARY_PATH: &str = "logo-summary";
const PROFILE_PATH: &str = "profile";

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
        self.store
            .get(&record(PROFILE_PATH)?)
            .await?
            .map_or_else(|| Ok(OrganisationProfile::default()), |found| from_json(&found.value))
    }

    /// Checks a profile and stores it. Returns it as it is stored.
    pub async fn replace_profile(&self, given: &OrganisationProfile) -> Result<OrganisationProfile, Problem> {
        let profile = profile::checked(given)?;
        self.store.put(record(PROFILE_PATH)?, to_json(&profile)?, Condition::Any, None).await?;
        Ok(profile)
    }

    pub async fn appearance(&self) -> Result<OrganisationAppearance, StoreError> {
        let profile = self.profile().await?;
        let logo = self.store.get(&record(SUMMARY_PATH)?).await?.map(|found| from_json(&found.value)).transpose()?;
        let colour = Colour::parse(&profile.colour);
        let [light, dark] = [Theme::LIGHT, Theme::DARK].map(|theme| colour.map(|colour| theme.shades(colour)));
        Ok(OrganisationAppearance { profile, logo, light, dark })
    }

    pub async fn logo(&self) -> Result<Option<Logo>, StoreError> {
        let found = self.store.get(&record(LOGO_PATH)?).await?;
        found.map(|found| borsh::from_slice(&found.value).map_err(damaged)).transpose()
    }

    /// The summary is written last and deleted first, so that a crash leaves no page with a missing picture.
    pub async fn set_logo(&self, logo: Option<&Logo>) -> Result<(), StoreError> {
        let Some(logo) = logo else {
            self.store.delete(record(SUMMARY_PATH)?, Condition::Any).await?;
            return self.store.delete(record(LOGO_PATH)?, Condition::Any).await;
        };
        self.store.put(record(LOGO_PATH)?, borsh::to_vec(logo).map_err(damaged)?, Condition::Any, None).await?;
        self.store.put(record(SUMMARY_PATH)?, to_json(&logo.summary())?, Condition::Any, None).await
    }
}

/// Whether a path under [`TAG`] is one of these records.
pub fn is_record(path: &str) -> bool {
    [LOGO_PATH, SUMMARY_PATH, PROFILE_PATH].contains(&path)
}

fn record(path: &str) -> Result<StoreKey, StoreError> {
    StoreKey::new(TAG, KeyClass::Account, path)
}

fn damaged(error: std::io::Error) -> StoreError {
    StoreError::Damaged(format!("the logo: {error}"))
}
