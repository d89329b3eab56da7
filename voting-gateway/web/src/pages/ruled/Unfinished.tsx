import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { useIsSeen } from '../vote/doubleTap';
import type { Answer } from '../vote/selection';
import { pointsLeft } from './marking';

interface UnfinishedProps {
  open: boolean;
  answers: readonly Answer[];
  onAnswer: (isSure: boolean) => void;
}

/** Asks before a ballot is cast with points left over, or with nothing but the abstentions that it began with. */
export function Unfinished({ open, answers, onAnswer }: UnfinishedProps): ReactNode {
  const t = useTranslations('ruled');
  const isSeen = useIsSeen(open);
  return (
    <Dialog
      open={open}
      title={t('unfinished.title')}
      onDismiss={() => onAnswer(false)}
      actions={
        <>
          <Button variant="primary" onClick={() => onAnswer(false)}>
            {t('unfinished.back')}
          </Button>
          <Button busy={!isSeen} onClick={() => onAnswer(true)}>
            {t('unfinished.cast')}
          </Button>
        </>
      }
    >
      {answers.map(({ contest, draft, whose }) => {
        const left = pointsLeft(contest, draft);
        return (
          <div key={`${whose} ${contest.title}`}>
            {whose && <p className="muted">{whose}</p>}
            <p className="notice-title">{contest.title}</p>
            <p>{left > 0 ? t('points.unused', { left }) : t('unfinished.abstains')}</p>
          </div>
        );
      })}
    </Dialog>
  );
}
