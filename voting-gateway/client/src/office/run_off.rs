//! Further rounds for the seats that an election has left unfilled.

use http::Method;
use voting_api::{NewRunOff, RunOffOffer, RunOffOffers, full};

use super::Election;
use crate::election::ShownElection;
use crate::error::Result;

impl Election {
    /// Lists the contests whose seats stayed unfilled for lack of a majority, or because a tie failed. There are none until the
    /// result is published.
    pub async fn run_offs(&self) -> Result<Vec<RunOffOffer>> {
        Ok(self.client().get_private::<RunOffOffers>(self.path("/run-off")).await?.contests)
    }

    /// Like [`Election::run_offs`], and says whom a question's own rules keep from standing again.
    pub async fn full_run_offs(&self) -> Result<Vec<full::RunOffOffer>> {
        Ok(self.client().get_private::<full::RunOffOffers>(self.path("/run-off")).await?.contests)
    }

    /// Lists who holds each post, and how many seats are vacant. There are none until the result is published, or the meeting is over.
    pub async fn vacancies(&self) -> Result<Vec<full::PostHolders>> {
        Ok(self.client().get_private::<full::Vacancies>(self.path("/vacancies")).await?.posts)
    }

    /// Sets up a new election for a post's vacant seats, as a draft without candidates.
    pub async fn fill_vacancy(&self, new: &full::NewVacancyElection) -> Result<full::VacancyElection> {
        self.client().request(Method::POST, self.path("/vacancies")).json(new).patient().fetch().await
    }

    /// Sets up a run-off as a draft, with the same roll, audience, rules and level of secrecy. Safe to repeat.
    pub async fn run_off(&self, new: &NewRunOff) -> Result<ShownElection> {
        self.client().request(Method::POST, self.path("/run-off")).json(new).patient().fetch().await
    }
}
