/** The kind of ballot, who else gets a place, and who decides a tie. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isPartyList, usesScores } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists, isYesNo } from 'voting-sdk/bylaws/cells';
import { asMethod } from '../draft';
import { CheckField, NumberField, SelectField } from '../fields';
import { MAX_SEATS } from '../methods';
import type { QuestionDraft } from '../model';
import { givesSeatsToLists, LAST_STEPS, type LastStep, withLastStep } from './controls';
import type { ControlProps } from './parts';

const BALLOTS = ['usual', 'yes-no', 'yes-no-by-share', 'points'] as const;
type Ballot = (typeof BALLOTS)[number];

const USUAL_POINTS = 5;
/** The rules hold the total in 16 bits. */
const MAX_POINTS = 65_535;

function asBallot(question: QuestionDraft, ballot: Ballot): QuestionDraft {
  const { ballot: _, total_points: _total, ...rules } = question.rules;
  if (ballot === 'usual') return { ...question, rules };
  const method = ballot === 'points' ? 'score' : 'approval';
  const next = { ...asMethod({ ...question, rules }, method), ...(method !== question.method && { min: null, max: null }) };
  const own = ballot === 'points' ? { total_points: question.maxScore ?? USUAL_POINTS } : { ballot };
  return { ...next, rules: { ...next.rules, ...own } };
}

export function BallotFields({
  id,
  question,
  onRules,
  onChange,
}: ControlProps & { onChange: (question: QuestionDraft) => void }): ReactNode {
  const t = useTranslations('ownRules');
  const { method, rules } = question;
  if (isPartyList(method)) {
    return (
      <CheckField
        id={`${id}.lists`}
        label={t('people.name')}
        hint={t('people.hint')}
        checked={rules.lists !== undefined}
        onChange={(isOn) => onRules({ lists: isOn ? {} : undefined })}
      />
    );
  }
  const hasTotal = usesScores(method) && rules.total_points !== undefined;
  return (
    <>
      {!isForPeopleOnLists(rules) && (
        <SelectField<Ballot>
          id={`${id}.ballot`}
          label={t('ballot.label')}
          value={hasTotal ? 'points' : isYesNo(rules) ? (rules.ballot as Ballot) : 'usual'}
          options={BALLOTS.map((value) => ({ value, label: t(`ballot.kinds.${value}`) }))}
          onChange={(ballot) => onChange(asBallot(question, ballot))}
        />
      )}
      {hasTotal && (
        <NumberField
          id={`${id}.total_points`}
          label={t('ballot.total')}
          hint={t('ballot.totalHint')}
          value={rules.total_points || null}
          max={MAX_POINTS}
          onChange={(total) => onRules({ total_points: total ?? 0 })}
        />
      )}
    </>
  );
}

export function SeatFields({ id, question, onRules }: ControlProps): ReactNode {
  const t = useTranslations('ownRules');
  const { substitutes, one_office: isOneOffice = false } = question.rules;
  return (
    <>
      <NumberField
        id={`${id}.substitutes`}
        label={t('substitutes.label')}
        hint={t(givesSeatsToLists(question) ? 'substitutes.listsHint' : 'substitutes.hint')}
        value={substitutes ?? null}
        min={0}
        max={MAX_SEATS}
        onChange={(count) => onRules({ substitutes: count || undefined })}
      />
      <CheckField
        id={`${id}.one_office`}
        label={t('oneOffice.label')}
        hint={t('oneOffice.hint')}
        checked={isOneOffice}
        onChange={(isOn) => onRules({ one_office: isOn })}
      />
    </>
  );
}

export function TieField({ id, question, onRules }: ControlProps): ReactNode {
  const t = useTranslations('ownRules.ties');
  const last = LAST_STEPS.find((step) => step === question.rules.ties?.at(-1));
  const isMotion = question.kind === 'formalMotion';
  const steps = LAST_STEPS.filter((step) => !isMotion || step === 'person' || step === last);
  return (
    <SelectField<LastStep | 'usual'>
      id={`${id}.ties`}
      label={t('label')}
      hint={last === 'person' ? t('personHint') : undefined}
      value={last ?? 'usual'}
      options={(['usual', ...steps] as const).map((value) => ({ value, label: t(`steps.${value}`) }))}
      onChange={(step) => onRules(withLastStep(question, step === 'usual' ? null : step))}
    />
  );
}
