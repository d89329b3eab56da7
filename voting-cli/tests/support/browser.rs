//! Stands in for a person's browser: it receives the page that the program opens, and sends the web application's requests.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use serde_json::{Value, json};
use voting_cluster::testing::http::request;

use super::passkey::Passkey;
use super::server::{PASSWORD, SECRETARY};
use super::session::Session;
use super::{Ended, PATIENCE, Person};

/// The file to which the script in `BROWSER` writes its argument.
pub(crate) const OPENED: &str = "browser.page";

/// Gives a person a `BROWSER`.
pub(crate) fn install(person: Person) -> Person {
    let script = person.path("browser");
    std::fs::write(&script, r#"echo "$1" > "$0.page""#).unwrap();
    person.with_env("BROWSER", &format!("/bin/sh {}", script.display()))
}

/// A browser in which somebody has just signed in.
pub(crate) struct Browser {
    session: Session,
}

/// An authenticator app and its recovery codes.
pub(crate) struct Factors {
    /// The app's next code. The gateway accepts it early, and once.
    pub(crate) code: String,
    pub(crate) recovery: Vec<String>,
}

impl Browser {
    /// Signs the secretary in.
    pub(crate) fn at(url: &str) -> Self {
        Self { session: Session::of(url, SECRETARY, PASSWORD) }
    }

    /// Signs in at the provider of `voting dev`.
    pub(crate) fn through_provider(url: &str, subject: &str) -> Self {
        let start = request(url, "POST /auth/providers/demo/start", &[], "{}").unwrap().json();
        let mut curl = std::process::Command::new("curl");
        curl.args(["--silent", "--noproxy", "*", "--write-out", "%{redirect_url}", "--data", &format!("person={subject}")]);
        let output = curl.arg(start["url"].as_str().unwrap()).output().expect("install curl with: apt-get install -y curl");
        let back = String::from_utf8(output.stdout).unwrap();
        let finish = json!({"ticket": start["ticket"], "query": back.split_once('?').unwrap().1}).to_string();
        let step = request(url, "POST /auth/providers/finish", &[], &finish).unwrap().json();
        Self { session: Session::with_token(url, step["session"]["access_token"].as_str().unwrap()) }
    }

    #[track_caller]
    pub(crate) fn send(&self, line: &str, body: Option<Value>) -> Value {
        let body = body.map(|body| body.to_string()).unwrap_or_default();
        self.session.fetch(line, &body)
    }

    fn public_url(&self) -> String {
        self.session.url.replace("127.0.0.1", "localhost")
    }

    pub(crate) fn add_passkey(&self, name: &str) {
        let response = Passkey::new(1, self.public_url().leak()).create(&self.send("POST /account/passkey-options", None));
        self.send("POST /account/passkeys", Some(json!({"name": name, "response": response})));
    }

    pub(crate) fn add_authenticator(&self) -> Factors {
        let setup = self.send("POST /account/authenticator-setup", None);
        let secret = data_encoding::BASE32_NOPAD.decode(setup["secret"].as_str().unwrap().as_bytes()).unwrap();
        let app = totp_rs::Builder::new().with_secret(secret.as_slice()).build().unwrap();
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
        let first = json!({"ticket": setup["ticket"], "code": app.generate(now).to_string()});
        let recovery = self.send("PUT /account/authenticator", Some(first))["recovery_codes"].take();
        Factors { code: app.generate(now + 30).to_string(), recovery: serde_json::from_value(recovery).unwrap() }
    }

    pub(crate) fn decide(&self, code: &str, approve: bool) {
        self.send(&format!("POST /account/approvals/{code}"), Some(json!({"approve": approve})));
    }

    /// Runs a command, and approves the page that it opens.
    pub(crate) fn approve(&self, person: &Person, command: impl FnOnce() -> Ended + Send) -> Ended {
        std::thread::scope(|scope| {
            let (running, since) = (scope.spawn(command), Instant::now());
            let opened = || std::fs::read_to_string(person.path(OPENED)).ok().filter(|page| page.ends_with('\n'));
            while opened().is_none() && !running.is_finished() && since.elapsed() < PATIENCE {
                std::thread::sleep(Duration::from_millis(20)); // poll interval
            }
            let Some(page) = opened() else { panic!("no page was opened: {:#?}", running.join()) };
            std::fs::remove_file(person.path(OPENED)).unwrap();
            let (page, code) = page.trim().split_once('#').unwrap();
            self.decide(code, true);
            assert_eq!(page, format!("{}/app/device", self.public_url()));
            running.join().unwrap().says(page).says(code)
        })
    }
}
