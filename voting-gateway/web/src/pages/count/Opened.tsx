/** An opened file: its summary, questions about ambiguities, count rules and result. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import type { Method } from '../../api/types';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { complete, usualMethod, type Asked, type Refusal, type Report, type Told } from './asked';
import { Stopped, type Counting } from './counting';
import { FileSays } from './FileSays';
import { Outcome } from './Outcome';
import { Question } from './Question';
import { RulesForm } from './RulesForm';
import { useFormatName, usePlainly } from './words';

interface OpenedProps {
  counting: Counting;
  onClose: () => void;
}

type Busy = 'read' | 'count' | null;

export function Opened({ counting, onClose }: OpenedProps) {
  const t = useTranslations('count');
  const [asked, setAsked] = useState<Asked>({});
  const [told, setTold] = useState<Told | null>(null);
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
  const ask = useCallback(
    async (said: Asked, wanted: 'read' | 'count'): Promise<void> => {
      const mine = (turn.current += 1);
      setAsked(said);
      setRefusal(null);
      setReport(null);
      setFault(null);
      setBusy('read');
      try {
        const read = await counting.read(said);
        if (mine !== turn.current) return;
        if ('refused' in read) return setRefusal(read.refused);
        setTold(read.ok);
        if (!said.method) setFits(read.ok.method);
        if (wanted === 'read') return;
        setBusy('count');
        const counted = await counting.count(complete(said, said.method ?? usualMethod(read.ok, said.seats ?? read.ok.seats ?? 1)));
        if (mine !== turn.current) return;
        if ('refused' in counted) setRefusal(counted.refused);
        else setReport(counted.ok);
      } catch (error) {
        if (mine === turn.current && !(error instanceof Stopped)) setFault(error as Error);
      } finally {
        if (mine === turn.current) setBusy(null);
      }
    },
    [counting],
  );
  useEffect(() => void ask({}, 'read'), [ask]);

  const stop = (): void => {
    turn.current += 1;
    counting.stop();
    setBusy(null);
    announce(t('stopped'));
    if (!told) onClose();
  };
  /** Counts after the answer if the question came up while counting. */
  const answer = (question: Refusal, said: Asked): void => {
    setAnswered([...answered.filter(({ setting }) => setting !== question.setting), question]);
    void ask({ ...asked, ...said }, told ? 'count' : 'read');
  };
  const askAgain = (question: Refusal): void => {
    setReport(null);
    setTold(null);
    setRefusal(question);
  };
  const isQuestion = refusal?.setting != null && !(refusal.setting === 'method' && told);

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
          <Button onClick={() => void ask(asked, told ? 'count' : 'read')}>{t('again')}</Button>
        </Notice>
      )}
      {refusal && isQuestion && <Question key={refusal.setting} refusal={refusal} asked={asked} onAnswer={(said) => answer(refusal, said)} />}
      {refusal && !isQuestion && <Refused refusal={refusal} />}
      {told && <FileSays file={counting.file.name} told={told} answered={answered} onAgain={askAgain} />}
      {told && (
        <RulesForm
          told={told}
          fits={fits ?? told.method}
          asked={asked}
          isBusy={busy !== null}
          onChange={(said) => {
            setReport(null);
            // The meaning of a table's cells depends on the method.
            if (said.method !== asked.method) void ask(said, 'read');
            else setAsked(said);
          }}
          onCount={() => void ask(asked, 'count')}
        />
      )}
      {report && <Outcome file={counting.file.name} report={report} known={told?.notes ?? []} />}
    </div>
  );
}

/** Shows an error in the file or in the count rules. */
function Refused({ refusal }: { refusal: Refusal }) {
  const t = useTranslations('count');
  const plainly = usePlainly();
  const formatName = useFormatName();
  const { reason, format, line, what, next } = refusal;
  return (
    <Notice tone="danger" title={t(`refused.${reason}`)} urgent>
      <p lang="en">
        {line !== null && t('line', { line })} {plainly(what)}
      </p>
      {next && <p lang="en">{plainly(next)}</p>}
      {format && <p className="small muted">{t('readAs', { format: formatName(format, false) })}</p>}
    </Notice>
  );
}
