//! Words what an organisation's own rules add to a result. Mails and minutes both use it, so that they cannot disagree.

use voting_api::{CorrectedName, DecidingFigure, OptionAccount, OptionMark, ResultAccount, Scale};
use voting_core::count::Edition;
use voting_core::count::bylaws::{Base, Measure};
use voting_core::count::internal::QuestionRules;
use voting_core::count::working::Working;
use voting_core::election::Contest;
use voting_core::entry::Determination;
use voting_core::state::ElectionState;
use voting_gateway_statements::counted::Counted;
use voting_wording::Language;

use crate::one_line;
use crate::rule_words::in_language;

/// The most reasons for striking voters that are quoted. Each strike may have its own, and the ledger has them all.
const MAX_REASONS: usize = 10;

/// One question of a result. If it has no rules of its own, there is rarely anything to say.
#[derive(Clone, Copy)]
pub struct OwnRules<'a> {
    pub account: &'a ResultAccount,
    /// The contest as it was counted, with the names that the reader sees.
    pub contest: &'a Contest,
    /// The original and the marked name of each corrected option, because the rules refer to options by name.
    pub marked_options: &'a [(String, String)],
    /// That of its count. See [`as_read`].
    pub working: &'a Working,
    /// The edition that counted it.
    pub edition: Edition,
    /// That of the roll. A question that is counted by head may still have a condition by weight.
    pub scale: Scale,
    pub is_in_meeting: bool,
    pub language: Language,
}

impl<'a> OwnRules<'a> {
    /// Returns what is said of the question whether or not it has such rules.
    pub fn counted(&self) -> Counted<'a> {
        Counted { account: self.account, shown: &self.contest.options, language: self.language }
    }

    /// Reads the rules back. They are public even while the figures are not.
    pub fn rules(&self) -> Vec<String> {
        let mut bylaws = self.account.bylaws().unwrap_or_default();
        for (original, marked) in self.marked_options {
            bylaws.rename_option(original, marked);
        }
        let place = Place::of(self.is_in_meeting, self.account.contest.into());
        read_back(self.edition, self.account.rules_for(self.contest, &bylaws), place, self.language)
    }

    /// Explains the result with its figures and ties, so it is only for readers who may see those.
    pub fn explanations(&self) -> Vec<String> {
        let bylaws = self.account.bylaws().unwrap_or_default();
        let mut sentences = Vec::new();
        if let Some(findings) = self.account.findings() {
            sentences = self.account.rules_for(self.contest, &bylaws).explain(&findings, self.scale.decimals());
        }
        // The verdict and its vacancies say these already.
        sentences.retain(|sentence| !matches!(sentence.id(), "left-vacant" | "no-quorum"));
        sentences.extend(self.working.sentences(self.contest, &bylaws));
        in_language(&sentences, self.language)
    }

    /// Says how many took part and how many were needed, if that is why nothing is decided. It tells nothing about any ballot, so it
    /// is also for readers who may only know the outcome.
    pub fn missed_quorum(&self) -> Vec<String> {
        let Some((bylaws, mut findings)) = self.account.bylaws().zip(self.account.findings()) else { return Vec::new() };
        findings.conditions.retain(|result| matches!(result.condition.measure, Measure::Turnout | Measure::Attendance));
        if findings.missed_quorum().is_none() {
            return Vec::new();
        }
        let mut sentences = self.account.rules_for(self.contest, &bylaws).explain(&findings, self.scale.decimals());
        sentences.retain(|sentence| sentence.id() != "no-quorum");
        in_language(&sentences, self.language)
    }
}

/// Returns the account and the working of each question, in which people on closed lists have their corrected names.
pub fn as_read(election: &ElectionState, scale: Scale, language: Language) -> Vec<(ResultAccount, Working)> {
    let mark = |name: &CorrectedName| language.say("result-correction-name", &[("new", &name.corrected), ("old", &name.original)]);
    let mut questions = Vec::new();
    for mut account in ResultAccount::of_election(election, scale) {
        let mut working = account.working(election).cloned().unwrap_or_default();
        for who in working.either_way.iter_mut().filter(|who| who.option.is_none()) {
            if let Some(name) = account.corrected_people.iter().find(|name| name.original == who.name) {
                who.name = mark(name);
            }
        }
        account.mark_corrected_people(mark);
        questions.push((account, working));
    }
    questions
}

/// Whether an option's deciding figure says something. It is 0 for those who are out of the last count, whatever votes they had.
pub fn has_deciding_figure(account: &ResultAccount, option: &OptionAccount) -> bool {
    let is_zero = option.deciding.chars().all(|digit| matches!(digit, '0' | '.'));
    let was_in_count = option.votes > 0 || option.mark == Some(OptionMark::Excluded);
    let has_passed_votes_on = account.figure == DecidingFigure::FinalRound && is_zero && was_in_count;
    option.left_out.is_none() && !has_passed_votes_on
}

/// Where a question is asked. Some rules mean something else in a meeting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Place {
    Election,
    /// First, or alone, in a meeting's vote.
    FirstInVote,
    LaterInVote,
}

impl Place {
    /// `question` is its index.
    pub const fn of(is_in_meeting: bool, question: usize) -> Self {
        match (is_in_meeting, question) {
            (false, _) => Self::Election,
            (true, 0) => Self::FirstInVote,
            (true, _) => Self::LaterInVote,
        }
    }
}

/// Reads the rules of a question back, with what they mean in this edition of the count.
pub fn read_back(edition: Edition, question: QuestionRules<'_>, place: Place, language: Language) -> Vec<String> {
    let bylaws = question.bylaws;
    let mut sentences = question.sentences(edition);
    // The count speaks of earlier questions on the ballot, and there are none.
    let covers_other_votes = bylaws.one_office && place == Place::FirstInVote;
    if covers_other_votes {
        sentences.retain(|sentence| sentence.id() != "one-office");
    }
    let mut rules = in_language(&sentences, language);
    if covers_other_votes {
        rules.push(language.text("result-one-office-in-meeting"));
    }
    // Elsewhere in a meeting's result, only those who take part are "entitled to vote".
    let is_of_all =
        bylaws.conditions.iter().any(|condition| matches!(condition.base(), Some(Base::Entitled | Base::RootOfEntitled)));
    if place != Place::Election && is_of_all {
        rules.push(language.text("result-entitled-with-absent"));
    }
    rules
}

/// Says how many voters were struck from the roll and why, if any were.
pub fn struck(election: &ElectionState, language: Language) -> Option<String> {
    let strikes = election.determinations().iter().filter_map(|determined| match &determined.determination {
        Determination::Strike { voters, reason } => Some((reason.as_str(), voters.len() as u64)),
        _ => None,
    });
    struck_for(strikes, language)
}

fn struck_for<'a>(strikes: impl IntoIterator<Item = (&'a str, u64)>, language: Language) -> Option<String> {
    let (mut quoted, mut otherwise, mut all) = (Vec::<(&str, u64)>::new(), 0_u64, 0_u64);
    for (reason, voters) in strikes {
        all += voters;
        match quoted.iter().position(|(known, _)| *known == reason) {
            Some(at) => quoted[at].1 += voters,
            None if quoted.len() < MAX_REASONS => quoted.push((reason, voters)),
            None => otherwise += voters,
        }
    }
    let mut reasons = Vec::new();
    for (reason, voters) in quoted {
        reasons.push(language.say("result-struck-reason", &[("reason", &one_line(reason)), ("voters", &language.number(voters))]));
    }
    reasons.extend((otherwise > 0).then(|| language.say("result-struck-otherwise", &[("voters", &language.number(otherwise))])));
    (all > 0).then(|| language.say("result-struck", &[("voters", &language.number(all)), ("reasons", &language.list(&reasons))]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strikes_are_added_up_by_their_reasons() {
        assert_eq!(struck_for([], Language::ENGLISH), None);
        assert_eq!(
            struck_for([("Left", 2), ("Listed twice", 1), ("Left", 3)], Language::ENGLISH).unwrap(),
            "Voters struck from the voter list: 6. No figure includes them or their ballots. \
             Reasons given: “Left” (5) and “Listed twice” (1)."
        );
        let reasons: Vec<_> = (0..MAX_REASONS + 2).map(|number| number.to_string()).collect();
        let many = struck_for(reasons.iter().map(|reason| (reason.as_str(), 1)), Language::ENGLISH).unwrap();
        assert!(many.ends_with("“9” (1) and other reasons (2)."), "{many}");
    }
}
