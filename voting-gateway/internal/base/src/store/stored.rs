//! Typed access to one record, whose value is JSON.

use std::marker::PhantomData;
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;
use voting_core::seams::{Condition, Store, StoreError, StoreKey};

/// Attempts at an update. Each one that fails has lost to another writer, so somebody always makes progress.
const MAX_ATTEMPTS: u32 = 100;

/// The place of one value in the store.
pub struct Stored<'a, T> {
    store: &'a dyn Store,
    key: StoreKey,
    lifetime: Option<Duration>,
    value: PhantomData<fn() -> T>,
}

impl<'a, T: Serialize + DeserializeOwned> Stored<'a, T> {
    pub const fn at(store: &'a dyn Store, key: StoreKey) -> Self {
        Self { store, key, lifetime: None, value: PhantomData }
    }

    /// Lets the record expire this long after each write.
    pub fn expiring_in(self, lifetime: Duration) -> Self {
        Self { lifetime: Some(lifetime), ..self }
    }

    pub async fn get(&self) -> Result<Option<T>, StoreError> {
        Ok(self.read().await?.0)
    }

    /// Returns the value, and the condition under which it is still that value.
    pub async fn read(&self) -> Result<(Option<T>, Condition), StoreError> {
        match self.store.get(&self.key).await? {
            Some(found) => Ok((Some(from_json(&found.value)?), Condition::Version(found.version))),
            None => Ok((None, Condition::Absent)),
        }
    }

    /// Writes a value. Returns false if the condition does not hold.
    pub async fn write_if(&self, condition: Condition, value: &T) -> Result<bool, StoreError> {
        was_written(self.store.put(self.key.clone(), to_json(value)?, condition, self.lifetime).await)
    }

    /// Writes a value. Returns false if there is one already.
    pub async fn insert(&self, value: &T) -> Result<bool, StoreError> {
        self.write_if(Condition::Absent, value).await
    }

    /// Lets `change` edit, create or remove the value atomically, and returns what it returns. It runs again whenever somebody else
    /// has written meanwhile. Nothing is written if it fails, or leaves the value as it was.
    pub async fn update<R, E: From<StoreError>>(&self, mut change: impl FnMut(&mut Option<T>) -> Result<R, E>) -> Result<R, E> {
        let mut attempts = 1;
        loop {
            let (mut value, unchanged) = self.read().await?;
            let before = value.as_ref().map(to_json).transpose()?;
            let outcome = change(&mut value)?;
            let after = value.as_ref().map(to_json).transpose()?;
            if after == before {
                return Ok(outcome);
            }
            let written = match after {
                Some(bytes) => self.store.put(self.key.clone(), bytes, unchanged, self.lifetime).await,
                None => self.store.delete(self.key.clone(), unchanged).await,
            };
            match written {
                Ok(()) => return Ok(outcome),
                Err(StoreError::Conflict { .. }) if attempts < MAX_ATTEMPTS => attempts += 1,
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// Like [`Self::update`], where a missing record stands for the default.
    pub async fn update_or_default<R, E: From<StoreError>>(&self, mut change: impl FnMut(&mut T) -> Result<R, E>) -> Result<R, E>
    where
        T: Default + PartialEq,
    {
        self.update(|stored| {
            let was_missing = stored.is_none();
            let outcome = change(stored.get_or_insert_default())?;
            // An erased record must not come back empty.
            stored.take_if(|value| was_missing && *value == T::default());
            Ok(outcome)
        })
        .await
    }
}

/// Whether a conditional write took place. It did not if somebody else wrote first.
pub fn was_written(outcome: Result<(), StoreError>) -> Result<bool, StoreError> {
    match outcome {
        Ok(()) => Ok(true),
        Err(StoreError::Conflict { .. }) => Ok(false),
        Err(error) => Err(error),
    }
}

pub fn to_json<T: Serialize>(value: &T) -> Result<Vec<u8>, StoreError> {
    serde_json::to_vec(value).map_err(|error| StoreError::Damaged(error.to_string()))
}

pub fn from_json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, StoreError> {
    serde_json::from_slice(bytes).map_err(|error| StoreError::Damaged(error.to_string()))
}
