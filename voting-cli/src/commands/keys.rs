//! `voting keys`: secret keys in files.

use std::path::PathBuf;

use serde::Serialize;
use voting_cluster::deploy::{generate_key, read_key, write_key};
use voting_core::crypto::SigningKey;

use crate::context::Context;
use crate::exit::Result;
use crate::keys::key_file_error;
use crate::output::fields;

/// Generate and inspect key files
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    /// Generate a secret key and write it to a new file
    #[command(after_long_help = "\
Examples:
  voting keys generate authority.key      prints the public key; the file is for its owner only")]
    Generate {
        /// The new file; one that exists is never overwritten
        #[arg(value_name = "FILE")]
        file: PathBuf,
    },
    /// Print the public key of a key file
    #[command(after_long_help = "\
Examples:
  voting keys show authority.key
  voting keys show authority.key --output json")]
    Show {
        /// The key file
        #[arg(value_name = "FILE")]
        file: PathBuf,
    },
}

/// The output: the public key.
#[derive(Debug, Serialize)]
struct KeyInfo {
    file: PathBuf,
    public_key: String,
    fingerprint: String,
}

pub(crate) fn run(args: Args, context: &Context) -> Result<()> {
    let (file, key) = match args.command {
        Command::Generate { file } => {
            let key = generate_key().map_err(key_file_error)?;
            write_key(&file, &key).map_err(key_file_error)?;
            (file, key)
        }
        Command::Show { file } => {
            let key = read_key(&file).map_err(key_file_error)?;
            (file, key)
        }
    };
    show(file, &key, context)
}

fn show(file: PathBuf, key: &SigningKey, context: &Context) -> Result<()> {
    let public = key.public();
    let info = KeyInfo { file, public_key: public.to_string(), fingerprint: public.fingerprint() };
    context.out.result(&info, || {
        fields(&[
            ("file", info.file.display().to_string()),
            ("public key", info.public_key.clone()),
            ("fingerprint", info.fingerprint.clone()),
        ])
    })
}
