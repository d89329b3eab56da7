import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { ordered, REVOTES } from 'voting-sdk/api/enums';
import type { Visibility } from 'voting-sdk/api/types';
import { FieldError } from '../../../ui/Field';
import { MembersOnlyChoice } from '../../membersOnly';
import { OfferPresence } from '../../partner/Presence';
import { rollIssues } from '../checklist';
import { CheckField, ChoiceField, Fold } from '../fields';
import { useErrorOf } from '../IssueList';
import type { Level, Precedence } from '../model';
import { SecrecyLimits } from '../SecrecyLimits';
import { minBallotsOf } from '../trustees';
import type { DraftState } from '../useDraft';
import { useRollFacts } from '../useRollFacts';
import { MinBallots } from './MinBallots';
import { ProxyFields } from './ProxyFields';
import { RankingNote } from './RankingNote';
import { TrusteesEditor } from './TrusteesEditor';

/** The most restrictive comes first. */
const VISIBILITY_CHOICES = ordered<Visibility>({ 'after-close': 0, voters: 1, public: 2 });

const LEVELS = ordered<Level>({ partner: 0, secret: 1, guarded: 2, open: 3 });

const PRECEDENCES = ordered<Precedence>({ 'paper-wins': 0, 'online-wins': 1, 'first-wins': 2 });

export function RulesStep({ state }: { state: DraftState }) {
  const t = useTranslations('admin.rules');
  const ofPartner = useTranslations('admin.partner');
  const { draft, saved, issues, change, partner: name = '' } = state;
  const levels = LEVELS.filter((level) => level !== 'partner' || name !== '');
  const roll = useRollFacts(saved?.id ?? null);
  const sealed = draft.secrecy !== 'open';
  return (
    <div className="card stack-wide form-wide">
      <div className="stack">
        <ChoiceField
          legend={t('secrecy')}
          value={draft.secrecy}
          choices={levels.map((value) => ({ value, name: t(`secrecyOf.${value}.name`, { name }), hint: t(`secrecyOf.${value}.hint`) }))}
          onChange={(secrecy) => change({ secrecy })}
        />
        {draft.secrecy === 'partner' && <OfferPresence name={name} />}
        <SecrecyLimits issues={[...issues, ...rollIssues(draft, roll)]} change={change} />
        <RankingNote {...draft} />
        {draft.secrecy === 'secret' && <MoreSettings state={state} onRoll={roll.onRoll} />}
      </div>
      {draft.secrecy === 'guarded' && <TrusteesEditor state={state} />}
      <MembersOnlyChoice id={saved?.id} initial={state.startsHidden} onInitial={state.setStartsHidden} />
      <ChoiceField
        legend={t(sealed ? 'resultsSealed' : 'results')}
        value={draft.results}
        choices={VISIBILITY_CHOICES.map((value) => ({
          value,
          name: t(`resultsOf.${value}.name`),
          hint: t(sealed ? `resultsSealedOf.${value}` : `resultsOf.${value}.hint`),
        }))}
        onChange={(results) => change({ results })}
      />
      {draft.secrecy === 'partner' && <p className="small muted">{ofPartner('seesResult', { name })}</p>}
      <ChoiceField
        legend={t('revote')}
        value={draft.revote}
        choices={REVOTES.map((value) => ({
          value,
          name: t(`revoteOf.${value}.name`),
          hint: t(`revoteOf.${value}.hint`),
        }))}
        onChange={(revote) => change({ revote })}
      />
      <div className="stack-tight">
        <PaperFields state={state} />
        <ProxyFields value={draft.proxies} onChange={(proxies) => change({ proxies })} />
        <StrikingField state={state} />
      </div>
    </div>
  );
}

function PaperFields({ state: { draft, change } }: { state: DraftState }) {
  const t = useTranslations('admin.statutes.paper');
  const { paper } = draft;
  return (
    <Fold title={t('title')} isUsed={paper !== null}>
      <CheckField id="paper" label={t('allow')} hint={t('allowHint')} checked={paper !== null} onChange={(isOn) => change({ paper: isOn ? 'online-wins' : null })} />
      {paper !== null && (
        <ChoiceField
          legend={t('both')}
          value={paper}
          choices={PRECEDENCES.map((value) => ({ value, name: t(`wins.${value}.name`), hint: t(`wins.${value}.hint`) }))}
          onChange={(chosen) => change({ paper: chosen })}
        />
      )}
    </Fold>
  );
}

function StrikingField({ state: { draft, issues, change } }: { state: DraftState }) {
  const t = useTranslations('admin.statutes.striking');
  const error = useErrorOf(issues)('strikingProxies');
  return (
    <Fold title={t('title')} isUsed={draft.striking}>
      <CheckField id="striking" label={t('allow')} hint={t('allowHint')} checked={draft.striking} onChange={(striking) => change({ striking })} />
      {error && <FieldError id="striking-error" text={error} />}
    </Fold>
  );
}

/** Opens by itself if its number needs attention, and stays open while the user corrects it. */
function MoreSettings({ state, onRoll }: { state: DraftState; onRoll: number }) {
  const t = useTranslations('admin.rules');
  const [isOpen, setIsOpen] = useState(false);
  const isWrong = state.issues.some(({ code }) => code === 'minBallots') || (onRoll > 0 && onRoll < minBallotsOf(state.draft));
  if (isWrong && !isOpen) setIsOpen(true);
  return (
    <details className="more" open={isOpen}>
      <summary>{t('more')}</summary>
      <div className="numbers">
        <MinBallots state={state} />
      </div>
    </details>
  );
}
