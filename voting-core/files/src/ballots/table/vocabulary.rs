//! The vocabulary of headings and cells in ballot exports, in several languages.

pub(super) use crate::ballots::words::{Answer, answer, folded, is_invisible, says_invalid};

/// Words for votes. The German one also ends compounds.
pub(super) const VOTES: [&str; 7] = ["votes", "ballots", "stimmen", "voix", "votos", "voti", "stemmen"];

/// A word of a heading, or a number in it.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Token {
    Word(String),
    /// `3`
    Number(usize),
    /// `3rd`, `third`, `3.`
    Ordinal(usize),
}

/// The role that a heading suggests for its column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Heading {
    /// The cells name the candidate at this rank, from 1. The rest of the heading is the question.
    Rank {
        rank: usize,
        question: String,
    },
    /// A bare number: a rank if the cells hold names.
    BareNumber(usize),
    /// The row's number of ballots.
    Weight,
    /// The number of ballots, unless it numbers the rows.
    Number,
    /// The number of ballots, unless it is the sum of the other cells.
    Sum,
    /// The id of a voter or ballot.
    Voter,
    /// Data that the count ignores.
    Metadata,
    /// Either metadata or a candidate's name.
    MaybeMetadata,
    /// The rank, candidate and score in a table with one row per ballot and candidate.
    RankOfLine,
    CandidateOfLine,
    ScoreOfLine,
    /// Anything else: a name.
    Other,
}

/// Words before or after the number of a rank.
const RANKS: &[&str] = &[
    "rank",
    "ranking",
    "choice",
    "preference",
    "pref",
    "vote",
    "wahl",
    "rang",
    "platz",
    "praferenz",
    "präferenz",
    "choix",
    "préférence",
    "preferencia",
    "opción",
    "opcion",
    "elección",
    "scelta",
    "preferenza",
    "keuze",
    "voorkeur",
    "escolha",
    "valinta",
    "valg",
    "wybór",
];
const ORDINALS: &[&[&str]] = &[
    &["first", "erste", "erster", "erstes", "premier", "première", "primera", "primer", "prima", "eerste"],
    &["second", "zweite", "zweiter", "zweites", "deuxième", "seconde", "segunda", "segundo", "seconda", "tweede"],
    &["third", "dritte", "dritter", "drittes", "troisième", "tercera", "tercer", "terza", "derde"],
    &["fourth", "vierte", "vierter", "viertes", "quatrième", "cuarta", "cuarto", "quarta", "vierde"],
    &["fifth", "fünfte", "fünfter", "fünftes", "cinquième", "quinta", "quinto", "vijfde"],
    &["sixth", "sechste", "sechster", "sixième", "sexta", "sesta", "zesde"],
    &["seventh", "siebte", "siebter", "septième", "séptima", "settima", "zevende"],
    &["eighth", "achte", "achter", "huitième", "octava", "ottava", "achtste"],
    &["ninth", "neunte", "neunter", "neuvième", "novena", "nona", "negende"],
    &["tenth", "zehnte", "zehnter", "dixième", "décima", "decima", "tiende"],
    &["eleventh"],
    &["twelfth"],
    &["thirteenth"],
    &["fourteenth"],
    &["fifteenth"],
    &["sixteenth"],
    &["seventeenth"],
    &["eighteenth"],
    &["nineteenth"],
    &["twentieth"],
];
/// Ordinal suffixes, as in `1st`, `2ème`, `3º`.
const ENDINGS: &[&str] =
    &["st", "nd", "rd", "th", "er", "re", "ere", "e", "eme", "ème", "nde", "a", "o", "ª", "º", "°", "te", "ter", "de", "ste"];

/// Words for a part of the whole.
const SHARES: [&str; 5] = ["share", "percent", "percentage", "prozent", "anteil"];
/// Headings of a column that says who has won.
pub(super) const OUTCOMES: [&str; 3] = ["elected", "gewählt", "élu"];
/// Headings above a number of ballots, beside the words for votes.
const WEIGHTS: &[&str] = &[
    "weight",
    "count",
    "frequency",
    "freq",
    "quantity",
    "qty",
    "times",
    "copies",
    "voters",
    "multiplicity",
    "number of ballots",
    "number of votes",
    "number of voters",
    "no of ballots",
    "no of votes",
    "ballot count",
    "vote count",
    "ballots cast",
    "anzahl",
    "häufigkeit",
    "gewicht",
    "stimmzettel",
    "nombre",
    "bulletins",
    "poids",
    "cantidad",
    "peso",
    "schede",
    "aantal",
];
/// Headings above what a voter owns, which often is their weight. Somebody may also be called so.
const HOLDINGS: &[&str] = &[
    "units",
    "holding",
    "holdings",
    "shareholding",
    "lots",
    "acres",
    "entitlement",
    "entitlements",
    "unit entitlement",
    "lot entitlement",
    "voting power",
    "voting rights",
    "voting weight",
    "weighting",
    "weights",
    "einheiten",
    "aktien",
    "stimmrechte",
    "gewichtung",
    "tantièmes",
    "millièmes",
    "acciones",
    "participaciones",
];

const NUMBERS: &[&str] = &["number", "n", "numero", "número", "numéro"];
const SUMS: &[&str] = &[
    "total",
    "totals",
    "sum",
    "summe",
    "gesamt",
    "insgesamt",
    "grand total",
    "somme",
    "totale",
    "totaal",
    "suma",
    "subtotal",
    "sub total",
    "zwischensumme",
];
/// Labels of summary rows other than sums.
const FIGURES: &[&str] = &["average", "mean", "median", "durchschnitt", "mittelwert", "moyenne", "promedio", "media"];
/// The single words for a summary that nobody is called.
const NO_NAMES: &[&str] = &[
    "total",
    "totals",
    "totale",
    "totaal",
    "subtotal",
    "summe",
    "gesamt",
    "insgesamt",
    "zwischensumme",
    "turnout",
    "electorate",
    "electors",
    "stimmzettel",
    "wahlberechtigte",
    "stimmberechtigte",
    "wahlbeteiligung",
    "stimmbeteiligung",
    "inscrits",
    "votants",
    "exprimés",
];
/// Labels for those who have cast no ballot, not even a blank one.
const ABSENT: &[&str] = &[
    "absent",
    "absents",
    "absent members",
    "members absent",
    "not present",
    "excused",
    "apologies",
    "did not vote",
    "didn t vote",
    "not voted",
    "not voting",
    "non voting",
    "non voters",
    "nonvoters",
    "not returned",
    "abwesend",
    "abwesende",
    "entschuldigt",
    "nicht anwesend",
    "nicht abgestimmt",
    "nicht abgegeben",
    "nicht teilgenommen",
    "nichtwähler",
    "nichtwaehler",
    "nichtwählende",
    "nicht wähler",
    "absente",
    "absentes",
    "excusé",
    "excusés",
    "non votant",
    "non votants",
    "n a pas voté",
    "n ont pas voté",
    "ausente",
    "ausentes",
    "no votó",
    "no votaron",
    "no votantes",
];
/// Labels for a figure about the meeting.
const ATTENDANCE: &[&str] = &[
    "quorum",
    "quórum",
    "members present",
    "eligible members",
    "entitled to vote",
    "beschlussfähigkeit",
    "anwesende",
    "anwesende mitglieder",
    "anwesende stimmberechtigte",
    "membres présents",
    "miembros presentes",
];
/// Labels for a figure about the vote that could also be a name or an answer.
const FIGURES_OR_ANSWERS: &[&str] = &[
    "majority",
    "absolute majority",
    "simple majority",
    "required majority",
    "margin",
    "quota",
    "threshold",
    "present",
    "mehrheit",
    "absolute mehrheit",
    "einfache mehrheit",
    "absolutes mehr",
    "anwesend",
    "majorité",
    "majorité absolue",
    "présents",
    "mayoría",
    "mayoría absoluta",
    "presentes",
];
/// Labels for the votes of several candidates together, which could also be an answer.
const REMAINDERS: &[&str] = &[
    "other",
    "others",
    "all others",
    "other candidates",
    "other lists",
    "other parties",
    "scattering",
    "andere",
    "sonstige",
    "übrige",
    "vereinzelte",
    "sonstige parteien",
    "autre",
    "autres",
    "divers",
    "otro",
    "otros",
    "otras",
];
const VOTERS: &[&str] = &[
    "id",
    "ballot",
    "ballot id",
    "ballotid",
    "ballot number",
    "ballot no",
    "ballot nr",
    "voter",
    "voter id",
    "voterid",
    "voter number",
    "voter no",
    "member",
    "member id",
    "member number",
    "member no",
    "membership number",
    "response id",
    "responseid",
    "respondent",
    "respondent id",
    "respondentid",
    "cvr",
    "cvr id",
    "cvrnumber",
    "cvr number",
    "cast vote record",
    "cast vote record id",
    "email",
    "e mail",
    "email address",
    "mail",
    "username",
    "user email",
    "your email",
    "your email address",
    "voter email",
    "member email",
    "e mail address",
    "e mail adresse",
    "user",
    "user id",
    "userid",
    "token",
    "stimmzettel nr",
    "wähler",
    "mitglied",
    "mitgliedsnummer",
    "adresse e mail",
    "correo",
    "uid",
    "uuid",
];
/// Words that mark a heading as metadata. They rarely occur in names.
const METADATA_WORDS: &[&str] = &[
    "precinct",
    "precinctid",
    "precinctname",
    "precinctportion",
    "timestamp",
    "zeitstempel",
    "horodateur",
    "date",
    "datum",
    "submitdate",
    "startdate",
    "enddate",
    "recordeddate",
    "startlanguage",
    "lastpage",
    "seed",
    "ip",
    "ipaddress",
    "browser",
    "device",
    "tabulator",
    "tabulatornum",
    "batch",
    "batchid",
    "recordid",
    "boxid",
    "boxposition",
    "ballotstyle",
    "ballottype",
    "ballotstyleid",
    "imprintedid",
    "scancomputername",
    "remade",
    "status",
    "comment",
    "comments",
    "remark",
    "remarks",
    "note",
    "notes",
    "bemerkung",
    "bemerkungen",
    "kommentar",
    "commentaire",
    "gender",
    "geschlecht",
    "age",
    "alter",
    "phone",
    "telephone",
    "postcode",
    "zip",
    "zipcode",
    "plz",
    "percent",
    "percentage",
    "prozent",
    "duration",
    "finished",
    "progress",
    "latitude",
    "longitude",
    "polling",
    "wahllokal",
    "wahlbezirk",
    "stimmbezirk",
    "countinggroup",
    "created",
    "updated",
    "submitted",
    "completed",
    "weekday",
    "language",
    "sprache",
];
/// Headings that are metadata only if they match in full.
const METADATA_HEADINGS: &[&str] = &[
    "start time",
    "completion time",
    "last modified time",
    "end time",
    "time",
    "name",
    "first name",
    "last name",
    "full name",
    "your name",
    "ihr name",
    "surname",
    "vorname",
    "nachname",
    "no",
    "nr",
    "row",
    "line",
    "rownumber",
    "row number",
    "index",
    "record id",
    "ballot style",
    "ballot type",
    "district",
    "county",
    "city",
    "state",
    "seats",
    "sitze",
    "share",
    "user language",
    "distribution channel",
    "response type",
    "network id",
    "external reference",
    "voter name",
    "last page",
    "collector id",
    "office",
    "contest",
];
/// Headings of metadata that can also be a surname or an option.
const AMBIGUOUS_HEADINGS: &[&str] = &[
    "table",
    "ward",
    "region",
    "area",
    "section",
    "group",
    "team",
    "room",
    "hall",
    "floor",
    "seat",
    "class",
    "year",
    "month",
    "day",
    "week",
    "hour",
    "order",
    "box",
    "street",
    "branch",
    "department",
    "division",
    "unit",
    "building",
    "house",
    "church",
    "parish",
    "village",
    "town",
    "country",
    "shift",
    "machine",
    "station",
    "place",
    "site",
    "school",
    "round",
    "tisch",
    "raum",
    "bezirk",
    "gruppe",
    "abteilung",
    "jahr",
    "ort",
    "höhe",
    "height",
    "size",
    "level",
    "grade",
];
const RANK_OF_LINE: &[&str] =
    &["rank", "ranking", "preference", "position", "rang", "platz", "order", "preference number", "rank number", "choice number"];
const CANDIDATE_OF_LINE: &[&str] = &[
    "candidate",
    "candidates",
    "candidate id",
    "candidate name",
    "candidateid",
    "option",
    "options",
    "choice",
    "nominee",
    "list",
    "party list",
    "lists",
    "parties",
    "kandidat",
    "kandidatin",
    "kandidierende",
    "kandidaat",
    "party name",
    "list name",
    "lijst",
    "partij",
    "liste",
    "wahlvorschlag",
    "partei",
    "candidat",
    "candidato",
    "candidata",
    "lista",
    "opción",
    "antwort",
    "answer",
    "response",
    "decision",
    "vote",
    "your vote",
    "stimme",
    "abstimmung",
    "vote for",
    "selection",
    "proposal",
    "motion",
    "party",
];
const SCORE_OF_LINE: &[&str] = &["score", "points", "rating", "stars", "punkte"];

fn tokens(text: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    for word in folded(text).split(' ').filter(|word| !word.is_empty()) {
        let digits = word.find(|c: char| c.is_ascii_digit());
        let (before, rest) = word.split_at(digits.unwrap_or(word.len()));
        let (number, behind) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len()));
        if !before.is_empty() {
            let ordinal = ORDINALS.iter().position(|names| names.contains(&before)).filter(|_| digits.is_none());
            tokens.push(ordinal.map_or_else(|| Token::Word(before.to_owned()), |at| Token::Ordinal(at + 1)));
        }
        match number.parse() {
            Ok(number) if before.is_empty() && ENDINGS.contains(&behind) => tokens.push(Token::Ordinal(number)),
            Ok(number) => {
                tokens.push(Token::Number(number));
                if !behind.is_empty() {
                    tokens.push(Token::Word(behind.to_owned()));
                }
            }
            Err(_) if !number.is_empty() => tokens.push(Token::Word(rest.to_owned())),
            Err(_) => {}
        }
    }
    tokens
}

/// A heading without remarks in parentheses.
fn without_remarks(heading: &str) -> String {
    let mut depth = 0_usize;
    let outside = |c: &char| {
        let before = depth;
        match c {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        before == 0 && depth == 0
    };
    heading.chars().filter(outside).collect()
}

/// Splits `Question [part]`, the heading that online forms give to grid columns.
pub(super) fn in_brackets(heading: &str) -> Option<(&str, &str)> {
    let (question, part) = heading.trim().strip_suffix(']')?.rsplit_once('[')?;
    Some((question.trim(), part.trim()))
}

impl Heading {
    pub(super) fn of(heading: &str) -> Self {
        if let Some((question, part)) = in_brackets(heading) {
            return match Self::of(part) {
                Self::Rank { rank, .. } | Self::BareNumber(rank) => Self::Rank { rank, question: folded(question) },
                _ => Self::Other,
            };
        }
        let whole = folded(heading);
        let is = |words: &[&str]| words.contains(&whole.as_str());
        let kinds: [(&[&str], Self); 11] = [
            (RANK_OF_LINE, Self::RankOfLine),
            (CANDIDATE_OF_LINE, Self::CandidateOfLine),
            (SCORE_OF_LINE, Self::ScoreOfLine),
            (&VOTES, Self::Weight),
            (WEIGHTS, Self::Weight),
            (NUMBERS, Self::Number),
            (SUMS, Self::Sum),
            (VOTERS, Self::Voter),
            (METADATA_HEADINGS, Self::Metadata),
            (AMBIGUOUS_HEADINGS, Self::MaybeMetadata),
            (METADATA_WORDS, Self::Metadata),
        ];
        if let Some((_, kind)) = kinds.into_iter().find(|(words, _)| is(words)) {
            return kind;
        }
        if matches!(heading.trim(), "#" | "№") {
            return Self::Metadata;
        }
        if let Some(rank) = rank_of(&without_remarks(heading)) {
            return rank;
        }
        if whole.split(' ').any(|word| METADATA_WORDS.contains(&word)) { Self::Metadata } else { Self::Other }
    }
}

/// The rank that a heading names: `rank1`, `1st Choice`, `For chair, choice 2`.
fn rank_of(heading: &str) -> Option<Heading> {
    let mut tokens = tokens(heading);
    if let [Token::Number(rank) | Token::Ordinal(rank)] = tokens.as_slice() {
        return Some(Heading::BareNumber(*rank));
    }
    let at = tokens.iter().position(|token| matches!(token, Token::Word(word) if RANKS.contains(&word.as_str())))?;
    let before = at.checked_sub(1);
    let place = match (before.and_then(|before| tokens.get(before)), tokens.get(at + 1)) {
        (Some(Token::Ordinal(_)), _) => before,
        (_, Some(Token::Number(_) | Token::Ordinal(_))) => Some(at + 1),
        (Some(Token::Number(_)), _) => before,
        _ => tokens.iter().position(|token| matches!(token, Token::Ordinal(_))),
    }?;
    let (Token::Number(rank) | Token::Ordinal(rank)) = tokens.remove(place) else { return None };
    let others = tokens.into_iter().filter_map(|token| match token {
        Token::Word(word) if RANKS.contains(&word.as_str()) => None,
        Token::Word(word) => Some(word),
        Token::Number(number) | Token::Ordinal(number) => Some(number.to_string()),
    });
    Some(Heading::Rank { rank, question: others.collect::<Vec<_>>().join(" ") })
}

/// Whether a cell abstains between yes and no. Anywhere else, such a word may be an option of its own.
pub(super) fn is_neutral(cell: &str) -> bool {
    matches!(folded(cell).as_str(), "neutral" | "neutre" | "neutro" | "neutrale" | "neutraal" | "neither" | "undecided")
}

/// Whether a cell labels a summary row, such as `Total`.
pub(super) fn is_summary_label(cell: &str) -> bool {
    if cell.starts_with(|c: char| c.is_ascii_digit()) {
        return false; // fast path: most rows start with a digit, and no label does
    }
    let whole = folded(cell);
    SUMS.contains(&whole.as_str()) || FIGURES.contains(&whole.as_str())
}

/// Whether a cell names a statistic other than a sum, such as `Average`.
pub(super) fn is_figure(cell: &str) -> bool {
    FIGURES.contains(&folded(cell).as_str())
}

/// Whether the label of a summary could also be the name of a person, a list or an answer: `Valid`, `Wähler`, `Suma`.
pub(super) fn may_be_a_name(label: &str) -> bool {
    let text = folded(label);
    let is = |words: &[&str]| words.contains(&text.as_str());
    is(FIGURES_OR_ANSWERS) || !(text.contains(' ') || is(NO_NAMES) || is(ABSENT) || is(ATTENDANCE))
}

/// Whether a cell stands for people who have cast no ballot: `Absent`, `Did not vote`.
pub(crate) fn says_absent(cell: &str) -> bool {
    ABSENT.contains(&folded(cell).as_str())
}

/// Whether a label is that of a figure which the other rows do not add up to: `Absent`, `Quorum`, `Majority`.
pub(super) fn describes_the_vote(label: &str) -> bool {
    let text = folded(label);
    [ABSENT, ATTENDANCE, FIGURES_OR_ANSWERS].iter().any(|words| words.contains(&text.as_str()))
}

/// Whether a label may be a figure about the vote just as well as an answer: `Majority`, `Present`.
pub(super) fn is_figure_or_answer(label: &str) -> bool {
    FIGURES_OR_ANSWERS.contains(&folded(label).as_str())
}

/// Whether a label may stand for several candidates together: `Others`.
pub(super) fn is_remainder(label: &str) -> bool {
    REMAINDERS.contains(&folded(label).as_str())
}

/// Whether a heading says that each row is a voter with a weight, rather than somebody's total.
pub(super) fn names_a_weight(heading: &str) -> bool {
    matches!(folded(heading).as_str(), "weight" | "gewicht" | "poids" | "peso")
}

/// Whether a heading speaks of what a voter owns: `Units`, `No. of lots`.
pub(super) fn names_a_holding(heading: &str) -> bool {
    let text = folded(&without_remarks(heading));
    let owned = ["number of ", "no of ", "anzahl "].iter().find_map(|start| text.strip_prefix(start));
    let owned = owned.or_else(|| text.strip_suffix(" held")).or_else(|| text.strip_suffix(" owned"));
    HOLDINGS.contains(&owned.unwrap_or(&text))
}

/// Whether a heading says that its column has a place in an order. `Vote 2` and `Choice 2` may be one of several equal votes.
pub(super) fn names_an_order(heading: &str) -> bool {
    let text = folded(heading);
    let has_ordinal = tokens(heading).iter().any(|token| matches!(token, Token::Ordinal(_))) && !text.contains("vot");
    has_ordinal || ["rank", "rang", "pref", "préf", "präf"].iter().any(|word| text.contains(word))
}

/// Whether a folded word announces percentages in a table of totals.
pub(super) fn is_share_word(word: &str) -> bool {
    SHARES.contains(&word) || word == "pct"
}

/// Whether a folded word announces voters' shares, as `Miteigentumsanteile` does. Beside ballots, `pct` may be a precinct.
pub(super) fn ends_like_a_share(word: &str) -> bool {
    SHARES.iter().chain(&["shares", "anteile", "gewicht"]).any(|end| word.ends_with(end))
}

/// Whether a folded word means a sum.
pub(super) fn is_sum_word(word: &str) -> bool {
    SUMS.contains(&word)
}

/// A rank in words: `1st`, `First choice`, `Rank 2`.
pub(super) fn rank_in_words(cell: &str) -> Option<u64> {
    match rank_of(cell)? {
        Heading::BareNumber(rank) => Some(rank as u64),
        Heading::Rank { rank, question } if question.is_empty() => Some(rank as u64),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_of_ranks_are_known_however_they_are_written() {
        for (heading, rank, question) in [
            ("rank1", 1, ""),
            ("Choice_3", 3, ""),
            ("Rank 3 (last)", 3, ""),
            ("1ST CHOICE MAYOR MINNEAPOLIS", 1, "mayor minneapolis"),
            ("For Mayor Choice 2 (50)", 2, "for mayor"),
            ("Ward 4: Choice 1", 1, "ward 4"),
            ("Your second choice?", 2, "your"),
            ("Rank the candidates [1st]", 1, "rank the candidates"),
            ("Q1[2]", 2, "q1"),
            ("2. Wahl", 2, ""),
            ("2ème choix", 2, ""),
            ("Dritte Wahl", 3, ""),
            (" 4th Choice", 4, ""),
        ] {
            assert_eq!(Heading::of(heading), Heading::Rank { rank, question: question.to_owned() }, "{heading}");
        }
        assert_eq!([Heading::of("1"), Heading::of("2nd"), Heading::of("#3")], [1, 2, 3].map(Heading::BareNumber));
    }

    #[test]
    fn other_headings_say_what_their_column_is() {
        for (heading, kind) in [
            ("Ballot_ID", Heading::Voter),
            ("Ballot #", Heading::Voter),
            ("COUNT", Heading::Weight),
            ("Number of votes", Heading::Weight),
            ("Precinct Name", Heading::Metadata),
            ("Timestamp", Heading::Metadata),
            ("ward", Heading::MaybeMetadata),
            ("Ada Ward", Heading::Other),
            ("Rank the candidates [Ada]", Heading::Other),
            ("Rank", Heading::RankOfLine),
            ("Total", Heading::Sum),
            ("Candidate 1", Heading::Other),
        ] {
            assert_eq!(Heading::of(heading), kind, "{heading}");
        }
    }

    #[test]
    fn answers_are_no_names_and_ranks_may_be_words() {
        assert_eq!(
            ["No opinion", "N/A", "skipped", "-", "Over-vote", "Ada"].map(answer),
            [
                Some(Answer::NoOpinion),
                Some(Answer::NoOpinion),
                Some(Answer::Skipped),
                Some(Answer::Skipped),
                Some(Answer::Overvote),
                None
            ]
        );
        assert_eq!(
            ["1st", "First choice", "3.", "Rank 2", "Ada", "2 Ada"].map(rank_in_words),
            [Some(1), Some(1), Some(3), Some(2), None, None]
        );
        assert!(is_summary_label("TOTAL:") && !is_summary_label("Total Eclipse"));
    }
}
