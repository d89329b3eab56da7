//! Counts the ballots of a file. The outcome depends only on the file, the rules and the seed.

use crate::Digest;
use crate::count::{
    Equals, Gaps, Lot, Majority, Outcome, Participation, Profile, Round, Settings, Statute, Sums, Thresholds, Verdict, share,
};
use crate::election::{BallotForm, CountMethodId, MAX_OPTIONS, MAX_RANKED_OPTIONS};
use crate::formats::blt::BltBallot;
use crate::formats::rankings_csv::ScoreBallot;
use crate::tally::{Decision, Method, count_method};
use serde::Serialize;

use super::names::withdrawn;
use super::settings::{effective_settings, suitable_methods};
use super::{CountError, Result, Rules, Seed, Source};
use crate::formats::ballots::{Ballots, Format, Setting};
use crate::text::pluralize;

/// The ballot totals of a count: numbers of ballots, or weights if the ballots are weighted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Totals {
    /// Number of ballots, if they are weighted.
    pub(super) heads: Option<u64>,
    pub(super) ballots: u64,
    /// Ballots that name no standing candidate.
    pub(super) blank: u64,
    /// Ballots with an ambiguous first preference or too high a score.
    pub(super) invalid: u64,
}

impl Totals {
    pub(super) const fn valid(self) -> u64 {
        self.ballots - self.blank - self.invalid // parts of the whole
    }
}

/// The count of a ballot file, with everything needed to repeat it.
#[derive(Debug)]
pub struct FileCount {
    pub(super) title: String,
    pub(super) file: File,
    /// The options that the user gave for reading the file.
    pub(super) read_options: Vec<(Setting, String)>,
    pub(super) method: CountMethodId,
    pub(super) statute: Option<&'static Statute>,
    pub(super) settings: Settings,
    pub(super) seats: u16,
    pub(super) names: Vec<String>,
    pub(super) withdrawn: Vec<u16>,
    pub(super) numbers: Totals,
    /// Set if options are scored.
    pub(super) max_score: Option<u16>,
    pub(super) thresholds: Thresholds,
    pub(super) roll: Option<u64>,
    pub(super) roll_weight: Option<u64>,
    /// The number of votes that is 100 percent, if the report shows shares.
    pub(super) base: Option<u128>,
    pub(super) seed: Seed,
    /// The resolved seed of the lots.
    pub(super) lots: Digest,
    pub(super) outcome: Outcome,
    pub(super) verdict: Option<Verdict>,
}

/// The file that was counted.
#[derive(Debug, Clone, Serialize)]
pub(super) struct File {
    pub(super) name: String,
    pub(super) sha256: Digest,
    pub(super) format: Format,
    #[serde(skip)]
    pub(super) taken_for: String,
}

impl FileCount {
    /// Counts a file.
    ///
    /// # Errors
    /// [`CountError`] if the rules do not fit the file.
    pub fn of(source: Source, rules: Rules) -> Result<Self> {
        let source = source.resolve_doubts(&rules)?;
        let Rules { method, roll, roll_weight, .. } = rules;
        let (options, seats) = (options(&source, method)?, seats(&source, &rules)?);
        let withdrawn = withdrawn(&source, &rules.withdrawn)?;
        let lots = match &rules.seed {
            Seed::File => source.digest,
            Seed::Given(digest) => *digest,
            Seed::Words(words) => Digest::of_parts("voting/count-seed/v1", &[words.as_bytes()]),
        };
        let lot = Lot { seed: lots, contest: 0 };
        let (settings, ties) = effective_settings(&source, &rules, &withdrawn, lot)?;
        let thresholds = rules.thresholds.with_ties(ties);
        let heads = rules.is_weighted.then_some(source.file.lines);
        let (mut max_score, mut base) = (None, None);
        let (numbers, outcome, verdict) = match (count_method(method), &source.file.ballots) {
            (Method::Ranked(counting), Ballots::Rankings(ballots)) => {
                check_no_thresholds(method, thresholds)?;
                let rankings = ballots.iter().map(|ballot| (&ballot.ranking, ballot.count));
                let profile = checked_profile(Profile::read(&settings, counting, options, &withdrawn, rankings))?;
                let mut outcome = counting.count_with(&settings, &profile, seats, lot);
                thresholds.ties().settle(&mut outcome);
                (Totals { heads, ..numbers(&profile) }, outcome, None)
            }
            (Method::Sums(counting), ballots) => {
                if method.is_list_method() {
                    check_no_thresholds(method, thresholds)?;
                }
                let (numbers, sums) = match ballots {
                    Ballots::Rankings(_) if method.form() == BallotForm::Scores => {
                        let what = format!("a {} file holds rankings, which cannot be counted by {method}", source.file.format);
                        return Err(CountError::new(
                            what,
                            "choose another --method, or give a table with a column per candidate and scores in its cells",
                        ));
                    }
                    Ballots::Rankings(ballots) => marks(method, options, &withdrawn, ballots)?,
                    Ballots::Scores(ballots) => {
                        let highest = rules.max_score.unwrap_or_else(|| highest(ballots));
                        max_score = Some(highest);
                        scores(options, &withdrawn, highest, ballots)?
                    }
                };
                let numbers = Totals { heads, ..numbers };
                let mut outcome = counting.count_with(&settings, &sums, seats, lot);
                thresholds.ties().settle(&mut outcome);
                let turnout = turnout(thresholds, roll, roll_weight, numbers)?;
                let highest = max_score.unwrap_or(0);
                base = thresholds.share_of(sums.attainable, turnout, roll_weight, highest);
                let verdict = thresholds.judge(&mut outcome, &sums, turnout, roll_weight, highest);
                (numbers, outcome, verdict)
            }
            (Method::Ranked(_), Ballots::Scores(_)) => {
                return Err(CountError::new(format!("scores cannot be counted by {method}"), "report this"));
            }
        };
        let title = rules.title.filter(|title| !title.trim().is_empty()).unwrap_or_else(|| title(&source));
        Ok(Self {
            title,
            file: File {
                name: source.name,
                sha256: source.digest,
                format: source.file.format,
                taken_for: source.file.describe_format(),
            },
            read_options: source.file.said,
            method,
            statute: rules.statute,
            settings,
            seats,
            names: source.file.candidates,
            withdrawn,
            numbers,
            max_score,
            thresholds,
            roll,
            roll_weight,
            base,
            seed: rules.seed,
            lots,
            outcome,
            verdict,
        })
    }

    pub(super) fn name(&self, option: u16) -> &str {
        self.names.get(usize::from(option)).map_or("?", String::as_str)
    }

    /// Seats an option won.
    pub(super) fn won(&self, option: u16) -> u16 {
        self.outcome.seats.get(usize::from(option)).copied().unwrap_or(0)
    }

    /// Returns an option's share of the votes in percent.
    pub(super) fn share(&self, option: u16) -> Option<String> {
        let votes = self.outcome.totals.get(usize::from(option)).filter(|_| !self.withdrawn.contains(&option))?;
        self.base.map(|base| share(votes.units, base))
    }

    /// Returns whether there is a winner, or why there is none.
    pub(super) fn decision(&self) -> Decision {
        let most = match count_method(self.method) {
            Method::Ranked(_) => self.numbers.valid().into(),
            Method::Sums(_) => self.outcome.totals.iter().map(|total| total.units).max().unwrap_or_default(),
        };
        Decision::of(self.outcome.elected().next().is_some(), self.verdict, most)
    }

    /// Whether the rounds transfer votes between options.
    pub(super) fn has_transfers(&self) -> bool {
        !self.outcome.rounds.is_empty() && !self.method.is_list_method()
    }

    /// The last round.
    pub(super) fn last_round(&self) -> Option<&Round> {
        self.outcome.rounds.last()
    }
}

fn title(source: &Source) -> String {
    if source.file.title.is_empty() {
        let stem = std::path::Path::new(&source.name).file_stem();
        return stem.map(|stem| stem.to_string_lossy().into_owned()).unwrap_or_default();
    }
    source.file.title.clone()
}

/// Returns the number of options, after checking it against the method's limit.
fn options(source: &Source, method: CountMethodId) -> Result<u16> {
    let (options, ranked) = (source.file.candidates.len(), matches!(count_method(method), Method::Ranked(_)));
    if ranked && options > MAX_RANKED_OPTIONS {
        return Err(CountError::new(
            format!("{} has {options} candidates, {method} takes at most {MAX_RANKED_OPTIONS}", source.name),
            "choose another --method, or leave candidates out of the file that nobody ranks",
        ));
    }
    u16::try_from(options).map_err(|error| CountError::new(format!("too many candidates: {error}"), "report this"))
}

fn seats(source: &Source, rules: &Rules) -> Result<u16> {
    let (method, candidates) = (rules.method, source.file.candidates.len());
    let one = method.fills_one_seat();
    let seats = rules.seats.unwrap_or(if one { 1 } else { source.file.seats.unwrap_or(1) });
    if one && seats != 1 {
        let transfers_for_several_seats =
            |other: CountMethodId| other.form() == BallotForm::Ranking && !other.takes_equal_ranks() && !other.fills_one_seat();
        return Err(CountError::new(
            format!("{method} fills one seat, not {seats}"),
            format!("leave --seats out, or choose {}", suitable_methods(transfers_for_several_seats)),
        ));
    }
    let most = if method.is_list_method() { MAX_OPTIONS } else { candidates };
    if seats == 0 || usize::from(seats) > most {
        let of = if method.is_list_method() {
            String::new()
        } else {
            format!(" for {}", pluralize(candidates as u64, "candidate", "candidates"))
        };
        return Err(CountError::new(
            format!("there cannot be {}{of}", pluralize(seats, "seat", "seats")),
            format!("choose --seats from 1 to {most}"),
        ));
    }
    Ok(seats)
}

fn check_no_thresholds(method: CountMethodId, thresholds: Thresholds) -> Result<()> {
    if !thresholds.demands() {
        return Ok(());
    }
    Err(CountError::new(
        format!("{method} cannot demand a majority or a quorum"),
        format!("leave --majority and --quorum out, or choose --method {}", suitable_methods(CountMethodId::takes_thresholds)),
    ))
}

fn turnout(thresholds: Thresholds, roll: Option<u64>, roll_weight: Option<u64>, numbers: Totals) -> Result<Participation> {
    let of_weight = thresholds.majority() == Majority::Absolute || thresholds.needs_roll_weight();
    let of_voters = thresholds.quorum_percent > 0 && !thresholds.needs_roll_weight();
    let (ballots, weight) = (numbers.heads.unwrap_or(numbers.ballots), numbers.ballots);
    if numbers.heads.is_some() {
        check_roll_weight(of_weight, roll_weight, weight)?;
    }
    let needs_roll = of_voters || (of_weight && numbers.heads.is_none());
    match roll {
        None if needs_roll => Err(CountError::new(
            "a quorum and an absolute majority are parts of the roll, and how many are on it is not said",
            "say so with --roll N",
        )),
        Some(roll) if roll < ballots => Err(CountError::new(
            format!("the file has {ballots} ballots, but only {roll} voters are on the roll"),
            "correct --roll, or the file",
        )),
        _ => Ok(Participation { roll: roll.unwrap_or(ballots), ballots, weight }),
    }
}

fn check_roll_weight(is_needed: bool, stated: Option<u64>, cast: u64) -> Result<()> {
    match stated {
        None if is_needed => Err(CountError::new(
            "an absolute majority and a quorum of the weight are parts of what the roll weighs, which is not said",
            "say so with --roll-weight N",
        )),
        Some(stated) if stated < cast => Err(CountError::new(
            format!("the ballots weigh {cast}, but the whole roll only {stated}"),
            "correct --roll-weight, or the file",
        )),
        _ => Ok(()),
    }
}

/// Turns an overflow of the profile into an error.
fn checked_profile(read: Option<Profile>) -> Result<Profile> {
    read.ok_or_else(|| CountError::new("there are more preferences than can be counted", "count a part of the file"))
}

const fn numbers(profile: &Profile) -> Totals {
    Totals { heads: None, ballots: profile.weight, blank: profile.blank, invalid: profile.overvotes }
}

/// Sums rankings as marks: the first preference, or every named option for approval.
fn marks(method: CountMethodId, options: u16, withdrawn: &[u16], ballots: &[BltBallot]) -> Result<(Totals, Sums)> {
    let approval = method.counts_approvals();
    let equals = if approval { Equals::Keep } else { Equals::End };
    let rankings = ballots.iter().map(|ballot| (&ballot.ranking, ballot.count));
    let profile = checked_profile(Profile::new(options, withdrawn, equals, Gaps::Close, rankings))?;
    let mut sums = vec![0u64; usize::from(options)];
    for (tiers, weight) in profile.tiers() {
        for option in tiers.take(if approval { usize::MAX } else { 1 }).flat_map(crate::ranking::Tier::options) {
            sums[usize::from(option)] += weight; // a part of the weight of all ballots
        }
    }
    let numbers = numbers(&profile);
    Ok((numbers, Sums { options: sums, standing: profile.standing, attainable: u128::from(numbers.valid()) }))
}

fn highest(ballots: &[ScoreBallot]) -> u16 {
    ballots.iter().flat_map(|ballot| &ballot.scores).map(|(_, score)| *score).max().unwrap_or(0).max(1)
}

fn scores(options: u16, withdrawn: &[u16], highest: u16, ballots: &[ScoreBallot]) -> Result<(Totals, Sums)> {
    let standing: Vec<u16> = (0..options).filter(|option| !withdrawn.contains(option)).collect();
    let (mut numbers, mut sums) = (Totals::default(), vec![0u64; usize::from(options)]);
    for ScoreBallot { count, scores } in ballots {
        numbers.ballots += count; // the reader has checked for overflow
        let mut counted = scores.iter().filter(|(option, _)| !withdrawn.contains(option)).peekable();
        if scores.iter().any(|(_, score)| *score > highest) {
            numbers.invalid += count;
        } else if counted.peek().is_none() {
            numbers.blank += count;
        } else {
            for (option, score) in counted {
                let sum = &mut sums[usize::from(*option)];
                let more = count.checked_mul(u64::from(*score)).and_then(|more| sum.checked_add(more));
                *sum = more.ok_or_else(|| {
                    CountError::new("the scores add up to more than 2^64 − 1", "correct the numbers of ballots in the file")
                })?;
            }
        }
    }
    Ok((numbers, Sums { options: sums, standing, attainable: u128::from(numbers.valid()) * u128::from(highest) }))
}
