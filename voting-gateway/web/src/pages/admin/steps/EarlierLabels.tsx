/** Warns of labels that only earlier versions of a draft have. Announcing it publishes those versions too. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { ButtonLink } from '../../../ui/Button';
import { formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Notice } from '../../../ui/Notice';

interface EarlierLabelsProps {
  labels: Schemas['EarlierLabel'][];
  /** The page that copies the draft. */
  copyAt: string;
  /** The copy of a meeting keeps its roll. */
  isMeeting?: boolean;
}

export function EarlierLabels({ labels, copyAt, isMeeting }: EarlierLabelsProps): ReactNode {
  const t = useTranslations('admin.check.earlier');
  const region = useRegion();
  if (labels.length === 0) return null;
  return (
    <Notice tone="warning" title={t('title')}>
      <p>{t('body')}</p>
      <ul>
        {labels.map(({ label, names }) => (
          <li key={label}>{t('label', { label, names: formatList(names, region) })}</li>
        ))}
      </ul>
      <p>{t(isMeeting ? 'meetingRemedy' : 'remedy')}</p>
      <ButtonLink to={copyAt}>{t('copy')}</ButtonLink>
    </Notice>
  );
}
