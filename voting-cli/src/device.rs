//! The secret by which a gateway recognises this machine. A known machine causes no mail, and strangers cannot slow it down.

use data_encoding::HEXLOWER;

use crate::exit::Result;
use crate::keys::random_seed;
use crate::state::{self, ServerDir};

pub(crate) const HEADER: &str = "x-device";

/// Only these requests carry the secret. On a ballot, it would name the voter.
const PATHS: [&str; 6] =
    ["/auth/sign-in", "/auth/login", "/auth/second-factor", "/auth/device", "/account/confirm", "/account/password"];

/// Returns the secret if a request to `path` carries it. Creates it at first use.
pub(crate) fn secret_for(path: &str, dir: &ServerDir) -> Result<Option<String>> {
    if !PATHS.contains(&path) {
        return Ok(None);
    }
    let file = dir.join("device");
    if !file.exists() {
        state::write_new(&file, random_seed()?.as_slice())?;
    }
    Ok(state::read(&file)?.map(|secret| HEXLOWER.encode(&secret)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_gateway_gets_its_own_secret_and_never_with_a_ballot() {
        let root = tempfile::tempdir().unwrap();
        let secret = |url: &str, path| secret_for(path, &ServerDir::of(root.path(), &url.parse().unwrap())).unwrap();
        assert_eq!(secret("http://a", "/auth/sign-in").unwrap(), secret("http://a", "/auth/device").unwrap());
        assert_ne!(secret("http://a", "/auth/sign-in"), secret("http://b", "/auth/sign-in"));
        assert_eq!((secret("http://a", "/votes/1"), secret("http://a", "/auth/link")), (None, None));
    }
}
