//! The network between a partner or a user and their home server, which a test cuts at an exact request.

use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

/// Far more than a request in a small election, which therefore arrives in one piece.
const BUFFER_BYTES: usize = 256 * 1024;

pub(crate) struct Relay {
    pub(crate) url: String,
    rule: Arc<Mutex<Rule>>,
}

/// What becomes of the partner's requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rule {
    Pass,
    /// They pass until one has this text, `after` so many others that have it. That one is the first to be lost.
    CutAt {
        text: &'static str,
        after: usize,
    },
    /// They are lost.
    Cut,
}

impl Relay {
    pub(crate) fn to(home: &str) -> Self {
        let (listener, home) = (TcpListener::bind("127.0.0.1:0").unwrap(), home.strip_prefix("http://").unwrap().to_owned());
        let relay = Self { url: format!("http://{}", listener.local_addr().unwrap()), rule: Arc::new(Mutex::new(Rule::Pass)) };
        let shared = Arc::clone(&relay.rule);
        thread::spawn(move || {
            for partner in listener.incoming().flatten() {
                let (Ok(home), rule) = (TcpStream::connect(&home), Arc::clone(&shared)) else { continue };
                thread::spawn(move || carry(&partner, &home, &rule));
            }
        });
        relay
    }

    pub(crate) fn follow(&self, rule: Rule) {
        *self.rule.lock().unwrap() = rule;
    }

    pub(crate) fn is_cut(&self) -> bool {
        *self.rule.lock().unwrap() == Rule::Cut
    }
}

impl Rule {
    fn lets_pass(&mut self, request: &[u8]) -> bool {
        if let Self::CutAt { text, after } = *self
            && String::from_utf8_lossy(request).contains(text)
        {
            *self = after.checked_sub(1).map_or(Self::Cut, |after| Self::CutAt { text, after });
        }
        *self != Self::Cut
    }
}

/// Carries one connection until either side ends it, or a request is lost.
fn carry(partner: &TcpStream, home: &TcpStream, rule: &Mutex<Rule>) {
    let hang_up = || [partner, home].map(|side| side.shutdown(Shutdown::Both).is_ok());
    thread::scope(|scope| {
        scope.spawn(|| {
            let _ = io::copy(&mut { home }, &mut { partner }); // either server may be killed
            hang_up();
        });
        let (mut from, mut to, mut buffer) = (partner, home, vec![0; BUFFER_BYTES]);
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            let passes = rule.lock().unwrap().lets_pass(&buffer[..length]);
            if !passes || to.write_all(&buffer[..length]).is_err() {
                break;
            }
        }
        hang_up();
    });
}
