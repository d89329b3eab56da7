import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { problemOf } from 'voting-sdk/api/problem';
import { show } from '../../ruled/testing';
import { Outlook, VotersProblem } from './Outlook';

it('words the faulty lines of a quick vote’s list in German', async () => {
  const errors = [{ line: 2, code: 'address', value: 'ada@', other: '', message: '`ada@` is not an email address' }];
  const refusal = problemOf(new Response(null, { status: 422 }), { code: 'invalid_voters', errors });
  await show(<VotersProblem error={refusal} onRetry={() => undefined} />, ['admin', 'desk'], 'de');
  await screen.findByText('„ada@“ ist keine E-Mail-Adresse.');
});

it('asks to correct a list that cannot be read, and not to send it again', async () => {
  const detail = 'line 1 has a comma. Write one person on each line, such as `Ann Lee`';
  const refusal = problemOf(new Response(null, { status: 422 }), { code: 'invalid_voters', detail });
  await show(<VotersProblem error={refusal} onRetry={() => undefined} />, ['admin', 'desk']);
  await screen.findByText('The list needs correcting');
  screen.getByText('Line 1 has a comma. Write one person on each line, such as “Ann Lee”.');
  expect(screen.queryByText(/list nobody twice/)).toBeNull();
  expect(screen.queryByRole('button')).toBeNull();
});

it('words the notes on a quick vote’s list in German', async () => {
  const message = 'line 4, `Summe`, is left out: a total';
  const findings = [{ code: 'line_left_out', is_warning: true, value: 'Summe', other: 'total', count: 4, message }];
  const flags = { is_too_small: false, weights_may_reveal: false, needs_trustees: false };
  await show(<Outlook preview={{ voters: 3, by_mail: 0, ...flags, notes: [message], findings }} />, ['admin', 'desk'], 'de');
  await screen.findByText('Zeile 4, „Summe“, wird weggelassen (sie sieht wie eine Summe aus).');
});
