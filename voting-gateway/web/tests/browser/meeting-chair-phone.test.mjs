// The chair with only a phone in hand.
import { expect } from '@playwright/test';
import { openPage, test } from './fixtures.mjs';
import { button, PEOPLE, startSession } from './harness.mjs';
import { confirm, PHONE, press, shows } from './meeting.mjs';
import { officeAt } from './office.mjs';

const MEMBERS = ['ada', 'bob', 'cem', 'dee'].map((name) => `${name}@example.org`);
const WORDING = 'The yearly fee is 60 euros, and is due by the end of March. Members under 18 pay half. '.repeat(5).trim();
const TOPICS = ['Report of the board', 'Report of the auditors', 'Plans for the summer', 'The boathouse', 'Any other business'];

test('the agenda and the next step are in view without a quorum, at an amendment, and at a result', async ({ demo }) => {
  const { api } = await officeAt(demo.url);
  const { id } = await api('POST', '/meetings', { title: 'Annual meeting', quorum: { members: 3 } });
  const post = (path, body = {}) => api('POST', `/meetings/${id}${path}`, body);
  await api('POST', `/elections/${id}/voters`, { voters: MEMBERS.map((email) => ({ email })) });
  const fees = await post('/votes', { contests: [{ title: 'Fees', motion: true, text: WORDING }], secret: false, when: 'later' });
  for (const title of TOPICS) await post('/topics', { title });
  await post('/announce');
  await post('/open');
  const chair = await openPage(demo.url, PHONE);
  await startSession(chair, PEOPLE.admin, `/app/admin/meetings/${id}`);

  async function seesAgendaAnd(step) {
    await button(chair, step).waitFor();
    await chair.evaluate(() => scrollTo(0, 0));
    const rows = chair.locator('.session-rows button');
    await expect(rows).toHaveCount(TOPICS.length + 1);
    for (const row of await rows.all()) await expect.soft(row).toBeInViewport({ ratio: 1 });
    const [agenda, next] = await Promise.all([chair.locator('.session-agenda').boundingBox(), button(chair, step).boundingBox()]);
    expect.soft(next.y + next.height, `"${step}" is above the agenda`).toBeLessThanOrEqual(agenda.y);
  }

  await shows(chair, 'There is no quorum.');
  await seesAgendaAnd('Adjourn the meeting');

  for (const label of MEMBERS) await post('/check-in', { label });
  await shows(chair, '4 of 4 members present');
  await seesAgendaAnd('Put to the vote: Fees');
  await post('/amendments', { motion: fees.id, wording: WORDING.replaceAll('60', '55') });
  await seesAgendaAnd('Put the amendment to the vote');

  await press(chair, 'Put the amendment to the vote');
  await seesAgendaAnd('Close the vote');
  await press(chair, 'Close the vote');
  await confirm(chair, 'Close the vote');
  await seesAgendaAnd('Put to the vote: Fees');
  await press(chair, 'Put to the vote: Fees');
  await press(chair, 'Close the vote');
  await confirm(chair, 'Close the vote');
  await seesAgendaAnd(`Next: ${TOPICS[0]}`);
});
