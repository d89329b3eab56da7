//! The application's index page. It carries the organisation's appearance, so the first paint needs no further request.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use poem::Response;
use poem::http::header::CONTENT_SECURITY_POLICY;
use poem::http::{HeaderMap, HeaderValue};
use voting_api::OrganisationAppearance;
use voting_core::text::escape_html;
use voting_gateway_rolls::organisation::Organisation;

use super::asset::Asset;

pub(super) const PATH: &str = "index.html";
/// The start of an asset URL in the built page.
const ASSET_URL_START: &str = "\"./assets/";
const PLAIN_TITLE: &str = "<title>Voting</title>";
/// The page must load while the store is down, for it is the page that explains the outage.
const STORE_WAIT: Duration = Duration::from_millis(500);
/// The policy of all responses, plus pictures that the page's own scripts make: that is how it converts an SVG logo.
const POLICY: &str =
    "default-src 'self'; img-src 'self' blob:; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'";

/// The index page of one gateway.
pub(super) struct IndexPage {
    organisation: Arc<Organisation>,
    /// The built page, with the gateway's path prefix in its URLs.
    template: String,
    /// Kept so that the page is hashed and compressed once for each appearance.
    latest: Mutex<(OrganisationAppearance, Arc<Asset>)>,
}

impl IndexPage {
    /// `prefix` is a path such as `/voting`, or empty.
    pub(super) fn new(built: &str, prefix: &str, organisation: Arc<Organisation>) -> Self {
        let template = built.replace(ASSET_URL_START, &format!("\"{prefix}/assets/"));
        let plain = Arc::new(Asset::new(PATH, template.clone().into_bytes()));
        Self { organisation, template, latest: Mutex::new((OrganisationAppearance::default(), plain)) }
    }

    pub(super) async fn response(&self, headers: &HeaderMap) -> Response {
        let mut response = self.current().await.response("no-cache", headers);
        response.headers_mut().insert(CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
        response
    }

    /// Asks the store each time, because another gateway may have changed the profile. Falls back on the last known one.
    async fn current(&self) -> Arc<Asset> {
        let stored = tokio::time::timeout(STORE_WAIT, self.organisation.appearance()).await;
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        if let Ok(Ok(appearance)) = stored
            && appearance != latest.0
        {
            let page = Asset::new(PATH, self.render(&appearance).into_bytes());
            *latest = (appearance, Arc::new(page));
        }
        Arc::clone(&latest.1)
    }

    fn render(&self, appearance: &OrganisationAppearance) -> String {
        if *appearance == OrganisationAppearance::default() {
            return self.template.clone();
        }
        let title = match appearance.profile.name.as_str() {
            "" => PLAIN_TITLE.to_owned(),
            name => format!("<title>{}</title>", escape_html(name)),
        };
        let json = serde_json::to_string(appearance).unwrap_or_default();
        self.template.replacen(
            PLAIN_TITLE,
            &format!("{title}\n    <meta name=\"organisation\" content=\"{}\">", escape_html(&json)),
            1,
        )
    }
}
