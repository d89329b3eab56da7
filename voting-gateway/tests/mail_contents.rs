//! What mails and letters say: the organisation's name and logo, each voter's language, the result, and postal addresses.

use futures_util::future::try_join_all;
use mail_parser::{Message, MessageParser};
use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{FiguresModel, NewElection, NewMeeting, NewSealing, PaperVoters};
use voting_client::{Choice, Draft, Question, Voter};
use voting_core::count::RequiredMajority;
use voting_core::election::{Precedence, Timing};
use voting_gateway::Role;
use voting_gateway::testing::smtp::MailServer;

use crate::organisers::someone;
use crate::support::mailing::{Club, members, posting, until};
use crate::support::{expect_status, key_of, marks};

const FAMILIES: &str = "Member number,Name,Email,Language
1,<b>Ann</b> Lee,lee@example.org,
2,Ben Lee,lee@example.org,Deutsch
3,Chloé,chloe@example.org,Francais
4,Diego,diego@example.org,Castellano
";

async fn club(server: &MailServer, list: &'static str, change: impl FnOnce(&mut Value)) -> Club {
    let (gateway, admin) = posting(server).await;
    let election = format!("/elections/{}", gateway.draft(&admin, change).await);
    expect_status(200, gateway.post_csv(&format!("{election}/voters"), &admin, list).await);
    let club = Club { gateway, admin, election };
    club.post(&format!("{}/publish", club.election), json!({})).await;
    club
}

/// Sends a mailing, and returns its mails in the order of the recipients' names.
async fn mailed(club: &Club, server: &MailServer, mailing: Value) -> Vec<Message<'static>> {
    let (before, mailings) = (server.taken().len(), format!("{}/mailings", club.election));
    club.done(&format!("{mailings}/{}", club.post(&mailings, mailing).await["number"])).await;
    let taken = server.taken();
    let mut mails: Vec<_> =
        taken[before..].iter().map(|mail| MessageParser::default().parse(mail.data.as_bytes()).unwrap().into_owned()).collect();
    mails.sort_by_key(|mail| mail.to().and_then(|to| to.first()?.name()).map(str::to_owned));
    mails
}

fn subjects<'a>(mails: &'a [Message<'static>]) -> Vec<&'a str> {
    mails.iter().map(|mail| mail.subject().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_invitation_is_the_organisations_own_in_each_voters_language() {
    let server = MailServer::start();
    let club = club(&server, FAMILIES, |new| {
        (new["start_date"], new["end_date"]) = (json!("2040-01-01T08:00:00Z"), json!("2040-01-09T08:00:00Z"));
        (new["title"], new["timing"]) = (json!("Board"), json!("fixed"));
        new["languages"] = json!({"original": "en", "translations": [{"language": "fr", "title": "Bureau"}]});
    })
    .await;
    let profile = json!({"name": "Rowers <i>& Co</i>", "colour": "#ffff00", "contact": "Jo <Baker>", "email": "jo@example.org",
        "privacy_url": "https://example.org/privacy"});
    club.ask(Method::PUT, "/organisation", Some(profile)).await;
    let logo = std::fs::read(format!("{}/tests/photos/palette.png", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let upload = club.gateway.http.put(club.gateway.url("/organisation/logo")).bearer_auth(&club.admin);
    assert!(upload.header("content-type", "application/octet-stream").body(logo).send().await.unwrap().status().is_success());

    let mails = mailed(&club, &server, json!({"kind": "invitation"})).await;
    let expected = [
        "For <b>Ann</b> Lee – Board: your voting link",
        "Für Ben Lee – Board: Ihr Link zur Abstimmung",
        "Bureau\u{a0}: votre lien pour voter",
        "Board: su enlace para votar",
    ];
    assert_eq!(subjects(&mails), expected);
    let deadlines = ["Monday, 9 January 2040", "Montag, 9. Januar 2040", "dimanche 1er janvier 2040", "lunes 9 de enero de 2040"];
    for (mail, deadline) in mails.iter().zip(deadlines) {
        let (text, html) = (mail.body_text(0).unwrap(), mail.body_html(0).unwrap());
        assert!(text.contains(deadline) && html.contains(deadline), "{text}");
        assert!(text.contains("Jo <Baker> (jo@example.org)") && text.contains("Rowers <i>& Co</i>"), "{text}");
        assert!(text.lines().any(|line| line.len() == 23 && line.matches('-').count() == 3), "the code has its own line: {text}");
        assert!(html.contains("Rowers &lt;i&gt;&amp; Co") && !html.contains("<i>") && !html.contains("<b>Ann"), "{html}");
        assert!(html.contains("solid #ffff00") && !html.contains("bgcolor=\"#ffff00\""), "white text is not on yellow: {html}");
        assert!(html.contains("href=\"https://example.org/privacy\""), "{html}");
        assert_eq!(html.matches("href=\"https://vote.example.org/vote/").count(), 1, "one button");
        let logo = mail.parts().find(|part| part.content_id().is_some()).expect("the logo is attached");
        assert!(logo.decoded().starts_with(&[0xff, 0xd8]) && logo.content_disposition().unwrap().is_inline());
        assert!(
            html.contains(&format!("src=\"cid:{}\"", logo.content_id().unwrap())) && html.matches("src=").count() == 1,
            "{html}"
        );
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn any_language_can_be_the_default_and_an_organisers_text_reaches_those_who_had_it_before() {
    let server = MailServer::start();
    let club = club(&server, FAMILIES, |new| new["title"] = json!("Board")).await;
    let words = json!([{"language": "en", "subject": "Vote, {name}", "text": "Here: {link}"}]);
    let mails = mailed(&club, &server, json!({"kind": "invitation", "words": words})).await;
    let expected = ["Vote, <b>Ann</b> Lee", "Für Ben Lee – Board: Ihr Link zur Abstimmung", "Vote, Chloé", "Vote, Diego"];
    assert_eq!(subjects(&mails), expected);

    let path = format!("{}/mail-language", club.election);
    let (status, problem) = club.gateway.ask(Method::PUT, &path, Some(&club.admin), Some(json!({"language": "xx"}))).await;
    assert!(status >= 400 && problem["detail"].as_str().unwrap().contains("`es`, `fr`"), "{problem}");
    let offered = club.ask(Method::PUT, &path, Some(json!({"language": "es"}))).await["offered"].clone();
    assert!(offered.as_array().unwrap().contains(&json!({"tag": "fr", "name": "Français", "is_model_translated": true})));
    // A client that knows only `en` and `de` sends the settings back.
    let mailings = format!("{}/mailings", club.election);
    club.ask(Method::PUT, &mailings, Some(club.get(&mailings).await["settings"].clone())).await;
    assert_eq!(club.get(&path).await["language"], "es");
    let mails = mailed(&club, &server, json!({"kind": "reminder"})).await;
    assert_eq!(subjects(&mails)[0], "Para <b>Ann</b> Lee – Board: todavía puede votar");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_is_in_its_mail_once_it_is_published() {
    let server = MailServer::start();
    let club = club(&server, "Email,Weight\nalice@example.com,1312.5\n", |new| {
        *new = json!({"title": "Meeting", "secrecy": "open", "results": "after-close", "contests": [
            {"title": "Chair", "method": "plurality", "by_head": true, "options": [{"name": "<u>Ada</u>"}, {"name": "Bob"}]},
            {"title": "New roof", "motion": true},
        ]});
    })
    .await;
    let (id, gateway) = (club.election.trim_start_matches("/elections/"), &club.gateway);
    let step = async |step: &str, body: Value| club.post(&format!("{}/{step}", club.election), body).await;
    step("open", json!({})).await;
    gateway.vote_as(id, "alice", &key_of(1), [marks(&[0]), marks(&[1])].concat()).await;
    let preview = step("mailings/preview", json!({"kind": "result"})).await;
    assert!(!preview.to_string().contains("Ada"), "{preview}");

    step("close", json!({"publish": true})).await;
    let mails = mailed(&club, &server, json!({"kind": "result"})).await;
    let (text, html) = (mails[0].body_text(0).unwrap().replace("\r\n", "\n"), mails[0].body_html(0).unwrap());
    assert!(
        text.contains("Chair\nElected: <u>Ada</u>\nVotes:\n- <u>Ada</u>: 1 (100.0%)\n- Bob: 0 (0.0%)\nBallots cast: 1."),
        "{text}"
    );
    assert!(text.contains("\nRule: Most votes win · One vote per person\n"), "{text}");
    assert!(html.contains("Rule: More votes for than against"), "{html}");
    assert!(
        text.contains("New roof\nThe motion is rejected.\nVotes:\n- For: 0 (0.0%)\n- Against: 1,312.5 (100.0%)\n- Abstentions: 0"),
        "{text}"
    );
    assert!(text.contains(&format!("/app/elections/{id}/result")) && !text.contains("/vote/"), "{text}");
    assert!(html.contains("&lt;u&gt;Ada") && !html.contains("<u>"), "{html}");
    club.gateway.stop().await;
}

/// Sends the result, and returns the text of one mail.
async fn result_mail(club: &Club, server: &MailServer) -> String {
    mailed(club, server, json!({"kind": "result"})).await[0].body_text(0).unwrap().replace("\r\n", "\n")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meetings_result_mail_leaves_out_a_held_vote_and_a_lot_that_decided_nothing() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let new = NewMeeting { title: "Autumn".into(), ..NewMeeting::default() };
    let meeting = gateway.office(admin.clone()).create_meeting(&new).await.unwrap();
    meeting.roll().enrol(members(4)).await.unwrap();
    meeting.open().await.unwrap();
    let voters = gateway.voters(&meeting.roll(), 4).await;
    try_join_all(voters.iter().map(Voter::check_in)).await.unwrap();
    let hold = async |question: Question, choices: &[&str]| {
        let vote = meeting.ask(question).await.unwrap();
        for (voter, choice) in voters.iter().zip(choices) {
            voter.in_vote(vote.id()).cast_for_all([Choice::one(*choice)]).await.unwrap();
        }
        (vote.close().await.unwrap().phase, vote)
    };
    let chair = Question::choose_one("Chair", ["Ada", "Bob"]).required(RequiredMajority::SIMPLE);
    assert_eq!(hold(chair, &["Ada", "Bob", "Ada", "Bob"]).await.0, "published");
    let (phase, held) = hold(Question::motion("Expel the treasurer"), &["For"]).await;
    assert_eq!(phase, "tallied");
    assert_eq!(meeting.close().await.unwrap().phase, "closed");

    let club = Club { gateway, admin, election: format!("/elections/{}", meeting.id()) };
    let text = result_mail(&club, &server).await;
    assert!(text.contains("Chair\nNobody is elected, because nobody reached") && !text.contains("by lot"), "{text}");
    assert!(!["Expel", "carried", "For: "].iter().any(|telling| text.contains(telling)), "{text}");
    assert!(text.contains(&format!("/app/meetings/{}/minutes", meeting.id())), "{text}");
    assert!(text.contains("At least one vote has been counted, but its result has not been published."), "{text}");
    held.publish().await.unwrap();
    let preview = club.post(&format!("{}/mailings/preview", club.election), json!({"kind": "result"})).await;
    assert!(preview["text"].as_str().unwrap().contains("The motion is carried."), "{preview}");
    assert!(!preview["text"].as_str().unwrap().contains("Not published yet"), "{preview}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_mail_says_that_paper_was_counted_alone() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let question = |title: &str| Question::choose_one(title, ["Yes", "No"]);
    let sealing = Some(NewSealing { min_ballots: Some(3), ..NewSealing::server_alone() });
    let timing = Some(Timing::Officer.into());
    let draft = Draft::from(NewElection { title: "Shed".into(), sealing, timing, ..NewElection::default() });
    let draft = draft.question(question("Build it?")).question(question("Paint it?")).paper(Precedence::PaperWins);
    let ann = gateway.office(admin.clone()).create(draft).await.unwrap();
    let ben = gateway.office(someone(&gateway, "ben", Role::Admin).await).election(ann.id());
    let mut addresses = members(13);
    addresses.sort();
    ann.enrol(addresses.clone()).await.unwrap();
    ann.open().await.unwrap();
    for voter in gateway.voters(&ann, 2).await {
        voter.cast(vec![Choice::one("No"), Choice::one("No")]).await.unwrap();
    }
    ann.mark_paper(&PaperVoters::with_labels(addresses.into_iter().skip(2))).await.unwrap();
    ann.close().await.unwrap();
    ann.settle_paper(None).await.unwrap();
    for (contest, votes) in [(0, [8, 3]), (1, [6, 5])] {
        let figures = FiguresModel { valid: 11, votes: Some(votes.to_vec()), ..FiguresModel::default() };
        ann.count_paper(contest, &figures).await.unwrap();
        ben.count_paper(contest, &figures).await.unwrap();
    }
    let club = Club { gateway, admin, election: format!("/elections/{}", ann.id()) };
    until("the result is published", async || (club.get(&club.election).await["phase"] == "published").then_some(())).await;

    let text = result_mail(&club, &server).await;
    let (counted, withheld) = text.split_once("Paint it?").unwrap();
    let sealed = "Online ballots left sealed, because they were too few to stay secret: 2.";
    assert!(counted.contains("- Yes: 8 ") && counted.contains(&format!("{sealed} They could not have changed")), "{text}");
    assert!(withheld.contains("There is no result.") && withheld.contains(sealed) && !withheld.contains("- Yes"), "{text}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn letters_are_addressed_as_each_country_does() {
    let list = "Member number,Street,House number,Postcode,City,Country
1,Mill Lane,5,TH9 1AB,Thornbury,
2,High Street,12a,sw1a 1aa,London,UK
3,Weg,3,01067,Dresden,DE
4,rue du Port,8,75001,Paris,France
5,9 Elm Ave,,19341,Exton,USA
6,Chiyoda,1,100-0001,Tokyo,Japan
";
    let server = MailServer::start();
    let club = club(&server, list, |_| {}).await;
    let addresses = async |country: &str| {
        club.ask(Method::PUT, "/organisation", Some(json!({"name": "Rowers", "country": country}))).await;
        let mut links = club.get(&format!("{}/links", club.election)).await["links"].as_array().unwrap().clone();
        links.sort_by_key(|link| link["label"].to_string());
        links.iter().map(|link| link["postal"].as_str().unwrap().replace('\n', " / ")).collect::<Vec<_>>()
    };
    let from_britain = [
        "5 Mill Lane / Thornbury / TH9 1AB",
        "12a High Street / London / SW1A 1AA",
        "Weg 3 / 01067 Dresden / GERMANY",
        "8 rue du Port / 75001 Paris / FRANCE",
        "9 Elm Ave / Exton 19341 / UNITED STATES",
        "Chiyoda 1 / 100-0001 Tokyo / Japan",
    ];
    assert_eq!(addresses("GB").await, from_britain);
    let from_germany = addresses("DE").await;
    assert_eq!(
        [&from_germany[0], &from_germany[2]],
        ["5 Mill Lane / Thornbury / TH9 1AB / UNITED KINGDOM", "Weg 3 / 01067 Dresden"]
    );
    assert_eq!(addresses("").await[0], from_britain[0]);
    club.gateway.stop().await;
}
