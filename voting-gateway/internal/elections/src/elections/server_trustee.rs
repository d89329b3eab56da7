//! The server's work as a trustee: its steps of the ceremony, its mix and its decryption.
//!
//! What is due follows from the ledger, and mixing is deterministic. So any gateway can take over from another, or from itself
//! after a crash, even between the parts of a mix. Two gateways at once only waste time.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout_at};
use tracing::{debug, info, warn};
use voting_api::codes::Code;
use voting_cluster::shutdown;
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::election::{Phase, Precedence, Timing};
use voting_core::entry::{Entry, TrusteeAct};
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{Duty, ElectionState, Restore};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::random_bytes;

use super::custody::{CountOrder, server_in};
use super::partnered::{awaits_partner, has_partner, is_decrypted_by_servers, partner_decrypts_first};
use super::service::Elections;

/// How often to look for work that another gateway or a trustee has caused.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The pause after a failure. The next attempt may have to compute a whole mix again.
const RETRY_DELAY: Duration = Duration::from_secs(3);
/// How long a request to close waits for the decryption. The certification must still fit into the request's timeout.
const CLOSE_WAIT: Duration = Duration::from_secs(15);
/// How much of that time it waits for a partner that is in touch. The scheduler finishes a count that takes longer.
const PARTNER_WAIT: Duration = Duration::from_secs(10);
/// The public reasons for cancelling an election that has nothing to decrypt.
const NO_BALLOTS: &str = voting_api::ServerReason::NobodyVoted.as_str();
const TOO_FEW_BALLOTS: &str = voting_api::ServerReason::TooFewBallots.as_str();

impl Elections {
    /// Does the server's duties in all elections until `stop` becomes true.
    pub async fn serve_as_trustee(&self, mut stop: watch::Receiver<bool>) {
        let (mut busy, mut turns) = (BTreeSet::new(), FuturesUnordered::new());
        let mut looks = tokio::time::interval(POLL_INTERVAL);
        loop {
            tokio::select! {
                _ = looks.tick() => {}
                () = self.work_for_server.notified() => {}
                Some(id) = turns.next() => {
                    busy.remove(&id);
                    continue;
                }
                () = shutdown::requested(&mut stop) => return,
            }
            for election in self.ledgers.chains().snapshot().elections() {
                let id = election.id();
                if (server_duty(election).is_some() || has_nothing_to_count(election)) && busy.insert(id) {
                    turns.push(async move {
                        self.take_turn_or_pause(id).await;
                        id
                    });
                }
            }
        }
    }

    /// Takes a turn, and pauses after a failure. The continuous copy may be away for hours, so that is logged only once.
    async fn take_turn_or_pause(&self, id: ElectionId) {
        let mut is_logged = false;
        while let Err(problem) = self.take_turn(id).await {
            if !problem.is(Code::NotCopiedYet) {
                warn!(election = %id, ?problem, "the server could not do its part as a trustee; it will try again");
                sleep(RETRY_DELAY).await;
                return;
            }
            if !std::mem::replace(&mut is_logged, true) {
                warn!(election = %id, "the count waits until the continuous copy has the end of this vote");
            }
            sleep(RETRY_DELAY).await;
        }
    }

    /// Does everything that the server can do in an election now.
    async fn take_turn(&self, id: ElectionId) -> Result<(), Problem> {
        while let Some(election) = self.ledgers.chains().election(id) {
            if has_nothing_to_count(&election) {
                let has_nobody_voted = election.voted() + election.determinations().struck_ballots() == 0;
                let reason = if has_nobody_voted { NO_BALLOTS } else { TOO_FEW_BALLOTS };
                return self.cancel(id, reason.to_owned()).await;
            }
            let Some(duty) = server_duty(&election) else { break };
            let must_wait = match duty {
                Duty::Mix => is_another_mixing(&election, self.clock.now()),
                Duty::Decrypt => !self.may_decrypt(&election).await?,
                _ => false,
            };
            if must_wait {
                break;
            }
            let Some(key) = self.server_key(&election).await? else { break };
            if !self.act_as_trustee(election, key).await? {
                break;
            }
            // A ceremony has many steps, and the ledger shows when it is over.
            if matches!(duty, Duty::Ceremony) {
                debug!(election = %id, "the server has taken a step of the key ceremony");
            } else {
                info!(election = %id, ?duty, "the server has done its part as a trustee");
            }
        }
        Ok(())
    }

    /// Sends the steps that are due for the trustee with this key. Returns whether there were any.
    pub async fn act_as_trustee(&self, election: Arc<ElectionState>, key: SigningKey) -> Result<bool, Problem> {
        let (id, signer) = (election.id(), key.clone());
        let permit = match ballots_fixed_at(&election) {
            Some(height) => {
                // A restore must not be able to change the ballots after they were decrypted.
                self.ledgers.require_safe(id, height).await?;
                Some(Arc::clone(&self.counts).acquire_owned().await.map_err(Problem::internal)?)
            }
            None => None,
        };
        let mut rng = HashRng::new(&random_bytes::<32>().map_err(Problem::internal)?);
        let computed = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            election.steps_of(&signer, &mut rng, &mut |_, _| {})
        });
        let steps = computed.await.map_err(Problem::internal)?.map_err(Problem::internal)?;
        let (chain, has_steps) = (self.ledgers.chains().of(id).replica.state().chain(), !steps.is_empty());
        for step in steps {
            self.ledgers.record(&Entry::trustee(TrusteeAct { chain, election: id, step, trustee: key.public() }, &key)).await?;
        }
        Ok(has_steps)
    }

    /// Returns the server's key in an election, or `None` if it is no trustee there.
    pub(super) async fn server_key(&self, election: &ElectionState) -> Result<Option<SigningKey>, Problem> {
        let Some((_, public)) = server_in(election.definition()) else { return Ok(None) };
        Ok(Some(self.custody.key(&public).await?.ok_or(Code::ServerKeyMissing)?))
    }

    /// Takes the server's steps of a ceremony, until that is over or waits for another trustee.
    pub async fn hold_ceremony(&self, id: ElectionId) -> Result<(), Problem> {
        loop {
            let before = self.ledgers.chains().election(id).map(|election| election.digest());
            let Err(problem) = self.take_turn(id).await else { return Ok(()) };
            // The gateway on duty may have sent the same step first.
            if self.ledgers.chains().election(id).map(|election| election.digest()) == before {
                return Err(problem);
            }
        }
    }

    /// Tells the server to count a closed election, and waits a while if it needs no person for that.
    pub(super) async fn order_count(&self, election: &Arc<ElectionState>, publishes: bool) -> Result<(), Problem> {
        let id = election.id();
        self.server_key(election).await?;
        self.custody.set_order(id, CountOrder { publishes, restores: election.restores().len() }).await?;
        self.wait_for_servers(election).await
    }

    /// Waits a while for what the server and its partner can do in a closed election.
    pub(super) async fn wait_for_servers(&self, election: &Arc<ElectionState>) -> Result<(), Problem> {
        let id = election.id();
        self.work_for_server.notify_one();
        let (mut heights, began) = (self.ledgers.chains().of(id).replica.heights(), Instant::now());
        let expects_partner = self.expects_partner(election).await?;
        while let Some(now) = self.ledgers.chains().election(id) {
            let until = if server_duty(&now).is_some() || has_nothing_to_count(&now) {
                began + CLOSE_WAIT
            } else if expects_partner && awaits_partner(&now) && !self.is_stopped_by_alarm(&now).await? {
                began + PARTNER_WAIT
            } else {
                break;
            };
            // An alarm comes without a block, so it has to be looked for.
            let next_look = until.min(Instant::now() + POLL_INTERVAL);
            let has_ledger_stopped = matches!(timeout_at(next_look, heights.changed()).await, Ok(Err(_)));
            if has_ledger_stopped || Instant::now() >= until {
                break;
            }
            // After the partner's mix, it is the server's turn again.
            if expects_partner {
                self.work_for_server.notify_one();
            }
        }
        Ok(())
    }

    /// Whether the organiser who closed an election has asked for its result to be published.
    pub async fn is_publication_ordered(&self, id: ElectionId) -> Result<bool, Problem> {
        Ok(self.custody.order(id).await?.is_some_and(|order| order.publishes))
    }

    /// Whether the server could decrypt now, but has been restored, and so waits for an organiser to close the election again.
    pub async fn awaits_second_close(&self, election: &ElectionState) -> Result<bool, Problem> {
        Ok(server_duty(election) == Some(Duty::Decrypt) && !self.may_decrypt(election).await?)
    }

    async fn may_decrypt(&self, election: &ElectionState) -> Result<bool, Problem> {
        let Some(restores) = restores_to_acknowledge(election) else { return Ok(true) };
        Ok(self.custody.order(election.id()).await?.is_some_and(|order| order.restores >= restores))
    }
}

/// Returns a height by which a closed election's ballots were fixed. Paper and strikes can take some out after the close.
pub fn ballots_fixed_at(election: &ElectionState) -> Option<Height> {
    let closed_at = election.closed_height()?;
    let can_change_later = election.paper().is_some() || election.terms().allow_striking();
    Some(election.acts().last().filter(|_| can_change_later).map_or(closed_at, |act| act.position.height))
}

/// Whether the server's part is the only one that a closed election still lacks.
pub(super) fn lacks_only_server(election: &ElectionState) -> bool {
    let Some((trustees, sealed)) = election.definition().secrecy.trustees().zip(election.sealed()) else { return false };
    let has_decrypted = |number| sealed.parts().iter().any(|part| part.trustee == number);
    server_in(election.definition()).is_some_and(|(number, _)| !has_decrypted(number))
        && sealed.parts().len() + 1 == usize::from(trustees.threshold)
}

/// Whether an election that the server would count has closed without a ballot. No sums can then be decrypted, so it is cancelled.
/// So is one with a partner that has fewer than its minimum, which its organiser could not have lowered to 1.
pub(super) fn has_nothing_to_count(election: &ElectionState) -> bool {
    let definition = election.definition();
    let has_no_paper = election.paper().is_none_or(|paper| paper.is_settled() && paper.counted() == 0);
    let is_below_minimum = || definition.secrecy.trustees().is_some_and(|trustees| election.voted() < trustees.min_ballots);
    election.phase() == Phase::Closed
        && !election.is_meeting()
        && !election.awaits_final_roll()
        && has_no_paper
        && is_decrypted_by_servers(definition)
        && (election.voted() == 0 || (has_partner(definition) && is_below_minimum()))
}

fn server_duty(election: &ElectionState) -> Option<Duty> {
    if !matches!(election.phase(), Phase::Ready | Phase::Closed) {
        return None;
    }
    if partner_decrypts_first(election) {
        return None;
    }
    let (server, _) = server_in(election.definition())?;
    election.duties().into_iter().find_map(|(trustee, duty)| (trustee == server).then_some(duty))
}

fn is_another_mixing(election: &ElectionState, now: Timestamp) -> bool {
    let Some(((server, _), sealed)) = server_in(election.definition()).zip(election.sealed()) else { return false };
    sealed.mixes().iter().filter_map(|mix| mix.turn_of_another(server)).any(|(_, until)| now < until)
}

/// Returns how many restores an organiser must have known of before the server decrypts, if it may not do so by itself.
///
/// A lost history may have closed the election with other ballots, and the difference of two results reveals votes. People remember
/// what they have decrypted, but a restored server does not. So it leaves the decision to a person, unless every other trustee must
/// take part anyway. That does not excuse it with a partner, whose operator could complete both counts.
fn restores_to_acknowledge(election: &ElectionState) -> Option<usize> {
    let definition = election.definition();
    let could_have_closed = |restore: &Restore| {
        restore.precedes_close() && (definition.timing != Timing::Fixed || restore.timestamp >= election.closes_at())
    };
    // A lost strike may have taken out other online ballots, and so may a lost settlement where paper wins.
    let takes_ballots_out = election.terms().allow_striking() || election.terms().paper() == Some(Precedence::PaperWins);
    let could_have_settled = |restore: &Restore| restore.phase == Phase::Closed && takes_ballots_out;
    let last = election.restores().iter().rposition(|restore| could_have_closed(restore) || could_have_settled(restore))?;
    let (threshold, active) = (definition.secrecy.trustees()?.threshold, election.sealed()?.ceremony().active().len());
    (threshold == 1 || active > usize::from(threshold) || has_partner(definition)).then_some(last + 1)
}
