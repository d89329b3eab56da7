/** What a count cannot show: whether the ballots came from the members, and whether the roll was fixed in time. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../ui/Notice';
import { RollExtensions } from '../elections/RollExtensions';
import type { GuardedElection } from './service';

export function Objections({ guarded: { standing, telling, partner_name: partner } }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.members');
  const { objections } = standing;
  if (objections === undefined) return <p>{t(telling ? 'notYetTold' : 'notTold', { partner })}</p>;
  return (
    <Notice tone={objections > 0 ? 'warning' : 'info'} title={t('objections', { count: objections })}>
      <p>{t('told', { partner })}</p>
      {objections > 0 && <p>{t('objectionsStay')}</p>}
      {telling && telling.without_address > 0 && <p>{t('withoutAddress', { count: telling.without_address })}</p>}
    </Notice>
  );
}

export function Roll({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.members');
  const { roll_extensions: extensions, partner_name: partner } = guarded;
  return (
    <>
      {guarded.is_roll_late && (
        <Notice tone="warning" title={t('lateRollTitle')}>
          <p>{t('lateRoll', { partner })}</p>
        </Notice>
      )}
      {extensions.length > 0 && (
        <dl className="facts">
          <RollExtensions extensions={extensions} />
        </dl>
      )}
    </>
  );
}
