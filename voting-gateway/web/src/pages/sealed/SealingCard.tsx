import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { CEREMONY_STEPS } from 'voting-sdk/api/names';
import { partnerOf } from 'voting-sdk/api/partner';
import { isOver } from 'voting-sdk/api/phases';
import { hasWeakThreshold, isMixed, secrecyLevel } from 'voting-sdk/api/secrecy';
import type { Election, Sealing } from 'voting-sdk/api/types';
import { secrecyQuery, type SecrecyStatus } from '../../services/secrecy';
import { Fingerprint } from './Fingerprint';
import { WeakThreshold } from './WeakThreshold';
import { awaited, stateOf, stepOf, type TrusteeState } from './sealing';

/** What there is to know of an election whose key the server holds, alone or with its partner. */
export function ServerCard({ sealing }: { sealing: Sealing }) {
  const t = useTranslations('sealed');
  const { min_ballots: least, challenged } = sealing;
  const partner = partnerOf(sealing);
  return (
    <section className="card stack" aria-labelledby="sealing">
      <h2 id="sealing" className="h3">
        {partner ? t('levels.partner', { name: partner.name }) : t('levels.secret')}
      </h2>
      <p>{partner ? t('partner.key', { name: partner.name, url: partner.url }) : t('server')}</p>
      {partner && sealing.ceremony === 'done' && (
        <p className="small muted">
          {t('partner.fingerprint')} <Fingerprint of={partner.key} />
        </p>
      )}
      {least > 1 && <p className="small muted">{t('minBallots', { count: least })}</p>}
      {challenged > 0 && <p className="small muted">{t('challenged', { count: challenged })}</p>}
    </section>
  );
}

/** Shows the trustees, their states and the threshold. */
export function SealingCard({ election, sealing }: { election: Election; sealing: Sealing }) {
  const t = useTranslations('sealed');
  const { threshold, trustees, min_ballots: least, challenged } = sealing;
  const { phase } = election;
  const level = secrecyLevel(election) === 'guarded' ? 'guarded' : 'secret';
  const { data: status } = useQuery({ ...secrecyQuery(election), enabled: phase === 'ready' || (isOver(phase) && isMixed(election)), placeholderData: keepPreviousData });
  return (
    <section className="card stack" aria-labelledby="sealing">
      <h2 id="sealing" className="h3">
        {t(`levels.${level}`)}
      </h2>
      {level === 'secret' ? <p>{t('server')}</p> : !isOver(phase) && !hasWeakThreshold(election) && <p>{t('secret', { threshold })}</p>}
      <WeakThreshold {...sealing} />
      <p>{t(isMixed(election) ? 'mixRule' : 'decryptRule', { threshold, count: trustees.length })}</p>
      {least > 1 && <p className="small muted">{t('minBallots', { count: least })}</p>}
      {phase === 'draft' ? <p className="small muted">{t('ceremony.notBegun')}</p> : <Ceremony sealing={sealing} status={status} />}
      <div className="stack-tight">
        <h3 className="choice-legend">{t('trustees')}</h3>
        <ul className="stack-tight">
          {trustees.map((trustee) => (
            <li key={trustee.number}>
              <p>{trustee.name}</p>
              {!trustee.awaited && (
                <p className="small muted">
                  <span className="visually-hidden">{t('fingerprint')} </span>
                  <Fingerprint of={trustee.key} />
                </p>
              )}
              <State of={stateOf(trustee, sealing, election.awaits_paper ? 'open' : phase)} trustee={trustee.number} status={status} />
            </li>
          ))}
        </ul>
        <p className="small muted">{t('trusteesHint')}</p>
        {phase !== 'draft' && (
          <p className="small">
            <Link href={`/app/trustee/${election.meeting ?? election.id}`}>{t('forTrustees')}</Link>
          </p>
        )}
      </div>
      {challenged > 0 && <p className="small muted">{t('challenged', { count: challenged })}</p>}
    </section>
  );
}

/** A trustee's state, unless it is simply "takes part". With secret rankings, also whether they have mixed and what is due. */
function State({ of: state, trustee, status }: { of: TrusteeState; trustee: number; status: SecrecyStatus | undefined }) {
  const t = useTranslations('sealed.states');
  const mixes = status?.mixes ?? [];
  const hasMixed = mixes.length > 0 && mixes.every(({ mixers }) => mixers.includes(trustee));
  const duty = status?.due.find((due) => due.trustee === trustee)?.duty;
  const turn = duty === 'mix' ? 'dueMix' : duty === 'decrypt' ? 'dueDecrypt' : 'waiting';
  const shown = state === 'missing' && mixes.length > 0 ? turn : state;
  const isDue = ['awaited', 'missing', 'dueMix', 'dueDecrypt'].includes(shown);
  return (
    <>
      {hasMixed && <p className="small muted">{t('mixed')}</p>}
      {shown !== 'part' && <p className={isDue ? 'small' : 'small muted'}>{t(shown)}</p>}
    </>
  );
}

/** The third step takes place only after a complaint. */
const SHORT_STEPS: readonly string[] = ['deal', 'check', 'open'];

/** The step that the ceremony is at, and whom it waits for. */
function Ceremony({ sealing, status }: { sealing: Sealing; status: SecrecyStatus | undefined }) {
  const t = useTranslations('sealed.ceremony');
  const step = stepOf(sealing);
  if (step === null) return <p className="small muted">{t('done')}</p>;
  if (!status) return null;
  const number = (status.short_ceremony ? SHORT_STEPS : CEREMONY_STEPS).indexOf(step) + 1;
  const count = status.short_ceremony ? Math.max(2, number) : CEREMONY_STEPS.length;
  return (
    <div className="stack-tight" role="status">
      <p>
        <strong>{t('step', { step: number, count, what: t(`steps.${step}`) })}</strong>
      </p>
      {sealing.waits_for.length > 0 && <p className="small muted">{t('waits', { names: awaited(sealing) })}</p>}
    </div>
  );
}
