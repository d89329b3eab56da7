/** Fills a draft's roll from the member list, or from an earlier election. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { ElectionListItem } from 'voting-sdk/api/types';
import { Link } from 'wouter';
import { electionsQuery } from '../../services/elections';
import {
  fillRoll,
  type MemberGroup,
  type MemberSummary,
  memberSummaryQuery,
  previewFill,
  type RollFilled,
  type RollSource,
} from '../../services/members';
import { useAccount } from '../../session';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { AdminProblem } from './AdminProblem';
import { Checkbox, SelectField } from './fields';
import { GroupPicker } from './GroupPicker';
import { JobProgress } from './JobProgress';
import { ProblemText } from './list/ProblemText';
import { useRollFacts } from './useRollFacts';

/** The value that stands for the member list among the ids of elections. */
const MEMBERS = 'members';
const MAX_SHOWN_ERRORS = 20;

export function FillRoll({ id }: { id: string }): ReactElement | null {
  const t = useTranslations('admin.fill');
  const isAdmin = useAccount()?.roles.includes('admin') === true;
  const summary = useQuery(memberSummaryQuery).data;
  const elections = useQuery(electionsQuery).data;
  const [isOpen, setIsOpen] = useState<boolean | null>(null);
  if (!summary || !elections) return null;
  const earlier = elections
    .filter((election) => election.managed && !election.erased && election.id !== id && election.roll_size > 0)
    .reverse();
  const hasMembers = summary.total > 0;
  const offer = isAdmin && !hasMembers && (
    <p className="small muted">
      {t('offer')} <Link href="/app/members">{t('offerLink')}</Link>
    </p>
  );
  if (!hasMembers && earlier.length === 0) return offer || null;
  return (
    <details className="more" open={isOpen ?? hasMembers} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>{t(hasMembers ? 'title' : 'titleEarlier')}</summary>
      {(isOpen ?? hasMembers) && (
        <div className="stack">
          <Sources id={id} summary={summary} earlier={earlier} />
          {offer}
        </div>
      )}
    </details>
  );
}

function Sources({ id, summary, earlier }: { id: string; summary: MemberSummary; earlier: ElectionListItem[] }): ReactElement {
  const t = useTranslations('admin.fill');
  const queries = useQueryClient();
  const options = [
    ...(summary.total > 0 ? [{ value: MEMBERS, label: t('members', { count: summary.total }) }] : []),
    ...earlier.map((election) => ({
      value: election.id,
      label: t('election', { title: election.title, count: election.roll_size }),
    })),
  ];
  const [from, setFrom] = useState(options[0]?.value ?? MEMBERS);
  const [groups, setGroups] = useState<MemberGroup[]>([]);
  const [replace, setReplace] = useState(false);
  const source: RollSource = from === MEMBERS ? { members: groups, replace } : { election: from, replace };
  // It shares the roll's key prefix, so that every change of the roll refreshes it.
  const preview = useQuery({
    queryKey: ['voters', id, 'fill', summary.version, source],
    queryFn: () => previewFill(id, source),
    retry: false,
    gcTime: 0,
  });
  const { onRoll } = useRollFacts(id);
  const filling = useMutation({
    mutationFn: () => fillRoll(id, source),
    onSuccess: ({ total }) => {
      toast(t('done', { total }));
      setReplace(false);
      void queries.invalidateQueries({ queryKey: ['elections'] });
    },
    onSettled: () => queries.invalidateQueries({ queryKey: ['voters', id] }),
  });
  const { data } = preview;
  const isReady =
    data !== undefined && !preview.isFetching && data.errors.length === 0 && data.added + data.corrected + data.removed > 0;
  // The button stays once it has been pressed, because it has the focus.
  const isNeedless = filling.isIdle && data !== undefined && isComplete(data);
  const error = filling.error ?? preview.error;
  return (
    <>
      <SelectField label={t('source')} value={from} options={options} onChange={setFrom} />
      {from === MEMBERS && <GroupPicker columns={summary.columns} chosen={groups} onChange={setGroups} />}
      <div className="stack-tight" aria-live="polite">
        {data && <Outcome filled={data} />}
      </div>
      {(replace || (data?.others ?? 0) > 0) && <Checkbox label={t('replace')} checked={replace} onChange={setReplace} />}
      {error && <AdminProblem error={error} />}
      {filling.isPending && <JobProgress label={t('filling')} />}
      <div hidden={isNeedless}>
        <Button
          variant={onRoll ? 'secondary' : 'primary'}
          busy={filling.isPending}
          aria-disabled={!isReady}
          onClick={() => filling.mutate()}
        >
          {t('fill')}
        </Button>
      </div>
    </>
  );
}

/** Whether everybody chosen is on the roll, so that filling it would change nothing. */
const isComplete = ({ added, corrected, removed, already, errors }: RollFilled): boolean =>
  already > 0 && added + corrected + removed + errors.length === 0;

/** What filling the roll would do. */
function Outcome({ filled }: { filled: RollFilled }): ReactElement {
  const t = useTranslations('admin.fill');
  const finding = useTranslations('admin.import.findings');
  const { added, corrected, already, others, removed, skipped, errors, renewed } = filled;
  const counts = { added, corrected, already, removed, others: others - removed, skipped };
  const sentences = (Object.keys(counts) as (keyof typeof counts)[])
    .filter((kind) => counts[kind] > 0)
    .map((kind) => t(kind, { count: counts[kind] }));
  if (errors.length > 0) {
    return (
      <Notice tone="warning" title={t('conflicts')}>
        <ul className="lines">
          {errors.slice(0, MAX_SHOWN_ERRORS).map((problem) => (
            <li key={problem.line}>
              <ProblemText problem={problem} />
            </li>
          ))}
        </ul>
      </Notice>
    );
  }
  return (
    <p>
      <strong>{(added + corrected + already === 0 ? [t('nobody'), ...sentences] : sentences).join(' ')}</strong>{' '}
      {isComplete(filled) && t('complete')}
      {renewed !== undefined && finding('links_renewed', { count: renewed })}
    </p>
  );
}
