//! Removes what editors leave in a text unseen, and an election refuses: decomposed accents, and spaces at either end.

use std::collections::BTreeSet;

use serde_json::Value;
use unicode_normalization::UnicodeNormalization as _;

/// Tidies all texts and keys. A file's name must match the disk byte by byte, so the texts under a key that `names_files` stay.
pub fn tidy(value: &mut Value, names_files: fn(&str) -> bool) {
    match value {
        Value::String(text) => *text = tidy_text(text),
        Value::Array(items) => {
            for item in items {
                tidy(item, names_files);
            }
        }
        Value::Object(fields) => {
            let typed = std::mem::take(fields);
            let keys: BTreeSet<String> = typed.keys().cloned().collect();
            for (key, mut item) in typed {
                if item.is_object() || !names_files(&key) {
                    tidy(&mut item, names_files);
                }
                // Two keys must not become one, which would lose a value.
                let tidy_key = tidy_text(&key);
                let is_taken = keys.contains(&tidy_key) || fields.contains_key(&tidy_key);
                fields.insert(if is_taken { key } else { tidy_key }, item);
            }
        }
        _ => {}
    }
}

fn tidy_text(text: &str) -> String {
    text.trim().nfc().collect()
}
