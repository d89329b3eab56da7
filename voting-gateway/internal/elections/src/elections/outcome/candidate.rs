//! Recognises one person across questions and rounds.

use voting_core::count::Role;
use voting_core::count::bylaws::{Bylaws, Labelled};
use voting_core::election::Contest;
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;
use voting_gateway_rolls::current_charter::is_withdrawn_for_office;

/// A person who stands, or has won.
#[derive(Debug, Clone)]
pub struct Candidate {
    /// `None` for somebody who is no option, such as a person on a closed list.
    pub option: Option<u16>,
    /// With its corrections.
    pub name: String,
    /// As the ballot has it.
    pub original: String,
    /// The label `person`.
    label: Option<String>,
}

impl Candidate {
    fn new(option: Option<u16>, name: &str, bylaws: &Bylaws) -> Self {
        let label = bylaws.labels_of(name).and_then(|labels| labels.get(Labelled::PERSON)).map(str::to_owned);
        Self { option, name: name.to_owned(), original: name.to_owned(), label }
    }

    /// Returns the people who stand in a contest, each with the place of their name.
    fn placed(question: u16, rules: &Contest, bylaws: &Bylaws) -> Vec<(Wording, Self)> {
        let mut all = Vec::new();
        if rules.method.is_list_method() {
            for (person, listed) in (0..=u16::MAX).zip(&bylaws.candidates) {
                all.push((Wording::Person { question, person }, Self::new(None, &listed.name, bylaws)));
            }
            return all;
        }
        for ((option, entry), role) in (0..=u16::MAX).zip(&rules.options).zip(rules.roles(bylaws)) {
            if role == Role::Person && !rules.withdrawn.contains(&option) {
                all.push((Wording::Option { question, option }, Self::new(Some(option), &entry.name, bylaws)));
            }
        }
        all
    }

    /// Returns the people on a ballot that the ledger does not have yet.
    pub(crate) fn all_on(rules: &Contest, bylaws: &Bylaws) -> Vec<Self> {
        Self::placed(0, rules, bylaws).into_iter().map(|(_, candidate)| candidate).collect()
    }

    /// Returns the people who stand in a contest of an election.
    pub fn all_in(election: &ElectionState, contest: u16) -> Vec<Self> {
        Self::placed_in(election, contest).into_iter().map(|(_, candidate)| candidate).collect()
    }

    pub(super) fn placed_in(election: &ElectionState, contest: u16) -> Vec<(Wording, Self)> {
        let Some(rules) = election.rules().contests.get(usize::from(contest)) else { return Vec::new() };
        let mut all = Self::placed(contest, rules, election.terms().bylaws(contest.into()));
        for person in election.determinations().withdrawn_in(contest) {
            all.retain(|(place, _)| *place != Wording::Person { question: contest, person });
        }
        for (place, candidate) in &mut all {
            if let Some(name) = election.wording(place) {
                name.clone_into(&mut candidate.name);
            }
        }
        all
    }

    /// Whether both are one person. As in the count, the label `person` takes the place of the name.
    pub(crate) fn is(&self, other: &Self) -> bool {
        self.identities().iter().any(|one| other.identities().iter().any(|another| is_same_name(one, another)))
    }

    /// Whether a motion's title ends with their name, as that of a sole candidate does: `Chair: Ada`.
    pub(super) fn is_named_in(&self, title: &str) -> bool {
        let mut endings = title.match_indices(": ").map(|(at, colon)| &title[at + colon.len()..]);
        endings.any(|ending| is_same_name(ending, &self.name) || is_same_name(ending, &self.original))
    }

    fn identities(&self) -> [&str; 2] {
        match &self.label {
            Some(label) => [label, label],
            None => [&self.original, &self.name],
        }
    }
}

/// Returns the options of a contest whose candidates have withdrawn in `round`, which is another round on the same question.
pub fn withdrawn_in(election: &ElectionState, contest: u16, round: &ElectionState, round_contest: u16) -> Vec<u16> {
    let Some(rules) = round.rules().contests.get(usize::from(round_contest)) else { return Vec::new() };
    let mut withdrawn = Vec::new();
    for candidate in Candidate::all_in(election, contest) {
        // A meeting's further round has the names as they were announced, and an election's has the corrected ones.
        let is_theirs = |option: &u16| {
            rules
                .options
                .get(usize::from(*option))
                .is_some_and(|gone| gone.name == candidate.original || gone.name == candidate.name)
        };
        if rules.withdrawn.iter().any(|option| is_theirs(option) && !is_withdrawn_for_office(round, round_contest, *option)) {
            withdrawn.extend(candidate.option);
        }
    }
    withdrawn
}
