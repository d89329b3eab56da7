import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createApi } from '../api/http.js';
import type { Receipt } from '../api/types.js';
import { toBase64 } from '../ballot/base64.js';
import { addedChain } from '../ballot/testing.js';
import { fetchGenesis, Gateway } from './gateway.js';
import { checkSavedReceipt } from './receipts.js';

const HOME = 'http://localhost';
const gateway = new Gateway(createApi(HOME), createApi(HOME), () => fetchGenesis(HOME, fetch));
const { election, genesis, inherited, own, ofMain, receipts } = addedChain();
const ON_MAIN = '7a'.repeat(16);
/** The gateway's handovers, by the query that asks for them. */
let lists: Record<string, string[]>;

beforeEach(() => {
  lists = { '': [...inherited, ofMain], '?chain=2': [...inherited, own] };
  vi.stubGlobal('fetch', async (asked: Request) => {
    if (asked.url === `${HOME}/genesis`) return new Response(Uint8Array.from(genesis));
    const handovers = lists[new URL(asked.url).search];
    if (!handovers) return Response.json({ code: 'unknown_chain', status: 404 }, { status: 404 });
    return Response.json({ epochs: [{}, ...handovers.map((handover) => ({ handover }))] });
  });
});
afterEach(() => vi.unstubAllGlobals());

it('fetches the handovers of the election’s chain, and names no chain for the main one', async () => {
  expect(await gateway.trustRoot(ON_MAIN)).toEqual({ genesis, handovers: [...inherited, ofMain] });
  expect(await gateway.trustRoot(election)).toEqual({ genesis, handovers: [...inherited, own] });
});

it('checks a saved receipt on the chain that its proof names', async () => {
  for (const proof of receipts) {
    const check = await checkSavedReceipt(gateway, { proof, election_id: ON_MAIN } as Receipt);
    expect(check).toMatchObject({ verdict: 'recorded', electionId: election });
  }
  expect((await checkSavedReceipt(gateway, { proof: '<' } as Receipt)).reason).toBe('malformed_receipt');
});

it('gives no verdict if the gateway lacks the chain', async () => {
  delete lists['?chain=2'];
  await expect(checkSavedReceipt(gateway, { proof: receipts[0] } as Receipt)).rejects.toMatchObject({ code: 'unknown_chain' });
});

it('takes the root of trust from the election’s proof, unless the gateway is too old to send it', async () => {
  const answer = (body: object) => vi.stubGlobal('fetch', async ({ url }: Request) => Response.json(url.endsWith('?trust_root=true') ? body : {}));
  answer({ proof: 'AAAA', genesis: toBase64(genesis), handovers: [own] });
  expect(await gateway.electionProofWithRoot(election)).toEqual({ proof: 'AAAA', root: { genesis, handovers: [own] } });
  answer({ proof: 'AAAA' });
  expect(await gateway.electionProofWithRoot(election)).toEqual({ proof: 'AAAA' });
});
