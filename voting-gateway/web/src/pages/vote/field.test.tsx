// A question's field with a screen reader, with right-to-left names, and under a browser's translation.
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { type ReactNode, useState } from 'react';
import { expect, it } from 'vitest';
import type { Contest } from 'voting-sdk/api/types';
import { Announcer } from '../../ui/announcer';
import { show } from '../ruled/testing';
import { ContestField } from './ContestField';
import { EMPTY, type Issue, mayBeUnfinished } from './selection';
import { contestOf } from './testing';
import { linesOf } from './words';

const points = (fields: Partial<Contest> = {}): Contest =>
  ({ ...contestOf('Ada Bob', { method: 'score', max: 2, max_score: 20, ...fields }), rules: { total_points: 20 } }) as Contest;

function Field({ contest, issue = null }: { contest: Contest; issue?: Issue | null }): ReactNode {
  const [draft, setDraft] = useState(EMPTY);
  return <ContestField contest={contest} draft={draft} issue={issue} onChange={setDraft} />;
}

it('announces the last of many quick presses next, and none in between', async () => {
  await show(
    <>
      <Field contest={points()} />
      <Announcer />
    </>,
  );
  const more = await screen.findByRole('button', { name: 'One point more for Ada' });
  const said = new Set<string | null>();
  const status = screen.getByRole('status');
  new MutationObserver(() => said.add(status.textContent)).observe(status, { childList: true, characterData: true, subtree: true });
  for (let given = 1; given <= 15; given++) {
    fireEvent.click(more);
    await screen.findByText(`Points left: ${20 - given} of 20`);
  }
  await waitFor(() => expect(said).toContain('Ada: 15. Points left: 5.'));
  expect(said.size).toBeLessThan(15);
});

it('says what a ballot of yes and no lacks, although every name shows an answer', async () => {
  await show(<Field contest={{ ...contestOf('Ada Bob'), rules: { ballot: 'yes-no' } } as Contest} issue="choose" />);
  await screen.findByText('Answer yes or no for at least 1.');
});

it('asks about points only if they could still be given', () => {
  const given = (contest: Contest, count: number) => mayBeUnfinished({ contest, draft: { ...EMPTY, scores: [[0, count]] } });
  expect([given(points(), 19), given(points(), 20)]).toEqual([true, false]);
  expect(given(points({ max_score: 5, withdrawn: [1] }), 5)).toBe(false);
  expect(given(contestOf('Ada Bob', { method: 'score', max: 2, max_score: 5 }), 1)).toBe(false);
  expect(mayBeUnfinished({ contest: points(), draft: { ...EMPTY, blank: true } })).toBe(false);
});

it('keeps a right-to-left name apart from its points', () => {
  const contest = contestOf('שרה Bob', { method: 'score', max: 2, max_score: 5 });
  const scores = [0, 1].map((option): [number, number] => [option, 5]);
  expect(linesOf(contest, { ...EMPTY, scores }, String, String)).toEqual(['\u2068שרה\u2069: 5', 'Bob: 5']);
});
