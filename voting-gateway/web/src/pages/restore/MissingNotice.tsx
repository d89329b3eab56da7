import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import type { Messages } from '../../i18n/messages';
import { canVote } from '../../services/elections';
import type { MissingBallot } from '../../services/missingBallots';
import { formatDateTime } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { saveReceipt } from '../check/saveReceipt';

export type Advice = keyof Messages['restore']['own']['advice'];

interface MissingNoticeProps {
  ballot: MissingBallot;
  /** The election as its voter sees it, if it is known. */
  election?: Election | undefined;
  /** Whether the voter has cast another ballot since. */
  isReplaced?: boolean;
  /** What to do, where that does not follow from `election`. */
  advice?: Advice;
  /** The member whose proxy cast it. */
  onBehalfOf?: string | undefined;
  /** The title of its vote, where the page around does not say it. */
  subject?: string | undefined;
  /** Whether others use this device too, so that no file may be left on it. */
  isShared?: boolean | undefined;
}

/** Returns the key of the advice for a voter whose ballot was lost in a restore. */
function adviceFor({ ballot, election, isReplaced }: MissingNoticeProps): Advice {
  if (ballot.lacksElection) return 'gone';
  if (isReplaced) return 'replaced';
  if (!election) return 'ifOpen';
  if (election.standing?.voted === 'voter' || election.standing?.paper)
    return canVote(election) ? 'otherCountsSoFar' : 'otherCounts';
  if (isOver(election.phase)) return 'over';
  return election.phase === 'open' ? 'again' : 'later';
}

/** Tells a voter that the server lacks a ballot for which they have a receipt. Unless a restore explains that, it is an alarm. */
export default function MissingNotice(props: MissingNoticeProps) {
  const t = useTranslations('restore.own');
  const region = useRegion();
  const { ballot, isReplaced, advice = adviceFor(props), onBehalfOf: name, subject, isShared } = props;
  const { receipt, restore, lacksElection } = ballot;
  const cast = formatDateTime(receipt.recorded_at, region);
  const title =
    name === undefined
      ? t(!restore ? 'alarmTitle' : isReplaced ? 'earlierTitle' : 'title')
      : t(restore ? 'proxyTitle' : 'proxyAlarmTitle', { name });
  return (
    <Notice tone={!restore ? 'danger' : isReplaced ? 'info' : 'warning'} title={title} urgent={!isReplaced}>
      {subject !== undefined && <p>{t('subject', { title: subject })}</p>}
      {restore ? (
        <>
          <p>{t('lost', { cast })}</p>
          <p>{t(`advice.${advice}`)}</p>
        </>
      ) : (
        <>
          <p>{t(lacksElection ? 'alarmGone' : 'alarm', { cast })}</p>
          <p>{t('alarmAdvice')}</p>
        </>
      )}
      {!isShared && (
        <p>
          <button type="button" className="link-button" onClick={() => saveReceipt(receipt)}>
            {t('save')}
          </button>
        </p>
      )}
    </Notice>
  );
}
