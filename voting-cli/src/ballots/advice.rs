//! Words the libraries' advice on reading and counting with the options of this program.

use voting_ballot_files::ballots::{Note, listed};
use voting_ballot_files::{Advice, FileCountError};
use voting_count::bylaws::Flaw;
use voting_count::{CountMethodId, RulesError};

use crate::exit::CliError;

pub(crate) fn note_text(note: &Note) -> String {
    match note.parts() {
        (observation, Some(advice)) => format!("{observation}; {}", with_options(&advice)),
        (observation, None) => observation.to_owned(),
    }
}

pub(super) fn with_options(advice: &Advice) -> String {
    match advice {
        Advice::CountBy(method) => format!("count them with --method {method}"),
        Advice::AddUpAsScores => "count with --method score, which adds them up".into(),
        Advice::ChangeMethodOrFile => "choose another --method, or give a file with a column per candidate".into(),
        Advice::ChooseSheet(sheets) => format!("choose one with --sheet: {}", listed(sheets)),
        Advice::ChooseContest(contests) if contests.is_empty() => "choose one with --question".into(),
        Advice::ChooseContest(contests) => format!("choose one with --question: {}", listed(contests)),
        Advice::ChooseOtherContest => "choose another question with --question".into(),
        Advice::NameCandidates => "list the candidates with --candidates".into(),
        Advice::NameCandidatesOrCorrect => "list the candidates with --candidates, or correct the file".into(),
        Advice::NameCandidatesOrRearrange => {
            "give a file in which each column has a candidate or a rank, or list the candidates with --candidates".into()
        }
        Advice::NameCandidatesOrRankColumns(column) => {
            format!(
                "if `{column}` has the candidates, list them with --candidates; otherwise say where the votes are with --rank-columns"
            )
        }
        Advice::SplitOrNameCandidates => {
            "give each rank a column of its own or, if it is one name, list the candidates with --candidates".into()
        }
        Advice::MergeNames => "if they are the same person, list the candidates with --candidates".into(),
        Advice::NameCandidateColumns => "say which columns have candidates with --candidate-columns".into(),
        Advice::NameRankColumns => "say where the votes are with --rank-columns".into(),
        Advice::ChooseColumn(columns) => {
            format!("use --rank-columns to name the column with the voters' choices: {}", listed(columns))
        }
        Advice::NameColumns(headings) => {
            format!("say where they are with --candidate-columns or --rank-columns: {}", listed(headings))
        }
        Advice::NameWeightColumn => "say which with --weight-column".into(),
        Advice::ConfirmVotes => "if they are, say so with --rank-columns 1".into(),
        Advice::OrderRankColumns(columns) if columns.is_empty() => "name them in their order with --rank-columns".into(),
        Advice::OrderRankColumns(columns) => {
            format!("name the columns in their order, the first choice first: --rank-columns '{}'", columns.join(","))
        }
        Advice::CandidatesOrRanks(columns) => {
            format!("say which: --candidate-columns '{0}', or --rank-columns '{0}'", columns.join(","))
        }
        Advice::CountAsNoOpinion => "--unranked no-opinion leaves them out of its comparisons".into(),
        Advice::KeepWriteIns => "--write-ins keep lets them stand as a candidate".into(),
        Advice::ChooseContestOrApproval => "choose one with --question; if they are candidates, say --method approval".into(),
        Advice::SayWhichIsFor(answers) if answers.len() == 1 => {
            "name it with --for, or give both answers with --candidates, starting with the one for the motion".into()
        }
        Advice::SayWhichIsFor(answers) => format!("name the answer that supports the motion with --for: {}", listed(answers)),
        Advice::NameBothAnswers => "give both answers with --candidates, starting with the one for the motion".into(),
        Advice::SayWhichIsBest => {
            "say --best highest if higher numbers are better, or --best lowest if 1 is the first choice".into()
        }
        Advice::ReverseRanks => "if higher numbers are better, say --best highest".into(),
        Advice::LeaveOutBest => "leave --best out".into(),
        Advice::EndAtRepeats => "the later rank is ignored, unless --repeated exhaust ends the ballot there".into(),
        Advice::WeighByOr(column, other) => format!(
            "if `{column}` has each voter's number of votes, say --weight-column '{column}' --weighted; otherwise {}",
            with_options(other)
        ),
        Advice::WeighByOneOr(columns, other) => format!(
            "if one of {} has each voter's number of votes, name it with --weight-column and say --weighted; otherwise {}",
            listed(columns),
            with_options(other)
        ),
        other => other.to_string(),
    }
}

impl From<FileCountError> for CliError {
    fn from(error: FileCountError) -> Self {
        let next = match error {
            FileCountError::Rules(error) => return error.into(),
            FileCountError::NoScores { .. } => {
                "choose another --method, or give a table with a column per candidate and scores in its cells".into()
            }
            FileCountError::Doubt { .. } => {
                "delete any row that is only a figure, or else list the candidates with --candidates, or their columns with \
                 --candidate-columns"
                    .into()
            }
            FileCountError::SeveralMarks { seats } => format!(
                "say how many marks a ballot may have, in a file for --rules: `marks = {seats}` for one per seat, or `marks = 1` \
                 for a single vote; if there is no limit, say --method approval"
            ),
            FileCountError::Motion(ref error) => with_options(&error.advice),
            FileCountError::NoRounds(_) | FileCountError::Overruled => "choose another --output, such as json".into(),
            FileCountError::OpenTie { places: 1, .. } | FileCountError::WhoGivesWay { .. } => {
                "count again, and add --decide NAME with the one that they pick".into()
            }
            FileCountError::OpenTie { .. } | FileCountError::TooFewPicked { .. } => {
                "count again, and add --decide NAME for each one that they pick".into()
            }
            FileCountError::NotTied { .. } => "correct --decide; the names are used in the order in which the ties arise".into(),
            _ => error.remedy(),
        };
        Self::usage(error, next)
    }
}

impl From<RulesError> for CliError {
    fn from(error: RulesError) -> Self {
        let what = match &error {
            RulesError::MeaninglessSetting { setting, method, .. } => format!("--{} does not apply to {method}", setting.name()),
            other => other.to_string(),
        };
        Self::usage(what, remedy(&error))
    }
}

fn remedy(error: &RulesError) -> String {
    let methods: Vec<_> = error.suitable_methods().into_iter().map(CountMethodId::as_str).collect();
    match error {
        RulesError::TooManyCandidates { .. } => {
            "choose another --method, or remove the candidates that nobody ranks from the file".into()
        }
        RulesError::OneSeatOnly { .. } => format!("leave --seats out, or choose {}", alternatives(&methods)),
        RulesError::Seats { most, .. } => format!("choose --seats from 1 to {most}"),
        RulesError::NoThresholds(_) => {
            format!("leave --majority out, or choose --method {}", alternatives(&methods))
        }
        RulesError::Reopen(_) => "leave --reopen out, or choose a --method for candidates".into(),
        RulesError::Motion => "say --method plurality and --seats 1".into(),
        RulesError::RollUnknown => "give the number with --roll N".into(),
        RulesError::RollTooSmall { .. } => "correct --roll, or the file".into(),
        RulesError::RollWeightUnknown => "give the total with --roll-weight N".into(),
        RulesError::RollWeightTooSmall { .. } => "correct --roll-weight, or the file".into(),
        RulesError::AllWithdrawn => "at least one candidate is needed: check the file and --withdrawn".into(),
        RulesError::TieOrderOmits(_) => "name every candidate; if a name contains a comma, give --tie-order once for each".into(),
        RulesError::TiesCannotFail(_) => "leave --ties out".into(),
        RulesError::TiesFailDespiteOrder => "leave out --ties fail, or --tie-order".into(),
        RulesError::MeaninglessSetting { statute: Some(name), .. } => {
            format!("the rules of {name} set the method: leave out --method, or --rules")
        }
        RulesError::MeaninglessSetting { .. } => format!("leave it out, or choose --method {}", methods.join(", ")),
        RulesError::NoOpinion { .. } => format!("choose --method {}, or say --unranked last", alternatives(&methods)),
        RulesError::Bylaws(flaw) => remedy_for(flaw),
        other => other.remedy(),
    }
}

/// A rule may come from a file or from an option.
fn remedy_for(flaw: &Flaw) -> String {
    let option = match flaw.field.split(['[', '.']).next().unwrap_or_default() {
        "stv_limits" => "--stv-limits",
        "limits" => "--at-most, --at-least or --labels",
        "candidates" => "--labels or --candidates",
        "conditions" => "--quorum or --vote-threshold",
        "ties" => "--ties",
        "quota" => "--quota",
        "method" => "--method",
        "substitutes" => "--substitutes",
        "named_seats" | "seats" => "--seats",
        "by_head" => "--weighted",
        _ => return format!("correct `{}` in the file of rules", flaw.field),
    };
    format!("check {option}, or `{}` in a file of rules", flaw.field)
}

/// Joins names as `a, b or c`.
fn alternatives(names: &[&str]) -> String {
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => names.concat(),
    }
}

#[cfg(test)]
mod tests {
    use voting_ballot_files::{ReadOptions, Source};
    use voting_count::CountMethodId::{Borda, InstantRunoff, Schulze, Score};
    use voting_count::{Rules, Settings, Statute, Unranked};

    use super::*;

    fn read(text: &str, method: CountMethodId) -> Result<Source, voting_ballot_files::OpenError> {
        Source::from_reader("-", text.as_bytes(), &ReadOptions { method: Some(method), ..ReadOptions::default() })
    }

    #[test]
    fn advice_on_reading_names_options() {
        let advice = |text| match read(text, InstantRunoff) {
            Err(voting_ballot_files::OpenError::Content { error, .. }) => with_options(&error.advice),
            other => panic!("{other:?}"),
        };
        assert!(
            advice("Favourite,Runner-up,Seat\nAda,Bob,4\nBob,Ada,2\nAda,,1\n").ends_with("--rank-columns 'Favourite,Runner-up'")
        );
        let either = "say which: --candidate-columns 'Choice 1,Choice 2', or --rank-columns 'Choice 1,Choice 2'";
        assert_eq!(advice("Choice 1,Choice 2\n2,1\n1,2\n"), either);
        assert_eq!(with_options(&Advice::ChooseContest(Vec::new())), "choose one with --question");
        let notes: Vec<_> = read("Ada,Bob,Cyd\n1,2,3\n-,1,2\n", Schulze).unwrap().file.notes.iter().map(note_text).collect();
        let note = "unranked candidates count as last on that ballot; --unranked no-opinion leaves them out of its comparisons";
        assert!(notes.iter().any(|text| text == note), "{notes:?}");
    }

    #[test]
    fn advice_on_counting_names_options() {
        let refused = |text, rules: Rules| CliError::from(read(text, rules.method).unwrap().count(&rules).unwrap_err());
        let ranks = "Ada,Bob\n1,2\n";
        let error = refused(ranks, Rules { statute: Statute::named("maine"), ..Rules::of(Schulze) });
        assert_eq!((error.what.as_str(), error.next.contains("rules of maine")), ("--overvote does not apply to schulze", true));
        let settings = Settings { unranked: Some(Unranked::NoOpinion), ..Settings::default() };
        let error = refused(ranks, Rules { settings, ..Rules::of(Borda) });
        assert_eq!(error.next, "choose --method schulze or ranked-pairs, or say --unranked last");
        assert!(refused("ward,Ada,Bob\n9,5,3\n9,2,4\n8,5,4\n", Rules::of(Score)).next.contains("--candidate-columns"));
    }
}
