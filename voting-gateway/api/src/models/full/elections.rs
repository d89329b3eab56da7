//! An election, and its entry in a list.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, Question, Secrecy, Terms, VoteOf};
use voting_core::{Digest, Timestamp};

use super::ContestModel;
use crate::models::declare::{each, if_any, with_views};
use crate::models::fields::{InvalidField, invalid_as_default, parse, valid, valid_option};
use crate::models::{
    AwaitedDecision, AwaitedPaper, CorrectionModel, HelperDuty, LanguagesModel, PaperRule, ProxyRulesModel, QuorumRule,
    ReplacedElection, RestoreModel, RollExtensionModel, RollRepair, RollUnits, SealingModel, StruckModel, VoteDifference,
    VoterStanding, WithdrawalModel,
};

with_views! {
    /// An election with all its details.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default, PartialEq, Eq)]
    pub struct Election: FromView {
        /// Id.
        pub id: String,
        /// Title.
        pub title: String,
        /// Description.
        #[serde(default)]
        pub description: String,
        /// When voting opens, if `timing` is fixed. Otherwise it binds nobody, and is 1970-01-01 if none was given.
        pub start_date: String,
        /// The closing time in the definition, or the end of the year 9999 if none was given. A client needs it to compute `context`.
        pub end_date: String,
        /// The closing time in force: `end_date`, or a later time if voting was prolonged. It binds only if `timing` is fixed.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        pub closes_at: String,
        /// When it was opened.
        #[serde(skip_serializing)]
        pub opened_at: Option<String>,
        /// When it was closed.
        #[serde(skip_serializing)]
        pub closed_at: Option<String>,
        /// Name of the office that created the election.
        #[serde(default)]
        pub created_by: String,
        /// Addresses of eligible voters. Empty unless the caller runs the election, is no program token, and owes no confirmation.
        #[serde(default, skip_serializing)]
        pub eligible_voters: Vec<String>,
        /// The questions.
        pub contests: Vec<ContestModel> => each,
        /// draft, ready, scheduled, open, closed, tallied, published or cancelled.
        pub phase: String,
        /// fixed or officer.
        pub timing: String,
        /// first-counts or last-counts.
        pub revote: String,
        /// The people who may see results before they are published: voters, public or after-close.
        pub results: String,
        /// sealed (choices are encrypted) or open (the ledger stores them unencrypted, under a pseudonym).
        pub secrecy: String,
        /// Trustees, ceremony and key of a sealed election.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub sealing: Option<SealingModel>,
        /// Present if the result would reveal how individuals voted. Such a result is not published automatically. Only organisers
        /// see this field, between count and publication.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub discloses: Option<DisclosureModel> => if_any,
        /// Number of voters on the roll, without any who have been struck from it.
        #[serde(default)]
        pub roll_size: u64,
        /// Total weight of those voters. Omitted if the ledger does not record it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub roll_weight: Option<u64>,
        /// Voters who were added after the election was published.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub roll_extensions: Vec<RollExtensionModel>,
        /// Options withdrawn after the election was published, in addition to `withdrawn` in `contests`.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub withdrawals: Vec<WithdrawalModel>,
        /// Number of voters with a certified key.
        #[serde(default)]
        pub certified: u64,
        /// Number of voters whose ballot counts.
        #[serde(default)]
        pub voted: u64,
        /// Number of recorded ballots, including replaced ones.
        #[serde(default)]
        pub ballots: u64,
        /// The reason for the cancellation.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub cancel_reason: Option<String>,
        /// Merkle root of the roll. Present once the roll is frozen and no more keys are certified.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "valid_option::<Digest, _>")]
        pub frozen_roll: Option<String>,
        /// Digest of the chain and the definition. Open ballots are bound to it.
        pub context: String,
        /// Id of the chain that records the election.
        pub chain: String,
        /// The digest that sealed ballots are bound to, once the key is fixed. Otherwise equal to `context`.
        #[serde(default, skip_serializing)]
        pub ballot_context: String,
        /// The key that certifies voters' keys. A client needs it to compute `context`.
        #[serde(default, skip_serializing_if = "String::is_empty", deserialize_with = "valid::<PublicKey, _>")]
        pub registrar: String,
        /// Whether the caller has voted.
        #[cfg_attr(feature = "openapi", oai(rename = "hasVoted"))]
        #[serde(rename = "hasVoted", default)]
        pub has_voted: bool,
        /// Whether the caller is on the roll.
        #[serde(default)]
        pub eligible: bool,
        /// Whether the caller runs the election.
        #[serde(default, skip_serializing)]
        pub managed: bool,
        /// Present if the caller does not run the election, but helps with this one duty.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub duty: Option<HelperDuty>,
        /// The caller's certified key.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub my_key: Option<String>,
        /// The weight of the caller's vote, if they are on the roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub my_weight: Option<u64>,
        /// Sequence number of the caller's ballot that counts.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub my_sequence: Option<u32>,
        /// Why the caller cannot vote now: not_signed_in, not_on_roll, not_open_yet, closed, already_voted or cancelled.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reason: Option<String>,
        /// Where the caller stands. Omitted for a meeting, and by older gateways.
        // It is read as `None` if it has a word that this version does not know.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub standing: Option<VoterStanding>,
        /// The restores of the server from a backup while this election was unfinished, the oldest first. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub restores: Vec<RestoreModel>,
        /// Present while the store has lost recent changes to the roll. Some voters may be unable to vote until it is repaired.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub roll_outdated: Option<bool>,
        /// The repairs of the roll after its announcement, the oldest first. Omitted if there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub roll_repairs: Vec<RollRepair>,
        /// The lowest sequence number to give a new ballot. Present after a restore if the last ballot counts, so that a copy of a
        /// lost ballot cannot override the new one.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub least_sequence: Option<u32>,
        /// Present until a sealed election closes if its result is likely to reveal votes, because of the weights on the roll, or
        /// of those entitled to a meeting's vote. Tell voters before they cast.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub weights_may_reveal: Option<bool>,
        /// Present until a sealed election closes if so few people are behind one of its sums that it may show how they voted. A voter
        /// gets only the sums that have their own ballot, or one for which they hold a proxy. Tell them before they cast. A meeting's
        /// vote has this until it is called, and then its own `warning`.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub small_sums: Option<crate::SecrecyWarning>,
        /// Present for organisers while an election or a vote with a partner is open, if too few people have voted for its online
        /// ballots to be counted. Each question needs three, and a holder of proxies is one person. After the close, it is present
        /// if the paper marks so far would leave too few.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub lacks_voters: Option<bool>,
        /// Present with `lacks_voters` if the partner's administrator can accept a count of too few people. Otherwise the partner runs
        /// release 0.1.3, and the step that would lead there is refused.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub partner_can_accept: Option<bool>,
        /// Present for organisers in a network, from the announcement until the end, while no scheduled backup has the election's keys
        /// and roll. If Redis then lost its data, nobody could vote, and secret ballots could not be counted.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub lacks_backup: Option<bool>,
        /// Present if the election's own rules are applied by an earlier edition of the count: the number of that edition.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub earlier_edition: Option<u8>,
        /// Present if the election allows paper ballots: which ballot counts if somebody votes both ways.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub paper: Option<PaperRule>,
        /// Present while a closed election cannot be decrypted or counted because of its paper ballots.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub awaits_paper: Option<AwaitedPaper>,
        /// Present while the count of a closed election waits for a person's decision. If the result is held, only those who run the
        /// election are told of a tie.
        // It is read as `None` if it has a word that this version does not know.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub awaits: Option<AwaitedDecision>,
        /// Present if the election announced that voters may be struck from its roll: how many have been, and why.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub struck: Option<StruckModel>,
        /// Present if the election has announced that ineligible voters may be struck from the roll before the count.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub striking: Option<bool>,
        /// Present if the election or meeting allows proxies. A vote has those of its meeting, and omits this field.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub proxies: Option<ProxyRulesModel>,
        /// The meeting's id, if this is a meeting or one of its votes.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub meeting: Option<String>,
        /// The names of a meeting's audiences, in the order of its terms. A vote has them too if one of its questions has an `audience` or
        /// `groups`.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub meeting_audiences: Vec<String>,
        /// Present if this is a meeting: the attendance that a vote needs. A meeting's own contest means nothing.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub quorum_rule: Option<QuorumRule>,
        /// The id of the vote that this vote repeats, or whose run-off it is.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub follows: Option<String>,
        /// Present if the election has its texts in further languages.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub languages: Option<LanguagesModel>,
        /// The salted hash of the record of the nominations that led to the options, in hex. Ballots are bound to it.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub nominations_hash: Option<String>,
        /// In the response to creating or replacing a draft: the request's labels that were left out because no rule needs them, such
        /// as `born` or `gender=man`.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub dropped_labels: Option<Vec<String>>,
        /// The corrections of typos, the oldest first. A meeting also lists those of its votes. Show them wherever you show the wording.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub corrections: Vec<CorrectionModel>,
        /// Present if this election replaces another, or will once it is announced.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaces: Option<ReplacedElection>,
        /// The id of the newest election that has been announced in this one's place, if the caller may see it. `POST /auth/link` takes
        /// this election's access codes for that one too.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaced_by: Option<String>,
        /// The id of the draft that is to replace this election. Only for those who run both.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replacement_draft: Option<String>,
        /// How the draft of a replacement or a run-off differs from the earlier election, and what else to check in a draft. Only for
        /// those who run it.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub differences: Vec<VoteDifference>,
        /// What the weights stand for. In JSON, its fields stand beside the others.
        #[cfg_attr(feature = "openapi", oai(flatten))]
        #[serde(flatten)]
        added pub units: RollUnits,
    }

    /// The ways in which the result of a sealed election would reveal how individuals voted.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default, PartialEq, Eq)]
    pub struct DisclosureModel: FromView {
        /// The number of people who voted. Present if it is so small that each learns much about the others. A holder of proxies is
        /// one person.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub few: Option<u64>,
        /// Indexes of the contests in which all ballots agree, from 0.
        #[serde(default)]
        pub alike: Vec<u16>,
        /// Indexes of the contests in which the sums and the ballots' weights show how at least one voter chose, from 0.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub weights: Vec<u16>,
        /// Indexes of the contests for which the gateway could not rule that out.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub weights_undecided: Vec<u16>,
        /// Indexes of the contests with too few ballots, if others have enough. `few` is then the smallest of their numbers.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub few_in: Vec<u16>,
        /// The groups whose separate sums reveal votes, where a contest's rules ask for such sums.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub groups: Vec<crate::GroupDisclosure>,
    }

    /// An election in a list.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    pub struct ElectionListItem: FromView {
        /// Id.
        pub id: String,
        /// Title.
        pub title: String,
        /// Description.
        #[serde(default)]
        pub description: String,
        /// When voting opens.
        #[serde(deserialize_with = "valid::<Timestamp, _>")]
        pub start_date: String,
        /// When voting closes.
        pub end_date: String,
        /// Whether the caller has voted.
        #[cfg_attr(feature = "openapi", oai(rename = "hasVoted"))]
        #[serde(rename = "hasVoted", default)]
        pub has_voted: bool,
        /// The election's phase.
        pub phase: String,
        /// Whether the caller is on the roll.
        #[serde(default)]
        pub eligible: bool,
        /// Whether the caller runs the election.
        #[serde(default, skip_serializing)]
        pub managed: bool,
        /// Present if the caller does not run the election, but helps with this one duty.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub duty: Option<HelperDuty>,
        /// Number of voters on the roll.
        #[serde(default)]
        pub roll_size: u64,
        /// Number of voters whose ballot counts.
        #[serde(default)]
        pub voted: u64,
        /// open or sealed.
        #[serde(default, skip_serializing)]
        pub secrecy: String,
        /// fixed or officer. The dates bind only if it is fixed.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub timing: Option<String>,
        /// The title in further languages, by their codes. Omitted if it has no translation.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub titles: Option<BTreeMap<String, String>>,
        /// The id of the newest election that has been announced in this one's place, if that is in the list too.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub replaced_by: Option<String>,
        /// Present if the caller runs the election, and its personal data has been erased. Its roll cannot be copied then.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub erased: Option<bool>,
        /// Where the caller stands. Omitted by older gateways.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub standing: Option<VoterStanding>,
    }

    released {
        use super::super::contests::released::ContestModel;
    }
}

impl Election {
    /// Rebuilds the terms for questions, their own rules, striking, paper, proxies, meetings, languages and nominations. The term for
    /// the key is in the [ceremony](crate::CeremonyModel::charter).
    pub fn terms(&self) -> Result<Terms, InvalidField> {
        let mut audiences = self.meeting_audiences.clone();
        let mut questions = self.contests.iter().map(|contest| contest.question(&mut audiences)).collect::<Result<Vec<_>, _>>()?;
        if questions.is_empty() {
            // A meeting's audiences need the one question of its own contest.
            questions.push(Question::default());
        }
        let bylaws = self.contests.iter().map(ContestModel::bylaws).collect::<Result<_, _>>()?;
        let terms = Terms::default().with_questions(audiences, questions).with_bylaws(bylaws);
        let terms = terms.with_striking(self.striking == Some(true));
        let terms = match (&self.quorum_rule, &self.meeting) {
            (Some(rule), _) => terms.with_meeting(rule.quorum()?),
            (None, Some(id)) => {
                terms.with_vote(VoteOf { meeting: parse("meeting", id)?, follows: parse("follows", &self.follows)? })
            }
            (None, None) => terms,
        };
        let terms = terms.with_languages(self.languages.clone().map(Into::into));
        let terms = terms.with_nominations(parse("nominations_hash", &self.nominations_hash)?);
        Ok(terms.with_paper(self.paper.map(Into::into)).with_proxies(self.proxies.map(Into::into)))
    }
}

impl released::Election {
    /// Rebuilds the definition that the authorities and the ballots refer to.
    pub fn definition(&self) -> Result<ElectionDefinition, InvalidField> {
        Ok(ElectionDefinition {
            id: parse("id", &self.id)?,
            title: self.title.clone(),
            description: self.description.clone(),
            contests: parse("contests", &self.contests)?,
            opens_at: parse("start_date", &self.start_date)?,
            closes_at: parse("end_date", &self.end_date)?,
            timing: parse("timing", &self.timing)?,
            revote: parse("revote", &self.revote)?,
            secrecy: match &self.sealing {
                Some(sealing) => Secrecy::Sealed(sealing.trustees()?),
                None => Secrecy::Open,
            },
            results: parse("results", &self.results)?,
            registrar: parse("registrar", &self.registrar)?,
            created_by: self.created_by.clone(),
        })
    }
}
