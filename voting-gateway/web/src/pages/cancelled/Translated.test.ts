import { expect, it } from 'vitest';
import texts from '../../../../locales/en/cancelled.json';
import { SERVER_REASONS } from './Translated';

it('shows each of the server’s reasons in English as the ledger has it', () => {
  expect(Object.fromEntries([...SERVER_REASONS].map(([sentence, key]) => [key, sentence]))).toEqual(texts);
});
