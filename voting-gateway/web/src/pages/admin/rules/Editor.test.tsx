import { fireEvent, screen, waitFor, within } from '@testing-library/dom';
import { type ReactNode, useState } from 'react';
import { beforeEach, expect, it, vi } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import type { Locale } from '../../../preferences';
import { show as showPage } from '../../ruled/testing';
import { asKind, newDraft, newOption, newQuestion, requestOf } from '../draft';
import type { QuestionDraft } from '../model';
import { QuestionsStep } from '../steps/QuestionsStep';
import { InMeeting } from '../steps/questionFields';
import { type OpenQuestion, useOpenQuestion } from '../useOpenQuestion';
import { Vacancies } from '../Vacancies';
import { countedByHead } from './controls';
import { withFile } from './file';
import { allWritten, plainQuorumOf, withQuorum, withTies } from './forms';
import { asBallot } from './SeatFields';
import { deleteRules, type Reading, type ReadingRequest, readRules, type SavedRules, saveRules } from './service';

const saved = vi.hoisted((): SavedRules[] => []);
vi.mock('./service', () => ({
  readRules: vi.fn(),
  saveRules: vi.fn(),
  deleteRules: vi.fn(),
  savedRulesQuery: { queryKey: ['saved'], queryFn: () => [...saved] },
}));
vi.mock('../../../services/members', () => ({
  memberSummaryQuery: {
    queryKey: ['members'],
    queryFn: () => ({ columns: [{ name: 'Section', groups: [{ value: 'Under 25', members: 9 }] }] }),
  },
}));

const CAP = { limits: [{ label: 'employer', at_most: 1 }] };

/** Stands in for the gateway. Its one sentence quotes the quorum. */
function answer({ text, document = JSON.parse(text ?? '{}'), language }: ReadingRequest): Reading {
  const sentence = `${language}: quorum ${document.conditions?.[0]?.needs ?? 'none'}`;
  return { document, text: JSON.stringify(document), contest: { seats: document.seats }, sentences: [sentence] };
}

beforeEach(() => {
  saved.length = 0;
  vi.mocked(readRules)
    .mockReset()
    .mockImplementation(async (request) => answer(request));
});

let current: QuestionDraft;
let opened: OpenQuestion;

function Form({ first }: { first: QuestionDraft }): ReactNode {
  const [question, setQuestion] = useState(first);
  current = question;
  opened = useOpenQuestion(1);
  const draft = { ...newDraft('UTC', 0), questions: [question] };
  return (
    <>
      <QuestionsStep
        state={{
          draft,
          issues: [],
          change: vi.fn(),
          changeQuestion: (_, changes) => setQuestion((now) => ({ ...now, ...changes(now) })),
        }}
        opened={opened}
        isSeen={false}
      />
      <Vacancies questions={draft.questions} />
    </>
  );
}

async function show(changes: Partial<QuestionDraft> = {}, locale: Locale = 'en', isInMeeting = false): Promise<void> {
  const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ ...newOption(), name }));
  await showPage(
    <InMeeting value={isInMeeting}>
      <Form first={{ ...asKind(newQuestion(), 'seats', []), options, ...changes }} />
    </InMeeting>,
    ['admin'],
    locale,
  );
  await screen.findByText(locale === 'en' ? 'Add a rule' : 'Regel hinzufügen');
}

async function open(changes?: Partial<QuestionDraft>): Promise<void> {
  await show(changes);
  fireEvent(screen.getByText('Saved rules and rules files').parentElement as HTMLElement, new Event('toggle'));
  await screen.findByText(/^en: quorum/);
}

const set = async (label: string, value: string): Promise<void> => {
  const field = await screen.findByLabelText<HTMLInputElement>(label);
  fireEvent[field.tagName === 'SELECT' ? 'change' : 'input'](field, { target: { value } });
};
const pick = async (label: string, content: string): Promise<void> =>
  void fireEvent.change(await screen.findByLabelText(label), { target: { files: [new File([content], 'file')] } });
const press = (name: string, where = document.body): Promise<void> =>
  waitFor(() => {
    const button = within(where).getByText(name, { selector: 'button:not([aria-disabled])' });
    fireEvent.click(button);
  });
/** Presses a button whose name has a hidden part. */
const pressNamed = (name: string): Promise<void> =>
  waitFor(() => {
    fireEvent.click(
      [...document.querySelectorAll('button')].find((button) => button.textContent === name) ?? expect.unreachable(name),
    );
  });
async function add(rule: string): Promise<void> {
  await press('Add a rule');
  await press(rule);
}
const sentences = (): (string | null)[] => [...document.querySelectorAll('.rule-line p')].map((line) => line.textContent);
const dialog = (): Promise<HTMLElement> =>
  waitFor(() => document.querySelector<HTMLElement>('dialog[open]') ?? expect.unreachable());
const sends = (rules: object | undefined): Promise<void> => waitFor(() => expect(requestOf(current).rules).toEqual(rules));

it('lists the majority and ties without their fields, and asks the gateway nothing', async () => {
  await show();
  await vi.dynamicImportSettled();
  expect(sentences()).toEqual(['The most votes win.', 'A tie is decided by lot.']);
  expect(screen.queryByLabelText('If there is a tie')).toBeNull();
  expect(readRules).not.toHaveBeenCalled();
});

it('counts no answer as a candidate, and says what “None of the above” does to the seats', async () => {
  await show({ seats: 2, options: ['Ada', 'None of the above'].map((name) => ({ ...newOption(), name })) });
  await screen.findByText(/There are 2 seats but only 1 candidate/);
  await screen.findByText(/“None of the above” can win several seats/);
});

it('says that a candidate called “Na” would count as a vote against the others', async () => {
  await show({ options: ['Ada', 'Bob', 'Na'].map((name) => ({ ...newOption(), name })) });
  await screen.findByText(/“Na” counts as a vote against all the candidates/);
});

it('warns of “Abstain” under the options and in the checklist, and does not claim that abstentions do not count', async () => {
  await show({ seats: 1, majority: 'simple', options: ['Ada', 'Bob', 'Abstain'].map((name) => ({ ...newOption(), name })) });
  screen.getByText(/^“Abstain” counts like any other option: it can win/);
  screen.getByText(/^Question 1: “Abstain” counts like any other option/);
  screen.getByText(/of the votes cast, including those for “Abstain”\. Blank ballots do not count\.$/);
  await set('Candidate 3', 'Cyd');
  await screen.findByText(/abstentions do not count/);
  expect(screen.queryByText(/counts like any other option/)).toBeNull();
});

it('leaves the warning of “Abstain” to the reading of a rules document', async () => {
  await show({ rules: { one_office: true }, options: ['Ada', 'Abstain'].map((name) => ({ ...newOption(), name })) });
  expect(screen.queryByText(/counts like any other option/)).toBeNull();
});

it('uses saved rules, asks for the labels that they need, and saves them without those', async () => {
  saved.push({ name: 'Board', document: { ...CAP, seats: 4 } });
  await open();
  await press('Use these rules');
  await set('employer of Bob', 'Acme');
  await set('Candidate 2', 'Rob');
  await sends({ ...CAP, candidates: [{ name: 'Rob', employer: 'Acme' }] });
  await screen.findByText('Question 1: There are 4 seats but only 3 candidates, so at least 1 seat will stay vacant.');

  await press('Save for other elections');
  await set('Name of these rules', 'Board');
  await press('Replace');
  await waitFor(() => expect(saveRules).toHaveBeenCalledWith('Board', { ...CAP, method: 'plurality', seats: 4, marks: 4 }));
  await waitFor(() => expect(document.querySelector('dialog[open]')).toBeNull());
  await press('Delete');
  await press('Delete', await dialog());
  await waitFor(() => expect(vi.mocked(deleteRules).mock.lastCall?.[0]).toBe('Board'));
});

it('edits one document with all its controls', async () => {
  await open();
  await press('More kinds of vote');
  await set('Kind of vote', 'ers97');
  await add('Quorum');
  await set('Quorum', '1/3');
  await set('Reaching the quorum exactly', 'more than');
  await add('Limit on seats');
  await set('Label', 'employer');
  await set('Most seats', '1');
  await set('If a winner breaks a limit', 'recount');
  await add('Substitutes');
  await set('Substitutes', '2');
  await add('One office each');
  await pressNamed('Change Ties');
  await set('If there is a tie', 'person');
  const shared = { ...CAP, conditions: [{ measure: 'turnout', needs: 'more than 1/3' }], substitutes: 2, one_office: true };
  await sends({ ...shared, method: 'ers97', stv_limits: 'recount', ties: ['first-stages', 'person'] });
  await add('Yes or no for each, or points');
  await set('Ballot', 'yes-no');
  const moreYes = { measure: 'votes', needs: 'more than 1/2', of: 'for-and-against' };
  await sends({ ...shared, conditions: [...shared.conditions, moreYes], ballot: 'yes-no', ties: ['person'] });
  fireEvent.click(screen.getByLabelText('Needs more yes than no'));
  await sends({ ...shared, ballot: 'yes-no', ties: ['person'] });
  fireEvent.click(screen.getByLabelText('Needs more yes than no'));
  await set('Ballot', 'points');
  await set('Points for each voter to share out', '9');
  await sends({ ...shared, total_points: 9, ties: ['person'] });
  await press('Remove these rules');
  await sends(undefined);
});

it('names every slip at its field, in the organiser’s language', async () => {
  await show({ rules: { limits: [{ label: 'employer', at_most: 1, at_least: 2 }] } }, 'de');
  await pressNamed('Ändern Grenze 1');
  expect((await screen.findByLabelText('Mindestzahl an Sitzen')).getAttribute('aria-invalid')).toBe('true');
  await press('Regel hinzufügen');
  await press('Quorum');
  await set('Quorum', '4/3');
  await screen.findByText('Das verlangt mehr als 100% und ist nie zu erreichen.');
  expect(screen.getByLabelText('Quorum').getAttribute('aria-invalid')).toBe('true');
  await set('Quorum', 'ein Drittel');
  await pressNamed('Fertig Quorum');
  await screen.findByText('Quorum: Schreiben Sie einen Bruch, eine Prozentangabe oder eine ganze Zahl, etwa 1/3, 25% oder 40.');
});

it('warns of a candidate who escapes a cap for want of a label', async () => {
  await open({ rules: CAP });
  await set('employer of Ada', 'Acme');
  await waitFor(() => expect(screen.getAllByText(/the limit does not apply/)).toHaveLength(2));
});

it.each([
  ['25%', 25, undefined],
  ['1/2', 50, undefined],
  ['1/3', 0, 'at least 1/3'],
  ['40', 0, 'at least 40'],
  ['>25%', 0, 'more than 25%'],
])('stores a quorum of %s in the plainest form that says the same', async (typed, percent, needs) => {
  await show({ quorum: 10 });
  await pressNamed('Change Quorum');
  await set('Quorum', typed);
  await waitFor(() => expect(requestOf(current).quorum_percent).toBe(percent));
  await sends(needs ? { conditions: [{ measure: 'turnout', needs }] } : undefined);
});

it('counts voters, not weights, in a quorum that is added to a quick vote', async () => {
  await show({ quorumOf: 'weight', isPoll: true });
  await add('Quorum');
  await set('Quorum', '50%');
  await waitFor(() => expect(requestOf(current)).toMatchObject({ quorum_percent: 50, quorum_of: 'voters' }));
});

it('keeps the mark of a quick vote until another kind is chosen', async () => {
  await show({ kind: 'post', seats: null, ties: 'fail', quorumOf: 'weight', isPoll: true, quorum: 50 });
  await pressNamed('Remove Quorum');
  const marked = { quorum_percent: 0, quorum_of: 'weight', ties: 'fail', rules: undefined };
  await waitFor(() => expect(requestOf(current)).toMatchObject(marked));
  expect(requestOf(allWritten(current))).toMatchObject(marked);
  expect(requestOf(asKind(current, 'seats', [])).quorum_of).toBe('voters');
});

it('keeps a plain quorum of weight in a count by head, and writes a chosen one into the document', async () => {
  await show({ isByHead: true, quorum: 50, quorumOf: 'weight' });
  expect(sentences()).not.toContain('For a quorum, at least 50% of the voters must take part.');
  expect(allWritten(current).rules.conditions).toEqual([{ measure: 'turnout', needs: 'at least 50%', by: 'weight' }]);
  await pressNamed('Change Quorum');
  await set('The quorum counts', 'voters');
  await set('The quorum counts', 'weight');
  await sends({ conditions: [{ measure: 'turnout', needs: 'at least 50%', by: 'weight' }] });
  expect(requestOf(current).quorum_percent).toBe(0);
});

it.each([
  [true, 'heads'],
  [false, undefined],
])('states the unit of a meeting’s quorum of voters only in a count by head: %s', (isByHead, by) => {
  const question = { ...newQuestion(), isByHead, quorum: 50 };
  const { rules } = withQuorum(question, plainQuorumOf(question), true);
  expect(rules?.conditions).toEqual([{ measure: 'turnout', needs: 'at least 50%', by }]);
});

it('gives a quorum its unit when the question is switched to a count by head', async () => {
  await show({ rules: { conditions: [{ measure: 'turnout', needs: 'at least 50%' }] } });
  expect(countedByHead(current).rules?.conditions).toEqual([{ measure: 'turnout', needs: 'at least 50%', by: 'heads' }]);
});

it.each([
  ['instant-runoff', 'Earlier stages are ignored.'],
  ['scottish-stv', 'Earlier stages of the count are compared first.'],
] as const)('says what a stored order for ties does in %s, and keeps it until another rule is chosen', async (method, words) => {
  await show({ method, ties: 'listed' });
  expect(sentences()).toContain(`In a tie for last place, whoever is listed first is excluded. ${words}`);
  expect(requestOf(allWritten(current))).toMatchObject({ tie_order: ['Ada', 'Bob', 'Cyd'], rules: undefined });
  await pressNamed('Change Ties');
  await set('If there is a tie in a later stage', 'ignore');
  await waitFor(() => expect(requestOf(current)).toMatchObject({ tie_order: ['Ada', 'Bob', 'Cyd'], earlier_stages: 'ignore' }));
  await set('If there is a tie', 'listed');
  await sends({ ties: ['listed'] });
  await pressNamed('Remove Ties');
  await sends(undefined);
  expect(requestOf(current).tie_order).toBeUndefined();
});

it.each(['instant-runoff', 'scottish-stv', 'wigm-stv', 'meek-stv'] as const)(
  'favours whoever is listed first in %s',
  async (method) => {
    await show({ method });
    await pressNamed('Change Ties');
    await set('If there is a tie', 'listed');
    await sends({ ties: ['earlier-stages', 'listed'] });
    expect(requestOf(current).tie_order).toBeUndefined();
  },
);

it('goes on favouring whoever is listed first when the method changes', async () => {
  await show({ ties: 'listed' });
  await set('What voters do', 'rank');
  await sends({ ties: ['earlier-stages', 'listed'] });
  expect(requestOf(current).tie_order).toBeUndefined();
  await press('More kinds of vote');
  await screen.findByText('Condorcet (ranked pairs)');
  await set('Kind of vote', 'ranked-pairs');
  await sends(undefined);
  expect(requestOf(current).tie_order).toEqual(['Ada', 'Bob', 'Cyd']);
  const { question } = withFile(current, { method: 'instant-runoff' }, { method: 'instant-runoff' });
  expect([requestOf(question).rules, requestOf(question).tie_order]).toEqual([{ ties: ['earlier-stages', 'listed'] }, undefined]);
});

it('says which order decides a tie if each voter sees another', async () => {
  await show({ ties: 'listed', order: 'drawn' });
  expect(sentences()).toContain(
    'A tie goes to whoever is listed first. The order on this page applies, not the one that a voter sees.',
  );
});

const named = (...names: string[]) => names.map((name) => ({ ...newOption(), name }));

it('warns that reworded answers make an election of “Yes or no”, and speaks of no motion', async () => {
  await show({ ...asKind(newQuestion(), 'motion', []), options: named('Yes, sell the boat', 'No, keep it') });
  await screen.findByText(/counted as an election.*choose “Motion”/);
  expect(sentences().join()).not.toContain('motion');
  expect(screen.queryByText(/a motion/i)).toBeNull();
});

it('does not warn of plain answers', async () => {
  await show(asKind(newQuestion(), 'motion', ['Yes', 'No']));
  expect(screen.queryByText(/counted as an election/)).toBeNull();
  expect(sentences()).toContain('If the vote is tied, the motion is not carried.');
});

it('warns while a rule makes an election of a poll', async () => {
  await show({ ...newQuestion(), options: named('Pizza', 'Soup'), ties: 'fail', quorumOf: 'weight', isPoll: true });
  expect(screen.queryByText(/no longer a poll/)).toBeNull();
  await add('Quorum');
  await set('Quorum', '50%');
  await screen.findByText(/no longer a poll/);
  await pressNamed('Remove Quorum');
  await waitFor(() => expect(screen.queryByText(/no longer a poll/)).toBeNull());
});

it.each([
  ['post', 'plurality'],
  ['post', 'instant-runoff'],
  ['date', 'approval'],
] as const)('returns to %s by %s when another ballot is removed', (kind, method) => {
  const before = { ...asKind(newQuestion(), kind, []), method, options: named('Ada', 'Bob') };
  const after = asBallot(asBallot(asBallot(before, 'yes-no'), 'points'), 'usual');
  expect([after.kind, requestOf(after)]).toEqual([kind, requestOf(before)]);
});

it('has voters mark one when “Yes or no for each” is removed from a stored question', () => {
  const stored: QuestionDraft = { ...newQuestion(), kind: null, method: 'approval', rules: { ballot: 'yes-no' } };
  expect(asBallot(stored, 'usual')).toMatchObject({ kind: 'post', method: 'plurality' });
  expect(asBallot({ ...asBallot(newQuestion(), 'yes-no'), seats: 3 }, 'usual')).toMatchObject({ kind: 'seats', seats: 3 });
  expect(asBallot({ ...stored, rules: {} }, 'usual').method).toBe('approval');
});

it('keeps a further quorum while the first is retyped', async () => {
  const byWeight = { measure: 'turnout', needs: 'at least 1/2', by: 'weight' } as const;
  await show({ rules: { conditions: [{ measure: 'turnout', needs: 'at least 1/3' }, byWeight] } });
  await pressNamed('Change Quorum');
  await set('Quorum', '');
  await sends({ conditions: [byWeight] });
  await set('Quorum', '40');
  await sends({ conditions: [{ measure: 'turnout', needs: 'at least 40' }, byWeight] });
});

it('gives a person the last word after the usual steps of another method', async () => {
  await show({ rules: { ties: ['person'] } });
  await set('What voters do', 'rank');
  await sends({ ties: ['earlier-stages', 'person'] });
  expect(screen.queryByText(/from a file apply/)).toBeNull();
});

it('forgets the ticks of a removed seat, although another seat has the same label', async () => {
  const limits = ['youth', 'senior'].map((value) => ({ label: 'age', value, at_least: 1 }));
  const options = limits.map(({ value }) => ({ ...newOption(), name: `A ${value}`, labels: { age: value } }));
  await show({ options, rules: { limits } });
  await pressNamed('Remove Reserved seat 1');
  await sends({ limits: limits.slice(1), candidates: [{ name: 'A senior', age: 'senior' }] });
});

it('holds back warnings of a reserved seat until somebody is ticked or its fields are closed', async () => {
  vi.mocked(readRules).mockImplementation(async (request) => ({ ...answer(request), cautions: ['Nobody stands.'] }));
  await show({ rules: { limits: [{ label: 'gender', value: 'woman', at_least: 1 }] } });
  await screen.findByText('Nobody stands.');
  await pressNamed('Change Reserved seat 1');
  await waitFor(() => expect(screen.queryByText('Nobody stands.')).toBeNull());
  await pressNamed('Done Reserved seat 1');
  await screen.findByText('Nobody stands.');
});

it('focuses the sentence of a new rule that has no fields', async () => {
  await show();
  await add('Re-open nominations');
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Voters can choose to re-open nominations.'));
});

it('shows a quorum in both forms as one rule, and keeps both until one is removed', async () => {
  await show({ quorum: 25, rules: { conditions: [{ measure: 'turnout', needs: 'at least 40' }] } });
  expect(sentences().filter((line) => line?.includes('quorum'))).toEqual([expect.stringMatching(/at least 40 .* at least 25% /)]);
  await pressNamed('Change Quorum');
  await set('Quorum', '50%');
  await sends({ conditions: [{ measure: 'turnout', needs: 'at least 50%' }] });
  expect(current.quorum).toBe(25);
  await press('Remove the second quorum of 25%');
  await sends(undefined);
  expect(current.quorum).toBe(50);
});

it('saves a plain quorum and rule for ties with the other rules', async () => {
  await open({ quorum: 25, ties: 'listed' });
  await press('Save for other elections');
  await set('Name of these rules', 'Plain');
  await press('Save');
  const written = { conditions: [{ measure: 'turnout', needs: 'at least 25%' }], ties: ['listed'] };
  await waitFor(() => expect(saveRules).toHaveBeenCalledWith('Plain', expect.objectContaining(written)));
});

it('stores ties plainly where it can, and keeps the further steps of a file', async () => {
  await show({ rules: { ties: ['person'] } });
  await pressNamed('Change Ties');
  await set('If there is a tie', 'fail');
  await sends(undefined);
  expect(requestOf(current).ties).toBe('fail');
  const further = { ...current, rules: { ties: [{ lowest: 'born' }, 'lot' as const] } };
  expect(withTies(further, 'fail').rules?.ties).toEqual([{ lowest: 'born' }, 'fail']);
});

it('reads a majority as a share', async () => {
  await show({ seats: 1 });
  await pressNamed('Change Majority');
  await set('What winners need', 'other');
  await set('Share needed', 'more than 60%');
  const required = { numerator: 3, denominator: 5, comparison: 'more-than', base: 'cast' };
  await waitFor(() => expect(requestOf(current).required_majority).toEqual(required));
  await set('Share needed', '60');
  await screen.findByText(/Write the majority as a share/);
});

it('offers five kinds of vote first, and only the rules that can apply', async () => {
  await show({ kind: 'motion' });
  expect(screen.getByLabelText<HTMLSelectElement>('Kind of vote').options).toHaveLength(5);
  await press('Add a rule');
  const offers = within(await screen.findByRole('group', { name: 'Add a rule' })).getAllByRole('button');
  expect(offers.map((offer) => offer.textContent)).toEqual(['Quorum', 'No blank votes', 'Count by head']);
});

it('takes a threshold, and the people of each list in order', async () => {
  await open({ kind: 'lists', method: 'dhondt' });
  await add('Threshold');
  await set('Threshold', '5%');
  await add('People on each list');
  await press('Add a person to Bob');
  fireEvent.paste(await screen.findByLabelText('Place 1 on Bob'), { clipboardData: { getData: () => 'Eve\nIvo\n' } });
  fireEvent.click(await screen.findByLabelText('Move up: Place 2 on Bob'));
  const candidates = ['Ivo', 'Eve'].map((name) => ({ name, list: 'Bob' }));
  await sends({ conditions: [{ measure: 'votes', needs: 'at least 5%' }], lists: {}, candidates });
});

it('asks once for quick changes, and never shows a late answer', async () => {
  await open();
  await add('Quorum');
  await screen.findByLabelText('Quorum');
  const late: (() => void)[] = [];
  vi.mocked(readRules)
    .mockClear()
    .mockImplementationOnce((request) => new Promise((resolve) => late.push(() => resolve(answer(request)))));
  for (const value of ['1', '1/', '1/3']) fireEvent.input(screen.getByLabelText('Quorum'), { target: { value } });
  await waitFor(() => expect(late).toHaveLength(1));
  await set('Quorum', '2/3');
  await screen.findByText('en: quorum at least 2/3');
  late[0]?.();
  await press('Edit as text');
  expect((await screen.findByLabelText<HTMLTextAreaElement>('The rules')).value).toContain('2/3');
  expect(
    vi
      .mocked(readRules)
      .mock.calls.slice(0, 2)
      .map(([request]) => answer(request).sentences),
  ).toEqual([['en: quorum at least 1/3'], ['en: quorum at least 2/3']]);
});

it('keeps its rules if a file cannot be read, and takes over edited text', async () => {
  await open({ rules: { substitutes: 1 } });
  const refusal = {
    code: 'invalid_rules',
    status: 422,
    detail: 'line 1: no such key',
    translations: { en: 'Line 1: no such key' },
  };
  vi.mocked(readRules).mockRejectedValueOnce(new Problem(refusal));
  await pick('Load a rules file', 'sets = 3');
  await screen.findByText('Line 1: no such key');
  await sends({ substitutes: 1 });
  await press('Edit as text');
  await set('The rules', '{"conditions":[{"measure":"turnout","needs":"9","among":"Youth"}]}');
  await within(await dialog()).findByText('en: quorum 9');
  await press('Use this text');
  await pressNamed('Change Groups');
  await screen.findByText('Who is in the group “Youth”?');
  expect(screen.queryByText('Line 1: no such key')).toBeNull();
  fireEvent.click(await screen.findByLabelText(/Under 25/));
  await waitFor(() =>
    expect(requestOf(current).groups).toEqual([{ name: 'Youth', groups: [{ column: 'Section', value: 'Under 25' }], except: [] }]),
  );
});

it.each<[string, Reading['document']]>([
  ['ties', { ties: ['earlier-stages'] }],
  ['ties', { ties: ['first-stages', 'lot'] }],
  ['total_points', { total_points: 10 }],
  ['points', { points: 5 }],
  ['unranked', { unranked: 'last' }],
  ['conditions', { conditions: [{ measure: 'votes', needs: 'more than 1/2', of: 'for-and-against' }] }],
])('says that it leaves out a file’s %s if the method has no use for them', async (name, file) => {
  await open();
  await pick('Load a rules file', JSON.stringify(file));
  await screen.findByText(`This setting does not suit the question, and is partly or wholly left out: ${name}.`);
  expect(sentences().join()).not.toContain('steps of the rules file');
});

it('keeps the question’s own rule for ties if none of the steps applies', async () => {
  await show({ ties: 'fail', method: 'plurality', seats: 1, rules: { ties: ['earlier-stages'] } });
  expect(requestOf(current).ties).toBe('fail');
});

it('has no heading for the read-back while the rules are refused', async () => {
  vi.mocked(readRules).mockRejectedValue(new Problem({ code: 'invalid_rules', status: 422, detail: 'no such label' }));
  await show({ rules: CAP });
  fireEvent(screen.getByText('Saved rules and rules files').parentElement as HTMLElement, new Event('toggle'));
  await screen.findByLabelText('Load a rules file');
  await screen.findByText('no such label');
  await waitFor(() => expect(screen.queryByText('What these rules say')).toBeNull());
});

it('loads labels from a table, and says who is not on the ballot', async () => {
  await open({ rules: CAP });
  const candidates = ['Ada', 'Zoe'].map((name) => ({ name, employer: 'Acme' }));
  vi.mocked(readRules).mockImplementationOnce(async ({ labels }) =>
    answer({ document: labels === btoa('table') ? { candidates } : {}, language: 'en' }),
  );
  await pick('Load labels from a table', 'table');
  await screen.findByText('One row matches nothing on the ballot and was left out: Zoe.');
  await sends({ ...CAP, candidates: candidates.slice(0, 1) });
});

it('names the columns of a table that no rule uses', async () => {
  await open({ rules: CAP });
  vi.mocked(readRules).mockImplementation(async (request) => ({
    ...answer(request),
    unused_columns: request.labels ? ['born', 'phone'] : undefined,
  }));
  await pick('Load labels from a table', 'table');
  expect(await screen.findByText('No rule uses the columns born and phone, so they were left out.')).toBeTruthy();
});

it('keeps saying what was not read of a table, although later readings lack it', async () => {
  const note = 'In the table of labels, only the first sheet is read.';
  await open({ rules: CAP });
  vi.mocked(readRules).mockImplementation(async (request) => ({
    ...answer(request),
    document: { ...CAP, candidates: [{ name: current.options[0]?.name ?? '', employer: 'Bolt' }] },
    table_notes: request.labels ? [note] : undefined,
  }));
  await pick('Load labels from a table', 'table');
  await screen.findByText(note);
  await vi.waitFor(() => expect(JSON.stringify(vi.mocked(readRules).mock.lastCall?.[0].document)).toContain('Bolt'), 3000);
  expect(screen.getByText(note).lang).toBe('en');
});

it('asks who stands for a reserved seat, says that this is public, and forgets it with the rule', async () => {
  await show();
  await add('Reserved seat');
  await set('Label', 'gender');
  await set('Reserved for', 'woman');
  fireEvent.click(await screen.findByLabelText('Ada stands for the reserved seat (woman)'));
  await sends({ limits: [{ label: 'gender', value: 'woman', at_least: 1 }], candidates: [{ name: 'Ada', gender: 'woman' }] });
  screen.getByText(/are public\. Once saved, they stay in the draft’s history/);
  await pressNamed('Remove Reserved seat 1');
  await sends(undefined);
});

it('lets the ticks follow a reserved seat’s label, past an empty name and that of another label', async () => {
  const options = [{ ...newOption(), name: 'Ada', labels: { gender: 'woman', sector: 'Arts' } }];
  const cap = { label: 'sector', at_most: 1 };
  await show({ options, rules: { limits: [{ label: 'gender', value: 'woman', at_least: 1 }, cap] } });
  await pressNamed('Change Reserved seat 1');
  for (const label of ['gende', '', 'sector', 'sex']) {
    await set('Label', label);
    await waitFor(() => expect(current.rules.limits?.[0]?.label).toBe(label));
  }
  await sends({
    limits: [{ label: 'sex', value: 'woman', at_least: 1 }, cap],
    candidates: [{ name: 'Ada', sex: 'woman', sector: 'Arts' }],
  });
});

it.each<[Partial<QuestionDraft>, string]>([
  [{ method: 'dhondt', rules: { lists: {} } }, 'On each list that wins a seat, everyone who is not elected becomes a substitute.'],
  [
    { method: 'dhondt', rules: { lists: {}, substitutes: 2 } },
    'On each list that wins a seat, the next 2 people become substitutes.',
  ],
  [{ method: 'dhondt' }, 'A tie is decided by lot. Before that, the list with more votes wins.'],
  [{ method: 'score' }, 'The most points win.'],
  [{ method: 'approval', max: 2, rules: { ballot: 'yes-no' } }, 'Each voter may say yes to up to 2.'],
  [{ min: 2, allowBlank: true }, 'Each voter must choose at least 2, or leave the question blank.'],
  [
    { rules: { limits: [{ label: 'age', value: 'young', at_least: 1, if_too_few: 'vacant' }] } },
    'At least one seat is reserved for “age: young”. Seats that cannot be filled that way stay vacant.',
  ],
])('says the whole rule for %j', async (changes, sentence) => {
  await show({ kind: null, ...changes });
  expect(sentences()).toContain(sentence);
});

it('does not say that the most votes win where the share of yes decides', async () => {
  await show({ kind: null, method: 'approval', rules: { ballot: 'yes-no-by-share' } });
  expect(sentences()).not.toContain('The most votes win.');
});

it('says that one office each covers a meeting’s earlier votes', async () => {
  await show({ rules: { one_office: true } }, 'en', true);
  expect(sentences()).toContain('Anyone who is elected in an earlier vote of this meeting is left out of this question.');
});

it('keeps a label in sight that is not that of the reserved seat', async () => {
  const options = [{ ...newOption(), name: 'Bob', labels: { gender: 'man' } }];
  await show({ options, rules: { limits: [{ label: 'gender', value: 'woman', at_least: 1 }] } });
  expect((await screen.findByLabelText<HTMLInputElement>('gender of Bob')).value).toBe('man');
});

it('shows a contradiction, and opens the rule that a link leads to', async () => {
  vi.mocked(readRules).mockImplementation(async (request) => ({
    ...answer(request),
    problem: {
      field: 'limits[0]',
      reason: 'nobody has the label `employer`',
      translations: { en: 'Nobody has the label “employer”' },
    },
  }));
  await show({ rules: CAP }, 'de');
  expect((await screen.findByText('Nobody has the label “employer”')).lang).toBe('en');
  opened.show('contests[0].rules.limits[0].at_most');
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Merkmal')));
});

it('spells out by itself the rules that only a file can state', async () => {
  await show({ rules: { named_seats: [{ name: 'Chair', seats: 1 }] } }, 'de');
  await screen.findByText('de: quorum none');
});
