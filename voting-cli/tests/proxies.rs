//! Runs a server behind real proxies with the settings from `packaging/proxy`, with TLS and a path prefix.

use std::fs::{self, File};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use voting_cluster::local::free_ports;

use crate::support::running::Running;
use crate::support::{PATIENCE, Person, Stub, nobody};

/// A proxy process, killed on drop.
struct Proxy {
    child: Child,
    port: u16,
}

impl Drop for Proxy {
    fn drop(&mut self) {
        let _ = self.child.kill(); // it may have ended already
        let _ = self.child.wait();
    }
}

/// Sends a request from the source address `from`, and returns the response.
fn ask(port: u16, from: &str, path: &str, more: &[&str]) -> String {
    let url = format!("https://localhost:{port}/voting{path}");
    let fixed = ["-q", "-sS", "-i", "-k", "--http1.1", "--noproxy", "*", "--ipv4", "--interface", from, "--max-time", "30", &url];
    let output = Command::new("curl").args(fixed).args(more).output().unwrap();
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Opens a WebSocket as the web application does, sends a hello, and returns the response.
fn greet(port: u16) -> String {
    let mut tls = Command::new("openssl");
    tls.args(["s_client", "-quiet", "-servername", "localhost", "-connect", &format!("127.0.0.1:{port}")]);
    let mut tunnel = Proxy { child: tls.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap(), port };
    let (mut to, mut from) = (tunnel.child.stdin.take().unwrap(), BufReader::new(tunnel.child.stdout.take().unwrap()));
    write!(
        to,
        "GET /voting/ws HTTP/1.1\r\nHost: localhost:{port}\r\nOrigin: https://localhost:{port}\r\nConnection: Upgrade\r\n\
         Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n\r\n"
    )
    .unwrap();
    let head: String = from.by_ref().lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
    if status(&head) != "101" {
        return head;
    }
    // One frame of text, masked with zeros.
    let hello = br#"{"v":1,"t":"hello"}"#;
    to.write_all(&[&[0x81, 0x80 | hello.len() as u8, 0, 0, 0, 0][..], hello].concat()).unwrap();
    let mut frame = Vec::new();
    from.read_until(b'}', &mut frame).unwrap();
    String::from_utf8_lossy(&frame).into_owned()
}

fn status(answer: &str) -> &str {
    answer.split(' ').nth(1).unwrap_or(answer)
}

impl Proxy {
    fn start(dir: &Path, name: &str, settings: &str) -> Self {
        let port = free_ports(1);
        let config = dir.join(name);
        let (settings, words) = match name {
            "nginx.conf" => {
                let paths = format!(
                    "error_log stderr; access_log {0}.conf.access; client_body_temp_path {0}; proxy_temp_path {0}; fastcgi_temp_path {0}; uwsgi_temp_path {0}; scgi_temp_path {0};",
                    dir.join("nginx").display()
                );
                let settings = settings.replace("listen 443 ssl", &format!("listen 127.0.0.1:{port} ssl"));
                let settings = settings.replace("location / {", "location /voting/ {");
                (
                    format!(
                        "daemon off; master_process off; pid {}/nginx.pid; events {{}} http {{ {paths}\n{settings} }}",
                        dir.display()
                    ),
                    vec!["nginx", "-c"],
                )
            }
            "Caddyfile" => {
                let tls = format!("tls {0}/vote.example.org.pem {0}/vote.example.org.key", dir.display());
                let settings =
                    settings.replace("vote.example.org {", &format!("https://localhost:{port} {{\nbind 127.0.0.1\n{tls}"));
                let settings = settings.replace("\thandle {", "\thandle /voting/* {");
                let global = format!(
                    "{{\nadmin off\nauto_https disable_redirects\nstorage file_system {}\n}}\n",
                    dir.join("caddy").display()
                );
                (global + &settings, vec!["caddy", "run", "--adapter", "caddyfile", "--config"])
            }
            _ => (settings.replace("bind :443", &format!("bind 127.0.0.1:{port}")), vec!["haproxy", "-db", "-f"]),
        };
        let settings = settings
            .replace("/etc/ssl/", &format!("{}/", dir.display()))
            .replace("/etc/haproxy/", &format!("{}/both.", dir.display()));
        fs::write(&config, settings).unwrap();
        let said = File::create(dir.join(format!("{name}.log"))).unwrap();
        let mut command = Command::new(words[0]);
        command.args(&words[1..]).arg(&config).env("HOME", dir).stdin(Stdio::null()).stdout(said.try_clone().unwrap()).stderr(said);
        let mut proxy = Self { child: command.spawn().unwrap_or_else(|error| panic!("{}: {error}", words[0])), port };
        let since = Instant::now();
        while status(&ask(port, "127.0.0.1", "/version", &[])) != "200" {
            let has_ended = proxy.child.try_wait().unwrap().is_some();
            let said = || fs::read_to_string(dir.join(format!("{name}.log"))).unwrap();
            assert!(!has_ended && since.elapsed() < PATIENCE, "{name}: {}", said());
            std::thread::sleep(Duration::from_millis(20)); // poll interval
        }
        proxy
    }
}

#[test]
fn behind_nginx_caddy_and_haproxy_people_are_told_apart_and_live_connections_open() {
    let person = Person::at(&nobody());
    let dir = person.path("server");
    let listen = format!("127.0.0.1:{}", free_ports(1));
    let init = ["serve", "--init", dir.to_str().unwrap(), "--listen", &listen, "--public-url", "https://localhost/voting"];
    person.run(&init).exits(0);
    let config = dir.join("voting.toml");
    // The test's clients also use loopback addresses, so trust only one of these as a proxy.
    let serve = ["serve", "--config", config.to_str().unwrap(), "--set", "trusted_proxies=127.0.0.1", "--output", "json"];
    let mut server = Running::start(&person, &serve);
    server.started();

    let own = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let certificate = own.cert.pem();
    let key = own.signing_key.serialize_pem();
    fs::write(dir.join("vote.example.org.pem"), &certificate).unwrap();
    fs::write(dir.join("vote.example.org.key"), &key).unwrap();
    fs::write(dir.join("both.vote.example.org.pem"), certificate + &key).unwrap();
    let large = dir.join("large.csv");
    fs::write(&large, "a@example.org\n".repeat(200_000)).unwrap();

    let proxies = [
        ("nginx.conf", include_str!("../../packaging/proxy/nginx.conf"), ["127.0.1.2", "127.0.1.3"]),
        ("Caddyfile", include_str!("../../packaging/proxy/Caddyfile"), ["127.0.2.2", "127.0.2.3"]),
        ("haproxy.cfg", include_str!("../../packaging/proxy/haproxy.cfg"), ["127.0.3.2", "127.0.3.3"]),
    ];
    for (name, settings, [somebody, another]) in proxies {
        // The gateway for practices is down, which shows the requests that go there.
        let (before, after) = settings.split_once("list only one here").unwrap();
        let settings = before.to_owned() + &after.replacen("127.0.0.1:8000", &format!("127.0.0.1:{}", free_ports(1)), 1);
        let proxy = Proxy::start(&dir, name, &settings.replace("127.0.0.1:8000", &listen));
        for path in ["/practice/1/ws", "/elections/1/practice"] {
            assert!(matches!(status(&ask(proxy.port, somebody, path, &[])), "502" | "503"), "{name}: {path}");
        }
        assert!(ask(proxy.port, somebody, "/app/elections", &[]).contains("<div id=\"root\""), "{name}: the application");
        let mangled = format!("/vote/{}%23ABCDE-FGHJK", "0".repeat(32));
        assert!(ask(proxy.port, somebody, &mangled, &[]).contains("<div id=\"root\""), "{name}: a link with %23");
        let welcome = greet(proxy.port);
        assert!(welcome.contains(r#""t":"welcome""#), "{name}: a live connection: {welcome}");
        let list = format!("@{}", large.display());
        let upload = ["-H", "Content-Type: text/csv", "-H", "Expect:", "--data-binary", &list];
        assert_eq!(
            status(&ask(proxy.port, somebody, &format!("/elections/{}/voters", "0".repeat(32)), &upload)),
            "401",
            "{name}: a long list"
        );

        let fail = |from: &str, number: u32| {
            let body = format!(r#"{{"email":"{number}@example.org","password":"wrong"}}"#);
            // A forged `X-Forwarded-For` header does not hide the client's address.
            let answer = ask(proxy.port, from, "/auth/login", &["-H", "X-Forwarded-For: 203.0.113.9", "--json", &body]);
            status(&answer).to_owned()
        };
        // The limit is twenty attempts. One is refilled every three seconds, so a busy machine gets a few more.
        let attempts = (0..200).take_while(|number| fail(somebody, *number) == "401").count();
        assert!((20..200).contains(&attempts), "{name}: {attempts} attempts");
        assert_eq!(fail(another, 200), "401", "{name}: each has their own attempts");
    }
    let ended = server.stop();
    let logs = ["nginx.conf.access", "nginx.conf.log", "Caddyfile.log", "haproxy.cfg.log"]
        .map(|name| fs::read_to_string(dir.join(name)).unwrap());
    assert!(logs[0].contains("/app/elections"), "nginx logs other requests");
    for log in logs.iter().chain([&ended.stdout, &ended.stderr]) {
        assert!(!log.contains("ABCDE"), "an access code is in a log: {log}");
    }
}

/// Starts a proxy and returns its address. It answers requests for new elections and ballots from `answers`, using each once, and
/// forwards all other requests.
fn interfering(stub: &Stub, answers: mpsc::Receiver<String>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let (url, behind) = (format!("http://{}", listener.local_addr().unwrap()), stub.url.replace("http://", ""));
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let (mut caller, mut request) = (BufReader::new(stream.unwrap()), String::new());
            while caller.read_line(&mut request).unwrap() > 2 {}
            let length = request.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
            caller.by_ref().take(length.unwrap_or(0)).read_to_string(&mut request).unwrap();
            if request.starts_with("POST /elections ") || request.starts_with("PUT /votes/") {
                caller.get_mut().write_all(answers.try_recv().unwrap_or_default().as_bytes()).unwrap();
            } else {
                let mut server = TcpStream::connect(&behind).unwrap();
                server.write_all(request.as_bytes()).unwrap();
                std::io::copy(&mut server, caller.get_mut()).unwrap();
            }
        }
    });
    url
}

#[test]
fn what_may_have_been_done_is_said_so_and_not_done_twice() {
    let (stub, (next, answers)) = (Stub::start(), mpsc::channel());
    let person = Person::of_demo(&interfering(&stub, answers), "alice");
    let create = &["elections", "create", "--title", "Once", "--open", "--candidate", "Ada", "--candidate", "Bob"][..];
    let vote = &["vote", "Test election 1", "--choice", "Ada", "--wait", "1"][..];
    for (command, head, body, exit, words) in [
        (create, "502 Bad Gateway", "<html>", 6, "not known whether"),
        (create, "504 Gateway Timeout", "<html>", 6, "not known whether"),
        (create, "503 Busy\r\nRetry-After: 0", r#"{"code":"no_quorum"}"#, 3, "may still take effect"),
        (create, "308 Moved\r\nLocation: /voting/elections", "", 1, "redirects to /voting/elections"),
        (vote, "503 Busy\r\nRetry-After: 60", r#"{"code":"queue_unavailable"}"#, 6, "not known yet"),
    ] {
        next.send(format!("HTTP/1.1 {head}\r\nConnection: close\r\n\r\n{body}")).unwrap();
        let said = person.run(command).exits(exit).stderr;
        assert!(said.contains(words), "{head}: {said}");
    }
}
