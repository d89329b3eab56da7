//! Debian's Dovecot on loopback, with one mailbox in a temporary folder.

use std::collections::BTreeSet;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use voting_gateway::mail::{ImapSettings, Security};
use voting_gateway::testing::smtp::MailServer;

use super::mailing::until;

pub(crate) struct Dovecot {
    process: Child,
    folder: tempfile::TempDir,
    pub(crate) port: u16,
    tls_port: u16,
}

fn id(arguments: &[&str]) -> String {
    String::from_utf8(Command::new("id").args(arguments).output().unwrap().stdout).unwrap().trim().to_owned()
}

impl Dovecot {
    /// Starts it with the certificate of `smtp`, for anybody who knows `secret`, as a password or as an access token.
    pub(crate) async fn start(smtp: &MailServer, secret: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        for part in ["", "mail", "mail/new", "mail/cur", "mail/tmp"] {
            fs::create_dir_all(folder.path().join(part)).unwrap();
            fs::set_permissions(folder.path().join(part), Permissions::from_mode(0o777)).unwrap();
        }
        // Dovecot refuses to read mail as root.
        let user = if id(&["-u"]) == "0" { "nobody".to_owned() } else { id(&["-un"]) };
        let group = id(&["-gn", &user]);
        let listeners = [(); 2].map(|()| std::net::TcpListener::bind("127.0.0.1:0").unwrap());
        let [port, tls_port] = listeners.map(|listener| listener.local_addr().unwrap().port());
        let (here, keys) = (folder.path().display(), smtp.folder().display());
        let config = format!(
            "base_dir = {here}/run\nstate_dir = {here}/state\nlog_path = {here}/log\nprotocols = imap\nlisten = 127.0.0.1\n\
             default_internal_user = {user}\ndefault_internal_group = {group}\ndefault_login_user = {user}\nfirst_valid_uid = 1\n\
             ssl_cert = <{keys}/ca.pem\nssl_key = <{keys}/key.pem\nauth_mechanisms = plain xoauth2\nauth_failure_delay = 0\n\
             mail_location = maildir:{here}/mail:INDEX=MEMORY\n\
             passdb {{\ndriver = passwd-file\nargs = username_format=anybody {here}/users\n}}\n\
             userdb {{\ndriver = static\nargs = uid={user} gid={group} home={here}\n}}\n\
             service anvil {{\nchroot =\n}}\nservice imap-login {{\nchroot =\n\
             inet_listener imap {{\nport = {port}\n}}\ninet_listener imaps {{\nport = {tls_port}\n}}\n}}\n"
        );
        fs::write(folder.path().join("users"), format!("anybody:{{PLAIN}}{secret}\n")).unwrap();
        fs::set_permissions(folder.path().join("users"), Permissions::from_mode(0o644)).unwrap();
        fs::write(folder.path().join("dovecot.conf"), config).unwrap();
        let program = if Path::new("/usr/sbin/dovecot").exists() { "/usr/sbin/dovecot" } else { "dovecot" };
        let started = Command::new(program).args(["-F", "-c"]).arg(folder.path().join("dovecot.conf")).stdin(Stdio::null()).spawn();
        let dovecot = Self { process: started.expect("dovecot: apt-get install dovecot-imapd"), folder, port, tls_port };
        until("Dovecot starts", async || tokio::net::TcpStream::connect(("127.0.0.1", port)).await.ok()).await;
        dovecot
    }

    pub(crate) fn settings(&self, security: Security) -> ImapSettings {
        let mut settings = ImapSettings::default();
        (settings.security, settings.port) = (security, Some(if security == Security::Tls { self.tls_port } else { self.port }));
        settings
    }

    fn mail(&self, part: &str) -> PathBuf {
        self.folder.path().join("mail").join(part)
    }

    pub(crate) fn deliver(&self, name: &str, message: &str) {
        let draft = self.mail("tmp").join(name);
        fs::write(&draft, message).unwrap();
        fs::set_permissions(&draft, Permissions::from_mode(0o666)).unwrap();
        fs::rename(draft, self.mail("new").join(name)).unwrap();
    }

    /// Returns the names of the messages that are still there and have no flag. A Maildir writes flags after `:2,`.
    pub(crate) fn untouched(&self) -> BTreeSet<String> {
        let files = ["new", "cur"].into_iter().flat_map(|part| fs::read_dir(self.mail(part)).unwrap());
        let names = files.map(|file| file.unwrap().file_name().into_string().unwrap().trim_end_matches(":2,").to_owned());
        names.filter(|name| !name.contains(':')).collect()
    }

    /// Empties the mailbox and numbers it afresh, as a move to another server does.
    pub(crate) fn renumber(&self) {
        for file in ["new", "cur"].into_iter().flat_map(|part| fs::read_dir(self.mail(part)).unwrap()) {
            fs::remove_file(file.unwrap().path()).unwrap();
        }
        let list = self.mail("tmp").join("list");
        fs::write(&list, "3 V4711 N1\n").unwrap();
        fs::set_permissions(&list, Permissions::from_mode(0o666)).unwrap();
        fs::rename(list, self.mail("dovecot-uidlist")).unwrap();
    }

    /// Returns the number of message bodies that clients have fetched in their finished sessions, and the number of sessions.
    pub(crate) fn fetched(&self) -> (usize, usize) {
        let log = fs::read_to_string(self.folder.path().join("log")).unwrap();
        let counts: Vec<usize> = log.split("body_count=").skip(1).filter_map(|rest| rest.split(' ').next()?.parse().ok()).collect();
        (counts.iter().sum(), counts.len())
    }
}

impl Drop for Dovecot {
    fn drop(&mut self) {
        // SIGTERM lets it end its own processes.
        let _ = Command::new("sh").args(["-c", &format!("kill {}", self.process.id())]).status();
        let _ = self.process.wait();
    }
}
