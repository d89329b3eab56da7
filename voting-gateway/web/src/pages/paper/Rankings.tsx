/** Reads the ballots of a ranked question from a file, or from lines that the teller types. */
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_BALLOT_FILE_BYTES } from 'voting-sdk/api/limits';
import type { Contest } from 'voting-sdk/api/types';
import { Button } from '../../ui/Button';
import { Field } from '../../ui/Field';
import { Notice } from '../../ui/Notice';
import { useVotes } from '../../ui/votes';
import { TextArea } from '../admin/fields';
import { PaperProblem } from './PaperProblem';
import { type Figures, readBallotFile } from './service';

const NOTHING: Figures = { valid: 0, blank: 0, invalid: 0, rankings: [] };

interface RankingsProps {
  id: string;
  index: number;
  contest: Contest;
  onRead: (figures: Figures) => void;
}

export function Rankings({ id, index, contest, onRead }: RankingsProps) {
  const t = useTranslations('paper.rankings');
  const { plural } = useVotes();
  const [lines, setLines] = useState('');
  const [isTooLarge, setIsTooLarge] = useState(false);
  const reading = useMutation({
    mutationFn: (file: Blob) => readBallotFile(id, index, file),
    onSuccess: ({ figures }) => onRead(figures),
  });
  const read = (file: Blob | undefined): void => {
    if (!file) return;
    // An earlier file's ballots must not be entered by mistake if this one is refused.
    onRead(NOTHING);
    reading.reset();
    setIsTooLarge(file.size > MAX_BALLOT_FILE_BYTES);
    if (file.size <= MAX_BALLOT_FILE_BYTES) reading.mutate(file);
  };
  const example = `3: ${contest.options
    .slice(0, 2)
    .map(({ name }) => name)
    .join(' > ')}`;
  return (
    <div className="stack">
      <Field
        type="file"
        label={t('file')}
        hint={t('fileHint')}
        error={isTooLarge ? t('tooLarge') : undefined}
        // Otherwise choosing the same file after correcting it would do nothing.
        onClick={({ currentTarget }) => {
          currentTarget.value = '';
        }}
        onChange={({ target }) => read(target.files?.[0])}
      />
      <TextArea label={t('lines')} hint={t('linesHint', { example })} rows={3} mono value={lines} onChange={setLines} />
      <div>
        <Button busy={reading.isPending} aria-disabled={lines.trim() === ''} onClick={() => read(new Blob([lines]))}>
          {t('read')}
        </Button>
      </div>
      {reading.error && <PaperProblem error={reading.error} />}
      {reading.data && (
        <Notice
          tone={reading.data.notes.length > 0 ? 'warning' : 'success'}
          title={t('found', plural(reading.data.figures.valid))}
          urgent
        >
          {reading.data.notes.map((note) => (
            <p key={note} lang="en">
              {note}
            </p>
          ))}
        </Notice>
      )}
    </div>
  );
}
