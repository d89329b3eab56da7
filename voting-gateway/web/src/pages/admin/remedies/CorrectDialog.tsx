import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { electionQuery } from '../../../services/elections';
import { Field } from '../../../ui/Field';
import { ProblemNotice } from '../../../ui/problems';
import { toast } from '../../../ui/toasts';
import { meetingQuery } from '../../meeting/api';
import { ActionDialog } from '../ActionDialog';
import { SelectField, TextArea } from '../fields';
import { correct } from './service';
import { type Correctable, textsOf } from './texts';

/** How much of a text names it in the list. */
const SHOWN_LETTERS = 40;
const LONG_TEXTS = ['description', 'question-text', 'option-description'];

const startOf = (text: string): string => (text.length > SHOWN_LETTERS ? `${text.slice(0, SHOWN_LETTERS)}…` : text);

export function CorrectDialog({ election, onLeave }: { election: Election; onLeave: () => void }) {
  const t = useTranslations('remedies.correct');
  const queries = useQueryClient();
  const [id, setId] = useState(election.id);
  const vote = useQuery({ ...electionQuery(id), enabled: id !== election.id });
  const subject = id === election.id ? election : vote.data;
  const texts = subject ? textsOf(subject) : [];
  const [key, setKey] = useState<string>();
  const chosen = texts.find((one) => one.key === key) ?? texts[0];
  const [typed, setTyped] = useState<string>();
  const [note, setNote] = useState('');
  const [isChecked, setChecked] = useState(false);
  const corrected = typed ?? chosen?.text ?? '';
  const issue = corrected.trim() === '' ? 'empty' : corrected.trim() === chosen?.text ? 'same' : undefined;
  const choose = (next: string | undefined): void => {
    setKey(next);
    setTyped(undefined);
    setChecked(false);
  };
  const nameOf = ({ where: { place, question = 0 }, text }: Correctable): string =>
    t(`places.${place}`, { number: question + 1, text: startOf(text) });
  const input = { label: t('wording'), error: isChecked && issue ? t(issue) : undefined, value: corrected };
  return (
    <ActionDialog
      title={t('title')}
      action={t('action')}
      isReady={() => {
        setChecked(true);
        return issue === undefined;
      }}
      run={async () => {
        if (chosen) await correct(id, { ...chosen.where, corrected, note: note.trim() || undefined });
      }}
      onDone={() => {
        void queries.invalidateQueries();
        toast(t('done'));
        onLeave();
      }}
      onFailed={() => undefined}
      onLeave={onLeave}
    >
      <p>{t('body')}</p>
      <p>
        <b>{t(election.meeting ? 'meaningInMeeting' : 'meaning')}</b>
      </p>
      {election.meeting && (
        <Subjects
          meeting={election.id}
          value={id}
          onChange={(next) => {
            setId(next);
            choose(undefined);
          }}
        />
      )}
      {vote.error && <ProblemNotice error={vote.error} onRetry={() => void vote.refetch()} />}
      {chosen && (
        <>
          <SelectField
            label={t('which')}
            hint={subject?.languages && t('translations')}
            value={chosen.key}
            options={texts.map((one) => ({ value: one.key, label: nameOf(one) }))}
            onChange={choose}
          />
          {LONG_TEXTS.includes(chosen.where.place) ? (
            <TextArea {...input} rows={4} onChange={setTyped} />
          ) : (
            <Field {...input} onChange={({ target }) => setTyped(target.value)} />
          )}
          <Field label={t('note')} value={note} onChange={({ target }) => setNote(target.value)} />
        </>
      )}
    </ActionDialog>
  );
}

/** Chooses between a meeting itself and those of its votes that have not ended. */
function Subjects({ meeting, ...select }: { meeting: string; value: string; onChange: (id: string) => void }) {
  const t = useTranslations('remedies.correct');
  const { data } = useQuery(meetingQuery(meeting));
  const votes = data?.votes.filter(({ phase }) => phase === 'draft' || phase === 'open') ?? [];
  const options = [
    { value: meeting, label: t('meeting') },
    ...votes.map(({ id, title }) => ({ value: id, label: startOf(title) })),
  ];
  return <SelectField label={t('subject')} options={options} {...select} />;
}
