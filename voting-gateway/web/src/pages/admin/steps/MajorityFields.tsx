import { useContext, useState } from 'react';
import { useTranslations } from 'use-intl';
import { ordered } from 'voting-sdk/api/enums';
import { MAX_DENOMINATOR } from 'voting-sdk/api/limits';
import { Field, FieldError } from '../../../ui/Field';
import { abstainOptions } from '../AbstainWarning';
import { contestOf, decidesMotion } from '../draft';
import { contestField } from '../fieldPath';
import { SelectField } from '../fields';
import { MAJORITY_CHOICES, needed, requiredOf } from '../majority';
import type { FractionDraft, MajorityChoice, QuestionDraft } from '../model';
import { readBar } from '../rules/bars';
import { InMeeting, type QuestionFieldsProps } from './questionFields';

const COMPARISONS = ordered<FractionDraft['comparison']>({ 'at-least': 0, 'more-than': 1 });
const BASES = ordered<FractionDraft['base']>({ cast: 0, 'with-abstentions': 1, present: 2, entitled: 3 });

/** The bases of the example: 120 may vote, 100 are present and do, and 10 of them abstain. */
const EXAMPLE: Record<FractionDraft['base'], number> = { entitled: 120, present: 100, 'with-abstentions': 100, cast: 90 };

/** Chooses a majority by name or as a fraction, and says what it means. */
export function MajorityFields({ question, place, errorOf, onChange }: QuestionFieldsProps) {
  const t = useTranslations('admin.questions');
  const words = useMeaning(question);
  const meaning = words && [words.rule, words.example].filter(Boolean).join(' ');
  const isOther = question.majority === 'other';
  // A fraction starts from the majority that was chosen before.
  const choose = (majority: MajorityChoice): void => onChange({ majority, fraction: requiredOf(question) ?? question.fraction });
  return (
    <div id={contestField(place, 'required_majority')} className="stack">
      <SelectField
        id={contestField(place, 'majority')}
        label={t(decidesMotion(question) ? 'motionMajority' : 'majority')}
        hint={isOther ? undefined : meaning}
        error={errorOf('majorityScores', 'majoritySeats')}
        value={question.majority}
        options={MAJORITY_CHOICES.map((value) => ({ value, label: t(`majorities.${value}`) }))}
        onChange={choose}
      />
      {isOther && (
        <FractionFields
          id={contestField(place, 'required_majority')}
          fraction={question.fraction}
          meaning={meaning}
          onChange={(fraction) => onChange({ fraction })}
        />
      )}
    </div>
  );
}

/** Returns the rule in words with an example, or undefined if there is no rule. */
export function useMeaning(question: QuestionDraft): { rule: string; example?: string } | undefined {
  const t = useTranslations('admin.statutes.majority');
  const required = requiredOf(question);
  if (required === null) return undefined;
  const { numerator, denominator, comparison, base } = required;
  const { max_score: maxScore } = contestOf(question);
  const share = t(numerator === denominator ? 'all' : `share.${comparison}`, { fraction: `${numerator}/${denominator}` });
  const rule = t(maxScore > 0 ? `points.${base}` : `votes.${base}`, { share });
  const [name] = abstainOptions(question);
  // Votes for such an option are votes cast, so the example, which leaves abstentions out, would be wrong too.
  if (name !== undefined && base === 'cast') return { rule: maxScore > 0 ? rule : t('withAbstainOption', { share, name }) };
  const example = t(maxScore > 0 ? 'examplePoints' : 'example', {
    entitled: EXAMPLE.entitled,
    voted: EXAMPLE['with-abstentions'],
    abstained: EXAMPLE['with-abstentions'] - EXAMPLE.cast,
    count: needed(required, EXAMPLE[base] * Math.max(1, maxScore)),
  });
  return { rule, example };
}

interface FractionProps {
  id: string;
  fraction: FractionDraft;
  /** Undefined while the fraction is invalid. */
  meaning: string | undefined;
  onChange: (fraction: FractionDraft) => void;
}

function FractionFields({ id, fraction, meaning, onChange }: FractionProps) {
  const t = useTranslations('admin');
  const isInMeeting = useContext(InMeeting);
  const [typed, setTyped] = useState(fraction.denominator === null ? '' : `${fraction.numerator}/${fraction.denominator}`);
  const type = (text: string): void => {
    const read = readBar(text);
    const stated = read?.comparison === 'more than' ? 'more-than' : 'at-least';
    // A comparison that was typed moves to its own field.
    setTyped(read?.comparison ? read.figure : text);
    onChange({
      ...fraction,
      numerator: read?.above ?? null,
      denominator: read?.below ?? null,
      comparison: read?.comparison ? stated : fraction.comparison,
    });
  };
  return (
    <>
      <Field
        id={`${id}.numerator`}
        label={t('statutes.majority.figure')}
        hint={t('statutes.majority.figureHint')}
        value={typed}
        autoComplete="off"
        onChange={({ target }) => type(target.value)}
      />
      <SelectField
        id={`${id}.comparison`}
        label={t('statutes.majority.comparison')}
        value={fraction.comparison}
        options={COMPARISONS.map((value) => ({ value, label: t(`statutes.majority.comparisons.${value}`) }))}
        onChange={(comparison) => onChange({ ...fraction, comparison })}
      />
      <SelectField
        id={`${id}.base`}
        label={t('statutes.majority.base')}
        value={fraction.base}
        options={BASES.filter((base) => isInMeeting || base !== 'present').map((value) => ({
          value,
          label: t(`statutes.majority.bases.${value}`),
        }))}
        onChange={(base) => onChange({ ...fraction, base })}
      />
      <div aria-live="polite">
        {meaning === undefined ? (
          <FieldError id={`${id}-error`} text={t('check.issues.fraction', { value: MAX_DENOMINATOR })} />
        ) : (
          <p className="field-hint">{meaning}</p>
        )}
      </div>
    </>
  );
}
