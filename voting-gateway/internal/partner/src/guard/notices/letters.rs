//! Words the mails to members and to the scrutineer. None has a ballot's code or a time, which would lead to that ballot.

use voting_api::{NoticeVote, OrganisationProfile, Scrutineer};
use voting_gateway_mail::template::{Draft, Language, Values};
use voting_gateway_mailings::mail::Letter;

use super::deeds::{Deed, Done};
use super::due::Due;

/// The votes that a mail about a meeting names. The member's page has them all.
const MAX_VOTES: usize = 40;

/// What is recorded in one member's name.
#[derive(Default)]
pub(super) struct Account {
    pub(super) title: String,
    pub(super) done: Done,
    /// The name of the member who got their last proxy.
    pub(super) holder: Option<String>,
    /// The votes of a meeting that have a ballot in their name.
    pub(super) votes: Vec<NoticeVote>,
}

/// What all mails about one election have in common.
pub(super) struct Writer {
    pub(super) sender: OrganisationProfile,
    /// This server's language.
    pub(super) language: Language,
    pub(super) home: String,
    pub(super) scrutineer: String,
    pub(super) objection_days: Option<u16>,
    /// The address of this server's page about the election, without a pass and with it.
    pub(super) base: String,
    pub(super) page: String,
}

impl Writer {
    /// Keeps of this server's profile what the law asks of a sender. Its office cannot answer questions about the election.
    pub(super) fn sender(name: &str, profile: OrganisationProfile) -> OrganisationProfile {
        let OrganisationProfile { address, privacy_url, imprint_url, .. } = profile;
        OrganisationProfile { name: name.to_owned(), address, privacy_url, imprint_url, ..OrganisationProfile::default() }
    }

    /// Tells a member, who has this name and address, what is recorded in their name.
    pub(super) fn notice(&self, language: Language, to: (&str, &str), code: &str, due: Due, account: &Account) -> Letter {
        let (section, advice) = match due {
            Due::News { .. } => ("mail-guarded-news", "mail-guarded-advice-news"),
            Due::Summary => ("mail-guarded-summary", "mail-guarded-advice-summary"),
            Due::NoBallot => ("mail-guarded-no-ballot", "mail-guarded-advice-no-ballot"),
            Due::SummarySoFar => ("mail-guarded-news", "mail-guarded-advice-summary"),
            Due::NoBallotSoFar => ("mail-guarded-no-ballot-yet", "mail-guarded-advice-no-ballot"),
        };
        let mut values = self.values(language, &account.title, format!("{}/notice#{code}", self.base));
        values.insert("page", self.page.clone());
        let mut remarks = deeds_in(language, account);
        if let Due::News { latest, is_last } = due {
            values.insert("event", language.text(wording(latest)));
            values.extend(is_last.then(|| ("last", language.text("mail-guarded-last"))));
        } else if due == Due::SummarySoFar {
            values.insert("event", language.text("mail-guarded-so-far"));
        } else if matches!(due, Due::NoBallot | Due::NoBallotSoFar) && !remarks.is_empty() {
            remarks.insert(0, language.text("mail-guarded-only"));
        }
        remarks.extend((!account.votes.is_empty()).then(|| language.text("mail-guarded-votes")));
        remarks.extend(account.votes.iter().take(MAX_VOTES).map(|vote| format!("– {}", vote_in(language, vote))));
        remarks.extend((account.votes.len() > MAX_VOTES).then(|| language.text("mail-guarded-more-votes")));
        remarks.push(language.say(advice, &[("scrutineer", &self.scrutineer)]));
        if let Some(days) = self.objection_days {
            remarks.push(language.say("mail-guarded-period", &[("days", &language.number(u64::from(days)))]));
        }
        self.letter(Draft { remarks, ..Draft::new(section, language, values) }, to)
    }

    /// Tells an address that it was replaced. It is no longer approved, so it learns nothing about the election.
    pub(super) fn replaced(&self, language: Language, to: (&str, &str)) -> Letter {
        let values = Values::from([("scrutineer", self.scrutineer.clone())]);
        self.letter(Draft::new("mail-guarded-replaced", language, values), to)
    }

    /// Asks the scrutineer to approve a list.
    pub(super) fn request(&self, scrutineer: &Scrutineer, title: &str, code: &str, is_first: bool) -> Letter {
        let mut values = self.values(self.language, title, format!("{}/list#{code}", self.base));
        values.insert("effect", self.language.text(if is_first { "mail-guarded-list-first" } else { "mail-guarded-list-changed" }));
        self.letter(Draft::new("mail-guarded-list", self.language, values), (&scrutineer.name, &scrutineer.email))
    }

    /// Tells the scrutineer how many members object.
    pub(super) fn objections(&self, scrutineer: &Scrutineer, title: &str, code: &str, count: u64) -> Letter {
        let mut values = self.values(self.language, title, format!("{}/list#{code}", self.base));
        values.insert("count", self.language.number(count));
        self.letter(Draft::new("mail-guarded-objections", self.language, values), (&scrutineer.name, &scrutineer.email))
    }

    fn values(&self, language: Language, title: &str, link: String) -> Values {
        let about = language.say("mail-guarded-about", &[("partner", &self.sender.name), ("home", &self.home), ("title", title)]);
        Values::from([("title", title.to_owned()), ("link", link), ("about", about)])
    }

    fn letter(&self, mut draft: Draft, to: (&str, &str)) -> Letter {
        draft.values.extend([("name", to.0.to_owned()), ("home", self.home.clone()), ("partner", self.sender.name.clone())]);
        draft.takes_replies = false;
        draft.letter(&self.sender, to)
    }
}

fn deeds_in(language: Language, account: &Account) -> Vec<String> {
    let recorded = Deed::ALL.into_iter().filter(|deed| account.done.count(*deed) > 0);
    recorded.map(|deed| format!("– {}", deed_in(language, account, deed))).collect()
}

fn deed_in(language: Language, account: &Account, deed: Deed) -> String {
    let (event, count) = (language.text(wording(deed)), account.done.count(deed));
    // A sum over a meeting's votes would read like double voting, so each vote has its own number.
    let has_votes = !account.votes.is_empty();
    let event = match deed {
        _ if count == 1 => event,
        Deed::Ballot if has_votes => language.text("mail-guarded-deed-ballots"),
        Deed::ProxyBallot if has_votes => language.text("mail-guarded-deed-proxy-ballots"),
        Deed::PaperMark if has_votes => event,
        _ => language.say("mail-guarded-times", &[("event", &event), ("count", &language.number(count))]),
    };
    let Some(holder) = account.holder.as_deref().filter(|_| deed == Deed::Proxy) else { return event };
    let id = if count == 1 { "mail-guarded-holder" } else { "mail-guarded-last-holder" };
    language.say(id, &[("event", &event), ("holder", holder)])
}

fn vote_in(language: Language, vote: &NoticeVote) -> String {
    let id = match (vote.is_cancelled, vote.ballots > 1) {
        (false, false) => return vote.title.clone(),
        (false, true) => "mail-guarded-vote-several",
        (true, false) => "mail-guarded-vote-cancelled",
        (true, true) => "mail-guarded-vote-cancelled-several",
    };
    language.say(id, &[("title", &vote.title), ("count", &language.number(vote.ballots))])
}

const fn wording(deed: Deed) -> &'static str {
    match deed {
        Deed::KeyChange => "mail-guarded-deed-key",
        Deed::Proxy => "mail-guarded-deed-proxy",
        Deed::Ballot => "mail-guarded-deed-ballot",
        Deed::ProxyBallot => "mail-guarded-deed-proxy-ballot",
        Deed::PaperMark => "mail-guarded-deed-paper",
        Deed::PaperUnmark => "mail-guarded-deed-paper-undone",
        Deed::Strike => "mail-guarded-deed-struck",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANN: (&str, &str) = ("Ann", "ann@example.org");
    const BASE: &str = "https://riverside.example/app/guarded/17";
    const TITLE: &str = "<b>Board</b> {link}";

    fn writer(language: Language) -> Writer {
        let profile = OrganisationProfile { email: "office@riverside.example".into(), ..OrganisationProfile::default() };
        let (home, scrutineer) = ("Hillside".to_owned(), "Sue".to_owned());
        let (base, page) = (BASE.to_owned(), format!("{BASE}#pass=PASS"));
        Writer { sender: Writer::sender("Riverside", profile), language, home, scrutineer, objection_days: Some(14), base, page }
    }

    fn vote(title: &str, ballots: u64, is_cancelled: bool) -> NoticeVote {
        let mut vote = NoticeVote::default();
        (vote.title, vote.ballots, vote.is_cancelled) = (title.to_owned(), ballots, is_cancelled);
        vote
    }

    fn check(letter: &Letter, parts: &[&str]) {
        for part in ["Riverside", "Hillside", "Sue"].iter().chain(parts) {
            assert!(letter.text.contains(part), "{part} is missing in {}", letter.text);
        }
        assert!(!letter.html.contains("<b>Board") && !letter.text.contains("office@") && letter.reply_to.is_none(), "{letter:?}");
        assert!(!format!("{} {}", letter.subject, letter.text).replace(TITLE, "").contains('{'), "{letter:?}");
    }

    #[test]
    fn every_mail_in_every_language_says_who_writes_for_whom() {
        let mut votes = vec![vote("Budget", 2, false), vote("Budget", 1, true), vote("Budget", 2, true)];
        votes.resize(MAX_VOTES + 1, vote("Budget", 1, false));
        let mut account = Account { title: TITLE.to_owned(), holder: Some("Bob".to_owned()), votes, ..Account::default() };
        Deed::ALL.into_iter().chain([Deed::Ballot]).for_each(|deed| account.done.add(deed, &[], true));
        let mut sue = Scrutineer::default();
        sue.name = "Sue".to_owned();
        for language in Language::all() {
            let writer = writer(language);
            for due in [
                Due::News { latest: Deed::Ballot, is_last: true },
                Due::Summary,
                Due::NoBallot,
                Due::SummarySoFar,
                Due::NoBallotSoFar,
            ] {
                let letter = writer.notice(language, ANN, "CODE", due, &account);
                check(&letter, &[TITLE, "Ann", "Bob", "/17/notice#CODE\n", "/17#pass=PASS"]);
                assert_eq!(letter.text.matches("Budget").count(), MAX_VOTES);
            }
            check(&writer.request(&sue, TITLE, "CODE", true), &[TITLE, "/17/list#CODE\n"]);
            check(&writer.request(&sue, TITLE, "CODE", false), &[TITLE, "/17/list#CODE\n"]);
            check(&writer.objections(&sue, TITLE, "CODE", 42), &[TITLE, "42", "/17/list#CODE\n"]);
            let replaced = writer.replaced(language, ANN);
            check(&replaced, &["Ann"]);
            assert!(!replaced.text.contains(BASE), "{}", replaced.text);
        }
    }

    #[test]
    fn a_summary_accounts_for_every_ballot_and_names_the_proxy() {
        let votes = vec![vote("Dues", 1, true), vote("Budget", 1, false), vote("Chair", 2, false)];
        let mut account = Account { holder: Some("Bob".to_owned()), votes, ..Account::default() };
        for deed in [Deed::Proxy, Deed::Ballot, Deed::Ballot, Deed::Ballot, Deed::Ballot] {
            account.done.add(deed, &[], false);
        }
        let text = writer(Language::ENGLISH).notice(Language::ENGLISH, ANN, "CODE", Due::Summary, &account).text;
        for part in ["in your name: Bob", "Ballots were cast", "Dues (cancelled)", "– Budget\n", "Chair (2 ballots"] {
            assert!(text.contains(part), "{part} is missing in {text}");
        }
        assert!(!text.contains("4 times"), "{text}");
    }

    #[test]
    fn the_button_is_the_objection() {
        let mut account = Account { title: "Board".to_owned(), ..Account::default() };
        let writer = writer(Language::ENGLISH);
        assert!(writer.notice(Language::ENGLISH, ANN, "CODE", Due::NoBallot, &account).text.contains("\n\nI did vote:\nhttps://"));
        account.done.add(Deed::Ballot, &[], true);
        let letter = writer.notice(Language::ENGLISH, ANN, "CODE", Due::News { latest: Deed::Ballot, is_last: false }, &account);
        assert_eq!(letter.subject, "A ballot was cast in your name (Board)");
        assert!(
            letter.text.contains("\n\nThat was not me:\nhttps://") && letter.text.contains("Riverside guards “Board” for Hillside")
        );
    }
}
