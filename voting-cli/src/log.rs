//! The log of the libraries, on stderr.

use std::io::{self, IsTerminal as _, Write};

use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;
use voting_gateway::without_addresses;

/// Starts the log. RUST_LOG overrides the filter.
pub(crate) fn start(default_filter: &str) {
    let filter = EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new(default_filter));
    // This library would trace whole mails.
    let discreet = Targets::new().with_default(LevelFilter::TRACE).with_target("async_imap", LevelFilter::OFF);
    let log = tracing_subscriber::fmt().with_env_filter(filter).with_writer(|| Discreet(io::stderr()));
    log.with_ansi(io::stderr().is_terminal()).finish().with(discreet).init();
}

/// Leaves out email addresses, whichever library has logged them. Each write is a whole line.
struct Discreet<W>(W);

impl<W: Write> Write for Discreet<W> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        self.0.write_all(without_addresses(&String::from_utf8_lossy(line)).as_bytes()).map(|()| line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_address_reaches_the_log() {
        let logged = |line: &str| {
            let mut log = Discreet(Vec::new());
            log.write_all(line.as_bytes()).unwrap();
            String::from_utf8(log.0).unwrap()
        };
        for address in
            ["ann@example.org", "o'neil+vote@bücher.example", "\"Ann Lee\"@example.org", "ann%40example.org", "a@[192.0.2.1]"]
        {
            assert_eq!(logged(&format!("error=550 <{address}>: unknown\n")), "error=550 <[address]>: unknown\n");
        }
        assert_eq!(logged("key=\"account:ann@example.org\" tries=2"), "key=\"account:[address]\" tries=2");
    }
}
