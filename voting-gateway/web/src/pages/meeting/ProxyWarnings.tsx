/** Warns of proxies under which nobody will vote: on a member's phone, at the door and in the office. */
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { Section } from '../../i18n/sections';
import { Notice } from '../../ui/Notice';

type ProxyWarning = Schemas['ProxyWarning'];

/** It loads its own texts, and only if there is a warning. */
export function ProxyWarnings({ warnings = [] }: { warnings?: ProxyWarning[] }) {
  if (warnings.length === 0) return null;
  return (
    <Section name="lapses">
      <Lines warnings={warnings} />
    </Section>
  );
}

function Lines({ warnings }: { warnings: ProxyWarning[] }) {
  const t = useTranslations('lapses');
  return (
    <Notice tone="warning" urgent>
      {warnings.map(({ kind, member, holder, message }, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: namesakes have equal warnings.
        <p key={place}>{kind !== 'other' && t.has(kind) ? t(kind, { member, holder }) : message}</p>
      ))}
    </Notice>
  );
}
