//! What the API shows of a restore on the ledger.

use serde_json::{Value, json};
use voting_core::Timestamp;
use voting_core::entry::Act;
use voting_gateway::api::RestoreModel;

use crate::support::Gateway;
use crate::support::live::Client;

async fn record(gateway: &Gateway, id: &str, copied_at: &str, waited: bool) {
    gateway.act(id.parse().unwrap(), Act::Restore { copied_at: copied_at.parse().unwrap(), waited, until: None }).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_shows_in_its_election_in_the_servers_list_and_in_the_reminder() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let (id, draft) = (gateway.open(&admin, |_| {}).await, gateway.draft(&admin, |_| {}).await);
    let shown = async || gateway.get(&format!("/elections/{id}"), None).await.1;
    let explains = async || {
        let (_, words) = gateway.get(&format!("/mail-words?election={id}"), Some(&admin)).await;
        let body = json!({"kind": "reminder"});
        let (_, mail) = gateway.post(&format!("/elections/{id}/mailings/preview"), Some(&admin), body).await;
        [words, mail].map(|text| text.to_string().contains("restored from a backup"))
    };
    assert_eq!((shown().await.get("restores"), explains().await), (None, [false; 2]));
    assert_eq!(gateway.get("/network/restores", None).await.1, json!({"restores": []}));

    record(&gateway, &id, "2020-01-01T08:00:00Z", true).await;
    assert_eq!((shown().await["restores"][0].get("lost_from"), explains().await), (None, [false; 2]));
    for election in [&id, &draft] {
        record(&gateway, election, "2020-02-01T08:00:00Z", false).await;
    }
    assert_eq!(explains().await, [true; 2]);
    let restores: Vec<RestoreModel> = serde_json::from_value(shown().await["restores"].clone()).unwrap();
    let lost = |at: &str| restores.iter().any(|restore| restore.explains_loss(at.parse::<Timestamp>().unwrap()));
    assert!(lost("2020-02-01T08:00:01Z") && lost("2020-02-01T07:59:59Z"), "a block is dated before it is copied");
    assert!(!lost("2020-02-01T07:00:00Z") && !lost("2099-01-01T00:00:00Z"));
    let (_, listed) = gateway.get("/network/restores", None).await;
    let waited: Vec<&Value> = listed["restores"].as_array().unwrap().iter().map(|restore| &restore["waited"]).collect();
    assert_eq!(waited, [true, false], "each restore once: {listed}");

    // A page that stayed open resumes at a position from the lost blocks.
    let channel = format!("election:{id}:board");
    let mut page = Client::hello(gateway.address, None, json!({ &channel: "999999.0" })).await;
    assert_eq!(page.next_of(&channel).await["t"], "reset");
    assert_eq!(page.next_of(&channel).await["t"], "snapshot");
    drop(page);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_sequence_after_a_restore_names_no_proxy() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let id = gateway.open(&admin, |new| (new["revote"], new["proxies"]) = (json!("last-counts"), json!({"most_held": 1}))).await;
    record(&gateway, &id, "2020-01-01T08:00:00Z", false).await;
    assert_eq!(gateway.get(&format!("/elections/{id}"), None).await.1["least_sequence"], 100);
    gateway.stop().await;
}
