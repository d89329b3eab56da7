//! A value that many requests need at the same moment, and that only one of them makes.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::OnceCell;

/// Keeps the value for the key that was asked for last.
pub(super) struct Latest<K, V>(Mutex<Option<(K, Arc<OnceCell<V>>)>>);

impl<K, V> Default for Latest<K, V> {
    fn default() -> Self {
        Self(Mutex::new(None))
    }
}

impl<K: PartialEq, V: Clone> Latest<K, V> {
    /// Returns the value for `key`. The first caller makes it while the others wait. If that caller is dropped, the next takes over.
    pub(super) async fn get<F: Future<Output = V>>(&self, key: K, make: impl FnOnce() -> F) -> V {
        let cell = self.cell(key);
        cell.get_or_init(make).await.clone()
    }

    fn cell(&self, key: K) -> Arc<OnceCell<V>> {
        let mut latest = self.0.lock();
        let cell = latest.take().filter(|(known, _)| *known == key).map(|(_, cell)| cell).unwrap_or_default();
        *latest = Some((key, Arc::clone(&cell)));
        cell
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    #[tokio::test]
    async fn a_value_is_made_once_for_each_key() {
        let (latest, made) = (Latest::<u8, usize>::default(), &AtomicUsize::new(0));
        let make = move || async move {
            let number = made.fetch_add(1, Ordering::Relaxed);
            tokio::task::yield_now().await;
            number
        };
        assert_eq!(tokio::join!(latest.get(1, make), latest.get(1, make), latest.get(1, make)), (0, 0, 0));
        assert_eq!((latest.get(1, make).await, latest.get(2, make).await), (0, 1));
    }
}
