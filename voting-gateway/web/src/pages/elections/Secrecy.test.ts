import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import type { Election } from 'voting-sdk/api/types';
import { Secrecy } from './Secrecy';

vi.mock('use-intl', () => ({ useTranslations: () => (key: string) => key }));

function shownIn(phase: string): string {
  const election = { phase, contests: [], sealing: { threshold: 2, trustees: [{ name: 'Ann' }, { name: 'Ben' }] } };
  return renderToStaticMarkup(createElement(Secrecy, { election: election as unknown as Election }));
}

it('promises secrecy only while the gateway would warn of revealing weights', () => {
  expect(shownIn('open')).toContain('secrecy.guarded');
  for (const phase of ['closed', 'published', 'cancelled']) expect(shownIn(phase)).not.toContain('secrecy.guarded');
});
