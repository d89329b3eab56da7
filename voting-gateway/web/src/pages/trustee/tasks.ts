/**
 * The tasks of a trustee's worker. The worker holds the key. The page receives public data and signed entries; it asks for the key
 * only to save it, to keep it on the device, or to pass it to the mixer. Terminating the worker erases its copy.
 */
import { fromBase64, toBase64 } from 'voting-sdk/ballot/base64';
import { encode, hex, Malformed } from 'voting-sdk/ballot/codec';
import type { Definition } from 'voting-sdk/ballot/definition';
import { InvalidProof, verifyTrustRoot, type TrustRoot } from 'voting-sdk/ballot/finality';
import { keyProof } from 'voting-sdk/ballot/keyProof';
import type { Statutes } from 'voting-sdk/ballot/statutes';
import { newSeed, publicKey, sign } from 'voting-sdk/ballot/strict';
import type { FetchBytes } from 'voting-sdk/audit/board';
import { type Entry, entryCodec, trusteeActBytes, type TrusteeStep } from 'voting-sdk/audit/entries';
import { type AuditRequest, type OnProgress, replayElection } from 'voting-sdk/audit/everything';
import { require } from 'voting-sdk/audit/fault';
import { addUpSealed } from 'voting-sdk/audit/seals';
import { Ceremony, CeremonyRefusal, Dealer, DealerError, decodeRecord, shareMatches, readKeyFile, type KeyShare, writeKeyFile } from 'voting-sdk/sealing/ceremony';
import type { CeremonyPhase } from 'voting-sdk/sealing/ceremony';
import { decodeCharter, hasCeremony, isMixed, MAX_CHARTER_BYTES } from 'voting-sdk/sealing/charter';
import { decrypt } from 'voting-sdk/sealing/decrypt';
import type { Aggregate } from 'voting-sdk/sealing/tally';
import type { Review } from './duty';

export type Task =
  | { do: 'make' }
  /** The bytes of the key file, to be saved. */
  | { do: 'file' }
  /** The key itself, for the mixer. */
  | { do: 'lend' }
  | { do: 'load'; file: Uint8Array }
  | { do: 'compare'; file: Uint8Array }
  | { do: 'attend'; id: string; definition: string; record: string; trusted: TrustRoot }
  /** Checks that a key file gives a share that matches its public verification key. */
  | { do: 'check'; file: Uint8Array }
  /** Proves to the gateway that this is a trustee of the election. */
  | { do: 'prove'; id: string }
  | { do: 'verify'; request: AuditRequest }
  /** Names the ballots of an election that is counted. It needs no key, and leaves the sums for `decrypt` alone. */
  | { do: 'name'; request: AuditRequest }
  /** `id` names the election that the page has approved. A meeting's page verifies one vote after another. */
  | { do: 'decrypt'; id: string };

/** A created or loaded key; null for an invalid file. */
export type LoadedKey = { publicKey: string } | null;

/** The state of a locally replayed ceremony. */
export interface CeremonyStatus {
  chain: string;
  genesis: string;
  definition: Definition;
  statutes: Statutes;
  /** The bytes of the definition and its terms. */
  charter: Uint8Array;
  isMixed: boolean;
  isShort: boolean;
  /** Whether the ceremony is an earlier one, whose key this election uses. */
  isShared: boolean;
  phase: CeremonyPhase;
  /** Trustees that take part, and those that are awaited, by number. */
  active: number[];
  missing: number[];
  transcript: string | null;
  /** The number of the loaded key's trustee; null if there is no key or it is not a trustee's. */
  number: number | null;
  /** Whether the ceremony has a message from this trustee, who has therefore agreed to take part. */
  hasJoined: boolean;
  /** This trustee's next signed entry, in base64. */
  entry: string | null;
  /** Whether the key gives a share that matches its public verification key. */
  isProved: boolean;
  /** Why this trustee cannot continue. */
  trouble: { code: string; dealer?: number } | null;
}

/** A summary of the locally computed sums that would be decrypted. */
export interface SumsSummary extends Review {
  genesis: string;
}

export type NamedBallots = Pick<SumsSummary, 'ballots' | 'ballotsHash' | 'genesis'>;

/** The gateway's ceremony is invalid, or a task lacks its key or verified sums. */
export class InvalidCeremony extends Error {
  override readonly name = 'Lie';
}

interface CeremonyContext {
  chain: string;
  ceremony: Ceremony;
  definition: Definition;
}

export class Keeper {
  private key: Uint8Array | null = null;
  private seat: CeremonyContext | null = null;
  private ready: { share: KeyShare; sums: Aggregate; least: number; seat: CeremonyContext } | null = null;

  constructor(
    private readonly fetchBytes: FetchBytes,
    private readonly onProgress: OnProgress,
  ) {}

  async perform(task: Task): Promise<unknown> {
    switch (task.do) {
      case 'make':
        return this.setKey(newSeed().seed);
      case 'file':
        return this.key && writeKeyFile(this.key);
      case 'lend':
        return this.key?.slice();
      case 'load':
        return this.setKey(readKeyFile(task.file));
      case 'compare':
        return this.compare(task.file);
      case 'attend':
        return this.attend(task);
      case 'check':
        return this.check(task.file);
      case 'prove':
        return this.key && keyProof(task.id, this.key);
      case 'verify':
        return this.verify(task.request);
      case 'name':
        return this.name(task.request);
      case 'decrypt':
        return this.decrypt(task.id);
    }
  }

  /** Replaces the current key, unless the new one is null. */
  private setKey(key: Uint8Array | null): LoadedKey {
    if (!key) return null;
    this.key = key;
    this.ready = null;
    return { publicKey: hex(publicKey(key)) };
  }

  private compare(file: Uint8Array): 'same' | 'other' | 'none' {
    const key = readKeyFile(file);
    if (!key) return 'none';
    return this.key !== null && hex(key) === hex(this.key) ? 'same' : 'other';
  }

  private async attend({ id, definition: encoded, record, trusted }: Extract<Task, { do: 'attend' }>): Promise<CeremonyStatus> {
    const { definition, ceremony, chain, ...facts } = await replayCeremony(id, encoded, record, trusted);
    const seat = { chain, ceremony, definition };
    this.seat = seat;
    const found: CeremonyStatus = {
      ...facts,
      chain,
      definition,
      isMixed: isMixed(definition),
      isShort: ceremony.isShort,
      phase: ceremony.phase,
      active: [...ceremony.active],
      missing: ceremony.missing(),
      transcript: ceremony.outcome()?.transcript ?? null,
      number: null,
      hasJoined: false,
      entry: null,
      isProved: false,
      trouble: null,
    };
    const key = this.key;
    const number = key ? ceremony.setup.trustees.indexOf(hex(publicKey(key))) + 1 : 0;
    if (!key || number === 0) return found;
    try {
      const dealer = Dealer.ofKey(ceremony.setup, key);
      const message = dealer.nextStep(ceremony);
      const entry = message && this.signed(seat, { message });
      const hasJoined = ceremony.record.events.some((event) => event !== 'close' && event.message.trustee === number);
      return { ...found, number, hasJoined, entry, isProved: ceremony.phase === 'done' && isValidShare(ceremony, dealer.finish(ceremony)) };
    } catch (error) {
      if (!(error instanceof DealerError)) throw error;
      return { ...found, number, trouble: { code: error.code, dealer: error.dealer } };
    }
  }

  /** Returns the number of the trustee whose share a key file gives, or null. */
  private check(file: Uint8Array): number | null {
    const key = readKeyFile(file);
    if (!key || !this.seat) return null;
    const { ceremony } = this.seat;
    try {
      const dealer = Dealer.ofKey(ceremony.setup, key);
      return isValidShare(ceremony, dealer.finish(ceremony)) ? dealer.index : null;
    } catch (error) {
      if (error instanceof DealerError) return null;
      throw error;
    }
  }

  /** Verifies the ledger and every ballot, and stores the sums for `decrypt`. */
  private async verify(request: AuditRequest): Promise<SumsSummary> {
    this.ready = null;
    const { key } = this;
    const { board, ledger } = await replayElection(request, this.fetchBytes, this.onProgress);
    const { replay, definition } = ledger ?? {};
    const { ceremony, seal } = replay ?? {};
    require(key !== null && replay?.phase === 'closed' && !!ceremony && !!definition?.sealing && !!seal, 'decryption', 'wrong_phase');
    // A strike or the settlement of the paper can take ballots out of the sums, and two decryptions would reveal them.
    replay.requireFinalRoll();
    require(!replay.awaitsPaper, 'paper', 'paper_unfinished');
    const sums = await addUpSealed(replay, seal, (done, of) => this.onProgress({ check: 'seals', done, of }));
    const share = Dealer.ofKey(ceremony.setup, key).finish(ceremony);
    require(isValidShare(ceremony, share), 'seals', 'wrong_share');
    const { min_ballots: least } = definition.sealing;
    this.ready = { share, sums, least, seat: { chain: request.chain, ceremony, definition } };
    const counts = { ballots: Number(sums.ballots), weight: Number(sums.weight), tests: replay.challenged.size, strikes: replay.determinations.strikes };
    return { ...counts, ballotsHash: sums.hash(), isRestored: replay.wasRestoredBeforeClose, genesis: board.genesis };
  }

  private async name(request: AuditRequest): Promise<NamedBallots> {
    const { board, ledger } = await replayElection(request, this.fetchBytes, this.onProgress);
    require(!!ledger?.replay.seal, 'ledger', 'no_bundle');
    const sums = await addUpSealed(ledger.replay, ledger.replay.seal, (done, of) => this.onProgress({ check: 'seals', done, of }));
    return { ballots: Number(sums.ballots), ballotsHash: sums.hash(), genesis: board.genesis };
  }

  /** Returns the signed partial decryption of the verified sums. */
  private decrypt(id: string): string {
    if (this.ready?.seat.definition.id !== id) throw new InvalidCeremony('nothing was verified');
    const { share, sums, least, seat } = this.ready;
    return this.signed(seat, { part: decrypt(share, sums, least) });
  }

  private signed({ chain, definition }: CeremonyContext, step: TrusteeStep): string {
    if (!this.key) throw new InvalidCeremony('no key is loaded');
    const content = { chain, election: definition.id, step, trustee: hex(publicKey(this.key)) };
    const entry: Entry = { kind: 'trustee', content, signature: hex(sign(this.key, trusteeActBytes(content))) };
    return toBase64(encode(entryCodec, entry));
  }
}

/** Whether a share matches its public verification key. */
const isValidShare = (ceremony: Ceremony, share: KeyShare): boolean => ceremony.outcome()?.trustees.some((known) => shareMatches(share, known)) ?? false;

const MAX_RECORD_BYTES = 1024 * 1024;

/** Replays a ceremony, after checking that it belongs to the trusted network and the given definition. */
async function replayCeremony(id: string, encoded: string, record: string, trusted: TrustRoot) {
  let genesis = '';
  try {
    const { chains } = await verifyTrustRoot(trusted, id, (digest) => (genesis = digest));
    const bytes = fromBase64(encoded, MAX_CHARTER_BYTES);
    const charter = decodeCharter(bytes);
    const { definition, terms } = charter;
    const held = terms.sharedKey ?? decodeRecord(fromBase64(record, MAX_RECORD_BYTES));
    const chain = chains.find((one) => hasCeremony(charter, one, held.setup));
    if (chain === undefined || definition.id !== id) throw new InvalidCeremony('it is of another election, definition or network');
    const ceremony = Ceremony.replay(held);
    // A step in it would go to another election's ceremony, under this one's title.
    if (terms.sharedKey && ceremony.phase !== 'done') throw new InvalidCeremony('the shared key is not finished');
    const { shortCeremony: _, sharedKey, ...statutes } = terms;
    return { definition, statutes, charter: bytes, isShared: sharedKey !== null, ceremony, chain, genesis };
  } catch (error) {
    if (error instanceof InvalidProof || error instanceof Malformed) throw new InvalidCeremony(error.message);
    if (error instanceof CeremonyRefusal) throw new InvalidCeremony(`event ${error.event}: ${error.message}`);
    throw error;
  }
}
