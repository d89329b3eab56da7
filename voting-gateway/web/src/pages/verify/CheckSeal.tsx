/** Checks on a second device what a tested ballot held. The test comes in the link's fragment or in a file, and stays here. */
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/receipt.css';
import '../../styles/vote.css';
import { type Problem, problemFrom } from 'voting-sdk/api/problem';
import { type CheckedSeal, checkSeal } from 'voting-sdk/vote/sealed/check';
import { CHECK_PAGE, MAX_TEST_BYTES, parseSealTest } from 'voting-sdk/vote/sealed/sealTest';
import { getElectionDetails } from '../../services/elections';
import { gateway } from '../../services/gateway';
import { isKnownNetwork } from '../../services/network';
import { BallotCode } from '../../ui/BallotCode';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { ProblemNotice } from '../../ui/problems';
import { FileField } from '../trustee/FileField';
import { SealContents } from './SealContents';

/** Shorter fragments are anchors, such as that of the link that skips the header. */
const linkedTest = (): string | null => (location.hash.length > 12 ? CHECK_PAGE + location.hash : null);

export default function CheckSeal() {
  const t = useTranslations('sealed.check');
  const [link, setLink] = useState(linkedTest);
  useEffect(() => {
    const take = (): void => {
      const linked = linkedTest();
      if (!linked) return;
      setLink(linked);
      // The address shows the choices. It must neither stay on view nor go along to the page for signing in.
      history.replaceState(history.state, '', location.pathname);
    };
    take();
    addEventListener('hashchange', take);
    return () => removeEventListener('hashchange', take);
  }, []);
  const read = (file: File): void => {
    const text = file.slice(0, 2 * MAX_TEST_BYTES).text();
    void text.then(setLink, () => setLink(''));
  };
  return (
    <Page title={t('title')} lead={`${t('lead')} ${t('sameServer')}`} narrow>
      <div className="stack-wide">
        {link !== null && <Outcome key={link} link={link} />}
        <FileField label={t('file')} hint={t('fileHint')} onFile={read} />
      </div>
    </Page>
  );
}

async function check(link: string): Promise<CheckedSeal> {
  const test = parseSealTest(link);
  const id = test.plain.election;
  return checkSeal(test, await getElectionDetails(id), { gateway, trusted: () => gateway.trustRoot(id), isKnownNetwork });
}

function Outcome({ link }: { link: string }) {
  const t = useTranslations('sealed');
  const [outcome, setOutcome] = useState<{ checked: CheckedSeal } | { problem: Problem } | null>(null);
  useEffect(() => {
    if (outcome) return;
    check(link).then(
      (checked) => setOutcome({ checked }),
      (error: unknown) => setOutcome({ problem: problemFrom(error) }),
    );
  }, [link, outcome]);
  if (!outcome) return <Notice title={t('vote.opening')} />;
  if ('problem' in outcome) return <Failed problem={outcome.problem} onRetry={() => setOutcome(null)} />;
  const { election, code, held } = outcome.checked;
  return (
    <>
      <SealContents title={election.title} contests={election.contests} held={held} />
      <div className="code-box">
        <p className="code-label">{t('vote.testedCode')}</p>
        <BallotCode code={code} />
        <p>{t('check.compareCode')}</p>
      </div>
    </>
  );
}

function Failed({ problem, onRetry }: { problem: Problem; onRetry: () => void }) {
  const t = useTranslations();
  const retry = <Button onClick={onRetry}>{t('common.retry')}</Button>;
  switch (problem.code) {
    case 'invalid_link':
      return (
        <Notice tone="warning" title={t('sealed.check.damagedTitle')} urgent>
          <p>{t('sealed.check.damaged')}</p>
        </Notice>
      );
    case 'other_seal':
      return (
        <Notice tone="danger" title={t('sealed.check.brokenTitle')} urgent>
          <p>{t('sealed.check.broken')}</p>
        </Notice>
      );
    case 'unknown_election':
      return (
        <Notice tone="warning" title={t('sealed.check.hiddenTitle')} urgent>
          <p>{t('sealed.check.hidden')}</p>
          {retry}
        </Notice>
      );
    case 'seal_differs':
    case 'seal_unproven':
    case 'seal_other_network':
      return (
        <Notice tone="danger" title={t('sealed.vote.dontBody')} urgent>
          <p>{t(`sealed.problems.${problem.code}`, { detail: problem.detail })}</p>
          {retry}
        </Notice>
      );
    default:
      return <ProblemNotice error={problem} onRetry={onRetry} urgent />;
  }
}
