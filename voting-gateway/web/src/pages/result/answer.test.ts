import { expect, it } from 'vitest';
import de from '../../locales/de/result.json';
import en from '../../locales/en/result.json';
import es from '../../locales/es/result.json';
import fr from '../../locales/fr/result.json';
import { answerIn } from './answer';

it('translates For and Against, and keeps the answers that an organiser has worded', () => {
  const named = [en, de, fr, es].map((texts) => ['For', 'Against', 'Sell'].map((name) => answerIn((key) => texts[key], name)));
  expect(named).toEqual([
    ['For', 'Against', 'Sell'],
    ['Dafür', 'Dagegen', 'Sell'],
    ['Pour', 'Contre', 'Sell'],
    ['A favor', 'En contra', 'Sell'],
  ]);
});
