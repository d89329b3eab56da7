import { expect, it } from 'vitest';
import { sectionOf } from '../../i18n/catalogues';
import { rendered } from '../ruled/testing';
import { Incidents } from './History';

const verify = await sectionOf('verify', 'en');

it('shows a correction beside its original words, and the nominations’ hash', () => {
  const place = { kind: 'option', question: 0, option: 1 } as const;
  const box = rendered(
    <Incidents
      incidents={[
        { kind: 'correction', place, original: 'Bbo', corrected: 'Bob', note: '', at: '2027-05-10T12:00:00.000Z' },
        { kind: 'nominations', hash: 'ab12' },
      ]}
    />,
    { verify },
  );
  const texts = (selector: string) => [...box.querySelectorAll(selector)].map((element) => element.textContent);
  expect(texts('p')[0]).toMatch(/^Option 2 of question 1 was corrected\./);
  expect(texts('dt, dd')).toEqual(['Original', 'Bbo', 'Corrected', 'Bob', 'Time', expect.stringContaining('2027')]);
  expect(texts('code')).toEqual(['ab12']);
});
