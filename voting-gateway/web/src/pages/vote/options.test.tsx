import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { type ReactNode, useState } from 'react';
import { expect, it } from 'vitest';
import type { Contest } from 'voting-sdk/api/types';
import { show } from '../ruled/testing';
import { ContestField } from './ContestField';
import { type Draft, EMPTY } from './selection';
import { contestOf } from './testing';

let draft: Draft;

function Ballot({ contest, first }: { contest: Contest; first: Draft }): ReactNode {
  const [own, setOwn] = useState(first);
  draft = own;
  return <ContestField contest={contest} draft={own} issue={null} onChange={setOwn} />;
}

it('the down arrow takes a candidate down rank by rank, and no further than the last', async () => {
  const contest = contestOf('Ada Bob Cyd', { method: 'schulze', max: 3 });
  await show(<Ballot contest={contest} first={{ ...EMPTY, ranking: [[0], [1], [2]] }} />);
  const select = await screen.findByLabelText<HTMLSelectElement>('Rank of Ada');
  const next = (): HTMLOptionElement | undefined => select.options[select.selectedIndex + 1];
  for (const ranking of ['0,1 2', '1 0 2', '1 0,2', '1 2 0']) {
    fireEvent.change(select, { target: { value: next()?.value } });
    await waitFor(() => expect(draft.ranking.join(' ')).toBe(ranking));
  }
  expect(next()).toBeUndefined();
});

it('a score lets go of the focus before the wheel can change it', async () => {
  await show(<Ballot contest={contestOf('Ada Bob', { method: 'score', max: 2, max_score: 99 })} first={EMPTY} />);
  const input = await screen.findByLabelText('Ada');
  input.focus();
  fireEvent.wheel(input);
  expect(document.activeElement).not.toBe(input);
});
