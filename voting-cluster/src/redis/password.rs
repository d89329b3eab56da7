//! Keeps the password of a Redis server out of messages.

/// Returns an address without whatever may be a password, even if it is malformed.
pub(crate) fn without_password(url: &str) -> String {
    let (scheme, rest) = url.split_at(url.find("://").map_or(0, |at| at + 3));
    let (user, rest) = rest.rsplit_once('@').map_or(("", rest), |(_, rest)| ("…@", rest));
    // The address of a socket has its password among the options.
    let server = rest.split_once('?').map_or(rest, |(server, _)| server);
    let shown = match server.rsplit_once(':') {
        // With the host forgotten, the password stands where the port should.
        Some((host, port)) if user.is_empty() && port.parse::<u16>().is_err() => format!("{scheme}{host}:…"),
        _ => format!("{scheme}{user}{server}"),
    };
    shown.chars().take(100).collect()
}
