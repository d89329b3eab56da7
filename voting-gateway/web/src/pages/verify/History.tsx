/** Shows what fails no check, but what a reader of the result should know. */
import { useLocale, useTranslations } from 'use-intl';
import type { Breach, Incident } from 'voting-sdk/audit/watch';
import { formatList } from '../../ui/format';
import { Notice } from '../../ui/Notice';

export function Breaches({ breaches }: { breaches: Breach[] }) {
  const t = useTranslations('verify.breaches');
  // One holder or teller can break a rule many times.
  const sentences = new Set(breaches.map(({ rule, title, name = '' }) => t(rule, { title, name })));
  return (
    <Notice tone="warning" title={t('title')}>
      {[...sentences].map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <p>{t('stands')}</p>
    </Notice>
  );
}

export function Incidents({ incidents = [] }: { incidents?: Incident[] | undefined }) {
  const t = useTranslations('verify.incidents');
  const locale = useLocale();
  const describe = (incident: Incident): string => {
    if (incident.kind === 'lot') return t('lot', { title: incident.title, names: formatList(incident.names, locale) });
    return incident.kind === 'restore'
      ? t(incident.mayHaveLostBallots ? 'restoreWithLoss' : 'restore')
      : t(incident.kind, incident);
  };
  return [...incidents.entries()].map(([place, incident]) => <p key={place}>{describe(incident)}</p>);
}
