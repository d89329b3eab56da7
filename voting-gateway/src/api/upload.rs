//! The body of every request that brings a list of people.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::HeaderMap;
use poem_openapi::ApiRequest;
use poem_openapi::payload::{Binary, Json};
use voting_api::codes::Code;
use voting_core::formats::table::TableError;
use voting_gateway_base::problem::{LineError, Problem};
use voting_gateway_lists::columns::{ParsedList, read_members};
use voting_gateway_rolls::roll::{self, ParseOptions};

use super::models::full::NewVoters;
use super::models::{Ignored, ListChoices, ListReading, ListUpload, RowWindow};
use crate::middleware::body::ORIGINAL_CONTENT_TYPE;
use crate::state::GatewayState;

/// Voters as a file of any kind, or as JSON.
#[derive(ApiRequest)]
pub(super) enum VoterList {
    /// Text with commas, semicolons or tabs between its columns.
    #[oai(content_type = "text/csv")]
    Csv(Binary<Vec<u8>>),
    /// Tab-separated text.
    #[oai(content_type = "text/tab-separated-values")]
    Tabs(Binary<Vec<u8>>),
    /// Plain text with any of these separators.
    #[oai(content_type = "text/plain")]
    Text(Binary<Vec<u8>>),
    /// Any supported file. The format is detected.
    #[oai(content_type = "application/octet-stream")]
    File(Binary<Vec<u8>>),
    /// An Excel workbook.
    #[oai(content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")]
    Excel(Binary<Vec<u8>>),
    /// An Excel workbook in the older binary format.
    #[oai(content_type = "application/vnd.ms-excel")]
    OldExcel(Binary<Vec<u8>>),
    /// A LibreOffice workbook.
    #[oai(content_type = "application/vnd.oasis.opendocument.spreadsheet")]
    LibreOffice(Binary<Vec<u8>>),
    /// Any supported file, with choices on how to read it.
    #[oai(content_type = "application/vnd.voting.list+json")]
    Upload(Json<Box<ListUpload>>),
    /// People as data. Nothing about them is guessed.
    Json(Json<NewVoters>),
}

/// Parses an uploaded list. Errors in individual lines are returned as the list's issues. Also returns the rows that a preview is
/// asked to show.
pub(super) async fn read_list(
    state: &GatewayState,
    body: VoterList,
    headers: &HeaderMap,
    columns: Option<&str>,
) -> Result<(ParsedList, Option<RowWindow>), Problem> {
    let (bytes, choices, window) = match body {
        VoterList::Json(Json(list)) => return Ok((blocking(move || typed(list)).await??, None)),
        VoterList::Upload(Json(upload)) => {
            let ListUpload { file, choices, window } = *upload;
            let bytes = STANDARD
                .decode(file)
                .map_err(|error| Problem::new(Code::InvalidRequest, format!("`file` is not Base64: {error}")))?;
            (bytes, choices.unwrap_or_default(), window)
        }
        VoterList::Csv(Binary(bytes))
        | VoterList::Tabs(Binary(bytes))
        | VoterList::Text(Binary(bytes))
        | VoterList::File(Binary(bytes))
        | VoterList::Excel(Binary(bytes))
        | VoterList::OldExcel(Binary(bytes))
        | VoterList::LibreOffice(Binary(bytes)) => {
            (bytes, ListChoices { encoding: charset(headers), ..ListChoices::default() }, None)
        }
    };
    let options = ParseOptions::new(columns, choices, Some(state.clock.now()))?;
    Ok((blocking(move || roll::parse(&bytes, &options)).await?.map_err(|error| unreadable(&error))?, window))
}

/// Describes a list for a preview. The columns with the headings `groups` are read too.
pub(super) async fn describe_list(
    list: ParsedList,
    window: Option<RowWindow>,
    groups: Vec<String>,
) -> Result<(ListReading, Option<Ignored>), Problem> {
    blocking(move || {
        let mut reading = list.reading(window.as_ref())?;
        if !groups.is_empty() {
            // It would name the group columns too.
            reading.findings.retain(|finding| finding.code != "columns_ignored");
        }
        Ok((reading, list.ignored_beside(&groups)))
    })
    .await?
}

/// Runs a pass over a list. A long one takes time, and must not block other requests.
pub(super) async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
    tokio::task::spawn_blocking(work).await.map_err(Problem::internal)
}

fn typed(list: NewVoters) -> Result<ParsedList, Problem> {
    match (list.members, list.voters) {
        (Some(members), None) => Ok(read_members(&members)),
        (None, Some(voters)) => {
            Ok(roll::check_rows((1..).zip(voters).map(|(line, voter)| (line, voter.email, voter.name, voter.weight))))
        }
        _ => Err(Problem::new(Code::InvalidRequest, "give either `members` or `voters`")),
    }
}

fn charset(headers: &HeaderMap) -> Option<String> {
    let kind = headers.get(ORIGINAL_CONTENT_TYPE)?.to_str().ok()?;
    let mut parameters = kind.split(';').skip(1).filter_map(|parameter| parameter.split_once('='));
    let (_, charset) = parameters.find(|(name, _)| name.trim().eq_ignore_ascii_case("charset"))?;
    Some(charset.trim().trim_matches('"').to_owned())
}

fn unreadable(error: &TableError) -> Problem {
    let refused = |code: Code, id: &str| Problem::new(code, error.to_string()).translated(id, &[]);
    match error {
        TableError::NotText => refused(Code::InvalidText, "reason-no-table"),
        TableError::Encoding { .. } | TableError::UnknownEncoding(_) => refused(Code::InvalidText, "reason-table-encoding"),
        TableError::OpenQuote { line } => Problem::new(Code::InvalidVoters, "1 line is invalid; nothing was added")
            .with_lines(vec![LineError { line: *line, message: error.to_string() }])
            .translated("reason-table-open-quote", &[("line", &line.to_string())]),
        TableError::OtherFile(_) => refused(Code::UnreadableFile, "reason-no-table"),
        TableError::Protected => refused(Code::UnreadableFile, "reason-table-protected"),
        TableError::Uncalculated { row } => Problem::new(Code::UnreadableFile, error.to_string())
            .translated("reason-table-uncalculated", &[("row", &row.to_string())]),
        TableError::Unpacked | TableError::Cells => refused(Code::UnreadableFile, "reason-table-too-large"),
        _ => refused(Code::UnreadableFile, "reason-table-damaged"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unreadable_list_is_refused_in_german_too() {
        let problem = unreadable(&TableError::OpenQuote { line: 7 });
        assert_eq!(problem.sentences()["de"], "Ein Anführungszeichen in Zeile 7 wird nicht geschlossen.");
        assert!(unreadable(&TableError::Uncalculated { row: 3 }).sentences()["de"].starts_with("Eine Formel in Zeile 3"));
    }
}
