import { expect, it } from 'vitest';
import { mayOpen } from './Guard';

it('pages are opened by those who have the role, and by administrators', () => {
  const who = [null, ['voter'], ['auditor'], ['organiser'], ['admin'], ['admin', 'auditor']] as const;
  const table = (told: typeof mayOpen) => (['public', 'member', 'auditor', 'organiser', 'admin'] as const).map((access) => who.map((roles) => (told(access, roles) ? 'x' : '-')).join(''));
  expect(table(mayOpen)).toEqual(['xxxxxx', '-xxxxx', '--x-xx', '---xxx', '----xx']);
});
