//! A name that may be nobody's is counted with a note, but it never wins until the user has listed the candidates.

use voting_ballot_files::ballots::{Ballots, Meanings};
use voting_ballot_files::{FileCounter, ReadOptions};
use voting_count::CountMethodId::{Plurality, Score};
use voting_count::{Rules, Thresholds};

use crate::single_ballots::{assert_has, outcome, plain, weighed_by};
use crate::support::{counter, names, notes, read_rules};

fn listing(candidates: &[&str]) -> ReadOptions {
    ReadOptions { candidates: names(candidates), ..ReadOptions::default() }
}

#[test]
fn neither_a_figure_nor_the_absent_are_elected() {
    for (text, name) in [
        ("Voter,Choice|a,Ada|b,Absent|c,Absent|d,Bob|e,Ada|f,Absent", "Absent"),
        ("Name,Vote,Weight|Ann,Ada,3|Ben,Did not vote,9|Cy,Bob,2", "Did not vote"),
        ("Voter,rank1,rank2|a,Ada,Bob|b,Abwesend,|c,Abwesend,|d,Abwesend,|e,Ada,Bob", "Abwesend"),
        ("Member,Ada,Bob,Absent|a,x,,|b,,,x|c,,,x|d,,x,|e,x,,|f,,,x", "Absent"),
        ("Candidate,Votes|Ada,10|Bob,7|Carried forward,30", "Carried forward"),
        ("Party,Votes|Ada,10|Bob,7|Brought Forward,30", "Brought Forward"),
        ("Partei;Stimmen|Ada;10|Bob;7|Uebertrag;30", "Uebertrag"),
        ("Candidate,Votes|Ada,50|Bob,45|Übertrag,95|Cyd,20|Dan,9", "Übertrag"),
        ("Candidate,Votes|Cyd (withdrawn),9|Ada,5|Bob,2", "Cyd (withdrawn)"),
        ("Party,Votes|Ada,10|Bob,7|Members on the roll,30", "Members on the roll"),
        ("Candidate,Votes|Ada,50|Bob,45|Membership,210", "Membership"),
        ("Candidate,Votes|Ada,50|Bob,40|,|Year,2027", "Year"),
        ("Partij;Stemmen|Ada;120|Bob;88|Blanco;12|Opgeroepen;728", "Opgeroepen"),
        ("Candidate,Votes|Ada,20|Bob,18|Arrived after the deadline,23", "Arrived after the deadline"),
    ] {
        assert_has(&plain("", text).unwrap_err(), &format!("is `{name}` a candidate?"));
        assert_eq!(outcome(counter(""), text, &listing(&["Ada", "Bob"])).unwrap().0, "Ada", "{text}");
        assert_eq!(outcome(counter(""), text, &listing(&["Ada", "Bob", name])).unwrap().0, name, "{text}");
    }
}

#[test]
fn the_absent_are_left_out_with_a_note_where_they_change_no_winner() {
    let source = counter("").read(
        "ballots.csv",
        &b"Voter,Choice\na,Ada\nb,Absent\nc,Ada\nd,Bob"[..],
        &ReadOptions::default(),
        &Meanings::default(),
    );
    let file = counter("").settle_doubts(source.unwrap()).unwrap().file;
    assert_has(&notes(&file), "`Absent` is read as people who did not vote");
    assert_eq!(file.candidates, ["Ada", "Bob"]);
    let Ballots::Rankings(ballots) = file.ballots else { panic!("these are names") };
    assert_eq!(ballots.iter().map(|ballot| ballot.count).sum::<u64>(), 3);
}

#[test]
fn neither_scores_nor_a_decision_let_the_absent_make_up_a_quorum() {
    let thresholds = Thresholds { quorum_percent: 80, ..Thresholds::default() };
    let quorate = |method, rules| FileCounter::new(Rules { thresholds, roll: Some(6), ..Rules::of(method) }, read_rules(rules));
    let scores = "Member,Ada,Bob,Absent|a,5,1,|b,,,1|c,,,1|d,3,2,|e,4,0,0";
    assert_has(&outcome(quorate(Score, ""), scores, &ReadOptions::default()).unwrap_err(), "without it nobody");
    let mut decided = quorate(Plurality, "ties = ['person']");
    decided.decided = names(&["Ada"]);
    let tied = "Voter,Choice|a,Ada|b,Absent|c,Bob|d,Bob|e,Ada";
    assert_has(&outcome(decided, tied, &ReadOptions::default()).unwrap_err(), "without it nobody");

    let mut decided = counter("ties = ['person']");
    decided.decided = names(&["Absent"]);
    let tied = "Voter,Choice|a,Ada|b,Absent|c,Absent|d,Bob|e,Ada";
    assert_has(&outcome(decided, tied, &ReadOptions::default()).unwrap_err(), "without it Ada");
}

#[test]
fn a_figure_neither_defeats_a_motion_nor_wins_seats_for_a_list() {
    let mut motion = counter("motion = true");
    let text = &b"Answer,Votes\nYes,10\nMembership,30"[..];
    let mut source = motion.read("ballots.csv", text, &ReadOptions::default(), &Meanings::default()).unwrap();
    source.file = source.file.with_for("Yes");
    assert_has(&motion.count(source).unwrap_err().to_string(), "is `Membership` a candidate?");

    for row in ["Blue,Brought forward,70", "Membership,,140"] {
        let text = format!("list,candidate,votes|Red,Ada,30|Red,Bob,25|Blue,Cyd,20|Blue,Dan,10|{row}");
        assert_has(&plain("method = 'dhondt'\nseats = 3", &text).unwrap_err(), "could be a name, or a figure about the whole vote");
    }
}

#[test]
fn the_voters_of_an_unlisted_person_count_towards_a_quorum() {
    let thresholds = Thresholds { quorum_percent: 50, ..Thresholds::default() };
    let quorate = FileCounter::new(Rules { thresholds, roll: Some(40), ..Rules::of(Plurality) }, read_rules(""));
    let text = "Candidate,Votes|Ada,10|Peter Roll,17|Bob,3";
    assert_eq!(outcome(quorate, text, &listing(&["Ada", "Bob"])).unwrap().0, "Ada");
}

#[test]
fn the_absent_do_not_make_up_a_quorum() {
    let thresholds = Thresholds { quorum_percent: 60, ..Thresholds::default() };
    let quorate = || FileCounter::new(Rules { thresholds, roll: Some(6), ..Rules::of(Plurality) }, read_rules(""));
    for text in [
        "Voter,Choice|a,Ada|b,Absent|c,Ada|d,Bob",
        "Candidate,Votes|Ada,2|Bob,1|Members attending,1",
        "Candidate,Votes|Ada,2|Bob,1|Membership,2",
        "Voter,rank1,rank2|a,Ada,Bob|b,Absent,|c,Absent,Absent|d,Ada,|e,Bob,Ada",
        "Member,Ada,Bob,Absent|a,x,,|b,,,x|d,,x,|e,x,,",
    ] {
        assert_has(&outcome(quorate(), text, &ReadOptions::default()).unwrap_err(), "without it nobody");
        assert_eq!(outcome(quorate(), text, &listing(&["Ada", "Bob"])).unwrap().0, "", "{text}");
    }
    let columns = ReadOptions { candidate_columns: names(&["Ada", "Bob"]), ..ReadOptions::default() };
    assert_eq!(outcome(quorate(), "Member,Ada,Bob,Absent,Excused|a,x,,,|b,,,x,|c,,,,x|d,,x,,|e,x,,,", &columns).unwrap().0, "");
    assert_eq!(outcome(quorate(), "Member,Ada,Bob,Absent|a,x,,no|b,,,no|d,,x,no|e,x,,no", &columns).unwrap().0, "Ada");
}

#[test]
fn another_column_may_say_who_was_absent() {
    let thresholds = Thresholds { quorum_percent: 60, ..Thresholds::default() };
    let quorate = || FileCounter::new(Rules { thresholds, roll: Some(6), ..Rules::of(Plurality) }, read_rules(""));
    let boxes = ReadOptions { candidate_columns: names(&["Ada", "Bob"]), ..ReadOptions::default() };
    let one_cell = ReadOptions { rank_columns: names(&["Vote"]), ..ReadOptions::default() };
    let listed = listing(&["Ada", "Bob"]);
    let ticks = ["x,", ",x", ","];
    for (heading, present, absent) in
        [("Attendance", "Present", "Absent"), ("Status", "", "Excused"), ("Present", "yes", "no"), ("Anwesend", "x", "")]
    {
        for (options, columns, [ada, bob, blank]) in
            [(&boxes, "Ada,Bob", ticks), (&listed, "Ada,Bob", ticks), (&one_cell, "Vote", ["Ada", "Bob", ""])]
        {
            let winner = |last: String| {
                let text = format!("Member,{heading},{columns}|a,{present},{ada}|b,{present},{ada}|c,{present},{bob}|d,{last}");
                outcome(quorate(), &text, options).unwrap().0
            };
            assert_eq!(winner(format!("{absent},{blank}")), "", "{heading}, {columns}");
            assert_eq!(winner(format!("{present},{blank}")), "Ada", "a blank ballot: {heading}, {columns}");
            assert_eq!(winner(format!("{absent},{ada}")), "Ada", "a proxy's ballot: {heading}, {columns}");
        }
    }
    for (text, options, winner) in [
        ("Member,Ada,Bob,Absent|a,yes,no,no|b,yes,no,no|c,no,yes,no|d,no,no,yes", &boxes, ""),
        ("Member,Status,Ada,Bob|a,,TRUE,FALSE|b,,TRUE,FALSE|c,,FALSE,TRUE|d,Absent,FALSE,FALSE", &boxes, ""),
        ("Member,Attendance,Vote|a,,Ada|b,,Ada|c,,Bob|d,,|e,Absent,", &one_cell, "Ada"),
        ("Member,Attendance,Vote|a,,Ada|b,,Ada|c,Late,Bob|d,,|e,Absent,", &one_cell, "Ada"),
        ("Member,Present,Vote|a,,Ada|b,,Ada|c,Late,Bob|d,no,", &one_cell, ""),
        ("Member,Attendance,Vote|a,In person,Ada|b,Online,Ada|c,In person,Bob|d,,", &one_cell, ""),
        ("Member,Present,Proxy,Vote|a,yes,,Ada|b,yes,,Ada|c,yes,,Bob|d,no,N/A,", &one_cell, ""),
        ("Member,Present/Proxy,Vote|a,Present,Ada|b,Proxy,Ada|c,Present,Bob|d,Absent,", &one_cell, ""),
        ("Member,Present,Proxy,Vote|a,yes,,Ada|b,yes,,Ada|c,yes,,Bob|d,no,a,", &one_cell, "Ada"),
        ("Member,Present,Proxy,Vote|a,yes,,Ada|b,yes,,Ada|c,yes,,Bob|d,no,None,", &one_cell, ""),
        ("Member,Present,Vote|a,yes,Ada|b,yes,Ada|c,yes,Bob|d,N/A,", &one_cell, ""),
        ("Member,Present,Vote|a,yes,Ada|b,yes,Ada|c,yes,Bob|d,Abstained,", &one_cell, "Ada"),
        ("Member,Present,Proxies,Vote|a,x,,Ada|b,x,,Ada|c,x,,Bob|d,,a,", &one_cell, "Ada"),
        ("Member,Anwesend,Vertretung,Vote|a,x,,Ada|b,x,,Ada|c,x,,Bob|d,,a,", &one_cell, "Ada"),
        ("Member,Earlier,Present,Vote|a,For,yes,Ada|b,For,yes,Ada|c,For,yes,Bob|d,Not voting,yes,", &one_cell, "Ada"),
        ("Member,Attendance,Vote|a,P,Ada|b,P,Ada|c,P,Bob|d,A,", &one_cell, ""),
        ("Member,Attendance,Vote|a,x,Ada|b,P,Ada|c,P,Bob|d,A,", &one_cell, ""),
        ("Member,In person,By proxy,Vote|a,x,,Ada|b,x,,Ada|c,,x,Bob|d,,,", &one_cell, ""),
        ("Member,Anwesend,Vote|a,A,Ada|b,A,Ada|c,A,Bob|d,A,", &one_cell, "Ada"),
        ("Member,Anwesend,Vote|a,ja,Ada|b,ja,Ada|c,ja,Bob|d,krank,", &one_cell, ""),
        ("Member,Present,Online,Vote|a,x,,Ada|b,x,,Ada|c,,x,Bob|d,,x,", &one_cell, "Ada"),
        ("Member,Present,Representative,Vote|a,yes,Jo,Ada|b,yes,Al,Ada|c,yes,Mo,Bob|d,no,Ed,", &one_cell, ""),
        ("Member,Present,Status,Vote|a,x,,Ada|b,x,,Ada|c,x,,Bob|d,E,Excused,", &one_cell, ""),
        ("Member,Present,Proxy,Ada,Bob|a,x,,x,|b,x,,x,|c,x,,,x|d,,x,,", &listed, "Ada"),
        ("Member,Present,Ada,Bob,Cyd|a,x,x,,|b,x,x,,|c,x,,x,|d,x,,,x", &listed, "Ada"),
    ] {
        assert_eq!(outcome(quorate(), text, options).unwrap().0, winner, "{text}");
    }
}

#[test]
fn a_column_of_attendance_is_not_elected() {
    for (heading, present) in [("Present", "x"), ("Present", "yes"), ("Anwesend", "1"), ("Attendance", "P"), ("Proxy for", "x")] {
        for (first, second) in [("Ada", "Bob"), ("For", "Against")] {
            let text = format!("Name,{heading},Vote|Ann,{present},{first}|Ben,{present},{first}|Cat,{present},{second}|Dan,,");
            assert_eq!(plain("", &text).unwrap().0, first, "{text}");
        }
    }
    let (winner, notes) = plain("", "Name,Present,Vote|Ann,x,Ada|Ben,x,Ada|Cat,x,Bob|Dan,,|Eve,late,").unwrap();
    assert_eq!(winner, "Ada");
    assert_has(&notes, "line 6: a row that says `late` under `Present` and has no vote is counted as a blank ballot");
    assert!(!notes.contains("not read: Name, Present"), "{notes}");

    let approval = || FileCounter::new(Rules::of(voting_count::CountMethodId::Approval), read_rules(""));
    let ticks = "Name,Present,Ada,Bob|Ann,x,x,|Ben,x,x,|Cat,x,,x";
    assert_has(&outcome(approval(), ticks, &ReadOptions::default()).unwrap_err(), "`Present`");
    let poll = "Name,Past,Present|Ann,,x|Ben,,x|Cat,x,";
    assert_eq!(outcome(approval(), poll, &listing(&["Past", "Present"])).unwrap().0, "Present");
    for (first, second) in [("In person", "Online"), ("Past", "Present")] {
        let poll = format!("Name,{first},{second}|Ann,no,yes|Ben,no,yes|Cat,yes,yes");
        assert_eq!(outcome(approval(), &poll, &ReadOptions::default()).unwrap().0, second);
    }
}

#[test]
fn no_other_column_of_ticks_is_elected_in_place_of_the_answers() {
    let approval = || FileCounter::new(Rules::of(voting_count::CountMethodId::Approval), read_rules(""));
    let asking = |question: &str| ReadOptions { contest: Some(question.to_owned()), ..ReadOptions::default() };
    for (side, cells) in [("Key", "x"), ("Present,Key", "x,x"), ("Key,Newsletter", "x,x"), ("Present,Key", "yes,1")] {
        for question in ["Vote", "Chair"] {
            // Beside two columns of ticks, `Chair` looks just like `Section`.
            if side.ends_with("Newsletter") && question == "Chair" {
                continue;
            }
            let text = format!("Name,{side},{question}|Ann,{cells},Ada|Ben,{cells},Ada|Cat,{cells},Bob");
            assert_has(&plain("", &text).unwrap_err(), "`Key`");
            assert_eq!(outcome(counter(""), &text, &asking(question)).unwrap().0, "Ada", "{text}");
        }
    }
    assert_has(&plain("", "Name,Key,Budget|Ann,x,yes|Ben,x,yes|Cat,x,no").unwrap_err(), "`Budget`");
    assert_has(&plain("", "Name,Present,Shares,Vote|Ann,x,10,Ada|Ben,x,10,Ada|Cat,x,50,Bob").unwrap_err(), "`Vote`");
    assert_eq!(plain("", "Name,Paid,Vote|Ann,x,Ada|Ben,x,Ada|Cat,x,Bob").unwrap().0, "Ada");
    assert_has(
        &outcome(approval(), "Name,Paid,Ada,Bob|Ann,x,x,|Ben,x,x,|Cat,x,,x", &ReadOptions::default()).unwrap_err(),
        "`Paid`",
    );
    assert_eq!(plain("", "Name,Paid,Signed,Chair|Ann,x,x,Ada|Ben,x,x,Bob|Cat,,x,Bob").unwrap().0, "Bob");
    let scores = "Name,Attended,Ada,Bob|Ann,Yes,3,5|Ben,Yes,4,4|Cat,No,,";
    assert_eq!(plain("method = 'score'", scores).unwrap().0, "Bob");
    for heading in ["Candidate", "Option", "Answer"] {
        let totals = format!("{heading},Hall,Postal|Ada,10,5|Bob,8,12");
        for options in [listing(&["Ada", "Bob"]), asking(heading)] {
            assert!(outcome(counter(""), &totals, &options).is_err(), "a row of totals is not one vote: {totals}");
        }
    }
    assert_has(&plain("", "Name,Proxy vote,Vote|a,,For|b,Against,|c,Against,|d,,For|e,Against,").unwrap_err(), "`Proxy vote`");
    for text in [
        "Option,Ann,Ben,Cat|Ada,x,x,x|Bob,x,,",
        "Ballot,Candidate,Mark|1,Ada,|1,Bob,x|2,Ada,|2,Bob,x|3,Ada,x|3,Bob,",
        "Name,Vote,Valid|a,Ada,0|b,Ada,0|c,Bob,1",
    ] {
        assert!(outcome(approval(), text, &listing(&["Ada", "Bob"])).is_err(), "the marks matter: {text}");
    }
    for heading in ["Proxy", "Online", "By proxy"] {
        let text = format!("Name,Present,{heading},Ada,Bob|Ann,x,,x,|Ben,,x,x,|Cat,,x,,x|Dan,,x,,");
        assert_has(&outcome(approval(), &text, &ReadOptions::default()).unwrap_err(), heading);
        assert_eq!(outcome(approval(), &text, &listing(&["Ada", "Bob"])).unwrap().0, "Ada");
    }
    assert_has(&plain("", "Name,Attending,Diet|Ann,yes,vegan|Ben,yes,vegan|Cat,no,|Dan,no,|Eve,no,").unwrap_err(), "`Attending`");
    assert_eq!(plain("", "Name,Party,Section,Ada,Bob|Ann,Red,North,x,|Ben,Red,North,x,|Cat,Blue,South,,x").unwrap().0, "Ada");
}

#[test]
fn a_doubted_figure_makes_up_no_quorum_once_the_candidates_are_listed() {
    let thresholds = Thresholds { quorum_percent: 50, ..Thresholds::default() };
    let quorate = || FileCounter::new(Rules { thresholds, roll: Some(60), ..Rules::of(Plurality) }, read_rules(""));
    for rows in [",|Flats,36", "Total,12|Year,2026"] {
        let (winner, notes) =
            outcome(quorate(), &format!("Candidate,Votes|Ada,7|Bob,5|{rows}"), &listing(&["Ada", "Bob"])).unwrap();
        assert_eq!(winner, "", "{rows}");
        assert_has(&notes, "is left out of the turnout");
    }
    for rows in [",|None of the above,20", ",|RON,20", "Re-open nominations,12|Abstain,7"] {
        let (winner, _) = outcome(quorate(), &format!("Candidate,Votes|Ada,7|Bob,5|{rows}"), &listing(&["Ada", "Bob"])).unwrap();
        assert_eq!(winner, "Ada", "a vote for nobody is a ballot: {rows}");
    }
    let text = "Candidate,Votes|Ada,2|Bob,1|,|Dee,20|Cyd,9";
    assert_eq!(outcome(quorate(), text, &listing(&["Ada", "Bob", "Dee"])).unwrap().0, "Dee");
}

#[test]
fn the_absent_do_not_win_because_the_others_have_tied() {
    let refusal = plain("ties = ['person']", "Voter,Choice|a,Ada|b,Absent|c,Absent|d,Bob").unwrap_err();
    assert_has(&refusal, "is `Absent` a candidate?");
}

#[test]
fn a_doubtful_name_takes_no_spare_seat_and_hides_behind_no_other() {
    for (rules, text) in
        [("seats = 3", "Candidate,Votes|Ada,50|Bob,45|Membership,21"), ("seats = 2", "Voter,Choice|a,Ada|b,Absent|c,Absent")]
    {
        assert_has(&plain(rules, text).unwrap_err(), "a candidate?");
    }
    let withdrawn = || FileCounter::new(Rules { withdrawn: names(&["Cyd (withdrawn)"]), ..Rules::of(Plurality) }, read_rules(""));
    let text = "Candidate,Votes|Cyd (withdrawn),9|Ada,5|Bob,2";
    assert_eq!(outcome(withdrawn(), text, &ReadOptions::default()).unwrap().0, "Ada");
    assert_has(&outcome(withdrawn(), &format!("{text}|Membership,210"), &ReadOptions::default()).unwrap_err(), "without them Ada");
}

#[test]
fn an_order_for_ties_may_name_the_absent() {
    let mut rules = Rules::of(Plurality);
    rules.tie_order = names(&["Bob", "Absent", "Ada"]);
    let text = "Voter,Choice|a,Ada|b,Absent|c,Ada|d,Bob|e,Bob";
    assert_eq!(outcome(FileCounter::new(rules, read_rules("")), text, &ReadOptions::default()).unwrap().0, "Bob");
}

#[test]
fn the_absent_are_not_blamed_for_a_tie() {
    for voter in 0..20 {
        let text = format!("Voter,Choice|z{voter},Absent|a,Ada|b,Ada|c,Bob|d,Bob");
        assert_eq!(plain("ties = ['lot']", &text).unwrap().0.len(), "Ada".len(), "{text}");
        assert!(!plain("ties = ['person']", &text).unwrap_err().contains("a candidate?"), "{text}");
    }
}

#[test]
fn neither_an_empty_row_nor_one_word_of_a_name_casts_doubt_on_a_winner() {
    for name in ["Peter Roll", "Members First", "More seats", "Bob smith"] {
        assert_eq!(plain("", &format!("Candidate,Votes|Ada,4|{name},9|Cyd,3")).unwrap().0, name);
    }
    assert_eq!(plain("", "Option,Votes|Raise the membership fee,10|Keep the fee,7").unwrap().0, "Raise the membership fee");
    assert_eq!(plain("", "Candidate,Votes|Ada,40|,|Bob,50|Cyd,3").unwrap().0, "Bob");
    assert_eq!(plain("", "Candidate,Station,Votes|Ada,N,4|Ada,S,3|,,|Bob,N,20|Bob,S,10").unwrap().0, "Bob");
    assert_eq!(plain("", "Choice,Weight|Ada,1|Bob,1|Abstain,1|Cyd,5|Bob,1").unwrap().0, "Cyd");
}

#[test]
fn a_heading_gives_away_weights_that_look_like_votes() {
    for heading in ["Units", "Units held", "Holding", "No. of lots", "Voting power", "Einheiten", "Tantièmes"] {
        for (rules, text) in [
            ("method = 'score'", format!("Voter,Ada,Bob,{heading}|k,5,1,5|m,2,4,1|e,2,4,2")),
            ("method = 'score'", format!("Voter,Ada,Bob,{heading}|k,5,1,9|m,2,4,0|e,2,4,3")),
            ("method = 'score'", format!("Voter,Ada,Bob,{heading}|k,5,1,5|m,3,4,5|e,2,4,5")),
            ("method = 'score'", format!("Ada,Bob,{heading}|5,1,60|2,4,15|2,4,20")),
            ("method = 'instant-runoff'", format!("Voter,Ada,Bob,{heading}|k,1,2,3|m,2,1,1|e,2,1,1")),
        ] {
            assert_has(
                &plain(rules, &text).unwrap_err(),
                &format!("`{heading}` could be a candidate, or have the voters' weights"),
            );
            assert_eq!(outcome(counter(rules), &text, &weighed_by(heading)).unwrap().0, "Ada", "{text}");
        }
    }
}

#[test]
fn holdings_beside_names_or_a_lone_candidate_do_not_pass() {
    assert_has(&plain("method = 'score'", "Voter,Ada,Units|k,1,5|m,2,3|e,1,4").unwrap_err(), "`Units` could be a candidate");
    let text = "Voter,rank1,rank2,Holding|k,Ada,Bob,60|m,Bob,Ada,15|e,Bob,Ada,20";
    assert_has(&plain("", text).unwrap_err(), "`Holding` looks like the voters' weights");
    assert_eq!(outcome(counter(""), text, &weighed_by("Holding")).unwrap().0, "Ada");
}

#[test]
fn somebody_may_be_called_like_weights() {
    let score = || counter("method = 'score'");
    let text = "Ada,Bob,Holding|5,1,5|2,4,5|2,4,4";
    assert_eq!(outcome(score(), text, &listing(&["Ada", "Bob", "Holding"])).unwrap().0, "Holding");
    assert_eq!(outcome(score(), &text.replace("Holding", "Cyd Holding"), &ReadOptions::default()).unwrap().0, "Cyd Holding");
    assert_eq!(plain("method = 'instant-runoff'", "Ada,Bob,Holding|2,3,1|3,2,1|1,2,3").unwrap().0, "Holding");
}
