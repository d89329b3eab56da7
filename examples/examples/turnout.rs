//! Prints an election's turnout from the read models in Redis, as a dashboard would: `turnout REDIS_URL NAMESPACE ELECTION`.
//!
//! It needs no key and no ledger. The figures are unsigned, so they prove nothing.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use anyhow::{Context as _, bail};
use voting_cluster::projection::ElectionModel;
use voting_cluster::redis::{Namespace, RedisBackends, RedisConfig};

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let args: Vec<_> = std::env::args().skip(1).collect();
    let [url, namespace, election] = args.as_slice() else { bail!("usage: turnout REDIS_URL NAMESPACE ELECTION") };
    let election = election.parse().context("ELECTION must be the id of an election")?;
    let store = RedisBackends::connect(RedisConfig::new([url], Namespace::new(namespace)?)?).await?.store();
    let summary = ElectionModel::read(&store, election).await?.context("Redis has no summary of this election")?;
    println!("{} ({}): {} of {} have voted", summary.title, summary.phase, summary.voted, summary.entitled);
    Ok(())
}
