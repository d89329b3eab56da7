//! Helpers that keep a Redis server busy and make it lose a reply.
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use ::redis::cmd;
use voting_cluster::testing::RedisServers;

/// A raw connection to a server. A busy server reads commands in their order of arrival.
pub(crate) struct Wire(BufReader<TcpStream>);

impl Wire {
    pub(crate) fn to(servers: &RedisServers, id: usize) -> Self {
        let url = servers.urls()[id].clone();
        Self(BufReader::new(TcpStream::connect(url.trim_start_matches("redis://")).unwrap()))
    }

    pub(crate) fn say(&mut self, command: &str) {
        write!(self.0.get_mut(), "{command}\r\n").unwrap();
    }

    pub(crate) fn hear(&mut self) -> String {
        let mut line = String::new();
        self.0.read_line(&mut line).unwrap();
        line
    }
}

/// Returns the number of scripts that a server has run since its statistics were reset.
pub(crate) fn scripts_run(servers: &RedisServers, id: usize) -> u64 {
    calls_of(servers, id, "eval")
}

/// Like [`scripts_run`], for the commands whose names start with `prefix`.
pub(crate) fn calls_of(servers: &RedisServers, id: usize, prefix: &str) -> u64 {
    let stats: String = servers.ask(id, cmd("INFO").arg("commandstats"));
    let calls = |line: &str| line.split("calls=").nth(1)?.split(',').next()?.parse::<u64>().ok();
    stats.lines().filter(|line| line.starts_with(&format!("cmdstat_{prefix}"))).filter_map(calls).sum()
}

/// How long a server is busy while a call comes in.
pub(crate) const BUSY_SECONDS: &str = "0.8";
/// The time allowed for the call to arrive while the server is busy.
pub(crate) const ARRIVAL_DELAY: Duration = Duration::from_millis(300);
/// The number of attempts to make a call arrive while the server is busy.
pub(crate) const TRIES: usize = 5;

/// Makes the server sleep while `call` arrives, then run it and close the connection before replying.
pub(crate) async fn lose_the_reply(sleeper: &mut Wire, cutter: &mut Wire, call: impl FnOnce()) {
    sleeper.say(&format!("DEBUG SLEEP {BUSY_SECONDS}"));
    tokio::time::sleep(Duration::from_millis(50)).await; // let the server start sleeping
    call();
    tokio::time::sleep(ARRIVAL_DELAY).await;
    cutter.say("CLIENT KILL TYPE normal SKIPME yes");
    let killed = tokio::task::block_in_place(|| cutter.hear());
    assert!(killed.starts_with(':'), "{killed}");
}
