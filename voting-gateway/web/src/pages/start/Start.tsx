/** Leads an administrator through the set-up of a new server. The URL holds the current step. */
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Link, Redirect, useLocation, useSearch } from 'wouter';
import '../../styles/vote.css';
import '../../styles/admin.css';
import { memberSummaryQuery } from '../../services/members';
import { networkQuery } from '../../services/network';
import { ButtonLink } from '../../ui/Button';
import { Icon } from '../../ui/Icon';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { Skeleton } from '../../ui/Skeleton';
import { BackupSetup } from '../backup/BackupSetup';
import { ImportMembers } from '../members/ImportMembers';
import OrganisationForm from '../organisation/OrganisationForm';
import { MailStep } from './MailStep';
import { type Progress, type StepName, useProgress } from './progress';

const END = 'end';
/** The name of a server that was set up without `--organisation`. */
const UNNAMED = 'Our organisation';

const addressOf = (step: StepName | typeof END = END): string => `/app/start?step=${step}`;

export default function Start(): ReactElement {
  const t = useTranslations('start');
  const asked = new URLSearchParams(useSearch()).get('step');
  const { data: progress, error } = useProgress();
  if (!progress) return <Page title={t('title')}>{error ? <ProblemNotice error={error} /> : <Skeleton />}</Page>;
  if (asked === END) return <End progress={progress} />;
  const step = progress.steps.find((name) => name === asked);
  // With the step in the URL, the page stays when that step becomes done.
  return step ? <Step key={step} step={step} progress={progress} /> : <Redirect to={addressOf(progress.open[0])} replace />;
}

function Step({ step, progress }: { step: StepName; progress: Progress }): ReactElement {
  const t = useTranslations('start');
  const [, navigate] = useLocation();
  const { steps, open } = progress;
  const next = addressOf(steps.slice(steps.indexOf(step) + 1).find((later) => open.includes(later)));
  const goOn = (): void => navigate(next);
  return (
    <Page title={t(`steps.${step}.name`)} lead={t(`steps.${step}.lead`)} over={<StepLinks current={step} progress={progress} />}>
      {step === 'organisation' && <OrganisationStep onDone={goOn} />}
      {step === 'mail' && <MailStep onDone={goOn} />}
      {step === 'backup' && <BackupSetup onDone={goOn} />}
      {step === 'members' && <MembersStep onDone={goOn} />}
      <p className="no-print">
        <Link href={next}>{t(open.includes(step) ? 'skip' : 'next')}</Link>
      </p>
    </Page>
  );
}

function StepLinks({ current, progress: { steps, open } }: { current?: StepName; progress: Progress }): ReactElement {
  const t = useTranslations('start');
  const [, navigate] = useLocation();
  return (
    <nav className="stack no-print" aria-label={t('title')}>
      <p className="wizard-title">{t('title')}</p>
      <ol className="wizard-steps" style={{ display: 'flex', flexWrap: 'wrap' }}>
        {steps.map((step, place) => (
          <li key={step} style={{ flex: '1 0 8rem' }} aria-current={step === current ? 'step' : undefined}>
            <button type="button" className="wizard-step" onClick={() => navigate(addressOf(step))}>
              <span className="wizard-number" aria-hidden="true">
                {open.includes(step) ? place + 1 : <Icon name="check" />}
              </span>
              {t(`steps.${step}.name`)}
              {!open.includes(step) && <span className="visually-hidden"> ({t('done')})</span>}
            </button>
          </li>
        ))}
      </ol>
    </nav>
  );
}

function OrganisationStep({ onDone }: { onDone: () => void }): ReactElement {
  return (
    <Loaded query={useQuery(networkQuery)}>
      {({ network }) => <OrganisationForm suggestedName={network === UNNAMED ? '' : network} onSaved={onDone} />}
    </Loaded>
  );
}

function MembersStep({ onDone }: { onDone: () => void }): ReactElement {
  const t = useTranslations('start.members');
  return (
    <Loaded query={useQuery(memberSummaryQuery)}>
      {(summary) =>
        summary.total > 0 ? (
          <p>
            {t('count', { count: summary.total })} <Link href="/app/members">{t('show')}</Link>
          </p>
        ) : (
          <ImportMembers summary={summary} onImported={onDone} />
        )
      }
    </Loaded>
  );
}

function End({ progress }: { progress: Progress }): ReactElement {
  const t = useTranslations('start.end');
  const count = progress.open.length;
  return (
    <Page title={t(count === 0 ? 'title' : 'titleOpen')} lead={t('lead', { count })} over={<StepLinks progress={progress} />}>
      <div className="row">
        <ButtonLink to="/app/admin/poll" variant="primary" large>
          {t('poll')}
        </ButtonLink>
        <ButtonLink to="/app/admin/new" large>
          {t('election')}
        </ButtonLink>
        <ButtonLink to="/app/admin" large>
          {t('admin')}
        </ButtonLink>
      </div>
    </Page>
  );
}
