/** Checks on a second device what a tested ballot held. The test comes in the link's fragment or in a file, and stays here. */
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import '../../styles/receipt.css';
import '../../styles/vote.css';
import { currentContests } from 'voting-sdk/api/elections';
import { type Problem, problemFrom } from 'voting-sdk/api/problem';
import type { CheckedSeal } from 'voting-sdk/vote/sealed/check';
import { CHECK_PAGE, MAX_TEST_BYTES } from 'voting-sdk/vote/sealed/sealTest';
import { BallotCode } from '../../ui/BallotCode';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { useTranslated } from '../elections/useTranslated';
import { FileField } from '../trustee/FileField';
import { SealContents } from './SealContents';

/** Shorter fragments are anchors, such as that of the link that skips the header. A pass alone is no test either. */
const linkedTest = (): string | null => (/^#(?!pass=).{12}/.test(location.hash) ? CHECK_PAGE + location.hash : null);

interface SealCheckProps {
  /** Checks a test, given as its link or as the text of its file. */
  check: (link: string) => Promise<CheckedSeal>;
  /** What to do if the election is not found. */
  ifUnknown: string;
}

export function SealCheck(props: SealCheckProps) {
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
    <div className="stack-wide">
      {link !== null && <Outcome key={link} link={link} {...props} />}
      <FileField label={t('file')} hint={t('fileHint')} onFile={read} />
    </div>
  );
}

function Outcome({ link, check, ifUnknown }: SealCheckProps & { link: string }) {
  const t = useTranslations('sealed');
  const [outcome, setOutcome] = useState<{ checked: CheckedSeal } | { problem: Problem } | null>(null);
  useEffect(() => {
    if (outcome) return;
    check(link).then(
      (checked) => setOutcome({ checked }),
      (error: unknown) => setOutcome({ problem: problemFrom(error) }),
    );
  }, [link, outcome, check]);
  if (!outcome) return <Notice title={t('vote.opening')} />;
  if ('problem' in outcome) return <Failed problem={outcome.problem} ifUnknown={ifUnknown} onRetry={() => setOutcome(null)} />;
  return <Found {...outcome.checked} />;
}

/** The questions are translated and brought up to date as on the first device. */
function Found({ election: listed, code, held }: CheckedSeal) {
  const t = useTranslations('sealed');
  const election = useTranslated(listed);
  return (
    <>
      <SealContents title={election.title} contests={currentContests(election)} held={held} />
      <div className="code-box">
        <p className="code-label">{t('vote.testedCode')}</p>
        <BallotCode code={code} />
        <p>{t('check.compareCode')}</p>
      </div>
    </>
  );
}

function Failed({ problem, ifUnknown, onRetry }: { problem: Problem; ifUnknown: string; onRetry: () => void }) {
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
          <p>{ifUnknown}</p>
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
