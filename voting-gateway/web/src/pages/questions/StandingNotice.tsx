import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';

interface StandingProps {
  of: Schemas['PaperStanding'] | 'no-question';
  children?: ReactNode;
}

/** Tells a voter that no question is for them, or which of their ballots counts. */
export function StandingNotice({ of, children }: StandingProps): ReactNode {
  const t = useTranslations('questions.standing');
  return (
    <Notice title={t(`${of}.title`)}>
      <p>{t(`${of}.body`)}</p>
      <p>{t(of === 'no-question' ? 'wrongGroup' : 'wrongMark')}</p>
      {children}
    </Notice>
  );
}

/** Tells a holder of proxies that they are not done yet. */
export function ProxiesLeft({ count }: { count: number }): ReactNode {
  const t = useTranslations('questions');
  return (
    <p>
      <strong>{t('proxiesLeft', { count })}</strong>
    </p>
  );
}

/** Says which ballot counts if somebody votes both ways. */
export function Precedence({ paper }: { paper: NonNullable<Election['paper']> }): ReactNode {
  const t = useTranslations('questions.precedence');
  return <p>{t(paper)}</p>;
}
