import { screen } from '@testing-library/dom';
import { it } from 'vitest';
import { show } from '../ruled/testing';
import { LeftOutOfCount } from './LeftOutOfCount';
import { withQuestions } from './withQuestions';

const withdrawal = { contest: 0, option: 0, name: 'Ada', reason: 'Has no time', at: '2030-01-01T00:00:00Z' };

it('names the question if there are several, because somebody may stand in more than one', async () => {
  const contests = [{ title: 'Chair' }, { title: 'Treasurer' }];
  await show(<LeftOutOfCount withdrawals={withQuestions([{ ...withdrawal, contest: 1 }], contests)} isCounted />);
  await screen.findByText('Ada (Treasurer)');
  screen.getByText(/^If you chose Ada \(Treasurer\), that choice is not counted\./);
});

it.each([
  ['en', 'If you chose Ada, that choice is not counted. Any other choices still count.'],
  ['de', 'Falls Sie Ada gewählt haben, zählt diese Stimme nicht. Etwaige weitere Stimmen zählen.'],
] as const)('suits a ballot with a single choice: %s', async (locale, sentence) => {
  await show(<LeftOutOfCount withdrawals={withQuestions([withdrawal], [{ title: 'Chair' }])} isCounted />, [], locale);
  await screen.findByText(sentence);
});
