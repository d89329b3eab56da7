//! What words and numbers are taken to mean: the reading is printed, and an ambiguous one is refused.

use voting_ballot_files::ballots::{Advice, Ballots, Best, Meanings, Reason, Repeated, Setting};
use voting_ballot_files::report::command_for;
use voting_ballot_files::{FileCount, FileCountError, OpenError, ReadError, ReadOptions, Source};
use voting_count::CountMethodId::{self, Approval, Dhondt, InstantRunoff, Plurality, SainteLague, Schulze, Score};
use voting_count::{Contest, Majority, Roll, Rules, Thresholds, Ties};

use crate::support::{by, names, notes};

fn read_with(text: &str, options: &ReadOptions, best: Option<Best>) -> Result<Source, ReadError> {
    Source::from_reader_with("ballots", text.as_bytes(), options, &Meanings::default().with_best(best)).map_err(|error| match error
    {
        OpenError::Content { error, .. } => *error,
        OpenError::Io { error, .. } => error.into(),
    })
}

#[track_caller]
fn read(text: &str, method: CountMethodId) -> Source {
    read_with(text, &by(method), None).unwrap()
}

#[track_caller]
fn refused(text: &str, method: CountMethodId) -> ReadError {
    read_with(text, &by(method), None).unwrap_err()
}

/// Each option with its total, in the order of the options.
fn figures(count: &FileCount) -> String {
    let figures: Vec<_> =
        count.candidates.iter().zip(&count.outcome.totals).map(|(name, total)| format!("{name} {total}")).collect();
    figures.join(", ")
}

#[track_caller]
fn counted(text: &str, method: CountMethodId) -> String {
    figures(&read(text, method).count(&Rules::of(method)).unwrap())
}

fn motion() -> Rules {
    Rules { thresholds: Thresholds::default().as_motion(), ties: Some(Ties::Fail), ..Rules::of(Plurality) }
}

#[track_caller]
fn unclear(source: Source) -> ReadError {
    match source.count(&motion()) {
        Err(FileCountError::Motion(error)) => *error,
        other => panic!("{other:?}"),
    }
}

/// A form's export with these answers.
fn form(question: &str, answers: &[&str]) -> String {
    let rows = answers.iter().enumerate().map(|(minute, answer)| format!("2026-03-04 10:{minute:02},{answer}\n"));
    format!("Timestamp,{question}\n{}", rows.collect::<String>())
}

#[test]
fn the_side_of_an_answer_never_follows_from_sorting() {
    for (yes, no) in [("Support", "Oppose"), ("Zustimmung", "Ablehnung"), ("Voor", "Tegen"), ("Ie", "Na"), ("Yes vote", "No vote")]
    {
        let source = read(&form("Motion", &[yes, no, no]), Plurality).settle_doubts(&motion()).unwrap();
        assert!(
            notes(&source.file).contains(&format!("`{yes}` is read as a vote for the motion; `{no}` is")),
            "{}",
            notes(&source.file)
        );
        let count = source.count(&motion()).unwrap();
        assert_eq!(figures(&count), format!("{yes} 1, {no} 2"));
        assert!(count.text().contains("The motion is rejected.") && count.page().contains(&format!("<dt>for</dt><dd>{yes}</dd>")));
    }
}

#[test]
fn unknown_answers_are_asked_about() {
    let text = form("Motion", &["Sell", "Keep", "Keep"]);
    let error = unclear(read(&text, Plurality));
    assert_eq!(
        (error.reason, error.what.as_str()),
        (Reason::Ambiguous(Setting::For), "which answer means \"for\": `Keep` or `Sell`?")
    );
    let told = |answer| {
        let source = read(&text, Plurality);
        Source { file: source.file.with_for(answer), ..source }
    };
    let count = told("sell").count(&motion()).unwrap();
    assert_eq!((figures(&count).as_str(), count.text().contains("--for sell")), ("Sell 1, Keep 2", true));
    assert_eq!(unclear(told("Sel")).choices, ["Keep", "Sell"]);
    let listed = read_with(&text, &ReadOptions { candidates: names(&["Sell", "Keep"]), ..by(Plurality) }, None).unwrap();
    assert_eq!(figures(&listed.count(&motion()).unwrap()), "Sell 1, Keep 2");
    assert!(unclear(read(&form("Motion", &["Yes", "No", "Maybe"]), Plurality)).what.contains("`Maybe`"));
}

#[test]
fn the_command_for_an_exported_motion_says_which_answer_is_for_it() {
    let command = |options| {
        let contest = Contest { thresholds: motion().thresholds, ..Contest::new("Hall", Plurality, options) };
        command_for("hall.blt", &contest, Roll { voters: 3, weight: None }, false)
    };
    assert!(command(["Sell", "Keep"]).contains("--for Sell") && !command(["For", "Against"]).contains("--for"));
}

#[test]
fn a_motion_may_be_unanimous_or_have_several_words_for_a_side() {
    let count = |answers| figures(&read(&form("Budget", answers), Plurality).count(&motion()).unwrap());
    assert_eq!(count(&["No", "No"]), "Yes 0, No 2");
    assert_eq!(count(&["Oui", "Oui", "Abstention"]), "Oui 2, Non 0");
    assert_eq!(count(&["Yes", "Y", "No", "NA"]), "Y 2, No 1");
}

#[test]
fn a_question_is_no_candidate() {
    let text = form("Do you approve the budget?", &[["Yes"; 3].as_slice(), &["No"; 7]].concat());
    let rules = Rules { thresholds: Thresholds { majority: Majority::TwoThirds, quorum_percent: 0 }, ..Rules::of(Plurality) };
    let count = read(&text, Plurality).count(&rules).unwrap();
    assert_eq!((figures(&count).as_str(), count.elected()), ("No 7, Yes 3", vec!["No"]));
    assert!(count.text().contains("the proposal is rejected"), "{}", count.text());
    assert!(read(&text, Plurality).count(&motion()).unwrap().text().contains("The motion is rejected."));
    assert_eq!(refused(&form("Budget", &["1", "0", "0"]), Plurality).advice, Advice::CandidatesOrRanks(names(&["Budget"])));
    let consent = read("Are you a member?,Ada,Bob\nYes,x,\nYes,,x\nYes,x,\n", Approval);
    assert!(matches!(consent.count(&Rules::of(Approval)), Err(FileCountError::Doubt { .. })));
}

#[test]
fn several_questions_are_counted_one_at_a_time() {
    for text in ["Budget,Accounts\nYes,Yes\nNo,Yes\nNo,No\n", "Budget,Chair\nYes,Ada\nNo,Bob\nNo,Ada\n"] {
        assert_eq!(refused(text, Plurality).reason, Reason::Ambiguous(Setting::Contest));
        let chosen = read_with(text, &ReadOptions { contest: Some("budget".to_owned()), ..by(Plurality) }, None).unwrap();
        assert_eq!(figures(&chosen.count(&motion()).unwrap()), "Yes 1, No 2");
    }
}

#[test]
fn a_ballot_is_no_heading() {
    let text = "Ada,Bob\nYes,Yes\nYes,Yes\nYes,No\nNo,No\nNo,Yes\nYes,No\nYes,No\n";
    assert_eq!(counted(text, Approval), "Ada 5, Bob 3");
    assert!(notes(&read(text, Approval).file).contains("`Yes` as a vote for them, and `No` as no vote"));
    assert_eq!(counted("Vote\nYes\nNo\nYes\nYes\nNo\n", Plurality), "No 2, Yes 3");
    assert_eq!(counted("No\nYes\nYes\n", Plurality), "No 1, Yes 2");
    assert_eq!(counted("Yes,No\nx,\n,x\n,x\n", Plurality), "Yes 1, No 2");
    assert_eq!(counted("Outing\nZoo\nZoo\nParty\nZoo\n", Plurality), "Party 1, Zoo 3");
    assert_eq!(counted("Ada,Bob,Why\n1,2,no comment\n2,1,\n1,2,\n", Plurality), "Ada 2, Bob 1");
    assert!(notes(&read("Board\n\nAda,Bob\n1,2\n", Plurality).file).contains("line 3 is read as the headings"));
}

#[test]
fn a_cross_beside_ticks_and_a_row_of_totals_are_refused() {
    assert!(refused("Ada,Bob\n✓,✗\n✓,✓\n", Approval).what.contains("`✗` could mean yes or no"));
    assert!(refused("Yes,No\n12,9\n", Plurality).what.contains("look like totals"));
    assert!(refused("Branch,For,Against\nNorth,12,9\nSouth,1,20\n", Plurality).what.contains("look like totals"));
}

#[test]
fn a_negative_number_is_not_read_without_its_sign() {
    assert!(refused("Ada,Bob\n1,-1\n0,-1\n1,1\n", Score).what.contains("`-1` is not a score"));
}

#[test]
fn no_lot_decides_between_support_and_opposition() {
    let count =
        |ties| read(&form("Motion", &["Support", "Oppose"]), Plurality).count(&Rules { ties, ..Rules::of(Plurality) }).unwrap();
    assert!(count(None).text().contains("The motion fails, because the vote is tied."));
    assert!(count(Some(Ties::Lot)).text().contains("--ties lot"));
}

#[test]
fn the_highest_number_can_be_the_best() {
    let text = "Ada,Bob,Cyd,Dan\n4,1,1,1\n4,3,1,1\n1,4,1,1\n4,1,1,2\n4,1,3,1\n1,1,1,1\n";
    let error = refused(text, Schulze);
    assert_eq!((error.reason, error.what.contains("in 5 of 6 rows")), (Reason::Ambiguous(Setting::Best), true));
    let count = |best| read_with(text, &by(Schulze), Some(best)).unwrap().count(&Rules::of(Schulze)).unwrap();
    assert_eq!(count(Best::Highest).elected(), ["Ada"]);
    assert!(count(Best::Highest).text().contains("--best highest"));
    assert_eq!(count(Best::Lowest).outcome.order.last(), Some(&0));
    assert_eq!(refused("Ada,Bob\n5,3\n4,5\n5,2\n", Schulze).reason, Reason::Ambiguous(Setting::Best));
    let usual = read("Ada,Bob\n1,2\n", Schulze);
    assert_eq!(usual.file.notes[0].parts(), ("1 is read as best", Some(Advice::ReverseRanks)));
}

#[test]
fn a_best_number_that_cannot_apply_is_refused() {
    assert_eq!(read_with("rank1\nAda\n", &by(Schulze), Some(Best::Highest)).unwrap_err().advice, Advice::LeaveOutBest);
    assert!(read_with("Ada,Bob\n1,2\n", &by(Score), Some(Best::Lowest)).is_err());
}

#[test]
fn blt_follows_the_rule_for_repeated_candidates() {
    let blt = "3 1\n4 1 0\n3 2 0\n2 3 3 2 0\n0\nAda\nBob\nCyd\nChair\n";
    let csv =
        "3,1,\n4,1,\n3,2,\n2,3,3,2,\n\"Candidate 1\",\"Ada\",\n\"Candidate 2\",\"Bob\",\n\"Candidate 3\",\"Cyd\",\n\"Chair\",\n";
    for text in [blt, csv] {
        for (rule, winner) in [(Repeated::Ignore, "Bob"), (Repeated::Exhaust, "Ada")] {
            let source = read(text, InstantRunoff);
            assert!(notes(&source.file).contains("twice, the first in line 4"));
            let source = Source { file: source.file.with_repeated(rule), ..source };
            assert_eq!(source.count(&Rules::of(InstantRunoff)).unwrap().elected(), [winner]);
        }
    }
    let joined = refused("3 1\n4 1 2\n3 2 0\n0\nAda\nBob\nCyd\n", InstantRunoff);
    assert!(joined.what.contains("ranked twice"), "a missing 0 is still an error: {joined}");
}

#[test]
fn a_tie_between_lists_is_in_every_report() {
    let count = |seats| read("list,votes\nA,60\nB,30\n", Dhondt).count(&Rules { seats: Some(seats), ..Rules::of(Dhondt) }).unwrap();
    for report in [count(2).text(), count(2).page()] {
        assert!(report.contains("Seat 2: A and B had the same claim to the last seat (the same average after division). "));
        assert!(report.contains("The tie was decided by the number of votes, in favour of A."));
    }
    assert!(count(2).to_json().unwrap().contains("\"decides_a_seat\": true"));
    assert!(count(3).text().contains("each got a seat") && !count(1).text().contains("same average"));
}

#[test]
fn a_lot_or_an_order_settles_a_tie_between_lists_on_request() {
    let count = |ties, order: &[&str]| {
        let rules = Rules { seats: Some(2), ties, tie_order: names(order), ..Rules::of(Dhondt) };
        read("list,votes\nA,60\nB,30\n", Dhondt).count(&rules).unwrap()
    };
    assert_eq!(count(None, &["B,A"]).outcome.seats, [2, 0]);
    assert!(count(None, &[]).text().contains("count again with `--ties lot`"));
    for (order, seats) in [("B,A", [1, 1]), ("A,B", [2, 0])] {
        assert_eq!(count(Some(Ties::Lot), &[order]).outcome.seats, seats);
    }
    let drawn = count(Some(Ties::Lot), &[]);
    let text = drawn.text();
    assert!(
        text.contains("last seat (the same average after division). The tie was decided by lot, in favour of")
            && text.contains("--seats 2 --ties lot"),
        "{text}"
    );
    let (_, ties) = text.split_once("\nTies\n").unwrap();
    assert!(drawn.outcome.list_ties(Dhondt).is_empty() && !text.contains("more votes") && !ties.contains("votes"), "{text}");
}

#[test]
fn a_tie_between_lists_is_explained_once() {
    for (lists, seats, said) in [
        ("A,90\nB,30\nC,30", 3, "by the number of votes, then by lot between B and C, in favour of A and "),
        ("A,90\nB,30\nC,30", 4, "Seat 2: A, B and C were tied with the same average, and each got a seat for it."),
        ("A,30\nB,30\nC,30", 2, "the last 2 seats (the same average after division). The tie was decided by lot, in favour of "),
    ] {
        let rules = Rules { seats: Some(seats), ..Rules::of(SainteLague) };
        let text = read(&format!("list,votes\n{lists}\n"), SainteLague).count(&rules).unwrap().text();
        assert!(text.contains(said) && text.matches("same average").count() == 1, "{text}");
    }
}

#[test]
fn a_lot_that_decided_nothing_is_not_mentioned() {
    let text = |majority| {
        let rules = Rules { thresholds: Thresholds { majority, quorum_percent: 0 }, ..Rules::of(Plurality) };
        read("3: Ada\n3: Bob\n", Plurality).count(&rules).unwrap().text()
    };
    assert!(text(Majority::MostVotes).contains("by lot"));
    let missed = text(Majority::Simple);
    assert!(missed.contains("were tied, but no seat depends on it") && !missed.contains("by lot"), "{missed}");
}

#[test]
fn blank_and_spoilt_ballots_mean_the_same_in_every_layout() {
    for (word, blank, invalid) in [("Blank", 3, 0), ("En blanco", 3, 0), ("Spoilt", 0, 3), ("Ungültig", 0, 3)] {
        for text in [
            format!("rank1,count\nAda,2\nBob,1\n{word},3\n"),
            format!("Ada,Bob,{word},count\n1,2,,2\n2,1,,1\n,,1,3\n"),
            format!("voter,rank,candidate\n1,1,Ada\n1,2,Bob\n2,1,Ada\n3,1,Bob\n4,1,{word}\n5,1,{word}\n6,1,{word}\n"),
            format!("2: Ada > Bob\n1: Bob\n3: {word}\n"),
            format!("3 1\n3 1 0\n2 2 0\n1 3 0\n0\n\"{word}\"\n\"Ada\"\n\"Bob\"\n\"Chair\"\n"),
        ] {
            let count = |listed: &[&str]| {
                let source = read_with(&text, &ReadOptions { candidates: names(listed), ..by(Plurality) }, None).unwrap();
                (notes(&source.file), source.count(&Rules::of(Plurality)).unwrap())
            };
            let (notes, counted) = count(&[]);
            assert!(notes.contains(&format!("`{word}`")), "{text}{notes}");
            assert_eq!(figures(&counted), "Ada 2, Bob 1", "{text}");
            assert_eq!((counted.ballots.blank, counted.ballots.invalid), (blank, invalid), "{text}");
            assert_eq!(count(&["Ada", "Bob", word]).1.elected(), [word], "{text}");
            // A list of candidates leaves out the other columns of a table.
            if !text.starts_with("Ada") {
                assert_eq!(count(&["Ada", "Bob"]).1.ballots, counted.ballots, "{text}");
            }
        }
    }
}

#[test]
fn an_elections_option_stays_one_in_its_exported_ballots() {
    let contest = Contest::new("Chair", Plurality, ["Ada", "Blanco"]);
    let command = command_for("chair.blt", &contest, Roll { voters: 3, weight: Some(3) }, false);
    assert!(command.ends_with("--candidates Ada --candidates Blanco"), "{command}");
}

#[test]
fn formats_that_are_not_read_are_named() {
    let pabulib = "META\nkey;value\nbudget;900\nPROJECTS\nproject_id;cost\n1;400\n2;600\nVOTES\nvoter_id;vote\n7;1,2\n";
    for (text, name) in [(pabulib, "Pabulib"), ("<?xml version=\"1.0\"?>\n<EML/>\n", "XML")] {
        let error = refused(text, Schulze);
        assert_eq!((error.reason, error.what.contains(name)), (Reason::Unknown, true), "{error}");
    }
}

#[test]
fn a_line_break_or_markup_makes_no_new_candidate_in_silence() {
    for heading in ["rank1", "Your vote"] {
        assert_eq!(counted(&format!("{heading}\nAda Lark\n\"Ada\nLark\"\nBob\n"), Plurality), "Ada Lark 2, Bob 1");
    }
    assert!(notes(&read("rank1\nBob\n\"Ada\nLark\"\n", Plurality).file).contains("line 3: a cell has a line break"));
    for copied in ["**Ada Lark**", "<b>Ada Lark</b>&nbsp;"] {
        let text = format!("rank1\nAda Lark\n{copied}\nBob\n");
        assert!(notes(&read(&text, Plurality).file).contains("nearly the same name"), "{copied}");
        let listed = read_with(&text, &ReadOptions { candidates: names(&["Ada Lark", "Bob"]), ..by(Plurality) }, None).unwrap();
        assert_eq!(figures(&listed.count(&Rules::of(Plurality)).unwrap()), "Ada Lark 2, Bob 1");
    }
}

#[test]
fn a_control_character_and_missing_ballots_are_named() {
    let error = refused("rank1,rank2\nAda,Bob\nBob\u{7},Ada\n", Plurality);
    assert_eq!(error.to_string(), "line 3: there is an invisible control character, U+0007");
    for headings in ["Ada,Bob\n", "rank1,rank2\n", "Timestamp,Motion\n"] {
        assert!(refused(headings, Plurality).what.contains("no ballots"), "{headings}");
    }
}

#[test]
fn a_majority_does_not_ignore_those_who_reject_everybody() {
    let by_majority = |majority| Rules { thresholds: Thresholds { majority, quorum_percent: 0 }, ..Rules::of(Approval) };
    for text in ["Ada,Bob\nYes,No\nYes,No\nNo,No\nNo,No\nNo,No\nNo,Yes\n", "Ada\nYes\nNo\nNo\n"] {
        let count = read(text, Approval).count(&by_majority(Majority::Simple));
        let is_safe = |count: &FileCount| !count.elected().contains(&"Ada");
        assert!(count.as_ref().map_or_else(|error| *error == FileCountError::AgainstAll, is_safe), "{count:?}");
        assert!(read(text, Approval).count(&by_majority(Majority::MostVotes)).is_ok());
    }
    assert_eq!(
        read("Ada,Bob\nYes,No\nYes,No\nNo,Yes\n", Approval).count(&by_majority(Majority::Simple)).unwrap().elected(),
        ["Ada"]
    );
}

#[test]
fn an_answer_that_its_comma_splits_is_refused() {
    for (no, yes) in [("No, I do not approve", "Yes, I approve"), ("Nein, dagegen", "Ja, dafür"), ("No, thanks", "Yes")] {
        let error = refused(&format!("Answer\n{no}\n{no}\n{no}\n{yes}\n"), Plurality);
        assert!(error.what.contains(&format!("`{no}` looks like one answer, but its comma")), "{error}");
    }
}

#[test]
fn spoilt_and_blank_ballots_win_no_seats() {
    for word in ["Spoilt", "Invalid", "Ungültig", "Nul", "Nulo", "En blanco", "Blanc", "Avstår", "Wstrzymuję się"] {
        let source = read(&format!("list,votes\nRed,60\nBlue,30\n{word},90\n"), Dhondt);
        assert!(notes(&source.file).contains(word), "{word}");
        assert_eq!(source.count(&Rules { seats: Some(3), ..Rules::of(Dhondt) }).unwrap().candidates, ["Blue", "Red"]);
        assert_eq!(figures(&read(&form("Motion", &["Yes", "No", word]), Plurality).count(&motion()).unwrap()), "Yes 1, No 1");
    }
}

#[test]
fn words_for_the_same_side_add_up_in_a_motion() {
    for (yes, no) in [("A favor", "En contra"), ("Sí", "No")] {
        let options = ReadOptions { candidates: names(&[yes, no]), ..by(Plurality) };
        let source = read_with(&form("Voto", &[yes, "Si", "Si", no, no]), &options, None).unwrap();
        assert!(notes(&source.file).contains(&format!("`Si` is read as `{yes}`")));
        assert_eq!(figures(&source.count(&motion()).unwrap()), format!("{yes} 3, {no} 2"));
    }
    let source = read(&form("Motion", &["Yes", "Aye", "No"]), Plurality);
    assert!(
        notes(&source.file).contains("only a motion")
            && !notes(&source.settle_doubts(&motion()).unwrap().file).contains("only a motion")
    );
}

#[test]
fn a_heading_can_cast_doubt_on_the_best_number() {
    for headings in ["Ada (2 = best),Bob (2 = best)", "Points [Ada],Points [Bob]"] {
        let text = format!("{headings}\n2,1\n2,1\n1,2\n");
        assert_eq!(refused(&text, Schulze).reason, Reason::Ambiguous(Setting::Best));
        assert!(read_with(&text, &by(Schulze), Some(Best::Highest)).is_ok());
    }
    for headings in ["Ada (1 = best),Bob (1 = best)", "Best film [Ada],Best film [Bob]", "Five Stars,Greens"] {
        assert!(read_with(&format!("{headings}\n2,1\n2,1\n1,2\n"), &by(Schulze), None).is_ok(), "{headings}");
    }
}

#[test]
fn those_who_are_absent_have_cast_no_ballot() {
    let ballots = |text: &str, listed: &[&str]| {
        let source = read_with(text, &ReadOptions { candidates: names(listed), ..by(Plurality) }, None).unwrap();
        let Ballots::Rankings(ballots) = &source.file.ballots else { panic!("{text}") };
        ballots.iter().map(|ballot| ballot.count).sum::<u64>()
    };
    for word in ["Absent", "Not voting", "Abwesend"] {
        let totals = format!("answer,votes\nYes,20\nNo,10\n{word},70\n");
        assert_eq!(figures(&read(&totals, Plurality).count(&motion()).unwrap()), "Yes 20, No 10");
        assert_eq!([ballots(&totals, &[]), ballots(&totals, &["Yes", "No"])], [30, 30], "{word}");
        let roll_call = format!("member,vote\nAnn,Yes\nBen,{word}\nCy,No\nDi,Abstain\n");
        assert_eq!(ballots(&roll_call, &["Yes", "No"]), 3, "{word}");
    }
    // Unlike them, those who chose somebody else have voted.
    assert_eq!(ballots("candidate,votes\nAda,10\nBob,8\nOthers,12\nMajority,2\n", &["Ada", "Bob"]), 30);
}
