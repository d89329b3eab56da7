import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { secrecyQuery } from '../../../services/secrecy';
import { Button } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { Icon } from '../../../ui/Icon';
import { Notice } from '../../../ui/Notice';
import { BothZones } from '../../../ui/TimeText';
import { toast } from '../../../ui/toasts';
import { AdminProblem } from '../AdminProblem';
import type { Audience } from '../audience';
import { AudienceWarnings } from '../AudienceWarnings';
import { publishIssues, STEPS, type Step } from '../checklist';
import { Fold } from '../fields';
import { IssueList } from '../IssueList';
import type { Draft } from '../model';
import { utcOf } from '../moment';
import { ProxyLimits } from '../ProxyLimits';
import { votersQuery } from '../service';
import { WeakThreshold } from '../../sealed/WeakThreshold';
import { thresholdOf, trusteesOf } from '../trustees';
import { useAudiences } from '../useAudiences';
import type { DraftState } from '../useDraft';
import { useRollFacts } from '../useRollFacts';
import { Visits } from '../Visits';
import { WeightsWarning } from '../WeightsWarning';
import { Preview } from './Preview';
import { PublishAndInvite, useInvitable } from './PublishAndInvite';
import { QuestionSummary } from './QuestionSummary';
import { Translations } from './Translations';

interface CheckStepProps {
  id: string | null;
  state: DraftState;
  /** Whether a list of voters is entered and not added. */
  waiting: boolean;
  onGo: (step: Step, field?: string) => void;
  /** Opens the step where a refusal can be fixed. */
  onFix: (step: Step, field?: string) => void;
}

/** The last step: the summary, the open issues and the publish button. */
export function CheckStep({ id, state, waiting, onGo, onFix }: CheckStepProps) {
  const t = useTranslations('admin.check');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [asking, setAsking] = useState(false);
  const roll = useQuery({ ...votersQuery(id ?? '', null), enabled: id !== null });
  const onRoll = roll.data?.total ?? 0;
  const { draft, saved } = state;
  const audiences = useAudiences(state);
  const issues = publishIssues(draft, Date.now(), { ...useRollFacts(id), onRoll, waiting, audiences });
  const isReady = issues.length === 0;
  const guarded = draft.secrecy === 'guarded' ? saved : null;
  const terms = useQuery({ ...secrecyQuery(guarded ?? { id: '', context: '', phase: 'draft' }), enabled: guarded !== null });
  const hasCeremony = draft.secrecy === 'guarded' && !terms.data?.shared_key;
  const invitable = useInvitable(id);
  const reach = hasCeremony ? null : invitable;
  const publishing = useMutation({
    mutationFn: state.publish,
    onSuccess: (isPublished) => {
      if (!isPublished) return;
      void queries.invalidateQueries();
      toast(t(hasCeremony ? 'ready' : 'published'));
      navigate(`/app/admin/${id}`);
    },
    onSettled: () => setAsking(false),
  });
  if (roll.isLoading || terms.isLoading || audiences === undefined || invitable === undefined) return null;
  return (
    <div className="stack-wide">
      {isReady ? (
        <Notice tone="success" title={t('readyTitle')}>
          <p>{t(hasCeremony ? 'readyBodySealed' : 'readyBody')}</p>
          {guarded && <Visits election={guarded} />}
        </Notice>
      ) : (
        <IssueList title={t('missingTitle', { count: issues.length })} issues={issues} current="check" onFix={onGo} />
      )}
      {id !== null && draft.secrecy !== 'open' && <WeightsWarning id={id} />}
      <AudienceWarnings audiences={audiences} isOpen={draft.secrecy === 'open'} isNumbered />
      <ul className="card checklist">
        {STEPS.filter((step) => step !== 'check').map((step) => (
          <CheckLine key={step} step={step} isOpen={issues.some((issue) => issue.step === step)} draft={draft} onRoll={onRoll} audiences={audiences} onGo={onGo} />
        ))}
      </ul>
      <Fold title={t('preview')} isUsed={false}>
        {draft.questions.map((question) => (
          <div key={question.key} className="form-wide">
            <Preview question={question} />
          </div>
        ))}
      </Fold>
      <Translations state={state} />
      {state.problem !== null && <AdminProblem error={state.problem} onFix={onFix} />}
      <div className="stack-tight">
        <div className="row">
          {id !== null && reach && <PublishAndInvite id={id} state={state} reach={reach} isReady={isReady} />}
          <Button variant={reach ? 'secondary' : 'primary'} large aria-disabled={!isReady} onClick={() => setAsking(true)}>
            {t(hasCeremony ? 'begin' : 'publish')}
          </Button>
        </div>
        {state.isDirty && isReady && <p className="muted small">{t('unsavedFirst')}</p>}
      </div>
      <Dialog
        open={asking}
        title={t(hasCeremony ? 'beginTitle' : 'dialogTitle')}
        onDismiss={() => setAsking(false)}
        actions={
          <>
            <Button variant="primary" busy={publishing.isPending} onClick={() => publishing.mutate()}>
              {t(publishing.isPending ? 'publishing' : hasCeremony ? 'begin' : 'publish')}
            </Button>
            <Button onClick={() => setAsking(false)}>{t('goBack')}</Button>
          </>
        }
      >
        <p>{t(hasCeremony ? 'beginBody' : 'dialogBody', { count: onRoll })}</p>
        <p>{t(`dialogSecrecy.${draft.secrecy}`)}</p>
      </Dialog>
    </div>
  );
}

interface SummaryProps {
  step: Step;
  draft: Draft;
  onRoll: number;
  audiences: Audience[];
}

interface CheckLineProps extends SummaryProps {
  isOpen: boolean;
  onGo: (step: Step) => void;
}

function CheckLine({ step, isOpen, onGo, ...summary }: CheckLineProps) {
  const t = useTranslations('admin');
  return (
    <li className={isOpen ? 'check-line is-open' : 'check-line'}>
      <Icon name={isOpen ? 'warning' : 'success'} />
      <div className="check-words">
        <h2 className="check-step">
          <button type="button" className="link-button" onClick={() => onGo(step)}>
            {t(`wizard.steps.${step}`)}
          </button>
          <span className="visually-hidden"> ({t(isOpen ? 'check.stepOpen' : 'check.stepDone')})</span>
        </h2>
        <div className="muted">
          <Summary step={step} {...summary} />
        </div>
      </div>
    </li>
  );
}

/** Summarizes the input of one step. */
function Summary({ step, draft, onRoll, audiences }: SummaryProps) {
  const t = useTranslations();
  const [opens, closes] = hasFixedDates(draft) ? [utcOf(draft.opens, draft.zone), utcOf(draft.closes, draft.zone)] : [];
  switch (step) {
    case 'basics':
      return <p>{draft.title}</p>;
    case 'questions':
      return (
        <div className="stack-tight">
          <p>{t('admin.check.summary.questions', { count: draft.questions.length })}</p>
          {draft.questions.map((question, place) => (
            <QuestionSummary key={question.key} question={question} voters={audiences.find(({ contest }) => contest === place)?.voters} />
          ))}
        </div>
      );
    case 'dates':
      return (
        <>
          {opens && (
            <p>
              {t('election.opens')}: <BothZones iso={opens} />
            </p>
          )}
          {closes && (
            <p>
              {t('election.closes')}: <BothZones iso={closes} />
            </p>
          )}
          <p>
            {t('admin.dates.timing')}: {t(`admin.dates.timings.${draft.timing}.name`)}
          </p>
        </>
      );
    case 'voters':
      return <p>{t('admin.check.summary.voters', { count: onRoll })}</p>;
    default:
      return (
        <>
          <p>
            {t('admin.rules.secrecy')}: {t(`admin.rules.secrecyOf.${draft.secrecy}.name`)}
          </p>
          {draft.secrecy === 'guarded' && (
            <p>
              {t('admin.trustees.summary', { threshold: thresholdOf(draft), count: trusteesOf(draft).length })}:{' '}
              {trusteesOf(draft)
                .map(({ name }) => name)
                .join(', ')}
            </p>
          )}
          {draft.secrecy === 'guarded' && <WeakThreshold threshold={thresholdOf(draft)} trustees={trusteesOf(draft)} />}
          <p>
            {t(draft.secrecy === 'open' ? 'admin.rules.results' : 'admin.rules.resultsSealed')}: {t(`admin.rules.resultsOf.${draft.results}.name`)}
          </p>
          <p>
            {t('admin.rules.revote')}: {t(`admin.rules.revoteOf.${draft.revote}.name`)}
          </p>
          {draft.paper && (
            <p>
              {t('admin.statutes.summary.paper')}: {t(`admin.statutes.paper.wins.${draft.paper}.name`)}
            </p>
          )}
          {draft.proxies && (
            <p>
              <ProxyLimits rules={draft.proxies} />
            </p>
          )}
        </>
      );
  }
}
