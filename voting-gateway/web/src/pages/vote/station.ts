/** Gives one person's ballots what they need of this browser: a session that is theirs, a journal, and a way across an upgrade. */
import { type Api, createApi } from 'voting-sdk/api/http';
import { Problem } from 'voting-sdk/api/problem';
import type { Receipt } from 'voting-sdk/api/types';
import type { Booth } from 'voting-sdk/vote/booth';
import { isUnderWay } from 'voting-sdk/vote/cast';
import { type CastHooks, castSeams } from 'voting-sdk/vote/casting';
import { Castings, type Note, type Slot } from 'voting-sdk/vote/castings';
import { sendAuthenticated } from '../../api/client';
import { send } from '../../api/http';
import { HOME } from '../../basePath';
import { lastReceipts } from '../../services/receipts';
import { session } from '../../session';
import { browserStorage } from '../../storage';
import { despiteUpgrade, reloadAfterUpgrade } from './upgrade';

export const JOURNAL_PREFIX = 'voting.unsettled.';

/** Whether a ballot's receipt has arrived after all. The receipt's page fetches one that the voter did not wait for. */
const isAnswered = ({ slot, problem }: Note): boolean =>
  problem.code === 'interrupted' &&
  lastReceipts(null, (id) => id === slot.vote).some((receipt) => receipt.ballot_hash === problem.ballotHash);

export const readJournal = (journal: string): Note[] =>
  (browserStorage.getJson<Note[]>(JOURNAL_PREFIX + journal) ?? []).filter((note) => !isAnswered(note));

/** Returns a client that never sends another person's session. A first ballot would otherwise be cast in their name. */
export function apiOf(accountId: string): Api {
  const sendAsThem = async (request: Request): Promise<Response> => {
    const state = session.current();
    if (!('account' in state) || state.account.id !== accountId) throw new Problem({ code: 'session_ended', status: 0 });
    return send(request);
  };
  return createApi(HOME, (request) => sendAuthenticated(request, sendAsThem));
}

interface Place extends Pick<CastHooks, 'onSealed'> {
  /** Names the person and the page. A shared device has none: it stores nothing, and a reload would sign its member out. */
  journal: string | undefined;
  boothFor(slot: Slot, certified?: string): Booth;
  onReceipt(slot: Slot, receipt: Receipt): void;
}

export function createCastings({ journal, boothFor, onReceipt, onSealed }: Place): Castings {
  const key = JOURNAL_PREFIX + journal;
  const onOutdated = (): void => {
    if (journal && !castings.current().some(({ state }) => isUnderWay(state))) reloadAfterUpgrade();
  };
  const castings: Castings = new Castings({
    seams(slot, filled) {
      const seams = castSeams(boothFor(slot, filled?.certified), filled, {
        sealedVoting: async (booth) => (await import('./sealed/voting')).sealedVoting(booth),
        onSealed,
        onReceipt: (receipt) => onReceipt(slot, receipt),
      });
      return { ...seams, prepare: () => despiteUpgrade(seams.prepare, onOutdated) };
    },
    stored(slot) {
      const { wallet, accountId } = boothFor(slot);
      return wallet.pending.load(accountId, slot.vote);
    },
    readJournal: () => (journal ? readJournal(journal) : []),
    writeJournal(notes) {
      if (journal && notes.length > 0) browserStorage.set(key, JSON.stringify(notes));
      else browserStorage.remove(key);
    },
  });
  return castings;
}
