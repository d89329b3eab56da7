//! The checks that ask a gateway.

use reqwest::Method;
use voting_client::api::{ChainList, DateStatus, Network, NetworkStatus, Readiness, User, Version};
use voting_client::system::now;
use voting_client::trust::check_digest;
use voting_client::{Auth, Client, Error, Request, Response, Result};
use voting_core::{Canonical as _, Timestamp};

use crate::finding::Finding;
use crate::frontend::{Cause, Frontend};

/// A larger clock skew makes printed and entered times misleading.
const CLOCK_TOLERANCE_S: u64 = 5;

pub(crate) struct ServerChecks<'a> {
    pub(crate) client: &'a Client,
    pub(crate) frontend: &'a dyn Frontend,
}

impl ServerChecks<'_> {
    /// Runs the checks for a program with the version `ours`. Returns whether the server is reachable.
    pub(crate) async fn run(&self, ours: &str, findings: &mut Vec<Finding>) -> bool {
        let response = match anonymous(self.client, "/version").send_once().await {
            Ok(response) => response,
            Err(error) => {
                let is_reachable = !is_silence(&error);
                findings.push(self.frontend.failed("server", error));
                findings.push(self.frontend.finding("genesis", self.pinned_genesis()));
                return is_reachable;
            }
        };
        findings.push(self.check_version(ours, &response));
        findings.extend(response.date().map(|server| check_clock(now(), server)));
        findings.extend(self.check_date().await);
        findings.push(self.check_readiness().await);
        findings.push(self.check_progress().await);
        findings.extend(self.check_chains().await);
        findings.push(self.frontend.finding("genesis", self.genesis().await));
        findings.push(self.frontend.finding("session", self.session().await));
        true
    }

    fn check_version(&self, ours: &str, response: &Response) -> Finding {
        match response.json::<Version>() {
            Ok(Version { name, version, .. }) if compatible(ours, &version) => {
                Finding::good("server", format!("{name} {version} answers"))
            }
            Ok(Version { version, .. }) => Finding::bad(
                "server",
                format!("the server has version {version}, this command {ours}"),
                "use the version of `voting` that the server has",
            ),
            Err(_) => self.frontend.failed("server", Cause::NotAGateway),
        }
    }

    /// Reports a doubt about the server's date, which no comparison of clocks on one machine can show. An older server has none.
    async fn check_date(&self) -> Option<Finding> {
        let status = anonymous(self.client, "/network/clock").send_once().await.ok()?.json::<DateStatus>().ok()?;
        let detail = status.detail?;
        let fix = "compare `date` on the server with a clock that you trust (docs/operating/clock.md)";
        Some(if status.needs_help { Finding::bad("date", detail, fix) } else { Finding::good("date", detail) })
    }

    async fn check_readiness(&self) -> Finding {
        match anonymous(self.client, "/readyz").send_once().await {
            Ok(response) => match response.json::<Readiness>() {
                Ok(Readiness { ready: true, checks }) => {
                    Finding::good("ready", format!("{} of {} parts are well", checks.len(), checks.len()))
                }
                Ok(Readiness { checks, .. }) => {
                    let bad: Vec<_> =
                        checks.iter().filter(|check| !check.ok).map(|check| format!("{}: {}", check.name, check.detail)).collect();
                    Finding::bad("ready", bad.join("; "), "tell the operator; ballots are not lost, they wait")
                }
                Err(error) => Finding::bad("ready", error.to_string(), "check that the versions fit"),
            },
            Err(error) => {
                Finding::bad("ready", error.to_string(), "the server cannot record ballots now; wait, or tell the operator")
            }
        }
    }

    /// Checks that pending entries become final. Consensus can stall even if all servers are healthy and connected.
    async fn check_progress(&self) -> Finding {
        match anonymous(self.client, "/network/status").fetch::<NetworkStatus>().await {
            Ok(NetworkStatus { height, undecided_since: None, .. }) => {
                Finding::good("deciding", format!("nothing waits for long; block {height} is the last"))
            }
            Ok(NetworkStatus { height, undecided_since: Some(since), .. }) => Finding::bad(
                "deciding",
                format!("ballots or other entries wait, and nothing has been decided since {since}; block {height} is the last"),
                "tell the operator to look whether a quorum of the authorities runs and reaches each other; ballots are not lost, they wait",
            ),
            Err(error) => self.frontend.failed("deciding", error),
        }
    }

    /// Checks the quorum of every chain, if there are several. Readiness covers only the main chain, and an idle one never stalls.
    async fn check_chains(&self) -> Option<Finding> {
        let chains = match anonymous(self.client, "/network/chains").fetch::<ChainList>().await {
            Ok(list) => list.chains,
            Err(error) if error.has_code("no_such_route") => return None, // an older server, with one chain
            Err(error) => return Some(self.frontend.failed("chains", error)),
        };
        let short = chains.iter().filter(|chain| !chain.has_quorum());
        let short: Vec<_> = short
            .map(|chain| format!("chain {} needs {} authorities and has {}", chain.number, chain.quorum, chain.alive))
            .collect();
        (chains.len() > 1).then(|| match short.as_slice() {
            [] => Finding::good("chains", format!("all {} have a quorum", chains.len())),
            _ => Finding::bad(
                "chains",
                short.join("; "),
                "start the authorities' processes for them, and check their ports (docs/operating/chains.md)",
            ),
        })
    }

    fn pinned_genesis(&self) -> Result<String> {
        Ok(match self.client.wallet().genesis()? {
            Some(genesis) => format!("network `{}` is pinned, {}", genesis.network, genesis.digest()),
            None => "nothing is pinned yet; the first contact pins it".to_owned(),
        })
    }

    async fn genesis(&self) -> Result<String> {
        let network: Network = anonymous(self.client, "/network").fetch().await?;
        let digest = network.genesis()?;
        let Some(pinned) = self.client.wallet().genesis()? else {
            return Ok(format!("nothing is pinned yet; the server's is {digest}"));
        };
        check_digest(&pinned, digest)?;
        Ok(format!("network `{}` is the pinned one, {digest}", network.network))
    }

    async fn session(&self) -> Result<String> {
        let me = self.client.request(Method::GET, "/auth/me").auth(Auth::Required).fetch::<User>();
        if self.client.has_token() {
            return Ok(format!("{} acts for {}", self.frontend.token_name(), me.await?.email));
        }
        let Some(session) = self.client.session()? else { return Ok("nobody is signed in".to_owned()) };
        me.await.map(|_| format!("signed in as {}", session.user.email))
    }
}

/// Starts a GET request without a token, so that an ended session does not fail the other checks.
pub(crate) fn anonymous<'a>(client: &'a Client, path: &str) -> Request<'a> {
    client.request(Method::GET, path).auth(Auth::None)
}

pub(crate) const fn is_silence(error: &Error) -> bool {
    matches!(error, Error::Unreachable { .. } | Error::Lost { .. })
}

/// Versions are compatible if their major and minor numbers match.
fn compatible(ours: &str, theirs: &str) -> bool {
    let line = |version: &str| version.splitn(3, '.').take(2).map(str::to_owned).collect::<Vec<_>>();
    line(ours) == line(theirs)
}

fn check_clock(here: Timestamp, server: Timestamp) -> Finding {
    let seconds = here.as_millis().abs_diff(server.as_millis()) / 1_000;
    if seconds <= CLOCK_TOLERANCE_S {
        return Finding::good("clock", format!("within {CLOCK_TOLERANCE_S} s of the server's"));
    }
    Finding::bad(
        "clock",
        format!("this machine is {seconds} s {} the server", if here > server { "ahead of" } else { "behind" }),
        "synchronise the clock, e.g. timedatectl set-ntp true; votes are not affected, times shown and sessions are",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_is_far_off_is_reported() {
        let old = check_clock(now(), "1994-11-06T08:49:37Z".parse().unwrap());
        assert!(!old.ok && old.detail.contains("ahead of"), "{old:?}");
    }

    #[test]
    fn patches_are_compatible_and_minors_are_not() {
        assert!(compatible("0.1.0", "0.1.9") && !compatible("0.1.0", "0.2.0") && !compatible("1.0.0", "x"));
    }
}
