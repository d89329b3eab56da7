//! Counts one question of an election again, from the figures that the browser has verified. It is a program apart from the
//! counter of files, so that a verifier does not download the readers of spreadsheets.
//!
//! `sdk/src/audit/counter.ts` writes the requests and reads the answers. Figures travel as text, because JavaScript's numbers end at 2^53.

use serde::{Deserialize, Serialize};
use voting_count::bylaws::{Bylaws, TieDecision};
use voting_count::findings::Findings;
use voting_count::internal::{Crowd, Figures, OfficeHolder, Question, Sides};
use voting_count::ranking::Ranking;
use voting_count::{BallotForm, Contest, Digest, Edition, Lot, Role, Tie};
use wasm_bindgen::prelude::wasm_bindgen;

/// Counts a question.
///
/// # Errors
/// If the request is not understood.
#[wasm_bindgen]
pub fn recount(request: &str) -> Result<String, String> {
    let request: Request = serde_json::from_str(request).map_err(|error| error.to_string())?;
    serde_json::to_string(&request.count()?).map_err(|error| error.to_string())
}

/// Reads a question's own rules back, as a list of English sentences.
///
/// # Errors
/// If the request is not understood.
#[wasm_bindgen]
pub fn describe(request: &str) -> Result<String, String> {
    let asked: Asked = serde_json::from_str(request).map_err(|error| error.to_string())?;
    let sentences = asked.bylaws.sentences(&asked.contest, asked.is_by_head);
    let sentences: Vec<String> = sentences.iter().map(ToString::to_string).collect();
    serde_json::to_string(&sentences).map_err(|error| error.to_string())
}

/// A question as the ledger has it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Asked {
    /// With its clauses and withdrawals.
    contest: Contest,
    bylaws: Bylaws,
    is_by_head: bool,
}

/// A field that this program does not know might change the result, so it is refused.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Request {
    asked: Asked,
    edition: u8,
    /// The people who have left its closed lists.
    withdrawn_people: Vec<u16>,
    figures: Tally,
    views: Vec<Tally>,
    office_holders: Vec<Holder>,
    decisions: Vec<TieDecision>,
    seed: Digest,
    /// The index of the contest.
    index: u16,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Tally {
    heads: Voters,
    weight: Voters,
    /// The weight of the ballots that are neither blank nor invalid.
    cast: Figure,
    invalid: Figure,
    sums: Vec<Figure>,
    rankings: Vec<(Ranking, Figure)>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Voters {
    voted: Figure,
    present: Option<Figure>,
    entitled: Option<Figure>,
    ahead: Figure,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(try_from = "String")]
struct Figure(u64);

#[derive(Serialize, Deserialize)]
struct Holder {
    person: String,
    question: String,
}

#[derive(Serialize)]
struct Answer {
    /// Each option's deciding figure: its units, and how many of their digits are decimals.
    totals: Vec<(String, u8)>,
    order: Vec<u16>,
    seats: Vec<u16>,
    ties: Vec<Tie>,
    /// The pairwise preferences, if the method compares pairs.
    preferences: Vec<String>,
    verdict: Option<Verdict>,
    findings: Option<Findings>,
    roles: Vec<Role>,
    new_office_holders: Vec<Holder>,
    depends_on_edition: bool,
    has_misleading_sides: bool,
}

#[derive(Serialize)]
struct Verdict {
    needed: Option<String>,
    quorum: String,
    ballots: String,
}

impl Request {
    fn count(self) -> Result<Answer, String> {
        let contest = &self.asked.contest;
        let bylaws = self.asked.bylaws.without_people(&self.withdrawn_people);
        let cells = bylaws.cells(contest);
        let views = self.views.iter().map(|view| view.figures(&cells, &bylaws)).collect::<Result<Vec<_>, _>>()?;
        let office_holders: Vec<OfficeHolder> =
            self.office_holders.into_iter().map(|Holder { person, question }| OfficeHolder { person, question }).collect();
        let question = Question {
            edition: Edition::numbered(self.edition).ok_or("unknown edition")?,
            contest,
            settings: &contest.settings(),
            bylaws: &bylaws,
            is_by_head: self.asked.is_by_head,
            draws_list_ties: false,
            figures: &self.figures.figures(&cells, &bylaws)?,
            views: &views,
            office_holders: &office_holders,
            decisions: &self.decisions,
            lot: Lot { seed: self.seed, contest: self.index },
        };
        let counted = question.count();
        let new_office_holders = question.new_office_holders(&counted);
        let ties = counted.certified_ties(question.edition).cloned().collect();
        let outcome = counted.outcome;
        Ok(Answer {
            totals: outcome.totals.iter().map(|total| (total.units.to_string(), total.decimals)).collect(),
            order: outcome.order,
            seats: outcome.seats,
            ties,
            preferences: outcome.pairs.iter().flat_map(|pairs| &pairs.preferences).map(ToString::to_string).collect(),
            verdict: counted.verdict.map(|verdict| Verdict {
                needed: verdict.needed.map(|needed| needed.to_string()),
                quorum: verdict.quorum.to_string(),
                ballots: verdict.ballots.to_string(),
            }),
            findings: counted.findings,
            roles: contest.roles(&bylaws),
            new_office_holders: new_office_holders
                .into_iter()
                .map(|OfficeHolder { person, question }| Holder { person, question })
                .collect(),
            depends_on_edition: Edition::matters_for(contest, &self.asked.bylaws),
            has_misleading_sides: Sides::mislead_in(contest),
        })
    }
}

impl Tally {
    fn figures(&self, cells: &Contest, bylaws: &Bylaws) -> Result<Figures, String> {
        let mut figures = if cells.method.form() == BallotForm::Ranking {
            let mut rankings: Vec<(&Ranking, u64)> = self.rankings.iter().map(|(ranking, weight)| (ranking, weight.0)).collect();
            rankings.sort_unstable();
            Figures::of_rankings(cells, bylaws, &rankings).ok_or("the rankings weigh too much")?
        } else {
            let sums: Vec<u64> = self.sums.iter().map(|sum| sum.0).collect();
            Figures::of_sums(cells, &sums, self.cast.0)
        };
        figures.invalid += self.invalid.0;
        figures.heads = self.heads.crowd();
        figures.weight = self.weight.crowd();
        Ok(figures)
    }
}

impl Voters {
    fn crowd(&self) -> Crowd {
        Crowd {
            voted: self.voted.0,
            present: self.present.map(|present| present.0),
            entitled: self.entitled.map(|entitled| entitled.0),
            ahead: self.ahead.0,
        }
    }
}

impl TryFrom<String> for Figure {
    type Error = std::num::ParseIntError;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse().map(Self)
    }
}
