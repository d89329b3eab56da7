//! What this gateway knows about which elections are for members only, and their passes.
//!
//! The setting is in the store, where `Access` reads it. It cannot change once an election is announced,
//! so it is remembered here for those who cannot wait for the store. An election whose setting is unknown counts as hidden.

use std::collections::HashMap;

use data_encoding::HEXLOWER;
use parking_lot::RwLock;
use voting_api::PASS_FRAGMENT;
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;

use super::members::roll_id;

/// Length of a pass: too long to guess.
const PASS_BYTES: usize = 16;

/// An election's setting, as it was last read.
#[derive(Debug, Clone, Copy)]
pub struct Setting {
    pub is_members_only: bool,
    /// Whether it was read after the announcement.
    pub is_final: bool,
}

/// The settings of elections and meetings. A vote has that of its meeting.
pub struct Privacy {
    secret: [u8; 32],
    settings: RwLock<HashMap<ElectionId, Setting>>,
}

impl Privacy {
    pub fn new(secret: [u8; 32]) -> Self {
        Self { secret, settings: RwLock::default() }
    }

    fn setting(&self, election: &ElectionState) -> Option<Setting> {
        self.settings.read().get(&roll_id(election)).copied()
    }

    /// Returns whether an election is for members only, if that is known and can no longer change.
    pub fn final_setting(&self, election: &ElectionState) -> Option<bool> {
        self.setting(election).filter(|setting| setting.is_final).map(|setting| setting.is_members_only)
    }

    /// Remembers a setting, unless the final one is known.
    pub fn note(&self, election: &ElectionState, setting: Setting) {
        let mut settings = self.settings.write();
        let known = settings.entry(roll_id(election)).or_insert(setting);
        if !known.is_final {
            *known = setting;
        }
    }

    /// Whether a link to an election needs a secret to work. In doubt it gets one, which does no harm to a public election.
    pub fn needs_pass(&self, election: &ElectionState) -> bool {
        self.setting(election).is_none_or(|setting| setting.is_members_only)
    }

    /// Returns the pass of an election, or of a vote's meeting.
    pub fn pass(&self, election: &ElectionState) -> String {
        let digest = Digest::of_parts("voting/election-pass/v1", &[&self.secret, &roll_id(election).0]);
        HEXLOWER.encode(&digest.0[..PASS_BYTES])
    }

    /// Returns the path of one of an election's pages, with the pass if it needs one.
    pub fn viewing_path(&self, election: &ElectionState, path: &str) -> String {
        if self.needs_pass(election) { format!("{path}{PASS_FRAGMENT}{}", self.pass(election)) } else { path.to_owned() }
    }
}
