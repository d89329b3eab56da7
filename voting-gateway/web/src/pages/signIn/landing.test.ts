import { expect, it } from 'vitest';
import { ballotOr } from './landing';

const open = (id: string) => ({ id, phase: 'open', eligible: true, hasVoted: false }) as const;
const others = [{ ...open('voted'), hasVoted: true }, { ...open('foreign'), eligible: false }, { ...open('later'), phase: 'scheduled' }] as const;

it('a voter goes to the ballot that they came for, or to their only one', () => {
  expect(ballotOr('/app/elections/b', [open('a'), open('b')])).toBe('/app/elections/b/vote');
  expect(ballotOr('/app/elections', [...others, open('a')])).toBe('/app/elections/a/vote');
  expect(ballotOr('/app/elections', [open('a'), open('b')])).toBe('/app/elections');
});

it.each(['/app/elections/voted', '/app/elections/foreign', '/app/elections/later', '/app/elections/a/result', '/app/device#AB12-CD34'])('%s is not exchanged for a ballot', (back) => {
  expect(ballotOr(back, [...others, open('a')])).toBe(back);
});
