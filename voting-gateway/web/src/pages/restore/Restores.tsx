import type { ReactNode } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { Extra } from '../elections/Extras';

interface Props {
  election: Election;
  forOrganiser?: boolean;
}

/** Tells of a roll that has lost changes, and of its repairs. */
export const RollNotices = ({ election, forOrganiser = false }: Props): ReactNode =>
  (election.roll_outdated || election.roll_repairs) && <Extra part="roll" election={election} forOrganiser={forOrganiser} />;

/** The public notices of an election's restores, and of a roll that has lost changes. The organiser's also say what to do. */
export const Restores = ({ election, forOrganiser = false }: Props): ReactNode => (
  <>
    {election.restores && <Extra part="restores" election={election} forOrganiser={forOrganiser} />}
    <RollNotices election={election} forOrganiser={forOrganiser} />
  </>
);
