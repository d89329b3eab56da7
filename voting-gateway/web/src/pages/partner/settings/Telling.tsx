/** Telling the members takes both sides: one gives the addresses, and the other names a scrutineer. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from 'wouter';
import { Field } from '../../../ui/Field';
import { Change } from '../../account/Change';
import { changePairing, isGuarding, type Pairing } from './service';

export function Telling({ pairing, canMail }: { pairing: Pairing; canMail: boolean }): ReactNode {
  const t = useTranslations('partners.telling');
  const { name, role, scrutineer, shares_addresses: isShared, objection_days: days } = pairing;
  const state = scrutineer ? (isShared ? 'on' : 'noAddresses') : isShared ? 'noScrutineer' : 'off';
  return (
    <div className="stack-tight">
      <h3 className="choice-legend">{t('title')}</h3>
      <p>{t(`${role}.${state}`, { name, scrutineer: scrutineer?.name ?? '' })}</p>
      {days !== undefined && <p>{t('period', { days })}</p>}
      {isGuarding(pairing) && !canMail && (
        <p>
          {t('noMail')} <Link href="/app/mail-server">{t('toMail')}</Link>
        </p>
      )}
      <div className="row">
        {isGuarding(pairing) ? <Scrutineer pairing={pairing} canMail={canMail} /> : <Addresses pairing={pairing} />}
      </div>
    </div>
  );
}

function Addresses({ pairing: { id, name, shares_addresses: isShared } }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('partners.telling');
  const run = () => changePairing(id, { shares_addresses: !isShared });
  return isShared ? (
    <Change key="withhold" title={t('withhold.title')} action={t('withhold.action')} run={run}>
      <p>{t('withhold.body', { name })}</p>
    </Change>
  ) : (
    <Change key="share" title={t('share.title')} action={t('share.action')} run={run}>
      <p>{t('share.gain', { name })}</p>
      <p>{t('share.cost', { name })}</p>
      <label className="check">
        <input type="checkbox" required />
        {t('share.agreement', { name })}
      </label>
    </Change>
  );
}

const NOBODY = { name: '', email: '' };

function Scrutineer({ pairing, canMail }: { pairing: Pairing; canMail: boolean }): ReactNode {
  const t = useTranslations('partners.telling');
  const { id, name, scrutineer } = pairing;
  const [typed, setTyped] = useState(NOBODY);
  const [days, setDays] = useState('');
  const reset = (): void => {
    setTyped(scrutineer ?? NOBODY);
    setDays(String(pairing.objection_days ?? ''));
  };
  const save = () =>
    changePairing(id, { scrutineer: { name: typed.name.trim(), email: typed.email.trim() }, objection_days: Number(days) });
  return (
    <>
      {canMail && (
        <Change
          title={t(scrutineer ? 'scrutineer.change' : 'scrutineer.title')}
          action={t('scrutineer.action')}
          onOpen={reset}
          run={save}
        >
          <p>{t('scrutineer.body', { name })}</p>
          <Field
            label={t('scrutineer.name')}
            autoComplete="off"
            required
            value={typed.name}
            onChange={({ target }) => setTyped({ ...typed, name: target.value })}
          />
          <Field
            label={t('scrutineer.email')}
            type="email"
            autoComplete="off"
            required
            value={typed.email}
            onChange={({ target }) => setTyped({ ...typed, email: target.value })}
          />
          <Field
            label={t('scrutineer.days')}
            hint={t('scrutineer.daysHint', { name })}
            type="number"
            min={3}
            max={90}
            required
            value={days}
            onChange={({ target }) => setDays(target.value)}
          />
          <p className="small">{t('scrutineer.agreement', { name })}</p>
        </Change>
      )}
      {scrutineer && (
        <Change title={t('stop.title')} action={t('stop.action')} run={() => changePairing(id, { scrutineer: NOBODY })}>
          <p>{t('stop.body', { name })}</p>
        </Change>
      )}
    </>
  );
}
