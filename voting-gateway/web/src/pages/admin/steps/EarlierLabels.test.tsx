import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { show } from '../../ruled/testing';
import { EarlierLabels } from './EarlierLabels';

it.each([
  [false, 'add the voters again'],
  [true, 'has the same members'],
])('says what a copy keeps (of a meeting: %s)', async (isMeeting, words) => {
  await show(<EarlierLabels labels={[{ label: 'gender', names: ['Ada'] }]} copyAt="/copy" isMeeting={isMeeting} />, ['admin']);
  expect((await screen.findByText(/announce a copy/)).textContent).toContain(words);
});
