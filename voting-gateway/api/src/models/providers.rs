//! Signing in and out at OpenID Connect providers.

use serde::{Deserialize, Serialize};

/// A request to sign in at a provider.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct ProviderStart {
    /// Makes the provider check the person's identity even if they are signed in there. The new session is then confirmed. Google
    /// only asks which account to use.
    pub reauthenticate: Option<bool>,
}

/// The way to a provider's page.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ProviderRedirect {
    /// Send the browser here.
    pub url: String,
    /// The provider returns this as the parameter `state`. Store the ticket under it.
    pub state: String,
    /// Binds the sign-in to this browser, so never put it in a URL. It works once, within ten minutes.
    pub ticket: String,
}

/// The response with which a provider sent the browser back.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct ProviderFinish {
    /// The ticket from the start.
    pub ticket: String,
    /// The query string of `/app/signed-in`, unchanged and without `?`.
    pub query: String,
}

/// Whether an account has all the roles that its groups at providers would give.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct GroupStatus {
    /// The names of the providers that left out the person's groups at the last sign-in, because there are too many.
    pub withheld_by: Vec<String>,
}

/// A request to sign out.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct SignOut {
    /// Ends all sessions of the account.
    pub everywhere: Option<bool>,
}

/// The outcome of signing out.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct SignedOut {
    /// Send the browser here to sign out at the provider too. It returns to `/app/login`.
    pub provider_url: Option<String>,
}

/// A provider's notice that a person has signed out there.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct ProviderLogout {
    /// The signed logout token.
    pub logout_token: String,
}
