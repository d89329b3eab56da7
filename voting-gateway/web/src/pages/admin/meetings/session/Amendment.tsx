/** Moves an amendment to a motion, and takes it to its decision. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { Notice } from '../../../../ui/Notice';
import { type Amendment, decisionOn } from '../../../meeting/business';
import { Declared } from '../../../meeting/Declared';
import { MarkedText } from '../../../meeting/MarkedText';
import { AdminProblem } from '../../AdminProblem';
import { Fold, TextArea } from '../../fields';
import { canCall } from '../agenda';
import { HeldVote } from '../HeldVote';
import { useAct } from '../service';
import { useCreation } from '../useCreation';
import { AmendmentDifferences } from '../VoteDifferences';
import { Confirm } from './Confirm';
import { canDebate, type ItemProps, lastCalled } from './course';
import { Decide } from './Decide';
import { Obstacle } from './Obstacle';
import { TakeBack } from './Recorded';
import { moveAmendment, openAmendmentVote, withdrawAmendment } from './service';
import { Wording } from './Wording';

/** Brings the first change into view. The projector has more of the text. */
const MOST_CHARACTERS = 400;

/** `wording` is the motion as it reads now. */
export function Amend({ meeting, item, wording }: ItemProps & { wording: string }) {
  const t = useTranslations('chair.amend');
  const [text, setText] = useState<string | null>(null);
  const [isTried, setIsTried] = useState(false);
  const move = useCreation((changed: string, key) => moveAmendment(meeting.id, { motion: item.id, wording: changed }, key));
  const changed = text?.trim() ?? '';
  const fault = changed === '' ? 'empty' : changed === wording.trim() ? 'unchanged' : undefined;
  const begin = (): void => {
    setText(wording);
    setIsTried(false);
  };
  return (
    <>
      <Button variant="quiet" aria-disabled={!canDebate(meeting)} onClick={begin}>
        {t('open')}
      </Button>
      {text !== null && (
        <Confirm
          id={meeting.id}
          title={t('title', { title: item.title })}
          action={t('move')}
          isReady={() => {
            setIsTried(true);
            return fault === undefined;
          }}
          run={() => move(changed)}
          onLeave={() => setText(null)}
        >
          <TextArea
            label={t('wording')}
            hint={t('wordingHint')}
            error={isTried && fault ? t(fault) : undefined}
            rows={8}
            value={text}
            onChange={setText}
          />
          {item.early_ballots > 0 && <Notice tone="warning">{t('wouldSetAside', { count: item.early_ballots })}</Notice>}
        </Confirm>
      )}
    </>
  );
}

type AmendmentProps = ItemProps & { amendment: Amendment };

/** The amendment that its motion waits for. */
export function PendingAmendment({ meeting, item, amendment }: AmendmentProps) {
  const t = useTranslations('chair.amend');
  const { id } = meeting;
  const calling = useAct(id, () => openAmendmentVote(id, amendment.id));
  const [isWithdrawing, setIsWithdrawing] = useState(false);
  const vote = lastCalled(meeting, amendment);
  const matter = { title: t('title', { title: item.title }), about: { subject: amendment.id } };
  return (
    <>
      <Wording>
        <MarkedText changes={amendment.changes} most={MOST_CHARACTERS} />
      </Wording>
      {vote && <HeldVote key={vote.id} meeting={meeting} vote={vote} />}
      {(vote === undefined || vote.phase === 'cancelled') && (
        <div className="row">
          <Button variant="primary" busy={calling.isPending} aria-disabled={!canCall(meeting)} onClick={() => calling.mutate()}>
            {t('put')}
          </Button>
          <Decide meeting={meeting} matter={matter} />
          <Button variant="quiet" onClick={() => setIsWithdrawing(true)}>
            {t('withdraw')}
          </Button>
          <Obstacle meeting={meeting} />
        </div>
      )}
      {(vote === undefined || vote.phase === 'cancelled') && (
        <Fold title={t('differences')} isUsed={false}>
          <AmendmentDifferences meeting={id} motion={item.id} />
        </Fold>
      )}
      {calling.error && <AdminProblem error={calling.error} />}
      {isWithdrawing && (
        <Confirm
          id={id}
          title={t('withdrawAsk')}
          action={t('withdraw')}
          run={() => withdrawAmendment(id, amendment.id)}
          onLeave={() => setIsWithdrawing(false)}
        >
          <p>{t('withdrawBody')}</p>
        </Confirm>
      )}
    </>
  );
}

/** What became of the last amendment. That can change until the motion is put. */
export function DecidedAmendment({ meeting, item, amendment }: AmendmentProps) {
  const t = useTranslations('chair.amend');
  const decision = decisionOn(amendment);
  const vote = lastCalled(meeting, amendment);
  return (
    <div className="stack-tight">
      <h3 className="check-step">{t('numbered', { number: item.amendments.indexOf(amendment) + 1 })}</h3>
      {decision ? (
        <div className="spread">
          <Declared decision={decision} />
          <TakeBack meeting={meeting} decision={decision} />
        </div>
      ) : (
        vote && <HeldVote key={vote.id} meeting={meeting} vote={vote} />
      )}
    </div>
  );
}
