//! The schemas of the frames and payloads of [`voting_api::live`].

use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::Type as _;
pub(super) use voting_api::live::*;

/// Returns the schemas of all frames and payloads. No HTTP operation refers to them, so the framework does not find them.
pub(crate) fn schemas() -> Registry {
    let mut registry = frame_schemas();
    LiveSnapshot::register(&mut registry);
    LiveEvent::register(&mut registry);
    // The released payloads name views, but the frames have the complete models, which the operations describe.
    for view in ["BallotEvent", "ContestResult", "ElectionResult", "LiveTally"] {
        registry.schemas.remove(view);
    }
    // No operation has this one.
    voting_api::full::LiveTally::register(&mut registry);
    registry
}

/// Returns the schemas of all frames, including the field `v`.
fn frame_schemas() -> Registry {
    let mut registry = Registry::new();
    ClientFrame::register(&mut registry);
    ServerFrame::register(&mut registry);
    let version = MetaSchema {
        description: Some("Version of the protocol."),
        enum_items: vec![VERSION.into()],
        ..MetaSchema::new("integer")
    };
    // The framework names the schema of a variant `Union_Struct`.
    let frames: Vec<String> = registry.schemas.keys().filter_map(|name| Some(name.split_once('_')?.1.to_owned())).collect();
    for (_, schema) in registry.schemas.iter_mut().filter(|(name, _)| frames.contains(name)) {
        schema.required.push("v");
        schema.properties.push(("v", MetaSchemaRef::Inline(Box::new(version.clone()))));
    }
    registry
}
