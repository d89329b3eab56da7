//! Reads the files that describe elections, and gives the advice for their errors.

use std::path::Path;

use voting_client::draft_file::{DraftError, DraftFile, Fault};

use crate::exit::{CliError, Exit, Result};
use crate::output::Output;

/// Reads a file, and prints what the user should check in it.
pub(crate) fn read(path: &Path, out: &Output) -> Result<DraftFile> {
    let file = DraftFile::read(path)?;
    file.warnings().into_iter().for_each(|warning| out.warn(warning));
    Ok(file)
}

impl From<DraftError> for CliError {
    fn from(error: DraftError) -> Self {
        let (fault, place) = error.into_parts();
        let error = explain(fault);
        match place {
            Some(place) => Self { what: place.frame(&error.what), ..error },
            None => error,
        }
    }
}

fn explain(fault: Fault) -> CliError {
    let what = fault.to_string();
    match fault {
        Fault::Client(error) => error.into(),
        Fault::Upload { error, .. } => CliError { what, ..CliError::from(error) },
        Fault::TooLarge { .. } => CliError::usage(what, "use a smaller file"),
        Fault::NotText { .. } => CliError::usage(what, "save it as plain text"),
        Fault::NoRules { saved, .. } if !saved.is_empty() => {
            CliError::usage(what, format!("check the name; the saved rules are: {}", saved.join(", ")))
        }
        Fault::SecondFile { .. } => CliError::usage(what, "give each candidate only one"),
        Fault::Meeting { .. } => {
            CliError::usage(what, "to start from an earlier meeting: voting meetings copy MEETING --title TEXT")
        }
        Fault::SeveralDrafts { .. } => {
            CliError::usage(what, "add a line id = \"…\" at the top of the file, with the one that you mean")
        }
        Fault::Announced { id, .. } => {
            let next = format!(
                "mend a typo with `voting elections correct {id}`, or start again with `voting elections replace {id}`; \
                 for another election, give the file a new title and no `id`"
            );
            CliError::new(Exit::Refused, what, next).with_code("wrong_phase")
        }
        Fault::CeremonyBegun { .. } => {
            CliError::new(Exit::Refused, what, "if that is what you want, add --force, and tell the trustees")
                .with_code("wrong_phase")
        }
        Fault::ChangedMeanwhile { id, .. } => {
            let next = format!(
                "start from the draft as it is now, with `voting elections draft {id} -o FILE`; or overwrite it with --force"
            );
            CliError::new(Exit::Refused, what, next).with_code("changed_meanwhile")
        }
        _ => CliError::usage(what, "correct the file, and run the command again; `voting elections draft` prints an example"),
    }
}
