/** What pages say about the partner of an election or a meeting. It is loaded only if there is one. */
import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { Notice } from '../../ui/Notice';
import { Alarms } from './Alarms';
import { isNobodyTold, ofVote, POLL_MS, partnerQuery, refuses, type Standing } from './service';
import { Told } from './Told';

/** Objections and alarms can come long after the result. */
const SLOW_POLL_MS = 30_000;

type Part = 'sentence' | 'count' | 'alarms' | 'scrutineer' | 'objections' | 'link';

export interface PartnerNoteProps {
  election: Pick<Election, 'id' | 'meeting'>;
  name: string;
  /** What to show, in this order. `count` says why a closed election has no result yet. `scrutineer` is for organisers. */
  parts: readonly Part[];
  /** Present for a meeting. */
  votes?: readonly { id: string; title: string }[];
}

export default function PartnerNote({ election: { id, meeting }, name, parts, votes }: PartnerNoteProps): ReactNode {
  const t = useTranslations('partner');
  const { data, isError } = useQuery({
    ...partnerQuery(meeting ?? id),
    refetchInterval: parts.includes('count') ? POLL_MS : SLOW_POLL_MS,
  });
  const standing = data && (votes ? data.standing : ofVote(data.standing, id));
  const shown: Record<Part, ReactNode> = {
    sentence: <p>{t(votes ? 'guardsMeeting' : 'guards', { name })}</p>,
    count: data && <Count name={name} isPresent={data.partner.is_present} isRefused={refuses(data.standing, id)} />,
    // Silence would pass for "no alarm".
    alarms: standing ? <Alarms standing={standing} votes={votes} /> : isError && <p className="muted">{t('unknown', { name })}</p>,
    scrutineer: standing?.awaits_scrutineer && (
      <Notice tone="warning">
        <p>
          {t('notTold', { name })} {t('remind', { name })}
        </p>
      </Notice>
    ),
    objections: standing && <Objections name={name} standing={standing} />,
    link: data && (
      <p className="no-print">
        <a href={data.page} target="_blank" rel="noreferrer">
          {t('page', { name })}
        </a>
      </p>
    ),
  };
  return parts.map((part) => <Fragment key={part}>{shown[part]}</Fragment>);
}

function Count({ name, isPresent, isRefused }: { name: string; isPresent: boolean; isRefused: boolean }): ReactNode {
  const t = useTranslations('partner.counting');
  if (isRefused) return <p role="status">{t('refused', { name })}</p>;
  return (
    <Notice tone={isPresent ? 'info' : 'warning'} title={t('title', { name })}>
      <p role="status">{t(isPresent ? 'present' : 'away', { name })}</p>
    </Notice>
  );
}

function Objections({ name, standing }: { name: string; standing: Standing }): ReactNode {
  const t = useTranslations('partner');
  const count = standing.objections;
  // That nobody has objected means nothing if nobody was told.
  if (standing.awaits_scrutineer) return <Notice tone="warning">{t('notTold', { name })}</Notice>;
  if (count === undefined) return null;
  const told = <Told name={name} standing={standing} />;
  if (isNobodyTold(standing)) {
    return (
      <Notice tone="warning">
        <p>{told}</p>
      </Notice>
    );
  }
  if (count === 0) {
    return (
      <p className="small muted">
        {t('objections', { count, name })} {told}
      </p>
    );
  }
  return (
    <Notice tone="warning">
      <p>
        {t('objections', { count, name })} {t('objectionsStay')}
      </p>
      <p>{told}</p>
    </Notice>
  );
}
