/** The first save of a draft. However often it is tried, and whatever is edited in between, it creates one election. */
import { problemFrom } from 'voting-sdk/api/problem';
import { newKey } from 'voting-sdk/api/repeatable';
import type { Election, NewElection } from 'voting-sdk/api/types';
import { createElection } from '../../services/elections';
import { replacing } from './draft';
import { replaceElection } from './service';

/** The statuses after which repeating the request is pointless: it is invalid, or its draft was deleted. */
const FINAL_STATUSES = [400, 404, 413, 422];

/** Returns the function that saves one new draft. */
export function draftCreator(): (body: NewElection) => Promise<Election> {
  /** The request that may have created the draft. */
  let first: { body: NewElection; key: string } | null = null;
  return async (body) => {
    first ??= { body, key: newKey() };
    const sent = first;
    const created = await createElection(sent.body, sent.key).catch((error: unknown) => {
      if (FINAL_STATUSES.includes(problemFrom(error).status)) first = null;
      throw error;
    });
    return JSON.stringify(body) === JSON.stringify(sent.body)
      ? created
      : replaceElection(created.id, replacing(created, body), created.context);
  };
}
