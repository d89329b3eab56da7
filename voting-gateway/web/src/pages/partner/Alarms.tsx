/** What a partner objects to, and what it is waiting for. Both servers show this, so it speaks of each in the third person. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import type { MessageKey } from '../../i18n/messages';
import { Section } from '../../i18n/sections';
import '../../styles/result.css';
import { Button } from '../../ui/Button';
import { formatList, formatWithZone } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { TimeText } from '../../ui/TimeText';

type Alarm = Schemas['GuardAlarm'];
type SumFigure = 'ballots' | 'people' | 'struck' | 'replaced' | 'replaced_elsewhere';

interface AlarmsProps {
  standing: Schemas['GuardStanding'];
  /** Adds a button to each alarm that the partner's administrator can accept. */
  onAccept?: (id: string) => void;
  /** The votes of a meeting, so that an alarm can name its own. */
  votes?: readonly { id: string; title: string }[];
}

/** It loads its own texts, and renders nothing if all is well. */
export function Alarms({ standing: { alarms, waits_for: wait }, onAccept, votes }: AlarmsProps): ReactNode {
  if (alarms.length === 0 && wait === undefined) return null;
  return (
    <Section name="partner">
      {alarms.map((alarm) => (
        <AlarmNotice key={alarm.id} alarm={alarm} title={votes?.find(({ id }) => id === alarm.vote)?.title} onAccept={onAccept} />
      ))}
      {wait && <Wait wait={wait} />}
    </Section>
  );
}

function AlarmNotice({ alarm, title, onAccept }: { alarm: Alarm; title?: string } & Pick<AlarmsProps, 'onAccept'>): ReactNode {
  const t = useTranslations('partner.alarms');
  const region = useRegion();
  const { id, at, accepted_at: acceptedAt, can_accept: canAccept } = alarm;
  const awaitsDecision = canAccept && !acceptedAt;
  const isLost = alarm.kind === 'vanished';
  const past = t(isLost ? 'lost' : 'past');
  return (
    <Notice tone={acceptedAt ? 'warning' : 'danger'} title={acceptedAt ? past : title ? t('inVote', { title }) : t('stopped')}>
      <AlarmCause alarm={alarm} />
      {alarm.vote && <p>{t('oneVote')}</p>}
      {awaitsDecision && !isLost && <p>{t('ifAccepted')}</p>}
      <p className="small">
        {t.rich('noticed', { time: () => <TimeText iso={at} /> })}{' '}
        {acceptedAt && t('accepted', { at: formatWithZone(acceptedAt, region) })}
      </p>
      {awaitsDecision && onAccept && <Button onClick={() => onAccept(id)}>{t(isLost ? 'acceptLoss' : 'accept')}</Button>}
    </Notice>
  );
}

/** The losses that are listed only if there are any. That no ballot was lost is worth saying. */
const OTHER_LOSSES = ['keys', 'acts', 'trustee_steps'] as const;

/** Names a sum that could expose voters, and says why. */
function Sum({ sum }: { sum: Schemas['ExposingSum'] }): ReactNode {
  const t = useTranslations('partner.sums');
  const region = useRegion();
  const quote = (name: string): string => t('quoted', { name });
  const place = [sum.question === undefined ? t('all') : quote(sum.question)];
  for (const side of ['within', 'outside'] as const) {
    if (sum[side].length > 0) place.push(t(side, { groups: formatList(sum[side].map(quote), region) }));
  }
  const list = (facts: readonly SumFigure[]): string =>
    facts
      .filter((fact) => sum[fact])
      .map((fact) => t(fact, { count: sum[fact] ?? 0 }))
      .join(', ');
  const takenOut = list(['struck', 'replaced', 'replaced_elsewhere']);
  // A replacement from another device is among the ballots to count, so the figures cannot simply be added up.
  const original = sum.ballots + sum.struck + sum.replaced;
  return (
    <li>
      {t('line', { sum: place.join(', '), facts: list(['ballots', 'people']) })}{' '}
      {takenOut && t('takenOut', { original, facts: takenOut })}
    </li>
  );
}

/** What has happened, and what was lost or could be exposed. It needs the texts `partner`. */
export function AlarmCause({ alarm }: { alarm: Alarm }): ReactNode {
  const { kind, detail, losses, sums = [], strike_reasons: reasons = [] } = alarm;
  const t = useTranslations();
  const key = `partner.kinds.${kind}` as MessageKey;
  return (
    <>
      {t.has(key) && <p>{t(key)}</p>}
      {/* Only the partner knows why a history does not verify. */}
      {(!t.has(key) || kind === 'invalid-history') && <p lang="en">{detail}</p>}
      {sums.length > 0 && (
        <ul className="bulleted">
          {sums.map((sum) => (
            <Sum key={JSON.stringify(sum)} sum={sum} />
          ))}
        </ul>
      )}
      {reasons.map((reason) => (
        <p key={reason}>{t('partner.sums.reason', { reason })}</p>
      ))}
      {losses && (
        <div>
          <p>{t.rich('partner.losses.since', { time: () => <TimeText iso={losses.since} /> })}</p>
          <ul className="bulleted">
            <li>{t('partner.losses.ballots', { count: losses.ballots })}</li>
            {OTHER_LOSSES.map(
              (what) => losses[what] > 0 && <li key={what}>{t(`partner.losses.${what}`, { count: losses[what] })}</li>,
            )}
          </ul>
        </div>
      )}
    </>
  );
}

function Wait({ wait }: { wait: Schemas['GuardWait'] }): ReactNode {
  const t = useTranslations('partner.waits');
  return (
    <Notice>
      <p>{t(t.has(wait) ? wait : 'other')}</p>
    </Notice>
  );
}
