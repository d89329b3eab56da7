/** What a count cannot show: whether the ballots came from the members, and whether the roll was fixed in time. */
import { type ReactNode, Suspense } from 'react';
import { useTranslations } from 'use-intl';
import { Section } from '../../i18n/sections';
import { Notice } from '../../ui/Notice';
import { Ruled } from '../elections/Extras';
import { RollExtensions } from '../elections/RollExtensions';
import { isNobodyTold } from '../partner/service';
import { Told } from '../partner/Told';
import { type GuardedElection, isLost } from './service';

/** Why a voter is not told. */
const GAPS = ['unapproved', 'unlisted', 'without_address'] as const;

export function Objections({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.members');
  const { standing, telling, home_name: home, partner_name: partner } = guarded;
  const { objections, erased_at: erasedAt } = standing;
  if (objections === undefined) return <p>{t(standing.awaits_scrutineer ? 'notYetTold' : 'notTold', { partner })}</p>;
  const hasToldNobody = isNobodyTold(standing);
  const isVoting = standing.notices !== undefined && standing.notices.objections_until === undefined && !erasedAt;
  return (
    <Notice
      tone={objections > 0 || (hasToldNobody && !isVoting) ? 'warning' : 'info'}
      title={hasToldNobody ? t('nobodyTold') : t('objections', { count: objections })}
    >
      <Section name="partner">
        <p>
          <Told name={partner} standing={standing} />
        </p>
      </Section>
      {isVoting && !isLost(guarded) && <p>{t(guarded.is_meeting ? 'when.meeting' : 'when.election', { partner })}</p>}
      {objections > 0 && <p>{t('objectionsStay')}</p>}
      {erasedAt && <p>{t('turnTo', { home })}</p>}
      {telling && GAPS.map((gap) => telling[gap] > 0 && <p key={gap}>{t(`gaps.${gap}`, { count: telling[gap], partner })}</p>)}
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
      <Suspense>{guarded.struck && <Ruled part="strikes" election={guarded} />}</Suspense>
    </>
  );
}
