//! Decides when a partner needs an administrator's attention: it is away, has no working copy, or has stopped.
//!
//! Only an announced election that has yet to be decrypted needs its partner. All times here are monotonic.

use std::collections::BTreeMap;
use std::time::Duration;

use voting_api::{GuardStanding, GuardWait, PartnerName};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::records::PairingRecord;
use super::service::Partners;
use super::stop::{Stop, Stopped};

/// A partner may restart or be upgraded without alarming anybody. It has as long to find this server after its start.
const PATIENCE: Duration = Duration::from_mins(2);
/// A hall may be waiting for the count.
const PATIENCE_AT_COUNT: Duration = Duration::from_secs(30);
/// More titles would bury what to do.
const MAX_NAMED: usize = 3;

/// An election or a meeting that still needs its partner.
#[derive(Debug, Clone)]
pub struct Reliance {
    id: ElectionId,
    pairing: PairingRecord,
    is_present: bool,
    standing: GuardStanding,
    title: String,
    is_meeting: bool,
    count_waits: bool,
}

/// What keeps a partner from doing its part, the gravest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Stopped,
    Away,
    NoCopy,
}

/// What is wrong with this server's partners.
#[derive(Debug, Default)]
pub struct PartnerTrouble {
    /// In English, and above all about a count that is waiting.
    pub detail: Option<String>,
    /// The partners that have been away for too long, by the pairing's id.
    pub away: BTreeMap<String, PairingRecord>,
}

/// Remembers since when each pairing has had each fault.
#[derive(Debug)]
pub struct Patience {
    started: Duration,
    since: BTreeMap<(String, Fault), Duration>,
}

impl Partners {
    /// Lists the elections and meetings that still need their partner. Without any, this does not touch the store.
    pub async fn reliances(&self) -> Result<Vec<Reliance>, Problem> {
        let roots: Vec<_> = self.ledgers.chains().snapshot().elections().filter(|root| self.is_needed_by(root)).cloned().collect();
        let mut reliances = Vec::new();
        for root in &roots {
            let is_meeting = root.is_meeting();
            let Some((guarding, Some(pairing))) = self.guard_of(root).await? else { continue };
            let count_waits = if is_meeting {
                self.ledgers.votes_of(root).iter().any(|vote| awaits_decryption(vote))
            } else {
                awaits_decryption(root) && !root.awaits_final_roll()
            };
            let (is_present, title) = (self.presence(&pairing.id).0, root.definition().title.clone());
            reliances.push(Reliance {
                id: root.id(),
                pairing,
                is_present,
                standing: guarding.standing,
                title,
                is_meeting,
                count_waits,
            });
        }
        Ok(reliances)
    }

    fn is_needed_by(&self, root: &ElectionState) -> bool {
        let has_work = root.is_meeting() || root.phase() <= Phase::Open || awaits_decryption(root);
        has_work
            && root.meeting_id().is_none()
            && PartnerName::of(root.definition()).is_some()
            && root.was_announced()
            && !self.ledgers.is_concluded(root)
    }
}

fn awaits_decryption(election: &ElectionState) -> bool {
    election.phase() == Phase::Closed && election.tally().is_none()
}

impl Patience {
    /// Begins at the server's start.
    pub const fn new(now: Duration) -> Self {
        Self { started: now, since: BTreeMap::new() }
    }

    /// Notes the faults of this moment, and returns those that have lasted too long.
    pub fn judge(&mut self, reliances: &[Reliance], now: Duration) -> PartnerTrouble {
        let (before, mut due) = (std::mem::take(&mut self.since), Vec::new());
        let is_starting = now.saturating_sub(self.started) < PATIENCE;
        for reliance in reliances {
            let patience = if reliance.count_waits { PATIENCE_AT_COUNT } else { PATIENCE };
            for fault in reliance.faults() {
                let key = (reliance.pairing.id.clone(), fault);
                let since = before.get(&key).copied().unwrap_or(now);
                self.since.insert(key, since);
                if fault == Fault::Stopped || (!is_starting && now.saturating_sub(since) >= patience) {
                    due.push((fault, reliance));
                }
            }
        }
        let gravest = due.iter().min_by_key(|(fault, reliance)| (!reliance.count_waits, *fault));
        let away = due.iter().filter(|(fault, _)| *fault == Fault::Away).map(|(_, reliance)| &reliance.pairing);
        PartnerTrouble {
            detail: gravest.map(|(fault, reliance)| reliance.describe(*fault, reliances)),
            away: away.map(|pairing| (pairing.id.clone(), pairing.clone())).collect(),
        }
    }
}

impl Reliance {
    fn faults(&self) -> Vec<Fault> {
        let lacks_copy = !self.pairing.has_copy || self.standing.waits_for == Some(GuardWait::Copy);
        // What an absent partner last said about its copy may no longer be true.
        let passing = if self.is_present { lacks_copy.then_some(Fault::NoCopy) } else { Some(Fault::Away) };
        self.standing.is_stopped.then_some(Fault::Stopped).into_iter().chain(passing).collect()
    }

    /// Describes a fault, and names the others among `all` that it holds up.
    fn describe(&self, fault: Fault, all: &[Self]) -> String {
        let PairingRecord { name, contact, .. } = &self.pairing;
        let is_alike =
            |other: &&Self| other.id != self.id && other.pairing.id == self.pairing.id && other.faults().contains(&fault);
        let others: Vec<String> = all.iter().filter(is_alike).map(Self::ballots).collect();
        let id = self.id.to_string();
        let (cause, until) = match (fault, Stop::of(&self.standing, &id)) {
            (Fault::Stopped, Some(Stop { remedy, .. })) => {
                let advice = remedy.advice(if self.is_meeting { Stopped::Meeting(&id) } else { Stopped::Election(&id) });
                let also =
                    if others.is_empty() { String::new() } else { format!(" It has also stopped guarding {}.", list(others)) };
                let address = contact.as_ref().map(|address| format!(" Its administrator is {address}.")).unwrap_or_default();
                return format!(
                    "The partner, {name}, has raised an alarm about “{}”.{also}{address} What to do: {advice}",
                    self.title
                );
            }
            (Fault::Stopped, None) => ("has raised an alarm", "while that stands"),
            (Fault::Away, _) => ("is not responding", "until it is back"),
            (Fault::NoCopy, _) => ("has no working continuous copy", "until it has one"),
        };
        let ballots = list(std::iter::once(self.ballots()).chain(others).collect());
        let address = contact.as_ref().map(|address| format!(" ({address})")).unwrap_or_default();
        format!(
            "The partner, {name}, {cause}: voting is not affected, but {ballots} cannot be counted {until}, \
             so please call its administrator{address}."
        )
    }

    fn ballots(&self) -> String {
        if self.is_meeting { format!("the secret votes of “{}”", self.title) } else { format!("“{}”", self.title) }
    }
}

/// Lists the first few as a sentence does, and counts the rest.
fn list(mut names: Vec<String>) -> String {
    let rest = names.len().saturating_sub(MAX_NAMED);
    names.truncate(MAX_NAMED);
    let last = if rest > 0 { format!("{rest} more") } else { names.pop().unwrap_or_default() };
    if names.is_empty() { last } else { format!("{} and {last}", names.join(", ")) }
}

#[cfg(test)]
mod tests {
    use voting_core::crypto::PublicKey;
    use voting_core::ids::Digest;
    use voting_core::time::Timestamp;

    use super::*;

    const HOUR: u64 = 3_600;

    fn well() -> Reliance {
        let partner = PartnerName::new("Riverside", "https://vote.riverside.example");
        let pairing = PairingRecord {
            contact: Some("rita@riverside.example".to_owned()),
            is_confirmed: true,
            is_confirmed_there: true,
            ..PairingRecord::new("1".to_owned(), PublicKey([0; 32]), Digest::ZERO, partner, Timestamp::default())
        };
        let standing = GuardStanding::default();
        Reliance {
            id: ElectionId([1; 16]),
            pairing,
            is_present: true,
            standing,
            title: "Board".to_owned(),
            is_meeting: false,
            count_waits: false,
        }
    }

    fn away() -> Reliance {
        Reliance { is_present: false, ..well() }
    }

    /// Looks each second from `from` on, on a server that has started at 0. Returns the first trouble, and the seconds until it.
    fn first_trouble(from: u64, reliances: impl Fn(u64) -> Vec<Reliance>) -> Option<(u64, PartnerTrouble)> {
        let mut patience = Patience::new(Duration::ZERO);
        let mut looks = (0..600).map(|second| (second, patience.judge(&reliances(second), Duration::from_secs(from + second))));
        looks.find(|(_, trouble)| trouble.detail.is_some())
    }

    #[test]
    fn a_partner_may_be_away_for_two_minutes() {
        let (after, trouble) = first_trouble(HOUR, |_| vec![away(), away()]).unwrap();
        assert_eq!((after, trouble.away.len()), (120, 1));
        assert_eq!(
            trouble.detail.unwrap(),
            "The partner, Riverside, is not responding: voting is not affected, but “Board” cannot be counted until it is back, \
             so please call its administrator (rita@riverside.example)."
        );
    }

    #[test]
    fn a_count_waits_for_thirty_seconds_unless_this_server_has_just_started() {
        let waiting = |_: u64| vec![away(), Reliance { count_waits: true, is_meeting: true, ..away() }];
        assert_eq!([HOUR, 0].map(|from| first_trouble(from, waiting).unwrap().0), [30, 120]);
        assert!(first_trouble(0, waiting).unwrap().1.detail.unwrap().contains("the secret votes of “Board”"));
    }

    #[test]
    fn every_election_that_is_held_up_is_named_or_counted() {
        let detail = |count: u8| {
            let one = |at: u8| Reliance { id: ElectionId([at; 16]), title: at.to_string(), ..away() };
            first_trouble(HOUR, |_| (1..=count).map(one).collect()).unwrap().1.detail.unwrap()
        };
        assert!(detail(2).contains("but “1” and “2” cannot"), "{}", detail(2));
        assert!(detail(5).contains("but “1”, “2”, “3” and 2 more cannot"), "{}", detail(5));
    }

    #[test]
    fn a_final_alarm_comes_with_the_command_that_cancels() {
        let standing = serde_json::json!({ "is_stopped": true, "alarms": [{ "kind": "second-history" }] });
        let stopped = Reliance { standing: serde_json::from_value(standing).unwrap(), ..well() };
        let detail = first_trouble(0, |_| vec![stopped.clone()]).unwrap().1.detail.unwrap();
        assert!(detail.ends_with(&format!("voting elections cancel {} --reason TEXT", stopped.id)), "{detail}");
    }

    #[test]
    fn a_partner_that_keeps_coming_back_or_is_not_needed_is_no_trouble() {
        assert!(first_trouble(HOUR, |second| vec![if second % 100 == 0 { well() } else { away() }]).is_none());
        assert!(first_trouble(HOUR, |second| if second < 100 { vec![away()] } else { Vec::new() }).is_none());
    }

    #[test]
    fn a_failing_copy_gets_the_same_patience_and_an_alarm_gets_none() {
        let (mut without_copy, mut stopped) = (well(), well());
        (without_copy.pairing.has_copy, stopped.standing.is_stopped) = (false, true);
        for (reliance, expected, words) in [(without_copy, 120, "continuous copy"), (stopped, 0, "raised an alarm")] {
            let (after, trouble) = first_trouble(0, |_| vec![reliance.clone()]).unwrap();
            assert_eq!((after, trouble.away.len()), (expected, 0));
            assert!(trouble.detail.unwrap().contains(words), "{words}");
        }
    }
}
