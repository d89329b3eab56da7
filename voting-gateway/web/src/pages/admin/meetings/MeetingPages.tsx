import { useMutation } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { isOver } from 'voting-sdk/api/phases';
import { BASE } from '../../../basePath';
import { getBundle } from '../../../services/results';
import { usePassFragment } from '../../../services/visibility';
import { Button, ButtonLink } from '../../../ui/Button';
import { Icon } from '../../../ui/Icon';
import { saveFile } from '../../../ui/saveFile';
import { hasMinutes, type Meeting } from '../../meeting/api';
import { ViewingLink } from '../../membersOnly';
import { AdminProblem } from '../AdminProblem';
import { TitledSection } from '../TitledSection';
import { getAttendanceSheet } from './service';

/** Leads to the other pages of an announced meeting, and to its records. Without tabs, it leads to the door too. */
export function MeetingPages({ meeting, hasTabs = true }: { meeting: Meeting; hasTabs?: boolean }) {
  const { id, phase } = meeting;
  const t = useTranslations('chair.pages');
  const secretary = useTranslations('chair.secretary');
  // The projector and the tablet have no account.
  const pass = usePassFragment(id);
  const hasBegun = phase !== 'scheduled';
  // These open in a tab of their own, so that the chair keeps this page.
  const tabs = [...(isOver(phase) ? [] : (['screen', 'tablet'] as const)), ...(hasBegun ? (['minutes'] as const) : [])];
  return (
    <TitledSection id="pages" title={t('title')} className="stack-tight">
      <ul className="aside-links stack-tight">
        {!hasTabs && (
          <li>
            <ButtonLink to={`/app/admin/meetings/${id}/door`}>{t('door')}</ButtonLink>
          </li>
        )}
        {tabs.map((page) => (
          <li key={page}>
            <a className="button" href={`${BASE}/app/meetings/${id}/${page}${pass}`} target="_blank" rel="noreferrer">
              {t(page)}
            </a>
          </li>
        ))}
        {phase === 'open' && (
          <li>
            <a className="button" href={`${BASE}/app/admin/meetings/${id}/secretary`} target="_blank" rel="noreferrer">
              {secretary('title')}
            </a>
          </li>
        )}
        {hasBegun && <Download label={t('sheet')} name={`attendance-${id}.csv`} load={() => getAttendanceSheet(id)} />}
        {hasMinutes(meeting) && <Download label={t('bundle')} name={`meeting-${id}.bundle`} load={() => getBundle(id)} />}
      </ul>
      <ViewingLink id={id} page={`/app/meetings/${id}/${isOver(phase) ? 'minutes' : 'screen'}`} />
    </TitledSection>
  );
}

function Download({ label, name, load }: { label: string; name: string; load: () => Promise<Blob> }) {
  const loading = useMutation({ mutationFn: load, onSuccess: (content) => saveFile(content, name) });
  return (
    <li className="stack-tight">
      <Button busy={loading.isPending} onClick={() => loading.mutate()}>
        <Icon name="download" />
        {label}
      </Button>
      {loading.error && <AdminProblem error={loading.error} />}
    </li>
  );
}
