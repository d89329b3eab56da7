//! Decides which checks to run, and collects their findings.

use std::path::Path;

use voting_client::Client;
use voting_cluster::deploy::survey::SurveyError;
use voting_cluster::membership::Build;

use crate::configured::{Integration, Settings};
use crate::finding::Finding;
use crate::frontend::{Frontend, Plain};
use crate::network::Processes;
use crate::server::ServerChecks;
use crate::{backups, copy, ledgers, wallet};

/// What to examine.
pub struct Doctor<'a> {
    /// The folder of the user's wallet.
    pub wallet: &'a Path,
    /// The address of the gateway, unless `config` gives another.
    pub url: &'a str,
    /// The configuration of a server, gateway or authority on this machine.
    pub config: Option<&'a Path>,
    /// The version of this program, to compare with those of the network.
    pub build: Build,
    /// The program that runs the checks.
    pub frontend: &'a dyn Frontend,
}

/// The results of all checks, and the data behind them.
pub struct Diagnosis {
    /// The findings, in the order of the checks.
    pub findings: Vec<Finding>,
    /// The server's address, if nothing answers there.
    pub unreachable: Option<String>,
    pub(crate) settings: Option<Settings>,
    /// An authority has none.
    pub(crate) integration: Option<Integration>,
    pub(crate) processes: Processes,
    /// The server, if it answers.
    pub(crate) client: Option<Client>,
}

impl<'a> Doctor<'a> {
    /// Describes the examination of a user's wallet and of the gateway at `url`.
    #[must_use]
    pub fn new(wallet: &'a Path, url: &'a str) -> Self {
        let build = Build { version: env!("CARGO_PKG_VERSION").to_owned(), commit: None };
        Self { wallet, url, config: None, build, frontend: &Plain }
    }

    /// Runs all checks. Whatever fails becomes a finding.
    pub async fn examine(&self) -> Diagnosis {
        let writable = self.frontend.finding("state directory", wallet::check_writable(self.wallet));
        let findings = std::iter::once(writable).chain(wallet::check_permissions(self.wallet)).collect();
        let processes = Processes::new(self.build.clone());
        let mut diagnosis = Diagnosis { findings, settings: None, integration: None, processes, client: None, unreachable: None };
        if let Some(path) = self.config {
            diagnosis.configuration(path, self.frontend).await;
        }
        // An authority has no HTTP address.
        if let Some(url) = diagnosis.settings.as_ref().map_or_else(|| Some(self.url.to_owned()), Settings::url) {
            diagnosis.server(url, self).await;
        }
        if let Some(path) = self.config
            && diagnosis.client.is_some()
            && let Some(mut trouble) = backups::trouble(path, self.frontend).await
        {
            for files in diagnosis.findings.extract_if(.., |finding| finding.check == trouble.check) {
                trouble.detail = format!("{}. Earlier backups: {}", trouble.detail, files.detail);
            }
            diagnosis.findings.push(trouble);
        }
        if let Some(path) = self.config
            && diagnosis.client.is_some()
        {
            diagnosis.findings.extend(crate::outdated::losses(path, self.frontend).await);
        }
        if let (Some(path), Some(Settings::Serve(settings))) = (self.config, &diagnosis.settings) {
            diagnosis.findings.push(copy::check(path, settings, self.frontend).await);
        }
        diagnosis.findings.extend(diagnosis.processes.findings());
        diagnosis
    }
}

impl Diagnosis {
    async fn configuration(&mut self, path: &Path, frontend: &dyn Frontend) {
        let settings = match Settings::load(path).and_then(|settings| Integration::load(path).map(|more| (settings, more))) {
            Ok((settings, more)) => {
                self.integration = settings.url().is_some().then_some(more);
                self.settings.insert(settings)
            }
            Err(error) => {
                let fix = "correct the file: docs/reference/configuration.md has every setting";
                return self.findings.push(Finding::bad("settings", error.to_string(), fix));
            }
        };
        self.findings.push(Finding::good("settings", format!("{} can be used", path.display())));
        self.findings.extend(settings.check_all(path).await);
        self.findings.extend(ledgers::check(settings).await);
        self.findings.extend(settings.check_providers(path, frontend).await);
        let mut has_redis = false;
        if let Some(redis) = settings.redis() {
            let health = crate::redis::ask(redis).await;
            self.findings.extend(crate::redis::findings(&health));
            has_redis = health.is_ok();
            let may_refuse_writes = health.is_ok_and(|health| health.faults.iter().any(|fault| fault.blocks_writes));
            let is_reported = self.findings.iter().any(|finding| finding.check == "redis" && !finding.ok);
            match self.processes.ask_redis(path, may_refuse_writes).await {
                Ok(found) => self.findings.push(found),
                Err(SurveyError::Redis(_)) if is_reported => {}
                Err(error) => self.findings.push(frontend.failed("authorities", error)),
            }
        }
        self.findings.extend(backups::newest(settings, has_redis).await);
    }

    async fn server(&mut self, url: String, doctor: &Doctor<'_>) {
        match doctor.frontend.client(&url, doctor.wallet) {
            Ok(client)
                if ServerChecks { client: &client, frontend: doctor.frontend }
                    .run(&doctor.build.version, &mut self.findings)
                    .await =>
            {
                self.processes.ask_gateway(&client, self.settings.as_ref()).await;
                self.client = Some(client);
            }
            Ok(_) => {
                // The address came from the configuration, so it cannot be the mistake.
                let silent = self.findings.iter_mut().find(|finding| finding.check == "server");
                if let (Some(finding), Some(_)) = (silent, &self.settings) {
                    finding.fix =
                        Some("start its service; if that ends again, its log says why: journalctl -u 'voting*'".to_owned());
                }
                self.unreachable = Some(url);
            }
            Err(fault) => self.findings.push(Finding::of_fault("client", fault)),
        }
    }
}

#[cfg(test)]
mod tests {
    use voting_gateway::Server;

    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn a_program_examines_a_server_without_a_front_end() {
        let server = Server::builder().listen(([127, 0, 0, 1], 0)).start().await.unwrap();
        let (folder, url) = (tempfile::tempdir().unwrap(), format!("http://{}", server.address().unwrap()));
        let wallet = folder.path().join("wallet");
        let running = Doctor::new(&wallet, &url).examine().await;
        assert!(running.findings.iter().any(|finding| finding.check == "genesis" && finding.ok), "{:?}", running.findings);
        assert_eq!((running.report(&[]).await["server"]["name"].as_str(), running.unreachable), (Some("voting-gateway"), None));
        server.shutdown().await.unwrap();
        assert_eq!(Doctor::new(&wallet, &url).examine().await.unreachable, Some(url));
    }
}
