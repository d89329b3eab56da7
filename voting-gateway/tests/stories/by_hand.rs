//! Stories that are written by hand. Unlike a seed's, they stay the same when the generator changes.

use voting_client::api::DecidedBy;
use voting_core::CountMethodId;
use voting_core::count::bylaws::IfTooFew;
use voting_core::count::{MajorityBase, RequiredMajority};
use voting_core::election::Precedence;

use crate::campaign::{Troupe, Twin};
use crate::epilogue::Case;
use crate::laws::{own_rules, stranger};
use crate::pairs::Feature;
use crate::site::Site;
use crate::stage::play;
use crate::story::own_rules::{OwnRules, TieChain};
use crate::story::{
    AGAINST, Caps, Declaration, Desk, FOR, GUEST, Hand, Item, Keep, MOTION, Matter, Member, Name, Occasion, Procedure, Question,
    Quorum, Secrecy, Step, Story, Who,
};

/// Three equal members vote on a motion.
fn motion(secrecy: Secrecy, steps: impl IntoIterator<Item = Step>) -> Story {
    Story {
        members: vec![Member { hundredths: 100, is_youth: false, is_namesake: false, has_address: true, is_forgotten: false }; 3],
        is_listed_backwards: false,
        occasion: Occasion::Election { has_fixed_times: false },
        secrecy,
        is_members_only: false,
        proxies: Some(Caps { most_held: 1, most_percent: None, either: false }),
        procedure: Procedure::default(),
        desk: Desk::default(),
        agenda: vec![Item {
            questions: vec![Question::plain_motion(MOTION)],
            paper: None,
            allows_revoting: false,
            is_by_name: false,
            is_from_the_floor: false,
            is_amendment: false,
        }],
        steps: [Step::Open { item: 0 }].into_iter().chain(steps).collect(),
    }
}

fn cast(caster: Who, who: Who, side: Name) -> Step {
    Step::Cast { item: 0, who, caster, mind: vec![vec![side]] }
}

/// The same in a meeting with a casting vote. The first two members are in the hall after the steps `before`.
fn meeting(before: impl IntoIterator<Item = Step>, steps: impl IntoIterator<Item = Step>) -> Story {
    let mut story = motion(Secrecy::Open, []);
    story.occasion = Occasion::Meeting { quorum: None };
    story.procedure.has_casting_vote = true;
    let arrivals = [0, 1].map(|who| Step::Arrive { who, hand: Hand::Office });
    story.steps = before.into_iter().chain([Step::OpenMeeting]).chain(arrivals).chain(steps).collect();
    story
}

/// Plays a story, and returns the steps that were refused, in plain words.
async fn refusals(story: &Story) -> Vec<String> {
    let mut troupe = Troupe::default();
    let outcome = Box::pin(troupe.perform(story, None)).await;
    assert!(outcome.is_ok(), "{:?}\n{:#?}", outcome.err(), troupe.diary);
    troupe.diary.iter().filter_map(|line| Some(line.split_once(" Refused: ")?.0.to_owned())).collect()
}

fn decide(item: usize, by: DecidedBy, hands: Option<(u32, u32)>) -> Step {
    Step::Decide { matter: Matter::Item(item), declaration: Declaration { hands, ..Declaration::carried(by) } }
}

#[tokio::test]
async fn hands_need_the_majority_of_all_members_and_what_they_decide_cannot_be_corrected() {
    let hands = |in_favour| decide(0, DecidedBy::Hands, Some((in_favour, 0)));
    let mut story = meeting([], [hands(1), hands(2), Step::Correct { item: 0, takes_back: false }]);
    story.agenda[0].questions[0].majority = Some(RequiredMajority::TWO_THIRDS.of(MajorityBase::Entitled));
    let refused =
        ["The chair declares the matter of vote 1 carried (by hands; 1 to 0).", "The organiser corrects a typo in vote 1."];
    assert_eq!(refusals(&story).await, refused);
}

#[tokio::test]
async fn an_early_ballot_binds_the_holder_after_its_vote_is_cancelled() {
    let before = [Step::Grant { who: 2, holder: 0, hand: Hand::Office }, Step::OpenEarly { item: 0 }, cast(2, 2, AGAINST)];
    let repeat = [Step::Open { item: 0 }, Step::Cancel { item: 0 }, Step::Again { item: 0, keep: Keep::All }];
    let story = meeting(before, repeat.into_iter().chain([cast(0, 0, FOR), cast(0, 2, FOR)]));
    assert_eq!(refusals(&story).await, ["Ann votes for Cem in vote 1: For."]);
}

#[tokio::test]
async fn a_casting_vote_names_two_seats_and_its_winners_get_no_second_office() {
    let vote = |item, who| Step::Cast { item, who, caster: who, mind: vec![vec!["Ada", "Bob"]] };
    let board = [Step::Open { item: 0 }, vote(0, 0), vote(0, 1), Step::Close { item: 0 }, decide(0, DecidedBy::CastingVote, None)];
    let mut story = meeting([], board.into_iter().chain([decide(1, DecidedBy::Hands, None), Step::Open { item: 1 }, vote(1, 0)]));
    let own = OwnRules { has_named_seats: true, ..OwnRules::default() };
    let options = vec!["Ada", "Bob", "Cyd"];
    let board = Question { method: CountMethodId::Approval, options, seats: 2, own, ..Question::plain_motion("Chair") };
    let own = OwnRules { has_one_office: true, ..OwnRules::default() };
    let treasurer = Question { title: "Treasurer", seats: 1, own, ..board.clone() };
    story.agenda = [board, treasurer].map(|question| Item { questions: vec![question], ..story.agenda[0].clone() }).into();
    assert_eq!(refusals(&story).await, ["The chair declares the matter of vote 2 won by Ada (by hands)."]);
}

#[tokio::test]
async fn a_holder_who_has_voted_elsewhere_is_sent_back_to_that_device() {
    let grant = Step::Grant { who: 1, holder: 0, hand: Hand::Office };
    let story = motion(Secrecy::Open, [grant, cast(0, 0, FOR), Step::ChangeDevice { who: 0 }, cast(0, 1, FOR)]);
    let (mut site, mut diary) = (Site::start(&story).await, Vec::new());
    play(&story, &mut site, &mut diary).await.unwrap();
    assert!(diary.iter().any(|line| line.contains("only that device can vote for the members whom you represent")), "{diary:#?}");
    site.switch_off().await;
}

#[tokio::test]
async fn a_voter_learns_that_a_restore_has_lost_the_whole_run_off() {
    let tie = [cast(0, 0, "Ada"), cast(1, 1, "Bob"), Step::Close { item: 0 }];
    let run_off = [Step::Again { item: 0, keep: Keep::All }, cast(2, 2, "Ada")];
    let mut story = motion(Secrecy::Open, tie.into_iter().chain([Step::BackUp]).chain(run_off).chain([Step::Restore]));
    let question = &mut story.agenda[0].questions[0];
    (question.title, question.options) = ("Chair", vec!["Ada", "Bob"]);
    let (mut site, mut diary) = (Site::start(&story).await, Vec::new());
    play(&story, &mut site, &mut diary).await.unwrap_or_else(|fault| panic!("{fault:?}\n{diary:#?}"));
    let restored = diary.iter().position(|line| line.contains("the backup is restored")).unwrap();
    assert!(diary[restored - 1].ends_with("votes in vote 1: Ada."), "{diary:#?}");
    site.switch_off().await;
}

#[tokio::test]
async fn an_amended_motion_is_tied_at_the_second_call_without_its_early_ballot() {
    let hand = Hand::Office;
    let mut story = motion(Secrecy::Open, []);
    story.occasion = Occasion::Meeting { quorum: Some(Quorum { is_by_weight: false, counts_proxies: false }) };
    story.procedure =
        Procedure { has_place: true, has_casting_vote: true, second_call: Some(2), has_representative: true, is_copied: true };
    let amendment = story.agenda[0].amendment("Dues rise by five euros");
    story.agenda.push(amendment);
    story.steps = vec![
        Step::OpenEarly { item: 0 },
        cast(2, 2, FOR),
        Step::Grant { who: 1, holder: GUEST, hand },
        Step::OpenMeeting,
        Step::Adjourn,
        Step::OpenMeeting,
        Step::Arrive { who: 0, hand },
        Step::Arrive { who: GUEST, hand },
        Step::MoveAmendment { item: 1 },
        Step::Decide { matter: Matter::Item(1), declaration: Declaration::carried(DecidedBy::Hands) },
        Step::Open { item: 0 },
        cast(0, 0, FOR),
        cast(GUEST, 1, AGAINST),
        Step::Close { item: 0 },
        Step::Decide { matter: Matter::Item(0), declaration: Declaration::carried(DecidedBy::CastingVote) },
        Step::Finish,
        Step::Erase,
        Step::NextYear,
    ];
    let (mut site, mut diary) = (Site::start(&story).await, Vec::new());
    let played = play(&story, &mut site, &mut diary).await;
    let features = played.unwrap_or_else(|fault| panic!("{fault:?}\n{diary:#?}")).features;
    let expected = [Feature::SecondCall, Feature::Representative, Feature::AmendedMotion, Feature::CastingVote, Feature::Copying];
    assert!(expected.iter().all(|feature| features[0].contains(feature)), "{features:?}\n{diary:#?}");
    site.switch_off().await;
}

#[tokio::test]
async fn a_nominee_wins_the_replacement_with_or_without_corrections_and_a_practice() {
    let mut story = motion(
        Secrecy::Open,
        [
            Step::Grant { who: 2, holder: 1, hand: Hand::Office },
            cast(0, 0, "Ada"),
            Step::PrepareReplacement { stops: false },
            cast(1, 1, "Ada"),
            Step::AnnounceReplacement,
            Step::CorrectTitle,
            Step::EditMember { who: 1 },
            cast(1, 1, "Bob"),
            Step::Correct { item: 0, takes_back: false },
            Step::Practise,
            cast(1, 2, "Bob"),
        ],
    );
    (story.agenda[0].questions[0].options, story.desk.has_nominations) = (vec!["Ada", "Bob"], true);
    let mut troupe = Troupe::default();
    let outcome = Box::pin(troupe.perform(&story, Some(Twin::Undisturbed))).await;
    let passed = outcome.unwrap_or_else(|fault| panic!("{fault:?}\n{:#?}", troupe.diary));
    let expected = [Feature::Nominations, Feature::Replacement, Feature::Correction, Feature::SingleMember, Feature::Practice];
    assert!(passed.has_twin && expected.iter().all(|feature| passed.features[0].contains(feature)), "{:#?}", troupe.diary);
}

#[tokio::test]
async fn a_strike_makes_a_tie_that_a_person_decides_and_the_winners_are_left_out_of_the_next_question() {
    let vote = |who: Who, names: &[Name]| Step::Cast { item: 0, who, caster: who, mind: vec![names.to_vec(); 2] };
    let ballots = [vote(0, &["Ada", "Bob"]), vote(1, &["Bob", "Ada", "Cyd", "Dee"]), vote(2, &["Cyd"])];
    let mut story = motion(Secrecy::Server, ballots.into_iter().chain([Step::Close { item: 0 }, Step::Strike { who: 2 }]));
    (story.proxies, story.desk.allows_striking) = (None, true);
    let (options, plain) = (vec!["Ada", "Bob", "Cyd", "Dee"], story.agenda[0].questions[0].clone());
    let own = OwnRules { has_maximum: true, has_named_seats: true, ties: Some(TieChain::Person), ..OwnRules::default() };
    let board = Question { title: "Chair", method: CountMethodId::Approval, options, seats: 2, ties_fail: false, own, ..plain };
    let own = OwnRules { has_one_office: true, minimum: Some(IfTooFew::Lapse), substitutes: 1, ..OwnRules::default() };
    let ranking = Question { title: "Budget", method: CountMethodId::Schulze, seats: 1, own, ..board.clone() };
    story.agenda[0].questions = vec![board, ranking];

    let (mut site, mut diary) = (Site::start(&story).await, Vec::new());
    let played = play(&story, &mut site, &mut diary).await;
    let counted = played.unwrap_or_else(|fault| panic!("{fault:?}\n{diary:#?}")).year.unwrap().counted.remove(0);
    let winners: Vec<_> = counted.accounts.iter().map(|account| account.winner_names().join(" and ")).collect();
    assert_eq!(winners, ["Bob and Dee", "Ada"]);
    let expected = counted.model.outcome(&counted.model.votes[0], 1, voting_core::Digest::ZERO).effects;
    assert_eq!(expected, Some(own_rules::effects_of(&counted.accounts[1])), "the model must know a ranking without a lot");
    site.switch_off().await;
}

#[tokio::test]
async fn a_swap_shows_in_an_open_vote_and_not_in_a_secret_one() {
    let mut site = Site::start(&motion(Secrecy::Open, [])).await;
    for (secrecy, is_noticed) in [(Secrecy::Open, true), (Secrecy::Server, false)] {
        let mut views = Vec::new();
        for [first, second] in [[FOR, AGAINST], [AGAINST, FOR]] {
            let story = motion(secrecy, [cast(0, 0, first), cast(1, 1, second)]);
            let year = play(&story, &mut site, &mut Vec::new()).await.unwrap().year.unwrap();
            views.push(stranger::view(&site.device(), &year).await.unwrap());
        }
        assert_eq!(stranger::check(&views[0], &views[1]).is_err(), is_noticed, "{secrecy:?}");
    }
    site.switch_off().await;
}

#[tokio::test]
async fn tellers_may_use_either_spelling_of_a_corrected_name_but_must_count_weights() {
    let paper = |who, ranking: [Name; 2]| Step::HandInPaper { item: 0, who, mind: vec![ranking.to_vec()] };
    let correction = Step::Correct { item: 0, takes_back: false };
    let steps = [paper(0, ["Ada", "Bob"]), correction, Step::EditMember { who: 1 }, paper(1, ["Bob", "Ada"])];
    let mut story = motion(Secrecy::Open, steps);
    // Two heads are more than half of three votes, so they could pass for a lost paper.
    story.members[0].hundredths = 200;
    story.agenda[0].paper = Some(Precedence::PaperWins);
    story.agenda[0].questions = vec![ranking()];
    assert_eq!(refusals(&story).await, Vec::<String>::new());
}

fn ranking() -> Question {
    let options = vec!["Ada", "Bob", "Cyd"];
    Question { method: CountMethodId::InstantRunoff, options, ties_fail: false, ..Question::plain_motion("Chair") }
}

/// Plays a story, and returns whether it has come to a case.
async fn comes_to(case: Case, story: &Story) -> bool {
    let mut troupe = Troupe::default();
    let outcome = Box::pin(troupe.perform(story, None)).await;
    outcome.unwrap_or_else(|fault| panic!("{fault:?}\n{:#?}", troupe.diary)).cases.contains(&case)
}

#[tokio::test]
async fn a_secret_ranking_is_held_for_the_sake_of_a_holder_alone() {
    let hand = Hand::Office;
    let arrivals = [Step::Arrive { who: 2, hand }, Step::Arrive { who: 3, hand }, Step::Open { item: 0 }];
    let ballots = [cast(0, 0, "Ada"), cast(0, 4, "Ada"), cast(1, 1, "Bob"), cast(2, 2, "Cyd"), cast(3, 3, "Ada")];
    let mut story = meeting([Step::Grant { who: 4, holder: 0, hand }], arrivals.into_iter().chain(ballots));
    story.members = vec![story.members[0]; 5];
    story.secrecy = Secrecy::Server;
    story.agenda[0].questions = vec![ranking()];
    assert!(comes_to(Case::HolderStandsOut, &story).await);
}

/// Two posts that nobody may hold together.
fn two_offices() -> [Question; 2] {
    let chair = Question { options: vec!["Ada", "Bob", "Cyd"], ..Question::plain_motion("Chair") };
    let own = OwnRules { has_one_office: true, ..OwnRules::default() };
    [chair.clone(), Question { title: "Treasurer", own, ..chair }]
}

#[tokio::test]
async fn a_by_election_and_a_run_off_wait_for_each_other() {
    let vote = |who, name| Step::Cast { item: 0, who, caster: who, mind: vec![vec!["Ada"], vec![name]] };
    let mut story = motion(Secrecy::Open, [vote(0, "Bob"), vote(1, "Cyd")]);
    story.agenda[0].questions = two_offices().into();
    story.desk.fills_vacancies = true;
    assert!(comes_to(Case::ByElectionAndRunOff, &story).await);
}

#[tokio::test]
async fn by_elections_for_posts_from_two_votes_of_a_meeting_wait_for_each_other() {
    let round =
        |item, name| [Step::Open { item }, Step::Cast { item, who: 0, caster: 0, mind: vec![vec![name]] }, Step::Close { item }];
    let mut story = meeting([], [round(0, "Ada"), round(1, "Bob")].concat());
    story.agenda = two_offices().map(|question| Item { questions: vec![question], ..story.agenda[0].clone() }).into();
    story.desk.fills_vacancies = true;
    assert!(comes_to(Case::TwoByElections, &story).await);
}
