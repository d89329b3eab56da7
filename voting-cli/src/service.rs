//! Makes a server a service of systemd: the commands for that, to print or to run.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use voting_cluster::deploy::ServerFiles;
use voting_gateway::https::CertificateStatus;

use crate::context::Context;
use crate::exit::{CliError, Result};

/// How long to wait for the first certificate, which usually takes seconds.
const CERTIFICATE_TIMEOUT: Duration = Duration::from_secs(120);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Returns the commands that root runs, each as its words.
///
/// The unit is copied out before the folder changes hands: a service that can edit its own unit can make itself root.
pub(crate) fn commands(files: &ServerFiles) -> Vec<Vec<String>> {
    let folder = files.config.parent().unwrap_or(Path::new(".")).display().to_string();
    let service = files.service.display().to_string();
    let commands: [&[&str]; 4] = [
        &["useradd", "--system", "voting"],
        &["cp", &service, "/etc/systemd/system/"],
        &["chown", "-R", "voting", &folder],
        &["systemctl", "enable", "--now", "voting"],
    ];
    // The Debian package has created the user.
    let has_user = succeeds("id", &["voting"]).unwrap_or(false);
    commands.into_iter().skip(usize::from(has_user)).map(|words| words.iter().map(|word| (*word).to_owned()).collect()).collect()
}

/// Refuses, before anything is written, where [`start`] would do harm or cannot work.
pub(crate) fn check_start(folder: &Path) -> Result<()> {
    if std::fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some()) {
        let what = format!("{} is not empty, and --start would hand everything in it to the user `voting`", folder.display());
        return Err(CliError::failure(what, "give a new folder, such as /srv/voting"));
    }
    match succeeds("systemctl", &["is-enabled", "voting"]) {
        Ok(false) => Ok(()),
        Ok(true) => Err(CliError::failure(
            "this machine already has a service `voting`",
            "to replace that server, first run: systemctl disable --now voting",
        )),
        Err(error) => {
            Err(CliError::failure(format!("systemctl cannot be run: {error}"), "leave out --start, and start the server yourself"))
        }
    }
}

/// Installs the service and starts it.
pub(crate) fn start(files: &ServerFiles) -> Result<()> {
    let commands = commands(files);
    for (done, words) in commands.iter().enumerate() {
        let Some((program, arguments)) = words.split_first() else { continue };
        let why = match Command::new(program).args(arguments).stdin(Stdio::null()).stdout(Stdio::null()).status() {
            Ok(status) if status.success() => continue,
            Ok(status) => status.to_string(),
            Err(error) => error.to_string(),
        };
        let rest: Vec<_> = commands.iter().skip(done).map(|words| words.join(" ")).collect();
        let next = format!("the server's files are written; finish as root with: {}", rest.join(" && "));
        return Err(CliError::failure(format!("`{}` failed: {why}", words.join(" ")), next));
    }
    Ok(())
}

/// Waits until a service that has just started has its certificate, or knows why it has none.
pub(crate) async fn await_certificate(files: &ServerFiles, context: &Context) -> Result<()> {
    context.out.note("waiting for the certificate …");
    let known = async {
        loop {
            if let Ok(status) = CertificateStatus::read(&files.data()) {
                return status;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    let doctor = format!("voting doctor --config {}", files.config.display());
    match tokio::time::timeout(CERTIFICATE_TIMEOUT, known).await.map(|status| status.problem) {
        Ok(None) => {
            context.out.note("the server has its certificate");
            Ok(())
        }
        Ok(Some(problem)) => {
            Err(CliError::failure(problem, format!("correct that, and keep the link above. Check with: {doctor}")))
        }
        Err(_) => Err(CliError::failure("the server has no certificate yet", "its log says why: journalctl -u voting")),
    }
}

fn succeeds(program: &str, arguments: &[&str]) -> std::io::Result<bool> {
    Ok(Command::new(program).args(arguments).output()?.status.success())
}
