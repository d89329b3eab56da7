import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { show } from '../ruled/testing';
import { type Difference, Differences } from './Differences';

it('lists differences in the reader’s language, and marks those that are only in English', async () => {
  const differences: Difference[] = [
    { message: 'It has 2 seats.', translations: { de: 'Es sind 2 Sitze.' } },
    { message: 'Ada has withdrawn.', translations: {} },
  ];
  await show(<Differences differences={differences} />, [], 'de');
  await screen.findByText('Es sind 2 Sitze.');
  expect(screen.getByText('Ada has withdrawn.').lang).toBe('en');
});
