import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { memberSummaryQuery } from '../../../services/members';
import { Button } from '../../../ui/Button';
import { formatNumber } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Notice } from '../../../ui/Notice';
import { toast } from '../../../ui/toasts';
import { rollIssues, type Step } from '../checklist';
import { Fold } from '../fields';
import { FillRoll } from '../FillRoll';
import { ListImport } from '../list/ListImport';
import type { Upload } from '../list/upload';
import { Roll } from '../Roll';
import { RollChanges } from '../RollChanges';
import { SecrecyLimits } from '../SecrecyLimits';
import { addVoters, importProgress, previewVoters } from '../service';
import { TitledSection } from '../TitledSection';
import type { DraftState } from '../useDraft';
import { useRollFacts } from '../useRollFacts';
import { hasContent, type VoterList } from '../voterList';
import { WeightsWarning } from '../WeightsWarning';
import { Audiences } from './Audiences';

const PROGRESS_MS = 400;

interface VotersStepProps {
  id: string | null;
  state: DraftState;
  list: VoterList;
  onList: (list: VoterList) => void;
  onGo: (step: Step) => void;
}

export function VotersStep({ id, state, list, onList, onGo }: VotersStepProps) {
  const { draft, change } = state;
  const t = useTranslations('admin');
  const roll = useRollFacts(id);
  if (id === null) {
    return (
      <Notice tone="warning" title={t('voters.needsDraft')}>
        <p>{t('voters.needsDraftBody')}</p>
        <Button onClick={() => onGo('check')}>{t('wizard.steps.check')}</Button>
      </Notice>
    );
  }
  return (
    <div className="stack-wide">
      <FillRoll id={id} />
      <FurtherList id={id} list={list} onList={onList} />
      <Audiences id={id} state={state} roll={roll} />
      <SecrecyLimits issues={rollIssues(draft, roll)} change={change} />
      <WeightsWarning id={id} />
      <TitledSection id="roll" title={t('voters.rollTitle')} className="stack roll-window">
        <p className="muted small">{t('voters.rollHint')}</p>
        <Roll id={id} isChangeable />
      </TitledSection>
    </div>
  );
}

interface AddListProps {
  id: string;
  list: VoterList;
  onList: (list: VoterList) => void;
}

/** An organisation that keeps a member list rarely needs another, so the form is folded for it. */
function FurtherList(props: AddListProps) {
  const t = useTranslations('admin.voters');
  const summary = useQuery(memberSummaryQuery);
  if (summary.isLoading) return null;
  if (!summary.data?.total) return <AddList {...props} />;
  return (
    <Fold title={t('further')} isUsed={hasContent(props.list)}>
      <AddList {...props} />
    </Fold>
  );
}

export function AddList({ id, list, onList }: AddListProps) {
  const t = useTranslations('admin.voters');
  const queries = useQueryClient();
  const send = async (upload: Upload): Promise<void> => {
    const { added, corrected = 0, already, total } = await addVoters(id, upload).finally(() => void queries.invalidateQueries({ queryKey: ['voters', id] }));
    const sentences = [t('added', { added, total })];
    if (corrected > 0) sentences.push(t('corrected', { count: corrected }));
    if (already > 0) sentences.push(t('already', { count: already }));
    toast(sentences.join(' '));
    void queries.invalidateQueries({ queryKey: ['elections'] });
  };
  return (
    <ListImport
      queryKey={['voters', id]}
      memory="voters"
      list={list}
      onList={onList}
      preview={(upload) => previewVoters(id, upload)}
      onImport={send}
      summary={(review) => <RollChanges review={review} />}
      // The label "Add N voters" would mislead if the list also corrects voters.
      importLabel={({ added, corrected }) => (added > 0 && corrected === 0 ? t('add', { count: added }) : undefined)}
      progress={<ImportProgress id={id} />}
    />
  );
}

/** The progress of an import. */
function ImportProgress({ id }: { id: string }) {
  const t = useTranslations('admin.voters');
  const region = useRegion();
  const { data } = useQuery({ queryKey: ['import', id], queryFn: () => importProgress(id), refetchInterval: PROGRESS_MS, gcTime: 0 });
  const { done = 0, of = 0 } = data ?? {};
  const percent = of > 0 ? done / of : 0;
  return (
    <label className="stack-tight">
      {t('importing', { percent: formatNumber(Math.floor(percent * 100), region) })}
      <progress value={of > 0 ? percent : undefined} />
    </label>
  );
}
