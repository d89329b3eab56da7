//! Generates systemd unit files.

use std::fmt;
use std::path::Path;

/// Lets a server open ports 80 and 443. Its unit takes the place of the Debian package's, so it has the same restrictions.
pub(super) const SERVER_RULES: &str = "\
AmbientCapabilities=CAP_NET_BIND_SERVICE
CapabilityBoundingSet=CAP_NET_BIND_SERVICE
UMask=0077
PrivateDevices=yes
ProtectClock=yes
ProtectControlGroups=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
LockPersonality=yes
MemoryDenyWriteExecute=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
";

/// An unprivileged systemd service that restarts after every crash.
///
/// Its writable folder must exist before it starts (systemd.exec, `ReadWritePaths=`), so privileged `ExecStartPre` steps create
/// it.
pub(super) struct Service {
    pub(super) description: String,
    /// The program and its arguments.
    pub(super) command: Vec<String>,
    pub(super) folder: String,
    /// The only folder that it may write to.
    pub(super) writes: String,
    /// Further lines of the section `[Service]`.
    pub(super) more: &'static str,
}

/// Quotes a word for a unit file (systemd.syntax, "Quoting"). `%%` is a literal `%`.
fn unit_word(word: &str) -> String {
    let escaped = word.replace('\\', r"\\").replace('"', "\\\"").replace('%', "%%");
    if word.contains([' ', '\t', '\'', '"', ';']) { format!("\"{escaped}\"") } else { escaped }
}

/// Quotes a command argument. Only arguments expand `$`.
fn unit_argument(word: &str) -> String {
    unit_word(word).replace('$', "$$")
}

/// Lets the service of `unit` write to one more folder. The service still starts while that folder is away.
pub(super) fn with_writable(unit: &str, folder: &str) -> String {
    unit.replacen("ReadWritePaths=", &format!("ReadWritePaths={}\nReadWritePaths=", unit_word(&format!("-{folder}"))), 1)
}

impl Service {
    /// Returns `yes` unless the service's data or program is in one of these folders, as it is after `cargo install`.
    fn can_hide(&self, hidden: &[&str]) -> &'static str {
        let mut needed = self.command.iter().chain([&self.folder, &self.writes]).map(Path::new);
        if needed.any(|path| hidden.iter().any(|folder| path.starts_with(folder))) { "no" } else { "yes" }
    }
}

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { description, command, folder, writes, more } = self;
        // A backslash at its end would join the next line to it.
        let description = description.replace('\\', "/");
        let program = command.iter().take(1).map(|word| unit_word(word));
        let command = program.chain(command.iter().skip(1).map(|word| unit_argument(word))).collect::<Vec<_>>().join(" ");
        let (made, writes, place) = (unit_argument(writes), unit_word(writes), folder.replace('%', "%%"));
        let protect_home = self.can_hide(&["/home", "/root", "/run/user"]);
        let private_tmp = self.can_hide(&["/tmp", "/var/tmp"]);
        // With a start limit, systemd 252 leaves a service down if it fails often.
        write!(
            f,
            "[Unit]\n\
             Description={description}\n\
             After=network-online.target\n\
             Wants=network-online.target\n\
             StartLimitIntervalSec=0\n\
             \n\
             [Service]\n\
             User=voting\n\
             WorkingDirectory={place}\n\
             ExecStartPre=+mkdir -p {made}\n\
             ExecStartPre=+chown voting: {made}\n\
             ExecStart={command}\n\
             Restart=always\n\
             RestartSec=1\n\
             TimeoutStopSec=30\n\
             LimitNOFILE=65536\n\
             NoNewPrivileges=yes\n\
             ProtectSystem=strict\n\
             ProtectHome={protect_home}\n\
             PrivateTmp={private_tmp}\n\
             ReadWritePaths={writes}\n\
             {more}\
             \n\
             [Install]\n\
             WantedBy=multi-user.target\n"
        )
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn unit(program: &str, folder: &str) -> String {
        let command = vec![program.to_owned(), format!("{folder}/voting.toml")];
        Service {
            description: r"Club\".to_owned(),
            command,
            folder: folder.to_owned(),
            writes: folder.to_owned(),
            more: SERVER_RULES,
        }
        .to_string()
    }

    #[test]
    fn a_service_finds_its_folder_and_its_program_and_is_never_given_up() {
        for (program, folder, lines) in [
            ("/usr/bin/voting", "/srv/voting", "StartLimitIntervalSec=0\n\n[Service]"),
            ("/usr/bin/voting", "/srv/$v", "ExecStartPre=+mkdir -p /srv/$$v\nExecStartPre=+chown voting: /srv/$$v\n"),
            ("/usr/bin/voting", "/homeland", "ProtectHome=yes\nPrivateTmp=yes"),
            ("/home/ada/.cargo/bin/voting", "/srv/voting", "ProtectHome=no\nPrivateTmp=yes"),
            ("/usr/bin/voting", "/root", "ProtectHome=no\nPrivateTmp=yes"),
            ("/usr/bin/voting", "/var/tmp/voting", "ProtectHome=yes\nPrivateTmp=no"),
        ] {
            assert!(unit(program, folder).contains(lines), "{program} in {folder}: {lines}");
        }
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn systemd_reads_a_service_as_it_is_meant() {
        let dir = tempfile::Builder::new().prefix("a $b 100%").tempdir().unwrap();
        let (folder, units) = (dir.path().to_str().unwrap(), tempfile::tempdir().unwrap());
        let (program, service) = (format!("{folder}/voting"), units.path().join("voting.service"));
        fs::copy("/bin/true", &program).unwrap();
        fs::write(&service, unit(&program, folder)).unwrap();
        let mut verify = std::process::Command::new("systemd-analyze");
        // At debug level it prints the parsed unit.
        let output = verify.arg("verify").arg(&service).env("SYSTEMD_LOG_LEVEL", "debug").output().expect("systemd is installed");
        let (read, said) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        // Its own groups of system calls name some that an older libseccomp lacks.
        let mut complaints = said.lines().filter(|line| !line.contains("Failed to parse system call, ignoring"));
        assert!(output.status.success() && !complaints.any(|line| line.contains(&format!("{}:", service.display()))), "{said}");
        for line in
            [&format!("ReadWritePaths: {folder}\n"), &format!("WorkingDirectory: {folder}\n"), "After: network-online.target"]
        {
            assert!(read.contains(line), "{line} is not in {read}");
        }
    }
}
