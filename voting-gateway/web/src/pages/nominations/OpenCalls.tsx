/** Leads a member from their list, or from a meeting's page, to the nominations that are open to them. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { ButtonLink } from '../../ui/Button';
import { formatWithZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { listPath } from './addresses';

export default function OpenCalls({ calls }: { calls: Schemas['OpenCall'][] }): ReactNode {
  const t = useTranslations('nominate.open');
  const region = useRegion();
  return (
    <section className="stack" aria-labelledby="open-calls">
      <h2 id="open-calls" className="group-title">
        {t('title')}
      </h2>
      <ul className="stack">
        {calls.map(({ election, title, deadline }) => (
          <li key={election} className="card spread spread-centred">
            <div>
              <h3>{title}</h3>
              <p className="small muted">{t('until', { at: formatWithZone(deadline, region) })}</p>
            </div>
            <ButtonLink to={listPath(election)} label={`${t('go')}: ${title}`}>
              {t('go')}
            </ButtonLink>
          </li>
        ))}
      </ul>
    </section>
  );
}
