/** Checks members in or out by their code. */
import { useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import type { MeetingMember } from '../../meeting/api';
import { ProxyWarnings } from '../../meeting/ProxyWarnings';
import { PaperProblem } from '../../paper/PaperProblem';
import { ScanForm } from '../../paper/ScanForm';
import { TitledSection } from '../TitledSection';
import { useFacts } from './door/useFacts';
import { nameOf } from './names';
import { type Direction, passDoor } from './service';

/** How many scans stay in view. */
const SHOWN_LEN = 3;
/** Members come and go, so the camera reads a code again once it has been out of view for this long. */
const FORGET_MS = 5_000;

interface Scan {
  number: number;
  /** Missing while the gateway has not answered. */
  outcome?: { member: MeetingMember } | { error: unknown };
}

export function DoorScanner({ id }: { id: string }) {
  const t = useTranslations('chair.door');
  const camera = useTranslations('paper.scan');
  const queries = useQueryClient();
  const count = useRef(0);
  const [direction, setDirection] = useState<Direction>('check-in');
  const [scans, setScans] = useState<Scan[]>([]);

  const send = async (code: string): Promise<void> => {
    const number = ++count.current;
    setScans((earlier) => [{ number }, ...earlier.filter(({ outcome }, at) => at < SHOWN_LEN - 1 || outcome === undefined)]);
    const outcome = await passDoor(id, direction, { code }).then(
      (member) => ({ member }),
      (error: unknown) => ({ error }),
    );
    setScans((all) => all.map((scan) => (scan.number === number ? { number, outcome } : scan)));
    await queries.invalidateQueries({ queryKey: ['voters', id] });
  };
  const directions = (
    <div className="row row-checks" role="radiogroup" aria-label={t('direction')}>
      {(['check-in', 'check-out'] as const).map((way) => (
        <label key={way} className="check">
          <input type="radio" name="direction" checked={way === direction} onChange={() => setDirection(way)} />
          {t(`directions.${way}`)}
        </label>
      ))}
    </div>
  );
  return (
    <TitledSection id="by-code" title={t('byCode')}>
      <ScanForm
        label={t('code')}
        hint={t('codeHint')}
        action={t(direction)}
        settings={directions}
        forgetMs={FORGET_MS}
        onCode={(code) => void send(code)}
      />
      <div className="stack-tight" role="log" aria-label={camera('log')}>
        {scans.map(({ number, outcome }) => (
          <ScanOutcome key={number} outcome={outcome} />
        ))}
      </div>
    </TitledSection>
  );
}

function ScanOutcome({ outcome }: Pick<Scan, 'outcome'>) {
  const t = useTranslations('chair.door');
  const factsOf = useFacts();
  if (outcome === undefined) return <Notice>{t('pending')}</Notice>;
  if ('error' in outcome) return <PaperProblem error={outcome.error} />;
  const { member } = outcome;
  const isIn = member.status === 'present';
  const facts = factsOf(member);
  return (
    <>
      <Notice tone={isIn ? 'success' : 'info'} title={t(isIn ? 'done.check-in' : 'done.check-out', { name: nameOf(member) })}>
        {facts && <p>{facts}</p>}
      </Notice>
      <ProxyWarnings warnings={member.warnings} />
    </>
  );
}
