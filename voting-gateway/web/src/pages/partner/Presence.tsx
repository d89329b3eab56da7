/** Tells organisers whether the partner can do its part now, and what follows if it cannot. It needs the texts `admin`. */
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';
import { offerQuery, type PartnerContact, POLL_MS, partnerQuery } from './service';

/** Renders nothing for an election or a meeting without a partner. */
export function Presence({ election: { id, meeting, phase, sealing } }: { election: Election }): ReactNode {
  const name = partnerOf(sealing)?.name;
  if (name === undefined) return null;
  return isDraft(phase) ? <OfferPresence name={name} /> : <GuardPresence id={meeting ?? id} />;
}

/** For a draft, which cannot be announced without the partner. */
export function OfferPresence({ name }: { name: string }): ReactNode {
  const t = useTranslations('admin.partner');
  const { data } = useQuery({ ...offerQuery, refetchInterval: POLL_MS });
  if (!data) return null;
  return data.partner?.name === name ? (
    <State partner={data.partner} need="announce" />
  ) : (
    <Notice tone="warning">{t('ended', { name })}</Notice>
  );
}

function GuardPresence({ id }: { id: string }): ReactNode {
  const { data } = useQuery({ ...partnerQuery(id), refetchInterval: POLL_MS });
  // A partner that has stopped is not ready to count, and its alarm says why.
  return data && !data.standing.is_stopped && <State partner={data.partner} need="count" />;
}

function State({ partner, need }: { partner: PartnerContact; need: 'announce' | 'count' }): ReactNode {
  const t = useTranslations('admin.partner');
  const { name, is_present: isPresent, last_seen_at: seen, has_copy: hasCopy } = partner;
  return (
    <div role="status">
      {isPresent && hasCopy ? (
        <p className="small muted">{t('present', { name })}</p>
      ) : (
        <Notice tone="warning" title={t(isPresent ? 'noCopy' : 'away', { name })}>
          <p>
            {t(`needs.${need}`)} {!isPresent && seen && t.rich('lastSeen', { time: () => <TimeText iso={seen} /> })}
          </p>
        </Notice>
      )}
    </div>
  );
}
