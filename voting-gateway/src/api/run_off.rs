//! Routes that offer and set up run-offs.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{Election, Fields, RunOffOffer, RunOffOffers};
use voting_core::election::MAX_TITLE_BYTES;
use voting_core::entry::Wording;
use voting_gateway_base::audit::note_about;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::run_off::Offer;
use voting_gateway_mail::template::Language;

use super::elections::{ElectionsApi, refuse_in_meetings};
use super::models::{BarredCandidate, NewRunOff, RunOffChoice};
use crate::state::GatewayState;

pub(crate) struct RunOffApi(pub(super) GatewayState);

#[OpenApi]
impl RunOffApi {
    /// List the run-offs on offer
    ///
    /// For those who run the election. Once the result is published, a contest is listed if seats stayed unfilled for lack of a
    /// majority, or because a tie failed. Motions, withheld contests and those that missed their quorum have no run-off. In a meeting,
    /// it is for the seats that a casting vote has left, and is listed only until it is over. Under a contest's own rules, a missed
    /// condition on votes counts like a missed majority. Those whom a maximum or another office bars do not stand again, and lists
    /// and rankings against a default option have no run-off. Every choice follows the order of the count, and keeps those whom a
    /// limit needs for a seat. Seats that have gone to an election for a vacancy have no run-off.
    #[oai(path = "/elections/:id/run-off", method = "get", operation_id = "listRunOffs")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<RunOffOffers>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        let model = |(contest, offer): (u16, Offer)| {
            let name = |option: u16| {
                self.0.elections.run_offs().wording(&election, contest, Wording::Option { question: contest, option })
            };
            let choice =
                |(keep, options): (_, Vec<u16>)| RunOffChoice { keep, options: options.into_iter().filter_map(name).collect() };
            let run_off = self.0.elections.run_off_of(election.id(), contest).map(|run_off| run_off.id().to_string());
            let barred = offer.barred.iter().filter_map(|(option, bar)| Some(BarredCandidate::new(name(*option)?, *bar))).collect();
            let model = Fields::<RunOffOffer> {
                contest,
                seats: offer.seats,
                choices: offer.choices().map(choice).collect(),
                run_off,
                barred,
            };
            model.build()
        };
        let all = Fields::<RunOffOffers> { contests: self.0.meetings.offers(&election).into_iter().map(model).collect() };
        Ok(Json(all.build()))
    }

    /// Set up a run-off
    ///
    /// For those who run the election. Creates a draft for one contest's unfilled seats, with the same organisers, roll, audience,
    /// rules and level of secrecy. Proxies carry over when it is published. Trustees who guarded the election use their key
    /// again. Voters with a pre-registered key must be
    /// registered again. With fixed times, it is to open now and last as long as the earlier round. `top-two` is accepted even if it
    /// leaves nobody out. A contest has one run-off: repeating the request returns it, and another choice is refused, until it is
    /// deleted or cancelled. Under `one_office`, run-offs that share a candidate are announced one after the other, and a draft is
    /// refused with `no_run_off` once somebody on it has won another office. After a cancelled run-off, the next one has its
    /// corrections, withdrawals, roll and proxies.
    #[oai(path = "/elections/:id/run-off", method = "post", operation_id = "createRunOff")]
    async fn create(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewRunOff>) -> Result<Json<Election>, Problem> {
        let (caller, earlier) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_in_meetings(&earlier, "a run-off is called with `POST /meetings/{id}/votes/{vote}/repeat`")?;
        self.0.ledgers.check_not_erased(earlier.id())?;
        let NewRunOff { contest, keep, title } = body.0;
        let run_off = self.0.elections.chosen_run_off(&earlier, contest, keep)?;
        let (definition, language) = (earlier.definition(), self.0.mail.current().await?.language());
        let question =
            self.0.elections.run_offs().wording(&earlier, contest, Wording::Question { question: contest }).unwrap_or_default();
        let title = title.unwrap_or_else(|| next_title(&definition.title, &question, language));
        if self.0.ledgers.chains().election(run_off.id).is_none() {
            // Its late voters are on no other roll, and its team may have changed.
            let cancelled = self.0.elections.cancelled_with_roll(earlier.id(), contest).await?;
            if let Some(cancelled) = &cancelled
                && !self.0.access.runs(&caller, cancelled.id()).await?
            {
                return Err(Problem::worded(Code::NoRunOff, "refusal-run-off-needs-team", &[]));
            }
            // A refusal must leave no draft without voters.
            self.0.rolls.check_copyable(cancelled.as_ref().unwrap_or(&earlier).id()).await?;
            self.0.access.copy_team(earlier.id(), run_off.id).await?;
        }
        self.0.elections.create_run_off(&earlier, &run_off, title).await?;
        note_about(&format!("election {}", run_off.id));
        // The run-off's team may have changed since an earlier attempt.
        self.0.access.election_for(Some(&caller), &run_off.id.to_string()).await?;
        ElectionsApi(self.0.clone()).show(run_off.id, Some(&caller)).await
    }
}

/// Returns the question with the number of the round that follows the election titled `earlier`.
pub(super) fn next_title(earlier: &str, question: &str, language: Language) -> String {
    // The question itself may have been corrected since that title was made.
    let is_round = |round: &u8| Language::all().any(|language| earlier.ends_with(&round_title("", *round, language)));
    round_title(question, (2..u8::MAX).find(is_round).map_or(2, |round| round + 1), language)
}

fn round_title(question: &str, round: u8, language: Language) -> String {
    title_with(question, &language.say("result-round", &[("round", &round.to_string())]))
}

/// Returns the title of the vote on a motion's amendment.
pub(super) fn amendment_title(motion: &str, number: usize, language: Language) -> String {
    title_with(motion, &language.say("result-amendment", &[("number", &number.to_string())]))
}

/// Returns a title that ends with `suffix`, and has as much of `subject` as fits before it.
fn title_with(subject: &str, suffix: &str) -> String {
    let fitting = &subject[..subject.floor_char_boundary(MAX_TITLE_BYTES - suffix.len() - 1)];
    format!("{} {suffix}", fitting.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounds_are_numbered_and_their_titles_fit() {
        assert_eq!(next_title("Annual meeting", "Chair", Language::ENGLISH), "Chair (round 2)");
        assert_eq!(next_title("Vorsitz (round 2)", "Vorsitz", Language::GERMAN), "Vorsitz (3. Wahlgang)");
        assert_eq!(next_title("Chiar (round 2)", "Chair", Language::ENGLISH), "Chair (round 3)");
        let long = "ü".repeat(MAX_TITLE_BYTES / 2);
        let third = next_title(&next_title("Annual meeting", &long, Language::GERMAN), &long, Language::GERMAN);
        assert!(third.len() <= MAX_TITLE_BYTES && third.ends_with("ü (3. Wahlgang)"), "{third}");
    }
}
