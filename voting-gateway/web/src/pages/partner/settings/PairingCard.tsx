/** One pairing, from the comparison of its words to its removal. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Details } from '../../../ui/Details';
import { Field } from '../../../ui/Field';
import { Notice } from '../../../ui/Notice';
import { TimeText } from '../../../ui/TimeText';
import { Change } from '../../account/Change';
import { Card } from '../../account/layout';
import { tellsMembers } from '../service';
import { GuardedList } from './GuardedList';
import { changePairing, endPairing, isComparing, isGuarding, type Pairing, type PairingList, removePairing } from './service';
import { Telling } from './Telling';
import { Words } from './Words';

export function PairingCard({ pairing, list }: { pairing: Pairing; list: PairingList }): ReactNode {
  const t = useTranslations('partners');
  const { name, url, role, state, problem } = pairing;
  const isWorking = state === 'active' || state === 'ending';
  const canMove = isGuarding(pairing) && (isWorking || state === 'awaits-other');
  const canEnd = state === 'active' || state === 'awaits-other';
  return (
    <Card title={name} lead={url}>
      {state !== 'unconfirmed' && state !== 'awaits-other' && <p>{t(`states.${role}.${state}`, { name })}</p>}
      {state !== 'ended' && <Contact pairing={pairing} />}
      {isComparing(pairing) && <Words pairing={pairing} />}
      {problem && pairing.is_present && (
        <Notice tone="warning" title={t('problem')}>
          <p lang="en">{problem}</p>
        </Notice>
      )}
      <GuardedList pairing={pairing} />
      {isWorking && <Telling pairing={pairing} canMail={list.can_mail} />}
      {(canMove || canEnd || state === 'ended') && (
        <div className="stack-tight">
          {isWorking && <h3 className="choice-legend">{t('manage')}</h3>}
          <div className="row">
            {canMove && <Move pairing={pairing} />}
            {canEnd && <End pairing={pairing} />}
            {state === 'ended' && <Remove pairing={pairing} />}
          </div>
        </div>
      )}
    </Card>
  );
}

function Contact({
  pairing: { role, state, is_present: isPresent, last_seen_at: seen, problem },
}: {
  pairing: Pairing;
}): ReactNode {
  const t = useTranslations('partners.contact');
  return (
    <div role="status">
      {isPresent ? (
        <span className="chip chip-final">{t('present')}</span>
      ) : (
        <Notice tone="warning" title={t('away')}>
          {seen && <p>{t.rich('lastSeen', { time: () => <TimeText iso={seen} /> })}</p>}
          <p>{t(state === 'active' || state === 'ending' ? role : 'pairing')}</p>
          {/* Only the server that guards makes the calls, so only it knows why they fail. */}
          {problem && role === 'home' && (
            <Details>
              <p lang="en">{problem}</p>
            </Details>
          )}
        </Notice>
      )}
    </div>
  );
}

function Move({ pairing: { id, name, url: known } }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('partners.move');
  const [url, setUrl] = useState(known);
  return (
    <Change
      title={t('title', { name })}
      label={t('action')}
      action={t('action')}
      onOpen={() => setUrl(known)}
      run={() => changePairing(id, { url: url.trim() })}
      done={t('done')}
    >
      <Field label={t('url')} hint={t('hint')} type="url" required value={url} onChange={({ target }) => setUrl(target.value)} />
    </Change>
  );
}

function End({ pairing }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('partners.end');
  const { id, name, role, scrutineer, shares_addresses: isShared, elections } = pairing;
  const areTold =
    (isShared && scrutineer !== undefined) || elections.some(({ standing }) => tellsMembers(standing) && !standing.erased_at);
  return (
    <Change title={t('title', { name })} label={t('action')} action={t('action')} run={() => endPairing(id)}>
      <p>{t(role, { name })}</p>
      {areTold && <p>{pairing.objection_days ? t('afterObjections') : t(`objections.${role}`, { name })}</p>}
      <p>{t('final')}</p>
    </Change>
  );
}

function Remove({ pairing: { id, name, role } }: { pairing: Pairing }): ReactNode {
  const t = useTranslations('partners.remove');
  return (
    <Change title={t('title', { name })} label={t('action')} action={t('action')} run={() => removePairing(id)} done={t('done')}>
      <p>{t(role, { name })}</p>
    </Change>
  );
}
