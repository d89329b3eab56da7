import { useQuery } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_TRUSTEES } from 'voting-sdk/api/limits';
import { hasWeakThreshold, SERVER_TRUSTEE, safeThreshold } from 'voting-sdk/api/secrecy';
import { secrecyQuery } from '../../../services/secrecy';
import { announce } from '../../../ui/announcer';
import { Button } from '../../../ui/Button';
import { Field } from '../../../ui/Field';
import { Icon } from '../../../ui/Icon';
import { Checkbox, NumberField } from '../fields';
import { useErrorOf } from '../IssueList';
import type { TrusteeDraft } from '../model';
import { TrusteeLinks } from '../TrusteeLinks';
import { hasAwaited } from '../../sealed/sealing';
import { WeakThreshold } from '../../sealed/WeakThreshold';
import { isKey, isServer, newTrustee, thresholdOf, trusteesOf } from '../trustees';
import type { DraftState } from '../useDraft';
import { useRefocus } from '../useRefocus';
import { Visits } from '../Visits';
import { MinBallots } from './MinBallots';
import { SharedKeyInUse, SharedKeyOffer } from './SharedKey';
import { ThresholdAdvice } from './ThresholdAdvice';

/** Chooses the trustees: the gateway's default ones, others by name, or those of an earlier election with their key. */
export function TrusteesEditor({ state }: { state: DraftState }) {
  const t = useTranslations('admin.trustees');
  const { draft, office, issues, change: onChange } = state;
  const isOffice = office !== undefined && JSON.stringify(trusteesOf(draft)) === JSON.stringify(office.trustees.map(({ name, key }) => ({ name, key })));
  const names = JSON.stringify(trusteesOf(draft).map(({ name }) => name));
  // Links and terms exist only for saved names.
  const saved = JSON.stringify(state.saved?.sealing?.trustees.map(({ name }) => name)) === names ? state.saved : null;
  const terms = useQuery({ ...secrecyQuery(saved ?? { id: '', context: '', phase: 'draft' }), enabled: saved !== null });
  const links = saved?.sealing && hasAwaited(saved.sealing) ? saved.sealing : null;
  const canSave = state.saved !== null && issues.every(({ step, code }) => step === 'rules' && code !== 'minBallots');
  const [people, server] = [draft.trustees.filter((trustee) => !isServer(trustee)), draft.trustees.filter(isServer)];
  const root = useRef<HTMLFieldSetElement>(null);
  const refocus = useRefocus(root);
  const others = (): void => {
    const first = newTrustee();
    refocus(first.key);
    announce(t('removedAllSaid'));
    onChange({ trustees: [first], threshold: null, minBallots: null });
  };
  return (
    <fieldset id="sealing" className="stack" ref={root}>
      <legend className="field-legend">{t('title')}</legend>
      <p className="muted">{t('hint')}</p>
      {terms.data?.shared_key ? (
        <>
          <SharedKeyInUse state={state} />
          <WeakThreshold threshold={thresholdOf(draft)} trustees={trusteesOf(draft)} />
          <div className="numbers">
            <MinBallots state={state} />
          </div>
        </>
      ) : (
        <>
          {isOffice ? (
            <>
              <p>{t('office', { names: office.trustees.map(({ name }) => name).join(', ') })}</p>
              <div>
                <Button onClick={others}>{t('others')}</Button>
              </div>
            </>
          ) : (
            <>
              <Names trustees={people} onChange={(trustees) => onChange({ trustees: [...trustees, ...server] })} />
              <Checkbox
                label={t('server')}
                checked={server.length > 0}
                onChange={(isOn) => onChange({ trustees: isOn ? [...people, newTrustee(SERVER_TRUSTEE)] : people })}
              />
              {server.length > 0 && <p className="muted">{t('serverHint')}</p>}
            </>
          )}
          {links ? <TrusteeLinks title={draft.title} sealing={links} /> : !isOffice && <p className="muted">{t('howTo')}</p>}
          {saved && <Visits election={saved} />}
          <div>
            {canSave && <SharedKeyOffer state={state} />}
            <Numbers state={state} isOffice={isOffice} />
          </div>
        </>
      )}
    </fieldset>
  );
}

interface NamesProps {
  trustees: TrusteeDraft[];
  onChange: (trustees: TrusteeDraft[]) => void;
}

export function Names({ trustees, onChange }: NamesProps) {
  const t = useTranslations('admin.trustees');
  const root = useRef<HTMLDivElement>(null);
  const refocus = useRefocus(root);
  const add = (): void => {
    const trustee = newTrustee();
    refocus(trustee.key);
    onChange([...trustees, trustee]);
  };
  const remove = (place: number): void => {
    refocus((trustees[place + 1] ?? trustees[place - 1])?.key ?? 'add-trustee');
    announce(t('removedSaid', { number: place + 1 }));
    onChange(trustees.filter((_, other) => other !== place));
  };
  return (
    <div className="stack" ref={root}>
      <ol className="option-lines">
        {trustees.map((trustee, place) => (
          <li key={trustee.key} className="option-line">
            <span className="option-place" aria-hidden="true">
              {place + 1}.
            </span>
            <div className="option-inputs">
              <input
                className="input"
                aria-label={t('name', { number: place + 1 })}
                placeholder={t('namePlaceholder')}
                data-focus={trustee.key}
                value={trustee.name}
                autoComplete="off"
                onChange={({ target }) => onChange(trustees.map((other) => (other === trustee ? { ...trustee, name: target.value } : other)))}
              />
            </div>
            <div className="option-buttons">
              <Button className="button-icon" aria-label={t('remove', { number: place + 1 })} onClick={() => remove(place)}>
                <Icon name="close" />
              </Button>
            </div>
          </li>
        ))}
      </ol>
      <div>
        <Button data-focus="add-trustee" aria-disabled={trustees.length >= MAX_TRUSTEES} onClick={add}>
          {t('add')}
        </Button>
      </div>
    </div>
  );
}

/** The advanced fields: threshold, minimum of ballots and existing public keys. */
function Numbers({ state, isOffice }: { state: DraftState; isOffice: boolean }) {
  const { draft, issues, change: onChange } = state;
  const t = useTranslations('admin.trustees');
  const errorOf = useErrorOf(issues);
  const count = trusteesOf(draft).length;
  const sealing = { threshold: thresholdOf(draft), trustees: trusteesOf(draft) };
  // Start open if there is an error or a warning inside, and stay open once it is fixed.
  const [isOpen] = useState(hasWeakThreshold({ sealing }) || issues.some(({ code }) => ['trusteeKey', 'threshold', 'serverAlone', 'minBallots'].includes(code)));
  return (
    <details className="more" open={isOpen}>
      <summary>{t('more')}</summary>
      <div className="stack">
        <div className="numbers">
          <NumberField
            label={t('threshold')}
            hint={t('thresholdHint', { count })}
            error={errorOf('threshold', 'serverAlone')}
            value={draft.threshold}
            defaultValue={safeThreshold(trusteesOf(draft))}
            max={Math.max(1, count)}
            onChange={(threshold) => onChange({ threshold })}
          />
          <MinBallots state={state} />
        </div>
        <ThresholdAdvice {...sealing} />
        {!isOffice && <p className="muted">{t('keysHint')}</p>}
        {!isOffice &&
          draft.trustees.filter((trustee) => !isServer(trustee)).map((trustee, place) => (
            <Field
              key={trustee.key}
              label={t('key', { number: place + 1, name: trustee.name })}
              mono
              value={trustee.publicKey}
              autoComplete="off"
              spellCheck={false}
              aria-invalid={trustee.publicKey !== '' && !isKey(trustee.publicKey) ? true : undefined}
              onChange={({ target }) => onChange({ trustees: draft.trustees.map((other) => (other === trustee ? { ...trustee, publicKey: target.value } : other)) })}
            />
          ))}
      </div>
    </details>
  );
}
