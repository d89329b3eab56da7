/** An election's tab Result: the result, run-offs, the public pages, the bundle and the erasure of personal data. */
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isCancelled, isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { useParams } from 'wouter';
import { HOME } from '../../../basePath';
import { getBundle } from '../../../services/results';
import { Button, ButtonLink } from '../../../ui/Button';
import { CopyButton } from '../../../ui/CopyButton';
import { Icon } from '../../../ui/Icon';
import { saveFile } from '../../../ui/saveFile';
import { Erasure } from '../../erasure';
import { useErasedAt } from '../../erasure/service';
import { ViewingLink } from '../../membersOnly';
import { AdminProblem } from '../AdminProblem';
import { RunOffs } from '../RunOffs';
import { ElectionFrame } from './ElectionFrame';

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
  if (isDraft(election.phase)) return <p className="empty">{t('notYet')}</p>;
  return (
    <div className="two-columns">
      <div className="stack-wide">
        {!isErased && <RunOffs election={election} />}
        <Erasure election={election} />
      </div>
      <PublicPages election={election} />
    </div>
  );
}

function PublicPages({ election: { id, phase } }: { election: Election }): ReactNode {
  const t = useTranslations('admin.overview');
  const loading = useMutation({ mutationFn: () => getBundle(id), onSuccess: (bundle) => saveFile(bundle, `election-${id}.bundle`) });
  return (
    <section className="stack-tight" aria-labelledby="public">
      <h2 id="public" className="h3">
        {t('pages')}
      </h2>
      <ul className="aside-links stack-tight">
        {!isCancelled(phase) && (
          <li>
            <CopyButton text={`${HOME}/app/elections/${id}`} label={t('copyLink')} />
          </li>
        )}
        <li>
          <ButtonLink to={`/app/elections/${id}`}>{t('page')}</ButtonLink>
        </li>
        {!isCancelled(phase) && (
          <li>
            <ButtonLink to={`/app/elections/${id}/result`}>{t('result')}</ButtonLink>
          </li>
        )}
        <li>
          <ButtonLink to={`/app/elections/${id}/board`}>{t('board')}</ButtonLink>
        </li>
        <li>
          <Button busy={loading.isPending} onClick={() => loading.mutate()}>
            <Icon name="download" />
            {t('bundle')}
          </Button>
        </li>
      </ul>
      <p className="small muted">{t('bundleHint')}</p>
      <ViewingLink id={id} page={`/app/elections/${id}`} />
      {loading.error && <AdminProblem error={loading.error} />}
    </section>
  );
}
