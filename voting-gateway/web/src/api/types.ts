/** Short names for the API's types. All of them derive from the generated `schema.ts`. */
import type { components } from './schema';

export type Schemas = components['schemas'];

export type Account = Schemas['User'];
export type Session = Schemas['Session'];
export type FactorRequest = Schemas['FactorRequest'];
export type Election = Schemas['Election'];
export type ElectionListItem = Schemas['ElectionListItem'];
export type NewElection = Schemas['NewElection'];
export type NewContest = Schemas['NewContest'];
export type Contest = Schemas['ContestModel'];
export type Method = Schemas['Method'];
export type Sealing = Schemas['SealingModel'];
export type Trustee = Schemas['TrusteeModel'];
export type TrusteeInvitation = Schemas['TrusteeInvitation'];
export type ElectionResult = Schemas['ElectionResult'];
export type ContestResult = Schemas['ContestResult'];
export type CandidateResult = Schemas['CandidateResult'];
export type Round = Schemas['RoundModel'];
export type Pairs = Schemas['PairsModel'];
export type Tie = Schemas['TieModel'];
export type VotersAdded = Schemas['VotersAdded'];
export type VoterItem = Schemas['VoterItem'];
export type VoterFacts = Schemas['VoterFacts'];
export type VotingLink = Schemas['VotingLink'];
export type ListPreview = Schemas['ListPreview'];
export type LateRequest = Schemas['LateRequest'];
export type Withdrawal = Schemas['WithdrawalModel'];
export type WithdrawalRequest = Schemas['WithdrawalRequest'];
export type Majority = Schemas['MajorityRule'];
export type OptionOrder = Schemas['OptionOrder'];
export type Revote = Schemas['Revote'];
export type Secrecy = Schemas['SecrecyRule'];
export type Timing = Schemas['TimingRule'];
export type Visibility = Schemas['Visibility'];
export type TieRule = Schemas['TieRule'];
export type QuorumBase = Schemas['QuorumBase'];
export type Decision = Schemas['Decision'];
export type Receipt = Schemas['ReceiptModel'];
export type BallotStatus = Schemas['BallotStatus'];
export type ListedBallot = Schemas['BallotEvent'];
export type Role = Schemas['Role'];
export type MailLanguage = Schemas['MailLanguage'];
export type LineError = Schemas['LineError'];

export type Network = Schemas['Network'];
export type DemoAccount = Schemas['DemoAccount'];
