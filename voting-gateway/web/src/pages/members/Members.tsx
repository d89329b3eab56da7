import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation, useParams, useSearch } from 'wouter';
import '../../styles/admin.css';
import '../../styles/desk.css';
import { withTexts } from '../../i18n/sections';
import { deleteMembers, type MemberSummary, memberSummaryQuery } from '../../services/members';
import { useAccount } from '../../session';
import { Button, ButtonLink } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { toast } from '../../ui/toasts';
import { AdminProblem } from '../admin/AdminProblem';
import { ConfirmButtons } from '../admin/ConfirmButtons';
import { MoreMenu } from '../admin/frame/MoreMenu';
import { MemberDialog } from './MemberDialog';
import { MemberPage } from './MemberPage';
import { MemberTable } from './MemberTable';
import { cardPath } from './service';

const ImportMembers = lazy(async () => ({ default: (await import('./ImportMembers')).ImportMembers }));
const DataProtection = lazy(() => withTexts('erasure', () => import('../erasure/DataProtection')));

const LIST = '/app/members';

/** The organisation's member list, or one member's page. Organisers read the list, and administrators change it. */
export default function Members(): ReactElement {
  const { label } = useParams<{ label?: string }>();
  const view = useSearch();
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  if (label !== undefined) return <MemberPage label={exactLabel(label)} />;
  return isAdmin && view === 'data' ? <DataProtection /> : <List isAdmin={isAdmin} isImporting={isAdmin && view === 'import'} />;
}

/** The router decodes only some escapes, so that a label with a slash or a per cent sign would be ambiguous. */
function exactLabel(fallback: string): string {
  try {
    return decodeURIComponent(location.pathname.split('/').filter(Boolean).at(-1) ?? fallback);
  } catch {
    return fallback;
  }
}

function List({ isAdmin, isImporting }: { isAdmin: boolean; isImporting: boolean }): ReactElement {
  const t = useTranslations('members');
  const query = useQuery(memberSummaryQuery);
  const [, navigate] = useLocation();
  const total = query.data?.total;
  const toList = (): void => navigate(LIST, { replace: true });
  const contents = (summary: MemberSummary): ReactElement => {
    if (summary.total === 0)
      return isAdmin ? <ImportMembers summary={summary} onImported={toList} /> : <p className="empty">{t('empty')}</p>;
    // A new version starts without the filters of the old one.
    return isImporting ? (
      <ImportMembers summary={summary} onCancel={toList} onImported={toList} />
    ) : (
      <MemberTable key={summary.version} summary={summary} />
    );
  };
  return (
    <Page
      title={t('title')}
      lead={total === 0 && t('lead')}
      actions={isAdmin && total !== undefined && !isImporting && <Actions isEmpty={total === 0} />}
    >
      <Loaded query={query}>{contents}</Loaded>
    </Page>
  );
}

/** While the list is empty, the import below is the main action. */
function Actions({ isEmpty }: { isEmpty: boolean }): ReactElement {
  const t = useTranslations('members');
  const [, navigate] = useLocation();
  const [isAdding, setIsAdding] = useState(false);
  return (
    <>
      <Button variant={isEmpty ? 'secondary' : 'primary'} onClick={() => setIsAdding(true)}>
        {t('form.add')}
      </Button>
      <MoreMenu>
        {!isEmpty && <ButtonLink to={`${LIST}?import`}>{t('importAgain')}</ButtonLink>}
        <ButtonLink to={`${LIST}?data`}>{t('data')}</ButtonLink>
        {!isEmpty && <DeleteList />}
      </MoreMenu>
      {isAdding && <MemberDialog onSaved={(label = '') => navigate(cardPath(label))} onLeave={() => setIsAdding(false)} />}
    </>
  );
}

function DeleteList(): ReactElement {
  const t = useTranslations('members.deletion');
  const queries = useQueryClient();
  const [isAsking, setIsAsking] = useState(false);
  const deleting = useMutation({
    mutationFn: deleteMembers,
    onSuccess: async () => {
      toast(t('done'));
      await queries.invalidateQueries({ queryKey: ['members'] });
    },
  });
  return (
    <>
      <Button className="danger-text" onClick={() => setIsAsking(true)}>
        {t('start')}
      </Button>
      <Dialog
        open={isAsking}
        title={t('title')}
        onDismiss={deleting.isPending ? undefined : () => setIsAsking(false)}
        actions={<ConfirmButtons confirm={t('confirm')} back={t('keep')} mutation={deleting} onBack={() => setIsAsking(false)} />}
      >
        <p>{t('body')}</p>
        {deleting.error && <AdminProblem error={deleting.error} />}
      </Dialog>
    </>
  );
}
