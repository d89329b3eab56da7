//! Says who has which seat, and why others have none.

use super::phrases::{Context, detailed, grouped, seats, some_of, tag};
use super::{Argument, Sentence};
use crate::bylaws::{Limit, ListOrder, TieStep};
use crate::findings::{Findings, ListResult, Reason, Seated, Shortfall};
use crate::{Amount, asks_a_question};

impl Context<'_> {
    pub(super) fn other_offices(self, findings: &Findings) -> Vec<Sentence> {
        let barred = findings.passed_over.iter().filter_map(|passed| match &passed.reason {
            Reason::OtherOffice { question } => Some((question.as_str(), self.name(&passed.who))),
            _ => None,
        });
        let left_out = |(question, names): (&str, Vec<Argument>)| {
            Sentence::counted("left-out", names.len() == 1).with("names", some_of(names)).with("question", question)
        };
        grouped(barred).into_iter().map(left_out).collect()
    }

    /// Everything that is known only once the count has ended.
    pub(super) fn seats(self, findings: &Findings) -> Vec<Sentence> {
        let quota = |quota: Amount| {
            let id = if quota.decimals == 0 { "quota-was" } else { "quota-was-about" };
            Sentence::new(id).with("quota", self.votes(self.own_figure(quota)))
        };
        let mut sentences = Vec::from_iter(findings.quota.map(quota));
        sentences.extend(findings.lists.iter().filter(|list| list.seats > 0).map(|list| self.list(list, findings)));
        sentences.extend(self.lists_without_seats(findings));
        sentences.extend(self.withdrawn());
        sentences.extend(self.passed_over(findings));
        let was_recounted = findings.passed_over.iter().any(|passed| passed.caused_recount);
        sentences.extend(was_recounted.then(|| Sentence::new("rounds-of-recount")));
        sentences.extend(findings.shortfalls.iter().filter_map(|shortfall| self.shortfall(shortfall)));
        let holders = findings.seated.iter().filter(|seated| !seated.who.option.is_some_and(|option| self.is_no_candidate(option)));
        let named = holders.filter_map(|seated| Some((seated.seat.as_deref()?, self.name(&seated.who))));
        sentences.extend(grouped(named).into_iter().map(|(seat, names)| {
            Sentence::counted("seats-go-to", names.len() == 1).with("seat", seat).with("names", Argument::List(names))
        }));
        sentences.extend(self.substitutes_found(findings));
        sentences.extend(self.substitutes_missing(findings));
        let has_vacancies = findings.vacant > 0 && !self.is_motion() && !self.has_answers();
        sentences.extend(has_vacancies.then(|| Sentence::new("left-vacant").with("seats", seats(findings.vacant))));
        sentences
    }

    /// Explains why the first round has more votes for somebody than their first preferences.
    fn withdrawn(self) -> Option<Sentence> {
        let options = self.contest.withdrawn.iter().filter_map(|option| self.contest.options.get(usize::from(*option)));
        let names: Vec<Argument> = options.map(|option| option.name.as_str().into()).collect();
        let have_passed_on = self.contest.method.transfers_votes() && !names.is_empty();
        have_passed_on.then(|| Sentence::new("withdrawn-passed-on").with("names", some_of(names)))
    }

    fn list(self, list: &ListResult, findings: &Findings) -> Sentence {
        let is_on_it = |seated: &&Seated| seated.list.as_ref() == Some(&list.who.name);
        let people: Vec<_> = findings.seated.iter().filter(is_on_it).map(|seated| self.name(&seated.who)).collect();
        let empty = if self.bylaws.lists.is_some() { list.seats.saturating_sub(people.len() as u16) } else { 0 };
        let won = match people.len() {
            0 => Sentence::new("list-won"),
            _ => Sentence::new("list-won-for").with("names", Argument::List(people)),
        };
        let won = won.with("list", self.name(&list.who)).with("seats", seats(list.seats)).with("votes", self.strength(list));
        won.and((empty > 0).then(|| Sentence::new("list-unfilled").with("seats", seats(empty)))).and(self.reordered(list, findings))
    }

    /// Says why a list's seats did not go to its first people in the order in which they are listed.
    fn reordered(self, list: &ListResult, findings: &Findings) -> Option<Sentence> {
        let id = match self.bylaws.lists.as_ref()?.order {
            ListOrder::Listed => return None,
            ListOrder::Votes => "reordered-by-votes",
            ListOrder::Promote => "reordered-by-promotion",
            ListOrder::Demote => "reordered-by-strike-outs",
        };
        // A minimum changes the order too, and the findings do not tell the two causes apart.
        let gave_way = findings.passed_over.iter().any(|passed| matches!(passed.reason, Reason::Minimum { .. }));
        let has_stopped = findings.ties.iter().any(|tie| tie.ended_by == TieStep::Fail);
        if gave_way || (has_stopped && !self.bylaws.limits.is_empty()) {
            return None;
        }
        // So does a tie between its people.
        let is_on_it = |contender: &u16| {
            let person = usize::from(*contender).checked_sub(findings.lists.len()).and_then(|at| self.bylaws.candidates.get(at));
            person.is_some_and(|person| self.bylaws.list_of(person) == Some(list.who.name.as_str()))
        };
        let ties = findings.ties.iter().filter(|tie| tie.ended_by != TieStep::Listed).map(|tie| &tie.between);
        if ties.chain(findings.open_tie.iter().map(|tie| &tie.among)).flatten().any(is_on_it) {
            return None;
        }
        let could_win = |name: &&str| {
            let mut withdrawn = self.contest.withdrawn.iter().map(|option| self.contest.options.get(usize::from(*option)));
            let is_withdrawn = withdrawn.any(|option| option.is_some_and(|option| option.name == *name));
            !is_withdrawn && findings.passed_over.iter().all(|passed| passed.who.name != *name)
        };
        let listed = self.bylaws.candidates.iter().filter(|person| self.bylaws.list_of(person) == Some(list.who.name.as_str()));
        let listed = listed.map(|person| person.name.as_str()).filter(could_win);
        let winners = findings.seated.iter().filter(|seated| seated.list.as_ref() == Some(&list.who.name));
        winners.zip(listed).any(|(seated, name)| seated.who.name != name).then(|| Sentence::new(id))
    }

    fn strength(self, list: &ListResult) -> Sentence {
        let total = self.votes(self.own_figure(Amount::whole(list.votes)));
        let Some(average) = list.average else { return total };
        let id = if average.decimals == 0 { "average" } else { "average-about" };
        Sentence::new(id).with("total", total).with("votes", self.votes(self.own_figure(average)))
    }

    /// Those that dropped out have been named already.
    fn lists_without_seats(self, findings: &Findings) -> Option<Sentence> {
        let has_competed = |list: &&ListResult| {
            let is_withdrawn = list.who.option.is_some_and(|option| self.contest.withdrawn.contains(&option));
            let mut dropped = findings.passed_over.iter().filter(|passed| matches!(passed.reason, Reason::Condition { .. }));
            !is_withdrawn && dropped.all(|passed| passed.who != list.who)
        };
        let lists = findings.lists.iter().filter(|list| list.seats == 0).filter(has_competed);
        let names: Vec<_> = lists.map(|list| detailed(self.name(&list.who), self.strength(list))).collect();
        (!names.is_empty()).then(|| Sentence::new("won-no-seat").with("names", some_of(names)))
    }

    fn passed_over(self, findings: &Findings) -> Vec<Sentence> {
        let passed = findings.passed_over.iter().map(|passed| ((&passed.reason, passed.caused_recount), self.name(&passed.who)));
        let explained = |((reason, is_recount), names): ((&Reason, bool), Vec<Argument>)| {
            let because = match reason {
                Reason::Maximum { limit, value } => self.full(self.limit(*limit)?, value, is_recount, findings),
                Reason::Minimum { limit, value } => {
                    let limit = self.limit(*limit)?;
                    Sentence::new("because-minimum").with("seats", seats(limit.at_least)).with("tag", tag(&limit.label, value))
                }
                Reason::Condition { .. } | Reason::OtherOffice { .. } => return None,
            };
            let sentence = if is_recount { Sentence::new("recounted") } else { Sentence::counted("passed-over", names.len() == 1) };
            Some(sentence.with("names", some_of(names)).with("because", because))
        };
        grouped(passed).into_iter().filter_map(explained).collect()
    }

    /// Says that a value has no seat left. After a recount, others may hold its seats than those who did before.
    fn full(self, limit: &Limit, value: &str, is_recount: bool, findings: &Findings) -> Sentence {
        let most = limit.at_most.unwrap_or(0);
        // "Acme" can have seats, but "yes" and "female" cannot.
        let is_name = value.starts_with(char::is_uppercase) && !asks_a_question([value]);
        let group: Argument = if is_name { value.into() } else { tag(&limit.label, value).into() };
        if most == 0 {
            return Sentence::new("because-no-seat").with("group", group);
        }
        if is_recount {
            return Sentence::new("because-maximum").with("group", group).with("seats", seats(most));
        }
        let has_value =
            |seated: &&Seated| self.bylaws.labels_of(&seated.who.name).and_then(|labels| labels.get(&limit.label)) == Some(value);
        let sitting = limit.held_by(value).min(most);
        let winners = findings.seated.iter().filter(has_value).map(|seated| self.name(&seated.who));
        let holders = winners.chain((sitting > 0).then(|| Sentence::counted("sitting", sitting == 1).into()));
        Sentence::counted("because-held", most == 1).with("holders", some_of(holders)).with("number", most).with("group", group)
    }

    fn shortfall(self, Shortfall { limit, value, missing, leaves_vacant }: &Shortfall) -> Option<Sentence> {
        let missed = Sentence::new("shortfall").with("tag", tag(&self.limit(*limit)?.label, value)).with("seats", seats(*missing));
        Some(missed.and(Sentence::new(if *leaves_vacant { "shortfall-vacant" } else { "shortfall-lapsed" })))
    }

    fn substitutes_found(self, findings: &Findings) -> Vec<Sentence> {
        let by_list = grouped(findings.substitutes.iter().map(|seated| (seated.list.as_ref(), self.name(&seated.who))));
        let sentence = |(list, names): (Option<&String>, Vec<Argument>)| {
            let list = findings.lists.iter().find(|known| Some(&known.who.name) == list);
            let list = list.map(|list| Sentence::new("for-list").with("list", self.name(&list.who)));
            Sentence::counted("substitutes-are", names.len() == 1).with("list", list).with("names", some_of(names))
        };
        by_list.into_iter().map(sentence).collect()
    }

    fn substitutes_missing(self, findings: &Findings) -> Vec<Sentence> {
        let missing = |list: Option<&ListResult>| {
            let found = findings.substitutes.iter().filter(|seated| seated.list.as_ref() == list.map(|list| &list.who.name));
            let number = self.bylaws.substitutes.saturating_sub(found.count() as u16);
            let list = list.map(|list| Sentence::new("for-list").with("list", self.name(&list.who)));
            // There may be enough runners-up, but the count never came to them.
            if number > 0 && findings.ties.iter().any(|tie| tie.ended_by == TieStep::Fail) {
                return Some(Sentence::new("substitutes-undecided").with("list", list));
            }
            (number > 0).then(|| Sentence::counted("substitutes-missing", number == 1).with("list", list).with("number", number))
        };
        if self.bylaws.lists.is_none() {
            return Vec::from_iter(missing(None));
        }
        findings.lists.iter().filter(|list| list.seats > 0).filter_map(|list| missing(Some(list))).collect()
    }

    fn limit(&self, index: u16) -> Option<&Limit> {
        self.bylaws.limits.get(usize::from(index))
    }
}
