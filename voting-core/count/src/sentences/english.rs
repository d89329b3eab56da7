//! The English phrases. Other languages have the same ids and the same gaps.

use super::Vocabulary;
use crate::text::join_with_and;

/// The id and the English text of every phrase. A gap is a name in braces, and the first letter of a sentence is capitalised later.
#[rustfmt::skip]
pub const ENGLISH: &[(&str, &str)] = &[
    // Joints
    ("both", "{first} {second}"),
    ("quoted", "“{text}”"),
    ("tag", "“{label}: {value}”"),
    ("detailed", "{name} ({detail})"),
    ("more", "{number} more"),
    ("among", "among {group}, "),
    ("by-weight", " (counted by weight)"),
    ("by-heads", " (one vote per person)"),
    // Amounts
    ("people", "{number} people"),
    ("people-one", "{number} person"),
    ("votes", "{number} votes"),
    ("votes-one", "{number} vote"),
    ("points", "{number} points"),
    ("points-one", "{number} point"),
    ("seats", "{number} seats"),
    ("seats-one", "{number} seat"),
    ("at-least", "at least {amount}"),
    ("more-than", "more than {amount}"),
    ("half", "half"),
    ("a-third", "a third"),
    ("two-thirds", "two thirds"),
    ("a-quarter", "a quarter"),
    ("three-quarters", "three quarters"),
    ("share-of", "{share} {base}"),
    ("root-of-people", "{factor} times the square root of the number entitled"),
    ("root-of-votes", "{factor} times the square root of the votes of those entitled"),
    // What a share is a share of
    ("of-entitled", "of those entitled"),
    ("of-present", "of those present, represented or voting early"),
    ("of-votes-valid", "of the valid votes"),
    ("of-votes-with-abstentions", "of the votes, including abstentions"),
    ("of-votes-entitled", "of the votes of those entitled"),
    ("of-votes-present", "of the votes present, represented or cast early"),
    ("of-ballots-valid", "of the valid ballots"),
    ("of-ballots-with-blank", "of the ballots, including blank ones"),
    ("of-points-given", "of all the points given"),
    ("of-points-valid", "of the possible points, not counting blank ballots"),
    ("of-points-with-blank", "of the possible points, including blank ballots"),
    ("of-points-entitled", "of the points that those entitled could give"),
    ("of-points-present", "of the points that those present, represented or voting early could give"),
    ("of-yes-and-no", "of their yes and no votes together"),
    ("of-above-and-below", "of the votes that prefer one of the two"),
    ("of-list-average", "of their list’s average (rounded down)"),
    ("of-list-ballots", "of their list’s votes"),
    // What is measured, and for whom
    ("noun-votes", "votes"),
    ("noun-yes-votes", "yes votes"),
    ("noun-points", "points"),
    ("noun-first-preferences", "first preferences"),
    ("noun-above-default", "votes above “{default}”"),
    ("the-motion", "the motion"),
    ("a-list", "a list"),
    ("an-answer", "an answer"),
    ("a-candidate", "a candidate"),
    // Rules: the ballot
    ("ballot-yes-no", "Voters may answer yes or no for each candidate. The most yes votes win."),
    ("ballot-yes-no-by-share", "Voters may answer yes or no for each candidate. Those with the highest share of yes among their yes and no votes win."),
    ("ballot-most-yes", "A voter may say yes to at most {number} of them."),
    ("ballot-people", "Voters vote for people, and each vote also counts for that person’s list."),
    ("ballot-people-points", "Voters give points to people, and each point also counts for that person’s list."),
    ("ballot-strike-outs", "Each voter chooses one list, and may strike people off it."),
    ("total-points", "Each voter may give up to {total} in all, and up to {most} to any one candidate."),
    // Rules: conditions
    ("needs-turnout", "{among}{bar} must vote{unit}."),
    ("needs-turnout-figure", "{among}the turnout must be {bar}{unit}."),
    ("needs-attendance", "{among}{bar} must be present or represented, or have voted early{unit}."),
    ("needs-attendance-figure", "{among}the attendance, with proxies and early votes, must be {bar}{unit}."),
    ("needs-valid", "{among}the valid votes must come to {bar}{unit}."),
    ("needs", "{among}{who} needs {bar}{unit}."),
    ("needs-figure", "{among}the {noun} for {who} must come to {bar}{unit}."),
    ("needs-more-yes", "{among}{who} needs more yes votes than no votes{unit}."),
    ("needs-above-default", "{among}the votes that rank an option above “{default}” must come to {bar}{unit}."),
    ("needs-to-beat-default", "{among}more votes must rank an option above “{default}” than below it{unit}."),
    ("needs-more-for", "The motion also needs more votes for it than against it."),
    ("only", "This applies only to {names}."),
    ("except", "This does not apply to {names}."),
    ("those-labelled", "those labelled {tag}"),
    ("one-office", "Anyone who wins an earlier question on the ballot is left out of this one."),
    // Rules: methods and lists
    ("method-ers97", "The count uses the single transferable vote, under the Electoral Reform Society’s rules of 1997."),
    ("method-debian", "The options are compared in pairs by Schulze’s method, under Debian’s rules."),
    ("method-largest-remainder", "Each list gets a seat for every full quota of votes, and the largest remainders get the seats that are left."),
    ("method-dhondt", "The seats go to the lists in proportion, by D’Hondt’s method."),
    ("method-sainte-lague", "The seats go to the lists in proportion, by Sainte-Laguë’s method."),
    ("quota-hare", "The quota is the votes divided by the seats (Hare)."),
    ("quota-droop", "The quota is the next whole number above the votes divided by one more than the seats (Droop)."),
    ("quota-hagenbach-bischoff", "The quota is the votes divided by one more than the seats, rounded to the nearest whole number (Hagenbach-Bischoff)."),
    ("quota-without-dropped", "The votes of lists that drop out are not included."),
    ("list-average", "A list competes with the average of its people’s votes."),
    ("order-listed", "A list’s seats go to its people in the order in which they are listed."),
    ("order-votes", "A list’s seats go to its people with the most votes. Between equal votes, the order of the list decides."),
    ("order-promote", "But those with {bar} move to the top, in order of votes."),
    ("order-demote", "But those who are struck off by {bar} move to the end, in order of votes."),
    ("exhausted-pass-on", "If a list runs out of people, its further seats go to the lists that are next in line."),
    ("exhausted-vacant", "If a list runs out of people, its further seats stay vacant."),
    // Rules: limits and seats
    ("at-most-alike", "At most {number} of the winners may have the same {label}."),
    ("no-two-alike", "No two winners may have the same {label}."),
    ("at-most-for", "At most {seats} may go to candidates labelled {tag}."),
    ("no-seat-for", "No seat may go to a candidate labelled {tag}."),
    ("no-seat-for-any", "No seat may go to a candidate who has the label “{label}”."),
    ("at-least-for", "At least {seats} must go to candidates labelled {tag}."),
    ("at-least-each", "Each {label} that has a candidate must get at least {seats}."),
    ("sitting-count", "Sitting members count towards this: {held}."),
    ("minimum-on-lists", "To meet this, the holders of the last seats give way, to someone from their own list if possible."),
    ("too-few-lapse", "If that is not possible, others may have those seats."),
    ("too-few-vacant", "If that is not possible, those seats stay vacant."),
    ("limits-move-up", "If a winner would break a limit, the next in the final order of the count moves up."),
    ("limits-recount", "If the winners break a limit, the lowest winner who breaks it is left out, and the ballots are counted again."),
    ("named-seats", "The winners get the seats in this order: {names}."),
    ("substitutes", "Up to {number} runners-up become substitutes, in order."),
    ("substitutes-one", "The first runner-up becomes a substitute."),
    ("substitutes-per-list", "On each list that wins a seat, the next {number} people become substitutes."),
    ("substitutes-per-list-one", "On each list that wins a seat, the next person becomes a substitute."),
    ("substitutes-whole-list", "On each list that wins a seat, the remaining people become substitutes."),
    ("allows-vacancies", "If there are too few candidates, the remaining seats stay vacant."),
    // Rules: ties
    ("ties-decided", "A tie is decided {steps}."),
    ("then", "{first}, then {next}"),
    ("ties-fail", "A tie is not broken: none of those tied wins, and the count ends there."),
    ("ties-then-fail", "If it remains, none of those still tied wins, and the count ends there."),
    ("motion-ties-fail", "A tie does not carry the motion."),
    ("motion-ties-person", "If the vote is tied, a person decides, and the count waits for that decision."),
    ("by-earlier-rounds", "by the votes in earlier rounds (the latest first)"),
    ("by-first-rounds", "by the votes in earlier rounds (from the first on)"),
    ("by-votes", "by the number of votes"),
    ("by-first-preferences", "by the number of first preferences"),
    ("by-victories", "by the number of head-to-head wins"),
    ("by-lowest", "by the label “{label}” (the lowest or earliest wins)"),
    ("by-listed", "by the order in which they are listed"),
    ("by-lot", "by lot"),
    ("by-person", "by a person, for whose decision the count waits"),
    ("by-drawn-order", "by the order drawn beforehand"),
    // Results: conditions
    ("out-of", "{figure} of {base}"),
    ("out-of-votes", "{figure} of {base} votes"),
    ("out-of-possible-votes", "{figure} of {base} possible votes"),
    ("turnout-was", "the turnout was {figure}"),
    ("attendance-was", "the attendance was {figure}"),
    ("valid-were", "the valid votes came to {figure}"),
    ("quorum-met", "{among}{measured}{unit}, which meets the quorum of {needed}."),
    ("quorum-missed", "{among}{measured}{unit}, which falls short of the quorum of {needed}."),
    ("no-quorum", "Without a quorum, nothing is decided."),
    ("base-unknown", "{among}a condition{unit} counts as missed, because the total weight of those entitled is unknown."),
    ("for-the-motion", "{among}{votes} were for the motion{unit}; it needed {needed}."),
    ("for-the-motion-one", "{among}{votes} was for the motion{unit}; it needed {needed}."),
    ("threshold-was", "; the threshold was {needed}"),
    ("own-threshold", "{figure}, needing {needed}"),
    ("dropped-out", "{among}{names} had too few {noun}{unit} and dropped out{threshold}."),
    ("had-enough", "{among}{names} had enough {noun}{unit}{threshold}."),
    ("none-dropped-out", "{among}all who needed them had enough {noun}{unit}{threshold}."),
    // Results: seats
    ("left-out", "{names} were left out, having won “{question}”."),
    ("left-out-one", "{names} was left out, having won “{question}”."),
    ("passed-over", "{names} were passed over, {because}."),
    ("passed-over-one", "{names} was passed over, {because}."),
    ("recounted", "The ballots were counted again without {names}, {because}."),
    ("because-held", "because {holders} already hold the {number} seats that {group} may have"),
    ("because-held-one", "because {holders} already holds the only seat that {group} may have"),
    ("because-maximum", "because {group} may have at most {seats}"),
    ("because-no-seat", "because {group} may have no seat"),
    ("because-minimum", "because of the minimum of {seats} for candidates labelled {tag}"),
    ("sitting", "sitting members"),
    ("sitting-one", "a sitting member"),
    ("shortfall", "The minimum for candidates labelled {tag} was missed by {seats}."),
    ("shortfall-vacant", "Such seats stay vacant."),
    ("shortfall-lapsed", "No seat was kept vacant for it."),
    ("quota-was", "The quota was {quota}."),
    ("quota-was-about", "The quota was about {quota}."),
    ("average", "an average of {votes}"),
    ("average-about", "an average of about {votes}"),
    ("list-won", "{list} won {seats} with {votes}."),
    ("list-won-for", "{list} won {seats} with {votes}: {names}."),
    ("list-unfilled", "Of these, {seats} could not be filled."),
    ("won-no-seat", "{names} won no seat."),
    ("seats-go-to", "The seats “{seat}” go to {names}."),
    ("seats-go-to-one", "The seat “{seat}” goes to {names}."),
    ("substitutes-are", "The substitutes{list} are, in order: {names}."),
    ("substitutes-are-one", "The substitute{list} is {names}."),
    ("for-list", " for {list}"),
    ("left-vacant", "The count left {seats} vacant."),
    // Results: ties
    ("tied", "{names} were tied{round}."),
    ("in-round", " in round {round}"),
    ("tie-narrowed", "The first steps for ties narrowed this down to {names}."),
    ("tie-narrowed-picked", "The first steps for ties picked {picked}, and left {names} tied."),
    ("tie-election", "The tie was decided {by}, in favour of {picked}."),
    ("tie-exclusion", "The tie was decided {by}, and {picked} left the count."),
    ("tie-surplus", "The tie was decided {by}, and the surplus of {picked} was transferred first."),
    ("tie-failed", "Nothing in the rules separates them, so the count ended there."),
    ("motion-tied", "There were as many votes against the motion as for it."),
    ("tie-for-motion", "The tie was decided {by}, in favour of the motion."),
    ("tie-against-motion", "The tie was decided {by}, against the motion."),
    ("by-round", "by the votes in round {round}"),
    ("by-decision", "by a person (“{person}”)"),
    ("by-steps", "by the rules for ties"),
    ("open-election", "{names} are tied. The count waits for a person to pick {number} of them."),
    ("open-exclusion", "{names} are tied. The count waits for a person to decide who leaves it."),
    ("open-surplus", "{names} are tied. The count waits for a person to decide whose surplus is transferred first."),
    ("open-motion", "The count waits for a person to decide."),
];

pub(super) struct English;

impl Vocabulary for English {
    fn phrase(&self, id: &str, values: &[(&str, &str)]) -> Option<String> {
        let mut pieces = ENGLISH.iter().find(|(known, _)| *known == id)?.1.split('{');
        let mut phrase = pieces.next()?.to_owned();
        for piece in pieces {
            let (gap, rest) = piece.split_once('}')?;
            phrase.extend([values.iter().find(|(name, _)| *name == gap)?.1, rest]);
        }
        Some(phrase)
    }

    fn number(&self, figure: &str) -> String {
        let (whole, fraction) = figure.split_at(figure.find('.').unwrap_or(figure.len()));
        let groups: Vec<_> = whole.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
        groups.join(",") + fraction
    }

    fn percent(&self, figure: &str) -> String {
        format!("{figure}%")
    }

    fn list(&self, items: &[String]) -> String {
        join_with_and(items)
    }
}
