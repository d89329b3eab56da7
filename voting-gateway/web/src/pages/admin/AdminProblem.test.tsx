import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import { show } from '../ruled/testing';
import { AdminProblem } from './AdminProblem';

const DETAIL = 'this amendment was withdrawn: move it again';
const GERMAN = 'Dieser Änderungsantrag wurde zurückgezogen.';
const refusal = (code: string) => new Problem({ code, status: 409, detail: DETAIL, translations: { de: GERMAN } });

it.each(['out_of_order', 'no_run_off'])('gives the gateway’s reason in the reader’s language: %s', async (code) => {
  await show(<AdminProblem error={refusal(code)} />, ['admin'], 'de');
  await screen.findByText(GERMAN);
  expect(screen.queryByText(DETAIL)).toBeNull();
});

it.each(['out_of_order', 'invalid_voters', 'empty_roll', 'forbidden'])(
  'gives the English reason if there is no translation: %s',
  async (code) => {
    await show(<AdminProblem error={refusal(code)} />, ['admin'], 'en');
    expect((await screen.findByText(DETAIL)).lang).toBe('en');
  },
);

it('blames nobody for a step that does not suit the phase', async () => {
  await show(<AdminProblem error={new Problem({ code: 'wrong_phase', status: 409 })} />, ['admin'], 'en');
  await screen.findByText('This is not possible at this stage of the election.');
});
