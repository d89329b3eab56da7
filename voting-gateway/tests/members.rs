//! The standing list of members, rolls that are filled from it, and lists that take long.

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use voting_api::{ChangedMembers, MemberDetails, MemberGroup, RollFilled, RollSource};
use voting_client::office::{Election, Member, MemberImport, Members, VoterList};
use voting_client::{Client, Notice};
use voting_core::Canonical as _;
use voting_core::seams::{KeyClass, Store};
use voting_gateway::backup::{self, Metadata, Options};
use voting_gateway::{Backend, Config, GatewayState, Limits, Role, Server};
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use crate::organisers::someone;
use crate::support::{Gateway, assert_refused, key_of, roomy};

const CLUB: &str = "Member no;Name;E-mail;Votes;Section;Status;IBAN
1;Ann Lee;ann@example.org;1;Rowing;active;XX01
2;Ben Ott;ben@example.org;2,5;Tennis;active;XX02
3;Cleo Oz;;1;\"rowing; Chess\";passive;XX03
4;Dan Roe;dan@example.org;1;Chess;active;XX04
";
/// Ann has a new address, Ben a new section, Cleo has left, and Eve has joined.
const CLUB_LATER: &str = "Member no;Name;E-mail;Votes;status;Section
5;Eve Poe;eve@example.org;1;active;Rowing
4;Dan Roe;dan@example.org;1,0;ACTIVE;Chess
2;Ben Ott;ben@example.org;2,5;active;Chess
1;Ann Lee;lee@example.org;1;active;Rowing
";
/// With the names of [`long_list`], this many members take three values in the store.
const SEVERAL_PARTS: usize = 2_200;

/// An administrator at a gateway.
struct Club {
    gateway: Gateway,
    admin: String,
    members: Members,
}

impl Club {
    async fn start() -> Self {
        let (gateway, admin) = Gateway::with_admin().await;
        Self { members: client(gateway.address, &admin).office().members(), gateway, admin }
    }

    async fn with_members() -> Self {
        let club = Self::start().await;
        club.members.import(&MemberImport::new(CLUB).group_by(["section", "Status"])).await.unwrap();
        club
    }

    async fn draft(&self) -> Election {
        let id = self.gateway.draft(&self.admin, |_| {}).await;
        client(self.gateway.address, &self.admin).office().election(id.parse().unwrap())
    }

    /// Starts another gateway, whose store has faults.
    async fn faulty(&self, config: Config) -> (Server, Arc<FaultyStore>) {
        let store = FaultyStore::new(Arc::clone(self.store()));
        let state = GatewayState::new(Backend { store: Arc::clone(&store) as _, ..self.gateway.state.backend().clone() }, config);
        (Server::run(state, Some(TcpListener::bind("127.0.0.1:0").await.unwrap())), store)
    }

    fn store(&self) -> &Arc<dyn Store> {
        &self.gateway.state.backend().store
    }

    /// Returns all that the store has of the list. Its revision only counts the changes.
    async fn stored(&self) -> String {
        let values = self.store().list("member-list", KeyClass::Account, "", None, 1_000).await.unwrap();
        let values = values.into_iter().filter(|(key, _)| key.path() != "@revision");
        values.map(|(_, found)| String::from_utf8(found.value).unwrap()).collect()
    }

    /// Returns the one edition of [`long_list`] that the list is.
    async fn edition(&self) -> String {
        let members = self.members.list(&[], "").await.unwrap();
        let edition = members[0].name.split(' ').next().unwrap().to_owned();
        assert!(members.len() == SEVERAL_PARTS && members.iter().all(|member| member.name.starts_with(&edition)));
        edition
    }

    async fn roll(&self, election: &Election) -> Vec<Value> {
        let (_, page) = self.gateway.get(&format!("/elections/{}/voters", election.id()), Some(&self.admin)).await;
        let (_, shown) = self.gateway.get(&format!("/elections/{}", election.id()), Some(&self.admin)).await;
        let voters = page["voters"].as_array().unwrap().clone();
        let weight: u64 = voters.iter().map(|voter| voter["weight"].as_u64().unwrap()).sum();
        assert_eq!((&shown["roll_size"], &shown["roll_weight"]), (&json!(voters.len()), &json!(weight)), "the ledger agrees");
        voters
    }

    async fn labels(&self, election: &Election) -> String {
        self.roll(election).await.iter().map(|voter| voter["label"].as_str().unwrap()).collect::<Vec<_>>().join(" ")
    }
}

fn client(address: SocketAddr, token: &str) -> Client {
    Client::new(format!("http://{address}")).unwrap().with_token(token)
}

fn groups(names: &[&str]) -> Vec<MemberGroup> {
    names.iter().map(|name| name.parse().unwrap()).collect()
}

fn long_list(edition: &str) -> MemberImport {
    MemberImport::new(long_text(edition))
}

fn long_text(edition: &str) -> String {
    let mut text = "Member no;Name\n".to_owned();
    (0..SEVERAL_PARTS).for_each(|number| writeln!(text, "{number};{edition} {number:x<220}").unwrap());
    text
}

fn named(kind: &ChangedMembers) -> Vec<&str> {
    kind.first.iter().map(|member| member.name.as_str()).collect()
}

const fn counts(filled: &RollFilled) -> [u64; 6] {
    [filled.added, filled.corrected, filled.already, filled.others, filled.removed, filled.total]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn importing_again_shows_who_joined_changed_and_left_before_anything_changes() {
    let club = Club::with_members().await;
    let before = club.members.summary().await.unwrap();
    assert_eq!(
        json!(before.columns[0]),
        json!({"name": "Section", "groups": [
            {"value": "Chess", "members": 2}, {"value": "Rowing", "members": 2}, {"value": "Tennis", "members": 1},
        ]})
    );
    let found = club.members.list(&groups(&["Section=Rowing", "Section=Tennis", "Status=active"]), "OTT ben@").await.unwrap();
    assert_eq!(
        (found.len(), found[0].weight.as_str(), &found[0].groups),
        (1, "2.5", &groups(&["Section=Tennis", "Status=active"]))
    );
    assert!(!club.stored().await.contains("XX0"), "other columns are not stored");

    let later = MemberImport::new(CLUB_LATER);
    let changes = club.members.review(&later).await.unwrap().changes.unwrap();
    let people = [&changes.joined, &changes.changed, &changes.left].map(named);
    assert_eq!(people, [vec!["Eve Poe"], vec!["Ann Lee", "Ben Ott"], vec!["Cleo Oz"]]);
    assert_eq!(
        json!(changes.changed.first[0].facts),
        json!([{"fact": "email", "old": "ann@example.org", "new": "lee@example.org"}])
    );
    assert_eq!(json!(changes.changed.first[1].groups), json!([{"fact": "Section", "old": "Tennis", "new": "Chess"}]));
    assert_eq!(club.members.summary().await.unwrap().version, before.version);

    let reviewed = later.as_reviewed(&changes);
    assert_eq!(json!(club.members.import(&reviewed).await.unwrap()), json!(changes));
    assert!(!club.stored().await.contains("Cleo"), "who has left is gone");
    assert!(club.members.import(&reviewed).await.unwrap_err().has_code("changed_meanwhile"));
    let bare = club.members.import(&MemberImport::new(CLUB_LATER).group_by([""; 0])).await.unwrap();
    assert_eq!((bare.changed.count, bare.columns.len(), bare.dropped_columns.len()), (0, 0, 2));

    let (_, log) = club.gateway.get("/audit", Some(&club.admin)).await;
    assert!(log.to_string().contains("4 members: 1 joined, 2 changed, 1 left") && !log.to_string().contains("preview"), "{log}");
    club.members.delete().await.unwrap();
    assert_eq!((club.members.summary().await.unwrap().total, club.stored().await), (0, String::new()));
    assert!(club.draft().await.fill_roll(&RollSource::members([])).await.unwrap_err().has_code("no_members"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_member_is_put_and_removed_and_the_next_import_says_what_it_undoes() {
    let club = Club::with_members().await;
    let (members, draft) = (&club.members, club.draft().await);
    draft.fill_roll(&RollSource::members([])).await.unwrap();
    let eve = MemberDetails::named("Eve Poe").with_email("Eve@Example.org").with_weight("1.50").in_group("section", "ROWING");
    let added = members.add("2019/5", &eve).await.unwrap();
    assert_eq!((added.is_new, added.member.weight.as_str(), &added.member.groups), (true, "1.5", &groups(&["Section=Rowing"])));
    assert_eq!(members.get("2019/5").await.unwrap(), Some(added.member));
    let version = members.summary().await.unwrap().version;
    assert!(!members.put("2019/5", &eve).await.unwrap().has_changed);
    assert_eq!(members.summary().await.unwrap().version, version, "a repetition writes nothing");
    assert!(members.add("1", &eve).await.unwrap_err().has_code("member_exists"));
    let (status, problem) = club.gateway.ask(Method::PUT, "/members/6", Some(&club.admin), Some(json!({"email": "eve"}))).await;
    assert_eq!((status, &problem["code"], &problem["field"]), (422, &json!("invalid_member"), &json!("email")));

    let ann = members.get("1").await.unwrap().unwrap();
    let saved =
        members.replace(&ann, &MemberDetails::from(ann.clone()).with_number("10").with_email("lee@example.org")).await.unwrap();
    assert_eq!((saved.member.former_labels.join(" ").as_str(), saved.outdated_rolls[0].label.as_str()), ("1", "1"));
    assert_eq!(club.roll(&draft).await[0]["email"], "ann@example.org", "no roll changes by itself");
    members.update_roll(&saved.outdated_rolls[0]).await.unwrap();
    assert_eq!(club.roll(&draft).await[0]["email"], "lee@example.org");
    draft.fill_roll(&RollSource::members([])).await.unwrap();
    assert_eq!(club.labels(&draft).await, "1 2 3 4 2019/5", "her new number gives her no second vote");
    assert!(members.add("1", &MemberDetails::named("Fay")).await.unwrap_err().has_code("member_exists"), "a roll knows Ann by it");

    let ben = members.get("2").await.unwrap().unwrap();
    members.put("2", &MemberDetails::from(ben.clone()).with_language("de")).await.unwrap();
    assert!(members.replace(&ben, &MemberDetails::named("Ben")).await.unwrap_err().has_code("changed_meanwhile"));
    assert_eq!((members.remove("4").await.unwrap(), members.remove("4").await.unwrap()), (true, false));

    let changes = members.import_full(&MemberImport::new(CLUB)).await.unwrap();
    assert_eq!([&changes.joined, &changes.left].map(named), [["Dan Roe"], ["Eve Poe"]]);
    assert_eq!(named(changes.undone.as_ref().unwrap()), ["Ann Lee", "Ben Ott", "Eve Poe"]);
    assert_eq!(json!(changes.changed.first[0].facts[0]), json!({"fact": "number", "old": "10", "new": "1"}));
    assert!(members.review_full(&MemberImport::new(CLUB_LATER)).await.unwrap().changes.unwrap().undone.is_none());
    let log = club.gateway.get("/audit", Some(&club.admin)).await.1.to_string();
    assert!(log.contains("a member was added") && !log.contains("PUT /members/2") && !log.contains("DELETE /members/4"), "{log}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_as_data_are_stored_like_the_rows_of_a_file() {
    let club = Club::start().await;
    let (members, from_file, from_data) = (&club.members, club.draft().await, club.draft().await);
    let file = "Member no,Name,Email,Votes,Language,Address,Section,IBAN\n\
                0017,Ann Lee,ann@example.org,2.5,de,,Rowing; Chess,XX01\n2,Ben Ott,,,,1 High Street,,XX02\n5,,,,,,,\n";
    let ann = Member::numbered("0017").named("Ann Lee").with_email("Ann@Example.org").with_weight("2.5").speaking("de");
    let ann = ann.in_group("Section", "Rowing").in_group("Section", "Chess");
    let typed = [Member::numbered(2).named("Ben Ott").with_postal("1 High Street"), ann.clone()];

    let ignored = members.import_full(&MemberImport::new(file).group_by(["Section"])).await.unwrap().ignored.unwrap();
    assert_eq!((ignored.rows[0].row, ignored.rows[0].reason.as_str(), ignored.column_count), (4, "vacant", 1));
    let (imported, version) = (json!(members.list(&[], "").await.unwrap()), members.summary().await.unwrap().version);
    let same = members.sync(typed.clone()).await.unwrap();
    assert_eq!((same.joined.count, same.changed.count, same.left.count, same.ignored), (0, 0, 0, None));
    assert!(!members.put("0017", &ann.into()).await.unwrap().has_changed);
    assert!(members.sync(Vec::<Member>::new()).await.unwrap_err().has_code("invalid_voters"));
    assert_eq!(members.summary().await.unwrap().version, version, "nothing was written");
    members.delete().await.unwrap();
    members.sync(typed.clone()).await.unwrap();
    assert_eq!(json!(members.list(&[], "").await.unwrap()), imported);

    assert_eq!(from_file.review_list_full(file).await.unwrap().ignored.unwrap().column_count, 2);
    assert_eq!(from_file.enrol_from_file_full(file).await.unwrap().ignored.unwrap().row_count, 1);
    assert_eq!(from_data.enrol_full(typed.clone()).await.unwrap().ignored.unwrap().columns[0].reason, "groups");
    assert_eq!(club.roll(&from_data).await, club.roll(&from_file).await);
    from_data.publish().await.unwrap();
    let later = VoterList::of(typed.into_iter().chain([Member::numbered(3)]));
    let asked = from_data.request_late_voters_full(later, "Joined in May").await.unwrap();
    assert_eq!((asked.voters.len(), asked.ignored.unwrap().rows[1].reason.as_str()), (1, "already_on_roll"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_program_removes_most_members_only_after_a_review() {
    let club = Club::start().await;
    let first = |count: u32| (1..=count).map(Member::numbered).collect::<Vec<_>>();
    club.members.sync(first(44)).await.unwrap();
    assert!(club.members.sync(first(21)).await.unwrap_err().has_code("too_many_leave"));
    assert_eq!(club.members.sync(first(22)).await.unwrap().left.count, 22);
    let import = MemberImport::new(VoterList::of(first(2)));
    let changes = club.members.review_full(&import).await.unwrap().changes.unwrap();
    let reviewed = import.as_reviewed_full(&changes);
    for left in [20, 0] {
        assert_eq!(club.members.import_full(&reviewed).await.unwrap().left.count, left, "it can be repeated");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_who_were_imported_without_their_numbers_stay_the_same_people() {
    let club = Club::start().await;
    let (members, draft) = (&club.members, club.draft().await);
    let file = "number,name,email\n1,Ann Lee,lee@example.org\n2,Ben Ott,ben@example.org\n";
    members.import_full(&MemberImport::new(VoterList::new(file).columns("-,name,email"))).await.unwrap();
    draft.fill_roll(&RollSource::members([])).await.unwrap();
    assert_eq!(draft.review_list(file).await.unwrap().preview.errors[0].code, "known_by_address");

    let changes = members.import_full(&MemberImport::new(format!("{file}3,Abe Lee,lee@example.org\n"))).await.unwrap();
    assert_eq!(
        [&changes.joined, &changes.changed, &changes.left].map(named),
        [vec!["Abe Lee"], vec!["Ann Lee", "Ben Ott"], vec![]]
    );
    members.import_full(&MemberImport::new(file)).await.unwrap();
    assert_eq!(counts(&draft.fill_roll(&RollSource::members([])).await.unwrap()), [0, 0, 2, 0, 0, 2]);

    let leaving = "number,name,email,IBAN\n2,Ben Ott,ben@example.org,XX02\n3,Abe Lee,lee@example.org,XX03\n";
    let done = draft.remove_listed_full(leaving).await.unwrap();
    assert_eq!((done.absent_labels, done.ignored.unwrap().column_count), (vec!["3".to_owned()], 1));
    assert_eq!(club.labels(&draft).await, "lee@example.org");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_who_are_put_at_once_at_two_gateways_are_all_kept() {
    let club = Club::start().await;
    let (other, store) = club.faulty(roomy()).await;
    let slow = client(other.address().unwrap(), &club.admin).office().members();
    let details = MemberDetails::named("Somebody");
    // Before it begins, before its part, and just before it would take effect.
    for writes in 0..3 {
        store.plan(Fault::Held, "member-list", writes);
        let overtaking = async {
            store.reached.notified().await;
            club.members.put(&format!("fast {writes}"), &details).await.unwrap();
            store.released.notify_one();
        };
        let label = format!("slow {writes}");
        tokio::join!(slow.put(&label, &details), overtaking).0.unwrap();
    }
    assert_eq!(club.members.summary().await.unwrap().total, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_bad_file_costs_no_member() {
    let club = Club::with_members().await;
    let before = club.stored().await;
    for (import, code) in [
        (MemberImport::new("Member no;Name\n1;Ann\n1;Ben\n"), "invalid_voters"),
        (MemberImport::new("Member no;Name\n"), "invalid_voters"),
        (MemberImport::new(CLUB).group_by(["Team"]), "unknown_group"),
        (MemberImport::new(format!("Member no;Section\n1;{}\n", "x".repeat(101))), "invalid_groups"),
    ] {
        assert_refused(club.members.import(&import).await, code, "");
    }
    assert_eq!(club.stored().await, before);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_takes_a_copy_of_groups_or_of_an_earlier_roll() {
    let club = Club::with_members().await;
    let (first, second) = (club.draft().await, club.draft().await);
    let source = RollSource::members(groups(&["Section=Rowing", "Section=Tennis"]));
    assert_eq!(counts(&first.preview_fill(&source).await.unwrap()), [3, 0, 0, 0, 0, 3]);
    assert_eq!(first.roll_size().await.unwrap(), 0);
    first.fill_roll(&source).await.unwrap();
    first.register_keys(&[("offline".to_owned(), key_of(1).public())], drop).await.unwrap();
    first.publish().await.unwrap();
    let published = club.roll(&first).await;
    assert_eq!(club.labels(&first).await, "1 2 3 offline");
    assert_eq!((&published[0]["weight"], &published[1]["weight"]), (&json!(10), &json!(25)));

    club.members.import(&MemberImport::new(CLUB_LATER)).await.unwrap();
    assert!(first.fill_roll(&RollSource::members([])).await.unwrap_err().has_code("wrong_phase"));
    assert!(second.fill_roll(&source).await.unwrap_err().has_code("unknown_group"), "nobody plays tennis any more");
    assert_eq!(club.roll(&first).await, published);

    let copied = second.fill_roll(&RollSource::election(first.id())).await.unwrap();
    assert_eq!((copied.skipped, &club.roll(&second).await[..]), (1, &published[..3]));
    let everybody = RollSource::members([]);
    assert_eq!(counts(&second.preview_fill(&everybody).await.unwrap()), [2, 1, 1, 1, 0, 5]);
    assert_eq!(counts(&second.fill_roll(&everybody.replacing()).await.unwrap()), [2, 1, 1, 1, 1, 4]);
    club.members.delete().await.unwrap();
    assert_eq!(club.labels(&second).await, "1 2 4 5");

    let olga = someone(&club.gateway, "olga", Role::Organiser).await;
    let own = club.gateway.draft(&olga, |_| {}).await.parse().unwrap();
    let copied = client(club.gateway.address, &olga).office().election(own).fill_roll(&RollSource::election(first.id())).await;
    assert!(copied.unwrap_err().has_code("unknown_election"), "only those who run an election can copy its roll");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replacing_a_roll_removes_other_labels_of_the_same_people_and_keeps_keys() {
    let club = Club::with_members().await;
    let election = club.draft().await;
    election.enrol(["ann@example.org", "guest@example.org"]).await.unwrap();
    assert_eq!(election.preview_fill(&RollSource::members([])).await.unwrap().errors[0].code, "known_by_address");
    assert!(election.fill_roll(&RollSource::members([])).await.unwrap_err().has_code("invalid_voters"));
    election.fill_roll(&RollSource::members([]).replacing()).await.unwrap();
    assert_eq!(club.labels(&election).await, "1 2 3 4");
    election.register_keys(&[("offline".to_owned(), key_of(1).public())], drop).await.unwrap();
    election.fill_roll(&RollSource::members(groups(&["Status=passive"])).replacing()).await.unwrap();
    assert_eq!(club.labels(&election).await, "3 offline");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn many_voters_are_removed_at_once_or_not_at_all() {
    let club = Club::with_members().await;
    let election = club.draft().await;
    election.fill_roll(&RollSource::members([])).await.unwrap();
    election.enrol(["x@example.org", "y@example.org", "z@example.org"]).await.unwrap();
    election.register_keys(&[("offline".to_owned(), key_of(1).public())], drop).await.unwrap();
    assert!(election.remove_voters(["1", "offline"]).await.unwrap_err().has_code("already_certified"));
    assert_eq!(election.roll_size().await.unwrap(), 8);

    let done = election.remove_voters(["2", "X@Example.org", "x@example.org", "99"]).await.unwrap();
    assert_eq!((done.removed, done.absent_labels, done.total), (2, vec!["99".to_owned()], 6));
    assert_eq!(election.remove_listed("\u{feff}3\r\ny@example.org\r\n\r\n").await.unwrap().removed, 2);
    assert_eq!(election.remove_listed("Name;Member no\nDan Roe;4\n").await.unwrap().removed, 1);
    election.publish().await.unwrap();
    assert!(election.remove_voters(["1"]).await.unwrap_err().has_code("wrong_phase"));
    assert_eq!(club.labels(&election).await, "1 offline z@example.org");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_import_that_is_cut_off_at_any_write_leaves_the_old_list_or_the_new_one() {
    let club = Club::start().await;
    club.members.import(&long_list("old")).await.unwrap();
    let (other, store) = club.faulty(roomy()).await;
    let cut = client(other.address().unwrap(), &club.admin).office().members();
    let mut writes = 0;
    // Each attempt gets one write further. The last one is cut off while it deletes the old list.
    loop {
        store.plan(Fault::Cut, "member-list", writes);
        if send_once(other.address().unwrap(), &club, "new").await == 200 {
            break;
        }
        assert_eq!(club.edition().await, "old", "after {writes} writes");
        writes += 1;
    }
    assert!(writes > 4 && club.edition().await == "new" && club.stored().await.contains("old "));
    store.mend();
    cut.import(&long_list("last")).await.unwrap();
    let stored = club.stored().await;
    assert!(!stored.contains("old ") && !stored.contains("new "), "the next import deletes what was left behind");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn of_two_imports_at_once_one_is_refused() {
    let club = Club::start().await;
    let (other, store) = club.faulty(roomy()).await;
    // Before it begins, between its parts, and just before it would take effect.
    for writes in [0, 2, 4] {
        store.plan(Fault::Held, "member-list", writes);
        let overtaking = async {
            store.reached.notified().await;
            club.members.import(&long_list("fast")).await.unwrap();
            store.released.notify_one();
        };
        assert_eq!(tokio::join!(send_once(other.address().unwrap(), &club, "slow"), overtaking).0, 409);
        assert!(club.edition().await == "fast" && !club.stored().await.contains("slow "));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_has_one_whole_list_and_a_restore_mixes_none() {
    let (club, folder) = (Club::start().await, tempfile::tempdir().unwrap());
    let (file, Backend { genesis, clock, .. }) = (folder.path().join("backup"), club.gateway.state.backend());
    let metadata = Metadata { network: genesis.network.clone(), genesis: genesis.digest(), created_at: clock.now(), height: None };
    club.members.import(&long_list("first")).await.unwrap();
    let store = FaultyStore::new(Arc::clone(club.store()));
    // An import comes between the parts and the summary.
    store.plan(Fault::ListingHeld, "member-list", 4);
    let meanwhile = async {
        store.reached.notified().await;
        club.members.import(&long_list("saved")).await.unwrap();
        store.released.notify_one();
    };
    tokio::join!(backup::create(store.as_ref(), &metadata, [], &file, false), meanwhile).0.unwrap();

    let restore = async |overwrite| {
        backup::restore(club.store().as_ref(), &file, metadata.genesis, Options { overwrite, dry_run: false }).await.unwrap()
    };
    club.members.delete().await.unwrap();
    restore(false).await;
    assert_eq!(club.stored().await, "", "it was deleted on purpose");
    restore(true).await;
    assert_eq!(club.edition().await, "saved");
    club.members.import(&long_list("newer")).await.unwrap();
    assert_eq!((restore(false).await.restored, club.edition().await.as_str()), (0, "newer"));
    restore(true).await;
    assert!(club.edition().await == "saved" && !club.stored().await.contains("newer "));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_list_may_take_longer_than_any_timeout_and_shows_its_progress() {
    let club = Club::start().await;
    // Less than the second after which a request becomes a job.
    let (handler_timeout, body_timeout) = (Duration::from_millis(1), Duration::from_millis(900));
    let (hasty, store) =
        club.faulty(Config { limits: Limits { handler_timeout, body_timeout, ..roomy().limits }, ..roomy() }).await;
    let (address, id) = (hasty.address().unwrap(), club.draft().await.id());
    store.plan(Fault::Held, "member-list", 0);
    let plain = club.gateway.ask_at(
        address,
        Method::POST,
        "/members",
        Some(&club.admin),
        Some(json!({"voters": [{"email": "a@example.org"}]})),
    );
    assert_eq!(plain.await.1["code"], "timeout");

    // The store goes on only once the client has seen progress.
    let held = Arc::clone(&store);
    let office = client(address, &club.admin).on_notice(move |notice| {
        if matches!(notice, Notice::Progress { done: 1.., of: 1.. }) {
            held.released.notify_waiters();
        }
    });
    let office = office.office();
    store.plan(Fault::Held, "member-list", 2);
    assert_eq!(office.members().import(&long_list("slow")).await.unwrap().total, SEVERAL_PARTS as u64);
    store.plan(Fault::Held, "roll:", 0);
    assert_eq!(office.election(id).enrol_from_file(CLUB).await.unwrap().added, 4);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn any_gateway_reports_on_a_job_but_only_to_its_owner() {
    let club = Club::start().await;
    let (other, store) = club.faulty(roomy()).await;
    store.plan(Fault::Held, "member-list", 0);
    let request = club.gateway.http.post(format!("http://{}/members", other.address().unwrap())).bearer_auth(&club.admin);
    let accepted =
        request.header("prefer", "respond-async, wait=0").header("content-type", "text/csv").body(CLUB).send().await.unwrap();
    assert_eq!(accepted.status(), 202);
    let path = accepted.headers()["location"].to_str().unwrap();
    let olga = someone(&club.gateway, "olga", Role::Organiser).await;
    assert_eq!(club.gateway.get(path, Some(&olga)).await.1["code"], "unknown_job");

    store.reached.notified().await;
    club.members.delete().await.unwrap();
    store.released.notify_one();
    let response = loop {
        let (status, mut job) = club.gateway.get(path, Some(&club.admin)).await;
        assert_eq!(status, 200, "{job}");
        if job["response"].is_object() {
            break job["response"].take();
        }
    };
    assert!(response["status"] == 409 && response["body"].as_str().unwrap().contains("changed_meanwhile"), "{response}");
    let (_, log) = club.gateway.get("/audit", Some(&club.admin)).await;
    assert!(log.to_string().contains("changed_meanwhile"), "the log has the job's outcome: {log}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_organisers_may_send_a_list_of_half_a_million() {
    let club = Club::start().await;
    let alice = club.gateway.login("alice").await;
    for (token, bytes, answer) in [(&club.admin, 500_000 * 250, "100"), (&club.admin, 129 << 20, "413"), (&alice, 33 << 20, "413")]
    {
        let head = format!(
            "POST /members HTTP/1.1\r\nauthorization: Bearer {token}\r\nexpect: 100-continue\r\ncontent-length: {bytes}\r\n\r\n"
        );
        let mut stream = tokio::net::TcpStream::connect(club.gateway.address).await.unwrap();
        tokio::io::AsyncWriteExt::write_all(&mut stream, head.as_bytes()).await.unwrap();
        let mut status = [0; 12];
        tokio::io::AsyncReadExt::read_exact(&mut stream, &mut status).await.unwrap();
        assert_eq!(String::from_utf8_lossy(&status), format!("HTTP/1.1 {answer}"), "{bytes}");
    }
}

/// Imports an edition of [`long_list`] without the client, which would try again. Returns the status.
async fn send_once(address: SocketAddr, club: &Club, edition: &str) -> u16 {
    let request = club.gateway.http.post(format!("http://{address}/members")).bearer_auth(&club.admin);
    request.header("content-type", "text/csv").body(long_text(edition)).send().await.unwrap().status().as_u16()
}
