//! Timers: skips views that take too long, and resends messages at a standstill.

use std::time::Duration;

use voting_core::ids::{AuthorityIndex, Height, View};

use super::Engine;
use super::rules::TimerAction;
use crate::input::TimerId;
use crate::message::Message;
use crate::output::Output;

/// At a standstill, the certificates and votes of this many recent views are resent.
pub(super) const RESENT_VIEWS: usize = 16;
/// A peer that is behind is sent our certificate at most this often.
const SEND_HEAD_INTERVAL: Duration = Duration::from_millis(100);
/// A leader that has sent nothing for this many standstill intervals is skipped without a timeout.
const SILENT_INTERVALS: u32 = 2;

#[derive(Debug, Clone)]
pub(super) struct Timing {
    /// Whether the leader and view timers are running.
    armed: bool,
    /// Height at the last standstill tick.
    last_height: Option<Height>,
    last_seen: Vec<Duration>,
    /// When each peer last got our head. All nodes outside the epoch share the last slot.
    head_sent_at: Vec<Option<Duration>>,
}

impl Timing {
    pub(super) fn new(authorities: usize) -> Self {
        Self {
            armed: false,
            last_height: None,
            last_seen: vec![Duration::ZERO; authorities],
            head_sent_at: vec![None; authorities + 1],
        }
    }

    #[cfg(feature = "testing")]
    pub(super) const fn is_armed(&self) -> bool {
        self.armed
    }
}

impl Engine {
    pub(super) fn on_start(&mut self) {
        self.timing.last_seen.fill(self.now);
        self.set_timer(TimerId::Standstill, self.standstill_interval());
        self.announce_height();
        self.ask_for_views();
        self.changes += 1;
    }

    pub(super) fn on_timer(&mut self, timer: TimerId) {
        match timer {
            TimerId::Leader | TimerId::View if !self.timing.armed => {}
            TimerId::Leader | TimerId::View => {
                self.fall_back();
                let has_proposal = self.views.get(&self.view).is_some_and(|state| state.proposal.is_some());
                if timer == TimerId::View || !has_proposal {
                    self.try_skip();
                }
            }
            TimerId::CatchUp => self.on_catch_up_timer(),
            TimerId::Standstill => self.on_standstill(),
        }
    }

    /// Starts or stops the leader and view timers, depending on whether they are `needed`.
    pub(super) fn update_view_timers(&mut self, needed: bool) {
        let Some(action) = self.rules.timer_action(self.timing.armed, needed) else { return };
        self.timing.armed = action == TimerAction::Start;
        let epoch = &self.config.epoch;
        for (timer, base_ms) in [(TimerId::Leader, epoch.timers.leader_timeout_ms), (TimerId::View, epoch.timers.view_timeout_ms)] {
            self.out.push(match action {
                TimerAction::Start => Output::SetTimer { timer, after: self.rules.timeout(epoch, self.head, self.view, base_ms) },
                TimerAction::Stop => Output::CancelTimer { timer },
            });
        }
    }

    /// Stops the timers after progress. [`Self::settle`] restarts them with fresh timeouts if a block is still needed.
    pub(super) fn reset_view_timers(&mut self) {
        self.update_view_timers(false);
    }

    pub(super) fn mark_seen(&mut self, from: AuthorityIndex) {
        if let Some(at) = self.timing.last_seen.get_mut(usize::from(from.0)) {
            *at = self.now;
        }
    }

    pub(super) fn announce_height(&mut self) {
        self.out.push(Output::Broadcast(Message::Hello { height: self.head.height }));
    }

    /// Sends our height and its certificate to a peer that is behind.
    pub(super) fn send_head(&mut self, to: AuthorityIndex) {
        if self.may_answer(to) {
            let certificate = self.head_certificate.clone().filter(|_| self.is_authority(to));
            self.out.extend(certificate.map(|certificate| Output::Send { to, message: Message::Certificate(certificate) }));
            self.out.push(Output::Send { to, message: Message::Hello { height: self.head.height } });
        }
    }

    /// Sends the certificate that led into the current view to an authority that is still in an earlier one.
    pub(super) fn send_last_certificate(&mut self, to: AuthorityIndex) {
        if self.is_authority(to) && self.may_answer(to) {
            let last = self.views.values().rev().find_map(|state| state.certificates().next()).cloned();
            self.out.extend(last.map(|certificate| Output::Send { to, message: Message::Certificate(certificate) }));
        }
    }

    /// Allows one answer to a peer that is behind per [`SEND_HEAD_INTERVAL`].
    fn may_answer(&mut self, to: AuthorityIndex) -> bool {
        let place = if self.is_authority(to) { usize::from(to.0) } else { self.config.epoch.len() };
        let Some(last) = self.timing.head_sent_at.get_mut(place) else { return false };
        let is_due = last.is_none_or(|last| self.now.saturating_sub(last) >= SEND_HEAD_INTERVAL);
        if is_due {
            *last = Some(self.now);
        }
        is_due
    }

    /// Whether the leader has been silent for too long, although a quorum is reachable.
    pub(super) fn leader_is_silent(&self) -> bool {
        if !self.needs_block() {
            return false;
        }
        let Some(leader) = self.expected_leader().filter(|leader| *leader != self.config.me) else { return false };
        let limit = self.standstill_interval() * SILENT_INTERVALS;
        let silent = |at: &Duration| self.now.saturating_sub(*at) > limit;
        let awake =
            self.timing.last_seen.iter().enumerate().filter(|(i, at)| *i == usize::from(self.config.me.0) || !silent(at)).count();
        let leader_silent = self.timing.last_seen.get(usize::from(leader.0)).is_some_and(silent);
        leader_silent && awake >= usize::from(self.config.epoch.quorum)
    }

    /// Whether the network needs a block: work is waiting, a block is not final yet, or someone wants the view to end.
    pub(super) fn needs_block(&self) -> bool {
        let view_has_started = self.views.get(&self.view).is_some_and(|state| state.proposal.is_some()) || self.view_has_skip();
        let is_unfinished = self.target.is_some() || self.views.values().any(|state| state.notarization.is_some());
        self.work || is_unfinished || view_has_started || self.abstainers.await_end_of(self.view)
    }

    /// Whether someone has voted to skip the current view.
    pub(super) fn view_has_skip(&self) -> bool {
        let mut authorities = (0..self.config.epoch.len() as u16).map(AuthorityIndex);
        self.views.get(&self.view).is_some_and(|state| authorities.any(|authority| state.votes.skipped_by(authority)))
    }

    fn standstill_interval(&self) -> Duration {
        Duration::from_millis(u64::from(self.config.epoch.timers.standstill_ms))
    }

    /// Handles the periodic tick. At a standstill, resends everything that peers may have missed.
    fn on_standstill(&mut self) {
        self.set_timer(TimerId::Standstill, self.standstill_interval());
        self.ask_for_views();
        let last_height = self.timing.last_height.replace(self.head.height);
        if !self.rules.is_standstill(self.head, last_height) {
            self.send_heartbeat();
            return;
        }
        self.announce_height();
        if !self.needs_block() {
            return;
        }
        let newest_final = self.target.clone().or_else(|| self.head_certificate.clone());
        self.out.extend(newest_final.map(|certificate| Output::Broadcast(Message::Certificate(certificate))));
        self.resend_views(View(0));
        self.send_proposal(self.view);
    }

    /// Broadcasts the certificates and own votes of recent views, from `first` up to the current one.
    pub(super) fn resend_views(&mut self, first: View) {
        let is_wanted = |view: &View| (first..=self.view).contains(view);
        let views: Vec<View> = self.views.keys().rev().copied().filter(is_wanted).take(RESENT_VIEWS).collect();
        for view in views.into_iter().rev() {
            let Some(state) = self.views.get(&view) else { continue };
            let certificates = state.certificates().cloned().map(Message::Certificate);
            self.out.extend(certificates.chain(state.own.iter().map(Message::Vote)).map(Output::Broadcast));
        }
    }
}
