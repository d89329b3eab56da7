import { expect, it } from 'vitest';

import { hasWeakThreshold, SERVER_TRUSTEE, safeThreshold, secrecyLevel } from './secrecy.js';

const heldBy = (threshold: number, ...names: string[]) =>
  secrecyLevel({ sealing: { threshold, trustees: names.map((name) => ({ name })) } });

it('calls an election guarded only if the server cannot decrypt alone', () => {
  expect(secrecyLevel({})).toBe('open');
  expect(heldBy(1, SERVER_TRUSTEE)).toBe('secret');
  expect(heldBy(1, 'Auditor', SERVER_TRUSTEE)).toBe('secret');
  expect(heldBy(2, 'Auditor', SERVER_TRUSTEE)).toBe('guarded');
  expect(heldBy(1, 'Auditor')).toBe('guarded');
});

it('needs so many trustees by default that any two sets share a person', () => {
  const people = (count: number) => Array.from({ length: count }, (_, at) => ({ name: `Trustee ${at}` }));
  const withServer = (count: number) => [...people(count), { name: SERVER_TRUSTEE }];
  expect([1, 2, 3, 4, 5].map((count) => safeThreshold(people(count)))).toEqual([1, 2, 2, 3, 3]);
  expect([0, 1, 2, 3, 4].map((count) => safeThreshold(withServer(count)))).toEqual([1, 2, 3, 3, 4]);
  const isWeak = (threshold: number, trustees: { name: string }[]) => hasWeakThreshold({ sealing: { threshold, trustees } });
  expect([1, 2, 3].map((threshold) => isWeak(threshold, withServer(2)))).toEqual([false, true, false]);
  expect([2, 3].map((threshold) => isWeak(threshold, people(4)))).toEqual([true, false]);
});
