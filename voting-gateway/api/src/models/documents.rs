//! The documents that travel as JSON objects, exactly as `voting_core` writes them.
//!
//! They stay JSON until somebody asks for their type. So a response of a newer gateway can still be read, and a draft that is sent
//! back loses no key.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use voting_core::count::bylaws::Bylaws;
use voting_core::count::findings::Findings;

use super::fields::{InvalidField, parse};

macro_rules! document {
    ($(#[doc = $about:literal])+ $name:ident, $description:literal) => {
        $(#[doc = $about])+
        #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(Map<String, Value>);

        impl $name {
            /// Returns its JSON.
            #[must_use]
            pub fn to_value(&self) -> Value {
                Value::Object(self.0.clone())
            }
        }

        impl From<Map<String, Value>> for $name {
            fn from(fields: Map<String, Value>) -> Self {
                Self(fields)
            }
        }

        #[cfg(feature = "openapi")]
        const _: () = {
            use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
            use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};

            impl Type for $name {
                const IS_REQUIRED: bool = true;
                type RawValueType = Self;
                type RawElementValueType = Self;

                fn name() -> std::borrow::Cow<'static, str> {
                    stringify!($name).into()
                }

                fn schema_ref() -> MetaSchemaRef {
                    MetaSchemaRef::Reference(stringify!($name).to_owned())
                }

                fn register(registry: &mut Registry) {
                    registry.create_schema::<Self, _>(stringify!($name).to_owned(), |_| MetaSchema {
                        description: Some($description),
                        additional_properties: Some(Box::new(Value::schema_ref())),
                        ..MetaSchema::new("object")
                    });
                }

                fn as_raw_value(&self) -> Option<&Self> {
                    Some(self)
                }

                fn raw_element_iter<'a>(&'a self) -> Box<dyn Iterator<Item = &'a Self> + 'a> {
                    Box::new(std::iter::once(self))
                }
            }

            impl ParseFromJSON for $name {
                fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
                    match value.unwrap_or_default() {
                        Value::Object(fields) => Ok(Self(fields)),
                        other => Err(ParseError::expected_type(other)),
                    }
                }
            }

            impl ToJSON for $name {
                fn to_json(&self) -> Option<Value> {
                    Some(self.to_value())
                }
            }
        };
    };
}

document!(
    /// A question's own rules, with the keys of a rules file. The default has none.
    ///
    /// ```
    /// use voting_api::RulesDocument;
    /// use voting_core::count::bylaws::Bylaws;
    ///
    /// let mut bylaws = Bylaws::default();
    /// bylaws.substitutes = 2;
    /// let document = RulesDocument::from(&bylaws);
    /// assert_eq!(document.to_value(), serde_json::json!({"substitutes": 2}));
    /// assert_eq!(document.bylaws(), Ok(bylaws));
    /// ```
    RulesDocument,
    "A question's own rules: conditions, limits, lists, seats and steps for ties. It has the keys of a rules file, which docs/reference/rules.md lists."
);

document!(
    /// What a count found under a question's own rules.
    FindingsDocument,
    "What a count found under a question's own rules: the conditions with their figures, who has which seat, and why others have none. docs/reference/rules.md lists its keys."
);

impl RulesDocument {
    /// Writes a rules file, or anything else that is an object with its keys.
    #[must_use]
    pub fn of(rules: &impl Serialize) -> Self {
        Self(fields_of(rules))
    }

    /// Parses the rules of a response. Those of a request may have further keys, such as `seats`, which this refuses.
    pub fn bylaws(&self) -> Result<Bylaws, InvalidField> {
        parse("rules", self)
    }

    /// Returns the document of a response, which is omitted if there are no rules.
    pub(super) fn unless_empty(bylaws: &Bylaws) -> Option<Self> {
        (!bylaws.is_empty()).then(|| bylaws.into())
    }
}

impl From<&Bylaws> for RulesDocument {
    fn from(bylaws: &Bylaws) -> Self {
        Self::of(bylaws)
    }
}

impl FindingsDocument {
    /// Parses the findings.
    pub fn findings(&self) -> Result<Findings, InvalidField> {
        parse("findings", self)
    }
}

impl From<&Findings> for FindingsDocument {
    fn from(findings: &Findings) -> Self {
        Self(fields_of(findings))
    }
}

fn fields_of(document: &impl Serialize) -> Map<String, Value> {
    match serde_json::to_value(document) {
        Ok(Value::Object(fields)) => fields,
        _ => Map::new(),
    }
}
