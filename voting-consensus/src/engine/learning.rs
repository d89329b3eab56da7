//! Recovery from a lost journal: the authority learns from its peers when it may vote again.
//!
//! The authority may have voted in views that are not final yet, and could contradict itself there. So it follows the chain
//! without voting, and asks its peers for their views. Let V be the highest view among q responses. It then votes again from view
//! V + 2.
//!
//! # Why this is safe
//! If the authority voted in view v, then q authorities had signed a certificate for view v − 1. That quorum and the q responding
//! peers share at least 2q − n > f authorities. One of them is honest, and reports view v − 1 or higher, even after a restart.
//! Hence v ≤ V + 1.
//!
//! * A response is signed together with the request's nonce, so an old one cannot be replayed to lower V.
//! * A response carries the certificate of the preceding view, so a liar cannot raise V beyond the network's real view.
//! * An authority that is itself learning does not respond. If all journals are lost, the network halts, as it must.
//!
//! Waiting for a new block would not do: an idle network makes none, and views run ahead of blocks. Heartbeats can be replayed.
//!
//! # Why it keeps asking
//! An idle network stays in its view, so the authority would abstain until the next entries, and one more outage would halt the
//! network. It therefore asks again in every view in which it abstains, and peers that are asked let their view time out. A liar
//! gains nothing from this: its Skip vote starts the same timers.

use std::collections::BTreeMap;

use voting_core::certificate::Certificate;
use voting_core::ids::{AuthorityIndex, View};

use super::Engine;
use crate::journal::Record;
use crate::message::{Message, SignedView, ViewReport};
use crate::output::Output;

/// A peer that keeps asking with one nonce gets this many views skipped. It needs two, unless it cannot hear the responses.
const SKIPS_PER_NONCE: u64 = 4;

/// The progress of recovery from a lost journal.
#[derive(Debug, Clone, Default)]
pub(super) struct Learning {
    /// The views that peers have reported so far. `None` if the journal is complete.
    pub(super) reports: Option<BTreeMap<AuthorityIndex, View>>,
    /// The last view in which the authority may have cast a vote that it has lost.
    pub(super) silent_through: View,
}

/// The peers that abstain after losing their journals.
#[derive(Debug, Clone, Default)]
pub(super) struct Abstainers {
    /// Each peer's latest nonce, and the view in which it first arrived.
    first_asked: BTreeMap<AuthorityIndex, ([u8; 32], View)>,
    /// The last view whose end one of them has waited for.
    awaited: Option<View>,
}

impl Abstainers {
    fn note_request(&mut self, from: AuthorityIndex, nonce: [u8; 32], view: View) {
        let known = self.first_asked.get(&from).filter(|(known, _)| *known == nonce);
        let first = known.map_or(view, |(_, first)| *first);
        self.first_asked.insert(from, (nonce, first));
        if view.0.saturating_sub(first.0) < SKIPS_PER_NONCE {
            self.awaited = Some(view);
        }
    }

    pub(super) fn await_end_of(&self, view: View) -> bool {
        self.awaited == Some(view)
    }
}

impl Engine {
    /// Whether this authority has lost its journal, and does not yet know when it may vote again.
    #[must_use]
    pub const fn is_learning(&self) -> bool {
        self.learning.reports.is_some()
    }

    /// Whether this authority must not vote in the current view, because its lost journal may have held a vote for it.
    #[must_use]
    pub fn is_silenced(&self) -> bool {
        self.is_authority(self.config.me) && !self.may_vote(self.view)
    }

    /// Whether this authority may vote in a view at all.
    pub(super) fn may_vote(&self, view: View) -> bool {
        self.is_authority(self.config.me) && !self.is_learning() && view > self.learning.silent_through
    }

    /// Asks all peers for their views, until this authority may vote again.
    pub(super) fn ask_for_views(&mut self) {
        if self.is_silenced() {
            self.out.push(Output::Broadcast(Message::AskView { nonce: self.config.nonce }));
        }
    }

    pub(super) fn on_ask_view(&mut self, from: AuthorityIndex, nonce: [u8; 32]) {
        if self.is_learning() || !self.is_authority(self.config.me) {
            return;
        }
        self.abstainers.note_request(from, nonce, self.view);
        self.send_head(from);
        let (chain, epoch, authority) = (self.config.chain, self.config.epoch.number, self.config.me);
        let report = ViewReport { chain, epoch, view: self.view, nonce, authority };
        let stated = Box::new(SignedView::sign(report, &self.config.key));
        self.out.push(Output::Send { to: from, message: Message::InView { stated, entered: self.entry_certificate() } });
    }

    /// Returns the certificate of the preceding view. The first view of an epoch has none.
    fn entry_certificate(&self) -> Option<Certificate> {
        let below = View(self.view.0.checked_sub(1)?);
        if below == self.head.view {
            return self.head_certificate.clone();
        }
        self.views.get(&below)?.certificates().next().cloned()
    }

    /// Whether a peer can really be in `view`. Views up to the one after the local head need no certificate.
    fn is_reachable(&self, view: View, entered: Option<&Certificate>) -> bool {
        let enters = |certificate: &Certificate| {
            certificate.statement.view().next() == view && self.rules.certificate_is_valid(&self.config, certificate)
        };
        view <= self.head.view.next() || entered.is_some_and(enters)
    }

    pub(super) fn on_in_view(&mut self, signed: &SignedView, entered: Option<&Certificate>) {
        if !self.is_learning() {
            return;
        }
        let (nonce, me, quorum) = (self.config.nonce, self.config.me, usize::from(self.config.epoch.quorum));
        let report = signed.verify(self.config.chain, &self.config.epoch);
        let Some(report) = report.filter(|report| report.nonce == nonce && report.authority != me) else { return };
        if !self.is_reachable(report.view, entered) {
            return;
        }
        let Some(reports) = self.learning.reports.as_mut() else { return };
        reports.entry(report.authority).or_insert(report.view);
        if reports.len() < quorum {
            return;
        }
        let through = self.rules.silent_through(reports.values().max().copied().unwrap_or_default());
        self.learning = Learning { reports: None, silent_through: through };
        self.persist(&Record::Silent { through });
        self.persist(&Record::Complete { learnt_in: Some(self.config.epoch.number) });
        self.changes += 1;
    }
}
