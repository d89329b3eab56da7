import { expect, it } from 'vitest';
import { SERVER_REASONS } from 'voting-sdk/api/reasons';
import { sectionOf } from '../../i18n/catalogues';

const texts = await sectionOf('cancelled', 'en');

it('shows each of the server’s reasons in English as the ledger has it', () => {
  expect(SERVER_REASONS).toEqual(texts);
});
