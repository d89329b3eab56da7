//! The table of limits on clients: connections, sizes, rates and timeouts.
//!
//! [`Limits`] holds the configurable ones and their defaults. The constants below it are fixed.

use std::num::NonZeroU32;
use std::time::Duration;

use voting_gateway_settings::defaults;

/// Configurable limits on connections, request sizes and request rates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Concurrent connections from one address, which may be a hall full of voters. Half of them may be idle.
    pub connections_per_address: usize,
    /// Concurrent connections in total.
    pub connections: usize,
    /// WebSockets in total. As many connections again may follow meetings.
    pub sockets: usize,
    /// WebSockets from one address.
    pub sockets_per_address: usize,
    /// Timeout for receiving a request's header.
    pub header_timeout: Duration,
    /// Timeout for receiving a request's body.
    pub body_timeout: Duration,
    /// Timeout for handling a request.
    pub handler_timeout: Duration,
    /// Bytes of a body, unless the route has its own limit.
    pub body_bytes: usize,
    /// Bytes of a body that carries a ballot: the largest ballot in base64, with room for its readable form.
    pub ballot_body_bytes: usize,
    /// Bytes of an uploaded list of voters.
    pub list_body_bytes: usize,
    /// Failed logins per account and minute. After that, each address has one attempt a minute.
    pub logins_per_account: u32,
    /// Failed logins per address and minute.
    pub logins_per_address: u32,
    /// Ballots per voter's key and minute.
    pub ballots_per_voter: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            connections_per_address: defaults::CONNECTIONS_PER_ADDRESS,
            connections: defaults::GATEWAY_CONNECTIONS,
            sockets: defaults::SOCKETS,
            sockets_per_address: defaults::SOCKETS_PER_ADDRESS,
            header_timeout: Duration::from_secs(10),
            body_timeout: Duration::from_secs(15),
            handler_timeout: Duration::from_secs(30),
            body_bytes: 64 * 1024,
            ballot_body_bytes: 192 * 1024,
            list_body_bytes: 4 * 1024 * 1024,
            logins_per_account: 5,
            logins_per_address: 20,
            ballots_per_voter: 10,
        }
    }
}

// Connections

/// How long a connection may be idle between requests.
///
/// Proxies keep idle connections for up to two minutes. This is longer, because a request sent on a closing connection is lost.
pub const IDLE_TIMEOUT: Duration = Duration::from_secs(150);
/// How long running requests may take to finish at shutdown.
pub const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(10);
/// A connection is closed if the client reads nothing of a response for this long.
pub const WRITE_TIMEOUT: Duration = Duration::from_secs(120);
/// How long to read and discard the rest of a refused request.
///
/// Closing with unread bytes resets the connection, and the client would see the reset instead of the refusal (RFC 9112, 9.6).
pub const LINGER_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum size of a PROXY protocol header: more than any proxy sends.
pub const MAX_PROXY_HEADER_BYTES: usize = 4 * 1024;

// Requests

/// Largest request header; hyper refuses more with 431.
pub const MAX_HEADER_BYTES: usize = 16 * 1024;
/// The size of a list from anybody. Only organisers can make a gateway hold [`voting_api::uploads::MAX_LIST_BYTES`] in memory.
pub const VOTER_LIST_BYTES: usize = 32 * 1024 * 1024;
/// Maximum nesting of a JSON body: more than any request needs.
pub const MAX_JSON_DEPTH: usize = 32;
/// Maximum time that a request waits for a new event.
pub const MAX_EVENT_WAIT: Duration = Duration::from_secs(20);
/// Maximum time that a request waits for a meeting to change. Proxies end a request after 30 seconds or more.
pub const MAX_MEETING_WAIT: Duration = Duration::from_secs(25);
/// The default and maximum number of items in one page of a list.
pub const MAX_PAGE_LEN: usize = 1_000;

/// Returns the page length for a request's `limit` parameter.
pub fn page_len(limit: Option<usize>) -> usize {
    limit.unwrap_or(MAX_PAGE_LEN).clamp(1, MAX_PAGE_LEN)
}

// Rates

/// Password reset mails per account: the burst, and the period after which one more is allowed.
pub const RESETS_PER_ACCOUNT: (NonZeroU32, Duration) = (NonZeroU32::new(3).expect("not zero"), Duration::from_secs(600));
/// The same per client address, which many people may share.
pub const RESETS_PER_ADDRESS: (NonZeroU32, Duration) = (NonZeroU32::new(20).expect("not zero"), Duration::from_secs(30));
/// The `Retry-After` of a refused password reset.
pub const RESET_RETRY_AFTER: Duration = Duration::from_secs(600);
/// Requests to send a voting link again, per election and mailbox: the burst, and the period after which one more is allowed.
pub const RESENDS_PER_MAILBOX: (NonZeroU32, Duration) = (NonZeroU32::new(3).expect("not zero"), Duration::from_hours(4));
/// The same per client address, which a hall full of voters may share.
pub const RESENDS_PER_ADDRESS: (NonZeroU32, Duration) = (NonZeroU32::new(30).expect("not zero"), Duration::from_secs(30));
/// A rate limiter drops its expired keys when it holds this many. Callers choose the keys, so they could pile up.
pub const MAX_RATE_LIMIT_KEYS: usize = 10_000;

// Accounts

/// Wrong one-time codes in a row before attempts are delayed.
pub const FREE_CODE_ATTEMPTS: u32 = 5;
/// The first delay. It doubles with every further wrong code.
pub const FIRST_CODE_DELAY: Duration = Duration::from_secs(30);
/// The longest delay. Passkeys and recovery codes work meanwhile.
pub const MAX_CODE_DELAY: Duration = Duration::from_hours(24);
/// Requests for a browser's approval, per client address and minute.
pub const APPROVALS_PER_ADDRESS: u32 = 60;
/// Wrong user codes per account and minute.
pub const WRONG_USER_CODES: u32 = 10;
/// Mails about one account's sign-ins and changes: the burst, and the period after which one more is allowed.
pub const ALERTS_PER_ACCOUNT: (NonZeroU32, Duration) = (NonZeroU32::new(20).expect("not zero"), Duration::from_secs(600));
/// Devices that an account recognises. A further one replaces the oldest.
pub const MAX_KNOWN_DEVICES: usize = 30;
/// Passkeys per account.
pub const MAX_PASSKEYS: usize = 20;
/// Program tokens per account.
pub const MAX_TOKENS: usize = 50;
/// The longest lifetime of a program token.
pub const MAX_TOKEN_DAYS: u32 = 366;
/// Voters that one may see without a confirmation: the first page of a roll or of a search. More is an export.
pub const MAX_UNCONFIRMED_VOTERS: usize = 200;

// OpenID Connect providers

/// Time for one request to a provider, including its body.
pub const PROVIDER_TIMEOUT: Duration = Duration::from_secs(8);
/// Largest response of a provider.
pub const MAX_PROVIDER_RESPONSE_BYTES: usize = 512 * 1024;

// WebSockets

/// Timeout for a client's first frame.
pub const HELLO_TIMEOUT: Duration = Duration::from_secs(5);
/// A client that sends nothing for this long is disconnected.
pub const SOCKET_IDLE_TIMEOUT: Duration = Duration::from_secs(40);
/// Timeout for sending one frame to a client.
pub const FRAME_SEND_TIMEOUT: Duration = Duration::from_secs(10);
/// Timeout for the closing handshake.
pub const SOCKET_CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// Frames a client may send in a second.
pub const MAX_FRAMES_PER_SECOND: u32 = 20;
/// Maximum number of ballots replayed to a reconnecting client. If it has missed more, it gets a reset.
pub const MAX_REPLAYED_BALLOTS: usize = 1_000;
/// Maximum size of a client's frame.
pub const MAX_FRAME_BYTES: usize = 4 * 1024;
/// Maximum number of frames queued for one client.
pub const MAX_QUEUED_FRAMES: usize = 64;
/// Maximum number of subscriptions per client.
pub const MAX_CHANNELS: usize = 32;
