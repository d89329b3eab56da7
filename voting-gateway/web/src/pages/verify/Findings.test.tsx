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

it('names the true method, the people elected from lists, the struck and a tie that a person decided', () => {
  const contests = [
    { title: 'Rat', method: 'dhondt', options: [{ name: 'Grün' }] },
    { title: 'Vorstand', method: 'approval', options: [{ name: 'Bob' }], withdrawn: [], rules: { ballot: 'yes-no' } },
    { title: 'Beirat', method: 'wigm-stv', options: [] },
  ];
  const recount = { elected: [{ who: { name: 'Ada' }, seat: null, list: 'Grün' }], lists: [{ name: 'Grün', seats: 1 }], drawn: [] };
  const ledger = {
    ...{ phase: 'published', blocks: 1, voters: 4, ballots: 4, counted: 3, mixes: [], struck: { ballots: 1, isFinal: true } },
    totals: [{ options: [3] }, { options: [2, 1] }],
    rules: [
      { contest: 0, title: 'Rat', method: 'largest-remainder', recount },
      { contest: 2, title: 'Beirat', method: 'ers97', recount: null },
    ],
    incidents: [
      { kind: 'strike', voters: 2, ballots: 1, reason: 'Ausgetreten' },
      { kind: 'tie', title: 'Beirat', among: ['Cem', 'Dan'], picked: ['Dan'], purpose: 'exclusion', by: 'Los im Saal' },
    ],
  };
  const html = renderToStaticMarkup(
    <IntlProvider locale="de" messages={{ ...base, verify } as never} timeZone="UTC">
      <Findings
        election={{ contests } as never}
        verified={{ ledger } as never}
        seconds={1}
        copy={{ home: 'Chess Club' } as never}
      />
    </IntlProvider>,
  );
  expect(html).toMatch(
    /2 Personen wurden .* gestrichen, und 1 Stimmzettel .*Ausgetreten.*Cem und Dan .*Los im Saal.*Ausgeschieden: Dan/,
  );
  expect(html).toMatch(
    /größte Reste.*nachgezählt.*Grün: 1 Sitz.*Gewählt: Ada \(Grün\).*ERS97.*nur die Summen geprüft.*Bob: Ja.*Bob: Nein/,
  );
  expect(html).not.toMatch(/Hondt|Gregory|ersetzt/);
});
