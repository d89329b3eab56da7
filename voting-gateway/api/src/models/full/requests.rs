//! The requests that set up an election or a vote.

use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value, json};
use voting_core::Timestamp;
use voting_core::election::{ContestOption, CountMethodId};

use super::contests::ContestModel;
use crate::models::declare::{each, each_if_any, with_views};
use crate::models::fields::{has_no_items, null_as_default, valid_or_empty};
use crate::models::questions::complete_motion;
use crate::models::{
    AttachmentModel, AudienceModel, EarlierStagesRule, LanguagesModel, MajorityModel, MajorityRule, MeetingRules, Method,
    NewAudience, NewSealing, OptionModel, OptionOrder, PaperRule, PresentationModel, ProxyRulesModel, QuorumBase, QuorumRule,
    Revote, RulesDocument, SecrecyRule, TieRule, TimingRule, UnrankedRule, Visibility, VoteTime,
};

with_views! {
    /// A new election, or the new contents of a draft.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
    #[serde(deny_unknown_fields)]
    pub struct NewElection: FromView {
        /// Title.
        pub title: String,
        /// Description.
        #[cfg_attr(feature = "openapi", oai(default))]
        #[serde(default, deserialize_with = "null_as_default")]
        pub description: String,
        /// When voting opens, RFC 3339. Only fixed timing needs it.
        #[cfg_attr(feature = "openapi", oai(default))]
        #[serde(default, skip_serializing_if = "String::is_empty", deserialize_with = "valid_or_empty::<Timestamp, _>")]
        pub start_date: String,
        /// When voting closes, RFC 3339. Only fixed timing needs it.
        #[cfg_attr(feature = "openapi", oai(default))]
        #[serde(default, skip_serializing_if = "String::is_empty", deserialize_with = "valid_or_empty::<Timestamp, _>")]
        pub end_date: String,
        /// The contests. Give either this or `candidates`.
        #[serde(skip_serializing_if = "has_no_items")]
        added #[cfg_attr(feature = "openapi", oai(deserialize_with = "parse_contests"))]
        added #[serde(default, deserialize_with = "read_contests")]
        pub contests: Option<Vec<NewContest>> => each_if_any,
        /// Shorthand for one plurality contest with these options and the election's title.
        #[serde(skip_serializing_if = "has_no_items")]
        pub candidates: Option<Vec<String>>,
        /// Whether the times are binding. Default: `fixed` if a time is given, and otherwise `officer`, who opens and closes by hand.
        pub timing: Option<TimingRule>,
        /// The rule for voters who cast more than one ballot. Default: `first-counts`.
        pub revote: Option<Revote>,
        /// The people who may see results before they are published: `public`, `voters` (those who have voted), or the default
        /// `after-close` (only those who run the election, after the count).
        pub results: Option<Visibility>,
        /// Who holds the key: the server (`secret`), trustees (`sealed`), or nobody (`open`). Default: `sealed` if the request or the
        /// gateway's configuration names trustees, and otherwise `secret`.
        pub secrecy: Option<SecrecyRule>,
        /// The trustees of a sealed election. Default: the gateway's configured trustees, if it has any.
        pub sealing: Option<NewSealing>,
        /// Allows paper ballots, and says which ballot counts if somebody votes both ways.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub paper: Option<PaperRule>,
        /// Allows proxies.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub proxies: Option<ProxyRulesModel>,
        /// The texts in further languages. Older clients cannot read such an election.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub languages: Option<LanguagesModel>,
        /// Whether to hide it from all but its voters and those who run it. Default: false. A draft that is replaced without this
        /// field keeps its setting.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub members_only: Option<bool>,
        /// Whether this server and its partner each hold half the key. It cannot be combined with other trustees. Default: false.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub partner: Option<bool>,
        /// Whether ineligible voters may be struck from the roll before the count, which then waits until the roll is declared final.
        /// It cannot be combined with proxies. Default: false. A draft that is replaced without this field keeps its setting.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub striking: Option<bool>,
    }

    /// A new meeting, or the new contents of its draft.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
    #[serde(deny_unknown_fields)]
    pub struct NewMeeting: FromView {
        /// Title.
        pub title: String,
        /// Description.
        #[cfg_attr(feature = "openapi", oai(default))]
        #[serde(default, deserialize_with = "null_as_default")]
        pub description: String,
        /// When the meeting is to begin, RFC 3339. It binds nobody: the chair opens the meeting.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub starts_at: Option<String>,
        /// The attendance that a vote needs. Default: none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub quorum: Option<QuorumRule>,
        /// Allows proxies.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub proxies: Option<ProxyRulesModel>,
        /// The trustees who guard the key of secret votes. Default: the server holds it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub trustees: Option<NewSealing>,
        /// `open` for a meeting without a key, in which every vote is by name.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub secrecy: Option<SecrecyRule>,
        /// The audiences that votes can be limited to, besides those that the agenda needs. A draft that is replaced without this
        /// field keeps its own.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub audiences: Option<Vec<NewAudience>>,
        /// Where it is held, in up to 1,000 bytes. A draft that is replaced without this field keeps its own.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub place: Option<String>,
        /// Its further rules. A draft that is replaced without this field keeps its own.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub rules: Option<MeetingRules>,
        /// Whether to hide it from all but its voters and those who run it. Default: false. A draft that is replaced without this
        /// field keeps its setting.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub members_only: Option<bool>,
        /// Whether this server and its partner each hold half the key. It cannot be combined with other trustees. Default: false.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub partner: Option<bool>,
    }

    /// A new vote of a meeting.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
    #[serde(deny_unknown_fields)]
    pub struct NewVote: FromView {
        /// Title. Default: that of the first contest.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub title: Option<String>,
        /// The contests.
        added #[cfg_attr(feature = "openapi", oai(deserialize_with = "parse_contests"))]
        added #[serde(deserialize_with = "read_contests")]
        pub contests: Vec<NewContest> => each,
        /// Whether its ballots are sealed. Otherwise it is a vote by name. Default: true if the meeting has a key.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub secret: Option<bool>,
        /// Allows paper ballots, and says which ballot counts if somebody votes both ways.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub paper: Option<PaperRule>,
        /// The rule for members who cast more than one ballot. Default: `first-counts`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub revote: Option<Revote>,
        /// When it opens. Default: `now`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub when: Option<VoteTime>,
        /// Whether the candidates agree to the labels that their nominations lack. An announced meeting's agenda is public, so with
        /// `false` it refuses any such label with `label_not_agreed`. By default, it refuses only those of reserved seats.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub labels_agreed: Option<bool>,
    }

    /// A contest of a new election.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
    #[serde(deny_unknown_fields)]
    pub struct NewContest: FromView {
        /// The question.
        pub title: String,
        /// The count method. Only a motion may omit it, or a contest whose `rules` decide it.
        pub method: Method,
        /// Number of seats to fill. Default: 1. If there are more seats than candidates, the rest stay vacant.
        pub seats: Option<u16>,
        /// Minimum number of options on a ballot that is not blank. Default: 1.
        pub min: Option<u16>,
        /// Maximum number of options on a ballot. Default: 1 for plurality and list methods, otherwise all.
        pub max: Option<u16>,
        /// Whether voters may leave the contest blank. Default: true.
        pub allow_blank: Option<bool>,
        /// The highest score, up to 100. Default: 5. Only for the method `score`.
        pub max_score: Option<u16>,
        /// The majority that a winner needs. Default: `most-votes`. Only for plurality, approval and score.
        pub majority: Option<MajorityRule>,
        /// Minimum turnout, as a percentage of the roll. Default: 0. For a ranking, for lists and in a meeting, it becomes a condition
        /// in `rules`.
        pub quorum_percent: Option<u8>,
        /// The total that `quorum_percent` refers to. Default: `voters`.
        pub quorum_of: Option<QuorumBase>,
        /// The rule for a tie for the last seat. Default: `fail` if all options are answers such as yes and no, otherwise `lot`. List
        /// methods always draw lots.
        pub ties: Option<TieRule>,
        /// The order in which voters see the options. Default: `listed`.
        pub order: Option<OptionOrder>,
        /// The rule for options that a ballot does not rank. Default: `last`. Only for `schulze` and `ranked-pairs`.
        pub unranked: Option<UnrankedRule>,
        /// Whether earlier stages of the count break a tie. Default: `decide`, or `ignore` if `tie_order` is given and the method is
        /// not `scottish-stv`. Only for `instant-runoff`, `scottish-stv` and `wigm-stv`.
        pub earlier_stages: Option<EarlierStagesRule>,
        /// The names of all options, in an order drawn before the election. It replaces the lot: the first of the tied options is
        /// chosen. The options are then listed in this order.
        pub tie_order: Option<Vec<String>>,
        /// Indexes of withdrawn options, from 0. They cannot be elected, and the count ignores them on every ballot.
        pub withdrawn: Option<Vec<u16>>,
        /// The options. Only a motion may omit them.
        pub options: Vec<OptionModel>,
        /// Any majority, in place of `majority`. Only for plurality, approval and score.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub required_majority: Option<MajorityModel>,
        /// Whether this is a motion: a plurality contest whose first option is for it and whose second is against it. A blank ballot
        /// abstains. Without `options`, they are For and Against. *No* and *Yes* are put in the right order, as the response shows.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub motion: Option<bool>,
        /// The full wording, up to 20,000 bytes.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub text: Option<String>,
        /// Up to ten documents.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub attachments: Option<Vec<AttachmentModel>>,
        /// Index of the option that means "re-open nominations", from 0. The seats that it wins stay vacant.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub reopen: Option<u16>,
        /// The candidates' photos and statements.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub presentations: Option<Vec<PresentationModel>>,
        /// Whether every voter has one vote here, whatever their weight.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub by_head: Option<bool>,
        /// Who may answer. Default: everyone on the roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub audience: Option<NewAudience>,
        /// Whether its candidates are to come from nominations. It then needs no options yet, and cannot be put to the vote. With
        /// `motion`, it only keeps a place in an election for members' motions, which get its rules.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub nominated: Option<bool>,
        /// Its own rules. Their `method` decides the one above, and their `seats`, `marks`, `points`, `unranked`, `by_head` and `motion`
        /// fill in what this request leaves out. To take the rules away from a draft, send `{}`: leaving them out is refused.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub rules: Option<RulesDocument>,
        /// Who is in each group that a condition of `rules` names in `among`. A group needs no entry, or only its name, if the meeting,
        /// an earlier contest or the draft that is replaced has it.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub groups: Option<Vec<NewAudience>>,
    }
}

/// Rules to read back. Give either `text` or `document`; with neither, the `rules` of `contest` are read.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct RulesToRead {
    /// A rules file, in TOML or JSON.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The same as an object.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document: Option<RulesDocument>,
    /// A table of candidates and their labels, as a CSV file or a workbook in Base64. The labels that the rules use are added
    /// to their `candidates`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub labels: Option<String>,
    /// The question to try them on.
    #[cfg_attr(feature = "openapi", oai(deserialize_with = "parse_contests"))]
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "read_contests")]
    pub contest: Option<NewContest>,
    /// The language of the sentences, such as `de`. Default: English.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}

impl NewContest {
    /// Creates a contest whose rules are all left to the gateway's defaults.
    #[must_use]
    pub fn new(title: String, method: CountMethodId, options: &[ContestOption]) -> Self {
        Self {
            title,
            method: method.into(),
            seats: None,
            min: None,
            max: None,
            allow_blank: None,
            max_score: None,
            majority: None,
            quorum_percent: None,
            quorum_of: None,
            ties: None,
            order: None,
            unranked: None,
            earlier_stages: None,
            tie_order: None,
            withdrawn: None,
            options: options.iter().map(OptionModel::from).collect(),
            required_majority: None,
            motion: None,
            text: None,
            attachments: None,
            reopen: None,
            presentations: None,
            by_head: None,
            audience: None,
            nominated: None,
            rules: None,
            groups: None,
        }
    }
}

impl released::NewContest {
    /// Creates a contest whose rules are all left to the gateway's defaults.
    #[must_use]
    pub fn new(title: String, method: CountMethodId, options: &[ContestOption]) -> Self {
        NewContest::new(title, method, options).into()
    }
}

/// The request for the same contest. It names its audience without saying who is in it, which only a meeting's vote may do.
impl From<&ContestModel> for NewContest {
    fn from(contest: &ContestModel) -> Self {
        let named = |known: &AudienceModel| NewAudience { name: Some(known.name.clone()), ..NewAudience::default() };
        Self {
            title: contest.title.clone(),
            method: contest.method,
            seats: Some(contest.seats),
            min: Some(contest.min),
            max: Some(contest.max).filter(|max| *max > 0 || contest.nominated.is_none()),
            allow_blank: Some(contest.allow_blank),
            max_score: Some(contest.max_score),
            majority: Some(contest.thresholds.majority),
            quorum_percent: Some(contest.thresholds.quorum_percent),
            quorum_of: Some(contest.thresholds.quorum_of),
            ties: Some(contest.thresholds.ties),
            order: Some(contest.order),
            unranked: contest.unranked,
            earlier_stages: contest.earlier_stages,
            tie_order: contest.tie_order.clone(),
            withdrawn: Some(contest.withdrawn.clone()),
            options: contest.options.clone(),
            required_majority: contest.required_majority,
            motion: contest.motion,
            text: contest.text.clone(),
            attachments: Some(contest.attachments.clone()),
            reopen: contest.reopen,
            presentations: Some(contest.presentations.clone()),
            by_head: contest.by_head,
            audience: contest.audience.as_ref().map(named),
            nominated: contest.nominated,
            rules: contest.rules.clone(),
            groups: (!contest.groups.is_empty()).then(|| contest.groups.iter().map(named).collect()),
        }
    }
}

impl NewContest {
    /// Returns the JSON of a contest with what it implies filled in. The gateway names a missing field by it.
    #[doc(hidden)]
    #[must_use]
    pub fn completed_json(contest: Value) -> Value {
        completed(contest)
    }
}

fn read_contests<'de, T: serde::de::DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
    serde_json::from_value(completed(Value::deserialize(deserializer)?)).map_err(serde::de::Error::custom)
}

#[cfg(feature = "openapi")]
fn parse_contests<T: poem_openapi::types::ParseFromJSON>(contests: Option<Value>) -> poem_openapi::types::ParseResult<T> {
    T::parse_from_json(contests.map(completed))
}

/// Fills in the method and the options where a motion or a contest's rules imply them, so that they can stay required for all other
/// contests. It takes a list or a single contest.
fn completed(mut contests: Value) -> Value {
    let all = match &mut contests {
        Value::Array(all) => all.as_mut_slice(),
        one => std::slice::from_mut(one),
    };
    for contest in all.iter_mut().filter_map(Value::as_object_mut) {
        complete_motion(contest);
        complete_from_rules(contest);
    }
    contests
}

/// The gateway replaces this method with that of the rules. Only where they leave the ballot for people on lists open does it stay.
fn complete_from_rules(contest: &mut Map<String, Value>) {
    let Some(rules) = contest.get("rules") else { return };
    let is_motion = rules["motion"] == true;
    let decides_method = ["method", "ballot", "points", "total_points"].into_iter().any(|key| !rules[key].is_null());
    if is_motion {
        contest.entry("method").or_insert_with(|| json!("plurality"));
        contest.entry("options").or_insert_with(|| json!([]));
    } else if decides_method {
        contest.entry("method").or_insert_with(|| json!("approval"));
    }
}
