//! A view and its complete model agree on their JSON.

use serde::Deserialize as _;
use serde_json::{Value, json};
use voting_core::testing::{TestChain, definition};

use crate::models::{self as view, full, merged};

fn question() -> Value {
    let hash = "ab".repeat(32);
    json!({
        "required_majority": {"numerator": 3, "denominator": 4, "comparison": "at-least", "base": "cast"},
        "motion": true, "text": "In full", "attachments": [{"name": "Draft", "sha256": hash, "bytes": 7}], "reopen": 1,
        "presentations": [{"option": 0, "photo": hash}], "by_head": true,
    })
}

#[test]
fn a_request_has_the_bytes_that_stored_idempotency_keys_know() {
    let plain = json!({"title": "Chair", "method": "plurality", "options": []});
    let mut motion = question();
    motion["title"] = json!("Amend?");
    for mut request in [
        json!({"title": "Board", "candidates": ["Ada"]}),
        json!({"title": "Board", "contests": [plain]}),
        json!({"title": "Board", "contests": [plain], "paper": "first-wins"}),
        json!({"title": "Board", "contests": [plain, motion]}),
    ] {
        let released = view::NewCharter::deserialize(&request).unwrap();
        let bytes = serde_json::to_string(&released).unwrap();
        for complete in [full::NewElection::deserialize(&request).unwrap(), released.into()] {
            assert_eq!(serde_json::to_string(&complete.in_stable_order()).unwrap(), bytes);
        }
        request["papers"] = json!("first-wins");
        assert!(full::NewElection::deserialize(&request).is_err());
    }
    let vote = json!({"contests": [plain, motion]});
    assert_eq!(json!(full::NewVote::deserialize(&vote).unwrap()), json!(view::NewVoteCharter::deserialize(&vote).unwrap()));
}

#[test]
fn an_election_converts_to_the_views_that_its_json_gives() {
    let (definition, chain) = (definition(1, &["Ada", "Bob"]), TestChain::new(4).chain());
    let older = json!({
        "id": definition.id, "title": definition.title, "contests": definition.contests, "phase": "open",
        "start_date": definition.opens_at, "end_date": definition.closes_at, "timing": definition.timing,
        "revote": definition.revote, "secrecy": "open", "results": definition.results,
        "chain": chain, "context": definition.context(chain),
    });
    let notes = json!({"contests": [question()], "paper": "first-wins", "least_sequence": 9, "proxies": {"most_held": 2}});
    for response in [merged(&older, &notes).unwrap(), older] {
        let complete = full::Election::deserialize(&response).unwrap();
        let (model, notes) = (view::Election::from(complete.clone()), view::ElectionNotes::from(complete.clone()));
        assert_eq!(json!(model), json!(view::Election::deserialize(&response).unwrap()));
        assert_eq!(json!(notes), json!(view::ElectionNotes::deserialize(&response).unwrap()));
        assert_eq!(merged(&model, &notes).unwrap(), json!(complete));
        assert_eq!(notes.terms(), complete.terms());
    }
}

#[cfg(feature = "openapi")]
#[test]
fn a_complete_model_has_the_fields_of_its_view_and_requires_no_others() {
    use poem_openapi::registry::{MetaSchema, Registry};
    use poem_openapi::types::Type;

    fn schema<T: Type>() -> MetaSchema {
        Registry::new().create_fake_schema::<T>()
    }
    macro_rules! pairs {
        ($($name:ident)+) => { [$((stringify!($name), schema::<view::$name>(), schema::<full::$name>())),+] };
    }
    let pairs = pairs!(
        MailingModel Mailings MailingPage OutboxMail
        Election ContestModel DisclosureModel ElectionListItem ElectionResult ContestResult Meeting MeetingList MeetingVote
        MeetingMember MeetingMembers Standing PaperStatus SecrecyModel ErasureStatus MemberErased NewElection NewContest NewVote
        NewCopySetup CopySetupState ReceiptModel BallotStatus BallotEvent Events Network StandingVote StandingBallot
        HeldProxy Holder Holders MemberChanges MemberReview MemberExport
        VotersAdded ListReview RollFilled VotersRemoved LateRequest LateRequests AudienceList Team Helpers
    );
    for (name, released, complete) in pairs {
        assert_eq!(released.required, complete.required, "{name}");
        for (field, _) in &released.properties {
            assert!(complete.properties.iter().any(|(known, _)| known == field), "{name}.{field}");
        }
    }
}
