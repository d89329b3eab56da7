//! A store that has gone back in time is noticed, admits nobody new, and can be repaired.
//!
//! The members' numbers fall into these buckets: 1 and 12 in `6`; 2 in `d`; 3 and 4 in `4`; 5 and 6 in `e`; 7 in `7`; 8 in `2`.

use std::fmt::Write as _;
use std::sync::Arc;

use async_trait::async_trait;
use serde_json::{Value, json};
use voting_api::{CheckedData, NewReplacement, NewRepresentative, RepairRequest, RollSource, TodayKind};
use voting_client::office::{Election, MemberImport};
use voting_client::{Audience, Choice, Client, Draft, Office, Question};
use voting_core::block::EntryBytes;
use voting_core::election::ProxyRules;
use voting_core::seams::{BallotQueue, Condition, KeyClass, QueueError, Store, StoreKey, SubmitOutcome};
use voting_gateway::{Backend, Role};
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use crate::derived::needing_majority;
use crate::minutes::{assert_has, pdf_text};
use crate::organisers::someone;
use crate::own_rules::open_ballots;
use crate::support::backup::{Backup, lose};
use crate::support::intercepted::{Intercepted, OnSubmit};
use crate::support::mailing::until;
use crate::support::{Another, Gateway, PATIENCE, expect_status, key_of, marks};

const BUCKETS: &str = "0123456789abcdef";

/// What some tags of the store held at one moment.
struct Replica {
    tags: Vec<String>,
    records: Vec<(StoreKey, Vec<u8>)>,
}

impl Replica {
    async fn of(store: &dyn Store, tags: Vec<String>) -> Self {
        let mut records = Vec::new();
        for tag in &tags {
            let found = store.list(tag, KeyClass::Account, "", None, 1_000).await.unwrap();
            records.extend(found.into_iter().map(|(key, found)| (key, found.value)));
        }
        Self { tags, records }
    }

    async fn take_over(&self, store: &dyn Store) {
        for tag in &self.tags {
            lose(store, tag).await;
        }
        for (key, value) in &self.records {
            store.put(key.clone(), value.clone(), Condition::Any, None).await.unwrap();
        }
    }
}

fn tags_of_roll(election: &Election) -> Vec<String> {
    let id = election.id();
    BUCKETS.chars().map(|bucket| format!("roll:{id}:{bucket}")).chain([format!("roll:{id}")]).collect()
}

fn list(numbers: &[u32]) -> String {
    let mut list = "Member no;Name;Email\n".to_owned();
    for number in numbers {
        writeln!(list, "{number};Member {number};m{number}@example.org").unwrap();
    }
    list
}

fn actions(request: &RepairRequest) -> Vec<String> {
    request.voters.iter().map(|voter| format!("{} {}", voter.action, voter.label)).collect()
}

fn code<T>(outcome: voting_client::Result<T>) -> String {
    outcome.err().map_or_else(|| "none".to_owned(), |error| error.code().map_or_else(|| error.to_string(), str::to_owned))
}

/// Lets no entry reach the authorities.
struct Unreachable;

#[async_trait]
impl OnSubmit for Unreachable {
    async fn submit(&self, _: &dyn BallotQueue, _: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        Err(QueueError::Unavailable("cut off".to_owned()))
    }
}

/// Olga runs the elections, and the administrator is the second person.
struct Club {
    gateway: Gateway,
    admin: String,
    administrator: Office,
    olga: Office,
    olgas_token: String,
}

impl Club {
    async fn start() -> Self {
        Self::with(|_| {}).await
    }

    async fn with(change: impl FnOnce(&mut Backend)) -> Self {
        let gateway = Gateway::with_outbox(change).await;
        let admin = gateway.login("admin").await;
        let olgas_token = someone(&gateway, "olga", Role::Organiser).await;
        Self { administrator: gateway.office(&admin), olga: gateway.office(&olgas_token), olgas_token, admin, gateway }
    }

    fn store(&self) -> &dyn Store {
        self.gateway.state.backend().store.as_ref()
    }

    async fn draft(&self, numbers: &[u32]) -> Election {
        let draft = Draft::new("Board").open_ballots().question(Question::choose_one("Chair", ["Ada", "Bob"]).quorum(50));
        let election = self.olga.create(draft).await.unwrap().with_patience(PATIENCE);
        election.enrol_from_file_full(list(numbers)).await.unwrap();
        election
    }

    async fn replica(&self, election: &Election) -> Replica {
        Replica::of(self.store(), tags_of_roll(election)).await
    }

    async fn add_late(&self, election: &Election, numbers: &[u32]) {
        let request = election.request_late_voters_full(list(numbers), "Forgotten").await.unwrap();
        self.administrator.election(election.id()).agree_to_late_voters(request.number).await.unwrap();
    }

    async fn repair(&self, election: &Election, list: String) -> RepairRequest {
        let request = election.request_repair(list, "A replica lagged").await.unwrap();
        self.administrator.election(election.id()).agree_to_repair(request.number.unwrap()).await.unwrap()
    }

    async fn link(&self, election: &Election, number: u32) -> String {
        let links = election.invitations().await.unwrap();
        let link = links.iter().find(|link| link.label == number.to_string()).unwrap();
        AsRef::<str>::as_ref(link).to_owned()
    }

    /// Returns the code of the refusal, or `none`.
    async fn vote(&self, link: &str) -> String {
        let client = self.gateway.client();
        code(async { client.with_link(link).await?.cast([Choice::one("Ada")]).await }.await)
    }

    async fn outdated(&self) -> Vec<String> {
        self.administrator.outdated().await.unwrap().outdated.into_iter().map(|data| data.topic).collect()
    }

    async fn shown(&self, election: &Election) -> Value {
        self.gateway.get(&format!("/elections/{}", election.id()), None).await.1
    }

    async fn back_up(&self) -> Backup {
        Backup::of(self.gateway.state.backend()).await
    }

    /// Starts a gateway that can only mark the key of a link that it replaces.
    async fn without_authorities(&self) -> Another {
        self.gateway
            .another(|backend| backend.queue = Arc::new(Intercepted { queue: Arc::clone(&backend.queue), by: Unreachable }))
            .await
    }

    fn administrator_at(&self, gateway: &Another) -> Office {
        Client::new(format!("http://{}", gateway.address)).unwrap().with_token(self.admin.clone()).office()
    }

    async fn lose_roll(&self, election: &Election) {
        Replica { tags: tags_of_roll(election), records: Vec::new() }.take_over(self.store()).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removed_voter_who_comes_back_cannot_vote_and_the_repair_admits_the_right_one() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 3, 4, 5, 6]).await;
    let replica = club.replica(&election).await;
    let removed = club.link(&election, 6).await;
    election.remove_voters(["6"]).await.unwrap();
    election.enrol_from_file_full(list(&[7])).await.unwrap();
    election.open().await.unwrap();
    let newcomer = club.link(&election, 7).await;
    let neighbour = club.link(&election, 5).await;
    assert_eq!(club.outdated().await, [""; 0]);
    replica.take_over(club.store()).await;

    assert_eq!(club.vote(&removed).await, "store_outdated", "before anybody has looked");
    assert_eq!(club.vote(&newcomer).await, "store_outdated");
    assert_eq!(club.vote(&neighbour).await, "store_outdated");
    assert_eq!(club.vote(&club.link(&election, 1).await).await, "none", "another bucket");
    let need = club.olga.today().await.unwrap().needs.remove(0);
    assert_eq!(need.kind, TodayKind::Outdated);
    assert!(need.detail.unwrap().ends_with("run: voting repair"), "pages and mails show it as plain text");
    let (_, troubles) = club.gateway.get("/network/troubles", Some(&club.admin)).await;
    assert!(troubles["troubles"][0]["detail"].as_str().unwrap().starts_with("The roll of “Board” may be outdated"), "{troubles}");
    assert_eq!(club.shown(&election).await["roll_outdated"], true);
    assert_eq!(code(election.mail_link("6").await), "store_outdated");
    assert_eq!(code(election.hand_out_link("6").await), "store_outdated");
    assert_eq!(
        code(club.olga.confirm_checked(&CheckedData::new("roll".into(), Some(election.id().to_string()))).await),
        "invalid_repair"
    );

    for wrong in [&[1, 2, 3, 4, 5][..], &[1, 2, 3, 4, 5, 6, 7], &[1, 3, 4, 5, 6, 7]] {
        assert_eq!(code(election.request_repair(list(wrong), "A replica lagged").await), "invalid_repair", "{wrong:?}");
    }
    let right = list(&[1, 2, 3, 4, 5, 7]).replace("m2@", "stranger@");
    assert_eq!(code(election.request_repair(right.clone(), "").await), "invalid_reason");
    let request = election.request_repair(right, "A replica lagged").await.unwrap();
    assert_eq!(actions(&request), ["removed 6", "added 7", "new-link 5"]);
    assert_eq!(request.voters[2].details, ["to m5@example.org"]);
    assert_eq!((request.new_links, request.kept), (2, 1), "5 shares a bucket with 6, and 2 is not in doubt");
    assert_eq!(code(election.agree_to_repair(1).await), "second_person_needed");
    let second = club.administrator.election(election.id());
    assert_eq!(second.agree_to_repair(1).await.unwrap().state, "repaired");
    assert_eq!(second.agree_to_repair(1).await.unwrap().state, "repaired", "once more changes nothing");

    assert_eq!(club.outdated().await, [""; 0]);
    assert_eq!(club.vote(&removed).await, "unknown_access_code");
    assert_eq!(club.vote(&neighbour).await, "access_code_replaced");
    for number in [5, 7] {
        assert_eq!(club.vote(&club.link(&election, number).await).await, "none");
    }
    let shown = club.shown(&election).await;
    assert_eq!((&shown["roll_size"], &shown["roll_outdated"]), (&json!(6), &Value::Null));
    assert_eq!(shown["roll_repairs"].as_array().unwrap().len(), 1);
    assert_eq!(shown["roll_repairs"][0]["reason"], "A replica lagged");
    assert_eq!(code(election.request_repair(list(&[1, 2, 3, 4, 5, 7]), "Again").await), "invalid_repair");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_voters_whom_a_restore_has_lost_are_not_counted_twice() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 3, 4, 5, 6]).await;
    election.open().await.unwrap();
    let backup = club.back_up().await;
    club.add_late(&election, &[7, 8]).await;
    club.lose_roll(&election).await;
    backup.restore(club.store()).await;

    assert_eq!(code(election.request_late_voters_full(list(&[7, 8]), "Forgotten").await), "store_outdated");
    assert_eq!(actions(&club.repair(&election, list(&[1, 2, 3, 4, 5, 6, 7, 8])).await), ["added 7", "added 8"]);
    for number in [1, 2, 3, 8] {
        assert_eq!(club.vote(&club.link(&election, number).await).await, "none");
    }
    election.close().await.unwrap();
    election.publish_result().await.ok();
    let (_, result) = club.gateway.get(&format!("/elections/{}/results", election.id()), Some(&club.admin)).await;
    let contest = &result["contests"][0];
    assert_eq!((&contest["roll"]["voters"], &contest["decision"]), (&json!(8), &json!("elected")), "{result}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_that_has_seen_nothing_goes_by_the_ledgers_total_and_holds_nobody() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 3]).await;
    election.open().await.unwrap();
    let replica = club.replica(&election).await;
    club.add_late(&election, &[7]).await;
    replica.take_over(club.store()).await;

    let new = club.gateway.another(|_| {}).await;
    let client = Client::new(format!("http://{}", new.address)).unwrap();
    let office = club.administrator_at(&new);
    assert_eq!(office.outdated().await.unwrap().outdated[0].topic, "roll");
    assert_eq!(code(office.election(election.id()).request_late_voters_full(list(&[7]), "Forgotten").await), "store_outdated");
    client.with_link(club.link(&election, 1).await).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    let request = office.election(election.id()).request_repair(list(&[1, 2, 3, 7]), "A replica lagged").await.unwrap();
    assert_eq!(actions(&request), ["added 7"]);
    new.stop().await;
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replaced_link_does_not_come_back_and_a_certified_key_goes_on_voting() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 3, 4]).await;
    election.open().await.unwrap();
    let id = election.id().to_string();
    let astray = club.link(&election, 3).await;
    let token = |link: &str| format!("link.{id}.{}", link.rsplit('#').next().unwrap());
    let neighbour = token(&club.link(&election, 4).await);
    club.gateway.certify(&id, &neighbour, &key_of(4)).await;
    let replica = club.replica(&election).await;
    election.replace_link("3").await.unwrap();
    replica.take_over(club.store()).await;

    assert_eq!(club.vote(&astray).await, "store_outdated");
    let send_key = async |key: u64| {
        club.gateway.post(&format!("/elections/{id}/key"), Some(&neighbour), json!({"key": key_of(key).public().to_string()})).await
    };
    assert_eq!(send_key(4).await.0, 200);
    assert_eq!(send_key(5).await.1["code"], "store_outdated");
    assert_eq!(club.gateway.vote(&id, &key_of(4), 1, marks(&[0])).await.0, 201);

    let repaired = club.repair(&election, list(&[1, 2, 3, 4])).await;
    assert_eq!(actions(&repaired), ["new-link 3", "new-link 4"]);
    assert_eq!(club.vote(&astray).await, "access_code_replaced");
    assert_eq!(club.vote(&club.link(&election, 3).await).await, "none");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_older_backup_revives_nobody_and_only_an_exact_one_ends_the_alarm() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 5, 6]).await;
    let labels = async || Vec::from_iter(election.voters(None).await.unwrap().into_iter().map(|voter| voter.label));
    let older = club.back_up().await;
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    let newer = club.back_up().await;

    older.restore(club.store()).await;
    assert_eq!(labels().await, ["1", "2", "5"]);
    assert_eq!(club.outdated().await, [""; 0]);

    older.overwrite(club.store()).await;
    assert_eq!(club.outdated().await, ["roll"], "the operator has asked for the older roll");
    replica.take_over(club.store()).await;
    newer.overwrite(club.store()).await;
    assert_eq!(club.outdated().await, ["roll"], "a restore deletes nobody");
    assert_eq!(code(election.open().await), "store_outdated");

    club.lose_roll(&election).await;
    newer.restore(club.store()).await;
    assert_eq!(club.outdated().await, [""; 0]);
    election.open().await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_does_not_undo_in_silence_what_was_removed_during_the_alarm() {
    let club = Club::start().await;
    let election = club.draft(&[5]).await;
    let replica = club.replica(&election).await;
    election.enrol_from_file_full(list(&[6])).await.unwrap();
    let backup = club.back_up().await;
    replica.take_over(club.store()).await;
    election.remove_voters(["5"]).await.unwrap();
    backup.restore(club.store()).await;
    assert_eq!(club.outdated().await, ["roll"]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replaced_link_does_not_come_back_through_a_replacement_election() {
    let club = Club::start().await;
    let first = club.draft(&[1, 3]).await;
    first.open().await.unwrap();
    let astray = club.link(&first, 3).await;
    let replica = club.replica(&first).await;
    first.replace_link("3").await.unwrap();
    let (_, new) =
        club.gateway.post(&format!("/elections/{}/replacement", first.id()), Some(&club.admin), json!({"reason": "A typo"})).await;
    let second = new["id"].as_str().unwrap();
    club.olga.election(second.parse().unwrap()).open().await.unwrap();
    let astray = astray.replace(&first.id().to_string(), second);
    replica.take_over(club.store()).await;

    assert_eq!(club.vote(&astray).await, "store_outdated");
    assert_eq!(club.outdated().await, ["roll"]);
    club.repair(&first, list(&[1, 3])).await;
    assert_eq!(club.vote(&astray).await, "access_code_replaced");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_organiser_repairs_a_draft() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 6]).await;
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    replica.take_over(club.store()).await;

    assert_eq!(code(election.open().await), "store_outdated");
    let other = club.draft(&[1]).await;
    assert_eq!(code(other.fill_roll(&RollSource::election(election.id())).await), "store_outdated");
    let repaired = election.request_repair(list(&[1, 2, 8]), "").await.unwrap();
    assert_eq!((repaired.state.as_str(), repaired.number), ("repaired", None));
    assert_eq!(actions(&repaired), ["removed 6", "added 8"]);
    election.open().await.unwrap();
    let shown = club.shown(&election).await;
    assert_eq!((&shown["roll_size"], &shown["roll_repairs"]), (&json!(3), &Value::Null));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repair_brings_back_the_weights_and_groups_that_were_announced() {
    let club = Club::start().await;
    let members = |votes: u32, section: &str| {
        format!("Member no;Name;Votes;Section\n1;Ann;1;Youth\n2;Ben;{votes};{section}\n3;Cy;1;Seniors\n")
    };
    let import = async |list: String| {
        club.administrator.members().import_full(&MemberImport::new(list).group_by(["Section"])).await.unwrap()
    };
    let seat = Question::choose_one("Youth seat", ["Ada", "Bob"]).audience(Audience::group("Section", "Youth"));
    import(members(1, "Seniors")).await;
    let election = club.olga.create(Draft::new("Board").open_ballots().question(seat)).await.unwrap().with_patience(PATIENCE);
    election.fill_roll(&RollSource::members([])).await.unwrap();
    let replica = club.replica(&election).await;
    import(members(5, "Youth")).await;
    election.fill_roll(&RollSource::members([])).await.unwrap();
    election.open().await.unwrap();
    replica.take_over(club.store()).await;

    let refusal = async |votes: u32| election.request_repair(members(votes, "Youth"), "Lost").await.unwrap_err().to_string();
    assert!(refusal(4).await.contains("add up to 6, but the ledger has 7"));
    import(members(5, "Seniors")).await;
    assert!(refusal(5).await.contains("would not have the voters and votes"));
    import(members(5, "Youth")).await;
    let repaired = club.repair(&election, members(5, "Youth")).await;
    assert_eq!(actions(&repaired), ["changed 2"]);
    assert_eq!(repaired.voters[0].details[0], "weight: 5, not 1");
    assert_eq!(club.vote(&club.link(&election, 2).await).await, "none");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_request_lapses_if_one_of_its_voters_is_changed_before_the_approval() {
    let club = Club::start().await;
    let election = club.draft(&[1, 6]).await;
    let replica = club.replica(&election).await;
    election.enrol_from_file_full(list(&[6]).replace("m6@", "new@")).await.unwrap();
    election.open().await.unwrap();
    replica.take_over(club.store()).await;

    election.request_repair(list(&[1, 6]).replace("m6@", "new@"), "Lost").await.unwrap();
    election.replace_link("6").await.unwrap();
    assert_eq!(code(club.administrator.election(election.id()).agree_to_repair(1).await), "invalid_repair");
    assert_eq!(election.repair_requests().await.unwrap().requests[0].state, "asked");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mailing_waits_for_the_repair() {
    let club = Club::start().await;
    let election = club.draft(&[1, 6]).await;
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    election.enrol_from_file_full(list(&[7])).await.unwrap();
    election.open().await.unwrap();
    let control = club.draft(&[2]).await;
    control.open().await.unwrap();
    replica.take_over(club.store()).await;

    let mailed = async || {
        let outbox = club.store().list("outbox", KeyClass::Account, "", None, 100).await.unwrap();
        let texts: Vec<_> = outbox.into_iter().map(|(_, mail)| String::from_utf8(mail.value).unwrap()).collect();
        Vec::from_iter((1..=7).filter(|number| texts.iter().any(|text| text.contains(&format!("m{number}@example.org")))))
    };
    election.invite().await.unwrap();
    // The sender has passed over the first mailing by the time that it has finished two later ones.
    control.wait_for_mailing(control.invite().await.unwrap().number).await.unwrap();
    control.wait_for_mailing(control.remind().await.unwrap().number).await.unwrap();
    assert_eq!(mailed().await, [2]);
    club.repair(&election, list(&[1, 7])).await;
    until("the right voters are mailed", async || (mailed().await == [1, 2, 7]).then_some(())).await;
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lost_removals_of_people_are_reported_until_somebody_has_checked() {
    let club = Club::start().await;
    let election = club.draft(&[1]).await;
    someone(&club.gateway, "ivo", Role::Organiser).await;
    let ivo = ["ivo@example.com".to_owned()];
    election.change_helpers(&ivo, &[]).await.unwrap();
    club.administrator.members().import_full(&MemberImport::new(list(&[1, 2]))).await.unwrap();
    let tags = BUCKETS.chars().map(|bucket| format!("accounts:{bucket}")).chain(["teams".to_owned(), "member-list".to_owned()]);
    let replica = Replica::of(club.store(), tags.collect()).await;

    election.change_helpers(&[], &ivo).await.unwrap();
    club.administrator.members().remove("2").await.unwrap();
    let (_, people) = club.gateway.get("/people", Some(&club.admin)).await;
    let account = people["people"].as_array().unwrap().iter().find(|person| person["email"] == ivo[0]).unwrap();
    let path = format!("/people/{}/remove", account["id"].as_str().unwrap());
    assert!(club.gateway.post(&path, Some(&club.admin), json!({})).await.0 < 300);
    replica.take_over(club.store()).await;

    assert_eq!(club.outdated().await, ["accounts", "members", "team"]);
    assert_eq!(club.olga.outdated().await.unwrap().outdated.len(), 1, "only her election's");
    assert_eq!(code(election.fill_roll(&RollSource::members([])).await), "store_outdated");
    assert_eq!(code(club.olga.confirm_checked(&CheckedData::new("members".into(), None)).await), "role_required");
    let team = CheckedData::new("team".into(), Some(election.id().to_string()));
    assert_eq!(code(club.olga.confirm_checked(&team).await), "role_required");
    assert_eq!(
        code(club.administrator.confirm_checked(&team).await),
        "invalid_repair",
        "the administrator might have been removed"
    );
    let accounts = CheckedData::new("accounts".into(), None);
    assert_eq!(code(club.administrator.confirm_checked(&accounts).await), "role_required");
    let Backend { genesis, officer, clock, .. } = club.gateway.state.backend();
    let operator = club.gateway.client().with_token(voting_gateway::office::token(genesis, officer, clock.now()));
    operator.office().confirm_checked(&accounts).await.unwrap();
    for checked in [team, CheckedData::new("members".into(), None)] {
        club.administrator.confirm_checked(&checked).await.unwrap();
    }
    assert_eq!(club.gateway.get("/network/troubles", Some(&club.admin)).await.1["troubles"], json!([]));
    election.fill_roll(&RollSource::members([])).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_is_marked_on_paper_from_an_outdated_entry() {
    let club = Club::start().await;
    let id = club.gateway.draft(&club.admin, |new| new["paper"] = "paper-wins".into()).await;
    let election = club.administrator.election(id.parse().unwrap()).with_patience(PATIENCE);
    election.enrol_from_file_full(list(&[1, 6])).await.unwrap();
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    election.enrol_from_file_full(list(&[7])).await.unwrap();
    election.open().await.unwrap();
    let mark = async |label: &str| {
        club.gateway.post(&format!("/elections/{id}/paper/mark"), Some(&club.admin), json!({"labels": [label]})).await
    };
    assert_eq!(mark("7").await.0, 200);
    replica.take_over(club.store()).await;

    assert_eq!(mark("6").await.1["code"], "store_outdated");
    assert_eq!(mark("1").await.0, 200);
    let refusal = election.request_repair(list(&[1, 6]), "Lost").await.unwrap_err().to_string();
    assert!(refusal.contains("lacks 1 of the voters who have voted on paper"), "{refusal}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_is_erased_while_a_hold_may_be_lost() {
    let club = Club::start().await;
    let election = club.draft(&[1]).await;
    election.open().await.unwrap();
    election.cancel("A dispute").await.unwrap();
    let replica = Replica::of(club.store(), vec!["retention".to_owned()]).await;
    let path = format!("/elections/{}/erasure/hold", election.id());
    let (status, held) =
        club.gateway.ask(reqwest::Method::PUT, &path, Some(&club.admin), Some(json!({"reason": "Challenged"}))).await;
    assert_eq!(status, 200, "{held}");
    replica.take_over(club.store()).await;
    assert_eq!(club.outdated().await, ["holds"]);

    let members = club.administrator.members();
    members.import_full(&MemberImport::new(list(&[1, 2]))).await.unwrap();
    assert_eq!(code(members.erase_full("1").await), "store_outdated");
    let held = club.administrator.election(election.id());
    assert_eq!(code(held.erase_full().await), "store_outdated");
    club.administrator.confirm_checked(&CheckedData::new("holds".into(), None)).await.unwrap();
    held.erase_full().await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erasure_that_one_shard_has_lost_is_repeated() {
    let club = Club::start().await;
    let mut replicas = Vec::new();
    for loses_secret in [false, true] {
        let election = club.draft(&[1]).await;
        election.open().await.unwrap();
        election.cancel("Called off").await.unwrap();
        let tag = if loses_secret { "secrets".to_owned() } else { format!("roll:{}:6", election.id()) };
        replicas.push(Replica::of(club.store(), vec![tag]).await);
        club.administrator.election(election.id()).erase_full().await.unwrap();
    }
    for replica in &replicas {
        assert!(!replica.records.is_empty());
        replica.take_over(club.store()).await;
    }
    let tags: Vec<_> = replicas.into_iter().flat_map(|replica| replica.tags).collect();
    until("the second erasures", async || Replica::of(club.store(), tags.clone()).await.records.is_empty().then_some(())).await;
    assert_eq!(club.outdated().await, [""; 0]);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removed_helper_who_is_back_in_a_finished_election_is_reported() {
    let club = Club::start().await;
    let election = club.draft(&[1]).await;
    someone(&club.gateway, "hugo", Role::Organiser).await;
    let hugo = ["hugo@example.com".to_owned()];
    election.change_helpers(&hugo, &[]).await.unwrap();
    let replica = Replica::of(club.store(), vec!["teams".to_owned()]).await;
    election.change_helpers(&[], &hugo).await.unwrap();
    election.open().await.unwrap();
    election.cancel("Called off").await.unwrap();
    replica.take_over(club.store()).await;

    assert_eq!(club.outdated().await, ["team"]);
    let team = CheckedData::new("team".into(), Some(election.id().to_string()));
    assert!(club.administrator.confirm_checked(&team).await.unwrap().outdated.is_empty());
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_minutes_tell_of_a_loss_that_nobody_has_noticed_yet() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2, 3, 6]).await;
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    election.open().await.unwrap();
    for number in [1, 2, 3] {
        assert_eq!(club.vote(&club.link(&election, number).await).await, "none");
    }
    election.close().await.unwrap();
    election.publish_result().await.ok();
    replica.take_over(club.store()).await;

    let minutes = pdf_text(&club.gateway, &format!("/elections/{}/minutes.pdf", election.id()), Some(&club.admin)).await;
    assert_has(&minutes, &["The server has lost recent changes to the roll"]);
    assert!(club.administrator.outdated().await.unwrap().outdated[0].remedy.starts_with("Voting is over"));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_roll_that_is_lost_whole_is_not_added_again_as_late_voters() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2]).await;
    election.open().await.unwrap();
    club.lose_roll(&election).await;
    lose(club.store(), "rolls").await;

    let new = club.gateway.another(|_| {}).await;
    let unaware = club.administrator_at(&new).election(election.id());
    assert_eq!(code(unaware.request_late_voters_full(list(&[1, 2]), "Forgotten").await), "store_outdated");
    new.stop().await;

    assert_eq!(actions(&club.repair(&election, list(&[1, 2])).await), ["added 1", "added 2"]);
    assert_eq!(Replica::of(club.store(), vec!["rolls".to_owned()]).await.records.len(), 1, "it is in the index again");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_voters_wait_while_the_groups_are_outdated() {
    let club = Club::start().await;
    let members = MemberImport::new("Member no;Name;Section\n1;Ann;Youth\n2;Ben;Seniors\n".to_owned()).group_by(["Section"]);
    club.administrator.members().import_full(&members).await.unwrap();
    let seat = Question::choose_one("Youth seat", ["Ada", "Bob"]).audience(Audience::group("Section", "Youth"));
    let election = club.olga.create(Draft::new("Board").open_ballots().question(seat)).await.unwrap().with_patience(PATIENCE);
    let replica = Replica::of(club.store(), vec!["audiences".to_owned()]).await;
    election.fill_roll(&RollSource::members([])).await.unwrap();
    election.open().await.unwrap();
    replica.take_over(club.store()).await;

    assert_eq!(code(election.request_late_voters_full(list(&[7]), "Forgotten").await), "store_outdated");
    assert!(club.olga.outdated().await.unwrap().outdated[0].remedy.starts_with("Voters keep their groups"));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_whom_a_repair_has_put_back_can_hold_a_proxy() {
    let club = Club::start().await;
    let rules = ProxyRules { most_held: 2, most_percent: None, is_either: false };
    let draft = Draft::new("Board").open_ballots().question(Question::choose_one("Chair", ["Ada", "Bob"])).proxies(rules);
    let election = club.olga.create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol_from_file_full(list(&[1, 2, 3, 6])).await.unwrap();
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    election.enrol_from_file_full(list(&[7])).await.unwrap();
    election.open().await.unwrap();
    replica.take_over(club.store()).await;

    // This makes the gateway index the outdated roll, which has as many voters as the right one.
    election.record_proxy_full("1", Some("2")).await.unwrap();
    club.repair(&election, list(&[1, 2, 3, 7])).await;
    assert_eq!(election.record_proxy_full("3", Some("7")).await.unwrap().holder.unwrap().label, "7");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_key_of_a_replaced_link_stays_revoked_whichever_shards_go_back() {
    let club = Club::start().await;
    for loses_roll in [false, true] {
        let id = club.gateway.draft(&club.admin, |_| {}).await;
        let election = club.administrator.election(id.parse().unwrap()).with_patience(PATIENCE);
        election.enrol_from_file_full(list(&[1, 2])).await.unwrap();
        let step = async |step: &str| club.gateway.post(&format!("/elections/{id}/{step}"), Some(&club.admin), json!({})).await.0;
        let token = async |number: u32| format!("link.{id}.{}", club.link(&election, number).await.rsplit('#').next().unwrap());
        let cast = async |key: u64| club.gateway.vote(&id, &key_of(key), 1, marks(&[0])).await;
        // The ledger cannot replace a key that was certified before voting opened.
        assert_eq!(step("publish").await, 200);
        club.gateway.certify(&id, &token(1).await, &key_of(1)).await;
        club.gateway.certify(&id, &token(2).await, &key_of(2)).await;
        assert_eq!(step("open").await, 200);
        let mut tags = if loses_roll { tags_of_roll(&election) } else { Vec::new() };
        tags.push(format!("keys:{id}"));
        let replica = Replica::of(club.store(), tags).await;
        election.replace_link("1").await.unwrap();
        assert_eq!(cast(1).await.1["code"], "key_replaced");
        replica.take_over(club.store()).await;

        assert_eq!(cast(1).await.0, 409, "while the gateway still remembers the mark");
        until("the loss to be found", async || (cast(1).await.1["code"] == "store_outdated").then_some(())).await;
        assert_eq!(cast(2).await.0, 201, "its link is not in doubt");
        if loses_roll {
            assert_eq!(club.outdated().await, ["roll", "revoked-keys"]);
            let checked = CheckedData::new("revoked-keys".into(), Some(id.clone()));
            assert_eq!(code(club.administrator.confirm_checked(&checked).await), "invalid_repair");
            let request = election.request_repair(list(&[1, 2]), "A replica lagged").await.unwrap();
            election.change_helpers(&["olga@example.com".to_owned()], &[]).await.unwrap();
            club.olga.election(election.id()).agree_to_repair(request.number.unwrap()).await.unwrap();
        }
        assert_eq!(club.outdated().await, [""; 0]);
        until("the marks to be read again", async || (cast(1).await.1["code"] == "key_replaced").then_some(())).await;
        let key = json!({"key": key_of(1).public().to_string()});
        assert_eq!(club.gateway.post(&format!("/elections/{id}/key"), Some(&token(1).await), key).await.0, 200);
        assert_eq!(cast(1).await.0, 201, "with the new link");
    }
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_that_the_authorities_could_not_replace_waits_while_its_mark_is_lost() {
    let mut store = None;
    let club = Club::with(|backend| backend.store = store.insert(FaultyStore::new(Arc::clone(&backend.store))).clone()).await;
    let id = club.gateway.draft(&club.admin, |_| {}).await;
    let election = club.administrator.election(id.parse().unwrap()).with_patience(PATIENCE);
    election.enrol_from_file_full(list(&[1, 2, 3])).await.unwrap();
    election.open().await.unwrap();
    for number in [1, 2, 3] {
        let token = format!("link.{id}.{}", club.link(&election, number).await.rsplit('#').next().unwrap());
        club.gateway.certify(&id, &token, &key_of(u64::from(number))).await;
    }
    let cast = async |key: u64| club.gateway.vote(&id, &key_of(key), 1, marks(&[0])).await;
    let mut tags = tags_of_roll(&election);
    tags.push(format!("keys:{id}"));
    let replica = Replica::of(club.store(), tags).await;
    let other = club.without_authorities().await;
    club.administrator_at(&other).election(election.id()).replace_link("1").await.unwrap();
    other.stop().await;
    // Only this ballot tells the first gateway of the mark, and so of the new link.
    assert_eq!(cast(1).await.1["code"], "key_replaced");
    replica.take_over(club.store()).await;

    until("the loss to be found", async || {
        let refusal = expect_status(409, cast(1).await);
        (refusal["code"] == "store_outdated").then_some(())
    })
    .await;
    assert_eq!(cast(2).await.0, 201);
    assert_eq!(club.outdated().await, ["roll", "revoked-keys"]);
    store.unwrap().plan(Fault::Unreadable, "roll:", 0);
    assert_eq!(cast(3).await.0, 201, "ballots do not depend on the store");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_representatives_lost_mark_is_reported_until_it_is_renewed() {
    let club = Club::start().await;
    let new = json!({"title": "Spring", "secrecy": "open", "proxies": {"most_held": 2}, "rules": {"outside_holders": true}});
    let (_, created) = club.gateway.post("/meetings", Some(&club.admin), new).await;
    let id = created["id"].as_str().unwrap();
    let meeting = club.administrator.meeting(id.parse().unwrap());
    let roll = meeting.roll();
    roll.enrol_from_file_full(list(&[1, 2, 3])).await.unwrap();
    meeting.announce_full().await.unwrap();
    let lex = meeting.add_representative(&NewRepresentative::new("Lex Law", Some("lex@example.org"))).await.unwrap().label;
    let link = roll.hand_out_link(&lex).await.unwrap();
    let (_, session) = club.gateway.post("/auth/link", None, json!({"code": link.code, "election_id": id})).await;
    club.gateway.certify(id, session["access_token"].as_str().unwrap(), &key_of(1)).await;
    let tags = vec![format!("keys:{id}")];
    let replica = Replica::of(club.store(), tags.clone()).await;
    let other = club.without_authorities().await;
    club.administrator_at(&other).meeting(meeting.id()).replace_representative_link(&lex).await.unwrap();
    other.stop().await;

    let store = FaultyStore::new(Arc::clone(&club.gateway.state.backend().store));
    store.plan(Fault::Cut, "keys:", 0);
    let faulty = club.gateway.another(|backend| backend.store = store).await;
    let office = club.administrator_at(&faulty);
    assert!(office.outdated().await.unwrap().outdated.is_empty());
    replica.take_over(club.store()).await;
    assert_eq!(office.outdated().await.unwrap().outdated[0].topic, "revoked-keys", "it cannot write the mark");
    drop(office);
    faulty.stop().await;

    assert_eq!(club.outdated().await, [""; 0]);
    let mark = format!("revoked:{}", key_of(1).public());
    assert!(Replica::of(club.store(), tags).await.records.iter().any(|(key, _)| key.path() == mark));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_who_is_back_reads_a_draft_its_nominations_or_an_unpublished_result() {
    for loses_accounts in [false, true] {
        let club = Club::start().await;
        let token = someone(&club.gateway, "hugo", if loses_accounts { Role::Admin } else { Role::Organiser }).await;
        let draft = club.draft(&[1]).await;
        let id = club.gateway.draft(&club.admin, |new| new["results"] = "after-close".into()).await;
        let counted = club.administrator.election(id.parse().unwrap()).with_patience(PATIENCE);
        counted.enrol_from_file_full(list(&[1])).await.unwrap();
        counted.open().await.unwrap();
        assert_eq!(club.gateway.post(&format!("/elections/{id}/close"), Some(&club.admin), json!({"publish": false})).await.0, 200);
        let hugo = ["hugo@example.com".to_owned()];
        if !loses_accounts {
            draft.change_helpers(&hugo, &[]).await.unwrap();
            counted.change_helpers(&hugo, &[]).await.unwrap();
        }
        let get = async |path: &str| club.gateway.get(path, Some(&token)).await;
        let page = format!("/elections/{}", draft.id());
        let results = format!("/elections/{id}/results");
        let is_listed = async || get("/elections").await.1.to_string().contains(&draft.id().to_string());
        until("the count", async || (get(&results).await.0 == 200).then_some(())).await;
        assert!(is_listed().await);

        let tags = if loses_accounts { tags_of_accounts() } else { vec!["teams".to_owned()] };
        let replica = Replica::of(club.store(), tags).await;
        if loses_accounts {
            let (_, me) = get("/auth/me").await;
            let path = format!("/people/{}/remove", me["id"].as_str().unwrap());
            assert!(club.gateway.post(&path, Some(&club.admin), json!({})).await.0 < 300);
        } else {
            draft.change_helpers(&[], &hugo).await.unwrap();
            counted.change_helpers(&[], &hugo).await.unwrap();
        }
        replica.take_over(club.store()).await;

        let (_, session) = club.gateway.post("/auth/login", None, json!({"email": hugo[0], "password": "a password"})).await;
        let back = session["access_token"].as_str();
        assert_eq!(club.gateway.get(&results, back).await.1["code"], "results_hidden");
        assert_eq!(club.gateway.get(&page, back).await.1["code"], "store_outdated");
        assert_eq!(club.gateway.get(&format!("{page}/nominations"), back).await.1["code"], "store_outdated");
        assert!(!club.gateway.get("/elections", back).await.1.to_string().contains(&draft.id().to_string()));
        club.gateway.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_password_that_works_again_gives_no_roles() {
    let club = Club::start().await;
    let token = someone(&club.gateway, "hugo", Role::Admin).await;
    let replica = Replica::of(club.store(), tags_of_accounts()).await;
    let change = json!({"password": "nobody else knows this one"});
    assert_eq!(club.gateway.post("/account/password", Some(&token), change).await.0, 200);
    assert_eq!(club.outdated().await, [""; 0]);
    replica.take_over(club.store()).await;

    let (_, session) = club.gateway.post("/auth/login", None, json!({"email": "hugo@example.com", "password": "a password"})).await;
    assert_eq!(club.gateway.get("/people", session["access_token"].as_str()).await.1["code"], "store_outdated");
    assert!(club.administrator.outdated().await.unwrap().outdated[0].remedy.contains("changed their password"));
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removed_helper_who_is_back_can_do_nothing() {
    let club = Club::start().await;
    let election = club.draft(&[1]).await;
    let token = someone(&club.gateway, "hugo", Role::Organiser).await;
    let his = club.gateway.office(&token).election(election.id());
    let hugo = ["hugo@example.com".to_owned()];
    election.change_helpers(&hugo, &[]).await.unwrap();
    election.open().await.unwrap();
    let replica = Replica::of(club.store(), vec!["teams".to_owned()]).await;
    election.change_helpers(&[], &hugo).await.unwrap();
    replica.take_over(club.store()).await;

    assert_eq!(code(his.hand_out_link("1").await), "store_outdated");
    assert_eq!(code(his.request_late_voters_full(list(&[7]), "Forgotten").await), "store_outdated");
    let withdraw = format!("/elections/{}/nominations/1/withdraw", election.id());
    assert_eq!(club.gateway.post(&withdraw, Some(&token), json!({})).await.1["code"], "store_outdated");
    club.administrator.election(election.id()).change_helpers(&[], &hugo).await.unwrap();
    club.administrator.confirm_checked(&CheckedData::new("team".into(), Some(election.id().to_string()))).await.unwrap();
    assert_eq!(code(election.hand_out_link("1").await), "none");
    assert_ne!(code(his.hand_out_link("1").await), "none");
    club.gateway.stop().await;
}

fn tags_of_accounts() -> Vec<String> {
    BUCKETS.chars().map(|bucket| format!("accounts:{bucket}")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removed_administrator_who_is_back_only_learns_of_the_loss() {
    let club = Club::start().await;
    someone(&club.gateway, "hugo", Role::Admin).await;
    let replica = Replica::of(club.store(), tags_of_accounts()).await;
    let (_, people) = club.gateway.get("/people", Some(&club.admin)).await;
    let account = people["people"].as_array().unwrap().iter().find(|person| person["email"] == "hugo@example.com").unwrap();
    let path = format!("/people/{}/remove", account["id"].as_str().unwrap());
    assert!(club.gateway.post(&path, Some(&club.admin), json!({})).await.0 < 300);
    replica.take_over(club.store()).await;

    let (_, session) = club.gateway.post("/auth/login", None, json!({"email": "hugo@example.com", "password": "a password"})).await;
    let hugo = session["access_token"].as_str();
    assert_eq!(club.gateway.get("/people", hugo).await.1["code"], "store_outdated");
    assert_eq!(club.gateway.get("/network/outdated", hugo).await.1["outdated"][0]["topic"], "accounts");
    assert_eq!(club.gateway.get("/today", hugo).await.0, 200);
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_revoked_token_does_not_come_back() {
    let club = Club::start().await;
    let election = club.draft(&[1]).await;
    let new = json!({"name": "import", "scopes": ["rolls"], "days": 2});
    let (_, made) = club.gateway.post("/account/tokens", Some(&club.admin), new).await;
    let token = made["token"].as_str().unwrap();
    let read_roll = async || club.gateway.get(&format!("/elections/{}/voters", election.id()), Some(token)).await;
    assert_eq!(read_roll().await.0, 200);
    let tokens = Replica::of(club.store(), vec![format!("tokens:{}", token.split('_').nth(1).unwrap())]).await;
    let accounts = Replica::of(club.store(), tags_of_accounts()).await;
    let path = format!("/account/tokens/{}", made["id"].as_str().unwrap());
    assert_eq!(club.gateway.ask(reqwest::Method::DELETE, &path, Some(&club.admin), None).await.0, 204);

    assert_eq!(tokens.records.len(), 1);
    tokens.take_over(club.store()).await;
    assert_eq!(read_roll().await.0, 401);
    accounts.take_over(club.store()).await;
    assert_eq!(read_roll().await.1["code"], "store_outdated");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refused_copy_of_a_meeting_leaves_no_draft() {
    let club = Club::start().await;
    let (_, meeting) = club.gateway.post("/meetings", Some(&club.admin), json!({"title": "Assembly"})).await;
    let id = meeting["id"].as_str().unwrap();
    let election = club.administrator.election(id.parse().unwrap());
    election.enrol_from_file_full(list(&[1, 6])).await.unwrap();
    let replica = club.replica(&election).await;
    election.remove_voters(["6"]).await.unwrap();
    replica.take_over(club.store()).await;

    let (_, refusal) = club.gateway.post(&format!("/meetings/{id}/copy"), Some(&club.admin), json!({"title": "Next year"})).await;
    assert_eq!(refusal["code"], "store_outdated");
    let (_, meetings) = club.gateway.get("/meetings", Some(&club.admin)).await;
    let listed = meetings.to_string();
    assert!(listed.contains("Assembly") && !listed.contains("Next year"), "{listed}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_declined_request_that_comes_back_is_reported_and_cannot_be_agreed_to() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2]).await;
    election.open().await.unwrap();
    let second = club.administrator.election(election.id());
    let declined = election.request_late_voters_full(list(&[7]), "Forgotten").await.unwrap().number;
    let wanted = election.request_late_voters_full(list(&[8]), "Forgotten").await.unwrap().number;
    let replica = club.replica(&election).await;
    second.decline_late_voters(declined).await.unwrap();
    assert_eq!(club.outdated().await, [""; 0]);
    replica.take_over(club.store()).await;

    assert_eq!(code(second.agree_to_late_voters(declined).await), "store_outdated");
    assert_eq!(club.outdated().await, ["requests"]);
    assert_eq!(club.vote(&club.link(&election, 1).await).await, "none", "no voter is held");
    second.decline_late_voters(declined).await.unwrap();
    let requests = CheckedData::new("requests".into(), Some(election.id().to_string()));
    assert!(club.olga.confirm_checked(&requests).await.unwrap().outdated.is_empty());
    assert_eq!(code(second.agree_to_late_voters(declined).await), "already_answered");
    second.agree_to_late_voters(wanted).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_answer_in_a_vote_of_a_meeting_is_reported_and_can_be_confirmed() {
    let club = Club::start().await;
    let (_, created) = club.gateway.post("/meetings", Some(&club.olgas_token), json!({"title": "Spring", "secrecy": "open"})).await;
    let id = created["id"].as_str().unwrap();
    let meeting = club.olga.meeting(id.parse().unwrap());
    meeting.roll().enrol_from_file_full(list(&[1, 2, 3])).await.unwrap();
    meeting.announce_full().await.unwrap();
    meeting.open_now().await.unwrap();
    meeting.check_in_full("1").await.unwrap();
    let chair = json!({"contests": [needing_majority("Chair")]});
    let (_, asked) = club.gateway.post(&format!("/meetings/{id}/votes"), Some(&club.olgas_token), chair).await;
    let vote = club.olga.election(asked["id"].as_str().unwrap().parse().unwrap());
    club.gateway.post(&format!("/meetings/{id}/votes/{}/open", vote.id()), Some(&club.olgas_token), json!({})).await;
    let second = club.administrator.election(vote.id());
    let request = vote.request_withdrawal(0, 0, "Ill").await.unwrap().number;
    let replica = club.replica(&vote).await;
    second.decline_withdrawal(request).await.unwrap();
    replica.take_over(club.store()).await;

    assert_eq!(club.olga.outdated().await.unwrap().outdated.len(), 1, "the meeting's organiser is told");
    assert_eq!(code(second.agree_to_withdrawal(request).await), "store_outdated");
    let requests = CheckedData::new("requests".into(), Some(vote.id().to_string()));
    assert!(club.olga.confirm_checked(&requests).await.unwrap().outdated.is_empty());
    second.agree_to_withdrawal(request).await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_link_tells_at_once_that_the_roll_of_the_replacement_is_lost() {
    let club = Club::start().await;
    let first = club.draft(&[1, 3]).await;
    first.open().await.unwrap();
    let old = club.link(&first, 3).await;
    let (_, new) =
        club.gateway.post(&format!("/elections/{}/replacement", first.id()), Some(&club.admin), json!({"reason": "A typo"})).await;
    let id = new["id"].as_str().unwrap();
    let second = club.olga.election(id.parse().unwrap());
    second.open().await.unwrap();
    club.lose_roll(&second).await;

    assert_eq!(club.vote(&old.replace(&first.id().to_string(), id)).await, "store_outdated", "before anybody has looked");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_roll_that_is_short_of_the_ledgers_total_is_copied_nowhere_until_it_is_repaired() {
    let club = Club::start().await;
    let new = open_ballots(&json!([needing_majority("Chair"), needing_majority("Clerk")]));
    let (_, created) = club.gateway.post("/elections", Some(&club.admin), new).await;
    let id = created["id"].as_str().unwrap();
    let election = club.administrator.election(id.parse().unwrap()).with_patience(PATIENCE);
    election.change_helpers(&["olga@example.com".to_owned()], &[]).await.unwrap();
    election.enrol_from_file_full(list(&[1, 2, 3])).await.unwrap();
    election.open().await.unwrap();
    for (number, name) in [(1, "Ada"), (2, "Bob"), (3, "Cid")] {
        let voter = club.gateway.client().with_link(club.link(&election, number).await).await.unwrap();
        voter.cast([Choice::one(name), Choice::one("Ada")]).await.unwrap();
    }
    let replica = club.replica(&election).await;
    club.add_late(&club.olga.election(election.id()), &[7]).await;
    replica.take_over(club.store()).await;

    // A gateway that has seen none of this has only the total to go by.
    let unaware = club.gateway.another(|_| {}).await;
    let office = club.administrator_at(&unaware);
    let short = office.election(election.id()).with_patience(PATIENCE);
    assert_eq!(code(short.replace(&NewReplacement::new("A typo")).await), "store_outdated");
    short.close().await.unwrap();
    short.publish_result().await.ok();
    assert!(office.outdated().await.unwrap().outdated[0].remedy.starts_with("Voting is over"));

    let run_off = serde_json::from_value(json!({"contest": 0, "keep": "all"})).unwrap();
    assert_eq!(code(short.run_off(&run_off).await), "store_outdated");
    let (_, vacancies) = club.gateway.get(&format!("/elections/{id}/vacancies"), Some(&club.admin)).await;
    let clerk = vacancies["posts"].as_array().unwrap().iter().find(|post| post["title"] == "Clerk").unwrap();
    let vacancy = serde_json::from_value(json!({"post": clerk["key"], "resigned": ["Ada"]})).unwrap();
    assert_eq!(code(short.fill_vacancy(&vacancy).await), "store_outdated");
    let (_, listed) = club.gateway.get("/elections", Some(&club.admin)).await;
    assert!(!listed.to_string().contains("round 2"), "no draft is left: {listed}");
    let other = office.election(club.draft(&[12]).await.id());
    assert_eq!(code(other.fill_roll_full(&RollSource::election(election.id())).await), "store_outdated");

    let request = short.request_repair(list(&[1, 2, 3, 7]), "A replica lagged").await.unwrap();
    let olga = Client::new(format!("http://{}", unaware.address)).unwrap().with_token(club.olgas_token.clone()).office();
    olga.election(election.id()).agree_to_repair(request.number.unwrap()).await.unwrap();
    assert_eq!(short.run_off(&run_off).await.unwrap().election.full.roll_size, 4);
    unaware.stop().await;
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_lost_roll_of_a_cancelled_round_holds_up_no_later_one() {
    // A gateway that has seen none of it has only the ledger's total to go by.
    for (is_by_election, has_seen_it) in [(true, true), (true, false), (false, false)] {
        let club = Club::start().await;
        let new = open_ballots(&json!([needing_majority("Chair")]));
        let (_, created) = club.gateway.post("/elections", Some(&club.admin), new).await;
        let id = created["id"].as_str().unwrap();
        let first = club.administrator.election(id.parse().unwrap()).with_patience(PATIENCE);
        first.enrol_from_file_full(list(&[1, 2, 3])).await.unwrap();
        first.open().await.unwrap();
        for (number, name) in [(1, "Ada"), (2, "Bob"), (3, "Cid")] {
            let voter = club.gateway.client().with_link(club.link(&first, number).await).await.unwrap();
            voter.cast([Choice::one(name)]).await.unwrap();
        }
        first.close().await.unwrap();
        first.publish_result().await.ok();
        let run_off = serde_json::from_value(json!({"contest": 0, "keep": "all"})).unwrap();
        let cancelled = club.administrator.election(first.run_off(&run_off).await.unwrap().election.id);
        cancelled.open().await.unwrap();
        cancelled.cancel("Postponed").await.unwrap();
        club.lose_roll(&cancelled).await;

        let unaware = club.gateway.another(|_| {}).await;
        let office = if has_seen_it { &club.administrator } else { &club.administrator_at(&unaware) };
        let first = office.election(first.id());
        let (next, differences) = if is_by_election {
            let (_, vacancies) = club.gateway.get(&format!("/elections/{id}/vacancies"), Some(&club.admin)).await;
            let vacancy = serde_json::from_value(json!({"post": vacancies["posts"][0]["key"], "resigned": []})).unwrap();
            let draft = first.fill_vacancy(&vacancy).await.unwrap();
            (office.election(draft.id.parse().unwrap()), draft.differences)
        } else {
            let draft = office.election(first.run_off(&run_off).await.unwrap().election.id);
            let differences = draft.show().await.unwrap().election.full.differences;
            (draft, differences)
        };
        assert_eq!(next.voters(None).await.unwrap().len(), 3);
        assert!(differences.iter().any(|one| one.message.contains("is no longer available")), "{differences:?}");
        unaware.stop().await;
        club.gateway.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erased_roll_is_not_taken_for_a_short_one() {
    let club = Club::start().await;
    let election = club.draft(&[1, 2]).await;
    election.open().await.unwrap();
    for number in [1, 2] {
        assert_eq!(club.vote(&club.link(&election, number).await).await, "none");
    }
    election.close().await.unwrap();
    election.publish_result().await.ok();
    assert_eq!(club.outdated().await, [""; 0]);
    club.administrator.election(election.id()).erase_full().await.unwrap();
    assert_eq!(club.outdated().await, [""; 0]);
    club.gateway.stop().await;
}
