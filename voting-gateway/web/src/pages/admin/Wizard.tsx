/** The wizard that creates or edits an election. The URL holds the current step. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link, Redirect, useLocation, useParams, useSearch } from 'wouter';
import '../../styles/vote.css';
import '../../styles/admin.css';
import { networkQuery } from '../../services/network';
import { announce } from '../../ui/announcer';
import { toast } from '../../ui/toasts';
import { Button } from '../../ui/Button';
import { GuideLink } from '../../ui/GuideLink';
import { Icon } from '../../ui/Icon';
import { LoadedPage } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { Skeleton } from '../../ui/Skeleton';
import { offerQuery } from '../partner/service';
import { AdminProblem } from './AdminProblem';
import type { StoredElection } from './audience';
import { isSecrecyLimit, STEPS, type Step } from './checklist';
import { isChangeable } from './draft';
import { Differences } from './Differences';
import { IssueList } from './IssueList';
import { carrying, useHandedOver } from './poll/handOver';
import { ElectorateContext } from './rules/electorate';
import { getStoredElection, getTemplate } from './service';
import { LeaveGuard } from './LeaveGuard';
import { ConflictDialog } from './ConflictDialog';
import { BasicsStep } from './steps/BasicsStep';
import { CheckStep } from './steps/CheckStep';
import { DatesStep } from './steps/DatesStep';
import { QuestionsStep } from './steps/QuestionsStep';
import { RulesStep } from './steps/RulesStep';
import { VotersStep } from './steps/VotersStep';
import { lostAudiences } from './template';
import type { DefaultTrustees } from './trustees';
import { useDraft, type DraftState } from './useDraft';
import { useOpenQuestion } from './useOpenQuestion';
import { useIsUploading } from './useUnlessUploading';
import { useWholeMemberList } from './useWholeMemberList';
import { hasContent, NO_LIST, type VoterList } from './voterList';
import { WizardSteps } from './WizardSteps';

export default function Wizard() {
  const { id } = useParams();
  const from = useTemplate();
  const t = useTranslations('admin.wizard');
  // Fetch once per visit: a refetch would overwrite the user's input.
  const query = useQuery({
    queryKey: id === undefined ? ['template', from] : ['draft', id],
    queryFn: () => (id === undefined ? getTemplate(from ?? '') : getStoredElection(id)),
    enabled: (id ?? from) !== null,
    staleTime: Infinity,
    gcTime: 0,
  });
  const network = useQuery(networkQuery);
  const office = network.data?.trustees && { ...network.data.trustees, areSimulated: network.data.demo !== undefined };
  const offer = useQuery(offerQuery);
  const partner = offer.data?.partner?.name;
  const title = id === undefined ? t('titleNew') : t('titleEdit', { title: '…' });
  return (
    <LoadedPage query={network} title={title}>
      {() =>
        !offer.isFetched ? (
          <Skeleton />
        ) : id === undefined && from === null ? (
          <Editor election={null} template={null} office={office} partner={partner} />
        ) : (
          <LoadedPage query={query} title={title}>
            {(election) =>
              id === undefined ? (
                <Editor election={null} template={election} office={office} partner={partner} />
              ) : isChangeable(election) && !election.meeting ? (
                <Editor election={election} template={null} office={office} partner={partner} />
              ) : (
                <Redirect to={`/app/admin/${election.id}`} replace />
              )
            }
          </LoadedPage>
        )
      }
    </LoadedPage>
  );
}

/** Returns the id of the election to copy, if any. */
const useTemplate = (): string | null => new URLSearchParams(useSearch()).get('from');

const LEADS = { dates: 'dates.lead', voters: 'voters.lead', check: 'check.lead' } as const;

interface EditorProps {
  election: StoredElection | null;
  /** The election that a new draft copies. */
  template: StoredElection | null;
  office: DefaultTrustees;
  partner: string | undefined;
}

function Editor({ election, template, office, partner }: EditorProps) {
  const t = useTranslations('admin');
  const [location, navigate] = useLocation();
  const requested = new URLSearchParams(useSearch()).get('step');
  const step = STEPS.find((name) => name === requested) ?? 'basics';
  const state = useDraft(election, office, () => toast(t('overtaken.joined')), template, partner);
  /** The gateway's refusal, shown at the step where it can be fixed. */
  const [refused, setRefused] = useState<unknown>(null);
  const poll = useHandedOver(state);
  // A quick vote's list waits until there is a draft to import it into.
  const [list, setList] = useState<VoterList>({ ...NO_LIST, text: (election && poll?.voters) ?? '' });
  // A saved draft shows the issues of all steps, a new one only those of visited steps.
  const [seen, setSeen] = useState<ReadonlySet<Step>>(() => new Set(election ? STEPS : []));
  const { draft, issues } = state;
  const opened = useOpenQuestion(draft.questions.length);
  const members = useWholeMemberList();
  const problem = state.problem ?? refused;
  // The main action is always in sight, but the top of the page, which says why it failed, may not be.
  useEffect(() => {
    if (state.problem !== null) window.scrollTo(0, 0);
  }, [state.problem]);
  const waiting = hasContent(list);
  // Leaving the step would lose a file that is on its way.
  const isUploading = useIsUploading() && step === 'questions';

  const queryOf = (to: Step, field?: string): string => `step=${to}${field ? `&field=${encodeURIComponent(field)}` : ''}`;
  const addressOf = (to: Step, field?: string): string => `${location}?${template ? `from=${template.id}&` : ''}${queryOf(to, field)}`;

  const go = async (to: Step, field?: string): Promise<void> => {
    if (members.isPending) return;
    if (isUploading) return toast(t('wizard.uploading'));
    setSeen(new Set([...seen, step]));
    setRefused(null);
    const wasDirty = state.isDirty || state.saved === null;
    const id = await state.save().catch(() => undefined);
    if (id === undefined) return;
    if (id !== null && wasDirty && issues.length === 0) announce(t('wizard.savedSaid'));
    // A template may be an election of only some members.
    if (id !== null && election === null && template === null && !poll?.voters) await members.putOnRoll(id);
    // The first save gives the draft its own address.
    if (id !== null && election === null) navigate(`/app/admin/${id}/edit?${queryOf(to, field)}`, { replace: true, ...carrying(poll) });
    else navigate(addressOf(to, field));
  };

  /** Opens the step and the field where something can be fixed, without trying to save. */
  const goToFix = (to: Step, field?: string): void => {
    if (isUploading) return toast(t('wizard.uploading'));
    if (to === step && field !== undefined) return opened.show(field);
    setRefused(state.problem);
    navigate(addressOf(to, field));
  };

  const place = STEPS.indexOf(step);
  const [before, after] = [STEPS[place - 1], STEPS[place + 1]];
  // The steps show the limits of secrecy themselves, with the choices.
  const missing = seen.has(step) ? issues.filter((issue) => issue.step === step && !isSecrecyLimit(issue)) : [];
  const back = before && <Button onClick={() => void go(before)}>{t('wizard.back')}</Button>;
  const lead = step in LEADS ? t(LEADS[step as keyof typeof LEADS]) : undefined;
  const name = draft.title.trim() || t('wizard.untitled');
  return (
    <div className="wizard">
      <Page
        key={step}
        title={t(`wizard.steps.${step}`)}
        lead={lead}
        over={
          <div className="stack-tight">
            <div className="spread spread-centred">
              <div className="row">
                <Link className="back" href={`/app/admin/${election?.id ?? 'elections'}`}>
                  <Icon name="back" />
                  {t(election ? 'wizard.toOverview' : 'wizard.toList')}
                </Link>
                <p className="wizard-title">{election ? t('wizard.titleEdit', { title: name }) : t('wizard.titleNew')}</p>
                <p className="small">
                  <GuideLink reader="organiser" />
                </p>
              </div>
              <SaveStatus state={state} />
            </div>
            <WizardSteps current={step} issues={issues} seen={seen} onGo={(to) => void go(to)} />
          </div>
        }
      >
        <LeaveGuard active={state.isDirty || waiting || isUploading} />
        <ConflictDialog state={state} />
        {problem !== null && <AdminProblem error={problem} current={step} onFix={goToFix} />}
        {missing.length > 0 && step !== 'check' && <IssueList title={t('wizard.missing')} issues={missing} current={step} onFix={goToFix} />}
        {template && <LostAudiences template={template} />}
        {step === 'basics' && !!template?.differences?.length && (
          <Notice title={t('wizard.differences')}>
            <Differences differences={template.differences} />
          </Notice>
        )}
        {step === 'basics' && <BasicsStep state={state} wantsTitle={seen.has('basics')} isNew={!election && !template} />}
        {step === 'questions' && (
          <ElectorateContext value={{ id: election?.id ?? null, hasRoll: (state.saved?.roll_size ?? 0) > 0, named: [], isFixed: false }}>
            <QuestionsStep state={state} opened={opened} isSeen={seen.has('questions')} onGo={(to, field) => void go(to, field)} />
          </ElectorateContext>
        )}
        {step === 'dates' && <DatesStep state={state} />}
        {step === 'voters' && <VotersStep id={election?.id ?? null} state={state} list={list} onList={setList} onGo={(to) => void go(to)} />}
        {step === 'rules' && <RulesStep state={state} />}
        {after ? (
          <div className="wizard-foot">
            {back}
            <Button variant="primary" large busy={state.busy || members.isPending} onClick={() => void go(after)}>
              {t(state.busy ? 'wizard.saving' : issues.length > 0 ? 'wizard.goOn' : 'wizard.next')}
            </Button>
          </div>
        ) : (
          <CheckStep id={election?.id ?? null} state={state} waiting={waiting} back={back} onGo={(to, field) => void go(to, field)} onShow={opened.show} />
        )}
      </Page>
    </div>
  );
}

function LostAudiences({ template }: { template: StoredElection }) {
  const t = useTranslations('admin.wizard.lost');
  return lostAudiences(template).map(({ contest, name }) => (
    <Notice key={contest} tone="warning" title={t('title', { number: contest + 1 })}>
      <p>{t('body', { name })}</p>
    </Notice>
  ));
}

function SaveStatus({ state: { issues, isDirty, saved, busy } }: { state: DraftState }) {
  const t = useTranslations('admin.wizard');
  const isSaved = saved !== null;
  const isKept = isSaved && !isDirty;
  return (
    <div className="wizard-status">
      <p className="row">
        {isKept && !busy && <Icon name="check" />}
        {t(busy ? 'saving' : isKept ? 'saved' : isSaved ? 'unsaved' : 'local')}
      </p>
      {!isSaved && issues.length > 0 && <p className="wizard-hint">{t('localHint')}</p>}
    </div>
  );
}
