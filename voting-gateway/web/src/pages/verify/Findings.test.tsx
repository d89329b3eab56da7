import { describe, expect, it } from 'vitest';
import { catalogueOf, sectionOf } from '../../i18n/catalogues';
import { rendered } from '../ruled/testing';
import { Findings } from './Findings';

const base = await catalogueOf('de');
const verify = await sectionOf('verify', 'de');
const english = await catalogueOf('en');
const verifyInEnglish = await sectionOf('verify', 'en');

const won = (name: string, list: string | null = null) => ({
  elected: [{ who: { name }, seat: null, list }],
  answers: [],
  lists: [],
  drawn: [],
});

it('says of a partner’s finished copy who has checked the roll, and translates a motion’s answers', () => {
  const contests = [{ title: 'Beitrag', method: 'plurality', motion: {}, options: [{ name: 'For' }, { name: 'Against' }] }];
  const ledger = { phase: 'published', blocks: 1, voters: 3, ballots: 0, mixes: [], totals: [{ options: [2, 1] }] };
  const copy = { home: 'Chess Club', rollCheckedBy: 'Rowing Club' };
  const html = rendered(
    <Findings election={{ contests } as never} verified={{ ledger } as never} seconds={1} copy={copy as never} />,
    { ...base, verify },
    'de',
  ).innerHTML;
  expect(html).toMatch(/Chess Club Schlüssel nur .* vergeben hat\. Rowing Club hat .* abgeglichen\..*Dafür.*Dagegen/);
});

it('names the true method, the people elected from lists, the struck and a tie that a person decided', () => {
  const contests = [
    { title: 'Rat', method: 'dhondt', options: [{ name: 'Grün' }] },
    { title: 'Vorstand', method: 'approval', options: [{ name: 'Bob' }], withdrawn: [], rules: { ballot: 'yes-no' } },
    { title: 'Beirat', method: 'wigm-stv', options: [] },
  ];
  const recount = { ...won('Ada', 'Grün'), lists: [{ name: 'Grün', seats: 1 }] };
  const ledger = {
    ...{ phase: 'published', blocks: 1, voters: 4, ballots: 4, counted: 3, mixes: [], struck: { ballots: 1, isFinal: true } },
    totals: [{ options: [3] }, { options: [2, 1] }],
    count: {
      edition: 2,
      report: 'ab12',
      questions: [
        { contest: 0, title: 'Rat', method: 'largest-remainder', rules: ['Lists need 5%.'], recount },
        { contest: 2, title: 'Beirat', method: 'ers97', rules: [], recount: null },
      ],
    },
    incidents: [
      { kind: 'strike', voters: 2, ballots: 1, reason: 'Ausgetreten' },
      { kind: 'tie', title: 'Beirat', among: ['Cem', 'Dan'], picked: ['Dan'], purpose: 'exclusion', by: 'Los im Saal' },
    ],
  };
  const html = rendered(
    <Findings election={{ contests } as never} verified={{ ledger } as never} seconds={1} copy={{ home: 'Chess Club' } as never} />,
    { ...base, verify },
    'de',
  ).innerHTML;
  expect(html).toMatch(
    /2 Personen wurden .* gestrichen, und 1 Stimmzettel .*Ausgetreten.*Cem und Dan .*Los im Saal.*Ausgeschieden: Dan/,
  );
  expect(html).toMatch(
    /1 Sitz für Grün.*Gewählt: Ada \(Grün\).*größte Reste.*nachgezählt.*lang="en".*Lists need 5%.*nur die Summen geprüft.*ERS97.*Bob: Ja.*Bob: Nein/,
  );
  expect(html).not.toMatch(/Hondt|Gregory|ersetzt/);
});

describe('a ranked election', () => {
  const contests = [{ title: 'Chair', method: 'scottish-stv', options: [{ name: 'Ada' }, { name: 'Bob' }] }];

  function textOf(question: object, count: object = {}, more: object = {}): string {
    const questions = [{ contest: 0, title: 'Chair', method: 'scottish-stv', recount: won('Ada'), ...question }];
    const ledger = {
      ...{ phase: 'published', blocks: 1, voters: 3, ballots: 3, counted: 3, mixes: [], totals: [{ options: [2, 1] }] },
      count: { edition: 1, report: 'ab12', isRecounted: true, questions, ...count },
      ...more,
    };
    const html = rendered(
      <Findings
        election={{ contests } as never}
        verified={{ genesis: 'cd34', ledger } as never}
        seconds={1}
        copy={{ home: 'Chess Club' } as never}
      />,
      { ...english, verify: verifyInEnglish },
    ).innerHTML;
    return html.replace(/(<[^>]*>)+/g, ' ');
  }

  it('has its fingerprints, its winners and its first preferences', () => {
    expect(textOf({}, { edition: 2 })).toMatch(
      /All checks passed.*counted the votes again.*Network fingerprint cd34 Result fingerprint ab12.*Today’s counting rules apply.*Winner: Ada.*Option First preferences Ada 2/,
    );
  });

  it('says what today’s counting rules make of it', () => {
    expect(textOf({})).toContain('The earlier counting rules applied. Today’s give the same winners.');
    const text = textOf({ today: won('Bob') });
    expect(text).toMatch(/The earlier counting rules applied\..*Winner: Ada.*give a different result.*Winner: Bob/);
    expect(text).not.toContain('same winners');
  });

  it('does not mention counting rules that make no difference', () => {
    expect(textOf({}, { isSameInAllEditions: true })).not.toContain('counting rules');
  });

  it('states vacant seats, unless they wait for a tie', () => {
    const recount = { ...won('Ada'), answers: ['None of the above'], vacant: 2 };
    expect(textOf({ recount })).toContain('Winner: Ada · Winning answer: None of the above · 2 seats stay vacant');
    expect(textOf({ today: { ...recount, awaitsTie: true } })).not.toContain('vacant');
  });

  it('says that a list gives way, and is not excluded', () => {
    const tie = { kind: 'tie', title: 'Council', among: ['Red', 'Blue'], picked: ['Blue'], purpose: 'exclusion', by: 'Lot' };
    const text = textOf({}, {}, { incidents: [{ ...tie, apportions: true }] });
    expect(text).toContain('Chosen to give way, so that a minimum is met: Blue.');
  });

  it('says that the page has the same winners only after a recount', () => {
    expect(textOf({}, {}, { compared: true })).toContain('This page shows the same totals and the same winners.');
    expect(textOf({ recount: null }, { isRecounted: false }, { compared: true })).toContain('This page shows the same totals.');
  });

  it('claims no recount without the counter', () => {
    const text = textOf({ recount: null }, { isRecounted: false }, { lacksCounter: true });
    expect(text).toMatch(/checked, but not who won.*could not load the counting program.*has not checked the seats/);
    expect(text).not.toMatch(/All checks passed|counted the votes again|Winner|same winners/);
  });

  it('claims nothing about online ballots that stay sealed', () => {
    const paper = { isSettled: true, isAlone: true, counted: 3, replaced: 0, contests: [], unopened: [{ contest: 0, ballots: 1 }] };
    const text = textOf({ unopened: 'not-ruled-out' }, {}, { paper });
    expect(text).toMatch(/the tellers’ figures alone.*might have changed the outcome/);
    expect(text).not.toMatch(/added up|of them count/);
  });

  it('names who has left a list, and whose name was corrected', () => {
    const place = { kind: 'person', question: 0, person: 1 };
    const incidents = [
      { kind: 'listWithdrawal', title: 'Chair', name: 'Cyd', reason: 'Moved away' },
      { kind: 'correction', place, original: 'Dann', corrected: 'Dan', note: '', at: '2026-01-01T00:00:00Z' },
    ];
    expect(textOf({}, {}, { incidents })).toMatch(
      /Cyd was withdrawn from their list.*Moved away.*A name on a list in question 1.*Dann.*Dan/,
    );
  });
});
