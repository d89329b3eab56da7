import { expect, it } from 'vitest';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import { newDraft } from './draft';
import type { Draft } from './model';
import { awaitedOf, newTrustee, sealingDraft, thresholdOf, trusteeIssues, trusteesOf, withNewKeys } from './trustees';

const [ANNS, BENS] = ['a'.repeat(64), 'b'.repeat(64)];
const START = newDraft('Europe/Berlin', Date.parse('2030-01-01T12:00:00Z'));
const named = (...trustees: [string, string?][]): Draft => ({ ...START, trustees: trustees.map(([name, key]) => newTrustee(name, key)) });

it('needs no key of somebody who is asked for one by a link', () => {
  const draft = named(['Ann', ANNS], ['Ben'], ['Cem'], ['']);
  expect(trusteesOf(draft)).toEqual([{ name: 'Ann', key: ANNS }, { name: 'Ben' }, { name: 'Cem' }]);
  expect(awaitedOf(draft)).toEqual(['Ben', 'Cem']);
  expect(trusteeIssues(draft, () => false)).toEqual([]);
  expect(trusteeIssues(named(['Ann', ANNS], ['Ben', ANNS]), () => false)).toEqual([{ code: 'sameTrustee', value: 'Ben' }]);
});

it('takes no stand-in for a key', () => {
  const said = { threshold: 2, min_ballots: 3, trustees: [{ name: 'Ann', key: ANNS }, { name: 'Ben', key: BENS, awaited: true }] };
  expect(trusteesOf(sealingDraft(said))).toEqual([{ name: 'Ann', key: ANNS }, { name: 'Ben' }]);
});

it('keeps keys that arrive while trustees are renamed, and asks anew where somebody wants that', () => {
  const before = named(['Ann'], ['Ben', BENS]);
  const theirs = named(['Ann', ANNS], ['Ben', BENS]);
  const mine = named(['Ann'], ['Ben'], ['Zoe']);
  expect(trusteesOf(withNewKeys(mine, { before, theirs }))).toEqual([{ name: 'Ann', key: ANNS }, { name: 'Ben' }, { name: 'Zoe' }]);
});

it('needs both people by default where the server is the third trustee, and keeps a lower threshold that was saved', () => {
  expect(thresholdOf(named(['Ann'], ['Ben'], ['Cem']))).toBe(2);
  expect(thresholdOf(named(['Ann'], ['Ben'], [SERVER_TRUSTEE]))).toBe(3);
  const trustees = [{ name: 'Ann' }, { name: 'Ben' }, { name: SERVER_TRUSTEE }];
  expect([2, 3].map((threshold) => sealingDraft({ threshold, trustees }).threshold)).toEqual([2, null]);
});
