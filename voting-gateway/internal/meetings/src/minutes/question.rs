//! Copies the account of a contest into the minutes' model, with its texts.

use voting_api::{
    DecidingFigure, MajorityAccount, MajorityComparison, MajorityOf, OptionAccount, OptionMark, PlainVerdict, QuestionKind,
    QuorumAccount, QuorumBase, ResultAccount, TieAccount, TieEnding, TieStake,
};
use voting_core::count::{BallotForm, CountMethodId, Role};
use voting_core::election::ElectionDefinition;
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_gateway_mail::template;
use voting_gateway_statements::counted::{self, Counted, misleading_sides};
use voting_minutes::{Base, Choice, Decision, Headcount, Kind, Majority, Purpose, Question, Quorum, Rule, Tie, TieBreak, Unit};
use voting_wording::Language;

use super::corrected_text;

/// Describes a contest. `texts` is the definition in `language`. Returns `None` if it is not counted.
pub(super) fn of(
    account: &ResultAccount,
    election: &ElectionState,
    texts: &ElectionDefinition,
    language: Language,
) -> Option<Question> {
    let place = usize::from(account.contest);
    let (texts, outcome, terms) = (texts.contests.get(place)?, election.outcomes().get(place)?, election.terms().question(place));
    let (kind, rule) = (kind(account), rule(account));
    let roles = election.rules().contests.get(place)?.roles(election.terms().bylaws(place));
    let has_totals = rule.unit == Unit::FirstPreferences && account.figure != DecidingFigure::FirstPreferences;
    let order: Vec<u16> = account.options.iter().map(|option| option.option).collect();
    let choice = |option: &OptionAccount| {
        let at = usize::from(option.option);
        // The count compares the others with nobody, whatever the ballots say.
        let is_compared = option.left_out.is_none() && option.mark != Some(OptionMark::Withdrawn);
        let preferences = match &outcome.pairs {
            Some(pairs) if is_compared => pairs.preferences.chunks(order.len()).nth(at).unwrap_or_default(),
            _ => &[],
        };
        let name = texts.options.get(at).map_or(&option.name, |translated| &translated.name);
        let of_option = Wording::Option { question: account.contest, option: option.option };
        Choice {
            name: template::marked_name(name, of_option, election, language.into()),
            votes: option.votes,
            share: option.share.clone(),
            total: (has_totals && template::own_rules::has_deciding_figure(account, option)).then(|| option.deciding.clone()),
            after_steps: Vec::new(),
            preferred_to: order.iter().filter_map(|other| preferences.get(usize::from(*other)).copied()).collect(),
            // The model says that a motion is carried by giving *For* a seat.
            seats: if account.verdict == PlainVerdict::Carried {
                u16::from(roles.get(at) == Some(&Role::For))
            } else {
                option.seats
            },
            reopens: option.mark == Some(OptionMark::Vacant),
            is_withdrawn: option.mark == Some(OptionMark::Withdrawn),
        }
    };
    let translation = election.terms().languages().and_then(|languages| languages.translation(language.tag()));
    let wording = translation.and_then(|translation| Some(&translation.contests.get(place)?.text));
    let wording = wording.filter(|text| !text.is_empty()).unwrap_or(&terms.text);
    let mut question = Question {
        title: texts.title.clone(),
        wording: corrected_text(wording, Wording::QuestionText { question: account.contest }, election).to_owned(),
        attachments: terms.attachments.iter().map(|file| (file.name.clone(), file.sha256.to_string())).collect(),
        kind,
        rule,
        audience: account.audience.clone().map(|name| (name, account.entitled.voters)),
        ballots: Headcount { people: account.ballots, votes: account.weight },
        blank: account.blank,
        invalid: account.invalid,
        paper: account.paper.clone().map(|paper| (paper.ballots, paper.tellers)),
        options: account.options.iter().map(choice).collect(),
        share_of: account.share_of,
        decision: decision(account.verdict),
        // The sheets of its counts have them.
        steps: Vec::new(),
        // Under its own rules, a question's explanations have its ties.
        ties: account.ties.iter().filter(|_| account.findings.is_none()).map(|one| tie(one, &order)).collect(),
    };
    if let Some(unopened) = (Counted { account, shown: &texts.options, language }).unopened() {
        add_remark(&mut question, &unopened);
    }
    if let Some(sides) = &account.misleading_sides {
        add_remark(&mut question, &misleading_sides(sides, language));
    }
    Some(question)
}

/// Puts a remark below the wording, so that it is read before the outcome, even if the figures are held back.
fn add_remark(question: &mut Question, remark: &str) {
    if !question.wording.is_empty() {
        question.wording.push_str("\n\n");
    }
    question.wording.push_str(remark);
}

fn kind(account: &ResultAccount) -> Kind {
    match account.kind {
        QuestionKind::Motion => Kind::Motion,
        QuestionKind::Lists => Kind::Lists,
        QuestionKind::Answers => Kind::Answers,
        // The default option of a ranking, such as "Further discussion", can win but is not elected.
        _ if account.verdict == PlainVerdict::Answered => Kind::Answers,
        _ => Kind::Candidates,
    }
}

fn rule(account: &ResultAccount) -> Rule {
    let method = CountMethodId::from(account.method);
    Rule {
        method: counted::method(account).to_owned(),
        unit: match method.form() {
            BallotForm::Marks => Unit::Votes,
            BallotForm::Scores => Unit::Points,
            BallotForm::Ranking => Unit::FirstPreferences,
        },
        seats: account.seats,
        majority: account.majority.map(majority),
        quorum: account.quorum.map(quorum),
        is_by_head: account.by_head,
    }
}

fn majority(MajorityAccount { rule, needed, .. }: MajorityAccount) -> Majority {
    Majority {
        fraction: (rule.numerator, rule.denominator),
        is_inclusive: rule.comparison == MajorityComparison::AtLeast,
        base: match rule.base {
            MajorityOf::Cast => Base::Cast,
            MajorityOf::WithAbstentions => Base::WithAbstentions,
            MajorityOf::Entitled => Base::Entitled,
            MajorityOf::Present => Base::Present,
        },
        needed,
    }
}

fn quorum(QuorumAccount { of, needed, cast, .. }: QuorumAccount) -> Quorum {
    let figure = |figure: u64| match of {
        QuorumBase::Voters => Headcount { people: figure, votes: 0 },
        QuorumBase::Weight => Headcount { people: 0, votes: figure },
    };
    Quorum { needed: figure(needed), counted: figure(cast) }
}

const fn decision(verdict: PlainVerdict) -> Decision {
    match verdict {
        PlainVerdict::NoQuorum => Decision::NoQuorum,
        PlainVerdict::NoMajority | PlainVerdict::NobodyQualified => Decision::NoMajority,
        PlainVerdict::Tied => Decision::Tied,
        PlainVerdict::NoVotes => Decision::NoVotes,
        PlainVerdict::Withheld => Decision::Withheld,
        _ => Decision::Decided,
    }
}

fn tie(tie: &TieAccount, order: &[u16]) -> Tie {
    let purpose = match tie.stake {
        TieStake::Exclusion => Purpose::Exclusion,
        TieStake::Surplus => Purpose::Surplus,
        _ => Purpose::Precedence,
    };
    let by = match tie.ended_by {
        TieEnding::Lot => TieBreak::Lot,
        TieEnding::Order => TieBreak::Order,
        TieEnding::EarlierRound | TieEnding::MoreVotes => TieBreak::EarlierStep,
        _ => TieBreak::Nothing,
    };
    Tie { between: rows(&tie.between, order), picked: rows(&tie.picked, order), purpose, by }
}

/// Finds options in the table, which lists them in this order.
pub(super) fn rows(options: &[u16], order: &[u16]) -> Vec<usize> {
    options.iter().filter_map(|option| order.iter().position(|listed| listed == option)).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_api::Scale;
    use voting_core::ballot::Selection;
    use voting_core::election::{Charter, Contest, Phase, Question as Clauses};
    use voting_core::entry::Act;
    use voting_core::testing::chain::pseudonym;
    use voting_core::testing::sealed::SealedChain;
    use voting_core::testing::{TestChain, definition};

    use super::*;

    /// Holds an election in which one voter marks these options, and describes its question.
    fn minuted(contest: Contest, clauses: Clauses, marks: &[u16]) -> Question {
        let texts = ElectionDefinition { contests: vec![contest], ..definition(1, &[]) };
        let mut election = SealedChain { chain: TestChain::new(1), id: texts.id, dealers: Vec::new() };
        election.act(Charter::from(texts.clone()).with_questions(Vec::new(), vec![clauses]).into_act()).unwrap();
        election.act(Act::WeighRoll { size: 1, weight: 1 }).unwrap();
        election.advance(Phase::Ready).unwrap();
        let certified = election.chain.certification(texts.id, std::iter::once((pseudonym(0), 1, 0)));
        election.chain.append(&[certified]).unwrap();
        election.advance(Phase::Scheduled).unwrap();
        election.advance(Phase::Open).unwrap();
        let ballot = election.vote(0, 1, vec![Selection::Marks(marks.to_vec())]);
        election.chain.append(&[ballot]).unwrap();
        election.advance(Phase::Closed).unwrap();
        election.chain.certify_and_publish(texts.id).unwrap();
        let account = ResultAccount::of_election(election.election(), Scale::WHOLE).remove(0);
        of(&account, election.election(), &texts, Language::ENGLISH).unwrap()
    }

    #[test]
    fn a_motion_with_no_first_is_carried_below_a_warning() {
        let clauses = Clauses { is_motion: true, ..Clauses::default() };
        let question = minuted(Contest::motion("Roof", ["No", "Yes"]), clauses, &[0]);
        assert_eq!(question.options[0].seats, 1);
        assert!(question.wording.contains("votes for “No” count in favour of the motion"), "{}", question.wording);
    }

    #[test]
    fn the_seat_of_an_abstention_stays_vacant() {
        let board = Contest { seats: 2, ..Contest::new("Board", CountMethodId::Approval, ["Ada", "Abstain", "Bob"]) };
        let options = minuted(board, Clauses::default(), &[0, 1]).options;
        let vacant: Vec<_> = options.iter().filter(|option| option.reopens).map(|option| option.name.as_str()).collect();
        assert_eq!(vacant, ["Abstain"]);
    }
}
