//! What an administrator does with the pairings in which this server guards another.

use std::cmp::Reverse;
use std::ops::RangeInclusive;
use std::time::Duration;

use tokio::time::timeout;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{PairedElection, Pairing, PairingChange, PairingRole, PairingState, PartnerName, Scrutineer};
use voting_core::election::NEWEST_FORMAT;
use voting_gateway_base::address;
use voting_gateway_base::problem::Problem;

use super::Guard;
use super::record::{Guarded, HomeRecord};
use super::remote::Remote;
use crate::invitation::server_url;
use crate::text::line;
use crate::wire::{self, Watch, Work};

/// How long rejecting a pairing waits to tell home.
const FAREWELL_WAIT: Duration = Duration::from_secs(3);
/// The days that members can be given to object: more than a weekend, and no longer than their addresses are worth keeping.
const OBJECTION_DAYS: RangeInclusive<u16> = 3..=90;

impl Guard {
    /// Returns the pairings, the oldest first.
    pub async fn list(&self) -> Result<Vec<Pairing>, Problem> {
        let (mut homes, mut shown) = (self.storage.homes().await?, Vec::new());
        homes.sort_by_key(|home| home.created_at);
        for home in homes {
            shown.push(self.show_pairing(home).await?);
        }
        Ok(shown)
    }

    /// Notes that the six words are the same on both servers.
    pub async fn confirm(&self, id: &str) -> Result<Pairing, Problem> {
        let confirm = |home: &mut HomeRecord| {
            if home.is_ending {
                return Err(Problem::worded(Code::InvalidPairing, "refusal-pairing-ended-ask", &[]));
            }
            home.is_confirmed = true;
            Ok(())
        };
        let home = self.change_pairing(id, confirm).await?;
        self.show_pairing(home).await
    }

    /// Guards no new election. The pairing lasts until the unfinished ones are over, and their members have had their time to object.
    /// An unconfirmed one has none, and ends at once.
    pub async fn end(&self, id: &str) -> Result<Pairing, Problem> {
        let now = self.clock.now();
        let end = |home: &mut HomeRecord| {
            home.is_ending = true;
            home.ended_at = home.ended_at.or((!home.is_confirmed).then_some(now));
            Ok(())
        };
        let home = self.change_pairing(id, end).await?;
        if !home.is_confirmed {
            // If home does not hear of it, its administrator sees a partner that is away, and ends the pairing there.
            let _ = timeout(FAREWELL_WAIT, self.greet(&home, &home.url)).await;
        }
        self.show_pairing(home).await
    }

    pub async fn change(&self, id: &str, change: &PairingChange) -> Result<Pairing, Problem> {
        let home = self.storage.home(id).await?;
        if change.shares_addresses.is_some() {
            return Err(invalid(format!("only the administrator of {} can share its members' addresses", home.name)));
        }
        if home.ended_at.is_some() {
            return Err(Problem::worded(Code::InvalidPairing, "refusal-pairing-over", &[]));
        }
        if change.objection_days.is_some_and(|days| !OBJECTION_DAYS.contains(&days)) {
            let values: [(&str, &str); 2] =
                [("least", &OBJECTION_DAYS.start().to_string()), ("most", &OBJECTION_DAYS.end().to_string())];
            return Err(Problem::worded(Code::InvalidPairing, "refusal-objection-days", &values));
        }
        let scrutineer = match &change.scrutineer {
            Some(given) => Some(self.checked_scrutineer(given).await?),
            None => None,
        };
        let url = match &change.url {
            Some(given) => Some(self.proven_url(&home, given).await?),
            None => None,
        };
        let apply = |home: &mut HomeRecord| {
            if let Some(scrutineer) = &scrutineer {
                home.scrutineer.clone_from(scrutineer);
            }
            if let Some(days) = change.objection_days {
                home.objection_days = days;
            }
            if let Some(url) = &url {
                home.url.clone_from(url);
            }
            Ok(())
        };
        let home = self.change_pairing(id, apply).await?;
        self.show_pairing(home).await
    }

    /// Deletes a pairing that has ended, with the histories and the public pages of its elections.
    pub async fn remove(&self, id: &str) -> Result<(), Problem> {
        if self.storage.home(id).await?.ended_at.is_none() {
            return Err(invalid("only a pairing that has ended can be removed"));
        }
        self.storage.remove_home(id).await?;
        self.to_report.lock().retain(|(home, _)| home != id);
        self.changed.send_replace(());
        Ok(())
    }

    /// Whether this server can send mail, and so tell another organisation's members.
    pub async fn can_mail(&self) -> bool {
        self.mail.can_send().await.unwrap_or(false)
    }

    async fn change_pairing(
        &self,
        id: &str,
        change: impl FnMut(&mut HomeRecord) -> Result<(), Problem> + Send,
    ) -> Result<HomeRecord, Problem> {
        let home = self.storage.change_home(id, change).await?;
        self.changed.send_replace(());
        Ok(home)
    }

    /// Returns `None` for an empty address.
    async fn checked_scrutineer(&self, given: &Scrutineer) -> Result<Option<Scrutineer>, Problem> {
        if given.email.trim().is_empty() {
            return Ok(None);
        }
        let mut scrutineer = given.clone();
        scrutineer.name = line(&given.name, PartnerName::MAX_BYTES);
        scrutineer.email = address::normalized(&given.email)
            .ok_or_else(|| Problem::worded(Code::InvalidPairing, "refusal-scrutineer-address", &[]))?;
        if scrutineer.name.is_empty() {
            return Err(Problem::worded(Code::InvalidPairing, "refusal-scrutineer-name", &[]));
        }
        if !self.mail.can_send().await? {
            return Err(Problem::worded(Code::InvalidPairing, "refusal-scrutineer-needs-mail", &[]));
        }
        Ok(Some(scrutineer))
    }

    /// Checks that home answers at a new address. Anybody can show its genesis, but only home can sign an answer.
    async fn proven_url(&self, home: &HomeRecord, given: &str) -> Result<String, Problem> {
        let url = server_url(given).ok_or_else(|| Problem::worded(Code::InvalidPairing, "refusal-home-address", &[]))?;
        self.greet(home, &url).await?;
        Ok(url)
    }

    /// Says how a pairing stands here, in a request that home answers at once.
    pub(super) fn state_for(&self, home: &HomeRecord) -> Watch {
        Watch {
            is_confirmed: home.is_confirmed,
            is_ending: home.is_ending,
            has_ended: home.ended_at.is_some(),
            has_copy: self.has_copy(),
            format: Some(NEWEST_FORMAT),
            tests_sums: true,
            objection_days: Some(home.objection_days),
            scrutineer: home.scrutineer.as_ref().map(|scrutineer| scrutineer.name.clone()),
            ..Watch::default()
        }
    }

    /// Tells the home at `url` how the pairing stands. It answers at once.
    async fn greet(&self, home: &HomeRecord, url: &str) -> Result<(), Problem> {
        let key = self.open_key(&home.id, &home.sealed_key).ok_or_else(|| Problem::internal("a pairing has other keys"))?;
        let request = self.state_for(home);
        let remote = Remote::new(url, home.genesis.clone(), key, self.allows_private());
        let answer: Result<Work, _> = remote.ask(wire::WATCH, &request).await;
        answer.map(drop).map_err(|error| {
            let values: [(&str, &str); 3] = [("name", &home.name), ("url", url), ("cause", &error.to_string())];
            Problem::worded(Code::InvalidPairing, "refusal-home-not-found", &values)
        })
    }

    pub(super) async fn show_pairing(&self, home: HomeRecord) -> Result<Pairing, Problem> {
        let is_shown = |record: &Guarded| record.home == home.id && (record.is_announced || record.alarms.stopping().is_some());
        let mut records = self.storage.elections(is_shown).await?;
        records.sort_by_key(|record| Reverse(record.created_at));
        let mut shown = Fields::<Pairing> {
            elections: records.iter().map(|record| paired_election(record, &home)).collect(),
            role: PairingRole::Home,
            state: state_of(&home),
            created_at: home.created_at.to_string(),
            id: home.id.clone(),
            name: home.name,
            url: home.url,
            words: home.words,
            shares_addresses: home.shares_addresses,
            scrutineer: home.scrutineer,
            objection_days: Some(home.objection_days),
            is_present: false,
            last_seen_at: None,
            problem: None,
        }
        .build();
        if home.ended_at.is_none() {
            let contact = self.contact_with(&home.id);
            (shown.is_present, shown.last_seen_at) = (contact.is_present(), contact.last_seen_at.map(|at| at.to_string()));
            let no_copy = "The continuous copy of this server is not working, so it makes no new key and helps with no count.";
            shown.problem = contact.problem.or_else(|| (!self.has_copy()).then(|| no_copy.to_owned()));
        }
        Ok(shown)
    }
}

const fn state_of(home: &HomeRecord) -> PairingState {
    match home {
        HomeRecord { ended_at: Some(_), .. } => PairingState::Ended,
        HomeRecord { is_ending: true, .. } => PairingState::Ending,
        HomeRecord { is_confirmed: false, .. } => PairingState::Unconfirmed,
        HomeRecord { is_confirmed_there: false, .. } => PairingState::AwaitsOther,
        _ => PairingState::Active,
    }
}

fn paired_election(record: &Guarded, home: &HomeRecord) -> PairedElection {
    let shown = Fields::<PairedElection> {
        id: record.id.to_string(),
        title: record.title.clone(),
        phase: record.phase.to_string(),
        page: record.page(home),
        standing: record.standing(),
    };
    shown.build()
}

fn invalid(detail: impl Into<String>) -> Problem {
    Problem::new(Code::InvalidPairing, detail)
}
