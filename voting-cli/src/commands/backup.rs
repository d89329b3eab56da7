//! `voting backup`: backs up and restores the data that exists only in the store.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{GatewaySettings, Overrides, read_genesis};
use voting_cluster::embedded::{EmbeddedConfig, Identity};
use voting_cluster::projection::HeadModel;
use voting_cluster::redis::RedisBackends;
use voting_cluster::store::RedbStore;
use voting_core::Canonical as _;
use voting_core::PartitionId;
use voting_core::epoch::Genesis;
use voting_core::ids::Height;
use voting_core::seams::{Clock as _, Store, StoreError};
use voting_gateway::backup::{self, BackupError, Metadata, Options, RestoreSummary, Summary};

use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::output::{fields, pluralize};
use crate::server::invalid_config;
use crate::state;

/// Back up and restore accounts and rolls
///
/// Accounts and rolls exist only in the store. Other data is rebuilt automatically or is held by the authorities. A backup has no
/// sessions, so people must sign in again. It has no key files either: back them up separately, above all the pseudonym secret.
/// Without that secret a gateway cannot tell who has voted.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    Create(Create),
    Verify(Verify),
    Restore(Restore),
}

/// Options that select the store.
#[derive(Debug, clap::Args)]
struct StoreArgs {
    /// The configuration of any gateway of the network
    #[arg(long, value_name = "FILE", required_unless_present = "data", conflicts_with = "data")]
    config: Option<PathBuf>,
    /// The data folder of a `voting serve` or `voting dev` that is not running
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE", conflicts_with = "data")]
    set: Vec<String>,
}

/// Write a backup
///
/// The network can keep running; data added during the backup may or may not be included. Only the owner can read the file, and
/// it appears only when it is complete. It contains addresses and password hashes, so protect it like a key.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup create --config gateway-0.toml -o accounts.backup
  voting backup create --data ./network -o accounts.backup --force
  voting backup create --config gateway-0.toml -o accounts.backup --output json | jq .sha256")]
struct Create {
    #[command(flatten)]
    place: StoreArgs,
    /// The file to write
    #[arg(long, short = 'o', value_name = "BACKUP")]
    out: PathBuf,
    /// Overwrite an existing file
    #[arg(long)]
    force: bool,
}

/// Verify a backup offline
///
/// Reads every line and compares the checksum. The first error is reported with its line number and exit code 5. The checksum
/// detects accidental damage, not tampering.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup verify accounts.backup
  voting backup verify accounts.backup --output json | jq .voters")]
struct Verify {
    /// The backup
    #[arg(value_name = "BACKUP")]
    file: PathBuf,
}

/// Restore missing data from a backup
///
/// The whole file is verified first, and it must belong to the same network. Existing values stay unless you give --overwrite,
/// and nothing is deleted. Roll sizes are recomputed. The network can keep running. To complete an interrupted restore, run the
/// command again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup restore accounts.backup --config gateway-0.toml --dry-run
  voting backup restore accounts.backup --config gateway-0.toml
  voting backup restore accounts.backup --data ./network --overwrite")]
struct Restore {
    /// The backup
    #[arg(value_name = "BACKUP")]
    file: PathBuf,
    #[command(flatten)]
    place: StoreArgs,
    /// Write the backup's values over those that differ, changed passwords included
    #[arg(long)]
    overwrite: bool,
    /// Show what would be restored, and write nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Create(args) => create(args, context).await,
        Command::Verify(args) => verify(&args, context),
        Command::Restore(args) => restore(args, context).await,
    }
}

/// The output of `create` and `verify`.
#[derive(Debug, Serialize)]
struct BackupSummary<'a> {
    file: &'a Path,
    #[serde(flatten)]
    summary: &'a Summary,
}

fn show(file: &Path, summary: &Summary, context: &Context) -> Result<()> {
    context.out.result(&BackupSummary { file, summary }, || {
        let height = summary.height.map_or_else(|| "unknown".to_owned(), |height| height.to_string());
        let mut rows = vec![
            ("file", file.display().to_string()),
            ("network", summary.network.clone()),
            ("genesis", summary.genesis.to_string()),
            ("made", summary.created_at.to_string()),
            ("height", height),
            ("accounts", summary.accounts.to_string()),
            ("voters", format!("{} on {}", summary.voters, pluralize(summary.rolls, "roll", "rolls"))),
        ];
        rows.extend((summary.mailings > 0).then(|| ("mailings", summary.mailings.to_string())));
        rows.extend([("bytes", summary.bytes.to_string()), ("sha256", summary.sha256.clone())]);
        fields(&rows)
    })
}

async fn create(args: Create, context: &Context) -> Result<()> {
    if args.out.exists() && !args.force {
        return Err(state::exists_error(&args.out));
    }
    let target = NetworkStore::open(&args.place, true).await?;
    let Genesis { network, .. } = &target.genesis;
    let about = Metadata {
        network: network.clone(),
        genesis: target.genesis.digest(),
        created_at: SystemClock::new().now(),
        height: target.height().await.map_err(|error| target.explain(error.into(), Exit::Unreachable))?,
    };
    let made = backup::create(target.store.as_ref(), &about, [], &args.out, args.force).await;
    let made = made.map_err(|error| target.explain(error, Exit::Unreachable))?;
    target.close().await?;
    show(&args.out, &made, context)
}

fn verify(args: &Verify, context: &Context) -> Result<()> {
    let summary = backup::verify(&args.file).map_err(file_error)?;
    show(&args.file, &summary, context)
}

/// The output of `restore`.
#[derive(Debug, Serialize)]
struct RestoreOutput<'a> {
    file: &'a Path,
    dry_run: bool,
    #[serde(flatten)]
    restored: RestoreSummary,
}

async fn restore(args: Restore, context: &Context) -> Result<()> {
    backup::verify(&args.file).map_err(file_error)?; // report a bad file before connecting
    let target = NetworkStore::open(&args.place, false).await?;
    let Restore { file, overwrite, dry_run, consent, .. } = args;
    if overwrite && !dry_run && consent.needs_prompt(&context.out) {
        let lost = target.restore(&file, Options { overwrite, dry_run: true }).await?.overwritten;
        if lost > 0 {
            let differing = pluralize(lost, "account or voter is", "accounts and voters are");
            let question = format!("{differing} not as in the backup; what they are now would be lost.\nOverwrite them?");
            consent.confirm(&context.out, &question, "nothing was written")?;
        }
    }
    let restored = target.restore(&file, Options { overwrite, dry_run }).await?;
    target.close().await?;
    context.out.result(&RestoreOutput { file: &file, dry_run, restored }, || {
        let rows = [
            (if dry_run { "would be restored" } else { "restored" }, restored.restored.to_string()),
            ("there, the same", restored.present_same.to_string()),
            ("there, kept", restored.present_other.to_string()),
            (if dry_run { "would be overwritten" } else { "overwritten" }, restored.overwritten.to_string()),
            (if dry_run { "counts to correct" } else { "counts corrected" }, restored.counts_corrected.to_string()),
        ];
        let rest = if dry_run { "\nNothing was written." } else { "" };
        format!("{}{rest}", fields(&rows))
    })
}

/// A store, and the network it belongs to.
struct NetworkStore {
    store: Arc<dyn Store>,
    genesis: Genesis,
    is_local: bool,
}

impl NetworkStore {
    async fn open(place: &StoreArgs, must_exist: bool) -> Result<Self> {
        match (&place.data, &place.config) {
            (Some(dir), _) => Self::local(dir, must_exist),
            (None, Some(config)) => Self::deployed(config, &place.set).await,
            (None, None) => Err(CliError::usage("no network is named", "give --config FILE or --data DIR")),
        }
    }

    async fn deployed(config: &Path, set: &[String]) -> Result<Self> {
        let overrides = Overrides::parse(set).map_err(invalid_config)?;
        let settings = GatewaySettings::load(config, &overrides).map_err(invalid_config)?;
        let genesis = read_genesis(&settings.genesis).map_err(invalid_config)?;
        let redis = RedisBackends::connect(settings.redis.to_config().map_err(invalid_config)?).await;
        let redis = redis.map_err(|error| CliError::new(Exit::Unreachable, error, "start Redis, or mend redis.servers"))?;
        Ok(Self { store: Arc::new(redis.store()), genesis, is_local: false })
    }

    /// Opens the store in a data folder. Creates only a lost store: a folder without a network is probably a typo.
    fn local(dir: &Path, must_exist: bool) -> Result<Self> {
        let (identity, store) = (dir.join("identity.json"), dir.join("store.redb"));
        let missing = [&identity].into_iter().chain(must_exist.then_some(&store)).find(|path| !path.exists());
        if let Some(path) = missing {
            return Err(CliError::usage(
                format!("{} is missing: {} holds no network with accounts of its own", path.display(), dir.display()),
                "give the data folder of `voting serve` or `voting dev`; for a network on Redis give --config",
            ));
        }
        let clock = Arc::new(SystemClock::new());
        let found = Identity::load_or_found(dir, &EmbeddedConfig::default(), clock.as_ref());
        let genesis = found.map_err(|error| CliError::failure(error, "restore that file from your own copy of it"))?.genesis;
        let store = RedbStore::open(&store, clock).map_err(|error| {
            let next = match error {
                StoreError::Unavailable(_) => "if `voting serve` or `voting dev` runs on this folder, stop it first",
                _ => "move the damaged store away, its file .identity as well, then restore a backup",
            };
            CliError::failure(format!("{}: {error}", store.display()), next)
        })?;
        Ok(Self { store: Arc::new(store), genesis, is_local: true })
    }

    async fn restore(&self, file: &Path, options: Options) -> Result<RestoreSummary> {
        let restored = backup::restore(self.store.as_ref(), file, self.genesis.digest(), options).await;
        restored.map_err(|error| self.explain(error, Exit::Unknown))
    }

    /// Returns the ledger's height from the read models, if they have it.
    async fn height(&self) -> std::result::Result<Option<Height>, StoreError> {
        match HeadModel::read(self.store.as_ref(), PartitionId::MAIN).await {
            // The height is only a note in the backup, so a damaged read model must not prevent one.
            Err(StoreError::Damaged(_)) => Ok(None),
            head => Ok(head?.map(|head| head.height)),
        }
    }

    async fn close(&self) -> Result<()> {
        self.store.close().await.map_err(|error| CliError::failure(error, "check the disk, then run the command again"))
    }

    fn explain(&self, error: BackupError, exit: Exit) -> CliError {
        match error {
            BackupError::Store(StoreError::Damaged(_)) => {
                CliError::failure(error, "find out what writes to the store besides gateways")
            }
            BackupError::Store(_) if self.is_local => CliError::failure(error, "check the disk, then run the command again"),
            BackupError::Store(_) => CliError::new(exit, error, "start Redis, then run the command again: it goes on where it was"),
            BackupError::Busy { .. } => CliError::new(exit, error, "run the command again"),
            _ => file_error(error),
        }
    }
}

/// Adds advice to an error about a backup file.
fn file_error(error: BackupError) -> CliError {
    match &error {
        BackupError::Exists { path } => state::exists_error(path),
        BackupError::File { .. } => CliError::failure(error, "check the path, its permissions, and the room on the disk"),
        BackupError::NotABackup { .. } => CliError::usage(error, "give a file that `voting backup create` wrote"),
        BackupError::Version { .. } => CliError::usage(error, "use the version of this program that wrote it"),
        BackupError::OtherNetwork { .. } => {
            CliError::usage(error, "give a backup of this network, or the configuration of that one")
        }
        BackupError::Changed { .. } => CliError::new(Exit::Unknown, error, "leave the file alone and run the command again"),
        _ => CliError::verification(error, "do not rely on this file; take another copy of it, or an older backup"),
    }
}
