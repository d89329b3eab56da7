/** Says why a secret vote may show how members voted. It loads its own texts. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Section } from '../../i18n/sections';
import { Notice } from '../../ui/Notice';
import type { SecrecyWarning } from './api';
import { GroupRisks } from './GroupRisks';

export const warns = (warning: SecrecyWarning | undefined): warning is SecrecyWarning =>
  warning !== undefined &&
  (warning.weights || warning.few !== undefined || warning.differs_by !== undefined || (warning.groups ?? []).length > 0);

interface SecrecyNoticeProps {
  warning: SecrecyWarning | undefined;
  /** The election's questions. With several, a sentence about a group names its own. */
  contests?: { title: string }[];
  /** What the reader can do about it. */
  children?: ReactNode;
}

export function SecrecyNotice({ warning, contests, children }: SecrecyNoticeProps) {
  if (!warns(warning)) return null;
  return (
    <Section name="result">
      <Reasons {...warning} contests={contests}>
        {children}
      </Reasons>
    </Section>
  );
}

function Reasons({
  few,
  uncountable,
  weights,
  differs_by: difference,
  groups,
  contests,
  children,
}: SecrecyWarning & Omit<SecrecyNoticeProps, 'warning'>) {
  const t = useTranslations('result.warning');
  return (
    <Notice tone="warning" title={t(uncountable ? 'uncountableTitle' : 'title')}>
      {few !== undefined && <p>{t(uncountable ? 'uncountable' : 'few', { count: few })}</p>}
      {weights && <p>{t('weights')}</p>}
      {difference !== undefined && <p>{t('repeat', { count: difference })}</p>}
      <GroupRisks groups={groups} contests={contests} />
      {children}
    </Notice>
  );
}
