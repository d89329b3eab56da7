/** Marks voters by the code on their letter. */
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { TitledSection } from '../admin/TitledSection';
import { PaperProblem } from './PaperProblem';
import { ScanForm } from './ScanForm';
import { mark, nameOf, type PaperVoter, useRefresh } from './service';

/** How many successful scans stay in view. */
const SHOWN_LEN = 3;

type Outcome = { voter: PaperVoter; isNew: boolean } | { error: unknown };

interface Scan {
  number: number;
  /** Missing while the gateway has not answered. */
  outcome?: Outcome;
}

/** Whether the clerk must do something with the envelope. A fast scanner must not push that out of view. */
const needsAttention = ({ outcome }: Scan): boolean =>
  outcome === undefined || 'error' in outcome || !outcome.isNew || outcome.voter.set_aside;

export function Scanner({ id }: { id: string }) {
  const t = useTranslations('paper.scan');
  const refresh = useRefresh(id);
  const count = useRef(0);
  const [scans, setScans] = useState<Scan[]>([]);

  const send = async (code: string): Promise<void> => {
    const number = ++count.current;
    setScans((earlier) => [{ number }, ...earlier]);
    const outcome = await mark(id, { codes: [code] }).then(
      ({ voters: [voter], changed }): Outcome =>
        voter ? { voter, isNew: changed > 0 } : { error: new Error('The answer names no voter.') },
      (error: unknown): Outcome => ({ error }),
    );
    setScans((all) =>
      all
        .map((scan) => (scan.number === number ? { number, outcome } : scan))
        .filter((scan, at) => at < SHOWN_LEN || needsAttention(scan)),
    );
    await refresh();
  };
  return (
    <TitledSection id="scan" title={t('title')}>
      <ScanForm label={t('code')} hint={t('hint')} action={t('mark')} onCode={(code) => void send(code)}>
        {scans.length > SHOWN_LEN && (
          <Button variant="quiet" onClick={() => setScans(scans.filter(({ outcome }) => outcome === undefined))}>
            {t('clear')}
          </Button>
        )}
      </ScanForm>
      <div className="stack-tight" role="log" aria-label={t('log')}>
        {scans.map((scan) => (
          <div
            key={scan.number}
            style={{ display: 'grid', gridTemplateColumns: 'auto minmax(0, 1fr)', gap: 'var(--s8)', alignItems: 'center' }}
          >
            <span className="small muted">{scan.number}</span>
            <ScanOutcome outcome={scan.outcome} />
          </div>
        ))}
      </div>
    </TitledSection>
  );
}

function ScanOutcome({ outcome }: Pick<Scan, 'outcome'>) {
  const t = useTranslations('paper.scan');
  if (outcome === undefined) return <Notice>{t('pending')}</Notice>;
  if ('error' in outcome) return <PaperProblem error={outcome.error} />;
  const { voter, isNew } = outcome;
  return (
    <Notice tone={isNew && !voter.set_aside ? 'success' : 'warning'} title={t(isNew ? 'done' : 'again', { name: nameOf(voter) })}>
      {!isNew && <p>{t('second')}</p>}
      {voter.voted_online && <p>{t(voter.set_aside ? 'setAside' : 'replaces')}</p>}
    </Notice>
  );
}
