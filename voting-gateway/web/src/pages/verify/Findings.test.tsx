import { renderToStaticMarkup } from 'react-dom/server';
import { IntlProvider } from 'use-intl';
import { expect, it } from 'vitest';
import base from '../../locales/de/base.json';
import verify from '../../locales/de/verify.json';
import { Findings } from './Findings';

it('says of a partner’s finished copy who has checked the roll, and translates a motion’s answers', () => {
  const contests = [{ title: 'Beitrag', method: 'plurality', motion: {}, options: [{ name: 'For' }, { name: 'Against' }] }];
  const ledger = { phase: 'published', blocks: 1, voters: 3, ballots: 0, mixes: [], totals: [{ options: [2, 1] }] };
  const copy = { home: 'Chess Club', rollCheckedBy: 'Rowing Club' };
  const html = renderToStaticMarkup(
    <IntlProvider locale="de" messages={{ ...base, verify } as never} timeZone="UTC">
      <Findings election={{ contests } as never} verified={{ ledger } as never} seconds={1} copy={copy as never} />
    </IntlProvider>,
  );
  expect(html).toMatch(/Chess Club Schlüssel nur .* vergeben hat\. Rowing Club hat .* abgeglichen\..*Dafür.*Dagegen/);
});
