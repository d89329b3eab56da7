import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { configure, fireEvent, screen, waitFor, within } from '@testing-library/dom';
import { type ReactNode, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { IntlProvider } from 'use-intl';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import { catalogueOf, sectionOf } from '../../../i18n/catalogues';
import type { Locale } from '../../../preferences';
import { asKind, newDraft, newOption, newQuestion, requestOf } from '../draft';
import { focusField } from '../fieldPath';
import type { QuestionDraft } from '../model';
import { QuestionsStep } from '../steps/QuestionsStep';
import { Vacancies } from '../Vacancies';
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

// Only a hang should fail on a busy machine.
configure({ asyncUtilTimeout: 20_000 });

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

function Form({ first }: { first: QuestionDraft }): ReactNode {
  const [question, setQuestion] = useState(first);
  current = question;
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
        opened={{ place: 0, open: vi.fn(), show: vi.fn() }}
        isSeen={false}
      />
      <Vacancies questions={draft.questions} />
    </>
  );
}

async function show(changes: Partial<QuestionDraft> = {}, locale: Locale = 'en'): Promise<void> {
  const options = ['Ada', 'Bob', 'Cyd'].map((name) => ({ ...newOption(), name }));
  const messages = { ...(await catalogueOf(locale)), admin: await sectionOf('admin', locale) };
  const box = document.body.appendChild(document.createElement('div'));
  const root = createRoot(box);
  onTestFinished(() => {
    root.unmount();
    box.remove();
  });
  root.render(
    <IntlProvider locale={locale} messages={messages} timeZone="UTC">
      <QueryClientProvider client={new QueryClient({ defaultOptions: { queries: { retry: false } } })}>
        <Form first={{ ...asKind(newQuestion(), 'seats', []), options, ...changes }} />
      </QueryClientProvider>
    </IntlProvider>,
  );
  await screen.findByDisplayValue('Ada');
}

async function open(changes?: Partial<QuestionDraft>): Promise<void> {
  await show(changes);
  for (const title of ['More settings', 'Your own rules']) {
    fireEvent((await screen.findByText(title)).parentElement as HTMLElement, new Event('toggle'));
  }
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
const dialog = (): Promise<HTMLElement> =>
  waitFor(() => document.querySelector<HTMLElement>('dialog[open]') ?? expect.unreachable());
const sends = (rules: object | undefined): Promise<void> => waitFor(() => expect(requestOf(current).rules).toEqual(rules));

it('shows nothing and asks nothing until it is unfolded', async () => {
  await show();
  await vi.dynamicImportSettled();
  expect(screen.queryByText('Your own rules')).toBeNull();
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

it('leaves the warning of “Abstain” to the reading of a question’s own rules', async () => {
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
  await set('Kind of vote', 'ers97');
  await set('Quorum', '1/3');
  await set('Reaching the quorum exactly', 'more than');
  await press('Add a limit');
  await set('Label', 'employer');
  await set('Most seats', '1');
  await set('If a winner breaks a limit', 'recount');
  await set('Substitutes', '2');
  fireEvent.click(screen.getByLabelText('One office each'));
  await set('Who decides a tie', 'person');
  const shared = { ...CAP, conditions: [{ measure: 'turnout', needs: 'more than 1/3' }], substitutes: 2, one_office: true };
  await sends({ ...shared, method: 'ers97', stv_limits: 'recount', ties: ['first-stages', 'person'] });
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
  await set('Quorum', '4/3');
  await screen.findByText('Das verlangt mehr als 100% und ist nie zu erreichen.');
  for (const label of ['Quorum', 'Mindestzahl an Sitzen'])
    expect(screen.getByLabelText(label).getAttribute('aria-invalid')).toBe('true');
  await set('Quorum', 'ein Drittel');
  await screen.findByText('Quorum: Verwenden Sie Ziffern, etwa 1/3, 25% oder 40.');
});

it('warns of a candidate who escapes a cap for want of a label', async () => {
  await open({ rules: CAP });
  await set('employer of Ada', 'Acme');
  await waitFor(() => expect(screen.getAllByText(/the limit does not apply/)).toHaveLength(2));
});

it('is pointed to from the other rules, and takes over their field for a quorum', async () => {
  await show();
  screen.getByText(/see “Your own rules” under “More settings”/);
  screen.getByLabelText('Quorum in percent');
  for (const title of ['More settings', 'Your own rules']) {
    fireEvent((await screen.findByText(title)).parentElement as HTMLElement, new Event('toggle'));
  }
  await screen.findByLabelText('Quorum');
  await waitFor(() => expect(screen.queryByLabelText('Quorum in percent')).toBeNull());
});

it('leaves a quorum in percent where it was set', async () => {
  await open({ quorum: 25 });
  screen.getByText(/has a quorum of 25%/);
  screen.getByLabelText('Quorum in percent');
  expect(screen.queryByLabelText('Quorum')).toBeNull();
});

it('takes a threshold, and the people of each list in order', async () => {
  await open({ kind: 'lists', method: 'dhondt' });
  await set('Threshold', '5%');
  fireEvent.click(screen.getByLabelText('Name the people on each list'));
  await press('Add a person to Bob');
  fireEvent.paste(await screen.findByLabelText('Place 1 on Bob'), { clipboardData: { getData: () => 'Eve\nIvo\n' } });
  fireEvent.click(await screen.findByLabelText('Move up: Place 2 on Bob'));
  const candidates = ['Ivo', 'Eve'].map((name) => ({ name, list: 'Bob' }));
  await sends({ conditions: [{ measure: 'votes', needs: 'at least 5%' }], lists: {}, candidates });
});

it('asks once for quick changes, and never shows a late answer', async () => {
  await open();
  const late: (() => void)[] = [];
  vi.mocked(readRules)
    .mockClear()
    .mockImplementationOnce((request) => new Promise((resolve) => late.push(() => resolve(answer(request)))));
  for (const value of ['1', '1/', '1/3']) fireEvent.input(screen.getByLabelText('Quorum'), { target: { value } });
  await waitFor(() => expect(late).toHaveLength(1));
  await set('Quorum', '1/2');
  await screen.findByText('en: quorum at least 1/2');
  late[0]?.();
  await press('Edit as text');
  expect((await screen.findByLabelText<HTMLTextAreaElement>('The rules')).value).toContain('1/2');
  expect(
    vi
      .mocked(readRules)
      .mock.calls.slice(0, 2)
      .map(([request]) => answer(request).sentences),
  ).toEqual([['en: quorum at least 1/3'], ['en: quorum at least 1/2']]);
});

it('keeps its rules if a file cannot be read, and takes over edited text', async () => {
  await open({ rules: { substitutes: 1 } });
  vi.mocked(readRules).mockRejectedValueOnce(new Problem({ code: 'invalid_rules', status: 422, detail: 'line 1: no such key' }));
  await pick('Load a rules file', 'sets = 3');
  await screen.findByText('Line 1: no such key');
  await sends({ substitutes: 1 });
  await press('Edit as text');
  await set('The rules', '{"conditions":[{"measure":"turnout","needs":"9","among":"Youth"}]}');
  await within(await dialog()).findByText('en: quorum 9');
  await press('Use this text');
  await screen.findByText('Who is in the group “Youth”?');
  expect(screen.queryByText('Line 1: no such key')).toBeNull();
  fireEvent.click(await screen.findByLabelText(/Under 25/));
  await waitFor(() =>
    expect(requestOf(current).groups).toEqual([{ name: 'Youth', groups: [{ column: 'Section', value: 'Under 25' }], except: [] }]),
  );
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

it('says that the label of a reserved seat may stay empty', async () => {
  await show({ rules: { limits: [{ label: 'gender', value: 'woman', at_least: 1 }] } });
  const hints = await screen.findAllByText(
    'Enter “woman” only for those who stand for the reserved seat. Otherwise leave it empty.',
  );
  expect(hints).toHaveLength(current.options.length);
});

it('opens by itself in the organiser’s language, shows a contradiction, and can be led to', async () => {
  vi.mocked(readRules).mockImplementation(async (request) => ({
    ...answer(request),
    problem: { field: 'limits[0]', reason: '`limits[0].label`: nobody has the label `employer`' },
  }));
  await show({ rules: CAP }, 'de');
  await screen.findByText('de: quorum none');
  expect(screen.getByText('Nobody has the label “employer”').lang).toBe('en');
  focusField('contests[0].rules.limits[0].at_most');
  expect(document.activeElement).toBe(await screen.findByLabelText('Merkmal'));
});
