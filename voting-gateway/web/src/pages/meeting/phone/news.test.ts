import { expect, it } from 'vitest';
import { stageOf } from './news';

it('does not say that a vote with too few voters is being counted', () => {
  expect(stageOf({ phase: 'closed', ahead: false, waiting_for: 'ballots' })).toBe('uncountable');
  expect(stageOf({ phase: 'closed', ahead: false, waiting_for: 'trustees' })).toBe('counting');
});
