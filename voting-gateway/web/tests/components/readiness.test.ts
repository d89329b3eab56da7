// The checklist says only what the gateway's check of the draft allows.
import { beforeEach, expect, it, vi } from 'vitest';
import { draft, heading, intercept, press, sees, shownText, signIn, visit } from './kit';

beforeEach(() => signIn('admin'));

/** Opens the checklist of a complete draft, with this answer to its check. */
async function openChecklist(answer: () => Promise<Response>): Promise<string> {
  const id = await draft('Checked', { timing: 'officer' }, [{ email: 'guest@checked.example' }]);
  intercept('GET', `/elections/${id}/announcement`, answer);
  await visit(`/app/admin/${id}/edit?step=check`);
  return id;
}

it('names the labels that only earlier versions have', async () => {
  await openChecklist(async () => Response.json({ earlier_labels: [{ label: 'born', names: ['Ada', 'Bob'] }] }));
  await sees('“born” for Ada and Bob');
  await sees('Make a copy');
  expect(shownText()).not.toContain('Everything is ready');
});

it('is ready only once the gateway has said so', async () => {
  let whilePending = '';
  await openChecklist(async () => {
    await vi.waitFor(() => expect(shownText()).toContain('Announce the election'), { timeout: 20_000 });
    whilePending ||= shownText();
    return Response.json({ earlier_labels: [] });
  });
  expect(whilePending).not.toContain('Everything is ready');
  await sees('Everything is ready');
});

it('words a refusal, leads to its step, and lists it among the tasks', async () => {
  const field = 'contests[0].rules.candidates';
  const translations = { en: 'The rules of “Chair” need the label “faculty”.' };
  const refusal = {
    code: 'invalid_definition',
    field,
    detail: `${field}: the rules of \`Chair\` need the label \`faculty\``,
    translations,
  };
  const words = 'Question 1: The rules of “Chair” need the label “faculty”.';
  const id = await openChecklist(async () => Response.json({ refusal, earlier_labels: [] }));
  await sees(words);
  expect(shownText()).not.toContain('Everything is ready');
  await press(/^Fix it/);
  await heading('Questions');
  await visit(`/app/admin/${id}`);
  await sees(words);
});

it('is not ready with a quorum of more voters than there are', async () => {
  const rules = { conditions: [{ measure: 'turnout', needs: 'at least 40' }] };
  const contests = [{ title: 'Chair', method: 'plurality', options: [{ name: 'Ada' }, { name: 'Bob' }], rules }];
  const id = await draft('Too few', { timing: 'officer', contests }, [{ email: 'guest@few.example' }]);
  let isChecked = false;
  intercept('GET', `/elections/${id}/announcement`, async () => {
    isChecked = true;
    return Response.json({ earlier_labels: [] });
  });
  await visit(`/app/admin/${id}/edit?step=check`);
  await vi.waitFor(() => expect(isChecked).toBe(true), { timeout: 20_000 });
  await sees(/The quorum takes 40 voters, but the roll has only 1,/);
  expect(shownText()).not.toContain('Everything is ready');
});

it('claims nothing if the gateway is too old to check', async () => {
  await openChecklist(async () => Response.json({ code: 'no_such_route' }, { status: 404 }));
  await sees('The server could not check this draft.');
  await sees('Announce the election');
  expect(shownText()).not.toContain('Everything is ready');
});
