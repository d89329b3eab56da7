/** The chair's own decisions, and the way to take one back. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../../ui/Button';
import { Field } from '../../../../ui/Field';
import type { Meeting } from '../../../meeting/api';
import { type Decision, decisionsUnder, stands } from '../../../meeting/business';
import { Declared } from '../../../meeting/Declared';
import { TitledSection } from '../../TitledSection';
import { Confirm } from './Confirm';
import { retractDecision } from './service';

interface TakeBackProps {
  meeting: Meeting;
  decision: Decision;
  /** The number of early ballots that the decision has set aside. */
  setAside?: number;
}

export function TakeBack({ meeting: { id }, decision, setAside = 0 }: TakeBackProps) {
  const t = useTranslations('chair.retract');
  const cancel = useTranslations('chair.cancel');
  const [isAsking, setIsAsking] = useState(false);
  const [reason, setReason] = useState(t('mistake'));
  const isGiven = reason.trim() !== '';
  return (
    <>
      <Button variant="quiet" onClick={() => setIsAsking(true)}>
        {t(decision.contest === undefined ? 'open' : 'casting')}
      </Button>
      {isAsking && (
        <Confirm
          id={id}
          title={t('ask')}
          action={t('action')}
          isReady={() => isGiven}
          run={() => retractDecision(id, decision.number, reason.trim())}
          onLeave={() => setIsAsking(false)}
        >
          <p>{t('body', { title: decision.title })}</p>
          {setAside > 0 && <p>{t('stillAside', { count: setAside })}</p>}
          <Field
            label={cancel('reason')}
            hint={cancel('reasonHint')}
            error={isGiven ? undefined : cancel('reasonMissing')}
            value={reason}
            onChange={({ target }) => setReason(target.value)}
          />
        </Confirm>
      )}
    </>
  );
}

/** Lists what a meeting has decided in place of ballots. Casting votes stand beside their ties. */
export function Decisions({ meeting: { agenda = [] } }: { meeting: Meeting }) {
  const t = useTranslations('chair.decide');
  const decided = agenda.flatMap((item) =>
    decisionsUnder(item)
      .filter((decision) => stands(decision) && decision.contest === undefined)
      .map((decision) => ({ decision, isOwn: decision.subject === item.id })),
  );
  if (decided.length === 0) return null;
  return (
    <TitledSection id="decisions" title={t('list')}>
      {decided.map(({ decision, isOwn }) => (
        <div key={decision.number}>
          <h3 className="check-step">{isOwn ? decision.title : t('amendmentTo', { title: decision.title })}</h3>
          <Declared decision={decision} />
        </div>
      ))}
    </TitledSection>
  );
}
