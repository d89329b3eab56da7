//! Who must act before an election can go on.

use std::fmt;

use voting_api::{AwaitedDecision, AwaitedPaper, ParsedElection, PartnerName, TrusteeModel};
use voting_core::election::Phase;
use voting_core::sealed::ceremony::CeremonyPhase;

/// What an election waits for.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum WaitsFor {
    /// Trustees must take their step of the key ceremony.
    Ceremony {
        /// The ceremony's phase.
        phase: CeremonyPhase,
        /// Their names.
        trustees: Vec<String>,
    },
    /// More trustees must decrypt the sums.
    Decryption {
        /// How many.
        needed: usize,
        /// The names of those who still can.
        trustees: Vec<String>,
    },
    /// Nothing can be decrypted, because too few have voted. Cancel the election.
    TooFewBallots {
        /// The number of ballots that count.
        ballots: u64,
        /// The number that the election requires.
        needed: u64,
    },
    /// The result would reveal how individuals voted. An organiser must look at it, and then
    /// [publish it](super::Election::publish_result).
    Review,
    /// The paper ballots must be [settled](super::Election::settle_paper) and [counted](super::Election::count_paper).
    Paper(AwaitedPaper),
    /// This partner must do its part of the count. It does so by itself, unless it is [away or has stopped](super::Election::partner).
    Partner(PartnerName),
    /// An organiser must [declare the roll final](super::Election::declare_roll_final).
    FinalRoll,
    /// A person must [decide a tie](super::Election::decide_tie).
    Tie,
}

impl WaitsFor {
    /// Returns the decision that an election's count waits for.
    pub(super) fn decision(election: &ParsedElection) -> Option<Self> {
        match election.full.awaits? {
            AwaitedDecision::FinalRoll => Some(Self::FinalRoll),
            AwaitedDecision::Tie => Some(Self::Tie),
            _ => None,
        }
    }

    /// Returns what an election waits for that an organiser cannot do. It knows nothing of paper or of decisions, unlike
    /// [`ShownElection::waits_for`](crate::ShownElection::waits_for).
    #[must_use]
    pub fn of(election: &ParsedElection) -> Option<Self> {
        let sealing = election.full.sealing.as_ref()?;
        let names = |wanted: &dyn Fn(&TrusteeModel) -> bool| -> Vec<String> {
            sealing.trustees.iter().filter(|trustee| wanted(trustee)).map(|trustee| trustee.name.clone()).collect()
        };
        match (election.phase, election.ceremony) {
            (Phase::Ready, Some(phase)) if phase != CeremonyPhase::Done => {
                Some(Self::Ceremony { phase, trustees: names(&|trustee| sealing.waits_for.contains(&trustee.number)) })
            }
            (Phase::Closed, _) if sealing.decrypted || election.full.awaits.is_some() => None,
            (Phase::Closed, _) if election.full.voted < sealing.min_ballots => {
                Some(Self::TooFewBallots { ballots: election.full.voted, needed: sealing.min_ballots })
            }
            (Phase::Closed, _) => {
                let trustees = names(&|trustee| trustee.active && !trustee.decrypted);
                let needed = usize::from(sealing.threshold).saturating_sub(names(&|trustee| trustee.decrypted).len());
                let partner = election.partner().filter(|partner| trustees.contains(&partner.to_string()));
                Some(partner.map_or(Self::Decryption { needed, trustees }, Self::Partner))
            }
            _ => None,
        }
    }
}

impl fmt::Display for WaitsFor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ceremony { trustees, .. } => write!(f, "the key ceremony is waiting for {}", trustees.join(", ")),
            Self::Decryption { needed, trustees } if *needed >= trustees.len() => {
                write!(f, "the count is waiting for {} to decrypt", trustees.join(", "))
            }
            Self::Decryption { needed, trustees } => {
                write!(f, "the count is waiting for {needed} of these trustees to decrypt: {}", trustees.join(", "))
            }
            Self::TooFewBallots { ballots, needed } => {
                write!(f, "nothing can be decrypted: that takes at least {needed} ballots, and the election has {ballots}")
            }
            Self::Paper(AwaitedPaper::Settlement) => {
                f.write_str("the count is waiting for the office to settle who voted on paper")
            }
            Self::Paper(AwaitedPaper::Figures) => f.write_str("the count is waiting for two tellers to agree on the paper ballots"),
            Self::Partner(partner) => write!(f, "the count is waiting for the partner, {}", partner.name),
            Self::FinalRoll => f.write_str("the count is waiting for an organiser to declare the roll final"),
            Self::Tie => f.write_str("the count is waiting for a person to decide a tie"),
            Self::Review => f.write_str("the result is not published yet, because it could reveal how individuals voted"),
        }
    }
}
