//! `voting paper count`: a teller enters the figures of one question.

use std::path::{Path, PathBuf};

use voting_client::office::Election;
use voting_core::election::{BallotForm, Contest};
use voting_gateway::api::{FiguresModel, MAX_BALLOT_FILE_BYTES, PaperCount, PaperCountState, Scale};

use super::status::next_step;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::lists::read_file;
use crate::mistakes;
use crate::naming::{find_listed_option, find_question};
use crate::output::{fields, join_with_and, pluralize, sanitize};
use crate::requests::{warn_before_counting, warn_of_unanswered_withdrawal};
use crate::units::WithUnits;

/// With fewer paper ballots than this, their figures say much about each voter.
const FEW_BALLOTS: u64 = 10;

/// Enter your count of a question's paper ballots (organisers).
///
/// Two people must enter the same figures, each signed in to their own account. Until they agree, you can enter yours again. Your
/// name and your figures go on the ledger. If voters have different weights, count votes instead of ballots, with decimals if the roll has
/// them. What your figures leave out counts as invalid; if that is more than half, you must enter it with --invalid.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting paper count \"Board 2026\" --votes Ada=7 --votes Bob=3 --blank 1 --invalid 1
  voting paper count \"Board 2026\" --question 2 --file chair.xlsx")]
pub(super) struct CountArgs {
    /// The election: its title, its id, or a prefix of either
    pub(super) election: String,
    /// The question, by title or number; needed where there are several
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    /// An option's votes or points; may be given several times. Options that are left out have none. With yes and no, name them as
    /// "Ada: yes" and "Ada: no". With strike-outs, give the ballots of each list, and those that keep each candidate
    #[arg(long, value_name = "NAME=NUMBER", value_parser = parse_votes)]
    votes: Vec<(String, String)>,
    /// For a ranked question, the ballots in any format that `voting count` reads, or - for stdin
    #[arg(long, value_name = "FILE", conflicts_with_all = ["votes", "valid"])]
    file: Option<PathBuf>,
    /// The valid ballots, without blank ones [default: the sum of the votes, if a ballot has one mark]
    #[arg(long, value_name = "NUMBER")]
    valid: Option<String>,
    /// The blank ballots, or a motion's abstentions [default: 0, or those in the file]
    #[arg(long, value_name = "NUMBER")]
    blank: Option<String>,
    /// The invalid ballots [default: 0, or those in the file]
    #[arg(long, value_name = "NUMBER")]
    invalid: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

fn parse_votes(typed: &str) -> std::result::Result<(String, String), &'static str> {
    typed.rsplit_once('=').map(|(name, votes)| (name.trim().to_owned(), votes.to_owned())).ok_or("write it as \"Ada=7\"")
}

/// Reads a typed figure as the ledger's units.
fn figure(typed: &str, scale: Scale) -> Result<u64> {
    scale.parse(typed).map_err(|error| {
        let next = match scale {
            Scale::WHOLE => "write a whole number, without separators".to_owned(),
            _ => format!("votes are counted in steps of {} here; write them without thousands separators", scale.format(1_u64)),
        };
        CliError::usage(format!("`{}` {error}", sanitize(typed)), next)
    })
}

pub(super) async fn run(election: &Election, args: &CountArgs, context: &Context) -> Result<()> {
    let (out, shown) = (&context.out, election.show().await?);
    let contests = &shown.election.contests;
    let at = find_question(contests, args.question.as_deref())?;
    let units = shown.election.full.units;
    let terms = shown.election.full.terms()?;
    let scale = units.scale().in_contest(&terms, at);
    let (renamed, bylaws) = mistakes::corrected(at, &contests[at], terms.bylaws(at), &shown.election.full.corrections);
    let corrected = bylaws.cells(&renamed).into_owned();
    let mut versions = Vec::new();
    for (contest, rules) in mistakes::versions(at, &contests[at], terms.bylaws(at), &shown.election.full.corrections) {
        versions.push(rules.cells(&contest).into_owned());
    }
    let at = at as u16; // an election has few contests
    let read = match &args.file {
        Some(path) => from_file(election, at, path, context).await?,
        None => args.typed(&corrected, &versions, scale)?,
    };
    let typed_or = |typed: Option<&str>, read| typed.map_or(Ok(read), |typed| figure(typed, scale));
    let (blank, invalid) = (typed_or(args.blank.as_deref(), read.blank)?, typed_or(args.invalid.as_deref(), read.invalid)?);
    let figures = FiguresModel { blank, invalid, ..read };
    bylaws.total_points.map_or(Ok(()), |each| check_points(&figures, each, scale))?;
    let before = election.paper_full().await?;
    let count = before.contests.get(usize::from(at));
    if let Some(count) = count {
        warnings(count, &figures, scale).iter().for_each(|warning| out.warn(warning));
    }
    let is_warned = warn_of_unanswered_withdrawal(election, out).await;
    if !is_warned && before.withdrawal_pending == Some(true) {
        warn_before_counting(out);
    }
    out.note("Your name and these figures will be published, even if you correct them later.");
    let summary = describe(&corrected, count, &figures, scale);
    let question = format!("{summary}These figures are final once another teller enters the same.\nEnter them?");
    args.consent.confirm(out, &question, "nothing was entered")?;
    let status = election.count_paper_full(at, &figures).await?;
    out.result(&WithUnits { shown: &status, units }, || {
        let outcome =
            match status.contests.get(usize::from(at)).map(|count| (count.state, sanitize(&join_with_and(&count.tellers)))) {
                Some((PaperCountState::Agreed, tellers)) => format!("{tellers} agree.\n{}", next_step(status.stage, election.id())),
                Some((PaperCountState::Differs, _)) => {
                    "Your figures differ from another teller's. Count again, both of you.\n".to_owned()
                }
                _ => "Your figures are recorded. A second teller must enter the same.\n".to_owned(),
            };
        format!("{summary}{outcome}")
    })
}

async fn from_file(election: &Election, contest: u16, path: &Path, context: &Context) -> Result<FiguresModel> {
    let bytes = read_file(path)?;
    if bytes.len() > MAX_BALLOT_FILE_BYTES {
        let what = format!("{} is larger than {} MiB", path.display(), MAX_BALLOT_FILE_BYTES >> 20);
        return Err(CliError::usage(what, "save it as CSV or BLT, with nothing but this question's ballots"));
    }
    let read = election.read_ballot_file(contest, &bytes).await?;
    read.notes.iter().for_each(|note| context.out.warn(note));
    Ok(read.figures)
}

impl CountArgs {
    /// Takes each option by its name in any of the `versions` of `contest`, because a paper may have been printed with any.
    fn typed(&self, contest: &Contest, versions: &[Contest], scale: Scale) -> Result<FiguresModel> {
        let valid = self.valid.as_deref().map(|typed| figure(typed, scale)).transpose()?;
        let (title, form) = (sanitize(&contest.title), contest.method.form());
        if form == BallotForm::Ranking {
            // If no ballot is valid, there is nothing to put in a file.
            return match (valid, self.votes.as_slice()) {
                (Some(0), []) => Ok(FiguresModel::default()),
                _ => Err(CliError::usage(format!("`{title}` is a ranked question"), "give its ballots with --file")),
            };
        }
        if self.votes.is_empty() && valid.is_none() {
            return Err(CliError::usage("no votes are given", "add --votes NAME=NUMBER for each option, or --valid 0"));
        }
        let mut votes = vec![None; contest.options.len()];
        for (name, number) in &self.votes {
            let named = mistakes::option_in_any(versions, name);
            let option = named.map_or_else(|| find_listed_option(contest, name), Ok).map_err(|error| {
                CliError::usage(error.what, format!("{}; enter abstentions and blank ballots with --blank", error.next))
            })?;
            let (option, number) = (usize::from(option), figure(number, scale)?);
            if votes.get_mut(option).and_then(|given| given.replace(number)).is_some() {
                return Err(CliError::usage(format!("`{name}` is given twice"), "give each option once"));
            }
        }
        let votes: Vec<u64> = votes.into_iter().map(Option::unwrap_or_default).collect();
        let sum = (form == BallotForm::Marks && contest.max == 1).then(|| votes.iter().copied().fold(0, u64::saturating_add));
        let valid = valid.or(sum).ok_or_else(|| {
            CliError::usage(format!("in `{title}`, the votes do not show how many ballots are valid"), "add --valid NUMBER")
        })?;
        Ok(FiguresModel { valid, votes: Some(votes), ..FiguresModel::default() })
    }
}

/// Refuses more points than the valid ballots can give, with so many on `each`. The ledger would too, but it names no figures.
fn check_points(figures: &FiguresModel, each: u16, scale: Scale) -> Result<()> {
    let given = figures.votes.iter().flatten().copied().fold(0, u64::saturating_add);
    let most = figures.valid.saturating_mul(each.into());
    if given <= most {
        return Ok(());
    }
    let what =
        format!("the points add up to {}, but the valid ballots can give at most {}", scale.format(given), scale.format(most));
    Err(CliError::usage(what, format!("check --votes and --valid; a ballot with more than {each} points is invalid")))
}

fn warnings(count: &PaperCount, figures: &FiguresModel, scale: Scale) -> Vec<String> {
    let counted = total(figures);
    let few = (1..FEW_BALLOTS).contains(&count.ballots).then(|| {
        let ballots = pluralize(count.ballots, "paper ballot", "paper ballots");
        format!("the paper figures are recorded separately, and with only {ballots} they can show how people voted")
    });
    // The gateway refuses figures that leave out more than half.
    let missing = (count.weight.div_ceil(2)..count.weight).contains(&counted).then(|| {
        let (counted, marked) = (scale.format(counted), scale.format(count.weight));
        format!("your figures add up to {counted}, but {marked} are marked; the rest count as invalid")
    });
    few.into_iter().chain(missing).collect()
}

const fn total(figures: &FiguresModel) -> u64 {
    figures.valid.saturating_add(figures.blank).saturating_add(figures.invalid)
}

/// Formats the figures as they will count.
fn describe(contest: &Contest, count: Option<&PaperCount>, figures: &FiguresModel, scale: Scale) -> String {
    let is_weighted = count.is_some_and(|count| count.weight != count.ballots.saturating_mul(scale.one()));
    let unit = if is_weighted { "votes" } else { "ballots" };
    let invalid = match count.map_or(0, |count| count.weight.saturating_sub(total(figures))) {
        0 => scale.format(figures.invalid),
        missing => {
            let all = scale.format(figures.invalid.saturating_add(missing));
            format!("{all}, including {} that your figures leave out", scale.format(missing))
        }
    };
    let options = contest.options.iter().zip(figures.votes.iter().flatten());
    let votes = options.map(|(option, votes)| (option.name.clone(), scale.format(*votes)));
    let kinds = [("valid", scale.format(figures.valid)), ("blank", scale.format(figures.blank)), ("invalid", invalid)];
    let rows: Vec<_> = votes.chain(kinds.map(|(kind, number)| (format!("{kind} {unit}"), number))).collect();
    let rows: Vec<_> = rows.iter().map(|(label, number)| (label.as_str(), number.clone())).collect();
    format!("{}\n{}", contest.title, fields(&rows))
}

#[cfg(test)]
mod tests {
    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn an_option_is_found_by_its_old_or_its_corrected_name() {
        #[derive(clap::Parser)]
        struct Line {
            #[command(flatten)]
            args: CountArgs,
        }
        let named = |name: &str| Contest::new("Chair", CountMethodId::Plurality, ["Ann", name]);
        let versions = ["Muller", "Mueller", "Müller"].map(named);
        for typed in ["Muller=2", "Mueller=2", "Müller=2", "2=2"] {
            let Line { args } = clap::Parser::parse_from(["count", "Board", "--votes", typed]);
            assert_eq!(args.typed(&versions[2], &versions, Scale::WHOLE).unwrap().votes, Some(vec![0, 2]));
        }
    }

    #[test]
    fn too_many_points_are_refused_with_their_figures() {
        let figures = FiguresModel { valid: 3, votes: Some(vec![10, 10]), ..FiguresModel::default() };
        assert!(
            check_points(&figures, 5, Scale::WHOLE).unwrap_err().what.ends_with("20, but the valid ballots can give at most 15")
        );
        assert!(check_points(&figures, 7, Scale::WHOLE).is_ok());
    }
}
