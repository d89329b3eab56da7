//! Reads from a request which device has sent it.

use poem::{FromRequest, Request, RequestBody};
use voting_gateway_accounts::auth::device::Device;

use crate::server::proxies::limit_key;

/// The header with a random secret that a client keeps. It is no cookie, because clients of `/auth/login` expect only one.
const SECRET_HEADER: &str = "x-device";

/// A [`Device`] as the argument of a handler.
pub(crate) struct Sender(Device);

impl<'a> FromRequest<'a> for Sender {
    async fn from_request(request: &'a Request, _: &mut RequestBody) -> poem::Result<Self> {
        let address =
            request.remote_addr().as_socket_addr().map_or_else(String::new, |address| limit_key(address.ip()).to_string());
        Ok(Self(Device::new(request.header("user-agent").unwrap_or_default(), address, request.header(SECRET_HEADER))))
    }
}

impl std::ops::Deref for Sender {
    type Target = Device;

    fn deref(&self) -> &Device {
        &self.0
    }
}
