//! Turns a teller's file of ranked paper ballots into figures.
//!
//! Paper can be marked in ways that the pages do not allow. A ballot counts as far as its order is clear: skipped ranks close up, a
//! second mention is ignored, and it ends before a rank that is shared against the rules, or after the most that may be ranked. If
//! too little is left, it is invalid. So is a blank ballot where the question allows none.

use std::collections::BTreeMap;
use std::io::Cursor;

use voting_api::codes::Code;
use voting_api::{BallotFileFigures, MAX_BALLOT_FILE_BYTES, ParseVotesError, Scale};
use voting_ballot_files::ballots::{
    self, Advice, BallotFile, Ballots, Finding, Note, ReadError, ReadOptions, Reason, Setting, listed,
};
use voting_ballot_files::internal::is_read_as;
use voting_core::ballot::Selection;
use voting_core::count::BallotForm;
use voting_core::election::Contest;
use voting_core::ranking::Ranking;
use voting_core::tally::PaperFigures;
use voting_gateway_base::problem::Problem;

use super::figures::{check_size, figures_model};

/// Reads the ballots of a ranked question from a file in any known format. It blocks.
/// `corrected` has each name that an option has been given since, the oldest first. The paper may have been printed with any.
pub fn read_ballot_file(
    contest: &Contest,
    corrected: &[(u16, String)],
    bytes: &[u8],
    scale: Scale,
) -> Result<BallotFileFigures, Problem> {
    if contest.method.form() != BallotForm::Ranking {
        return Err(unreadable(format!("`{}` is not a ranked question: enter the votes of each option", contest.title)));
    }
    if bytes.len() > MAX_BALLOT_FILE_BYTES {
        return Err(Problem::new(Code::BodyTooLarge, format!("a ballot file may have at most {MAX_BALLOT_FILE_BYTES} bytes")));
    }
    let lines = lines_in_units(bytes, scale)?;
    let (bytes, units_each) = lines.as_ref().map_or((bytes, scale.one()), |lines| (lines.as_bytes(), 1));
    let hint = if scale == Scale::WHOLE { "" } else { "; votes with decimals need lines such as `12.5: Ada > Bob`" };
    let mut read = read_as(contest, corrected, bytes, None);
    // A table with a column for each candidate has only one of their names, and its refusal lists those.
    if let Err(error) = &read
        && error.reason == Reason::Ambiguous(Setting::Candidates)
        && !error.choices.is_empty()
    {
        read = read_as(contest, corrected, bytes, Some(&error.choices));
    }
    let (file, places) = read.map_err(|error| unreadable(explain(&error) + hint))?;

    let strangers: Vec<&str> = file.notes.iter().filter_map(stranger).collect();
    if !strangers.is_empty() {
        let strangers = strangers.join("; ");
        let names: Vec<String> = standing(contest).map(|option| spellings(contest, option, corrected).swap_remove(0)).collect();
        let known = listed(&names);
        return Err(unreadable(format!("the file has names that are not on the ballot ({strangers}); the ballot has {known}")));
    }
    let Ballots::Rankings(ballots) = &file.ballots else { return Err(unreadable("the file has scores, not rankings")) };
    let (figures, shortened) =
        add_up(contest, ballots.iter().map(|ballot| (ballot.ranking.renumbered(&places), ballot.count.saturating_mul(units_each))));
    check_size(&figures)?;

    let mut notes: Vec<String> = file.notes.iter().map(|note| note.parts().0.to_owned()).collect();
    if shortened > 0 {
        notes.push(format!(
            "ballots that count only in part, because they share a rank or rank too many: {}",
            scale.format(shortened)
        ));
    }
    Ok(BallotFileFigures { figures: figures_model(&figures), notes })
}

fn standing(contest: &Contest) -> impl Iterator<Item = u16> {
    (0..=u16::MAX).take(contest.options.len()).filter(|option| !contest.withdrawn.contains(option))
}

/// Looks for every name of each option, or for those among the `columns`. Also returns the option of each name.
fn read_as(
    contest: &Contest,
    corrected: &[(u16, String)],
    bytes: &[u8],
    columns: Option<&[String]>,
) -> Result<(BallotFile, Vec<Option<u16>>), ReadError> {
    let mut options = ReadOptions { method: Some(contest.method), ..ReadOptions::default() };
    let mut places = Vec::new();
    for option in standing(contest) {
        let mut names = spellings(contest, option, corrected);
        if let Some(columns) = columns {
            let has_column = |name: &String| columns.iter().any(|column| is_read_as(column, name));
            if names.iter().any(has_column) {
                names.retain(has_column);
            } else {
                names.truncate(1);
            }
        }
        places.extend(names.iter().map(|_| Some(option)));
        options.candidates.extend(names);
    }
    Ok((ballots::read(&mut Cursor::new(bytes), &options)?, places))
}

/// Returns the names that an option has had, the present one first.
fn spellings(contest: &Contest, option: u16, corrected: &[(u16, String)]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    let later = corrected.iter().rev().filter(|(place, _)| *place == option).map(|(_, name)| name);
    for name in later.chain(contest.options.get(usize::from(option)).map(|original| &original.name)) {
        if !names.iter().any(|known| is_read_as(known, name)) {
            names.push(name.clone());
        }
    }
    names
}

/// Returns the name that the reader has dropped. A count of a file goes on without it, but a teller must not.
fn stranger(note: &Note) -> Option<&str> {
    if let Finding::Unlisted { name, .. } = note.finding() { Some(name) } else { None }
}

/// Converts lines such as `12.5: Ada > Bob` to units, since ballot files count in whole numbers. Returns `None` for any other file.
fn lines_in_units(bytes: &[u8], scale: Scale) -> Result<Option<String>, Problem> {
    let Some(text) = str::from_utf8(bytes).ok().filter(|_| scale != Scale::WHOLE) else { return Ok(None) };
    let mut converted = String::new();
    for line in text.trim_start_matches('\u{feff}').lines() {
        if line.trim().is_empty() || line.starts_with('#') {
            converted += line;
        } else {
            let Some((votes, ranking)) = line.split_once(':') else { return Ok(None) };
            match scale.parse(votes) {
                Ok(units) => converted += &format!("{units}:{ranking}"),
                Err(ParseVotesError::Malformed) => return Ok(None),
                Err(error) => return Err(unreadable(format!("`{}` {error}", votes.trim().chars().take(40).collect::<String>()))),
            }
        }
        converted.push('\n');
    }
    Ok(Some(converted))
}

/// Returns the figures, and the weight of the valid ballots that count only in part.
fn add_up(contest: &Contest, ballots: impl Iterator<Item = (Ranking, u64)>) -> (PaperFigures, u64) {
    let (mut valid, mut blank, mut invalid, mut shortened) = (0_u64, 0_u64, 0_u64, 0_u64);
    let mut rankings = BTreeMap::<Ranking, u64>::new();
    for (marked, weight) in ballots.filter(|(_, weight)| *weight > 0) {
        let add = |sum: &mut u64| *sum = sum.saturating_add(weight);
        let (ranking, is_shortened) = clear_part(contest, &marked);
        if ranking.is_empty() && !is_shortened && contest.allow_blank {
            add(&mut blank);
        } else if ranking.is_empty() || Selection::Ranking(ranking.clone()).check(contest).is_err() {
            add(&mut invalid);
        } else {
            add(&mut valid);
            add(rankings.entry(ranking).or_default());
            if is_shortened {
                add(&mut shortened);
            }
        }
    }
    (PaperFigures { valid, blank, invalid, votes: Vec::new(), rankings: rankings.into_iter().collect() }, shortened)
}

/// Returns the part of a ranking that counts, and whether anything was cut off.
fn clear_part(contest: &Contest, marked: &Ranking) -> (Ranking, bool) {
    let (mut tiers, mut named) = (Vec::new(), Vec::new());
    for tier in marked.tiers() {
        let new: Vec<u16> = tier.options().filter(|option| !named.contains(option)).collect();
        let is_unclear = tier.is_overvoted() || (new.len() > 1 && !contest.method.takes_equal_ranks());
        if is_unclear || named.len() + new.len() > usize::from(contest.max) {
            return (Ranking::from_tiers(tiers), true);
        }
        named.extend(&new);
        tiers.extend((!new.is_empty()).then_some(new));
    }
    (Ranking::from_tiers(tiers), false)
}

/// Words an error for a teller, who has none of the readers' options.
fn explain(error: &ReadError) -> String {
    match &error.advice {
        Advice::Text(advice) => format!("{error}; {advice}"),
        Advice::WeighByOr(column, _) => {
            format!("{error}; if `{column}` has each ballot's votes, rename it to `Weight`; otherwise delete it")
        }
        _ => format!("{error}; use one sheet with a row for each ballot, under the headings `Rank 1`, `Rank 2` and so on"),
    }
}

fn unreadable(detail: impl Into<String>) -> Problem {
    Problem::new(Code::InvalidBallotFile, detail)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;
    use voting_api::FiguresModel;
    use voting_core::election::CountMethodId;

    use super::*;

    fn chair() -> Contest {
        Contest::new("Chair", CountMethodId::InstantRunoff, ["Zoë Lark", "Bob Moor", "Cyd"])
    }

    fn read(file: impl AsRef<[u8]>) -> FiguresModel {
        read_ballot_file(&chair(), &[], file.as_ref(), Scale::WHOLE).unwrap().figures
    }

    #[test]
    fn a_corrected_name_counts_for_its_candidate_and_not_for_a_similar_one() {
        let contest = Contest::new("Chair", CountMethodId::InstantRunoff, ["Dana Roth", "Daniel Roth"]);
        let corrected = [(0, "Daniela Roth"), (0, "Dr Daniela Roth"), (1, "DANIEL ROTH")].map(|(at, name)| (at, name.to_owned()));
        let figures = |file: &str| read_ballot_file(&contest, &corrected, file.as_bytes(), Scale::WHOLE).unwrap().figures;
        let wanted = figures("2: Dana Roth\n1: Daniel Roth\n");
        assert_eq!(figures("2: Daniela Roth\n1: Daniel Roth\n"), wanted);
        assert_eq!(figures("1: Dana Roth\n1: Dr Daniela Roth\n1: Daniel Roth\n"), wanted);
        for name in ["Dana Roth", "Daniela Roth", "Dr Daniela Roth"] {
            assert_eq!(figures(&format!("{name},Daniel Roth\n1,\n1,\n,1\n")), wanted, "{name}");
        }
        assert_ne!(figures("3: Daniel Roth\n"), wanted);
    }

    #[test]
    fn a_slip_that_is_as_near_to_a_corrected_name_as_to_a_rival_is_refused() {
        let contest = Contest::new("Chair", CountMethodId::InstantRunoff, ["Dana Roth", "Daniel Roth"]);
        let file = b"Rank 1,Rank 2\nDana Roth,\nDaniela Roth,\n";
        let refusal =
            format!("{:?}", read_ballot_file(&contest, &[(0, "Daniéla Roth".to_owned())], file, Scale::WHOLE).unwrap_err());
        assert!(refusal.contains("`Daniela Roth`); the ballot has `Daniéla Roth`, `Daniel Roth`"), "{refusal}");
    }

    #[test]
    fn a_teller_is_told_how_to_give_weights() {
        assert!(refusal("Shares,Rank 1,Rank 2\n2,Cyd,\n3,Bob Moor,Cyd\n").contains("rename it to `Weight`"));
        assert_eq!(read("Weight,Rank 1,Rank 2\n2,Cyd,\n3,Bob Moor,Cyd\n").valid, 5);
    }

    fn refusal(file: impl AsRef<[u8]>) -> String {
        format!("{:?}", read_ballot_file(&chair(), &[], file.as_ref(), Scale::WHOLE).unwrap_err())
    }

    #[test]
    fn the_same_ballots_give_the_same_figures_in_any_shape() {
        let clean = read("Rank 1,Rank 2\nZoë Lark,Cyd\nBob Moor,\nZoë Lark,Cyd\n");
        assert_eq!((clean.valid, clean.blank, clean.invalid, clean.rankings.as_ref().unwrap().len()), (3, 0, 0, 2));
        assert_eq!(read(b"Postal votes\r\n\r\nRank 1;Rank 2\r\nZO\xcb LARK;cyd\r\nbob moor;\r\n\r\nZo\xeb Lark;Cyd\r\n"), clean);
        assert_eq!(read("Cyd,Bob Moor,Zoë Lark\n2,,1\n,1,\n2,,1\n"), clean);
        assert_eq!(read("3 1\n2 3 1 0\n1 2 0\n0\n\"Cyd\"\n\"Bob Moor\"\n\"Zoë Lark\"\n\"Chair\"\n"), clean);
        assert_eq!(read("2: Zoë Lark > Cyd\n1: Bob Moor\n"), clean);
    }

    #[test]
    fn a_name_that_is_not_on_the_ballot_is_refused_by_name() {
        let table = refusal("Rank 1,Rank 2\nCyd,Bob Moor\nEve Stone,Cyd\n");
        assert!(table.contains("line 3: `Eve Stone`") && table.contains("`Zoë Lark`"), "{table}");
        assert!(refusal("2 1\n2 1 2 0\n0\n\"Cyd\"\n\"Eve Stone\"\n\"Chair\"\n").contains("`Eve Stone`"));
        assert!(refusal(vec![b'x'; MAX_BALLOT_FILE_BYTES + 1]).contains("at most 2097152 bytes"));
    }

    #[test]
    fn a_ballot_counts_as_far_as_its_order_is_clear() {
        let marked = [vec![vec![], vec![2], vec![0]], vec![vec![2], vec![0, 1]], vec![vec![0, 1], vec![2]], vec![]];
        let (figures, shortened) = add_up(&chair(), marked.into_iter().map(|tiers| (Ranking::from_tiers(tiers), 1)));
        assert_eq!((figures.valid, figures.blank, figures.invalid, shortened), (2, 1, 1, 1));
        assert_eq!(figures.rankings, [(Ranking::strict([2]), 1), (Ranking::strict([2, 0]), 1)]);
    }

    #[test]
    fn a_blank_ballot_is_invalid_where_none_is_allowed() {
        let (figures, _) = add_up(&Contest { allow_blank: false, ..chair() }, [(Ranking::strict([]), 2)].into_iter());
        assert_eq!((figures.blank, figures.invalid), (0, 2));
    }

    #[test]
    fn too_many_different_rankings_are_refused_with_the_limit() {
        let rankings = (0..100).flat_map(|first| (100..150).map(move |second| (Ranking::strict([first, second]), 1))).collect();
        let figures = PaperFigures { valid: 5_000, blank: 0, invalid: 0, votes: Vec::new(), rankings };
        assert!(format!("{:?}", check_size(&figures).unwrap_err()).contains("5000 different rankings, and about 4031"));
    }

    proptest! {
        #[test]
        fn the_ledger_accepts_the_figures_of_any_marks(
            marked in prop::collection::vec((prop::collection::vec(prop::collection::vec(0_u16..3, 0..3), 0..5), 0_u64..4), 0..12),
        ) {
            let weight = marked.iter().map(|(_, weight)| weight).sum();
            let (figures, _) = add_up(&chair(), marked.into_iter().map(|(tiers, weight)| (Ranking::from_tiers(tiers), weight)));
            prop_assert_eq!(figures.valid + figures.blank + figures.invalid, weight);
            prop_assert!(figures.check(&chair(), weight).is_ok());
        }
    }
}
