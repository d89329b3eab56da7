//! The two ways in which votes and certificates travel.

/// Up to this many authorities, [`Routing::AllToAll`] is the default.
const ALL_TO_ALL_MAX: usize = 7;

/// Who gets an authority's votes and certificates.
///
/// Routing never changes what an authority may sign or accept. So the authorities of one network need not agree on it.
/// [`Engine::with_routing`](crate::Engine::with_routing) overrides the default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Routing {
    /// Everything goes to everyone. A block is final two message delays after its proposal, and costs about 4n² messages.
    AllToAll,
    /// A block's leader collects its votes and broadcasts its certificates. That takes four delays, and at most 7n messages
    /// without faults. Skip votes still go to all.
    Collector,
}

impl Routing {
    /// Returns the default for an epoch with this many authorities: all-to-all up to seven, a collector above.
    #[must_use]
    pub const fn for_size(authorities: usize) -> Self {
        if authorities <= ALL_TO_ALL_MAX { Self::AllToAll } else { Self::Collector }
    }
}
