//! The lists of elections and meetings, page by page.

use reqwest::Method;
use serde_json::{Value, json};

use crate::support::{Gateway, expect_status};

/// Returns the ids on a page, and the cursor of the next one.
async fn page(gateway: &Gateway, token: &str, path: &str) -> (Vec<String>, Option<String>) {
    let response = gateway.send(Method::GET, path, Some(token), None).await;
    assert_eq!(response.status(), 200, "{path}");
    let in_header = response.headers().get("x-next").map(|next| next.to_str().unwrap().to_owned());
    let body: Value = response.json().await.unwrap();
    let items = body.get("meetings").unwrap_or(&body).as_array().unwrap();
    let ids = items.iter().map(|item| item["id"].as_str().unwrap().to_owned()).collect();
    (ids, in_header.or_else(|| body["next"].as_str().map(str::to_owned)))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pages_have_each_item_once_even_if_the_last_one_seen_is_deleted() {
    let (gateway, admin) = Gateway::with_admin().await;
    for (list, mut new) in [("/elections", json!({"candidates": ["Ada", "Bob"], "secrecy": "open"})), ("/meetings", json!({}))] {
        let mut last = Value::Null;
        for title in ["Spring", "Autumn", "Autumn", "Winter"] {
            new["title"] = title.into();
            let created = expect_status(201, gateway.post(list, Some(&admin), new.clone()).await);
            last = created["id"].clone();
        }
        let (all, next) = page(&gateway, &admin, list).await;
        assert_eq!((all.len(), all.last().map(String::as_str), next), (4, last.as_str(), None), "{list}");

        let (first, next) = page(&gateway, &admin, &format!("{list}?limit=1")).await;
        let deleted = gateway.ask(Method::DELETE, &format!("/elections/{}", first[0]), Some(&admin), None).await;
        assert_eq!(deleted.0, 204, "{deleted:?}");
        let (rest, next) = page(&gateway, &admin, &format!("{list}?limit=3&after={}", next.unwrap())).await;
        assert_eq!(([first, rest].concat(), next), (all, None), "{list}");

        let (status, refusal) = gateway.get(&format!("{list}?after=!"), Some(&admin)).await;
        assert_eq!((status, refusal["code"].as_str()), (400, Some("invalid_cursor")), "{list}");
    }
    assert_eq!(page(&gateway, &admin, "/user/voted-elections?limit=1").await, (Vec::new(), None));
    gateway.stop().await;
}
