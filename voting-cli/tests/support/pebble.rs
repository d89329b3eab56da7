//! Pebble, a certificate authority for tests, with a name server of its own. Both listen and call only on loopback.

use std::fs::File;
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

use serde_json::json;
use tempfile::TempDir;
use voting_cluster::local::free_ports;

use super::eventually;

/// An authority, and the ports of the server that it certifies. That server's name is `localhost`.
pub(crate) struct Pebble {
    folder: TempDir,
    first_port: u16,
    processes: Vec<Child>,
}

/// Who listens on each port, in their order.
#[derive(Clone, Copy)]
pub(crate) enum Port {
    Directory,
    Management,
    Names,
    NamesManagement,
    /// The server's `listen`.
    Plain,
    Secure,
    /// Stands for port 80.
    Redirect,
    Unused,
}

impl Pebble {
    /// Returns an authority that cannot be reached yet.
    pub(crate) fn down() -> Self {
        let pebble = Self { folder: tempfile::tempdir().unwrap(), first_port: free_ports(8), processes: Vec::new() };
        let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        std::fs::write(pebble.path("own.pem"), own.cert.pem()).unwrap();
        std::fs::write(pebble.path("own.key"), own.signing_key.serialize_pem()).unwrap();
        pebble
    }

    pub(crate) fn up() -> Self {
        let mut pebble = Self::down();
        pebble.start();
        pebble
    }

    pub(crate) fn start(&mut self) {
        let config = json!({"pebble": {
            "listenAddress": self.address(Port::Directory),
            "managementListenAddress": self.address(Port::Management),
            "certificate": self.path("own.pem"),
            "privateKey": self.path("own.key"),
            "httpPort": self.port(Port::Redirect),
            "tlsPort": self.port(Port::Unused),
        }});
        std::fs::write(self.path("pebble.json"), config.to_string()).unwrap();
        let (names, management) = (self.address(Port::Names), self.address(Port::NamesManagement));
        let only_names = ["-http01=", "-https01=", "-tlsalpn01=", "-defaultIPv6=", "-defaultIPv4=127.0.0.1"];
        self.spawn(
            "pebble-challtestsrv",
            &[&only_names[..], &["-dns01", names.as_str(), "-management", management.as_str()]].concat(),
        );
        let config = self.path("pebble.json");
        self.spawn("pebble", &["-config", &config, "-dnsserver", &names]);
        for port in [Port::Names, Port::Management, Port::Directory] {
            eventually("pebble listens", || TcpStream::connect(self.address(port)).is_ok());
        }
        let root = format!("https://{}/roots/0", self.address(Port::Management));
        assert_eq!(curl(&["--fail", "--cacert", &self.path("own.pem"), "--output", &self.root(), &root]).as_deref(), Some(""));
    }

    pub(crate) fn stop(&mut self) {
        for mut process in self.processes.drain(..) {
            let _ = process.kill(); // it may have ended already
            let _ = process.wait();
        }
    }

    fn spawn(&mut self, program: &str, arguments: &[&str]) {
        let log = File::create(self.path(&format!("{program}.log"))).unwrap();
        let mut command = Command::new(program);
        command.args(arguments).envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_WFE_NONCEREJECT", "0")]);
        let child = command.stdin(Stdio::null()).stdout(log).stderr(Stdio::null()).spawn();
        self.processes.push(child.expect("Debian's package `pebble` is installed"));
    }

    pub(crate) fn port(&self, port: Port) -> u16 {
        self.first_port + port as u16
    }

    pub(crate) fn address(&self, port: Port) -> String {
        format!("127.0.0.1:{}", self.port(port))
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).display().to_string()
    }

    /// The file with the root of the certificates that it issues.
    pub(crate) fn root(&self) -> String {
        self.path("root.pem")
    }

    pub(crate) fn public_url(&self) -> String {
        format!("https://localhost:{}", self.port(Port::Secure))
    }

    /// The options of `voting serve --init` for a server that this authority certifies.
    pub(crate) fn options(&self) -> String {
        let (directory, listen) = (self.address(Port::Directory), self.address(Port::Plain));
        format!("--domain localhost --acme-directory https://{directory}/dir --listen {listen}")
    }

    /// The variables that move that server from ports 80 and 443 to loopback, and make clients trust it.
    pub(crate) fn environment(&self) -> Vec<(&'static str, String)> {
        vec![
            ("VOTING__PUBLIC_URL", self.public_url()),
            ("VOTING__HTTPS__LISTEN", self.address(Port::Secure)),
            ("VOTING__HTTPS__REDIRECT", self.address(Port::Redirect)),
            ("VOTING__HTTPS__DIRECTORY_CA_FILE", self.path("own.pem")),
            ("SSL_CERT_FILE", self.root()),
        ]
    }

    /// Returns how many accounts and how many orders it has taken.
    pub(crate) fn accounts_and_orders(&self) -> (usize, usize) {
        let log = std::fs::read_to_string(self.path("pebble.log")).unwrap();
        (log.matches("accounts in memory").count(), log.matches("Added order").count())
    }
}

impl Drop for Pebble {
    fn drop(&mut self) {
        self.stop();
    }
}

/// Returns what curl prints, if it succeeds.
pub(crate) fn curl(arguments: &[&str]) -> Option<String> {
    let output = Command::new("curl").args(["--silent", "--ipv4", "--noproxy", "*"]).args(arguments).output().unwrap();
    output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
}
