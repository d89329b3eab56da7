import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import { isQuestion } from './questions';
import type { Finding, Reading } from './upload';

/** What is left to know about a list once its questions are answered. Only what nobody was asked about stands out. */
export function Findings({ reading }: { reading: Reading }): ReactElement {
  const t = useTranslations('admin.import');
  const findings = reading.findings.filter(({ code }) => !code.startsWith('statuses_'));
  const warnings = findings.filter((finding) => finding.is_warning && !isQuestion(finding));
  return (
    <>
      {warnings.length > 0 && (
        <Notice tone="warning" title={t('check')}>
          <Lines findings={warnings} />
        </Notice>
      )}
      {warnings.length < findings.length && <Lines findings={findings.filter((finding) => !warnings.includes(finding))} />}
    </>
  );
}

function Lines({ findings }: { findings: Finding[] }): ReactElement {
  return (
    <ul className="lines">
      {findings.map((finding) => (
        <li key={`${finding.code} ${finding.value}`}>
          <FindingText finding={finding} />
        </li>
      ))}
    </ul>
  );
}

export function FindingText({ finding: { code, value, other, count, message } }: { finding: Finding }): ReactElement {
  const t = useTranslations('admin.import.findings');
  const known = code as 'former_members';
  return t.has(known) ? <span>{t(known, { value, other, count })}</span> : <span lang="en">{message}</span>;
}
