//! Every input accepts names with joiners, which Persian, Sinhala and emoji need.

use serde_json::{Value, json};

use crate::support::Gateway;

const ALI_REZA: &str = "علی\u{200c}رضا";
const SHRI: &str = "ශ්\u{200d}රී";
const SCIENTIST: &str = "👩\u{200d}🔬";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn joiners_come_back_as_they_were_given() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway
        .draft(&admin, |new| {
            new["title"] = json!(SHRI);
            new["candidates"] = json!([ALI_REZA, SHRI, SCIENTIST]);
        })
        .await;
    let (_, election) = gateway.get(&format!("/elections/{id}"), Some(&admin)).await;
    let options = election["contests"][0]["options"].as_array().unwrap();
    let names: Vec<&Value> = options.iter().map(|option| &option["name"]).collect();
    assert_eq!((&election["title"], names), (&json!(SHRI), vec![&json!(ALI_REZA), &json!(SHRI), &json!(SCIENTIST)]));

    let voters = json!({"voters": [{"email": "ali@example.org", "name": ALI_REZA}]});
    let (status, added) = gateway.post(&format!("/elections/{id}/voters"), Some(&admin), voters).await;
    assert_eq!((status, &added["added"]), (200, &json!(1)), "{added}");
    let person = json!({"email": "ali@example.org", "name": ALI_REZA, "roles": ["organiser"]});
    let (status, invited) = gateway.post("/people", Some(&admin), person).await;
    assert_eq!((status, &invited["person"]["name"]), (201, &json!(ALI_REZA)), "{invited}");
    gateway.stop().await;
}
