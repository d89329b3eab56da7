use serde_json::json;
use voting_core::Digest;
use voting_core::ballot::Selection;
use voting_core::count::bylaws::{BallotKind, Bylaws, Labelled, Lists};
use voting_core::count::{CountMethodId, MajorityBase, RequiredMajority, Roll, Thresholds, Ties};
use voting_core::election::{Charter, Contest, ElectionDefinition, Phase, Precedence};
use voting_core::entry::{Act, AttendanceChange, Correction, Wording};
use voting_core::ranking::Ranking;
use voting_core::tally::ElectionTally;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, definition, meetings, statutes};

use super::*;
use crate::{AnnouncedOutcome, Scale};

/// Counts ballots with these weights.
fn counted(contest: &Contest, ballots: &[(u64, Selection)]) -> ResultAccount {
    let rules = ElectionDefinition { contests: vec![contest.clone()], ..definition(1, &[]) };
    let (mut tally, roll) = (ElectionTally::new(&rules), Roll { voters: 100, weight: Some(100) });
    for (weight, selection) in ballots {
        tally.add(&rules, std::slice::from_ref(selection), *weight).unwrap();
    }
    let (report, outcomes) = tally.count_for(roll, &rules, Digest([0; 32]));
    ResultAccount::of_count(contest, &report.contests[0], &outcomes[0], roll)
}

fn marks(weight: u64, options: &[u16]) -> (u64, Selection) {
    (weight, Selection::Marks(options.to_vec()))
}

fn candidates(method: CountMethodId, seats: u16, thresholds: Thresholds) -> Contest {
    Contest { seats, thresholds, ..Contest::new("Board", method, ["Ada", "Bob", "Cyd"]) }
}

/// An election of [`statutes`] in which the voters 0 to 2 are for the motion online, and voter 4 votes on paper.
fn with_paper(is_sealed: bool) -> SealedChain {
    let mut election = statutes::open(TestChain::new(1), statutes::charter(1, is_sealed, Precedence::PaperWins), 0..9).unwrap();
    for voter in 0..3 {
        let ballot = election.vote(voter, 1, statutes::answers(voter, Selection::Marks(vec![0])));
        election.chain.append(&[ballot]).unwrap();
    }
    election.act(statutes::marks([4])).unwrap();
    election
}

fn finish(election: &mut SealedChain) {
    election.advance(Phase::Closed).unwrap();
    election.finish_with_paper().unwrap();
}

#[test]
fn a_poll_elects_nobody() {
    let asked = crate::full::NewContest::poll("Lunch".to_owned(), &[]);
    let without_lots = Thresholds::default().with_ties(asked.ties.unwrap().into());
    let marked = without_lots.with_quorum_of(asked.quorum_of.unwrap().into());
    let said = |thresholds: Thresholds| {
        let account = counted(&candidates(asked.method.into(), 1, thresholds), &[marks(1, &[0])]);
        (account.kind, account.verdict, account.poll)
    };
    assert_eq!(said(marked), (QuestionKind::Answers, PlainVerdict::Answered, Some(true)));
    for thresholds in [without_lots, marked.with_ties(Ties::Lot), Thresholds { quorum_percent: 1, ..marked }] {
        assert_eq!(said(thresholds), (QuestionKind::Candidates, PlainVerdict::Elected, None));
    }

    let contest = candidates(CountMethodId::Plurality, 1, marked);
    let bylaws: Bylaws = serde_json::from_value(json!({ "ties": ["person"] })).unwrap();
    assert_eq!(QuestionKind::of(&contest, &contest.roles(&bylaws), &bylaws), QuestionKind::Candidates);
}

#[test]
fn a_motion_that_its_opponents_win_is_rejected() {
    let thresholds = Thresholds::default().with_ties(Ties::Fail).as_motion();
    let motion = Contest { thresholds, ..Contest::motion("Roof", ["For", "Against"]) };
    let account = counted(&motion, &[marks(1, &[0]), marks(2, &[1])]);
    assert_eq!((account.verdict, account.winners().count()), (PlainVerdict::Rejected, 0));
    assert_eq!(account.options[0].name, "For");
    let tied = counted(&motion, &[marks(1, &[0]), marks(1, &[1])]);
    assert_eq!((tied.verdict, tied.ties.len()), (PlainVerdict::Rejected, 0));
    assert_eq!(counted(&motion, &[marks(2, &[0])]).verdict, PlainVerdict::Carried);
    assert_eq!(counted(&motion, &[]).verdict, PlainVerdict::NoVotes);
}

#[test]
fn a_tie_below_the_majority_did_not_matter() {
    let ballots = [marks(2, &[0, 1]), marks(2, &[0, 2]), marks(1, &[0])];
    for (ties, ending) in [(Ties::Lot, TieEnding::Lot), (Ties::Fail, TieEnding::Nothing)] {
        let most_votes = Thresholds::default().with_ties(ties);
        let idle = counted(&candidates(CountMethodId::Approval, 2, most_votes.with_required(RequiredMajority::SIMPLE)), &ballots);
        assert_eq!((idle.verdict, idle.unfilled_seats, idle.ties.len()), (PlainVerdict::Elected, 1, 0), "{ties:?}");
        assert_eq!(counted(&candidates(CountMethodId::Approval, 2, most_votes), &ballots).tied(ending).count(), 2, "{ties:?}");
    }
    let run_off = candidates(CountMethodId::Plurality, 1, Thresholds::default().with_required(RequiredMajority::SIMPLE));
    let level = counted(&run_off, &[marks(11, &[0]), marks(11, &[1])]);
    assert_eq!((level.verdict, level.ties.len()), (PlainVerdict::NoMajority, 0));
}

#[test]
fn a_lot_between_lists_matters_only_for_the_last_seat() {
    let rounds = |seats| {
        let account = counted(&candidates(CountMethodId::Dhondt, seats, Thresholds::default()), &[marks(6, &[0]), marks(6, &[1])]);
        account.ties.iter().map(|tie| tie.round).collect::<Vec<_>>()
    };
    assert_eq!(rounds(3), [2]);
    assert!(rounds(2).is_empty());
}

#[test]
fn a_ranked_count_is_decided_by_its_last_round() {
    let ballots = [(22, Ranking::strict([0])), (28, Ranking::strict([1])), (13, Ranking::strict([2, 0]))];
    let ballots = ballots.map(|(weight, ranking)| (weight, Selection::Ranking(ranking)));
    let account = counted(&candidates(CountMethodId::InstantRunoff, 1, Thresholds::default()), &ballots);
    let figures: Vec<_> = account.options.iter().map(|option| (option.votes, option.deciding.as_str(), option.mark)).collect();
    assert_eq!(figures[..2], [(22, "35", Some(OptionMark::Won)), (28, "28", None)]);
    assert_eq!((account.figure, account.options[2].mark), (DecidingFigure::FinalRound, Some(OptionMark::Excluded)));

    let without_cyd = Contest { withdrawn: vec![2], ..candidates(CountMethodId::InstantRunoff, 1, Thresholds::default()) };
    let account = counted(&without_cyd, &ballots);
    assert_eq!((account.figure, account.options[0].votes, &*account.options[0].deciding), (DecidingFigure::FinalRound, 22, "35"));
}

#[test]
fn a_final_tie_keeps_its_figures() {
    let deciding = |method, ballots: &[(u64, &[u16])]| {
        let ranked = |(weight, order): &(u64, &[u16])| (*weight, Selection::Ranking(Ranking::strict(order.iter().copied())));
        let account = counted(&candidates(method, 1, Thresholds::default()), &ballots.iter().map(ranked).collect::<Vec<_>>());
        account.options.iter().map(|option| option.deciding.split('.').next().unwrap().to_owned()).collect::<Vec<_>>()
    };
    for method in [CountMethodId::InstantRunoff, CountMethodId::ScottishStv] {
        assert_eq!(deciding(method, &[(16, &[0, 1]), (16, &[1, 0])]), ["16", "16", "0"], "{method}");
    }
    // Here the transfer after the tie decides.
    assert_eq!(deciding(CountMethodId::InstantRunoff, &[(10, &[0]), (6, &[1, 2]), (6, &[2, 1])]), ["12", "10", "0"]);
}

#[test]
fn none_of_the_above_is_not_elected_and_reopens_nothing() {
    let contest = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "None of the above"]);
    let account = counted(&contest, &[marks(1, &[0]), marks(4, &[1])]);
    assert_eq!((account.verdict, account.vacant_seats, account.without_reopening), (PlainVerdict::Vacant, 1, Some(true)));
    assert_eq!(account.announced().outcome, AnnouncedOutcome::Nobody);
    assert!(account.winner_names().is_empty());
}

#[test]
fn an_answer_among_candidates_is_never_elected() {
    let board =
        |seats| Contest { seats, ..Contest::new("Board", CountMethodId::Approval, ["Ada", "Abstain", "Bob", "None of these"]) };
    let shared = counted(&board(2), &[marks(3, &[0]), marks(4, &[1]), marks(1, &[2])]);
    assert_eq!(shared.winner_names(), ["Ada"]);
    assert_eq!((shared.verdict, shared.options[0].mark), (PlainVerdict::Elected, Some(OptionMark::Vacant)));
    assert_eq!((shared.vacant_seats, shared.unfilled_seats, shared.without_reopening), (1, 0, Some(true)));
    assert_eq!(shared.announced().winners.len(), 1);

    let nobody = counted(&board(2), &[marks(1, &[0]), marks(4, &[1]), marks(3, &[3])]);
    assert_eq!((nobody.verdict, nobody.vacant_seats), (PlainVerdict::Vacant, 2));
    let alone = counted(&board(1), &[marks(3, &[0]), marks(4, &[1])]);
    assert_eq!((alone.verdict, alone.vacant_seats), (PlainVerdict::Answered, 0));
    assert_eq!(alone.winner_names(), ["Abstain"]);
}

#[test]
fn an_answer_has_no_named_seat_and_todays_rules_would_not_elect_it() {
    let contest =
        Contest { seats: 4, ..Contest::new("Board", CountMethodId::Approval, ["Ada", "Abstain", "None of these", "Bob", "Cyd"]) };
    let mut election = open_under(contest, json!({"named_seats": [{"name": "long", "seats": 2}, {"name": "short", "seats": 2}]}));
    // In the order of the ballot, the options have 16, 15, 8, 7 and 1 votes.
    for (voter, options) in (0..).zip([vec![0, 1, 2], vec![0, 1, 3], vec![0, 4]]) {
        let ballot = election.vote(voter, 1, vec![Selection::Marks(options)]);
        election.chain.append(&[ballot]).unwrap();
    }
    let account = published(&mut election);
    assert_eq!(account.winner_names(), ["Ada", "Bob"]);
    assert_eq!((account.vacant_seats, account.unfilled_seats, account.options[1].seat.as_deref()), (2, 0, None));
    let today: Vec<_> = account.other_result.unwrap().winners.into_iter().map(|winner| winner.name).collect();
    assert_eq!(today, ["Ada"]);
}

#[test]
fn a_motion_with_no_first_keeps_its_verdict_and_is_pointed_out() {
    let motion = |names: [&str; 2]| Contest { thresholds: Thresholds::default().as_motion(), ..Contest::motion("Roof", names) };
    let ballots = [marks(5, &[0]), marks(2, &[1])];
    let account = counted(&motion(["No", "Yes"]), &ballots);
    let sides = Some(MisleadingSides { in_favour: "No".to_owned(), against: "Yes".to_owned() });
    assert_eq!((account.verdict, &account.misleading_sides), (PlainVerdict::Carried, &sides));
    assert_eq!(account.announced().misleading_sides, sides);

    let answers = Contest::new("Roof", CountMethodId::Plurality, ["No", "Yes"]);
    for sound in [motion(["For", "Against"]), motion(["Ada", "None of the above"]), answers] {
        assert_eq!(counted(&sound, &ballots).misleading_sides, None, "{sound:?}");
    }
}

/// Opens an election whose voters 0 to 2 have 8, 7 and 1 votes. It names no edition, so the first counts it.
fn open_under(contest: Contest, rules: serde_json::Value) -> SealedChain {
    let charter = Charter::from(ElectionDefinition { contests: vec![contest], ..definition(1, &[]) });
    let id = charter.definition.id;
    let mut election = SealedChain { chain: TestChain::new(1), id, dealers: Vec::new() };
    election.act(charter.with_bylaws(vec![serde_json::from_value(rules).unwrap()]).into_act()).unwrap();
    election.act(Act::WeighRoll { size: 3, weight: 16 }).unwrap();
    election.advance(Phase::Ready).unwrap();
    let certified = election.chain.certification(id, (0..).zip([8, 7, 1]).map(|(voter, weight)| (pseudonym(voter), weight, voter)));
    election.chain.append(&[certified]).unwrap();
    election.advance(Phase::Scheduled).unwrap();
    election.advance(Phase::Open).unwrap();
    election
}

fn published(election: &mut SealedChain) -> ResultAccount {
    election.advance(Phase::Closed).unwrap();
    election.chain.certify_and_publish(election.id).unwrap();
    ResultAccount::of_election(election.election(), Scale::WHOLE).remove(0)
}

#[test]
fn somebody_on_a_closed_list_has_their_newest_name_beside_the_original() {
    let people = [("Al", "Red"), ("Bo", "Red"), ("Di", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let contest = Contest { seats: 1, ..Contest::new("Council", CountMethodId::Dhondt, ["Red", "Blue"]) };
    let mut election = open_under(contest, json!({"lists": {}, "candidates": people}));
    // The second correction of Bo takes the first back.
    for (person, name) in [(0, "Alan"), (0, "Alun"), (1, "Bob"), (1, "Bo")] {
        election.act(Correction::new(Wording::Person { question: 0, person }, name.to_owned(), String::new()).into_act()).unwrap();
    }
    let ballot = election.vote(0, 1, vec![Selection::Marks(vec![0])]);
    election.chain.append(&[ballot]).unwrap();
    let mut account = published(&mut election);
    assert_eq!(account.corrected_people, [CorrectedName { original: "Al".to_owned(), corrected: "Alun".to_owned() }]);
    assert_eq!(account.findings().unwrap().seated[0].who.name, "Al");
    account.mark_corrected_people(|person| person.corrected.clone());
    assert_eq!(account.findings().unwrap().seated[0].who.name, "Alun");
    assert_eq!(account.bylaws().unwrap().candidates[0].name, "Alun");
}

#[test]
fn a_failed_tie_between_two_surpluses_is_reported() {
    let contest = Contest { seats: 3, ..Contest::new("Board", CountMethodId::ScottishStv, ["Ada", "Bob", "Cyd", "Dan", "Eve"]) };
    let mut election = open_under(contest, json!({"ties": ["fail"]}));
    // Bob has the last voter's vote too, so he and Ada have 8 each.
    for (voter, order) in (0..).zip([[0, 2], [1, 3], [1, 4]]) {
        let ballot = election.vote(voter, 1, vec![Selection::Ranking(Ranking::strict(order))]);
        election.chain.append(&[ballot]).unwrap();
    }
    let ties: Vec<_> = published(&mut election).ties.iter().map(|tie| (tie.stake, tie.ended_by)).collect();
    assert_eq!(ties, [(TieStake::Surplus, TieEnding::Nothing)]);
}

#[test]
fn a_recount_has_its_earlier_count_and_says_who_was_left_out() {
    let rules = json!({
        "stv_limits": "recount",
        "limits": [{"label": "employer", "at_most": 1}],
        "candidates": [{"name": "Ada", "employer": "Acme"}, {"name": "Bob", "employer": "Acme"}, {"name": "Cyd", "employer": "Zed"}],
    });
    let mut election = open_under(candidates(CountMethodId::ScottishStv, 2, Thresholds::default()), rules);
    for (voter, order) in (0..).zip([[0, 2], [1, 2], [2, 0]]) {
        let ballot = election.vote(voter, 1, vec![Selection::Ranking(Ranking::strict(order))]);
        election.chain.append(&[ballot]).unwrap();
    }
    let account = published(&mut election);
    let [first] = account.earlier_counts.as_slice() else { panic!("{account:?}") };
    assert!(first.left_out.is_empty());
    assert_eq!(first.elected, [0, 1]);
    assert_eq!(first.rounds[0].quota.as_deref(), Some("6.00000"));
    let left_out: Vec<_> = account.options.iter().filter(|option| option.left_out.is_some()).map(|option| option.option).collect();
    assert_eq!(left_out, [1]);
    assert_eq!((account.other_result, account.edition), (None, Some(1)));
}

#[test]
fn rankings_of_a_withdrawn_candidate_alone_make_no_tie() {
    for method in [CountMethodId::Borda, CountMethodId::Schulze, CountMethodId::InstantRunoff] {
        let contest = Contest { withdrawn: vec![2], ..candidates(method, 1, Thresholds::default()) };
        assert_eq!(counted(&contest, &[(1, Selection::Ranking(Ranking::strict([2])))]).verdict, PlainVerdict::NoVotes, "{method}");
    }
}

/// Counts strict rankings of five candidates for one seat, and returns the first tie.
fn first_tie(method: CountMethodId, ballots: &[(u64, &[u16])]) -> TieAccount {
    let ranked = |(weight, order): &(u64, &[u16])| (*weight, Selection::Ranking(Ranking::strict(order.iter().copied())));
    let contest = Contest::new("Chair", method, ["Ada", "Bob", "Cyd", "Dee", "Eve"]);
    counted(&contest, &ballots.iter().map(ranked).collect::<Vec<_>>()).ties.remove(0)
}

#[test]
fn a_tie_says_what_earlier_rounds_did_to_it() {
    // Eve's exclusion brings Bob level with Cyd.
    let ended = first_tie(CountMethodId::InstantRunoff, &[(9, &[0]), (4, &[1]), (5, &[2]), (6, &[3]), (1, &[4, 1])]);
    assert_eq!((ended.ended_by, ended.decided_in, ended.narrowed_to), (TieEnding::EarlierRound, Some(0), None));
    // It brings both level with Dee.
    let ballots: [(u64, &[u16]); 6] = [(9, &[0]), (4, &[1]), (4, &[2]), (5, &[3]), (1, &[4, 1]), (1, &[4, 2])];
    let drawn = first_tie(CountMethodId::InstantRunoff, &ballots);
    assert_eq!((drawn.between, drawn.narrowed_to, drawn.decided_in), (vec![1, 2, 3], Some(vec![1, 2]), None));
}

#[test]
fn a_circle_of_equal_wins_is_no_tie_for_the_seat() {
    let circle = first_tie(CountMethodId::RankedPairs, &[(3, &[0, 1, 2, 3, 4]), (3, &[1, 2, 0, 3, 4]), (3, &[2, 0, 1, 3, 4])]);
    let level = first_tie(CountMethodId::RankedPairs, &[(3, &[0, 1, 2, 3, 4]), (3, &[1, 0, 2, 3, 4])]);
    assert_eq!((circle.stake, level.stake), (TieStake::Comparison, TieStake::Precedence));
}

#[test]
fn an_announcement_has_no_order_of_finishing_and_no_tie() {
    let board = counted(&candidates(CountMethodId::Approval, 2, Thresholds::default()), &[marks(1, &[0]), marks(2, &[2])]);
    assert_eq!(board.announced().winners.iter().map(|winner| winner.name.as_str()).collect::<Vec<_>>(), ["Ada", "Cyd"]);
    let without_lots = candidates(CountMethodId::Plurality, 1, Thresholds::default().with_ties(Ties::Fail));
    let tied = counted(&without_lots, &[marks(1, &[0]), marks(1, &[1])]);
    assert_eq!((tied.verdict, tied.announced().outcome), (PlainVerdict::Tied, AnnouncedOutcome::Nobody));
}

#[test]
fn a_majority_of_all_members_tells_them_from_the_entitled() {
    let mut meeting = meetings::announce(TestChain::new(1), meetings::charter(1)).unwrap();
    meeting.advance(Phase::Open).unwrap();
    meeting.attend(0..6, AttendanceChange::Arrive).unwrap();
    let id = meeting.ask(meeting.motion(2, false, MajorityBase::Entitled), false).unwrap();
    (0..4).for_each(|member| meeting.cast_in(id, (member, 0), 0).unwrap());
    let account = ResultAccount::of_election(&meeting.conclude(id).unwrap(), Scale::WHOLE).remove(0);
    assert_eq!((account.verdict, account.entitled.voters, account.roll.voters), (PlainVerdict::Rejected, 6, 9));
    assert!(account.majority.unwrap().includes_absent);
    assert!(ResultAccount::of_election(meeting.election(), Scale::WHOLE).is_empty());
}

#[test]
fn each_question_has_its_own_units_paper_and_group() {
    let (mut election, tenths) = (with_paper(false), Scale::new(1).unwrap());
    assert_eq!(ResultAccount::of_election(election.election(), tenths)[0].verdict, PlainVerdict::Pending);
    finish(&mut election);
    let accounts = ResultAccount::of_election(election.election(), tenths);
    let (motion, youth, board) = (&accounts[0], &accounts[1], &accounts[2]);
    assert_eq!((motion.options[0].deciding.as_str(), motion.paper.as_ref().unwrap().ballots), ("0.6", 1));
    assert_eq!((youth.options[0].deciding.as_str(), youth.audience.as_deref(), youth.paper.is_none()), ("3", Some("Youth"), true));
    assert!(board.vacant_seats > 0 && board.winners().all(|winner| winner.option != 2), "{board:?}");
}

#[test]
fn sealed_ballots_give_no_account() {
    assert!(ResultAccount::of_election(with_paper(true).election(), Scale::WHOLE).is_empty());
}

#[test]
fn a_roll_call_has_those_on_paper_and_does_not_call_the_barred_abstainers() {
    let mut election = with_paper(false);
    assert_eq!(MemberVote::of(election.election(), &pseudonym(4)), None, "it is not published");
    finish(&mut election);
    let answers = MemberVote::of(election.election(), &pseudonym(4)).unwrap().answers;
    assert_eq!(answers[..2], [NamedAnswer::OnPaper, NamedAnswer::NotEntitled]);
    assert_eq!(MemberVote::of(election.election(), &pseudonym(5)), None, "they did not vote");
    let motion = Contest::motion("Discharge", ["For", "Against"]);
    let answers =
        [Selection::absent(), Selection::Blank, Selection::Marks(vec![0])].map(|chosen| NamedAnswer::of(&motion, &chosen));
    assert_eq!(answers, [NamedAnswer::NotEntitled, NamedAnswer::Abstained, NamedAnswer::Chose("For".to_owned())]);
}

#[test]
fn accounts_of_other_versions_are_tolerated() {
    let read =
        |json: &serde_json::Value| serde_json::from_value::<crate::full::ElectionResult>(json.clone()).unwrap().accounts.len();
    let account = counted(&candidates(CountMethodId::Plurality, 1, Thresholds::default()), &[marks(1, &[0])]);
    let older = json!({ "election_id": voting_core::ElectionId([1; 16]), "phase": "published", "contests": [] });
    let mut json = older.clone();
    json["accounts"] = json!([account]);
    json["accounts"][0]["later_statement"] = json!({ "about": 1 });
    assert_eq!(read(&json), 1);
    json["accounts"][0]["verdict"] = json!("later-verdict");
    assert_eq!((read(&json), read(&older)), (0, 0));
}

#[test]
fn a_vote_by_name_shows_noes_and_lists() {
    let (contest, mut bylaws) = (candidates(CountMethodId::Approval, 2, Thresholds::default()), Bylaws::default());
    let answer = |bylaws: &Bylaws, cells: &[u16]| NamedAnswer::under(&contest, bylaws, &Selection::Marks(cells.to_vec()));
    bylaws.ballot = BallotKind::YesNo;
    assert_eq!(answer(&bylaws, &[2, 3]), NamedAnswer::Chose("Ada (-), Cyd (+)".to_owned()));
    (bylaws.ballot, bylaws.lists) = (BallotKind::StrikeOuts, Some(Lists::default()));
    bylaws.candidates =
        [("Ada", "Red"), ("Bob", "Blue"), ("Cyd", "Blue")].map(|(name, list)| Labelled::new(name).with("list", list)).into();
    assert_eq!(answer(&bylaws, &[2, 4]), NamedAnswer::Chose("Blue (Cyd)".to_owned()));
}
