import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useReducer, useState } from 'react';
import { useTranslations } from 'use-intl';
import { hasFixedDates } from 'voting-sdk/api/dates';
import { partnerOf } from 'voting-sdk/api/partner';
import { useLocation } from 'wouter';
import { secrecyQuery } from '../../../services/secrecy';
import { Button, ButtonLink } from '../../../ui/Button';
import { Dialog } from '../../../ui/Dialog';
import { Icon } from '../../../ui/Icon';
import { Notice } from '../../../ui/Notice';
import { BothZones } from '../../../ui/TimeText';
import { toast } from '../../../ui/toasts';
import { UnusedPartner } from '../../partner/Pending';
import { OfferPresence } from '../../partner/Presence';
import { WeakThreshold } from '../../sealed/WeakThreshold';
import { AddressWarnings, useAddressFindings } from '../AddressWarnings';
import { AudienceWarnings } from '../AudienceWarnings';
import { BallotWords } from '../BallotWords';
import { ConfirmButtons } from '../ConfirmButtons';
import { CountingWarning } from '../CountingWarning';
import { publishIssues, type Step } from '../checklist';
import { ballotOf, hasRules } from '../draft';
import { Fold } from '../fields';
import { IssueList } from '../IssueList';
import type { Draft } from '../model';
import { utcOf } from '../moment';
import { officePath, useNominations } from '../nominations/summary';
import { ObjectionsContext } from '../Objection';
import { ProxyLimits } from '../ProxyLimits';
import { ResultReaders } from '../ResultReaders';
import { stepOfField, withRefusal } from '../refusal';
import { RemedyNotices } from '../remedies';
import { NomineesLabels, RulesInWords } from '../rules';
import { votersQuery } from '../service';
import { thresholdOf, trusteesOf } from '../trustees';
import { useAnnouncementCheck } from '../useAnnouncementCheck';
import { useAudiences } from '../useAudiences';
import type { DraftState } from '../useDraft';
import { useRollFacts } from '../useRollFacts';
import { Vacancies } from '../Vacancies';
import { Visits } from '../Visits';
import { WeightsWarning } from '../WeightsWarning';
import { AudienceWords, hasOwnTerms } from './AudienceWords';
import { CancelsEarlier } from './CancelsEarlier';
import { EarlierLabels } from './EarlierLabels';
import { GroupWords } from './GroupWords';
import { Phone } from './Preview';
import { PublishAndInvite, useInvitable } from './PublishAndInvite';
import { quorumsOutOfReach } from './quorumsOutOfReach';
import { Translations } from './Translations';

interface CheckStepProps {
  id: string | null;
  state: DraftState;
  /** Whether a list of voters is entered and not added. */
  waiting: boolean;
  onGo: (step: Step, field?: string) => void;
  /** Shows a field of this step. */
  onShow: (field: string) => void;
  /** The button that leads to the step before. */
  back: ReactNode;
}

/** The steps that the ballot's words do not cover. */
const SETTINGS = ['dates', 'voters', 'rules'] as const;

/** The last step: the open issues, every word that voters will read, the settings and the publish button. */
export function CheckStep({ id, state, waiting, back, onGo, onShow }: CheckStepProps) {
  const t = useTranslations('admin.check');
  const deeds = useTranslations('admin.nominations.deeds');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [asking, setAsking] = useState(false);
  const roll = useQuery({ ...votersQuery(id ?? '', null), enabled: id !== null });
  const onRoll = roll.data?.total ?? 0;
  const { draft, saved, partner = '' } = state;
  const audiences = useAudiences(state);
  const rollFacts = { ...useRollFacts(id), onRoll };
  const ownIssues = publishIssues(draft, Date.now(), { ...rollFacts, waiting, audiences });
  // The gateway's refusal does not lock the button: it may be out of date, and announcing asks again.
  const isComplete = ownIssues.length === 0;
  const check = useAnnouncementCheck(roll.isLoading ? null : saved, onRoll);
  // Announcing saves a draft with the present partner first.
  const isUnsaved = state.isDirty || (draft.secrecy === 'partner' && partnerOf(saved?.sealing)?.name !== state.partner);
  const answer = isUnsaved || check.isError ? undefined : check.data;
  // The page shows a failed attempt at its top.
  const issues = withRefusal(ownIssues, state.problem === null ? answer?.refusal : undefined);
  const [objections, countObjections] = useReducer((count: number, change: number) => count + change, 0);
  const earlierLabels = check.data?.earlier_labels ?? [];
  const hasDoubtfulAddresses = useAddressFindings(id) !== undefined;
  const outOfReach = quorumsOutOfReach(draft.questions, rollFacts);
  const hasDoubts =
    hasDoubtfulAddresses || outOfReach.length > 0 || earlierLabels.length > 0 || objections > 0 || state.problem !== null;
  const isReady = isComplete && answer !== undefined && answer.refusal === undefined && !hasDoubts;
  const isNominating = issues.some(({ code }) => code === 'nominations');
  const { data: called } = useNominations(isNominating ? saved : null);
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
  const changeField = (field: string): void => {
    const step = stepOfField(field) ?? 'check';
    if (step === 'check') onShow(field);
    else onGo(step, field);
  };
  const termsOf = (place: number): ReactNode => {
    const question = draft.questions[place];
    if (!question || !hasOwnTerms(question)) return null;
    const name = question.audience.name.trim() || (!state.isDirty && saved?.contests[place]?.audience?.name);
    return (
      <>
        {name && <p className="option-name">{name}</p>}
        <AudienceWords question={question} voters={audiences?.find(({ contest }) => contest === place)?.voters} />
      </>
    );
  };
  const rulesOf = (place: number): ReactNode => {
    const question = draft.questions[place];
    if (!question || !hasRules(question)) return null;
    return (
      <>
        <RulesInWords question={question} />
        {saved && <NomineesLabels question={question} saved={saved} />}
        <GroupWords question={question} place={place} saved={saved} />
      </>
    );
  };
  if (roll.isLoading || terms.isLoading || audiences === undefined || invitable === undefined) return null;
  return (
    <div className="stack">
      {draft.secrecy === 'partner' && <OfferPresence name={partner} />}
      {isReady && (
        <Notice tone="success" title={t('readyTitle')}>
          <p>{t(hasCeremony ? 'readyBodySealed' : 'readyBody')}</p>
          {guarded && <Visits election={guarded} />}
        </Notice>
      )}
      {isComplete && check.isError && <Notice>{t('unchecked')}</Notice>}
      {issues.length > 0 && (
        <IssueList
          title={isComplete ? t('refusedTitle') : t('missingTitle', { count: issues.length })}
          issues={issues}
          current="check"
          onFix={(step, field) => (step === 'check' && field !== undefined ? onShow(field) : onGo(step, field))}
        />
      )}
      {outOfReach.map(({ number, needed }) => (
        <Notice key={number} tone="warning">
          <p>{t('questionIs', { number, issue: t('quorumOutOfReach', { needed, onRoll }) })}</p>
        </Notice>
      ))}
      {saved && <EarlierLabels labels={earlierLabels} copyAt={`/app/admin/new?from=${saved.id}`} />}
      {id !== null && <AddressWarnings id={id} />}
      {saved && <RemedyNotices election={saved} />}
      {id !== null && draft.secrecy !== 'open' && <WeightsWarning id={id} />}
      <AudienceWarnings audiences={audiences} isOpen={draft.secrecy === 'open'} isNumbered />
      {saved && <CountingWarning id={saved.id} version={saved.context} of="election" />}
      <Vacancies questions={draft.questions} />
      <div className="check-columns">
        <ObjectionsContext value={countObjections}>
          <BallotWords ballot={ballotOf(draft)} onChange={changeField} termsOf={termsOf} rulesOf={rulesOf} />
        </ObjectionsContext>
        <ul className="card checklist">
          {SETTINGS.map((step) => (
            <CheckLine
              key={step}
              step={step}
              isOpen={issues.some((issue) => issue.step === step)}
              draft={draft}
              partner={partner}
              onRoll={onRoll}
              onGo={onGo}
            />
          ))}
        </ul>
      </div>
      <div>
        <Fold title={t('preview')} isUsed={false}>
          <div className="phones">
            {draft.questions.map(({ key }, place) => (
              <Phone key={key} draft={draft} place={place} />
            ))}
          </div>
        </Fold>
        <Translations state={state} />
      </div>
      {isUnsaved && isComplete && <p className="muted small">{t('unsavedFirst')}</p>}
      <div className="wizard-foot">
        {back}
        {isNominating && id !== null ? (
          <ButtonLink to={officePath(id)} variant="primary" large>
            {deeds(called ? 'wait' : 'call')}
          </ButtonLink>
        ) : (
          <Button variant={reach ? 'secondary' : 'primary'} large aria-disabled={!isComplete} onClick={() => setAsking(true)}>
            {t(hasCeremony ? 'begin' : 'publish')}
          </Button>
        )}
        {id !== null && reach && !isNominating && <PublishAndInvite id={id} state={state} reach={reach} isReady={isComplete} />}
      </div>
      <Dialog
        open={asking}
        title={t(hasCeremony ? 'beginTitle' : 'dialogTitle')}
        onDismiss={() => setAsking(false)}
        actions={
          <ConfirmButtons
            confirm={t(publishing.isPending ? 'publishing' : hasCeremony ? 'begin' : 'publish')}
            back={t('goBack')}
            mutation={publishing}
            onBack={() => setAsking(false)}
          />
        }
      >
        {!hasCeremony && <CancelsEarlier state={state} />}
        <p>{t(hasCeremony ? 'beginBody' : 'dialogBody', { count: onRoll })}</p>
        <p>{t(`dialogSecrecy.${draft.secrecy}`, { name: partner })}</p>
      </Dialog>
    </div>
  );
}

interface SummaryProps {
  step: (typeof SETTINGS)[number];
  draft: Draft;
  partner: string;
  onRoll: number;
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
        <div className="muted small">
          <Summary step={step} {...summary} />
        </div>
      </div>
    </li>
  );
}

/** Summarizes the input of one step. */
function Summary({ step, draft, partner, onRoll }: SummaryProps) {
  const t = useTranslations();
  const [opens, closes] = hasFixedDates(draft) ? [utcOf(draft.opens, draft.zone), utcOf(draft.closes, draft.zone)] : [];
  switch (step) {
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
            {t('admin.rules.secrecy')}: {t(`admin.rules.secrecyOf.${draft.secrecy}.name`, { name: partner })}
          </p>
          {draft.secrecy === 'secret' && <UnusedPartner />}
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
            {t(draft.secrecy === 'open' ? 'admin.rules.results' : 'admin.rules.resultsSealed')}:{' '}
            <ResultReaders results={draft.results} partner={draft.secrecy === 'partner' ? partner : undefined} />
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
          {draft.striking && <p>{t('admin.statutes.summary.striking')}</p>}
        </>
      );
  }
}
