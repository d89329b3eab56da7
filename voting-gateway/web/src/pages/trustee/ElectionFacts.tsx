/** Shows the contests and trustees of the definition that the ceremony is bound to. */
import { useTranslations } from 'use-intl';
import { SERVER_TRUSTEE, secrecyLevel } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';
import type { Definition } from 'voting-sdk/ballot/definition';
import { formatDigits } from '../../ui/format';
import { Fingerprint } from '../sealed/Fingerprint';
import { WeakThreshold } from '../sealed/WeakThreshold';
import type { TrusteeState } from '../sealed/sealing';
import { useTrusteeName } from './names';
import type { CeremonyStatus } from './tasks';

const SHOWN_OF_TRANSCRIPT = 32;

interface ElectionFactsProps {
  status: CeremonyStatus;
  /** The gateway's unverified view, available after publication. */
  election: Election | undefined;
}

export function ElectionFacts({ status, election }: ElectionFactsProps) {
  const t = useTranslations('trustee');
  const nameOf = useTrusteeName();
  const { definition, transcript } = status;
  const { threshold = 0, min_ballots: least = 1, trustees = [] } = definition.sealing ?? {};
  return (
    <>
      <section className="card stack" aria-labelledby="trustees">
        <h2 id="trustees" className="h3">
          {t('others')}
        </h2>
        <p>{t('election.rule', { threshold, count: trustees.length })}</p>
        {secrecyLevel(definition) === 'secret' && <p>{t('server.alone')}</p>}
        <WeakThreshold threshold={threshold} trustees={trustees} />
        {least > 1 && <p className="small muted">{t('election.least', { count: least })}</p>}
        <ol className="stack-tight">
          {trustees.map(({ name, key }, at) => (
            <li key={key}>
              <p>
                {at + 1}. {nameOf(name)}
                {at + 1 === status.number && <> ({t('youMark')})</>}
              </p>
              {name === SERVER_TRUSTEE && <p className="small">{t('server.what')}</p>}
              <p className="small">
                <span className="visually-hidden">{t('hand.fingerprint')} </span>
                <Fingerprint of={key} />
              </p>
              <p className="small muted">{t(`states.${stateOf(at + 1, status, status.statutes.quorum ? undefined : election)}`)}</p>
            </li>
          ))}
        </ol>
      </section>
      {transcript && (
        <section className="card stack-tight" aria-labelledby="made">
          <h2 id="made" className="h3">
            {t('ceremony.done')}
          </h2>
          {status.isShared && <p>{t('ceremony.shared')}</p>}
          {status.isProved && <p>{t('ceremony.doneBody')}</p>}
          <p className="mono">{formatDigits(transcript.slice(0, SHOWN_OF_TRANSCRIPT))}</p>
          <p className="small muted">{t('ceremony.transcript')}</p>
        </section>
      )}
      <Questions definition={status.statutes.quorum ? { ...definition, contests: [] } : definition} />
    </>
  );
}

/** Returns a trustee's state. The ceremony is replayed locally; the decryption status comes from the gateway. */
function stateOf(number: number, { active, missing, phase }: CeremonyStatus, election: Election | undefined): TrusteeState {
  if (!active.includes(number)) return 'out';
  if (phase !== 'done') return missing.includes(number) ? 'awaited' : 'done';
  const { sealing, phase: stands } = election ?? {};
  if (sealing?.trustees.find((one) => one.number === number)?.decrypted) return 'decrypted';
  return stands === 'closed' && !sealing?.decrypted ? 'missing' : 'part';
}

function Questions({ definition }: { definition: Definition }) {
  const t = useTranslations('trustee.election');
  return (
    <section className="card stack-tight" aria-labelledby="questions">
      <h2 id="questions" className="h3">
        {definition.contests.length > 0 ? t('questions') : definition.title}
      </h2>
      {definition.contests.map(({ title, options }, at) => (
        <div key={at}>
          <p>{title}</p>
          <p className="small muted">{options.map(({ name }) => name).join(', ')}</p>
        </div>
      ))}
      <dl className="facts facts-narrow small">
        <dt>{t('office')}</dt>
        <dd>{definition.created_by}</dd>
        <dt>{t('id')}</dt>
        <dd className="mono">{definition.id}</dd>
      </dl>
    </section>
  );
}
