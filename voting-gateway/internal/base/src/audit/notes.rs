//! Task-local notes through which any code can add details to the audit record of the current request.

use std::cell::RefCell;

/// The audit details of the current request.
#[derive(Debug, Default)]
pub struct Notes {
    /// The caller's account id, if their requests are logged individually.
    pub officer: Option<String>,
    pub about: Option<String>,
    pub refused: Option<String>,
    /// Whether the response has voting links. The request is then logged even if it only reads.
    pub shows_links: bool,
}

tokio::task_local! {
    static NOTES: RefCell<Notes>;
}

/// Runs a request, and returns its result with the notes taken during it.
pub async fn collect<T>(request: impl Future<Output = T>) -> (T, Notes) {
    NOTES.scope(RefCell::default(), async { (request.await, NOTES.with(RefCell::take)) }).await
}

/// Notes the id under which the caller is logged, if any.
pub fn note_caller(id: Option<&str>) {
    note(|notes| notes.officer = id.map(str::to_owned));
}

/// Notes the request's subject, if its path does not name it.
pub fn note_about(id: &str) {
    note(|notes| notes.about = Some(id.to_owned()));
}

/// Notes that the response has voting links, with which its reader could vote. `about` says which.
pub fn note_links(about: &str) {
    note_about(about);
    note(|notes| notes.shows_links = true);
}

/// Notes the error code with which the request is refused.
pub(crate) fn note_refusal(code: &str) {
    note(|notes| notes.refused = Some(code.to_owned()));
}

fn note(change: impl FnOnce(&mut Notes)) {
    let _ = NOTES.try_with(|notes| change(&mut notes.borrow_mut())); // does nothing outside an audited request
}
