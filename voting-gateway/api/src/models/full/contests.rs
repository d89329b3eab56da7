//! A question of an election, with its options and rules.

use serde::{Deserialize, Serialize};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::{RequiredMajority, Settings};
use voting_core::election::{Charter, Contest, Question};
use voting_core::state::ElectionState;

use crate::models::contests::lenient_options;
use crate::models::declare::with_views;
use crate::models::fields::{InvalidField, is_default, null_as_default, parse};
use crate::models::{
    AttachmentModel, AudienceModel, EarlierStagesRule, MajorityModel, Method, OptionModel, OptionOrder, PresentationModel,
    RulesDocument, ThresholdsModel, UnrankedRule, WithdrawalModel, awaits_nominations, is_kept_place, takes_all,
};

with_views! {
    /// A question on the ballot.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(PartialEq, Eq)]
    pub struct ContestModel: FromView {
        /// The question.
        pub title: String,
        /// The count method.
        pub method: Method,
        /// Number of seats to fill.
        pub seats: u16,
        /// Minimum number of options on a ballot that is not blank.
        pub min: u16,
        /// Maximum number of options on a ballot.
        pub max: u16,
        /// Whether voters may leave the contest blank.
        pub allow_blank: bool,
        /// The highest score, or 0 if the method uses no scores.
        #[serde(default)]
        pub max_score: u16,
        /// The conditions for winning.
        #[serde(default)]
        pub thresholds: ThresholdsModel,
        /// The order in which voters see the options. Ballots and results always use the indexes in `options`.
        #[serde(default, skip_serializing_if = "is_default")]
        pub order: OptionOrder,
        /// The rule for options that a ballot does not rank. Omitted if it is the default.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        pub unranked: Option<UnrankedRule>,
        /// Whether earlier stages of the count break a tie. Omitted if it is the default.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        pub earlier_stages: Option<EarlierStagesRule>,
        /// The names of the options in listed order. Present only if that order breaks ties.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        pub tie_order: Option<Vec<String>>,
        /// Indexes of withdrawn options, from 0.
        #[serde(default)]
        pub withdrawn: Vec<u16>,
        /// The options. Ballots refer to them by index, from 0.
        #[serde(deserialize_with = "lenient_options")]
        pub options: Vec<OptionModel>,
        /// The majority that a winner needs. Present only if `thresholds.majority` cannot express it.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub required_majority: Option<MajorityModel>,
        /// Present if this is a motion. The first option is then for it, the second is against it, and a blank ballot abstains.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub motion: Option<bool>,
        /// The full wording.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub text: Option<String>,
        /// The documents. Check a file's hash before showing it.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "null_as_default")]
        added pub attachments: Vec<AttachmentModel>,
        /// Index of the option that means "re-open nominations", from 0.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub reopen: Option<u16>,
        /// The candidates' photos and statements, in the order of the options.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "null_as_default")]
        added pub presentations: Vec<PresentationModel>,
        /// Present if every voter has one vote here, whatever their weight.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub by_head: Option<bool>,
        /// Who may answer. Omitted if everyone may. The election's terms list the audiences in the order in which they first appear:
        /// each contest's `audience`, and then its `groups`.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub audience: Option<AudienceModel>,
        /// Present while it waits for nominations. `options` has the candidates so far, and `max` is 0 if voters may choose them all.
        /// With `motion`, it only keeps a place for members' motions.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub nominated: Option<bool>,
        /// Its own rules, exactly as the ledger has them. If they name a `method`, that counts in place of the one above. Omitted if it
        /// has none.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub rules: Option<RulesDocument>,
        /// The groups that its conditions name in `among`, in the order in which they first do.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "null_as_default")]
        added pub groups: Vec<AudienceModel>,
        /// The people who have left its closed lists since the announcement. `rules` still has them.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "null_as_default")]
        added pub withdrawn_people: Vec<WithdrawalModel>,
    }
}

impl ContestModel {
    /// Creates a contest without seats, options or further rules.
    #[must_use]
    pub fn new(title: String, method: Method) -> Self {
        Self {
            title,
            method,
            seats: 0,
            min: 0,
            max: 0,
            allow_blank: false,
            max_score: 0,
            thresholds: ThresholdsModel::default(),
            order: OptionOrder::default(),
            unranked: None,
            earlier_stages: None,
            tie_order: None,
            withdrawn: Vec::new(),
            options: Vec::new(),
            required_majority: None,
            motion: None,
            text: None,
            attachments: Vec::new(),
            reopen: None,
            presentations: Vec::new(),
            by_head: None,
            audience: None,
            nominated: None,
            rules: None,
            groups: Vec::new(),
            withdrawn_people: Vec::new(),
        }
    }

    /// Describes the contests of an election.
    #[must_use]
    pub fn all(election: &ElectionState) -> Vec<Self> {
        let terms = election.terms();
        let audience = |index: usize| {
            let size = election.determinations().left_in(index, election.audience_sizes().get(index).copied().unwrap_or_default());
            let name = terms.audiences().get(index)?.clone();
            Some(AudienceModel { name, voters: size.voters, weight: size.weight })
        };
        let group = |name: &str| terms.audiences().iter().position(|known| known == name).and_then(audience);
        let withdrawn = WithdrawalModel::of_listed_people(election);
        let describe = |(place, contest): (usize, &Contest)| {
            let (question, bylaws) = (terms.question(place), terms.bylaws(place));
            Self {
                rules: RulesDocument::unless_empty(bylaws),
                groups: bylaws.groups().into_iter().filter_map(group).collect(),
                withdrawn_people: withdrawn.iter().filter(|gone| usize::from(gone.contest) == place).cloned().collect(),
                ..Self::of(contest, question, question.audience.map(usize::from).and_then(audience))
            }
        };
        election.definition().contests.iter().enumerate().map(describe).collect()
    }

    /// Describes the contests of a charter that has no roll yet.
    #[doc(hidden)]
    #[must_use]
    pub fn of_charter(Charter { definition, terms }: &Charter) -> Vec<Self> {
        let empty = |name: &str| AudienceModel { name: name.to_owned(), voters: 0, weight: 0 };
        let mut models = Vec::new();
        for (place, contest) in definition.contests.iter().enumerate() {
            let question = terms.question(place);
            let audience = question.audience.and_then(|index| terms.audiences().get(usize::from(index)));
            let mut model = Self::of(contest, question, audience.map(|name| empty(name)));
            model.rules = RulesDocument::unless_empty(terms.bylaws(place));
            model.groups = terms.bylaws(place).groups().into_iter().map(empty).collect();
            models.push(model);
        }
        models
    }

    /// Parses its own rules, which are empty if it has none.
    pub fn bylaws(&self) -> Result<Bylaws, InvalidField> {
        self.rules.as_ref().map_or_else(|| Ok(Bylaws::default()), RulesDocument::bylaws)
    }

    fn of(contest: &Contest, question: &Question, audience: Option<AudienceModel>) -> Self {
        let Settings { unranked, earlier_stages, tie_order, .. } = contest.settings();
        let awaits = awaits_nominations(contest);
        Self {
            title: contest.title.clone(),
            method: contest.method.into(),
            seats: contest.seats,
            min: contest.min,
            max: if awaits && takes_all(contest) { 0 } else { contest.max },
            allow_blank: contest.allow_blank,
            max_score: contest.max_score,
            thresholds: ThresholdsModel {
                majority: contest.thresholds.majority.into(),
                quorum_percent: contest.thresholds.quorum_percent,
                quorum_of: contest.thresholds.quorum_of().into(),
                ties: contest.thresholds.ties().into(),
            },
            order: contest.order().into(),
            unranked: unranked.map(Into::into),
            earlier_stages: earlier_stages.map(Into::into),
            tie_order: (!tie_order.is_empty()).then(|| contest.options.iter().map(|option| option.name.clone()).collect()),
            withdrawn: contest.withdrawn.clone(),
            options: contest.options.iter().filter(|option| !is_kept_place(&option.name)).map(OptionModel::from).collect(),
            required_majority: question.majority.map(Into::into),
            motion: question.is_motion.then_some(true),
            text: Some(question.text.clone()).filter(|text| !text.is_empty()),
            attachments: question.attachments.iter().map(Into::into).collect(),
            reopen: question.reopen,
            presentations: question.presentations.iter().map(Into::into).collect(),
            by_head: question.is_by_head.then_some(true),
            audience,
            nominated: awaits.then_some(true),
            rules: None,
            groups: Vec::new(),
            withdrawn_people: Vec::new(),
        }
    }

    /// Rebuilds the question, and adds its audience and its groups to `audiences` if they are new.
    pub(super) fn question(&self, audiences: &mut Vec<String>) -> Result<Question, InvalidField> {
        let mut place_of = |AudienceModel { name, .. }: &AudienceModel| {
            audiences.iter().position(|known| known == name).unwrap_or_else(|| {
                audiences.push(name.clone());
                audiences.len() - 1
            })
        };
        let place = self.audience.as_ref().map(&mut place_of);
        for group in &self.groups {
            place_of(group);
        }
        let majority = self.required_majority.map(RequiredMajority::try_from).transpose();
        Ok(Question {
            is_motion: self.motion.unwrap_or_default(),
            text: self.text.clone().unwrap_or_default(),
            attachments: self.attachments.iter().map(AttachmentModel::attachment).collect::<Result<_, _>>()?,
            majority: majority.map_err(|error| InvalidField::new("required_majority", error))?,
            reopen: self.reopen,
            audience: parse("audience", &place)?,
            is_by_head: self.by_head.unwrap_or_default(),
            presentations: self.presentations.iter().map(PresentationModel::presentation).collect::<Result<_, _>>()?,
        })
    }
}
