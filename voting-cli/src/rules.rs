//! Options for an election's rules, shared by `elections create`, `import` and `count`.
//!
//! `voting_core` supplies the names, values and help of count methods, their settings and statutes.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::error::{ContextKind, ContextValue};
use voting_ballot_files::BallotFile;
use voting_ballot_files::ballots::{Best, Repeated, WriteIns};
use voting_ballot_files::internal::syntax::shares::parse_whole_percent;
use voting_core::count::{
    EarlierStages, MajorityBase, Overvote, QuorumOf, STATUTES, Setting, Settings, SkippedRanks, Statute, Unranked,
};
use voting_core::crypto::PublicKey;
use voting_core::election::{CountMethodId, Order, Precedence, ResultVisibility, RevoteRule, Timing};
use voting_core::report::Rules;
use voting_gateway::api::{NewSealing, NewTrustee, ProxyRulesModel, RunOffKeep};

use crate::exit::{CliError, Result};

/// Rules for irregular marks, which occur only on paper ballots.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(crate) struct PaperArgs {
    #[arg(long = Setting::Overvote.name(), value_name = Setting::Overvote.values(), help = Setting::Overvote.about())]
    overvote: Option<Overvote>,
    #[arg(long = Setting::SkippedRanks.name(), value_name = Setting::SkippedRanks.values(), help = Setting::SkippedRanks.about())]
    skipped_ranks: Option<SkippedRanks>,
}

/// Rules for irregular marks that apply to the file, whatever the method.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(crate) struct MarkArgs {
    /// What to do when a ballot ranks a candidate twice
    #[arg(long, value_enum, value_name = "WHAT", default_value_t = RepeatedChoice::Ignore)]
    repeated: RepeatedChoice,
    /// What to do with an entry such as `Write-in` or `UWI`, which pools the votes for many people
    #[arg(long, value_enum, value_name = "WHAT", default_value_t = WriteInsChoice::Exclude)]
    write_ins: WriteInsChoice,
}

impl MarkArgs {
    pub(crate) fn apply_to(self, file: BallotFile) -> BallotFile {
        file.with_write_ins(self.write_ins.into()).with_repeated(self.repeated.into())
    }
}

/// Settings of the count method that apply to all ballots.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct SettingArgs {
    /// A file of rules, in TOML or JSON, or the name of a statute; other options override it
    #[arg(long, value_name = "FILE|NAME", value_parser = RulesParser { takes_saved: false })]
    rules: Option<RulesChoice>,
    #[arg(long = Setting::Unranked.name(), value_name = Setting::Unranked.values(), help = Setting::Unranked.about())]
    unranked: Option<Unranked>,
    #[arg(long = Setting::EarlierStages.name(), value_name = Setting::EarlierStages.values(), help = Setting::EarlierStages.about())]
    earlier_stages: Option<EarlierStages>,
    #[arg(long = Setting::TieOrder.name(), value_name = Setting::TieOrder.values(), help = Setting::TieOrder.about())]
    tie_order: Vec<String>,
}

impl SettingArgs {
    /// Returns the given method, or else the statute's.
    pub(crate) fn method(&self, given: Option<CountMethodId>) -> Option<CountMethodId> {
        given.or(self.statute().map(|statute| statute.method))
    }

    fn statute(&self) -> Option<&'static Statute> {
        if let Some(RulesChoice::Statute(statute)) = self.rules { Some(statute) } else { None }
    }

    /// Returns the file that `--rules` names, unless it names a statute.
    pub(crate) fn rules_file(&self) -> Option<&Path> {
        if let Some(RulesChoice::File(path)) = &self.rules { Some(path) } else { None }
    }

    /// Returns the name of the saved rules that `--rules` asks for, in a command that [takes them](or_saved).
    pub(crate) fn saved_rules(&self) -> Option<&str> {
        if let Some(RulesChoice::Saved(name)) = &self.rules { Some(name) } else { None }
    }

    /// Returns the rules for electronic ballots.
    pub(crate) fn rules(self, method: CountMethodId) -> Rules {
        let statute = self.statute();
        let Self { unranked, earlier_stages, tie_order, .. } = self;
        let settings = Settings { unranked, earlier_stages, ..Settings::default() };
        Rules { statute, settings, tie_order, ..Rules::of(method) }
    }

    /// Returns the rules for paper ballots.
    pub(crate) fn on_paper(self, method: CountMethodId, PaperArgs { overvote, skipped_ranks }: PaperArgs) -> Rules {
        let rules = self.rules(method);
        Rules { settings: Settings { overvote, skipped_ranks, ..rules.settings }, ..rules }
    }
}

/// Parses a count method. The help describes each one.
pub(crate) fn methods() -> impl TypedValueParser<Value = CountMethodId> {
    let value = |method: CountMethodId| PossibleValue::new(method.as_str()).help(method.about());
    PossibleValuesParser::new(CountMethodId::ALL.map(value)).try_map(|name| name.parse::<CountMethodId>())
}

/// The value of `--rules`.
#[derive(Debug, Clone)]
enum RulesChoice {
    Statute(&'static Statute),
    File(PathBuf),
    Saved(String),
}

/// The statutes, each with its source.
fn statute_values() -> impl Iterator<Item = PossibleValue> {
    let value = |statute: Statute| PossibleValue::new(statute.name).help(format!("{}: {}", statute.elections, statute.source));
    STATUTES.into_iter().map(value)
}

fn statutes() -> impl TypedValueParser<Value = RulesChoice> {
    let named = |name: String| Statute::named(&name).map(RulesChoice::Statute).ok_or("there is no such statute");
    PossibleValuesParser::new(statute_values()).try_map(named)
}

/// Narrows `--rules` for a command that takes no file of rules.
pub(crate) fn only_statutes(rules: clap::Arg) -> clap::Arg {
    rules.help("Count according to this statute; other options override it").value_name("NAME").value_parser(statutes())
}

/// Widens `--rules` for a command that can ask a server.
pub(crate) fn or_saved(rules: clap::Arg) -> clap::Arg {
    let help = "A file of rules, or the name of saved ones (see `voting rules`) or of a statute; other options override it";
    rules.help(help).value_parser(RulesParser { takes_saved: true })
}

/// Accepts any file, and still lets the help list the statutes.
#[derive(Clone)]
struct RulesParser {
    takes_saved: bool,
}

impl TypedValueParser for RulesParser {
    type Value = RulesChoice;

    fn parse_ref(&self, command: &clap::Command, arg: Option<&clap::Arg>, value: &OsStr) -> Result<RulesChoice, clap::Error> {
        let (path, text) = (Path::new(value), value.to_string_lossy());
        if self.takes_saved && Statute::named(&text).is_none() && (path.is_dir() || !path.exists()) {
            return Ok(RulesChoice::Saved(text.into_owned()));
        }
        let is_file = Statute::named(&text).is_none() && (path.exists() || text.contains(['.', '/', '\\']));
        if is_file {
            return Ok(RulesChoice::File(path.to_owned()));
        }
        statutes().parse_ref(command, arg, value).map_err(|mut error| {
            let tip = "this command asks no server; to use saved rules, put them in a file: voting rules show NAME > rules.toml";
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
            error
        })
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(statute_values()))
    }
}

/// The trustees of a sealed election, and how many of them decrypt.
#[derive(Debug, Clone, clap::Args)]
#[group(skip)]
pub(crate) struct SealingArgs {
    #[command(flatten)]
    named: TrusteeArgs,
    /// Number of trustees needed to decrypt. Below the default, the server's operator could obtain two results and compare them
    /// [default: more than half of the people, plus the server if it is a trustee]
    #[arg(long, value_name = "T", requires = "trustees", value_parser = clap::value_parser!(u16).range(1..))]
    threshold: Option<u16>,
}

impl SealingArgs {
    /// See [`TrusteeArgs::check_beside`].
    pub(crate) fn check_beside(&self, has_partner: bool) -> Result<()> {
        self.named.check_beside(has_partner)
    }

    /// Returns the trustees for the request, or `None` if none is named.
    pub(crate) fn to_model(&self) -> Option<NewSealing> {
        self.named.to_model(self.threshold)
    }
}

/// The trustees alone, for a command in which `--threshold` still takes a share of the votes too.
#[derive(Debug, Clone, clap::Args)]
#[group(skip)]
pub(crate) struct TrusteeArgs {
    /// Seal the ballots with this trustee and their public key from `voting trustee keygen`. Give only a name to invite them with
    /// a link. "The voting server" is the server. Repeat for each trustee
    #[arg(long = "trustee", value_name = "NAME[=KEY]", value_parser = parse_trustee)]
    trustees: Vec<NewTrustee>,
    /// Decrypt only if there are at least this many ballots [default: 3, or 1 if the server can decrypt alone]
    #[arg(long, value_name = "N", requires = "trustees", value_parser = clap::value_parser!(u64).range(1..))]
    min_ballots: Option<u64>,
}

impl TrusteeArgs {
    /// Refuses trustees beside a partner, and says why.
    pub(crate) fn check_beside(&self, has_partner: bool) -> Result<()> {
        if !has_partner || self.trustees.is_empty() {
            return Ok(());
        }
        let what = "--partner cannot be used with --trustee: this server and its partner each hold half the key, \
                    so nobody else has a share";
        Err(CliError::usage(what, "choose either the partner or people as trustees"))
    }

    /// Returns the trustees for the request, or `None` if none is named.
    pub(crate) fn to_model(&self, threshold: Option<u16>) -> Option<NewSealing> {
        (!self.trustees.is_empty()).then(|| NewSealing {
            threshold,
            min_ballots: self.min_ballots,
            trustees: self.trustees.clone(),
        })
    }
}

/// The limits on proxies.
#[derive(Debug, Clone, Copy, clap::Args)]
#[group(skip)]
pub(crate) struct ProxyArgs {
    /// Allow proxies, and let one member hold at most this many. Older programs cannot read such an election [default number: 2]
    #[arg(long, value_name = "MOST", num_args = 0..=1, default_missing_value = "2", value_parser = clap::value_parser!(u16).range(1..=1_000))]
    proxies: Option<u16>,
    /// Also limit a holder's votes, including their own, to this percentage of all votes
    #[arg(long, value_name = "PERCENT", requires = "proxies", value_parser = parse_whole_percent)]
    proxy_percent: Option<u8>,
    /// Let a holder exceed one of the two limits while they stay within the other
    #[arg(long, requires = "proxy_percent")]
    proxy_either: bool,
}

impl ProxyArgs {
    /// Returns the limits for the request, or `None` if there are no proxies.
    pub(crate) fn to_model(self) -> Option<ProxyRulesModel> {
        let (most_percent, either) = (self.proxy_percent, self.proxy_either.then_some(true));
        self.proxies.map(|most_held| ProxyRulesModel { most_held, most_percent, either })
    }
}

fn parse_trustee(text: &str) -> Result<NewTrustee, String> {
    let Some((name, key)) = text.rsplit_once('=') else {
        let has_key = text.split(|c: char| !c.is_ascii_hexdigit()).any(|digits| digits.len() == 64);
        let name = text.trim().to_owned();
        return if has_key { Err(format!("`{name}` is not in the form NAME=KEY")) } else { Ok(NewTrustee { name, key: None }) };
    };
    let key: PublicKey = key.trim().parse().map_err(|error| format!("the key of `{}`: {error}", name.trim()))?;
    Ok(NewTrustee { name: name.trim().to_owned(), key: Some(key.to_string()) })
}

/// Declares the command-line values of a rule, and their conversion to the core type.
macro_rules! choices {
    ($name:ident for $target:ident { $($(#[$doc:meta])* $variant:ident),+ }) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
        #[allow(clippy::enum_variant_names, reason = "the names are those of the target")]
        pub(crate) enum $name { $($(#[$doc])* $variant),+ }

        impl From<$name> for $target {
            fn from(choice: $name) -> Self {
                match choice { $($name::$variant => Self::$variant),+ }
            }
        }
    };
}
pub(crate) use choices;

choices!(BaseChoice for MajorityBase {
    /// The votes cast, excluding abstentions and other blank ballots
    Cast,
    /// The votes cast and the abstentions
    WithAbstentions,
    /// The votes of all who are entitled, cast or not
    Entitled,
    /// In a meeting: the votes of the members who are present or represented, cast or not
    Present
});

choices!(PrecedenceChoice for Precedence {
    /// The paper counts, and an earlier online ballot is discarded
    PaperWins,
    /// The online ballot counts, and the paper is set aside
    OnlineWins,
    /// Whichever was recorded first counts
    FirstWins
});

choices!(KeepChoice for RunOffKeep {
    /// Everyone
    All,
    /// All but the one with the fewest votes
    DropLast,
    /// The two with the most votes, or two for each seat if there are several
    TopTwo
});

choices!(QuorumOfChoice for QuorumOf {
    /// The number of voters on the roll
    Voters,
    /// The total weight of the roll
    Weight
});

choices!(RepeatedChoice for Repeated {
    /// Ignore the later rank
    Ignore,
    /// End the ballot at the later rank
    Exhaust
});

choices!(BestChoice for Best {
    /// 1 is the first choice
    Lowest,
    /// Higher numbers are better
    Highest
});

choices!(WriteInsChoice for WriteIns {
    /// Exclude it first, and pass its votes to their next preference
    Exclude,
    /// Let it stand like any candidate
    Keep
});

choices!(OrderChoice for Order {
    /// The order in which you give them
    Listed,
    /// A random order for each voter, so that no option gains from being first
    Drawn
});

choices!(TimingChoice for Timing {
    /// An organiser opens and closes the election
    Officer,
    /// Nobody can open earlier or close earlier than stated
    Fixed
});

choices!(RevoteChoice for RevoteRule {
    /// The first; further ballots are refused
    FirstCounts,
    /// The last; each further ballot replaces the one before
    LastCounts
});

choices!(ResultsChoice for ResultVisibility {
    /// Only the organisers, and only after the count
    AfterClose,
    /// Voters who have voted
    Voters,
    /// Everyone, while voting runs
    Public
});
