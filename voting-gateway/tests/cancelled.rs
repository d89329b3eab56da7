//! A cancelled election shows no figures to anyone.

use serde_json::json;
use voting_core::election::Phase;

use crate::support::live::Client;
use crate::support::{Gateway, expect_status, key_of, marks};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cancelled_election_has_no_figures_for_nobody() {
    let (gateway, admin) = Gateway::with_admin().await;
    let alice = gateway.login("alice").await;
    for results in ["voters", "public"] {
        let id = gateway.open(&admin, |election| election["results"] = json!(results)).await;
        gateway.certify(&id, &alice, &key_of(1)).await;
        assert_eq!(gateway.vote(&id, &key_of(1), 1, marks(&[0])).await.0, 201);
        let (path, channel) = (format!("/elections/{id}"), |aspect: &str| format!("election:{id}:{aspect}"));
        assert_eq!(gateway.get(&format!("{path}/results"), Some(&alice)).await.1["total_votes"], 1);
        let mut client = Client::hello(gateway.address, Some(&alice), json!({})).await;
        assert_eq!(client.follow(&channel("turnout")).await["data"]["voted"], 1);
        assert_eq!(client.follow(&channel("results")).await["data"]["total_votes"], 1);

        let reason = json!({"reason": "The list of candidates was wrong"});
        assert_eq!(expect_status(200, gateway.post(&format!("{path}/cancel"), Some(&admin), reason).await)["phase"], "cancelled");

        for caller in [None, Some(alice.as_str()), Some(admin.as_str())] {
            for asked in ["results", "bundle"] {
                let (status, problem) = gateway.get(&format!("{path}/{asked}"), caller).await;
                assert_eq!((status, &problem["code"]), (409, &json!("cancelled")), "{asked}: {problem}");
                assert!(problem["detail"].as_str().unwrap().contains("list of candidates was wrong"), "{problem}");
            }
            let (_, election) = gateway.get(&path, caller).await;
            assert_eq!((&election["voted"], &election["ballots"]), (&json!(0), &json!(0)), "{election}");
            let (_, elections) = gateway.get("/elections", caller).await;
            let listed = elections.as_array().unwrap().iter().find(|election| election["id"] == id.as_str()).unwrap();
            assert_eq!(listed["voted"], 0, "{listed}");
        }
        let figures = client.next_event(&channel("turnout"), "turnout").await;
        assert_eq!((&figures["data"]["voted"], &figures["data"]["ballots"]), (&json!(0), &json!(0)), "{figures}");
        let refused = client.follow(&channel("results")).await;
        assert_eq!((&refused["t"], &refused["code"]), (&json!("error"), &json!("cancelled")), "{refused}");
        let list = client.follow("elections").await;
        let listed = list["data"]["elections"].as_array().unwrap().iter().find(|election| election["id"] == id.as_str()).unwrap();
        assert_eq!(listed["voted"], 0, "{listed}");
        assert_eq!(client.follow(&channel("board")).await["data"], json!({"total": 0}));
        let election = gateway.election(&id);
        assert_eq!((election.phase(), election.voted()), (Phase::Cancelled, 1), "the ledger forgets nothing");
    }
    gateway.stop().await;
}
