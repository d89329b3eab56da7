//! Another organisation's server, which guards the elections of a [`Site`](crate::site::Site). It calls that over a local port.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;

use tokio::net::TcpSocket;
use voting_client::Client;
use voting_cluster::deploy::CopySettings;
use voting_core::seams::Clock;
use voting_gateway::Server;
use voting_gateway::backup::copy::{CopyPlan, RecoveryKey, open_place};

use crate::stage::until;

pub(crate) struct Partner {
    server: Server,
    /// Its administrator.
    pub(crate) client: Client,
}

/// The port on which home listens. It stays the same over restarts.
pub(crate) struct Port {
    pub(crate) address: SocketAddr,
    /// Keeps other stories from getting it while home is stopped.
    reservation: Option<TcpSocket>,
}

impl Partner {
    /// Starts a server in `folder`, and pairs it with the server that `home` administers.
    pub(crate) async fn start(folder: &Path, clock: Arc<dyn Clock>, home: &Client) -> Self {
        // It guards nothing without a continuous copy.
        let data = folder.join("data");
        let key = RecoveryKey::generate().unwrap();
        let mut settings = CopySettings::default();
        settings.to = folder.join("copy").display().to_string();
        fs::create_dir_all(&settings.to).unwrap();
        let builder = Server::builder()
            .organisation("Rowing Club")
            .data(&data)
            .listen((Ipv4Addr::LOCALHOST, 0))
            .clock(clock)
            .private_partners(true)
            .copy(CopyPlan::new(&data, open_place(&settings, &key).unwrap(), key))
            .configure_network(|network| network.authorities = Some(1));
        let server = Box::pin(builder.start()).await.unwrap();
        let client = server.office().client().clone();
        until(async || Ok(client.partners().list().await?.has_copy.then_some(()))).await.unwrap();
        let link = home.partners().invite().await.unwrap().link;
        let pairing = client.partners().accept(link).await.unwrap().id;
        for administrator in [home, &client] {
            administrator.partners().confirm(&pairing).await.unwrap();
        }
        Self { server, client }
    }

    pub(crate) async fn stop(self) {
        Box::pin(self.server.shutdown()).await.unwrap();
    }
}

impl Port {
    pub(crate) fn any() -> Self {
        let socket = bound((Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        Self { address: socket.local_addr().unwrap(), reservation: Some(socket) }
    }

    /// A program that another story is starting shares the stopped server's socket for a moment, so this may have to wait.
    pub(crate) async fn reserve(&mut self) {
        self.reservation = Some(until(async || Ok(bound(self.address))).await.unwrap());
    }

    pub(crate) fn release(&mut self) {
        self.reservation = None;
    }
}

fn bound(address: SocketAddr) -> Option<TcpSocket> {
    let socket = TcpSocket::new_v4().unwrap();
    socket.set_reuseaddr(true).unwrap();
    socket.bind(address).ok()?;
    Some(socket)
}
