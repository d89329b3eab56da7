import type { Election } from 'voting-sdk/api/types';
import { withOptionOrder } from './optionOrder';

/** Returns the election with this voter's option orders. */
export const useOptionOrder = (accountId: string, election: Election): Election =>
  election.contests.some(({ order }) => order === 'drawn') ? withOptionOrder(accountId, election) : election;
