//! Routes for the organisation's name, logo, colour and contact.

use poem::http::HeaderMap;
use poem::http::header::CACHE_CONTROL;
use poem_openapi::param::Query;
use poem_openapi::payload::{Binary, Json, Response};
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::organisation::Logo;

use super::models::{OrganisationAppearance, OrganisationLogo, OrganisationProfile};
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct OrganisationApi(pub(super) GatewayState);

#[derive(ApiResponse)]
enum LogoResponse {
    /// The logo.
    #[oai(status = 200, content_type = "image/jpeg")]
    Found(Binary<Vec<u8>>),
}

#[derive(ApiResponse)]
enum RemoveResponse {
    /// There is no logo any more.
    #[oai(status = 204)]
    NoContent,
}

#[OpenApi]
impl OrganisationApi {
    /// Get the organisation's profile
    ///
    /// For anybody. Its texts are empty until an administrator sets them.
    #[oai(path = "/organisation", method = "get", operation_id = "getOrganisation")]
    async fn profile(&self) -> Result<Json<OrganisationProfile>, Problem> {
        Ok(Json(self.0.organisation.profile().await?))
    }

    /// Set the organisation's profile
    ///
    /// For administrators. Replaces the whole profile, so a missing field becomes empty. Returns it as it is stored.
    #[oai(path = "/organisation", method = "put", operation_id = "setOrganisation")]
    async fn set_profile(
        &self,
        headers: &HeaderMap,
        body: Json<OrganisationProfile>,
    ) -> Result<Json<OrganisationProfile>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.organisation.replace_profile(&body.0).await.map(Json)
    }

    /// Get the organisation's appearance
    ///
    /// For anybody. Returns the profile, the logo's size and hash, and readable shades of the colour.
    #[oai(path = "/organisation/appearance", method = "get", operation_id = "getAppearance")]
    async fn appearance(&self) -> Result<Json<OrganisationAppearance>, Problem> {
        Ok(Json(self.0.organisation.appearance().await?))
    }

    /// Get the logo
    ///
    /// For anybody. The response may be cached for ever if `sha256` is its hash.
    #[oai(path = "/organisation/logo", method = "get", operation_id = "getLogo")]
    async fn logo(&self, sha256: Query<Option<String>>) -> Result<Response<LogoResponse>, Problem> {
        let logo = self.0.organisation.logo().await?.ok_or(Code::NoLogo)?;
        let is_named = sha256.0.is_some_and(|hash| hash == logo.summary().sha256);
        let caching = if is_named { "public, max-age=31536000, immutable" } else { "no-cache" };
        Ok(Response::new(LogoResponse::Found(Binary(logo.jpeg))).header(CACHE_CONTROL, caching))
    }

    /// Set the logo
    ///
    /// For administrators. The body is a PNG, JPEG or WebP picture, whatever its content type. It is scaled down to fit 960 by
    /// 320 pixels, and stored as a JPEG. What is transparent becomes white, or dark if the logo is white.
    #[oai(path = "/organisation/logo", method = "put", operation_id = "setLogo")]
    async fn set_logo(&self, headers: &HeaderMap, body: Binary<Vec<u8>>) -> Result<Json<OrganisationLogo>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let picture = self.0.files.prepare_logo(body.0).await?;
        let logo = Logo { width: picture.width, height: picture.height, jpeg: picture.bytes };
        self.0.organisation.set_logo(Some(&logo)).await?;
        Ok(Json(logo.summary()))
    }

    /// Remove the logo
    ///
    /// For administrators.
    #[oai(path = "/organisation/logo", method = "delete", operation_id = "removeLogo")]
    async fn remove_logo(&self, headers: &HeaderMap) -> Result<RemoveResponse, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.organisation.set_logo(None).await?;
        Ok(RemoveResponse::NoContent)
    }
}
