//! Writes and reads the [`Record`]s about an election: facts that must outlive the store.

use voting_api::Scale;
use voting_api::codes::Code;
use voting_core::entry::Entry;
use voting_core::ids::ElectionId;
use voting_core::state::{LedgerState, Record, Recorder};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::ensure::Plan;
use super::service::Ledgers;

const _: () = assert!(Scale::FINEST.decimals() <= Record::MAX_DECIMALS, "every scale can be recorded");

impl Ledgers {
    /// Writes a record unless the ledger has it, and returns once it is final.
    pub async fn ensure_record(&self, election: ElectionId, record: Record) -> Result<(), Problem> {
        let officer = &self.signers.officer;
        let recorder = Recorder::new(officer.public(), self.registrar(), self.clock.now());
        let missing = |state: &LedgerState| recorder.acts_for(state, election, &record).map_err(Problem::internal);
        let steps = missing(&self.chains.of(election).replica.state())?.len();
        for _ in 0..steps {
            self.ensure(election, &mut |now| {
                let next = missing(now.state())?.into_iter().next();
                Ok(next.map_or(Plan::Done, |act| Plan::submit(Entry::act(act, officer))))
            })
            .await?;
        }
        Ok(())
    }

    /// Whether a record [holds](LedgerState::find_record) for an election.
    pub fn has_record(&self, election: ElectionId, record: &Record) -> bool {
        self.chains.of(election).replica.state().find_record(election, record).is_some()
    }

    pub fn erased_at(&self, election: ElectionId) -> Option<Timestamp> {
        self.chains.of(election).replica.state().erased_at(election)
    }

    /// Guards what needs an election's voters.
    pub fn check_not_erased(&self, election: ElectionId) -> Result<(), Problem> {
        self.erased_at(election).map_or(Ok(()), |_| Err(Code::Erased.into()))
    }

    /// Returns the scale of an election's weights, if it was recorded.
    pub fn recorded_scale(&self, election: ElectionId) -> Option<Scale> {
        let state = self.chains.of(election).replica.state();
        let is_recorded = |decimals: &u8| state.find_record(election, &Record::WeightDecimals(*decimals)).is_some();
        (0..=Record::MAX_DECIMALS).find(is_recorded).and_then(Scale::new)
    }
}
