//! Member numbers pass to other people at random moments, between random acts.
//!
//! The same story is played twice: once with numbers that pass on, and once with a number of their own for everybody. Nobody may
//! be able to tell the difference.

use std::collections::BTreeSet;

use serde_json::{Value, from_value, json};
use voting_api::{NewNomination, NominationDecision, NominationSupport, NominationWords};
use voting_core::ids::Digest;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Voter;

use super::{book, on};
use crate::nominations::acts::Candidate;
use crate::nominations::book::{Actor, Book, Member, Nomination};
use crate::nominations::leavers::Leavers;
use crate::nominations::person::{DataSubject, Person};
use crate::nominations::view;

const STORIES: u32 = 100;
const STEPS: u32 = 60;
const NUMBERS: usize = 4;
/// Each is one letter away from the others, so that the name alone cannot tell two people apart.
const FIRST_NAMES: [&str; 8] = ["Tam", "Tem", "Tim", "Tom", "Tum", "Tym", "Tzm", "Twm"];
const SURNAMES: [&str; 3] = ["Lee", "Lea", "Smith"];

struct Club {
    book: Book,
    shares_numbers: bool,
    /// Everybody who has ever had a number, as the roll last described them.
    people: Vec<Voter>,
    /// For each number, its holder's place in `people`.
    holders: Vec<usize>,
}

/// The choices of one step.
#[derive(Debug, Clone, Copy)]
struct Step {
    kind: usize,
    number: usize,
    other: usize,
    nomination: usize,
}

impl Step {
    fn draw(seed: u32, step: u32) -> Self {
        let Digest(bytes) = Digest::of_parts("handovers", &[&seed.to_le_bytes(), &step.to_le_bytes()]);
        let [kind, number, other, nomination, ..] = bytes.map(usize::from);
        Self { kind: kind % 16, number: number % NUMBERS, other: other % NUMBERS, nomination }
    }
}

impl Club {
    fn new(seed: u32, shares_numbers: bool) -> Self {
        let rules = json!({"supporters": 1, "exclusive_support": seed & 1 == 0, "candidates_may_support": seed & 2 == 0});
        let mut club = Self { book: book(&rules), shares_numbers, people: Vec::new(), holders: vec![0; NUMBERS] };
        club.book.call.takes_motions = true;
        for number in 0..NUMBERS {
            club.pass_on(number);
        }
        club
    }

    fn pass_on(&mut self, number: usize) {
        let place = self.people.len();
        let Some(first_name) = FIRST_NAMES.get(place) else { return };
        let label = if self.shares_numbers { number } else { place };
        let email = Some(format!("{place}@example.org"));
        self.people.push(Voter { name: format!("{first_name} Lee"), email, ..Voter::new(label.to_string()) });
        self.holders[number] = place;
    }

    fn holder(&self, number: usize) -> Actor {
        Actor { member: Some(Member::new(&self.people[self.holders[number]], Vec::new())), ..Actor::default() }
    }

    /// Returns the refusal, if there is one.
    fn play(&mut self, step: Step) -> Option<String> {
        let place = self.holders[step.number];
        let mut refusal = None;
        match step.kind {
            0 => self.pass_on(step.number),
            1 => self.people[place].name = format!("{} {}", FIRST_NAMES[place], SURNAMES[step.other % SURNAMES.len()]),
            _ => match self.act(step) {
                Ok(nomination) => self.book.put(nomination),
                Err(problem) => refusal = Some(problem.detail().to_owned()),
            },
        }
        self.look_at_roll();
        refusal
    }

    fn look_at_roll(&mut self) {
        let roll = self.holders.iter().map(|place| Person::of(&self.people[*place]));
        self.book.departed = Leavers::from_roll(&self.book.people(), roll);
    }

    fn act(&self, step: Step) -> Result<Nomination, Problem> {
        let book = &self.book;
        let actor = self.holder(step.number);
        let number = u32::try_from(step.nomination % book.nominations.len().max(1)).unwrap() + 1;
        let at = on(2);
        match step.kind {
            2 | 3 => {
                let nominee = Candidate::Member(Member::new(&self.people[self.holders[step.other]], Vec::new()));
                book.propose(&actor, &NewNomination::for_post(1), &nominee, &at)
            }
            4 => book.propose(&actor, &NewNomination::motion(format!("Motion {}", step.other), "Yes."), &Candidate::Proposer, &at),
            5 | 6 => book.answer(&actor, number, step.other > 0, &at),
            7 => book.withdraw(&actor, number),
            8 => {
                let words: NominationWords = from_value(json!({"text": format!("Version {}", step.other)})).unwrap();
                book.reword(&actor, number, &words, &at)
            }
            9 => book.decide(number, &NominationDecision::admit(), at.now),
            10 => book.decide(number, &NominationDecision::refuse("Too new"), at.now),
            _ => book.support(&actor, number, &NominationSupport::new(step.other > 0), &at),
        }
    }

    fn page_of(&self, number: usize) -> Value {
        json!(view::list(&self.book, &self.holder(number), on(2).now))
    }

    /// Returns the size of somebody's export for each nomination, and what is left of those that lose their certain entries.
    fn data_of(&self, place: usize) -> (Vec<usize>, Vec<Value>) {
        let voter = &self.people[place];
        let on_roll = self.holders.iter().map(|place| &self.people[*place]).find(|holder| holder.label == voter.label);
        let subject = DataSubject::new(BTreeSet::from([voter.label.clone()]), Some(voter), on_roll);
        let exported = self.book.nominations.iter().map(|known| self.book.entries_about(known, &subject).len()).collect();
        let mut left = Vec::new();
        for changed in self.book.without(&subject).unwrap() {
            let names: Vec<&str> = changed.people().map(|person| person.name).collect();
            left.push(json!([changed.number, names]));
        }
        (exported, left)
    }
}

#[test]
fn nobody_can_tell_that_their_number_was_somebody_elses() {
    for seed in 0..STORIES {
        let mut shared = Club::new(seed, true);
        let mut separate = Club::new(seed, false);
        for count in 0..STEPS {
            let step = Step::draw(seed, count);
            assert_eq!(shared.play(step), separate.play(step), "seed {seed}, step {count}: {step:?}");
            assert_eq!(shared.page_of(step.number), separate.page_of(step.number), "seed {seed}, step {count}: {step:?}");
        }
        for number in 0..NUMBERS {
            assert_eq!(shared.page_of(number), separate.page_of(number), "seed {seed}, number {number}");
        }
        for place in 0..shared.people.len() {
            assert_eq!(shared.data_of(place), separate.data_of(place), "seed {seed}, person {place}");
        }
    }
}

#[test]
fn support_under_two_names_counts_once_when_the_roll_fits_both() {
    // Where support is exclusive, the second goes to another nomination.
    for (second, counts) in [(1, [1, 0]), (2, [0, 1])] {
        let mut club = Club::new(0, true);
        club.book.stand("Ada");
        club.book.stand("Ben");
        let support = |club: &mut Club, number: u32| {
            club.look_at_roll();
            let actor = club.holder(0);
            club.book.keep(|book| book.support(&actor, number, &NominationSupport::new(true), &on(3))).unwrap();
        };
        support(&mut club, 1);
        let first = club.people[0].clone();
        club.people[0] = Voter { name: "Tam Lea".to_owned(), email: Some("lea@example.org".to_owned()), ..first.clone() };
        support(&mut club, second);

        club.people[0].name = first.name;
        club.look_at_roll();
        assert_eq!([club.book.supporters(1), club.book.supporters(2)], counts);
    }
}
