//! Stands in for OpenID Connect in a build without the feature `openid`. No provider can be configured.

use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;

use crate::accounts::Account;
use crate::auth::Auth;
use crate::auth::device::Device;
use crate::auth::grant::{Grant, ProviderSession};
use crate::auth::sign_in::Admission;

pub mod provider {
    use voting_gateway_settings::ProviderSettings;

    const NOT_BUILT: &str = "this gateway was built without the feature `openid`";

    #[derive(Debug)]
    pub struct Provider {
        pub id: String,
        pub settings: ProviderSettings,
    }

    impl Provider {
        pub fn new(_id: &str, _: &ProviderSettings, _location: &str, _public_url: &str) -> Result<Self, String> {
            Err(NOT_BUILT.to_owned())
        }

        pub async fn check(&self) -> Result<String, &'static str> {
            Err(NOT_BUILT)
        }
    }
}

impl Auth {
    pub async fn start_at_provider(&self, _id: &str, _reauthenticate: bool) -> Result<(String, String, String), Problem> {
        Err(Code::UnknownProvider.into())
    }

    pub async fn finish_at_provider(&self, _ticket: &str, _query: &str, _: &Device) -> Result<(Account, Admission), Problem> {
        Err(Code::UnknownProvider.into())
    }

    pub async fn link_provider(&self, account: Account, grant: &Grant, _: &Device) -> Result<Account, Problem> {
        if grant.provider.is_none() { Ok(account) } else { Err(Code::UnknownProvider.into()) }
    }

    pub async fn provider_logout_url(&self, _: &ProviderSession) -> Option<String> {
        None
    }

    pub async fn accept_logout_token(&self, _id: &str, _token: &str) -> Result<(), Problem> {
        Err(Code::UnknownProvider.into())
    }
}
