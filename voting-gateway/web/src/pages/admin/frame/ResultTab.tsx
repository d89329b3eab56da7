/** An election's tab Result: the result, run-offs, vacancies, the public pages, the bundle and the erasure of personal data. */
import { useMutation } from '@tanstack/react-query';
import { lazy, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { Link, useParams } from 'wouter';
import { withTexts } from '../../../i18n/sections';
import { getBundle } from '../../../services/results';
import { Button } from '../../../ui/Button';
import { Icon } from '../../../ui/Icon';
import { saveFile } from '../../../ui/saveFile';
import { Erasure } from '../../erasure';
import { useErasedAt } from '../../erasure/service';
import { ViewingLink } from '../../membersOnly';
import { PartnerNote } from '../../partner';
import { AdminProblem } from '../AdminProblem';
import { FillVacancy } from '../FillVacancy';
import { RunOffs } from '../RunOffs';
import { TitledSection } from '../TitledSection';
import { ElectionFrame } from './ElectionFrame';

const Summary = lazy(() => withTexts<{ election: Election }>('result', () => import('./ResultSummary')));

export default function ResultTab(): ReactNode {
  const { id = '' } = useParams();
  return (
    <ElectionFrame id={id} tab="result">
      {(election) => <Result election={election} />}
    </ElectionFrame>
  );
}

function Result({ election }: { election: Election }): ReactNode {
  const t = useTranslations('desk.result');
  const isErased = useErasedAt(election) !== undefined;
  const { phase } = election;
  const notYet = <p className="empty">{t('notYet')}</p>;
  if (isDraft(phase)) return notYet;
  return (
    <div className="two-columns">
      <div className="stack-wide">
        {phase === 'tallied' || phase === 'published' ? <Summary election={election} /> : !isCancelled(phase) && notYet}
        <PartnerNote election={election} parts={['alarms', 'objections', 'link']} />
        {!isErased && <RunOffs election={election} />}
        {phase === 'published' && <FillVacancy id={election.id} />}
        <Erasure election={election} />
      </div>
      <PublicPages election={election} />
    </div>
  );
}

function PublicPages({ election: { id, phase } }: { election: Election }): ReactNode {
  const t = useTranslations('admin.overview');
  const loading = useMutation({
    mutationFn: () => getBundle(id),
    onSuccess: (bundle) => saveFile(bundle, `election-${id}.bundle`),
  });
  return (
    <TitledSection id="public" title={t('pages')} className="card stack">
      <ul className="stack-tight">
        <li>
          <Link href={`/app/elections/${id}`}>{t('page')}</Link>
        </li>
        {!isCancelled(phase) && (
          <li>
            <Link href={`/app/elections/${id}/result`}>{t('result')}</Link>
          </li>
        )}
        <li>
          <Link href={`/app/elections/${id}/board`}>{t('board')}</Link>
        </li>
      </ul>
      <div>
        <Button busy={loading.isPending} onClick={() => loading.mutate()}>
          <Icon name="download" />
          {t('bundle')}
        </Button>
      </div>
      <p className="small muted">{t('bundleHint')}</p>
      <ViewingLink id={id} page={`/app/elections/${id}`} />
      {loading.error && <AdminProblem error={loading.error} />}
    </TitledSection>
  );
}
