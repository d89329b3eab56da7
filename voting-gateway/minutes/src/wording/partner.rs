//! A partner's half of the key, and where it recounts. Minutes cannot know what its page shows, so they only point to it.

use super::Words;
use crate::document::{Block, Role};
use crate::model::Meeting;
use crate::partner::Partner;

impl Words {
    pub(super) fn halves_of_election(self, partner: &Partner) -> String {
        let halves = self.texts.say("result-partner-key", &[("partner", &partner.name)]);
        format!("{} {halves}", self.texts.text("minutes-partner-secret"))
    }

    pub(super) fn halves_of_meeting(self, partner: &Partner, meeting: &Meeting) -> String {
        let halves = self.texts.say("result-partner-meeting-key", &[("partner", &partner.name)]);
        let are_all_secret = meeting.votes.iter().all(|vote| vote.is_secret);
        if are_all_secret { halves } else { format!("{halves} {}", self.texts.text("result-partner-by-name")) }
    }

    pub(super) fn partners_page(self, Partner { name, page, is_for_members }: &Partner) -> Block {
        let mut lines = vec![self.texts.say("result-partner-page", &[("partner", name)]), page.clone()];
        lines.extend(is_for_members.then(|| self.texts.text("minutes-partner-members-only")));
        Block::Text(Role::Body, lines.join("\n"))
    }
}
