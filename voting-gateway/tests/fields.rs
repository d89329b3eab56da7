//! An invalid election is refused with the field and its limit.

use serde_json::{Value, json};

use crate::support::{Gateway, answer_to};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_refusal_names_the_field_and_the_limit() {
    let (gateway, admin) = Gateway::with_admin().await;
    let contest = json!({"title": "Chair", "method": "approval", "options": [{"name": "Ada"}, {"name": "Grace"}]});
    let attachment = json!({"name": "Minutes", "sha256": "00".repeat(32), "bytes": 1});
    let long = "ä".repeat(151);
    let many: Vec<_> = (0..201).map(|number| json!({"name": number.to_string()})).collect();
    let of_election = [
        (json!({"title": long}), "title", Some(300)),
        (json!({"title": ""}), "title", None),
        (json!({"description": "a".repeat(4_001)}), "description", Some(4_000)),
        (json!({"contests": vec![&contest; 51]}), "contests", Some(50)),
        (json!({"start_date": "soon"}), "start_date", None),
        (json!({"start_date": "2098-01-01T00:00:00Z"}), "end_date", None),
        (json!({"start_date": "2000-01-01T00:00:00Z", "end_date": "2001-01-01T00:00:00Z"}), "end_date", None),
        (json!({"start_date": "2098-01-01T00:00:00Z", "end_date": "2097-01-01T00:00:00Z"}), "end_date", None),
        (json!({"secrecy": "sealed"}), "sealing", None),
        (json!({"sealing": {"trustees": [{"name": long}]}}), "sealing.trustees[0].name", Some(300)),
        (json!({"sealing": {"trustees": [{"name": "Ada", "key": "x"}]}}), "sealing.trustees[0].key", None),
        (json!({"sealing": {"trustees": [{"name": "Ada"}], "min_ballots": 0}}), "sealing.min_ballots", None),
    ];
    let of_contest = [
        (json!({"title": long}), "contests[1].title", Some(300)),
        (json!({"options": [{"name": "Ada"}, {"name": long}]}), "contests[1].options[1].name", Some(300)),
        (json!({"options": [{"name": "Ada"}, {"name": "Ada"}]}), "contests[1].options", None),
        (json!({"max": 3}), "contests[1].max", Some(2)),
        (json!({"min": 2, "max": 1}), "contests[1].min", Some(1)),
        (json!({"seats": 1001}), "contests[1].seats", Some(1000)),
        (json!({"method": "borda", "options": many}), "contests[1].options", Some(200)),
        (json!({"method": "instant-runoff", "seats": 2}), "contests[1].seats", Some(1)),
        (json!({"method": "dhondt", "max": 2}), "contests[1].max", Some(1)),
        (json!({"method": "score", "max_score": 101}), "contests[1].max_score", Some(100)),
        (json!({"max_score": 5}), "contests[1].max_score", Some(0)),
        (json!({"quorum_percent": 101}), "contests[1].quorum_percent", Some(100)),
        (json!({"withdrawn": [0, 1]}), "contests[1].withdrawn", None),
        // With several faults, the field belongs to the one that the detail names.
        (json!({"max_score": 5, "quorum_percent": 101, "withdrawn": [0]}), "contests[1].max_score", Some(0)),
        (json!({"method": "dhondt", "max": 1, "ties": "fail", "withdrawn": [0, 1]}), "contests[1].method", None),
        (json!({"ties": "fail", "tie_order": ["Grace", "Ada"], "withdrawn": [0]}), "contests[1].method", None),
        (json!({"tie_order": ["Alan"]}), "contests[1].tie_order", None),
        (json!({"text": "a".repeat(20_001)}), "contests[1].text", Some(20_000)),
        (json!({"attachments": vec![attachment; 11]}), "contests[1].attachments", Some(10)),
        (json!({"reopen": 2}), "contests[1].reopen", None),
    ];
    let changed = |mut object: Value, changes: Value| {
        object.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
        object
    };
    let of_contest =
        of_contest.map(|(changes, field, limit)| (json!({"contests": [contest, changed(contest.clone(), changes)]}), field, limit));
    for (changes, field, limit) in of_election.into_iter().chain(of_contest) {
        let new = changed(json!({"title": "Board", "contests": [contest]}), changes);
        let (_, problem) = gateway.post("/elections", Some(&admin), new).await;
        let got = (problem["code"].as_str(), problem["field"].as_str(), problem["limit"].as_u64());
        assert_eq!(got, (Some("invalid_definition"), Some(field), limit), "{problem}");
        if field == "end_date" || field.ends_with("tie_order") {
            let sentences = &problem["translations"];
            assert!(!sentences["en"].as_str().unwrap().to_lowercase().starts_with(field), "{problem}");
            assert!(sentences["de"].is_string(), "{problem}");
        }
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_misspelt_field_gets_a_suggestion() {
    let (gateway, admin) = Gateway::with_admin().await;
    let motion = json!({"title": "Board", "contests": [{"title": "Dues", "motion": true, "majorty": "two-thirds"}]});
    let upload = json!({"file": "", "choises": {}});
    for (path, kind, body, code, meant) in [
        ("/elections", "application/json", json!({"titel": "Board"}), "invalid_request", "title"),
        ("/elections", "application/json", motion, "unknown_field", "majority"),
        ("/members", "application/vnd.voting.list+json", upload, "unknown_field", "choices"),
    ] {
        let request = gateway.http.post(gateway.url(path)).bearer_auth(&admin).header("content-type", kind);
        let (_, problem) = answer_to(request.body(body.to_string())).await;
        assert_eq!(problem["code"], code, "{problem}");
        assert!(problem["detail"].as_str().unwrap().ends_with(&format!("; did you mean `{meant}`?")), "{problem}");
    }
    gateway.stop().await;
}
