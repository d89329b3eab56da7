//! Keeps the passwords in addresses out of messages.

/// Hides the user and the password of the URLs in a text, such as an error that quotes a line of a file.
///
/// The text may be malformed, so all between a line's first `://` and its last `@` goes.
pub(crate) fn hide_passwords(text: &str) -> String {
    let mut lines = Vec::new();
    for line in text.split('\n') {
        if let Some((before, rest)) = line.split_once("://")
            && let Some((_, after)) = rest.rsplit_once('@')
        {
            lines.push(format!("{before}://…@{after}"));
        } else {
            lines.push(line.to_owned());
        }
    }
    lines.join("\n")
}
