import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { Secrecy } from './Secrecy';

vi.mock('use-intl', () => ({ useTranslations: () => (key: string) => key }));

function shownIn(phase: string, more: object = {}): string {
  const election = { ...more, phase, contests: [], sealing: { threshold: 2, trustees: [{ name: 'Ann' }, { name: 'Ben' }] } };
  return renderToStaticMarkup(createElement(Secrecy, { election: election as unknown as Election }));
}

it('promises secrecy only while the gateway would warn of revealing weights', () => {
  expect(shownIn('open')).toContain('secrecy.guarded');
  for (const phase of ['closed', 'published', 'cancelled']) expect(shownIn(phase)).not.toContain('secrecy.guarded');
});

it('warns instead if few people are behind one of the voter’s sums', () => {
  const shown = shownIn('open', { small_sums: { few: 2 } });
  expect(shown).toContain('weightsTitle');
  expect(shown).not.toContain('secrecy.guarded');
});
