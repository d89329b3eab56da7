/** The tellers' count: one card for each question that has paper ballots. */
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { Contest, Election } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { ScaleContext, useVotes } from '../../ui/votes';
import { TitledSection } from '../admin/TitledSection';
import { areFewBallots } from '../sealed/sealing';
import { FiguresForm } from './FiguresForm';
import { FiguresTable } from './FiguresTable';
import type { PaperCount, PaperStatus } from './service';

export function Count({ election, status, isOrganiser }: { election: Election; status: PaperStatus; isOrganiser?: boolean }) {
  const { id, contests } = election;
  const t = useTranslations('paper.count');
  const counts = status.contests.filter(({ state }) => state !== 'not-needed');
  if (counts.length === 0) return null;
  return (
    <TitledSection id="count" title={t('title')}>
      {status.stage === 'counting' && <p>{t('lead', { teller: status.teller ?? '' })}</p>}
      {counts.map((count) => {
        const contest = contests[count.contest];
        return (
          <ScaleContext.Provider key={count.contest} value={Scale.of(election, contest)}>
            {contest && <Question id={id} contest={contest} count={count} isOrganiser={isOrganiser} />}
          </ScaleContext.Provider>
        );
      })}
    </TitledSection>
  );
}

function Question({ id, contest, count, isOrganiser }: { id: string; contest: Contest; count: PaperCount; isOrganiser?: boolean }) {
  const t = useTranslations('paper.count');
  const { scale, plural } = useVotes();
  const [isChanging, setIsChanging] = useState(false);
  const { state, ballots, weight, tellers, mine, agreed } = count;
  const names = tellers.join(', ');
  const shown = agreed ?? (isChanging ? undefined : mine);
  return (
    <section className="card stack" aria-label={contest.title}>
      <h3>{contest.title}</h3>
      <p>
        {t('ballots', { count: ballots })} {weight !== ballots * scale.one && t('weight', plural(weight))}
      </p>
      {!agreed && areFewBallots(ballots) && <Notice tone="warning">{t('few')}</Notice>}
      <div role="status">
        {state === 'agreed' && <Notice tone="success">{t('agreed', { names })}</Notice>}
        {state === 'differs' && <Notice tone="warning">{t('differs', { names })}</Notice>}
        {state === 'awaited' && tellers.length > 0 && <Notice>{mine ? t('entered') : t('other', { names })}</Notice>}
      </div>
      {shown && <FiguresTable contest={contest} figures={shown} />}
      {!shown && state !== 'agreed' && (
        <FiguresForm id={id} contest={contest} count={count} isOrganiser={isOrganiser} onDone={() => setIsChanging(false)} />
      )}
      {shown && !agreed && (
        <div>
          <Button onClick={() => setIsChanging(true)}>{t('change')}</Button>
        </div>
      )}
    </section>
  );
}
