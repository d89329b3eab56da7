//! The allowlist of settings for a report. A new setting is excluded until it is listed here.

use serde_json::{Value, json};

use crate::configured::{Integration, Settings};

/// Settings and sections that contain neither personal data nor secrets.
const ALLOWED: &str = "name listen public_url data audit_log secure_cookies allowed_origins trusted_proxies proxy_protocol demo \
    return_urls private_webhooks private_partners \
    connections connections_per_address sockets sockets_per_address clock clock_offset_ms redis.namespace redis.patience_ms \
    links.listen links.addresses trustees.threshold trustees.min_ballots backup.folder backup.every_hours backup.keep \
    https.listen https.redirect https.accept_terms mail.port mail.security mail.retry_seconds mail.per_minute mail.time_zone mail.language";

/// Returns the effective settings, with all values outside the allowlist masked.
pub(super) fn allowed(settings: &Settings, integration: Option<&Integration>) -> Value {
    let mut all = serde_json::to_value(settings).unwrap_or_default();
    if let (Value::Object(all), Value::Object(more)) = (&mut all, json!(integration)) {
        all.extend(more);
    }
    leave_out(&mut all, "");
    // Hosts and ports only, without credentials.
    let redis = settings.redis().and_then(|redis| redis.to_config().ok());
    if let (Some(servers), Some(redis)) = (all.pointer_mut("/redis/servers"), redis) {
        *servers = json!(redis.addresses());
    }
    all
}

fn leave_out(value: &mut Value, path: &str) {
    match value {
        _ if ALLOWED.split(' ').any(|allowed| path.strip_prefix('.') == Some(allowed)) => {}
        Value::Object(section) => section.iter_mut().for_each(|(name, value)| leave_out(value, &format!("{path}.{name}"))),
        Value::Null => {}
        _ => *value = json!("[left out]"),
    }
}

/// Returns the passwords that the settings refer to. People choose them, so no pattern can detect them.
pub(super) fn secrets(settings: &Settings) -> Vec<String> {
    let servers = settings.redis().into_iter().flat_map(|redis| &redis.servers);
    let mut secrets: Vec<_> =
        servers.filter_map(|url| password_in(url)).flat_map(|text| [text.to_owned(), decoded(text)]).collect();
    let (_, mail, _) = settings.web_settings();
    let of_mail = mail.and_then(|mail| std::fs::read_to_string(mail.password_file.as_ref()?).ok());
    secrets.extend(of_mail.map(|password| password.trim().to_owned()));
    secrets
}

/// Parses leniently, because an invalid URL may still contain a password.
fn password_in(url: &str) -> Option<&str> {
    let (who, _) = url.split_once("://").map_or(url, |(_, rest)| rest).rsplit_once('@')?;
    Some(who.split_once(':').map_or(who, |(_, password)| password))
}

fn decoded(text: &str) -> String {
    percent_encoding::percent_decode_str(text).decode_utf8_lossy().into_owned()
}
