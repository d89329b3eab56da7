import { screen } from '@testing-library/dom';
import { it, vi } from 'vitest';
import { show } from '../../../ruled/testing';
import { NextMeeting } from './NextMeeting';

vi.mock('../../../erasure/service', () => ({ useErasedAt: () => undefined }));
vi.mock('../../../meeting/api', () => ({
  meetingQuery: (phase: string) => ({ queryKey: ['meeting'], queryFn: () => ({ id: 'm', phase, title: 'AGM 2027' }) }),
}));

it.each([
  ['published', 'AGM 2028'],
  ['draft', 'AGM 2027'],
])('calls the copy of a %s meeting %s', async (phase, title) => {
  await show(<NextMeeting id={phase} />, ['admin', 'chair']);
  await screen.findByDisplayValue(title);
});
