// The checklist says only what the gateway's check of the draft allows.
import { beforeEach, expect, it } from 'vitest';
import { draft, intercept, sees, shownText, signIn, visit } from './kit';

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
