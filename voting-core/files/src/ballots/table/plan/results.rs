//! Tables of results: a list or candidate in each row, and their votes.

use voting_count::CountMethodId;

use super::super::people::{names_a_family, names_a_list, names_a_person};
use super::super::subtotals::is_summary;
use super::super::totals::{VoteColumns, names_votes, no_votes_column};
use super::super::vocabulary::{Heading, OUTCOMES, folded, is_share_word, names_a_weight};
use super::{Layout, Table, distinct};
use crate::ballots::{Advice, Note, ReadError, Reason, Setting, listed};
use crate::blt::clip;

impl Table<'_> {
    /// Beside names and their votes, `Elected` and `%` are neither candidates nor questions.
    pub(super) fn reconsider_outcomes(&mut self) {
        if !self.has_votes() || self.columns_of(&Heading::CandidateOfLine).next().is_none() {
            return;
        }
        let has_people = self.columns_of(&Heading::CandidateOfLine).any(|column| names_a_person(self.name(column)));
        for ((kind, name), stats) in self.kinds.iter_mut().zip(&self.head.names).zip(&self.column_stats) {
            let text = folded(name);
            // `5%` may be an option.
            let names_a_share = is_share_word(&text) || (name.contains('%') && !name.contains(char::is_numeric));
            // Figures such as `-2.1` are no marks, whatever their heading.
            let has_figures = stats.typos > 0 && (names_a_share || (has_people && stats.texts > stats.numbers));
            if *kind == Heading::Other && (OUTCOMES.contains(&text.as_str()) || has_figures) {
                *kind = Heading::Metadata;
            }
        }
    }

    /// Whether a column has numbers of votes, rather than a voter's weight.
    fn has_votes(&self) -> bool {
        let mut columns = self.head.names.iter().zip(&self.column_stats);
        columns.any(|(name, stats)| names_votes(name) && !names_a_weight(name) && stats.digits + stats.typos > 0)
    }

    /// Detects a table of totals, and returns its column of names.
    pub(super) fn totals(&self) -> Option<usize> {
        let columns = || 0..self.kinds.len();
        let has_weight = self.kinds.iter().any(|kind| matches!(kind, Heading::Weight | Heading::Number | Heading::Sum))
            || self.options.weight_column.is_some();
        // Where lists are counted, other numbers beside them are no candidates, but polling stations or earlier results.
        if self.options.method.is_some_and(CountMethodId::is_list_method) {
            let has_votes = columns().any(|column| {
                self.stats(column).digits > 0 && (names_votes(self.name(column)) || self.options.weight_column.is_some())
            });
            if let Some(list) = self.named_columns().find(|column| has_votes && names_a_list(self.name(*column))) {
                return Some(list);
            }
        }
        let texts = || {
            let is_one = |column: &usize| {
                let is_name = folded(self.name(*column)) == "name"
                    || matches!(self.kinds.get(*column), Some(Heading::Other | Heading::MaybeMetadata));
                is_name && self.stats(*column).has_texts()
            };
            let mut texts = columns().filter(is_one);
            texts.next().filter(|_| texts.next().is_none())
        };
        let names = self.likeliest_names().first().copied().or_else(texts)?;
        (has_weight && !self.has_marks_beside(names)).then_some(names)
    }

    /// The columns of words under a heading such as `Candidate`, `Party` or `Answer`.
    pub(super) fn named_columns(&self) -> impl Iterator<Item = usize> + '_ {
        self.columns_of(&Heading::CandidateOfLine)
            .filter(|column| self.stats(*column).has_texts() || self.stats(*column).has_words())
    }

    fn counts_people(&self) -> bool {
        self.options.method.is_some_and(|method| !method.is_list_method())
    }

    /// Returns the columns with the best claim to name those who are counted, wherever they stand.
    pub(super) fn likeliest_names(&self) -> Vec<usize> {
        let mut columns: Vec<usize> = self.named_columns().collect();
        if !self.counts_people() {
            return columns;
        }
        let is_list = |column: usize| names_a_list(self.name(column));
        let is_person = |column: usize| names_a_person(self.name(column)) || names_a_family(self.name(column));
        let texts = || (0..self.kinds.len()).filter(|column| self.stats(*column).has_texts());
        // Beside a list and its votes, `Name` is a candidate's. Beside an answer or a weight, it is a voter's.
        if self.has_votes() && texts().any(is_list) && columns.iter().all(|column| is_list(*column)) {
            columns = texts().filter(|column| is_list(*column) || is_person(*column)).collect();
        }
        let listed: Vec<String> = self.options.candidates.iter().map(|name| folded(name)).collect();
        let preferences: [&dyn Fn(usize) -> bool; 5] = [
            &|column| {
                self.options.rank_columns.iter().any(|name| self.find(name, Setting::RankColumns).is_ok_and(|at| at == column))
            },
            &|column| !listed.is_empty() && self.rows.iter().any(|row| listed.contains(&folded(row.cell(column)))),
            &is_person,
            // `Nombre` is a given name beside `Apellido`.
            &|column| names_a_family(self.name(column)),
            // Where the rows are voters, a party is their own.
            &|column| !is_list(column) && !self.has_votes(),
        ];
        for is_preferred in preferences {
            if columns.iter().any(|column| is_preferred(*column)) {
                columns.retain(|column| is_preferred(*column));
            }
        }
        columns
    }

    /// Refuses a table of totals in which only the order of the columns would say who is counted.
    pub(super) fn check_one_column_of_names(&self) -> Result<(), ReadError> {
        let labels = self.labels(&self.likeliest_names());
        if labels.len() < 2 || !self.counts_people() {
            return Ok(());
        }
        let what = format!("{} could each say whom the votes are for", listed(&labels));
        let advice = "name one of them with `--rank-columns`, or delete the others";
        Err(ReadError::ambiguous(Setting::RankColumns, what, advice).at(self.head.line))
    }

    /// Says that lists are counted by a method for people, if a column under an unknown heading may have those.
    pub(super) fn note_on_lists(&self, layout: &Layout) -> Option<Note> {
        let lists = layout.only_column().filter(|column| self.counts_people() && names_a_list(self.name(*column)))?;
        let other = self.columns_of(&Heading::Other).find(|column| *column != lists && self.stats(*column).has_texts())?;
        let lists = clip(self.name(lists));
        let other = clip(self.name(other));
        let note = format!("the votes are counted for each `{lists}`; if `{other}` has the candidates, call it `Candidate`");
        self.options.rank_columns.is_empty().then_some(Note(note))
    }

    /// Returns a column that counts up beside candidates who have one row each. It may have their votes, or number the ballots.
    pub(super) fn serial_or_votes(&self, layout: &Layout) -> Option<usize> {
        let names = layout.only_column().filter(|column| names_a_person(self.name(*column)) || names_a_list(self.name(*column)))?;
        let repeats = distinct(self.rows.iter().map(|row| row.cell(names))).len() < self.rows.len();
        if repeats || self.kinds.contains(&Heading::Voter) {
            return None;
        }
        self.columns_of(&Heading::Number).find(|column| self.stats(*column).digits > 1)
    }

    /// The columns of numbers or ticks that could be candidates.
    fn marked_columns(&self) -> impl Iterator<Item = usize> + Clone + '_ {
        let is_open = |column: &usize| matches!(self.kinds[*column], Heading::Other | Heading::BareNumber(_));
        (0..self.kinds.len()).filter(is_open).filter(|column| self.stats(*column).has_numbers())
    }

    /// Whether the other columns are a ballot, rather than further figures about the names in this one.
    fn has_marks_beside(&self, names: usize) -> bool {
        let is_named = self.kinds[names] == Heading::CandidateOfLine;
        if is_named && names_a_person(self.name(names)) && self.options.weight_column.is_some() && self.has_votes() {
            return false;
        }
        let mut marked = self.marked_columns().filter(|column| *column != names && !(is_named && names_votes(self.name(*column))));
        // `Party` or `Name` may describe a voter, but `Candidate` does not, and no rank is higher than the number of columns.
        let are_candidates = is_named && (names_a_person(self.name(names)) || self.stats(names).has_words());
        let are_voters = self.options.weight_column.is_none() && self.head.names.iter().any(|name| names_a_weight(name));
        let may_be_totals = !self.has_scale && (is_named || marked.clone().count() == 1);
        marked.any(|column| {
            let stats = self.stats(column);
            let is_too_high = may_be_totals && stats.most > self.kinds.len() as u64;
            stats.digits == 0 || are_voters || !(are_candidates || is_too_high)
        })
    }

    /// Refuses to take the columns for candidates where the rows are: `candidate,North,South`.
    pub(super) fn check_not_totals(&self) -> Result<(), ReadError> {
        let named = || self.columns_of(&Heading::CandidateOfLine).filter(|column| self.stats(*column).has_texts());
        let people = named().find(|column| names_a_person(self.name(*column)));
        if self.marked_columns().all(|column| self.stats(column).digits == 0) {
            return people.map_or(Ok(()), |people| self.check_no_ticks_beside(people));
        }
        let lists = named().find(|column| names_a_list(self.name(*column))).filter(|column| !self.has_marks_beside(*column));
        let Some(names) = people.or(lists) else { return Ok(()) };
        if self.are_answers {
            let what = "totals of yes and no do not say how many ballots were cast or blank";
            let advice = "give a row for each voter, or count each candidate as a motion, with a table such as `answer,votes`";
            return Err(ReadError::new(Reason::Wrong, what, advice).at(self.head.line));
        }
        let headings: Vec<&str> = self.head.names.iter().map(String::as_str).collect();
        Err(no_votes_column(self.name(names), &headings).at(self.head.line))
    }

    /// Refuses to elect the column `Incumbent` of `Candidate,Votes,Incumbent`.
    fn check_no_ticks_beside(&self, people: usize) -> Result<(), ReadError> {
        let Some(ticked) = self.marked_columns().next().filter(|_| self.has_votes()) else { return Ok(()) };
        let ticked = clip(self.name(ticked));
        let people = clip(self.name(people));
        let what =
            format!("`{ticked}` could be a candidate, or say something about each `{people}`, whose votes are in another column");
        Err(ReadError::ambiguous(Setting::WeightColumn, what, Advice::NameWeightColumn).at(self.head.line))
    }

    fn has_one_count(&self) -> bool {
        self.head.names.iter().filter(|heading| names_votes(heading)).count() == 1
    }

    /// Finds the columns of votes in a table of totals, unless the user has chosen one.
    pub(super) fn votes_of_totals(&self, layout: &Layout) -> Result<Option<VoteColumns>, ReadError> {
        let Some(names) = layout.only_column().filter(|column| self.totals() == Some(*column)) else { return Ok(None) };
        // Beside `Your vote`, a name or an address is a voter's. Beside `Candidate`, it may be the candidate's.
        let is_a_choice = !names_a_person(self.name(names)) && !names_a_list(self.name(names));
        let names_a_voter = |column: usize| match folded(self.name(column)).as_str() {
            "id" => false,
            "name" => true,
            _ => self.kinds[column] == Heading::Voter,
        };
        if self.options.weight_column.is_some() || (is_a_choice && (0..self.kinds.len()).any(names_a_voter) && self.has_one_count())
        {
            return Ok(None);
        }
        let mut headings: Vec<&str> = self.head.names.iter().map(String::as_str).collect();
        let mut counts = headings.iter().filter(|heading| names_votes(heading));
        if counts.all(|heading| names_a_weight(heading)) && self.columns_of(&Heading::Number).next().is_none() {
            return Ok(None); // the rows are voters, and other numbers describe them
        }
        // Where nothing else counts the votes, `n` does.
        if let Some(number) = self.columns_of(&Heading::Number).find(|column| !self.stats(*column).counts_up)
            && !headings.iter().any(|heading| names_votes(heading))
        {
            headings[number] = "votes";
        }
        let rows = self.rows.iter().filter(|row| !is_summary(row.cell(names)));
        let cells: Vec<Vec<&str>> = rows.map(|row| row.cells().collect()).collect();
        let person = headings.iter().position(|heading| names_a_person(heading));
        let names = [names, person.unwrap_or(names)];
        VoteColumns::find(&headings, &cells, &names).map_err(|error| error.at(self.head.line))
    }
}
