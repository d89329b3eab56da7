// The explanations of ties and pairs, checked against the API.
import { expect, it } from 'vitest';
import type { ContestResult, Method, Pairs } from 'voting-sdk/api/types';
import { all, finalResult, importElection, sees, textOf, visit } from './kit';

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva'];
const BY_LOT = 'Anyone can check the draw.';

const namesOf = (places: number[] = []): string => new Intl.ListFormat('en-GB').format(places.map((place) => `${NAMES[place]}`));

/** Counts ballots, and opens their result. Each is a weight and then a ranking, with candidates numbered from 1. */
async function openResult(method: Method, { candidates = 4, seats = 1 }, ballots: string[]): Promise<ContestResult> {
  const names = [...NAMES.slice(0, candidates), 'Ward'].map((name) => `"${name}"`);
  const id = importElection(
    method,
    [`${candidates} ${seats}`, ...ballots.map((ballot) => `${ballot} 0`), '0', ...names].join('\n'),
  );
  const { contests } = await finalResult(id);
  await visit(`/app/elections/${id}/result`);
  return contests[0] as ContestResult;
}

const linesOf = async (summary: string, items = 'li'): Promise<string[]> =>
  all(items, (await sees(summary, 'details.more > summary')).closest('details') as HTMLElement).map(textOf);

it('says that an earlier step decided who was excluded', async () => {
  // Dan is excluded first. Ben and Cleo then tie, but Cleo had fewer first preferences.
  const { ties = [] } = await openResult('scottish-stv', {}, ['6 1', '3 2 1', '2 3 1', '1 4 3']);
  expect(ties[0]).toMatchObject({ purpose: 'exclusion', by: 'earlier-round', round: 1, decided_in: 0, picked: [2] });
  expect(await linesOf('How the tie was broken')).toEqual([
    'Step 2: Ben and Cleo were tied. Excluded on the totals of step 1: Cleo.',
  ]);
});

it('reports a tie between lists that more votes broke', async () => {
  const { ties, decided_by_lot: drawn } = await openResult('dhondt', { candidates: 2, seats: 2 }, ['4 1', '2 2']);
  expect([ties, drawn]).toEqual([[{ round: 1, purpose: 'election', options: [0, 1], picked: [0], by: 'more-votes' }], []]);
  expect(await linesOf('How the tie was broken')).toEqual([
    'Step 2: Ada and Ben were tied for the last seat, with the same average. The higher number of votes decided in favour of Ada.',
  ]);
});

it('tells ties about surpluses and exclusions apart, and leaves out those about the mere order', async () => {
  // Ada and Ben reach the quota with equal surpluses. Cleo and Dan then tie for last place.
  const { ties = [] } = await openResult('scottish-stv', { candidates: 5, seats: 3 }, ['6 1 5', '6 2 5', '2 3', '2 4', '3 5']);
  expect(new Set(ties.map(({ purpose }) => purpose))).toEqual(new Set(['exclusion', 'surplus', 'order']));
  const expected = ties
    .filter(({ purpose }) => purpose !== 'order')
    .map((tie) => {
      const [tied, picked] = [namesOf(tie.options), namesOf(tie.picked)];
      const said: Record<string, string> = { exclusion: 'Excluded', surplus: 'Surplus transferred first' };
      const how =
        tie.by === 'lot' ? `by lot: ${picked}. ${BY_LOT}` : `on the totals of step ${Number(tie.decided_in) + 1}: ${picked}.`;
      return `Step ${Number(tie.round) + 1}: ${tied} were tied. ${said[tie.purpose]} ${how}`;
    });
  expect(await linesOf('ties were broken')).toEqual(expected);
});

it('lists the comparisons of ranked pairs in order, and which one closes a circle', async () => {
  // Ada beats Ben, Ben beats Cleo and Cleo beats Ada, by equal margins. All beat Dan.
  const { pairs, ties = [] } = await openResult('ranked-pairs', {}, ['3 1 2 3 4', '3 2 3 1 4', '3 3 1 2 4']);
  const { locked = [], preferences } = pairs as Pairs;
  const sentence = ([a = 0, b = 0]: number[]) => `${NAMES[a]} beats ${NAMES[b]}, ${preferences[a]?.[b]} to ${preferences[b]?.[a]}`;
  const counted = locked.map(sentence);
  expect(await linesOf('from strongest to weakest', 'ol li')).toEqual(counted);
  const skipped = [0, 1, 2].map((a) => sentence([a, (a + 1) % 3])).filter((line) => !counted.includes(line));
  expect(skipped).toHaveLength(1);
  expect(await linesOf('from strongest to weakest', 'ul li')).toEqual(skipped);
  expect(await linesOf('How the tie')).toEqual([
    `Several comparisons between Ada, Ben and Cleo were equally strong. One that ${namesOf(ties[0]?.picked)} won was counted first (by lot). ${BY_LOT}`,
  ]);
});
