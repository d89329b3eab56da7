//! The statements of an account. Each is a field, so that a reader ignores those that it does not know.

use serde::{Deserialize, Serialize};
use voting_core::count::Edition;
use voting_core::count::bylaws::Bylaws;
use voting_core::count::findings::Findings;
use voting_core::count::internal::QuestionRules;
use voting_core::election::Contest;

use super::{CorrectedName, EarlierCountAccount, MisleadingSides, OtherResultAccount};
use crate::{
    AnnouncedOutcome, AnnouncedVerdict, AnnouncedWinner, CountedBy, FindingsDocument, MajorityModel, Method, PaperShare,
    QuorumBase, RestoreModel, RollModel, RulesDocument, Scale, UnopenedBallots, UnopenedEffectModel, WithdrawalModel,
};

/// What one contest decided, and why. Weights and votes that are numbers are in the ledger's units: see `decimals`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct ResultAccount {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// The question.
    pub title: String,
    /// What its options are.
    pub kind: QuestionKind,
    /// What the ballots decided, as it is certified. A casting vote or a further round does not change it: the result's `outcomes`
    /// say what stands.
    pub verdict: PlainVerdict,
    /// The count method, unless there is a `counted_by`. Then it only says how a ballot was filled in.
    pub method: Method,
    /// The method that counts, if the contest's own rules name one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counted_by: Option<CountedBy>,
    /// Number of seats to fill.
    pub seats: u16,
    /// The seats that went to "re-open nominations", "none of the above", or an answer such as "abstain" among candidates.
    pub vacant_seats: u16,
    /// The seats that stay unfilled although others were filled.
    pub unfilled_seats: u16,
    /// Decimal places of this contest's votes: with 2, a number of 43275 means 432.75 votes.
    pub decimals: u8,
    /// What the options' `deciding` figures are.
    pub figure: DecidingFigure,
    /// The options, best first. A motion has for, then against. Empty if no ballot was opened.
    pub options: Vec<OptionAccount>,
    /// Number of ballots, including blank and invalid ones.
    pub ballots: u64,
    /// Their total weight.
    pub weight: u64,
    /// Weight of the blank ballots. In a motion they are abstentions.
    pub blank: u64,
    /// Weight of the invalid ballots.
    pub invalid: u64,
    /// The number of votes that equals 100 %: the base of the `majority`, or else the valid votes. Omitted if shares do not apply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share_of: Option<u64>,
    /// The majority that a winner needs. Omitted if the most votes win.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub majority: Option<MajorityAccount>,
    /// The turnout that the contest needs. Omitted if it needs none, and until the result is final. Other conditions are only in
    /// `findings`, and if one of those is missed, this is omitted too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<QuorumAccount>,
    /// Those who could answer.
    pub entitled: RollModel,
    /// Those against whom the majority and the quorum are measured. They are the entitled, unless the majority `includes_absent`.
    pub roll: RollModel,
    /// The name of the group that could answer. Omitted if everyone could.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<String>,
    /// Whether every voter had one vote, whatever their weight.
    pub by_head: bool,
    /// The ties on which a seat may have depended, in the order of the count. One that is not between options, or is only about the
    /// names of seats, is only in `findings`.
    pub ties: Vec<TieAccount>,
    /// The part of the figures that rests on the tellers' word. Omitted if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper: Option<PaperShare>,
    /// The online ballots that stay sealed beside those on paper. Omitted if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unopened: Option<UnopenedBallots>,
    /// The number of members who were represented by proxy when a meeting's vote was called. Omitted if there were none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub represented: Option<u64>,
    /// The options that were withdrawn after the election was announced.
    pub withdrawals: Vec<WithdrawalModel>,
    /// The restores of the server while the election was unfinished.
    pub restores: Vec<RestoreModel>,
    /// The contest's own rules, without the people who have withdrawn from closed lists. Omitted if it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rules: Option<RulesDocument>,
    /// What the count found under them. Omitted until the result is final, and if it is withheld.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub findings: Option<FindingsDocument>,
    /// The findings in English sentences, and whatever else the figures do not show, such as a winner without a vote. A contest
    /// without `rules` can have the latter too. `GET /elections/{id}/rules` has them in other languages. Omitted if there are none.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub explanations: Vec<String>,
    /// The number of voters who could have answered, but were struck from the roll. No other figure includes them. Omitted if there
    /// are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub struck: Option<u64>,
    /// Present if the `vacant_seats` went to an option such as "none of the above", which does not re-open nominations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub without_reopening: Option<bool>,
    /// The counts that a limit made it necessary to repeat, in order. The `options`, and the contest's `rounds` and `pairs`, are those
    /// of the last count. Omitted if there was only one.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier_counts: Vec<EarlierCountAccount>,
    /// Present if the result was certified under the earlier counting rules, and today's give another. It stands as certified.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_result: Option<OtherResultAccount>,
    /// The people on closed lists whose names were corrected. The rest of the account has their original names. Omitted if there
    /// are none.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub corrected_people: Vec<CorrectedName>,
    /// The edition of the counting rules: 1 for the earlier ones, 2 for today's. Omitted by older gateways, which have only the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub edition: Option<u8>,
    /// Present if a motion was announced with, say, "No" as its first option, which counts in favour. Show it beside the verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub misleading_sides: Option<MisleadingSides>,
    /// Present if the question is a poll, whose result reads "Most votes: Pizza". A tie between its answers decides nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub poll: Option<bool>,
}

impl ResultAccount {
    /// Returns the scale of this contest's weights and votes.
    #[must_use]
    pub fn scale(&self) -> Scale {
        Scale::new(self.decimals).unwrap_or_default()
    }

    /// Whether the motion is carried. One without a quorum or without votes is not. Returns `None` if the question is no motion, or
    /// has no result.
    #[must_use]
    pub fn carried(&self) -> Option<bool> {
        let has_result = !matches!(self.verdict, PlainVerdict::Pending | PlainVerdict::Withheld);
        (self.kind == QuestionKind::Motion && has_result).then_some(self.verdict == PlainVerdict::Carried)
    }

    /// Lists the candidates, lists or answers that have won, best first. A motion has none.
    pub fn winners(&self) -> impl Iterator<Item = &OptionAccount> {
        self.options.iter().filter(|option| option.mark == Some(OptionMark::Won))
    }

    /// Returns the names of the [winners](Self::winners). Where lists have people, it names those, in the order of their seats.
    #[must_use]
    pub fn winner_names(&self) -> Vec<String> {
        self.people_on_lists().unwrap_or_else(|| self.winners().map(|option| option.name.clone()).collect())
    }

    /// Returns the edition in which to read the contest's own rules.
    #[must_use]
    pub fn edition(&self) -> Edition {
        self.edition.map_or(Edition::First, |number| Edition::numbered(number).unwrap_or(Edition::LATEST))
    }

    /// Parses the contest's own rules. Returns `None` if it has none, or if this version cannot read them.
    #[must_use]
    pub fn bylaws(&self) -> Option<Bylaws> {
        self.rules.as_ref()?.bylaws().ok()
    }

    /// Whether it [has rules to read back](QuestionRules::has_rules_to_state), even if this version cannot parse them.
    #[doc(hidden)]
    #[must_use]
    pub const fn has_rules_to_state(&self) -> bool {
        self.rules.is_some()
    }

    /// Returns the rules by which it was counted, given its contest and its parsed [`bylaws`](Self::bylaws).
    #[doc(hidden)]
    #[must_use]
    pub const fn rules_for<'a>(&self, contest: &'a Contest, bylaws: &'a Bylaws) -> QuestionRules<'a> {
        QuestionRules { contest, bylaws, is_by_head: self.by_head }
    }

    /// Whether it is withheld because the sums that its conditions need would have been those of too few voters: in one of their
    /// groups, in several, or in none. Many may have voted overall.
    #[must_use]
    pub fn is_withheld_for_group(&self) -> bool {
        let adds_up_groups = |bylaws: Bylaws| bylaws.views(self.by_head).iter().any(|view| view.has_sums && view.among.is_some());
        self.verdict == PlainVerdict::Withheld && self.bylaws().is_some_and(adds_up_groups)
    }

    /// Parses the findings. Returns `None` if there are none, or if this version cannot read them.
    #[must_use]
    pub fn findings(&self) -> Option<Findings> {
        self.findings.as_ref()?.findings().ok()
    }

    /// Returns the people who have a seat, if they are not the options but stand on them.
    fn people_on_lists(&self) -> Option<Vec<String>> {
        let seated = self.findings().filter(|_| self.kind == QuestionKind::Lists)?.seated;
        (!seated.is_empty()).then(|| seated.into_iter().map(|seated| seated.who.name).collect())
    }

    /// Lists the options that were in a tie that ended in this way, best first.
    pub fn tied(&self, ended_by: TieEnding) -> impl Iterator<Item = &OptionAccount> {
        self.options
            .iter()
            .filter(move |option| self.ties.iter().any(|tie| tie.ended_by == ended_by && tie.between.contains(&option.option)))
    }

    /// Returns what may be said while the figures are held back. It has no figure, no tie and no order of finishing.
    #[must_use]
    pub fn announced(&self) -> AnnouncedVerdict {
        let outcome = match self.verdict {
            PlainVerdict::Pending | PlainVerdict::Withheld | PlainVerdict::NoQuorum => AnnouncedOutcome::Undecided,
            _ if self.ballots == 0 => AnnouncedOutcome::Undecided,
            PlainVerdict::Carried => AnnouncedOutcome::Carried,
            PlainVerdict::Elected => AnnouncedOutcome::Elected,
            PlainVerdict::Answered => AnnouncedOutcome::Answered,
            _ if self.kind.is_proposal() => AnnouncedOutcome::Rejected,
            _ => AnnouncedOutcome::Nobody,
        };
        let is_inconclusive = self.unopened.is_some_and(|unopened| unopened.effect == Some(UnopenedEffectModel::NotRuledOut));
        AnnouncedVerdict {
            inconclusive: is_inconclusive.then_some(true),
            misleading_sides: self.misleading_sides.clone(),
            ..AnnouncedVerdict::new(self.title.clone(), outcome, self.winners_as_listed())
        }
    }

    fn winners_as_listed(&self) -> Vec<AnnouncedWinner> {
        if let Some(mut people) = self.people_on_lists() {
            let listed = self.bylaws().unwrap_or_default().candidates;
            people.sort_by_cached_key(|name| listed.iter().position(|candidate| candidate.name == *name));
            return people.into_iter().map(|name| AnnouncedWinner::new(name, 1)).collect();
        }
        let mut won: Vec<_> = self.winners().collect();
        won.sort_by_key(|option| option.option);
        won.into_iter().map(|option| AnnouncedWinner::new(option.name.clone(), option.seats)).collect()
    }
}

/// What a contest's options are.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionKind {
    /// People, or other things that are elected.
    Candidates,
    /// Party lists, which win any number of seats.
    Lists,
    /// Answers such as yes and no.
    Answers,
    /// For and against.
    Motion,
}

impl QuestionKind {
    /// Whether the contest settles a matter, and elects nobody.
    #[must_use]
    pub const fn is_proposal(self) -> bool {
        matches!(self, Self::Answers | Self::Motion)
    }
}

/// What a contest decided, in one word.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PlainVerdict {
    /// The count is not certified yet.
    Pending,
    /// The motion is carried.
    Carried,
    /// The motion is rejected.
    Rejected,
    /// At least one candidate or list is elected.
    Elected,
    /// An answer has won. It may be no, or the default option of a ranking.
    Answered,
    /// "Re-open nominations" or "none of the above" has won, and no candidate has.
    Vacant,
    /// The turnout is too low, or another quorum of the contest's own rules is missed.
    NoQuorum,
    /// No option has the required majority.
    NoMajority,
    /// The leading options are tied, and the rules allow no lot.
    Tied,
    /// No valid vote was cast.
    NoVotes,
    /// There is no result, because too few voted online for their ballots to be decrypted: overall, or in a part of the voters that
    /// the contest's conditions set apart.
    Withheld,
    /// Votes were cast, but the contest's own rules give nobody a seat. The `explanations` say why.
    NobodyQualified,
}

/// The figure that decides between a contest's options.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum DecidingFigure {
    /// Votes.
    Votes,
    /// Scores, or the points of a Borda count.
    Points,
    /// First preferences, if there was no further round or the count is not certified yet.
    FirstPreferences,
    /// The votes that an option held in the last round. If a tie decided the last seat, they are those at that tie.
    FinalRound,
    /// The number of other options that it beats.
    Victories,
}

/// One option and its figures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct OptionAccount {
    /// Its index in the contest, from 0.
    pub option: u16,
    /// Its name.
    pub name: String,
    /// The direct sum from the ballots: votes, scores or first preferences.
    pub votes: u64,
    /// `votes` as a percentage of `share_of`, with one decimal. If the highest share of yes wins, it is that share: of `votes` and
    /// `against` together. Omitted if shares do not apply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub share: Option<String>,
    /// The figure that decides, as people read it: the roll's decimals are applied, as in `432.75`.
    pub deciding: String,
    /// The seats that it won. The options of a motion have none.
    pub seats: u16,
    /// What became of it. Omitted if there is nothing to say.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mark: Option<OptionMark>,
    /// Its no votes, if the ballot has yes and no. `votes` are then its yes votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub against: Option<u64>,
    /// The name of the seat that it won, if seats have names.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// The name of its list, if the options are people on lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub list: Option<String>,
    /// Its number among the substitutes, from 1. With lists, each has its own. Omitted if it is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub substitute: Option<u16>,
    /// Present if one of the contest's own rules kept it from a seat, or out of the count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passed_over: Option<bool>,
    /// Present if a rule left it out of the last count of the rankings. Its `deciding` figure is then 0 whatever its votes, so do not
    /// show that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub left_out: Option<bool>,
}

/// What became of an option.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum OptionMark {
    /// It has won.
    Won,
    /// It means "re-open nominations" or "none of the above", or is an answer that has won beside candidates. Its seats stay vacant.
    Vacant,
    /// It dropped out in a round of the count.
    Excluded,
    /// It was withdrawn.
    Withdrawn,
}

/// A required majority, and whether it was reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct MajorityAccount {
    /// The share, and what it is a share of.
    pub rule: MajorityModel,
    /// Whether it is a share of all members of a meeting, although only those who took part could vote.
    pub includes_absent: bool,
    /// The fewest votes that reach it. Omitted until the result is final, and if the roll's weight is needed and unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needed: Option<u64>,
    /// Whether it was reached. Omitted if something else settled the contest, such as a missed quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reached: Option<bool>,
}

/// A required turnout, and whether it was reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct QuorumAccount {
    /// Its percentage of the roll. It is 0 if the contest's own rules state it in another way, such as a third, or if an earlier
    /// release certified a missed quorum by mistake.
    pub percent: u8,
    /// Whether the figures are voters or weights.
    pub of: QuorumBase,
    /// The least turnout.
    pub needed: u64,
    /// The turnout.
    pub cast: u64,
    /// Whether it was reached.
    pub reached: bool,
}

/// A tie that mattered, and what ended it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct TieAccount {
    /// Its round, from 0.
    pub round: u32,
    /// Indexes of the tied options.
    pub between: Vec<u16>,
    /// What an option had to be picked for.
    pub stake: TieStake,
    /// What picked it.
    pub ended_by: TieEnding,
    /// Indexes of the options that were picked.
    pub picked: Vec<u16>,
    /// Indexes of the options that earlier rounds left tied. Omitted unless they left several, and fewer than all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub narrowed_to: Option<Vec<u16>>,
    /// The earlier round that ended it, from 0. Omitted if none did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decided_in: Option<u32>,
}

impl TieAccount {
    /// A tie in which earlier rounds played no part.
    pub(super) const fn new(round: u32, between: Vec<u16>, stake: TieStake, ended_by: TieEnding, picked: Vec<u16>) -> Self {
        Self { round, between, stake, ended_by, picked, narrowed_to: None, decided_in: None }
    }
}

/// What one of several tied options has to be picked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum TieStake {
    /// To come first.
    Precedence,
    /// To be excluded.
    Exclusion,
    /// To have its surplus transferred first.
    Surplus,
    /// In ranked pairs, to have its win counted before other wins that are as strong.
    Comparison,
}

/// What ends a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum TieEnding {
    /// A lot.
    Lot,
    /// An order that was drawn beforehand.
    Order,
    /// The figures of an earlier round.
    EarlierRound,
    /// Between lists with the same average, more votes.
    MoreVotes,
    /// Nothing: none of the tied options wins.
    Nothing,
    /// A person's recorded decision.
    Person,
    /// Another step of the contest's own rules, such as the earlier date of birth. The `findings` say which.
    Rule,
}
