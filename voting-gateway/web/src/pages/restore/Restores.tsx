import type { ReactNode } from 'react';
import type { Election } from 'voting-sdk/api/types';
import { Extra } from '../elections/Extras';

/** The public notices of an election's restores, and of a roll that has lost changes. The organiser's also say what to do. */
export const Restores = ({ election, forOrganiser = false }: { election: Election; forOrganiser?: boolean }): ReactNode => (
  <>
    {election.restores && <Extra part="restores" election={election} forOrganiser={forOrganiser} />}
    {(election.roll_outdated || election.roll_repairs) && <Extra part="roll" election={election} forOrganiser={forOrganiser} />}
  </>
);
