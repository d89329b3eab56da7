// The second device's page, with tests of the seal that the command line has made.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, it } from 'vitest';
import { parseSealTest, pathOfTest } from 'voting-sdk/vote/sealed/sealTest';
import { partnerTestLink } from '../../src/pages/guarded/links';
import { find, intercept, openElection, options, sees, shownText, stored, upload, visit, voting, votingLink } from './kit';

it('shows what a tested ballot held, finds a lie out, and tells the server nothing', async () => {
  const contests = [
    { title: 'Shed', method: 'plurality', options: options('Build', 'Wait') },
    { title: 'Chair', method: 'schulze', options: options('Ada', 'Bob', 'Cyd') },
  ];
  const id = await openElection('Tested', { contests, secrecy: 'sealed' });
  const folder = join(inject('gateway').folder, id);
  const choices = ['1:Wait', '2:Cyd', '2:Ada'].flatMap((choice) => ['--contest', choice]);
  voting(['vote', await votingLink(id), ...choices, '--test-seal', '1', '--save-tests', folder]);
  const [name = ''] = readdirSync(folder);
  const link = readFileSync(join(folder, name), 'utf8');
  const test = parseSealTest(link);

  const asked: string[] = [];
  for (const method of ['GET', 'POST', 'PUT'])
    intercept(method, /^\/(elections|votes|ballots)/, (request, send) => {
      asked.push(`${method} ${request.url.replace(/.*\/\/[^/]+/, '')}`);
      return send(request);
    });
  await visit(pathOfTest(test));
  expect(shownText(await find('region', 'This ballot contained:'))).toMatch(/Wait.*Cyd.*Ada/);
  expect(name).toContain(document.querySelector('[data-code]')?.getAttribute('data-code'));
  expect(location.hash).toBe('');
  expect(new Set(asked)).toEqual(new Set([`GET /elections/${id}`, `GET /elections/${id}/proof`]));

  const selections = [{ marks: [0] }, ...test.plain.selections.slice(1)];
  await upload('Open a saved test', name, pathOfTest({ ...test, plain: { ...test.plain, selections } }));
  await sees('The ballot did not contain what the other device says');
  await upload('Open a saved test', name, link.slice(0, -9));
  await sees('This test cannot be read');

  // A partner checks against its own copy, which is here this gateway's election.
  const pass = 'f0'.repeat(16);
  localStorage.clear();
  asked.length = 0;
  intercept('GET', `/guarded/${id}/elections/${id}`, async (request) =>
    request.headers.get('x-election-pass') === pass ? Response.json(await stored(id)) : Response.error(),
  );
  await visit(partnerTestLink(`/app/guarded/${id}#pass=${pass}`, test));
  expect(shownText(await find('region', 'This ballot contained:'))).toMatch(/Wait.*Cyd.*Ada/);
  expect([location.hash, asked, localStorage.getItem('voting.genesis')]).toEqual(['', [], null]);
  await visit(partnerTestLink(`/app/guarded/${id}#pass=${pass}`, { ...test, plain: { ...test.plain, selections } }));
  await sees('The ballot did not contain what the other device says');
});
