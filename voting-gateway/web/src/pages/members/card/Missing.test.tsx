import { screen } from '@testing-library/dom';
import { it, vi } from 'vitest';
import { show } from '../../ruled/testing';
import { Missing } from './Missing';

vi.mock('../../admin/service', () => {
  const risks = [{ kind: 'no-group', title: 'Canon 7', groups: [], left: 1, needed: 0, message: '' }];
  return { lateRequestsQuery: () => ({ queryKey: ['late'], queryFn: () => ({ requests: [{ number: 2, risks }] }) }) };
});

it('shows the organiser who asks to add a member what that puts at risk', async () => {
  const missing = { request: 2, asked_by: 'ann@example.org' } as never;
  await show(<Missing election={{ id: 'e' } as never} missing={missing} member="9" isMain />, ['admin', 'members']);
  await screen.findByText('“Canon 7” has conditions for groups, and 1 voter would be in none of them.');
});
