//! Says what the decision of a tie leads to, by comparing the count after it with the count up to the tie.

use voting_core::count::bylaws::Bylaws;
use voting_core::count::findings::{Findings, Reason, Seated, Who};
use voting_core::count::internal::Counted;
use voting_core::count::{Edition, Role};
use voting_core::election::Contest;
use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_wording::Language;

/// Words the choices of one tie. It says nothing of what is settled however the tie ends, and has no figures.
pub(super) struct Consequences<'a> {
    /// The election and the index of its question. The count of a file has neither.
    asked_in: Option<(&'a ElectionState, u16)>,
    contest: &'a Contest,
    bylaws: &'a Bylaws,
    roles: Vec<Role>,
    settled: Findings,
    language: Language,
}

impl<'a> Consequences<'a> {
    /// `so_far` is the count up to the tie.
    pub(super) fn new(election: &'a ElectionState, question: u16, so_far: &Counted, language: Language) -> Option<Self> {
        let contest = election.rules().contests.get(usize::from(question))?;
        let bylaws = election.terms().bylaws(question.into());
        let consequences = Self::without_election(contest, bylaws, election.edition(), so_far, language)?;
        Some(Self { asked_in: Some((election, question)), ..consequences })
    }

    pub(super) fn without_election(
        contest: &'a Contest,
        bylaws: &'a Bylaws,
        edition: Edition,
        so_far: &Counted,
        language: Language,
    ) -> Option<Self> {
        // Before a tie, the first edition may seat somebody who can still lose. Its choices therefore name all winners.
        let settled = if edition == Edition::First { Findings::default() } else { so_far.findings.clone()? };
        Some(Self { asked_in: None, contest, bylaws, roles: contest.roles(bylaws), settled, language })
    }

    /// Describes the choice that gives this count.
    pub(super) fn of(&self, counted: &Counted) -> String {
        let effect = self.effect(counted);
        // The ledger tries such ballots again after the decision, and may then leave the question without a result.
        if self.asked_in.is_some_and(|(election, question)| election.unopened_beside_paper(question.into()).is_some()) {
            return format!("{} {effect}", self.language.text("result-choice-if-unopened-harmless"));
        }
        effect
    }

    fn effect(&self, counted: &Counted) -> String {
        let language = self.language;
        if self.contest.thresholds.is_motion() {
            let is_carried = counted.outcome.elected().any(|option| self.roles.get(usize::from(option)) == Some(&Role::For));
            return language.text(if is_carried { "result-choice-carries" } else { "result-choice-rejects" });
        }
        let nothing = Findings::default();
        let after = counted.findings.as_ref().unwrap_or(&nothing);
        let mut sentences = self.winners(after);
        if sentences.is_empty() {
            sentences = self.seats_of_lists(after);
        }
        sentences.extend(self.names_of_seats(after));
        if self.bylaws.apportions(self.contest) {
            // A list's substitutes are simply all its other people.
            sentences.extend(self.giving_way(after));
        } else {
            sentences.extend(self.substitutes(after));
        }
        if after.open_tie.is_some() {
            if sentences.is_empty() {
                sentences.push(language.text("result-choice-no-seat-yet"));
            }
            sentences.push(language.text("result-choice-another-tie"));
        } else if after.vacant == 1 {
            sentences.push(language.text("result-choice-one-vacancy"));
        } else if after.vacant > 1 {
            sentences.push(language.say("result-choice-vacancies", &[("number", &language.number(after.vacant))]));
        } else if sentences.is_empty() {
            sentences.push(language.text("result-choice-no-change"));
        }
        sentences.join(" ")
    }

    fn winners(&self, after: &Findings) -> Vec<String> {
        let mut people = Vec::new();
        let mut answers = Vec::new();
        for seated in after.seated.iter().filter(|seated| !self.had_a_seat(seated)) {
            let name = self.name(&seated.who);
            let role = seated.who.option.and_then(|option| self.roles.get(usize::from(option)));
            match (role, &seated.seat) {
                (None | Some(Role::Person), Some(seat)) => people.push(format!("{name} ({seat})")),
                (None | Some(Role::Person), None) => people.push(name),
                _ => answers.push(name),
            }
        }
        let mut sentences = Vec::new();
        if !people.is_empty() {
            sentences.push(self.language.say("result-choice-elects", &[("names", &self.language.list(&people))]));
        }
        for answer in answers {
            sentences.push(self.language.say("result-choice-answer", &[("name", &answer)]));
        }
        sentences
    }

    fn seats_of_lists(&self, after: &Findings) -> Vec<String> {
        let language = self.language;
        let mut sentences = Vec::new();
        for (at, list) in after.lists.iter().enumerate() {
            if list.seats <= self.settled.lists.get(at).map_or(0, |settled| settled.seats) {
                continue;
            }
            let name = self.name(&list.who);
            sentences.push(if list.seats == 1 {
                language.say("result-choice-list-one-seat", &[("name", &name)])
            } else {
                language.say("result-choice-list-seats", &[("name", &name), ("number", &language.number(list.seats))])
            });
        }
        sentences
    }

    /// For those who were elected before the tie, but did not know to which seat.
    fn names_of_seats(&self, after: &Findings) -> Vec<String> {
        let mut sentences = Vec::new();
        for seated in after.seated.iter().filter(|seated| self.had_a_seat(seated) && !self.settled.seated.contains(seated)) {
            if let Some(seat) = &seated.seat {
                sentences.push(self.language.say("result-choice-named-seat", &[("name", &self.name(&seated.who)), ("seat", seat)]));
            }
        }
        sentences
    }

    fn giving_way(&self, after: &Findings) -> Vec<String> {
        let mut sentences = Vec::new();
        for passed in &after.passed_over {
            if matches!(passed.reason, Reason::Minimum { .. }) && !self.settled.passed_over.contains(passed) {
                sentences.push(self.language.say("result-choice-gives-way", &[("name", &self.name(&passed.who))]));
            }
        }
        sentences
    }

    fn substitutes(&self, after: &Findings) -> Vec<String> {
        let mut sentences = Vec::new();
        for (place, substitute) in (1_u64..).zip(&after.substitutes) {
            if !self.settled.substitutes.contains(substitute) {
                let name = self.name(&substitute.who);
                let number = self.language.number(place);
                sentences.push(self.language.say("result-choice-substitute", &[("name", &name), ("number", &number)]));
            }
        }
        sentences
    }

    fn had_a_seat(&self, seated: &Seated) -> bool {
        self.settled.seated.iter().any(|settled| settled.who == seated.who)
    }

    /// Returns a name after any corrections.
    fn name(&self, who: &Who) -> String {
        let Some((election, question)) = self.asked_in else { return who.name.clone() };
        let place = if let Some(option) = who.option {
            Some(Wording::Option { question, option })
        } else {
            let listed = (0..=u16::MAX).zip(&self.bylaws.candidates).find(|(_, person)| person.name == who.name);
            listed.map(|(person, _)| Wording::Person { question, person })
        };
        place.and_then(|place| election.wording(&place)).unwrap_or(&who.name).to_owned()
    }
}
