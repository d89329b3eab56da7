//! The banner of a practice. It is part of that gateway's index page, so every page has it, and real voters load none of it.

use voting_core::text::escape_html;
use voting_gateway_mail::template::Language;

const END_OF_HEAD: &str = "</head>";
const ROOT: &str = "<div id=\"root\">";

/// Adds the banner to the built index page of a practice at the path `prefix`. The script shows it in the page's language, and keeps
/// the practice out of the browser's own storage.
pub(super) fn added_to(built: &str, prefix: &str) -> String {
    let files = format!(
        "<link rel=\"stylesheet\" href=\"{prefix}/assets/practice.v1.css\"><script src=\"{prefix}/assets/practice.v1.js\"></script>"
    );
    let lines: Vec<String> = Language::all().map(|language| line(language, prefix)).collect();
    let banner = format!("<aside id=\"practice\">{}</aside>", lines.concat());
    built.replacen(END_OF_HEAD, &(files + END_OF_HEAD), 1).replacen(ROOT, &(banner + ROOT), 1)
}

fn line(language: Language, prefix: &str) -> String {
    let [name, text, page] = ["practice-name", "practice-banner", "practice-page"].map(|id| escape_html(&language.text(id)));
    let (tag, hidden) = (language.as_str(), if language == Language::ENGLISH { "" } else { " hidden" });
    format!("<p lang=\"{tag}\"{hidden}><strong>{name}</strong> {text} <a href=\"{prefix}/app/practice\" hidden>{page}</a></p>")
}
