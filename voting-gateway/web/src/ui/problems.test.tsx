import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import { show } from '../pages/ruled/testing';
import { ProblemNotice } from './problems';

const DETAIL = 'the option was withdrawn';
const FRENCH = 'Un de vos choix a été retiré.';
const refusal = new Problem({ code: 'option_withdrawn', status: 422, detail: DETAIL, translations: { fr: FRENCH } });

it('gives a voter the gateway’s translation', async () => {
  await show(<ProblemNotice error={refusal} />, [], 'fr');
  await screen.findByText(FRENCH);
});

it('says so if the reason is only in English', async () => {
  await show(<ProblemNotice error={refusal} />, [], 'es');
  expect((await screen.findByText(/^Este mensaje solo está en inglés/)).textContent).toContain(DETAIL);
});

it('adds nothing to the reason on an English page', async () => {
  await show(<ProblemNotice error={refusal} />, [], 'en');
  await screen.findByText(DETAIL);
});
