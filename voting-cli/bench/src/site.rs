//! A server for whole voters, as processes of the real program, with an administrator.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use voting_client::Client;
use voting_client::api::IdentityProof;
use voting_cluster::deploy::NewServer;
use voting_cluster::local::{Process, RedisServers, free_ports, start_part};

use crate::bench::Bench;
use crate::deployed::GATEWAYS;
use crate::error::{Result, failed};
use crate::network::Network;
use crate::testbed::TIMEOUT;

const PASSWORD: &str = "correct horse battery staple";

/// How the server is run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Layout {
    /// `voting serve`: one process, which verifies everything once.
    OneProcess,
    /// Authorities, two gateways and a Redis Cluster. Each authority verifies everything itself.
    Deployed,
}

/// A server that runs until it is dropped.
pub(crate) struct Site {
    /// The addresses of its gateways.
    pub(crate) gateways: Vec<String>,
    /// A client of the administrator.
    pub(crate) admin: Client,
    _processes: Vec<Process>,
    _redis: Option<RedisServers>,
}

impl Site {
    pub(crate) async fn start(bench: &Bench, program: &Path, layout: Layout, folder: &Path) -> Result<Self> {
        let (gateways, config, processes, redis) = match layout {
            Layout::OneProcess => {
                let listen = SocketAddr::from(([127, 0, 0, 1], free_ports(1)));
                let new = NewServer { organisation: "Benchmark".to_owned(), public_url: None, listen };
                let config = new.write(folder, program).map_err(failed)?.config;
                let process = start_part(program, "serve", &config, &[]);
                (vec![format!("http://{listen}")], config, vec![process], None)
            }
            Layout::Deployed => {
                let network = Network::start(bench, program, None, GATEWAYS, &[], folder).await?;
                let (gateways, config) = (network.gateways.clone(), network.gateway_config.clone());
                let (processes, redis) = network.leave().await?;
                (gateways, config, processes, Some(redis))
            }
        };
        for gateway in &gateways {
            wait_until_ready(gateway).await?;
        }
        let admin = add_administrator(program, &config, &gateways[0]).await?;
        Ok(Self { gateways, admin, _processes: processes, _redis: redis })
    }
}

pub(crate) async fn wait_until_ready(gateway: &str) -> Result<()> {
    let (client, started) = (Client::new(gateway).map_err(failed)?, Instant::now());
    while let Err(error) = client.request(http::Method::GET, "/readyz").send_once().await {
        if started.elapsed() > TIMEOUT {
            return Err(failed(format!("{gateway} does not start: {error}")));
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    Ok(())
}

/// Returns a client that stays signed in, and gives the password again when it is asked to.
pub(crate) async fn add_administrator(program: &Path, config: &Path, gateway: &str) -> Result<Client> {
    #[derive(Deserialize)]
    struct Invited {
        link: String,
    }
    let mut command = Command::new(program);
    command.args(["people", "add", "admin@example.org", "--role", "admin", "--output", "json", "--config"]).arg(config);
    let ended = tokio::task::spawn_blocking(move || command.output()).await.map_err(failed)?.map_err(failed)?;
    let refused = || failed(format!("no administrator can be added: {}", String::from_utf8_lossy(&ended.stderr)));
    let Invited { link } = serde_json::from_slice(&ended.stdout).map_err(|_| refused())?;
    let (_, token) = link.split_once('#').ok_or_else(refused)?;

    let client = Client::new(gateway).map_err(failed)?;
    client.set_password(token, PASSWORD).await.map_err(failed)?;
    Ok(client.on_confirmation(|client| async move {
        client.confirm(IdentityProof { password: Some(PASSWORD.to_owned()), ..IdentityProof::default() }).await
    }))
}
