//! The manual that the gateway carries.

use std::collections::BTreeMap;
use std::path::Path;

use url::Url;
use voting_gateway::mail::Post;

use crate::support::{Gateway, roomy};

/// Returns the values of an attribute in a page.
fn values<'a>(html: &'a str, attribute: &str) -> Vec<&'a str> {
    html.split(&format!(" {attribute}=\"")).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

#[tokio::test]
async fn every_link_of_the_manual_leads_somewhere_also_below_a_path() {
    let post = Post::new(Some("https://example.org/voting".to_owned()), None, 0);
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    let front = gateway.http.get(gateway.url("/voting/manual")).send().await.unwrap().url().clone();
    assert_eq!(front.path(), "/voting/manual/");

    let mut pages = BTreeMap::<String, String>::new();
    let mut links: Vec<Url> = vec![front.clone()];
    while let Some(link) = links.pop() {
        let path = link.path();
        if !pages.contains_key(path) {
            assert!(path.starts_with("/voting/"), "{link} leaves the gateway");
            let answer = gateway.http.get(link.clone()).send().await.unwrap();
            assert_eq!(answer.status(), 200, "{link}");
            let is_page = path.starts_with(front.path()) && answer.headers()["content-type"] == "text/html; charset=utf-8";
            let html = if is_page { answer.text().await.unwrap() } else { String::new() };
            assert!(!html.contains("<script") && !html.contains(" style=\""), "{link} breaks the content security policy");
            let found = [values(&html, "href"), values(&html, "src")].concat().into_iter().map(|value| link.join(value).unwrap());
            links.extend(found.filter(|target| target.origin() == front.origin()));
            pages.insert(path.to_owned(), html);
        }
        assert!(link.fragment().is_none_or(|anchor| values(&pages[path], "id").contains(&anchor)), "{link} has no such heading");
    }
    assert!(pages["/voting/manual/guides/organiser.html"].contains("<title>Running an election</title>"));
    assert!(pages.contains_key("/voting/manual/images/receipt.png") && pages.contains_key("/voting/style.css"));
    gateway.stop().await;
}

#[tokio::test]
async fn the_old_address_of_a_page_leads_to_its_successor_also_below_a_path() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("manual");
    let list = std::fs::read(folder.join("moved.json")).unwrap();
    let moved: BTreeMap<String, String> = serde_json::from_slice(&list).unwrap();
    assert!(moved.contains_key("/guides/draft-files.html"));

    let post = Post::new(Some("https://example.org/voting".to_owned()), None, 0);
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    for (path, successor) in &moved {
        let source = folder.join(path.trim_start_matches('/')).with_extension("md");
        assert!(!source.exists(), "the redirect hides the page {path}");

        let old = Url::parse(&gateway.url(&format!("/voting/manual{path}"))).unwrap();
        let new = old.join(successor).unwrap();
        let answer = gateway.http.get(old).send().await.unwrap();
        assert_eq!(answer.status(), 200, "{path}");
        assert_eq!(answer.url().path(), new.path());
        let html = answer.text().await.unwrap();
        assert!(new.fragment().is_none_or(|anchor| values(&html, "id").contains(&anchor)), "{new} has no such heading");
    }
    gateway.stop().await;
}

#[tokio::test]
async fn the_manual_serves_nothing_but_its_pages() {
    let gateway = Gateway::with_post(roomy(), Post::new(None, None, 0), |_| {}).await;
    for path in ["/manual/nothing.html", "/manual/guides", "/manual/guides/voter.md"] {
        assert_eq!(gateway.http.get(gateway.url(path)).send().await.unwrap().status(), 404, "{path}");
    }
    gateway.stop().await;
}
