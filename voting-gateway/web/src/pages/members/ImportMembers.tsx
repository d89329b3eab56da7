import { useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { type Problem, problemFrom } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import type { MemberSummary } from '../../services/members';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { Translated } from '../admin/Differences';
import { Checkbox } from '../admin/fields';
import { JobProgress } from '../admin/JobProgress';
import { ListImport } from '../admin/list/ListImport';
import { type Upload, uploadRequest } from '../admin/list/upload';
import { TitledSection } from '../admin/TitledSection';
import { NO_LIST, type VoterList } from '../admin/voterList';
import { Changes } from './Changes';

/** `refusal` says why the chosen columns cannot make groups. */
type Review = Schemas['MemberReview'] & { refusal?: Problem };
/** The headings of the group columns. Null keeps those of the current list. */
type GroupBy = string[] | null;

const QUERY_KEY = ['member-import'];

const queryOf = (groupBy: GroupBy) => (groupBy === null ? {} : { group_by: groupBy.length > 0 ? groupBy : [''] });

const preview = (upload: Upload, groupBy: GroupBy) =>
  responseBody(api.POST('/members/preview', { params: { query: queryOf(groupBy) }, ...uploadRequest(upload) })) as Promise<Review>;

const replace = (upload: Upload, groupBy: GroupBy, version: string) =>
  responseBody(
    api.POST('/members', { params: { query: queryOf(groupBy), header: { 'If-Match': `"${version}"` } }, ...uploadRequest(upload) }),
  ) as Promise<Schemas['MemberChanges']>;

/** Keeps the columns on the page after a bad choice, so that it can be taken back. */
async function review(upload: Upload, groupBy: GroupBy): Promise<Review> {
  try {
    return await preview(upload, groupBy);
  } catch (error) {
    const refusal = problemFrom(error);
    if (refusal.code !== 'invalid_groups' && refusal.code !== 'unknown_group') throw error;
    return { reading: (await preview(upload, [])).reading, refusal };
  }
}

interface ImportMembersProps {
  summary: MemberSummary;
  onCancel?: () => void;
  onImported?: () => void;
}

/** Takes a file to the member list, after showing who joins, changes and leaves. */
export function ImportMembers({ summary, onCancel, onImported }: ImportMembersProps): ReactElement {
  const t = useTranslations('members.import');
  const queries = useQueryClient();
  const [list, setList] = useState(NO_LIST);
  const [groupBy, setGroupBy] = useState<GroupBy>(null);
  // The version that the changes on the page were compared with.
  const compared = useRef(summary.version);
  const change = (changed: VoterList): void => {
    if (changed.file !== list.file) setGroupBy(null);
    setList(changed);
  };
  const read = async (upload: Upload): Promise<Review> => {
    const found = await review(upload, groupBy);
    compared.current = found.changes?.replaces ?? compared.current;
    return found;
  };
  const send = async (upload: Upload): Promise<void> => {
    const { total } = await replace(upload, groupBy, compared.current).catch((error: unknown) => {
      void queries.invalidateQueries({ queryKey: QUERY_KEY });
      throw error;
    });
    toast(t('done', { count: total }));
    await queries.invalidateQueries({ queryKey: ['members'] });
    onImported?.();
  };
  return (
    <TitledSection id="import" title={t('title')}>
      <ListImport
        queryKey={[...QUERY_KEY, groupBy]}
        memory="members"
        label={t('list')}
        list={list}
        onList={change}
        preview={read}
        onImport={send}
        summary={(shown) => (
          <>
            <GroupColumns
              review={shown}
              chosen={groupBy ?? (shown.changes ?? summary).columns.map(({ name }) => name)}
              onChange={setGroupBy}
            />
            {shown.changes && <Changes changes={shown.changes} />}
          </>
        )}
        importLabel={() => t(summary.total > 0 ? 'replace' : 'run')}
        progress={<JobProgress label={t('running')} />}
      />
      {onCancel && (
        <div>
          <Button onClick={onCancel}>{t('cancel')}</Button>
        </div>
      )}
    </TitledSection>
  );
}

function GroupColumns({
  review: { reading, refusal },
  chosen,
  onChange,
}: {
  review: Review;
  chosen: string[];
  onChange: (chosen: string[]) => void;
}): ReactElement | null {
  const t = useTranslations('members.import');
  const isChosen = (name: string): boolean => chosen.some((heading) => heading.toLowerCase() === name.toLowerCase());
  // Of the columns with a meaning, only those with few values are worth offering.
  const names = reading.columns
    .filter(({ name, field }) => ['-', 'city', 'region', 'country', 'language'].includes(field) || isChosen(name))
    .map(({ name }) => name);
  if (names.length === 0 && refusal === undefined) return null;
  return (
    <fieldset className="choice">
      <legend className="field-legend">{t('groups')}</legend>
      <p className="field-hint">{t('groupsHint')}</p>
      <div className="row row-checks">
        {names.map((name) => (
          <Checkbox
            key={name}
            label={name}
            checked={isChosen(name)}
            onChange={(isOn) => onChange(names.filter((other) => (other === name ? isOn : isChosen(other))))}
          />
        ))}
      </div>
      {refusal !== undefined && (
        <Notice tone="danger" title={t('refused')} urgent>
          <p>
            <Translated message={refusal.detail} translations={refusal.translations} />
          </p>
        </Notice>
      )}
    </fieldset>
  );
}
