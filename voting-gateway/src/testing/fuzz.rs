//! Fuzz targets for client input and backup files. Each takes any bytes, and panics only if an invariant fails. See also
//! [`voting_core::testing::fuzz`].

use std::fmt::Write as _;

use data_encoding::HEXLOWER;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest as _, Sha256};
use voting_client::link::{Link, Secret, is_key};
use voting_core::Canonical as _;
use voting_core::testing::fuzz::{Seed, Target, fixture};
use voting_gateway_accounts::auth::{device, providers};
use voting_gateway_base::secrets::typed_code;
use voting_gateway_ledger::files;
use voting_gateway_ledger::ledger::cursor;
pub use voting_gateway_lists::fuzz::roll_file;
use voting_gateway_mail::bounce::report::Report;
use voting_gateway_partner::{invitation, wire};
use voting_gateway_rolls::roll;

use crate::live;
use crate::middleware::strict_json;

/// The first targets of this crate. Their number is part of a released type, so later ones are in [`MORE_TARGETS`].
pub const TARGETS: [Target; 8] = [
    Target { name: "gateway_json", run: json, variants: 2_000 },
    Target { name: "gateway_live", run: live_frame, variants: 2_000 },
    Target { name: "gateway_backup", run: backup_file, variants: 1_000 },
    Target { name: "gateway_roll", run: roll_file, variants: 400 },
    Target { name: "gateway_bounce", run: bounce, variants: 300 },
    Target { name: "gateway_sign_in", run: sign_in, variants: 1_000 },
    Target { name: "gateway_upload", run: upload, variants: 1_000 },
    Target { name: "gateway_address", run: postal_address, variants: 300 },
];

/// The other targets of this crate.
pub const MORE_TARGETS: &[Target] = &[
    Target { name: "gateway_draft_file", run: draft_file, variants: 300 },
    Target { name: "gateway_partner", run: partner, variants: 300 },
];

/// Checks that strict JSON parses, and is still strict after a round trip.
pub fn json(data: &[u8]) {
    let value = serde_json::from_slice::<Value>(data);
    match strict_json::check(data) {
        Ok(()) => {
            let value = value.expect("strict JSON is JSON");
            let written = serde_json::to_vec(&value).expect("a value that was read");
            assert_eq!(strict_json::check(&written), Ok(()), "{value}");
            // Floats may lose their last digit. No request contains one.
            assert!(has_fraction(&value) || serde_json::from_slice::<Value>(&written).is_ok_and(|again| again == value));
        }
        Err(reason) => assert!(!reason.is_empty()),
    }
}

fn has_fraction(value: &Value) -> bool {
    match value {
        Value::Number(number) => number.is_f64(),
        Value::Array(items) => items.iter().any(has_fraction),
        Value::Object(fields) => fields.values().any(has_fraction),
        Value::Null | Value::Bool(_) | Value::String(_) => false,
    }
}

/// Checks the parsing of WebSocket frames, channel names and cursors.
pub fn live_frame(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    live::fuzz(text);
    if let Ok(position) = cursor::parse(text) {
        assert_eq!(cursor::parse(&cursor::format(position)).ok(), Some(position));
    }
}

/// Checks the reading of typed codes, voting links, user agents and providers' claims.
pub fn sign_in(data: &[u8]) {
    let text = String::from_utf8_lossy(data);
    assert!(typed_code(&text).bytes().all(|digit| digit == b'?' || voting_core::ids::CROCKFORD.contains(&digit)));
    if let Ok(Link { secret: Secret::Code(code), .. }) = format!("/vote/{}{text}", "03".repeat(16)).parse::<Link>() {
        assert!(!code.is_empty() && !is_key(&code), "a key must not be sent as a code");
    }
    let name = device::describe(&text);
    assert!(name.len() <= 100 && !name.contains(char::is_control) && !name.contains("://"), "{name}");
    providers::fuzz::fuzz(&text);
}

/// Checks the reading of EXIF, the chunks of a PNG, PDFs and statements.
pub fn upload(data: &[u8]) {
    files::fuzz(data);
}

/// Checks that laying out an address for an envelope loses no digit, and leaves no empty line.
pub fn postal_address(data: &[u8]) {
    let postal = String::from_utf8_lossy(data);
    let digits = |text: &str| {
        let mut digits: Vec<char> = text.chars().filter(char::is_ascii_digit).collect();
        digits.sort_unstable();
        digits
    };
    for home in ["", "DE", "GB", "US"] {
        let envelope = roll::envelope::for_envelope(&postal, home);
        assert_eq!(digits(&envelope), digits(&postal), "{envelope}");
        assert!(!envelope.lines().any(str::is_empty), "{envelope}");
    }
}

/// Checks that every mistake in a draft file has its place, and that what is written is read again.
pub fn draft_file(data: &[u8]) {
    voting_client::draft_file::fuzz(data);
}

/// Checks the reading of an invitation to be a partner, of a request's signature, and of what two paired servers send each other.
pub fn partner(data: &[u8]) {
    let text = String::from_utf8_lossy(data);
    if let Some(link) = invitation::Link::parse(&text) {
        assert_eq!(invitation::Link::parse(&link.to_string()), Some(link));
    }
    assert_eq!(wire::signer_of_request(&text, voting_core::Digest::ZERO, wire::WATCH, data), None, "nothing signs itself");
    is_read_back::<wire::Join>(data);
    is_read_back::<wire::Watch>(data);
    is_read_back::<wire::Work>(data);
    is_read_back::<wire::Follow>(data);
    is_read_back::<wire::Followed>(data);
}

fn is_read_back<T: Serialize + DeserializeOwned>(data: &[u8]) {
    let Ok(message) = serde_json::from_slice::<T>(data) else { return };
    let written = serde_json::to_string(&message).expect("a message that was read");
    let again: T = serde_json::from_str(&written).expect("a message that was written");
    assert_eq!(serde_json::to_string(&again).ok(), Some(written));
}

/// Checks that only a failure names mails, and that its reason is one short line.
pub fn bounce(data: &[u8]) {
    let Report { failures, ids } = Report::read(data);
    assert!(ids.is_empty() || !failures.is_empty());
    assert!(failures.iter().all(|failure| failure.reason.chars().count() <= 600 && !failure.reason.contains(char::is_control)));
}

/// Checks that the checksum of an accepted backup covers all its bytes, and the readers of the continuous copy.
pub fn backup_file(data: &[u8]) {
    voting_gateway_backup::copy::fuzz(data);
    voting_gateway_backup::moving::fuzz(data);
    match voting_gateway_backup::verify_bytes(data) {
        Ok(summary) => {
            assert_eq!(summary.bytes, data.len() as u64, "a backup is read to its end");
            let text = std::str::from_utf8(data).expect("a backup is text");
            let before = text.trim_end_matches('\n').rfind('\n').map_or(0, |at| at + 1);
            let sum = HEXLOWER.encode(&Sha256::digest(&data[..before]));
            assert_eq!(sum, summary.sha256);
            assert!(text[before..].contains(&sum) && text.ends_with("\"}\n"));
        }
        Err(error) => assert!(error.to_string().starts_with("input: "), "{error}"),
    }
}

fn partner_messages() -> Vec<String> {
    let messages = [
        "https://vote.example.org/club/app/partner#ID.HEX",
        "KEY HEX HEXHEX",
        r#"{"token":"ID","genesis":"HEX","name":"Riverside","url":"https://r.example","contact":null}"#,
        r#"{"has_copy":true,"scrutineer":"Sue","keys":{"ID":{"key":"KEY"}},"keys_wanted":{"ID":5},"seen":"HEX"}"#,
        concat!(
            r#"{"election":"ID","head":{"height":7,"hash":"HEX"},"entries":["QWRh"],"statements":{"ID":"note"},"#,
            r#""standing":{"alarms":[{"kind":"restored","losses":{"ballots":1}}]},"is_done":false,"may_hold":true}"#
        ),
        concat!(
            r#"{"blocks":{"is_from_start":true,"opening":"","frames":"QWRh"},"#,
            r#""roll":{"voters":{"HEX":1},"contacts":[{"pseudonym":"HEX","member":"HEX","name":"Ann"}]}}"#
        ),
    ];
    // The key is the curve's base point.
    let (id, key, hex) = ("03".repeat(16), format!("58{}", "66".repeat(31)), "07".repeat(32));
    messages.map(|message| message.replace("ID", &id).replace("KEY", &key).replace("HEX", &hex)).into()
}

fn backups() -> Vec<Seed> {
    let genesis = fixture().chain.genesis.digest();
    let digit = |hash: &str| hash.chars().next().unwrap_or('0');
    let mut records: Vec<(String, String)> = Vec::new();
    for label in ["ada", "bob"] {
        let hash = voting_gateway_base::secrets::sha256_hex(label);
        records.push((
            voting_gateway_accounts::accounts::tag(digit(&hash)),
            format!("{}{hash}", voting_gateway_accounts::accounts::PATH_PREFIX),
        ));
        let id = voting_core::ElectionId([1; 16]);
        records.push((roll::tag(id, digit(&hash)), format!("{}{hash}", roll::PATH_PREFIX)));
    }
    records.sort();
    let mut seeds = Vec::new();
    for count in [0, 1, records.len()] {
        let mut text = format!(
            "{{\"format\":\"voting-backup\",\"version\":1,\"network\":\"n\",\"genesis\":\"{genesis}\",\"created_at\":\"2026-05-01T08:00:00Z\",\"height\":7}}\n"
        );
        for (tag, path) in &records[..count] {
            let _ = writeln!(text, "{{\"tag\":\"{tag}\",\"path\":\"{path}\",\"version\":3,\"value\":\"QWRh\"}}");
        }
        let sum = HEXLOWER.encode(&Sha256::digest(text.as_bytes()));
        let _ = writeln!(text, "{{\"records\":{count},\"sha256\":\"{sum}\"}}");
        seeds.push(Seed::new("gateway_backup", format!("{count}-records"), text));
    }
    seeds
        .extend(voting_gateway_backup::samples::of(&fixture().chain).map(|(name, bytes)| Seed::new("gateway_backup", name, bytes)));
    seeds
}

/// The seeds of this crate's targets.
#[must_use]
pub fn seeds() -> Vec<Seed> {
    let election = voting_core::ElectionId([1; 16]);
    let hash = fixture().ballots[0].hash();
    let json = [
        r#"{"a":[1,2.5,-0,"x",null,true],"b":{}}"#.to_owned(),
        r#"{"a":1,"\u0061":2}"#.to_owned(),
        r#"["\ud83d\ude00",18446744073709551615,9007199254740993,1e300,-9223372036854775808]"#.to_owned(),
        format!("{}{}", "[".repeat(32), "]".repeat(32)),
        r#"{"email":"ada@example.org","password":"correct horse battery staple"}"#.to_owned(),
        r#"{"ballot":"AAAA","deep":{"a":{"b":{"c":[[[{}]]]}}}}"#.to_owned(),
    ];
    let live = [
        r#"{"v":1,"t":"hello","token":"x","resume":{"me":"3.1"},"later":true}"#.to_owned(),
        r#"{"v":1,"t":"subscribe","id":"7","ch":"elections","after":"12.0"}"#.to_owned(),
        format!(r#"{{"v":1,"t":"subscribe","id":"8","ch":"election:{election}:turnout"}}"#),
        format!(r#"{{"v":1,"t":"unsubscribe","ch":"ballot:{hash}"}}"#),
        r#"{"v":1,"t":"auth","token":"t"}"#.to_owned(),
        r#"{"v":1,"t":"ping"}"#.to_owned(),
        "18446744073709551615.4294967295".to_owned(),
    ];
    let rolls = [
        "email,name,weight\nada@example.org,Ada,1\nbob@example.org,\"Bob, jr.\",3\n",
        "\u{feff}email\r\nada@example.org\r\n\r\nBOB@example.org\r\n",
        "weight,email\n0,ada@example.org\n18446744073709551615,ada@example.org\nx,b@c\n",
        "email,email\n",
        "Members 2026;;\nMitglieds-Nr.;Vorname;Nachname;E-Mail;Stimmen;Stra\u{df}e;PLZ;Ort\n017;Ann;Lee;Ann Lee <ann@example.org>;12,5;Weg 1;01067;Dresden\n",
        "ann@example.org\tAnn Lee\nben@example.org\tBen\n",
        "Mem. No.;Name;Shares;Left\nSection A\n1.0;Ann Lee;5;\n01;Lee, Ann;;31.12.2019\n#N/A;Ben;2\nTotal;;7\n",
    ];
    let claims = r#"{"sub":"7","iat":1800000000,"exp":1800000060,"email":"Ada@example.org","email_verified":true}"#;
    let sign_in = vec![
        claims.to_owned(),
        format!("e30.{}.", data_encoding::BASE64URL_NOPAD.encode(claims.as_bytes())),
        r#"{"sub":7,"nbf":1e300,"staff":{"number":["017"]},"groups":"office","given_name":"Ada\n"}"#.to_owned(),
        "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0".to_owned(),
        "ab12-cdoI \u{ff11}".to_owned(),
    ];
    let bounces = [
        "From: MAILER-DAEMON@example.org\nSubject: failure notice\n\n<ann@example.org>:\nNo mailbox. (#5.1.1)\n\n\
         --- Original message\nMessage-ID: <1.2@example.org>\n",
        "Content-Type: multipart/report; boundary=b\n\n--b\nContent-Type: message/global-delivery-status\n\n\
         Final-Recipient: utf-8; j\\x{F6}rg@example.org\nAction: failed\nDiagnostic-Code: smtp; 550-5.7.26 SPF\n 550 failed\n\n\
         --b\nContent-Type: message/rfc822\n\nX-Voting-Id: <1.2@example.org>\n\n--b--\n",
        "From: postmaster@example.org\nIn-Reply-To: <1.2@example.org>\nContent-Type: text/html\n\n<p>Not delivered: mailbox full</p>\n",
    ];
    let uploads = [
        "MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0",
        "?PNG\r\n\x1a\n\0\0\0\x01zTXtx....\0\0\0\x02IDATxy....\0\0\0\0IEND....",
        "%PDF-1.4\n%%EOF\n",
        "\u{feff}Vote for\tme.\r\n\u{202e}Zoe\u{308}\r",
    ];
    let addresses = [
        "High Street 4\nTH9 1AB Thornbury",
        "Weg 1\r\nDresden, 01067\r\nDeutschland",
        "Main St 120\n19341-2207 Exton PA\nUSA",
        "rue Victor Hugo 3b\n\nH2X 1Y4 Montr\u{e9}al\nCA",
    ];
    let drafts = [
        "title = \"Board\"\nend_date = 2040-05-01T18:00:00Z\nproxies = 2\n\
         language = \"en\"\nsealing.trustees = [\"Ann\"]\n[[contests]]\nreopen = \"Bob\"\n\
         options = [{ name = \"Ada\", translations.fr.name = \"Adèle\" }, \"Bob\"]\n",
        "title = 'Shed'\r\n[[contests]]\r\nmotion = true\r\nmajority = \"75%\"\r\n\
         audience.groups = [\"Section=Youth\"]\r\ntext = \"\"\"\r\nOne\r\nTwo\r\n\"\"\"\r\n",
        "{\"title\": \"Board\", \"timing\": null, \"contests\": [{\"title\": \"A\", \
         \"method\": \"score\", \"max\": 1, \"options\": [{\"name\": \"\\u00e9\"}, 7]}]}",
    ];
    let numbered = |target: &'static str, texts: Vec<String>| {
        texts.into_iter().enumerate().map(move |(at, text)| Seed::new(target, format!("{at:02}"), text)).collect::<Vec<_>>()
    };
    let rolls = rolls.map(str::to_owned).into();
    [
        numbered("gateway_json", json.into()),
        numbered("gateway_live", live.into()),
        numbered("gateway_roll", rolls),
        numbered("gateway_bounce", bounces.map(str::to_owned).into()),
        numbered("gateway_sign_in", sign_in),
        numbered("gateway_upload", uploads.map(str::to_owned).into()),
        numbered("gateway_address", addresses.map(str::to_owned).into()),
        numbered("gateway_draft_file", drafts.map(str::to_owned).into()),
        numbered("gateway_partner", partner_messages()),
        backups(),
    ]
    .concat()
}
