import { describe, expect, it } from 'vitest';
import { createApi } from '../api/http.js';
import type { Election } from '../api/types.js';
import { hex } from '../ballot/codec.js';
import type { VoterKey } from '../ballot/key.js';
import { Gateway } from '../vote/gateway.js';
import { textWallet } from '../vote/textWallet.js';
import { type Change, signStep } from './attendance.js';
import { Membership } from './membership.js';
import { isDue, isRenewable, type Mandate, underMandate } from './standing.js';

const [CHAIN, MEETING, MEMBER, HOLDER] = ['11'.repeat(32), '22'.repeat(16), '33'.repeat(32), '44'.repeat(32)];

describe('a step', () => {
  const echo: VoterKey = { publicKey: '', storage: 'software', sign: async (message) => message };
  const tag = `14${hex(new TextEncoder().encode('voting/attendance/v3'))}`;

  it.each<[Change, string]>([
    [{ change: 'arrive' }, '00'],
    [{ change: 'leave' }, '01'],
    [{ change: 'grant', holder: HOLDER }, `02${HOLDER}`],
    [{ change: 'revoke' }, '03'],
  ])('signs the bytes of the specification for %o', async (change, bytes) => {
    const signed = await signStep({ chain: CHAIN, election: MEETING, member: MEMBER, sequence: 258, change }, echo);
    expect(signed).toBe(`${tag}${CHAIN}${MEETING}${MEMBER}02010000${bytes}`);
  });
});

describe('a mandate', () => {
  const mandate = (fields: Partial<Mandate>): Mandate => ({
    proxy: 0,
    contests: [true],
    last_sequence: 0,
    voted: false,
    in_person: false,
    ...fields,
  });

  it('numbers its ballots within the range of its proxy', () => {
    const next = (fields: Partial<Mandate>, shown: Partial<Election> = {}) =>
      underMandate(shown as Election, mandate(fields)).least_sequence;
    expect(next({}, { my_sequence: 8193 })).toBe(1);
    expect(next({ proxy: 2, last_sequence: 3 })).toBe(8196);
    expect(next({ proxy: 2 }, { least_sequence: 100 })).toBe(8292);
    expect(next({ proxy: 2 }, { least_sequence: 1_000_000 })).toBe(12_287);
  });

  it('lets a member replace their proxy’s ballot, and never the other way round', () => {
    expect(isDue(mandate({ voted: true }))).toBe(true);
    expect(isDue(mandate({ voted: true, in_person: true }))).toBe(false);
    expect(isDue(mandate({ proxy: 1, voted: true }))).toBe(false);
    expect(isRenewable({ revote: 'last-counts' }, mandate({ proxy: 1, voted: true }))).toBe(true);
    expect(isRenewable({ revote: 'last-counts' }, mandate({ proxy: 1, voted: true, in_person: true }))).toBe(false);
  });
});

describe('a membership', () => {
  /** A gateway that refuses the first steps with these codes. Each refusal stands for a step that the door has recorded. */
  function memberOf(...refusals: string[]) {
    const posts: string[] = [];
    const standing = { pseudonym: MEMBER, next_sequence: 1, key: undefined as string | undefined };
    const api = createApi('http://gateway.invalid', async (request) => {
      const route = request.url.split('/').at(-1);
      if (request.method === 'GET') return Response.json(route === 'me' ? standing : { id: MEETING, chain: CHAIN });
      const body = (await request.json()) as { key: string; sequence?: number };
      posts.push(`${route}${body.sequence ?? ''}`);
      if (route === 'key') return Response.json(Object.assign(standing, body));
      const code = refusals.shift();
      standing.next_sequence += 1;
      return code ? Response.json({ code }, { status: 409 }) : Response.json(standing);
    });
    const unused = () => Promise.reject(new Error('a step needs no proof'));
    const booth = {
      accountId: 'a',
      gateway: new Gateway(api, api, unused),
      wallet: textWallet(),
      trusted: unused,
      isKnownNetwork: () => true,
    };
    return { member: new Membership(booth, api, MEETING), posts };
  }

  it('has its key certified once', async () => {
    const { member, posts } = memberOf();
    await member.checkIn();
    const { key } = await member.checkOut();
    expect((await member.boothFor(7, key).ownKey?.())?.publicKey).toBe(key);
    expect(posts).toEqual(['key', 'attendance1', 'attendance2']);
  });

  it('succeeds if the door checks the member in at the same moment', async () => {
    const { member, posts } = memberOf('step_sequence', 'no_change');
    await member.checkIn();
    expect(posts).toEqual(['key', 'attendance1', 'attendance2']);
  });

  it('reports any other refusal', async () => {
    await expect(memberOf('proxy_cap').member.grantProxy({ pseudonym: HOLDER })).rejects.toMatchObject({ code: 'proxy_cap' });
  });
});
