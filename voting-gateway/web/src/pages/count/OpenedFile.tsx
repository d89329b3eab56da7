/** An opened file: its summary, questions about ambiguities, count rules and result. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Method } from 'voting-sdk/api/types';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { optionsToRead, optionsToSend, defaultMethod, subjectOf, type CountOptions, type Refusal, type Report, type FileSummary } from './protocol';
import { CountCancelled, type CounterClient } from './client';
import { AnsweredQuestions, FileSummaryCard } from './FileSummaryCard';
import { Outcome } from './Outcome';
import { Question } from './Question';
import { RulesForm } from './RulesForm';
import { Advice } from './Advice';
import { useFormatName } from './words';

interface OpenedFileProps {
  counter: CounterClient;
  onClose: () => void;
}

type Busy = 'read' | 'count' | null;

export function OpenedFile({ counter, onClose }: OpenedFileProps) {
  const t = useTranslations('count');
  const [options, setOptions] = useState<CountOptions>({});
  const [summary, setSummary] = useState<FileSummary | null>(null);
  /** The method detected from the file, before the user chose one. */
  const [fits, setFits] = useState<Method | null>(null);
  const [report, setReport] = useState<Report | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [answered, setAnswered] = useState<Refusal[]>([]);
  const [busy, setBusy] = useState<Busy>('read');
  const [fault, setFault] = useState<Error | null>(null);
  /** Numbers the requests, so that stale responses are ignored. */
  const turn = useRef(0);

  /** Parses the file with these options, and counts it if requested. */
  const run = useCallback(
    async (chosen: CountOptions, wanted: 'read' | 'count'): Promise<void> => {
      const mine = (turn.current += 1);
      setOptions(chosen);
      setRefusal(null);
      setReport(null);
      setFault(null);
      setBusy('read');
      try {
        const read = await counter.read(optionsToRead(chosen));
        if (mine !== turn.current) return;
        if ('refused' in read) return setRefusal(read.refused);
        setSummary(read.ok);
        if (!chosen.method) setFits(read.ok.method);
        if (wanted === 'read') return;
        setBusy('count');
        const counted = await counter.count(optionsToSend(chosen, chosen.method ?? defaultMethod(read.ok, chosen.seats ?? read.ok.seats ?? 1)));
        if (mine !== turn.current) return;
        if ('refused' in counted) setRefusal(counted.refused);
        else setReport(counted.ok);
      } catch (error) {
        if (mine === turn.current && !(error instanceof CountCancelled)) setFault(error as Error);
      } finally {
        if (mine === turn.current) setBusy(null);
      }
    },
    [counter],
  );
  useEffect(() => void run({}, 'read'), [run]);

  const stop = (): void => {
    turn.current += 1;
    counter.stop();
    setBusy(null);
    announce(t('stopped'));
    if (!summary) onClose();
  };
  /** Counts after the answer if the question came up while counting. */
  const answer = (question: Refusal, chosen: CountOptions): void => {
    setAnswered([...answered.filter((earlier) => subjectOf(earlier) !== subjectOf(question)), question]);
    void run({ ...options, ...chosen }, summary ? 'count' : 'read');
  };
  const askAgain = (question: Refusal): void => {
    setReport(null);
    setSummary(null);
    setRefusal(question);
  };
  const isQuestion = refusal?.setting != null && !(refusal.setting === 'method' && summary);

  return (
    <div className="stack-wide">
      {busy && (
        <div className="card row appears">
          <p role="status">{t(busy === 'read' ? 'reading' : 'counting')}</p>
          <Button onClick={stop}>{t('stop')}</Button>
        </div>
      )}
      {fault && (
        <Notice tone="danger" title={t('fault')} urgent>
          <p>{t('faultBody')}</p>
          <p className="small muted">{fault.message}</p>
          <Button onClick={() => void run(options, summary ? 'count' : 'read')}>{t('again')}</Button>
        </Notice>
      )}
      {refusal && isQuestion && <Question key={subjectOf(refusal)} refusal={refusal} options={options} onAnswer={(chosen) => answer(refusal, chosen)} />}
      {refusal && !isQuestion && <RefusalNotice refusal={refusal} />}
      {refusal && !summary && answered.length > 0 && !answered.includes(refusal) && (
        <dl className="card facts">
          <AnsweredQuestions answered={answered} onAgain={askAgain} />
        </dl>
      )}
      {summary && <FileSummaryCard file={counter.file.name} summary={summary} answered={answered} onAgain={askAgain} />}
      {summary && (
        <RulesForm
          summary={summary}
          fits={fits ?? summary.method}
          options={options}
          isBusy={busy !== null}
          onChange={(chosen) => {
            setReport(null);
            // The meaning of a table's cells depends on these two.
            if (chosen.method !== options.method || chosen.best !== options.best) void run(chosen, 'read');
            else setOptions(chosen);
          }}
          onCount={() => void run(options, 'count')}
        />
      )}
      {report && <Outcome file={counter.file.name} report={report} known={summary?.notes ?? []} />}
    </div>
  );
}

/** Shows an error in the file or in the count rules. */
function RefusalNotice({ refusal }: { refusal: Refusal }) {
  const t = useTranslations('count');
  const formatName = useFormatName();
  const { reason, format, is_workbook: isWorkbook, line, what, advice } = refusal;
  return (
    <Notice tone="danger" title={t(`refused.${reason}`)} urgent>
      <p lang="en">
        {line !== null && t('line', { line })} {what}
      </p>
      {advice && (
        <p>
          <Advice advice={advice} />
        </p>
      )}
      {format && <p className="small muted">{t('readAs', { format: formatName(format, isWorkbook) })}</p>}
    </Notice>
  );
}
