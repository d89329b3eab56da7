//! Says a gateway's refusal in the terms of the file.

use voting_api::full::NewElection;
use voting_core::Timestamp;

use super::read::Reading;
use crate::system::now;

/// How the gateway begins if the dates are in the wrong order. It goes on to name fields that no file has.
const WRONG_ORDER: &str = "the election must open before it closes";
/// The gateway's advice for a ranking with several seats.
const CHOOSE_STV: &str = "choose a single transferable vote";

/// Returns a refusal's explanation. One that it does not know stays as it is.
pub(super) fn reworded(detail: &str, reading: &Reading) -> String {
    let request = &reading.setup.request;
    if !detail.starts_with(WRONG_ORDER) {
        let detail = with_title(detail, request).unwrap_or_else(|| detail.to_owned());
        return detail.replace(CHOOSE_STV, &format!("{CHOOSE_STV}, such as method = \"scottish-stv\""));
    }
    if request.end_date.parse::<Timestamp>().is_ok_and(|end| end <= now()) {
        return format!("end_date {} has passed", request.end_date);
    }
    let is_usual = reading.relative.iter().any(|(key, typed)| *key == "end_date" && typed == "+7d");
    let usual = if is_usual { "; by default, it is seven days from now" } else { "" };
    format!("end_date must be later than start_date{usual}")
}

/// Names the question, if an explanation begins with its index.
fn with_title(detail: &str, request: &NewElection) -> Option<String> {
    let (index, rest) = detail.strip_prefix("contests[")?.split_once(']')?;
    let title = &request.contests.as_ref()?.get(index.parse::<usize>().ok()?)?.title;
    let rest = rest.strip_prefix('.').map_or_else(|| rest.to_owned(), |field| format!(": {field}"));
    (!title.is_empty()).then(|| format!("the question `{title:.60}`{rest}"))
}
