// @vitest-environment node
import { expect, it } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { compare } from './comparison';

const ELEVEN = { ballotsHash: 'eleven', ballots: 11, at: '2030-01-01T00:00:00Z' };

/** Without `ballotsHash`, the gateway withholds the bundle. */
async function kindOf(phase: Election['phase'], voted: number, ballotsHash?: string): Promise<string> {
  const verify = async () => {
    if (ballotsHash === undefined) throw new Error('no bundle');
    return { ballots: voted, ballotsHash };
  };
  return (await compare({ phase, voted }, [ELEVEN], verify)).kind;
}

it('raises the alarm if the result comes from other ballots, even as many', async () => {
  expect(await kindOf('published', 11, 'eleven')).toBe('same');
  expect(await kindOf('published', 12, 'twelve')).toBe('otherResult');
  expect(await kindOf('published', 11, 'another eleven')).toBe('otherResult');
});

it('raises the alarm if voting is open again', async () => {
  expect(await kindOf('open', 11)).toBe('reopened');
});

it('is not reassured by a gateway that withholds the bundle', async () => {
  expect(await kindOf('closed', 11)).toBe('pending');
  expect(await kindOf('tallied', 11)).toBe('pending');
  expect(await kindOf('tallied', 12)).toBe('otherResult');
  await expect(kindOf('published', 11)).rejects.toThrow('no bundle');
});
