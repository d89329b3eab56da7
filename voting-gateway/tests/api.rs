//! The success path of every API operation, over HTTP, with four authorities.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::Method;
use serde_json::{Value, json};
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::epoch::Genesis;
use voting_core::epoch::change::Epochs;
use voting_core::ids::PartitionId;
use voting_core::receipt::Receipt;
use voting_core::verify::{Options, verify};

use crate::support;
use crate::support::intercepted::never_settle;
use crate::support::{Gateway, answer_to, expect_problem, expect_status, key_of, marks, roomy};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_from_draft_to_verified_bundle() {
    let gateway = Gateway::with_four_authorities(roomy(), |_| {}).await;
    let (admin, alice, bob) = (gateway.login("admin").await, gateway.login("alice").await, gateway.login("bob").await);
    let carol = gateway.login("carol").await;

    let id = gateway.draft(&admin, |_| {}).await;
    let path = format!("/elections/{id}");
    // Voters and anonymous callers cannot see a draft.
    for caller in [None, Some(alice.as_str())] {
        assert_eq!(gateway.get(&path, caller).await.1["code"], "unknown_election");
        assert_eq!(gateway.get("/elections", caller).await.1, json!([]));
        assert_eq!(gateway.get(&format!("{path}/bundle"), caller).await.0, 404);
        assert_eq!(gateway.get(&format!("{path}/events"), caller).await.0, 404);
    }
    assert_eq!(gateway.get("/elections", Some(&admin)).await.1[0]["phase"], "draft");
    let mut replaced = support::new_election();
    replaced["title"] = json!("Board, second try");
    let (status, election) = gateway.ask(Method::PUT, &path, Some(&admin), Some(replaced)).await;
    assert_eq!((status, &election["title"]), (200, &json!("Board, second try")));

    // Two administrators edit the same version of a draft. The second gets a conflict.
    let seen = format!("\"{}\"", election["context"].as_str().unwrap());
    let replace = |title: &str, seen: &str| {
        let mut body = support::new_election();
        body["title"] = json!(title);
        answer_to(gateway.http.put(gateway.url(&path)).bearer_auth(&admin).header("if-match", seen).json(&body))
    };
    let newer = expect_status(200, replace("Board, third try", &seen).await);
    let told = expect_problem(412, "changed_meanwhile", replace("Board, mine", &seen).await);
    assert!(told["detail"].as_str().unwrap().contains(newer["context"].as_str().unwrap()), "{told}");
    assert_eq!(gateway.get(&path, Some(&admin)).await.1["title"], "Board, third try", "nothing is lost");
    for wrong in ["abc", "\"abc\"", "*", "W/\"1\""] {
        let (status, problem) = replace("x", wrong).await;
        assert_eq!((status, &problem["code"]), (400, &json!("invalid_request")), "{wrong}");
    }

    // Import the roll as CSV and as JSON. Importing the same voters again is harmless.
    let csv = "email,name,weight\nalice@example.com,Alice,1\nbob@example.com,Bob,2\n";
    for (added, already) in [(2, 0), (0, 2)] {
        let answer = gateway.post_csv(&format!("{path}/voters"), &admin, csv).await;
        assert_eq!(answer, (200, json!({"added": added, "already": already, "total": 2})));
    }
    let credentials = json!({"credentials": [{"label": "ballot-1", "key": key_of(50).public().to_string(), "weight": 5}]});
    let (status, answer) = gateway.post(&format!("{path}/credentials"), Some(&admin), credentials.clone()).await;
    assert_eq!((status, answer), (200, json!({"added": 1, "already": 0, "roll_size": 3})));
    let (_, page) = gateway.get(&format!("{path}/voters?limit=2"), Some(&admin)).await;
    assert_eq!((page["total"].as_u64(), page["voters"].as_array().unwrap().len()), (Some(3), 2));
    let (_, rest) = gateway.get(&format!("{path}/voters?after={}", page["next"].as_str().unwrap()), Some(&admin)).await;
    assert_eq!(rest["voters"].as_array().unwrap().len(), 1);

    // A draft that someone else has changed is not published either.
    let publish = gateway.http.post(gateway.url(&format!("{path}/publish"))).bearer_auth(&admin).header("if-match", &seen);
    expect_problem(412, "changed_meanwhile", answer_to(publish).await);
    assert_eq!(gateway.get(&path, Some(&admin)).await.1["phase"], "draft");

    let (status, election) = gateway.post(&format!("{path}/publish"), Some(&admin), json!({})).await;
    assert_eq!((status, &election["phase"], &election["roll_size"]), (200, &json!("scheduled"), &json!(3)), "{election}");
    // The roll is fixed now: the same credentials again change nothing, new ones are refused.
    let (_, answer) = gateway.post(&format!("{path}/credentials"), Some(&admin), credentials).await;
    assert_eq!(answer, json!({"added": 0, "already": 1, "roll_size": 3}));
    let late = json!({"credentials": [{"label": "late", "key": key_of(51).public().to_string()}]});
    assert_eq!(gateway.post(&format!("{path}/credentials"), Some(&admin), late).await.1["code"], "wrong_phase");
    assert_eq!(gateway.get(&format!("{path}/voters"), Some(&admin)).await.1["total"], 3);

    assert_eq!(gateway.get(&path, Some(&alice)).await.1["reason"], "not_open_yet");
    assert_eq!(gateway.get(&path, None).await.1["reason"], "not_signed_in");
    assert_eq!(gateway.get(&path, Some(&carol)).await.1["reason"], "not_on_roll");
    assert_eq!(gateway.get(&path, Some(&alice)).await.1["eligible_voters"], json!([]));
    assert_eq!(gateway.post(&format!("{path}/open"), Some(&admin), json!({})).await.0, 200);
    let (_, candidates) = gateway.get(&format!("{path}/candidates"), None).await;
    assert_eq!(candidates[2], json!({"id": "0-2", "contest": 0, "option": 2, "name": "Alan", "description": ""}));

    // Alice certifies a key on her phone, then on her laptop, and votes.
    gateway.certify(&id, &alice, &key_of(9)).await;
    let key = key_of(1);
    gateway.certify(&id, &alice, &key).await;
    let phone = json!({"key": key_of(9).public().to_string()});
    assert_eq!(gateway.post(&format!("{path}/key"), Some(&alice), phone).await.1["code"], "key_replaced");
    let again = json!({"key": key.public().to_string()});
    assert_eq!(gateway.post(&format!("{path}/key"), Some(&alice), again.clone()).await.0, 200);
    assert_eq!(gateway.post(&format!("{path}/key"), Some(&bob), again.clone()).await.1["code"], "key_in_use");
    assert_eq!(gateway.post(&format!("{path}/key"), Some(&carol), again).await.1["code"], "not_on_roll");
    assert_eq!(gateway.get(&path, Some(&alice)).await.1["my_key"], key.public().to_string());
    assert_eq!(gateway.get(&format!("{path}/results"), Some(&alice)).await.1["code"], "results_hidden");

    let ballot = gateway.ballot(&id, &key, 1, marks(&[1])).await;
    let recorded = expect_status(201, gateway.cast(&id, &ballot).await);
    let bytes = gateway.http.get(gateway.url("/genesis")).send().await.unwrap().bytes().await.unwrap();
    let genesis = Genesis::from_canonical(&bytes).unwrap();
    let proof = STANDARD.decode(recorded["proof"].as_str().unwrap()).unwrap();
    let proved = Receipt::from_canonical(&proof)
        .unwrap()
        .verify(&Epochs::founded(&genesis, PartitionId(0)).unwrap(), Some(&ballot))
        .unwrap();
    assert_eq!(json!([proved.height.0, proved.index]), json!([recorded["height"], recorded["index"]]));
    assert_eq!(recorded["recorded_at"], proved.timestamp.to_string());

    assert_eq!(gateway.cast(&id, &ballot).await, (200, recorded.clone()));
    let refused = expect_problem(409, "already_voted", gateway.vote(&id, &key, 1, marks(&[0])).await);
    assert_eq!([&refused["recorded_at"], &refused["ballot_hash"]], [&recorded["recorded_at"], &recorded["ballot_hash"]]);
    let hash = recorded["ballot_hash"].as_str().unwrap();
    let (_, status) = gateway.get(&format!("/ballots/{hash}"), None).await;
    assert_eq!([&status["status"], &status["height"]], [&json!("final"), &recorded["height"]]);
    assert_eq!(gateway.get(status["receipt_url"].as_str().unwrap(), None).await, (200, recorded.clone()));
    assert_eq!(gateway.get(&format!("/ballots/{}", "0".repeat(64)), None).await.1["status"], "unknown");
    assert_eq!(gateway.get(&format!("/ballots/{}/receipt", "0".repeat(64)), None).await.1["code"], "unknown_ballot");

    // The pre-registered credential votes without any account.
    expect_status(201, gateway.vote(&id, &key_of(50), 1, marks(&[2])).await);

    // Only those who have voted see the tally.
    let (_, election) = gateway.get(&path, Some(&alice)).await;
    assert_eq!((&election["hasVoted"], &election["reason"]), (&json!(true), &json!("already_voted")));
    let (status, running) = gateway.get(&format!("{path}/results"), Some(&alice)).await;
    assert_eq!((status, &running["final"], &running["total_votes"]), (200, &json!(false), &json!(2)));
    assert!(running["candidates"].as_array().unwrap().iter().all(|candidate| candidate["elected"] == false));
    for caller in [None, Some(bob.as_str()), Some(admin.as_str())] {
        assert_eq!(gateway.get(&format!("{path}/results"), caller).await.1["code"], "results_hidden");
        assert_eq!(gateway.get(&format!("{path}/bundle"), caller).await.1["code"], "results_hidden");
        assert_eq!(gateway.get(&format!("{path}/bundle?for_roll=true"), caller).await.1["code"], "results_hidden");
    }
    let (_, voted) = gateway.get("/user/voted-elections", Some(&alice)).await;
    assert_eq!((voted.as_array().unwrap().len(), &voted[0]["id"], &voted[0]["secrecy"]), (1, &json!(id), &json!("open")));
    assert_eq!(gateway.get("/user/voted-elections", Some(&bob)).await.1, json!([]));

    // Closing without a body uses the defaults, with or without a content type.
    let close = gateway.http.post(gateway.url(&format!("{path}/close"))).bearer_auth(&admin);
    assert_eq!(expect_status(200, answer_to(close.header("content-type", "application/json")).await)["phase"], "published");
    let late = gateway.ballot(&id, &key_of(50), 2, marks(&[0])).await;
    assert_eq!(gateway.cast(&id, &late).await.1["code"], "wrong_phase");
    let (_, result) = gateway.get(&format!("{path}/results"), None).await;
    assert_eq!(result["final"], true);
    let votes: Vec<_> =
        result["candidates"].as_array().unwrap().iter().map(|c| json!([c["name"], c["votes"], c["elected"]])).collect();
    assert_eq!(votes, [json!(["Alan", 5, true]), json!(["Grace", 1, false]), json!(["Ada", 0, false])]);

    let bundle = gateway.http.get(gateway.url(&format!("{path}/bundle"))).send().await.unwrap();
    assert_eq!(bundle.headers()["content-type"], "application/octet-stream");
    let bundle = bundle.bytes().await.unwrap();
    let report =
        verify(bundle.as_ref(), &Options { genesis: Some(genesis.digest()), ballots: vec![ballot.hash()], ..Options::default() });
    assert!(report.holds(), "{:?}", report.failure);
    let summary = report.summary.unwrap();
    assert_eq!(result["report"], summary.report_digest.unwrap().to_string());
    assert!(summary.ballots[0].counts);

    // Individual votes are listed only on request.
    assert_eq!((&result["votes"], &result["votes_next"]), (&json!([]), &Value::Null));
    let (_, first) = gateway.get(&format!("{path}/results?votes=1"), None).await;
    let after = first["votes_next"].as_str().unwrap();
    let (_, second) = gateway.get(&format!("{path}/results?votes=5&votes_after={after}"), None).await;
    let shown = |page: &Value| page["votes"].as_array().unwrap().iter().map(|v| v["candidate_id"].clone()).collect::<Vec<_>>();
    assert_eq!((shown(&first), shown(&second)), (vec![json!("0-1")], vec![json!("0-2")]));
    assert_eq!(first["votes"][0]["timestamp"], recorded["recorded_at"]);
    assert_eq!(gateway.get(&format!("{path}/results?votes=5&votes_after=x"), None).await.1["code"], "invalid_cursor");

    // Paging returns the same events as a single response.
    let (_, all) = gateway.get(&format!("{path}/events"), None).await;
    let all = all["events"].as_array().unwrap().clone();
    let kinds: Vec<_> = all.iter().map(|event| event["type"].as_str().unwrap()).collect();
    assert_eq!(kinds.iter().filter(|kind| **kind == "ballot").count(), 2);
    assert_eq!(kinds.iter().filter(|kind| **kind == "certified").count(), 2);
    let phases: Vec<_> = all.iter().filter_map(|event| event["phase"].as_str()).collect();
    assert_eq!(phases, ["draft", "draft", "draft", "ready", "scheduled", "open", "closed", "tallied", "published"]);
    let (mut paged, mut after) = (Vec::new(), "0.0".to_owned());
    loop {
        let (_, page) = gateway.get(&format!("{path}/events?after={after}&limit=3"), None).await;
        let events = page["events"].as_array().unwrap();
        if events.is_empty() {
            break;
        }
        paged.extend(events.clone());
        after = page["next"].as_str().unwrap().to_owned();
    }
    assert_eq!(paged, all);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_ballot_counts_where_the_election_says_so() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let alice = gateway.login("alice").await;
    let id = gateway.open(&admin, |new| new["revote"] = json!("last-counts")).await;
    let key = key_of(1);
    gateway.certify(&id, &alice, &key).await;
    for (sequence, place) in [(1, 0), (2, 1), (5, 2)] {
        expect_status(201, gateway.vote(&id, &key, sequence, marks(&[place])).await);
    }
    expect_problem(409, "stale_sequence", gateway.vote(&id, &key, 4, marks(&[0])).await);
    let (_, election) = gateway.get(&format!("/elections/{id}"), Some(&alice)).await;
    assert_eq!(
        json!([election["my_sequence"], election["voted"], election["ballots"], election["reason"]]),
        json!([5, 1, 3, null])
    );
    let (_, result) = gateway.get(&format!("/elections/{id}/results"), Some(&alice)).await;
    assert_eq!(json!([result["candidates"][0]["name"], result["candidates"][0]["votes"]]), json!(["Alan", 1]));
    let (_, single) = gateway.get(&format!("/elections/{id}/results?votes=9"), Some(&alice)).await;
    assert_eq!(single["votes"].as_array().unwrap().len(), 1, "those replaced are not shown: {single}");
    assert_eq!(single["votes"][0]["candidate_id"], "0-2");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn several_may_open_or_close_an_election_at_the_same_moment() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    for _ in 0..5 {
        let id = gateway.announce(&admin, |_| {}).await;
        let path = format!("/elections/{id}/open");
        let open = || gateway.post(&path, Some(&admin), json!({}));
        // A request that arrives after the opening gets the usual refusal. None hangs or fails otherwise.
        let opened = <[_; 4]>::from(tokio::join!(open(), open(), open(), open()));
        let is_told = |(status, answer): &(u16, Value)| match *status {
            200 => answer["phase"] == "open",
            _ => (*status, &answer["code"]) == (409, &json!("wrong_phase")),
        };
        assert!(opened.iter().all(is_told) && opened.iter().any(|(status, _)| *status == 200), "{opened:?}");
        let path = format!("/elections/{id}/close");
        let close = || gateway.post(&path, Some(&admin), json!({"publish": false}));
        for (status, answer) in <[_; 4]>::from(tokio::join!(close(), close(), close(), close())) {
            assert_eq!((status, &answer["phase"]), (200, &json!("tallied")), "{answer}");
        }
        let (_, published) = gateway.post(&path, Some(&admin), json!({})).await;
        assert_eq!(published["phase"], "published", "{published}");
        let (status, again) = gateway.post(&path, Some(&admin), json!({})).await;
        assert_eq!((status, &again["code"]), (409, &json!("wrong_phase")), "what is published is not closed again: {again}");
    }
    let draft = gateway.draft(&admin, |_| {}).await;
    expect_problem(409, "wrong_phase", gateway.step(&draft, "close", &admin).await);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_was_refused_a_moment_ago_is_refused_again_at_once() {
    let gateway = Gateway::with_four_authorities(roomy(), never_settle).await;
    let admin = gateway.login("admin").await;
    let id = gateway.open(&admin, |_| {}).await;
    for _ in 0..2 {
        expect_problem(409, "wrong_phase", gateway.step(&id, "open", &admin).await);
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn approvals_blanks_and_several_contests_are_counted() {
    let gateway = Gateway::with_four_authorities(roomy(), |_| {}).await;
    let (admin, alice, bob) = (gateway.login("admin").await, gateway.login("alice").await, gateway.login("bob").await);
    let options = json!([{"name": "Mon"}, {"name": "Tue"}, {"name": "Wed", "description": "late"}]);
    let id = gateway
        .open(&admin, |new| {
            new.as_object_mut().unwrap().remove("candidates");
            new["results"] = json!("public");
            new["contests"] = json!([
                {"title": "Days", "method": "approval", "seats": 2, "options": options},
                {"title": "Yes?", "method": "plurality", "options": [{"name": "Yes"}, {"name": "No"}]}
            ]);
        })
        .await;
    gateway.certify(&id, &alice, &key_of(1)).await;
    gateway.certify(&id, &bob, &key_of(2)).await;
    let votes = [
        (key_of(1), vec![Selection::Marks(vec![0, 2]), Selection::Blank]),
        (key_of(2), vec![Selection::Marks(vec![2]), Selection::Marks(vec![1])]),
    ];
    for (key, selections) in votes {
        let ballot = gateway.ballot(&id, &key, 1, selections.clone()).await;
        let body = json!({"ballot": STANDARD.encode(ballot.to_canonical()), "selections": selections});
        expect_status(201, gateway.ask(Method::PUT, &format!("/votes/{id}"), None, Some(body)).await);
    }
    // Public results need no session, and no close.
    let (status, result) = gateway.get(&format!("/elections/{id}/results"), None).await;
    assert_eq!(status, 200);
    let days: Vec<_> =
        result["contests"][0]["options"].as_array().unwrap().iter().map(|o| json!([o["name"], o["votes"]])).collect();
    assert_eq!(days, [json!(["Wed", 3]), json!(["Mon", 1]), json!(["Tue", 0])]);
    assert_eq!(json!([result["contests"][1]["blank"], result["contests"][1]["ballots"]]), json!([1, 2]));

    // Close without publishing, then publish. No further step is possible.
    let close = format!("/elections/{id}/close");
    assert_eq!(gateway.post(&close, Some(&admin), json!({"publish": false})).await.1["phase"], "tallied");
    let publish = format!("/elections/{id}/publish-result");
    assert_eq!(gateway.post(&publish, Some(&admin), json!({})).await.1["phase"], "published");
    assert_eq!(gateway.post(&publish, Some(&admin), json!({})).await.1["code"], "wrong_phase");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn fixed_times_are_kept_without_anyone() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let alice = gateway.login("alice").await;
    let now = gateway.network.clock().now();
    let after = |seconds| now.saturating_add(std::time::Duration::from_secs(seconds)).to_string();
    let id = gateway
        .announce(&admin, |new| {
            (new["timing"], new["start_date"], new["end_date"]) = (json!("fixed"), json!(after(3)), json!(after(7)));
        })
        .await;
    let path = format!("/elections/{id}");
    assert_eq!(gateway.post(&format!("{path}/close"), Some(&admin), json!({})).await.1["code"], "wrong_phase");

    // Wait for each phase by polling the events, as a client does.
    let (mut cursor, mut phases) = ("0.0".to_owned(), Vec::new());
    let watching = async {
        while phases.last().map(String::as_str) != Some("published") {
            let page = expect_status(200, gateway.get(&format!("{path}/events?after={cursor}&wait_ms=20000"), Some(&alice)).await);
            for event in page["events"].as_array().unwrap() {
                phases.extend(event["phase"].as_str().map(str::to_owned));
                if event["phase"] == "open" {
                    assert!(event["at"].as_str().unwrap() >= after(3).as_str(), "not before its time");
                    gateway.certify(&id, &alice, &key_of(1)).await;
                    assert_eq!(gateway.vote(&id, &key_of(1), 1, marks(&[0])).await.0, 201);
                }
            }
            cursor = page["next"].as_str().unwrap().to_owned();
        }
    };
    tokio::time::timeout(support::PATIENCE, watching).await.expect("the election runs by itself");
    assert_eq!(phases, ["draft", "ready", "scheduled", "open", "closed", "tallied", "published"]);
    assert_eq!(gateway.get(&format!("{path}/results"), None).await.1["total_votes"], 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_administrators_run_elections() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let alice = gateway.login("alice").await;
    let id = gateway.draft(&admin, |_| {}).await;
    let routes = [
        (Method::POST, "/elections".to_owned(), support::new_election()),
        (Method::PUT, format!("/elections/{id}"), support::new_election()),
        (Method::POST, format!("/elections/{id}/publish"), json!({})),
        (Method::POST, format!("/elections/{id}/open"), json!({})),
        (Method::POST, format!("/elections/{id}/close"), json!({})),
        (Method::POST, format!("/elections/{id}/publish-result"), json!({})),
        (Method::POST, format!("/elections/{id}/cancel"), json!({"reason": "no"})),
        (Method::POST, format!("/elections/{id}/voters"), json!({"voters": []})),
        (Method::GET, format!("/elections/{id}/voters"), Value::Null),
        (Method::POST, format!("/elections/{id}/credentials"), json!({"credentials": []})),
    ];
    let before = gateway.election(&id).digest();
    for (method, path, body) in routes {
        let body = Some(body).filter(|body| !body.is_null());
        let (status, problem) = gateway.ask(method.clone(), &path, None, body.clone()).await;
        assert_eq!((status, &problem["code"]), (401, &json!("not_signed_in")), "{method} {path}");
        let (status, problem) = gateway.ask(method.clone(), &path, Some(&alice), body).await;
        assert_eq!((status, &problem["code"]), (403, &json!("role_required")), "{method} {path}");
    }
    for path in ["/auth/me".to_owned(), "/user/voted-elections".to_owned()] {
        assert_eq!(gateway.get(&path, None).await.0, 401, "{path}");
    }
    assert_eq!(gateway.election(&id).digest(), before);
    let reason = json!({"reason": "Nobody stood for office"});
    let election = expect_status(200, gateway.post(&format!("/elections/{id}/cancel"), Some(&admin), reason).await);
    assert_eq!((&election["phase"], &election["cancel_reason"]), (&json!("cancelled"), &json!("Nobody stood for office")));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pages_health_and_metrics() {
    let config = voting_gateway::Config { allowed_origins: vec!["https://vote.example".to_owned()], ..roomy() };
    let broken = std::sync::Arc::new(std::sync::atomic::AtomicBool::new(false));
    let check = broken.clone();
    let gateway = Gateway::with_four_authorities(config, move |backend| {
        let check: std::sync::Arc<dyn Fn() -> Result<String, String> + Send + Sync> = std::sync::Arc::new(move || {
            if check.load(std::sync::atomic::Ordering::SeqCst) { Err("out of order".to_owned()) } else { Ok("fine".to_owned()) }
        });
        backend.checks.push(("test", check));
    })
    .await;
    gateway.login("alice").await;
    let network = gateway.get("/network", None).await.1;
    assert_eq!(["quorum", "byzantine_safe", "down_tolerated"].map(|field| network[field].as_u64()), [3, 1, 1].map(Some));
    assert_eq!(network["authorities"][3]["name"], "authority-3");
    assert_eq!(network["single_server"], true);

    for path in ["/", "/docs", "/style.css", "/openapi.json", "/healthz", "/readyz", "/metrics", "/version", "/network", "/nothing"]
    {
        let answer = gateway.http.get(gateway.url(path)).send().await.unwrap();
        assert_eq!(answer.status(), if path == "/nothing" { 404 } else { 200 }, "{path}");
        for header in
            ["content-security-policy", "x-content-type-options", "referrer-policy", "cross-origin-opener-policy", "x-request-id"]
        {
            assert!(answer.headers().contains_key(header), "{path}: {header}");
        }
        let csp = answer.headers()["content-security-policy"].to_str().unwrap().to_owned();
        assert!(!csp.contains("unsafe") && csp.contains("frame-ancestors 'none'"), "{csp}");
        let text = answer.text().await.unwrap();
        if matches!(path, "/" | "/docs") {
            assert!(!text.replace("<script type=\"module\" blocking=\"render\" crossorigin src=\"/", "").contains("<script"));
            for outside in ["style=", "<style", "onclick", "onload", "src=\"http", "href=\"http", "@import"] {
                assert!(!text.contains(outside), "{path}: {outside}");
            }
        }
        if path == "/metrics" {
            assert!(text.contains("http_requests_total") && !text.contains('@') && !text.contains("alice"), "{text}");
            for metric in text.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()) {
                assert!(text.contains(&format!("# HELP {metric} ")), "{metric} is not explained");
            }
        }
    }

    broken.store(true, std::sync::atomic::Ordering::SeqCst);
    let answer = gateway.http.get(gateway.url("/readyz")).send().await.unwrap();
    assert_eq!(answer.status(), 503);
    let report: Value = answer.json().await.unwrap();
    let failing: Vec<_> = report["checks"].as_array().unwrap().iter().filter(|check| check["ok"] == false).collect();
    assert_eq!((failing.len(), &failing[0]["name"], &failing[0]["detail"]), (1, &json!("test"), &json!("out of order")));
    assert_eq!(gateway.http.get(gateway.url("/healthz")).send().await.unwrap().status(), 200);

    // Only the listed origin gets CORS headers. Other origins, including the gateway's own, get a response without them.
    for (origin, allowed) in [("https://vote.example", true), ("https://evil.example", false), ("null", false)] {
        let preflight = gateway
            .http
            .request(Method::OPTIONS, gateway.url("/auth/login"))
            .header("origin", origin)
            .header("access-control-request-method", "POST");
        let preflight = preflight.send().await.unwrap();
        assert_eq!(preflight.status() == 204, allowed, "{origin}");
        let answer = gateway.http.get(gateway.url("/elections")).header("origin", origin).send().await.unwrap();
        assert_eq!(answer.status(), 200);
        for answer in [preflight, answer] {
            let granted = answer.headers().get("access-control-allow-origin").map(|value| value.to_str().unwrap());
            assert_eq!(granted, allowed.then_some(origin));
            if answer.status() == 405 {
                assert!(answer.text().await.unwrap().contains("`allowed_origins`"));
            }
        }
    }
    gateway.stop().await;
}

/// As texts, these times have the opposite order.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn elections_are_listed_by_the_time_of_their_start() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let starts = ["2026-01-01T00:00:00Z", "2026-01-01T00:00:00.1Z", "2026-01-01T00:00:00.15Z"];
    for start in starts {
        gateway.draft(&admin, |new| new["start_date"] = json!(start)).await;
    }
    let (_, listed) = gateway.get("/elections", Some(&admin)).await;
    assert_eq!(listed.as_array().unwrap().iter().map(|item| &item["start_date"]).collect::<Vec<_>>(), starts);
    gateway.stop().await;
}
