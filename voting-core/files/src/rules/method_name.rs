//! The name of any count method, whether a contest or only its bylaws can choose it.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;
use voting_count::CountMethodId;
use voting_count::bylaws::FurtherMethod;
use voting_count::internal::Cause;

use crate::english::message;
use crate::syntax::words::{advice_on_choice, cut};

/// A count method. One that both kinds have, such as D'Hondt, is [`MethodName::Usual`].
///
/// This type is final: new methods are further ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MethodName {
    /// One that a contest names itself.
    Usual(CountMethodId),
    /// One that bylaws put in its place.
    Further(FurtherMethod),
}

/// No method has this name.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{}", self.explanation())]
pub struct UnknownMethod(String);

impl UnknownMethod {
    pub(super) fn explanation(&self) -> Cause {
        let known: Vec<_> = MethodName::all().into_iter().map(MethodName::as_str).collect();
        message!("flaw-no-method").with("word", &self.0).with_part("advice", advice_on_choice(&self.0, &known))
    }
}

impl MethodName {
    /// Returns every method once.
    #[must_use]
    pub fn all() -> Vec<Self> {
        let further = FurtherMethod::ALL.iter().copied().map(Self::from).filter(|method| matches!(method, Self::Further(_)));
        CountMethodId::ALL.into_iter().map(Self::Usual).chain(further).collect()
    }

    /// Returns the name used in files and on the command line.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Usual(method) => method.as_str(),
            Self::Further(method) => method.as_str(),
        }
    }

    /// Describes it in one line.
    #[must_use]
    pub fn about(self) -> &'static str {
        match self {
            Self::Usual(method) => method.about(),
            Self::Further(method) => method.title(),
        }
    }

    /// Returns the method that its contest names, unless the options are people on lists.
    #[must_use]
    pub const fn carrier(self) -> CountMethodId {
        match self {
            Self::Usual(method) => method,
            Self::Further(method) => method.carrier(),
        }
    }

    /// Returns what the bylaws must say for it to count.
    pub(super) fn further(self, are_options_people: bool) -> Option<FurtherMethod> {
        let is_needed = |method: &FurtherMethod| are_options_people || matches!(Self::from(*method), Self::Further(_));
        FurtherMethod::ALL.iter().copied().find(|method| method.as_str() == self.as_str()).filter(is_needed)
    }
}

impl From<CountMethodId> for MethodName {
    fn from(method: CountMethodId) -> Self {
        Self::Usual(method)
    }
}

impl From<FurtherMethod> for MethodName {
    fn from(method: FurtherMethod) -> Self {
        if method.as_str() == method.carrier().as_str() { Self::Usual(method.carrier()) } else { Self::Further(method) }
    }
}

impl fmt::Display for MethodName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl FromStr for MethodName {
    type Err = UnknownMethod;

    fn from_str(name: &str) -> Result<Self, UnknownMethod> {
        Self::all().into_iter().find(|method| method.as_str() == name).ok_or_else(|| UnknownMethod(cut(name)))
    }
}

impl Serialize for MethodName {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for MethodName {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}
