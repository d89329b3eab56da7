/** Says what approving a late voter, a strike or a withdrawal would do to the result, or to the secrecy of ballots. */
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';

export function Risks({ risks = [] }: { risks: readonly Schemas['ChangeRisk'][] | undefined }) {
  const t = useTranslations('admin.risks');
  const region = useRegion();
  if (risks.length === 0) return null;
  return (
    <Notice tone="danger" title={t('title')}>
      {risks.map(({ kind, title, groups, left, needed, message }) => (
        <p key={message}>
          {/* A newer server may know further kinds. */}
          {t.has(kind) ? (
            t(kind, { title, left, needed, named: groups.length, groups: formatList(groups, region) })
          ) : (
            <span lang="en">{message}</span>
          )}
        </p>
      ))}
    </Notice>
  );
}
