import { use } from 'react';
import type { Election } from '../../api/types';

let drawing: Promise<typeof import('./drawn')> | undefined;

/** Returns the election with this voter's option orders. Loads the shuffling code only if a contest needs it. */
export const useSeen = (accountId: string, election: Election): Election =>
  election.contests.some(({ order }) => order === 'drawn') ? use((drawing ??= import('./drawn'))).drawnFor(accountId, election) : election;
