//! What a history records in each member's name.

use imbl::{OrdMap, Vector};
use voting_core::crypto::{PublicKey, Signature};
use voting_core::election::Phase;
use voting_core::entry::{Act, AttendanceChange, Determination, Entry, PaperStep};
use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::state::ElectionState;

/// Something that is done in a member's name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Deed {
    KeyChange,
    Proxy,
    Ballot,
    ProxyBallot,
    PaperMark,
    PaperUnmark,
    /// Not their own deed, but they must hear of it from somebody other than home.
    Strike,
}

impl Deed {
    pub(super) const ALL: [Self; 7] =
        [Self::KeyChange, Self::Proxy, Self::Ballot, Self::ProxyBallot, Self::PaperMark, Self::PaperUnmark, Self::Strike];
}

/// The deeds in one member's name.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Done {
    counts: [u32; Deed::ALL.len()],
    /// Names them all. Their number would not do: a history can lose one ballot and gain another.
    pub(super) digest: Option<Digest>,
    /// The last one that is told at once, and the digest up to it.
    pub(super) news: Option<(Deed, Digest)>,
    /// Who got their last proxy.
    pub(super) holder: Option<Pseudonym>,
}

impl Done {
    /// Adds the deed of the entry with this signature.
    pub(super) fn add(&mut self, deed: Deed, signature: &[u8], is_news: bool) {
        let before = self.digest.map(|digest| digest.0).unwrap_or_default();
        let digest = Digest::of_parts("voting/partner-deed/v1", &[&before, &[deed as u8], signature]);
        self.counts[deed as usize] += 1;
        self.digest = Some(digest);
        if is_news {
            self.news = Some((deed, digest));
        }
    }

    pub(super) fn count(&self, deed: Deed) -> u64 {
        self.counts[deed as usize].into()
    }

    /// The paper marks that were not taken back.
    pub(super) fn paper_marks(&self) -> u64 {
        self.count(Deed::PaperMark).saturating_sub(self.count(Deed::PaperUnmark))
    }

    pub(super) fn has_ballot(&self) -> bool {
        self.count(Deed::Ballot) + self.count(Deed::ProxyBallot) + self.paper_marks() > 0
    }
}

/// The deeds of an election, or of a meeting and its votes. A copy costs nothing.
#[derive(Clone, Default)]
pub(crate) struct Deeds {
    by_member: OrdMap<Pseudonym, Done>,
    /// The online ballots in each member's name, by the vote of a meeting.
    by_vote: OrdMap<(ElectionId, Pseudonym), u32>,
    /// Whom each deed that is told at once concerns, in order.
    news: Vector<Pseudonym>,
    has_opened: bool,
}

impl Deeds {
    /// Notes an entry of `election`, which is `root` or one of its votes. The states may be those of a later block.
    pub(crate) fn note(&mut self, entry: &Entry, election: &ElectionState, root: &ElectionState) {
        match entry {
            Entry::Cast(signed) => {
                let deed = if election.proxy_number(signed.ballot.sequence) == 0 { Deed::Ballot } else { Deed::ProxyBallot };
                if let Some((member, _)) = election.voter_of_ballot(root, &signed.ballot) {
                    self.add(member, deed, &signed.signature, root);
                    if root.is_meeting() {
                        *self.by_vote.entry((election.id(), member)).or_insert(0) += 1;
                    }
                }
            }
            Entry::Replace(signed) => {
                // A vacant key only keeps the place of a member's first one.
                if let Some((member, _)) = root.voter_of_key(&signed.content.to)
                    && signed.content.from != PublicKey::vacant(root.id(), &member)
                {
                    self.add(member, Deed::KeyChange, &signed.signature, root);
                }
            }
            Entry::Act(signed) => match &signed.content.act {
                Act::Advance { to: Phase::Open } if election.id() == root.id() => self.has_opened = true,
                Act::Paper(PaperStep::Mark { voters }) => {
                    voters.iter().for_each(|mark| self.add(mark.pseudonym, Deed::PaperMark, &signed.signature, root));
                }
                Act::Paper(PaperStep::Unmark { voter }) => self.add(*voter, Deed::PaperUnmark, &signed.signature, root),
                act if let Some(Determination::Strike { voters, .. }) = act.determination() => {
                    voters.iter().for_each(|voter| self.add(voter.pseudonym, Deed::Strike, &signed.signature, root));
                }
                Act::Attendance(steps) => {
                    for step in steps {
                        if let AttendanceChange::Grant { holder } = step.change {
                            self.add(step.member, Deed::Proxy, &signed.signature, root);
                            self.by_member.insert(step.member, Done { holder: Some(holder), ..self.of(&step.member) });
                        }
                    }
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn add(&mut self, member: Pseudonym, deed: Deed, signature: &Signature, root: &ElectionState) {
        // All else in a meeting waits for its summary.
        let is_news = !root.is_meeting() || (deed == Deed::Proxy && !self.has_opened);
        let mut done = self.of(&member);
        done.add(deed, &signature.0, is_news);
        self.by_member.insert(member, done);
        if is_news {
            self.news.push_back(member);
        }
    }

    pub(super) fn of(&self, member: &Pseudonym) -> Done {
        self.by_member.get(member).copied().unwrap_or_default()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_member.is_empty()
    }

    /// Whether a ballot was cast online in a member's name, even if it no longer counts.
    pub(crate) fn has_online_ballot(&self, member: &Pseudonym) -> bool {
        let done = self.of(member);
        done.count(Deed::Ballot) + done.count(Deed::ProxyBallot) > 0
    }

    /// Counts the ballots in a member's name in one vote of a meeting, online and on paper.
    pub(super) fn ballots_in(&self, vote: &ElectionState, member: Pseudonym) -> u64 {
        let online = self.by_vote.get(&(vote.id(), member)).copied().unwrap_or_default();
        u64::from(online) + u64::from(vote.paper().is_some_and(|paper| paper.is_marked(&member)))
    }

    /// Lists the members who have had news since an `earlier` state of the same history.
    pub(super) fn since(&self, earlier: &Self) -> impl Iterator<Item = Pseudonym> {
        (earlier.news.len()..self.news.len()).filter_map(move |at| self.news.get(at).copied())
    }
}
