/** Warns that too few attend for a quorum in a vote's own rules. It loads its own texts. */
import { useTranslations } from 'use-intl';
import { Section } from '../../i18n/sections';
import { Notice } from '../../ui/Notice';
import type { MeetingVote } from './api';

export function OwnQuorum({ vote: { missed_quorum: missed } }: { vote: MeetingVote }) {
  if (!missed) return null;
  return (
    <Section name="proceedings">
      <Shortfall {...missed} />
    </Section>
  );
}

function Shortfall({ group, by_weight: isByWeight, needed, attending }: NonNullable<MeetingVote['missed_quorum']>) {
  const t = useTranslations('proceedings.ownQuorum');
  return (
    <Notice tone="warning" title={t('title')}>
      {group !== undefined && <p>{t('group', { group })}</p>}
      <p>{isByWeight ? t('weight') : t('heads', { needed, attending })}</p>
    </Notice>
  );
}
