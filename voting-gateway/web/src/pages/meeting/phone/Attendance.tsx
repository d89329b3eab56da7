/** Checking in and out, and the code to show at the door. */
import { useMutation } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { isKey } from 'voting-sdk/ballot/input';
import type { Standing } from 'voting-sdk/meeting/standing';
import { Button } from '../../../ui/Button';
import { QrCode } from '../../check/QrCode';
import { Fold, Refusal } from './parts';
import { type Seat, useRefresh } from './seat';

/** How often the page asks whether the door has scanned the code on display. */
const AT_THE_DOOR_MS = 2_000;

interface AttendanceProps {
  seat: Seat;
  standing: Standing;
  /** What the member signed in with, if it was a link or a code. */
  code: string | undefined;
}

export function Attendance({ seat, standing: { present, representative }, code }: AttendanceProps) {
  const t = useTranslations('phone.attendance');
  const refresh = useRefresh(seat);
  const step = useMutation({
    mutationFn: () => (present ? seat.member.checkOut() : seat.member.checkIn()),
    onSettled: refresh,
    gcTime: 0,
  });
  return (
    <div className="stack-tight">
      <div className={present ? 'spread spread-centred' : 'stack'}>
        <p>{t(present ? 'present' : representative ? 'absentRepresentative' : 'absent')}</p>
        <Button
          variant={present ? 'secondary' : 'primary'}
          large={!present}
          className={present ? '' : 'stretch'}
          busy={step.isPending}
          onClick={() => step.mutate()}
        >
          {t(present ? 'checkOut' : 'checkIn')}
        </Button>
      </div>
      <Refusal error={step.error} />
      {/* The door knows only access codes. Whoever came with a key or a short link gives their name. */}
      {code !== undefined && !isKey(code) && !present && (
        <Fold title={t('door')}>
          <DoorCode code={code} onTick={refresh} />
        </Fold>
      )}
    </div>
  );
}

function DoorCode({ code, onTick }: { code: string; onTick: () => void }) {
  const t = useTranslations('phone.attendance');
  useEffect(() => {
    const timer = setInterval(onTick, AT_THE_DOOR_MS);
    return () => clearInterval(timer);
  }, [onTick]);
  return (
    <>
      <QrCode text={code} label={t('qr')} />
      <p className="mono">{code}</p>
      <p className="small muted">{t('private')}</p>
    </>
  );
}
