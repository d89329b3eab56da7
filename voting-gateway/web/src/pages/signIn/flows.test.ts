import { expect, it } from 'vitest';
import { keepFlow, takeFlow } from './flows';

const flow = (ticket: string) => ({ ticket, back: '/app/elections', isAside: false });

it('each response finds its own flow, once', () => {
  keepFlow('a+1', flow('first'));
  keepFlow('b', flow('second'));
  expect(takeFlow('code=x&state=a%2B1')).toMatchObject(flow('first'));
  expect(takeFlow('error=access_denied&state=b')).toMatchObject(flow('second'));
  for (const query of ['state=b', 'state=other', '']) expect(takeFlow(query)).toBeNull();
});

it('abandoned flows are removed, and nothing else', () => {
  localStorage.setItem('voting.theme', 'dark');
  keepFlow('old', flow('old'), 0);
  keepFlow('new', flow('new'));
  expect([takeFlow('state=old'), localStorage.getItem('voting.theme')]).toEqual([null, 'dark']);
});
