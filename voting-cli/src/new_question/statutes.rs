//! The options of a new question that statutes may call for.

use std::path::PathBuf;

use voting_client::draft_file::LocalFiles;
use voting_core::election::{Contest, Precedence};
use voting_gateway::api::full::NewContest;
use voting_gateway::api::{MemberGroup, NewAudience, PaperRule};

use crate::exit::Result;
use crate::naming::find_listed_option;
use crate::rules::PrecedenceChoice;

const HEADING: &str = "Statutes";

/// The ids of these options. An election file replaces them all.
pub(super) const IDS: [&str; 12] =
    ["motion", "text", "text_file", "attach", "groups", "except", "group_name", "by_head", "reopen", "photo", "statement", "paper"];

#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct StatuteArgs {
    /// Put a motion: voters choose For, Against or Abstain. To reword the first two, give both with --candidate
    #[arg(long, help_heading = HEADING, conflicts_with_all = ["method", "seats", "max", "no_blank", "reopen"])]
    motion: bool,
    /// The full wording of the motion or question
    #[arg(long, help_heading = HEADING)]
    text: Option<String>,
    /// Take the wording from a text file
    #[arg(long, help_heading = HEADING, value_name = "FILE", conflicts_with = "text")]
    text_file: Option<PathBuf>,
    /// Attach a PDF; repeat it for more
    #[arg(long, help_heading = HEADING, value_name = "PDF")]
    attach: Vec<PathBuf>,
    /// Let only this group of the member list answer; repeat it for more. A voter must be in one of the groups of each column named
    #[arg(long = "group", help_heading = HEADING, value_name = "COLUMN=VALUE")]
    groups: Vec<MemberGroup>,
    /// Do not let this voter answer: their member number, or else their email address. Repeat it for more
    #[arg(long, help_heading = HEADING, value_name = "VOTER")]
    except: Vec<String>,
    /// The public name of those who may answer [default: made from the groups]
    #[arg(long, help_heading = HEADING, value_name = "NAME")]
    group_name: Option<String>,
    /// Give every voter one vote, whatever their weight on the roll
    #[arg(long, help_heading = HEADING)]
    by_head: bool,
    /// Add the option "Re-open nominations", or give it another name. The seats that it wins stay vacant
    #[arg(long, help_heading = HEADING, value_name = "NAME", num_args = 0..=1, default_missing_value = "Re-open nominations")]
    reopen: Option<String>,
    /// A candidate's photo: JPEG, PNG or WebP. Repeat it for each
    #[arg(long, help_heading = HEADING, value_name = "NAME=FILE", value_parser = parse_file_of)]
    photo: Vec<(String, PathBuf)>,
    /// A text file with a candidate's statement. Repeat it for each
    #[arg(long, help_heading = HEADING, value_name = "NAME=FILE", value_parser = parse_file_of)]
    statement: Vec<(String, PathBuf)>,
    /// Allow paper ballots too, and say which ballot counts if somebody votes both ways. A proxy's online ballot counts as
    /// the member's own
    #[arg(long, help_heading = HEADING, value_enum, value_name = "RULE")]
    paper: Option<PrecedenceChoice>,
}

impl StatuteArgs {
    pub(super) const fn is_motion(&self) -> bool {
        self.motion
    }

    /// Returns the names on the ballot, given those of the candidates.
    pub(super) fn options(&self, mut names: Vec<String>, is_motion: bool) -> Vec<String> {
        if is_motion && names.is_empty() {
            return vec!["For".to_owned(), "Against".to_owned()];
        }
        if let Some(reopen) = self.reopen.as_ref().filter(|reopen| !names.contains(reopen)) {
            names.push(reopen.clone());
        }
        names
    }

    pub(super) fn paper(&self) -> Option<PaperRule> {
        self.paper.map(|choice| Precedence::from(choice).into())
    }

    /// Adds these rules to the request for a contest with [these options](Self::options). Returns the files that are still to be uploaded.
    pub(super) fn add_to(self, new: &mut NewContest, contest: &Contest) -> Result<LocalFiles> {
        let by_option = |files: Vec<(String, PathBuf)>| -> Result<Vec<(u16, PathBuf)>> {
            files.into_iter().map(|(name, file)| Ok((find_listed_option(contest, &name)?, file))).collect()
        };
        let audience = NewAudience { name: self.group_name, groups: self.groups, except: self.except };
        new.motion = self.motion.then_some(true);
        new.text = self.text;
        new.reopen = self.reopen.map(|name| find_listed_option(contest, &name)).transpose()?;
        new.by_head = self.by_head.then_some(true);
        new.audience = Some(audience).filter(|audience| *audience != NewAudience::default());
        let mut files = LocalFiles::default();
        (files.text, files.attachments) = (self.text_file, self.attach);
        (files.photos, files.statements) = (by_option(self.photo)?, by_option(self.statement)?);
        Ok(files)
    }
}

fn parse_file_of(text: &str) -> Result<(String, PathBuf), String> {
    let (name, file) = text.split_once('=').ok_or_else(|| format!("`{text}` is not in the form NAME=FILE"))?;
    Ok((name.trim().to_owned(), file.into()))
}
