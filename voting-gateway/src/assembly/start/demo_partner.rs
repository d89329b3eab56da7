//! Starts a second demonstration in this process, as the partner of the first.

use std::net::{Ipv4Addr, SocketAddr};

use url::Url;

use super::local_url;
use crate::assembly::builder::{Part, ServerBuilder};
use crate::assembly::error::StartError;
use crate::assembly::running::Server;
use crate::demo;

/// The partner's data, within the first server's folder. Deleting that folder thus resets both.
const FOLDER: &str = "partner";

impl Part {
    /// Returns the URL of a server that listens here. The ports of one host share their cookies, so the partner needs another name
    /// than `localhost`, or signing in at one server would sign you out of the other.
    pub(super) fn url(self, address: SocketAddr) -> String {
        if self == Self::Partner { format!("http://{address}") } else { local_url(address) }
    }
}

/// Starts the partner of `home`, and pairs the two. `asked` is the address that `home` was told to listen on.
pub(super) async fn start(home: &Server, asked: Option<SocketAddr>) -> Result<Server, StartError> {
    let asked = asked.ok_or_else(|| StartError::Demo("a partner can reach only a server that listens".to_owned()))?;
    let next = if asked.port() == 0 { 0 } else { asked.port().wrapping_add(1) };
    // Elections name their partner by its address, so it keeps that if it can.
    let partner = match builder(home, former_port(home).await.unwrap_or(next)).start_alone().await {
        Err(StartError::Listen { address, .. }) if address.port() != next => builder(home, next).start_alone().await?,
        started => started?,
    };
    match demo::partner::seed(home.gateway(), home.office(), partner.gateway()).await {
        Ok(()) => Ok(partner),
        Err(problem) => {
            let _ = partner.shutdown().await; // the first error matters
            Err(StartError::Demo(format!("its partner: {problem:?}")))
        }
    }
}

/// Its passwords are public and it may send requests to private addresses, so only this machine can reach it.
fn builder(home: &Server, port: u16) -> ServerBuilder {
    let mut builder = Server::builder().demo().organisation(demo::partner::PARTNER_NAME).listen((Ipv4Addr::LOCALHOST, port));
    builder.demo_part = Part::Partner;
    builder.config.commit = home.config().commit;
    builder.network.authorities = Some(1);
    builder.network.data = home.data().map(|data| data.join(FOLDER));
    builder
}

async fn former_port(home: &Server) -> Option<u16> {
    let pairing = home.gateway().partners.active().await.ok()??;
    Url::parse(&pairing.url).ok()?.port()
}

#[cfg(test)]
mod tests {
    use voting_core::election::Phase;

    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn a_demonstration_resumes_with_its_partner_and_their_election() {
        let (data, mut starts) = (tempfile::tempdir().unwrap(), Vec::new());
        for _ in 0..2 {
            let builder = Server::builder().demo_partner().data(data.path()).listen((Ipv4Addr::LOCALHOST, 0));
            let home = builder.configure_network(|network| network.authorities = Some(1)).start().await.unwrap();
            let (state, partner) = (home.gateway(), home.partner().unwrap());
            let id = demo::partnered_id(state).unwrap();
            assert_eq!(state.ledgers.chains().election(id).unwrap().phase(), Phase::Open);
            assert!(partner.public_url().unwrap().starts_with("http://127.0.0.1:"));
            let pairings = partner.gateway().guard.list().await.unwrap();
            assert_eq!(pairings.iter().map(|pairing| pairing.url.as_str()).collect::<Vec<_>>(), [home.public_url().unwrap()]);
            starts.push((id, pairings[0].id.clone()));
            home.shutdown().await.unwrap();
        }
        assert_eq!(starts[0], starts[1]);
    }
}
