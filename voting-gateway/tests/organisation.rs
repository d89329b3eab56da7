//! The organisation's profile and logo: what is stored, what is refused, and what the first page carries.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::Client;
use voting_client::api::{OrganisationAppearance, OrganisationProfile};
use voting_cluster::store::MemoryStore;
use voting_core::codec::Canonical as _;
use voting_gateway::backup::schedule::{Plan, Schedule};
use voting_gateway::backup::{Options, restore};
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;

use crate::files::photo;
use crate::support::Gateway;

const TOKENS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/web/src/styles/tokens.css");

async fn administrator(gateway: &Gateway) -> Client {
    gateway.client().with_token(gateway.login("admin").await)
}

fn named(name: &str) -> OrganisationProfile {
    OrganisationProfile { name: name.to_owned(), ..OrganisationProfile::default() }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_profile_is_tidied_and_an_invalid_one_changes_nothing() {
    let (gateway, admin) = Gateway::with_admin().await;
    let put = |body: Value| gateway.ask(Method::PUT, "/organisation", Some(&admin), Some(body));
    let given = json!({
        "name": " Rowing \u{202e} Club ", "colour": "#FFEE00", "contact": "Jo", "email": "Jo@Example.org", "phone": "+44 1632 960–123",
        "address": "1 Quay\r\n\r\nThornbury\n", "country": "uk", "privacy_url": "https://example.org/a b\"", "imprint_url": " ",
    });
    let stored = json!({
        "name": "Rowing Club", "colour": "#ffee00", "contact": "Jo", "email": "jo@example.org", "phone": "+44 1632 960-123",
        "address": "1 Quay\nThornbury", "country": "GB", "privacy_url": "https://example.org/a%20b%22", "imprint_url": "",
    });
    assert_eq!(put(given).await, (200, stored.clone()));

    let (long, long_link) = ("ä".repeat(121), format!("https://example.org/{}", "a".repeat(500)));
    for (field, value) in [
        ("name", long.as_str()),
        ("name", "Club\r\nBcc: all@example.org"),
        ("colour", "red"),
        ("colour", "#fff"),
        ("contact", "Jo\nBaker"),
        ("email", "jo"),
        ("phone", "ask Jo"),
        ("address", "1\n2\n3\n4\n5\n6\n7"),
        ("address", long.as_str()),
        ("country", "Wales"),
        ("privacy_url", "javascript:alert(1)"),
        ("privacy_url", long_link.as_str()),
        ("imprint_url", "example.org"),
        ("imprint_url", "https://club.example@other.example"),
    ] {
        let (status, problem) = put(json!({field: value})).await;
        assert_eq!((status, &problem["code"], &problem["field"]), (422, &json!("invalid_organisation"), &json!(field)), "{value}");
    }
    assert_eq!(gateway.get("/organisation", None).await, (200, stored));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wide_logo_keeps_its_shape_and_its_colours_stay_sharp() {
    let gateway = Gateway::start().await;
    let admin = administrator(&gateway).await;
    // Scaled to half its size, this has red and blue stripes of one pixel. Subsampled colour would make them purple.
    let stripes: Vec<u8> = (0..1920 * 200).flat_map(|at| if at % 4 < 2 { [255, 0, 0] } else { [0, 0, 255] }).collect();
    let mut upload = Vec::new();
    jpeg_encoder::Encoder::new(&mut upload, 100).encode(&stripes, 1920, 200, jpeg_encoder::ColorType::Rgb).unwrap();
    let logo = admin.set_logo(upload).await.unwrap();
    assert_eq!((logo.width, logo.height), (960, 100));
    let pixels = JpegDecoder::new(ZCursor::new(admin.logo().await.unwrap())).decode().unwrap();
    assert!(pixels[0] > 200 && pixels[3] < 55, "{:?}", &pixels[..6]);

    for (hash, caching) in [(logo.sha256.as_str(), "public, max-age=31536000, immutable"), ("older", "no-cache")] {
        let response = gateway.send(Method::GET, &format!("/organisation/logo?sha256={hash}"), None, None).await;
        assert_eq!(response.headers()["cache-control"], caching);
        assert_eq!(response.headers()["content-type"], "image/jpeg");
    }
    for bad in [b"<svg/>".to_vec(), Vec::new(), photo("bomb.png"), photo("grey.jpg")[..200].to_vec()] {
        admin.set_logo(bad).await.unwrap_err();
    }
    assert_eq!(admin.organisation().await.unwrap().logo, Some(logo));

    admin.set_logo(photo("white-on-transparent.png")).await.unwrap();
    let pixels = JpegDecoder::new(ZCursor::new(admin.logo().await.unwrap())).decode().unwrap();
    assert!(pixels[0] < 100 && pixels.iter().any(|value| *value > 230), "a white logo gets a dark ground");

    for _ in 0..2 {
        admin.remove_logo().await.unwrap();
    }
    assert_eq!(admin.organisation().await.unwrap(), OrganisationAppearance::default());
    assert_eq!(gateway.get("/organisation/logo", None).await.1["code"], "no_logo");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_first_page_of_every_gateway_carries_the_profile_as_text() {
    let gateway = Gateway::start().await;
    let (admin, other) = (administrator(&gateway).await, gateway.another(|_| {}).await);
    let load = async |cached: &str| {
        let response =
            gateway.http.get(format!("http://{}/vote", other.address)).header("if-none-match", cached).send().await.unwrap();
        (response.status().as_u16(), response.headers()["etag"].to_str().unwrap().to_owned(), response.text().await.unwrap())
    };
    let (_, plain_tag, plain) = load("").await;
    assert!(!plain.contains("name=\"organisation\""));

    admin.set_organisation(&named("\"></title><b>Oars & Co")).await.unwrap();
    let (status, named_tag, page) = load(&plain_tag).await;
    assert_eq!(status, 200);
    assert!(page.contains("<title>&quot;&gt;&lt;/title&gt;&lt;b&gt;Oars &amp; Co</title>"), "{page}");
    assert!(page.contains("<meta name=\"organisation\"") && !page.contains("<b>"), "{page}");
    assert_eq!(load(&named_tag).await.0, 304);

    let logo = admin.set_logo(photo("transparent.png")).await.unwrap();
    assert!(load(&named_tag).await.2.contains(&logo.sha256));
    admin.remove_logo().await.unwrap();
    admin.set_organisation(&named("")).await.unwrap();
    assert_eq!(load("").await, (200, plain_tag, plain));
    other.stop().await;
    gateway.stop().await;
}

/// The contrast ratio of WCAG 2.2.
fn contrast(one: &str, other: &str) -> f64 {
    let [one, other] = [one, other].map(|colour| {
        let channel = |at: usize| f64::from(u8::from_str_radix(&colour[at..at + 2], 16).unwrap()) / 255.0;
        let linear = |at| if channel(at) <= 0.04045 { channel(at) / 12.92 } else { ((channel(at) + 0.055) / 1.055).powf(2.4) };
        0.05 + 0.2126 * linear(1) + 0.7152 * linear(3) + 0.0722 * linear(5)
    });
    one.max(other) / one.min(other)
}

/// Reads a colour of the pages' style sheet.
fn token(theme: &str, name: &str) -> String {
    let tokens = std::fs::read_to_string(TOKENS).unwrap();
    let rules = tokens.split_once(&format!("[data-theme='{theme}']")).unwrap().1;
    rules.split_once(&format!("--{name}: ")).unwrap().1[..7].to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn any_colour_can_be_read_on_every_background_of_the_pages() {
    let gateway = Gateway::start().await;
    let admin = administrator(&gateway).await;
    let level = |number: usize| ["00", "80", "ff"][number % 3];
    for colour in (0..27).map(|number| format!("#{}{}{}", level(number), level(number / 3), level(number / 9))) {
        admin.set_organisation(&OrganisationProfile { colour: colour.clone(), ..named("Club") }).await.unwrap();
        let OrganisationAppearance { light, dark, .. } = admin.organisation().await.unwrap();
        for (theme, shades) in [("light", light.unwrap()), ("dark", dark.unwrap())] {
            let fixed = ["bg", "surface", "sunken", "on-primary", "success-tint", "warning-tint", "danger-tint", "receipt-tint"];
            for ground in fixed.map(|name| token(theme, name)).iter().chain([&shades.tint]) {
                let least = contrast(&shades.primary, ground).min(contrast(&shades.strong, ground));
                assert!(least >= 4.5, "{colour} on {ground}: {least}");
            }
            for text in ["text", "muted", "success", "warning", "danger"] {
                assert!(contrast(&token(theme, text), &shades.tint) >= 4.5, "{theme} {text} on the tint of {colour}");
            }
        }
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_restores_profile_logo_and_saved_rules() {
    let gateway = Gateway::start().await;
    let (admin, folder) = (administrator(&gateway).await, tempfile::tempdir().unwrap());
    admin.set_organisation(&named("Rowing Club")).await.unwrap();
    admin.set_logo(photo("transparent.png")).await.unwrap();
    let saved = admin.save_rules("Board", voting_api::RulesDocument::default()).await.unwrap();
    let plan = Plan { folder: folder.path().to_owned(), every: Duration::from_hours(1), keep: 1 };
    Schedule::new(plan).run_if_due(&gateway.state).await.unwrap().unwrap();
    let backup = std::fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();

    let store = Arc::new(MemoryStore::new(Arc::clone(gateway.network.clock())));
    restore(&*store, &backup, gateway.network.identity().genesis.digest(), Options::default()).await.unwrap();
    let other = gateway.another(|backend| backend.store = store).await;
    let restored = Client::new(format!("http://{}", other.address)).unwrap();
    assert_eq!(restored.organisation().await.unwrap(), admin.organisation().await.unwrap());
    assert_eq!(restored.logo().await.unwrap(), admin.logo().await.unwrap());
    let credentials = json!({"email": "admin@example.com", "password": "adminpass"});
    let (_, session) = gateway.ask_at(other.address, Method::POST, "/auth/login", None, Some(credentials)).await;
    let restored = restored.with_token(session["access_token"].as_str().unwrap().to_owned());
    assert_eq!(restored.saved_rules().await.unwrap(), [saved]);
    other.stop().await;
    gateway.stop().await;
}
