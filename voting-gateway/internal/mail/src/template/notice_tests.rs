//! What a member reads in a meeting's invitation.

use std::sync::Arc;

use serde_json::{Value, json};
use voting_api::OrganisationProfile;

use super::{Draft, Extent, Language, NoticeStyle, NoticeText, Template, Values};
use crate::Letter;

const SERVER: &str = "https://vote.example.org";

fn item(title: &str, text: &str) -> Value {
    json!({"id": "1", "title": title, "kind": "topic", "text": text, "attachments": [], "questions": [], "early_voting": false})
}

fn bare(items: Vec<Value>) -> Value {
    json!({"title": "Annual meeting", "description": "", "adjourned": false, "items": items, "rules": {}})
}

fn annual() -> Value {
    let (mut report, mut boat, mut board) = (item("Report", ""), item("Boat", ""), item("Board", ""));
    report["attachments"] = json!([{"name": "Accounts", "sha256": "ab", "bytes": 7}]);
    boat["early_voting"] = true.into();
    boat["questions"] = json!([{
        "title": "Boat", "text": "Buy a <b>boat</b>\n-- \nfor {name}.", "attachments": [], "motion": true, "candidates": [], "seats": 1,
    }]);
    board["questions"] = json!([{
        "title": "Who leads?", "text": "", "attachments": [], "motion": false, "seats": 2, "audience": "Youth",
        "candidates": [{"name": "Ada", "description": "Treasurer", "statement": "cd"}, {"name": "Bob", "description": ""}],
    }]);
    let mut notice = bare(vec![report, boat, board]);
    notice["description"] = "Tea is at six.".into();
    notice["place"] = "Town hall".into();
    notice["proxies"] = json!({"most_held": 2});
    let third = json!({"numerator": 1, "denominator": 3, "comparison": "at-least"});
    notice["rules"] = json!({"casting_vote": true, "second_call_quorum": {"members": 10, "of_weight": third}});
    notice
}

fn style() -> NoticeStyle {
    NoticeStyle {
        language: Language::ENGLISH,
        extent: Extent::Full,
        public_server: Some(SERVER.to_owned()),
        is_second_call: false,
        has_chair: false,
    }
}

fn draft(notice: Value, style: &NoticeStyle) -> Draft {
    let values = [("name", "Ann"), ("title", "Annual meeting"), ("link", "LINK"), ("period", "At seven."), ("organiser", "Otters")];
    let mut draft = Draft::new("mail-meeting", style.language, Values::from(values.map(|(key, value)| (key, value.to_owned()))));
    draft.notice = Some(Arc::new(NoticeText::new(&serde_json::from_value(notice).unwrap(), None, style)));
    draft
}

fn written(draft: Draft) -> Letter {
    draft.letter(&OrganisationProfile::default(), ("", ""))
}

#[test]
fn the_invitation_has_the_whole_notice_between_the_link_and_the_contact() {
    let Letter { text, html, .. } = written(draft(annual(), &style()));
    assert!(text.contains("\n\nAt seven.\nPlace: Town hall\n\nGo to the meeting:\nLINK\n\n"), "{text}");
    let expected = "vote in your place.

Tea is at six.

Agenda
------

1. Report
Paper: Accounts
  https://vote.example.org/files/ab

2. Boat
You can vote on this now, with your link.
Buy a <b>boat</b>
--
for {name}.

3. Board
Who leads? · Seats: 2 · Only for “Youth”
- Ada – Treasurer
  Statement by Ada
  https://vote.example.org/files/cd
- Bob

If the meeting amends a motion, early votes on its original wording do not count.

If you cannot attend
--------------------

Open your link and appoint another member as your proxy, to vote on your behalf. You can also send us a written proxy. \
A member can hold up to 2 proxies. \
To decide an item yourself, vote early where the agenda offers it: your proxy cannot change that vote.

Rules
-----

If a vote is tied, the chair has a casting vote.
If the meeting is adjourned for lack of a quorum, the quorum for the next sitting is at least 10 of the members and at least 1/3 \
of all votes.

If you have any questions, just reply to this email.

Otters";
    assert!(text.ends_with(expected), "{text}");
    assert!(html.contains("Buy a &lt;b&gt;boat&lt;/b&gt;<br>") && html.contains("At seven.<br>\nPlace: Town hall"), "{html}");
    assert!(html.contains(r#"<a href="https://vote.example.org/files/ab""#) && html.contains(">Paper: Accounts</a>"), "{html}");
}

#[test]
fn an_organisers_own_text_is_followed_by_the_notice() {
    let template = Template { subject: "Come".into(), text: "{link}\n\nYours, Olga".into() };
    let text = written(Draft { template, ..draft(annual(), &style()) }).text;
    assert!(text.contains("Yours, Olga\n\nAt seven.\nPlace: Town hall\n\nTea is at six.\n\nAgenda"), "{text}");
}

#[test]
fn a_reminder_has_the_titles_and_a_members_only_meeting_no_links_to_files() {
    let brief = written(draft(annual(), &NoticeStyle { extent: Extent::Brief, ..style() })).text;
    assert!(
        brief.contains("1. Report\n\n2. Boat\nYou can vote on this now, with your link.\n\n3. Board\n\nOpen your link"),
        "{brief}"
    );
    assert!(!brief.contains("Tea is") && !brief.contains("too long"), "{brief}");
    let private = written(draft(annual(), &NoticeStyle { public_server: None, ..style() })).text;
    assert!(
        private.contains("Paper: Accounts\n\n") && private.contains("to read the papers") && !private.contains(SERVER),
        "{private}"
    );
}

#[test]
fn a_meeting_mentions_only_the_rules_that_it_has() {
    let nothing = draft(bare(Vec::new()), &style());
    assert_eq!(written(nothing.clone()), written(Draft { notice: None, ..nothing }));
    let mut notice = bare(Vec::new());
    notice["proxies"] = json!({"most_held": 1000});
    notice["rules"] = json!({"outside_holders": true, "second_call_quorum": {}});
    let text = written(draft(notice, &NoticeStyle { is_second_call: true, ..style() })).text;
    assert!(text.contains("not a member") && text.contains("It can now take decisions however many"), "{text}");
    assert!(!["up to", "early", "chair", "Agenda"].iter().any(|words| text.contains(words)), "{text}");
}

#[test]
fn a_long_agenda_loses_its_longest_wordings_whole() {
    let long = format!("{}END", "<a> ".repeat(2_000));
    let mut items = vec![item("Statutes", &long); 50];
    items.push(item("Boat", "Buy a boat."));
    for language in Language::all() {
        let style = NoticeStyle { language, ..style() };
        let Letter { text, html, .. } = written(draft(bare(items.clone()), &style));
        let (whole, left_out) = (text.matches(&long).count(), text.matches(&language.text("mail-notice-too-long")).count());
        assert!(whole > 0 && whole + left_out == 50 && text.contains("51. Boat\nBuy a boat."), "{whole} and {left_out}");
        assert!(html.len() < 90_000, "{}", html.len());
        let Letter { text, html, .. } = written(draft(bare(vec![item("Report", ""); 500]), &style));
        assert!(text.contains(&language.text("mail-notice-more-items")) && html.len() < 90_000, "{}", html.len());
    }
}

#[test]
fn a_vote_comes_with_its_own_rules() {
    let mut notice = annual();
    notice["items"][1]["questions"][0]["rules"] = json!({"de": ["Elf müssen da sein."], "en": ["Eleven must attend."]});
    let text = written(draft(notice, &style())).text;
    assert!(text.contains("Eleven must attend.") && !text.contains("Elf"), "{text}");
}
