import { type ReactNode, useReducer } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { agreementTo } from './device';
import type { CeremonyStatus } from './tasks';

type Subject = Pick<CeremonyStatus, 'definition' | 'statutes'>;

/**
 * Holds back the trustee's work until they have agreed to it, once for an election or for a whole meeting. Anyone who runs an
 * election can name a shared key for it, so its trustees have not agreed by taking part in a ceremony.
 */
export function Agreed({ subject: { definition, statutes }, children }: { subject: Subject; children: ReactNode }): ReactNode {
  const kind = statutes.quorum ? 'meeting' : 'election';
  const t = useTranslations('trustee.agree');
  const [, rerender] = useReducer((renders: number) => renders + 1, 0);
  const { id, title, contests } = definition;
  // A meeting's own contest means nothing.
  const questions = kind === 'meeting' ? [] : contests.map((contest) => contest.title).filter((text) => text && text !== title);
  const agreement = agreementTo(id, JSON.stringify([title, questions]));
  if (agreement.isGiven()) return children;
  const agree = (): void => {
    agreement.give();
    rerender();
  };
  return (
    <section className="card stack" aria-labelledby="agree">
      <h2 id="agree" className="h3">
        {t(`${kind}.title`, { title })}
      </h2>
      <p>{t(`${kind}.body`)}</p>
      {questions.length > 0 && <p>{t('questions', { count: questions.length, questions: questions.join('; ') })}</p>}
      <p>{t('doubt')}</p>
      <div>
        <Button variant="primary" large onClick={agree}>
          {t(`${kind}.action`)}
        </Button>
      </div>
    </section>
  );
}
