//! Turns the section `[backup]` into a plan.

use std::path::Path;

use voting_cluster::deploy::{Overrides, PortableSettings};
use voting_gateway_settings::ServeSettings;

use super::{CopyPlan, RecoveryKey, open_place};
use crate::StartError;

impl CopyPlan {
    /// Returns the plan that a server's settings describe, if they name a copy. They were read from `path`, with `overrides`.
    ///
    /// # Errors
    /// [`StartError::NoRecoveryKey`], or a [`StartError`] naming the setting.
    pub fn from_settings(settings: &ServeSettings, path: &Path, overrides: &Overrides) -> Result<Option<Self>, StartError> {
        let Some(copy) = &settings.copy else { return Ok(None) };
        // A key that nobody has seen would protect nothing, so the server never makes one by itself.
        let key = RecoveryKey::load(&settings.data).map_err(StartError::RecoveryKey)?.ok_or(StartError::NoRecoveryKey)?;
        let place = open_place(copy, &key).map_err(StartError::setting("backup.to"))?;
        let settings_of_copy = Some(PortableSettings::collect(path, overrides)?);
        Ok(Some(Self {
            wait: copy.wait,
            settings: settings_of_copy,
            address: Some(copy.clone()),
            ..Self::new(&settings.data, place, key)
        }))
    }
}
