//! Reads a ballot back to its voter.

use voting_core::ballot::Selection;
use voting_core::election::Contest;

use crate::decision::ABSTAIN;

/// Describes a whole ballot's selections, one line for each of the voter's questions, which come with their indexes.
pub(crate) fn read_back<'a>(questions: &'a [(usize, Contest)], selections: &'a [Selection]) -> impl Iterator<Item = String> + 'a {
    questions.iter().filter_map(|(at, contest)| Some((contest, selections.get(*at)?))).map(|(contest, selection)| {
        let name = |option: u16| contest.options.get(usize::from(option)).map_or("?", |option| option.name.as_str());
        let choices: Vec<String> = match selection {
            Selection::Blank if contest.thresholds.is_motion() => vec![ABSTAIN.to_owned()],
            Selection::Blank => vec!["blank".to_owned()],
            Selection::Sealed(_) => vec!["sealed".to_owned()],
            Selection::Marks(marks) => marks.iter().map(|mark| name(*mark).to_owned()).collect(),
            Selection::Scores(scores) => scores.iter().map(|(option, score)| format!("{} {score}", name(*option))).collect(),
            Selection::Ranking(ranking) => {
                let tiers = ranking.tiers().map(|tier| tier.options().map(name).collect::<Vec<_>>().join(" = "));
                (1..).zip(tiers).map(|(rank, names)| format!("{rank}. {names}")).collect()
            }
        };
        format!("{}: {}", contest.title, choices.join(", "))
    })
}
