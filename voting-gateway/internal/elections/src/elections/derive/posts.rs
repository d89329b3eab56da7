//! Undoes what the close of nominations did to a ballot. It removed the posts that needed no vote, gave up the seats that nobody stood
//! for, and added sentences that say so. Whatever the organiser has changed since then stays.

use std::collections::HashSet;

use voting_api::{awaits_nominations, is_kept_place, kept_places, takes_all};
use voting_core::election::{Charter, Contest, ContestOption};

use super::afresh::with_sheet_if_valid;
use super::history::{BETWEEN_PARAGRAPHS, Closing, History};
use super::sheet::{Sheet, with_sheets};

/// A question with all the seats that it was meant to fill.
pub(crate) struct CalledPost {
    pub(super) sheet: Sheet,
    /// It says how many options a voter may choose for those seats.
    pub(super) limits: Contest,
}

/// A question for which nominations were called.
struct Post {
    called: Sheet,
    /// What closing made of it. `None` if it left the ballot.
    closed: Option<Sheet>,
}

impl Closing {
    /// Returns the post that one of its questions was, unless the organiser filled that one by hand.
    fn post(&self, called: Sheet) -> Option<Post> {
        let closed = Sheet::all(&self.after).into_iter().find(|sheet| sheet.contest.title == called.contest.title);
        let still_waits = closed.as_ref().is_some_and(|sheet| awaits_nominations(&sheet.contest));
        let is_post = awaits_nominations(&called.contest) && !called.question.is_motion && !still_waits;
        if is_post { Some(Post { called, closed }) } else { None }
    }

    fn posts(&self) -> Vec<Post> {
        Sheet::all(&self.before).into_iter().filter_map(|called| self.post(called)).collect()
    }
}

impl History {
    /// Returns each post as it was last called.
    fn posts(&self) -> Vec<Post> {
        let mut posts: Vec<Post> = Vec::new();
        for post in self.closings.iter().flat_map(Closing::posts) {
            posts.retain(|earlier| earlier.called.contest.title != post.called.contest.title);
            posts.push(post);
        }
        posts
    }

    /// Returns the title and the seats of each post that got fewer seats than nominations were called for.
    pub(crate) fn reduced_posts(&self) -> Vec<(String, u16)> {
        let mut reduced = Vec::new();
        for Post { called, closed } in self.posts() {
            if closed.is_some_and(|closed| closed.contest.seats < called.contest.seats) {
                reduced.push((called.contest.title, called.contest.seats));
            }
        }
        reduced
    }
}

/// Gives each post on a ballot the seats that it was called with. `announced` is that ballot before its corrections.
pub(super) fn with_called_seats(mut charter: Charter, announced: &Charter, history: &History) -> Charter {
    for post in history.posts() {
        let Some((at, sheet)) = find(&charter, announced, &post.called) else { continue };
        let as_called = post.undone(sheet, &announced.terms.question(at).text);
        charter = with_sheet_if_valid(charter, at, as_called);
    }
    charter
}

/// Returns each question of a ballot with the seats that it was called with, and then the posts that left it without a vote.
pub(super) fn as_called(charter: &Charter, announced: &Charter, history: &History) -> Vec<CalledPost> {
    let mut all = Vec::new();
    for sheet in Sheet::all(charter) {
        all.push(CalledPost { limits: sheet.contest.clone(), sheet });
    }
    for post in history.posts() {
        match find(charter, announced, &post.called) {
            Some((at, sheet)) => {
                let sheet = post.undone(sheet, &announced.terms.question(at).text);
                all[at] = CalledPost { limits: post.limits(&sheet).clone(), sheet };
            }
            None if post.closed.is_none() => all.push(CalledPost { limits: post.called.contest.clone(), sheet: post.called }),
            None => {}
        }
    }
    all
}

/// Returns a ballot whose posts are all there and wait for new nominees, and which counts by weight if it was set up to.
pub(super) fn for_next_year(mut charter: Charter, announced: &Charter, history: &History) -> Charter {
    let mut sheets = Sheet::all(&charter);
    if let Some(weighted) = &history.weighted {
        for first in Sheet::all(weighted) {
            if let Some(sheet) = find(&charter, announced, &first).and_then(|(at, _)| sheets.get_mut(at)) {
                sheet.question.is_by_head = first.question.is_by_head;
            }
        }
    }
    let is_sealed = charter.definition.secrecy.trustees().is_some();
    // Each missing post goes after the question that it used to follow.
    let mut missing = Vec::new();
    let mut seen = HashSet::new();
    for closing in history.closings.iter().rev() {
        let mut next = 0;
        for called in Sheet::all(&closing.before) {
            let found = find(&charter, announced, &called).map(|(at, _)| at);
            next = found.map_or(next, |at| next.max(at + 1));
            let Some(post) = closing.post(called) else { continue };
            if !seen.insert(post.called.contest.title.clone()) {
                continue;
            }
            match found.and_then(|at| Some((at, sheets.get_mut(at)?))) {
                Some((at, sheet)) => {
                    *sheet = post.undone(sheet.clone(), &announced.terms.question(at).text);
                    // A sealed ballot needs the list of every option, and a kept place is on none. So these people stay.
                    if !is_sealed || !sheet.bylaws.ballot.is_for_people_on_lists() {
                        *sheet = post.waiting(sheet);
                    }
                }
                None if post.closed.is_none() => missing.push((next, post.waiting(&post.called))),
                None => {}
            }
        }
        charter = without_closing_remarks(charter, announced, closing);
    }
    missing.sort_by_key(|(at, _)| *at);
    for (at, sheet) in missing.into_iter().rev() {
        sheets.insert(at, sheet);
    }
    with_sheets(charter, &sheets)
}

/// Finds a question by its title, before or after a correction.
fn find(charter: &Charter, announced: &Charter, wanted: &Sheet) -> Option<(usize, Sheet)> {
    let place = |among: &Charter| among.definition.contests.iter().position(|contest| contest.title == wanted.contest.title);
    let at = place(announced).or_else(|| place(charter))?;
    Some((at, Sheet::all(charter).into_iter().nth(at)?))
}

impl Post {
    /// Returns its question with the seats that it was called with, and without the sentence about vacancies.
    fn undone(&self, mut sheet: Sheet, announced_text: &str) -> Sheet {
        let Some(closed) = &self.closed else { return sheet };
        if sheet.contest.seats == closed.contest.seats && closed.contest.seats != self.called.contest.seats {
            sheet.contest.seats = self.called.contest.seats;
            sheet.bylaws.named_seats.clone_from(&self.called.bylaws.named_seats);
        }
        let added = added_paragraphs(&self.called.question.text, &closed.question.text);
        sheet.question.text = without_paragraphs(&sheet.question.text, announced_text, &added);
        for (language, texts) in &mut sheet.texts {
            let Some((before, after)) = self.called.texts.get(language).zip(closed.texts.get(language)) else { continue };
            texts.text = without_paragraphs(&texts.text, &texts.text, &added_paragraphs(&before.text, &after.text));
        }
        sheet
    }

    /// Returns the contest that says how many options a voter may choose. Too few nominees may have lowered those limits.
    fn limits<'a>(&'a self, sheet: &'a Sheet) -> &'a Contest {
        let has_same_limits = |closed: &Sheet| (closed.contest.min, closed.contest.max) == (sheet.contest.min, sheet.contest.max);
        if self.closed.as_ref().is_none_or(has_same_limits) { &self.called.contest } else { &sheet.contest }
    }

    fn waiting(&self, sheet: &Sheet) -> Sheet {
        let limits = self.limits(sheet);
        without_candidates(sheet, limits.min, if takes_all(limits) { None } else { Some(limits.max) })
    }
}

/// Returns a question without any candidate, and with places kept for new ones. Without a `max`, voters may choose them all.
pub(super) fn without_candidates(sheet: &Sheet, min: u16, max: Option<u16>) -> Sheet {
    let mut answers = sheet.answers();
    answers.retain(|answer| sheet.contest.options.get(usize::from(*answer)).is_some_and(|one| !is_kept_place(&one.name)));

    let mut waiting = sheet.with_only(&answers);
    // An order for ties is that of the options, so it would pass to the kept places, and then to whoever is entered first.
    let mut settings = sheet.contest.settings();
    if !settings.tie_order.is_empty() {
        settings.tie_order.clear();
        waiting.contest = waiting.contest.clone().with_settings(&settings).unwrap_or(waiting.contest);
    }
    let places = kept_places(answers.len(), sheet.contest.seats.max(min).max(max.unwrap_or_default()));
    waiting.contest.options.extend(places.into_iter().map(|name| ContestOption { name, description: String::new() }));
    waiting.contest.min = min;
    waiting.contest.max = max.unwrap_or(u16::try_from(waiting.contest.options.len()).unwrap_or(u16::MAX));
    waiting
}

/// Removes what closing has said in the description about the posts that left the ballot.
fn without_closing_remarks(Charter { mut definition, terms }: Charter, announced: &Charter, closing: &Closing) -> Charter {
    let added = added_paragraphs(&closing.before.definition.description, &closing.after.definition.description);
    definition.description = without_paragraphs(&definition.description, &announced.definition.description, &added);
    let mut languages = terms.languages().cloned();
    for translation in languages.iter_mut().flat_map(|languages| &mut languages.translations) {
        let [before, after] = [&closing.before, &closing.after].map(|charter| {
            let found = charter.terms.languages().and_then(|languages| languages.translation(&translation.language));
            found.map_or("", |found| found.description.as_str())
        });
        translation.description =
            without_paragraphs(&translation.description, &translation.description, &added_paragraphs(before, after));
    }
    Charter { definition, terms: terms.with_languages(languages) }
}

fn added_paragraphs<'a>(before: &str, after: &'a str) -> Vec<&'a str> {
    after.split(BETWEEN_PARAGRAPHS).filter(|paragraph| before.split(BETWEEN_PARAGRAPHS).all(|old| old != *paragraph)).collect()
}

/// Removes paragraphs from a text. One that has been corrected is recognised by its place in the `announced` text.
fn without_paragraphs(text: &str, announced: &str, unwanted: &[&str]) -> String {
    let paragraphs: Vec<&str> = text.split(BETWEEN_PARAGRAPHS).collect();
    let mut originals: Vec<&str> = announced.split(BETWEEN_PARAGRAPHS).collect();
    if originals.len() != paragraphs.len() {
        originals.clone_from(&paragraphs);
    }
    let kept = paragraphs.into_iter().zip(originals).filter(|(_, original)| !unwanted.contains(original));
    kept.map(|(paragraph, _)| paragraph).collect::<Vec<_>>().join(BETWEEN_PARAGRAPHS)
}
