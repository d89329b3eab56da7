import { useMutation } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { toBase64 } from 'voting-sdk/ballot/base64';
import { announce } from '../../../ui/announcer';
import type { QuestionDraft } from '../model';
import type { QuestionUpdate } from '../steps/questionFields';
import { useAsKind } from '../useAsKind';
import { isQuorum } from './controls';
import { fileOf, type RulesFile, settingsLeftOut, withFile, withLabels } from './file';
import { withoutQuorum } from './forms';
import { type Reading, type ReadingRequest, readRules } from './service';
import { openContestFor } from './useReading';

/** The gateway reads no larger table. Such a file was picked by mistake, so it is not sent. */
const MAX_FILE_BYTES = 4 * 1024 * 1024;

export type Source = { document: RulesFile } | { rules: File } | { labels: File };

export interface Loading {
  load: (source: Source) => void;
  /** Takes over rules that the gateway has read already. */
  adopt: (reading: Reading) => void;
  isPending: boolean;
  error: Error | null;
  isTooLarge: boolean;
  /** The candidates whose labels the last source had, but who are not on the ballot. */
  strangers: string[];
  /** The settings of the last source that do not suit the question. */
  leftOut: string[];
  /** The columns of the last table that no rule uses. */
  unusedColumns: string[];
  /** What else the last table had that was not read, in English. Later readings do not have the table. */
  tableNotes: string[];
}

async function requestFor(source: Source, question: QuestionDraft): Promise<Omit<ReadingRequest, 'language'>> {
  if ('document' in source) return source;
  if ('rules' in source) return { text: await source.rules.text() };
  const labels = toBase64(new Uint8Array(await source.labels.arrayBuffer()));
  return { document: { ...fileOf(question), candidates: undefined }, labels };
}

/** Brings rules or labels from elsewhere into a question. The gateway reads them first. */
export function useLoading(question: QuestionDraft, onUpdate: QuestionUpdate): Loading {
  const t = useTranslations('ownRules');
  const language = useLocale();
  const asKind = useAsKind();
  const [strangers, setStrangers] = useState<string[]>([]);
  const [leftOut, setLeftOut] = useState<string[]>([]);
  const [unusedColumns, setUnusedColumns] = useState<string[]>([]);
  const [tableNotes, setTableNotes] = useState<string[]>([]);
  const [isTooLarge, setIsTooLarge] = useState(false);
  const apply = ({ document, contest, unused_columns: unused = [], table_notes: notes = [] }: Reading, isLabels: boolean): void => {
    const applied = (now: QuestionDraft) => {
      if (isLabels) return withLabels(now, document.candidates ?? []);
      // A question has one quorum, so the file's takes the place of the plain one.
      const base = document.conditions?.some(isQuorum) ? { ...now, ...withoutQuorum(now) } : now;
      return withFile(contest.motion && now.kind !== 'formalMotion' ? asKind(base, 'formalMotion') : base, document, contest);
    };
    const loaded = applied(question);
    setStrangers(loaded.strangers);
    setLeftOut(settingsLeftOut(document, loaded.question));
    setUnusedColumns(unused);
    setTableNotes(notes);
    onUpdate((now) => applied(now).question);
    announce(t(isLabels ? 'labels.loaded' : 'loaded'));
  };
  const latest = useRef<Source>(null);
  const { mutate, reset, isPending, error } = useMutation({
    mutationFn: async (source: Source) =>
      readRules({ ...(await requestFor(source, question)), contest: openContestFor(question), language }),
    onSuccess: (reading, source) => source === latest.current && apply(reading, 'labels' in source),
  });
  const load = (source: Source): void => {
    const file = 'rules' in source ? source.rules : 'labels' in source ? source.labels : undefined;
    const isLarge = (file?.size ?? 0) > MAX_FILE_BYTES;
    latest.current = source;
    setIsTooLarge(isLarge);
    setStrangers([]);
    setLeftOut([]);
    setUnusedColumns([]);
    setTableNotes([]);
    if (isLarge) reset();
    else mutate(source);
  };
  const adopt = (reading: Reading): void => {
    latest.current = null;
    reset();
    setIsTooLarge(false);
    apply(reading, false);
  };
  return { load, adopt, isPending, error, isTooLarge, strangers, leftOut, unusedColumns, tableNotes };
}
