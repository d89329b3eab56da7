import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Loaded } from '../../ui/Loaded';
import { NoPasskeys } from '../signIn/NoPasskeys';
import { passkeysWork } from '../signIn/passkeys';
import { hasFactor, methodsQuery, type Security } from '../signIn/service';
import { Change } from './Change';
import { Card, Entry } from './layout';
import { Moment } from './Moment';
import { NameField } from './NameField';
import { addPasskey, removePasskey, renamePasskey, type RecoveryCodes } from './service';

export function Passkeys({ security, onCodes }: { security: Security; onCodes: (codes: RecoveryCodes) => void }) {
  const t = useTranslations('security');
  const query = useQuery(methodsQuery);
  const [typed, setTyped] = useState('');
  const { passkeys } = security;
  return (
    <Card title={t('passkeys.title')} lead={t('passkeys.lead')}>
      {passkeys.length > 0 && (
        <ul className="stack">
          {passkeys.map(({ id, name, created_at, used_at }) => (
            <Entry key={id} name={name} facts={[<Moment of="added" iso={created_at} />, <Moment of="used" iso={used_at} />]}>
              <Change title={t('passkeys.renameOf', { name })} label={t('passkeys.rename')} action={t('save')} onOpen={() => setTyped(name)} run={() => renamePasskey(id, typed)}>
                <NameField value={typed} onChange={setTyped} />
              </Change>
              <Change title={t('passkeys.removeOf', { name })} label={t('remove')} action={t('remove')} run={() => removePasskey(id)} done={t('passkeys.removed')}>
                <p>{t('passkeys.removeBody')}</p>
              </Change>
            </Entry>
          ))}
        </ul>
      )}
      <Loaded query={query} blocks={0}>
        {(methods) =>
          passkeysWork(methods) ? (
            <div className="row">
              <Change
                title={t('passkeys.add')}
                action={t('passkeys.create')}
                isMain={passkeys.length === 0}
                onOpen={() => setTyped('')}
                run={() => addPasskey(typed)}
                done={t('passkeys.added')}
                onDone={onCodes}
              >
                <NameField hint={t('passkeys.nameHint')} value={typed} onChange={setTyped} />
                {!hasFactor(security) && <p className="small muted">{t('firstFactor')}</p>}
              </Change>
            </div>
          ) : (
            <NoPasskeys methods={methods} />
          )
        }
      </Loaded>
    </Card>
  );
}
