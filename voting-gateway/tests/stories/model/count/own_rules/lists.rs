//! Gives seats to lists, and to the people on them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use voting_count::CountMethodId;
use voting_count::bylaws::FurtherMethod;

use super::{Effects, Filled, Race, owned};
use crate::story::Name;
use crate::story::own_rules::is_from_the_south;

/// Every divisor up to 10 divides this, so the averages are whole.
const SCALE: i64 = 5_040;

struct List {
    name: Name,
    /// Its place on the ballot.
    place: usize,
    /// 0 if it does not compete.
    votes: i64,
    seats: u16,
    /// Its people who have no seat.
    waiting: Vec<Name>,
}

impl Race<'_> {
    pub(super) fn apportion(&self) -> Option<Filled> {
        let (question, own) = (self.contest.question, &self.contest.question.own);
        let (mut lists, mut passed_over) = (self.lists(), self.failed.clone());
        passed_over.extend(question.people().into_iter().filter(|person| self.barred.contains(person)));
        let (mut seated, mut last) = (Vec::<Name>::new(), None);
        let mut open = usize::from(question.seats);
        while open > 0 {
            let winners = self.next_lists(&lists, open);
            open = if winners.is_empty() { 0 } else { open - winners.len() };
            // Of equally weak seats, the one gives way that would lose a tie. A person picks the last on the ballot for that too.
            let weakest = match own.ties {
                None => winners.iter().max(),
                Some(_) => winners.iter().max_by_key(|winner| lists[**winner].place),
            };
            last = weakest.copied().or(last);
            for winner in winners {
                let list = &mut lists[winner];
                list.seats += 1;
                seated.extend(self.has_people().then(|| list.waiting.remove(0)));
            }
        }
        let lacks_south = own.minimum.is_some() && !seated.iter().any(|&person| is_from_the_south(person));
        if let Some(last) = last.filter(|_| lacks_south) {
            // The holder of the last seat gives way. The model does not follow a seat to another list.
            let on_it = question.people_on(lists[last].name);
            let waiting = &mut lists[last].waiting;
            let next = waiting.pop()?;
            let holder = seated.remove(seated.iter().position(|person| on_it.contains(person))?);
            waiting.push(holder);
            passed_over.push(holder);
            seated.push(next);
        }
        if own.open_lists.is_some() {
            return Some((seated.into_iter().map(|person| (person, 1)).collect(), None));
        }
        lists.retain(|list| list.seats > 0);
        lists.sort_by_key(|list| list.place);
        let most = if own.substitutes == 0 { usize::MAX } else { usize::from(own.substitutes) };
        let effects = Effects {
            seated: seated.into_iter().map(|person| (person.to_owned(), None)).collect(),
            substitutes: owned(lists.iter().flat_map(|list| list.waiting.iter().copied().take(most))),
            passed_over: owned(passed_over),
        };
        Some((lists.iter().map(|list| (list.name, list.seats)).collect::<BTreeMap<_, _>>(), Some(effects)))
    }

    fn has_people(&self) -> bool {
        let own = &self.contest.question.own;
        own.has_people || own.open_lists.is_some()
    }

    /// Returns the people on a list who can have a seat, in the order in which they get one.
    fn queue(&self, list: Name) -> Vec<Name> {
        let question = self.contest.question;
        let mut people = question.people_on(list);
        people.retain(|person| !self.barred.contains(person) && !self.contest.withdrawn.contains(person));
        if question.own.open_lists.is_some() {
            let sums = self.contest.sums(&self.answers);
            if question.own.ties.is_some() {
                people.reverse();
            }
            people.sort_by_key(|person| Reverse(sums[person]));
        }
        people
    }

    /// Returns the lists that stand, in the order in which they would win a tie.
    fn lists(&self) -> Vec<List> {
        let (question, sums) = (self.contest.question, self.contest.votes_of_rivals(&self.answers));
        let list = |name: Name| List {
            name,
            place: question.rivals().iter().position(|option| *option == name).unwrap(),
            votes: if self.failed.contains(&name) { 0 } else { sums.get(name).map_or(0, |votes| *votes as i64) },
            seats: 0,
            waiting: self.queue(name),
        };
        let mut lists: Vec<List> = self.by_precedence().into_iter().map(list).collect();
        if question.own.ties.is_none() {
            lists.sort_by_key(|list| Reverse(list.votes));
        }
        lists
    }

    /// Returns the places in `lists` of those with the best claim to a seat, as far as seats are `open`.
    fn next_lists(&self, lists: &[List], open: usize) -> Vec<usize> {
        let (question, all) = (self.contest.question, lists.iter().map(|list| list.votes).sum::<i64>());
        let claim = |list: &List| {
            let seats = i64::from(list.seats);
            let claim = match (question.own.method, question.method) {
                (Some(FurtherMethod::LargestRemainder), _) => list.votes * i64::from(question.seats) - seats * all,
                (Some(FurtherMethod::SainteLague), _) | (_, CountMethodId::SainteLague) => list.votes * SCALE / (2 * seats + 1),
                _ => list.votes * SCALE / (seats + 1),
            };
            let has_run_out = self.has_people() && list.waiting.is_empty();
            (list.votes > 0 && !has_run_out).then_some(claim)
        };
        let best = lists.iter().filter_map(claim).max();
        let mut winners: Vec<usize> = (0..lists.len()).filter(|at| best.is_some() && claim(&lists[*at]) == best).collect();
        if winners.len() <= open {
            winners.sort_by_key(|at| (Reverse(lists[*at].votes), lists[*at].place));
        }
        winners.truncate(open);
        winners
    }
}
