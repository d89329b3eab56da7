//! A winner resigns, or a seat has stayed vacant. The post gets two by-elections, and the second meets a vote on another office.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use voting_client::api::full::{NewVacancyElection, PostHolders};
use voting_client::api::{NewRunOff, RunOffKeep};
use voting_client::office::{Election, VoterList};
use voting_client::{Choice, Error, Result};
use voting_core::count::bylaws::Bylaws;

use super::Case;
use crate::fault::{Checked, ensure};
use crate::model::Phase;
use crate::site::Site;
use crate::stage::Year;
use crate::story::own_rules::{SOUTH, employer_of, is_from_the_south};
use crate::story::{CANDIDATES, Name, Question, Step, label_of};

const NEWCOMER: Name = "Eve";
const LATE_VOTER: &str = "901";
const REASON: &str = "As the statutes say.";

/// What the draft of a by-election must have.
struct Vacancy<'a> {
    question: &'a Question,
    request: NewVacancyElection,
    sitting: Vec<Name>,
    voters: BTreeSet<String>,
}

pub(super) async fn fill(site: &Site, year: &Year<'_>, diary: &mut Vec<String>, cases: &mut BTreeSet<Case>) -> Checked {
    let story = year.model.story;
    if story.steps.contains(&Step::Erase) {
        return Ok(());
    }
    let home = site.office().election(year.home());
    let mut vacancies = vacancies_in(&home.vacancies().await?, year)?;
    let has_one_office = vacancies.iter().any(|vacancy| vacancy.question.own.has_one_office);
    let run_off = if has_one_office { open_run_off(year) } else { None };
    let is_free = |vacancy: &Vacancy<'_>| run_off.is_none_or(|(_, title)| title != vacancy.question.title);
    let Some(place) = vacancies.iter().position(is_free) else { return Ok(()) };
    let mut vacancy = vacancies.remove(place);

    let first = vacancy.draft(site, &home, diary).await?;
    cases.insert(Case::ByElection);
    if vacancy.question.own.has_limits() && !vacancy.sitting.is_empty() {
        cases.insert(Case::SittingMemberInLimit);
    }
    vacancy.check_is_taken(&home).await?;
    first.open().await?;
    vacancy.check_is_taken(&home).await?;
    if story.pick("by-election", 2) == 0 {
        diary.push(format!("A late voter elects {NEWCOMER}, who resigns too."));
        vacancy.elect_newcomer(site, &first).await?;
    } else {
        diary.push("A voter is struck from it, and it is cancelled.".to_owned());
        vacancy.strike_and_cancel(site, &first).await?;
    }
    let second = vacancy.draft(site, &home, diary).await?;

    if let Some((contest, title)) = run_off {
        diary.push(format!("A run-off is set up for “{title}”."));
        let new = NewRunOff { contest, keep: RunOffKeep::All, title: None };
        let set_up = async || Ok::<_, Error>(site.office().election(home.run_off(&new).await?.election.id));
        cases.insert(Case::ByElectionAndRunOff);
        // Trustees would have to make the key of a run-off that comes first.
        if !story.is_guarded() {
            check_one_waits(&set_up().await?, &second).await?;
        }
        check_one_waits(&second, &set_up().await?).await?;
    } else if has_one_office && let Some(other) = vacancies.last() {
        let other = other.draft(site, &home, diary).await?;
        cases.insert(Case::TwoByElections);
        check_one_waits(&second, &other).await?;
        other.open().await?;
    }
    Ok(())
}

/// Checks that the posts have the model's winners, and lets one of each resign. Where a seat is vacant, that happens only sometimes.
fn vacancies_in<'a>(posts: &[PostHolders], year: &Year<'a>) -> Checked<Vec<Vacancy<'a>>> {
    let model = &year.model;
    let mut vacancies = Vec::new();
    for (item, rules) in model.story.agenda.iter().enumerate() {
        for question in rules.questions.iter().filter(|question| !question.is_motion() && !question.apportions()) {
            let title = question.title;
            let mut sitting: Vec<Name> = model.standing_on(item, title).winners.into_keys().collect();
            sitting.retain(|name| CANDIDATES.contains(name));
            let Some(post) = posts.iter().find(|post| post.title == title) else {
                let is_due = !sitting.is_empty() && model.votes[item].phase == Phase::Published;
                ensure!(!is_due, AByElectionFitsItsPost, "“{title}” is not among the posts {posts:?}.");
                continue;
            };
            let mut holders: Vec<String> = sitting.iter().map(|name| model.spelling(title, name)).collect();
            holders.sort();
            let mut found = post.holders.clone();
            found.sort();
            let vacant = question.seats - sitting.len() as u16;
            let is_right = found == holders && post.vacant == vacant;
            ensure!(is_right, AByElectionFitsItsPost, "{post:?} should have {holders:?}, and {vacant} vacant seats.");
            let mut resigned = Vec::new();
            if vacant == 0 || (!sitting.is_empty() && model.story.pick("resignation", 3) == 0) {
                let name = sitting.remove(model.story.pick("who resigns", sitting.len()));
                resigned.push(model.spelling(title, name));
            }
            let request = NewVacancyElection::new(post.key.clone(), resigned);
            let voters = model.roll.iter().copied().map(label_of).collect();
            vacancies.push(Vacancy { question, request, sitting, voters });
        }
    }
    Ok(vacancies)
}

/// Returns the place and the title of an election's question that is offered its first run-off.
fn open_run_off(year: &Year<'_>) -> Option<(u16, &'static str)> {
    let vote = &year.model.votes[0];
    if year.model.story.is_meeting() || vote.round > 1 || vote.phase != Phase::Published {
        return None;
    }
    let offer = year.model.run_offs(0).pop()?;
    Some((offer.place as u16, offer.question.title))
}

/// Announces one of two drafts that share a candidate. The other must then wait, until the first is cancelled.
async fn check_one_waits(first: &Election, second: &Election) -> Checked {
    first.publish().await?;
    let answer = second.publish().await.map(drop);
    let waits = answer.as_ref().is_err_and(|error| error.to_string().contains("also stands in"));
    ensure!(waits, LimitsHoldAcrossRounds, "Somebody stands for two offices at once. Announcing the second gives {answer:?}.");
    first.cancel(REASON).await?;
    Ok(())
}

impl Vacancy<'_> {
    /// Sets the by-election up, and checks it. It then gets all candidates and open ballots, so that it needs no key.
    async fn draft(&self, site: &Site, home: &Election, diary: &mut Vec<String>) -> Checked<Election> {
        let title = self.question.title;
        diary.push(format!("A by-election is set up for “{title}”, after the resignation of {:?}.", self.request.resigned));
        let id = home.fill_vacancy(&self.request).await?.id.parse().unwrap();
        let draft = site.office().election(id);
        let charter = site.backend().replica.state().election(id).unwrap().charter();

        let seats = self.question.seats - self.sitting.len() as u16;
        let found: Vec<u16> = charter.definition.contests.iter().map(|contest| contest.seats).collect();
        ensure!(found == [seats], AByElectionFitsItsPost, "The draft has {found:?} seats, not {seats}.");
        let voters: BTreeSet<String> = draft.voters(None).await?.into_iter().map(|voter| voter.label).collect();
        ensure!(voters == self.voters, AByElectionFitsItsPost, "Its voters are {voters:?}, not {:?}.", self.voters);
        self.check_limits(charter.terms.bylaws(0))?;

        let options: Vec<Value> = CANDIDATES.into_iter().chain([NEWCOMER]).map(|name| json!({"name": name})).collect();
        let contest =
            json!({"title": title, "method": "approval", "seats": seats, "majority": "simple", "options": options, "rules": {}});
        let new = json!({"title": title, "timing": "officer", "secrecy": "open", "striking": true, "contests": [contest]});
        draft.client().put::<Value>(&format!("/elections/{id}"), &new).await?;
        Ok(draft)
    }

    /// Those who stay count towards the maximum, and a seat is reserved unless one of them meets the minimum.
    fn check_limits(&self, bylaws: &Bylaws) -> Checked {
        let own = &self.question.own;
        let mut held: BTreeMap<String, u16> = BTreeMap::new();
        for employer in self.sitting.iter().filter_map(|name| employer_of(name)) {
            *held.entry(employer.to_owned()).or_default() += 1;
        }
        let has_right_maximum = match bylaws.limits.iter().find(|limit| limit.at_most.is_some()) {
            Some(limit) => own.has_maximum && limit.at_most == Some(1) && limit.held == held,
            None => !own.has_maximum,
        };
        let reserves = bylaws.limits.iter().any(|limit| limit.at_least > limit.held_by(SOUTH));
        let must_reserve = own.minimum.is_some() && !self.sitting.iter().any(|name| is_from_the_south(name));
        let is_right = has_right_maximum && reserves == must_reserve;
        ensure!(is_right, LimitsHoldAcrossRounds, "{:?} stay in office, but the limits are {:?}.", self.sitting, bylaws.limits);
        Ok(())
    }

    async fn check_is_taken(&self, home: &Election) -> Checked {
        let answer = home.fill_vacancy(&self.request).await;
        let is_refused = answer.as_ref().is_err_and(|error| error.has_code("wrong_phase"));
        ensure!(is_refused, AByElectionFitsItsPost, "A second request for the same seats gives {answer:?}.");
        Ok(())
    }

    async fn elect_newcomer(&mut self, site: &Site, election: &Election) -> Result<()> {
        let [first, second] = site.officers().await.clone().map(|officer| officer.election(election.id()));
        let list = VoterList::csv(format!("Member number,Name\n{LATE_VOTER},Pat Young\n"));
        second.agree_to_late_voters(first.request_late_voters(list, REASON).await?.number).await?;
        self.voters.insert(LATE_VOTER.to_owned());
        let link = election.hand_out_link(LATE_VOTER).await?.link;
        site.device().with_link(link).await?.cast([Choice::several([NEWCOMER])]).await?;
        election.close().await?;
        election.declare_roll_final().await?;
        election.close().await?;
        self.request.resigned.push(NEWCOMER.to_owned());
        Ok(())
    }

    async fn strike_and_cancel(&mut self, site: &Site, election: &Election) -> Result<()> {
        let [first, second] = site.officers().await.clone().map(|officer| officer.election(election.id()));
        let label = self.voters.pop_last().unwrap();
        second.agree_to_strike(first.request_strike([label], REASON).await?.number).await?;
        election.cancel(REASON).await.map(drop)
    }
}
