//! A club's web application that lets its signed-in members vote, on a voting server that runs elsewhere.
//!
//! It stores nothing about the election, so it can be stopped and started at any time. `docs/start/membership-app.md` says how to
//! run it, and walks through the part on voting.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{Html, IntoResponse as _, Redirect, Response};
use axum::routing::{get, post};
use tokio::sync::{Notify, watch};
use voting_client::office::{Election, Member, Office};
use voting_client::webhook::Secret;
use voting_client::{Client, Digest, Draft, Phase, Question, ResultAccount, RollSource};

// Voting

struct Voting {
    office: Office,
    election: Election,
    secret: Secret,
    status: watch::Sender<Status>,
    news: Notify,
}

enum Status {
    Unknown,
    NoResult(Phase),
    Verified(Vec<ResultAccount>),
}

/// Every step is safe to repeat, so each start goes through all of them.
async fn start_voting(people: &[Person], site: &str) -> anyhow::Result<Voting> {
    let genesis: Digest = setting("VOTING_GENESIS")?.parse()?;
    let client = Client::new(setting("VOTING_URL")?)?.pin(genesis).with_token(setting("VOTING_TOKEN")?);
    // A wrong digest would otherwise show only when the result is verified.
    client.genesis().await?;
    let office = client.office();

    let member = |person: &Person| Member::numbered(&person.number).named(&person.name).in_group("Section", &person.section);
    office.members().sync(people.iter().map(member)).await?;

    let draft = Draft::new("Club board").key("club-board-1").secret_ballots();
    let election = office.create(draft.question(Question::choose_one("Chair", ["Ada", "Bob"]))).await?;
    let phase = election.show().await?.election.phase;
    // Opening fixes the roll, whoever joins or leaves the club afterwards.
    if phase <= Phase::Ready {
        // Naming no group means all members.
        election.fill_roll(&RollSource::members([]).replacing()).await?;
    }
    if phase <= Phase::Scheduled {
        election.open().await?;
    }

    let secret = office.webhooks().add(format!("{site}/webhook")).await?.secret.parse()?;
    Ok(Voting { office, election, secret, status: watch::Sender::new(Status::Unknown), news: Notify::new() })
}

/// Organisers can replace an election that has a mistake. The members then vote in the replacement.
async fn current(voting: &Voting) -> voting_client::Result<Election> {
    let shown = voting.election.show().await?;
    let replacement = shown.election.full.replaced_by.as_ref().and_then(|id| id.parse().ok());
    Ok(voting.office.election(replacement.unwrap_or(voting.election.id())))
}

async fn vote(State(app): State<Arc<App>>, headers: HeaderMap) -> Response {
    // Whoever gets the link votes as this member, so the number must come from the session.
    let Some(person) = pretend_sign_in::user(&app, &headers) else { return Redirect::to("/").into_response() };
    let short_link = async { current(&app.voting).await?.short_link(&person.number, Some(&app.site)).await };
    match short_link.await {
        Ok(short) => Redirect::to(&short.link).into_response(),
        Err(error) if error.has_code("unknown_voter") => {
            (StatusCode::FORBIDDEN, "You are not on this election's list of voters.").into_response()
        }
        Err(error) => {
            eprintln!("no link for a member: {error}");
            (StatusCode::BAD_GATEWAY, "Voting is not available. Please try again later.").into_response()
        }
    }
}

/// Answers at once. An event only wakes [`follow`], so one that comes twice or late does no harm.
async fn webhook(State(app): State<Arc<App>>, headers: HeaderMap, body: Bytes) -> StatusCode {
    if app.voting.secret.verify(&headers, &body).is_err() {
        return StatusCode::UNAUTHORIZED;
    }
    app.voting.news.notify_one();
    StatusCode::NO_CONTENT
}

/// Looks at the election at the start, after each event, and once a minute in case one is delayed.
async fn follow(voting: &Voting) {
    while !matches!(*voting.status.borrow(), Status::Verified(_)) {
        let status = look(voting).await.inspect_err(|error| eprintln!("cannot check the election: {error}"));
        voting.status.send_replace(status.unwrap_or(Status::Unknown));
        let _ = tokio::time::timeout(Duration::from_secs(60), voting.news.notified()).await;
    }
}

async fn look(voting: &Voting) -> voting_client::Result<Status> {
    let election = current(voting).await?;
    Ok(match election.show().await?.election.phase {
        // This token could also read a result that is held back, which members must not see.
        Phase::Published => Status::Verified(election.verdicts().await?),
        phase => Status::NoResult(phase),
    })
}

// The rest of the application

struct App {
    site: String,
    people: Vec<Person>,
    voting: Voting,
}

struct Person {
    number: String,
    section: String,
    name: String,
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let [_, members, port] = &std::env::args().collect::<Vec<_>>()[..] else {
        anyhow::bail!("usage: membership_app MEMBERS_FILE PORT, with VOTING_URL, VOTING_GENESIS and VOTING_TOKEN set");
    };
    let people = read_people(members)?;
    // Only this machine may connect, because anybody can sign in as anybody.
    let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port.parse::<u16>()?)).await?;
    let site = format!("http://{}", listener.local_addr()?);
    let voting = start_voting(&people, &site).await?;
    println!("The club is at {site}");

    let app = Arc::new(App { site, people, voting });
    let followed = Arc::clone(&app);
    tokio::spawn(async move { follow(&followed.voting).await });
    let routes = Router::new()
        .route("/", get(home))
        .route("/vote", get(vote))
        .route("/webhook", post(webhook))
        .route("/pretend-to-be/{number}", get(pretend_sign_in::sign_in));
    Ok(axum::serve(listener, routes.with_state(app)).await?)
}

fn setting(name: &str) -> anyhow::Result<String> {
    std::env::var(name).with_context(|| format!("set {name}"))
}

/// Stands in for the club's database.
fn read_people(path: &str) -> anyhow::Result<Vec<Person>> {
    let text = std::fs::read_to_string(path).with_context(|| format!("cannot read {path}"))?;
    let person = |line: &str| match line.splitn(3, ',').map(str::trim).collect::<Vec<_>>()[..] {
        [number, section, name] if number.parse::<u32>().is_ok() => {
            Ok(Person { number: number.to_owned(), section: section.to_owned(), name: name.to_owned() })
        }
        _ => Err(anyhow::anyhow!("{path}: expected a number, a section and a name, but found `{line}`")),
    };
    text.lines().filter(|line| !line.trim().is_empty()).map(person).collect()
}

async fn home(State(app): State<Arc<App>>, headers: HeaderMap) -> Html<String> {
    let user = pretend_sign_in::user(&app, &headers);
    let greeting = user.map(|person| format!("<p>Hello, {}.</p>", escape(&person.name))).unwrap_or_default();
    let election = match &*app.voting.status.borrow() {
        Status::Unknown => "The election cannot be checked at the moment.".to_owned(),
        Status::NoResult(Phase::Open) if user.is_some() => r#"<a href="/vote">Vote for the board</a>"#.to_owned(),
        Status::NoResult(Phase::Open) => "Sign in to vote for the board.".to_owned(),
        Status::NoResult(Phase::Closed) => "The votes are being counted.".to_owned(),
        Status::NoResult(Phase::Tallied) => "The result is waiting for an organiser to publish it.".to_owned(),
        Status::NoResult(Phase::Cancelled) => "The election was cancelled.".to_owned(),
        Status::NoResult(_) => "Voting has not begun.".to_owned(),
        Status::Verified(questions) => format!("We have verified this result.{}", questions.iter().map(result).collect::<String>()),
    };
    let sign_in = pretend_sign_in::links(&app);
    let head = r#"<meta name="viewport" content="width=device-width"><title>Our club</title>"#;
    Html(format!(r#"<!doctype html><html lang="en">{head}<h1>Our club</h1>{greeting}<p>{election}</p>{sign_in}"#))
}

fn result(question: &ResultAccount) -> String {
    let winner = question.winners().next().map_or("nobody", |winner| winner.name.as_str());
    let votes: Vec<_> = question.options.iter().map(|option| format!("{} {}", option.name, option.deciding)).collect();
    format!("<br>{}", escape(&format!("{}: {winner} is elected. Votes: {}.", question.title, votes.join(", "))))
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// NOT A SIGN-IN: it believes whoever claims to be a member. Replace this module with your application's own sessions.
mod pretend_sign_in {
    use axum::extract::Path;
    use axum::http::{HeaderMap, header};
    use axum::response::{IntoResponse, Redirect};

    use super::{App, Person, escape};

    pub(super) fn links(app: &App) -> String {
        let link = |person: &Person| format!(r#"<a href="/pretend-to-be/{}">{}</a>"#, escape(&person.number), escape(&person.name));
        format!(
            "<hr><p>This demonstration has no passwords. Pretend to be {}.</p>",
            app.people.iter().map(link).collect::<Vec<_>>().join(", ")
        )
    }

    pub(super) async fn sign_in(Path(number): Path<String>) -> impl IntoResponse {
        ([(header::SET_COOKIE, format!("pretending_to_be={number}; Path=/"))], Redirect::to("/"))
    }

    pub(super) fn user<'a>(app: &'a App, headers: &HeaderMap) -> Option<&'a Person> {
        let cookies = headers.get(header::COOKIE)?.to_str().ok()?;
        let number = cookies.split("; ").find_map(|cookie| cookie.strip_prefix("pretending_to_be="))?;
        app.people.iter().find(|person| person.number == number)
    }
}
