//! Fills a model from a value.
//!
//! Serde's own errors name Rust's types, and no place. A model tells this deserializer which keys, words and numbers it takes, so
//! the messages follow the models without a second list of their fields.

use serde::de::value::{MapDeserializer, SeqDeserializer, StrDeserializer};
use serde::de::{DeserializeOwned, IntoDeserializer, Visitor};
use serde::{Deserializer, forward_to_deserialize_any};
use serde_json::{Value, json};

use super::mistake::{Mistake, choices, cut};
use crate::draft_file::setup::below;

pub(super) const LIST: &str = "a list in [square brackets]";
pub(super) const TABLE: &str = "a table of keys and values";

/// Reads the value at `path` as a `T`.
pub(super) fn model<T: DeserializeOwned>(value: &Value, path: &[String]) -> Result<T, Mistake> {
    T::deserialize(Field { value, path: path.to_vec() }).map_err(|mistake| mistake.within(path))
}

/// Returns the keys of a model.
pub(in crate::draft_file) fn keys_of<T: DeserializeOwned>() -> Vec<&'static str> {
    model::<T>(&json!({"": null}), &[]).err().map(|mistake| mistake.known).unwrap_or_default()
}

struct Field<'a> {
    value: &'a Value,
    path: Vec<String>,
}

impl Field<'_> {
    fn wrong(&self, expected: &str) -> Mistake {
        Mistake::of_type(&self.path, expected, self.value)
    }

    fn whole_number(&self, most: u64) -> Result<u64, Mistake> {
        match self.value.as_u64() {
            Some(number) if number <= most => Ok(number),
            Some(_) => Err(self.wrong("a smaller number")),
            None if self.value.is_i64() => Err(self.wrong("0 or more")),
            None => Err(self.wrong("a whole number")),
        }
    }
}

impl IntoDeserializer<'_, Mistake> for Field<'_> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<'de> Deserializer<'de> for Field<'_> {
    type Error = Mistake;

    forward_to_deserialize_any! {
        i8 i16 i32 i64 f32 f64 char bytes byte_buf unit unit_struct tuple tuple_struct identifier ignored_any
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        match self.value {
            Value::Array(_) => self.deserialize_seq(visitor),
            Value::Object(_) => self.deserialize_map(visitor),
            plain => Value::clone(plain).deserialize_any(visitor).map_err(|error| Mistake::new(&self.path, error)),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_bool(self.value.as_bool().ok_or_else(|| self.wrong("true or false"))?)
    }

    fn deserialize_u8<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_u64(self.whole_number(u64::from(u8::MAX))?)
    }

    fn deserialize_u16<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_u64(self.whole_number(u64::from(u16::MAX))?)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_u64(self.whole_number(u64::from(u32::MAX))?)
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_u64(self.whole_number(u64::MAX)?)
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        match self.value {
            Value::String(text) => visitor.visit_str(text),
            // A year as an option, or a member's number.
            Value::Number(number) if number.is_u64() => visitor.visit_string(number.to_string()),
            _ => Err(self.wrong("a text in quotation marks")),
        }
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        self.deserialize_str(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        if self.value.is_null() {
            return visitor.visit_none();
        }
        let path = self.path.clone();
        visitor.visit_some(self).map_err(|mistake| mistake.within(&path))
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        let items = self.value.as_array().ok_or_else(|| self.wrong(LIST))?;
        let items = items.iter().enumerate().map(|(at, value)| Field { value, path: below(&self.path, at) });
        visitor.visit_seq(SeqDeserializer::<_, Mistake>::new(items)).map_err(|mistake| mistake.within(&self.path))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        let fields = self.value.as_object().ok_or_else(|| self.wrong(TABLE))?;
        let fields = fields.iter().map(|(key, value)| (key.as_str(), Field { value, path: below(&self.path, key) }));
        visitor.visit_map(MapDeserializer::<_, Mistake>::new(fields)).map_err(|mistake| mistake.within(&self.path))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Mistake> {
        let is_known = |key: &str| known.contains(&key);
        let unknown = self.value.as_object().and_then(|fields| fields.keys().find(|key| !is_known(key)));
        match unknown {
            Some(key) => Err(Mistake { path: below(&self.path, key), message: String::new(), known: known.to_vec() }),
            None => self.deserialize_map(visitor),
        }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        words: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Mistake> {
        match self.value.as_str() {
            Some(word) if words.contains(&word) => visitor.visit_enum(StrDeserializer::<Mistake>::new(word)),
            Some(word) => {
                let key = self.path.last().map_or("this", String::as_str);
                Err(Mistake::new(&self.path, format!("`{key}` cannot be \"{}\"; {}", cut(word), choices(word, words))))
            }
            None => Err(self.wrong(&format!("one of \"{}\"", words.join("\", \"")))),
        }
    }
}
