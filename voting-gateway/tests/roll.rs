//! Importing real-world membership lists, and correcting their voters.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_cluster::store::MemoryStore;
use voting_core::testing::workbooks::{Value as Cell, xlsx};

use crate::support::{Gateway, expect_status, key_of};

/// An administrator's client for one election and its roll.
struct Office {
    gateway: Gateway,
    admin: String,
    id: String,
}

impl Office {
    async fn open() -> Self {
        let (gateway, admin) = Gateway::with_admin().await;
        let id = gateway.draft(&admin, |_| {}).await;
        Self { gateway, admin, id }
    }

    async fn list(&self, path: &str, kind: &str, body: impl Into<Vec<u8>>) -> (u16, Value) {
        let request = self.gateway.http.post(self.gateway.url(&format!("/elections/{}/voters{path}", self.id)));
        let answer = request.bearer_auth(&self.admin).header("content-type", kind).body(body.into()).send().await.unwrap();
        (answer.status().as_u16(), answer.json().await.unwrap())
    }

    async fn add(&self, text: &str) -> Value {
        expect_status(200, self.list("", "text/csv", text).await)
    }

    async fn ask(&self, method: Method, path: &str, body: Option<Value>) -> (u16, Value) {
        self.gateway.ask(method, &format!("/elections/{}{path}", self.id), Some(&self.admin), body).await
    }

    async fn roll(&self, query: &str) -> Value {
        self.ask(Method::GET, &format!("/voters{query}"), None).await.1
    }

    /// Returns the roll's size and weight from the ledger.
    async fn ledger(&self) -> (Value, Value) {
        let election = self.ask(Method::GET, "", None).await.1;
        (election["roll_size"].clone(), election["roll_weight"].clone())
    }
}

fn labels(page: &Value) -> Vec<&str> {
    page["voters"].as_array().unwrap().iter().map(|voter| voter["label"].as_str().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_membership_list_is_shown_before_it_is_taken() {
    let office = Office::open().await;
    let rows: [&[Cell<'_>]; 4] = [
        &[Cell::Text("Mitglieder 2026")],
        &[Cell::Text("Mitglieds-Nr."), Cell::Text("Name"), Cell::Text("E-Mail"), Cell::Text("Stimmen"), Cell::Text("Team")],
        &[Cell::Number(17.0), Cell::Text("Ann Lee"), Cell::Text("home@example.org"), Cell::Number(12.5), Cell::Text("A")],
        &[Cell::Number(18.0), Cell::Text("Ben Lee"), Cell::Text("home@example.org"), Cell::Text(""), Cell::Text("B")],
    ];
    let kind = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    let (status, preview) = office.list("/preview", kind, xlsx(&[&rows])).await;
    assert_eq!(
        (status, &preview["added"], &preview["problems"], &preview["headings"]),
        (200, &json!(2), &json!(0), &json!(2)),
        "{preview}"
    );
    let fields: Vec<_> = preview["columns"].as_array().unwrap().iter().map(|column| column["field"].as_str().unwrap()).collect();
    assert_eq!(fields, ["number", "name", "email", "weight", "-"]);
    let notes: Vec<_> = preview["notes"].as_array().unwrap().iter().map(|note| (&note["code"], &note["value"])).collect();
    assert_eq!(
        notes,
        [
            (&json!("weights_missing"), &json!("Stimmen")),
            (&json!("weights_in_parts"), &json!("10")),
            (&json!("columns_ignored"), &json!("Team"))
        ]
    );
    assert_eq!(office.roll("").await["total"], 0, "nothing has changed");

    let (status, added) = office.list("", kind, xlsx(&[&rows])).await;
    assert_eq!((status, added), (200, json!({"added": 2, "already": 0, "total": 2, "ignored": preview["ignored"]})));
    assert_eq!(preview["ignored"]["columns"][0]["name"], "Team");
    assert_eq!(office.ledger().await, (json!(2), json!(135)), "12.5 votes and one, in tenths");
    let ann = json!({"label": "17", "name": "Ann Lee", "weight": 125, "decimals": 1, "email": "home@example.org", "certified": false, "has_voted": false});
    assert_eq!(office.roll("").await["voters"][0], ann);

    // Later lists use the same scale of weights, and change only the fields that they have.
    let (_, preview) = office.list("/preview", "text/csv", "Member no;Votes;Mail\n17;12,5;ann@example.org\n18;2;\n19;1;\n").await;
    let facts = |at: usize| preview["corrections"][at]["facts"].clone();
    assert_eq!(facts(0), json!([{"fact": "email", "old": "home@example.org", "new": "ann@example.org"}]), "{preview}");
    assert_eq!(facts(1), json!([{"fact": "weight", "old": "1", "new": "2"}]));
    assert_eq!((&preview["added"], &preview["corrected"]), (&json!(1), &json!(2)));
    assert_eq!(
        office.add("Member no;Votes\n17;12,5\n18;2\n19;1\n").await,
        json!({"added": 1, "already": 1, "corrected": 1, "total": 3})
    );
    assert_eq!(office.ledger().await, (json!(3), json!(155)));
    let credential = json!({"credentials": [{"label": "seat", "key": key_of(9).public().to_string(), "weight": 2}]});
    assert_eq!(office.ask(Method::POST, "/credentials", Some(credential)).await.0, 200);
    assert_eq!(office.ledger().await.1, 175, "two votes are twenty tenths");
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_roll_counts_in_tenths_from_the_first_half_vote_on() {
    let office = Office::open().await;
    office.add("email,weight\nann@example.org,1\nben@example.org,3\n").await;
    assert_eq!(office.add("email;weight\ncyd@example.org;0,5\n").await["total"], 3);
    assert_eq!(office.ledger().await, (json!(3), json!(45)));
    let weights: Vec<_> = office.roll("").await["voters"].as_array().unwrap().iter().map(|voter| voter["weight"].clone()).collect();
    assert_eq!(weights, [10, 30, 5]);
    // Once a key is certified, its weight is fixed and cannot be rescaled to tenths.
    let other = Office { id: office.gateway.draft(&office.admin, |_| {}).await, ..office };
    let credential = json!({"credentials": [{"label": "seat", "key": key_of(9).public().to_string()}]});
    assert_eq!(other.ask(Method::POST, "/credentials", Some(credential)).await.0, 200);
    let (status, refused) = other.list("", "text/csv", "email;weight\ncyd@example.org;0,5\n").await;
    assert_eq!((status, &refused["errors"][0]["line"]), (422, &json!(2)), "{refused}");
    other.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn weights_have_up_to_four_decimals_within_the_limits() {
    let office = Office::open().await;
    office.add("Member no;Votes\n1;123,456\n2;80,25\n3;20000\n").await;
    assert_eq!(office.ledger().await.1, 20_203_706, "80,25 shows what the comma means");
    assert_eq!(office.ask(Method::PUT, "/voters/2?decimals=4", Some(json!({"weight": 802_501}))).await.0, 200);
    let (_, election) = office.ask(Method::GET, "", None).await;
    assert_eq!((&election["roll_weight"], &election["weight_decimals"]), (&json!(202_037_061), &json!(4)));
    let (_, heavy) = office.list("", "text/csv", "Member no;Votes\n4;100001\n").await;
    assert!(heavy.to_string().contains("no weight can be above 100000;"), "{heavy}");

    let secret = Office { id: office.gateway.draft(&office.admin, |new| new["secrecy"] = json!("secret")).await, ..office };
    let (_, refused) = secret.list("", "text/csv", "Member no;Votes\n1;0,0001\n2;10000\n").await;
    let detail = refused["detail"].as_str().unwrap();
    assert!(detail.contains("is 10000.0001, but sealed ballots allow at most 10000 in steps of 0.0001"), "{refused}");
    secret.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_its_roll_an_election_has_its_units_from_the_ledger_or_says_that_they_are_lost() {
    let mut office = Office::open().await;
    let store = Arc::new(MemoryStore::new(Arc::clone(office.gateway.network.clock())));
    let bare = office.gateway.another(|backend| backend.store = store).await;
    for (weight, is_erased, decimals, is_unknown) in
        [("0.5", false, Some(1), false), ("1", false, None, false), ("5", false, None, true), ("5", true, None, false)]
    {
        office.id = office.gateway.draft(&office.admin, |_| {}).await;
        office.add(&format!("email,weight\nann@example.org,{weight}\n")).await;
        assert_eq!(office.ask(Method::POST, "/publish", Some(json!({}))).await.0, 200);
        if is_erased {
            assert_eq!(office.ask(Method::POST, "/cancel", Some(json!({"reason": "Not needed."}))).await.0, 200);
            assert_eq!(office.ask(Method::POST, "/erasure", Some(json!({}))).await.0, 200);
        }
        let (status, shown) =
            office.gateway.ask_at(bare.address, Method::GET, &format!("/elections/{}", office.id), None, None).await;
        let units = (shown["weight_decimals"].as_u64(), shown["weight_decimals_unknown"] == true);
        assert_eq!((status, units), (200, (decimals, is_unknown)), "{weight}: {shown}");
    }
    bare.stop().await;
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_is_on_the_roll_under_two_names() {
    let office = Office::open().await;
    office.add("email,name\nann@example.org,Ann\n").await;
    office.add("Member no,Name,Mail\n0017,Ben,ben@example.org\n").await;
    for (list, code, other) in [
        ("Member no,Mail\n16,ann@example.org\n", "known_by_address", "16"),
        ("Mail\nben@example.org\n", "known_by_number", "0017"),
        ("Member no,Name\n17,Ben\n", "known_with_zeros", "0017"),
    ] {
        let (_, preview) = office.list("/preview", "text/csv", list).await;
        let problem = &preview["errors"][0];
        assert_eq!((&problem["line"], &problem["code"], &problem["other"]), (&json!(2), &json!(code), &json!(other)), "{preview}");
        assert_eq!(office.list("", "text/csv", list).await.1["code"], "invalid_voters");
    }
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn voters_are_corrected_and_struck_out_until_the_roll_is_fixed() {
    let office = Office::open().await;
    office.add("Member no,Name,Mail,Votes\nA/17,Ann,ann@example.org,2\n18,Ben,,1\nalice@example.com,Alice,,1\n").await;
    assert_eq!(office.ledger().await, (json!(3), json!(4)));
    let facts = json!({"name": "=Ann", "weight": 5, "email": "Ann@Müller.example", "postal": "Weg 3\n\n01067 Dresden", "language": "Deutsch"});
    let (status, ann) = office.ask(Method::PUT, "/voters/A%2F17", Some(facts)).await;
    let expected = json!({"label": "A/17", "name": "=Ann", "weight": 5, "email": "ann@müller.example", "postal": "Weg 3\n01067 Dresden", "language": "de", "certified": false, "has_voted": false});
    assert_eq!((status, ann), (200, expected));
    assert_eq!(office.ledger().await, (json!(3), json!(7)), "the ledger follows");
    for (facts, code) in [
        (json!({"email": "nobody"}), "invalid_voter"),
        (json!({"weight": 0}), "invalid_weight"),
        (json!({"language": "Klingon"}), "invalid_voter"),
        (json!({"colour": "red"}), "unknown_field"),
    ] {
        assert_eq!(office.ask(Method::PUT, "/voters/18", Some(facts)).await.1["code"], code);
    }
    assert_eq!(office.ask(Method::PUT, "/voters/nobody", Some(json!({"name": "X"}))).await.1["code"], "unknown_voter");

    assert_eq!(office.ask(Method::DELETE, "/voters/18", None).await, (200, json!({"total": 2})));
    assert_eq!((office.ledger().await, office.roll("").await["total"].clone()), ((json!(2), json!(6)), json!(2)));
    assert_eq!(office.ask(Method::DELETE, "/voters/18", None).await.1["code"], "unknown_voter");
    office.add("Member no,Name\n18,Ben again\n").await;
    assert_eq!(office.ledger().await, (json!(3), json!(7)));
    let credential = json!({"credentials": [{"label": "seat", "key": key_of(9).public().to_string()}]});
    assert_eq!(office.ask(Method::POST, "/credentials", Some(credential)).await.0, 200);
    assert_eq!(office.ask(Method::DELETE, "/voters/seat", None).await.1["code"], "already_certified");

    // After publication, only fields outside the ledger can change.
    assert_eq!(office.ask(Method::POST, "/publish", Some(json!({}))).await.0, 200);
    assert_eq!(office.ask(Method::DELETE, "/voters/18", None).await.1["code"], "wrong_phase");
    assert_eq!(office.ask(Method::PUT, "/voters/18", Some(json!({"weight": 9}))).await.1["code"], "wrong_phase");
    let (_, ben) =
        office.ask(Method::PUT, "/voters/18", Some(json!({"email": "ben@example.org", "undeliverable": "mailbox full"}))).await;
    assert_eq!(
        (&ben["email"], &ben["undeliverable"]),
        (&json!("ben@example.org"), &Value::Null),
        "of the new address nothing is known"
    );
    let (_, ben) = office.ask(Method::PUT, "/voters/18", Some(json!({"undeliverable": "mailbox full"}))).await;
    assert_eq!(ben["undeliverable"], "mailbox full");
    let (_, ben) = office.ask(Method::PUT, "/voters/18", Some(json!({"email": "ben@example.com"}))).await;
    assert_eq!((&ben["email"], &ben["undeliverable"]), (&json!("ben@example.com"), &Value::Null));
    let (_, alice) = office.ask(Method::PUT, "/voters/alice@example.com", Some(json!({"email": ""}))).await;
    assert_eq!(alice["email"], "", "there is none, whatever the label says");

    assert_eq!(office.ask(Method::POST, "/open", Some(json!({}))).await.0, 200);
    let enter = async |code: &Value| office.gateway.post("/auth/link", None, json!({"code": code, "election_id": office.id})).await;
    let links = office.ask(Method::GET, "/links", None).await.1;
    let old = links["links"].as_array().unwrap().iter().find(|link| link["label"] == "18").unwrap()["code"].clone();
    assert_eq!(enter(&old).await.0, 200);
    let (status, link) = office.ask(Method::POST, "/voters/18/link", Some(json!({}))).await;
    assert_eq!((status, enter(&link["code"]).await.0), (200, 200), "{link}");
    assert_eq!(enter(&old).await.1["code"], "access_code_replaced");
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_roll_is_in_order_of_name_and_can_be_searched() {
    let office = Office::open().await;
    office.add("Member no,Name,Mail\n1,Zoë,zoe@example.org\n2,Ångström,a@müller.example\n3,ben lee,b@example.org\n4,Ann Lee,\n5,,5@example.org\n").await;
    let all = office.roll("").await;
    assert_eq!(labels(&all), ["5", "2", "4", "3", "1"]);
    assert_eq!(all["next"], Value::Null);
    let (mut seen, mut after) = (Vec::new(), String::new());
    loop {
        let page = office.roll(&format!("?limit=2{after}")).await;
        seen.extend(labels(&page).into_iter().map(str::to_owned));
        let Some(next) = page["next"].as_str() else { break };
        // Removing a voter between two pages neither skips nor repeats anyone.
        if after.is_empty() {
            assert_eq!(office.ask(Method::DELETE, "/voters/2", None).await.0, 200);
        }
        after = format!("&after={next}");
    }
    assert_eq!(seen, ["5", "2", "4", "3", "1"]);
    for (search, found) in
        [("lee", vec!["4", "3"]), ("LEE%20ben", vec!["3"]), ("zoe", vec!["1"]), ("5@", vec!["5"]), ("nobody", vec![])]
    {
        let page = office.roll(&format!("?search={search}")).await;
        assert_eq!((labels(&page), &page["found"], &page["total"]), (found.clone(), &json!(found.len()), &json!(4)), "{search}");
    }
    assert_eq!(office.roll("?after=nonsense!").await["code"], "invalid_cursor");
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn files_of_any_kind_are_taken_and_others_are_named() {
    let office = Office::open().await;
    for (kind, body) in [
        ("text/csv", &b"E-Mail;Name\nann@example.org;Ann M\xfcller\n"[..]),
        ("text/tab-separated-values", b"mail\tname\nann@example.org\tAnn M\xc3\xbcller\n"),
        ("text/plain; charset=windows-1250", b"mail\tname\nann@example.org\tAnn M\xfcller\n"),
        ("application/octet-stream", b"ann@example.org,Ann M\xc3\xbcller\n"),
    ] {
        assert_eq!(office.list("", kind, body).await.0, 200, "{kind}");
        assert_eq!(office.roll("").await["voters"][0]["name"], "Ann Müller", "{kind}");
    }
    assert_eq!(office.roll("").await["total"], 1);
    let columns = "?columns=-,email";
    assert_eq!(office.list(columns, "text/csv", "a@example.org;ben@example.org\n").await.1["added"], 1);
    assert_eq!(office.list("?columns=colour", "text/csv", "a").await.1["code"], "invalid_request");
    for (kind, body, code) in [
        ("application/octet-stream", &b"%PDF-1.7"[..], "unreadable_file"),
        ("application/octet-stream", b"\0\x01\x02", "invalid_text"),
        ("text/csv", b"email,name\na@example.org,\"open\n", "invalid_voters"),
        ("image/png", b"x", "unsupported_media_type"),
    ] {
        assert_eq!(office.list("", kind, body).await.1["code"], code);
    }
    office.gateway.stop().await;
}
