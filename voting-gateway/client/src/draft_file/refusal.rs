//! Says a gateway's refusal in the terms of the file. It goes by the field that the refusal names, and by what the file has there.

use voting_api::full::NewElection;
use voting_core::Timestamp;
use voting_core::election::CountMethodId;

use super::read::Reading;
use crate::system::now;

/// Returns the explanation of a refusal about `field`. One about any other field stays as it is.
pub(super) fn reworded(detail: &str, field: &str, reading: &Reading) -> String {
    let reworded = if field == "end_date" { about_end(reading) } else { about_question(detail, field, &reading.setup.request) };
    reworded.unwrap_or_else(|| detail.to_owned())
}

/// The gateway's own words for dates in the wrong order name fields that no file has.
fn about_end(reading: &Reading) -> Option<String> {
    let request = &reading.setup.request;
    let end = request.end_date.parse::<Timestamp>().ok()?;
    if end <= now() {
        return Some(format!("end_date {} has passed", request.end_date));
    }
    if request.start_date.parse::<Timestamp>().ok()? < end {
        return None;
    }
    let is_usual = reading.relative.iter().any(|(key, typed)| *key == "end_date" && typed == "+7d");
    let usual = if is_usual { "; by default, it is seven days from now" } else { "" };
    Some(format!("end_date must be later than start_date{usual}"))
}

/// Puts the question's title in the place of its path, and shows how a file chooses a method for several seats.
fn about_question(detail: &str, field: &str, request: &NewElection) -> Option<String> {
    let (path, key) = field.split_once('.').unwrap_or((field, ""));
    let (_, contest) = request.contests.iter().flatten().enumerate().find(|(at, _)| path == format!("contests[{at}]"))?;
    let mut detail = detail.to_owned();
    if !contest.title.is_empty() {
        let named = format!("the question `{:.60}`", contest.title);
        detail = detail.replace(&format!("{path}."), &format!("{path}: ")).replace(path, &named);
    }
    // With more seats than options, the refusal may be about that instead.
    let has_several_seats = contest.seats.is_some_and(|seats| (2..=contest.options.len()).contains(&usize::from(seats)));
    if key == "seats" && has_several_seats && CountMethodId::from(contest.method).fills_one_seat() {
        detail.push_str(", such as method = \"scottish-stv\"");
    }
    Some(detail)
}
