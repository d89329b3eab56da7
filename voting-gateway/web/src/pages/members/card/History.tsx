import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import type { MessageKey } from '../../../i18n/messages';
import { Details } from '../../../ui/Details';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import type { CardEvent, CardVoter } from '../service';

/** Older events are folded. */
const MAX_SHOWN = 4;
const HANDED_OUT: readonly CardEvent['kind'][] = ['code-shown', 'letter-printed', 'link-replaced', 'short-link-made'];

/** What was sent to a voter and what became of it, and who has seen their code. */
export function History({ voter: { history, audit_id: auditId, is_letter_out: isLetterOut } }: { voter: CardVoter }): ReactElement {
  const t = useTranslations('members.card');
  if (history.length === 0 && !isLetterOut) return <p className="muted">{t('nothingSent')}</p>;
  return (
    <div className="stack-tight">
      {isLetterOut && <p>{t('letterOut')}</p>}
      <div aria-live="polite">
        <Events events={history.slice(0, MAX_SHOWN)} />
      </div>
      {history.length > MAX_SHOWN && (
        <Details title={t('earlier', { count: history.length - MAX_SHOWN })}>
          <Events events={history.slice(MAX_SHOWN)} />
        </Details>
      )}
      {auditId && history.some(({ kind }) => HANDED_OUT.includes(kind)) && (
        <p className="small muted">{t('auditId', { id: auditId })}</p>
      )}
    </div>
  );
}

function Events({ events }: { events: CardEvent[] }): ReactElement {
  const t = useTranslations();
  const region = useRegion();
  const worded = (key: string, fallback: MessageKey, values: Record<string, string>): string =>
    t((t.has(key as MessageKey) ? key : fallback) as MessageKey, values as never);
  return (
    <ul className="lines small">
      {events.map(({ kind, at, by = '', email = '', state, reason }, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two events may be alike.
        <li key={place}>
          <span className="muted">{formatDateTime(at, region)}</span> ·{' '}
          {worded(`members.card.events.${kind}`, 'members.card.events.other', { by })}
          {state && `: ${worded(`members.card.states.${state}`, 'members.card.states.skipped', { email })}`}
          {reason && (
            <span className="muted" lang="en" style={{ display: 'block' }}>
              {reason}
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}
