//! The seam to wherever a copy is kept.

use async_trait::async_trait;
use thiserror::Error;

/// A place failed, or cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{place}: {reason}")]
pub struct PlaceError {
    /// The folder or bucket.
    pub place: String,
    /// The cause.
    pub reason: String,
}

/// The outcome of [`Place::create`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Creation {
    /// The object is written.
    Created,
    /// There was one already, and it is unchanged.
    Exists,
    /// The place has no conditional writes, and nothing was written.
    Unsupported,
}

/// Named objects on another machine, all of one server. Names consist of digits, letters, `-` and `.`.
///
/// * **Durability**: when [`Place::put`] returns, the object survives the loss of this machine.
/// * **Atomicity**: an object is there completely or not at all.
/// * **Visibility**: once [`Place::put`] has returned, every read and listing shows the object, on every machine.
/// * **Cancellation and errors**: after either, a write may or may not happen, even much later.
#[async_trait]
pub trait Place: Send + Sync + 'static {
    /// How people call this place. It has no secrets.
    fn name(&self) -> &str;

    /// The host that has this place, if others may have one of the same name.
    fn host(&self) -> Option<&str> {
        None
    }

    /// Writes or replaces an object.
    ///
    /// # Errors
    /// [`PlaceError`].
    async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), PlaceError>;

    /// Writes an object unless there is one, in a single step. A place that cannot do that needs two more requests at each start.
    ///
    /// # Errors
    /// [`PlaceError`].
    async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<Creation, PlaceError> {
        let _ = (name, bytes);
        Ok(Creation::Unsupported)
    }

    /// Reads an object, or returns `None` if there is none. Of one that is longer than `limit`, it may return only a part.
    ///
    /// # Errors
    /// [`PlaceError`].
    async fn get(&self, name: &str, limit: usize) -> Result<Option<Vec<u8>>, PlaceError>;

    /// Returns the names of all objects, in any order.
    ///
    /// # Errors
    /// [`PlaceError`].
    async fn list(&self) -> Result<Vec<String>, PlaceError>;

    /// Deletes an object, if it is there.
    ///
    /// # Errors
    /// [`PlaceError`].
    async fn delete(&self, name: &str) -> Result<(), PlaceError>;
}
